-------------------------------- MODULE Zab --------------------------------
(* Zab, the broadcast of ZooKeeper: a primary broadcasts transactions, and every server delivers them in the order in
   which they were broadcast, whoever is the primary. What they lead to is a small store, which clients read and write.

   Paxos Playground wrote this. It is the model that its own `check` searches: the same steps, within the same bounds.
   An oracle elects, as in the paper (F. Junqueira, B. Reed, M. Serafini, DSN 2011): at any time it may name any leader
   to any server. To have TLC search it, save this as Zab.tla, and the configuration beside it as Zab.cfg:

     paxos-playground export FILE --as tla > Zab.tla
     paxos-playground export FILE --as tla-cfg > Zab.cfg
     java -XX:+UseParallelGC -cp tla2tools.jar tlc2.TLC -workers auto Zab                                             *)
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
  Breaks      \* How many connections may break in all.

(* A wipe follows a crash, and Crashes counts that one too. With fewer crashes, some wipes would never be tried. *)
ASSUME Wipes <= Crashes

(* What clients ask for: each of these once, at any time. A key that is set to "" is removed. *)
\*: insert requests

\*: insert broadcast/ground

End == Server  \* Who has connections: only servers.

-----------------------------------------------------------------------------
(* THE STORE: what transactions lead to. It is the same at every server that has done the same. *)

Keys == {Requests[i].key : i \in DOMAIN Requests}

(* What each key holds, and of each client the last command that was done, with its answer. *)
Empty == [holds |-> [key \in Keys |-> ""], told |-> [c \in Client |-> [number |-> 0, answer |-> ""]]]

(* Was this command done, or a later one of its client? *)
HasDone(store, command) == store.told[command.client].number >= command.number

Do(store, command) ==
  LET i == CHOOSE i \in DOMAIN Requests : Requests[i].text = command.text
      key == Requests[i].key
      answer == [number |-> command.number, answer |-> store.holds[key]]
      holds == IF Requests[i].reads THEN store.holds ELSE [store.holds EXCEPT ![key] = Requests[i].value]
  IN [holds |-> holds, told |-> [store.told EXCEPT ![command.client] = answer]]

\*: insert broadcast/histories

-----------------------------------------------------------------------------
(* HOW A NODE BEGINS *)

Nothing == [number |-> 0]

(* The memory of a node that has just started with this disk. Different clients begin with different servers. A
   server knows of no transaction that it is committed, but for those in its snapshot. `round` and `vote` decide
   nothing here: they are how often it has looked for a leader, and how recent it was when it last did or came to
   one. *)
Started(n, kept) ==
  IF n \in Client THEN [up |-> TRUE, server |-> ((n - 101) % Servers) + 1, waitsFor |-> Nothing]
  ELSE [up |-> TRUE, disk |-> kept, delivered |-> kept.snapshot.count, store |-> kept.snapshot.store,
\*: if disk
        waiting |-> <<>>, writing |-> 0,  \* What the disk has yet to write, and how much of that it is about to.
\*: end
        round |-> 1, vote |-> Recency(kept), role |-> [is |-> "looking", early |-> [other \in Server |-> None]]]

-----------------------------------------------------------------------------
(* WHAT SERVERS DO FOR CLIENTS *)

(* What clients send and are sent travels on its own, not on connections: it stands in `network.sent`, and may arrive
   at any time, late, never or several times. *)
Post(s, to, message) ==
  [Lasting(s) EXCEPT !.left.network.sent = @ \cup {[from |-> s.me, to |-> to, message |-> message]}]

(* A client is told what its command came to, if no later one of it was done. *)
Reply(s, command) ==
  LET told == s.memory.store.told[command.client]
  IN IF told.number = command.number THEN Post(s, command.client, [kind |-> "reply", told |-> told]) ELSE s

(* A server delivers the next transaction of its history. If the command was done before, that changes nothing. The
   leader answers. *)
DeliverNext(s) ==
  LET m == s.memory
      txn == At(m.disk, m.delivered)
\*: if apply-twice
      does == TRUE  \* MISTAKE apply-twice: what is delivered twice is done twice.
\*: else
      does == ~ HasDone(m.store, txn.command)
\*: end
      store == IF does THEN Do(m.store, txn.command) ELSE m.store
      fact == [place |-> m.delivered, txn |-> txn, by |-> s.me]
      delivered ==
        [s EXCEPT !.memory.delivered = @ + 1, !.memory.store = store,
                  !.left.ledger.delivered = @ \cup {[fact |-> fact, does |-> does, store |-> store]}]
      answers == m.role.is = "leading" /\ store.told[txn.command.client].number = txn.command.number
      answered == [Reply(delivered, txn.command) EXCEPT !.left.ledger.answered = @ \cup {fact}]
\*: if snapshots
  IN SaveIfDue(IF answers THEN answered ELSE delivered)
\*: else
  IN IF answers THEN answered ELSE delivered
\*: end

\*: insert broadcast/phases

-----------------------------------------------------------------------------
(* WHAT CLIENTS ASK FOR *)

(* A client is told again that its command is done. That was at the place of the command; or of the one that had its
   number before, if the client has lost its disk since. *)
