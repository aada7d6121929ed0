----------------------------- MODULE MultiPaxos -----------------------------
(* Multi-Paxos: servers choose one command after the other, and each does them in that order. Every slot of their log is
   an instance of the Synod protocol, and its first phase is done for all slots at once.

   Paxos Playground wrote this. It is the model that its own `check` searches: the same steps, within the same
   bounds. To have TLC search it, save this as MultiPaxos.tla, and the configuration beside it as MultiPaxos.cfg:

     paxos-playground export FILE --as tla > MultiPaxos.tla
     paxos-playground export FILE --as tla-cfg > MultiPaxos.cfg
     java -XX:+UseParallelGC -cp tla2tools.jar tlc2.TLC -workers auto MultiPaxos                                      *)
\*: insert title
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  Servers,         \* How many servers there are. Each votes, may lead, and does what is chosen.
  Clients,         \* How many clients ask them.
  PromisesNeeded,  \* How many promises make a leader.
  VotesNeeded,     \* How many votes in one ballot choose what stands in a slot.
  Window,          \* In how many slots a leader proposes beyond what it knows to be chosen.
\*: if alpha
  Alpha,           \* Who votes in a slot is settled so many slots before.
  Members,         \* How many servers vote at the start: the first ones.
\*: end
\*: if snapshot-every
  SnapshotEvery,   \* How long a log grows before a snapshot takes its place.
\*: end
\*: if lease
  Ballots,         \* How many ballots each server may begin. Of a lease, each round but the first of a ballot is one too.
\*: else
  Ballots,         \* How many ballots each server may begin.
\*: end
  Crashes,         \* How many crashes there may be in all. A restart with the disk is always allowed.
  Wipes            \* How many restarts with a blank disk there may be in all.

(* A wipe follows a crash, and Crashes counts that one too. With fewer crashes, some wipes would never be tried. *)
ASSUME Wipes <= Crashes

(* What clients ask for: each of these once, at any time. It sets a key of the store, or only reads it; "" is
   nothing. *)
\*: insert requests

Server == 1 .. Servers
Client == 101 .. 100 + Clients  \* 101 is written c1 elsewhere.
Node == Server \cup Client

(* A ballot is a number, 100 times its round and the server that owns it: 201 is written 2.n1 elsewhere. 0 is none. *)
Ballot(round, n) == 100 * round + n
Round(ballot) == ballot \div 100
Owner(ballot) == ballot % 100

Max(one, other) == IF one > other THEN one ELSE other
Min(one, other) == IF one < other THEN one ELSE other
Last(numbers) == CHOOSE one \in numbers : \A other \in numbers : one >= other

(* What stands in a slot: a command, which is known again by its client and the client's number of it; or a no-op, which
   fills a gap. *)
NoOp == [client |-> 0, number |-> 0, text |-> "no-op"]

(* What is known of some slots is a function of them. They are numbered from 0. *)
Nowhere == [slot \in {} |-> NoOp]
With(known, slot, thing) == (slot :> thing) @@ known
From(known, first) == [slot \in {slot \in DOMAIN known : slot >= first} |-> known[slot]]

\*: if alpha
(* WHO VOTES: from which slots on, and who. A command in the log may change that, Alpha slots further on. *)
FirstVoters == 0 :> 1 .. Members

VotersIn(electorates, slot) ==
  electorates[Last({from \in DOMAIN electorates : from <= slot})]

IsQuorumOf(voters, some) == Cardinality(voters \cap some) > Cardinality(voters) \div 2

(* The electorates once this command was done in this slot. Somebody always votes. *)
ChangedBy(electorates, slot, command) ==
  LET request == Requests[CHOOSE i \in DOMAIN Requests : Requests[i].text = command.text]
      now == electorates[Last(DOMAIN electorates)]
      adds == request.adds \in Server \ now
      removes == request.removes \in now /\ Cardinality(now) > 1
      next == IF adds THEN now \cup {request.adds} ELSE now \ {request.removes}
  IN IF adds \/ removes THEN (slot + Alpha :> next) @@ electorates ELSE electorates

