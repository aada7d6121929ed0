-----------------------------------------------------------------------------
(* THE LEADER: REPLICATION (3.5) *)

NoChange == [command |-> NoOp, length |-> 0]
NoTransfer == [command |-> NoOp, isSent |-> FALSE]

NewLeader(length) ==
  [is |-> "leader",
   inherited |-> length,                \* The length of the log at the election.
   followers |-> {},                    \* The servers that get the log.
   next |-> [n \in Server |-> 0],       \* The first slot of each follower's next append.
   matched |-> [n \in Server |-> 0],    \* The length that each follower has acknowledged.
   heard |-> {},                        \* The followers that have replied since the last quorum check.
   round |-> 0,                         \* The latest round of confirming the leadership.
   replied |-> [n \in Server |-> 0],    \* The highest round that each follower has replied to.
   leases |-> <<0, 0>>,                 \* The rounds that the two lease timers measure, or 0.
   hasForfeited |-> FALSE,              \* Whether a transfer has ended leases for this term.
   reads |-> [c \in Client |-> [command |-> NoOp, round |-> 0, isWaiting |-> FALSE]],
   change |-> NoChange,                 \* A membership change that waits, and the log's length when it arrived.
   failedTransfer |-> NoOp,             \* The last transfer that timed out. Its retries fail at once.
   transfer |-> NoTransfer]

Matched(s) == [Role(s).matched EXCEPT ![s.me] = Length(Disk(s))]
HasCommittedInTerm(s) == s.memory.commit > Role(s).inherited

(* Makes every other server a follower, unless it was removed and is not about to be added again (4.2.3). *)
UpdateFollowers(s) ==
  LET role == Role(s)
      joining == IF role.change = NoChange THEN 0 ELSE RequestOf(role.change.command).adds
      followers == {n \in Others(s) : n = joining \/ ~ IsRemoved(s, n)}
      Kept(numbers, new) == [n \in Server |-> IF n \notin followers THEN 0
                                              ELSE IF n \in role.followers THEN numbers[n] ELSE new]
  IN [s EXCEPT !.memory.role = [role EXCEPT !.followers = followers, !.next = Kept(@, Length(Disk(s))),
                                            !.matched = Kept(@, 0), !.replied = Kept(@, 0)]]

(* Sends a follower its next batch, or the snapshot if the log no longer has that batch. *)
Replicate(s, to) ==
  LET d == Disk(s)
      next == Role(s).next[to]
  IN IF HasPrefix(d, next)
     THEN Send(s, to, [kind |-> IF next = Length(d) THEN "heartbeat" ELSE "append", term |-> d.term,
                       after |-> Prefix(d, next), entries |-> Entries(d, next, next + Batch),
                       commit |-> s.memory.commit, round |-> Role(s).round])
     ELSE Send(s, to, [kind |-> "install", term |-> d.term, snapshot |-> d.snapshot, round |-> Role(s).round])

ReplicateToAll(s) == ForEach(s, Role(s).followers, Replicate)

(* Commits the longest prefix that a majority has, provided that it ends with an entry of the current term (3.6.2).
   A leader steps down once it has committed its own removal (4.2.2). *)
AdvanceCommit(s) ==
  LET length == Reached(Voters(s), Matched(s))
      applied == ApplyUpTo(s, length)
  IN IF length <= s.memory.commit THEN s
\*: if commit-old-term
     \* MISTAKE commit-old-term: the leader also counts the copies of an older term's entry.
\*: else
     ELSE IF length <= Role(s).inherited THEN s
\*: end
     ELSE IF s.me \in Voters(s) \/ HasUncommittedChange(applied) THEN applied
     ELSE StepDown(applied)

(* Appends an entry, and sends it to the followers that have no batch outstanding. *)
AppendEntry(s, command, voters) ==
  LET slot == Length(Disk(s))
      written == WriteEntries(s, s.me, slot, <<[term |-> Term(s), command |-> command, voters |-> voters]>>)
      noted == IF command = NoOp THEN [written EXCEPT !.left.ledger = Wanted(@, NoOp)] ELSE UpdateFollowers(written)
  IN AdvanceCommit(ForEach(noted, {n \in Role(noted).followers : Role(noted).next[n] = slot}, Replicate))

(* The quorum check: a leader that has not heard a majority steps down (6.2). *)
CountHeard(s) ==
  IF IsMajority(Role(s).heard \cup {s.me}, Voters(s)) THEN [s EXCEPT !.memory.role.heard = {}] ELSE StepDown(s)

