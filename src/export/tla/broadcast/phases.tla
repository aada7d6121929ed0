RECURSIVE DeliverUpTo(_, _)
DeliverUpTo(s, zxid) ==
  LET m == s.memory
      isNext == m.delivered < Count(m.disk) /\ At(m.disk, m.delivered).zxid <= zxid
  IN IF isNext THEN DeliverUpTo(DeliverNext(s), zxid) ELSE s

-----------------------------------------------------------------------------
(* WHAT A SERVER DOES

   Each definition needs those above it. To follow an epoch, begin with `Lead` and `Follow`, and read upwards: the
   phases stand in the opposite order. The role of a server is one of these:

     looking    for a leader. `early`: what those have accepted that follow it already
     following  `leader`, up to a `stage`: discovery, synchronization, synchronized, up to date
     leading    up to a `stage`: discovery, synchronization, broadcast. `infos`: what each has accepted; `epochAcks`:
                who takes part in its epoch; `historyAcks`: who has its history; `learners`: how far those have come that
                follow or observe it; `outstanding`: what it has broadcast and is not committed, and who has that     *)

Is(s, role) == s.memory.role.is = role

Looking == [is |-> "looking", early |-> [n \in Server |-> None]]

(* How far a learner has come: away, connected, informed (of the epoch), in epoch (its history ends with `last`),
   syncing (it was sent the history), synced (it has it), serving. *)
Learner(stage) == [is |-> stage, last |-> 0]

