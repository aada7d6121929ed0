-----------------------------------------------------------------------------
(* HISTORIES

   A server's disk holds `accepted`, the highest epoch it has agreed to join; `current`, the epoch of its history;
   and the history itself, as a snapshot and a log. Transactions that precede the log exist only in the snapshot. *)

BlankDisk ==
  [accepted |-> 0, current |-> 0,
   snapshot |-> [count |-> 0, last |-> 0, store |-> Empty],
   before |-> [count |-> 0, last |-> 0], log |-> <<>>]

Blank(n) == IF n \in Client THEN 0 ELSE BlankDisk

(* The length of the history, including transactions that precede the log. *)
Count(d) == d.before.count + Len(d.log)

(* The transaction at a zero-based index of the history. *)
At(d, place) == d.log[place - d.before.count + 1]

Between(d, from, end) == SubSeq(d.log, from - d.before.count + 1, end - d.before.count)

(* The last zxid among the first `count` transactions. *)
LastOf(d, count) == IF count > d.before.count /\ count <= Count(d) THEN At(d, count - 1).zxid ELSE d.before.last

Last(d) == LastOf(d, Count(d))

(* The number of transactions up to and including `zxid`. *)
CountUpTo(d, zxid) == d.before.count + Cardinality({i \in DOMAIN d.log : d.log[i].zxid <= zxid})

Has(d, zxid) == LastOf(d, CountUpTo(d, zxid)) = zxid

(* How recent a server's history is. A leader is at least as recent as every member of its epoch's quorum. *)
Recency(d) == <<d.current, Last(d)>>

IsMoreRecent(one, other) == one[1] > other[1] \/ (one[1] = other[1] /\ one[2] > other[2])

-----------------------------------------------------------------------------
(* CONNECTIONS

   `network.ways` holds one queue per sender and receiver. Messages arrive in order, at most once. Losing a message
   also loses all later ones and closes the connection. Each end notices when a "closed" item reaches the head of its
   queue. *)

Unconnected == [open |-> FALSE, items |-> <<>>]  \* `open`: the receiver knows of a connection.

IsClosed(item) == item.kind = "closed"

(* The receiver has yet to notice that the connection is gone. *)
IsClosing(way) == \E i \in DOMAIN way.items : IsClosed(way.items[i])

WithClosed(way) ==
  LET staysOpen == IF way.items = <<>> THEN way.open ELSE ~ IsClosed(way.items[Len(way.items)])
  IN IF staysOpen THEN [way EXCEPT !.items = Append(@, [kind |-> "closed"])] ELSE way

(* Queues a message. It is dropped if the connection has closed and the sender has not noticed yet. *)
Sending(all, from, to, message) ==
  IF IsClosing(all[to, from]) THEN all
  ELSE [all EXCEPT ![to, from].open = TRUE, ![from, to].items = Append(@, message)]

(* Node n closes a connection. Its outgoing messages still arrive; incoming ones are lost. Items after a "closed"
   belong to the next connection. *)
HangingUp(all, n, peer) ==
  LET way == all[peer, n]
      end == CHOOSE i \in DOMAIN way.items :
               IsClosed(way.items[i]) /\ \A before \in 1 .. i - 1 : ~ IsClosed(way.items[before])
  IN IF ~ way.open THEN all
     ELSE IF IsClosing(way)
          THEN [all EXCEPT ![peer, n] = [open |-> FALSE, items |-> SubSeq(way.items, end + 1, Len(way.items))]]
          ELSE [all EXCEPT ![peer, n] = Unconnected, ![n, peer] = WithClosed(@)]

Crashing(all, n) ==
  [from \in End, to \in End |->
     IF to = n THEN Unconnected ELSE IF from = n THEN WithClosed(all[from, to]) ELSE all[from, to]]

Breaking(all, one, other) ==
  LET Lose(way) == [way EXCEPT !.items = IF way.open THEN <<[kind |-> "closed"]>> ELSE <<>>]
  IN [all EXCEPT ![one, other] = Lose(@), ![other, one] = Lose(@)]

