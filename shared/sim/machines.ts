/**
 * Base class that runs the simulated hosts. Like the real runtime, it feeds inputs to the replicas and processes each
 * `Ready` in contract order (write, send, read, deliver). One subclass is randomised (simulation.ts), the other is
 * driven by a protocol script (scripted.ts). checkers.ts verifies both.
 */
import type { ProtocolConfig } from '../protocol/config.ts';
import { InvariantChecker } from '../protocol/invariants.ts';
import { createForkEntry } from '../protocol/membership/membership.ts';
import { messagesIn, type ProtocolFrame } from '../protocol/frames.ts';
import type { CoreEvent, Input, Inspection, ConnectedPeer, Ready } from '../protocol/ready.ts';
import type { ChainHash, Message, MessageId, PeerId } from '../protocol/types.ts';
import { decodeUtf8 } from '../protocol/wire/utf8.ts';
import type {
  CheckResult,
  ConnectionCondition,
  PeerTraceEvent,
  TraceListener,
} from '../trace/events.ts';
import {
  traceStart,
  traceInput,
  traceReady,
  frameContentOf,
  HEALTH_SAMPLE_MS,
  traceHealth,
} from '../trace/instrument.ts';
import { assert, must } from '../util/assert.ts';
import { Random } from '../util/random.ts';
import { byAuthor } from './absence/envelope.ts';
import { LearnerRecords } from './absence/learners.ts';
import { cheapChainHash, cheapGroupHash } from './cheap-hash.ts';
import { Checkers } from './checkers.ts';
import type { CoreUnderTest } from './core-under-test.ts';
import { Coverage } from './coverage.ts';
import { formerMembersAt, isRemoved, type SimDeparture, SimDepartures } from './departures.ts';
import { describeInput, describeReady } from './describe.ts';
import { Disk, DiskQueue } from './disk.ts';
import { EventQueue } from './event-queue.ts';
import { ForkDetector } from './fork-detection.ts';
import {
  type Actor,
  type NetworkDirection,
  Host,
  type NetworkItem,
  type HostPair,
  type RefusalReason,
  actor,
} from './host.ts';
import { type FrameObserver, SimNetwork, type NetworkBehaviour } from './network.ts';
import type { SimOptions } from './options.ts';
import { violated } from './violation.ts';
import type { PeerInfo } from '../model.ts';

/** Wall clock at the start of a run. */
const WALL_START = 1_800_000_000_000;
/** Timeout of a graceful leave, after which the process exits anyway. */
const LEAVE_MS = 1_500;
/** Refusal reasons that concern the whole process, not just one connection. */
const FATAL_REFUSALS: ReadonlySet<RefusalReason> = new Set([
  'ROLLED_BACK',
  'ID_IN_USE',
  'ID_TAKEN',
  'ID_CLASH',
  'REMOVED',
]);
/** Maximum read latency once all faults are healed. */
const READ_MS = 2;
/** Maximum timer lateness. */
const TIMER_LATE_MS = 1;

/** Callbacks from the hosts to the driver of the run. */
export interface SimulationHooks {
  /** Receives one log line. */
  readonly log?: (line: string) => void;
  /** Called before a frame is sent; false drops the frame. */
  readonly onSend?: (from: Host, to: PeerId, message: ProtocolFrame) => boolean;
  /** A process exited by itself. */
  readonly onStopped?: (host: Host) => void;
  /** Receives every trace event of the run. */
  readonly onTrace?: TraceListener;
}

/** All hosts, the network and the checkers of one run. */
export abstract class SimCluster {
  readonly core: CoreUnderTest;
  readonly options: SimOptions;
  readonly hooks: SimulationHooks;
  readonly queue = new EventQueue<Actor>();
  readonly hosts: Host[] = [];
  readonly network: SimNetwork;
  readonly departures = new SimDepartures();
  readonly learners = new LearnerRecords();
  readonly checkers: Checkers;
  readonly chainHash: ChainHash;
  readonly groupHash: Uint8Array;
  readonly coverage = new Coverage();
  /** Configuration of the processes that start from now on. */
  config: ProtocolConfig;
  now = 0;
  /** Inputs given to replicas so far. */
  steps = 0;
  #processes = 0;
  #lastCheckResult: CheckResult | null = null;

