/**
 * Schedules outbound connection attempts: one target for each listed peer and each seed, one attempt at a time, with
 * exponential backoff and jitter, and none while the peer is connected. The backoff for a peer that stays offline grows
 * to minutes. It opens no sockets; its owner reports how each attempt ended.
 */
import type { Timer } from '#platform/runtime';
import type { Member, PeerId } from '../../../shared/protocol/types.ts';
import {
  type Address,
  dhtKeyOf,
  formatAddress,
  parseAddressList,
  type SeedAddress,
} from '../addresses.ts';
import {
  REDIAL_AWAY_EACH_MS,
  REDIAL_AWAY_MAX_MS,
  REDIAL_AWAY_SHARE,
  REDIAL_FAR_FIRST_MS,
  REDIAL_FAR_MAX_MS,
  REDIAL_FIRST_MS,
  REDIAL_MAX_MS,
  REDIAL_REFUSED_MS,
} from './limits.ts';

/** A peer or seed that is dialled until it is connected. */
export interface DialTarget {
  /** The peer at this address; for a seed, as far as it is known. */
  readonly id: PeerId | null;
  readonly seed: boolean;
}

interface DialState {
  id: PeerId | null;
  readonly seed: boolean;
  addresses: readonly Address[];
  /** Attempts since the last stable connection. */
  attempts: number;
  /** The sum of the delays since the peer was last expected to answer, milliseconds. */
  awayMs: number;
  /** The current delay is the long backoff for an offline peer. */
  isResting: boolean;
  /** An attempt is under way. */
  busy: boolean;
  timer: Timer | null;
}

export interface DiallerOwner {
  /** No need to dial this peer now. */
  readonly linked: (id: PeerId) => boolean;
  /** Starts an attempt, which ends with {@link Dialler.failed} or {@link Dialler.linked}. */
  readonly open: (target: DialTarget, address: Address) => void;
  /** A number in [0, 1) for the jitter. */
  readonly random: () => number;
}

export class Dialler {
  readonly #owner: DiallerOwner;
  readonly #overrides: ReadonlyMap<PeerId, readonly Address[]>;
  readonly #peers = new Map<PeerId, DialState>();
  /**
   * The DHT addresses of the same peers. They are dialled in parallel with TCP, whose attempts may take long to time
   * out.
   */
  readonly #far = new Map<PeerId, DialState>();
  readonly #seeds = new Map<string, DialState>();
  /** The peers to dial, with an address or without. */
  #listed: ReadonlySet<PeerId> = new Set();
  #running = false;

  /** `overrides`: addresses to dial instead of those that a peer advertises. */
  constructor(owner: DiallerOwner, overrides: ReadonlyMap<PeerId, string>) {
    this.#owner = owner;
    this.#overrides = new Map([...overrides].map(([id, text]) => [id, parseAddressList(text)]));
  }

  start(): void {
    this.#running = true;
    for (const row of this.#rows()) this.#schedule(row);
  }

  /** Cancels all timers; the owner ends the attempts that are under way. */
  stop(): void {
    this.#running = false;
    for (const row of this.#rows()) clear(row);
  }

  /** Replaces the list of peers to dial. Those that stay keep their backoff. */
  setPeers(members: readonly Member[]): void {
    const listed = new Set(members.map((member) => member.id));
    this.#listed = listed;
    for (const rows of [this.#peers, this.#far]) {
      for (const [id, row] of rows) {
        if (listed.has(id)) continue;
        clear(row);
        rows.delete(id);
      }
    }
    for (const { id, address } of members) {
      const addresses = this.#addressesOf(id, parseAddressList(address));
      this.#setPeer(
        this.#peers,
        id,
        addresses.filter((each) => !isFar(each)),
      );
      this.#setPeer(this.#far, id, addresses.filter(isFar));
    }
  }

  #setPeer(rows: Map<PeerId, DialState>, id: PeerId, addresses: readonly Address[]): void {
    const row = rows.get(id);
    if (row === undefined && addresses.length === 0) return;
    if (row === undefined) {
      const added = newRow(id, addresses, false);
      rows.set(id, added);
      this.#schedule(added);
    } else if (!sameAddresses(row.addresses, addresses)) {
      row.addresses = addresses;
      this.#restart(row);
    }
  }

  #restart(row: DialState): void {
    row.attempts = 0;
    row.awayMs = 0;
    clear(row);
    this.#schedule(row);
  }

  /** These peers are up or needed: cancels their long backoff, and restarts their offline time. */
  expect(ids: readonly PeerId[]): void {
    for (const id of ids) {
      this.#expect(this.#peers.get(id));
      this.#expect(this.#far.get(id));
    }
  }

  /** {@link expect} for all peers and seeds. */
  expectAll(): void {
    for (const row of this.#rows()) this.#expect(row);
  }

  #expect(row: DialState | undefined): void {
    if (row === undefined) return;
    row.awayMs = 0;
    if (row.isResting) this.#restart(row);
  }

  /** Adding a known seed again restarts its attempts: a peer that had moved may be back at that address. */
  addSeed(seed: SeedAddress): void {
    const name = formatAddress(seed);
    const known = this.#seeds.get(name);
    if (known !== undefined) {
      known.id = null;
      this.#restart(known);
      return;
    }
    const addresses = seed.id === null ? [seed] : this.#addressesOf(seed.id, [seed]);
    const row = newRow(null, addresses, true);
    this.#seeds.set(name, row);
    this.#schedule(row);
  }

