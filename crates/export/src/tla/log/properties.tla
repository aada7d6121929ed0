(* answered-kept: a command confirmed to a client was applied after it was sent, and stays in its slot. *)
AnsweredKept ==
  /\ ledger.clients.unexecuted = {}
  /\ \A answer \in ledger.told : /\ \A fact \in Done : fact.slot = answer.slot => fact.entry = answer.entry
                                 /\ \A gone \in ledger.lost : gone.slot # answer.slot

(* Helpers that tell a different order from different entries. *)
Differ(one, other) == one.slot = other.slot /\ one.entry # other.entry
HasDone(n, entry) == \E fact \in Done : fact.by = n /\ fact.entry = entry
AreReordered(one, other) == one.by # other.by /\ (HasDone(one.by, other.entry) \/ HasDone(other.by, one.entry))

(* delivery-agreement: if one server applies a and another applies b, one of them applies both. *)
DeliveryAgreement == \A one, other \in Done : Differ(one, other) => AreReordered(one, other)

(* total-order: if one server applies a before b, any server that applies b applies a first. *)
TotalOrder == \A one, other \in Done : Differ(one, other) => ~ AreReordered(one, other)

(* done-once: a server's store includes at most one command for each client and number. *)
DoneOnce ==
  \A one, other \in Done :
    /\ one.isNew /\ other.isNew /\ one.slot < other.slot
    /\ one.entry.client = other.entry.client /\ one.entry.number = other.entry.number
    =>
      /\ one.by # other.by
\*: if snapshots
      /\ \/ \E fact \in Done : Differ(one, fact)
         \/ \A fact \in ledger.tookOver : fact.by = other.by => fact.end \notin one.slot + 1 .. other.slot
\*: end

(* nothing-skipped: a server applies the log slot by slot. *)
NothingSkipped ==
  \A fact \in Done :
    \/ fact.slot = 0
    \/ \E before \in Done : before.by = fact.by /\ before.slot = fact.slot - 1
\*: if snapshots
    \/ \E before \in ledger.tookOver : before.by = fact.by /\ before.end = fact.slot
\*: end

(* fresh-reads: the value that a client reads reflects every reply that any client had before the read was sent. *)
FreshReads == ledger.clients.stale = {}

(* equal-states: servers that have applied equally many entries have the same store. *)
EqualStates ==
\*: if snapshots
  LET did == {[end |-> fact.slot + 1, store |-> fact.store] : fact \in Done}
      all == did \cup {[end |-> fact.end, store |-> fact.store] : fact \in ledger.tookOver}
  IN \A one, other \in all : one.end = other.end => one.store = other.store
\*: else
  \A one, other \in Done : one.slot = other.slot => one.store = other.store
\*: end
