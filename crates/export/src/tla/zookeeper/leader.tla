-----------------------------------------------------------------------------
(* PREPARING TRANSACTIONS

   The leader validates a request (`wish`) against the tree as it will be after all outstanding transactions. Each
   transaction therefore depends on all earlier ones, which is why ZooKeeper needs primary order. `prepared` maps
   each path with a pending change to its future node and the zxid of that change. *)

Gone == [version |-> None]

Expected(prepared, nodes, path) ==
  IF path \in DOMAIN prepared THEN prepared[path].node
  ELSE IF path \notin DOMAIN nodes THEN Gone
  ELSE [version |-> nodes[path].version, creates |-> nodes[path].creates, owner |-> nodes[path].owner,
\*: if rights
        acl |-> nodes[path].acl, aclVersion |-> nodes[path].aclVersion,
\*: end
        count |-> Cardinality(nodes[path].names)]

(* A transaction, with the pending changes updated. *)
Made(prepared, zxid, txn, changes) ==
  [txn |-> txn, prepared |-> [path \in DOMAIN changes |-> [zxid |-> zxid, node |-> changes[path]]] @@ prepared]

Failure(prepared, why) == [txn |-> [does |-> "error", why |-> why], prepared |-> prepared]

IsFailure(made) == made.txn.does = "error"

