/**
 * Schedules outbound connection attempts: one target for each listed peer and each seed, one attempt at a time, with
 * exponential backoff and jitter, and none while the peer is connected. The backoff for a peer that stays offline grows
 * to minutes. It opens no sockets; its owner reports how each attempt ended.
 */
import type { Timer } from '#platform/runtime';
import type { PeerId } from '../../../shared/protocol/types.ts';
import { backoffMs } from '../../../shared/util/backoff.ts';
import {
  type Address,
  dhtKeyOf,
  formatAddress,
  parseAddressList,
  type SeedAddress,
} from '../../util/addresses.ts';
import { monotonicNow } from '../../util/clock.ts';
import {
  DIAL_TURN_MS,
  DIALS_AT_ONCE,
  RANDOM_PUNCH_MS,
  REDIAL_APPROVAL_MAX_MS,
  REDIAL_APPROVAL_SHARE,
  REDIAL_FIRST_MS,
  REDIAL_INDIRECT_FIRST_MS,
  REDIAL_INDIRECT_MAX_MS,
  REDIAL_MAX_MS,
  REDIAL_OFFLINE_EACH_MS,
  REDIAL_OFFLINE_MAX_MS,
  REDIAL_OFFLINE_SHARE,
  REDIAL_REFUSED_MS,
  REDIAL_SPARING_AFTER_MS,
  REDIAL_SPARING_EACH_MS,
  REDIAL_SPARING_TRIED_MS,
  REDIALS_WHILE_BUSY,
} from './limits.ts';
import type { PeerInfo } from '../../../shared/model.ts';

/** A peer or seed that is dialled until it is connected. */
export interface DialTarget {
  /** The peer at this address; for a seed, as far as it is known. */
  readonly id: PeerId | null;
  readonly seed: boolean;
}

interface DialState {
  id: PeerId | null;
  readonly seed: boolean;
  /** For a link's DHT key: the peer that has made the link. The key ends, so it is not dialled once that peer has been reached. */
  readonly maker?: PeerId | null;
  addresses: readonly Address[];
  /** Attempts since the last stable connection. */
  attempts: number;
  /** The attempts that were repeated by {@link Dialler.onBusy} since the last connection, or change of network. */
  repeats: number;
  /** How long the peer counts as offline, milliseconds: the sum of the redial delays since the backoff was last reset. */
  awayMs: number;
  /** When the first of these attempts began; null before it. */
  triedSince: number | null;
  /**
   * How many more attempts may find nobody before sparing ones become rare. Of two peers, the one that listens and is announced last finds
   * the other, so one round after each suffices. Infinity after any sign of the peer, or a change of network.
   */
  missesLeft: number;
  /** The current delay is the long backoff for an offline peer. */
  isInLongBackoff: boolean;
  /** See {@link DiallerOwner.isSparing}; as of the last attempt. */
  isSparing: boolean;
  /** An attempt is under way. */
  busy: boolean;
  timer: Timer | null;
}

/** Either state may have no addresses. */
type PeerDialStates = readonly [tcp: DialState, dht: DialState];

export interface DiallerOwner {
  readonly selfId: PeerId;
  /** Whether this peer needs no dialling now: it is connected without a relay, or a liveness check is redialling it. */
  readonly isConnectedOrRedialling: (id: PeerId) => boolean;
  /** Starts an attempt, which ends with {@link Dialler.onDialFailed} or {@link Dialler.onConnected}. */
  readonly open: (target: DialTarget, address: Address) => void;
  /** How late the network may make a reply of this peer, milliseconds. */
  readonly patienceMs: (id: PeerId) => number;
  /** Whether attempts at these addresses soon become rare. */
  readonly isSparing: (addresses: readonly Address[]) => boolean;
  /** The leader is dialled out of turn. */
  readonly leader: () => PeerId | null;
  /** A number in [0, 1) for the jitter. */
  readonly random: () => number;
}