  /** Records which peer answered at `address`. A null `id` means this peer itself, and drops the address. */
  learned(target: DialTarget, id: PeerId | null, address: Address): void {
    const row = target as DialState;
    if (id === null) row.addresses = row.addresses.filter((each) => !sameAddress(each, address));
    else if (row.seed) row.id = id;
  }

  /** An attempt has failed. `refused`: for a reason that only a user can change. */
  failed(target: DialTarget, refused: boolean): void {
    const row = target as DialState;
    row.busy = false;
    row.attempts++;
    this.#schedule(row, refused ? REDIAL_REFUSED_MS : this.#wait(row));
  }

  /** A connection to this peer is up. `target`: the attempt that made it, if this side dialled. */
  linked(id: PeerId, target: DialTarget | null): void {
    for (const row of this.#rows()) if (row.id === id) clear(row);
    if (target === null) return;
    const row = target as DialState;
    row.busy = false;
    if (row.id !== id) this.failed(target, true);
  }

  /** The connection has closed. `good`: it lasted long enough to reset the backoff. */
  lost(id: PeerId, how: { readonly good: boolean; readonly refused: boolean }): void {
    for (const row of this.#rows()) {
      if (row.id !== id) continue;
      row.awayMs = 0;
      if (row.isResting) clear(row);
      if (row.busy) continue;
      row.attempts = how.good ? 0 : row.attempts + 1;
      this.#schedule(row, how.refused ? REDIAL_REFUSED_MS : this.#wait(row));
    }
  }

  /** Whether this attempt goes to the last of a member's addresses. */
  isLast(target: DialTarget): boolean {
    const { id, seed, addresses, attempts } = target as DialState;
    if (seed || id === null) return false;
    const triesAllRoutes = addresses.some(isFar) || !this.#far.has(id);
    return triesAllRoutes && (attempts + 1) % addresses.length === 0;
  }

  /** The first override address of a peer; null if it has none. */
  overrideOf(id: PeerId): Address | null {
    return this.#overrides.get(id)?.[0] ?? null;
  }

  #addressesOf(id: PeerId, advertised: readonly Address[]): readonly Address[] {
    return this.#overrides.get(id) ?? advertised;
  }

  *#rows(): Iterable<DialState> {
    yield* this.#peers.values();
    yield* this.#far.values();
    yield* this.#seeds.values();
  }

  /** The backoff doubles with each round through the addresses; up to half of it is jitter. */
  #wait(row: DialState): number {
    const count = Math.max(1, row.addresses.length);
    if (row.attempts % count !== 0) return 0;
    const rounds = Math.max(0, Math.min(row.attempts / count, 16) - 1);
    const [first, longest] = row.addresses.some(isFar)
      ? [REDIAL_FAR_FIRST_MS, REDIAL_FAR_MAX_MS]
      : [REDIAL_FIRST_MS, REDIAL_MAX_MS];
    const away = this.#awayWait(row);
    row.isResting = away > longest;
    const most = row.isResting ? away : Math.min(longest, first * 2 ** rounds);
    const wait = most * (0.5 + this.#owner.random() / 2);
    row.awayMs += wait;
    return wait;
  }

  /** The backoff for an offline peer grows with its offline time, and with the number of offline peers. */
  #awayWait(row: DialState): number {
    // A joining peer has no members that would dial it, so it keeps dialling often.
    if (this.#listed.size === 0) return 0;
    const away = [...this.#listed].filter((id) => !this.#owner.linked(id)).length;
    const longest = Math.min(REDIAL_AWAY_MAX_MS, Math.max(1, away) * REDIAL_AWAY_EACH_MS);
    return Math.min(longest, row.awayMs * REDIAL_AWAY_SHARE);
  }

  #schedule(row: DialState, waitMs = row.addresses.some(isFar) ? REDIAL_FAR_FIRST_MS : 0): void {
    if (!this.#running || row.busy || row.timer !== null) return;
    // An attempt may end after its peer was taken off the list.
    const id = row.id as PeerId;
    if (!row.seed && this.#peers.get(id) !== row && this.#far.get(id) !== row) return;
    row.timer = setTimeout(() => {
      clear(row);
      this.#dial(row);
    }, waitMs);
  }

  #dial(row: DialState): void {
    const address = row.addresses[row.attempts % Math.max(1, row.addresses.length)];
    const listed =
      row.seed && row.id !== null && (this.#peers.has(row.id) || this.#far.has(row.id));
    if (address === undefined || listed || (row.id !== null && this.#owner.linked(row.id))) return;
    row.busy = true;
    this.#owner.open(row, address);
  }
}

function newRow(id: PeerId | null, addresses: readonly Address[], seed: boolean): DialState {
  return {
    id,
    seed,
    addresses,
    attempts: 0,
    awayMs: 0,
    isResting: false,
    busy: false,
    timer: null,
  };
}

function clear(row: DialState): void {
  if (row.timer !== null) clearTimeout(row.timer);
  row.timer = null;
  row.isResting = false;
}

function isFar(address: Address): boolean {
  return dhtKeyOf(address) !== null;
}

function sameAddress(a: Address, b: Address): boolean {
  return a.host === b.host && a.port === b.port;
}

function sameAddresses(a: readonly Address[], b: readonly Address[]): boolean {
  return a.map(formatAddress).join() === b.map(formatAddress).join();
}
