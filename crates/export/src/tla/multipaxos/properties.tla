-----------------------------------------------------------------------------
(* PROPERTIES *)

Votes == ledger.votes
Done == ledger.done

VotesIn(slot) == {cast \in Votes : cast.slot = slot}
Voters(slot, vote) == {cast.by : cast \in {cast \in VotesIn(slot) : cast.vote = vote}}
Chosen(slot) == {vote \in {cast.vote : cast \in VotesIn(slot)} : VotesSuffice(Votes, slot, Voters(slot, vote))}
Slots == {cast.slot : cast \in Votes}

(* agreement: at most one entry is chosen in a slot. *)
Agreement == \A slot \in Slots : \A one, other \in Chosen(slot) : one.entry = other.entry

(* validity: only a command that a client asked for is chosen, or a no-op where a leader has found a gap. *)
Validity == \A slot \in Slots : \A vote \in Chosen(slot) : \E w \in ledger.wanted : w.entry = vote.entry

(* one-value-per-ballot: no two votes of one ballot in a slot are for different entries. *)
OneValuePerBallot ==
  \A one, other \in Votes :
    one.slot = other.slot /\ one.vote.ballot = other.vote.ballot => one.vote.entry = other.vote.entry

(* votes-safe: every vote is for an entry that no lower ballot can contradict any more. In each of those, enough servers
   have voted for the same entry in the slot, or have not voted there and never will. *)
VotesSafe ==
  LET Below(ballot) == {b \in {Ballot(round, n) : round \in 1 .. Round(ballot), n \in Server} : b < ballot}
      HasVotedIn(n, slot, ballot) == \E cast \in VotesIn(slot) : cast.by = n /\ cast.vote.ballot = ballot
      NeverIn(slot, ballot) == {n \in Server : ledger.highest[n] > ballot /\ ~ HasVotedIn(n, slot, ballot)}
      Harmless(slot, ballot, entry) == Voters(slot, [ballot |-> ballot, entry |-> entry]) \cup NeverIn(slot, ballot)
  IN \A cast \in Votes : \A ballot \in Below(cast.vote.ballot) :
       PromisesSuffice(Votes, cast.slot, Harmless(cast.slot, ballot, cast.vote.entry))

(* learned-chosen: a server learns only chosen entries. *)
LearnedChosen == \A fact \in Done : \E vote \in Chosen(fact.slot) : vote.entry = fact.entry