\*: end
VARIABLES
  disk,     \* By server, what survives a crash: what it has promised, and its last vote in each slot. By client, the
            \* number of its last command.
  memory,   \* By server and client, what does not.
  sent,     \* Every message ever sent: it may arrive at any time, late, never or several times.
  asked,    \* Which requests were made.
  begun,    \* By server, how many ballots it has begun. (A client begins none.)
  crashes,  \* How many crashes there were.
  wipes,    \* How many disks were lost.
  ledger,   \* What no server sees and nothing forgets. The properties are about this, not about what servers believe.
  \* Only told, and no part of a state to TLC.
  posted,   \* Every message in the order in which they were sent, as often as they were.
  schedule  \* The steps taken, as lines of a scenario.

vars == <<disk, memory, sent, asked, begun, crashes, wipes, ledger, posted, schedule>>

-----------------------------------------------------------------------------
(* THE STORE, to which the log leads: the same at every server that has done the same. *)

(* What each key holds, and of each client the last command that was done, with its answer. *)
Empty ==
  [holds |-> [key \in {Requests[i].key : i \in DOMAIN Requests} |-> ""],
   answered |-> [client \in Client |-> [number |-> 0, answer |-> ""]]]

(* A command is answered with what its key held before. *)
Do(store, command) ==
  LET request == Requests[CHOOSE i \in DOMAIN Requests : Requests[i].text = command.text]
      answered == [number |-> command.number, answer |-> store.holds[request.key]]
  IN [holds |-> IF request.reads THEN store.holds ELSE [store.holds EXCEPT ![request.key] = request.value],
      answered |-> [store.answered EXCEPT ![command.client] = answered]]

(* Was this command done, or a later one of its client? *)
IsDone(store, command) == store.answered[command.client].number >= command.number

-----------------------------------------------------------------------------
(* HOW IT BEGINS *)

\*: if alpha
BlankDisk == [promised |-> 0, log |-> Nowhere, snapshot |-> [end |-> 0, store |-> Empty, voters |-> FirstVoters]]
\*: else if snapshots
BlankDisk == [promised |-> 0, log |-> Nowhere, snapshot |-> [end |-> 0, store |-> Empty]]
\*: else
BlankDisk == [promised |-> 0, log |-> Nowhere]
\*: end

Blank(n) == IF n \in Server THEN BlankDisk ELSE 0

Follower == [is |-> "follower", ballot |-> 0]
\*: if lease

(* What a server has granted to the leader of a ballot: see LEASES. After a restart it does not know, and is bound all
   the same. *)
Free == [isBound |-> FALSE, ballot |-> 0, round |-> 0]
Unknown == [isBound |-> TRUE, ballot |-> 0, round |-> 0]
\*: end

(* The memory of a node that has just started with this disk. All below the slot `commit` a server knows to be chosen,
   and has done; what else it knew before a crash it hears again from a leader. A client waits for nothing, which is
   written NoOp. Different clients begin with different servers. *)
Started(n, kept) ==
  IF n \in Client THEN [up |-> TRUE, server |-> ((n - 101) % Servers) + 1, waitsFor |-> NoOp]
  ELSE [up |-> TRUE, role |-> Follower, leader |-> 0, round |-> 0, promised |-> kept.promised, log |-> kept.log,
\*: if lease
        grant |-> IF kept = BlankDisk THEN Free ELSE Unknown,
\*: end
\*: if alpha
        voters |-> kept.snapshot.voters,
\*: end
\*: if snapshots
        snapshot |-> kept.snapshot, commit |-> kept.snapshot.end, store |-> kept.snapshot.store]
\*: else
        commit |-> 0, store |-> Empty]
\*: end

(* The ledger:

     wanted    what may be chosen, and how many slots clients had been told of before (0, if it does not only read)
     votes     every vote ever cast, and by whom
     highest   by server, the highest ballot that it ever promised or voted in
     done      what a server ever took for chosen in a slot, whether it did anything, and the store that it came to
\*: if snapshots
     tookOver  the stores that servers took over from others
\*: end
\*: if lease
     reads     what was answered from a leader's own store, and how many slots had led to that
\*: end
     told      what clients were told to be done, in which slot that was, and who told them
     lost      the slots of which clients were told, and which are gone                                               *)
