-----------------------------------------------------------------------------
(* CLIENTS

   A client is beginning, resting (before it tries the next server), connecting, up, or over (its session has ended).
   `waiting` holds its unanswered requests. `for` names the consumer of each answer: a "command", an "errand" (a
   command of several requests), the "library" or a "program" (a recipe). The answer to an "end" closes the session,
   and the answer to a "new one" also opens another. *)

(* Sends the unsent requests in order. *)
RECURSIVE SendWaiting(_, _)
SendWaiting(s, i) ==
  LET m == s.memory
      one == m.waiting[i]
      request == [kind |-> "request", number |-> one.number, wish |-> one.wish]
  IN IF i > Len(m.waiting) THEN s
     ELSE IF one.isSent THEN SendWaiting(s, i + 1)
     ELSE SendWaiting(Send([s EXCEPT !.memory.waiting[i].isSent = TRUE], m.server, request), i + 1)

Numbered(s) == [Lasting(s) EXCEPT !.left.disk = @ + 1]

(* Queues a request, and sends it if the client is connected. *)
Ask(s, wish, for) ==
  LET numbered == Numbered(s)
      one == [number |-> numbered.left.disk, wish |-> wish, isSent |-> FALSE, for |-> for]
      asks == [numbered EXCEPT !.memory.waiting = Append(@, one)]
  IN IF s.memory.is = "up" THEN SendWaiting(asks, 1) ELSE asks

\*: if errands
(* Continues a command of several requests. *)
Run(s, turn) ==
  LET asks == Ask(s, turn.wish, "errand")
  IN IF turn.does = "end" THEN s
     ELSE [asks EXCEPT !.memory.waiting[Len(asks.memory.waiting)] = @ @@ [errand |-> turn.errand]]

\*: end
\*: if programs
NoProgram == <<>>

