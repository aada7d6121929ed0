-----------------------------------------------------------------------------
(* SERVING CLIENTS *)

(* The server's leader, or None if it is not serving. *)
ServesUnder(s) ==
  LET role == s.memory.role
  IN CASE role.is = "leading" /\ role.stage = "broadcast" -> s.me
       [] role.is = "following" /\ role.stage = "up to date" -> role.leader
       [] OTHER -> None

Leads(s) == ServesUnder(s) = s.me

(* The leader's record of a live session, as a set of at most one element. *)
Living(s, session) == {one \in s.memory.desk.tracked : one.session = session /\ ~ one.isClosing}

(* Records activity in a session. Only the leader runs expiry timers. *)
Hears(s, session) ==
  LET isTracked == Living(s, session) # {}
\*: if expire-anywhere
      \* MISTAKE expire-anywhere: every server runs them.
      running == IF isTracked \/ ~ Leads(s) THEN {session} ELSE {}
\*: else
      running == IF isTracked /\ Leads(s) THEN {session} ELSE {}
\*: end
      heard == IF Leads(s) THEN {} ELSE {session}
  IN [s EXCEPT !.memory.desk.heard = @ \cup heard, !.memory.desk.running = @ \cup running]

Forget(s, c) ==
  [s EXCEPT !.memory.desk.visits[c] = Nobody, !.memory.desk.watches = {one \in @ : one.client # c}]

HangUpOn(s, c) == HangUp(Forget(s, c), c)

RECURSIVE HangUpOnAll(_, _)
HangUpOnAll(s, some) ==
  LET c == CHOOSE c \in some : TRUE
  IN IF some = {} THEN s ELSE HangUpOnAll(HangUpOn(s, c), some \ {c})

(* Disconnects all clients. *)
CloseAll(s) ==
  LET desk == s.memory.desk
      running == desk.running \ {one.session : one \in desk.tracked}
      alone == HangUpOnAll(s, {c \in Client : desk.visits[c] # Nobody})
  IN [alone EXCEPT !.memory.desk = [Desk EXCEPT !.running = running]]

(* A new leader restarts every session's timeout. *)
TrackAll(s) ==
  LET sessions == s.memory.store.sessions
      Tracked(session) == [session |-> session, server |-> None, isClosing |-> FALSE]
      others == {one \in s.memory.desk.tracked : one.session \notin sessions}
  IN [s EXCEPT !.memory.desk.tracked = others \cup {Tracked(session) : session \in sessions},
               !.memory.desk.running = @ \cup sessions]

TellAnswer(s, c, number, answer) ==
  Send(s, c, [kind |-> "reply", number |-> number, answer |-> answer, last |-> s.memory.store.last])

(* Answers a read from the server's own tree, which may be stale. *)
AnswerTo(s, c, wish) ==
  LET nodes == s.memory.store.nodes
      Missing(path) == path \notin DOMAIN nodes
\*: if rights
      known == Known(c, s.memory.desk.visits[c].shown)
      IsRefused(path, perms) == ~ Allows(nodes[path].acl, perms, known)
      Of(path, answer) ==
        IF Missing(path) THEN [is |-> "error", why |-> "NoNode"]
        ELSE IF IsRefused(path, {"r"}) THEN [is |-> "error", why |-> "NoAuth"] ELSE answer
\*: else
      Of(path, answer) == IF Missing(path) THEN [is |-> "error", why |-> "NoNode"] ELSE answer
\*: end
      IsOfKind(one) == wish.only = "" \/ one.table = wish.only
      removed == {one \in s.memory.desk.watches : one.client = c /\ one.path = wish.path /\ IsOfKind(one)}
  IN CASE wish.does = "get" -> Of(wish.path, [is |-> "data", node |-> nodes[wish.path]])
       [] wish.does = "ls" -> Of(wish.path, [is |-> "children", node |-> nodes[wish.path]])
       [] wish.does = "stat" ->
            IF Missing(wish.path) THEN [is |-> "error", why |-> "NoNode"]
            ELSE [is |-> "stat", node |-> nodes[wish.path]]
       [] wish.does = "getAllChildrenNumber" ->
            Of(wish.path, [is |-> "count", count |-> Cardinality({path \in DOMAIN nodes : IsBelow(path, wish.path)})])
       [] wish.does = "getEphemerals" ->
\*: if texts
            LET own == OwnedIn(s.memory.store, s.memory.desk.visits[c].session)
            IN [is |-> "paths", paths |-> {path \in own : BeginsWith(WrittenPath(path), wish.below)}]
\*: else
            [is |-> "paths", paths |-> OwnedIn(s.memory.store, s.memory.desk.visits[c].session)]
\*: end
\*: if rights
       [] wish.does = "getAcl" ->
            IF Missing(wish.path) THEN [is |-> "error", why |-> "NoNode"]
            ELSE IF IsRefused(wish.path, {"r", "a"}) THEN [is |-> "error", why |-> "NoAuth"]
            ELSE [is |-> "acl", node |-> nodes[wish.path]]
\*: end
       [] wish.does = "removewatches" -> IF removed = {} THEN [is |-> "error", why |-> "NoWatcher"] ELSE OK
       [] OTHER -> OK

(* Records the watches or credentials that a request changes. *)
Noting(s, c, wish, answer) ==
  LET Watches(table, mode) == [s EXCEPT !.memory.desk.watches = With(@, c, table, wish.path, mode)]
      IsOfKind(one) == wish.only = "" \/ one.table = wish.only
      IsRemoved(one) == one.client = c /\ one.path = wish.path /\ IsOfKind(one)
  IN CASE wish.does = "get" /\ wish.watches /\ answer.is = "data" -> Watches("data", "once")
       [] wish.does = "stat" /\ wish.watches -> Watches("data", "once")  \* Even if the node is missing.
       [] wish.does = "ls" /\ wish.watches /\ answer.is = "children" -> Watches("child", "once")
       [] wish.does = "addWatch" -> [s EXCEPT !.memory.desk.watches = WithBoth(@, c, wish.path, wish.mode)]
       [] wish.does = "removewatches" -> [s EXCEPT !.memory.desk.watches = {one \in @ : ~ IsRemoved(one)}]
       [] wish.does = "watch again" -> WatchAgain(s, c, wish.watched, wish.last)
\*: if rights
       [] wish.does = "show" -> [s EXCEPT !.memory.desk.visits[c].shown = Append(@, wish.id)]
\*: end
       [] OTHER -> s

IsWrite(wish) == wish.does \in {"open", "close", "create", "set", "setAcl", "delete", "multi"}

(* Whether the request is a `sync` that must go to the leader. *)
AsksLeader(s, wish) ==
\*: if skip-sync
  FALSE  \* MISTAKE skip-sync: the server answers it at once.
\*: else
  wish.does = "sync" /\ ~ Leads(s)
\*: end

(* Answers a client's requests in order. A read waits only for earlier requests of the same client. *)
RECURSIVE GoOn(_, _)
GoOn(s, c) ==
  LET visit == s.memory.desk.visits[c]
      next == Head(visit.queue)
      answer == AnswerTo(s, c, next.wish)
      told == TellAnswer(Noting(s, c, next.wish, answer), c, next.number, answer)
  IN IF visit = Nobody THEN s
     ELSE IF visit.queue = <<>> THEN s
     ELSE IF IsWrite(next.wish) \/ AsksLeader(s, next.wish) THEN s
     ELSE GoOn([told EXCEPT !.memory.desk.visits[c].queue = Tail(@)], c)

IsFirst(s, c, number) ==
  LET visit == s.memory.desk.visits[c]
  IN IF visit = Nobody THEN FALSE ELSE IF visit.queue = <<>> THEN FALSE ELSE Head(visit.queue).number = number

AnswerFirst(s, c, answer) ==
  LET number == Head(s.memory.desk.visits[c].queue).number
  IN GoOn(TellAnswer([s EXCEPT !.memory.desk.visits[c].queue = Tail(@)], c, number, answer), c)

(* The server that the client is connected to answers its write, or confirms its new session. *)
AnswerWriter(s, fact, answer) ==
  LET command == fact.txn.command
      c == command.client
      visit == s.memory.desk.visits[c]
      told == [s EXCEPT !.left.ledger.answered = @ \cup {fact}]
      letIn == [told EXCEPT !.memory.desk.visits[c] = [@ EXCEPT !.isIn = TRUE, !.queue = <<>>]]
  IN IF ~ IsFirst(s, c, command.number) THEN s
     ELSE IF visit.session # command.session THEN s
     ELSE IF answer = [is |-> "error", why |-> "SessionMoved"] THEN HangUpOn(s, c)
     ELSE IF visit.isIn THEN AnswerFirst(told, c, answer)
     ELSE Send(letIn, c, [kind |-> "connected", session |-> visit.session, number |-> command.number])

(* Forgets a closed session and disconnects its client. *)
EndSession(s, session) ==
  LET over == {one \in s.memory.desk.tracked : one.session = session}
      forgotten ==
        IF over = {} THEN s
        ELSE [s EXCEPT !.memory.desk.tracked = @ \ over, !.memory.desk.running = @ \ {session}]
      visits == {c \in Client : s.memory.desk.visits[c] # Nobody /\ s.memory.desk.visits[c].session = session}
  IN HangUpOnAll(forgotten, visits)

(* Answers the syncs that were waiting for a commit. *)
RECURSIVE TellSynced(_, _)
TellSynced(s, syncs) ==
  LET sync == Head(syncs)
      told == Send(s, sync.learner, [kind |-> "sync", client |-> sync.client, number |-> sync.number, isDone |-> TRUE])
  IN IF syncs = <<>> THEN s ELSE TellSynced(told, Tail(syncs))

(* Delivers the next transaction. Watch events are sent before any answer from the new tree. *)
DeliverNext(s) ==
  LET m == s.memory
      txn == At(m.disk, m.delivered)
      command == txn.command
      did == Do(m.store, txn.zxid, command)
      fact == [place |-> m.delivered, txn |-> txn, by |-> s.me]
      prepared == m.desk.prepared
      open == {path \in DOMAIN prepared : prepared[path].zxid > txn.zxid}
      delivered ==
        [s EXCEPT !.memory.delivered = @ + 1, !.memory.store = did.store,
                  !.memory.desk.prepared = [path \in open |-> prepared[path]],
                  !.left.ledger.delivered = @ \cup {[fact |-> fact, does |-> TRUE, store |-> did.store]}]
\*: if late-event
      \* MISTAKE late-event: the answer is sent before the events.
      told == TellOfChanges(AnswerWriter(delivered, fact, did.answer), did.changes, txn.zxid)
\*: else
      told == AnswerWriter(TellOfChanges(delivered, did.changes, txn.zxid), fact, did.answer)
\*: end
      heard == IF Leads(s) THEN {} ELSE {command.session}
      done ==
        CASE command.txn.does = "createSession" -> [told EXCEPT !.memory.desk.heard = @ \cup heard]
          [] command.txn.does = "closeSession" -> EndSession(told, command.session)
          [] OTHER -> told
      IsCommitted(sync) == sync.last <= txn.zxid
      Waits(sync) == ~ IsCommitted(sync)
      synced ==
        IF ~ Leads(s) THEN done
        ELSE TellSynced([done EXCEPT !.memory.desk.syncs = SelectSeq(@, Waits)],
                        SelectSeq(m.desk.syncs, IsCommitted))
\*: if snapshots
  IN SaveIfDue(synced)
\*: else
  IN synced
\*: end

