-----------------------------------------------------------------------------
(* RECIPES: ZooKeeper's lock, election, barrier and queue. The lock adds fencing.

   A program holds its `recipe`; `mark`, the prefix of its node names; `own`, its node in the queue; `mayHaveTwo`,
   set when a create had an unknown outcome; and its `stage`. Each turn returns the updated program and an action:
   ask, work, rest or end. *)

Stage(is) == [is |-> is, needed |-> <<>>, path |-> <<>>, data |-> ""]

Wants(p, stage, wish) == [program |-> [p EXCEPT !.stage = stage], does |-> "ask", wish |-> wish]
Does(p, what) == [program |-> p, does |-> what]
Rests(p) == Does([p EXCEPT !.stage = Stage("rests")], "rest")
Works(p) == Does([p EXCEPT !.stage = Stage("works")], "work")

ToCreate(path, kind, isNumbered) ==
\*: if rights
  [does |-> "create", path |-> path, data |-> NoData, kind |-> kind, isNumbered |-> isNumbered, acl |-> Anyone]
\*: else
  [does |-> "create", path |-> path, data |-> NoData, kind |-> kind, isNumbered |-> isNumbered]
\*: end
ToDelete(path) == [does |-> "delete", path |-> path, version |-> -1]

IsA(p, recipe) == p.recipe.is = recipe
Within(p, name) == Append(p.recipe.path, name)
List(p, stage, watches) == Wants(p, Stage(stage), [does |-> "ls", path |-> p.recipe.path, watches |-> watches])

(* The node that marks a barrier as open. A slow client could miss the opening if it only counted children. *)
Ready(p) == Within(p, Plain("ready"))
Came(names) == Cardinality(names \ {Plain("ready")})

(* The order of queue nodes, and the nodes that belong to a program. *)
\*: if texts
Number(name) == LET text == Written(name) IN SubSeq(text, Max(1, Len(text) - 9), Len(text))
IsEarlier(one, other) ==
  IF Number(one) = Number(other) THEN IsBefore(Written(one), Written(other)) ELSE IsBefore(Number(one), Number(other))
\*: else
IsEarlier(one, other) == one[2] < other[2]
\*: end
FirstOf(names) == CHOOSE name \in names : \A other \in names : ~ IsEarlier(other, name)
Marked(p, names) == {name \in names : name[1] = p.mark \o "-"}

LookAround(p) ==
  CASE IsA(p, "barrier") -> Wants(p, Stage("asks"), [does |-> "stat", path |-> Ready(p), watches |-> TRUE])
    [] IsA(p, "queue") -> List(p, "looks", TRUE)
\*: if herd
    [] OTHER -> List(p, "looks", TRUE)  \* MISTAKE herd: watches the whole queue instead of the predecessor.
\*: else
    [] OTHER -> List(p, "looks", FALSE)
\*: end

Join(p) ==
  LET own == Within(p, Plain(p.mark))
  IN CASE IsA(p, "barrier") -> Wants([p EXCEPT !.own = own], Stage("joins"), ToCreate(own, "ephemeral", FALSE))
       [] IsA(p, "queue") -> LookAround(p)
       [] OTHER -> Wants(p, Stage("joins"), ToCreate(Within(p, Plain(p.mark \o "-")), "ephemeral", TRUE))

(* Creates the nodes that the recipe needs, then joins. *)
MakeReady(p, needed) ==
  IF needed = <<>> THEN Join(p)
  ELSE Wants(p, [Stage("prepares") EXCEPT !.needed = needed], ToCreate(Head(needed), "persistent", FALSE))

Joined(p, own) == LookAround([p EXCEPT !.own = own])

LetGo(p) == IF p.own = <<>> THEN Does(p, "end") ELSE Wants(p, Stage("goes"), ToDelete(p.own))

