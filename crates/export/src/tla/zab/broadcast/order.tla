-----------------------------------------------------------------------------
(* PROPERTIES

   The ledger records every broadcast (`delivered` counts the transactions that the primary had delivered by then),
   log write, delivery, reply to a client and established primary. *)

Delivered == {d.fact : d \in ledger.delivered}

(* answered-kept: a transaction confirmed to a client keeps its index. Nothing else is delivered there, and every
   later primary has it. It is never missing from all disks, or from both a quorum and a new leader. *)
AnsweredKept ==
\*: if !sessions
  /\ ledger.unexecuted = {}  \* A server applied it after the client had sent it.
\*: end
  /\ \A answer \in ledger.answered :
       /\ \A fact \in Delivered : fact.place = answer.place => fact.txn = answer.txn
       /\ \A primary \in ledger.established : primary.epoch > Epoch(answer.txn.zxid) => primary.history > answer.place
       /\ \A lost \in ledger.lost : lost.place # answer.place

(* For each index with conflicting deliveries, the first two transactions and the first server that delivered each. *)
Conflicts ==
  LET Here(place) == {fact \in Delivered : fact.place = place}
      First(some) ==
        CHOOSE one \in some : \A other \in some :
          one.txn.zxid < other.txn.zxid \/ (one.txn.zxid = other.txn.zxid /\ one.by <= other.by)
      Others(place) == {fact \in Here(place) : fact.txn # First(Here(place)).txn}
  IN {<<First(Here(place)), First(Others(place))>> :
        place \in {place \in {fact.place : fact \in Delivered} : Others(place) # {}}}

(* One of the two servers delivers both transactions, so that only their order differs. *)
IsOfOrder(pair) ==
  LET Delivers(one, other) == \E fact \in Delivered : fact.by = one.by /\ fact.txn = other.txn
  IN pair[1].by # pair[2].by /\ (Delivers(pair[1], pair[2]) \/ Delivers(pair[2], pair[1]))

(* delivery-agreement: if one server delivers a and another delivers b, one of the two delivers both. *)
DeliveryAgreement == \A pair \in Conflicts : IsOfOrder(pair)

(* total-order: if one server delivers a before b, any server that delivers b delivers a before it. *)
TotalOrder == \A pair \in Conflicts : ~ IsOfOrder(pair)

(* integrity: only what was broadcast is delivered. *)
Integrity == \A fact \in Delivered : \E broadcast \in ledger.broadcast : broadcast.txn = fact.txn

(* local-primary-order: if a primary broadcasts a before b, any server that delivers b delivers a first. A server
   that installed a snapshot skipped the transactions in it, so its deliveries may have gaps. *)
LocalPrimaryOrder ==
  \A fact \in Delivered :
    LET before == {other \in Delivered : other.by = fact.by /\ other.place < fact.place}
        IsPrevious(txn) == Counter(fact.txn.zxid) > 1 /\ txn.zxid = fact.txn.zxid - 1
        hasGap == {other.place : other \in before} # 0 .. fact.place - 1
    IN (\E broadcast \in ledger.broadcast : IsPrevious(broadcast.txn)) =>
         hasGap \/ \E other \in before : IsPrevious(other.txn)

(* global-primary-order: a server delivers transactions of lower epochs first. *)
GlobalPrimaryOrder ==
  \A one, other \in Delivered :
    one.by = other.by /\ one.place + 1 = other.place => Epoch(one.txn.zxid) <= Epoch(other.txn.zxid)

(* primary-integrity: before it broadcasts, a primary has delivered every transaction of a lower epoch that any
   server ever delivers. *)
PrimaryIntegrity ==
  \A fact \in Delivered, broadcast \in ledger.broadcast :
    LET isFirst == Counter(broadcast.txn.zxid) = 1 /\ Epoch(broadcast.txn.zxid) > Epoch(fact.txn.zxid)
    IN isFirst => broadcast.delivered > fact.place

(* one-primary: an epoch has one primary, and is established once. *)
OnePrimary ==
  LET primaries ==
        {[epoch |-> fact.epoch, by |-> fact.by] : fact \in ledger.established}
          \cup {[epoch |-> Epoch(broadcast.txn.zxid), by |-> broadcast.by] : broadcast \in ledger.broadcast}
  IN ledger.again = {} /\ \A one, other \in primaries : one.epoch = other.epoch => one.by = other.by

(* Whether a server got an earlier delivery in a snapshot before it made this one. *)
Inherits(fact, earlier) ==
  /\ \E taken \in ledger.tookOver : taken.by = fact.by /\ taken.count \in earlier.place + 1 .. fact.place
  /\ \A other \in Delivered : other.place = earlier.place => other.txn = earlier.txn

(* done-once: a server's store includes each command at most once. *)
DoneOnce ==
  \A one, other \in {d.fact : d \in {d \in ledger.delivered : d.does}} :
\*: if sessions
    SaysTheSame(one.txn.command, other.txn.command) /\ one.place < other.place =>
      one.by # other.by /\ ~ Inherits(other, one)
\*: else
    one.txn.command = other.txn.command /\ one.place < other.place => one.by # other.by /\ ~ Inherits(other, one)
\*: end

(* quorum-logged: a quorum has written every delivered transaction to disk. *)
QuorumLogged ==
  \A fact \in Delivered :
    Cardinality({n \in Voter : [txn |-> fact.txn, by |-> n] \in ledger.logged}) >= Quorum

(* equal-states: servers that have applied equally many entries have the same store. *)
EqualStates ==
  LET stores ==
        {[count |-> d.fact.place + 1, store |-> d.store] : d \in ledger.delivered}
          \cup {[count |-> taken.count, store |-> taken.store] : taken \in ledger.tookOver}
  IN \A one, other \in stores : one.count = other.count => one.store = other.store
