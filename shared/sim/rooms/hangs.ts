/**
 * Leaders that hang, are cut off or lose some of their links, one after another and at any moment: in a burst, after a slow spell, just
 * after they have taken over. Besides the safety checkers, two rules hold: the next text is final within a bound that depends only on
 * what the network between the other peers needs at that moment, and lost links cause no more elections than they must.
 */
import { isQuorum } from '../../protocol/quorum.ts';
import type { Ready } from '../../protocol/ready.ts';
import { type Epoch, type MessageId, compareEpochs } from '../../protocol/types.ts';
import { must } from '../../util/assert.ts';
import { Random } from '../../util/random.ts';
import { OVERHEAD_BYTES, SEGMENT_BYTES, byteMsAt } from '../capacity.ts';
import { type CoreUnderTest, realCore } from '../core-under-test.ts';
import type { Host } from '../host.ts';
import type { SimulationHooks } from '../machines.ts';
import { type LinkCut, directionsOf } from './link-cuts.ts';
import { ENTRY_BYTES, RECORD_BYTES, simOptionsOf } from './room.ts';
import { Simulation } from '../simulation.ts';
import { Violation } from '../violation.ts';

/** The bound on a network whose queues need less than `PROMPT_QUEUES_MS`, and what a hang may cost on top of longer ones. */
export const PROMPT_BOUND_MS = 2_500;
const PROMPT_QUEUES_MS = 250;
const FULL_BOUND_MS = 5_000;
/** On a full network, a lost link looks like one that waits to retransmit. It may cost this much more than a hang. */
const RETRANSMISSION_MS = 5_000;
const GIVE_UP_MS = 150_000;
const POLL_MS = 5;
const TEXT_BYTES = 100;
const CHAT_GAP_MS = 250;
/** How long lost links stay cut after the next text is final: a deposed leader's flap damping must have time to end. */
const LINKS_STAY_CUT_MS = 6_000;

/** What happens just before the leader fails. */
export type Prelude =
  | { readonly kind: 'rest'; readonly ms: number }
  | { readonly kind: 'chat'; readonly ms: number }
  | { readonly kind: 'burst'; readonly texts: number; readonly bytes: number }
  /** Every frame takes `delayMs` longer for a while. */
  | { readonly kind: 'slow-spell'; readonly ms: number; readonly delayMs: number }
  /** Lasts until a returned peer has taken over, or for `ms`. */
  | { readonly kind: 'takeover'; readonly ms: number };

export interface Hang {
  readonly prelude: Prelude;
  /** From the end of the prelude to the fault. */
  readonly afterMs: number;
  /** A list says what happens to the leader's link to each other peer, by ascending id. */
  readonly fault: 'pause' | 'cut' | readonly LinkCut[];
  /** From the next final text to the leader's return. That may fall into the next hang, if a quorum is left. */
  readonly returnsAfterMs: number;
}

export interface HangOptions {
  readonly seed: number;
  readonly peers: number;
  /** The rate that all peers share, Mbit/s. */
  readonly mbits: number;
  /** Added to every frame's way, milliseconds. */
  readonly delayMs: number;
  readonly hangs: readonly Hang[];
}

export interface HangOutcome {
  /** For each hang: until the next text was final for its author, and the bound. */
  readonly waits: readonly { readonly ms: number; readonly boundMs: number }[];
  readonly problems: readonly string[];
}

export function runHangs(
  options: HangOptions,
  core: CoreUnderTest = realCore,
  hooks: SimulationHooks = {},
): HangOutcome {
  const run = new Hangs(core, options, hooks);
  try {
    run.run();
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    run.problems.push(`${error.rule}: ${error.message}`);
  }
  return { waits: run.waits, problems: run.problems };
}

export function drawHangs(seed: number, peers?: number): HangOptions {
  const random = new Random(seed ^ 0x6a09_e667);
  const size = peers ?? random.pick([3, 3, 4, 5, 5, 8, 12, 20, 30]);
  const mbits = random.chance(0.7) ? 1_000 : Math.ceil(size ** 2 / 80) * random.pick([1, 2, 5]);
  const drawPrelude = (): Prelude => {
    const kind = random.pick(['rest', 'chat', 'burst', 'burst', 'slow-spell', 'takeover'] as const);
    if (kind === 'rest') return { kind, ms: random.pick([0, 700, 2_000, 12_000]) };
    if (kind === 'slow-spell')
      return { kind, ms: random.between(2_000, 15_000), delayMs: random.between(100, 1_500) };
    if (kind !== 'burst') return { kind, ms: random.between(500, 5_000) };
    const bytes = random.pick([100, 2_000, 50_000]);
    const textMs = size * (bytes + RECORD_BYTES + ENTRY_BYTES) * byteMsAt(mbits);
    const most = Math.min(bytes > 2_000 ? 12 : 200, Math.ceil(10_000 / textMs));
    return { kind, texts: random.between(1, most), bytes };
  };
  const drawHang = (drawFault: () => Hang['fault']): Hang => ({
    prelude: drawPrelude(),
    afterMs: random.between(0, random.pick([5, 60, 300, 1_500])),
    fault: drawFault(),
    returnsAfterMs: random.between(0, random.pick([100, 1_000, 3_000])),
  });
  const drawLinks = (): LinkCut[] => {
    const cuts = ['inbound', 'outbound', 'both'] as const;
    const kinds = random.chance(0.7) ? [random.pick(cuts)] : cuts;
    const share = random.pick([0.3, 0.6, 0.8, 1]);
    return Array.from({ length: size - 1 }, () =>
      random.chance(share) ? random.pick(kinds) : 'none',
    );
  };
  const hangs = Array.from({ length: 6 }, () =>
    drawHang(() => random.pick(['pause', 'cut'] as const)),
  );
  const delayMs = random.pick([0, 0, 5, 20]);
  hangs.push(...Array.from({ length: 3 }, () => drawHang(drawLinks)));
  return { seed, peers: size, mbits, delayMs, hangs };
}

