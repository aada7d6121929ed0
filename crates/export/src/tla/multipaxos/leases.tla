-----------------------------------------------------------------------------
(* LEASES: while a quorum is bound not to promise to another server, no other leader can emerge. The leader's store
   then reflects every answer given to a client, so the leader can read locally.

   Heartbeats request the lease in rounds. `asked` is the latest round. `grantedBy` holds the servers that granted
   it, including the leader, and is emptied when the round expires. `held` is the round that the leader relies on, or
   0. `timers` holds the parities of the rounds with a running timer. A granting server is bound until its own,
   later, timeout. *)

NoLease == [asked |-> 0, grantedBy |-> {}, held |-> 0, isOverdue |-> FALSE, timers |-> {}]

IsAsking(lease) == lease.grantedBy # {} /\ lease.held # lease.asked
HasFailed(lease) == lease.asked > 0 /\ lease.grantedBy = {} /\ lease.held = 0

CountGrant(s, from) ==
  LET lease == s.memory.role.lease
      counted == [lease EXCEPT !.grantedBy = @ \cup {from}]
      held == [counted EXCEPT !.held = lease.asked, !.isOverdue = FALSE,
                              !.timers = IF lease.held = 0 THEN @ ELSE @ \ {lease.held % 2}]
      isNew == lease.held # lease.asked /\ Cardinality(counted.grantedBy) >= VotesNeeded
  IN [s EXCEPT !.memory.role.lease = IF isNew THEN held ELSE counted]

(* Starts the next round once the previous one is granted. After a failed round, the leader waits to hear from a
   quorum; otherwise it would keep a minority from supporting another leader. *)
AskForLease(s, isQuorumHeard) ==
  LET lease == s.memory.role.lease
      next == lease.asked + 1
      asks ==
        [s EXCEPT !.memory.role.lease = [@ EXCEPT !.asked = next, !.grantedBy = {}, !.timers = @ \cup {next % 2}],
                  !.left.begun = IF next > 1 THEN @ + 1 ELSE @]
  IN IF IsAsking(lease) \/ (HasFailed(lease) /\ ~ isQuorumHeard) THEN s ELSE CountGrant(asks, s.me)

(* When: a heartbeat arrives whose ballot is at least the server's promise.
   Effect: the server is bound.
   Safety: withholding promises is always safe. The ballot is on disk, so the server also waits after a restart. *)
GrantLease(s, from, m) ==
  LET grant == s.memory.grant
      known == IF grant.isBound /\ grant.ballot = m.ballot THEN grant.round ELSE 0
      knows == IF s.memory.promised < m.ballot THEN RaisePromise(s, m.ballot) ELSE s
      grants == [knows EXCEPT !.memory.grant = [isBound |-> TRUE, ballot |-> m.ballot, round |-> Max(m.round, known)]]
  IN IF m.round = 0 THEN s ELSE Send(grants, from, [kind |-> "granted", ballot |-> m.ballot, round |-> m.round])

HearGranted(s, from, m) ==
  LET role == s.memory.role
  IN IF role.is # "leader" \/ role.ballot # m.ballot THEN s
     ELSE IF role.lease.asked # m.round \/ role.lease.grantedBy = {} THEN s
     ELSE CountGrant(s, from)

HoldsLease(s) == IF s.memory.role.is = "leader" THEN s.memory.role.lease.held > 0 ELSE FALSE

(* Whether a granted or held lease forbids a promise to this candidate. *)
IsBoundAgainst(s, candidate) ==
  LET grant == s.memory.grant
  IN HoldsLease(s) \/ (grant.isBound /\ (grant.ballot = 0 \/ Owner(grant.ballot) # candidate))

(* The odd or even round expires. The leader stops relying on that round and earlier ones. *)
LeaseIsOver(s, odd) ==
  LET fired == [s.memory.role.lease EXCEPT !.timers = @ \ {odd}]
      isHeld == fired.held > 0 /\ fired.held % 2 = odd
      left == IF fired.asked % 2 = odd THEN [fired EXCEPT !.grantedBy = {}] ELSE fired
      timers == IF fired.held = 0 THEN left.timers ELSE left.timers \ {fired.held % 2}
      over == [left EXCEPT !.held = 0, !.isOverdue = FALSE, !.timers = timers]
\*: if long-lease
      \* MISTAKE long-lease: the leader relies on the lease for twice as long.
      isOverdue == isHeld /\ ~ fired.isOverdue
      overdue == [fired EXCEPT !.isOverdue = TRUE, !.timers = @ \cup {odd}]
  IN [s EXCEPT !.memory.role.lease = IF isOverdue THEN overdue ELSE IF ~ isHeld /\ fired.isOverdue THEN left ELSE over]
\*: else
  IN [s EXCEPT !.memory.role.lease = over]
\*: end