(* Performs the recipe's next action. *)
Perform(s, turn) ==
  LET next == [s EXCEPT !.memory.program = turn.program]
  IN CASE turn.does = "ask" -> Ask(next, turn.wish, "program")
       [] turn.does = "work" -> [next EXCEPT !.memory.isAtWork = TRUE]
       [] turn.does = "rest" -> next
       [] turn.does = "end" -> [next EXCEPT !.memory.program = NoProgram]

\*: end
(* Updates the client's watches after an answer. A local removal needs no confirmation from a server. *)
Noted(watched, wish, answer) ==
  LET ForgetsChild == wish.only \in {"", "child"}
      ForgetsData == wish.only \in {"", "data"}
      isOK == answer.is = "OK"
      Without(paths, forgets) == IF forgets THEN paths \ {wish.path} ELSE paths
  IN CASE wish.does = "get" /\ wish.watches /\ answer.is = "data" -> [watched EXCEPT !.data = @ \cup {wish.path}]
       [] wish.does = "stat" /\ wish.watches /\ answer.is = "stat" -> [watched EXCEPT !.data = @ \cup {wish.path}]
       [] wish.does = "stat" /\ wish.watches /\ answer = [is |-> "error", why |-> "NoNode"] ->
            [watched EXCEPT !.exist = @ \cup {wish.path}]
       [] wish.does = "ls" /\ wish.watches /\ answer.is = "children" -> [watched EXCEPT !.child = @ \cup {wish.path}]
       [] wish.does = "addWatch" /\ isOK ->
            IF wish.mode = "persistent" THEN [watched EXCEPT !.persistent = @ \cup {wish.path}]
            ELSE [watched EXCEPT !.recursive = @ \cup {wish.path}]
       [] wish.does = "removewatches" /\ (isOK \/ wish.isLocal) ->
            [data |-> Without(watched.data, ForgetsData), exist |-> Without(watched.exist, ForgetsData),
             child |-> Without(watched.child, ForgetsChild),
             persistent |-> Without(watched.persistent, wish.only = ""),
             recursive |-> Without(watched.recursive, wish.only = "")]
       [] OTHER -> watched

(* All pending requests fail before the recipe is notified. Their outcome is unknown. *)
RECURSIVE NotedAll(_, _, _)
NotedAll(watched, waiting, answer) ==
  IF waiting = <<>> THEN watched ELSE NotedAll(Noted(watched, Head(waiting).wish, answer), Tail(waiting), answer)

\*: if errands
RECURSIVE RunAll(_, _, _)
RunAll(s, waiting, answer) ==
  LET first == Head(waiting)
      next == CASE first.for = "errand" -> Run(s, GoOnErrand(first.errand, answer))
\*: if programs
                [] first.for = "program" /\ answer.why = "ConnectionLoss" /\ s.memory.program # NoProgram ->
                     Perform(s, HearLoss(s.memory.program))
\*: end
                [] OTHER -> s
  IN IF waiting = <<>> THEN s ELSE RunAll(next, Tail(waiting), answer)

\*: end
FailAll(s, why) ==
  LET waiting == s.memory.waiting
      watched == NotedAll(s.memory.watched, waiting, [is |-> "error", why |-> why])
      failed == [s EXCEPT !.memory = [@ EXCEPT !.waiting = <<>>, !.watched = watched]]
\*: if errands
  IN RunAll(failed, waiting, [is |-> "error", why |-> why])
\*: else if programs
      hears == why = "ConnectionLoss" /\ \E i \in DOMAIN waiting : waiting[i].for = "program"
  IN IF hears /\ s.memory.program # NoProgram THEN Perform(failed, HearLoss(s.memory.program)) ELSE failed
\*: else
  IN failed
\*: end

(* The client treats its session as ended. *)
BeOverWith(s, why) ==
  LET over == [s EXCEPT !.memory.is = "over"]
  IN FailAll(IF s.memory.is \in {"connecting", "up"} THEN HangUp(over, s.memory.server) ELSE over, why)
BeOver(s) == BeOverWith(s, "SessionExpired")

(* Sends a connect request. *)
Connect(s) ==
  LET m == s.memory
      numbered == IF m.session = Nobody THEN Numbered(s) ELSE s
      connect == [kind |-> "connect", session |-> m.session, number |-> numbered.left.disk, last |-> m.last]
  IN Send([numbered EXCEPT !.memory.is = "connecting"], m.server, connect)

(* Starts a new session. *)
BeginAnew(s) ==
  LET over == IF s.memory.hosts = <<>> THEN s ELSE [s EXCEPT !.memory.server = s.memory.hosts[1]]
\*: if rights
      new == [over.memory EXCEPT !.session = Nobody, !.last = 0, !.watched = NothingWatched, !.shown = <<>>]
\*: else
      new == [over.memory EXCEPT !.session = Nobody, !.last = 0, !.watched = NothingWatched]
\*: end
  IN Connect([over EXCEPT !.memory = new])

(* A program ends with the handle that it uses. *)
\*: if programs
Alone(s) == [s EXCEPT !.memory.program = NoProgram]
\*: else
Alone(s) == s
\*: end

(* Of several `close` and `connect` under way, the last decides whether a new session begins. *)
Closings(s) == SelectSeq(s.memory.waiting, LAMBDA one : one.for \in {"end", "new one"})
LastClosing(s) == Closings(s)[Len(Closings(s))].for

FinishClosing(s, for, why) ==
  LET over == IF s.memory.is = "over" THEN Alone(s) ELSE BeOverWith(Alone(s), why)
  IN IF for = "new one" THEN BeginAnew(over) ELSE over

CloseHandle(s, for) ==
  IF s.memory.is = "up" THEN Ask(Alone(s), [does |-> "close"], for) ELSE FinishClosing(s, for, "SessionExpired")

(* `hosts` are the servers that `connect` named. If it named none, the client tries all servers. *)
NextServer(m) ==
  LET before == {i \in 1 .. Len(m.hosts) - 1 : m.hosts[i] = m.server}
  IN IF m.hosts = <<>> THEN (m.server % Servers) + 1
     ELSE IF before = {} THEN m.hosts[1]
     ELSE m.hosts[(CHOOSE i \in before : TRUE) + 1]

(* The client loses its connection. Pending requests fail with an unknown outcome. The session lives until it
   expires, but a closing client never resumes it. *)
Lose(s) ==
  LET next == NextServer(s.memory)
\*: if retry-lost
      \* MISTAKE retry-lost: the client resends requests whose outcome is unknown.
      IsAgain(one) == one.for \in {"command", "errand", "program"}
      IsLost(one) == ~ IsAgain(one)
      kept == SelectSeq(s.memory.waiting, IsAgain)
      again == [i \in DOMAIN kept |-> [kept[i] EXCEPT !.isSent = FALSE]]
      lost == SelectSeq(s.memory.waiting, IsLost)
\*: else
      again == <<>>
      lost == s.memory.waiting
\*: end
      rests == [s EXCEPT !.memory = [@ EXCEPT !.is = "resting", !.server = next, !.waiting = lost]]
      failed == [FailAll(rests, "ConnectionLoss") EXCEPT !.memory.waiting = again \o @]
  IN IF Closings(s) # <<>>
     THEN FinishClosing([rests EXCEPT !.memory.waiting = s.memory.waiting], LastClosing(s), "ConnectionLoss")
\*: if programs
     ELSE IF s.memory.is = "up" /\ failed.memory.program # NoProgram
     THEN Perform(failed, Suspended(failed.memory.program))
\*: end
     ELSE failed

(* Once connected, the client restores its credentials and watches, then sends queued requests. *)
\*: if rights
RECURSIVE ShowAll(_, _)
ShowAll(s, shown) ==
  IF shown = <<>> THEN s ELSE ShowAll(Ask(s, [does |-> "show", id |-> Head(shown)], "library"), Tail(shown))

\*: end
BeUp(s, session) ==
  LET m == s.memory
      up == [s EXCEPT !.memory = [@ EXCEPT !.is = "up", !.session = session, !.waiting = <<>>]]
      again == [does |-> "watch again", watched |-> m.watched, last |-> m.last]
\*: if rights
      shows == ShowAll(up, m.shown)
\*: else
      shows == up
\*: end
      watches == IF m.watched = NothingWatched THEN shows ELSE Ask(shows, again, "library")
  IN SendWaiting([watches EXCEPT !.memory.waiting = @ \o m.waiting], 1)

(* The client learns that its session expired. A recipe opens a new one. *)
BeExpired(s) ==
\*: if programs
  LET over == BeOver(s)
      anew == BeginAnew(over)
  IN IF s.memory.program = NoProgram THEN over ELSE Perform(anew, BeginAgain(anew.memory.program))
\*: else
  BeOver(s)
\*: end

(* The ledger records the newest tree that each session has seen, any older tree it sees later, and any event that
   arrives after the change was seen. *)
SeenBefore(s) == {one \in s.left.ledger.shown : one.session = s.memory.session}

Show(s, last) ==
  LET fact == [session |-> s.memory.session, last |-> last]
      before == SeenBefore(s)
      isOlder == \E one \in before : last < one.last
  IN IF isOlder THEN [s EXCEPT !.left.ledger.older = @ \cup {[shown |-> fact, before |-> before]}]
     ELSE [s EXCEPT !.left.ledger.shown = (@ \ before) \cup {fact}]

ShowEvent(s, zxid) ==
  LET before == SeenBefore(s)
      late == [shown |-> [session |-> s.memory.session, last |-> zxid], before |-> before]
  IN IF \E one \in before : zxid <= one.last THEN [s EXCEPT !.left.ledger.late = @ \cup {late}] ELSE s

(* A watch event arrives. The client notifies matching watches and removes the one-time ones. *)
HearOfChange(s, m) ==
  LET watched == s.memory.watched
      isOfNode == m.what # "NodeChildrenChanged"
      isOfChildren == m.what \in {"NodeChildrenChanged", "NodeDeleted"}
      Without(paths, isOver) == IF isOver THEN paths \ {m.path} ELSE paths
      left ==
        [watched EXCEPT !.data = Without(@, isOfNode), !.exist = Without(@, isOfNode),
                        !.child = Without(@, isOfChildren)]
      stays == m.path \in watched.persistent \/ \E path \in watched.recursive : path = m.path \/ IsBelow(m.path, path)
      told == ShowEvent([s EXCEPT !.memory.watched = left], m.zxid)
\*: if programs
      next == IF s.memory.program = NoProgram THEN told ELSE Perform(told, HearEvent(s.memory.program, m.path))
\*: else
      next == told
\*: end
  IN IF left = watched /\ ~ stays THEN s ELSE next

HearAnswer(s, m) ==
  LET first == Head(s.memory.waiting)
      watched == Noted(s.memory.watched, first.wish, m.answer)
      knows == [s.memory EXCEPT !.waiting = Tail(@), !.last = Max(@, m.last), !.watched = watched]
      answered == [s EXCEPT !.memory = knows]
      shown == IF first.for = "library" THEN answered ELSE Show(answered, m.last)
  IN IF s.memory.waiting = <<>> THEN s
     ELSE IF first.number # m.number THEN s
     ELSE CASE first.for \in {"command", "library"} -> shown
            [] first.for \in {"end", "new one"} -> FinishClosing(shown, LastClosing(s), "SessionExpired")
\*: if errands
            [] first.for = "errand" -> Run(shown, GoOnErrand(first.errand, m.answer))
\*: end
\*: if programs
            [] first.for = "program" ->
                 IF s.memory.program = NoProgram THEN shown ELSE Perform(shown, HearResult(s.memory.program, m.answer))
\*: end

HearServer(s, from, m) ==
  IF from # s.memory.server \/ s.memory.is \notin {"connecting", "up"} THEN s
  ELSE CASE m.kind = "connected" -> IF m.session = Nobody THEN BeExpired(s) ELSE BeUp(s, m.session)
         [] m.kind = "reply" -> HearAnswer(s, m)
         [] m.kind = "event" -> HearOfChange(s, m)
         [] m.kind = "ping" -> s

(* Handles a console command. *)
Typed(s, wish) ==
  LET isOver == s.memory.is = "over"
      isUp == s.memory.is = "up"
      mode == IF wish.mode = "as before" THEN s.memory.mode ELSE wish.mode
\*: if rights
      shows == [s EXCEPT !.memory.shown = Append(@, wish.id)]
\*: end
\*: if programs
      mark == wish.name \o "." \o ToString(s.left.disk + 1)
      program == [recipe |-> wish, mark |-> mark, own |-> <<>>, mayHaveTwo |-> FALSE, stage |-> Stage("joins")]
      needed == IF wish.resource = <<>> THEN <<wish.path>> ELSE <<wish.path, wish.resource>>
\*: end
  IN CASE wish.does = "connect" ->
            CloseHandle(IF wish.hosts = <<>> THEN s ELSE [s EXCEPT !.memory.hosts = wish.hosts], "new one")
       [] wish.does # "connect" /\ isOver -> s
       [] wish.does = "nothing" -> s
       [] wish.does = "close" /\ ~ isOver -> CloseHandle(s, "end")
       [] wish.does = "addWatch" /\ ~ isOver ->
            Ask([s EXCEPT !.memory.mode = mode], [does |-> "addWatch", path |-> wish.path, mode |-> mode], "command")
\*: if rights
       [] wish.does = "show" /\ ~ isOver -> IF isUp THEN Ask(shows, wish, "library") ELSE shows
       [] wish.does = "show nothing" /\ ~ isOver -> BeOver(Alone(s))  \* An unknown authentication scheme.
\*: end
\*: if programs
       [] wish.does = "run" /\ ~ isOver ->
            IF s.memory.program = NoProgram THEN Perform(s, MakeReady(program, needed)) ELSE s
\*: end
\*: if errands
       [] wish.does \in {"ls -R", "setAcl -R", "deleteall"} /\ ~ isOver -> Run(s, Pursue(Errand(wish)))
\*: end
       [] OTHER -> Ask(s, wish, "command")

\*: if redo
(* `redo` repeats an earlier history line, unless that is a `redo` too. The repeated line replaces it in the history. *)
Redone(s, wish) ==
  LET lines == s.memory.typed
      line == lines[wish.number + 1]
      same == CHOOSE i \in DOMAIN Requests : Requests[i].client = s.me /\ Requests[i].text = line
  IN IF wish.number + 1 >= Len(lines) THEN s
     ELSE IF Requests[same].wish.does = "redo" THEN s
     ELSE Typed([s EXCEPT !.memory.typed[Len(lines)] = line], Requests[same].wish)

\*: end

