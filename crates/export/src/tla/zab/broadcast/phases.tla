RECURSIVE DeliverUpTo(_, _)
DeliverUpTo(s, zxid) ==
  LET m == s.memory
      isNext == m.delivered < Count(m.disk) /\ At(m.disk, m.delivered).zxid <= zxid
  IN IF isNext THEN DeliverUpTo(DeliverNext(s), zxid) ELSE s

-----------------------------------------------------------------------------
(* SERVERS

   Definitions must precede their use, so the phases appear in reverse. Start at `Lead` and `Follow` and read
   upwards. A server has one of three roles:

   Looking for a leader. `early` holds the accepted epochs of servers that already follow this one.

   Following `leader`. Its `stage` is discovery, synchronization, synchronized or up to date.

   Leading. Its `stage` is discovery, synchronization or broadcast. `infos` holds each server's accepted epoch,
   `epochAcks` the servers that joined the epoch, `historyAcks` those that have the history, `learners` the progress
   of followers and observers, and `outstanding` the uncommitted proposals with their acknowledgements. *)

Is(s, role) == s.memory.role.is = role

Looking == [is |-> "looking", early |-> [n \in Server |-> None]]

(* A learner's stage: away, connected, informed (of the epoch), in epoch (its history ends with `last`),
   syncing (it was sent the history), synced (it has it), serving. *)
Learner(stage) == [is |-> stage, last |-> 0]

