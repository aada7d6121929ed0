(* THE STORE: the replicated state machine. *)

(* The value of each key, each client's last applied command with its answer, and the servers that were ever removed,
   if the protocol tells them from spare servers. *)
Empty ==
  [holds |-> [key \in {Requests[i].key : i \in DOMAIN Requests} |-> ""],
   answered |-> [client \in Client |-> [number |-> 0, answer |-> ""]],
   removed |-> {}]

(* A command returns the previous value of its key. *)
Do(store, command) ==
  LET request == Requests[CHOOSE i \in DOMAIN Requests : Requests[i].text = command.text]
      answered == [number |-> command.number, answer |-> store.holds[request.key]]
  IN [store EXCEPT !.holds[request.key] = IF request.reads THEN @ ELSE request.value,
                   !.answered[command.client] = answered]

(* Replaces the answer to a membership change that has changed nothing. *)
Refused(store, command) == [store EXCEPT !.answered[command.client].answer = "refused"]

(* Whether this command, or a later one from its client, has been applied. *)
IsDone(store, command) == store.answered[command.client].number >= command.number
