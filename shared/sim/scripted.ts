/**
 * The simulator with chance switched off: the stage on which protocol scripts play. Frames and writes take a
 * millisecond, and anything can be held, lost, cut, paused or crashed. The same checkers as in every other
 * run look at each step; a broken guarantee is thrown.
 */
import { assert, must } from '../assert.ts';
import { defaultConfig } from '../protocol/config.ts';
import { describeReplica } from '../protocol/describe.ts';
import { foundGroup } from '../protocol/membership/membership.ts';
import type { ProtocolMessage } from '../protocol/messages.ts';
import type { CoreEvent, Input, Inspection, Ready } from '../protocol/ready.ts';
import { Replica } from '../protocol/replica.ts';
import type { PeerId } from '../protocol/types.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { Random } from '../random.ts';
import type { CoreUnderTest, ReplicaUnderTest } from './core-under-test.ts';
import { Disk, type DiskQueue } from './disk.ts';
import type { Direction, Host, RefusalReason } from './host.ts';
import { Machines, memberFor } from './machines.ts';
import { type SimOptions, drawOptions } from './options.ts';
import { isRemoved } from './departures.ts';
import { type Frame, Transcript } from './transcript.ts';

/** What a rule about frames covers; null is anything. */
export interface FramePattern {
  readonly kind: ProtocolMessage['kind'] | null;
  readonly from: PeerId | null;
  readonly to: PeerId | null;
}

interface Rule {
  readonly does: 'hold' | 'lose';
  readonly pattern: FramePattern;
}

const core: CoreUnderTest = { create: (start) => new Replica(start), found: foundGroup };

/** No peer dials by itself: the script says who is linked. */
const STILL: SimOptions = {
  ...drawOptions(0, 0),
  config: defaultConfig,
  mixed: false,
  delayMs: [1, 0],
  redialMs: Infinity,
  verdictMs: 0,
  turnMs: 0,
  drift: 0,
  wire: true,
  watch: true,
};

/** Chance switched off: everything takes its shortest time, as much as can survives, and no mishap happens. */
class NoChance extends Random {
  /** Twice the number of the next process: each draws its nonce and the seed of its core. */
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

/** Peers, links and the clock of one script. */
export class Stage extends Machines {
  readonly transcript = new Transcript();
  /** Frames that a rule holds back, oldest first. */
  readonly held: Frame[] = [];
  #rules: Rule[] = [];
  readonly #heldDisks = new Set<Host>();

  constructor() {
    const hooks = {
      log: null,
      onSend: (from: Host, to: PeerId, message: ProtocolMessage) =>
        this.#goesOnItsWay(from, { from: from.id, to, message }),
      onStopped: () => {},
    };
    super(core, STILL, hooks, {
      burstMax: 1,
      timeoutMs: [Infinity, 0],
      losesFrames: false,
      spacingMs: 0,
    });
  }

  protected override chanceAt(_index: number, id: PeerId): Random {
    return new NoChance(id);
  }

  // ---- peers -----------------------------------------------------------------------------------

  #find(id: PeerId): Host | undefined {
    return this.hosts.find((host) => host.id === id);
  }

  host(id: PeerId): Host {
    return must(this.#find(id), `there is no peer ${id}`);
  }

  /** The machine of a peer, a new one if there is none. */
  hostFor(id: PeerId): Host {
    return this.#find(id) ?? this.addHost(id);
  }

  replica(id: PeerId): ReplicaUnderTest {
    return must(this.host(id).replica, `peer ${id} does not run`);
  }

  describe(id: PeerId): string {
    const { replica } = this.host(id);
    return replica === null ? 'down' : describeReplica(replica.inspect(), this.transcript.nameOf);
  }

  /** Hosts whose process runs, ascending. */
  running(): Host[] {
    return this.hosts.filter((host) => host.running).sort((a, b) => a.id - b.id);
  }

  /** Writes entry 1 to the disk of a new machine, and starts it. */
  found(id: PeerId): void {
    const host = this.addHost(id);
    const entry = core.found(host.self, {
      id: '01890000-0000-7000-8000-ffffffffffff',
      sentAt: 0,
      chainHash: this.chainHash,
      groupHash: this.groupHash,
    });
    this.checkers.begin(entry);
    host.disk.apply({
      number: 0,
      ops: [
        { kind: 'promise', epoch: entry.epoch },
        { kind: 'append', entries: [entry] },
      ],
      urgent: true,
    });
    this.startPeer(id);
  }

  /** Starts the process of a peer and links it with every other that runs. */
  startPeer(id: PeerId): void {
    const host = this.hostFor(id);
    assert(!host.running, `peer ${id} runs already`);
    this.transcript.onStart(id);
    this.start(host, []);
    for (const other of this.running()) if (other !== host) this.connect(id, other.id);
  }

  /** The process looks at the clock first, then at what waited for it. */
  override resume(host: Host): void {
    super.resume(host);
    this.input(host, { kind: 'tick', wall: this.wall(host) });
  }

  /** Replaces the data folder: an empty one, with a new key, or the copy taken earlier. */
  replaceFolder(id: PeerId, by: 'empty' | 'old'): void {
    const host = this.host(id);
    assert(!host.running, `peer ${id} runs`);
    if (by === 'old' && host.snapshot?.isStale === true) {
      // A marked backup takes the folder's place for good, and its peer is held to every guarantee.
      this.checkers.lose(host);
      host.disk = host.snapshot.clone();
      return;
    }
    host.ownFolder ??= { disk: host.disk, self: host.self };
    host.folder = by;
    if (by === 'old') {
      host.disk = must(host.snapshot, 'a copy was taken').clone();
      host.self = host.ownFolder.self;
    } else {
      host.disk = new Disk(this.groupHash);
      host.self = memberFor(id, 1_000 + host.process);
    }
  }

  /** Falsifies the stored history of a machine from `seq` on, in itself consistent. */
  spoil(id: PeerId, seq: number): void {
    const host = this.host(id);
    assert(!host.running, `peer ${id} runs`);
    host.disk.falsify(seq, this.chainHash);
    host.folder = 'spoilt';
  }

  /** A person at peer `id` sends a message known to the script as `name`, perhaps to remove somebody. */
  send(id: PeerId, name: string, bytes: number, removes: PeerId | null = null): void {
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
  }

  /** Something happens to a process, and it acts on that. */
  input(host: Host, input: Input): void {
    assert(host.state === 'up', `peer ${host.id} is ${host.state}`);
    this.give(host, input);
    this.drain(host);
  }

  override give(host: Host, input: Input): void {
    if (input.kind === 'message') this.transcript.onFrame({ ...input, to: host.id });
    super.give(host, input);
  }

  protected override afterTurn(host: Host, ready: Ready, look: Inspection): void {
    this.transcript.onTurn(host.id, ready, look);
  }

  protected override onEvent(host: Host, event: CoreEvent): void {
    if (event.kind === 'accepted') this.checkers.onAccepted(host, event.message);
    if (event.kind === 'diverged') this.checkers.onDiverged(host, event.peer, event.stopped);
  }

  // ---- links -----------------------------------------------------------------------------------

  /** Links are made by scripts alone. */
  protected override admit(): boolean {
    return false;
  }

  /** A peer that an admin has removed ends. Any other one stays: scripts show what the others make of it. */
  protected override refuse(host: Host, reason: RefusalReason): void {
    if (reason !== 'REMOVED' || !host.running) return;
    this.transcript.show(`${host.id} is removed`);
    this.end(host, 'refused', false);
  }

  #direction(from: PeerId, to: PeerId): Direction {
    const pair = this.network.pairOf(this.hostFor(from), this.hostFor(to));
    const { ab, ba } = must(pair, 'nobody has a link with itself');
    return ab.from.id === from ? ab : ba;
  }

