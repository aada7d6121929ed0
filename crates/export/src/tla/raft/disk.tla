-----------------------------------------------------------------------------
(* THE DISK (3.8)

   Slots start at 0, so the dissertation's indexes appear as lengths of log prefixes. `log` holds the entries after the
   snapshot. An entry has a term, a command, and the new voters, which are {} unless it changes the membership. *)

BlankDisk ==
  [term |-> 0, vote |-> 0, log |-> <<>>,
   snapshot |-> [end |-> [term |-> 0, length |-> 0], store |-> Empty,
                 change |-> [slot |-> -1, voters |-> 1 .. Members]]]

First(d) == d.snapshot.end.length
Length(d) == First(d) + Len(d.log)
Slots(d) == First(d) .. Length(d) - 1
Entry(d, slot) == d.log[slot - First(d) + 1]
Entries(d, from, below) == SubSeq(d.log, from - First(d) + 1, Min(below, Length(d)) - First(d))

(* The end of a prefix is its length and the term of its last entry. *)
HasPrefix(d, length) == length \in First(d) .. Length(d)
Prefix(d, length) ==
  IF length = First(d) THEN d.snapshot.end ELSE [term |-> Entry(d, length - 1).term, length |-> length]
End(d) == Prefix(d, Length(d))

(* The lexicographic order of pairs. *)
Precedes(one, other) == one[1] < other[1] \/ (one[1] = other[1] /\ one[2] < other[2])
IsOlder(end, other) == Precedes(<<end.term, end.length>>, <<other.term, other.length>>)

(* The first slot after the snapshot and after all entries of earlier terms. *)
StartOf(d, term) == First(d) + Cardinality({slot \in Slots(d) : Entry(d, slot).term < term})

(* The last membership change below a slot. The initial voters count as a change in slot -1. *)
ChangeBelow(d, below) ==
  LET slots == {slot \in Slots(d) : slot < below /\ Entry(d, slot).voters # {}}
  IN IF slots = {} THEN d.snapshot.change ELSE [slot |-> Last(slots), voters |-> Entry(d, Last(slots)).voters]
LastChange(d) == ChangeBelow(d, Length(d))

WithEntries(d, slot, entries) == [d EXCEPT !.log = Entries(d, First(d), slot) \o entries]

(* A snapshot replaces a prefix of the log, or the whole log if the log lacks the snapshot's last entry. *)
WithSnapshot(d, snapshot) ==
  LET length == snapshot.end.length
      matches == HasPrefix(d, length) /\ Prefix(d, length) = snapshot.end
  IN [d EXCEPT !.snapshot = snapshot, !.log = IF matches THEN Entries(d, length, Length(d)) ELSE <<>>]
