------------------------------- MODULE Synod -------------------------------
(* Single-decree Paxos, which Lamport calls the Synod protocol: a cluster chooses one value.

   Paxos Playground wrote this. It is the model that its own `check` searches: the same steps, within the same bounds.
   To have TLC search it, save this as Synod.tla, and the configuration beside it as Synod.cfg:

     paxos-playground export FILE --as tla > Synod.tla
     paxos-playground export FILE --as tla-cfg > Synod.cfg
     java -XX:+UseParallelGC -cp tla2tools.jar tlc2.TLC -workers auto Synod                                           *)
\*: insert title
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  Nodes,           \* How many nodes there are. Each proposes, votes and learns.
  PromisesNeeded,  \* How many promises allow a proposal.
  VotesNeeded,     \* How many votes in one ballot choose a value.
  Ballots,         \* How many ballots each node may begin.
  Crashes,         \* How many crashes there may be in all. A restart with the disk is always allowed.
  Wipes            \* How many restarts with a blank disk there may be in all.

(* A wipe follows a crash, and Crashes counts that one too. With fewer crashes, some wipes would never be tried. *)
ASSUME Wipes <= Crashes

(* What clients ask for: each of these once, at any time. *)
\*: insert requests
\*: if greatest-value

(* The same values in their order. *)
\*: insert values
\*: end

Node == 1 .. Nodes

(* A ballot is a number, 100 times its round and the node that owns it: 201 is written 2.n1 elsewhere. 0 is none. *)
Ballot(round, node) == 100 * round + node
Round(ballot) == ballot \div 100
Owner(ballot) == ballot % 100

Max(one, other) == IF one > other THEN one ELSE other

NoVote == [ballot |-> 0, value |-> ""]

VARIABLES
  disk,     \* By node, what survives a crash: what it has promised, and its last vote.
  memory,   \* By node, what does not.
  sent,     \* Every message ever sent: it may arrive at any time, late, never or several times.
  asked,    \* Which requests were made.
  begun,    \* By node, how many ballots it has begun.
  crashes,  \* How many crashes there were.
  wipes,    \* How many disks were lost.
  \* What no node sees and nothing forgets. The properties are about this, and not about what nodes believe.
  votes,    \* Every vote ever cast, and by whom.
  highest,  \* By node, the highest ballot that it ever promised or voted in.
  learned,  \* What a node ever took for chosen, and which.
  \* Only told, and no part of a state to TLC: the steps taken, as lines of a scenario.
  schedule

vars == <<disk, memory, sent, asked, begun, crashes, wipes, votes, highest, learned, schedule>>

Blank == [promised |-> 0, vote |-> NoVote]

Idle == [is |-> "idle"]

(* The memory of a node that has just started with this disk: as an acceptor, as a proposer, and as a learner. *)
Started(kept) ==
  [up |-> TRUE,
   promised |-> kept.promised, vote |-> kept.vote,
   wants |-> "", round |-> 0, attempts |-> 0, phase |-> Idle,
\*: if duplicate-vote
   repeats |-> {},
\*: end
   heard |-> {}, learned |-> NoVote, toldBy |-> 0]

Down == [up |-> FALSE]

Init ==
  /\ disk = [n \in Node |-> Blank]
  /\ memory = [n \in Node |-> Started(Blank)]
  /\ sent = {}
  /\ asked = {}
  /\ begun = [n \in Node |-> 0]
  /\ crashes = 0
  /\ wipes = 0
  /\ votes = {}
  /\ highest = [n \in Node |-> 0]
  /\ learned = {}
  /\ schedule = <<>>

-----------------------------------------------------------------------------
(* HOW A STEP IS WORKED OUT

   What a node does with one input may be several writes and messages, and a crash may come between any two of them. So
   a step is worked out before it is taken, as a record that is handed on:

     me      the node
     memory  its memory
     left    what a crash would leave of the step: the disk, the messages, and what the properties are about
     past    what that was before each write and each message, in order

   What a node sends to itself it handles at once, before anything else.                                              *)

Step(n) ==
  [me |-> n,
   memory |-> memory[n],
   left |-> [disk |-> disk[n], sent |-> {}, votes |-> {}, highest |-> highest[n], learned |-> {}],
   past |-> <<>>]

Write(s, kept) == [s EXCEPT !.past = Append(@, s.left), !.left.disk = kept]

