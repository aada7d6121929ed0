----------------------------- MODULE ZooKeeper -----------------------------
(* ZooKeeper: a tree of small nodes that every server has, sessions and watches, over the broadcast of Zab.

   Paxos Playground wrote this. It is the model that its own `check` searches: the same steps, within the same bounds.
   An oracle elects, as in the paper of Zab (F. Junqueira, B. Reed, M. Serafini, DSN 2011): at any time it may name any
   leader to any server. To have TLC search it, save this as ZooKeeper.tla, and the configuration beside it as
   ZooKeeper.cfg:

     paxos-playground export FILE --as tla > ZooKeeper.tla
     paxos-playground export FILE --as tla-cfg > ZooKeeper.cfg
     java -XX:+UseParallelGC -cp tla2tools.jar tlc2.TLC -workers auto ZooKeeper                                       *)
\*: insert title
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  Servers,    \* How many servers there are.
  Observers,  \* How many of them only observe, and never vote: the last ones.
  Clients,    \* How many clients there are.
\*: if snapshots
  Snapshots,  \* After how many transactions a server writes a snapshot.
\*: end
  Looks,      \* How often each server may look for a leader again.
  Crashes,    \* How many crashes there may be in all. A restart with the disk is always allowed.
  Wipes,      \* How many restarts with a blank disk there may be in all.
  Breaks,     \* How many connections may break in all.
  Steps,      \* How many steps from the start are searched: clients and servers never come to rest.
  Pings       \* 1 if clients tell their servers that they are there, as in `check`. (They may be given up in any case.)

(* A wipe follows a crash, and Crashes counts that one too. With fewer crashes, some wipes would never be tried. *)
ASSUME Wipes <= Crashes

Plain(text) == <<text, -1>>  \* A name without a number: see THE TREE.
NoData == "{}"               \* (In what users write there is no brace.)

(* What is typed at clients: each of these once, at any time. A version of -1 is any. *)
\*: insert requests

\*: insert broadcast/ground

End == Node  \* Who has connections: servers and clients.

(* A session is named by the server that gave it, the client, and the client's number of it. (Whatever else a node may
   belong to has a shorter name.) *)
Nobody == <<>>
IsSession(owner) == Len(owner) = 3

\*: if rights
(* Which of the addresses that are given rights fit whom. *)
\*: insert addresses

\*: end
\*: if texts
\*: insert zookeeper/texts
\*: end
\*: insert zookeeper/tree
\*: insert broadcast/histories

-----------------------------------------------------------------------------
(* HOW A NODE BEGINS *)

(* What a server keeps of clients: who visits it, what they watch, and of whom it has heard; and what it needs as a
   leader. `prepared`: see HOW A WISH BECOMES A TRANSACTION; `tracked`: the sessions that there are; `running`: those
   whose time runs; `syncs`: who waits to hear that all is known. *)
Desk ==
  [visits |-> [c \in Client |-> Nobody], watches |-> {}, heard |-> {},
   prepared |-> [path \in {} |-> 0], tracked |-> {}, running |-> {}, syncs |-> <<>>]

NothingWatched == [data |-> {}, exist |-> {}, child |-> {}, persistent |-> {}, recursive |-> {}]

(* The memory of a node that has just started with this disk. Different clients begin with different servers. A
   server knows of no transaction that it is committed, but for those in its snapshot. `round`, `vote`, `heard` and
   `typed` decide nothing here: how often a server has looked for a leader, how recent it was when it last did or
   came to one, of which sessions it has heard, and what was typed. *)
Started(n, kept) ==
  IF n \in Client
  THEN [up |-> TRUE, server |-> ((n - 101) % Servers) + 1, is |-> "beginning", session |-> Nobody, last |-> 0,
\*: if programs
        program |-> <<>>, isAtWork |-> FALSE,
\*: end
\*: if rights
        shown |-> <<>>,
\*: end
        hosts |-> <<>>, waiting |-> <<>>, watched |-> NothingWatched, mode |-> "recursive", typed |-> <<>>]
  ELSE [up |-> TRUE, disk |-> kept, delivered |-> kept.snapshot.count, store |-> kept.snapshot.store, desk |-> Desk,
\*: if disk
        waiting |-> <<>>, writing |-> 0,  \* What the disk has yet to write, and how much of that it is about to.
\*: end
        round |-> 1, vote |-> Recency(kept), role |-> [is |-> "looking", early |-> [other \in Server |-> None]]]

