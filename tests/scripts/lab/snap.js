// Raft with pre-vote and snapshots that travel in two chunks. Reads go through the log.
const SNAPSHOT_EVERY = 4;
const MAX_BATCH = 5;

const majority = node => Math.floor(node.all.length / 2) + 1;
const others = node => node.all.filter(id => id !== node.id);
const lastIndex = s => s.snapshot.index + s.log.length;
const entryAt = (s, index) => s.log[index - s.snapshot.index - 1];
const termAt = (s, index) => index === s.snapshot.index ? s.snapshot.term : entryAt(s, index)?.term;

function onStart(node) {
  const saved = structuredClone(node.disk);
  const snapshot = saved.snapshot ?? { index: 0, term: 0, kv: {}, sessions: {} };
  node.memory = {
    role: "follower", leader: null, currentTerm: saved.currentTerm ?? 0, votedFor: saved.votedFor ?? null,
    log: saved.log ?? [], snapshot, kv: { ...snapshot.kv }, sessions: structuredClone(snapshot.sessions),
    commitIndex: snapshot.index, lastApplied: snapshot.index, incoming: null, waiting: {}, votes: [],
  };
  node.setTimer("election");
}

function becomeFollower(node, term) {
  const s = node.memory;
  if (term > s.currentTerm) {
    s.currentTerm = term;
    s.votedFor = null;
    s.leader = null;
    node.save({ currentTerm: term, votedFor: null });
  }
  if (s.role === "leader") node.setTimer("election");
  s.role = "follower";
}

function askForVotes(node, type, term) {
  const s = node.memory;
  s.votes = [node.id];
  for (const id of others(node)) node.send(id, { type, term, lastIndex: lastIndex(s), lastTerm: termAt(s, lastIndex(s)) });
}

function upToDate(s, msg) {
  const mine = termAt(s, lastIndex(s));
  return msg.lastTerm > mine || (msg.lastTerm === mine && msg.lastIndex >= lastIndex(s));
}

function onTimer(node, name) {
  const s = node.memory;
  if (name === "election" && s.role !== "leader") {
    s.role = "precandidate";
    askForVotes(node, "PreVote", s.currentTerm + 1);
    node.setTimer("election");
  } else if (name === "heartbeat" && s.role === "leader") {
    for (const id of others(node)) replicate(node, id);
    node.setTimer("heartbeat", "short");
  }
}

function replicate(node, to) {
  const s = node.memory;
  const next = s.nextIndex[to];
  if (next <= s.snapshot.index) {
    const head = { type: "Chunk", term: s.currentTerm, index: s.snapshot.index, lastTerm: s.snapshot.term };
    node.send(to, { ...head, part: "kv", data: s.snapshot.kv });
    node.send(to, { ...head, part: "sessions", data: s.snapshot.sessions });
    return;
  }
  const start = next - s.snapshot.index - 1;
  node.send(to, {
    type: "Append", term: s.currentTerm, prevIndex: next - 1, prevTerm: termAt(s, next - 1),
    entries: s.log.slice(start, start + MAX_BATCH), commit: s.commitIndex,
  });
}

function submit(node, command) {
  const s = node.memory;
  s.log.push({ term: s.currentTerm, command });
  node.save({ log: s.log });
  for (const id of others(node)) replicate(node, id);
}

function onRequest(node, value, request) {
  const s = node.memory;
  const session = s.sessions[request.client];
  if (session && session.number === request.number) return node.reply(request, session.result);
  s.waiting[request.client] = request.number;
  if (s.role === "leader") submit(node, { value, request });
  else if (s.leader) node.send(s.leader, { type: "Forward", command: { value, request } });
}

function execute(node, { value, request }) {
  const s = node.memory;
  const session = s.sessions[request.client];
  if (session && session.number >= request.number) return;
  const [key, written] = value.endsWith("?") ? [value.slice(0, -1)] : value.split("=");
  const result = s.kv[key] ?? null;
  if (written !== undefined) s.kv[key] = written;
  s.sessions[request.client] = { number: request.number, result };
  if (s.waiting[request.client] === request.number) node.reply(request, result);
}

function applyCommitted(node) {
  const s = node.memory;
  while (s.lastApplied < s.commitIndex) {
    const { command } = entryAt(s, ++s.lastApplied);
    node.decide(command, s.lastApplied);
    if (command) execute(node, command);
    if (s.lastApplied - s.snapshot.index >= SNAPSHOT_EVERY) takeSnapshot(node, s.lastApplied);
  }
}

function takeSnapshot(node, index) {
  const s = node.memory;
  const snapshot = { index, term: termAt(s, index), kv: { ...s.kv }, sessions: structuredClone(s.sessions) };
  s.log = s.log.slice(index - s.snapshot.index);
  s.snapshot = snapshot;
  node.save({ log: s.log, snapshot });
}

