/**
 * State of a simulated host (process, disk, clocks, connections and checker bookkeeping) and of the connection between
 * two hosts. Data only: machines.ts runs the hosts, network.ts the connections.
 */
import type { InvariantChecker } from '../protocol/invariants.ts';
import type { ProtocolFrame } from '../protocol/frames.ts';
import type { Disconnect, ConnectedPeer } from '../protocol/ready.ts';
import type { Replica } from '../protocol/replica.ts';
import { type Epoch, EPOCH_ZERO, type PeerId, type Seq, type VoterSet } from '../protocol/types.ts';
import type { Random } from '../util/random.ts';
import type { ByzantinePeer } from './byzantine-peer.ts';
import type { SimDeparture } from './departures.ts';
import type { Disk, DiskQueue } from './disk.ts';
import type { Timed } from './event-queue.ts';
import { ForkDetector } from './fork-detection.ts';
import type { PeerInfo } from '../model.ts';

/** An item in the event queue. */
export interface Actor extends Timed {
  readonly fire: () => void;
}

/** An actor that is not scheduled yet. */
export function actor(fire: () => void): Actor {
  return { at: 0, order: 0, slot: -1, fire };
}

export type HostState =
  | 'up'
  /** The process is suspended; its clock keeps running. */
  | 'paused'
  | 'down'
  /** The host left the group and closed. */
  | 'left'
  /** Other peers rightly refused the process: it is illegitimate, or was removed. */
  | 'refused';

/** Which data folder the host is running on. */
export type FolderKind =
  | 'own'
  /** An old copy of the host's own folder. */
  | 'old'
  /** An empty folder: a new key under the same id. */
  | 'empty'
  /** A copy of the folder of another host that is still running. */
  | 'copied'
  /** No folder: the process has moved to another host, under another id. */
  | 'moved'
  /** The host's own folder, with a corrupted history; the host no longer participates. */
  | 'spoilt';

export interface HostTimers {
  readonly tick: Actor;
  readonly disk: Actor;
  readonly read: Actor;
  /** Processes the output of the inputs received so far. */
  readonly turn: Actor;
  /** Ends the process if a graceful leave takes too long. */
  readonly leave: Actor;
}

/** One simulated machine. */
export class Host {
  readonly index: number;
  readonly id: PeerId;
  readonly random: Random;
  readonly timers: HostTimers;
  self: PeerInfo;
  disk: Disk;
  folder: FolderKind = 'own';
  isLearner = false;
  /** Set if the host is Byzantine. */
  liar: ByzantinePeer | null = null;
  /** The original data folder, set aside while the host runs on another. */
  ownFolder: { readonly disk: Disk; readonly self: PeerInfo } | null = null;
  /** Copy of the data folder taken earlier. */
  snapshot: Disk | null = null;

  state: HostState = 'down';
  /** The machine is up, so a dial is at least refused. */
  machineUp = true;
  replica: Replica | null = null;
  queue: DiskQueue | null = null;
  nonce = 0;
  /** Identifies the current process; unique across all hosts. */
  process = 0;
  /** The seed peers that the process was started with. */
  seeds: readonly PeerId[] = [];
  /** The peers that the process dials. */
  wants: ReadonlySet<PeerId> = new Set();
  /** The departures and removals known to the process. */
  departures: readonly SimDeparture[] = [];
  forkDetector = new ForkDetector(0);
  /** Outgoing directions of the connections that were reported to the process. */
  readonly links = new Map<PeerId, NetworkDirection>();

  // Clocks.
  rate = 1;
  clockBase = 0;
  clockSince = 0;
  wallOffset = 0;
  wakeAt = Infinity;
  /** When the host next traces its connectivity to the other peers. */
  nextHealthSampleAt = 0;

  // Disk behaviour.
  slowFactor = 1;
  diskFull = false;

  // Checker bookkeeping for the process.
  invariants: InvariantChecker | null = null;
  /** The seq of the last entry that the process has delivered. */
  delivered: Seq = 0;
  promised: Epoch = EPOCH_ZERO;
  /** The epoch that the process led after its last turn. */
  led: Epoch | null = null;
  /** Voter sets in the queued log that are not known to be final. */
  openVoterSets: VoterSet[] = [];
  /** Those voter sets as of the last `Ready` that advanced the commit index. */
  voterSetsAtCommit: readonly VoterSet[] = [];