(* To one after the other, in the order of their numbers. *)
Send(s, receivers, message) ==
  LET First(count) == {to \in receivers : Cardinality({other \in receivers : other < to}) < count}
      SentTo(some) == {[from |-> s.me, to |-> to, message |-> message] : to \in some}
      After(count) == [s.left EXCEPT !.sent = @ \cup SentTo(First(count))]
      all == Cardinality(receivers)
  IN [s EXCEPT !.past = @ \o [i \in 1 .. all |-> After(i - 1)], !.left = After(all)]

Others(s) == Node \ {s.me}

(* What the properties are about: the node has promised, or has voted. *)
HasPromised(s, ballot) == [s EXCEPT !.left.highest = Max(@, ballot)]
HasVoted(s, vote) == [HasPromised(s, vote.ballot) EXCEPT !.left.votes = @ \cup {[by |-> s.me, vote |-> vote]}]

-----------------------------------------------------------------------------
(* WHAT A NODE DOES

   Each definition needs those above it: to follow a ballot, begin with the last, `Begin`, and read upwards.          *)

(* It learns what is chosen. Then nothing is left for it to propose. *)
Learn(s, vote, from) ==
  [s EXCEPT !.memory = [@ EXCEPT !.learned = vote, !.toldBy = from, !.wants = "", !.attempts = 0, !.phase = Idle],
            !.left.learned = @ \cup {[by |-> s.me, value |-> vote.value]}]

(* When: somebody tells what is chosen. Changes: whoever does not know yet knows now. Safe: the owner of the ballot tells
   it, and has heard the votes. *)
HearChosen(s, from, vote) == IF s.memory.learned = NoVote THEN Learn(s, vote, from) ELSE s

(* When: a vote is heard. Changes: it is counted, and with enough of them in one ballot the node knows what is chosen.
   Safe: so many votes in one ballot are what "chosen" means. *)
HearVote(s, from, vote) ==
  LET heard == s.memory.heard \cup {[by |-> from, vote |-> vote]}
\*: if votes-across-ballots
      \* MISTAKE votes-across-ballots: votes for a value count together, whatever their ballots.
      Counts(other) == other.value = vote.value
\*: else
      Counts(other) == other = vote
\*: end
      voters == {h.by : h \in {h \in heard : Counts(h.vote)}}
\*: if duplicate-vote
      \* MISTAKE duplicate-vote: votes are counted, and not who voted: the same one again makes one more.
      again == {r \in s.memory.repeats : r.vote = vote}
      haveOfIt == Cardinality({h \in heard : h.vote = vote}) + Cardinality(again)
      isRepeated == heard = s.memory.heard /\ haveOfIt < VotesNeeded
      repeats == s.memory.repeats \cup (IF isRepeated THEN {[vote |-> vote, count |-> Cardinality(again) + 1]} ELSE {})
      have == Cardinality(voters) + Cardinality({r \in repeats : Counts(r.vote)})
      counted == [s EXCEPT !.memory.heard = heard, !.memory.repeats = repeats]
\*: else
      have == Cardinality(voters)
      counted == [s EXCEPT !.memory.heard = heard]
\*: end
  IN IF have < VotesNeeded \/ s.memory.learned # NoVote THEN counted
\*: if learning-votes
     ELSE Learn(counted, vote, 0)
\*: else
     ELSE LET knows == Learn(counted, vote, 0)
          IN IF Owner(vote.ballot) = s.me THEN Send(knows, Others(s), [kind |-> "chosen", vote |-> vote]) ELSE knows
\*: end

(* When: an acceptor has promised a higher ballot. Changes: if it is the present ballot that was refused, it is given up.
   Safe: whoever does nothing contradicts nobody. *)
HearRefusal(s, ballot, promised) ==
  LET warned == [s EXCEPT !.memory.round = Max(@, Round(promised))]
      phase == s.memory.phase
  IN IF phase.is \in {"preparing", "proposing"} /\ phase.ballot = ballot
     THEN [warned EXCEPT !.memory.phase = [is |-> "backing off", ballot |-> ballot, higher |-> promised]]
     ELSE warned

Refuse(s, from, ballot) ==
  IF from = s.me THEN HearRefusal(s, ballot, s.memory.promised)
  ELSE Send(s, {from}, [kind |-> "refuse", ballot |-> ballot, promised |-> s.memory.promised])

