// Raft driven by one slow clock, with pre-vote, check-quorum and client sessions. Reads go through the log.
// Each handler wraps the node in a Server, which saves its changes before it sends anything.
const CONFIG = { electionTicks: 12, heartbeatTicks: 3, snapshotRetryTicks: 8, snapshotEvery: 30, keepEntries: 4 };

/** The entries after `base`, which is the last entry that was discarded. */
class Log {
  constructor(stored) { this.stored = stored; }
  get base() { return this.stored.base.index; }
  get last() { return this.base + this.stored.entries.length; }
  entry(index) { return this.stored.entries[index - this.base - 1]; }
  term(index) { return index === this.base ? this.stored.base.term : this.entry(index)?.term; }
  after(index) { return this.stored.entries.slice(index - this.base); }
  replaceAfter(index, entries) { this.stored.entries.splice(index - this.base, Infinity, ...entries); }
  rebase(index, term, entries) { Object.assign(this.stored, { base: { index, term }, entries }); }
}

class Server {
  constructor(node) {
    this.node = node;
    this.s = node.memory;
    this.hard = node.memory.hard;
    this.log = new Log(this.hard.log);
    this.others = node.all.filter(id => id !== node.id);
    this.quorum = Math.floor(node.all.length / 2) + 1;
    this.outbox = [];
    this.dirty = false;
  }

  post(to, type, body) { this.outbox.push([to, { type, term: this.hard.term, ...body }]); }

  harden(fields) {
    Object.assign(this.hard, fields);
    this.dirty = true;
  }

  flush() {
    if (this.dirty) this.node.save(this.hard);
    for (const [to, message] of this.outbox) this.node.send(to, message);
    for (const request of Object.values(this.s.waiting)) {
      const session = this.s.sessions[request.client];
      if (!session || session.number < request.number) continue;
      if (session.number === request.number) this.node.reply(request, session.result);
      delete this.s.waiting[request.client];
    }
  }

  become(role, leader) { Object.assign(this.s, { role, leader, elapsed: 0, grants: [this.node.id], progress: {} }); }

  tick() {
    this.s.elapsed++;
    if (this.s.role === 'leader') this.tickLeader();
    // There is no randomness, so each node waits a little longer than the one before it.
    else if (this.s.elapsed >= CONFIG.electionTicks + 2 * this.node.id) this.campaign('precandidate');
  }

  tickLeader() {
    for (const peer of Object.values(this.s.progress)) if (peer.pause > 0) peer.pause--;
    if (this.s.elapsed % CONFIG.heartbeatTicks === 0) this.others.forEach(id => this.sendHeartbeat(id));
    if (this.s.elapsed >= CONFIG.electionTicks) this.checkQuorum();
  }

  checkQuorum() {
    const peers = Object.values(this.s.progress);
    if (1 + peers.filter(peer => peer.active).length < this.quorum) return this.become('follower', null);
    for (const peer of peers) peer.active = false;
    this.s.elapsed = 0;
  }

  campaign(role) {
    const pre = role === 'precandidate';
    const term = this.hard.term + 1;
    if (!pre) this.harden({ term, vote: this.node.id });
    this.become(role, null);
    const position = { index: this.log.last, logTerm: this.log.term(this.log.last) };
    for (const id of this.others) this.post(id, pre ? 'preVote' : 'vote', { term, ...position });
  }

  isBehind({ index, logTerm }) {
    const ownTerm = this.log.term(this.log.last);
    return logTerm < ownTerm || (logTerm === ownTerm && index < this.log.last);
  }

  onPreVote(from, m) {
    const hasLeader = this.s.leader !== null && this.s.elapsed < CONFIG.electionTicks;
    if (m.term === this.hard.term) return this.post(from, 'newerTerm');
    if (hasLeader || this.isBehind(m)) return;
    this.post(from, 'preVoteOk', { term: m.term });
  }

  onVote(from, m) {
    if ((this.hard.vote ?? from) !== from || this.isBehind(m)) return;
    this.harden({ vote: from });
    this.s.elapsed = 0;
    this.post(from, 'voteOk');
  }

  hasWonWith(from) {
    if (!this.s.grants.includes(from)) this.s.grants.push(from);
    return this.s.grants.length >= this.quorum;
  }

  takeOffice() {
    this.become('leader', this.node.id);
    for (const id of this.others) this.s.progress[id] = { match: 0, next: this.log.last + 1, pause: 0, active: false };
    this.node.lead(this.hard.term);
    this.others.forEach(id => this.sendHeartbeat(id));
  }

  request(text, request) {
    const op = { ...request, text };
    this.s.waiting[request.client] = request;
    if (this.s.role === 'leader') this.propose(op);
    else if (this.s.leader !== null) this.post(this.s.leader, 'propose', { op });
  }

  // A leader writes no empty entry. It logs a retry from an earlier term again, which commits both copies.
  propose(op) {
    if (this.s.role !== 'leader' || this.s.sessions[op.client]?.number >= op.number) return;
    const pending = this.log.after(this.s.commit).filter(entry => entry.term === this.hard.term);
    if (pending.some(entry => entry.op.client === op.client && entry.op.number === op.number)) return;
    this.log.replaceAfter(this.log.last, [{ term: this.hard.term, op }]);
    this.dirty = true;
    this.others.forEach(id => this.sendEntries(id));
  }

  sendHeartbeat(to) { this.post(to, 'heartbeat', { commit: Math.min(this.s.commit, this.s.progress[to].match) }); }