function installSnapshot(node, { index, term, kv, sessions }) {
  const s = node.memory;
  s.log = termAt(s, index) === term ? s.log.slice(index - s.snapshot.index) : [];
  s.snapshot = { index, term, kv, sessions };
  node.save({ log: s.log, snapshot: s.snapshot });
  s.kv = { ...kv };
  s.sessions = structuredClone(sessions);
  s.commitIndex = s.lastApplied = index;
}

function onMessage(node, from, msg) {
  const s = node.memory;
  if (msg.type !== "PreVote" && msg.term > s.currentTerm) becomeFollower(node, msg.term);
  const answer = (type, fields) => node.send(from, { type, term: s.currentTerm, ...fields });
  switch (msg.type) {
    case "Forward":
      if (s.role === "leader") submit(node, msg.command);
      break;
    case "PreVote":
      answer("PreVoteReply", { wanted: msg.term, granted: msg.term > s.currentTerm && upToDate(s, msg) });
      break;
    case "PreVoteReply":
      if (s.role !== "precandidate" || msg.wanted !== s.currentTerm + 1 || !msg.granted) break;
      if (!s.votes.includes(from)) s.votes.push(from);
      if (s.votes.length < majority(node)) break;
      Object.assign(s, { role: "candidate", leader: null, currentTerm: s.currentTerm + 1, votedFor: node.id });
      node.save({ currentTerm: s.currentTerm, votedFor: node.id });
      askForVotes(node, "Vote", s.currentTerm);
      break;
    case "Vote": {
      const granted = msg.term === s.currentTerm && (s.votedFor === null || s.votedFor === from) && upToDate(s, msg);
      if (granted) {
        s.votedFor = from;
        node.save({ votedFor: from });
        node.setTimer("election");
      }
      answer("VoteReply", { granted });
      break;
    }
    case "VoteReply":
      if (s.role !== "candidate" || msg.term !== s.currentTerm || !msg.granted) break;
      if (!s.votes.includes(from)) s.votes.push(from);
      if (s.votes.length < majority(node)) break;
      Object.assign(s, { role: "leader", leader: node.id, nextIndex: {}, matchIndex: {} });
      for (const id of others(node)) { s.nextIndex[id] = lastIndex(s) + 1; s.matchIndex[id] = 0; }
      node.lead(s.currentTerm);
      submit(node, null);
      node.setTimer("heartbeat", "short");
      break;
    case "Append": {
      if (msg.term < s.currentTerm) { answer("Stale", {}); break; }
      becomeFollower(node, msg.term);
      s.leader = from;
      node.setTimer("election");
      if (msg.prevIndex < s.snapshot.index) { answer("AppendReply", { ok: true, match: s.snapshot.index }); break; }
      if (termAt(s, msg.prevIndex) !== msg.prevTerm) {
        answer("AppendReply", { ok: false, retry: Math.min(msg.prevIndex, s.commitIndex + 1) });
        break;
      }
      let index = msg.prevIndex, changed = false;
      for (const entry of msg.entries) {
        if (termAt(s, ++index) === entry.term) continue;
        s.log.length = index - s.snapshot.index - 1;
        s.log.push(entry);
        changed = true;
      }
      if (changed) node.save({ log: s.log });
      answer("AppendReply", { ok: true, match: index });
      s.commitIndex = Math.max(s.commitIndex, Math.min(msg.commit, index));
      applyCommitted(node);
      break;
    }
    case "AppendReply": {
      if (s.role !== "leader" || msg.term !== s.currentTerm) break;
      if (!msg.ok) { s.nextIndex[from] = Math.max(s.matchIndex[from] + 1, msg.retry); break; }
      s.matchIndex[from] = Math.max(s.matchIndex[from], msg.match);
      s.nextIndex[from] = s.matchIndex[from] + 1;
      const n = [lastIndex(s), ...Object.values(s.matchIndex)].sort((a, b) => b - a)[majority(node) - 1];
      if (n > s.commitIndex && termAt(s, n) === s.currentTerm) s.commitIndex = n;
      applyCommitted(node);
      break;
    }
    case "Chunk":
      if (msg.term < s.currentTerm) { answer("Stale", {}); break; }
      becomeFollower(node, msg.term);
      s.leader = from;
      node.setTimer("election");
      if (msg.index > s.lastApplied) {
        if (s.incoming?.index !== msg.index) s.incoming = {};
        Object.assign(s.incoming, { index: msg.index, term: msg.lastTerm, [msg.part]: msg.data });
        if (!s.incoming.kv || !s.incoming.sessions) break;
        installSnapshot(node, s.incoming);
        s.incoming = null;
      }
      answer("Installed", { index: msg.index });
      break;
    case "Installed":
      if (s.role !== "leader" || msg.term !== s.currentTerm) break;
      s.matchIndex[from] = Math.max(s.matchIndex[from], msg.index);
      s.nextIndex[from] = s.matchIndex[from] + 1;
      break;
  }
}
