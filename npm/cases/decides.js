// @ts-check
// A minimal user of the package. Reports the values chosen in two runs, one before load() and one after.
import { Playground, load } from "paxos-playground";

/** @param {typeof Playground} Given */
function chosen(Given) {
  const run = new Given('paxos 1\nnodes 3\nat 0 propose n1 "blue"');
  while (run.step());
  return run.view().chosen[0].value;
}

/** @param {string} told */
function tell(told) {
  if (typeof document === "undefined") console.log(told);
  else fetch("/told", { method: "POST", body: told });
}

const first = chosen(Playground);
load().then((api) => tell(`${first} ${chosen(api.Playground)}`));
