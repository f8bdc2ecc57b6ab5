/** A peer that passes all stages: Multi-Paxos on whole logs, led by the highest peer that is heard. Its methods are small, so that a planted mistake can replace one. */
import { EventPeer } from '../event-peer.ts';
import type { JsonObject } from '../lines.ts';

export class QuorumPeer extends EventPeer<JsonObject, JsonObject> {
  heardAt = new Map();
  promised = 0;
  accepted = { ballot: 0, log: [] };
  pending = [];
  delivered = [];
  /** The highest ballot that a refusal has named. */
  seen = 0;
  ballot = 0;
  /** Null unless this peer is a candidate. */
  promises = null;
  /** Null unless this peer has won its ballot. */
  lengths = null;
  log = [];
  commit = 0;

  onStart(disk) {
    Object.assign(this, disk);
    for (const peer of this.peers) this.heardAt.set(peer, this.now);
    this.onTimer();
  }

  onTimer() {
    this.setTimer('beat', 200);
    for (const peer of this.others) this.send(peer, { type: 'ALIVE' });
    const heard = this.peers.filter((peer) => this.now - this.heardAt.get(peer) < 700);
    this.leader = Math.max(this.id, ...heard);
    if (this.leader !== this.id) [this.ballot, this.promises, this.lengths] = [0, null, null];
    else if (this.ballot === 0 || this.ballot < Math.max(this.seen, this.promised)) {
      this.ballot = (Math.floor(Math.max(this.seen, this.promised) / 10) + 1) * 10 + this.id;
      [this.promises, this.lengths] = [new Map(), null];
    }
    if (this.promises) this.toAll({ type: 'PREPARE', ballot: this.ballot });
    if (this.lengths) this.replicate();
    for (const text of this.pending) this.tell(this.leader, { type: 'SUBMIT', text });
  }

  onWrite(text) {
    this.pending.push(text);
    this.store({ pending: this.pending });
    this.tell(this.leader, { type: 'SUBMIT', text });
  }

  tell(to, body) {
    if (to === this.id) this.onMessage(to, structuredClone(body));
    else this.send(to, structuredClone(body));
  }

  toAll(body) {
    for (const peer of this.peers) this.tell(peer, body);
  }

  onMessage(from, body) {
    this.heardAt.set(from, this.now);
    const { ballot, type } = body;
    if (type === 'PREPARE' || type === 'ACCEPT') {
      if (this.refuses(body)) return this.tell(from, { type: 'REFUSE', promised: this.promised });
      if (ballot > this.promised) this.promise(ballot);
      if (type === 'ACCEPT') this.onAccept(from, body);
      else this.tell(from, { type: 'PROMISE', ballot, accepted: this.accepted });
    }
    if (type === 'REFUSE') this.seen = Math.max(this.seen, body.promised);
    if (type === 'PROMISE' && this.promises && this.isCurrent(body)) this.onPromise(from, body);
    if (type === 'ACK' && this.lengths && this.isCurrent(body)) this.onAck(from, body);
    if (type === 'SUBMIT' && this.lengths && !this.log.includes(body.text)) {
      this.log.push(body.text);
      this.replicate();
    }
  }

  refuses({ ballot }) {
    return ballot < this.promised;
  }

  isCurrent({ ballot }) {
    return ballot === this.ballot;
  }

  isQuorum(count) {
    return count > this.peers.length / 2;
  }

  promise(ballot) {
    this.promised = ballot;
    this.store({ promised: ballot });
  }

  newest(states) {
    return states.toSorted((a, b) => b.ballot - a.ballot || b.log.length - a.log.length)[0];
  }

  onPromise(from, { accepted }) {
    this.promises.set(from, accepted);
    if (!this.isQuorum(this.promises.size)) return;
    this.log = [...this.newest([...this.promises.values()]).log];
    [this.promises, this.lengths, this.commit] = [null, new Map(), 0];
    this.replicate();
  }

  replicate() {
    this.toAll({ type: 'ACCEPT', ballot: this.ballot, log: this.log, commit: this.commit });
  }

  isNews({ ballot, log }) {
    return ballot > this.accepted.ballot || log.length > this.accepted.log.length;
  }

  onAccept(from, body) {
    const { ballot, commit, log } = body;
    if (this.isNews(body)) {
      this.accepted = { ballot, log };
      this.store({ accepted: this.accepted });
    }
    for (const text of log.slice(this.delivered.length, commit)) {
      this.deliver(this.delivered.push(text), text);
      if (!this.pending.includes(text)) continue;
      this.pending = this.pending.filter((other) => other !== text);
      this.store({ pending: this.pending });
    }
    if (commit < log.length) this.tell(from, { type: 'ACK', ballot, length: log.length });
  }

  onAck(from, { length }) {
    this.lengths.set(from, Math.max(length, this.lengths.get(from) ?? 0));
    const count = [...this.lengths.values()].filter((other) => other >= length).length;
    if (length <= this.commit || !this.isQuorum(count)) return;
    this.commit = length;
    this.replicate();
  }
}
