-----------------------------------------------------------------------------
(* THE TREE: the replicated znodes and sessions.

   A path is a sequence of names, and the root is <<>>. A name is a string paired with its sequence number, or with
   None. *)

Above(path) == SubSeq(path, 1, Len(path) - 1)
NameOf(path) == path[Len(path)]
IsBelow(path, other) == Len(path) > Len(other) /\ SubSeq(path, 1, Len(other)) = other

\*: if rights
(* An ACL is a set of entries. One matching entry grants access. *)
Anyone == {[id |-> "world:anyone", perms |-> {"c", "d", "r", "w", "a"}]}
Allows(acl, perms, known) == \E entry \in acl : entry.id \in known \cup {"world:anyone"} /\ entry.perms \cap perms # {}

\*: end
(* A new node. `creates` counts the children that it ever had, and `last` is the last transaction that made or deleted
   one. *)
New(txn, zxid) ==
  [data |-> txn.data, owner |-> txn.owner, version |-> 0, creates |-> 0, created |-> zxid, modified |-> zxid,
\*: if rights
   acl |-> txn.acl, aclVersion |-> 0,
\*: end
   last |-> zxid, names |-> {}]

(* ZooKeeper's own nodes are there from the start, and are not counted. *)
Empty ==
  LET zookeeper == <<Plain("zookeeper")>>
\*: if rights
      blank == New([data |-> "", owner |-> Nobody, acl |-> Anyone], 0)
      config == [blank EXCEPT !.acl = {[id |-> "world:anyone", perms |-> {"r"}]}, !.aclVersion = -1]
\*: else
      blank == New([data |-> "", owner |-> Nobody], 0)
      config == blank
\*: end
      nodes ==
        (<<>> :> [blank EXCEPT !.names = {Plain("zookeeper")}])
          @@ (zookeeper :> [blank EXCEPT !.names = {Plain("config"), Plain("quota")}])
          @@ (Append(zookeeper, Plain("config")) :> config)
          @@ (Append(zookeeper, Plain("quota")) :> blank)
  IN [nodes |-> nodes, sessions |-> {}, last |-> 0]

OwnedIn(store, session) == {path \in DOMAIN store.nodes : store.nodes[path].owner = session}

(* `did` accumulates a transaction's effects: the nodes, the ordered changes for watches, and each operation's
   result. A mistake can make a prepared transaction invalid; it is then applied as far as possible. *)
Changed(nodes, what, path) ==
\*: if rights
  [what |-> what, path |-> path, acl |-> nodes[path].acl,
   aclAbove |-> IF what = "set" THEN {} ELSE nodes[Above(path)].acl]
\*: else
  [what |-> what, path |-> path]
\*: end

CameTo(did, answer) == [did EXCEPT !.answers = Append(@, answer)]
OK == [is |-> "OK"]

CreateNode(did, zxid, txn) ==
  LET above == Above(txn.path)
      isNewest == txn.creates > did.nodes[above].creates
      noted ==
        [did.nodes EXCEPT ![above].names = @ \cup {NameOf(txn.path)},
                          ![above].creates = IF isNewest THEN txn.creates ELSE @,
                          ![above].last = IF isNewest THEN zxid ELSE @]
      made == (txn.path :> New(txn, zxid)) @@ noted
  IN IF above \notin DOMAIN did.nodes THEN did
     ELSE IF txn.path \in DOMAIN did.nodes THEN [did EXCEPT !.nodes = noted]
     ELSE [did EXCEPT !.nodes = made, !.changes = Append(@, Changed(made, "created", txn.path))]

DeleteNode(did, zxid, path) ==
  LET above == Above(path)
      hasParent == above \in DOMAIN did.nodes
      noted ==
        IF hasParent THEN [did.nodes EXCEPT ![above].names = @ \ {NameOf(path)}, ![above].last = Max(@, zxid)]
        ELSE did.nodes
      deleted == [did EXCEPT !.nodes = [other \in DOMAIN noted \ {path} |-> noted[other]]]
  IN IF hasParent /\ path \in DOMAIN did.nodes
     THEN [deleted EXCEPT !.changes = Append(@, Changed(did.nodes, "deleted", path))] ELSE deleted

RECURSIVE DeleteNodes(_, _, _)
DeleteNodes(did, zxid, paths) ==
  LET path == CHOOSE path \in paths : TRUE
  IN IF paths = {} THEN did ELSE DeleteNodes(DeleteNode(did, zxid, path), zxid, paths \ {path})

SetNode(did, zxid, txn) ==
  LET node == [did.nodes[txn.path] EXCEPT !.data = txn.data, !.version = txn.version, !.modified = zxid]
      set == [did EXCEPT !.nodes[txn.path] = node, !.changes = Append(@, Changed(did.nodes, "set", txn.path))]
  IN IF txn.path \in DOMAIN did.nodes THEN CameTo(set, [is |-> "set", node |-> node]) ELSE CameTo(did, OK)

DoOne(did, zxid, txn) ==
  CASE txn.does = "create" -> CameTo(CreateNode(did, zxid, txn), [is |-> "created", path |-> txn.path])
    [] txn.does = "delete" -> CameTo(DeleteNode(did, zxid, txn.path), OK)
    [] txn.does = "set" -> SetNode(did, zxid, txn)
\*: if rights
    [] txn.does = "setAcl" ->
         LET node == [did.nodes[txn.path] EXCEPT !.acl = txn.acl, !.aclVersion = txn.version]
         IN IF txn.path \notin DOMAIN did.nodes THEN CameTo(did, OK)
            ELSE CameTo([did EXCEPT !.nodes[txn.path] = node], [is |-> "set", node |-> node])
\*: end
    [] txn.does = "closeSession" -> CameTo(DeleteNodes(did, zxid, txn.paths), OK)
    [] txn.does = "error" -> CameTo(did, [is |-> "error", why |-> txn.why])
    [] txn.does \in {"check", "createSession"} -> CameTo(did, OK)

RECURSIVE DoAll(_, _, _)
DoAll(did, zxid, txns) == IF txns = <<>> THEN did ELSE DoAll(DoOne(did, zxid, Head(txns)), zxid, Tail(txns))

(* Applies a transaction. Returns the new store, the changes and the client's answer. *)
Do(store, zxid, command) ==
  LET txn == command.txn
      isMulti == txn.does = "multi"
      did ==
        DoAll([nodes |-> store.nodes, changes |-> <<>>, answers |-> <<>>], zxid,
              IF isMulti THEN txn.parts ELSE <<txn>>)
      sessions ==
        CASE txn.does = "createSession" -> store.sessions \cup {command.session}
          [] txn.does = "closeSession" -> store.sessions \ {command.session}
          [] OTHER -> store.sessions
  IN [store |-> [nodes |-> did.nodes, sessions |-> sessions, last |-> zxid],
      changes |-> did.changes,
      answer |-> IF isMulti THEN [is |-> "multi", parts |-> did.answers] ELSE did.answers[1]]