  sendEntries(to) {
    const peer = this.s.progress[to];
    const index = peer.next - 1;
    if (peer.pause > 0) return;
    if (index < this.log.base) {
      peer.pause = CONFIG.snapshotRetryTicks;
      return this.post(to, 'snapshot', { snapshot: this.hard.snapshot });
    }
    const entries = this.log.after(index);
    this.post(to, 'append', { index, logTerm: this.log.term(index), entries, commit: this.s.commit });
    peer.next = this.log.last + 1;
  }

  onAppend(from, { index, logTerm, entries, commit }) {
    if (index < this.s.commit) return this.post(from, 'ack', { index: this.s.commit });
    if (this.log.term(index) !== logTerm) return this.post(from, 'reject', { hint: this.s.commit });
    if (entries.some((entry, i) => this.log.term(index + i + 1) !== entry.term)) {
      this.log.replaceAfter(index, entries);
      this.dirty = true;
    }
    this.commitTo(Math.min(commit, index + entries.length));
    this.post(from, 'ack', { index: index + entries.length });
  }

  onSnapshot(from, { snapshot }) {
    const hasEntries = snapshot.index <= this.s.commit || this.log.term(snapshot.index) === snapshot.term;
    if (hasEntries) this.commitTo(snapshot.index);
    else {
      this.log.rebase(snapshot.index, snapshot.term, []);
      this.harden({ snapshot });
      this.restore();
    }
    this.post(from, 'ack', { index: this.s.commit });
  }

  onFollowerAnswer(from, m) {
    const peer = this.s.progress[from];
    peer.active = true;
    if (m.type === 'reject') peer.next = Math.max(peer.match, m.hint) + 1;
    if (m.type === 'ack') {
      if (m.index <= peer.match) return;
      Object.assign(peer, { match: m.index, next: Math.max(peer.next, m.index + 1), pause: 0 });
      this.advanceCommit();
    }
    const isMissingEntries = m.type === 'ack' ? peer.next <= this.log.last : peer.match < this.log.last;
    if (isMissingEntries) this.sendEntries(from);
  }

  advanceCommit() {
    const matches = [this.log.last, ...this.others.map(id => this.s.progress[id].match)];
    const index = matches.sort((a, b) => b - a)[this.quorum - 1];
    if (index <= this.s.commit || this.log.term(index) !== this.hard.term) return;
    this.commitTo(index);
    this.others.forEach(id => this.sendHeartbeat(id));
  }

  commitTo(index) {
    while (this.s.commit < index) this.apply(this.log.entry(++this.s.commit).op);
    if (this.s.commit - this.hard.snapshot.index >= CONFIG.snapshotEvery) this.compact();
  }

  apply({ client, number, text }) {
    if (this.s.sessions[client]?.number >= number) return;
    const [key, value] = text.split(/[=?]/);
    this.s.sessions[client] = { number, result: this.s.kv[key] ?? null };
    if (text.includes('=')) this.s.kv[key] = value;
  }

  // A few applied entries stay, so that a follower that is only just behind needs no snapshot.
  compact() {
    const index = this.s.commit;
    const state = structuredClone({ kv: this.s.kv, sessions: this.s.sessions });
    this.harden({ snapshot: { index, term: this.log.term(index), ...state } });
    const base = this.s.commit - CONFIG.keepEntries;
    this.log.rebase(base, this.log.term(base), this.log.after(base));
  }

  restore() {
    const { index, kv, sessions } = structuredClone(this.hard.snapshot);
    Object.assign(this.s, { commit: index, kv, sessions });
  }

  receive(from, m) {
    const isFromLeader = ['append', 'heartbeat', 'snapshot'].includes(m.type);
    if (m.term < this.hard.term) {
      if (isFromLeader || m.type === 'preVote') this.post(from, 'newerTerm');
      return;
    }
    if (m.term > this.hard.term && !m.type.startsWith('preVote')) {
      this.harden({ term: m.term, vote: null });
      this.become('follower', null);
    }
    if (isFromLeader) this.become('follower', from);
    const { role } = this.s;
    switch (m.type) {
      case 'preVote': return this.onPreVote(from, m);
      case 'vote': return this.onVote(from, m);
      case 'append': return this.onAppend(from, m);
      case 'snapshot': return this.onSnapshot(from, m);
      case 'heartbeat':
        this.commitTo(m.commit);
        return this.post(from, 'alive');
      case 'preVoteOk':
        if (role !== 'precandidate' || m.term !== this.hard.term + 1) return;
        if (this.hasWonWith(from)) this.campaign('candidate');
        return;
      case 'voteOk':
        if (role === 'candidate' && this.hasWonWith(from)) this.takeOffice();
        return;
      case 'propose': return this.propose(m.op);
      case 'ack': case 'reject': case 'alive':
        if (role === 'leader') this.onFollowerAnswer(from, m);
    }
  }
}

function serve(node, action) {
  const server = new Server(node);
  action(server);
  server.flush();
}

function onStart(node) {
  const snapshot = { index: 0, term: 0, kv: {}, sessions: {} };
  const blank = { term: 0, vote: null, snapshot, log: { base: { index: 0, term: 0 }, entries: [] } };
  node.memory = { hard: { ...blank, ...structuredClone(node.disk) }, waiting: {} };
  serve(node, server => { server.restore(); server.become('follower', null); });
  node.setTimer('tick', 'short');
}
function onTimer(node) { node.setTimer('tick', 'short'); serve(node, server => server.tick()); }
function onRequest(node, text, request) { serve(node, server => server.request(text, request)); }
function onMessage(node, from, message) { serve(node, server => server.receive(from, message)); }
