-----------------------------------------------------------------------------
(* THE LEDGER

     wanted     the valid commands; for a read, also the number of slots confirmed to clients before it
     leaders    by ballot, the elections that were won, latest first: the leader's log and voters, how much of its log
                each server stored during the term, and how much the term committed
     rivals     the ballots of the first two elections that were won in one term
     entries    every entry that reached a disk, with the previous entry's term and the first server that stored it
     committed  the committed entries, each with the lowest ballot that committed it
     done       every entry that a server applied, whether its command was new, and the resulting store
     tookOver   the snapshots that servers installed
     reads      reads that bypassed the log, with the number of entries applied by then
     told       commands confirmed to clients, with their slots and the replying servers
     lost       confirmed slots that no disk has any more
     clients    what clients sent and were told *)

BlankLedger ==
  [wanted |-> {}, leaders |-> <<>>, rivals |-> {}, entries |-> {}, committed |-> {}, done |-> {}, tookOver |-> {},
   reads |-> {}, told |-> {}, lost |-> {}, clients |-> BlankClients]

(* A ballot is 100 times a term, plus its leader: 201 is written 2.n1 elsewhere. *)
Ballot(term, n) == 100 * term + n
TermOf(ballot) == ballot \div 100
Owner(ballot) == ballot % 100

Wanted(l, command) ==
  LET confirmed == {0} \cup {fact.slot + 1 : fact \in l.told} \cup {fact.place : fact \in l.reads}
      after == IF command # NoOp /\ RequestOf(command).reads THEN Last(confirmed) ELSE 0
  IN IF \E w \in l.wanted : w.entry = command THEN l
     ELSE [l EXCEPT !.wanted = @ \cup {[entry |-> command, after |-> after]}]

Elected(l, ballot, end, voters) ==
  LET new == [inherited |-> end, voters |-> voters, stored |-> [n \in Server |-> 0], committed |-> 0]
      rivals == {other \in DOMAIN l.leaders : TermOf(other) = TermOf(ballot)}
      earlier == IF ballot \in rivals THEN l.leaders[ballot] ELSE <<>>
  IN [l EXCEPT !.leaders = (ballot :> (<<new>> \o earlier)) @@ @,
               !.rivals = IF @ = {} /\ rivals # {} THEN {Last(rivals), ballot} ELSE @]

(* Commits the entry of this slot and term, and the entries before it in the leader's log. *)
RECURSIVE Committed(_, _, _, _)
Committed(l, ballot, slot, term) ==
  LET all == {fact \in l.entries : fact.slot = slot /\ fact.term = term}
      own == CHOOSE fact \in all : fact.by = Owner(ballot) \/ \A other \in all : other.by # Owner(ballot)
      known == {fact \in l.committed : fact.slot = slot /\ fact.term = term /\ fact.entry = own.entry}
      new == [slot |-> slot, term |-> term, entry |-> own.entry, ballot |-> ballot]
  IN IF all = {} \/ \E fact \in known : fact.ballot <= ballot THEN l
     ELSE Committed([l EXCEPT !.committed = (@ \ known) \cup {new}], ballot, slot - 1, own.previous)

(* An entry is committed once a majority of its leader's voters has stored it during the entry's own term. *)
Counted(l, ballot, n, d) ==
  LET before == l.leaders[ballot][1]
      stored == [before.stored EXCEPT ![n] = Max(@, Length(d))]
      voters == IF n = Owner(ballot) THEN LastChange(d).voters ELSE before.voters
      length == Reached(voters, stored)
      after == [before EXCEPT !.stored = stored, !.voters = voters, !.committed = Max(@, length)]
      counted == [l EXCEPT !.leaders[ballot][1] = after]
  IN IF length > before.committed THEN Committed(counted, ballot, length - 1, TermOf(ballot)) ELSE counted

(* Server n has written a leader's entries from slot `from` on, and now has the disk d. *)
Stored(l, ballot, n, d, from) ==
  LET facts == {[slot |-> slot, term |-> Entry(d, slot).term, entry |-> Entry(d, slot).command,
                 previous |-> Prefix(d, slot).term, by |-> n] : slot \in from .. Length(d) - 1}
      noted == [l EXCEPT !.entries = @ \cup (facts \ {[fact EXCEPT !.by = n] : fact \in l.entries})]
  IN IF End(d).term = TermOf(ballot) THEN Counted(noted, ballot, n, d) ELSE noted

(* Records the first confirmed slot that no disk has after a wipe. *)
Wiped(l, disks) ==
  LET gone == {slot \in {fact.slot : fact \in l.told} : \A n \in Server : Length(disks[n]) <= slot}
  IN [l EXCEPT !.lost = @ \cup {[slot |-> slot] : slot \in {slot \in gone : \A other \in gone : slot <= other}}]
