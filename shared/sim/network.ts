/**
 * The simulated network: one TCP-like connection per pair of hosts. Each direction is FIFO and loses frames only when
 * the connection breaks, and then only a suffix; connections have independent latencies. Broken connections are
 * redialled as in the real network layer. This file only schedules delivery and does not interpret frames.
 */
import type { ProtocolFrame } from '../protocol/frames.ts';
import type { ConnectedPeer } from '../protocol/ready.ts';
import type { PeerId } from '../protocol/types.ts';
import { decodeProtocolFrame, encodeProtocolFrame } from '../protocol/wire/codec.ts';
import { TrafficShaper } from './capacity.ts';
import type { EventQueue } from './event-queue.ts';
import {
  type Actor,
  type NetworkDirection,
  type Host,
  type InFlight,
  type NetworkItem,
  HostPair,
  type RefusalReason,
} from './host.ts';
import type { SimOptions } from './options.ts';
import { violated } from './violation.ts';

/** Delay before redialling a peer that refused. */
const REFUSED_MS = 800;

/** Connection behaviour that does not depend on the seed. */
export interface NetworkBehaviour {
  /** Frames delivered at once from one direction, like one socket read. */
  readonly burstMax: number;
  /** Idle timeout of a connection, milliseconds: the minimum, and the maximum random addition. */
  readonly timeoutMs: readonly [number, number];
  /** Whether a host's in-flight frames are lost when it loses power. */
  readonly losesFrames: boolean;
  /** Minimum time between two frames in one direction, milliseconds. */
  readonly spacingMs: number;
}

const DEFAULT_BEHAVIOUR: NetworkBehaviour = {
  burstMax: 8,
  timeoutMs: [100, 900],
  losesFrames: true,
  spacingMs: 0,
};

/** Observes each frame's fate. A frame is identified by its unique tie-break number in the event queue. */
export interface FrameObserver {
  /** `due`: when it should arrive; null if it never will. */
  readonly sent: (
    direction: NetworkDirection,
    frame: number,
    message: ProtocolFrame,
    due: number | null,
  ) => void;
  readonly arrived: (frame: number) => void;
  readonly lost: (frame: number, byHand: boolean) => void;
}

/** Callbacks from the network to the simulation. */
export interface NetworkHooks {
  readonly now: () => number;
  /** Called with at least one item; all arrived at once on one direction. */
  readonly receive: (direction: NetworkDirection, items: readonly NetworkItem[]) => void;
  readonly hello: (host: Host) => ConnectedPeer;
  /** True if this connection may open. If not, the hook has notified the refused peer. */
  readonly admit: (pair: HostPair) => boolean;
  readonly observer?: FrameObserver | undefined;
}

interface Ending {
  /** All in-flight frames are lost. */
  readonly lossy: boolean;
  readonly local: boolean;
  readonly afterMs: number;
  readonly reason: RefusalReason | null;
}

export class SimNetwork {
  readonly #queue: EventQueue<Actor>;
  readonly #options: SimOptions;
  readonly #hooks: NetworkHooks;
  readonly #behaviour: NetworkBehaviour;
  readonly #pairs: HostPair[] = [];
  readonly #pairsOf = new Map<Host, HostPair[]>();
  /** Frames are delayed, dropped or duplicated according to the options, until all faults are healed. */
  misbehaves = true;
  /** Added to every frame's delay, milliseconds. */
  extraDelayMs = 0;
  /** Null on a network without a capacity. */
  readonly shaper: TrafficShaper | null = null;

  constructor(
    queue: EventQueue<Actor>,
    options: SimOptions,
    hooks: NetworkHooks,
    behaviour = DEFAULT_BEHAVIOUR,
  ) {
    this.#behaviour = behaviour;
    this.#queue = queue;
    this.#options = options;
    this.#hooks = hooks;
    if (options.capacity === undefined) return;
    this.shaper = new TrafficShaper(queue, options.capacity, options.seed, {
      now: hooks.now,
      deliver: (direction, items, afterMs) => {
        const delayMs = this.#delay(direction.from);
        for (const item of items) this.#push(direction, item, afterMs + delayMs);
      },
      onIdleTimeout: ({ pair }) => this.breakConnection(pair),
    });
  }

