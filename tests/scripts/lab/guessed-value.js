function onRequest(node) {
  node.decide("green");
}
