-----------------------------------------------------------------------------
(* STRINGS: ordering and prefixes. TLC cannot order strings, so `Letters` defines the character order. Escaped
   characters (a number in braces) sort last. *)

Letters == " !#$%&'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[]^_abcdefghijklmnopqrstuvwxyz|}~{"

Ends(text) == SubSeq(text, 2, Len(text))
PlaceOf(text) == CHOOSE i \in 1..Len(Letters) : SubSeq(Letters, i, i) = SubSeq(text, 1, 1)

RECURSIVE IsBefore(_, _)
IsBefore(one, other) ==
  IF one = "" \/ other = "" THEN other # ""
  ELSE IF PlaceOf(one) = PlaceOf(other) THEN IsBefore(Ends(one), Ends(other)) ELSE PlaceOf(one) < PlaceOf(other)

(* A sequence suffix has ten digits. *)
Written(name) ==
  LET number == ToString(name[2])
  IN IF name[2] = -1 THEN name[1] ELSE name[1] \o SubSeq("0000000000", 1, 10 - Len(number)) \o number

RECURSIVE WrittenPath(_)
WrittenPath(path) == IF path = <<>> THEN "" ELSE "/" \o Written(Head(path)) \o WrittenPath(Tail(path))

BeginsWith(text, start) == Len(start) <= Len(text) /\ SubSeq(text, 1, Len(start)) = start

RECURSIVE InOrder(_)
InOrder(names) ==
  LET first == CHOOSE name \in names : \A other \in names \ {name} : IsBefore(Written(name), Written(other))
  IN IF names = {} THEN <<>> ELSE <<first>> \o InOrder(names \ {first})

