// Multi-Paxos on a slow clock. A node keeps the chosen prefix of the log, and its votes for the slots after it.
// A small gap is filled in one message. A node that is far behind fetches the log page by page.
const ELECTION_TICKS = 14;
const HEARTBEAT_TICKS = 2;
const FAR_BEHIND = 16;
const PAGE_SIZE = 5;
const REFETCH_TICKS = 3;
const GIVE_UP_TICKS = 10;

function peers(node) {
  return node.all.filter(id => id !== node.id);
}

function is_quorum(node, ids) {
  return 2 * ids.length > node.all.length;
}

function add_once(ids, id) {
  if (!ids.includes(id)) ids.push(id);
}

function persist(node) {
  const { promised, chosen, votes } = node.memory;
  node.save({ promised, chosen, votes });
}

// ---- learner ----

// Takes the chosen values of the slots from `first` on. They may overlap the prefix.
function learn(node, first, values) {
  const me = node.memory;
  const known = me.chosen.length;
  if (first > known || first + values.length <= known) return;
  me.chosen.push(...values.slice(known - first));
  for (let slot = known; slot < me.chosen.length; slot++) delete me.votes[slot];
  persist(node);
  for (let slot = known; slot < me.chosen.length; slot++) node.decide(me.chosen[slot], slot);
}

// A vote in the leader's own ballot is for the value that the leader has seen chosen.
function on_heartbeat(node, from, { ballot, length }) {
  const me = node.memory;
  const values = [];
  for (let slot = me.chosen.length; slot < length && me.votes[slot]?.ballot === ballot; slot++) {
    values.push(me.votes[slot].value);
  }
  learn(node, me.chosen.length, values);
  const lag = length - me.chosen.length;
  if (lag >= FAR_BEHIND) start_catch_up(node, from, length);
  else if (lag > 0 && !me.catch_up) node.send(from, { type: "gap", first: me.chosen.length });
}

function on_gap(node, from, { first }) {
  const { role, promised, chosen } = node.memory;
  if (role !== "leader") return;
  node.send(from, { type: "fill", ballot: promised, first, values: chosen.slice(first, first + FAR_BEHIND) });
}

// ---- catch-up ----

function start_catch_up(node, source, target) {
  const me = node.memory;
  if (me.catch_up || me.role === "leader" || target <= me.chosen.length) return;
  me.role = "follower";
  me.catch_up = { source, target, idle: 0 };
  fetch_page(node);
}

function fetch_page(node) {
  const { catch_up, chosen } = node.memory;
  node.send(catch_up.source, { type: "fetch", page: Math.floor(chosen.length / PAGE_SIZE) });
}

function on_fetch(node, from, { page }) {
  const first = page * PAGE_SIZE;
  const values = node.memory.chosen.slice(first, first + PAGE_SIZE);
  node.send(from, { type: "page", page, values });
}

function on_page(node, from, { page, values }) {
  const me = node.memory;
  if (me.role === "leader") return;
  const known = me.chosen.length;
  learn(node, page * PAGE_SIZE, values);
  if (!me.catch_up || me.chosen.length === known) return;
  me.catch_up.idle = 0;
  if (me.chosen.length < me.catch_up.target) fetch_page(node);
  else me.catch_up = null;
}

function tick_catch_up(node) {
  const me = node.memory;
  me.catch_up.idle++;
  if (me.catch_up.idle >= GIVE_UP_TICKS) me.catch_up = null;
  else if (me.catch_up.idle % REFETCH_TICKS === 0) fetch_page(node);
}

// ---- acceptor ----

// Returns whether the ballot is current. If so, this node follows its owner.
function follow(node, owner, ballot) {
  const me = node.memory;
  if (ballot < me.promised) {
    node.send(owner, { type: "preempted", promised: me.promised });
    return false;
  }
  raise_promise(node, ballot);
  me.leader = owner;
  me.silence = 0;
  return true;
}

function raise_promise(node, ballot) {
  const me = node.memory;
  if (ballot <= me.promised) return;
  Object.assign(me, { promised: ballot, role: "follower", leader: null, silence: 0, proposals: {} });
  persist(node);
}

function on_prepare(node, from, { ballot, first }) {
  const { chosen, votes } = node.memory;
  if (chosen.length - first >= FAR_BEHIND) return node.send(from, { type: "behind", length: chosen.length });
  if (!follow(node, from, ballot)) return;
  node.send(from, { type: "promise", ballot, first, values: chosen.slice(first), votes });
}

function on_accept(node, from, { ballot, values }) {
  const me = node.memory;
  for (const [slot, value] of Object.entries(values)) {
    if (Number(slot) >= me.chosen.length) me.votes[slot] = { ballot, value };
  }
  persist(node);
  node.send(from, { type: "accepted", ballot, slots: Object.keys(values) });
}

