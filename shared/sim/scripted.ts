/**
 * The simulator without randomness, on which protocol scripts run. Frames and writes take one millisecond, and a script
 * can hold or drop frames, cut connections, and pause or crash peers. The usual checkers run after each step and throw
 * on a violation.
 */
import { defaultConfig } from '../protocol/config.ts';
import { describeReplica } from '../protocol/describe.ts';
import type { ProtocolFrame } from '../protocol/frames.ts';
import { foundGroup } from '../protocol/membership/membership.ts';
import type { Input, Inspection, Ready } from '../protocol/ready.ts';
import type { Replica } from '../protocol/replica.ts';
import type { MessageId, PeerId } from '../protocol/types.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { assert, must } from '../util/assert.ts';
import { Random } from '../util/random.ts';
import { realCore } from './core-under-test.ts';
import { isRemoved } from './departures.ts';
import type { DiskQueue } from './disk.ts';
import type { NetworkDirection, Host, RefusalReason } from './host.ts';
import { SimCluster } from './machines.ts';
import { type SimOptions, drawOptions } from './options.ts';
import { type Frame, Transcript } from './transcript.ts';

/** Selects the frames that a rule applies to; null matches anything. */
export interface FramePattern {
  readonly kind: ProtocolFrame['kind'] | null;
  readonly from: PeerId | null;
  readonly to: PeerId | null;
}

interface Rule {
  readonly does: 'hold' | 'lose';
  readonly pattern: FramePattern;
}

/** Peers never dial by themselves: the script makes all connections. */
const SCRIPT_OPTIONS: SimOptions = {
  ...drawOptions(0, 0),
  config: defaultConfig,
  mixed: false,
  delayMs: [1, 0],
  redialMs: Infinity,
  closeReportDelayMs: 0,
  turnMs: 0,
  drift: 0,
  wire: true,
  watch: true,
};

const NETWORK_BEHAVIOUR = {
  burstMax: 1,
  timeoutMs: [Infinity, 0],
  losesFrames: false,
  spacingMs: 0,
} as const;

/** A stub for `Random`: minimum latencies, as much as possible survives a failure, and no random faults. */
class FixedRandom extends Random {
  /** Twice the number of the next process, because each process draws two values: its nonce and its core's seed. */
  #next: number;

  constructor(id: PeerId) {
    super(id);
    this.#next = 2 * (100 * id + 1);
  }

  override uint32(): number {
    return Math.floor(this.#next++ / 2);
  }

  override unit(): number {
    return 0;
  }

  override below(bound: number): number {
    return bound - 1;
  }

  override chance(): boolean {
    return false;
  }
}

/** The peers, connections and clock of one script. */
export class ScriptedCluster extends SimCluster {
  readonly transcript = new Transcript();
  /** Frames that a rule holds back, oldest first. */
  held: Frame[] = [];
  /** The peers whose processes read their mail first. */
  readonly awaitingMail = new Set<PeerId>();
  #rules: Rule[] = [];
  readonly #heldDisks = new Set<Host>();

  constructor() {
    const onSend = (from: Host, to: PeerId, message: ProtocolFrame): boolean =>
      this.#applyRules(from, { from: from.id, to, message });
    super(realCore, SCRIPT_OPTIONS, { onSend }, NETWORK_BEHAVIOUR);
  }

  protected override randomFor(_index: number, id: PeerId): Random {
    return new FixedRandom(id);
  }

  protected override awaitsMail({ id }: Host): boolean {
    return this.awaitingMail.has(id);
  }

  // ---- peers -----------------------------------------------------------------------------------

  #find(id: PeerId): Host | undefined {
    return this.hosts.find((host) => host.id === id);
  }

