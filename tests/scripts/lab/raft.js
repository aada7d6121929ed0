// Raft, after Figure 2. Log indexes start at 1.
const peers = (node) => node.all.filter((id) => id !== node.id);
const isMajority = (node, count) => count > node.all.length / 2;
const termAt = (log, index) => (index === 0 ? 0 : log[index - 1]?.term);

function onStart(node) {
  if (!node.disk.log) node.save({ currentTerm: 0, votedFor: null, log: [] });
  node.memory = { role: "follower", leader: null, commitIndex: 0, pending: [] };
  node.setTimer("election");
}

function onRequest(node, value) {
  node.memory.pending.push(value);
  submitPending(node);
}

// A node offers its requests to the leader until it sees them committed.
function submitPending(node) {
  const m = node.memory;
  for (const value of m.pending) {
    if (m.role === "leader") start(node, value);
    else if (m.leader) node.send(m.leader, { type: "Forward", value });
  }
}

function start(node, value) {
  const { log, currentTerm } = node.disk;
  if (log.some((e) => e.value === value && e.term === currentTerm)) return;
  node.save({ log: [...log, { term: currentTerm, value }] });
  for (const peer of peers(node)) replicate(node, peer);
}

function onTimer(node, name) {
  if (name === "heartbeat") return heartbeat(node);
  const { log, currentTerm } = node.disk;
  const term = currentTerm + 1;
  node.save({ currentTerm: term, votedFor: node.id });
  Object.assign(node.memory, { role: "candidate", leader: null, votes: [node.id] });
  node.setTimer("election");
  for (const peer of peers(node)) {
    node.send(peer, { type: "RequestVote", term, lastIndex: log.length, lastTerm: termAt(log, log.length) });
  }
}

function heartbeat(node) {
  for (const peer of peers(node)) replicate(node, peer);
  node.setTimer("heartbeat", "short");
}

function replicate(node, peer) {
  const { log, currentTerm } = node.disk;
  const prevIndex = node.memory.nextIndex[peer] - 1;
  node.send(peer, {
    type: "AppendEntries",
    term: currentTerm,
    prevIndex,
    prevTerm: termAt(log, prevIndex),
    entries: log.slice(prevIndex),
    leaderCommit: node.memory.commitIndex,
  });
}

function becomeFollower(node) {
  if (node.memory.role === "leader") {
    node.cancelTimer("heartbeat");
    node.setTimer("election");
  }
  node.memory.role = "follower";
  node.memory.leader = null;
}

function becomeLeader(node) {
  const m = node.memory;
  Object.assign(m, { role: "leader", leader: node.id, nextIndex: {}, matchIndex: {} });
  for (const peer of peers(node)) {
    m.nextIndex[peer] = node.disk.log.length + 1;
    m.matchIndex[peer] = 0;
  }
  node.lead(node.disk.currentTerm);
  node.cancelTimer("election");
  heartbeat(node);
  submitPending(node);
}

function onMessage(node, from, msg) {
  if (msg.term > node.disk.currentTerm) {
    node.save({ currentTerm: msg.term, votedFor: null });
    becomeFollower(node);
  }
  switch (msg.type) {
    case "RequestVote": return onRequestVote(node, from, msg);
    case "VoteReply": return onVoteReply(node, from, msg);
    case "AppendEntries": return onAppendEntries(node, from, msg);
    case "AppendReply": return onAppendReply(node, from, msg);
    case "Forward": if (node.memory.role === "leader") start(node, msg.value);
  }
}

function onRequestVote(node, from, msg) {
  const { log, currentTerm, votedFor } = node.disk;
  const lastTerm = termAt(log, log.length);
  const upToDate = msg.lastTerm > lastTerm || (msg.lastTerm === lastTerm && msg.lastIndex >= log.length);
  const granted = msg.term === currentTerm && (votedFor === null || votedFor === from) && upToDate;
  if (granted) {
    node.save({ votedFor: from });
    node.setTimer("election");
  }
  node.send(from, { type: "VoteReply", term: currentTerm, granted });
}

function onVoteReply(node, from, msg) {
  const m = node.memory;
  if (m.role !== "candidate" || msg.term !== node.disk.currentTerm || !msg.granted) return;
  if (!m.votes.includes(from)) m.votes.push(from);
  if (isMajority(node, m.votes.length)) becomeLeader(node);
}

function onAppendEntries(node, from, msg) {
  const { log, currentTerm } = node.disk;
  const reply = (success, index) => node.send(from, { type: "AppendReply", term: currentTerm, success, index });
  if (msg.term < currentTerm) return reply(false, msg.prevIndex);
  becomeFollower(node);
  node.memory.leader = from;
  node.setTimer("election");
  if (termAt(log, msg.prevIndex) !== msg.prevTerm) return reply(false, msg.prevIndex);
  const isNew = msg.entries.some((e, i) => termAt(log, msg.prevIndex + i + 1) !== e.term);
  if (isNew) node.save({ log: [...log.slice(0, msg.prevIndex), ...msg.entries] });
  const lastNew = msg.prevIndex + msg.entries.length;
  commit(node, Math.min(msg.leaderCommit, lastNew));
  reply(true, lastNew);
  submitPending(node);
}

function onAppendReply(node, from, msg) {
  const m = node.memory;
  const { log, currentTerm } = node.disk;
  if (m.role !== "leader" || msg.term !== currentTerm) return;
  if (!msg.success) {
    if (msg.index !== m.nextIndex[from] - 1 || msg.index === 0) return;
    m.nextIndex[from] = msg.index;
    return replicate(node, from);
  }
  m.matchIndex[from] = Math.max(m.matchIndex[from], msg.index);
  m.nextIndex[from] = m.matchIndex[from] + 1;
  for (let n = log.length; n > m.commitIndex; n--) {
    const copies = 1 + peers(node).filter((peer) => m.matchIndex[peer] >= n).length;
    if (isMajority(node, copies) && termAt(log, n) === currentTerm) commit(node, n);
  }
}

function commit(node, index) {
  const m = node.memory;
  while (m.commitIndex < index) {
    const { value } = node.disk.log[m.commitIndex++];
    node.decide(value, m.commitIndex);
    m.pending = m.pending.filter((other) => other !== value);
  }
}