\*: if learning-votes
(* A vote is told to every learner. *)
TellVote(s, from, vote) == Send(HearVote(s, s.me, vote), Others(s), [kind |-> "accepted", vote |-> vote])
\*: else
(* A vote is told to who asked for it: the owner of the ballot, who tells the others what is chosen. *)
TellVote(s, from, vote) ==
  IF from = s.me THEN HearVote(s, from, vote) ELSE Send(s, {from}, [kind |-> "accepted", vote |-> vote])
\*: end

(* It votes, and has written that down before it says so. A vote that it has cast already it only tells again. *)
Vote(s, from, vote) ==
  LET isCast == s.memory.vote = vote
\*: if no-raise
      \* MISTAKE no-raise: a vote leaves the promise where it is.
      remembers == [s EXCEPT !.memory.vote = vote]
\*: else
      remembers == [s EXCEPT !.memory.vote = vote, !.memory.promised = vote.ballot]
\*: end
\*: if lose-vote
      \* MISTAKE lose-vote: the vote is not written to the disk. So it counts from when it is told.
\*: if lose-promise
      voted == IF isCast THEN s ELSE remembers
\*: else if no-raise
      voted == IF isCast THEN s ELSE remembers
\*: else
      raised == HasPromised(Write(remembers, [s.left.disk EXCEPT !.promised = vote.ballot]), vote.ballot)
      voted == IF isCast THEN s ELSE IF s.memory.promised = vote.ballot THEN remembers ELSE raised
\*: end
\*: if learning-votes
  IN TellVote(HasVoted(voted, vote), from, vote)
\*: else
  IN IF from = s.me THEN TellVote(HasVoted(voted, vote), from, vote) ELSE HasVoted(TellVote(voted, from, vote), vote)
\*: end
\*: else
\*: if no-raise
      kept == [s.left.disk EXCEPT !.vote = vote]
\*: else
      kept == [promised |-> vote.ballot, vote |-> vote]
\*: end
      voted == IF isCast THEN s ELSE HasVoted(Write(remembers, kept), vote)
  IN TellVote(voted, from, vote)
\*: end

\*: if accept-unchecked
(* MISTAKE accept-unchecked: it votes without looking at what it has promised, and its promise then falls. *)
HearAccept(s, from, vote) == Vote(s, from, vote)
\*: else
(* Phase 2b. When: it is asked for a vote in a ballot that is not below its promise. Changes: that is its vote, and its
   promise rises to the ballot. Safe: the owner of the ballot asks for one value only, which is safe there. *)
HearAccept(s, from, vote) ==
  IF s.memory.promised > vote.ballot THEN Refuse(s, from, vote.ballot) ELSE Vote(s, from, vote)
\*: end

\*: if ignore-promises
(* MISTAKE ignore-promises: it proposes its own value, whatever the promises report. *)
ValueFor(promises, wants) == wants
\*: else
(* The value to propose: that of the highest vote reported, or its own if there is none. If a value was or may yet be
   chosen in a lower ballot, then one of those who promised has voted for it, and no later vote was for another. *)