  /** Adds a host, paired with every other host except those with the same identity. */
  addHost(host: Host): void {
    const fire = {
      dial: (pair: HostPair) => this.#dial(pair),
      arrive: (direction: NetworkDirection) => this.#arrive(direction),
    };
    const hostPairs: HostPair[] = [];
    for (const [other, pairs] of this.#pairsOf) {
      if (other.self.key === host.self.key) continue;
      const pair = new HostPair(other, host, fire);
      pairs.push(pair);
      hostPairs.push(pair);
      this.#pairs.push(pair);
    }
    this.#pairsOf.set(host, hostPairs);
  }

  /** The pair of two hosts; undefined for two machines of one identity. */
  pairOf(a: Host, b: Host): HostPair | undefined {
    return this.#pairsOf.get(a)?.find((pair) => pair.a === b || pair.b === b);
  }

  pairsOf(host: Host): readonly HostPair[] {
    return this.#pairsOf.get(host) ?? [];
  }

  /** Sends on the connection that `from` considers open; if it is actually closed, the frame is lost. */
  send(from: Host, to: PeerId, message: ProtocolFrame): void {
    const direction = from.links.get(to);
    if (direction === undefined) return;
    const { drop, duplicate, wire } = this.#options;
    if (!direction.pair.up || (this.misbehaves && drop > 0 && from.random.chance(drop))) {
      this.#traceDropped(direction, message);
      return;
    }
    const item = wire ? overTheWire(message) : message;
    this.#transmit(direction, item);
    if (this.misbehaves && duplicate > 0 && from.random.chance(duplicate)) {
      this.#transmit(direction, item);
    }
  }