  constructor(
    core: CoreUnderTest,
    options: SimOptions,
    hooks: SimulationHooks,
    behaviour?: NetworkBehaviour,
  ) {
    this.core = core;
    this.options = options;
    this.config = options.config;
    this.hooks = hooks;
    const hashBytes = options.wire || options.capacity || options.liar !== null ? 32 : 8;
    this.chainHash = cheapChainHash(hashBytes);
    this.groupHash = cheapGroupHash(hashBytes, options.seed);
    this.checkers = new Checkers(this.hosts, this);
    this.network = new SimNetwork(
      this.queue,
      options,
      {
        now: () => this.now,
        receive: (direction, items) => this.#receive(direction, items),
        hello: (host) => this.hello(host),
        admit: (pair) => this.admit(pair),
        observer: this.#frameObserver(),
      },
      behaviour,
    );
  }

  get #isTraced(): boolean {
    return this.hooks.onTrace !== undefined;
  }

  #frameObserver(): FrameObserver | undefined {
    const { onTrace } = this.hooks;
    if (onTrace === undefined) return undefined;
    return {
      sent: (direction, frame, message, due) => {
        const from = direction.from.id;
        const to = direction.to.id;
        const content = frameContentOf(message, readText);
        onTrace({ kind: 'sent', at: this.now, frame, from, to, content, due });
      },
      arrived: (frame) => onTrace({ kind: 'arrived', at: this.now, frame }),
      lost: (frame, byHand) => onTrace({ kind: 'lost', at: this.now, frame, byHand }),
    };
  }

  #trace(host: Host, event: PeerTraceEvent | null): void {
    if (event !== null) this.hooks.onTrace?.({ ...event, at: this.now, peer: host.id });
  }

  /** Traces the checkers' verdict whenever it changes. */
  traceCheckResult(broken: string | null = null): void {
    if (!this.#isTraced) return;
    const { finalIds, open } = this.checkers;
    const last = this.#lastCheckResult;
    const hasChanged =
      last?.final !== finalIds.size || last.open !== open.size || last.broken !== broken;
    if (!hasChanged) return;
    this.#lastCheckResult = { final: finalIds.size, open: open.size, broken };
    this.hooks.onTrace?.({ kind: 'judged', at: this.now, ...this.#lastCheckResult });
  }

  /** Traces a network partition; hosts are given by index. */
  tracePartition(sides: readonly (readonly number[])[]): void {
    const idsOf = (side: readonly number[]): PeerId[] =>
      side.flatMap((index) => this.hosts[index]?.id ?? []);
    this.hooks.onTrace?.({ kind: 'splits', at: this.now, sides: sides.map(idsOf) });
  }

  traceCondition({ from, to }: NetworkDirection, how: ConnectionCondition): void {
    this.hooks.onTrace?.({ kind: 'treats', at: this.now, from: from.id, to: to.id, how });
  }

  /** Lets both sides accept or refuse a connection before it opens. */
  protected abstract admit(pair: HostPair): boolean;

  /** Handles a process that other peers refused. */
  protected abstract refuse(host: Host, reason: RefusalReason): void;

  /** Called for each event of the core, after the checkers have seen it. */
  protected onEvent(_host: Host, _event: CoreEvent): void {}

  protected randomFor(index: number, _id: PeerId): Random {
    return new Random(Math.imul(this.options.seed, 31) + index * 7_919);
  }

  /** Called after a process has handled its `Ready`. */
  protected afterTurn(_host: Host, _ready: Ready, _inspection: Inspection): void {}

  /** Advances the time to the next event, and runs it. */
  runNextEvent(): void {
    const next = this.queue.pop();
    if (next === undefined) return;
    this.now = next.at;
    next.fire();
  }

  /** Time of the next event; Infinity if there is none. */
  get nextAt(): number {
    return this.queue.peek()?.at ?? Infinity;
  }

  /** Adds a stopped host with an empty disk and, optionally, an existing identity. */
  addHost(id: PeerId, self: PeerInfo = memberFor(id, this.hosts.length)): Host {
    const index = this.hosts.length;
    const host: Host = new Host(index, self, {
      disk: new Disk(this.groupHash),
      random: this.randomFor(index, id),
      timers: {
        tick: actor(() => this.#tick(host)),
        disk: actor(() => this.diskTurn(host)),
        read: actor(() => this.#answerReads(host)),
        turn: actor(() => this.drain(host)),
        leave: actor(() => this.close(host, false)),
      },
    });
    const { drift } = this.options;
    host.rate = 1 + drift * (2 * host.random.unit() - 1);
    this.hosts.push(host);
    this.network.addHost(host);
    return host;
  }

  /** Moves a stopped host's data folder to a new host with an unused id. */
  moveFolder(host: Host, id: PeerId): Host {
    const { disk, self } = host;
    host.folder = 'moved';
    host.disk = new Disk(this.groupHash);
    const next = this.addHost(id, { ...self, id });
    next.disk = disk;
    next.isLearner = host.isLearner;
    return next;
  }

  /** Sets a stopped host's own data folder aside, for an empty one with a new key or for the copy taken earlier. */
  swapFolder(host: Host, by: 'empty' | 'old'): void {
    host.ownFolder ??= { disk: host.disk, self: host.self };
    host.folder = by;
    if (by === 'old') {
      host.disk = must(host.snapshot, 'a copy was taken').clone();
      host.self = host.ownFolder.self;
    } else {
      host.disk = new Disk(this.groupHash);
      host.self = memberFor(host.id, 1_000 + host.process);
    }
  }

  /** Forks the group with this stopped peer as sole voter, changing its folder as the app does. */
  fork(host: Host): void {
    assert(!host.running, `${host.name} runs`);
    const { disk, self } = host;
    disk.forkAt(disk.commitIndex + 1);
    const seq = disk.voterSetsFrom;
    const entry = createForkEntry(self, {
      id: `01890000-0000-7000-8000-ffff${seq.toString(16).padStart(8, '0')}`,
      sentAt: 0,
      chainHash: this.chainHash,
      groupHash: disk.log.at(-1)?.hash ?? this.groupHash,
      seq,
      number: disk.promised.number + 1,
    });
    this.checkers.onFork(entry);
    disk.storeFirstEntry(entry, { isFinal: true });
  }

  /** Makes this stopped peer follow the fork created by `other`. */
  followFork(host: Host, other: Host): void {
    assert(!host.running, `${host.name} runs`);
    host.disk.forkAt(other.disk.voterSetsFrom);
  }

  protected configOf(_host: Host): ProtocolConfig {
    return this.config;
  }

  /** Whether a starting process reads its mail first. */
  protected abstract awaitsMail(host: Host): boolean;

  #reportLearners(host: Host): void {
    const learners = this.learners.changedLearnersFor(host, this);
    if (learners !== null) this.stepReplica(host, { kind: 'learners', learners });
  }

  /** Starts a process from its host's disk. */
  start(host: Host, seeds: readonly PeerId[]): void {
    if (host.running) return;
    const { random } = host;
    this.#processes += 1;
    host.process = this.#processes;
    host.nonce = random.uint32();
    host.clockBase = random.below(1_000_000);
    host.clockSince = this.now;
    host.wallOffset = WALL_START + random.between(-1_000, 1_000);
    const config = this.configOf(host);
    const durable = host.disk.load(random.below(config.tailEntries + 1));
    this.checkers.onStart(host);
    host.delivered = durable.commitIndex;
    host.promised = durable.promised;
    host.led = null;
    host.forkDetector = new ForkDetector(this.now);
    host.invariants = this.options.watch ? new InvariantChecker(this.chainHash) : null;
    host.openVoterSets = [...host.disk.voterSets()];
    host.queue = new DiskQueue(host.disk);
    host.replica = this.core.create({
      self: host.self,
      nonce: host.nonce,
      seed: random.uint32(),
      config,
      chainHash: this.chainHash,
      durable,
      isLearner: host.isLearner,
      ...(this.awaitsMail(host) && { awaitsMail: true, orderBacklog: byAuthor }),
    });
    host.state = 'up';
    host.machineUp = true;
    host.seeds = seeds;
    host.wants = new Set([...seeds, ...knownIds(host.disk)]);
    this.coverage.starts++;
    this.hooks.log?.(`${this.#stamp(host)} starts, nonce ${host.nonce}`);
    if (this.#isTraced) {
      this.#trace(host, traceStart(host.self, { ...durable, log: host.disk.log }, readText));
    }
    this.network.hostUp(host);
    this.departures.onStart(host);
    if (host.departures.length > 0) this.#applyDepartures(host);
    if (host.replica === null) return;
    this.#reportLearners(host);
    this.stepReplica(host, { kind: 'tick', wall: this.wall(host) });
    // If a machine is up but its process is not running, a dial to it is refused at once.
    for (const { id, machineUp, running } of this.hosts) {
      if (machineUp && !running) this.stepReplica(host, { kind: 'dial-failed', peer: id });
    }
    this.drain(host);
  }

  /** Kills the process at once. By default its machine keeps its power, and no queued write reaches the disk. */
  crash(host: Host, how = { power: false, survivors: 0 }): void {
    if (!host.running) return;
    host.queue?.crash(how.survivors);
    host.machineUp = !how.power;
    this.end(host, 'down', how.power);
    this.coverage.crashes++;
  }

  protected end(host: Host, state: 'down' | 'left' | 'refused', silent: boolean): void {
    host.replica = null;
    host.queue = null;
    host.state = state;
    host.diskFull = false;
    host.slowFactor = 1;
    for (const timer of Object.values(host.timers)) this.queue.cancel(timer);
    this.hooks.log?.(`${this.#stamp(host)} is ${state}`);
    this.#trace(host, { kind: 'ends', how: state === 'down' ? 'crashed' : state });
    this.network.hostDown(host, silent);
  }

  pause(host: Host): void {
    if (host.state !== 'up') return;
    host.state = 'paused';
    this.#trace(host, { kind: 'freezes' });
    const { tick, disk, read, turn } = host.timers;
    for (const timer of [tick, disk, read, turn]) this.queue.cancel(timer);
    for (const pair of this.network.pairsOf(host)) this.queue.cancel(pair.directionTo(host).actor);
    this.coverage.pauses++;
  }

  resume(host: Host): void {
    if (host.state !== 'paused') return;
    host.state = 'up';
    this.#trace(host, { kind: 'thaws' });
    this.network.wake(host);
    this.scheduleTick(host);
    if (host.queue?.busy === true || host.queue?.waiting === true) {
      this.queue.schedule(host.timers.disk, this.now);
    }
    if (host.queue?.reading === true) this.queue.schedule(host.timers.read, this.now);
    // Process the inputs that were received before the pause.
    this.queue.schedule(host.timers.turn, this.now);
  }

  /** Submits a user's message, which may announce a departure or removal. */
  submit(
    host: Host,
    message: { readonly id: MessageId; readonly body: Uint8Array },
    departure: SimDeparture | null = null,
  ): void {
    if (host.state !== 'up') return;
    this.checkers.onSubmit(host, message);
    this.coverage.submitted++;
    if (departure !== null) {
      this.departures.track(message.id, departure);
      this.hear(host, [message]);
    }
    this.stepReplica(host, { kind: 'submit', sentAt: this.wall(host), ...message });
  }

  /** Starts a graceful leave; the process exits when it completes or times out. */
  leave(host: Host, patienceMs = LEAVE_MS): void {
    if (host.state !== 'up' || host.timers.leave.slot >= 0) return;
    this.queue.schedule(host.timers.leave, this.now + patienceMs);
    this.stepReplica(host, { kind: 'leave' });
    this.drain(host);
  }

  /** Scans messages for departures and removals before the core sees them. */
  hear(host: Host, messages: readonly Pick<Message, 'id'>[]): void {
    if (this.departures.hear(host, messages)) this.#applyDepartures(host);
  }

  /**
   * Applies the known departures. Removed members are disconnected at once, so that they take no part in committing
   * their removal (S9).
   */
  #applyDepartures(host: Host): void {
    if (isRemoved(host, host.self.key)) {
      this.refuse(host, 'REMOVED');
      return;
    }
    for (const pair of this.network.pairsOf(host)) {
      if (isRemoved(host, pair.otherEnd(host).self.key)) this.network.refuse(pair, host, 'REMOVED');
    }
    this.stepReplica(host, { kind: 'former-members', keys: formerMembersAt(host) });
  }

  /** Steps the replica with one input, without processing its output. */
  stepReplica(host: Host, input: Input): void {
    this.steps++;
    this.hooks.log?.(`${this.#stamp(host)} ${describeInput(input)}`);
    if (this.#isTraced) this.#trace(host, traceInput(input, readText));
    host.replica?.step(host.localTime(this.now), input);
  }

  /** Schedules the host's next turn, which processes all inputs received until then. */
  protected scheduleTurn(host: Host): void {
    const { turnMs } = this.options;
    const { turn } = host.timers;
    if (turnMs === 0) this.drain(host);
    else if (turn.slot < 0 && host.state === 'up') {
      this.queue.schedule(turn, this.now + host.random.unit() * turnMs);
    }
  }

  /** Processes the replica's `Ready`. */
  drain(host: Host): void {
    const { replica, queue } = host;
    if (replica === null || queue === null) return;
    this.queue.cancel(host.timers.turn);
    const ready = replica.takeReady();
    const { log } = this.hooks;
    if (log) for (const line of describeReady(ready)) log(`${this.#stamp(host)}   ${line}`);
    if (this.#isTraced) {
      for (const event of traceReady(ready, readText)) this.#trace(host, event);
      if (this.now >= host.nextHealthSampleAt) {
        host.nextHealthSampleAt = this.now + HEALTH_SAMPLE_MS;
        this.#trace(host, traceHealth(replica.status()));
      }
    }
    if (ready.write !== null) {
      this.checkers.onWrite(host, ready.write.ops);
      queue.queueWrite(ready.write);
    }
    for (const { to, frame: message } of ready.sends) {
      this.checkers.onSend(host, message);
      const shouldSend = this.hooks.onSend?.(host, to, message) ?? true;
      if (host.replica !== replica) return;
      if (shouldSend) this.network.send(host, to, message);
    }
    for (const read of ready.reads) queue.queueRead(read);
    this.kickDisk(host, queue);
    for (const { peer, reason } of ready.disconnects) this.#disconnect(host, peer, reason);
    for (const entry of ready.committed) this.checkers.onDelivered(host, entry);
    this.coverage.delivered += ready.committed.length;
    for (const event of withExitsLast(ready.events)) {
      if (event.kind === 'durable') this.checkers.onDurable(host, event.message);
      if (event.kind === 'diverged') this.checkers.onDiverged(host, event.peer, event.stopped);
      this.onEvent(host, event);
    }
    this.traceCheckResult();
    if (ready.addresses !== null) {
      host.wants = new Set([...host.seeds, ...ready.addresses.map(({ id }) => id)]);
      this.network.redial(host);
    }
    host.wakeAt = ready.wakeAt;
    if (host.replica !== replica) return;
    const leading = host.led;
    const inspection = replica.inspect();
    this.checkers.afterEvent(host, inspection);
    // Skip the provisional-order check after a truncation: the truncated entries were still in the log when their successors got a
    // position.
    const hasCut = ready.write?.ops.some(({ kind }) => kind === 'cut') === true;
    for (const event of hasCut ? [] : ready.events) {
      if (event.kind === 'provisional')
        this.checkers.onProvisional(host, event.message, inspection);
    }
    const broken = host.invariants?.check(inspection) ?? null;
    if (broken !== null) violated('invariant', `host ${host.name}: ${broken}`);
    if (host.led !== null && leading === null) this.coverage.leaders++;
    this.scheduleTick(host);
    this.afterTurn(host, ready, inspection);
    if (host.replica === replica) this.#reportLearners(host);
  }

  #stamp(host: Host): string {
    return `${this.now.toFixed(3).padStart(10)} ${host.name}`;
  }

  protected wall(host: Host): number {
    return Math.round(host.wallOffset + this.now);
  }

  #tick(host: Host): void {
    if (host.localTime(this.now) + 1e-6 < host.wakeAt) {
      this.scheduleTick(host);
      return;
    }
    this.stepReplica(host, { kind: 'tick', wall: this.wall(host) });
    this.scheduleTurn(host);
  }

  /** A timer that fires early reschedules itself, so it need not be moved when `wakeAt` grows. */
  protected scheduleTick(host: Host): void {
    if (host.state !== 'up') return;
    const { tick } = host.timers;
    const due = Math.max(host.globalTime(host.wakeAt), this.now);
    if (tick.slot >= 0 && tick.at <= due + TIMER_LATE_MS) return;
    if (due < Infinity) this.queue.schedule(tick, due + host.random.unit() * TIMER_LATE_MS);
  }

  protected kickDisk(host: Host, queue: DiskQueue): void {
    if (host.state !== 'up') return;
    if (queue.busy || queue.reading) return;
    if (queue.beginReads()) {
      const readMs = this.network.misbehaves ? this.options.readMs : READ_MS;
      const durationMs = host.random.unit() * readMs * host.slowFactor;
      this.queue.schedule(host.timers.read, this.now + durationMs);
      return;
    }
    const { disk } = host.timers;
    if (!queue.waiting) return;
    if (queue.urgent) this.#beginTransaction(host, queue);
    else if (disk.slot < 0) this.queue.schedule(disk, this.now + this.options.lazyMs);
  }

  #beginTransaction(host: Host, queue: DiskQueue): void {
    queue.begin();
    const { diskMs } = this.options;
    const durationMs = (diskMs[0] + host.random.unit() * diskMs[1]) * host.slowFactor;
    this.queue.schedule(host.timers.disk, this.now + durationMs);
  }

  /** Commits the current transaction, or begins one for writes that are not urgent. */
  protected diskTurn(host: Host): void {
    const { queue } = host;
    if (queue === null) return;
    if (!queue.busy) {
      if (queue.waiting && !queue.reading) this.#beginTransaction(host, queue);
      return;
    }
    if (host.diskFull) {
      this.crash(host);
      this.hooks.onStopped?.(host);
      return;
    }
    const upTo = queue.commit();
    this.kickDisk(host, queue);
    this.stepReplica(host, { kind: 'persisted', upTo });
    this.scheduleTurn(host);
  }

  #answerReads(host: Host): void {
    const { queue } = host;
    if (queue === null) return;
    const answers = queue.endReads();
    this.kickDisk(host, queue);
    for (const answer of answers) this.stepReplica(host, answer);
    this.coverage.reads += answers.length;
    this.scheduleTurn(host);
  }

  protected hello(host: Host): ConnectedPeer {
    return { ...host.self, promised: host.disk.promised, nonce: host.nonce };
  }

  /** Delivers a burst of items from one connection. */
  #receive(direction: NetworkDirection, items: readonly NetworkItem[]): void {
    const { from, to } = direction;
    const isReplaced = isReplacedAt(direction);
    let hasReportedBytes = false;
    for (const item of items) {
      if (item.kind === 'disconnected') {
        this.#linkDown(direction, item.reason);
        if (to.replica === null) return;
      } else if (isRemoved(to, from.self.key)) {
        // Frames that the sender sent before it was refused are discarded.
        continue;
      } else if (item.kind === 'connected') {
        this.stepReplica(to, { kind: 'connected', peer: item.peer });
      } else if (!isReplaced) {
        if (!hasReportedBytes) this.stepReplica(to, { kind: 'activity', from: from.id });
        hasReportedBytes = true;
        if (item.kind === 'partial') continue;
        this.hear(to, messagesIn(item));
        if (to.replica === null) return;
        this.stepReplica(to, { kind: 'frame', from: from.id, frame: item });
      }
    }
    this.scheduleTurn(to);
  }

  #linkDown(direction: NetworkDirection, reason: RefusalReason | null): void {
    const { from, to, pair } = direction;
    to.forkDetector.onDisconnected(this.now, from.self.key);
    if (reason === 'GONE_ON') this.onForkAnnounced(to, from);
    if (reason !== null && FATAL_REFUSALS.has(reason) && this.believesRefusal(to, from, reason)) {
      this.refuse(to, reason);
      if (to.replica === null) return;
    }
    if (isReplacedAt(direction)) return;
    if (reason === 'DIVERGED') this.reportDiverged(to, from.id);
    const cut = pair.ab.blocked || pair.ba.blocked;
    const refused = !from.running && from.machineUp && !cut;
    this.stepReplica(to, { kind: 'disconnected', peer: from.id, refused });
  }

  /** Closes a connection that the replica has refused. */
  #disconnect(host: Host, peer: PeerId, reason: RefusalReason): void {
    if (reason === 'DIVERGED') this.checkers.onDiverged(host, peer, false);
    const direction = host.links.get(peer);
    if (direction !== undefined) this.network.refuse(direction.pair, host, reason);
  }

  /** Whether a process exits when `by` refuses it for this reason. */
  protected believesRefusal(_host: Host, _by: Host, _reason: RefusalReason): boolean {
    return true;
  }

  /** Called when `by` announces a fork that excludes this process. */
  protected onForkAnnounced(_host: Host, _by: Host): void {}

  /** Reports that a peer closed the connection because the histories diverged. */
  protected reportDiverged(host: Host, by: PeerId): void {
    this.stepReplica(host, { kind: 'refused-as-diverged', by });
    this.scheduleTurn(host);
  }

  /** A clean shutdown flushes the queued writes. */
  protected close(host: Host, complete: boolean): void {
    if (!host.running) return;
    host.queue?.crash(host.queue.length);
    this.end(host, complete ? 'left' : 'down', false);
    if (complete) this.coverage.left++;
    this.hooks.onStopped?.(host);
  }
}

