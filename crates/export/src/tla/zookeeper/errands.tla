-----------------------------------------------------------------------------
(* COMMANDS OF SEVERAL REQUESTS: `ls -R`, `setAcl -R` and `deleteall`.

   `steps` is a stack, with the next step last: "begin" at a node, "visit" it, list the children "below" it, or
   "delete" a batch. `found` holds the listed nodes, and `failed` those whose ACL could not be set, with the error.
   Each turn returns a record that either makes a request or ends the command. *)

OneStep(does, path) == [does |-> does, path |-> path]

Errand(wish) ==
  [wish |-> wish, steps |-> <<OneStep(IF wish.does = "deleteall" THEN "below" ELSE "begin", wish.path)>>,
   found |-> <<>>, failed |-> <<>>]

RECURSIVE Pursue(_)
Pursue(e) ==
  LET last == Len(e.steps)
      step == e.steps[last]
      passed == [e EXCEPT !.steps = SubSeq(@, 1, last - 1)]
      watches == IF e.wish.does = "ls -R" THEN e.wish.watches ELSE FALSE
      Asks(wish) == [does |-> "ask", errand |-> e, wish |-> wish]
  IN IF e.steps = <<>> THEN [does |-> "end"]
     ELSE CASE step.does = "begin" -> Asks([does |-> "get", path |-> step.path, watches |-> watches])
            [] step.does = "below" -> Asks([does |-> "ls", path |-> step.path, watches |-> watches])
            [] step.does = "delete" -> Asks([does |-> "multi", parts |-> step.parts])
            [] step.does = "visit" /\ e.wish.does = "ls -R" -> Pursue([passed EXCEPT !.found = Append(@, step.path)])
\*: if rights
            [] step.does = "visit" /\ e.wish.does = "setAcl -R" ->
                 IF e.wish.acl = {} THEN Pursue(passed)
                 ELSE Asks([does |-> "setAcl", path |-> step.path, version |-> e.wish.version, acl |-> e.wish.acl])
\*: end

(* Steps for each of these nodes, the first one last. *)
RECURSIVE StepsTo(_, _, _)
StepsTo(does, path, names) ==
  IF names = <<>> THEN <<>> ELSE Append(StepsTo(does, path, Tail(names)), OneStep(does, Append(path, Head(names))))

(* Splits deletions into batches of `size`. *)
RECURSIVE Batches(_, _)
Batches(parts, size) ==
  IF Len(parts) <= size THEN <<[does |-> "delete", parts |-> parts]>>
  ELSE Append(Batches(SubSeq(parts, size + 1, Len(parts)), size), [does |-> "delete", parts |-> SubSeq(parts, 1, size)])

(* `deleteall` lists the subtree from the top down, then deletes it in reverse order. *)
ToDeleteWith(e, path, names) ==
  LET delete == [does |-> "delete", path |-> path, version |-> -1]
      isFirst == IF e.steps = <<>> THEN TRUE ELSE e.steps[1].does # "delete"
      parts == IF isFirst THEN <<delete>> ELSE <<delete>> \o e.steps[1].parts
      others == IF isFirst THEN e.steps ELSE Tail(e.steps)
      ahead == StepsTo("below", path, names) \o others
  IN [e EXCEPT !.steps = IF ahead = <<>> THEN Batches(parts, e.wish.batch)
                         ELSE <<[does |-> "delete", parts |-> parts]>> \o ahead]

(* Continues the command with the answer to its last request. *)
GoOnErrand(e, answer) ==
  LET last == Len(e.steps)
      step == e.steps[last]
      passed == [e EXCEPT !.steps = SubSeq(@, 1, last - 1)]
      names == InOrder(answer.node.names)
      isError == answer.is = "error"
      isPartly == IF answer.is = "multi" THEN \E i \in DOMAIN answer.parts : answer.parts[i].is = "error" ELSE isError
      visits == StepsTo("below", step.path, names) \o StepsTo("visit", step.path, names)
  IN CASE step.does = "visit" ->
            Pursue(IF isError THEN [passed EXCEPT !.failed = Append(@, <<step.path, answer.why>>)] ELSE passed)
       [] step.does # "visit" /\ isPartly -> [does |-> "end"]
       [] step.does = "delete" /\ ~ isPartly -> Pursue(passed)
       [] step.does = "begin" /\ ~ isPartly ->
            Pursue([passed EXCEPT !.steps = @ \o <<OneStep("below", step.path), OneStep("visit", step.path)>>])
       [] step.does = "below" /\ ~ isPartly ->
            Pursue(IF e.wish.does = "deleteall" THEN ToDeleteWith(passed, step.path, names)
                   ELSE [passed EXCEPT !.steps = @ \o visits])

