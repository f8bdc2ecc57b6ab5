/**
 * Outbound connections: dials peers and seeds, falls back to a relay when none of a peer's addresses answers, and
 * tracks the outcome of each attempt. dialler.ts schedules the attempts; liveness-check.ts checks a peer whose
 * connection has closed.
 *
 * An overdue attempt counts as failed: the user is told, and other addresses, relays and redials follow. But one for each address
 * goes on meanwhile, because the network may only be slow.
 */
import { network } from '#platform/network';
import type { JoinFailureCause, PeerInfo } from '../../../shared/model.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import type { PeerId } from '../../../shared/protocol/types.ts';
import {
  type Address,
  dhtKeyOf,
  formatAddress,
  isOwnAddress,
  parseAddress,
  parseAddressList,
  type SeedAddress,
} from '../../util/addresses.ts';
import type { CircuitRelay } from './circuit-relay.ts';
import type { Connection, ConnectionEnd } from './connection/connection.ts';
import {
  APPROVAL_STATES,
  type ConnectionManagerDeps,
  type ConnectionRefusalCode,
} from './connections.ts';
import { Dialler, type DialTarget } from './dialler.ts';
import { RELAYS_PER_DIAL } from './limits.ts';
import { type RedialOutcome, LivenessChecks } from './liveness-check.ts';
import type { OverdueHandler } from './step-timer.ts';
import {
  type Transport,
  type Channel,
  type DialFailure,
  type ListenAddress,
  NO_ANSWER,
} from './transport.ts';

/** Refusals that occur in a healthy group, and are no errors. */
export const BENIGN_REFUSALS: ReadonlySet<ConnectionRefusalCode> = new Set([
  'DUPLICATE',
  'SELF',
  'JOINING',
  'WAIT',
]);

const REDIAL_OUTCOMES: Readonly<Record<DialFailure['kind'], RedialOutcome>> = {
  refused: 'gone',
  cut: 'cut',
  foreign: 'unknown',
  silent: 'unknown',
  'kept-away': 'unknown',
  busy: 'unknown',
};

const JOIN_FAILURES: Readonly<Partial<Record<DialFailure['kind'], JoinFailureCause>>> = {
  foreign: 'no-peer',
  'kept-away': 'kept-away',
};

/** A connection whose handshake is complete. */
export interface EstablishedConnection {
  readonly connection: Connection;
  readonly peer: ConnectedPeer;
  readonly upAt: number;
}

interface OutboundOwner {
  readonly deps: ConnectionManagerDeps;
  readonly transport: Transport;
  readonly relay: CircuitRelay;
  readonly established: ReadonlyMap<PeerId, EstablishedConnection>;
  /** Starts the handshake on a channel; null during shutdown. */
  readonly connect: (channel: Channel, onOverdue?: OverdueHandler) => Connection | null;
  readonly isClosing: () => boolean;
  /** This peer has no group yet. */
  readonly isJoining: () => boolean;
  readonly listening: () => ListenAddress | null;
}

/** One outbound attempt, and what it is for. */
interface DialAttempt {
  readonly target: DialTarget | null;
  /** For a liveness check: the peer whose connection has just closed. */
  readonly redial: PeerId | null;
  readonly address: Address;
  /** The transport has opened a channel. */
  hasChannel?: true;
  /** It was overdue, and its failure has been handled. */
  isOverdue?: true;
}

type HandshakeFailure = Pick<ConnectionEnd, 'refusal' | 'stage' | 'why'>;

export class OutboundConnections {
  readonly #owner: OutboundOwner;
  readonly #dialler: Dialler;
  readonly #liveness: LivenessChecks;
  /** The attempt behind each outbound connection. */
  readonly #attempts = new WeakMap<Connection, DialAttempt>();
  /** The connections that a joining peer has made to itself, through a host name. */
  readonly #toSelf = new WeakSet<Connection>();
  /** By address, the overdue attempt that goes on. */
  readonly #overdue = new Map<string, DialAttempt>();
  /** Peers that are being dialled through a relay. */
  readonly #diallingByRelay = new Set<PeerId>();
  /** The last reported cause for each unusable seed. */
  readonly #joinFailures = new Map<string, JoinFailureCause>();
  readonly #seeds: SeedAddress[] = [];