LearnersOf(role) == {n \in Server : role.learners[n].is # "away"}

(* The learners that receive the broadcast. *)
InSync(role) == {n \in Server : role.learners[n].is \in {"syncing", "synced", "serving"}}

(* The server drops its role, closes its connections and looks for a leader again.
   Safety: its promises are on disk. *)
Look(s) ==
\*: if disk
  LET again == [Flush(s) EXCEPT !.memory.round = @ + 1, !.left.looks = @ + 1]
\*: else
  LET again == [s EXCEPT !.memory.round = @ + 1, !.left.looks = @ + 1]
\*: end
      role == s.memory.role
      alone ==
        CASE Is(s, "looking") -> again
\*: if old-epoch-proposal
          \* MISTAKE old-epoch-proposal: the follower leaves its leader but keeps the connection.
          [] Is(s, "following") -> again
\*: else
          [] Is(s, "following") -> HangUp(again, role.leader)
\*: end
          [] Is(s, "leading") -> ForEach(again, LearnersOf(role), HangUp)
\*: if sessions
  IN [CloseAll(alone) EXCEPT !.memory.vote = Recency(s.memory.disk), !.memory.role = Looking]
\*: else
  IN [alone EXCEPT !.memory.vote = Recency(s.memory.disk), !.memory.role = Looking]
\*: end

-----------------------------------------------------------------------------
(* PHASE 3, BROADCAST: a two-phase commit without aborts, in order. *)

(* When: a quorum has acknowledged the oldest outstanding transaction.
   Effect: the leader commits and delivers it.
   Safety: any later leader is at least as recent as one member of that quorum. *)
RECURSIVE CommitInOrder(_)
CommitInOrder(s) ==
  LET role == s.memory.role
      first == Head(role.outstanding)
      commit == [kind |-> "commit", zxid |-> first.txn.zxid]
\*: if observers
      inform == [kind |-> "inform", txn |-> first.txn]  \* Observers received no proposal.
      Tell(some, n) == Send(some, n, IF n \in Voter THEN commit ELSE inform)
\*: else
      Tell(some, n) == Send(some, n, commit)
\*: end
      told == ForEach([s EXCEPT !.memory.role.outstanding = Tail(@)], InSync(role), Tell)
\*: if commit-without-quorum
      \* MISTAKE commit-without-quorum: the leader waits for no acknowledgement.
      isEnough == TRUE
\*: else
      isEnough == Cardinality(first.acks) >= Quorum
\*: end
  IN IF role.outstanding = <<>> THEN s
     ELSE IF isEnough THEN CommitInOrder(DeliverUpTo(told, first.txn.zxid)) ELSE s

(* The primary proposes a transaction to every follower that was sent its history, then logs it. *)
Propose(s, command) ==
  LET role == s.memory.role
      txn == [zxid |-> Zxid(role.epoch, role.counter + 1), command |-> command]
\*: if disk
      outstanding == [txn |-> txn, acks |-> {}]  \* The leader counts itself after the write.
\*: else
      outstanding == [txn |-> txn, acks |-> {s.me}]
\*: end
      broadcast ==
        [s EXCEPT !.memory.role = [@ EXCEPT !.counter = @ + 1, !.outstanding = Append(@, outstanding)],
                  !.left.ledger.broadcast = @ \cup {[txn |-> txn, by |-> s.me, delivered |-> s.memory.delivered]}]
\*: if forget-late-joiner
      \* MISTAKE forget-late-joiner: the leader skips followers that have not acknowledged the history yet.
      followers == {n \in Voter \cap InSync(role) : role.learners[n].is # "syncing"}
\*: else
      followers == Voter \cap InSync(role)
\*: end
      proposed == ForEach(broadcast, followers, LAMBDA some, n : Send(some, n, [kind |-> "proposal", txn |-> txn]))
  IN CommitInOrder(Log(proposed, txn))

(* When: the leader proposes a transaction.
   Effect: the follower logs it, then acknowledges it.
   Safety: an acknowledged transaction is durable. *)
HearProposal(s, from, epoch, txn) ==
  LET d == s.memory.disk
      Ack(some) == Send(some, from, [kind |-> "ack", zxid |-> txn.zxid])
\*: if disk
      waits == \E i \in DOMAIN s.memory.waiting : s.memory.waiting[i].zxid = txn.zxid
      isWritten == Has(d, txn.zxid) /\ ~ waits
\*: else
      isWritten == Has(d, txn.zxid)
\*: end
  IN CASE epoch \notin {0, Epoch(txn.zxid)} -> s
       [] epoch \in {0, Epoch(txn.zxid)} /\ txn.zxid <= Last(d) -> IF isWritten THEN Ack(s) ELSE s
\*: if ack-unwritten
       [] OTHER -> Log(Ack(s), txn)  \* MISTAKE ack-unwritten: acknowledges before writing.
\*: else if disk
       [] OTHER -> Log(s, txn)  \* `DiskIsDone` sends the acknowledgement.
\*: else
       [] OTHER -> Ack(Log(s, txn))
\*: end

(* When: the leader commits a transaction.
   Effect: the learner delivers everything up to it, or only records the zxid if it is not serving yet.
   Safety: see `CommitInOrder`. *)
HearCommit(s, zxid) ==
  LET noted == [s EXCEPT !.memory.role.committed = Max(@, zxid)]
  IN IF s.memory.role.stage = "up to date" THEN DeliverUpTo(noted, zxid) ELSE noted

-----------------------------------------------------------------------------
(* PHASE 2, SYNCHRONIZATION: a quorum is brought to the leader's history before anything new is broadcast. *)

(* The messages that bring a learner from `last` to the leader's first `end` transactions, chosen as in ZooKeeper. *)
WhatItLacks(s, last, end) ==
  LET m == s.memory
      d == m.disk
      upTo == LastOf(d, end)
      hasLog == end > d.before.count
      \* A primary is in its new epoch even before its first broadcast.
      comesTo == IF m.role.stage = "broadcast" THEN Max(upTo, Zxid(m.role.epoch, 0)) ELSE upTo
      highest == IF hasLog THEN upTo ELSE comesTo
      isInLog == hasLog /\ At(d, d.before.count).zxid <= last /\ Has(d, last)
      Proposals(txns) == [i \in DOMAIN txns |-> [kind |-> "proposal", txn |-> txns[i]]]
      snapshot == [count |-> m.delivered, last |-> LastOf(d, m.delivered), store |-> m.store]
      history == [snapshot |-> snapshot, log |-> Between(d, m.delivered, end)]
  IN CASE last \in {comesTo, highest} -> <<[kind |-> "diff", upTo |-> upTo]>>
       [] last > highest /\ highest > 0 -> <<[kind |-> "trunc", upTo |-> upTo]>>
       [] 0 < last /\ last < highest /\ isInLog ->
            <<[kind |-> "diff", upTo |-> upTo]>> \o Proposals(Between(d, CountUpTo(d, last), end))
       [] OTHER -> <<[kind |-> "snap", history |-> history, upTo |-> comesTo]>>

(* Sends the missing history to a learner that joined the epoch. A voter also gets the outstanding proposals. *)
Synchronize(s, n) ==
  LET m == s.memory
      role == m.role
      end == IF role.stage = "broadcast" THEN m.delivered ELSE Count(m.disk)
      newLeader == [kind |-> "newleader", epoch |-> role.epoch]
      brought == SendAll(s, n, Append(WhatItLacks(s, role.learners[n].last, end), newLeader))
      syncing == [brought EXCEPT !.memory.role.learners[n] = Learner("syncing")]
      \* Discard the learner's earlier acknowledgements: it may be about to truncate those transactions.
      outstanding == [i \in DOMAIN role.outstanding |-> [role.outstanding[i] EXCEPT !.acks = @ \ {n}]]
      proposals == [i \in DOMAIN outstanding |-> [kind |-> "proposal", txn |-> outstanding[i].txn]]
  IN IF role.learners[n].is # "in epoch" THEN s
     ELSE IF n \notin Voter THEN syncing
     ELSE SendAll([syncing EXCEPT !.memory.role.outstanding = outstanding], n, proposals)

TellUpToDate(s, n, committed) ==
  Send([s EXCEPT !.memory.role.learners[n] = Learner("serving")], n, [kind |-> "uptodate", zxid |-> committed])

(* The first lost transaction among those confirmed to clients, if any. `Lacks` tests whether a server lacks an
   index. *)
FirstLost(told, from, Lacks(_, _), some, enough, leader) ==
  LET IsGone(place) == place >= from /\ Cardinality({n \in some : Lacks(n, place)}) >= enough
      gone == {place \in {fact.place : fact \in told} : IsGone(place)}
  IN {[place |-> place, leader |-> leader] : place \in {place \in gone : \A other \in gone : place <= other}}

(* When: a quorum has the leader's history.
   Effect: the leader becomes primary, its whole history is committed, and synchronized learners may serve.
   Safety: any later leader is at least as recent as one member of that quorum. *)
Establish(s) ==
  LET m == s.memory
      last == Last(m.disk)
      fact == [epoch |-> m.role.epoch, by |-> s.me, history |-> Count(m.disk)]
      isAgain == \E other \in s.left.ledger.established : other.epoch = fact.epoch /\ other.by = s.me
      again == IF isAgain THEN {[epoch |-> fact.epoch, by |-> s.me]} ELSE {}
      Lacks(n, place) == Count(IF n = s.me THEN s.left.disk ELSE disk[n]) <= place
      lost == FirstLost(s.left.ledger.answered, fact.history, Lacks, Voter, Quorum, s.me)
      established ==
        [s EXCEPT !.memory.role.stage = "broadcast",
                  !.left.ledger.established = @ \cup {fact},
                  !.left.ledger.again = @ \cup again,
                  !.left.ledger.lost = @ \cup lost]
      synced == {n \in Server : m.role.learners[n].is = "synced"}
\*: if sessions
  IN ForEach(TrackAll(DeliverUpTo(established, last)), synced, LAMBDA some, n : TellUpToDate(some, n, last))
\*: else
  IN ForEach(DeliverUpTo(established, last), synced, LAMBDA some, n : TellUpToDate(some, n, last))
\*: end

EstablishWithQuorum(s) ==
  LET role == s.memory.role
  IN IF role.stage = "synchronization" /\ Cardinality(role.historyAcks) >= Quorum THEN Establish(s) ELSE s

(* When: a learner acknowledges the history.
   Effect: a voter is counted. If the leader is established, the learner may serve.
   Safety: the learner has every committed transaction, or receives it on the same connection. *)
HearHistoryAck(s, from) ==
  LET m == s.memory
      synced == [s EXCEPT !.memory.role.learners[from] = Learner("synced")]
      counted == IF from \in Voter THEN [synced EXCEPT !.memory.role.historyAcks = @ \cup {from}] ELSE synced
  IN IF m.role.learners[from].is # "syncing" THEN s
     ELSE IF m.role.stage = "broadcast" THEN TellUpToDate(counted, from, LastOf(m.disk, m.delivered))
     ELSE EstablishWithQuorum(counted)

(* When: a server acknowledges a transaction.
   Effect: the leader counts the acknowledgement if the transaction is outstanding.
   Safety: see `CommitInOrder`. *)
HearAck(s, from, zxid) ==
  LET role == s.memory.role
      Counted(some) == IF some.txn.zxid = zxid THEN [some EXCEPT !.acks = @ \cup {from}] ELSE some
      counted == [s EXCEPT !.memory.role.outstanding = [i \in DOMAIN @ |-> Counted(@[i])]]
  IN IF ~ Is(s, "leading") THEN s
     ELSE IF zxid = Zxid(role.epoch, 0) THEN HearHistoryAck(s, from)
     ELSE IF from \in Voter \cap InSync(role) THEN CommitInOrder(counted) ELSE s

BeginSync(s) ==
\*: if epoch-first
  \* MISTAKE epoch-first: the learner writes its current epoch before it has that epoch's history.
  LET epoch == s.memory.role.epoch
      begun == [s EXCEPT !.memory.role.stage = "synchronization"]
  IN IF epoch = 0 THEN begun ELSE Write(begun, LAMBDA d : [d EXCEPT !.current = epoch])
\*: else
  [s EXCEPT !.memory.role.stage = "synchronization"]
\*: end

(* When: the learner's log extends past `zxid`, where the leader's history ends.
   Effect: the learner truncates its log.
   Safety: the removed transactions are uncommitted, or the leader's history would include them. *)
Truncate(s, zxid) ==
  LET Keep(d) == Max(CountUpTo(d, zxid), d.snapshot.count) - d.before.count
      cut == Write(s, LAMBDA d : [d EXCEPT !.log = SubSeq(@, 1, Keep(d))])
      snapshot == cut.memory.disk.snapshot
\*: if skip-trunc
  \* MISTAKE skip-trunc: the learner does not truncate its log.
  IN IF Count(s.memory.disk) > CountUpTo(s.memory.disk, zxid) THEN s
     ELSE IF cut.memory.delivered <= Count(cut.memory.disk) THEN cut
\*: else
  IN IF cut.memory.delivered <= Count(cut.memory.disk) THEN cut
\*: end
     ELSE [cut EXCEPT !.memory.delivered = snapshot.count, !.memory.store = snapshot.store]

(* When: the leader sends its whole history.
   Effect: the learner replaces its own.
   Safety: see `Truncate`. *)
Install(s, history) ==
  LET m == s.memory
      snapshot == history.snapshot
      before == [count |-> snapshot.count, last |-> snapshot.last]
      Installed(d) == [d EXCEPT !.snapshot = snapshot, !.before = before, !.log = history.log]
      fact == [count |-> snapshot.count, by |-> s.me, store |-> snapshot.store]
      takes == [s EXCEPT !.left.ledger.tookOver = @ \cup {fact}]
\*: if snapshot-in-memory disk
      \* MISTAKE snapshot-in-memory: the snapshot is not written to disk.
      has == [Flush(takes) EXCEPT !.memory.disk = Installed(@)]
\*: else if snapshot-in-memory
      \* MISTAKE snapshot-in-memory: the snapshot is not written to disk.
      has == [takes EXCEPT !.memory.disk = Installed(@)]
\*: else
      logged == {[txn |-> history.log[i], by |-> s.me] : i \in DOMAIN history.log}
      has == [Write(takes, Installed) EXCEPT !.left.ledger.logged = @ \cup logged]
\*: end
      \* Delivered transactions that are also in the new history stay delivered.
      isFurther == m.delivered > snapshot.count /\ LastOf(has.memory.disk, m.delivered) = LastOf(m.disk, m.delivered)
  IN IF isFurther THEN has ELSE [has EXCEPT !.memory.delivered = snapshot.count, !.memory.store = snapshot.store]

(* Logs a transaction that needs no acknowledgement. *)
TakeOver(s, txn) == IF txn.zxid <= Last(s.memory.disk) THEN s ELSE Log(s, txn)

(* When: the learner has received the history.
   Effect: it writes its current epoch, then acknowledges.
   Safety: the history is durable before the epoch is. *)
HearNewLeader(s, from, epoch) ==
  LET synchronized == [s EXCEPT !.memory.role.stage = "synchronized"]
      written == Write(synchronized, LAMBDA d : [d EXCEPT !.current = epoch])
  IN Send(written, from, [kind |-> "ack", zxid |-> Zxid(epoch, 0)])

(* When: the leader is established.
   Effect: the learner delivers the committed transactions and starts serving.
   Safety: see `Establish`. *)
HearUpToDate(s, zxid) ==
  DeliverUpTo([s EXCEPT !.memory.role.stage = "up to date"], Max(zxid, s.memory.role.committed))

-----------------------------------------------------------------------------
(* PHASE 1, DISCOVERY: the leader picks an epoch above any that a quorum has joined, and a quorum joins it. *)

(* When: a quorum has joined the epoch.
   Effect: the leader's history becomes the epoch's initial history, and synchronization starts.
   Safety: no member of the quorum is more recent, and all now reject lower epochs. *)
TakeEpoch(s) ==
  LET role == s.memory.role
      taken == [s EXCEPT !.memory.role = [@ EXCEPT !.stage = "synchronization", !.historyAcks = {s.me}]]
      written == Write(taken, LAMBDA d : [d EXCEPT !.current = role.epoch])
      synchronizing == ForEach(written, LearnersOf(role), Synchronize)
  IN IF Cardinality(role.epochAcks) < Quorum THEN s
\*: if active-unsynchronized
     \* MISTAKE active-unsynchronized: the leader becomes primary before any follower has its history.
     ELSE IF Quorum > 1 THEN Establish(synchronizing)
\*: end
     ELSE EstablishWithQuorum(synchronizing)

TellEpoch(s, n) ==
  LET informed == [s EXCEPT !.memory.role.learners[n] = Learner("informed")]
  IN Send(informed, n, [kind |-> "leaderinfo", epoch |-> s.memory.role.epoch])

(* When: a quorum has reported its accepted epochs.
   Effect: the leader picks a higher epoch.
   Safety: quorums intersect, so the new epoch exceeds any that a quorum had joined before these reports. *)
ChooseEpoch(s) ==
  LET role == s.memory.role
      epoch == 1 + (CHOOSE top \in {role.infos[n] : n \in Server} : \A n \in Server : role.infos[n] <= top)
      chosen == [s EXCEPT !.memory.role = [@ EXCEPT !.epoch = epoch, !.epochAcks = {s.me}]]
      written == Write(chosen, LAMBDA d : [d EXCEPT !.accepted = epoch])
      hasQuorum == Cardinality({n \in Voter : role.infos[n] # None}) >= Quorum
  IN IF hasQuorum THEN TakeEpoch(ForEach(written, LearnersOf(role), TellEpoch)) ELSE s

(* When: a learner connects.
   Effect: the leader records its accepted epoch, or sends the new epoch if there is one.
   Safety: a learner that has accepted a higher epoch refuses this one. *)
LetIn(s, from, accepted) ==
  LET role == s.memory.role
      connected == [s EXCEPT !.memory.role.learners[from] = Learner("connected")]
  IN IF role.epoch = 0 THEN [connected EXCEPT !.memory.role.infos[from] = accepted]
     ELSE TellEpoch(s, from)

HearFollowerInfo(s, from, accepted) ==
  CASE Is(s, "looking") -> [s EXCEPT !.memory.role.early[from] = accepted]
    [] Is(s, "following") -> HangUp(s, from)
    [] Is(s, "leading") ->
         IF s.memory.role.epoch = 0 THEN ChooseEpoch(LetIn(s, from, accepted)) ELSE LetIn(s, from, accepted)

(* When: the leader announces its epoch.
   Effect: the learner joins it and rejects lower epochs from now on.
   Safety: the learner writes before it answers. If it had already accepted this epoch, perhaps from another leader,
   its answer does not count. *)
HearLeaderInfo(s, from, epoch) ==
  LET d == s.memory.disk
      told == [s EXCEPT !.memory.role.epoch = epoch]
      Accept(some) == Write(some, LAMBDA old : [old EXCEPT !.accepted = epoch])
      Answer(some, current) == Send(some, from, [kind |-> "ackepoch", current |-> current, last |-> Last(d)])
  IN IF epoch < d.accepted THEN Look(s)
     ELSE IF epoch = d.accepted THEN Answer(told, None)
\*: if ack-epoch-unwritten
     ELSE Accept(Answer(told, d.current))  \* MISTAKE ack-epoch-unwritten: answers before writing.
\*: else
     ELSE Answer(Accept(told), d.current)
\*: end

(* When: a learner joins the epoch.
   Effect: a voter is counted.
   Safety: the leader gives up if that voter is more recent. *)
HearEpochAck(s, from, current, last) ==
  LET role == s.memory.role
      inEpoch == [s EXCEPT !.memory.role.learners[from] = [is |-> "in epoch", last |-> last]]
  IN IF ~ Is(s, "leading") THEN s
     ELSE IF role.learners[from].is # "informed" THEN s
     ELSE IF role.stage # "discovery" THEN Synchronize(inEpoch, from)
     ELSE IF from \notin Voter \/ current = None THEN TakeEpoch(inEpoch)
     ELSE IF IsMoreRecent(<<current, last>>, Recency(s.memory.disk)) THEN Look(s)
     ELSE TakeEpoch([inEpoch EXCEPT !.memory.role.epochAcks = @ \cup {from}])

(* The oracle tells a looking server to lead. *)
Lead(s) ==
  LET early == s.memory.role.early
      role ==
        [is |-> "leading", stage |-> "discovery", epoch |-> 0,
         infos |-> [n \in Server |-> IF n = s.me THEN s.memory.disk.accepted ELSE None],
         epochAcks |-> {}, historyAcks |-> {}, learners |-> [n \in Server |-> Learner("away")],
         counter |-> 0, outstanding |-> <<>>]
      leads == [s EXCEPT !.memory.vote = Recency(s.memory.disk), !.memory.role = role]
  IN ChooseEpoch(ForEach(leads, {n \in Server : early[n] # None}, LAMBDA some, n : LetIn(some, n, early[n])))

(* The oracle tells a looking server to follow another. *)
Follow(s, leader) ==
  LET others == {n \in Server : s.memory.role.early[n] # None /\ n # leader}
      role == [is |-> "following", leader |-> leader, stage |-> "discovery", epoch |-> 0, committed |-> 0]
      follows == [ForEach(s, others, HangUp) EXCEPT !.memory.vote = Recency(s.memory.disk), !.memory.role = role]
  IN Send(follows, leader, [kind |-> "followerinfo", accepted |-> s.memory.disk.accepted])

-----------------------------------------------------------------------------
(* MESSAGE DISPATCH *)

(* Handles a message from the leader, depending on the learner's stage. *)
HearLeader(s, from, m) ==
  LET role == s.memory.role
      isSynced == role.stage \in {"synchronized", "up to date"}
  IN CASE role.stage = "discovery" /\ m.kind = "leaderinfo" -> HearLeaderInfo(s, from, m.epoch)
       [] role.stage = "discovery" /\ m.kind = "diff" -> BeginSync(s)
       [] role.stage = "discovery" /\ m.kind = "trunc" -> Truncate(BeginSync(s), m.upTo)
       [] role.stage = "discovery" /\ m.kind = "snap" -> Install(BeginSync(s), m.history)
       [] role.stage = "synchronization" /\ m.kind = "proposal" -> TakeOver(s, m.txn)
       [] role.stage = "synchronization" /\ m.kind = "newleader" -> HearNewLeader(s, from, m.epoch)
       [] role.stage = "synchronized" /\ m.kind = "uptodate" -> HearUpToDate(s, m.zxid)
       [] isSynced /\ m.kind = "proposal" -> HearProposal(s, from, role.epoch, m.txn)
       [] isSynced /\ m.kind = "commit" -> HearCommit(s, m.zxid)
\*: if observers
       [] isSynced /\ m.kind = "inform" -> HearCommit(TakeOver(s, m.txn), m.txn.zxid)
\*: end
       [] OTHER -> s

(* Handles a message from any server. A leader's message from the wrong server closes that connection. *)
Hear(s, from, m) ==
  CASE m.kind = "followerinfo" -> HearFollowerInfo(s, from, m.accepted)
    [] m.kind = "ackepoch" -> HearEpochAck(s, from, m.current, m.last)
    [] m.kind = "ack" -> HearAck(s, from, m.zxid)
    [] OTHER ->
         IF Is(s, "following") /\ s.memory.role.leader = from THEN HearLeader(s, from, m)
\*: if old-epoch-proposal
         \* MISTAKE old-epoch-proposal: accepts proposals of any epoch from a former leader.
         ELSE IF m.kind = "proposal" THEN HearProposal(s, from, 0, m.txn) ELSE s
\*: else
         ELSE HangUp(s, from)
\*: end

(* The connection with another server is gone. *)
HearClosed(s, peer) ==
  LET role == s.memory.role
      forgotten == [s EXCEPT !.memory.role.learners[peer] = Learner("away")]
  IN CASE Is(s, "looking") -> [s EXCEPT !.memory.role.early[peer] = None]
       [] Is(s, "following") -> IF role.leader = peer THEN Look(s) ELSE s
       [] Is(s, "leading") -> IF role.epoch = 0 THEN [forgotten EXCEPT !.memory.role.infos[peer] = None] ELSE forgotten