Init ==
  /\ disk = [n \in Node |-> Blank(n)]
  /\ memory = [n \in Node |-> Started(n, Blank(n))]
  /\ sent = {}
  /\ asked = {}
  /\ begun = [n \in Node |-> 0]
  /\ crashes = 0
  /\ wipes = 0
  /\ ledger =
       [wanted |-> {}, votes |-> {}, highest |-> [n \in Server |-> 0], done |-> {},
\*: if snapshots
        tookOver |-> {},
\*: end
\*: if lease
        reads |-> {},
\*: end
        told |-> {}, lost |-> {}]
  /\ posted = <<>>
  /\ schedule = <<>>

-----------------------------------------------------------------------------
(* HOW A STEP IS WORKED OUT

   What a node does with one input may be several writes and messages, and a crash may come between any two of them.
   So a step is worked out before it is taken, as a record that is handed on:

     me      the node
     memory  its memory
     left    what a crash would leave of the step: the disk, the messages, the ledger, and how many ballots were begun
     past    what that was before each write and each message, in order

   What a server sends to itself it handles at once, before anything else.                                            *)

Step(n) ==
  [me |-> n,
   memory |-> memory[n],
   left |-> [disk |-> disk[n], posted |-> <<>>, ledger |-> ledger, begun |-> begun[n], leads |-> {}],
   past |-> <<>>]

Write(s, kept) == [s EXCEPT !.past = Append(@, s.left), !.left.disk = kept]

Send(s, to, message) ==
  [s EXCEPT !.past = Append(@, s.left), !.left.posted = Append(@, [from |-> s.me, to |-> to, message |-> message])]

(* The step goes on with each of these numbers, one after the other. *)
ForEach(s, numbers, Act(_, _)) ==
  LET Place(number) == Cardinality({other \in numbers : other <= number})
      after[count \in 0 .. Cardinality(numbers)] ==
        IF count = 0 THEN s ELSE Act(after[count - 1], CHOOSE number \in numbers : Place(number) = count)
  IN after[Cardinality(numbers)]

Others(s) == Server \ {s.me}

SendToOthers(s, message) == ForEach(s, Others(s), LAMBDA t, to : Send(t, to, message))

(* What the ledger hears: the server has promised, or has voted. *)
HasPromised(s, ballot) == [s EXCEPT !.left.ledger.highest[s.me] = Max(@, ballot)]
HasVoted(s, slot, vote) ==
  [HasPromised(s, vote.ballot) EXCEPT !.left.ledger.votes = @ \cup {[slot |-> slot, vote |-> vote, by |-> s.me]}]

(* Its promise rises to a ballot. *)
RaisePromise(s, ballot) ==
  LET remembers == [s EXCEPT !.memory.promised = ballot]
\*: if lose-promise
  IN remembers  \* MISTAKE lose-promise: it is not written to the disk. (So it counts from when it is told.)
\*: else
  IN HasPromised(Write(remembers, [s.left.disk EXCEPT !.promised = ballot]), ballot)
\*: end
\*: if lease

\*: insert multipaxos/leases
\*: end

-----------------------------------------------------------------------------
(* WHAT A SERVER DOES ONCE IT KNOWS WHAT IS CHOSEN *)

(* In which slot a command was done, whoever did it last. (Or another of the same number, which its client gave it
   before it lost its disk.) *)
SlotOf(s, command) ==
  LET IsNumbered(fact) == fact.entry.client = command.client /\ fact.entry.number = command.number
      numbered == {fact \in s.left.ledger.done : fact.isNew /\ IsNumbered(fact)}
      same == {fact \in numbered : fact.entry = command}
  IN Last({fact.slot : fact \in IF same = {} THEN numbered ELSE same})

(* It tells a client what its command came to, if it is the last that it asked for. *)
Reply(s, command) ==
  LET answered == s.memory.store.answered[command.client]
      reply == [kind |-> "reply", number |-> answered.number, answer |-> answered.answer]
      fact == [slot |-> SlotOf(s, command), entry |-> command, by |-> s.me]
  IN IF answered.number # command.number THEN s
     ELSE [Send(s, command.client, reply) EXCEPT !.left.ledger.told = @ \cup {fact}]

\*: if alpha
(* What it has come to: the store, and who votes. *)
State(s) == [end |-> s.memory.commit, store |-> s.memory.store, voters |-> s.memory.voters]