export class Dialler {
  readonly #owner: DiallerOwner;
  readonly #overrides: ReadonlyMap<PeerId, readonly Address[]>;
  /** The listed peers. Their DHT addresses are dialled in parallel with TCP, whose attempts may take long to time out. */
  readonly #peers = new Map<PeerId, PeerDialStates>();
  readonly #seeds = new Map<string, DialState>();
  /** The targets whose attempt is due, in that order, and those whose attempt holds one of {@link DIALS_AT_ONCE} turns. */
  readonly #due = new Set<DialState>();
  readonly #turns = new Map<DialState, Timer>();
  #running = false;

  /** `overrides`: addresses to dial instead of those that a peer advertises. */
  constructor(owner: DiallerOwner, overrides: ReadonlyMap<PeerId, string>) {
    this.#owner = owner;
    this.#overrides = new Map([...overrides].map(([id, text]) => [id, parseAddressList(text)]));
  }

  start(): void {
    this.#running = true;
    for (const state of this.#states()) this.#schedule(state);
  }

  /** Cancels all timers; the owner ends the attempts that are under way. */
  stop(): void {
    this.#running = false;
    this.#due.clear();
    for (const state of this.#turns.keys()) this.#endTurn(state);
    for (const state of this.#states()) cancelTimer(state);
  }

  /** Replaces the list of peers to dial. Those that stay keep their backoff. */
  setPeers(members: readonly PeerInfo[]): void {
    const listed = new Set(members.map((member) => member.id));
    for (const [id, states] of this.#peers) {
      if (listed.has(id)) continue;
      for (const state of states) {
        cancelTimer(state);
        this.#due.delete(state);
      }
      this.#peers.delete(id);
    }
    const pauseMs = this.#pauseMs;
    for (const { id, address } of aroundRing(members, this.#owner.selfId)) {
      const addresses = this.#addressesOf(id, parseAddressList(address));
      const tcpAddresses = addresses.filter((address) => !isDhtAddress(address));
      const [tcp, dht] = this.#peers.get(id) ?? [newDialState(id), newDialState(id)];
      this.#peers.set(id, [tcp, dht]);
      // A peer that is new here dials all members itself. On a slow network they wait for that, rather than all dial it at once.
      this.#setAddresses(tcp, tcpAddresses, id === this.#owner.leader() ? 0 : pauseMs);
      this.#setAddresses(dht, addresses.filter(isDhtAddress));
    }
    // The leader may have changed.
    this.#dialDue();
  }

  #setAddresses(state: DialState, addresses: readonly Address[], waitMs?: number): void {
    if (sameAddresses(state.addresses, addresses)) return;
    state.addresses = addresses;
    allowRound(state);
    this.#restart(state, waitMs);
  }

  #restart(state: DialState, waitMs?: number): void {
    state.attempts = 0;
    markPresent(state);
    cancelTimer(state);
    this.#schedule(state, waitMs);
  }

  /** Cancels the long backoff of these peers, and resets how long they count as offline. Being needed ends no sparing. */
  resetBackoff(ids: readonly PeerId[], why: 'up' | 'needed' = 'up'): void {
    for (const state of ids.flatMap((id) => this.#statesOf(id))) {
      if (why === 'up') state.missesLeft = Infinity;
      if (why === 'up' || !state.isSparing) this.#resetBackoff(state);
    }
  }

  /** {@link resetBackoff} for all peers and seeds: the network has changed, or this peer is announced in the DHT. */
  resetAllBackoffs(why: 'moved' | 'announced' = 'moved'): void {
    for (const state of this.#states()) {
      state.repeats = 0;
      if (why === 'moved') state.missesLeft = Infinity;
      else allowRound(state);
      this.#resetBackoff(state);
    }
  }

  #resetBackoff(state: DialState): void {
    markPresent(state);
    if (state.isInLongBackoff) this.#restart(state);
  }

  /** Adding a known seed again restarts its attempts: a peer that had moved may be back at that address. */
  addSeed(seed: SeedAddress): void {
    const name = formatAddress(seed);
    const existing = this.#seeds.get(name);
    if (existing !== undefined) {
      existing.id = null;
      this.#restart(existing);
      return;
    }
    const addresses = seed.id === null ? [seed] : this.#addressesOf(seed.id, [seed]);
    const state = {
      ...newDialState(null),
      addresses,
      seed: true,
      missesLeft: Infinity,
      maker: isDhtAddress(seed) ? seed.id : null,
    };
    this.#seeds.set(name, state);
    this.#schedule(state);
  }

  /** Records which peer answered at `address`. A null `id` means this peer itself, and drops the address. */
  onPeerIdentified(target: DialTarget, id: PeerId | null, address: Address): void {
    const state = target as DialState;
    if (id === null)
      state.addresses = state.addresses.filter((other) => !sameAddress(other, address));
    else if (state.seed) state.id = id;
  }

  /** An attempt has failed. `refused`: it was refused or reached another peer, so the retry waits longer. */
  onDialFailed(target: DialTarget, refused: boolean): void {
    const state = target as DialState;
    state.missesLeft = Infinity;
    this.#retry(state, refused);
  }

  /** An attempt has found nobody: no peer listens at the address, or answers under the key. */
  onNotFound(target: DialTarget): void {
    const state = target as DialState;
    state.missesLeft--;
    this.#retry(state, false);
  }

  #retry(state: DialState, refused: boolean): void {
    state.busy = false;
    state.attempts++;
    this.#endTurn(state);
    this.#schedule(state, refused ? REDIAL_REFUSED_MS : this.#nextDelayMs(state));
  }

  /** A member has replied to this peer's request for approval, which may wait for days. */
  onAwaitingApproval(target: DialTarget): void {
    const state = target as DialState;
    const shareMs = (monotonicNow() - (state.triedSince ?? monotonicNow())) * REDIAL_APPROVAL_SHARE;
    const ceilingMs = Math.min(REDIAL_APPROVAL_MAX_MS, Math.max(REDIAL_MAX_MS, shareMs));
    state.busy = false;
    this.#endTurn(state);
    this.#schedule(state, ceilingMs * (0.5 + this.#owner.random() / 2));
  }

  /** The peer is online, but a DHT node had no turn for the attempt. It is repeated at the same address, without backoff. */
  onBusy(target: DialTarget): void {
    const state = target as DialState;
    if (state.repeats >= REDIALS_WHILE_BUSY) return this.onDialFailed(target, false);
    state.busy = false;
    state.repeats++;
    state.missesLeft = Infinity;
    markPresent(state);
    this.#endTurn(state);
    this.#schedule(state, RANDOM_PUNCH_MS * (0.5 + this.#owner.random()));
  }

  /** An attempt that was reported as failed went on, and was refused: the retry that is waiting waits longer. */
  onRefusedLate(target: DialTarget): void {
    const state = target as DialState;
    cancelTimer(state);
    this.#schedule(state, REDIAL_REFUSED_MS);
  }

  /** A connection to this peer is up. `target`: the attempt that made it, if this side dialled. */
  onConnected(id: PeerId, target: DialTarget | null): void {
    for (const state of this.#seeds.values()) if (state.maker === id) state.id ??= id;
    for (const state of this.#states()) if (state.id === id) cancelTimer(state);
    if (target === null) return;
    const state = target as DialState;
    state.busy = false;
    this.#holdTurn(state);
    if (state.id !== id) this.onDialFailed(target, true);
  }

  /** The connection has closed. `good`: it lasted long enough to reset the backoff. */
  onDisconnected(id: PeerId, how: { readonly good: boolean; readonly refused: boolean }): void {
    for (const state of this.#states()) {
      if (state.id !== id) continue;
      markPresent(state);
      state.repeats = 0;
      state.missesLeft = Infinity;
      if (state.isInLongBackoff) cancelTimer(state);
      if (state.busy) continue;
      state.attempts = how.good ? 0 : state.attempts + 1;
      this.#schedule(state, how.refused ? REDIAL_REFUSED_MS : this.#nextDelayMs(state));
    }
  }

  /**
   * Whether this attempt goes to the last of a member's addresses. For a member with a DHT address, only the attempts at its
   * first and likeliest key count, until they have become rare. False for a seed.
   */
  isLastAddress(target: DialTarget): boolean {
    const { id, seed, addresses, attempts } = target as DialState;
    if (seed || id === null) return false;
    const hasDhtAddress = this.#statesOf(id).some(
      (state) => state.addresses.some(isDhtAddress) && !isRare(state),
    );
    if (addresses.some(isDhtAddress)) return attempts % addresses.length === 0;
    return !hasDhtAddress && (attempts + 1) % addresses.length === 0;
  }

  /** The first override address of a peer; null if it has none. */
  overrideOf(id: PeerId): Address | null {
    return this.#overrides.get(id)?.[0] ?? null;
  }

  #addressesOf(id: PeerId, advertised: readonly Address[]): readonly Address[] {
    return this.#overrides.get(id) ?? advertised;
  }

  /** Empty unless the peer is listed. */
  #statesOf(id: PeerId): readonly DialState[] {
    return this.#peers.get(id) ?? [];
  }

