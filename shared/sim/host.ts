/**
 * A simulated machine with the process on it: its disk, its clocks, its links, and what the checkers remember of it.
 * And the connection of two machines. Data only: machines.ts runs the machines, network.ts the connections.
 */
import type { InvariantWatch } from '../protocol/invariants.ts';
import type { ProtocolMessage } from '../protocol/messages.ts';
import type { Disconnect, KnownPeer, ConnectedPeer } from '../protocol/ready.ts';
import {
  type Epoch,
  EPOCH_ZERO,
  type Member,
  type PeerId,
  type PeerKey,
  type Seq,
  type VoterList,
} from '../protocol/types.ts';
import type { Random } from '../random.ts';
import type { ReplicaUnderTest } from './core-under-test.ts';
import type { Liar } from './byzantine-peer.ts';
import type { Disk, DiskQueue } from './disk.ts';
import type { Timed } from './event-queue.ts';
import { Outlook } from './fork-detection.ts';
import type { Parting } from './departures.ts';

/** Something on the agenda. */
export interface Actor extends Timed {
  readonly fire: () => void;
}

/** An actor that is not scheduled yet. */
export function actor(fire: () => void): Actor {
  return { at: 0, order: 0, slot: -1, fire };
}

export type HostState =
  | 'up'
  /** The process is stopped; its clock goes on. */
  | 'paused'
  | 'down'
  /** It left the group and closed. */
  | 'left'
  /** Others would not have it, as they should: it has no right to be there, or was removed. */
  | 'refused';

/** The data that the machine has. */
export type Folder =
  | 'own'
  /** An old copy of its own. */
  | 'old'
  /** None: a new key under the same id. */
  | 'empty'
  /** A copy of another machine's that is up. */
  | 'copied'
  /** None any more: its process goes on elsewhere under another id. */
  | 'moved'
  /** Its own, with a history that was falsified: it takes no part from then on. */
  | 'spoilt';

/** The timers of one host. */
export interface HostTimers {
  readonly tick: Actor;
  readonly disk: Actor;
  readonly read: Actor;
  /** Acts on what has happened. */
  readonly turn: Actor;
  /** A leave that takes too long ends the process anyway. */
  readonly leave: Actor;
}

/** One machine. */
export class Host {
  readonly index: number;
  readonly id: PeerId;
  readonly random: Random;
  readonly timers: HostTimers;
  self: Member;
  disk: Disk;
  folder: Folder = 'own';
  /** Its program is hostile. */
  liar: Liar | null = null;
  /** While `folder` is not its own: what lies in the cupboard. */
  ownFolder: { readonly disk: Disk; readonly self: Member } | null = null;
  /** Copy of the data folder taken earlier. */
  snapshot: Disk | null = null;

  state: HostState = 'down';
  /** The machine answers, if only with a refusal. */
  machineUp = true;
  replica: ReplicaUnderTest | null = null;
  queue: DiskQueue | null = null;
  nonce = 0;
  /** Counts processes over all hosts, so that it names this one. */
  process = 0;
  /** The peers that it was told to dial when it was started. */
  seeds: readonly PeerId[] = [];
  wants: ReadonlySet<PeerId> = new Set();
  /** What the process has heard of members that never come back. */
  partings: readonly Parting[] = [];
  outlook = new Outlook(0);
  /** Outgoing directions of the links that the process was told of. */
  readonly links = new Map<PeerId, Direction>();

  // Clocks.
  rate = 1;
  clockBase = 0;
  clockSince = 0;
  wallOffset = 0;
  wakeAt = Infinity;
  /** When it next tells those who watch how it hears the others. */
  tellsHearingAt = 0;

  // Disk behaviour.
  slowFactor = 1;
  diskFull = false;

  // What the checkers remember of the process.
  watch: InvariantWatch | null = null;
  delivered: Seq = 0;
  promised: Epoch = EPOCH_ZERO;
  led: Epoch | null = null;
  /** Lists in its queued log that are not known to be final. */
  openLists: VoterList[] = [];
  /** The same as they were when the last Ready moved the mark. */
  listsAtMark: readonly VoterList[] = [];

  constructor(index: number, self: Member, parts: HostParts) {
    this.index = index;
    this.id = self.id;
    this.self = self;
    this.disk = parts.disk;
    this.random = parts.random;
    this.timers = parts.timers;
  }

  /** Its index, and the id that it may share with others. */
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

  /** The process runs or could run on. */
  get running(): boolean {
    return this.state === 'up' || this.state === 'paused';
  }

  /** What is durably remembered here of a peer. */
  remembers(key: PeerKey): KnownPeer | undefined {
    return this.disk.known.get(key);
  }
}

/** What a host is made of. */
export interface HostParts {
  readonly disk: Disk;
  readonly random: Random;
  readonly timers: HostTimers;
}

/** Why a peer was refused. */
export type RefusalReason =
  | Disconnect['reason']
  | 'ID_IN_USE'
  | 'ID_CLASH'
  | 'REMOVED'
  /** The group has gone on without the one who is refused. */
  | 'GONE_ON'
  /** The log has not let it in. */
  | 'WAIT';

/** What arrives at a host. */
export type Item =
  | ProtocolMessage
  | { readonly kind: 'link-up'; readonly peer: ConnectedPeer }
  | {
      readonly kind: 'link-down';
      readonly reason: RefusalReason | null;
      /** The receiver's own timer says so, whatever the network carries. */
      readonly local: boolean;
    };

/** One direction of one pair. */
export class Direction {
  readonly from: Host;
  readonly to: Host;
  readonly pair: Pair;
  readonly actor: Actor;
  /** `to` was told that its link with `from` is up. */
  told = false;
  blocked = false;
  /** Items at the head of the queue that a block came too late for. */
  passing = 0;
  times: number[] = [];
  /** Places on the agenda: of two frames that arrive at the same time, the one sent first comes first. */
  orders: number[] = [];
  items: Item[] = [];
  lastAt = 0;

  constructor(
    pair: Pair,
    ends: { readonly from: Host; readonly to: Host },
    fire: (d: Direction) => void,
  ) {
    this.pair = pair;
    this.from = ends.from;
    this.to = ends.to;
    this.actor = actor(() => fire(this));
  }
}

/** Two hosts that could have a connection. */
export class Pair {
  readonly a: Host;
  readonly b: Host;
  readonly ab: Direction;
  readonly ba: Direction;
  readonly dial: Actor;
  up = false;
  /** Not dialled before this time: one side refused the other. */
  refusedUntil = 0;

  constructor(a: Host, b: Host, fire: { dial: (p: Pair) => void; arrive: (d: Direction) => void }) {
    this.a = a;
    this.b = b;
    this.ab = new Direction(this, { from: a, to: b }, fire.arrive);
    this.ba = new Direction(this, { from: b, to: a }, fire.arrive);
    this.dial = actor(() => fire.dial(this));
  }
}