  constructor(owner: OutboundOwner) {
    this.#owner = owner;
    const { dialOverrides, guard, handlers } = owner.deps;
    const { gateway } = owner.transport;
    if (gateway !== undefined) this.#seeds.push({ ...gateway, id: null });
    this.#dialler = new Dialler(
      {
        selfId: owner.deps.self.id,
        isConnectedOrRedialling: (id) => this.isConnectedWithoutRelay(id) || this.#liveness.has(id),
        open: (target, address) => guard(() => this.#dial({ target, address, redial: null })),
        patienceMs: owner.deps.patienceMs,
        isSparing: (addresses) => owner.deps.isSparing?.(addresses) === true,
        leader: owner.deps.leader,
        random: Math.random,
      },
      dialOverrides,
    );
    this.#liveness = new LivenessChecks({
      patienceMs: () => owner.deps.patienceMs(null),
      redial: (id, address) => guard(() => this.#dial({ target: null, address, redial: id })),
      onResult: (id, isGone, shortLivedCount) => {
        guard(() => handlers.onDisconnected(id, isGone));
        this.#dialler.onDisconnected(id, { good: shortLivedCount === 0, refused: false });
      },
    });
  }

  /** Call once this peer listens. */
  start(): void {
    this.#dialSeeds();
    this.#dialler.start();
  }

  stop(): void {
    this.#dialler.stop();
    this.#liveness.stop();
  }

  setPeers(members: readonly PeerInfo[]): void {
    if (this.#owner.transport.gateway !== undefined) return;
    this.#dialler.setPeers(members.filter(({ id }) => id !== this.#owner.deps.self.id));
  }

  addSeed(address: string): void {
    if (this.#owner.transport.gateway !== undefined) return;
    const seed = parseAddress(address);
    if (!seed.ok) {
      this.#owner.deps.logger.warn('bad-seed', { address, why: seed.error });
      return;
    }
    this.#seeds.push(seed.value);
    if (this.#owner.listening() !== null) this.#dialSeed(seed.value);
  }

  resetBackoff(ids: readonly PeerId[], why: 'up' | 'needed'): void {
    this.#dialler.resetBackoff(ids, why);
  }

  onAnnounced(): void {
    this.#dialler.resetAllBackoffs('announced');
  }

  /** The network has changed: other peers may be reachable now, and seed addresses may lead to other machines. */
  onAddressChanged(): void {
    this.#dialler.resetAllBackoffs();
    if (this.#owner.isJoining()) this.#dialSeeds();
  }

  #dialSeed(seed: SeedAddress): void {
    if (!this.#isOwn(seed)) this.#dialler.addSeed(seed);
  }

  /**
   * Dials all seeds. An invited machine may have the same private address as the inviting one. That is reported only if
   * no seed leads elsewhere, since all machines with Docker, for example, share an address.
   */
  #dialSeeds(): void {
    for (const seed of this.#seeds) this.#dialSeed(seed);
    if (!this.#owner.isJoining() || !this.#seeds.every((seed) => this.#isOwn(seed))) return;
    for (const seed of this.#seeds) this.#reportJoinFailure(seed, 'own-address');
  }

  #isOwn(seed: Address): boolean {
    const listening = this.#owner.listening();
    if (this.#owner.transport.gateway !== undefined) return false;
    return listening !== null && isOwnAddress(seed, listening, network.machineHosts());
  }

  /** The addresses that a connected peer advertises now. */
  addressesOf({ address, key }: ConnectedPeer): readonly Address[] {
    return parseAddressList(this.#owner.deps.addressOf?.(key) ?? address);
  }

  /** Connected, and not through a member's relay. */
  isConnectedWithoutRelay(id: PeerId): boolean {
    return this.#owner.established.get(id)?.connection.isCircuit === false;
  }

  async #dial(attempt: DialAttempt): Promise<void> {
    const { deps, transport, isClosing, established } = this.#owner;
    if (isClosing()) return;
    const { address, target } = attempt;
    // A second handshake would only add to the load of a slow peer or network.
    if (target !== null && this.#overdue.get(formatAddress(address))?.hasChannel) {
      this.#dialler.onDialFailed(target, false);
      return;
    }
    const connectedAddresses = [...established.values()].flatMap(({ peer }) =>
      this.addressesOf(peer),
    );
    const channel = await transport.dial(address, connectedAddresses, deps.patienceMs(null), () =>
      this.#letGoOn(attempt, () => this.#onDialFailed(attempt, NO_ANSWER)),
    );
    const id = target?.id ?? attempt.redial;
    const isObsolete = attempt.isOverdue && id !== null && this.isConnectedWithoutRelay(id);
    if (channel.ok && !isObsolete) return this.#startHandshake(channel.value, attempt);
    this.#forget(attempt);
    if (channel.ok) channel.value.stream.destroy();
    else if (!isClosing() && !attempt.isOverdue) this.#onDialFailed(attempt, channel.error);
  }

  #startHandshake(channel: Channel, attempt: DialAttempt): void {
    attempt.hasChannel = true;
    const connection: Connection | null = this.#owner.connect(channel, () =>
      this.#letGoOn(attempt, () => {
        if (connection === null) return;
        this.#onHandshakeFailed(connection, {
          stage: connection.state,
          refusal: null,
          why: NO_ANSWER.why,
        });
      }),
    );
    if (connection === null) return;
    this.#attempts.set(connection, attempt);
    const { remoteHost: host } = channel;
    if (host !== undefined && this.#owner.isJoining() && this.#isOwn({ ...attempt.address, host }))
      this.#toSelf.add(connection);
  }

  /** Whether an overdue attempt goes on. `countAsFailed` is called the first time that it does. */
  #letGoOn(attempt: DialAttempt, countAsFailed: () => void): boolean {
    // An attempt through a relay was never scheduled, and leaves its address to the direct ones.
    if (attempt.isOverdue || (attempt.target === null && attempt.redial === null)) return true;
    const address = formatAddress(attempt.address);
    if (this.#overdue.has(address) || this.#owner.isClosing()) return false;
    this.#overdue.set(address, attempt);
    this.#owner.deps.guard(countAsFailed);
    attempt.isOverdue = true;
    return true;
  }

  /** The attempt has ended, one way or the other. */
  #forget(attempt: DialAttempt): void {
    if (attempt.isOverdue) this.#overdue.delete(formatAddress(attempt.address));
  }

  /** Asks connected members to relay to a peer that answers at none of its addresses. */
  async #dialThroughRelay(target: DialTarget, address: Address): Promise<void> {
    const { id } = target;
    if (id === null || !this.#dialler.isLastAddress(target)) return;
    if (this.#diallingByRelay.has(id) || this.#owner.established.has(id) || this.#liveness.has(id))
      return;
    this.#diallingByRelay.add(id);
    const channel = await this.#owner.relay.dial(id, this.#relaysTo(id));
    this.#diallingByRelay.delete(id);
    if (channel !== null) this.#startHandshake(channel, { target: null, redial: null, address });
  }

  /**
   * The members to try as relays, one after another, until the peer is connected. Strangers (never a voter, and no learner) are
   * skipped: the holder of an old invite could stall the attempt by never answering. The order starts at a random member, because
   * a relay may accept the stream and then forward nothing.
   */
  *#relaysTo(id: PeerId): Iterable<PeerId> {
    const { isClosing, established, deps } = this.#owner;
    const all = [...established.values()];
    const first = Math.floor(Math.random() * all.length);
    let left = RELAYS_PER_DIAL;
    for (const candidate of [...all.slice(first), ...all.slice(0, first)]) {
      if (left === 0 || isClosing() || established.has(id)) return;
      const { connection, peer } = candidate;
      if (established.get(peer.id) !== candidate || connection.isCircuit) continue;
      if (deps.isStranger(peer.key) || !deps.mayReach(peer.id, id)) continue;
      left--;
      yield peer.id;
    }
  }

  /** The transport could not open a channel. */
  #onDialFailed({ address, redial, target }: DialAttempt, failure: DialFailure): void {
    const { kind, mayBeOnline = false, why } = failure;
    this.#owner.deps.logger.debug('not-reached', { address: formatAddress(address), kind, why });
    if (redial !== null) this.#liveness.redialled(redial, REDIAL_OUTCOMES[kind]);
    if (target === null) return;
    if (target.seed) {
      const silence = this.#isOwnButClosed(address) ? 'own-address' : 'silent';
      this.#reportJoinFailure(address, JOIN_FAILURES[kind] ?? silence, why);
    }
    this.#owner.deps.guard(() => this.#dialThroughRelay(target, address));
    const { id } = target;
    if (id !== null && this.#dialler.isLastAddress(target))
      this.#owner.deps.handlers.onDialFailed(id);
    if (kind === 'busy') this.#dialler.onBusy(target);
    else if (kind === 'refused' || (kind === 'silent' && !mayBeOnline))
      this.#dialler.onNotFound(target);
    else this.#dialler.onDialFailed(target, false);
  }

  /** Whether a joining peer's silent seed is this machine with this peer's port, at an address on which it does not listen. */
  #isOwnButClosed({ host, port }: Address): boolean {
    if (!this.#owner.isJoining() || port !== this.#owner.listening()?.port) return false;
    return [...network.machineHosts(), ...network.machineNames()].includes(host.toLowerCase());
  }

  /** Reports why a seed is unusable, once until the cause changes. */
  #reportJoinFailure(at: Address, joinFailure: JoinFailureCause, why = ''): void {
    const address = formatAddress(at);
    if (this.#owner.isClosing() || this.#joinFailures.get(address) === joinFailure) return;
    this.#joinFailures.set(address, joinFailure);
    this.#owner.deps.handlers.onSeedUnreachable(address, joinFailure, why);
  }

  /** Whether a connection was made by dialling a seed. */
  isToSeed(connection: Connection): boolean {
    return this.#attempts.get(connection)?.target?.seed === true;
  }

  /** Records the id in the other side's HELLO; null if this peer has dialled itself. */
  onHello(id: PeerId | null, connection: Connection): void {
    const attempt = this.#attempts.get(connection);
    if (attempt?.target) this.#dialler.onPeerIdentified(attempt.target, id, attempt.address);
  }

  /** The connection's handshake is complete. */
  onConnected(id: PeerId, connection: Connection): void {
    this.#liveness.finish(id, false);
    const attempt = this.#attempts.get(connection);
    if (attempt !== undefined) {
      this.#joinFailures.delete(formatAddress(attempt.address));
      this.#forget(attempt);
    }
    const target = attempt?.isOverdue ? null : (attempt?.target ?? null);
    // While the connection is relayed, dialling continues in search of a direct one.
    if (!connection.isCircuit) this.#dialler.onConnected(id, target);
  }

  /** A connection has closed during its handshake. */
  failed(connection: Connection, ending: ConnectionEnd): void {
    const attempt = this.#attempts.get(connection);
    if (attempt === undefined || ending.stage === 'up') return;
    this.#forget(attempt);
    this.#onHandshakeFailed(connection, ending);
  }

  #onHandshakeFailed(connection: Connection, ending: HandshakeFailure): void {
    const attempt = this.#attempts.get(connection);
    if (attempt === undefined) return;
    const { address, isOverdue, redial, target } = attempt;
    if (redial !== null && !isOverdue) this.#liveness.redialled(redial, redialOutcomeOf(ending));
    if (target === null) return;
    const joinFailure = target.seed ? joinFailureOf(ending, this.#owner.isJoining()) : null;
    if (this.#toSelf.has(connection)) this.#reportJoinFailure(address, 'own-address');
    else if (joinFailure !== null) this.#reportJoinFailure(address, joinFailure, ending.why);
    const refused = ending.refusal !== null && !BENIGN_REFUSALS.has(ending.refusal.code);
    const { hello } = connection;
    const isOtherPeer = !target.seed && hello !== null && hello.id !== target.id;
    if (isOtherPeer) this.#owner.deps.guard(() => this.#dialThroughRelay(target, address));
    if (!isOverdue && (ending.refusal?.code ?? '') in APPROVAL_STATES)
      this.#dialler.onAwaitingApproval(target);
    else if (!isOverdue) this.#dialler.onDialFailed(target, refused || isOtherPeer);
    else if (refused || isOtherPeer) this.#dialler.onRefusedLate(target);
  }

  /** An established connection has closed. */
  lost({ connection, peer, upAt }: EstablishedConnection, { refusal }: ConnectionEnd): void {
    if (refusal === null) {
      const livedMs = performance.now() - upAt;
      this.#liveness.begin(peer, livedMs, this.#redialAddress(peer, connection));
      return;
    }
    this.#owner.deps.handlers.onDisconnected(peer.id, false);
    this.#dialler.onDisconnected(peer.id, { good: false, refused: true });
  }

  /** The address that was dialled, or for an inbound connection one that the peer advertises. */
  #redialAddress(peer: ConnectedPeer, connection: Connection): Address | null {
    const override = this.#dialler.overrideOf(peer.id);
    if (override !== null) return override;
    // The peer is in another network: here its private address belongs to another machine. The key that was dialled may have ended.
    if (connection.route().kind !== 'direct') {
      return this.addressesOf(peer).find((address) => dhtKeyOf(address) !== null) ?? null;
    }
    const advertised = parseAddressList(
      connection.side === 'dialler' ? connection.address : peer.address,
    );
    const from = parseAddressList(connection.address)[0]?.host;
    return advertised.find((address) => address.host === from) ?? advertised[0] ?? null;
  }
}

/** Classifies a redial that was accepted and then closed. */
function redialOutcomeOf({ stage, refusal }: HandshakeFailure): RedialOutcome {
  return stage === 'knock' && refusal === null ? 'cut' : 'unknown';
}

/** Why a seed that answered is unusable; null for causes that are reported elsewhere. */
function joinFailureOf(
  { refusal, stage }: HandshakeFailure,
  isJoining: boolean,
): JoinFailureCause | null {
  if (refusal === null) return stage === 'knock' ? 'silent' : null;
  if (refusal.code === 'JOINING') return 'joining';
  if (refusal.code in APPROVAL_STATES) return null;
  if (refusal.code === 'BAD_FRAME') return stage === 'knock' ? 'no-peer' : null;
  return isJoining && !BENIGN_REFUSALS.has(refusal.code) ? 'other-group' : null;
}
