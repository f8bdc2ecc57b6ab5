/**
 * Generates a run's workload and faults, one operation at a time, looking at which hosts are up so that most operations
 * apply. Operations are recorded as plain data, and a recorded list replays without randomness. faults.ts applies them
 * to the hosts.
 */
import type { ProtocolFrame } from '../protocol/frames.ts';
import { type PeerId, type Seq, compareEpochs } from '../protocol/types.ts';
import { must } from '../util/assert.ts';
import { Random } from '../util/random.ts';
import type { Host } from './host.ts';
import type { SimAction, Operation, TrapAction } from './operations.ts';
import type { FaultWeights, ByzantineOptions, SimOptions } from './options.ts';

export interface OperationSource {
  /** Time of the next operation; Infinity after the last. */
  readonly nextAt: () => number;
  readonly take: (hosts: readonly Host[]) => Operation;
  /** Schedules a follow-up operation; a recorded list already contains it. */
  readonly follow: (operation: Operation) => void;
  /** All faults are healed: from now on only a Byzantine peer acts. */
  readonly heal: () => void;
}

/** Replays a recorded list. */
export function recorded(operations: readonly Operation[]): OperationSource {
  let rest = operations;
  let next = 0;
  return {
    nextAt: () => rest[next]?.at ?? Infinity,
    take: () => rest[next++] as Operation,
    follow: () => {},
    heal: () => {
      const liars = new Set(
        operations.flatMap(({ act }) => (act.kind === 'lie' ? [act.host] : [])),
      );
      const isByLiar = ({ act }: Operation): boolean => 'host' in act && liars.has(act.host);
      rest = rest.slice(next).filter(isByLiar);
      next = 0;
    },
  };
}

/** Frame kinds that can trigger a trap; the critical ones are weighted higher. */
const TRAP_KINDS: readonly ProtocolFrame['kind'][] = [
  ...(['prepare', 'promise', 'coordinator', 'accept', 'ack'] as const),
  ...(['prepare', 'promise', 'coordinator', 'accept', 'ack'] as const),
  ...(['election', 'support', 'answer', 'refuse', 'reject', 'submit', 'tentative'] as const),
  ...(['fetch', 'entries', 'behind', 'join', 'leave', 'offer', 'want'] as const),
];

const TRAP_ACTS: readonly TrapAction[] = [
  'kill-sender',
  'kill-sender',
  'kill-receiver',
  'pause-sender',
  'pause-receiver',
  'block',
  'block',
  'isolate-sender',
  'isolate-sender',
  'break-link',
  'submit',
];

/** Share of refusals among a Byzantine peer's actions. Each costs it a connection for a while. */
const REFUSAL_CHANCE = 0.04;

/** Mean delay before a locked-out Byzantine peer is restarted. */
const LOCKED_OUT_MS = 2_000;

type Fault = keyof FaultWeights;

/** Draws operations from the seed of the run. */
export class Workload implements OperationSource {
  readonly #random: Random;
  /** A separate random stream for id clashes, so that they do not change what existing seeds produce. */
  readonly #clashRandom: Random;
  readonly #byzantineRandom: Random;
  readonly #options: SimOptions;
  /** Operations that undo or continue earlier ones, by time. */
  readonly #followUps: Operation[] = [];
  readonly #faults: readonly Fault[];
  #drawAt: number;
  #lieAt: number;
  #joined = 0;