-----------------------------------------------------------------------------
(* COMPUTING A STEP

   One input can cause several writes and messages, and the node can crash between any two. So each step is first
   computed as a record, which the operators pass along:

     me      the node
     memory  its memory
     left    the effects that survive a crash: the disk, the network and the ledger
     past    the value of `left` before each write and each message, in order *)

Step(n) ==
  [me |-> n,
   memory |-> memory[n],
   left |-> [disk |-> disk[n], network |-> network, looks |-> looks[n], ledger |-> ledger],
   past |-> <<>>]

Lasting(s) == [s EXCEPT !.past = Append(@, s.left)]

Send(s, to, message) == [Lasting(s) EXCEPT !.left.network.ways = Sending(@, s.me, to, message)]

RECURSIVE SendAll(_, _, _)
SendAll(s, to, messages) == IF messages = <<>> THEN s ELSE SendAll(Send(s, to, Head(messages)), to, Tail(messages))

HangUp(s, peer) == [s EXCEPT !.left.network.ways = HangingUp(@, s.me, peer)]

(* Applies Act to each of the servers, in ascending order. *)
ForEach(s, some, Act(_, _)) ==
  LET after[n \in 0 .. Servers] ==
        IF n = 0 THEN s ELSE IF n \in some THEN Act(after[n - 1], n) ELSE after[n - 1]
  IN after[Servers]

\*: if disk
(* A transaction becomes durable. *)
Written(s, txn) ==
  [Lasting(s) EXCEPT !.left.disk.log = Append(@, txn), !.left.ledger.logged = @ \cup {[txn |-> txn, by |-> s.me]}]

RECURSIVE AllWritten(_, _)
AllWritten(s, txns) == IF txns = <<>> THEN s ELSE AllWritten(Written(s, Head(txns)), Tail(txns))

Flush(s) == [AllWritten(s, s.memory.waiting) EXCEPT !.memory.waiting = <<>>, !.memory.writing = 0]

(* Flushes pending writes, then changes the disk and its copy in memory. *)
Write(s, Change(_)) == [Lasting(Flush(s)) EXCEPT !.memory.disk = Change(@), !.left.disk = Change(@)]

(* Appends a transaction to the log asynchronously. The disk writes one batch at a time, with everything that is
   pending. *)
Log(s, txn) ==
  LET waiting == Append(s.memory.waiting, txn)
  IN [s EXCEPT !.memory.disk.log = Append(@, txn),
               !.memory.waiting = waiting,
               !.memory.writing = IF @ = 0 THEN Len(waiting) ELSE @]
\*: else
(* Changes the disk and its copy in memory. *)
Write(s, Change(_)) == [Lasting(s) EXCEPT !.memory.disk = Change(@), !.left.disk = Change(@)]

(* Appends a transaction to the log. *)
Log(s, txn) ==
  LET logged == Write(s, LAMBDA d : [d EXCEPT !.log = Append(@, txn)])
  IN [logged EXCEPT !.left.ledger.logged = @ \cup {[txn |-> txn, by |-> s.me]}]
\*: end
\*: if snapshots

(* Writes a snapshot once enough new transactions are delivered and durable. The log is not truncated. *)
SaveIfDue(s) ==
  LET m == s.memory
      snapshot == [count |-> m.delivered, last |-> LastOf(m.disk, m.delivered), store |-> m.store]
\*: if disk
      isOnDisk == m.delivered + Len(m.waiting) <= Count(m.disk)
\*: else
      isOnDisk == m.delivered <= Count(m.disk)
\*: end
  IN IF ~ isOnDisk \/ m.delivered - m.disk.snapshot.count < Snapshots THEN s
     ELSE [Lasting(s) EXCEPT !.memory.disk.snapshot = snapshot, !.left.disk.snapshot = snapshot]
\*: end
