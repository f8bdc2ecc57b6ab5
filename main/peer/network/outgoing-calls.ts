/**
 * The calls of this side: whom it dials, which member it asks to pass bytes on to somebody whose places are silent, and what
 * has come of each call. Two parts decide more: dialler.ts when to call whom, liveness-check.ts whether a peer whose link has
 * ended is still there.
 */
import type { DeadEnd } from '../../../shared/model.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import type { Member, PeerId } from '../../../shared/protocol/types.ts';
import {
  type Address,
  dhtKeyOf,
  formatAddress,
  isOwn,
  parseAddress,
  parseAddressList,
  type SeedAddress,
} from './addresses.ts';
import type { Transport, Channel, DialFailure, Listening } from './transport.ts';
import type { Connection, Ending } from './connection/connection.ts';
import { Dialler, type Target } from './dialler.ts';
import type { ConnectionsOptions, RefusalCode } from './connections.ts';
import type { Relay } from './relay.ts';
import { type Redialled, Verdicts } from './liveness-check.ts';

/** Ends that happen in a healthy group and are nobody's business. */
export const QUIET: ReadonlySet<RefusalCode> = new Set(['DUPLICATE', 'SELF', 'JOINING', 'WAIT']);

/** A link that is up. */
export interface Link {
  readonly connection: Connection;
  readonly peer: ConnectedPeer;
  readonly upAt: number;
}

/** What calls need of the links. */
interface CallsOwner {
  readonly options: ConnectionsOptions;
  readonly carrier: Transport;
  readonly passing: Relay;
  readonly links: ReadonlyMap<PeerId, Link>;
  /** Takes a channel; null once all links close. */
  readonly connect: (channel: Channel) => Connection | null;
  readonly isClosing: () => boolean;
  /** This peer has no group yet. */
  readonly isJoining: () => boolean;
  readonly listening: () => Listening | null;
}

/** Why this side dialled. */
interface Call {
  readonly target: Target | null;
  /** The peer whose link closed just before. */
  readonly redial: PeerId | null;
  readonly address: Address;
}

export class Calls {
  readonly #owner: CallsOwner;
  readonly #dialler: Dialler;
  readonly #verdicts: Verdicts;
  /** The calls that were answered. */
  readonly #answered = new WeakMap<Connection, Call>();
  /** Peers that are being called through a member just now. */
  readonly #calling = new Set<PeerId>();
  /** Why seeds are of no use yet, as it was told last. */
  readonly #deadEnds = new Map<string, DeadEnd>();
  readonly #seeds: SeedAddress[] = [];

