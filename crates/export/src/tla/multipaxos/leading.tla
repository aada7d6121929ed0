-----------------------------------------------------------------------------
(* VOTING AND LEADING

   Definitions must precede their use. To follow a ballot, start at `Begin`, near the end, and read upwards. *)

(* The server becomes a follower without a leader. *)
GiveUp(s) == [s EXCEPT !.memory.role = Follower, !.memory.leader = 0]

(* When: an acceptor refuses because it has promised a higher ballot.
   Effect: the proposer abandons the refused ballot. Its next one will exceed that promise.
   Safety: giving up is always safe. *)
HearRefusal(s, m) ==
  LET warned == [s EXCEPT !.memory.round = Max(@, Round(m.promised))]
  IN IF s.memory.role.ballot = m.ballot THEN GiveUp(warned) ELSE warned

Refuse(s, from, ballot) == Send(s, from, [kind |-> "refuse", ballot |-> ballot, promised |-> s.memory.promised])

(* The server follows another leader and abandons its own ballot. *)
Follow(s, ballot) ==
  [s EXCEPT !.memory.role = Follower, !.memory.leader = ballot, !.memory.round = Max(@, Round(ballot))]

\*: if alpha
(* Sends the replicated state. Any server may do so: all it has applied was chosen in ballots no higher than the one
   it sends. *)
SendState(s, to, ballot) ==
  Send(s, to, [kind |-> "install", ballot |-> Max(s.memory.promised, ballot), snapshot |-> State(s)])

AskForState(s, to) ==
  LET ballot == IF s.memory.promised = 0 THEN s.me ELSE s.memory.promised
  IN Send(s, to, [kind |-> "fetch", ballot |-> ballot, first |-> s.memory.commit])

\*: end
(* When: a heartbeat arrives.
   Effect: the server applies the entries it now knows are chosen and fetches the rest. *)
HearHeartbeat(s, from, m) ==
\*: if lease
  LET knows == CatchUp(GrantLease(Follow(s, m.ballot), from, m), m.ballot, m.commit)
\*: else
  LET knows == CatchUp(Follow(s, m.ballot), m.ballot, m.commit)
\*: end
\*: if alpha
      \* A leader that is really behind (not just a late heartbeat) may be waiting for removed voters.
      log == knows.memory.log
      isLate == IF m.commit \in DOMAIN log THEN log[m.commit].ballot = m.ballot ELSE FALSE
      isBehind == m.commit < knows.memory.commit /\ ~ isLate
\*: end
  IN IF s.memory.promised > m.ballot THEN Refuse(s, from, m.ballot)
\*: if alpha
     ELSE IF isBehind THEN SendState(knows, from, m.ballot)
\*: end
     ELSE IF knows.memory.commit >= m.commit THEN knows
     ELSE Send(knows, from, [kind |-> "fetch", ballot |-> m.ballot, first |-> knows.memory.commit])

(* Defined below: a leader whose own vote is enough goes on with the next slot at once. *)
RECURSIVE HearVote(_, _, _)

(* Writes a vote to disk, then sends it. A repeated vote is only sent again. *)
Vote(s, from, slot, vote) ==
  LET isCast == slot \in DOMAIN s.memory.log /\ s.memory.log[slot] = vote
      remembers == [s EXCEPT !.memory.promised = vote.ballot, !.memory.log = With(@, slot, vote)]
      accepted == [kind |-> "accepted", ballot |-> vote.ballot, slot |-> slot, entry |-> vote.entry]
\*: if lose-vote
      \* MISTAKE lose-vote: the vote is not written to disk, so it counts once sent.
      voted == IF isCast THEN s ELSE remembers
  IN IF from = s.me THEN HearVote(HasVoted(voted, slot, vote), from, accepted)
     ELSE HasVoted(Send(voted, from, accepted), slot, vote)
\*: else
      kept == [s.left.disk EXCEPT !.promised = vote.ballot, !.log = With(@, slot, vote)]
      voted == IF isCast THEN s ELSE HasVoted(Write(remembers, kept), slot, vote)
  IN IF from = s.me THEN HearVote(voted, from, accepted) ELSE Send(voted, from, accepted)
\*: end