-----------------------------------------------------------------------------
(* THE LEADER: READS (6.4)

   Every append carries the latest round, and the reply repeats it. Once a majority has replied, no later leader existed
   when the round began. A read by index waits for a round of its own. A lease trusts a round until a timer fires. *)

ConfirmedRound(s) == Reached(Voters(s), [Role(s).replied EXCEPT ![s.me] = Role(s).round])
LeaseRounds(s) == {Role(s).leases[1], Role(s).leases[2]} \ {0}
HoldsLease(s) == \E round \in LeaseRounds(s) : round <= ConfirmedRound(s)

(* Starts a lease round unless one is still waiting for its majority. *)
StartLeaseRound(s) ==
  LET role == Role(s)
      older == IF role.leases[1] <= role.leases[2] THEN 1 ELSE 2
  IN IF ~ Lease \/ role.hasForfeited \/ \E round \in LeaseRounds(s) : round > ConfirmedRound(s) THEN s
     ELSE [s EXCEPT !.memory.role.round = @ + 1, !.memory.role.leases[older] = role.round + 1,
                    !.left.begun = IF role.round > 0 THEN @ + 1 ELSE @]

\*: if early-read
\* MISTAKE early-read: a new leader reads before it knows how much of its log is committed.
MayRead(s) == TRUE
\*: else
MayRead(s) == HasCommittedInTerm(s)
\*: end

\*: if read-unconfirmed
\* MISTAKE read-unconfirmed: the leader reads without confirming that it still leads.
ReadsBypassLog == TRUE
MayReadAtOnce(s) == MayRead(s)
\*: else
ReadsBypassLog == ReadIndex \/ Lease
MayReadAtOnce(s) == MayRead(s) /\ HoldsLease(s)
\*: end

Answer(s, command, answer) == Send(s, command.client, [kind |-> "reply", number |-> command.number, answer |-> answer])

Read(s, command) ==
  [Answer(s, command, s.memory.store.holds[RequestOf(command).key])
     EXCEPT !.left.ledger.reads = @ \cup {[place |-> s.memory.commit, entry |-> command, by |-> s.me]}]

(* Answers the reads whose rounds are confirmed. *)
AnswerReads(s) ==
  LET reads == Role(s).reads
      Finish(t, c) == Read([t EXCEPT !.memory.role.reads[c].isWaiting = FALSE], reads[c].command)
  IN IF ~ MayRead(s) THEN s
     ELSE ForEach(s, {c \in Client : reads[c].isWaiting /\ reads[c].round <= ConfirmedRound(s)}, Finish)

(* The retry of a read needs no new round. *)
StartRead(s, command) ==
  LET latest == Role(s).reads[command.client]
      new == [command |-> command, round |-> Role(s).round + 1, isWaiting |-> TRUE]
  IN IF MayReadAtOnce(s) \/ (latest.command = command /\ ~ latest.isWaiting) THEN Read(s, command)
     ELSE IF latest.command.number >= command.number THEN s
     ELSE AnswerReads(ReplicateToAll([s EXCEPT !.memory.role.round = @ + 1, !.memory.role.reads[command.client] = new]))

-----------------------------------------------------------------------------
(* THE LEADER: REQUESTS *)

IsTransferring(s) == Role(s).transfer # NoTransfer

(* The slots of the current term that are not committed. *)
OpenSlots(s) == Max(s.memory.commit, Role(s).inherited) .. Length(Disk(s)) - 1

(* Whether this leader has taken the command, or a later one from the same client, and has not finished it. *)
IsInProgress(s, command) ==
  LET appended == {Entry(Disk(s), slot).command : slot \in OpenSlots(s)}
  IN \E other \in appended \cup {Role(s).change.command, Role(s).transfer.command} :
       other.client = command.client /\ other.number >= command.number

(* Appends the waiting membership change once the previous change and an entry of this term are committed, and a new
   voter has caught up (4.1, 4.2.1). Removing the last voter changes nothing. *)
AdvanceChange(s) ==
  LET change == Role(s).change
      command == change.command
      voters == (Voters(s) \cup ({RequestOf(command).adds} \cap Server)) \ {RequestOf(command).removes}
      taken == [s EXCEPT !.memory.role.change = NoChange]
      appended == AppendEntry(taken, command, IF voters = Voters(s) THEN {} ELSE voters)
  IN IF change = NoChange \/ IsTransferring(s) \/ HasUncommittedChange(s) THEN s
     ELSE IF \E n \in voters \ Voters(s) : Matched(s)[n] < change.length THEN s
