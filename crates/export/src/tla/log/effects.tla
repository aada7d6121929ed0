Write(s, kept) == [s EXCEPT !.past = Append(@, s.left), !.left.disk = kept]

Send(s, to, message) ==
  [s EXCEPT !.past = Append(@, s.left), !.left.posted = Append(@, [from |-> s.me, to |-> to, message |-> message]),
            !.left.ledger.clients = IF message.kind = "reply" THEN CheckedRead(@, s.me, to, message) ELSE @]

(* Applies Act to each of the numbers, in ascending order. *)
ForEach(s, numbers, Act(_, _)) ==
  LET Place(number) == Cardinality({other \in numbers : other <= number})
      after[count \in 0 .. Cardinality(numbers)] ==
        IF count = 0 THEN s ELSE Act(after[count - 1], CHOOSE number \in numbers : Place(number) = count)
  IN after[Cardinality(numbers)]

Others(s) == Server \ {s.me}
