// Type-checked in strict mode, never run. Each line after an "expect-error" must fail the check.
import { type Command, type PlaygroundError, type View, Playground, frameAddress, load } from "paxos-playground";

const run = new Playground("paxos 1\nnodes 3");
const command: Command = { command: "propose", node: "n1", value: "blue", crashingAfter: 2 };
run.execute(command);
const view: View = run.view();
const beside: string | undefined = view.beside?.digest;
const log: string = run.export("shiviz", { from: 20, to: view.moment, lang: "zh" });
try {
  run.execute("crash n1\ncrash n1");
} catch (thrown) {
  const { reason, line } = thrown as PlaygroundError;
  if (reason === "node-down" && line !== undefined) run.free();
}
load().then((api) => new api.Playground(frameAddress(run.link(), { theme: "dark" }, "https://example.org/") + log + beside));

// @ts-expect-error
new Playground(3);
// @ts-expect-error
run.execute({ command: "crash" });
// @ts-expect-error
run.export("nothing that there is");
// @ts-expect-error
if ((run.view().nodes[0].server?.role as PlaygroundError["reason"]) === "no such reason") run.step();