  host(id: PeerId): Host {
    return must(this.#find(id), `there is no peer ${id}`);
  }

  /** A peer's host, created if necessary. */
  hostFor(id: PeerId): Host {
    return this.#find(id) ?? this.addHost(id);
  }

  replica(id: PeerId): Replica {
    return must(this.host(id).replica, `peer ${id} does not run`);
  }

  describe(id: PeerId): string {
    const { replica } = this.host(id);
    return replica === null ? 'down' : describeReplica(replica.inspect(), this.transcript.nameOf);
  }

  /** The hosts whose process runs, sorted by id. */
  running(): Host[] {
    return this.hosts.filter((host) => host.running).sort((a, b) => a.id - b.id);
  }

  /** Writes entry 1 to the disk of a new machine, and starts it. */
  found(id: PeerId): void {
    const host = this.hostFor(id);
    const entry = foundGroup(host.self, {
      id: '01890000-0000-7000-8000-ffffffffffff',
      sentAt: 0,
      chainHash: this.chainHash,
      groupHash: this.groupHash,
    });
    this.checkers.begin(entry);
    host.disk.storeFirstEntry(entry, { isFinal: false });
    this.startPeer(id);
  }

  /** Starts a peer's process and connects it to all running peers. */
  startPeer(id: PeerId): void {
    const host = this.hostFor(id);
    assert(!host.running, `peer ${id} runs already`);
    this.transcript.onStart(id);
    this.start(host, []);
    for (const other of this.running()) if (other !== host) this.connect(id, other.id);
  }

  /** A resumed process ticks first, then receives its queued inputs. */
  override resume(host: Host): void {
    super.resume(host);
    this.input(host, { kind: 'tick', wall: this.wall(host) });
  }

  /** Replaces the data folder: an empty one, with a new key, or the copy taken earlier. */
  replaceFolder(id: PeerId, by: 'empty' | 'old'): void {
    const host = this.host(id);
    assert(!host.running, `peer ${id} runs`);
    // A flagged backup replaces the folder permanently, and all guarantees apply to its peer.
    if (by === 'old' && host.snapshot?.isStale === true) this.rollBack(host);
    else this.swapFolder(host, by);
  }

  /** Replaces the data folder for good with the copy taken earlier. */
  rollBack(host: Host): void {
    this.checkers.lose(host);
    host.disk = must(host.snapshot, 'a copy was taken').clone();
  }

  /** Replaces a host's stored log from `seq` on with a different but self-consistent history. */
  spoil(id: PeerId, seq: number): void {
    const host = this.host(id);
    assert(!host.running, `peer ${id} runs`);
    host.disk.corruptFrom(seq, this.chainHash);
    host.folder = 'spoilt';
  }

  /** Submits at peer `id` a message that the script calls `name`, optionally as the removal of another peer. */
  send(id: PeerId, name: string, bytes: number, removes: PeerId | null = null): MessageId {
    const { names } = this.transcript;
    assert(![...names.values()].includes(name), `${name} was sent already`);
    const number = (names.size + 1).toString(16).padStart(12, '0');
    const message = {
      id: `01890000-0000-7000-8000-${number}`,
      body: encodeUtf8(name.padEnd(bytes, '.')),
    };
    names.set(message.id, name);
    const host = this.host(id);
    assert(host.state === 'up', `peer ${id} is ${host.state}`);
    const who = removes === null ? null : this.host(removes).self.key;
    this.submit(host, message, who === null ? null : { kind: 'removal', who });
    this.drain(host);
    return message.id;
  }

  /** Gives a process one input and processes its output. */
  input(host: Host, input: Input): void {
    assert(host.state === 'up', `peer ${host.id} is ${host.state}`);
    this.stepReplica(host, input);
    this.drain(host);
  }

  override stepReplica(host: Host, input: Input): void {
    if (input.kind === 'frame')
      this.transcript.onFrame({ from: input.from, to: host.id, message: input.frame });
    super.stepReplica(host, input);
  }

  protected override afterTurn(host: Host, ready: Ready, inspection: Inspection): void {
    this.transcript.onTurn(host.id, ready, inspection);
  }

  // ---- connections -----------------------------------------------------------------------------

  /** Only the script makes connections. */
  protected override admit(): boolean {
    return false;
  }

  /** A removed peer exits. Any other refused peer keeps running, so that scripts can show how the rest treat it. */
  protected override refuse(host: Host, reason: RefusalReason): void {
    if (reason !== 'REMOVED' || !host.running) return;
    this.transcript.show(`${host.id} is removed`);
    this.end(host, 'refused', false);
  }

  #direction(from: PeerId, to: PeerId): NetworkDirection {
    const sender = this.hostFor(from);
    const pair = this.network.pairOf(sender, this.hostFor(to));
    return must(pair, 'nobody has a link with itself').directionFrom(sender);
  }

