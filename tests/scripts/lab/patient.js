function onRequest(node, value) {
  onMessage(node, node.id, { value });
}

function onMessage(node, from, { value }) {
  if (!node.memory.value) node.setTimer("tick");
  if (!(node.memory.value < value)) node.memory.value = value;
}

function onTimer(node) {
  node.memory.ticks = (node.memory.ticks ?? 0) + 1;
  if (node.memory.ticks === 30) return node.decide(node.memory.value);
  node.broadcast({ type: "value", value: node.memory.value });
  node.setTimer("tick");
}
