-----------------------------------------------------------------------------
(* THE FOLLOWER (3.5) *)

HearLeader(s, leader, m) ==
  LET heard == <<m.term, m.round>>
      follows == [s EXCEPT !.memory.role = Follower(leader),
                           !.memory.loyalty = IF (PreVote \/ CheckQuorum \/ Lease) /\ Precedes(@, heard)
                                              THEN heard ELSE @]
\*: if vote-twice
  \* MISTAKE vote-twice: a server forgets its vote when it starts to follow a leader.
  IN IF Role(s) # Follower(leader) /\ Disk(s).vote # 0 THEN WriteTerm(follows, m.term, 0) ELSE follows
\*: else
  IN follows
\*: end

(* Writes the entries that the log lacks. Only a conflict deletes entries: a delayed append must not remove newer
   entries that the leader has already counted. *)
StoreEntries(s, leader, first, entries) ==
  LET d == Disk(s)
      Has(slot, term) == slot < First(d) \/ (slot < Length(d) /\ Entry(d, slot).term = term)
      known == Last({count \in 0 .. Len(entries) : \A i \in 1 .. count : Has(first + i - 1, entries[i].term)})
  IN IF known < Len(entries) THEN WriteEntries(s, leader, first + known, SubSeq(entries, known + 1, Len(entries)))
\*: if truncate-always
     \* MISTAKE truncate-always: the follower deletes everything after the append, even without a conflict.
     ELSE IF first + known \in Slots(d) THEN WriteEntries(s, leader, first + known, <<>>)
\*: end
     ELSE s

(* The consistency check. A prefix inside the snapshot passes, because every leader has the committed entries. A
   rejection names the conflicting term and its first slot, or term 0 and the first empty slot. *)
HearAppend(s, from, m) ==
  LET d == Disk(s)
      first == m.after.length
      length == first + Len(m.entries)
      own == Prefix(d, first)
      Reject(term, slot) == Send(s, from, [kind |-> "reject", term |-> m.term, slot |-> first, round |-> m.round,
                                           conflict |-> [term |-> term, slot |-> slot]])
      reply == [kind |-> IF m.kind = "append" THEN "appended" ELSE "alive",
                term |-> m.term, length |-> length, round |-> m.round]
  IN IF first > Length(d) THEN Reject(0, Length(d))
     ELSE IF HasPrefix(d, first) /\ own # m.after THEN Reject(own.term, StartOf(d, own.term))
     ELSE ApplyUpTo(Send(StoreEntries(s, from, first, m.entries), from, reply), Min(m.commit, length))

(* A follower installs a snapshot that is ahead of its own state (5.1). *)
HearInstall(s, from, m) ==
  LET length == m.snapshot.end.length
      fact == [end |-> length, by |-> s.me, store |-> m.snapshot.store]
      installed == [WriteSnapshot(s, m.snapshot) EXCEPT !.memory.commit = length, !.memory.store = m.snapshot.store,
                                                        !.left.ledger.tookOver = @ \cup {fact}]
  IN Send(IF length > s.memory.commit THEN installed ELSE s, from,
          [kind |-> "appended", term |-> m.term, length |-> length, round |-> m.round])