  constructor(options: SimOptions) {
    this.#options = options;
    this.#random = new Random(options.seed ^ 0x5bd1_e995);
    this.#clashRandom = new Random(options.seed ^ 0x1b87_3593);
    this.#faults = Object.entries(options.weights).flatMap(([name, weight]) =>
      Array<Fault>(weight).fill(name as Fault),
    );
    this.#byzantineRandom = new Random(options.seed ^ 0x6a09_e667);
    this.#drawAt = this.#gap();
    this.#lieAt = options.liar === null ? Infinity : this.#lieGap();
    if (options.start === 'joining') this.#joinTheFounder();
  }

  nextAt(): number {
    return Math.min(this.#drawAt, this.#lieAt, this.#followUps[0]?.at ?? Infinity);
  }

  take(hosts: readonly Host[]): Operation {
    const { liar } = this.#options;
    if (liar !== null && this.#lieAt <= this.nextAt()) {
      const at = this.#lieAt;
      this.#lieAt = at + this.#lieGap();
      return { at, act: this.#lie(hosts, liar) };
    }
    const followUp = this.#followUps[0];
    if (followUp !== undefined && followUp.at <= this.#drawAt) {
      this.#followUps.shift();
      return followUp;
    }
    const at = this.#drawAt;
    this.#drawAt = at + this.#gap();
    return { at, act: this.#draw(at, hosts) };
  }

  follow(operation: Operation): void {
    const before = this.#followUps.findLastIndex(({ at }) => at <= operation.at);
    this.#followUps.splice(before + 1, 0, operation);
  }

  heal(): void {
    this.#followUps.length = 0;
    this.#drawAt = Infinity;
    if (this.#options.liar?.staysActiveAfterHeal !== true) this.#lieAt = Infinity;
  }

  #lieGap(): number {
    return (this.#options.liar?.gapMs ?? 0) * 2 * this.#byzantineRandom.unit() + 0.01;
  }

  /** The Byzantine peer's next action; it is restarted if it has no connections left. */
  #lie(hosts: readonly Host[], { gapMs, hasInvalidInvite, isVoter }: ByzantineOptions): SimAction {
    const random = this.#byzantineRandom;
    const host = must(
      hosts.findLast(({ liar }) => liar !== null),
      'one machine has a hostile program',
    );
    const { liar, replica, self, index, state, links } = host;
    if (state === 'down' || state === 'refused') return { kind: 'start', host: index };
    const isLockedOut = links.size === 0 && random.chance(gapMs / LOCKED_OUT_MS);
    if (isLockedOut && hasInvalidInvite) return { kind: 'come-again', host: index };
    if (replica === null || liar === null || isLockedOut) {
      return { kind: 'crash', host: index, power: false, survivors: 1_000 };
    }
    const others = hosts.filter((other) => other !== host);
    const ids = others.map(({ id }) => id);
    const finalAt = (id: PeerId): Seq =>
      Math.min(...others.flatMap((other) => (other.id === id ? [other.delivered] : [])));
    const knowledge = { self, inspection: replica.inspect(), ids, isVoter, finalAt };
    const linked = others.filter(({ id }) => links.has(id));
    if (linked.length > 0 && random.chance(REFUSAL_CHANCE)) {
      const reason = liar.nextRefusal(random, knowledge);
      if (random.chance(0.5)) return this.#fork(host, linked, knowledge.inspection.commitIndex);
      return { kind: 'refuse', host: index, to: random.pick(linked).id, reason };
    }
    const { to, frame } = liar.nextFrame(random, knowledge);
    return { kind: 'lie', host: index, to, frame: Array.from(frame) };
  }

  /** Announces a fork. Only a peer without a quorum may follow it, and heartbeats reveal which peers those are. */
  #fork({ index }: Host, linked: readonly Host[], commitIndex: Seq): SimAction {
    const random = this.#byzantineRandom;
    const withoutQuorum = linked.filter(({ replica }) => replica?.status().established === false);
    const to = random.pick(withoutQuorum.length > 0 ? withoutQuorum : linked).id;
    const from = Math.max(1, commitIndex + random.pick([-20, -1, 0, 1, 1, 2, 5]));
    return { kind: 'go-on', host: index, to, from };
  }

  #joinTheFounder(): void {
    const [founder, ...others] = this.#options.ids;
    others.forEach((id, i) => {
      const seeds = [founder as number];
      this.follow({ at: (i + 1) * this.#gap(), act: { kind: 'join', id, seeds } });
    });
  }

  #gap(): number {
    return this.#options.gapMs * 2 * this.#random.unit() + 0.01;
  }

  /** A fault's duration: usually short, sometimes long enough for an eviction. */
  #faultDuration(): number {
    const { heartbeatMs, evictAfterMs } = this.#options.config;
    const random = this.#random;
    if (random.chance(0.05)) return evictAfterMs * (1 + random.unit());
    return heartbeatMs * random.pick([0.2, 2, 8]) * (0.5 + random.unit());
  }

  #scheduleAt(at: number, act: SimAction): void {
    this.follow({ at, act });
  }

  #pick(hosts: readonly Host[], isEligible: (host: Host) => boolean): Host | undefined {
    const eligible = hosts.filter(isEligible);
    const leaders = eligible.filter((host) => host.led !== null);
    if (leaders.length > 0 && this.#random.chance(0.35)) return this.#random.pick(leaders);
    return eligible.length > 0 ? this.#random.pick(eligible) : undefined;
  }

  #draw(at: number, hosts: readonly Host[]): SimAction {
    const random = this.#random;
    const up = this.#pick(hosts, (host) => host.state === 'up');
    if (up === undefined || (hosts.some((host) => host.state === 'down') && random.chance(0.05))) {
      const down = this.#pick(hosts, (host) => host.state === 'down') ?? (hosts[0] as Host);
      return { kind: 'start', host: down.index };
    }
    const host = up.index;
    const fault = random.pick(this.#faults);
    switch (fault) {
      case 'submit':
        return { kind: 'submit', host, count: random.pick([1, 1, 1, 3, 20]) };
      case 'kill':
      case 'power':
        this.#scheduleAt(at + this.#faultDuration(), { kind: 'start', host });
        return this.#crash(up, fault === 'power');
      case 'pause':
        this.#scheduleAt(at + this.#faultDuration(), { kind: 'resume', host });
        return { kind: 'pause', host };
      case 'partition':
      case 'oneWay':
        return this.#partition(at, hosts, fault === 'oneWay');
      case 'breakConnection':
        return this.#flap(at, hosts, host);
      case 'slowDisk':
        this.#scheduleAt(at + this.#faultDuration(), { kind: 'slow-disk', host, factor: 1 });
        return { kind: 'slow-disk', host, factor: random.pick([5, 30, 100]) };
      case 'fullDisk':
        return { kind: 'full-disk', host };
      case 'wallJump':
        return { kind: 'wall-jump', host, byMs: random.between(-10_000_000, 10_000_000) };
      case 'rename':
        return { kind: 'rename', host };
      case 'join':
        return this.#join(hosts, host);
      case 'leave':
        return { kind: 'leave', host };
      case 'restore':
        return this.#restore(at, hosts, up);
      case 'wipe':
        this.#scheduleAt(at + this.#faultDuration(), { kind: 'wipe', host });
        return this.#crash(up, this.#random.chance(0.5));
      case 'copy':
        return { kind: 'copy', host };
      case 'depart':
        return { kind: 'depart', host };
      case 'remove':
        return this.#remove(at, hosts, host);
      default:
        return this.#trap(hosts);
    }
  }

  /**
   * Draws the next step of a rollback, according to the run's progress: take a snapshot, raise the promises, spread
   * them by new HELLOs, crash the host and restart it from the snapshot.
   */
  #restore(at: number, hosts: readonly Host[], up: Host): SimAction {
    const saved = hosts.find(({ state, snapshot }) => state === 'up' && snapshot !== null);
    if (!saved?.snapshot) return { kind: 'snapshot', host: up.index };
    if (compareEpochs(saved.disk.promised, saved.snapshot.promised) <= 0) {
      const leader = hosts.find(({ led }) => led !== null) ?? up;
      this.#scheduleAt(at + this.#faultDuration(), { kind: 'start', host: leader.index });
      return this.#crash(leader, false);
    }
    const host = saved.index;
    const [first, ...others] = hosts.filter(({ id }) => id !== saved.id).map(({ index }) => index);
    for (const b of others) this.#scheduleAt(at, { kind: 'break', a: host, b });
    const downAt = at + 4 * (this.#options.redialMs + this.#options.delayMs[1]);
    this.#scheduleAt(downAt, { kind: 'crash', host, power: false, survivors: 1_000 });
    this.#scheduleAt(downAt + this.#faultDuration(), { kind: 'restore', host });
    return { kind: 'break', a: host, b: first ?? host };
  }

  #crash(host: Host, power: boolean): SimAction {
    const survivors = this.#random.below((host.queue?.length ?? 0) + 1);
    return { kind: 'crash', host: host.index, power, survivors };
  }

  #partition(at: number, hosts: readonly Host[], oneWay: boolean): SimAction {
    const random = this.#random;
    const all = hosts.map((host) => host.index);
    const breaks = random.chance(0.5);
    const now = random.chance(0.5);
    const leader = hosts.find(({ led }) => led !== null);
    // Half of the time the leader is isolated with a few peers, so that there are two leaders at once.
    const cutOff = leader !== undefined && random.chance(0.5) ? leader.index : -1;
    const from = all.filter((host) => host === cutOff || random.chance(cutOff < 0 ? 0.5 : 0.2));
    const to = oneWay ? [random.pick(all)] : all.filter((host) => !from.includes(host));
    const until = at + this.#faultDuration();
    this.#scheduleAt(until, { kind: 'unblock', from, to });
    if (!oneWay) {
      this.#scheduleAt(at, { kind: 'block', from: to, to: from, now, breaks });
      this.#scheduleAt(until, { kind: 'unblock', from: to, to: from });
    }
    return { kind: 'block', from, to, now, breaks };
  }

  #flap(at: number, hosts: readonly Host[], a: number): SimAction {
    const random = this.#random;
    const b = random.pick(hosts).index;
    const times = random.pick([0, 0, 0, 4]);
    for (let i = 1; i <= times; i++) {
      const afterMs = i * this.#options.redialMs * 3 * random.unit();
      this.#scheduleAt(at + afterMs, { kind: 'break', a, b });
    }
    return { kind: 'break', a, b };
  }

  #join(hosts: readonly Host[], seed: number): SimAction {
    if (this.#joined >= this.#options.joinersMax) {
      return { kind: 'submit', host: seed, count: 1 };
    }
    this.#joined += 1;
    // Ids below and above the others, so that a joiner is sometimes the new highest.
    const taken = new Set(hosts.map((host) => host.id));
    let id = this.#random.between(1, Math.max(...this.#options.ids) + 1);
    while (taken.has(id)) id++;
    // Two users may unknowingly choose the same id.
    if (this.#clashRandom.chance(0.3)) id = this.#clashRandom.pick(hosts).id;
    return { kind: 'join', id, seeds: [(hosts[seed] as Host).id] };
  }

  /** Removes a member, which then tries to reconnect. */
  #remove(at: number, hosts: readonly Host[], host: number): SimAction {
    const whom = (this.#pick(hosts, ({ index }) => index !== host) ?? (hosts[0] as Host)).index;
    this.#scheduleAt(at + this.#faultDuration(), { kind: 'start', host: whom });
    return { kind: 'remove', host, whom };
  }

  #trap(hosts: readonly Host[]): SimAction {
    const random = this.#random;
    const anyone = random.chance(0.7);
    return {
      kind: 'trap',
      message: random.pick(TRAP_KINDS),
      sender: anyone ? -1 : random.pick(hosts).index,
      receiver: random.chance(0.7) ? -1 : random.pick(hosts).index,
      nth: random.pick([1, 1, 1, 2, 3, 5]),
      act: random.pick(TRAP_ACTS),
      forMs: this.#faultDuration(),
    };
  }
}