/** Another host with the sender's id has connected since, so this connection only delivers a refusal. */
function isReplacedAt({ from, to, pair }: NetworkDirection): boolean {
  return (to.links.get(from.id)?.pair ?? pair) !== pair;
}

/** Sorts the events that end the process last, so that it handles all other events before it exits. */
function withExitsLast(events: readonly CoreEvent[]): readonly CoreEvent[] {
  if (events.length < 2) return events;
  const ends = ({ kind }: CoreEvent): number =>
    kind === 'left' || kind === 'join-refused' ? 1 : 0;
  return events.toSorted((a, b) => ends(a) - ends(b));
}

/** The peers that a process dials before its core has reported any addresses. */
function knownIds(disk: Disk): PeerId[] {
  const known = [...disk.known.values()].map(({ member }) => member.id);
  return [...known, ...disk.voterSets().flatMap(({ voters }) => voters.map((m) => m.id))];
}

/** A payload for display: its text, or the number of a generated message. */
function readText(body: Uint8Array): string {
  const text = decodeUtf8(body) ?? '\0';
  const isPrintable = !/\p{Cc}/u.test(text);
  return isPrintable ? text : `m${(body[0] ?? 0) + 256 * (body[1] ?? 0)}`;
}

/** A host's identity; `variant` distinguishes keys under one id. */
export function memberFor(id: PeerId, variant: number): PeerInfo {
  const key = `${hexOf(id)}${hexOf(variant)}`.padEnd(64, '0');
  return { id, key, name: `peer ${id}`, address: `host${variant}:7000` };
}

function hexOf(value: number): string {
  return value.toString(16).padStart(8, '0');
}
