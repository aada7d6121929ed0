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

(* answered-kept: a command confirmed to a client stays in its slot. *)
AnsweredKept ==
  \A answer \in ledger.told : /\ \A fact \in Done : fact.slot = answer.slot => fact.entry = answer.entry
                              /\ \A gone \in ledger.lost : gone.slot # answer.slot

(* Helpers that tell a different order from different entries. *)
Differ(one, other) == one.slot = other.slot /\ one.entry # other.entry
HasDone(n, entry) == \E fact \in Done : fact.by = n /\ fact.entry = entry
AreReordered(one, other) == one.by # other.by /\ (HasDone(one.by, other.entry) \/ HasDone(other.by, one.entry))

(* delivery-agreement: if one server applies a and another applies b, one of them applies both. *)
DeliveryAgreement == \A one, other \in Done : Differ(one, other) => AreReordered(one, other)

(* total-order: if one server applies a before b, any server that applies b applies a first. *)
TotalOrder == \A one, other \in Done : Differ(one, other) => ~ AreReordered(one, other)

(* done-once: a server applies each command at most once. *)
DoneOnce ==
  \A one, other \in Done :
    one.by = other.by /\ one.entry = other.entry /\ one.isNew /\ other.isNew => one.slot = other.slot

(* nothing-skipped: a server applies the log slot by slot. *)
NothingSkipped ==
  \A fact \in Done :
    \/ fact.slot = 0
    \/ \E before \in Done : before.by = fact.by /\ before.slot = fact.slot - 1
\*: if snapshots
    \/ \E before \in ledger.tookOver : before.by = fact.by /\ before.end = fact.slot
\*: end

(* fresh-reads: a read reflects every answer that any client was given before the read began. *)
FreshReads ==
\*: if lease
  /\ \A answer \in ledger.reads : \A w \in ledger.wanted : w.entry = answer.entry => w.after <= answer.place
\*: end
  /\ \A answer \in ledger.told : \A w \in ledger.wanted : w.entry = answer.entry => w.after <= answer.slot

(* equal-states: servers that have applied equally many entries have the same store. *)
EqualStates ==
\*: if snapshots
  LET did == {[end |-> fact.slot + 1, store |-> fact.store] : fact \in Done}
      all == did \cup {[end |-> fact.end, store |-> fact.store] : fact \in ledger.tookOver}
  IN \A one, other \in all : one.end = other.end => one.store = other.store
\*: else
  \A one, other \in Done : one.slot = other.slot => one.store = other.store
\*: end

(* Whether a phase 1 quorum shows that the vote is safe: either no member has voted in a lower ballot, or the highest
   such vote is for the same value. *)
IsShownSafe(cast) ==
  LET present == {n \in Server : n = cast.by \/ ledger.highest[n] >= cast.vote.ballot}
      below == {other \in VotesIn(cast.slot) : other.vote.ballot < cast.vote.ballot}
      SilentAbove(ballot) == {n \in present : \A other \in below : other.by = n => other.vote.ballot <= ballot}
      Suffice(some) == PromisesSuffice(Votes, cast.slot, some)
  IN \/ Suffice(SilentAbove(0))
     \/ \E other \in below : /\ other.vote.entry = cast.vote.entry
                             /\ other.by \in SilentAbove(other.vote.ballot)
                             /\ Suffice(SilentAbove(other.vote.ballot))

(* voting-step: every vote is one that Lamport's Voting specification allows, slot by slot. It is the first to fail. *)
VotingStep ==
  [][\A cast \in ledger'.votes \ Votes :
       /\ ledger.highest[cast.by] <= cast.vote.ballot
       /\ \A other \in VotesIn(cast.slot) : other.vote.ballot = cast.vote.ballot => other.vote.entry = cast.vote.entry
       /\ IsShownSafe(cast)]_vars