  /** Opens a new connection between two running peers, unless the network between them is cut. */
  connect(a: PeerId, b: PeerId): void {
    const there = this.#direction(a, b);
    const back = this.#direction(b, a);
    if (there.blocked || back.blocked || !there.from.running || !there.to.running) return;
    for (const { from, to } of [there, back]) {
      if (!isRemoved(from, to.self.key)) continue;
      this.refuse(to, 'REMOVED');
      return;
    }
    this.network.connect(back, [0, 0]);
    this.run(0);
  }

  /** Silently blocks all traffic from `from` to `to`. */
  cut(from: PeerId, to: PeerId): void {
    this.network.block(this.#direction(from, to), { now: true, breaks: false });
  }

  /** Restores the network between two peers and reconnects them. */
  heal(a: PeerId, b: PeerId): void {
    const both = [this.#direction(a, b), this.#direction(b, a)];
    if (!both.some(({ blocked }) => blocked)) return;
    for (const direction of both) this.network.unblock(direction);
    this.connect(a, b);
  }

  /** Frames sent from now on that match are held or lost. */
  addRule(does: Rule['does'], pattern: FramePattern): void {
    this.#rules.push({ does, pattern });
  }

  removeRules(pattern: FramePattern): void {
    this.#rules = this.#rules.filter((rule) => !samePattern(rule.pattern, pattern));
  }

  /** Removes and returns up to `count` matching held frames, oldest first. */
  takeHeld(pattern: FramePattern, count: number): Frame[] {
    const taken = this.held.filter((frame) => matches(pattern, frame)).slice(0, count);
    this.held = this.held.filter((frame) => !taken.includes(frame));
    return taken;
  }

  /** Delivers a held frame now, even if its connection has closed. */
  arriveHeld({ from, to, message }: Frame): void {
    const host = this.host(to);
    if (host.running) this.input(host, { kind: 'frame', from, frame: message });
  }

  #applyRules({ links }: Host, frame: Frame): boolean {
    const link = links.get(frame.to);
    if (link?.pair.up !== true || link.blocked) return false;
    const rule = this.#rules.findLast(({ pattern }) => matches(pattern, frame));
    if (rule === undefined) return true;
    this.transcript.onFrame(frame, rule.does === 'lose' ? 'lost: ' : 'held: ');
    if (rule.does === 'hold') this.held.push(frame);
    return false;
  }

  // ---- time and disks --------------------------------------------------------------------------

  run(ms: number): void {
    const end = this.now + ms;
    while (this.nextAt <= end) this.runNextEvent();
    this.now = end;
  }

  /** Schedules the next tick without the random lateness of the base class. */
  protected override scheduleTick(host: Host): void {
    if (host.state !== 'up') return;
    this.queue.schedule(host.timers.tick, Math.max(host.globalTime(host.wakeAt), this.now + 1));
  }

  /** All queued writes and reads complete together, one millisecond after the first was queued. */
  protected override kickDisk(host: Host, queue: DiskQueue): void {
    const { disk } = host.timers;
    if (host.state !== 'up' || this.#heldDisks.has(host) || disk.slot >= 0 || queue.idle) return;
    this.queue.schedule(disk, this.now + 1);
  }

  protected override diskTurn(host: Host): void {
    this.persist(host, Infinity);
  }

  /** Stalls a host's disk: from now on it advances only through {@link persist}. */
  holdDisk(host: Host): void {
    this.#heldDisks.add(host);
    this.queue.cancel(host.timers.disk);
  }

  releaseDisk(host: Host): void {
    this.#heldDisks.delete(host);
    this.persist(host, Infinity);
  }

  /** Completes up to `count` queued writes, and the reads behind them. */
  persist(host: Host, count: number): void {
    const { queue } = host;
    if (queue === null) return;
    queue.begin(count);
    const upTo = queue.busy ? queue.commit() : null;
    const answers = queue.beginReads() ? queue.endReads() : [];
    if (upTo !== null) this.input(host, { kind: 'persisted', upTo });
    for (const answer of answers) this.input(host, answer);
  }
}

function matches(pattern: FramePattern, { from, to, message }: Frame): boolean {
  return (
    (pattern.kind === null || pattern.kind === message.kind) &&
    (pattern.from === null || pattern.from === from) &&
    (pattern.to === null || pattern.to === to)
  );
}

function samePattern(a: FramePattern, b: FramePattern): boolean {
  return a.kind === b.kind && a.from === b.from && a.to === b.to;
}