  *#states(): Iterable<DialState> {
    for (const states of this.#peers.values()) yield* states;
    yield* this.#seeds.values();
  }

  /** The backoff doubles with each round through the addresses; up to half of it is jitter. */
  #nextDelayMs(state: DialState): number {
    const count = Math.max(1, state.addresses.length);
    if (state.attempts % count !== 0) return 0;
    const rounds = Math.max(0, Math.min(state.attempts / count, 16) - 1);
    const [first, longest] = state.addresses.some(isDhtAddress)
      ? [REDIAL_INDIRECT_FIRST_MS, REDIAL_INDIRECT_MAX_MS]
      : [REDIAL_FIRST_MS, REDIAL_MAX_MS];
    state.isSparing = this.#owner.isSparing(state.addresses);
    const offlineMs = this.#offlineDelayMs(state);
    state.isInLongBackoff = offlineMs > longest;
    const ceilingMs = state.isInLongBackoff ? offlineMs : backoffMs(rounds, first, longest);
    const wait = ceilingMs * (0.5 + this.#owner.random() / 2);
    state.awayMs += wait;
    return wait;
  }

  /** The backoff for an offline peer grows with its offline time, and with the number of offline peers. */
  #offlineDelayMs(state: DialState): number {
    // A joining peer has no members that would dial it, so it keeps dialling often.
    if (this.#peers.size === 0) return 0;
    const offlineCount = [...this.#peers.keys()].filter(
      (id) => !this.#owner.isConnectedOrRedialling(id),
    ).length;
    if (isRare(state)) return Math.max(3, offlineCount) * REDIAL_SPARING_EACH_MS;
    const longest = Math.min(
      REDIAL_OFFLINE_MAX_MS,
      Math.max(1, offlineCount) * REDIAL_OFFLINE_EACH_MS,
    );
    return Math.min(longest, state.awayMs * REDIAL_OFFLINE_SHARE);
  }