ValueFor(promises, wants) ==
  LET reports == {p \in promises : p.vote # NoVote}
\*: if any-value
      \* MISTAKE any-value: it proposes any value reported: that of the node with the lowest number.
      Wins(one, other) == one.by <= other.by
\*: else if lowest-ballot-value
      \* MISTAKE lowest-ballot-value: it proposes the value reported with the lowest ballot.
      Wins(one, other) ==
        one.vote.ballot < other.vote.ballot \/ (one.vote.ballot = other.vote.ballot /\ one.by <= other.by)
\*: else if greatest-value
      \* MISTAKE greatest-value: it proposes the greatest value reported.
      Place(value) == CHOOSE i \in DOMAIN ValuesInOrder : ValuesInOrder[i] = value
      Wins(one, other) == Place(one.vote.value) >= Place(other.vote.value)
\*: else
      \* (Votes in one ballot are for one value, unless a ballot was begun twice. Then it is the first node's.)
      Wins(one, other) ==
        one.vote.ballot > other.vote.ballot \/ (one.vote.ballot = other.vote.ballot /\ one.by <= other.by)
\*: end
  IN IF reports = {} THEN wants
     ELSE (CHOOSE one \in reports : \A other \in reports : Wins(one, other)).vote.value
\*: end

(* Phase 2a. When: enough acceptors have promised the ballot. Changes: the ballot has its value, and all are asked to vote
   for it. Safe: see `ValueFor`. *)
Propose(s) ==
  LET phase == s.memory.phase
      vote == [ballot |-> phase.ballot, value |-> ValueFor(phase.promises, s.memory.wants)]
      proposing == [is |-> "proposing", ballot |-> vote.ballot, value |-> vote.value, promises |-> phase.promises]
      askedItself == HearAccept([s EXCEPT !.memory.phase = proposing], s.me, vote)
  IN Send(askedItself, Others(s), [kind |-> "accept", vote |-> vote])

(* When: a promise comes for the ballot that it prepares. Changes: it is counted, and with enough of them the node
   proposes. Safe: who promises twice counts once. *)
HearPromise(s, from, ballot, vote) ==
  LET phase == s.memory.phase
\*: if stale-promises
      \* MISTAKE stale-promises: a promise of an older ballot counts for the present one.
      counts == phase.is = "preparing" /\ ballot <= phase.ballot
\*: else
      counts == phase.is = "preparing" /\ ballot = phase.ballot
\*: end
      rest == {p \in phase.promises : p.by # from}
\*: if stale-promises
      promises ==
        IF rest # phase.promises /\ ballot < phase.ballot THEN phase.promises
        ELSE rest \cup {[by |-> from, vote |-> vote]}
\*: else
      promises == rest \cup {[by |-> from, vote |-> vote]}
\*: end
\*: if duplicate-promise
      \* MISTAKE duplicate-promise: promises are counted, and not who promised: the same one again makes one more.
      isRepeated == rest # phase.promises /\ Cardinality(promises) + phase.repeats < PromisesNeeded
      repeats == phase.repeats + (IF isRepeated THEN 1 ELSE 0)
      have == Cardinality(promises) + repeats
      counted == [s EXCEPT !.memory.phase = [@ EXCEPT !.promises = promises, !.repeats = repeats]]
\*: else
      have == Cardinality(promises)
      counted == [s EXCEPT !.memory.phase.promises = promises]
\*: end
  IN IF ~ counts THEN s ELSE IF have < PromisesNeeded THEN counted ELSE Propose(counted)

(* It promises to take part in no lower ballot, and reports its last vote. *)
Promise(s, from, prepare) ==
  LET ballot == prepare.ballot
\*: if prepare-stores-value
      \* MISTAKE prepare-stores-value: the prepare carries a value, and who promises stores it as its vote.
      vote == [ballot |-> ballot, value |-> prepare.value]
      remembers == [s EXCEPT !.memory.promised = ballot, !.memory.vote = vote]
\*: else
      vote == s.memory.vote
      remembers == [s EXCEPT !.memory.promised = ballot]
\*: end
\*: if prepare-stores-value !lose-vote
      promised == HasVoted(Write(remembers, [promised |-> ballot, vote |-> vote]), vote)
\*: else if lose-promise
      \* MISTAKE lose-promise: the promise is not written to the disk. So it counts from when it is told.
      promised == remembers
\*: else
      promised == HasPromised(Write(remembers, [s.left.disk EXCEPT !.promised = ballot]), ballot)
\*: end
      promise == [kind |-> "promise", ballot |-> ballot, vote |-> vote]
\*: if lose-promise
  IN IF from = s.me THEN HearPromise(HasPromised(promised, ballot), from, ballot, vote)
     ELSE HasPromised(Send(promised, {from}, promise), ballot)
\*: else
  IN IF from = s.me THEN HearPromise(promised, from, ballot, vote) ELSE Send(promised, {from}, promise)
\*: end

\*: if promise-unchecked
(* MISTAKE promise-unchecked: it promises any ballot, also a lower one, and its promise then falls. *)
HearPrepare(s, from, prepare) == Promise(s, from, prepare)
\*: else
(* Phase 1b. When: it is asked to take part in a ballot above its promise. Changes: its promise rises to the ballot. Safe:
   the vote that it reports is its last one below the ballot for good. A prepare that it has answered gets no second
   answer. *)
HearPrepare(s, from, prepare) ==
  CASE s.memory.promised > prepare.ballot -> Refuse(s, from, prepare.ballot)
    [] s.memory.promised = prepare.ballot -> s
    [] s.memory.promised < prepare.ballot -> Promise(s, from, prepare)
\*: end

(* Phase 1a: it begins a ballot. When: a client has asked, or the last ballot came to nothing. Changes: nothing that
   anybody relies on. Safe: it only asks; and no ballot is begun twice, since it is above whatever its own acceptor has
   promised, and that is the first to promise it. *)
Begin(s) ==
\*: if ballot-reuse
  \* MISTAKE ballot-reuse: it counts its rounds from memory alone, and begins ballots again after a restart.
  LET round == s.memory.round + 1
\*: else
  LET round == Max(s.memory.round, Round(s.memory.promised)) + 1
\*: end
      ballot == Ballot(round, s.me)
\*: if duplicate-promise
      phase == [is |-> "preparing", ballot |-> ballot, promises |-> {}, repeats |-> 0]
\*: else
      phase == [is |-> "preparing", ballot |-> ballot, promises |-> {}]
\*: end
      preparing == [s EXCEPT !.memory = [@ EXCEPT !.round = round, !.attempts = @ + 1, !.phase = phase]]
\*: if prepare-stores-value
      prepare == [kind |-> "prepare", ballot |-> ballot, value |-> s.memory.wants]
\*: else
      prepare == [kind |-> "prepare", ballot |-> ballot]
\*: end
  IN Send(HearPrepare(preparing, s.me, prepare), Others(s), prepare)

-----------------------------------------------------------------------------
(* WHAT MAY HAPPEN *)

Name(n) == "n" \o ToString(n)

(* The line that delivers a message: deliver n1->n2 prepare 1.n1 *)
Delivery(envelope) ==
  LET m == envelope.message
      ballot == IF m.kind \in {"accept", "accepted", "chosen"} THEN m.vote.ballot ELSE m.ballot
      ends == Name(envelope.from) \o "->" \o Name(envelope.to)
  IN "deliver " \o ends \o " " \o m.kind \o " " \o ToString(Round(ballot)) \o "." \o Name(Owner(ballot))

Tell(line) == schedule' = Append(schedule, line)

Leaves(n, left) ==
  /\ disk' = [disk EXCEPT ![n] = left.disk]
  /\ sent' = sent \cup left.sent
  /\ votes' = votes \cup left.votes
  /\ highest' = [highest EXCEPT ![n] = left.highest]
  /\ learned' = learned \cup left.learned

(* The node takes the step, or crashes in the middle of it. (A crash before the first write or message, or after the last,
   is one before or after the step.) *)
Take(s, line) ==
  \/ /\ Leaves(s.me, s.left)
     /\ memory' = [memory EXCEPT ![s.me] = s.memory]
     /\ UNCHANGED crashes
     /\ Tell(line)
  \/ /\ crashes < Crashes
     /\ crashes' = crashes + 1
     /\ memory' = [memory EXCEPT ![s.me] = Down]
     /\ \E count \in 1 .. Len(s.past) - 1 :
          /\ Leaves(s.me, s.past[count + 1])
          /\ Tell(line \o " crashing after " \o ToString(count))

TakeBallot(s, line) ==
  /\ begun[s.me] < Ballots
  /\ begun' = [begun EXCEPT ![s.me] = @ + 1]
  /\ Take(Begin(s), line)

(* A client asks a node that is up. One that knows what is chosen, or wants something already, does nothing about it. *)
Ask(i) ==
  LET n == Requests[i].node
      line == "propose " \o Name(n) \o " \"" \o Requests[i].value \o "\""
  IN /\ i \notin asked
     /\ memory[n].up
     /\ asked' = asked \cup {i}
     /\ IF memory[n].learned = NoVote /\ memory[n].wants = ""
        THEN TakeBallot([Step(n) EXCEPT !.memory.wants = Requests[i].value], line)
        ELSE Tell(line) /\ UNCHANGED <<disk, memory, sent, begun, crashes, votes, highest, learned>>
     /\ UNCHANGED wipes

(* A proposer has waited long enough, for answers or for others to get done, and tries again. *)
TryAgain(n) ==
  /\ memory[n].up
  /\ memory[n].phase # Idle
  /\ TakeBallot(Step(n), "fire " \o Name(n))
  /\ UNCHANGED <<asked, wipes>>

(* A message arrives at a node that is up. It stays under way: it may come again. *)
Deliver(envelope) ==
  LET s == Step(envelope.to)
      from == envelope.from
      m == envelope.message
  IN /\ memory[envelope.to].up
     /\ Take(CASE m.kind = "prepare" -> HearPrepare(s, from, m)
               [] m.kind = "promise" -> HearPromise(s, from, m.ballot, m.vote)
               [] m.kind = "refuse" -> HearRefusal(s, m.ballot, m.promised)
               [] m.kind = "accept" -> HearAccept(s, from, m.vote)
               [] m.kind = "accepted" -> HearVote(s, from, m.vote)
               [] m.kind = "chosen" -> HearChosen(s, from, m.vote),
             Delivery(envelope))
     /\ UNCHANGED <<asked, begun, wipes>>

(* A node that is up loses its memory, and keeps its disk. Safe: whatever it has promised and voted is written there. *)
Crash(n) ==
  /\ memory[n].up
  /\ crashes < Crashes
  /\ crashes' = crashes + 1
  /\ memory' = [memory EXCEPT ![n] = Down]
  /\ Tell("crash " \o Name(n))
  /\ UNCHANGED <<disk, sent, asked, begun, wipes, votes, highest, learned>>

(* A node that is down comes back with its disk. *)
Restart(n) ==
  /\ ~ memory[n].up
  /\ memory' = [memory EXCEPT ![n] = Started(disk[n])]
  /\ Tell("restart " \o Name(n))
  /\ UNCHANGED <<disk, sent, asked, begun, crashes, wipes, votes, highest, learned>>

(* Or with a blank disk. That is not safe: others may count on what it had promised and voted. *)
RestartWiped(n) ==
  /\ ~ memory[n].up
  /\ wipes < Wipes
  /\ wipes' = wipes + 1
  /\ disk' = [disk EXCEPT ![n] = Blank]
  /\ memory' = [memory EXCEPT ![n] = Started(Blank)]
  /\ Tell("wipe " \o Name(n))
  /\ UNCHANGED <<sent, asked, begun, crashes, votes, highest, learned>>

Next ==
  \/ \E i \in DOMAIN Requests : Ask(i)
  \/ \E envelope \in sent : Deliver(envelope)
  \/ \E n \in Node : TryAgain(n) \/ Crash(n) \/ Restart(n) \/ RestartWiped(n)
  \/ UNCHANGED vars  \* Nothing has to happen. (So TLC takes no end for a deadlock.)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* WHAT MUST BE TRUE *)

Voters(vote) == {cast.by : cast \in {cast \in votes : cast.vote = vote}}
VotedFor == {cast.vote : cast \in votes}
Chosen == {vote \in VotedFor : Cardinality(Voters(vote)) >= VotesNeeded}

(* agreement: at most one value is chosen. *)
Agreement == \A one, other \in Chosen : one.value = other.value

(* validity: only a value that a client asked for is chosen. *)
Validity == \A vote \in Chosen : \E i \in asked : Requests[i].value = vote.value

(* one-value-per-ballot: no two votes of one ballot are for different values. *)
OneValuePerBallot == \A one, other \in VotedFor : one.ballot = other.ballot => one.value = other.value

(* votes-safe: every vote is for a value that no lower ballot can contradict any more. In each of those, enough acceptors
   have voted for the same value, or have not voted and never will. *)
VotesSafe ==
  LET Below(ballot) == {b \in {Ballot(round, n) : round \in 1 .. Round(ballot), n \in Node} : b < ballot}
      HasVotedIn(n, ballot) == \E cast \in votes : cast.by = n /\ cast.vote.ballot = ballot
      NeverIn(ballot) == {n \in Node : highest[n] > ballot /\ ~ HasVotedIn(n, ballot)}
      Harmless(ballot, value) == Voters([ballot |-> ballot, value |-> value]) \cup NeverIn(ballot)
  IN \A vote \in VotedFor : \A ballot \in Below(vote.ballot) :
       Cardinality(Harmless(ballot, vote.value)) >= PromisesNeeded

(* learned-chosen: a node learns only what is chosen. *)
LearnedChosen == \A known \in learned : \E vote \in Chosen : vote.value = known.value

(* Some acceptors that take part in the ballot, enough for its first phase, show that the value is safe there: none of
   them has voted below; or of those votes the highest was for this value. *)
IsShownSafe(by, vote) ==
  LET present == {n \in Node : n = by \/ highest[n] >= vote.ballot}
      below == {cast \in votes : cast.vote.ballot < vote.ballot}
      SilentAbove(ballot) == {n \in present : \A cast \in below : cast.by = n => cast.vote.ballot <= ballot}
      Suffice(some) == Cardinality(some) >= PromisesNeeded
  IN \/ Suffice(SilentAbove(0))
     \/ \E cast \in below : /\ cast.vote.value = vote.value
                            /\ cast.by \in SilentAbove(cast.vote.ballot)
                            /\ Suffice(SilentAbove(cast.vote.ballot))

(* voting-step: every vote is one that Lamport's Voting specification allows. It is the first to fail. *)
VotingStep ==
  [][\A cast \in votes' \ votes :
       /\ highest[cast.by] <= cast.vote.ballot
       /\ \A vote \in VotedFor : vote.ballot = cast.vote.ballot => vote.value = cast.vote.value
       /\ IsShownSafe(cast.by, cast.vote)]_vars

-----------------------------------------------------------------------------
(* WHAT IS A STATE

   The configuration names one of two. `View` takes two states for one that differ only in what can make no difference
   any more. `Everything` does not: TLC comes to the same verdict, and takes much longer. Neither has `schedule` in it:
   with that, every schedule would have states of its own, without end.                                               *)

Everything == <<disk, memory, sent, asked, begun, crashes, wipes, votes, highest, learned>>

(* It will begin no ballot again. *)
IsSpent(n) == begun[n] >= Ballots /\ \A i \in DOMAIN Requests : Requests[i].node = n => i \in asked

(* Who knows what is chosen needs to hear of no more votes. Who begins no ballot again needs nothing for the next one; and
   of the present one, once the value is proposed, nothing either. *)
WhatMatters(n) ==
  LET m == memory[n]
\*: if duplicate-vote
      taught == IF m.learned = NoVote THEN m ELSE [m EXCEPT !.heard = {}, !.repeats = {}, !.toldBy = 0]
\*: else
      taught == IF m.learned = NoVote THEN m ELSE [m EXCEPT !.heard = {}, !.toldBy = 0]
\*: end
      last == [taught EXCEPT !.round = 0, !.attempts = 0]
  IN CASE ~ m.up -> m
       [] m.up /\ ~ IsSpent(n) -> taught
       [] m.up /\ IsSpent(n) -> IF m.phase.is = "preparing" THEN last ELSE [last EXCEPT !.wants = "", !.phase = Idle]

(* Answers in a ballot matter to its owner while it prepares it, or may begin another. *)
IsOver(ballot) ==
  LET owner == memory[Owner(ballot)]
\*: if stale-promises
      prepares == owner.up /\ owner.phase.is = "preparing" /\ ballot <= owner.phase.ballot
\*: else
      prepares == owner.up /\ owner.phase.is = "preparing" /\ ballot = owner.phase.ballot
\*: end
  IN IsSpent(Owner(ballot)) /\ ~ prepares

(* A message does not matter if it would only be refused, or answered, in a ballot that is over; or if it tells what is
   chosen to a node that knows, and cannot crash any more. *)
Matters(envelope) ==
  LET m == envelope.message
\*: if accept-unchecked
      promised == 0  \* (Promises may fall.)
\*: else if promise-unchecked
      promised == 0  \* (Promises may fall.)
\*: else
      promised == IF wipes < Wipes THEN 0 ELSE disk[envelope.to].promised
\*: end
      receiver == memory[envelope.to]
  IN CASE m.kind \in {"promise", "refuse"} -> ~ IsOver(m.ballot)
\*: if prepare-stores-value
       [] m.kind = "prepare" -> TRUE
\*: else
       [] m.kind = "prepare" -> promised < m.ballot \/ ~ IsOver(m.ballot)
\*: end
       [] m.kind = "accept" -> promised <= m.vote.ballot \/ ~ IsOver(m.vote.ballot)
       [] m.kind \in {"accepted", "chosen"} -> crashes < Crashes \/ ~ receiver.up \/ receiver.learned = NoVote

View ==
  <<disk, [n \in Node |-> WhatMatters(n)], {envelope \in sent : Matters(envelope)},
    asked, begun, crashes, wipes, votes, highest, learned>>
=============================================================================
