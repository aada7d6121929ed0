(* The scenario line that delivers a message. The second message with the same name gets the suffix #2. *)
Delivery(envelope) ==
  LET title == Title(envelope)
      IsCalledSo(other) ==
        /\ other.from = envelope.from /\ other.to = envelope.to /\ other.message.kind = envelope.message.kind
        /\ Title(other) = title
      before == {i \in DOMAIN posted : IsCalledSo(posted[i]) /\ \A j \in 1 .. i : posted[j] # envelope}
  IN "deliver " \o Name(envelope.from) \o "->" \o Name(envelope.to) \o " " \o title
       \o (IF before = {} THEN "" ELSE " #" \o ToString(Cardinality(before) + 1))

Tell(line) == schedule' = Append(schedule, line)