\*: if rights
(* An "auth" entry expands to all of the client's authenticated identities. *)
AclFor(acl, shown) ==
  UNION {IF entry.id = "auth" THEN {[entry EXCEPT !.id = id] : id \in shown} ELSE {entry} : entry \in acl}

IsAclValid(acl, shown) ==
  \A entry \in acl : entry.id # "nobody" /\ (entry.id = "auth" => shown # {})

\*: end
(* Prepares one operation. `from` holds the nodes, the next zxid and the requesting session. *)
MakeOne(prepared, from, wish) ==
  LET Now(path) == Expected(prepared, from.nodes, path)
      Makes(txn, changes) == Made(prepared, from.zxid, txn, changes)
      Fails(why) == Failure(prepared, why)
      above == Above(wish.path)
      parent == Now(above)
      \* A sequential node's suffix is the number of children ever created under its parent.
      numbered == Append(above, <<NameOf(wish.path)[1], parent.creates>>)
      path == IF wish.does = "create" /\ wish.isNumbered THEN numbered ELSE wish.path
      node == Now(path)
      IsThere(one) == one.version # None
      isVersion == wish.version \in {-1, node.version}
      owner ==
        CASE wish.kind = "persistent" -> Nobody
          [] wish.kind = "ephemeral" -> from.session
          [] OTHER -> <<wish.kind>>
\*: if rights
      Refuses(one, perm) == ~ Allows(one.acl, {perm}, from.known)
      shown == from.known \ {one.id : one \in Addresses}
      acl == AclFor(wish.acl, shown)
      new == [version |-> 0, creates |-> 0, owner |-> owner, acl |-> acl, aclVersion |-> 0, count |-> 0]
      create ==
        [does |-> "create", path |-> path, data |-> wish.data, owner |-> owner, creates |-> parent.creates + 1,
         acl |-> acl]
\*: else
      new == [version |-> 0, creates |-> 0, owner |-> owner, count |-> 0]
      create == [does |-> "create", path |-> path, data |-> wish.data, owner |-> owner, creates |-> parent.creates + 1]
\*: end
      set == [does |-> "set", path |-> path, data |-> wish.data, version |-> node.version + 1]
  IN CASE wish.does = "create" ->
\*: if rights
            IF ~ IsAclValid(wish.acl, shown) THEN Fails("InvalidACL")
            ELSE IF ~ IsThere(parent) THEN Fails("NoNode")
            ELSE IF Refuses(parent, "c") THEN Fails("NoAuth")
\*: else
            IF ~ IsThere(parent) THEN Fails("NoNode")
\*: end
            ELSE IF IsThere(node) THEN Fails("NodeExists")
            ELSE IF IsSession(parent.owner) THEN Fails("NoChildrenForEphemerals")
            ELSE Makes(create, (above :> [parent EXCEPT !.creates = @ + 1, !.count = @ + 1]) @@ (path :> new))
       [] wish.does = "delete" ->
            IF path \in DOMAIN Empty.nodes THEN Fails("BadArguments")
            ELSE IF ~ IsThere(parent) THEN Fails("NoNode")
\*: if rights
            ELSE IF Refuses(parent, "d") THEN Fails("NoAuth")
\*: end
            ELSE IF ~ IsThere(node) THEN Fails("NoNode")
            ELSE IF ~ isVersion THEN Fails("BadVersion")
            ELSE IF node.count > 0 THEN Fails("NotEmpty")
            ELSE Makes([does |-> "delete", path |-> path], (above :> [parent EXCEPT !.count = @ - 1]) @@ (path :> Gone))
       [] wish.does \in {"set", "check"} ->
            IF ~ IsThere(node) THEN Fails("NoNode")
\*: if rights
            ELSE IF Refuses(node, IF wish.does = "set" THEN "w" ELSE "r") THEN Fails("NoAuth")
\*: end
            ELSE IF ~ isVersion THEN Fails("BadVersion")
            ELSE IF wish.does = "set" THEN Makes(set, path :> [node EXCEPT !.version = @ + 1])
            ELSE [txn |-> [does |-> "check"], prepared |-> prepared]
\*: if rights
       [] wish.does = "setAcl" ->
            IF ~ IsAclValid(wish.acl, shown) THEN Fails("InvalidACL")
            ELSE IF ~ IsThere(node) THEN Fails("NoNode")
            ELSE IF Refuses(node, "a") THEN Fails("NoAuth")
            ELSE IF wish.version \notin {-1, node.aclVersion} THEN Fails("BadVersion")
            ELSE Makes([does |-> "setAcl", path |-> path, acl |-> acl, version |-> node.aclVersion + 1],
                       path :> [node EXCEPT !.acl = acl, !.aclVersion = @ + 1])
\*: end

(* Prepares the operations of a multi. Each sees the effects of the earlier ones. *)
RECURSIVE MakeParts(_, _, _)
MakeParts(made, from, parts) ==
  LET one == MakeOne(made.prepared, from, Head(parts))
  IN IF parts = <<>> THEN made
     ELSE MakeParts([txns |-> Append(made.txns, one.txn), prepared |-> one.prepared], from, Tail(parts))

(* All or nothing: if a part fails, all are errors. *)
MakeAll(prepared, from, parts) ==
  LET made == MakeParts([txns |-> <<>>, prepared |-> prepared], from, parts)
      failed == {i \in DOMAIN parts : made.txns[i].does = "error"}
      first == CHOOSE i \in failed : \A other \in failed : i <= other
      Why(i) == IF i < first THEN "" ELSE IF i = first THEN made.txns[i].why ELSE "RuntimeInconsistency"
      errors == [i \in DOMAIN parts |-> [does |-> "error", why |-> Why(i)]]
\*: if torn-multi
      \* MISTAKE torn-multi: valid operations are applied even if another one fails.
  IN [txn |-> [does |-> "multi", parts |-> made.txns], prepared |-> made.prepared]
\*: else
  IN IF failed = {} THEN [txn |-> [does |-> "multi", parts |-> made.txns], prepared |-> made.prepared]
     ELSE [txn |-> [does |-> "multi", parts |-> errors], prepared |-> prepared]
\*: end

(* Closing a session deletes its ephemeral nodes, including those whose creation is pending. *)
MakeEnd(prepared, from) ==
  LET Now(path) == Expected(prepared, from.nodes, path)
      IsOwned(path) == Now(path) # Gone /\ Now(path).owner = from.session
      paths == {path \in DOMAIN prepared \cup DOMAIN from.nodes : IsOwned(path)}
      parents == {parent \in {Above(path) : path \in paths} : Now(parent) # Gone}
      Left(parent) == [Now(parent) EXCEPT !.count = @ - Cardinality({path \in paths : Above(path) = parent})]
\*: if close-applied
      \* MISTAKE close-applied: the leader overlooks pending creations.
      owned == OwnedIn([nodes |-> from.nodes], from.session)
  IN [txn |-> [does |-> "closeSession", paths |-> owned], prepared |-> prepared]
\*: else
  IN Made(prepared, from.zxid, [does |-> "closeSession", paths |-> paths],
          [path \in paths \cup parents |-> IF path \in paths THEN Gone ELSE Left(path)])
\*: end

(* The leader turns a request into a transaction and broadcasts it. An invalid request becomes an error transaction. *)
Prepare(s, from, wished) ==
  LET m == s.memory
      session == wished.session
      wish == wished.wish
      prepared == m.desk.prepared
      living == Living(s, session)
      tracked == [session |-> session, server |-> from, isClosing |-> wish.does = "close"]
      refusal ==
        CASE wish.does = "open" -> ""
          [] wish.does # "open" /\ living = {} -> "SessionExpired"
          [] OTHER -> IF \E one \in living : one.server \in {None, from} THEN "" ELSE "SessionMoved"
      given ==
        [nodes |-> m.store.nodes, zxid |-> Zxid(m.role.epoch, m.role.counter + 1),
\*: if rights
         known |-> wished.known,
\*: end
         session |-> session]
      made ==
        CASE refusal # "" -> Failure(prepared, refusal)
          [] refusal = "" /\ wish.does = "open" -> [txn |-> [does |-> "createSession"], prepared |-> prepared]
          [] refusal = "" /\ wish.does = "close" -> MakeEnd(prepared, given)
          [] refusal = "" /\ wish.does = "multi" -> MakeAll(prepared, given, wish.parts)
          [] OTHER -> MakeOne(prepared, given, wish)
      noted == [s EXCEPT !.memory.desk.prepared = made.prepared]
      moved == [noted EXCEPT !.memory.desk.tracked = {one \in @ : one.session # session} \cup {tracked}]
      heard == IF wish.does = "open" THEN [moved EXCEPT !.memory.desk.running = @ \cup {session}] ELSE moved
      command == [client |-> wished.client, number |-> wished.number, session |-> session, txn |-> made.txn]
  IN IF m.role.is # "leading" THEN s ELSE Propose(IF refusal = "" THEN heard ELSE s, command)

(* Forwards a request to the leader. *)
PassOn(s, wished) ==
  IF ServesUnder(s) \in {None, s.me} THEN Prepare(s, s.me, wished)
  ELSE Send(s, ServesUnder(s), [kind |-> "request", wished |-> wished])

-----------------------------------------------------------------------------
(* MESSAGES FROM CLIENTS *)

(* Handles the result of revalidating a reconnecting client's session. *)
HearWhetherItLives(s, session, number, lives) ==
  LET c == session[2]
      visit == s.memory.desk.visits[c]
      Connected(some, is) == Send(some, c, [kind |-> "connected", session |-> is, number |-> number])
  IN IF visit = Nobody THEN s
     ELSE IF visit.session # session \/ visit.isIn THEN s
     ELSE IF lives THEN Connected([s EXCEPT !.memory.desk.visits[c].isIn = TRUE], session)
     ELSE HangUpOn(Connected(s, Nobody), c)

(* The leader records that a session has moved to this server. *)
Move(s, session, server) ==
  LET living == Living(s, session)
  IN [s EXCEPT !.memory.desk.tracked = (@ \ living) \cup {[one EXCEPT !.server = server] : one \in living},
               !.memory.desk.running = @ \cup {one.session : one \in living}]

(* When: a client connects.
   Effect: the leader revalidates its session, or creates one with a transaction.
   Safety: a server rejects a client that has seen a later zxid than its own. *)
HearConnect(s, c, m) ==
  LET leader == ServesUnder(s)
      session == IF m.session = Nobody THEN <<s.me, c, m.number>> ELSE m.session
      opening == [number |-> m.number, wish |-> [does |-> "open"]]
      queue == IF m.session = Nobody THEN <<opening>> ELSE <<>>
\*: if rights
      visit == [session |-> session, isIn |-> FALSE, shown |-> <<>>, queue |-> queue]
      wished ==
        [client |-> c, number |-> m.number, session |-> session, wish |-> [does |-> "open"], known |-> Known(c, <<>>)]
\*: else
      visit == [session |-> session, isIn |-> FALSE, queue |-> queue]
      wished == [client |-> c, number |-> m.number, session |-> session, wish |-> [does |-> "open"]]
\*: end
      received == [s EXCEPT !.memory.desk.visits[c] = visit]
      lives == Living(s, session) # {}
\*: if admit-behind
      isBehind == FALSE  \* MISTAKE admit-behind: the server ignores the client's last zxid.
\*: else
      isBehind == m.last > s.memory.store.last
\*: end
  IN IF leader = None \/ isBehind THEN HangUp(s, c)
     ELSE IF m.session = Nobody THEN PassOn(received, wished)
     ELSE IF leader = s.me THEN HearWhetherItLives(Move(received, session, s.me), session, m.number, lives)
     ELSE Send(received, leader, [kind |-> "revalidate", session |-> session, number |-> m.number])

HearWish(s, c, m) ==
  LET visit == s.memory.desk.visits[c]
      queued == [number |-> m.number, wish |-> m.wish]
      queues == [Hears(s, visit.session) EXCEPT !.memory.desk.visits[c].queue = Append(@, queued)]
\*: if rights
      wished ==
        [client |-> c, number |-> m.number, session |-> visit.session, wish |-> m.wish,
         known |-> Known(c, visit.shown)]
\*: else
      wished == [client |-> c, number |-> m.number, session |-> visit.session, wish |-> m.wish]
\*: end
  IN IF visit = Nobody THEN s
     ELSE IF ~ visit.isIn THEN Hears(s, visit.session)
     ELSE IF IsWrite(m.wish) THEN PassOn(queues, wished)
     ELSE IF AsksLeader(s, m.wish)
          THEN Send(queues, ServesUnder(s), [kind |-> "sync", client |-> c, number |-> m.number])
     ELSE IF visit.queue = <<>> THEN GoOn(queues, c) ELSE queues

HearClient(s, c, m) ==
  CASE m.kind = "connect" -> HearConnect(s, c, m)
    [] m.kind = "request" -> HearWish(s, c, m)
    [] m.kind = "ping" ->
         LET visit == s.memory.desk.visits[c]
         IN IF visit = Nobody THEN s ELSE Send(Hears(s, visit.session), c, [kind |-> "ping"])

(* When: a learner forwards a sync.
   Effect: the leader answers once the currently outstanding proposals are committed.
   Safety: the commits precede the answer on the connection. A deposed leader may still answer, so `sync` does not
   guarantee a fresh read. *)
HearSync(s, from, m) ==
  LET done == [kind |-> "sync", client |-> m.client, number |-> m.number, isDone |-> TRUE]
      outstanding == s.memory.role.outstanding
      last == outstanding[Len(outstanding)].txn.zxid
      sync == [last |-> last, learner |-> from, client |-> m.client, number |-> m.number]
  IN IF outstanding = <<>> THEN Send(s, from, done) ELSE [s EXCEPT !.memory.desk.syncs = Append(@, sync)]

(* Handles messages that servers exchange on behalf of clients. *)
HearOfClient(s, from, m) ==
  CASE m.kind = "request" -> IF Leads(s) THEN Prepare(s, from, m.wished) ELSE s
    [] m.kind = "sync" /\ "isDone" \in DOMAIN m ->
         IF IsFirst(s, m.client, m.number) THEN AnswerFirst(s, m.client, OK) ELSE s
    [] m.kind = "sync" /\ "isDone" \notin DOMAIN m -> IF Leads(s) THEN HearSync(s, from, m) ELSE s
    [] m.kind = "revalidate" /\ "lives" \in DOMAIN m -> HearWhetherItLives(s, m.session, m.number, m.lives)
    [] m.kind = "revalidate" /\ "lives" \notin DOMAIN m ->
         LET lives == Living(s, m.session) # {}
             answer == [kind |-> "revalidate", session |-> m.session, number |-> m.number, lives |-> lives]
         IN IF Leads(s) THEN Send(Move(s, m.session, from), from, answer) ELSE s

