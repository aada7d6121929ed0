-----------------------------------------------------------------------------
(* PROPERTIES *)

Done == ledger.done

(* state-machine-safety: no two servers apply different entries in one slot. *)
StateMachineSafety == \A one, other \in Done : one.slot = other.slot => one.entry = other.entry

(* election-safety: at most one election is won in each term. *)
ElectionSafety == ledger.rivals = {}

(* leader-completeness: an entry that is committed in a term is in the log of every leader of a later term. The first
   leader that lacks a committed entry has a log that ends before an entry that was committed in its own term. *)
LeaderCompleteness ==
  \A fact \in ledger.committed, ballot \in DOMAIN ledger.leaders :
    fact.term = TermOf(fact.ballot) /\ fact.term < TermOf(ballot) =>
      \A i \in DOMAIN ledger.leaders[ballot] :
        ~ IsOlder(ledger.leaders[ballot][i].inherited, [term |-> fact.term, length |-> fact.slot + 1])

(* log-matching: a slot and a term determine the command and the previous term, and by induction the whole prefix. *)
LogMatching == \A one, other \in ledger.entries : one.slot = other.slot /\ one.term = other.term => one = other

(* agreement: at most one command is committed in a slot. *)
Agreement == \A one, other \in ledger.committed : one.slot = other.slot => one.entry = other.entry

(* validity: only a client's command or a new leader's no-op is committed. *)
Validity == \A fact \in ledger.committed : \E w \in ledger.wanted : w.entry = fact.entry

(* learned-chosen: a server applies only committed entries. *)
LearnedChosen == \A fact \in Done : \E other \in ledger.committed : other.slot = fact.slot /\ other.entry = fact.entry