(* Writes the result. The same transaction checks that the client's lock node still exists. *)
WriteDown(p) ==
  LET set == [does |-> "set", path |-> p.recipe.resource, data |-> p.recipe.name, version |-> -1]
      check == [does |-> "check", path |-> p.own, version |-> -1]
  IN IF p.recipe.resource = <<>> \/ p.own = <<>> THEN LetGo(p)
\*: if no-fencing
     ELSE Wants(p, Stage("writes"), set)  \* MISTAKE no-fencing: writes without checking the lock.
\*: else
     ELSE Wants(p, Stage("writes"), [does |-> "multi", parts |-> <<check, set>>])
\*: end

Worked(p) == IF IsA(p, "barrier") THEN List(p, "sees off", FALSE) ELSE WriteDown(p)

\*: if texts
(* Leaving a barrier. The lowest node stays to the end: its owner watches the highest, and all others watch the
   lowest. *)
SeeOff(p, names) ==
  LET own == Plain(p.mark)
      lowest == CHOOSE name \in names : \A other \in names \ {name} : IsBefore(Written(name), Written(other))
      highest == CHOOSE name \in names : \A other \in names \ {name} : IsBefore(Written(other), Written(name))
      WaitFor(name) == Wants(p, Stage("watches"), [does |-> "get", path |-> Within(p, name), watches |-> TRUE])
  IN IF names = {} THEN Wants(p, Stage("closes"), ToDelete(Ready(p)))
     ELSE IF own = lowest /\ own # highest THEN WaitFor(highest)
     ELSE IF own \in names THEN LetGo(p)
     ELSE WaitFor(lowest)

\*: end
(* An elected client stops leading as soon as it loses its connection. *)
Suspended(p) == IF IsA(p, "election") /\ p.stage.is = "works" THEN LookAround(p) ELSE Does(p, "rest")

TakeOut(p, stage, path, data) == Wants(p, [Stage(stage) EXCEPT !.path = path, !.data = data], ToDelete(path))

HasGone(p) ==
  CASE IsA(p, "barrier") -> List(p, "sees off", FALSE)
    [] ~ IsA(p, "barrier") /\ p.mayHaveTwo -> List(p, "checks", FALSE)
    [] OTHER -> Does(p, "end")

(* The first client in the queue wins. Every other client watches its predecessor, so only one wakes at a time. *)
FindPlace(p, names) ==
  LET own == NameOf(p.own)
      others == Marked(p, names) \ {own}
      before == {name \in names : IsEarlier(name, own)}
      last == CHOOSE name \in before : \A other \in before : ~ IsEarlier(name, other)
  IN IF p.own = <<>> THEN Join(p)
     ELSE IF own \notin names THEN Join(p)
     ELSE IF others # {} THEN Wants(p, Stage("tidies"), ToDelete(Within(p, FirstOf(others))))
     ELSE IF before = {} THEN (IF IsA(p, "lock") THEN Works(p) ELSE Does([p EXCEPT !.stage = Stage("works")], "rest"))
\*: if herd
     ELSE Rests(p)
\*: else
     ELSE Wants(p, Stage("asks"), [does |-> "stat", path |-> Within(p, last), watches |-> TRUE])
\*: end

Looked(p, names) ==
  CASE IsA(p, "barrier") ->
         IF Came(names) < p.recipe.count THEN Rests(p)
         ELSE Wants(p, Stage("opens"), ToCreate(Ready(p), "persistent", FALSE))
    [] IsA(p, "queue") ->
         LET first == Within(p, FirstOf(names))
             get == [does |-> "get", path |-> first, watches |-> FALSE]
         IN IF names = {} THEN Rests(p) ELSE Wants(p, [Stage("reads") EXCEPT !.path = first], get)
    [] OTHER -> FindPlace(p, names)

(* Handles a connection loss. Any request can be retried except a sequential create, which could make a second node. *)
HearLoss(p) ==
  LET stage == p.stage
  IN CASE stage.is = "prepares" -> MakeReady(p, stage.needed)
       [] stage.is = "joins" -> List([p EXCEPT !.mayHaveTwo = TRUE], "searches", FALSE)
       [] stage.is = "searches" -> List(p, "searches", FALSE)
       [] stage.is = "writes" -> WriteDown(p)
       [] stage.is = "goes" -> LetGo(p)
       [] stage.is \in {"sees off", "watches"} -> List(p, "sees off", FALSE)
       [] stage.is = "checks" -> List(p, "checks", FALSE)
       [] stage.is \in {"takes", "takes again"} -> TakeOut(p, "takes again", stage.path, stage.data)
       [] stage.is \in {"looks", "asks", "confirms", "opens", "tidies", "reads"} -> LookAround(p)
       [] stage.is \in {"rests", "works", "lingers"} -> Does(p, "rest")
       [] stage.is = "closes" -> Does(p, "end")

(* All requests made before the delete have completed, so no further node of this client can appear. *)
Checked(p, names) ==
  LET others == Marked(p, names)
      sure == [p EXCEPT !.mayHaveTwo = FALSE]
  IN IF others = {} THEN HasGone(sure) ELSE LetGo([sure EXCEPT !.own = Within(p, FirstOf(others))])

(* Handles the answer to the recipe's request. *)
HearResult(p, answer) ==
  LET stage == p.stage
      why == IF answer.is = "error" THEN answer.why ELSE ""
      Gives(some, result) == stage.is \in some /\ answer.is = result
      Fails(some, reason) == stage.is \in some /\ why = reason
      isBarrier == IsA(p, "barrier")
      names == answer.node.names
      hasFailed ==
        IF answer.is = "multi" THEN \E i \in DOMAIN answer.parts : answer.parts[i].is = "error" ELSE answer.is = "error"
  IN CASE stage.is = "prepares" /\ why \in {"", "NodeExists"} -> MakeReady(p, Tail(stage.needed))
       [] Gives({"joins"}, "created") -> Joined(p, answer.path)
       [] Fails({"joins"}, "NodeExists") -> LookAround(p)
       [] Gives({"searches"}, "children") ->
            IF Marked(p, names) = {} THEN Join(p) ELSE Joined(p, Within(p, FirstOf(Marked(p, names))))
       [] Gives({"looks"}, "children") -> Looked(p, names)
       [] Gives({"asks", "confirms"}, "stat") -> IF isBarrier THEN Works(p) ELSE Rests(p)
       [] Fails({"asks"}, "NoNode") -> IF isBarrier THEN List(p, "looks", FALSE) ELSE LookAround(p)
       [] stage.is = "opens" /\ why \in {"", "NodeExists"} -> Works(p)
       [] stage.is = "writes" -> IF hasFailed THEN Does(p, "end") ELSE LetGo(p)
       [] stage.is = "tidies" -> LookAround(p)
       [] stage.is = "goes" /\ (~ isBarrier \/ why \in {"", "NoNode"}) -> HasGone(p)
       [] Gives({"checks"}, "children") -> Checked(p, names)
\*: if texts
       [] Gives({"sees off"}, "children") -> SeeOff(p, names \ {Plain("ready")})
       [] Gives({"watches"}, "data") -> Does([p EXCEPT !.stage = Stage("lingers")], "rest")
       [] Fails({"watches"}, "NoNode") -> List(p, "sees off", FALSE)
\*: end
       [] Gives({"reads"}, "data") -> TakeOut(p, "takes", stage.path, answer.node.data)
       [] Gives({"takes", "takes again"}, "OK") -> LookAround(p)
       [] Fails({"confirms", "reads", "takes", "takes again"}, "NoNode") -> LookAround(p)
       [] OTHER -> Does(p, "end")

(* Handles a watch event. *)
HearEvent(p, path) ==
  LET isOfIt == path = p.recipe.path \/ IsBelow(path, p.recipe.path)
  IN CASE isOfIt /\ p.stage.is = "rests" ->
            IF IsA(p, "barrier") THEN Wants(p, Stage("confirms"), [does |-> "stat", path |-> Ready(p), watches |-> FALSE])
            ELSE LookAround(p)
       [] isOfIt /\ p.stage.is = "lingers" -> List(p, "sees off", FALSE)
       [] OTHER -> Does(p, "rest")

(* Resumes in a new session. The client retries a pending write or dequeue; otherwise it queues again. *)
BeginAgain(p) ==
  CASE p.stage.is = "writes" -> WriteDown(p)
    [] p.stage.is = "prepares" -> MakeReady(p, p.stage.needed)
    [] p.stage.is \in {"takes", "takes again"} -> TakeOut(p, "takes again", p.stage.path, p.stage.data)
    [] OTHER -> Join([p EXCEPT !.own = <<>>, !.mayHaveTwo = FALSE])