class Hangs extends Simulation {
  readonly waits: HangOutcome['waits'][number][] = [];
  readonly problems: string[] = [];
  readonly #plan: HangOptions;
  readonly #random: Random;
  /** The failed leaders, and when each returns. */
  readonly #away = new Map<Host, number>();
  /** The bytes of each text that is not final for its author yet. */
  readonly #open = new Map<MessageId, { readonly author: Host; readonly bytes: number }>();

  /** By when the text after the current hang must be final. */
  #deadline = 0;

  constructor(core: CoreUnderTest, plan: HangOptions, hooks: SimulationHooks) {
    super(core, simOptionsOf({ ...plan, capacity: { mediumMbits: plan.mbits } }), hooks);
    this.#plan = plan;
    this.#random = new Random(plan.seed);
  }

  run(): void {
    const shaper = must(this.network.shaper, 'the network has a capacity');
    const hosts = this.options.ids.map((id) => this.addHost(id));
    this.foundTogether(hosts);
    shaper.isLimited = false;
    for (const host of hosts) this.start(host, []);
    this.advance(5_000);
    shaper.isLimited = true;
    this.network.extraDelayMs = this.#plan.delayMs;
    for (const hang of this.#plan.hangs) if (!this.#endure(hang)) return;
    this.#runUntil(() => this.#away.size === 0 && this.#open.size === 0);
    if (this.#open.size > 0) this.problems.push(`${this.#open.size} texts never became final`);
  }

  override submit(host: Host, message: { id: MessageId; body: Uint8Array }): void {
    this.#open.set(message.id, { author: host, bytes: message.body.length + ENTRY_BYTES });
    super.submit(host, message);
  }

  protected override afterTurn(host: Host, { committed }: Ready): void {
    for (const { id } of committed) if (this.#open.get(id)?.author === host) this.#open.delete(id);
  }

  /** False if the group has not recovered at all. */
  #endure(hang: Hang): boolean {
    this.#play(hang.prelude);
    this.#runUntil(() => false, hang.afterMs);
    this.#runUntil(() => 2 * (this.#present.length - 1) > this.hosts.length && !!this.#leader);
    const leader = must(this.#leader, 'the group has had a leader since the last hang');
    const { fault } = hang;
    const isSettled = this.#away.size === 0;
    const led = must(leader.led, 'a leader has an epoch');
    this.#away.set(leader, Infinity);
    if (fault === 'pause') this.pause(leader);
    else this.#cut(leader, (at) => (fault === 'cut' ? 'both' : (fault[at] ?? 'none')));
    const from = this.now;
    const what = `${String(fault)} of ${leader.id} at ${from.toFixed(0)}, after ${hang.prelude.kind}`;
    this.#deadline = from + this.#boundMs();
    const isPrompt = this.#deadline - from < FULL_BOUND_MS;
    if (typeof fault !== 'string' && !isPrompt) this.#deadline += RETRANSMISSION_MS;
    this.#say(TEXT_BYTES);
    const id = [...this.#open.keys()].at(-1) as MessageId;
    this.#runUntil(() => !this.#open.has(id));
    const [ms, boundMs] = [this.now - from, this.#deadline - from];
    this.waits.push({ ms, boundMs });
    if (ms > boundMs)
      this.problems.push(`${what}: ${ms.toFixed(0)} ms, of ${boundMs.toFixed(0)} allowed`);
    if (typeof fault !== 'string' && isSettled && isPrompt) {
      this.#runUntil(() => false, LINKS_STAY_CUT_MS);
      const elected = this.#needlesslyElected(leader, led);
      if (elected.length > 0) this.problems.push(`${what}: elected ${elected.join(', ')}`);
    }
    this.#away.set(leader, this.now + hang.returnsAfterMs);
    return !this.#open.has(id);
  }

  /**
   * The leaders after the epoch `led` which the lost links don't explain. A leader that reaches a quorum gives way only to a higher peer. One
   * that doesn't is replaced once, and its successor only by a higher peer.
   */
  #needlesslyElected(leader: Host, led: Epoch): number[] {
    const reaches = (host: Host): boolean => {
      const pair = this.network.pairOf(leader, host);
      return pair === undefined || !(pair.ab.blocked || pair.ba.blocked);
    };
    const elected = this.checkers.canonical.flatMap(({ kind, epoch }) =>
      kind === 'leader' && compareEpochs(epoch, led) > 0 ? [epoch.leader] : [],
    );
    const first = isQuorum(this.hosts, reaches) ? leader.id : 0;
    return elected.filter((id, at) => id === leader.id || id <= (elected[at - 1] ?? first));
  }

  #play(prelude: Prelude): void {
    const { delayMs } = this.#plan;
    if (prelude.kind === 'burst') {
      for (let i = 0; i < prelude.texts; i++) this.#say(prelude.bytes);
    } else if (prelude.kind === 'rest' || prelude.kind === 'takeover') {
      const before = this.#leader;
      const hasTakenOver = (): boolean => (this.#leader ?? before) !== before;
      this.#runUntil(() => prelude.kind === 'takeover' && hasTakenOver(), prelude.ms);
    } else {
      if (prelude.kind === 'slow-spell') this.network.extraDelayMs = delayMs + prelude.delayMs;
      for (let ms = 0; ms < prelude.ms; ms += CHAT_GAP_MS) {
        this.#say(TEXT_BYTES);
        this.#runUntil(() => false, CHAT_GAP_MS);
      }
      this.network.extraDelayMs = delayMs;
    }
  }

  /** Counts from when the frames on their way have arrived. What is queued includes the entries that peers lack, and one more round of each open text. */
  #boundMs(): number {
    const present = this.#present;
    let arrivedAt = this.now;
    for (const { to, lastAt } of this.network.directions())
      if (present.includes(to)) arrivedAt = Math.max(arrivedAt, lastAt);
    let bytes = this.network.shaper?.waitingBytes ?? 0;
    for (const text of this.#open.values()) bytes += text.bytes * this.hosts.length;
    for (const { delivered } of present) {
      for (const { body } of this.checkers.canonical.slice(delivered))
        bytes += body.length + ENTRY_BYTES;
    }
    const queuedMs = bytes * (1 + OVERHEAD_BYTES / SEGMENT_BYTES) * byteMsAt(this.#plan.mbits);
    const boundMs = queuedMs < PROMPT_QUEUES_MS ? PROMPT_BOUND_MS : FULL_BOUND_MS + queuedMs;
    return arrivedAt - this.now + boundMs;
  }

  get #present(): Host[] {
    return this.hosts.filter((host) => !this.#away.has(host));
  }

  /** The present host that leads the highest epoch; undefined during an election. */
  get #leader(): Host | undefined {
    const newest = this.checkers.canonical.at(-1)?.epoch;
    return this.#present.findLast(({ led }) => led && newest && compareEpochs(led, newest) >= 0);
  }

  #say(bytes: number): void {
    const author = this.#random.pick(this.#present);
    this.write(author, 'line'.padEnd(bytes + RECORD_BYTES, '.'));
    this.scheduleTurn(author);
  }

  #cut(host: Host, cutAt: (at: number) => LinkCut): void {
    for (const [at, pair] of this.network.pairsOf(host).entries()) {
      for (const direction of directionsOf(pair, host, cutAt(at)))
        this.network.block(direction, { now: true, breaks: false });
    }
  }

  #heal(host: Host): void {
    for (const pair of this.network.pairsOf(host)) {
      const other = pair.otherEnd(host);
      if (this.#away.has(other) && other.state === 'up') continue;
      this.network.unblock(pair.ab);
      this.network.unblock(pair.ba);
    }
  }

  /** Lets time pass, and failed leaders return when they are due. */
  #runUntil(isDone: () => boolean, limitMs = GIVE_UP_MS): void {
    const end = this.now + limitMs;
    while (!isDone() && this.now < end) {
      this.advance(Math.min(POLL_MS, end - this.now));
      for (const [host, returnsAt] of this.#away) {
        if (returnsAt <= this.now) this.#bringBack(host);
      }
    }
  }

  /** The bound counts anew once a cut has healed, or if the returning peer fills the network. */
  #bringBack(host: Host): void {
    const wasCut = host.state !== 'paused';
    this.#away.delete(host);
    if (wasCut) this.#heal(host);
    else this.resume(host);
    const boundMs = this.#boundMs();
    if (wasCut || boundMs >= FULL_BOUND_MS)
      this.#deadline = Math.max(this.#deadline, this.now + boundMs);
  }
}
