/**
 * Lockstep's own core as a program for the judge. The core expects connections, so this adapter makes them of the judge's
 * messages: each message repeats all frames that the other process has not acknowledged.
 */
import { deserialize, serialize } from 'node:v8';
import { defaultConfig } from '../../protocol/config.ts';
import { foundGroup } from '../../protocol/membership/membership.ts';
import { Replica } from '../../protocol/replica.ts';
import {
  decodeProtocolFrame,
  encodeProtocolFrame,
  encodeVoters,
} from '../../protocol/wire/codec.ts';
import { decodeUtf8, encodeUtf8 } from '../../protocol/wire/utf8.ts';
import { cheapChainHash, cheapGroupHash } from '../../sim/cheap-hash.ts';
import { Disk } from '../../sim/disk.ts';
import { memberFor } from '../../sim/machines.ts';
import { base64Of, bytesOfBase64 } from '../../util/base64.ts';
import { EventPeer } from '../event-peer.ts';
import type { JsonObject } from '../lines.ts';

const chainHash = cheapChainHash(32);
const groupHash = cheapGroupHash(32, 1);
/** Flap damping would keep the highest peer from leading for longer than the first rule allows. */
const config = { ...defaultConfig, yieldMs: 500, yieldMaxMs: 500, dampingMaxMs: 500 };
const member = (id) => memberFor(id, id);
const uuid = (peer, count) =>
  `01890000-0000-7000-8000-${String(peer * 1e6 + count).padStart(12, '0')}`;

export class CorePeer extends EventPeer<JsonObject, JsonObject> {
  disk = new Disk(groupHash);
  /** Each peer's connection: its process, the frames that it has not acknowledged, and the counts of both directions. */
  links = new Map();
  writes = 0;
  delivered = 0;

  onStart(stored, seed) {
    const founding = foundGroup(member(this.peers.at(-1)), {
      id: uuid(0, 0),
      sentAt: 0,
      chainHash,
      groupHash,
    });
    const voters = this.peers.map((id) => ({ ...member(id), address: '' }));
    const first = { ...founding, body: encodeVoters(voters) };
    this.disk.storeFirstEntry({ ...first, hash: chainHash(groupHash, first) }, { isFinal: true });
    for (const id of this.peers) {
      const peer = { member: member(id), bound: true, promised: founding.epoch, nonce: 0 };
      this.disk.apply({ ops: [{ kind: 'known-peer', peer }] });
    }
    for (; stored[this.writes]; this.writes++)
      this.disk.apply({ ops: deserialize(bytesOfBase64(stored[this.writes])) });
    this.process = (stored.process ?? 0) + 1;
    this.store({ process: this.process });
    const durable = this.disk.load(Infinity);
    this.replica = new Replica({
      self: member(this.id),
      nonce: this.process,
      seed,
      config,
      chainHash,
      durable,
    });
    this.show(this.disk.log.slice(0, this.disk.commitIndex));
    this.onTimer('repeat');
  }

  onTimer(name) {
    this.step({ kind: 'tick', wall: this.now });
    if (name !== 'repeat') return;
    this.setTimer('repeat', 200);
    for (const peer of this.others)
      if (this.links.get(peer)?.unacknowledged.length !== 0) this.transmit(peer);
  }

  onWrite(text) {
    this.step({
      kind: 'submit',
      id: uuid(this.id, this.writes),
      sentAt: this.now,
      body: encodeUtf8(text),
    });
  }

  onMessage(from, { acknowledged, first, frames, process, promised, to }) {
    if (process < (this.links.get(from)?.process ?? 0)) return;
    if (process !== this.links.get(from)?.process) {
      if (this.links.delete(from)) this.step({ kind: 'disconnected', peer: from, refused: false });
      this.links.set(from, { process, unacknowledged: [], acknowledged: 0, received: 0 });
      this.step({ kind: 'connected', peer: { ...member(from), promised, nonce: process } });
    }
    const link = this.links.get(from);
    if (to !== this.process) return;
    link.unacknowledged.splice(0, Math.max(0, acknowledged - link.acknowledged));
    link.acknowledged = Math.max(link.acknowledged, acknowledged);
    for (const bytes of frames.slice(link.received - first)) {
      link.received += 1;
      this.replica.step(this.now, { kind: 'activity', from });
      this.step({ kind: 'frame', from, frame: decodeProtocolFrame(bytesOfBase64(bytes)).value });
    }
  }

  transmit(peer) {
    const link = this.links.get(peer);
    this.send(peer, {
      process: this.process,
      promised: this.disk.promised,
      to: link?.process,
      first: link?.acknowledged,
      frames: [...(link?.unacknowledged ?? [])],
      acknowledged: link?.received,
    });
  }

  step(input) {
    this.replica.step(this.now, input);
    const { committed, reads, sends, wakeAt, write } = this.replica.takeReady();
    if (write !== null) {
      this.disk.apply(write);
      this.store({ [this.writes++]: base64Of(serialize(write.ops)) });
    }
    for (const { to, frame } of sends)
      this.links.get(to)?.unacknowledged.push(base64Of(encodeProtocolFrame(frame)));
    for (const to of new Set(sends.map(({ to }) => to))) this.transmit(to);
    this.show(committed);
    this.leader = this.replica.leader;
    this.setTimer('tick', wakeAt === Infinity ? null : Math.max(1, wakeAt - this.now));
    const answers = reads.map((read) => this.disk.answer(read));
    if (write !== null) this.step({ kind: 'persisted', upTo: write.number });
    for (const answer of answers) this.step(answer);
  }

  /** Elections take numbers in the log, so the texts are counted apart. */
  show(entries) {
    for (const { body, kind } of entries)
      if (kind === 'message') this.deliver(++this.delivered, decodeUtf8(body));
  }
}