\*: if early-change
     \* MISTAKE early-change: the leader changes the voters before it has committed an entry of its term.
\*: else
     ELSE IF ~ HasCommittedInTerm(s) THEN s
\*: end
     ELSE IF IsDone(s.memory.store, command) \/ IsInProgress(taken, command) THEN Reply(UpdateFollowers(taken), command)
     ELSE IF Leads(appended) THEN AnswerReads(appended) ELSE appended

(* Tells the target of a transfer to start an election once it has the whole log (3.10). That election overrides the
   followers' loyalty, so the leader gives up its lease. *)
AdvanceTransfer(s) ==
  LET transfer == Role(s).transfer
      target == RequestOf(transfer.command).target
      forfeits == [s EXCEPT !.memory.role.transfer.isSent = TRUE, !.memory.role.leases = <<0, 0>>,
                            !.memory.role.hasForfeited = TRUE]
  IN IF ~ IsTransferring(s) \/ transfer.isSent \/ Matched(s)[target] # Length(Disk(s)) THEN s
     ELSE Answer(Send(forfeits, target, [kind |-> "timeoutnow", term |-> Term(s)]), transfer.command, "started")

StartTransfer(s, command, target) ==
  IF target = s.me THEN Answer(s, command, "started")
  ELSE IF target \notin Voters(s) \/ command = Role(s).failedTransfer THEN Answer(s, command, "failed")
  ELSE AdvanceTransfer([s EXCEPT !.memory.role.transfer.command = command])

AbortTransfer(s) ==
  LET command == Role(s).transfer.command
      resumed == [s EXCEPT !.memory.role.transfer = NoTransfer, !.memory.role.failedTransfer = command]
  IN AdvanceChange(Answer(resumed, command, "failed"))

(* A request is forwarded at most once. *)
Forward(s, m) ==
  IF m.isForwarded \/ Role(s).is # "follower" \/ Role(s).leader = 0 THEN s
  ELSE Send(s, Role(s).leader, [m EXCEPT !.isForwarded = TRUE])

HearRequest(s, m) ==
  LET command == m.command
      request == RequestOf(command)
      change == [command |-> command, length |-> Length(Disk(s))]
  IN IF ~ Leads(s) THEN Forward(s, m)
     ELSE IF IsDuplicate(s, command) THEN Reply(s, command)
     ELSE IF IsInProgress(s, command) \/ IsTransferring(s) THEN s
     ELSE IF Transfer /\ request.target # 0 THEN StartTransfer(s, command, request.target)
     ELSE IF request.kind = "change" THEN AdvanceChange(UpdateFollowers([s EXCEPT !.memory.role.change = change]))
     ELSE IF ReadsBypassLog /\ request.reads THEN StartRead(s, command)
     ELSE IF Cardinality(OpenSlots(s)) >= MaxUncommitted THEN s
     ELSE AppendEntry(s, command, {})

-----------------------------------------------------------------------------
(* THE LEADER: REPLIES FROM FOLLOWERS *)

HearFollower(s, from, m) ==
  [s EXCEPT !.memory.role.replied[from] = Max(@, m.round),
            !.memory.role.heard = IF CheckQuorum THEN @ \cup {from} ELSE @]

(* An acknowledgement can commit entries, fetch the next batch, and release waiting requests. *)
HearAppended(s, from, m) ==
  LET counted == AdvanceCommit([s EXCEPT !.memory.role.next[from] = Max(@, m.length),
                                         !.memory.role.matched[from] = Max(@, m.length)])
      needsMore == Role(s).next[from] < m.length /\ m.length < Length(Disk(s))
      changed == AdvanceChange(AnswerReads(IF needsMore THEN Replicate(counted, from) ELSE counted))
  IN IF m.length > Length(Disk(s)) THEN s
     ELSE IF ~ Leads(counted) THEN counted
     ELSE IF ~ Leads(changed) THEN changed
     ELSE AdvanceTransfer(changed)

(* Backs up to the end of the conflicting term in the leader's own log, or else to its start in the follower's. *)
HearRejection(s, from, m) ==
  LET end == StartOf(Disk(s), m.conflict.term + 1)
      next == Min(IF StartOf(Disk(s), m.conflict.term) < end THEN end ELSE m.conflict.slot, m.slot - 1)
  IN AnswerReads(IF Role(s).next[from] = m.slot THEN Replicate([s EXCEPT !.memory.role.next[from] = next], from) ELSE s)