AnswerAgain(s, command) ==
  LET done == {d.fact : d \in {d \in s.left.ledger.delivered : d.does}}
      same == {fact \in done : fact.txn.command = command}
      numbered == {fact \in done : fact.txn.command.client = command.client /\ fact.txn.command.number = command.number}
      all == IF same = {} THEN numbered ELSE same
      Comes(one, other) == one.place > other.place \/ (one.place = other.place /\ one.txn.zxid <= other.txn.zxid)
      fact == [(CHOOSE one \in all : \A other \in all : Comes(one, other)) EXCEPT !.txn.command = command, !.by = s.me]
      isLast == s.memory.store.told[command.client].number = command.number
  IN IF isLast THEN Reply([s EXCEPT !.left.ledger.answered = @ \cup {fact}], command) ELSE s

(* When: a client asks a server for something. Changes: a primary broadcasts it; who follows one passes it on. Safe:
   what is done is not done again, and what is under way is not broadcast again. *)
HearRequest(s, command, forwarded) ==
  LET m == s.memory
      isUnderWay == \E i \in DOMAIN m.role.outstanding : m.role.outstanding[i].txn.command = command
  IN CASE Is(s, "leading") ->
            IF m.role.stage # "broadcast" THEN s
\*: if apply-twice
            ELSE Propose(s, command)  \* MISTAKE apply-twice: it is broadcast as often as it is asked for.
\*: else
            ELSE IF HasDone(m.store, command) THEN AnswerAgain(s, command)
            ELSE IF isUnderWay THEN s ELSE Propose(s, command)
\*: end
       [] Is(s, "following") ->
            IF m.role.stage # "up to date" \/ forwarded THEN s
            ELSE Post(s, m.role.leader, [kind |-> "request", command |-> command, forwarded |-> TRUE])
       [] Is(s, "looking") -> s

\*: insert broadcast/steps

(* A client asks for something, and gives it a number. While it waits for an answer it does nothing about more. *)
Ask(i) ==
  LET c == Requests[i].client
      command == [client |-> c, number |-> disk[c] + 1, text |-> Requests[i].text]
      numbered == [Lasting(Step(c)) EXCEPT !.left.disk = command.number]
      asks == [numbered EXCEPT !.memory.waitsFor = command, !.left.ledger.asked = @ \cup {command}]
      request == [kind |-> "request", command |-> command, forwarded |-> FALSE]
      line == "propose " \o Name(c) \o " \"" \o Requests[i].text \o "\""
  IN /\ i \notin asked
     /\ memory[c].up
     /\ asked' = asked \cup {i}
     /\ IF memory[c].waitsFor = Nothing THEN Take(Post(asks, memory[c].server, request), line)
        ELSE Tell(line) /\ UNCHANGED <<disk, memory, network, looks, crashes, ledger>>
     /\ UNCHANGED <<wipes, breaks>>

(* No answer has come: it asks the next server for the same. *)
AskAgain(c) ==
  LET next == (memory[c].server % Servers) + 1
      request == [kind |-> "request", command |-> memory[c].waitsFor, forwarded |-> FALSE]
  IN /\ memory[c].up
     /\ memory[c].waitsFor # Nothing
     /\ Take(Post([Step(c) EXCEPT !.memory.server = next], next, request), "fire " \o Name(c))
     /\ UNCHANGED <<asked, wipes, breaks>>

(* A request or a reply arrives. It stays under way: it may come again. *)
Deliver(envelope) ==
  LET s == Step(envelope.to)
      m == envelope.message
      isAwaited == s.memory.waitsFor # Nothing /\ s.memory.waitsFor.number = m.told.number
      answered == IF isAwaited THEN [s EXCEPT !.memory.server = envelope.from, !.memory.waitsFor = Nothing] ELSE s
  IN /\ memory[envelope.to].up
     /\ Take(IF m.kind = "request" THEN HearRequest(s, m.command, m.forwarded) ELSE answered,
             Delivery(envelope.from, envelope.to, m))
     /\ UNCHANGED <<asked, wipes, breaks>>

Next ==
  \/ \E i \in DOMAIN Requests : Ask(i)
  \/ \E c \in Client : AskAgain(c)
  \/ \E envelope \in network.sent : Deliver(envelope)
  \/ \E from, to \in Server : Receive(from, to)
  \/ \E n \in Server, leader \in Voter : BeNamed(n, leader)
  \/ \E n \in Server : GiveUp(n)
\*: if disk
  \/ \E n \in Server : DiskIsDone(n)
\*: end
  \/ \E one, other \in Server : one < other /\ Break(one, other)
  \/ \E n \in Node : Crash(n) \/ Restart(n) \/ RestartWiped(n)
  \/ UNCHANGED vars  \* Nothing has to happen. (So TLC takes no end for a deadlock.)

Spec == Init /\ [][Next]_vars

\*: insert broadcast/order

-----------------------------------------------------------------------------
(* WHAT IS A STATE: all but `schedule`, with which every schedule would have states of its own, without end. *)

View == <<disk, memory, network, asked, looks, crashes, wipes, breaks, ledger>>
=============================================================================
