function onStart(node) {
  node.setTimer("gossip");
}

function onRequest(node, value) {
  node.save({ [10 * Object.keys(node.disk).length + node.id]: value });
}

function onTimer(node) {
  node.broadcast({ type: "slots", slots: { ...node.disk } });
  node.setTimer("gossip");
}

function onMessage(node, from, { slots }) {
  node.save(slots);
  for (const slot in slots) node.decide(slots[slot], Number(slot));
}
