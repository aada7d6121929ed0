-----------------------------------------------------------------------------
(* WATCHES: a server keeps its clients' watches in memory, in a "data" table and a "child" table. The mode is "once",
   "persistent" or "recursive", which also covers all descendants. *)

With(watches, c, table, path, mode) ==
  LET IsSame(one) == one.client = c /\ one.table = table /\ one.path = path
  IN {one \in watches : ~ IsSame(one)} \cup {[client |-> c, table |-> table, path |-> path, mode |-> mode]}

WithBoth(watches, c, path, mode) == With(With(watches, c, "data", path, mode), c, "child", path, mode)

(* The clients to notify of an event on a node. *)
WhoWaits(watches, table, path, what) ==
  LET here == {one \in watches : one.table = table /\ one.path = path}
      above == {one \in watches : one.table = table /\ one.mode = "recursive" /\ IsBelow(path, one.path)}
      told == IF what = "NodeChildrenChanged" THEN {one \in here : one.mode # "recursive"} ELSE here \cup above
  IN {one.client : one \in told}

WithoutOnce(watches, table, path) ==
  {one \in watches : ~ (one.table = table /\ one.path = path /\ one.mode = "once")}

RECURSIVE SendToEach(_, _, _)
SendToEach(s, some, message) ==
  LET c == CHOOSE c \in some : \A other \in some : c <= other
  IN IF some = {} THEN s ELSE SendToEach(Send(s, c, message), some \ {c}, message)

Event(what, path, zxid) == [kind |-> "event", what |-> what, path |-> path, zxid |-> zxid]

\*: if rights
(* A client's identities: its credentials and the precomputed matching addresses. *)
Known(c, shown) == {shown[i] : i \in DOMAIN shown} \cup {one.id : one \in {one \in Addresses : one.client = c}}

MayRead(s, some, acl) == {c \in some : Allows(acl, {"r"}, Known(c, s.memory.desk.visits[c].shown))}

\*: end
(* Notifies the watchers of the changed node, then the watchers of its parent's children. *)
TellOfChange(s, change, zxid) ==
  LET isSet == change.what = "set"
      isGone == change.what = "deleted"
      above == Above(change.path)
      what == CASE isSet -> "NodeDataChanged" [] isGone -> "NodeDeleted" [] OTHER -> "NodeCreated"
      all == s.memory.desk.watches
      ofNode == WhoWaits(all, "data", change.path, what)
      behindNode == WithoutOnce(all, "data", change.path)
      ofGone == IF isGone THEN WhoWaits(behindNode, "child", change.path, what) \ ofNode ELSE {}
      behindGone == IF isGone THEN WithoutOnce(behindNode, "child", change.path) ELSE behindNode
      ofParent == IF isSet THEN {} ELSE WhoWaits(behindGone, "child", above, "NodeChildrenChanged")
      left == IF isSet THEN behindGone ELSE WithoutOnce(behindGone, "child", above)
\*: if rights
      (* Without read permission, the watch is consumed and no event is sent. *)
      first == MayRead(s, ofNode, change.acl)
      second == MayRead(s, ofGone, change.acl)
      third == MayRead(s, ofParent, change.aclAbove)
\*: else
      first == ofNode
      second == ofGone
      third == ofParent
\*: end
      toldFirst == SendToEach([s EXCEPT !.memory.desk.watches = left], first, Event(what, change.path, zxid))
      toldSecond == SendToEach(toldFirst, second, Event(what, change.path, zxid))
  IN SendToEach(toldSecond, third, Event("NodeChildrenChanged", above, zxid))

RECURSIVE TellOfChanges(_, _, _)
TellOfChanges(s, changes, zxid) ==
  IF changes = <<>> THEN s ELSE TellOfChanges(TellOfChange(s, Head(changes), zxid), Tail(changes), zxid)

RECURSIVE Listed(_)
Listed(some) == LET one == CHOOSE one \in some : TRUE IN IF some = {} THEN <<>> ELSE <<one>> \o Listed(some \ {one})

(* Restores a client's watches on a new connection. Changes since its last zxid fire at once, but they are inferred
   from the current tree, so some can be missed. *)
WatchAgain(s, c, watched, last) ==
  LET nodes == s.memory.store.nodes
      IsGone(path) == path \notin DOMAIN nodes
      data == {path \in watched.data : IF IsGone(path) THEN TRUE ELSE nodes[path].modified > last}
      exist == watched.exist \ {path \in watched.exist : IsGone(path)}
      child == {path \in watched.child : IF IsGone(path) THEN TRUE ELSE nodes[path].last > last}
      Missed(path, what) == Event(IF IsGone(path) THEN "NodeDeleted" ELSE what, path, s.memory.store.last)
      Events(paths, what) == LET all == Listed(paths) IN [i \in DOMAIN all |-> Missed(all[i], what)]
      events == Events(data, "NodeDataChanged") \o Events(exist, "NodeCreated") \o Events(child, "NodeChildrenChanged")
      stays == watched.persistent \cup watched.recursive
      Once(table, paths) == {[client |-> c, table |-> table, path |-> path, mode |-> "once"] : path \in paths \ stays}
      Mode(path) == IF path \in watched.recursive THEN "recursive" ELSE "persistent"
      again ==
        Once("data", (watched.data \ data) \cup (watched.exist \ exist)) \cup Once("child", watched.child \ child)
          \cup {[client |-> c, table |-> table, path |-> path, mode |-> Mode(path)] :
                  table \in {"data", "child"}, path \in stays}
  IN SendAll([s EXCEPT !.memory.desk.watches = @ \cup again], c, events)