LearnersOf(role) == {n \in Server : role.learners[n].is # "away"}

(* Those that get all proposals and commits. *)
InSync(role) == {n \in Server : role.learners[n].is \in {"syncing", "synced", "serving"}}

(* It gives up what it is, hangs up, and looks for a leader again. Safe: what it has promised stands on its disk. *)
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
          \* MISTAKE old-epoch-proposal: it leaves its leader, and keeps the connection.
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

(* When: a quorum has the first transaction that is not committed. Changes: it is committed, and delivered. Safe:
   whoever leads a later epoch was chosen by a quorum of which one has it, and is as recent as that one. *)
RECURSIVE CommitInOrder(_)
CommitInOrder(s) ==
  LET role == s.memory.role
      first == Head(role.outstanding)
      commit == [kind |-> "commit", zxid |-> first.txn.zxid]
\*: if observers
      inform == [kind |-> "inform", txn |-> first.txn]  \* Who observes was sent no proposal.
      Tell(some, n) == Send(some, n, IF n \in Voter THEN commit ELSE inform)
\*: else
      Tell(some, n) == Send(some, n, commit)
\*: end
      told == ForEach([s EXCEPT !.memory.role.outstanding = Tail(@)], InSync(role), Tell)
\*: if commit-without-quorum
      \* MISTAKE commit-without-quorum: it waits for nobody.
      isEnough == TRUE
\*: else
      isEnough == Cardinality(first.acks) >= Quorum
\*: end
  IN IF role.outstanding = <<>> THEN s
     ELSE IF isEnough THEN CommitInOrder(DeliverUpTo(told, first.txn.zxid)) ELSE s

(* The primary broadcasts a transaction to every follower that was sent its history, and writes it down itself. *)
Propose(s, command) ==
  LET role == s.memory.role
      txn == [zxid |-> Zxid(role.epoch, role.counter + 1), command |-> command]
\*: if disk
      outstanding == [txn |-> txn, acks |-> {}]  \* (It counts itself when its disk has it.)
\*: else
      outstanding == [txn |-> txn, acks |-> {s.me}]
\*: end
      broadcast ==
        [s EXCEPT !.memory.role = [@ EXCEPT !.counter = @ + 1, !.outstanding = Append(@, outstanding)],
                  !.left.ledger.broadcast = @ \cup {[txn |-> txn, by |-> s.me, delivered |-> s.memory.delivered]}]
\*: if forget-late-joiner
      \* MISTAKE forget-late-joiner: it leaves out who was sent the history and has not acknowledged it yet.
      followers == {n \in Voter \cap InSync(role) : role.learners[n].is # "syncing"}
\*: else
      followers == Voter \cap InSync(role)
\*: end
      proposed == ForEach(broadcast, followers, LAMBDA some, n : Send(some, n, [kind |-> "proposal", txn |-> txn]))
  IN CommitInOrder(Log(proposed, txn))

(* When: its leader proposes a transaction. Changes: it writes that down, and then says so. Safe: what it says is
   true. *)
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
       [] OTHER -> Log(Ack(s), txn)  \* MISTAKE ack-unwritten: it says so before its disk has it.
\*: else if disk
       [] OTHER -> Log(s, txn)  \* (It says so when its disk has it: see `DiskIsDone`.)
\*: else
       [] OTHER -> Ack(Log(s, txn))
\*: end

(* When: its leader says that a transaction is committed. Changes: it delivers that, with all before it; if it does
   not serve yet, it takes note. Safe: see `CommitInOrder`. *)
HearCommit(s, zxid) ==
  LET noted == [s EXCEPT !.memory.role.committed = Max(@, zxid)]
  IN IF s.memory.role.stage = "up to date" THEN DeliverUpTo(noted, zxid) ELSE noted

-----------------------------------------------------------------------------
(* PHASE 2, SYNCHRONIZATION: a quorum is brought to the leader's history before anything new is broadcast. *)

(* What brings a learner whose history ends with `last` to the first `end` transactions of the leader's, as ZooKeeper
   does it. *)
WhatItLacks(s, last, end) ==
  LET m == s.memory
      d == m.disk
      upTo == LastOf(d, end)
      hasLog == end > d.before.count
      \* A primary has begun its epoch, also before it has broadcast anything.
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

(* A learner that takes part in the epoch is sent what it lacks; and behind that, if it votes, what is outstanding. *)
Synchronize(s, n) ==
  LET m == s.memory
      role == m.role
      end == IF role.stage = "broadcast" THEN m.delivered ELSE Count(m.disk)
      newLeader == [kind |-> "newleader", epoch |-> role.epoch]
      brought == SendAll(s, n, Append(WhatItLacks(s, role.learners[n].last, end), newLeader))
      syncing == [brought EXCEPT !.memory.role.learners[n] = Learner("syncing")]
      \* (It may have had some of that before, and just have been told to cut it off.)
      outstanding == [i \in DOMAIN role.outstanding |-> [role.outstanding[i] EXCEPT !.acks = @ \ {n}]]
      proposals == [i \in DOMAIN outstanding |-> [kind |-> "proposal", txn |-> outstanding[i].txn]]
  IN IF role.learners[n].is # "in epoch" THEN s
     ELSE IF n \notin Voter THEN syncing
     ELSE SendAll([syncing EXCEPT !.memory.role.outstanding = outstanding], n, proposals)

TellUpToDate(s, n, committed) ==
  Send([s EXCEPT !.memory.role.learners[n] = Learner("serving")], n, [kind |-> "uptodate", zxid |-> committed])

(* Of what clients were told, the first that is gone, if anything is: `Lacks` says who does not have a place of the
   history. *)
FirstLost(told, from, Lacks(_, _), some, enough, leader) ==
  LET IsGone(place) == place >= from /\ Cardinality({n \in some : Lacks(n, place)}) >= enough
      gone == {place \in {fact.place : fact \in told} : IsGone(place)}
  IN {[place |-> place, leader |-> leader] : place \in {place \in gone : \A other \in gone : place <= other}}

(* When: a quorum has its history. Changes: it is the primary of its epoch; its whole history is committed, and who
   has it may serve. Safe: a later leader is as recent as one of that quorum. *)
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

(* When: a learner has the history. Changes: if it votes, it is counted; if the leader is established, it may serve.
   Safe: what is committed it has, or is sent on the same connection. *)
HearHistoryAck(s, from) ==
  LET m == s.memory
      synced == [s EXCEPT !.memory.role.learners[from] = Learner("synced")]
      counted == IF from \in Voter THEN [synced EXCEPT !.memory.role.historyAcks = @ \cup {from}] ELSE synced
  IN IF m.role.learners[from].is # "syncing" THEN s
     ELSE IF m.role.stage = "broadcast" THEN TellUpToDate(counted, from, LastOf(m.disk, m.delivered))
     ELSE EstablishWithQuorum(counted)

(* When: a server has a transaction on its disk. Changes: if that is not committed yet, it is counted. Safe: see
   `CommitInOrder`. *)
HearAck(s, from, zxid) ==
  LET role == s.memory.role
      Counted(some) == IF some.txn.zxid = zxid THEN [some EXCEPT !.acks = @ \cup {from}] ELSE some
      counted == [s EXCEPT !.memory.role.outstanding = [i \in DOMAIN @ |-> Counted(@[i])]]
  IN IF ~ Is(s, "leading") THEN s
     ELSE IF zxid = Zxid(role.epoch, 0) THEN HearHistoryAck(s, from)
     ELSE IF from \in Voter \cap InSync(role) THEN CommitInOrder(counted) ELSE s

BeginSync(s) ==
\*: if epoch-first
  \* MISTAKE epoch-first: it writes down that its history is of this epoch before it has that history.
  LET epoch == s.memory.role.epoch
      begun == [s EXCEPT !.memory.role.stage = "synchronization"]
  IN IF epoch = 0 THEN begun ELSE Write(begun, LAMBDA d : [d EXCEPT !.current = epoch])
\*: else
  [s EXCEPT !.memory.role.stage = "synchronization"]
\*: end

(* When: the leader lacks what it has behind this transaction. Changes: it cuts that off. Safe: no quorum ever had
   it, or the leader would have it. *)
Truncate(s, zxid) ==
  LET Keep(d) == Max(CountUpTo(d, zxid), d.snapshot.count) - d.before.count
      cut == Write(s, LAMBDA d : [d EXCEPT !.log = SubSeq(@, 1, Keep(d))])
      snapshot == cut.memory.disk.snapshot
\*: if skip-trunc
  \* MISTAKE skip-trunc: it keeps what it is told to cut off.
  IN IF Count(s.memory.disk) > CountUpTo(s.memory.disk, zxid) THEN s
     ELSE IF cut.memory.delivered <= Count(cut.memory.disk) THEN cut
\*: else
  IN IF cut.memory.delivered <= Count(cut.memory.disk) THEN cut
\*: end
     ELSE [cut EXCEPT !.memory.delivered = snapshot.count, !.memory.store = snapshot.store]

(* When: it is sent the whole history. Changes: that takes the place of its own. Safe: as for `Truncate`. *)
Install(s, history) ==
  LET m == s.memory
      snapshot == history.snapshot
      before == [count |-> snapshot.count, last |-> snapshot.last]
      Installed(d) == [d EXCEPT !.snapshot = snapshot, !.before = before, !.log = history.log]
      fact == [count |-> snapshot.count, by |-> s.me, store |-> snapshot.store]
      takes == [s EXCEPT !.left.ledger.tookOver = @ \cup {fact}]
\*: if snapshot-in-memory disk
      \* MISTAKE snapshot-in-memory: it does not write it down.
      has == [Flush(takes) EXCEPT !.memory.disk = Installed(@)]
\*: else if snapshot-in-memory
      \* MISTAKE snapshot-in-memory: it does not write it down.
      has == [takes EXCEPT !.memory.disk = Installed(@)]
\*: else
      logged == {[txn |-> history.log[i], by |-> s.me] : i \in DOMAIN history.log}
      has == [Write(takes, Installed) EXCEPT !.left.ledger.logged = @ \cup logged]
\*: end
      \* What it has delivered, and finds there again, stays delivered.
      isFurther == m.delivered > snapshot.count /\ LastOf(has.memory.disk, m.delivered) = LastOf(m.disk, m.delivered)
  IN IF isFurther THEN has ELSE [has EXCEPT !.memory.delivered = snapshot.count, !.memory.store = snapshot.store]

(* A transaction that it need not acknowledge. *)
TakeOver(s, txn) == IF txn.zxid <= Last(s.memory.disk) THEN s ELSE Log(s, txn)

(* When: it has been sent the history. Changes: its own is of this epoch now, and it says so. Safe: only who has the
   history has the epoch, and both stand on its disk. *)
HearNewLeader(s, from, epoch) ==
  LET synchronized == [s EXCEPT !.memory.role.stage = "synchronized"]
      written == Write(synchronized, LAMBDA d : [d EXCEPT !.current = epoch])
  IN Send(written, from, [kind |-> "ack", zxid |-> Zxid(epoch, 0)])

(* When: its leader is established. Changes: it serves, and delivers what is committed. Safe: see `Establish`. *)
HearUpToDate(s, zxid) ==
  DeliverUpTo([s EXCEPT !.memory.role.stage = "up to date"], Max(zxid, s.memory.role.committed))

-----------------------------------------------------------------------------
(* PHASE 1, DISCOVERY: an epoch above every one in which a quorum has taken part, and a quorum that takes part in it. *)

(* When: a quorum takes part in its epoch. Changes: its history is that of the epoch, and the others are brought to
   it. Safe: none of the quorum is more recent, and none takes part in a lower epoch any more. *)
TakeEpoch(s) ==
  LET role == s.memory.role
      taken == [s EXCEPT !.memory.role = [@ EXCEPT !.stage = "synchronization", !.historyAcks = {s.me}]]
      written == Write(taken, LAMBDA d : [d EXCEPT !.current = role.epoch])
      synchronizing == ForEach(written, LearnersOf(role), Synchronize)
  IN IF Cardinality(role.epochAcks) < Quorum THEN s
\*: if active-unsynchronized
     \* MISTAKE active-unsynchronized: it is the primary before anybody else has its history.
     ELSE IF Quorum > 1 THEN Establish(synchronizing)
\*: end
     ELSE EstablishWithQuorum(synchronizing)

TellEpoch(s, n) ==
  LET informed == [s EXCEPT !.memory.role.learners[n] = Learner("informed")]
  IN Send(informed, n, [kind |-> "leaderinfo", epoch |-> s.memory.role.epoch])

(* When: a quorum has told what it has accepted. Changes: there is an epoch above all of that. Safe: no quorum has
   taken part in it or in a higher one, since one of that quorum would be among these. *)
ChooseEpoch(s) ==
  LET role == s.memory.role
      epoch == 1 + (CHOOSE top \in {role.infos[n] : n \in Server} : \A n \in Server : role.infos[n] <= top)
      chosen == [s EXCEPT !.memory.role = [@ EXCEPT !.epoch = epoch, !.epochAcks = {s.me}]]
      written == Write(chosen, LAMBDA d : [d EXCEPT !.accepted = epoch])
      hasQuorum == Cardinality({n \in Voter : role.infos[n] # None}) >= Quorum
  IN IF hasQuorum THEN TakeEpoch(ForEach(written, LearnersOf(role), TellEpoch)) ELSE s

(* When: somebody follows it. Changes: that is noted, or if there is an epoch, told it. Safe: a learner that has
   accepted a higher epoch refuses this one. *)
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

(* When: its leader tells its epoch. Changes: it takes part in that, and in none below. Safe: that is written before
   it says so. If it has accepted the same epoch before, that may have been another server's, so it must not be
   counted. *)
HearLeaderInfo(s, from, epoch) ==
  LET d == s.memory.disk
      told == [s EXCEPT !.memory.role.epoch = epoch]
      Accept(some) == Write(some, LAMBDA old : [old EXCEPT !.accepted = epoch])
      Answer(some, current) == Send(some, from, [kind |-> "ackepoch", current |-> current, last |-> Last(d)])
  IN IF epoch < d.accepted THEN Look(s)
     ELSE IF epoch = d.accepted THEN Answer(told, None)
\*: if ack-epoch-unwritten
     ELSE Accept(Answer(told, d.current))  \* MISTAKE ack-epoch-unwritten: it says so before it writes it down.
\*: else
     ELSE Answer(Accept(told), d.current)
\*: end

(* When: a learner takes part in its epoch. Changes: if it votes, it is counted. Safe: if it is more recent, the
   leader gives up. *)
HearEpochAck(s, from, current, last) ==
  LET role == s.memory.role
      inEpoch == [s EXCEPT !.memory.role.learners[from] = [is |-> "in epoch", last |-> last]]
  IN IF ~ Is(s, "leading") THEN s
     ELSE IF role.learners[from].is # "informed" THEN s
     ELSE IF role.stage # "discovery" THEN Synchronize(inEpoch, from)
     ELSE IF from \notin Voter \/ current = None THEN TakeEpoch(inEpoch)
     ELSE IF IsMoreRecent(<<current, last>>, Recency(s.memory.disk)) THEN Look(s)
     ELSE TakeEpoch([inEpoch EXCEPT !.memory.role.epochAcks = @ \cup {from}])

(* The oracle names a leader to a server that looks for one: this server itself ... *)
Lead(s) ==
  LET early == s.memory.role.early
      role ==
        [is |-> "leading", stage |-> "discovery", epoch |-> 0,
         infos |-> [n \in Server |-> IF n = s.me THEN s.memory.disk.accepted ELSE None],
         epochAcks |-> {}, historyAcks |-> {}, learners |-> [n \in Server |-> Learner("away")],
         counter |-> 0, outstanding |-> <<>>]
      leads == [s EXCEPT !.memory.vote = Recency(s.memory.disk), !.memory.role = role]
  IN ChooseEpoch(ForEach(leads, {n \in Server : early[n] # None}, LAMBDA some, n : LetIn(some, n, early[n])))

(* ... or another one, which it follows from then on. *)
Follow(s, leader) ==
  LET others == {n \in Server : s.memory.role.early[n] # None /\ n # leader}
      role == [is |-> "following", leader |-> leader, stage |-> "discovery", epoch |-> 0, committed |-> 0]
      follows == [ForEach(s, others, HangUp) EXCEPT !.memory.vote = Recency(s.memory.disk), !.memory.role = role]
  IN Send(follows, leader, [kind |-> "followerinfo", accepted |-> s.memory.disk.accepted])

-----------------------------------------------------------------------------
(* WHAT ARRIVES ON CONNECTIONS *)

(* From its leader, as far as the server has come. *)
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

(* From anybody. On who says what only leaders say, and is not its leader, it hangs up. *)
Hear(s, from, m) ==
  CASE m.kind = "followerinfo" -> HearFollowerInfo(s, from, m.accepted)
    [] m.kind = "ackepoch" -> HearEpochAck(s, from, m.current, m.last)
    [] m.kind = "ack" -> HearAck(s, from, m.zxid)
    [] OTHER ->
         IF Is(s, "following") /\ s.memory.role.leader = from THEN HearLeader(s, from, m)
\*: if old-epoch-proposal
         \* MISTAKE old-epoch-proposal: it takes proposals of one that it has left, whatever their epoch.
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