\*: insert zookeeper/watches
\*: insert zookeeper/servers
\*: insert broadcast/phases

\*: insert zookeeper/leader
\*: if programs
\*: insert zookeeper/programs
\*: end
\*: if errands
\*: insert zookeeper/errands
\*: end
\*: insert zookeeper/clients
-----------------------------------------------------------------------------
(* WHO HEARS WHAT *)

HearAny(s, from, m) ==
  CASE s.me \in Client -> HearServer(s, from, m)
    [] s.me \notin Client /\ from \in Client -> HearClient(s, from, m)
    [] OTHER -> IF m.kind \in {"request", "sync", "revalidate"} THEN HearOfClient(s, from, m) ELSE Hear(s, from, m)

HearAnyClosed(s, peer) ==
  CASE s.me \in Client -> IF peer = s.memory.server /\ s.memory.is \in {"connecting", "up"} THEN Lose(s) ELSE s
    [] s.me \notin Client /\ peer \in Client -> Forget(s, peer)
    [] OTHER -> HearClosed(s, peer)

\*: insert broadcast/steps

(* Something is typed at a client. It asks for it now, or once it is connected. (Some lines its console does not
   keep.) *)
Type(i) ==
  LET c == Requests[i].client
      wish == Requests[i].wish
      isKept == wish.does \notin {"multi", "run"}
      typed == IF isKept THEN [Step(c) EXCEPT !.memory.typed = Append(@, Requests[i].text)] ELSE Step(c)
  IN /\ i \notin asked
     /\ memory[c].up
     /\ asked' = asked \cup {i}
\*: if redo
     /\ Take(IF wish.does = "redo" THEN Redone(typed, wish) ELSE Typed(typed, wish),
             "propose " \o Name(c) \o " \"" \o Requests[i].text \o "\"")
\*: else
     /\ Take(Typed(typed, wish), "propose " \o Name(c) \o " \"" \o Requests[i].text \o "\"")
\*: end
     /\ UNCHANGED <<wipes, breaks>>

(* A client begins, or has rested, and asks a server to let it in. *)
ComeIn(c) ==
  /\ memory[c].up
  /\ memory[c].is \in {"beginning", "resting"}
  /\ Take(Connect(Step(c)), "fire " \o Name(c))
  /\ UNCHANGED <<asked, wipes, breaks>>

(* A client has not heard its server for too long. *)
Leave(c) ==
  /\ memory[c].up
  /\ memory[c].is \in {"connecting", "up"}
  /\ Take(Lose(HangUp(Step(c), memory[c].server)), "fire " \o Name(c) \o " silence")
  /\ UNCHANGED <<asked, wipes, breaks>>

(* A client tells its server that it is there. *)
Ping(c) ==
  /\ Pings = 1
  /\ memory[c].up
  /\ memory[c].is = "up"
  /\ Take(Send(Step(c), memory[c].server, [kind |-> "ping"]), "fire " \o Name(c) \o " ping")
  /\ UNCHANGED <<asked, wipes, breaks>>