  /** A new connection between two peers that run, unless the network between them is cut. */
  connect(a: PeerId, b: PeerId): void {
    const [there, back] = [this.#direction(a, b), this.#direction(b, a)];
    if (there.blocked || back.blocked || !there.from.running || !there.to.running) return;
    for (const { from, to } of [there, back]) {
      if (!isRemoved(from, to.self.key)) continue;
      this.refuse(to, 'REMOVED');
      return;
    }
    this.network.connect(back, [0, 0]);
    this.run(0);
  }

  /** From now on nothing gets from `from` to `to`, and neither is told. */
  cut(from: PeerId, to: PeerId): void {
    this.network.block(this.#direction(from, to), { now: true, breaks: false });
  }

  /** The network between two peers works again; they connect anew. */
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

  /** Takes up to `count` held frames that match out of the box, oldest first. */
  takeHeld(pattern: FramePattern, count: number): Frame[] {
    const taken: Frame[] = [];
    for (let i = 0; i < this.held.length && taken.length < count;) {
      const frame = this.held[i] as Frame;
      if (matches(pattern, frame)) taken.push(...this.held.splice(i, 1));
      else i++;
    }
    return taken;
  }

  /** A held frame arrives now, whatever became of its link. */
  arriveHeld({ from, to, message }: Frame): void {
    const host = this.host(to);
    if (host.running) this.input(host, { kind: 'message', from, message });
  }

  #goesOnItsWay({ links }: Host, frame: Frame): boolean {
    const link = links.get(frame.to);
    if (link?.pair.up !== true || link.blocked) return false;
    const rule = this.#rules.findLast(({ pattern }) => matches(pattern, frame));
    if (rule === undefined) return true;
    this.transcript.onFrame(frame, rule.does === 'lose' ? 'lost: ' : 'held: ');
    if (rule.does === 'hold') this.held.push(frame);
    return false;
  }

  // ---- time and disks --------------------------------------------------------------------------

  /** Lets `ms` pass. */
  run(ms: number): void {
    const end = this.now + ms;
    for (let next = this.queue.peek(); next !== undefined; next = this.queue.peek()) {
      if (next.at > end) break;
      this.queue.pop();
      this.now = next.at;
      next.fire();
    }
    this.now = end;
  }

  /** A timer is never late. */
  protected override scheduleTick(host: Host): void {
    if (host.state !== 'up') return;
    this.queue.schedule(host.timers.tick, Math.max(host.globalTime(host.wakeAt), this.now + 1));
  }

  /** Everything is written and read together, a millisecond after the first of it was asked for. */
  protected override kickDisk(host: Host, queue: DiskQueue): void {
    const { disk } = host.timers;
    if (host.state !== 'up' || this.#heldDisks.has(host) || disk.slot >= 0 || queue.idle) return;
    this.queue.schedule(disk, this.now + 1);
  }

  protected override diskTurn(host: Host): void {
    this.persist(host, Infinity);
  }

  /** From now on the disk of a machine does nothing but what {@link persist} says. */
  holdDisk(host: Host): void {
    this.#heldDisks.add(host);
    this.queue.cancel(host.timers.disk);
  }

  releaseDisk(host: Host): void {
    this.#heldDisks.delete(host);
    this.persist(host, Infinity);
  }

  /** Carries out up to `count` writes of the queue, and the reads behind them. */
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
