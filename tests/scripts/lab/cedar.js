// A key-value store on Raft, with pre-vote. Durable state is read straight from the disk, and reads go through the log.
// A snapshot is JSON text, which travels in numbered chunks, one at a time.
const COMPACT_AFTER = 20;
const MAX_BATCH = 6;
const CHUNK_SIZE = 32;

const peersOf = (node) => node.all.filter((id) => id !== node.id);
const isMajority = (node, count) => count > node.all.length / 2;
const lastIndex = ({ snapshot, log }) => snapshot.index + log.length;
const entryAt = ({ snapshot, log }, index) => log[index - snapshot.index - 1];
const entriesAfter = ({ snapshot, log }, index) => log.slice(index - snapshot.index);
const termAt = (disk, index) => (index === disk.snapshot.index ? disk.snapshot.term : entryAt(disk, index)?.term);

function send(node, to, type, fields) {
  node.send(to, { type, term: node.disk.currentTerm, ...fields });
}

// Elections

function stepDown(node, leader) {
  Object.assign(node.memory, { role: "follower", leader });
  node.setTimer("election");
}

function canvass(node, role, type) {
  Object.assign(node.memory, { role, leader: null, votes: [node.id] });
  const index = lastIndex(node.disk);
  for (const id of peersOf(node)) send(node, id, type, { lastIndex: index, lastTerm: termAt(node.disk, index) });
  node.setTimer("election");
}

function isUpToDate(disk, candidate) {
  const lastTerm = termAt(disk, lastIndex(disk));
  if (candidate.lastTerm !== lastTerm) return candidate.lastTerm > lastTerm;
  return candidate.lastIndex >= lastIndex(disk);
}

function countVote(node, from) {
  const { votes } = node.memory;
  if (!votes.includes(from)) votes.push(from);
  return isMajority(node, votes.length);
}

// A pre-vote carries the sender's present term, and asks about the next one.
function handlePreVote(node, from, msg) {
  if (node.memory.role === "leader" || !isUpToDate(node.disk, msg)) return;
  send(node, from, "PreVoteGranted", { term: msg.term });
}

function handlePreVoteGranted(node, from) {
  if (node.memory.role !== "precandidate" || !countVote(node, from)) return;
  node.save({ currentTerm: node.disk.currentTerm + 1, votedFor: node.id });
  canvass(node, "candidate", "RequestVote");
}

function handleRequestVote(node, from, msg) {
  if (node.disk.votedFor !== null && node.disk.votedFor !== from) return;
  if (!isUpToDate(node.disk, msg)) return;
  node.save({ votedFor: from });
  node.setTimer("election");
  send(node, from, "VoteGranted");
}

function handleVoteGranted(node, from) {
  if (node.memory.role !== "candidate" || !countVote(node, from)) return;
  Object.assign(node.memory, { role: "leader", leader: node.id, peers: {} });
  for (const id of peersOf(node)) node.memory.peers[id] = { next: lastIndex(node.disk) + 1, match: 0, chunk: 0 };
  node.lead(node.disk.currentTerm);
  node.setTimer("heartbeat", "short");
  append(node, null);
}

// Replication

function append(node, command) {
  node.save({ log: [...node.disk.log, { term: node.disk.currentTerm, command }] });
  for (const id of peersOf(node)) replicate(node, id);
}

function replicate(node, to) {
  const prevIndex = node.memory.peers[to].next - 1;
  if (prevIndex < node.disk.snapshot.index) return sendChunk(node, to);
  const prevTerm = termAt(node.disk, prevIndex);
  const entries = entriesAfter(node.disk, prevIndex).slice(0, MAX_BATCH);
  send(node, to, "Append", { prevIndex, prevTerm, entries, leaderCommit: node.memory.commitIndex });
}

// Skips the whole conflicting term, so that the leader need not go back entry by entry.
function retryIndex(disk, prevIndex) {
  if (prevIndex > lastIndex(disk)) return lastIndex(disk) + 1;
  return disk.snapshot.index + 1 + disk.log.findIndex((entry) => entry.term === termAt(disk, prevIndex));
}

function handleAppend(node, from, { prevIndex, prevTerm, entries, leaderCommit }) {
  stepDown(node, from);
  const { snapshot, log } = node.disk;
  if (prevIndex < snapshot.index) return send(node, from, "Matched", { index: snapshot.index });
  if (termAt(node.disk, prevIndex) !== prevTerm) {
    return send(node, from, "Mismatch", { prevIndex, retry: retryIndex(node.disk, prevIndex) });
  }
  const hasNews = entries.some((entry, offset) => entry.term !== termAt(node.disk, prevIndex + 1 + offset));
  if (hasNews) node.save({ log: [...log.slice(0, prevIndex - snapshot.index), ...entries] });
  const matched = prevIndex + entries.length;
  send(node, from, "Matched", { index: matched });
  commitUpTo(node, Math.min(leaderCommit, matched));
}

function handleMismatch(node, from, { prevIndex, retry }) {
  const peer = node.memory.peers[from];
  if (node.memory.role !== "leader" || prevIndex !== peer.next - 1) return;
  peer.next = Math.max(peer.match + 1, retry);
  replicate(node, from);
}