\*: if programs
(* The work of a client's program is done. (Its session may have ended meanwhile.) *)
BeDone(c) ==
  LET p == memory[c].program
      done == [Step(c) EXCEPT !.memory.isAtWork = FALSE]
  IN /\ memory[c].up
     /\ memory[c].isAtWork
     /\ Take(IF p = NoProgram THEN done ELSE IF p.stage.is = "works" THEN Perform(done, Worked(p)) ELSE done,
             "fire " \o Name(c))
     /\ UNCHANGED <<asked, wipes, breaks>>

\*: end
(* Nothing was heard of a session for too long. It ends by a transaction, as if its client had closed it. *)
RunOut(n, session) ==
  LET late == [Step(n) EXCEPT !.memory.desk.running = @ \ {session}]
      living == Living(late, session)
      its == CHOOSE one \in living : TRUE
\*: if rights
      wished ==
        [client |-> session[2], number |-> session[3], session |-> session, known |-> {}, wish |-> [does |-> "close"]]
\*: else
      wished == [client |-> session[2], number |-> session[3], session |-> session, wish |-> [does |-> "close"]]
\*: end
      ends == Prepare(late, IF its.server = None THEN n ELSE its.server, wished)
\*: if expire-anywhere
      \* MISTAKE expire-anywhere: who does not lead clears up by itself.
      store == memory[n].store
      did == DeleteNodes([nodes |-> store.nodes, changes |-> <<>>], store.last, OwnedIn(store, session))
      alone == [late EXCEPT !.memory.store.nodes = did.nodes]
      does == IF ~ Leads(late) THEN alone ELSE IF living = {} THEN late ELSE ends
\*: else
      does == IF living = {} THEN late ELSE ends
\*: end
  IN /\ Take(does, "fire " \o Name(n) \o " session " \o Name(session[2]))
     /\ UNCHANGED <<asked, wipes, breaks>>

Happens ==
  \/ \E i \in DOMAIN Requests : Type(i)
  \/ \E c \in Client : ComeIn(c) \/ Leave(c) \/ Ping(c)
\*: if programs
  \/ \E c \in Client : BeDone(c)
\*: end
  \/ \E n \in Server : memory[n].up /\ \E session \in memory[n].desk.running : RunOut(n, session)
  \/ \E from, to \in End : Receive(from, to)
  \/ \E n \in Server, leader \in Voter : BeNamed(n, leader)
  \/ \E n \in Server : GiveUp(n)
\*: if disk
  \/ \E n \in Server : DiskIsDone(n)
\*: end
  \/ \E one, other \in End : one < other /\ Break(one, other)
  \/ \E n \in Node : Crash(n) \/ Restart(n) \/ RestartWiped(n)

Next ==
  \/ Len(schedule) < Steps /\ Happens
  \/ UNCHANGED vars  \* Nothing has to happen. (So TLC takes no end for a deadlock.)

Spec == Init /\ [][Next]_vars

(* Both were asked for as one, and say the same. *)
SaysTheSame(one, other) ==
  LET Of(txn, field, none) == IF field \in DOMAIN txn THEN txn[field] ELSE none
      Part(txn) == <<txn.does, Of(txn, "path", <<>>), Of(txn, "data", ""), Of(txn, "why", "")>>
      Parts(txn) == [i \in DOMAIN Of(txn, "parts", <<>>) |-> Part(txn.parts[i])]
      Said(command) ==
        <<command.client, command.number, Part(command.txn), Parts(command.txn), Of(command.txn, "paths", {})>>
  IN Said(one) = Said(other)

\*: insert broadcast/order

(* What was asked for in a session, but for its beginning and its end; and of what is refused, what came too late. *)
OfSession(fact) ==
  LET txn == fact.txn.command.txn
      isLate == IF txn.does = "error" THEN txn.why \in {"SessionExpired", "SessionMoved"} ELSE FALSE
  IN txn.does \notin {"createSession", "closeSession"} /\ ~ isLate

(* session-order: what a session asks to be written is done in the order in which it asked, each thing once. *)
SessionOrder ==
  \A one, other \in {fact \in Delivered : OfSession(fact)} :
    LET isSame == one.by = other.by /\ one.txn.command.client = other.txn.command.client
    IN isSame /\ one.place < other.place => one.txn.command.number < other.txn.command.number

(* never-older: a session is never shown an older tree than before, whichever server it comes to. *)
NeverOlder == ledger.older = {}

(* event-first: a session hears of a change that it watches before it is shown the change. *)
EventFirst == ledger.late = {}

(* multi-whole: of a multi, everything is done or nothing. *)
MultiWhole ==
  \A fact \in Delivered :
    LET txn == fact.txn.command.txn
        failed == {i \in DOMAIN txn.parts : txn.parts[i].does = "error"}
    IN txn.does = "multi" => failed \in {{}, DOMAIN txn.parts}

(* nothing-outlives: what belongs to a session ends with it. *)
NothingOutlives ==
  \A d \in ledger.delivered :
    d.fact.txn.command.txn.does = "closeSession" => OwnedIn(d.store, d.fact.txn.command.session) = {}

-----------------------------------------------------------------------------
(* WHAT IS A STATE: all but `schedule`, with which every schedule would have states of its own, without end. *)

View == <<disk, memory, network, asked, looks, crashes, wipes, breaks, ledger>>
=============================================================================