  #transmit(direction: NetworkDirection, frame: ProtocolFrame): void {
    if (this.shaper) this.shaper.send(direction, frame);
    else this.#push(direction, frame, this.#delay(direction.from));
  }

  /** Drops everything in flight from this host, except the notifications that connections closed. */
  loseAllFrom(host: Host): void {
    for (const pair of this.pairsOf(host)) {
      const frames = pair.directionFrom(host).inFlight.filter(({ item }) => isFrame(item));
      for (const { order } of frames) this.lose(order);
    }
  }

  #traceDropped(direction: NetworkDirection, message: ProtocolFrame): void {
    const { observer } = this.#hooks;
    if (!observer) return;
    const frame = this.#queue.nextOrder();
    observer.sent(direction, frame, message, null);
    observer.lost(frame, false);
  }

  /** Drops one in-flight frame while later ones still arrive, which TCP would never do. */
  lose(frame: number): void {
    for (const direction of this.directions()) {
      const place = direction.inFlight.findIndex(({ order }) => order === frame);
      if (place < 0) continue;
      direction.inFlight.splice(place, 1);
      if (place < direction.inFlightBeforeBlock) direction.inFlightBeforeBlock -= 1;
      this.#hooks.observer?.lost(frame, true);
      this.#schedule(direction);
    }
  }

  /** Schedules a redial for each of the host's missing connections. */
  redial(host: Host): void {
    for (const pair of this.pairsOf(host)) this.#dialSoon(pair);
  }

  /** Delivers the items that queued up while the host's process was paused. */
  wake(host: Host): void {
    for (const pair of this.pairsOf(host)) {
      this.#schedule(pair.directionTo(host));
      this.#dialSoon(pair);
    }
  }

  /** The host's process has died. With `silent` its machine has too, so its peers are not notified at once. */
  hostDown(host: Host, silent: boolean): void {
    host.links.clear();
    for (const pair of this.pairsOf(host)) {
      const back = pair.directionTo(host);
      this.#clear(back);
      back.isReportedOpen = false;
      if (pair.up) {
        pair.up = false;
        const afterMs = silent ? this.#timeout(host) : this.#delay(host);
        this.#end(pair.directionFrom(host), {
          lossy: silent,
          local: silent,
          afterMs,
          reason: null,
        });
      }
    }
  }

  /** A process starts on `host`; peers still connected to its predecessor are notified. */
  hostUp(host: Host): void {
    for (const pair of this.pairsOf(host)) {
      const out = pair.directionFrom(host);
      const head = out.inFlight[0];
      if (head !== undefined && isLocalClose(head.item) && !out.blocked) {
        const noticed = this.#hooks.now() + this.#delay(host) + this.#options.closeReportDelayMs;
        head.at = Math.min(head.at, noticed);
        out.lastAt = head.at;
        this.#schedule(out);
      }
      this.#dialSoon(pair);
    }
  }

  /** The connection breaks for both sides; a prefix of what is in flight may still arrive. */
  breakConnection(pair: HostPair): void {
    if (!pair.up) return;
    pair.up = false;
    for (const direction of [pair.ab, pair.ba]) {
      this.#end(direction, {
        lossy: direction.from.random.chance(0.5),
        local: true,
        afterMs: this.#delay(direction.from),
        reason: null,
      });
    }
  }

  /** `by` closes the pair's connection with a reason. */
  refuse(pair: HostPair, by: Host, reason: RefusalReason): void {
    pair.refusedUntil = this.#hooks.now() + REFUSED_MS;
    if (!pair.up) return;
    pair.up = false;
    const afterMs = this.#delay(by);
    this.#end(pair.directionFrom(by), { lossy: false, local: false, afterMs, reason });
    this.#end(pair.directionTo(by), { lossy: true, local: true, afterMs: 0, reason: null });
  }

  /**
   * Blocks `direction` from the next frame on or, with `now`, including the frames in flight. With `breaks` the
   * connection times out on both sides.
   */
  block(direction: NetworkDirection, { now, breaks }: { now: boolean; breaks: boolean }): void {
    if (now) direction.inFlightBeforeBlock = 0;
    else if (!direction.blocked) direction.inFlightBeforeBlock = direction.inFlight.length;
    direction.blocked = true;
    const { pair } = direction;
    this.#schedule(direction);
    if (!breaks || !pair.up) return;
    pair.up = false;
    for (const side of [pair.ab, pair.ba]) {
      const afterMs = this.#timeout(side.to);
      this.#end(side, { lossy: true, local: true, afterMs, reason: null });
    }
  }

  unblock(direction: NetworkDirection): void {
    if (!direction.blocked) return;
    direction.blocked = false;
    this.#schedule(direction);
    this.#dialSoon(direction.pair);
  }

  /** Unblocks every direction. With `reset` it also breaks all connections, so that they are redialled. */
  heal(reset: boolean): void {
    this.misbehaves = false;
    if (this.shaper) this.shaper.isLimited = false;
    for (const pair of this.#pairs) {
      pair.refusedUntil = 0;
      this.unblock(pair.ab);
      this.unblock(pair.ba);
      if (reset) this.breakConnection(pair);
      this.#dialSoon(pair);
    }
  }

  *directions(): Generator<NetworkDirection> {
    for (const pair of this.#pairs) {
      yield pair.ab;
      yield pair.ba;
    }
  }

  #delay(host: Host): number {
    const { delayMs, spike } = this.#options;
    const delay = delayMs[0] + host.random.unit() * delayMs[1] + this.extraDelayMs;
    const late = this.misbehaves && spike > 0 && host.random.chance(spike);
    return late ? delay * 10 : delay;
  }

  #timeout(host: Host): number {
    const { timeoutMs } = this.#behaviour;
    return timeoutMs[0] + host.random.unit() * timeoutMs[1];
  }

  #push(direction: NetworkDirection, item: NetworkItem, afterMs: number): void {
    const { spacingMs } = this.#behaviour;
    const at = Math.max(direction.lastAt + spacingMs, this.#hooks.now() + afterMs);
    const order = this.#queue.nextOrder();
    direction.lastAt = at;
    direction.inFlight.push({ item, at, order });
    if (isFrame(item)) this.#hooks.observer?.sent(direction, order, item, at);
    if (direction.inFlight.length === 1) this.#schedule(direction);
  }

  /** Schedules delivery of the direction's first item, if it can arrive. */
  #schedule(direction: NetworkDirection): void {
    const head = direction.inFlight[0];
    const isBlocked = direction.blocked && direction.inFlightBeforeBlock === 0;
    if (
      head === undefined ||
      (isBlocked && !isLocalClose(head.item)) ||
      direction.to.state !== 'up'
    ) {
      this.#queue.cancel(direction.actor);
      return;
    }
    const now = this.#hooks.now();
    if (head.at < now) this.#queue.schedule(direction.actor, now);
    else this.#queue.schedule(direction.actor, head.at, head.order);
  }

  #clear(direction: NetworkDirection): void {
    this.shaper?.close(direction);
    this.#truncate(direction, 0);
    this.#queue.cancel(direction.actor);
  }

  /** Loses all items in flight but the first `keep`. */
  #truncate(direction: NetworkDirection, keep: number): void {
    for (const { item, order } of direction.inFlight.splice(keep)) {
      if (isFrame(item)) this.#hooks.observer?.lost(order, false);
    }
    direction.inFlightBeforeBlock = Math.min(direction.inFlightBeforeBlock, keep);
    direction.lastAt = direction.inFlight.at(-1)?.at ?? 0;
  }

  /** Ends one direction of a connection that is down. */
  #end(direction: NetworkDirection, ending: Ending): void {
    const { inFlight, to } = direction;
    const unsent = this.shaper?.close(direction) ?? [];
    if (ending.reason !== null) for (const item of unsent) this.#push(direction, item, 0);
    const lossy = ending.lossy && this.#behaviour.losesFrames;
    const survivors = lossy ? 0 : direction.from.random.below(inFlight.length + 1);
    // A peer that receives a refusal reason has received everything before it.
    this.#truncate(direction, ending.reason === null ? survivors : inFlight.length);
    const learnsOfConnection =
      direction.isReportedOpen || inFlight.some(({ item }) => item.kind === 'connected');
    if (!to.running || !learnsOfConnection) {
      this.#clear(direction);
      this.#dialSoon(direction.pair);
      return;
    }
    const { reason, local } = ending;
    const closeReportDelayMs = reason === null ? this.#options.closeReportDelayMs : 0;
    const at = Math.max(direction.lastAt, this.#hooks.now() + ending.afterMs + closeReportDelayMs);
    direction.lastAt = at;
    const order = this.#queue.nextOrder();
    inFlight.push({ item: { kind: 'disconnected', reason, local }, at, order });
    this.#schedule(direction);
    if (closeReportDelayMs > 0) this.#dialSoon(direction.pair);
  }

  #arrive(direction: NetworkDirection): void {
    const { inFlight } = direction;
    const now = this.#hooks.now();
    let count = 1;
    const most =
      direction.blocked && direction.inFlightBeforeBlock > 0
        ? direction.inFlightBeforeBlock
        : inFlight.length;
    const max = Math.min(most, this.#behaviour.burstMax);
    while (count < max && (inFlight[count] as InFlight).at <= now) count++;
    direction.inFlightBeforeBlock = Math.max(0, direction.inFlightBeforeBlock - count);
    const burst = inFlight.splice(0, count);
    this.#schedule(direction);
    if (!direction.pair.up && this.#isDrained(direction)) this.#dialSoon(direction.pair);
    for (const { item, order } of burst) {
      this.#track(direction, item);
      if (isFrame(item)) this.#hooks.observer?.arrived(order);
    }
    this.#hooks.receive(
      direction,
      burst.map(({ item }) => item),
    );
  }

  /** No item of an earlier connection is left, except possibly its close, which a new connection supersedes. */
  #isDrained(direction: NetworkDirection): boolean {
    if (direction.inFlight.length === 0) return !direction.isReportedOpen;
    return this.#options.closeReportDelayMs > 0 && hasOnlyUnreportedClose(direction);
  }

  #track(direction: NetworkDirection, item: NetworkItem): void {
    const { pair, from, to } = direction;
    if (item.kind === 'connected') {
      direction.isReportedOpen = true;
      const older = to.links.get(from.id);
      to.links.set(from.id, pair.directionFrom(to));
      // Two hosts share an id: the connection to the other one closes and is redialled later.
      if (older !== undefined && older.pair !== pair) this.breakConnection(older.pair);
    } else if (item.kind === 'disconnected') {
      direction.isReportedOpen = false;
      if (to.links.get(from.id)?.pair === pair) to.links.delete(from.id);
      this.#dialSoon(pair);
    }
  }

  #dialSoon(pair: HostPair): void {
    if (pair.up || pair.dial.slot >= 0 || !isWanted(pair)) return;
    const { redialMs } = this.#options;
    const wait = redialMs * (0.2 + pair.a.random.unit());
    this.#queue.schedule(pair.dial, Math.max(pair.refusedUntil, this.#hooks.now() + wait));
  }

  /** Tries to connect. A failed dial sets no retry timer: the event that removes the obstacle schedules the next dial. */
  #dial(pair: HostPair): void {
    const { a, b, ab, ba } = pair;
    if (pair.up || a.state !== 'up' || b.state !== 'up' || ab.blocked || ba.blocked) return;
    if (!this.#isDrained(ab) || !this.#isDrained(ba)) return;
    if (!isWanted(pair) || !this.#hooks.admit(pair)) return;
    this.connect(ab, [this.#delay(a), this.#delay(b)]);
  }

  /** Opens a connection, replacing any earlier one. The receiver of `first` is notified first. */
  connect(first: NetworkDirection, afterMs: readonly [number, number]): void {
    const { pair } = first;
    pair.up = true;
    const both = [first, pair.directionFrom(first.to)];
    for (const direction of both) if (direction.inFlight.length > 0) this.#clear(direction);
    for (const [i, direction] of both.entries()) {
      const peer = this.#hooks.hello(direction.from);
      if (this.shaper) this.shaper.send(direction, { kind: 'connected', peer });
      else this.#push(direction, { kind: 'connected', peer }, afterMs[i] as number);
    }
  }
}

function isFrame(item: NetworkItem): item is ProtocolFrame {
  return item.kind !== 'connected' && item.kind !== 'disconnected' && item.kind !== 'partial';
}

/** True if only an unreported close is queued, which a new connection makes unnecessary. */
function hasOnlyUnreportedClose({ inFlight }: NetworkDirection): boolean {
  const item = inFlight[0]?.item;
  return inFlight.length === 1 && item?.kind === 'disconnected' && item.reason === null;
}

function isLocalClose(item: NetworkItem): boolean {
  return item.kind === 'disconnected' && item.local;
}

function isWanted({ a, b }: HostPair): boolean {
  const toB = b.folder !== 'copied' && a.wants.has(b.id);
  return toB || (a.folder !== 'copied' && b.wants.has(a.id));
}

/** Round-trips a frame through the codec. */
function overTheWire(message: ProtocolFrame): ProtocolFrame {
  const decoded = decodeProtocolFrame(encodeProtocolFrame(message));
  if (!decoded.ok) violated('integrity', `${message.kind} does not decode: ${decoded.error}`);
  return decoded.value;
}