function handleMatched(node, from, { index }) {
  const { role, peers } = node.memory;
  if (role !== "leader" || index <= peers[from].match) return;
  peers[from] = { next: index + 1, match: index, chunk: 0 };
  const copies = 1 + Object.values(peers).filter((peer) => peer.match >= index).length;
  if (isMajority(node, copies) && termAt(node.disk, index) === node.disk.currentTerm) commitUpTo(node, index);
  if (index < lastIndex(node.disk)) replicate(node, from);
}

// Snapshots

function compact(node) {
  const { commitIndex, machine, peers } = node.memory;
  const snapshot = { index: commitIndex, term: termAt(node.disk, commitIndex), text: JSON.stringify(machine) };
  node.save({ snapshot, log: entriesAfter(node.disk, commitIndex) });
  for (const peer of Object.values(peers)) peer.chunk = 0;
}

function sendChunk(node, to) {
  const { index, term, text } = node.disk.snapshot;
  const number = node.memory.peers[to].chunk;
  const data = text.slice(number * CHUNK_SIZE, (number + 1) * CHUNK_SIZE);
  send(node, to, "Chunk", { index, lastTerm: term, number, total: Math.ceil(text.length / CHUNK_SIZE), data });
}

function handleChunk(node, from, msg) {
  stepDown(node, from);
  const state = node.memory;
  if (msg.index <= state.commitIndex) return send(node, from, "Matched", { index: msg.index });
  const transfer = `${msg.term}/${msg.index}`;
  if (state.download?.transfer !== transfer) state.download = { transfer, chunks: [] };
  const { chunks } = state.download;
  if (msg.number === chunks.length) chunks.push(msg.data);
  if (chunks.length < msg.total) return send(node, from, "NextChunk", { index: msg.index, number: chunks.length });
  install(node, { index: msg.index, term: msg.lastTerm, text: chunks.join("") });
  send(node, from, "Matched", { index: msg.index });
}

function handleNextChunk(node, from, { index, number }) {
  if (node.memory.role !== "leader" || index !== node.disk.snapshot.index) return;
  const peer = node.memory.peers[from];
  if (number === peer.chunk) return;
  peer.chunk = number;
  replicate(node, from);
}

function install(node, snapshot) {
  const continuesLog = termAt(node.disk, snapshot.index) === snapshot.term;
  const log = continuesLog ? entriesAfter(node.disk, snapshot.index) : [];
  node.save({ snapshot, log });
  loadSnapshot(node);
}

function loadSnapshot(node) {
  const { index, text } = node.disk.snapshot;
  Object.assign(node.memory, { machine: JSON.parse(text), commitIndex: index, download: null });
}

// The store

function commitUpTo(node, index) {
  const state = node.memory;
  while (state.commitIndex < index) {
    state.commitIndex += 1;
    const { command } = entryAt(node.disk, state.commitIndex);
    node.decide(command, state.commitIndex);
    if (command) execute(node, command);
  }
  if (state.commitIndex - node.disk.snapshot.index >= COMPACT_AFTER) compact(node);
}

function execute(node, { client, number, text }) {
  const { data, sessions } = node.memory.machine;
  if (sessions[client]?.number >= number) return;
  const [key, value] = text.split(/[=?]/);
  sessions[client] = { number, result: data[key] ?? null };
  if (!text.endsWith("?")) data[key] = value;
  if (node.memory.role === "leader") node.reply({ client, number }, sessions[client].result);
}

function handleSubmit(node, from, { command }) {
  if (node.memory.role !== "leader") return;
  const { client, number } = command;
  const session = node.memory.machine.sessions[client];
  if (session?.number === number) return node.reply({ client, number }, session.result);
  const isLogged = node.disk.log.some((entry) => entry.command?.client === client && entry.command.number === number);
  if (!isLogged) append(node, command);
}

// Handlers

const HANDLERS = {
  PreVote: handlePreVote, PreVoteGranted: handlePreVoteGranted,
  RequestVote: handleRequestVote, VoteGranted: handleVoteGranted,
  Append: handleAppend, Matched: handleMatched, Mismatch: handleMismatch,
  Chunk: handleChunk, NextChunk: handleNextChunk, Submit: handleSubmit,
};

function onStart(node) {
  if (!node.disk.snapshot) {
    const snapshot = { index: 0, term: 0, text: JSON.stringify({ data: {}, sessions: {} }) };
    node.save({ currentTerm: 0, votedFor: null, log: [], snapshot });
  }
  node.memory = { votes: [], peers: {} };
  loadSnapshot(node);
  stepDown(node, null);
}

function onRequest(node, text, { client, number }) {
  if (node.memory.leader) send(node, node.memory.leader, "Submit", { command: { client, number, text } });
}

function onMessage(node, from, msg) {
  if (msg.term < node.disk.currentTerm) {
    if (["PreVote", "RequestVote", "Append", "Chunk"].includes(msg.type)) send(node, from, "Outdated");
    return;
  }
  if (msg.term > node.disk.currentTerm && msg.type !== "PreVote") {
    node.save({ currentTerm: msg.term, votedFor: null });
    stepDown(node, null);
  }
  HANDLERS[msg.type]?.(node, from, msg);
}

function onTimer(node, name) {
  const isLeader = node.memory.role === "leader";
  if (name === "election" && !isLeader) canvass(node, "precandidate", "PreVote");
  if (name === "heartbeat" && isLeader) {
    for (const id of peersOf(node)) replicate(node, id);
    node.setTimer("heartbeat", "short");
  }
}