\*: end
\*: if snapshots
(* A snapshot takes the place of what led to it, in memory and on the disk. *)
Save(s, snapshot) ==
  LET Cut(kept) == [kept EXCEPT !.snapshot = snapshot, !.log = From(@, snapshot.end)]
  IN Write([s EXCEPT !.memory = Cut(@)], Cut(s.left.disk))

(* When: another server sends the store to which more slots led than this one knows. Changes: that is its own store now.
   Safe: what led to it is chosen. *)
TakeOver(s, snapshot) ==
  LET fact == [end |-> snapshot.end, by |-> s.me, store |-> snapshot.store]
\*: if alpha
      knows == [s EXCEPT !.memory.commit = snapshot.end, !.memory.store = snapshot.store,
                         !.memory.voters = snapshot.voters, !.left.ledger.tookOver = @ \cup {fact}]
\*: else
      knows == [s EXCEPT !.memory.commit = snapshot.end, !.memory.store = snapshot.store,
                         !.left.ledger.tookOver = @ \cup {fact}]
\*: end
  IN IF snapshot.end <= s.memory.commit THEN s ELSE Save(knows, snapshot)

\*: end
(* When: it is known what is chosen in its next slot. Changes: a command is done, unless it was done before, and a
   leader answers the client. Safe: all do the same commands in the same order, and so come to the same store. *)
Learn(s, entry) ==
  LET m == s.memory
\*: if apply-twice
      \* MISTAKE apply-twice: a command that is chosen a second time is done a second time.
      isNew == entry # NoOp
\*: else
      isNew == entry # NoOp /\ ~ IsDone(m.store, entry)
\*: end
      store == IF isNew THEN Do(m.store, entry) ELSE m.store
      fact == [slot |-> m.commit, entry |-> entry, by |-> s.me, isNew |-> isNew, store |-> store]
\*: if alpha
      voters == IF isNew THEN ChangedBy(m.voters, m.commit, entry) ELSE m.voters
      knows == [s EXCEPT !.memory.commit = @ + 1, !.memory.store = store, !.memory.voters = voters,
                         !.left.ledger.done = @ \cup {fact}]
      answers == IF m.role.is = "leader" /\ entry # NoOp THEN Reply(knows, entry) ELSE knows
      \* From here on others vote: whoever restarts must not need those that voted before, who may be gone.
      isOther == m.commit + 1 \in DOMAIN voters
\*: if snapshot-every
  IN IF isOther \/ m.commit + 1 - m.snapshot.end >= SnapshotEvery THEN Save(answers, State(knows)) ELSE answers
\*: else
  IN IF isOther THEN Save(answers, State(knows)) ELSE answers
\*: end
\*: else
      knows == [s EXCEPT !.memory.commit = @ + 1, !.memory.store = store, !.left.ledger.done = @ \cup {fact}]
\*: if snapshots
      answers == IF m.role.is = "leader" /\ entry # NoOp THEN Reply(knows, entry) ELSE knows
  IN IF m.commit + 1 - m.snapshot.end < SnapshotEvery THEN answers
     ELSE Save(answers, [end |-> m.commit + 1, store |-> store])
\*: else
  IN IF m.role.is = "leader" /\ entry # NoOp THEN Reply(knows, entry) ELSE knows
\*: end
\*: end

(* When: the leader of a ballot says that all below a slot is chosen. Changes: the server does it, as far as it has
   voted there in this very ballot. Safe: the leader asks for one entry a slot. What was chosen there in a lower
   ballot is the same entry; and of what is chosen in a higher one the leader does not know. *)
RECURSIVE CatchUp(_, _, _)
CatchUp(s, ballot, commit) ==
  LET m == s.memory
      HasVotedIn(slot) == slot \in DOMAIN m.log /\ m.log[slot].ballot = ballot
  IN IF m.commit >= commit THEN s
     ELSE IF HasVotedIn(m.commit) THEN CatchUp(Learn(s, m.log[m.commit].entry), ballot, commit)
