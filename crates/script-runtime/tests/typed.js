// oxlint-disable no-unused-vars -- The runtime calls the handlers.
// A store on one server. The linter checks it against `script.d.ts`, and `contract.rs` runs it.

/** @typedef {Paxos.Node<{}, { values: Record<string, string> }>} Server */

/** @type {Paxos.OnStart<Server>} */
function onStart(node) {
  node.save({ values: node.disk.values ?? {} });
}

/** @type {Paxos.OnRequest<Server>} */
function onRequest(node, value, request) {
  if (node.id !== 1) return node.send(1, { type: "forward", value, request });
  const [key, written] = value.split(/[=?]/);
  const values = structuredClone(node.disk.values);
  const result = values[key];
  if (written) values[key] = written;
  node.save({ values });
  node.reply(request, result);
  node.show({ role: "leader", commit: -1 });
}

/** @type {Paxos.OnMessage<Server>} */
function onMessage(node, from, { value, request }) {
  console.assert(from !== node.id, "forwarded to itself");
  onRequest(node, value, request);
}
