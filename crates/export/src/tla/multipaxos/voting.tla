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