\*: if skip-gap
     \* MISTAKE skip-gap: it passes over a slot of which it knows nothing, if it knows of one behind it.
     ELSE IF m.commit \notin DOMAIN m.log /\ \E slot \in m.commit .. commit - 1 : HasVotedIn(slot)
          THEN CatchUp([s EXCEPT !.memory.commit = @ + 1], ballot, commit)
\*: end
     ELSE s

\*: insert multipaxos/leading
-----------------------------------------------------------------------------
(* WHAT MAY HAPPEN *)

Name(n) == IF n \in Client THEN "c" \o ToString(n - 100) ELSE "n" \o ToString(n)

(* What a person calls a message: accept 1.n1@0 *)
Title(m, to) ==
  LET Numbered(number, n) == ToString(number) \o "." \o Name(n)
      about == CASE m.kind = "request" -> Numbered(m.command.number, m.command.client)
                 [] m.kind = "reply" -> Numbered(m.number, to)
                 [] OTHER -> Numbered(Round(m.ballot), Owner(m.ballot))
  IN m.kind \o " " \o about \o (IF m.kind \in {"accept", "accepted"} THEN "@" \o ToString(m.slot) ELSE "")

(* The line that delivers it: deliver n1->n2 accept 1.n1@0 #2, if it is the second that is called so. *)
Delivery(envelope) ==
  LET title == Title(envelope.message, envelope.to)
      IsCalledSo(other) ==
        /\ other.from = envelope.from /\ other.to = envelope.to /\ other.message.kind = envelope.message.kind
        /\ Title(other.message, other.to) = title
      before == {i \in DOMAIN posted : IsCalledSo(posted[i]) /\ \A j \in 1 .. i : posted[j] # envelope}
  IN "deliver " \o Name(envelope.from) \o "->" \o Name(envelope.to) \o " " \o title
       \o (IF before = {} THEN "" ELSE " #" \o ToString(Cardinality(before) + 1))

Tell(line) == schedule' = Append(schedule, line)

\*: if alpha
(* Who votes in a slot, as what is chosen in the slots that settle it says. (Nobody does a command twice, or after a
   later one of its client.) *)
RECURSIVE SettledBy(_, _)
SettledBy(votes, end) ==
  LET before == SettledBy(votes, end - 1)
      slot == end - 1
      voters == VotersIn(before.electorates, slot)
      Votes(vote) == {cast.by : cast \in {cast \in votes : cast.slot = slot /\ cast.vote = vote}}
      chosen == {vote \in {cast.vote : cast \in {cast \in votes : cast.slot = slot}} : IsQuorumOf(voters, Votes(vote))}
      first == (CHOOSE vote \in chosen : \A other \in chosen : vote.ballot <= other.ballot).entry
      isVoid == first = NoOp \/ \E done \in before.done : done.client = first.client /\ done.number >= first.number
  IN IF end <= 0 THEN [electorates |-> FirstVoters, done |-> {}]
     ELSE IF chosen = {} THEN before
     ELSE IF isVoid THEN before
     ELSE [electorates |-> ChangedBy(before.electorates, slot, first), done |-> before.done \cup {first}]

VotersOf(votes, slot) == VotersIn(SettledBy(votes, slot + 1 - Alpha).electorates, slot)

\*: end
(* As many servers as it takes for a leader, or for what is chosen in a slot. *)
PromisesSuffice(votes, slot, some) ==
\*: if alpha
  IsQuorumOf(VotersOf(votes, slot), some)
\*: else
  Cardinality(some) >= PromisesNeeded
\*: end
VotesSuffice(votes, slot, some) ==
\*: if alpha
  IsQuorumOf(VotersOf(votes, slot), some)
\*: else
  Cardinality(some) >= VotesNeeded
\*: end

(* The first slot from there on of which a client was told, and which so many of these disks lack, if there is one. *)
Gone(disks, told, first, AreMany(_, _)) ==
\*: if snapshots
  LET Has(n, slot) == slot \in DOMAIN disks[n].log \/ slot < disks[n].snapshot.end
\*: else
  LET Has(n, slot) == slot \in DOMAIN disks[n].log
\*: end
      IsGone(slot) == slot >= first /\ AreMany(slot, {n \in Server : ~ Has(n, slot)})
      gone == {slot \in {fact.slot : fact \in told} : IsGone(slot)}
  IN {slot \in gone : \A other \in gone : slot <= other}

(* Of a server that comes to lead, the ledger notes what it and as many others lack as it takes for that. *)
Leaves(n, left) ==
  LET AreMany(slot, some) == PromisesSuffice(left.ledger.votes, slot, some)
      Lacking(end) == Gone(disk', left.ledger.told, end, AreMany)
      lost == {[slot |-> slot, leader |-> n] : slot \in UNION {Lacking(end) : end \in left.leads}}
  IN /\ left.begun <= Ballots
     /\ begun' = [begun EXCEPT ![n] = left.begun]
     /\ disk' = [disk EXCEPT ![n] = left.disk]
     /\ sent' = sent \cup {left.posted[i] : i \in DOMAIN left.posted}
     /\ posted' = posted \o left.posted
     /\ ledger' = [left.ledger EXCEPT !.lost = @ \cup lost]

(* The node takes the step, or crashes in the middle of it. (A crash before the first write or message, or after the
   last, is one before or after the step.) *)
Take(s, line) ==
  \/ /\ Leaves(s.me, s.left)
     /\ memory' = [memory EXCEPT ![s.me] = s.memory]
     /\ UNCHANGED crashes
     /\ Tell(line)
  \/ /\ crashes < Crashes
     /\ crashes' = crashes + 1
     /\ memory' = [memory EXCEPT ![s.me] = [up |-> FALSE]]
     /\ \E count \in 1 .. Len(s.past) - 1 :
          /\ Leaves(s.me, s.past[count + 1])
          /\ Tell(line \o " crashing after " \o ToString(count))

(* A client that is up asks for one thing at a time, and numbers what it asks for. While it waits, it does nothing about
   more. *)
Ask(i) ==
  LET c == Requests[i].client
      command == [client |-> c, number |-> disk[c] + 1, text |-> Requests[i].text]
      told == {fact.slot + 1 : fact \in ledger.told}
\*: if lease
      known == told \cup {fact.place : fact \in ledger.reads}
\*: else
      known == told
\*: end
      after == IF Requests[i].reads THEN Last({0} \cup known) ELSE 0
      wanted == IF \E w \in ledger.wanted : w.entry = command THEN {} ELSE {[entry |-> command, after |-> after]}
      numbered == [Write(Step(c), command.number) EXCEPT !.left.ledger.wanted = @ \cup wanted]
      request == [kind |-> "request", command |-> command, isPassedOn |-> FALSE]
      line == "propose " \o Name(c) \o " \"" \o command.text \o "\""
  IN /\ i \notin asked
     /\ memory[c].up
     /\ asked' = asked \cup {i}
     /\ IF memory[c].waitsFor = NoOp
        THEN Take(Send([numbered EXCEPT !.memory.waitsFor = command], memory[c].server, request), line)
        ELSE Tell(line) /\ UNCHANGED <<disk, memory, sent, begun, crashes, ledger, posted>>
     /\ UNCHANGED wipes

(* No answer has come: the client asks the next server for the same. *)
AskAgain(c) ==
  LET server == (memory[c].server % Servers) + 1
      request == [kind |-> "request", command |-> memory[c].waitsFor, isPassedOn |-> FALSE]
  IN /\ memory[c].up
     /\ memory[c].waitsFor # NoOp
     /\ Take(Send([Step(c) EXCEPT !.memory.server = server], server, request), "fire " \o Name(c))
     /\ UNCHANGED <<asked, wipes>>

(* No leader was heard for too long: the server wants to lead. *)
MissLeader(n) ==
  /\ memory[n].up
  /\ memory[n].role.is # "leader"
  /\ begun[n] < Ballots
  /\ Take(Begin(Step(n)), "fire " \o Name(n) \o " election")
  /\ UNCHANGED <<asked, wipes>>

(* It is time for a leader to be heard. *)
BeHeard(n) ==
  /\ memory[n].up
  /\ memory[n].role.is = "leader"
\*: if lease
  /\ Take(Beat(AskForLease(Step(n), FALSE)), "fire " \o Name(n) \o " heartbeat")
\*: else
  /\ Take(Beat(Step(n)), "fire " \o Name(n) \o " heartbeat")
\*: end
  /\ UNCHANGED <<asked, wipes>>

\*: if lease
(* The timer of a round of its lease runs out. *)
LoseLease(n, odd) ==
  /\ memory[n].up
  /\ memory[n].role.is = "leader"
  /\ odd \in memory[n].role.lease.timers
  /\ Take(LeaseIsOver(Step(n), odd), "fire " \o Name(n) \o (IF odd = 1 THEN " odd-lease" ELSE " even-lease"))
  /\ UNCHANGED <<asked, wipes>>

(* May this leader still count on what the server has granted? *)
CountsOn(leader, n) ==
  LET grant == memory[n].grant
      role == memory[leader].role
      lease == role.lease
      isHeld == lease.held > 0 /\ ~ lease.isOverdue
      isUpTo == (IsAsking(lease) /\ lease.asked <= grant.round) \/ (isHeld /\ lease.held <= grant.round)
      isOfRound == role.ballot = grant.ballot /\ isUpTo
      isOfAny == IsAsking(lease) \/ (isHeld /\ n \in lease.grantedBy)
  IN IF ~ memory[leader].up THEN FALSE
     ELSE IF role.is # "leader" THEN FALSE
     ELSE IF grant.ballot = 0 THEN isOfAny ELSE isOfRound

(* What a server has granted runs out, but not before the leader's own timer of that round: that is all that is asked of
   clocks. *)
BeFree(n) ==
  /\ memory[n].up
  /\ memory[n].grant.isBound
\*: if no-lease-margin drift
  \* MISTAKE no-lease-margin: clocks drift, and the leader's timer allows for none of that. So this may come first.
\*: else
  /\ \A leader \in Server : ~ CountsOn(leader, n)
\*: end
  /\ Take([Step(n) EXCEPT !.memory.grant = Free], "fire " \o Name(n) \o " grant")
  /\ UNCHANGED <<asked, wipes>>

\*: end

(* A message arrives at a node that is up. It stays under way: it may come again. *)
Deliver(envelope) ==
  LET s == Step(envelope.to)
      from == envelope.from
      m == envelope.message
  IN /\ memory[envelope.to].up
     /\ Take(CASE m.kind = "prepare" -> HearPrepare(s, from, m)
               [] m.kind = "promise" -> HearPromise(s, from, m)
               [] m.kind = "refuse" -> HearRefusal(s, m)
               [] m.kind = "accept" -> HearAccept(s, from, m)
               [] m.kind = "accepted" -> HearVote(s, from, m)
               [] m.kind = "heartbeat" -> HearHeartbeat(s, from, m)
\*: if lease
               [] m.kind = "granted" -> HearGranted(s, from, m)
\*: end
               [] m.kind = "fetch" -> HearFetch(s, from, m)
\*: if snapshots
               [] m.kind = "install" -> HearInstall(s, from, m)
\*: end
               [] m.kind = "request" -> HearRequest(s, m)
               [] m.kind = "reply" -> HearReply(s, from, m),
             Delivery(envelope))
     /\ UNCHANGED <<asked, wipes>>

(* A node that is up loses its memory, and keeps its disk. Safe: whatever it has promised and voted is written there. *)
Crash(n) ==
  /\ memory[n].up
  /\ crashes < Crashes
  /\ crashes' = crashes + 1
  /\ memory' = [memory EXCEPT ![n] = [up |-> FALSE]]
  /\ Tell("crash " \o Name(n))
  /\ UNCHANGED <<disk, sent, asked, begun, wipes, ledger, posted>>

(* A node that is down comes back with its disk. *)
Restart(n) ==
  /\ ~ memory[n].up
  /\ memory' = [memory EXCEPT ![n] = Started(n, disk[n])]
  /\ Tell("restart " \o Name(n))
  /\ UNCHANGED <<disk, sent, asked, begun, crashes, wipes, ledger, posted>>

(* Or with a blank disk. That is not safe: others may count on what it had promised and voted. *)
RestartWiped(n) ==
  LET gone == IF n \in Server THEN Gone(disk', ledger.told, 0, LAMBDA slot, some : some = Server) ELSE {}
  IN /\ ~ memory[n].up
     /\ wipes < Wipes
     /\ wipes' = wipes + 1
     /\ disk' = [disk EXCEPT ![n] = Blank(n)]
     /\ memory' = [memory EXCEPT ![n] = Started(n, Blank(n))]
     /\ ledger' = [ledger EXCEPT !.lost = @ \cup {[slot |-> slot, leader |-> 0] : slot \in gone}]
     /\ Tell("wipe " \o Name(n))
     /\ UNCHANGED <<sent, asked, begun, crashes, posted>>

Next ==
  \/ \E i \in DOMAIN Requests : Ask(i)
  \/ \E client \in Client : AskAgain(client)
  \/ \E n \in Server : MissLeader(n) \/ BeHeard(n)
\*: if lease
  \/ \E n \in Server : LoseLease(n, 0) \/ LoseLease(n, 1) \/ BeFree(n)
\*: end
  \/ \E envelope \in sent : Deliver(envelope)
  \/ \E n \in Node : Crash(n) \/ Restart(n) \/ RestartWiped(n)
  \/ UNCHANGED vars  \* Nothing has to happen. (So TLC takes no end for a deadlock.)

Spec == Init /\ [][Next]_vars

\*: insert multipaxos/properties
-----------------------------------------------------------------------------
(* WHAT IS A STATE

\*: if alpha
   What is only told is not in it: with that, every schedule would have states of its own, without end.               *)

Everything == <<disk, memory, sent, asked, begun, crashes, wipes, ledger>>
View == Everything
\*: else
   The configuration names one of two. `View` takes two states for one that differ only in what can make no difference
   any more. `Everything` does not: TLC comes to the same verdict, and takes longer. What is only told is in neither: with
   that, every schedule would have states of its own, without end.                                                    *)

Everything == <<disk, memory, sent, asked, begun, crashes, wipes, ledger>>

(* It will begin no ballot again, and so it does not matter what the next would be. *)
IsSpent(n) == begun[n] >= Ballots

WhatMatters(n) ==
  IF n \in Server /\ memory[n].up /\ IsSpent(n) THEN [memory[n] EXCEPT !.round = 0] ELSE memory[n]

(* A ballot that it has begun, may it begin that once more? *)
\*: if lose-promise
MayRepeat(n) == ~ IsSpent(n)
\*: else
MayRepeat(n) == ~ IsSpent(n) /\ Wipes > 0
\*: end

(* A message does not matter if it would only be refused, and nobody would learn anything by that; or if it is an answer
   that is not waited for any more. *)
Matters(envelope) ==
  LET m == envelope.message
      from == envelope.from
      to == envelope.to
      promised == IF wipes < Wipes THEN 0 ELSE disk[to].promised
      IsIn(n) == memory[n].up /\ memory[n].role.ballot = m.ballot
      Learns(n) == IsIn(n) \/ ~ IsSpent(n)
      role == memory[to].role
  IN CASE m.kind = "prepare" -> promised < m.ballot \/ Learns(from)
       [] m.kind \in {"accept", "heartbeat", "install"} -> promised <= m.ballot \/ Learns(from)
       [] m.kind = "refuse" -> Learns(to)
       [] m.kind = "promise" -> MayRepeat(to) \/ (IsIn(to) /\ role.is = "candidate" /\ from \notin role.promises)
\*: if votes-across-ballots
       [] m.kind = "accepted" -> TRUE
\*: else
       [] m.kind = "accepted" ->
            MayRepeat(to) \/ (IsIn(to) /\ m.slot \in DOMAIN role.open /\ from \notin role.open[m.slot].voters)
\*: end
\*: if lease
       [] m.kind = "granted" ->
            MayRepeat(to) \/ (IsIn(to) /\ role.lease.asked = m.round /\ from \notin role.lease.grantedBy)
\*: end
       [] m.kind = "fetch" -> MayRepeat(to) \/ IsIn(to)
       [] m.kind = "request" -> TRUE
       [] m.kind = "reply" -> \/ wipes < Wipes \/ m.number > disk[to]
                              \/ memory[to].up /\ memory[to].waitsFor.number = m.number

View ==
  <<disk, [n \in Node |-> WhatMatters(n)], {envelope \in sent : Matters(envelope)}, asked, begun, crashes, wipes,
    ledger>>
\*: end
=============================================================================