  constructor(owner: CallsOwner) {
    this.#owner = owner;
    const { dialOverrides, handlers } = owner.options;
    this.#dialler = new Dialler(
      {
        linked: (id) => this.isWellLinked(id) || this.#verdicts.has(id),
        open: (target, address) => void this.#dial({ target, address, redial: null }),
        random: Math.random,
      },
      dialOverrides,
    );
    this.#verdicts = new Verdicts({
      redial: (id, address) => void this.#dial({ target: null, address, redial: id }),
      decided: (id, isGone, short) => {
        handlers.disconnected(id, isGone);
        this.#dialler.lost(id, { good: short === 0, refused: false });
      },
    });
  }

  /** This peer listens: calls may begin. */
  start(): void {
    this.#dialSeeds();
    this.#dialler.start();
  }

  stop(): void {
    this.#dialler.stop();
    this.#verdicts.stop();
  }

  setPeers(members: readonly Member[]): void {
    this.#dialler.setPeers(members.filter(({ id }) => id !== this.#owner.options.self.id));
  }

  addSeed(address: string): void {
    const seed = parseAddress(address);
    if (!seed.ok) {
      this.#owner.options.log.warn('bad-seed', { address, why: seed.error });
      return;
    }
    this.#seeds.push(seed.value);
    if (this.#owner.listening() !== null) this.#dialSeed(seed.value);
  }

  expect(ids: readonly PeerId[]): void {
    this.#dialler.expect(ids);
  }

  /** This computer is in another network, where others may be in reach and seeds may lead elsewhere. */
  moved(): void {
    this.#dialler.expectAll();
    if (this.#owner.isJoining()) this.#dialSeeds();
  }

  #dialSeed(seed: SeedAddress): void {
    if (!this.#isOwn(seed)) this.#dialler.addSeed(seed);
  }

  /**
   * Dials all seeds. Somebody who is invited may have the address that the inviting computer has in its own network. That is
   * told if no seed leads elsewhere: all computers with Docker have an address in common, for example.
   */
  #dialSeeds(): void {
    for (const seed of this.#seeds) this.#dialSeed(seed);
    if (!this.#owner.isJoining() || !this.#seeds.every((seed) => this.#isOwn(seed))) return;
    for (const seed of this.#seeds) this.#tellDeadEnd(seed, 'itself');
  }

  #isOwn(seed: SeedAddress): boolean {
    const listening = this.#owner.listening();
    return listening !== null && isOwn(seed, listening);
  }

  /** Linked without the help of a member. */
  isWellLinked(id: PeerId): boolean {
    return this.#owner.links.get(id)?.connection.isPassed === false;
  }

  async #dial(call: Call): Promise<void> {
    const { carrier, isClosing, links } = this.#owner;
    if (isClosing()) return;
    const linked = [...links.values()].flatMap(({ peer }) => parseAddressList(peer.address));
    const channel = await carrier.dial(call.address, linked);
    if (channel.ok) this.#greet(channel.value, call);
    else if (!isClosing()) this.#unreached(call, channel.error);
  }

  #greet(channel: Channel, call: Call): void {
    const connection = this.#owner.connect(channel);
    if (connection !== null) this.#answered.set(connection, call);
  }

  /** Asks linked members to pass bytes on to a peer that answers at none of its places. */
  async #seekPasser(target: Target, address: Address): Promise<void> {
    const { id } = target;
    if (id === null || !this.#dialler.isLast(target)) return;
    if (this.#calling.has(id) || this.#owner.links.has(id) || this.#verdicts.has(id)) return;
    this.#calling.add(id);
    const channel = await this.#owner.passing.dial(id, this.#passersTo(id));
    this.#calling.delete(id);
    if (channel !== null) this.#greet(channel, { target: null, redial: null, address });
  }

  /**
   * The members to ask, one after the other, until there is a link. A peer that never had a vote is not asked: somebody with
   * an old invite could keep others apart by an answer that never comes. Each time this begins with another member: the
   * first one may answer a call, and then pass on nothing.
   */
  *#passersTo(id: PeerId): Iterable<PeerId> {
    const { isClosing, links, options } = this.#owner;
    const all = [...links.values()];
    const first = Math.floor(Math.random() * all.length);
    for (const link of [...all.slice(first), ...all.slice(0, first)]) {
      if (isClosing() || links.has(id)) return;
      const { connection, peer } = link;
      if (links.get(peer.id) !== link || connection.isPassed) continue;
      if (!options.isNewcomer(peer.key) && options.mayReach(peer.id, id)) yield peer.id;
    }
  }

  /** Nobody answered a call. */
  #unreached({ address, redial, target }: Call, { kind, why }: DialFailure): void {
    this.#owner.options.log.debug('not-reached', { address: formatAddress(address), kind, why });
    if (redial !== null) {
      const found = kind === 'refused' ? 'gone' : kind === 'cut' ? 'cut' : 'unknown';
      this.#verdicts.redialled(redial, found);
    }
    if (target === null) return;
    if (target.seed) this.#tellDeadEnd(address, kind === 'foreign' ? 'no-peer' : 'silent', why);
    void this.#seekPasser(target, address);
    this.#dialler.failed(target, false);
  }

  /** Tells why a seed is of no use yet, once until that changes. */
  #tellDeadEnd(at: Address, deadEnd: DeadEnd, why = ''): void {
    const address = formatAddress(at);
    if (this.#owner.isClosing() || this.#deadEnds.get(address) === deadEnd) return;
    this.#deadEnds.set(address, deadEnd);
    this.#owner.options.handlers.seedUnreachable(address, deadEnd, why);
  }

  /** Whether a connection came of dialling a seed. */
  isToSeed(connection: Connection): boolean {
    return this.#answered.get(connection)?.target?.seed === true;
  }

  /** Takes the id of the peer that has answered; null if it is this very peer. */
  greetedBy(id: PeerId | null, connection: Connection): void {
    const call = this.#answered.get(connection);
    if (call?.target) this.#dialler.learned(call.target, id, call.address);
  }

  /** This connection becomes the link with a peer. */
  linked(id: PeerId, connection: Connection): void {
    this.#verdicts.decide(id, false);
    const call = this.#answered.get(connection);
    if (call !== undefined) this.#deadEnds.delete(formatAddress(call.address));
    // Where a member has to pass bytes on, this side goes on looking for a better way.
    if (!connection.isPassed) this.#dialler.linked(id, call?.target ?? null);
  }

  /** A connection has ended without ever being a link. */
  failed(connection: Connection, ending: Ending): void {
    const call = this.#answered.get(connection);
    if (call === undefined || ending.stage === 'up') return;
    const { address, redial, target } = call;
    if (redial !== null) this.#verdicts.redialled(redial, foundBy(ending));
    if (target === null) return;
    const deadEnd = target.seed ? deadEndOf(ending, this.#owner.isJoining()) : null;
    if (deadEnd !== null) this.#tellDeadEnd(address, deadEnd, ending.why);
    const refused = ending.refusal !== null && !QUIET.has(ending.refusal.code);
    const { hello } = connection;
    const isOther = !target.seed && hello !== null && hello.id !== target.id;
    if (isOther) void this.#seekPasser(target, address);
    this.#dialler.failed(target, refused || isOther);
  }

  /** A link has ended. */
  lost({ connection, peer, upAt }: Link, { refusal }: Ending): void {
    if (refusal === null) {
      const livedMs = performance.now() - upAt;
      this.#verdicts.begin(peer, livedMs, this.#redialAddress(peer, connection));
      return;
    }
    this.#owner.options.handlers.disconnected(peer.id, false);
    this.#dialler.lost(peer.id, { good: false, refused: true });
  }

  /** Where it was dialled just now, else where it says that it listens. */
  #redialAddress(peer: ConnectedPeer, connection: Connection): Address | null {
    const override = this.#dialler.overrideOf(peer.id);
    if (override !== null) return override;
    const told = parseAddressList(
      connection.side === 'dialler' ? connection.address : peer.address,
    );
    // The same private address belongs to other machines here.
    if (connection.way().kind !== 'direct') {
      return told.find((address) => dhtKeyOf(address) !== null) ?? null;
    }
    const from = parseAddressList(connection.address)[0]?.host;
    return told.find((address) => address.host === from) ?? told[0] ?? null;
  }
}

/** Whether a peer that has answered a redial is about to end. */
function foundBy({ stage, refusal }: Ending): Redialled {
  return stage === 'knock' && refusal === null ? 'cut' : 'unknown';
}

/** Why a seed that answered is of no use yet; null for what is reported otherwise. */
function deadEndOf({ refusal, stage }: Ending, isJoining: boolean): DeadEnd | null {
  if (refusal === null) return stage === 'knock' ? 'silent' : null;
  if (refusal.code === 'JOINING') return 'joining';
  if (refusal.code === 'BAD_FRAME') return stage === 'knock' ? 'no-peer' : null;
  return isJoining && !QUIET.has(refusal.code) ? 'others' : null;
}
