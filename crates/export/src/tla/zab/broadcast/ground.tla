Server == 1 .. Servers
Voter == 1 .. Servers - Observers
Client == {100 + number : number \in 1 .. Clients}  \* 101 is written c1 elsewhere.
Node == Server \cup Client

Quorum == (Servers - Observers) \div 2 + 1

(* A zxid identifies a transaction: 1000 times the epoch, plus a counter within the epoch. 1002 is written 1:2
   elsewhere. 0 precedes every transaction. *)
Zxid(epoch, counter) == 1000 * epoch + counter
Epoch(zxid) == zxid \div 1000
Counter(zxid) == zxid % 1000

Max(one, other) == IF one > other THEN one ELSE other

None == -1

Name(n) == IF n > 100 THEN "c" \o ToString(n - 100) ELSE "n" \o ToString(n)

VARIABLES
  disk,     \* Durable state: a server's two epochs and history, or a client's last request number.
  memory,   \* The volatile state of each node.
  network,  \* The messages in flight.
  asked,    \* The requests made so far.
  looks,    \* The number of times each server has gone back to looking for a leader.
  crashes,  \* The number of crashes so far.
  wipes,    \* The number of disks lost so far.
  breaks,   \* The number of connections broken so far.
  ledger,   \* History that no node can read and no fault erases. The properties are checked against it.
  \* The steps taken, as scenario lines. For error traces only: the view excludes it.
  schedule

vars == <<disk, memory, network, asked, looks, crashes, wipes, breaks, ledger, schedule>>