  constructor(index: number, self: PeerInfo, parts: Pick<Host, 'disk' | 'random' | 'timers'>) {
    this.index = index;
    this.id = self.id;
    this.self = self;
    this.disk = parts.disk;
    this.random = parts.random;
    this.timers = parts.timers;
  }

  /** The host's index and its peer id, which other hosts may share. */
  get name(): string {
    return `#${this.index}(${this.id})`;
  }

  /** Its own monotonic clock at simulated time `now`. */
  localTime(now: number): number {
    return this.clockBase + (now - this.clockSince) * this.rate;
  }

  /** The simulated time at which its monotonic clock shows `local`. */
  globalTime(local: number): number {
    return this.clockSince + (local - this.clockBase) / this.rate;
  }

  get running(): boolean {
    return this.state === 'up' || this.state === 'paused';
  }

  /** The host's own disk and identity, even while it runs on another data folder. */
  get original(): Pick<Host, 'disk' | 'self'> {
    return this.ownFolder ?? this;
  }
}

export function idsOf(hosts: readonly Host[]): PeerId[] {
  return hosts.map(({ id }) => id);
}

export type RefusalReason =
  | Disconnect['reason']
  | 'ID_IN_USE'
  | 'ID_CLASH'
  | 'REMOVED'
  /** The group has forked without the refused peer. */
  | 'GONE_ON'
  /** The log has no admission for the refused peer. */
  | 'WAIT';

/** An item delivered to a host over a connection. */
export type NetworkItem =
  | ProtocolFrame
  /** Bytes that complete no frame. */
  | { readonly kind: 'partial' }
  | { readonly kind: 'connected'; readonly peer: ConnectedPeer }
  | {
      readonly kind: 'disconnected';
      readonly reason: RefusalReason | null;
      /** Raised by the receiver's own timer, so it arrives even if the network is blocked. */
      readonly local: boolean;
    };

export interface InFlight {
  readonly item: NetworkItem;
  /** When the item is due. */
  at: number;
  /** The tie-break number: of two frames due at the same time, the one sent first arrives first. */
  readonly order: number;
}

/** One direction of one pair. */
export class NetworkDirection {
  readonly from: Host;
  readonly to: Host;
  readonly pair: HostPair;
  readonly actor: Actor;
  /** The connection from `from` has been reported to `to` as open. */
  isReportedOpen = false;
  blocked = false;
  /** Items at the head of the queue that were already in flight when the direction was blocked. */
  inFlightBeforeBlock = 0;
  inFlight: InFlight[] = [];
  /** When the last item is due; no later one may arrive earlier. */
  lastAt = 0;

  constructor(pair: HostPair, from: Host, to: Host, fire: (direction: NetworkDirection) => void) {
    this.pair = pair;
    this.from = from;
    this.to = to;
    this.actor = actor(() => fire(this));
  }
}

/** Two hosts that could have a connection. */
export class HostPair {
  readonly a: Host;
  readonly b: Host;
  readonly ab: NetworkDirection;
  readonly ba: NetworkDirection;
  readonly dial: Actor;
  up = false;
  /** No redial before this time, after one side refused the other. */
  refusedUntil = 0;

  constructor(
    a: Host,
    b: Host,
    fire: { dial: (p: HostPair) => void; arrive: (d: NetworkDirection) => void },
  ) {
    this.a = a;
    this.b = b;
    this.ab = new NetworkDirection(this, a, b, fire.arrive);
    this.ba = new NetworkDirection(this, b, a, fire.arrive);
    this.dial = actor(() => fire.dial(this));
  }

  directionFrom(host: Host): NetworkDirection {
    return host === this.a ? this.ab : this.ba;
  }

  directionTo(host: Host): NetworkDirection {
    return host === this.a ? this.ba : this.ab;
  }

  otherEnd(host: Host): Host {
    return host === this.a ? this.b : this.a;
  }
}