  #schedule(
    state: DialState,
    waitMs = state.addresses.some(isDhtAddress) ? REDIAL_INDIRECT_FIRST_MS : 0,
  ): void {
    if (!this.#running || state.busy || state.timer !== null || !hasAddresses(state)) return;
    if (this.#due.has(state)) return;
    // An attempt may end after its peer was taken off the list.
    if (!state.seed && !this.#statesOf(state.id as PeerId).includes(state)) return;
    state.timer = setTimeout(() => {
      cancelTimer(state);
      this.#due.add(state);
      this.#dialDue();
    }, waitMs);
  }

  #dialDue(): void {
    for (const state of this.#due) {
      const isUrgent = state.id !== null && state.id === this.#owner.leader();
      if (this.#turns.size >= DIALS_AT_ONCE && !isUrgent) continue;
      this.#due.delete(state);
      this.#dial(state);
    }
  }

  /** Connections between followers can wait, so they yield to a leader that is slow to reply. The highest peer needs them to take over. */
  get #pauseMs(): number {
    const leader = this.#owner.leader();
    const isHighest = [...this.#peers.keys()].every((id) => id < this.#owner.selfId);
    return leader === null || isHighest ? 0 : this.#owner.patienceMs(leader);
  }

  /** The pause is checked repeatedly, because it ends with the leader. */
  #holdTurn(state: DialState, heldMs = 0): void {
    clearTimeout(this.#turns.get(state));
    const isOver = heldMs >= Math.max(state.busy ? DIAL_TURN_MS : 0, this.#pauseMs);
    if (isOver || !this.#running) return this.#endTurn(state);
    const stepMs = Math.max(DIAL_TURN_MS, heldMs / 4);
    this.#turns.set(
      state,
      setTimeout(() => this.#holdTurn(state, heldMs + stepMs), stepMs),
    );
  }

  #endTurn(state: DialState): void {
    clearTimeout(this.#turns.get(state));
    if (this.#turns.delete(state)) this.#dialDue();
  }

  #dial(state: DialState): void {
    const address = state.addresses[state.attempts % Math.max(1, state.addresses.length)];
    if (address === undefined) return;
    const { id, seed } = state;
    if (id !== null) {
      const isListedSeed = seed && this.#statesOf(id).some(hasAddresses);
      if (isListedSeed || this.#owner.isConnectedOrRedialling(id)) return;
    }
    state.busy = true;
    state.triedSince ??= monotonicNow();
    this.#holdTurn(state);
    this.#owner.open(state, address);
  }
}

/** Downwards from this peer, then from the top: so peers that start together neither all dial the same one, nor each other. */
function aroundRing(members: readonly PeerInfo[], selfId: PeerId): readonly PeerInfo[] {
  return members.toSorted((a, b) => Number(a.id > selfId) - Number(b.id > selfId) || b.id - a.id);
}

function newDialState(id: PeerId | null): DialState {
  return {
    id,
    seed: false,
    addresses: [],
    attempts: 0,
    repeats: 0,
    awayMs: 0,
    triedSince: null,
    missesLeft: 0,
    isInLongBackoff: false,
    isSparing: false,
    busy: false,
    timer: null,
  };
}

function markPresent(state: DialState): void {
  state.awayMs = 0;
  state.triedSince = null;
}

/** An attempt that is under way has begun too early to count. */
function allowRound(state: DialState): void {
  state.missesLeft = Math.max(state.missesLeft, state.addresses.length + Number(state.busy));
}

function isRare({ awayMs, isSparing, missesLeft, triedSince }: DialState): boolean {
  const triedMs = triedSince === null ? 0 : monotonicNow() - triedSince;
  const isTried = awayMs > REDIAL_SPARING_AFTER_MS || triedMs > REDIAL_SPARING_TRIED_MS;
  return isSparing && (missesLeft <= 0 || isTried);
}

function hasAddresses({ addresses }: DialState): boolean {
  return addresses.length > 0;
}

function cancelTimer(state: DialState): void {
  if (state.timer !== null) clearTimeout(state.timer);
  state.timer = null;
  state.isInLongBackoff = false;
}

function isDhtAddress(address: Address): boolean {
  return dhtKeyOf(address) !== null;
}

function sameAddress(a: Address, b: Address): boolean {
  return a.host === b.host && a.port === b.port;
}

function sameAddresses(a: readonly Address[], b: readonly Address[]): boolean {
  return a.map(formatAddress).join() === b.map(formatAddress).join();
}