// ---- proposer ----

function campaign(node) {
  const me = node.memory;
  const round = Math.floor(me.promised / 10) + 1;
  raise_promise(node, 10 * round + node.id);
  me.role = "candidate";
  me.promisers = [];
  me.recovered = {};
  node.broadcast({ type: "prepare", ballot: me.promised, first: me.chosen.length });
}

function on_promise(node, from, { ballot, first, values, votes }) {
  const me = node.memory;
  if (me.role !== "candidate" || ballot !== me.promised) return;
  learn(node, first, values);
  for (const [slot, vote] of Object.entries(votes)) {
    if (vote.ballot > (me.recovered[slot]?.ballot ?? 0)) me.recovered[slot] = vote;
  }
  add_once(me.promisers, from);
  if (is_quorum(node, me.promisers)) take_over(node);
}

function take_over(node) {
  const me = node.memory;
  me.role = "leader";
  node.lead(me.promised);
  me.next_slot = Math.max(me.chosen.length, ...Object.keys(me.recovered).map(slot => Number(slot) + 1));
  for (let slot = me.chosen.length; slot < me.next_slot; slot++) {
    me.proposals[slot] = { value: me.recovered[slot]?.value ?? null, acceptors: [] };
  }
  me.recovered = {};
  beat(node);
}

function propose(node, value) {
  const me = node.memory;
  if (me.role !== "leader" || me.chosen.includes(value)) return;
  if (Object.values(me.proposals).some(proposal => proposal.value === value)) return;
  const slot = me.next_slot++;
  me.proposals[slot] = { value, acceptors: [] };
  node.broadcast({ type: "accept", ballot: me.promised, values: { [slot]: value } });
}

function on_accepted(node, from, { ballot, slots }) {
  const me = node.memory;
  if (me.role !== "leader" || ballot !== me.promised) return;
  for (const slot of slots) if (me.proposals[slot]) add_once(me.proposals[slot].acceptors, from);
  const values = [];
  for (let slot = me.chosen.length; me.proposals[slot] && is_quorum(node, me.proposals[slot].acceptors); slot++) {
    values.push(me.proposals[slot].value);
    delete me.proposals[slot];
  }
  learn(node, me.chosen.length, values);
}

// Sends the heartbeats, and repeats the open proposals to those who have not accepted them.
function beat(node) {
  const { promised: ballot, chosen, proposals } = node.memory;
  for (const id of peers(node)) node.send(id, { type: "heartbeat", ballot, length: chosen.length });
  for (const id of node.all) {
    const open = Object.entries(proposals).filter(([, proposal]) => !proposal.acceptors.includes(id));
    const values = Object.fromEntries(open.map(([slot, proposal]) => [slot, proposal.value]));
    if (open.length > 0) node.send(id, { type: "accept", ballot, values });
  }
}

// ---- handlers ----

function onStart(node) {
  const { promised = 0, chosen = [], votes = {} } = structuredClone(node.disk);
  node.memory = {
    promised, chosen, votes,
    role: "follower", leader: null, ticks: 0, silence: 0, catch_up: null,
    promisers: [], recovered: {}, proposals: {}, next_slot: 0,
  };
  chosen.forEach((value, slot) => node.decide(value, slot));
  node.setTimer("tick", "short");
}

function onTimer(node) {
  const me = node.memory;
  node.setTimer("tick", "short");
  me.ticks++;
  if (me.catch_up) tick_catch_up(node);
  else if (me.role !== "leader") {
    me.silence++;
    if (me.silence >= ELECTION_TICKS + 2 * node.id) campaign(node);
  } else if (me.ticks % HEARTBEAT_TICKS === 0) beat(node);
}

function onRequest(node, value) {
  const { role, leader } = node.memory;
  if (role === "leader") propose(node, value);
  else if (leader !== null) node.send(leader, { type: "forward", value });
}

function onMessage(node, from, msg) {
  const needs_leader = ["accept", "heartbeat", "fill"].includes(msg.type);
  if (needs_leader && !follow(node, from, msg.ballot)) return;
  switch (msg.type) {
    case "forward": return propose(node, msg.value);
    case "prepare": return on_prepare(node, from, msg);
    case "promise": return on_promise(node, from, msg);
    case "accept": return on_accept(node, from, msg);
    case "accepted": return on_accepted(node, from, msg);
    case "preempted": return raise_promise(node, msg.promised);
    case "heartbeat": return on_heartbeat(node, from, msg);
    case "gap": return on_gap(node, from, msg);
    case "fill": return learn(node, msg.first, msg.values);
    case "behind": return start_catch_up(node, from, msg.length);
    case "fetch": return on_fetch(node, from, msg);
    case "page": return on_page(node, from, msg);
  }
}
