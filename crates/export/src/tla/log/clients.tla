(* WHAT CLIENTS SENT AND WERE TOLD

     keys        for each key: the answered operations in the order of their replies, each client's pending operation,
                 and the writes that crashed clients abandoned. `sent` is the number of replies before the request
     reading     each client's latest request, if that is a read without a reply
     before      commands that had been applied when a wiped client sent them again, with their slots
     stale       the first stale read, or a no-op if only a later reply exposed it
     unexecuted  the first command that was confirmed although no server applied it after it was sent *)

Idle == [sent |-> -1, reads |-> TRUE, value |-> ""]

BlankClients ==
  [keys |-> [key \in {Requests[i].key : i \in DOMAIN Requests} |->
               [answered |-> <<>>, pending |-> [c \in Client |-> Idle], abandoned |-> <<>>]],
   reading |-> [c \in Client |-> NoOp], before |-> {}, stale |-> {}, unexecuted |-> {}]

AskedFor(command) == Requests[CHOOSE i \in DOMAIN Requests : Requests[i].text = command.text]
IsRead(request) == request.kind = "key" /\ request.reads
IsConfirmed(request) == request.kind # "transfer" /\ ~ IsRead(request)

(* Only reads need the history of a key. *)
IsRecorded(request) == request.kind = "key" /\ \E i \in DOMAIN Requests : IsRead(Requests[i])

(* The final values of all orders in which each open operation finds the value that its reply reported, and follows
   the operations that were answered before it was sent. A spare write may take effect once, or never. *)
RECURSIVE FinalValues(_, _, _, _)
FinalValues(answered, open, value, spare) ==
  LET IsReady(operation) == \A i \in open : operation.sent < i
      After(i, left) ==
        FinalValues(answered, open \ {i}, IF answered[i].reads THEN answered[i].found ELSE answered[i].value, left)
      Ways(i) == IF answered[i].found = value THEN After(i, spare)
                 ELSE UNION {After(i, spare \ {w}) : w \in {w \in spare : w.value = answered[i].found /\ IsReady(w)}}
  IN IF open = {} THEN {value} \cup {w.value : w \in spare}
     ELSE UNION {Ways(i) : i \in {i \in open : IsReady(answered[i])}}

(* The values that a read may return if it was sent after this number of replies. If those replies contradict each
   other, it may return any write that no confirmed write follows. *)
FreshValues(history, count) ==
  LET Writes(name, all, indices) ==
        {[id |-> <<name, i>>, sent |-> all[i].sent, value |-> all[i].value] : i \in {i \in indices : ~ all[i].reads}}
      spare == Writes("answered", history.answered, count + 1 .. Len(history.answered))
                 \cup Writes("pending", history.pending, Client)
                 \cup Writes("abandoned", history.abandoned, DOMAIN history.abandoned)
      confirmed == Writes("answered", history.answered, 1 .. count)
      last == {w \in confirmed : \A other \in confirmed : other.sent < w.id[2]}
      ends == FinalValues(history.answered, 1 .. count, "", spare)
  IN IF ends # {} THEN ends ELSE {w.value : w \in last \cup spare} \cup (IF confirmed = {} THEN {""} ELSE {})

(* Whether the replies leave no order, although those to writes alone do. A later reply can so expose a stale read. *)
HasContradictedRead(history) ==
  LET Writes(name, all) ==
        {[id |-> <<name, i>>, sent |-> all[i].sent, value |-> all[i].value] : i \in {i \in DOMAIN all : ~ all[i].reads}}
      spare == Writes("pending", history.pending) \cup Writes("abandoned", history.abandoned)
      HasOrder(open) == FinalValues(history.answered, open, "", spare) # {}
  IN ~ HasOrder(DOMAIN history.answered) /\ HasOrder({i \in DOMAIN history.answered : ~ history.answered[i].reads})

(* A reply to a read is checked when it is sent, since it could arrive at once, and again when it arrives. *)
CheckedRead(clients, server, c, reply) ==
  LET read == clients.reading[c]
      history == clients.keys[AskedFor(read).key]
  IN IF read = NoOp \/ read.number # reply.number \/ clients.stale # {} THEN clients
     ELSE IF reply.answer \in FreshValues(history, history.pending[c].sent) THEN clients
     ELSE [clients EXCEPT !.stale = {[entry |-> read, by |-> server]}]

(* The last slot in which a server applied the command, as a set that is empty if there is none. *)
Execution(l, command) ==
  LET slots == {fact.slot : fact \in {fact \in l.done : fact.isNew /\ fact.entry = command}}
  IN IF slots = {} THEN {} ELSE {[entry |-> command, slot |-> Last(slots)]}

ClientSent(l, command) ==
  LET request == AskedFor(command)
      history == l.clients.keys[request.key]
      old == history.pending[command.client]
      new == [sent |-> Len(history.answered), reads |-> request.reads, value |-> request.value]
      started == [history EXCEPT !.pending[command.client] = new,
                                 !.abandoned = IF old.reads THEN @ ELSE Append(@, old)]
  IN [l EXCEPT !.clients.keys[request.key] = IF IsRecorded(request) THEN started ELSE @,
               !.clients.reading[command.client] = IF IsRead(request) THEN command ELSE NoOp,
               !.clients.before = IF IsConfirmed(request) THEN @ \cup Execution(l, command) ELSE @]

ClientReceived(l, command, server, reply) ==
  LET request == AskedFor(command)
      history == l.clients.keys[request.key]
      own == history.pending[command.client]
      ended == [history EXCEPT !.pending[command.client] = Idle,
                               !.answered = Append(@, [found |-> reply.answer] @@ own)]
      isUnexecuted == IsConfirmed(request) /\ Execution(l, command) \subseteq l.clients.before
      checked == [l EXCEPT !.clients = CheckedRead(@, server, command.client, reply)]
  IN [checked EXCEPT !.clients.keys[request.key] = IF IsRecorded(request) THEN ended ELSE @,
                     !.clients.reading[command.client] = NoOp,
                     !.clients.stale = IF @ = {} /\ IsRecorded(request) /\ HasContradictedRead(ended)
                                       THEN {[entry |-> NoOp, by |-> server]} ELSE @,
                     !.clients.unexecuted = IF @ = {} /\ isUnexecuted THEN {[entry |-> command, by |-> server]} ELSE @]

(* The client receives its answer and sends future requests to the server that replied. *)
HearReply(s, from, m) ==
  IF s.memory.waitsFor = NoOp \/ s.memory.waitsFor.number # m.number THEN s
  ELSE [s EXCEPT !.memory.waitsFor = NoOp, !.memory.server = from,
                 !.left.ledger = ClientReceived(@, s.memory.waitsFor, from, m)]
