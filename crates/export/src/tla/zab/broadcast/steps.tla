-----------------------------------------------------------------------------
(* ACTIONS *)

Init ==
  /\ disk = [n \in Node |-> Blank(n)]
  /\ memory = [n \in Node |-> Started(n, Blank(n))]
\*: if sessions
  /\ network = [ways |-> [from \in End, to \in End |-> Unconnected]]
\*: else
  /\ network = [ways |-> [from \in End, to \in End |-> Unconnected], sent |-> {}]
\*: end
  /\ asked = {}
  /\ looks = [n \in Node |-> 0]
  /\ crashes = 0
  /\ wipes = 0
  /\ breaks = 0
  /\ ledger =
       [broadcast |-> {}, logged |-> {}, delivered |-> {}, answered |-> {}, tookOver |-> {}, established |-> {},
\*: if sessions
        again |-> {}, lost |-> {}, shown |-> {}, older |-> {}, late |-> {}]
\*: else
        again |-> {}, lost |-> {}, asked |-> {}, before |-> {}, unexecuted |-> {}]
\*: end
  /\ schedule = <<>>

(* The line that delivers a message: deliver n1->n2 proposal 1.n1@1 *)
Delivery(from, to, m) ==
  LET Of(number, owner) == ToString(number) \o "." \o Name(owner)
      In(zxid, leader) == Of(Epoch(zxid), leader) \o "@" \o ToString(Counter(zxid))
      what ==
\*: if sessions
        CASE m.kind = "request" /\ from \in Server -> Of(m.wished.number, m.wished.client)
          [] m.kind \in {"connect", "connected", "request", "reply"} -> Of(m.number, Max(from, to))
          [] m.kind = "revalidate" -> Of(m.number, m.session[2])
          [] m.kind = "ping" -> Of(0, from)
          [] m.kind = "event" -> Of(Counter(m.zxid), to)
          [] m.kind = "sync" -> Of(m.number, m.client)
\*: else
        CASE m.kind = "request" -> Of(m.command.number, m.command.client)
          [] m.kind = "reply" -> Of(m.told.number, to)
\*: end
          [] m.kind = "followerinfo" -> Of(m.accepted, to)
          [] m.kind \in {"leaderinfo", "newleader"} -> Of(m.epoch, from)
          [] m.kind = "ackepoch" -> In(m.last, to)
          [] m.kind = "ack" -> In(m.zxid, to)
          [] m.kind \in {"diff", "trunc", "snap"} -> In(m.upTo, from)
          [] m.kind \in {"uptodate", "commit"} -> In(m.zxid, from)
          [] m.kind \in {"proposal", "inform"} -> In(m.txn.zxid, from)
  IN "deliver " \o Name(from) \o "->" \o Name(to) \o " " \o m.kind \o " " \o what

Tell(line) == schedule' = Append(schedule, line)

Leaves(n, left) ==
  /\ left.looks <= Looks
  /\ disk' = [disk EXCEPT ![n] = left.disk]
  /\ looks' = [looks EXCEPT ![n] = left.looks]
  /\ ledger' = left.ledger

Down == [up |-> FALSE]

(* The node completes the step or crashes partway. A crash before the first or after the last effect is equivalent to
   a separate `Crash`. *)
Take(s, line) ==
  \/ /\ Leaves(s.me, s.left)
     /\ network' = s.left.network
     /\ memory' = [memory EXCEPT ![s.me] = s.memory]
     /\ UNCHANGED crashes
     /\ Tell(line)
  \/ /\ crashes < Crashes
     /\ crashes' = crashes + 1
     /\ memory' = [memory EXCEPT ![s.me] = Down]
     /\ \E count \in 1 .. Len(s.past) - 1 :
          /\ Leaves(s.me, s.past[count + 1])
          /\ network' = [s.past[count + 1].network EXCEPT !.ways = Crashing(@, s.me)]
          /\ Tell(line \o " crashing after " \o ToString(count))

(* A node receives the next message on a connection, or notices that the connection closed. *)
Receive(from, to) ==
  LET way == network.ways[from, to]
      m == Head(way.items)
      rest == [open |-> ~ IsClosed(m), items |-> Tail(way.items)]
      s == [Step(to) EXCEPT !.left.network.ways = [@ EXCEPT ![from, to] = rest]]
  IN /\ way.items # <<>>
     /\ memory[to].up
\*: if sessions
     /\ IF IsClosed(m) THEN Take(HearAnyClosed(s, from), "notice " \o Name(to) \o " lost " \o Name(from))
        ELSE Take(HearAny(s, from, m), Delivery(from, to, m))
\*: else
     /\ IF IsClosed(m) THEN Take(HearClosed(s, from), "notice " \o Name(to) \o " lost " \o Name(from))
        ELSE Take(Hear(s, from, m), Delivery(from, to, m))
\*: end
     /\ UNCHANGED <<asked, wipes, breaks>>

