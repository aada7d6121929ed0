-----------------------------------------------------------------------------
(* ELECTIONS (3.4) AND PRE-VOTES (9.6) *)

(* A removed server stands until its removal is committed, because it may be the only server that can win (4.2.2). *)
IsEligible(s) ==
  \/ s.me \in Voters(s)
  \/ HasUncommittedChange(s) /\ s.me \in ChangeBelow(Disk(s), LastChange(Disk(s)).slot).voters

MayStand(s) == IsEligible(s) /\ (Lease => ~ IsLoyal(s))

Stand(s, role, request) ==
  ForEach([s EXCEPT !.memory.role = [is |-> role, votes |-> {}], !.memory.loyalty = NoLoyalty],
          Voters(s) \ {s.me}, LAMBDA t, to : Send(t, to, request))

BecomeLeader(s) ==
  LET leads == [s EXCEPT !.memory.role = NewLeader(Length(Disk(s))),
                         !.left.ledger = Elected(@, Ballot(Term(s), s.me), End(Disk(s)), Voters(s))]
  IN AppendEntry(StartLeaseRound(UpdateFollowers(leads)), NoOp, {})

HearVote(s, from) ==
  IF Role(s).is # "candidate" THEN s
  ELSE IF IsMajority(Role(s).votes \cup {from}, Voters(s)) THEN BecomeLeader(s)
  ELSE [s EXCEPT !.memory.role.votes = @ \cup {from}]

(* The server starts a term and votes for itself. *)
Campaign(s, isTransfer) ==
  LET request == [kind |-> "requestvote", term |-> Term(s) + 1, end |-> End(Disk(s)), isTransfer |-> isTransfer]
  IN HearVote(Stand([WriteTerm(s, request.term, s.me) EXCEPT !.left.begun = @ + 1], "candidate", request), s.me)

HearPreVote(s, from, m) ==
  IF Role(s).is # "precandidate" \/ m.term # Term(s) + 1 THEN s
  ELSE IF IsMajority(Role(s).votes \cup {from}, Voters(s)) THEN Campaign(s, FALSE)
  ELSE [s EXCEPT !.memory.role.votes = @ \cup {from}]

(* The server asks whether it could win the next term. This changes no term and no vote. *)
Poll(s) ==
  LET request == [kind |-> "requestprevote", term |-> Term(s) + 1, end |-> End(Disk(s))]
  IN HearPreVote(Stand(s, "precandidate", request), s.me, request)

(* The election restriction: the candidate's log must be at least as up to date as the voter's (3.6.1). *)
AcceptsLog(s, end) ==
\*: if vote-any-log
  TRUE  \* MISTAKE vote-any-log: the voter ignores the candidate's log.
\*: else if vote-longer-log
  \* MISTAKE vote-longer-log: a log that is at least as long passes, whatever its last term.
  ~ IsOlder(end, End(Disk(s))) \/ end.length >= Length(Disk(s))
\*: else
  ~ IsOlder(end, End(Disk(s)))
\*: end

Deny(s, to, m) == Send(s, to, [kind |-> "deny", term |-> m.term, isPreVote |-> m.kind = "requestprevote"])

HearPreVoteRequest(s, from, m) ==
  IF m.term <= Term(s) THEN RefuseOldTerm(s, from)
  ELSE IF HasLiveLeader(s) \/ ~ AcceptsLog(s, m.end) THEN Deny(s, from, m)
  ELSE Send(s, from, [kind |-> "prevote", term |-> m.term])

(* A server votes for one candidate in each term, and writes the vote before it answers. *)
HearVoteRequest(s, from, m) ==
  IF Disk(s).vote \notin {0, from} \/ ~ AcceptsLog(s, m.end) THEN Deny(s, from, m)
  ELSE Send(IF Disk(s).vote = 0 THEN WriteTerm(s, m.term, from) ELSE s, from, [kind |-> "vote", term |-> m.term])