(* Phase 2b.
   When: an accept arrives whose ballot is at least the acceptor's promise.
   Effect: the acceptor votes and raises its promise to the ballot.
   Safety: the ballot's owner proposes only one value here, and that value is safe. *)
HearAccept(s, from, m) ==
  LET vote == [ballot |-> m.ballot, entry |-> m.entry]
      follows == IF from = s.me THEN s ELSE Follow(s, m.ballot)
  IN IF s.memory.promised > m.ballot THEN Refuse(s, from, m.ballot)
\*: if snapshots
     \* This server has compacted the slot, so it sends its snapshot instead.
     ELSE IF m.slot < s.memory.snapshot.end
          THEN Send(follows, from, [kind |-> "install", ballot |-> m.ballot, snapshot |-> s.memory.snapshot])
\*: end
     ELSE CatchUp(Vote(follows, from, m.slot, vote), m.ballot, m.commit)

(* Phase 2a.
   When: the leader has entries to propose and room in its window.
   Effect: it assigns them to slots and asks for votes.
   Safety: as in Synod, it proposes the entry of the highest reported vote. In a slot without one, no lower ballot
   can choose anything, so a no-op may fill the gap and unblock later slots. *)
Propose(s) ==
  LET commit == s.memory.commit
      role == s.memory.role
      free == Max(role.next, role.reportedEnd)
\*: if alpha
      \* The leader must be a voter of the slot and have promises from a quorum of its voters.
      Voters(slot) == VotersIn(s.memory.voters, slot)
      HasPromises(slot) == s.me \in Voters(slot) /\ IsQuorumOf(Voters(slot), role.promises)
\*: if wide-window
      \* MISTAKE wide-window: the leader proposes before the slot's voters are known.
      MayPropose(slot) == HasPromises(slot)
\*: else
      MayPropose(slot) == HasPromises(slot) /\ slot < commit + Alpha
\*: end
      most == Min(commit + Window, free + Len(role.waiting))
      fit == {slot \in role.next .. most - 1 : \A before \in role.next .. slot : MayPropose(before)}
      end == Last({role.next} \cup {slot + 1 : slot \in fit})
\*: else
      end == Min(commit + Window, free + Len(role.waiting))
\*: end
\*: if skip-gap
      \* MISTAKE skip-gap: the leader leaves gaps open.
      slots == {slot \in role.next .. end - 1 : slot >= free \/ slot \in DOMAIN role.reported}
\*: else
      slots == role.next .. end - 1
\*: end
      EntryFor(slot) ==
        IF slot >= free THEN role.waiting[slot - free + 1]
        ELSE IF slot \in DOMAIN role.reported THEN role.reported[slot].entry ELSE NoOp
\*: if alpha
      Opened(slot) == [entry |-> EntryFor(slot), voters |-> {}, isOverdue |-> FALSE, electorate |-> Voters(slot)]
\*: else
      Opened(slot) == [entry |-> EntryFor(slot), voters |-> {}, isOverdue |-> FALSE]
\*: end
      open == [slot \in DOMAIN role.open \cup slots |-> IF slot \in slots THEN Opened(slot) ELSE role.open[slot]]
      reported == [slot \in DOMAIN role.reported \ (role.next .. end - 1) |-> role.reported[slot]]
      waiting == SubSeq(role.waiting, Max(end - free, 0) + 1, Len(role.waiting))
      proposes ==
        [role EXCEPT !.next = Max(@, end), !.open = open, !.reported = reported, !.waiting = waiting]
      AskForVotes(t, slot) ==
        LET accept == [kind |-> "accept", ballot |-> role.ballot, slot |-> slot, entry |-> EntryFor(slot),
                       commit |-> commit]
            gap == IF accept.entry = NoOp THEN {[entry |-> NoOp, after |-> 0]} ELSE {}
            votes == HearAccept([t EXCEPT !.left.ledger.wanted = @ \cup gap], s.me, accept)
\*: if alpha
        IN ForEach(votes, Voters(slot) \ {s.me}, LAMBDA u, to : Send(u, to, accept))
\*: else
        IN SendToOthers(votes, accept)
\*: end
  IN ForEach([s EXCEPT !.memory.role = proposes], slots, AskForVotes)

(* Whether an open slot has a quorum of votes. *)
IsChosen(open) ==
\*: if alpha
  IsQuorumOf(open.electorate, open.voters)
\*: else
  Cardinality(open.voters) >= VotesNeeded
\*: end

(* Applies chosen entries in order, then proposes into the freed window. *)
RECURSIVE Advance(_)
Advance(s) ==
  LET commit == s.memory.commit
      role == s.memory.role
      rest == [slot \in DOMAIN role.open \ {commit} |-> role.open[slot]]
      isNext == IF commit \in DOMAIN role.open THEN IsChosen(role.open[commit]) ELSE FALSE
  IN IF isNext THEN Advance(Learn([s EXCEPT !.memory.role.open = rest], role.open[commit].entry))
\*: if skip-gap
     \* The leader skips the gaps that it left.
     ELSE IF commit \notin DOMAIN role.open /\ commit < role.next
     THEN Advance([s EXCEPT !.memory.commit = @ + 1])
\*: end
     ELSE Propose(s)

\*: if alpha
(* Asks the next slot's voters for promises if a quorum is missing. A leader that is no longer a voter steps down. *)
AskNewVoters(s) ==
  LET role == s.memory.role
      voters == VotersIn(s.memory.voters, role.next)
      prepare == [kind |-> "prepare", ballot |-> role.ballot, first |-> s.memory.commit]
  IN IF role.next >= s.memory.commit + Alpha THEN s
     ELSE IF s.me \notin voters THEN (IF DOMAIN role.open = {} THEN GiveUp(s) ELSE s)
     ELSE IF IsQuorumOf(voters, role.promises) THEN s
     ELSE ForEach(s, voters \ role.promises, LAMBDA t, to : Send(t, to, prepare))

\*: end
(* Sends heartbeats, and resends accepts that have been unanswered since the previous heartbeat. *)
Beat(s) ==
  LET role == s.memory.role
\*: if lease
      round == IF HasFailed(role.lease) THEN 0 ELSE role.lease.asked
      heartbeat == [kind |-> "heartbeat", ballot |-> role.ballot, commit |-> s.memory.commit, round |-> round]
\*: else
      heartbeat == [kind |-> "heartbeat", ballot |-> role.ballot, commit |-> s.memory.commit]
\*: end
\*: if alpha
      IsMissing(to, open) == open.isOverdue /\ to \in open.electorate \ open.voters
\*: else
      IsMissing(to, open) == open.isOverdue /\ to \notin open.voters
\*: end
      Missing(to) == {slot \in DOMAIN role.open : IsMissing(to, role.open[slot])}
      Accept(slot) == [kind |-> "accept", ballot |-> role.ballot, slot |-> slot, entry |-> role.open[slot].entry,
                       commit |-> s.memory.commit]
      Ask(t, to) == ForEach(Send(t, to, heartbeat), Missing(to), LAMBDA u, slot : Send(u, to, Accept(slot)))
      open == [slot \in DOMAIN role.open |-> [role.open[slot] EXCEPT !.isOverdue = TRUE]]
\*: if alpha
  IN AskNewVoters(ForEach([s EXCEPT !.memory.role.open = open], Others(s), Ask))
\*: else
  IN ForEach([s EXCEPT !.memory.role.open = open], Others(s), Ask)
\*: end

(* When: a vote arrives for an open slot.
   Effect: the leader counts it. With a quorum, the entry is chosen.
   Safety: a quorum of votes in one ballot is the definition of "chosen". *)
HearVote(s, from, m) ==
  LET role == s.memory.role
\*: if votes-across-ballots
      \* MISTAKE votes-across-ballots: votes in a slot count together, whatever their ballots.
      counts == role.is = "leader" /\ m.slot \in DOMAIN role.open
\*: else
      counts == role.is = "leader" /\ role.ballot = m.ballot /\ m.slot \in DOMAIN role.open
\*: end
      counted == [s EXCEPT !.memory.role.open[m.slot].voters = @ \cup {from}]
  IN IF ~ counts THEN s
     ELSE IF from \in role.open[m.slot].voters THEN s
\*: if alpha
     ELSE IF from \notin role.open[m.slot].electorate THEN s
\*: end
     ELSE IF ~ IsChosen(counted.memory.role.open[m.slot]) THEN counted
\*: if lease
     \* A quorum is reachable again after a failed lease round, so start the next round.
     ELSE IF ~ IsChosen(role.open[m.slot]) /\ HasFailed(role.lease) THEN Advance(Beat(AskForLease(counted, TRUE)))
\*: end
     ELSE Advance(counted)

\*: if snapshots
(* A leader continues after installing a snapshot that may cover its open slots. *)
GoOnFrom(s) ==
  LET commit == s.memory.commit
  IN Advance([s EXCEPT !.memory.role = [@ EXCEPT !.open = From(@, commit), !.next = Max(@, commit)]])

(* When: a snapshot arrives in place of compacted entries.
   Effect: the server installs it and raises its promise to the ballot.
   Safety: the server still knows nothing chosen above its promise, as `CatchUp` requires. *)
HearInstall(s, from, m) ==
  LET follows ==
        IF from = Owner(m.ballot) THEN Follow(s, m.ballot)
        ELSE IF s.memory.role.ballot \in 1 .. m.ballot - 1 THEN GiveUp(s) ELSE s
      promised == IF s.memory.promised = m.ballot THEN follows ELSE RaisePromise(follows, m.ballot)
      knows == TakeOver(promised, m.snapshot)
  IN IF s.memory.promised > m.ballot THEN Refuse(s, from, m.ballot)
     ELSE IF knows.memory.role.is = "leader" THEN GoOnFrom(knows) ELSE knows

\*: end
\*: if alpha
(* Answers a fetch with the replicated state. If the sender is ahead, fetches from it instead: it may be a non-voter
   that waits for this server to lead. *)
HearFetch(s, from, m) ==
  IF m.first > s.memory.commit THEN AskForState(s, from)
  ELSE IF m.first = s.memory.commit THEN s ELSE SendState(s, from, m.ballot)

\*: else
(* When: a server fetches chosen entries.
   Effect: the leader sends them as accepts in its own ballot (the playground sends at most 32 at once).
   Safety: every higher ballot proposes the chosen entry anyway. *)
HearFetch(s, from, m) ==
  LET log == s.memory.log
      slots == {slot \in DOMAIN log : slot >= m.first /\ slot < s.memory.commit}
      Accept(slot) ==
        [kind |-> "accept", ballot |-> m.ballot, slot |-> slot, entry |-> log[slot].entry, commit |-> s.memory.commit]
  IN IF s.memory.role.is # "leader" \/ s.memory.role.ballot # m.ballot \/ m.first >= s.memory.commit THEN s
\*: if snapshots
     ELSE IF m.first < s.memory.snapshot.end
          THEN Send(s, from, [kind |-> "install", ballot |-> m.ballot, snapshot |-> s.memory.snapshot])
\*: end
     ELSE ForEach(s, slots, LAMBDA t, slot : Send(t, from, Accept(slot)))

\*: end
(* When: a quorum has promised.
   Effect: the server leads.
   Safety: see `Propose`. *)
Lead(s) ==
  LET m == s.memory
\*: if ignore-promises
      \* MISTAKE ignore-promises: the leader ignores the reported votes.
      reported == Nowhere
\*: else
      reported == m.role.reported
\*: end
      end == Last({m.commit} \cup {slot + 1 : slot \in DOMAIN reported})
      role ==
        [is |-> "leader", ballot |-> m.role.ballot, next |-> m.commit, reported |-> reported, reportedEnd |-> end,
\*: if lease
         lease |-> NoLease,
\*: end
\*: if alpha
         promises |-> m.role.promises,
\*: end
         open |-> Nowhere, waiting |-> <<>>]
      leads == [s EXCEPT !.memory.role = role, !.memory.leader = role.ballot, !.left.leads = {end}]
\*: if lease
  IN Propose(Beat(AskForLease(leads, FALSE)))
\*: else if alpha
      heard == Beat(leads)
  IN IF heard.memory.role.is = "leader" THEN Propose(heard) ELSE heard
\*: else
  IN Propose(Beat(leads))
\*: end

\*: if alpha
(* Sends a prepare to each voter of the next Alpha slots that has not promised yet. *)
AskForPromises(s) ==
  LET m == s.memory
      voters == UNION {VotersIn(m.voters, slot) : slot \in m.commit .. m.commit + Alpha - 1}
      prepare == [kind |-> "prepare", ballot |-> m.role.ballot, first |-> m.commit]
  IN ForEach(s, voters \ (m.role.promises \cup {s.me}), LAMBDA t, to : Send(t, to, prepare))

(* Whether a quorum has promised in each of the next Alpha slots. *)
HasPromises(s) ==
  \A slot \in s.memory.commit .. s.memory.commit + Alpha - 1 :
    IsQuorumOf(VotersIn(s.memory.voters, slot), s.memory.role.promises)

(* A leader receives a promise from a voter of later slots. The reported votes constrain its proposals there. *)
HearLatePromise(s, from, m) ==
  LET role == s.memory.role
      later == {slot \in DOMAIN m.votes : slot >= role.next}
      IsHigher(slot) == slot \notin DOMAIN role.reported \/ role.reported[slot].ballot < m.votes[slot].ballot
      higher == [slot \in {slot \in later : IsHigher(slot)} |-> m.votes[slot]]
      knows ==
        [role EXCEPT !.promises = @ \cup {from}, !.reported = higher @@ @,
                     !.reportedEnd = Last({@} \cup {slot + 1 : slot \in later})]
  IN IF from \in role.promises THEN s ELSE GoOnFrom([s EXCEPT !.memory.role = knows])

\*: end
(* When: a promise arrives for the candidate's ballot.
   Effect: the candidate counts it and keeps the highest vote per slot. With a quorum, it leads. *)
HearPromise(s, from, m) ==
\*: if snapshots
  LET knows == IF m.snapshot = {} THEN s ELSE TakeOver(s, CHOOSE snapshot \in m.snapshot : TRUE)
\*: else
  LET knows == s
\*: end
      role == s.memory.role
      IsHigher(slot) == slot \notin DOMAIN role.reported \/ role.reported[slot].ballot < m.votes[slot].ballot
      higher == [slot \in {slot \in DOMAIN m.votes : IsHigher(slot)} |-> m.votes[slot]]
\*: if alpha
      hasLearned == knows.memory.commit > s.memory.commit
\*: end
      counted == [knows EXCEPT !.memory.role.promises = @ \cup {from}, !.memory.role.reported = higher @@ @]
\*: if alpha
  IN IF role.ballot # m.ballot THEN s
     ELSE IF role.is = "leader" THEN HearLatePromise(IF hasLearned THEN GoOnFrom(knows) ELSE knows, from, m)
     ELSE IF HasPromises(counted) THEN Lead(counted)
     ELSE IF hasLearned THEN AskForPromises(counted) ELSE counted
\*: else
  IN IF role.is # "candidate" \/ role.ballot # m.ballot THEN s
     ELSE IF Cardinality(role.promises \cup {from}) < PromisesNeeded THEN counted ELSE Lead(counted)
\*: end

(* Phase 1b, for all slots at once.
   When: a prepare arrives above the server's promise.
   Effect: the server raises its promise.
   Safety: it will never vote below this ballot again, so its report stays accurate. *)
HearPrepare(s, from, m) ==
\*: if alpha
  \* Answer a repeated prepare: the first promise may have been lost, and the leader now needs it.
  LET isAgain == s.memory.promised = m.ballot
      follows == IF from = s.me \/ isAgain THEN s ELSE GiveUp(s)
      promised == IF isAgain THEN s ELSE RaisePromise(follows, m.ballot)
\*: else
  LET follows == IF from = s.me THEN s ELSE GiveUp(s)
      promised == RaisePromise(follows, m.ballot)
\*: end
\*: if alpha
      snapshot == IF m.first < s.memory.commit THEN {State(s)} ELSE {}
      promise == [kind |-> "promise", ballot |-> m.ballot, votes |-> From(s.memory.log, m.first), snapshot |-> snapshot]
\*: else if snapshots
      snapshot == IF m.first < s.memory.snapshot.end THEN {s.memory.snapshot} ELSE {}
      promise == [kind |-> "promise", ballot |-> m.ballot, votes |-> From(s.memory.log, m.first), snapshot |-> snapshot]
\*: else
      promise == [kind |-> "promise", ballot |-> m.ballot, votes |-> From(s.memory.log, m.first)]
\*: end
  IN IF s.memory.promised > m.ballot THEN Refuse(s, from, m.ballot)
\*: if !alpha
     ELSE IF s.memory.promised = m.ballot THEN s
\*: end
\*: if lease
     ELSE IF IsBoundAgainst(s, from) THEN s
\*: end
\*: if lose-promise
     ELSE IF from = s.me THEN HearPromise(HasPromised(promised, m.ballot), from, promise)
     ELSE HasPromised(Send(promised, from, promise), m.ballot)
\*: else
     ELSE IF from = s.me THEN HearPromise(promised, from, promise) ELSE Send(promised, from, promise)
\*: end

(* Phase 1a, for all slots not known to be chosen.
   When: the election timer fires.
   Effect: the server sends prepares.
   Safety: no ballot is reused, because it exceeds the server's own promise and the server promises it first. *)
Begin(s) ==
  LET m == s.memory
      round == Max(m.round, Round(m.promised)) + 1
      role == [is |-> "candidate", ballot |-> Ballot(round, s.me), promises |-> {}, reported |-> Nowhere]
      prepares == [s EXCEPT !.memory.role = role, !.memory.round = round, !.memory.leader = 0, !.left.begun = @ + 1]
      prepare == [kind |-> "prepare", ballot |-> role.ballot, first |-> m.commit]
\*: if alpha
      voters == UNION {VotersIn(m.voters, slot) : slot \in m.commit .. m.commit + Alpha - 1}
      promises == HearPrepare(prepares, s.me, prepare)
  \* A non-voter fetches the others' state instead: the membership may have changed.
  IN IF s.me \notin VotersIn(m.voters, m.commit) THEN ForEach(s, Others(s), AskForState)
     ELSE ForEach(promises, voters \ {s.me}, LAMBDA t, to : Send(t, to, prepare))
\*: else if lease
  IN IF IsBoundAgainst(s, s.me) THEN s ELSE SendToOthers(HearPrepare(prepares, s.me, prepare), prepare)
\*: else
  IN SendToOthers(HearPrepare(prepares, s.me, prepare), prepare)
\*: end

\*: if lease
(* A leader may answer a read locally if it holds a lease and has applied every slot reported in phase 1. *)
CanRead(s, command) ==
  LET request == Requests[CHOOSE i \in DOMAIN Requests : Requests[i].text = command.text]
  IN request.reads /\ HoldsLease(s) /\ s.memory.commit >= s.memory.role.reportedEnd

Read(s, command) ==
  LET request == Requests[CHOOSE i \in DOMAIN Requests : Requests[i].text = command.text]
      reply == [kind |-> "reply", number |-> command.number, answer |-> s.memory.store.holds[request.key]]
      fact == [entry |-> command, place |-> s.memory.commit, by |-> s.me]
  IN [Send(s, command.client, reply) EXCEPT !.left.ledger.reads = @ \cup {fact}]

\*: end
(* When: a request arrives.
   Effect: a leader proposes it unless it is applied or pending. A follower forwards it, at most one hop. *)
HearRequest(s, m) ==
  LET role == s.memory.role
      isProposed == \E slot \in DOMAIN role.open : role.open[slot].entry = m.command
      isReported == \E slot \in DOMAIN role.reported : slot >= role.next /\ role.reported[slot].entry = m.command
      isWaiting == \E i \in DOMAIN role.waiting : role.waiting[i] = m.command
  IN IF role.is # "leader"
     THEN IF m.isPassedOn \/ s.memory.leader = 0 THEN s
          ELSE Send(s, Owner(s.memory.leader), [m EXCEPT !.isPassedOn = TRUE])
\*: if apply-twice
     \* The leader does not check for duplicates.
\*: else
     ELSE IF IsDone(s.memory.store, m.command) THEN Reply(s, m.command)
     ELSE IF isProposed \/ isReported \/ isWaiting THEN s
\*: end
\*: if lease
     ELSE IF CanRead(s, m.command) THEN Read(s, m.command)
\*: end
     ELSE Propose([s EXCEPT !.memory.role.waiting = Append(@, m.command)])

