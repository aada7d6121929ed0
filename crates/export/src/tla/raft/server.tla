-----------------------------------------------------------------------------
(* ALL SERVERS *)

Disk(s) == s.memory.disk  \* The copy in memory.
Term(s) == Disk(s).term
Role(s) == s.memory.role
Leads(s) == Role(s).is = "leader"
IsLoyal(s) == s.memory.loyalty # NoLoyalty
HasLiveLeader(s) == IsLoyal(s) \/ Leads(s)

(* A server uses the latest voters in its log, whether or not their entry is committed (4.1). *)
Voters(s) == LastChange(Disk(s)).voters
HasUncommittedChange(s) == LastChange(Disk(s)).slot >= s.memory.commit

(* Whether a server was a voter and is none now. *)
IsRemoved(s, n) ==
  /\ n \notin Voters(s)
  /\ \/ n \in 1 .. Members \cup s.memory.store.removed \cup Disk(s).snapshot.change.voters
     \/ \E slot \in Slots(Disk(s)) : n \in Entry(Disk(s), slot).voters

StepDown(s) == [s EXCEPT !.memory.role = Follower(0)]

RefuseOldTerm(s, to) == Send(s, to, [kind |-> "outdated", term |-> Term(s)])

WriteTerm(s, term, vote) ==
  LET remembers == [s EXCEPT !.memory.disk.term = term, !.memory.disk.vote = vote]
\*: if term-unwritten
  IN remembers  \* MISTAKE term-unwritten: the term and the vote stay in memory.
\*: else if vote-unwritten
  IN Write(remembers, [s.left.disk EXCEPT !.term = term])  \* MISTAKE vote-unwritten: the vote stays in memory.
\*: else
  IN Write(remembers, Disk(remembers))
\*: end

(* Replaces the log from a slot on with entries of the leader. *)
WriteEntries(s, leader, slot, entries) ==
  LET kept == WithEntries(s.left.disk, slot, entries)
  IN [Write(s, kept) EXCEPT !.memory.disk.log = kept.log,
                            !.left.ledger = Stored(@, Ballot(Term(s), leader), s.me, kept, slot)]

WriteSnapshot(s, snapshot) ==
  [Write(s, WithSnapshot(s.left.disk, snapshot)) EXCEPT !.memory.disk = WithSnapshot(@, snapshot)]

\*: if apply-twice
\* MISTAKE apply-twice: servers do not recognize a command that they have applied.
IsDuplicate(s, command) == FALSE
\*: else
IsDuplicate(s, command) == IsDone(s.memory.store, command)
\*: end

(* Applies a committed entry, unless its command is a duplicate (6.3). The leader that appended it answers. A
   membership change whose entry sets no voters is refused. *)
Apply(s, slot) ==
  LET command == Entry(Disk(s), slot).command
      isNew == command # NoOp /\ ~ IsDuplicate(s, command)
      done == IF isNew THEN Do(s.memory.store, command) ELSE s.memory.store
      store == IF Entry(Disk(s), slot).voters # {}
               THEN [done EXCEPT !.removed = @ \cup ({RequestOf(command).removes} \cap Server)]
               ELSE IF isNew /\ RequestOf(command).kind = "change" THEN Refused(done, command) ELSE done
      fact == [slot |-> slot, entry |-> command, by |-> s.me, isNew |-> isNew, store |-> store]
      applied == [s EXCEPT !.memory.commit = slot + 1, !.memory.store = store, !.left.ledger.done = @ \cup {fact}]
  IN IF command # NoOp /\ Leads(s) /\ slot >= Role(s).inherited THEN Reply(applied, command) ELSE applied

(* Takes a snapshot if one is due (5.1). *)
Compact(s) ==
  LET d == Disk(s)
      length == s.memory.commit
  IN IF SnapshotEvery = 0 \/ length - First(d) < SnapshotEvery \/ ~ HasPrefix(d, length) THEN s
     ELSE WriteSnapshot(s, [end |-> Prefix(d, length), store |-> s.memory.store, change |-> ChangeBelow(d, length)])

ApplyUpTo(s, length) == Compact(ForEach(s, s.memory.commit .. length - 1, Apply))