(* The oracle names a leader to a looking server. Safety does not depend on its choice. *)
BeNamed(n, leader) ==
  /\ memory[n].up
  /\ memory[n].role.is = "looking"
  /\ Take(IF n = leader THEN Lead(Step(n)) ELSE Follow(Step(n), leader),
          "fire " \o Name(n) \o " naming " \o Name(leader))
  /\ UNCHANGED <<asked, wipes, breaks>>

(* A follower times out on its leader, or a leader on its quorum. This can happen at any time. *)
GiveUp(n) ==
  LET line == "fire " \o Name(n)
  IN /\ memory[n].up
     /\ memory[n].role.is # "looking"
     /\ Take(Look(Step(n)), IF memory[n].role.is = "leading" THEN line \o " quorum" ELSE line)
     /\ UNCHANGED <<asked, wipes, breaks>>

\*: if disk
(* A disk write completes. A follower acknowledges the transactions; a leader counts itself. *)
DiskIsDone(n) ==
  LET m == memory[n]
      txns == SubSeq(m.waiting, 1, m.writing)
      waiting == SubSeq(m.waiting, m.writing + 1, Len(m.waiting))
      done == [AllWritten(Step(n), txns) EXCEPT !.memory.waiting = waiting, !.memory.writing = 0]
      Counted(some) == IF \E i \in DOMAIN txns : txns[i] = some.txn THEN [some EXCEPT !.acks = @ \cup {n}] ELSE some
\*: if ack-unwritten
      acks == <<>>  \* Already acknowledged.
\*: else
      acks == [i \in DOMAIN txns |-> [kind |-> "ack", zxid |-> txns[i].zxid]]
\*: end
      isSynced == m.role.stage \in {"synchronized", "up to date"}
      told ==
        CASE m.role.is = "following" ->
               IF n \in Voter /\ isSynced THEN SendAll(done, m.role.leader, acks) ELSE done
          [] m.role.is = "leading" ->
               CommitInOrder([done EXCEPT !.memory.role.outstanding = [i \in DOMAIN @ |-> Counted(@[i])]])
          [] m.role.is = "looking" -> done
\*: if snapshots
      saved == SaveIfDue(told)
\*: else
      saved == told
\*: end
  IN /\ m.up
     /\ m.writing > 0
     /\ Take([saved EXCEPT !.memory.writing = Len(waiting)], "fire " \o Name(n) \o " disk")
     /\ UNCHANGED <<asked, wipes, breaks>>

\*: end
(* The connection of two servers breaks, if there is anything to lose. *)
Break(one, other) ==
  LET HasMessages(way) == \E i \in DOMAIN way.items : ~ IsClosed(way.items[i])
      CanLose(way) == HasMessages(way) \/ (way.open /\ ~ IsClosing(way))
  IN /\ breaks < Breaks
     /\ CanLose(network.ways[one, other]) \/ CanLose(network.ways[other, one])
     /\ breaks' = breaks + 1
     /\ network' = [network EXCEPT !.ways = Breaking(@, one, other)]
     /\ Tell("break " \o Name(one) \o "--" \o Name(other))
     /\ UNCHANGED <<disk, memory, asked, looks, crashes, wipes, ledger>>

(* A node that is up loses its memory, and keeps its disk. *)
Crash(n) ==
  /\ memory[n].up
  /\ crashes < Crashes
  /\ crashes' = crashes + 1
  /\ memory' = [memory EXCEPT ![n] = Down]
  /\ network' = [network EXCEPT !.ways = Crashing(@, n)]
  /\ Tell("crash " \o Name(n))
  /\ UNCHANGED <<disk, asked, looks, wipes, breaks, ledger>>

(* A node that is down comes back with its disk. *)
Restart(n) ==
  /\ ~ memory[n].up
  /\ memory' = [memory EXCEPT ![n] = Started(n, disk[n])]
  /\ Tell("restart " \o Name(n))
  /\ UNCHANGED <<disk, network, asked, looks, crashes, wipes, breaks, ledger>>

(* A node restarts with a blank disk. This is unsafe: other nodes may rely on the lost data. *)
RestartWiped(n) ==
\*: if sessions
  \* A client's numbers stand for session ids, which are never reused.
  LET after == IF n \in Client THEN disk ELSE [disk EXCEPT ![n] = Blank(n)]
\*: else
  LET after == [disk EXCEPT ![n] = Blank(n)]
\*: end
      Lacks(server, place) == Count(after[server]) <= place
      lost == IF n \in Client THEN {} ELSE FirstLost(ledger.answered, 0, Lacks, Server, Servers, None)
  IN /\ ~ memory[n].up
     /\ wipes < Wipes
     /\ wipes' = wipes + 1
     /\ disk' = after
     /\ memory' = [memory EXCEPT ![n] = Started(n, after[n])]
     /\ ledger' = [ledger EXCEPT !.lost = @ \cup lost]
     /\ Tell("wipe " \o Name(n))
     /\ UNCHANGED <<network, asked, looks, crashes, breaks>>
