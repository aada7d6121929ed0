(* The last slot in which any server applied the command. Falls back to a command with the same number, since a wiped
   client reuses numbers. *)
SlotOf(s, command) ==
  LET IsNumbered(fact) == fact.entry.client = command.client /\ fact.entry.number = command.number
      numbered == {fact \in s.left.ledger.done : fact.isNew /\ IsNumbered(fact)}
      same == {fact \in numbered : fact.entry = command}
  IN Last({fact.slot : fact \in IF same = {} THEN numbered ELSE same})

(* Sends the result to the client, unless a later command of that client has been applied. *)
Reply(s, command) ==
  LET answered == s.memory.store.answered[command.client]
      reply == [kind |-> "reply", number |-> answered.number, answer |-> answered.answer]
      fact == [slot |-> SlotOf(s, command), entry |-> command, by |-> s.me]
  IN IF answered.number # command.number THEN s
     ELSE [Send(s, command.client, reply) EXCEPT !.left.ledger.told = @ \cup {fact}]
