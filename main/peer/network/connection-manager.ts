/**
 * Listens and dials through a transport, and keeps one connection per pair of peers. If two processes have two connections, the peer with
 * the higher id chooses which to keep, because it sends CONFIRM last. The connection that it chose first is kept for as long as it answers
 * pings. The manager never interprets protocol frames.
 */
import { asStopped } from '../../../shared/features.ts';
import { type PeerInfo, MEMBER_NAME_LENGTH_MAX, type PeerError } from '../../../shared/model.ts';
import { encodeEphemeral, type EphemeralFrame } from '../../../shared/protocol/ephemeral.ts';
import type { ProtocolFrame } from '../../../shared/protocol/frames.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import { bytesEqual, type PeerId, type PeerKey } from '../../../shared/protocol/types.ts';
import { encodeProtocolFrame } from '../../../shared/protocol/wire/codec.ts';
import type { IndirectConnection, Whereabouts } from '../../../shared/status/peer.ts';
import { assert } from '../../../shared/util/assert.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { type Address, bareHost, dhtKeyOf, formatAddress } from '../../util/addresses.ts';
import { type GroupIdentity, groupOf } from '../keys/group-id.ts';
import type { SystemError } from './byte-stream.ts';
import { CircuitRelay } from './circuit-relay.ts';
import { encodeCompactEntries, travelsCompactly } from './compact-entries.ts';
import { ConnectionLimiter, type LimiterSlot } from './connection-limiter.ts';
import { Connection, type ConnectionOwner, type ConnectionEnd } from './connection/connection.ts';
import { FRAME_HEADER_BYTES, writeFrameHeader } from './connection/frame-codec.ts';
import {
  badFrame,
  type Hello,
  JOINING_REFUSAL,
  type HandshakeSide,
  protocolRefusal,
} from './connection/handshake.ts';
import { SUBPROTOCOL, subprotocolFrame } from './connection/subprotocol.ts';
import {
  APPROVAL_STATES,
  type AuthenticatedPeer,
  type ConnectionManagerDeps,
  type FrameKind,
  type Refusal,
} from './connections.ts';
import {
  INDIRECT_PROBE_MS,
  INDIRECT_KEEP_ALIVE_MS,
  INDIRECT_IDLE_TIMEOUT_MS,
  RELAY_BUFFER_BYTES_MAX,
  PROBE_MS,
  KEEP_ALIVE_MS,
  IDLE_TIMEOUT_MS,
} from './limits.ts';
import {
  OutboundConnections,
  type EstablishedConnection,
  BENIGN_REFUSALS,
} from './outbound-connections.ts';
import { type ReadTraffic, ReadBudgetShare } from './read-budget.ts';
import { SharedTimer } from './shared-timer.ts';
import type { OverdueHandler } from './step-timer.ts';
import type { Transport, Channel, ListenAddress, Route, TransportOwner } from './transport.ts';

/** How often connections are checked for idle timeouts. */
const IDLE_CHECK_INTERVAL_MS = 1_000;
const idleCheckTimer = new SharedTimer(IDLE_CHECK_INTERVAL_MS);
/** Size of the cache of encoded frames. */
const ENCODED_CACHE_SIZE = 4;
const DUPLICATE: Refusal = { code: 'DUPLICATE', message: 'these peers are already connected' };

interface ThrottledConnection extends EstablishedConnection {
  /** The connection's share of the read budget. It applies only while the peer is a stranger: never a voter, and no learner. */
  readonly readBudget: ReadBudgetShare;
}

/** The connections to the peers of one group. Opens nothing before `listen`. */
export class ConnectionManager {
  readonly #deps: ConnectionManagerDeps;
  readonly #transport: Transport;
  readonly #outbound: OutboundConnections;
  readonly #relay: CircuitRelay;
  readonly #limiter = new ConnectionLimiter(() => performance.now());
  readonly #startedAt = performance.now();
  readonly #connections = new Set<Connection>();
  /** The limiter slots of inbound connections that are not authenticated yet. */
  readonly #slots = new Map<Connection, LimiterSlot>();
  /** Connections whose other end belongs to the group, or may join it. */
  readonly #authorised = new WeakSet<Connection>();
  readonly #established = new Map<PeerId, ThrottledConnection>();
  readonly #owner: ConnectionOwner;
  /** Takes inbound channels, from the transport, a relay or the page server. */
  readonly #inbound: Pick<TransportOwner, 'enter' | 'accepted'> = {
    enter: (from, close) => (this.#closing === null ? this.#limiter.enter(from, close) : null),
    accepted: (channel, slot) => {
      const connection = this.#connect(channel, 'acceptor');
      if (connection !== null) this.#slots.set(connection, slot);
    },
  };
  #group: GroupIdentity | null;
  #listening: ListenAddress | null = null;
  #stopIdleChecks: () => void = () => undefined;
  #detachFromPages: (() => void) | undefined;
  #idleCheckedAt = 0;
  #closing: Promise<void> | null = null;
  readonly #encodedFrames: { frame: ProtocolFrame; bytes: Uint8Array }[] = [];
  #nextCacheSlot = 0;

  constructor(deps: ConnectionManagerDeps, transport: Transport) {
    assert(deps.self.name.length <= MEMBER_NAME_LENGTH_MAX, 'the name fits into a HELLO frame');
    this.#deps = deps;
    this.#transport = transport;
    this.#group = deps.group;
    this.#relay = new CircuitRelay({
      ...this.#inbound,
      send: (to, bytes) => this.#established.get(to)?.connection.send(bytes),
      hasRoom: (to) => this.#established.has(to) && this.queuedBytes(to) < RELAY_BUFFER_BYTES_MAX,
    });
    this.#outbound = new OutboundConnections({
      deps,
      transport,
      relay: this.#relay,
      established: this.#established,
      connect: (channel, onOverdue) => this.#connect(channel, 'dialler', onOverdue),
      isClosing: () => this.#closing !== null,
      isJoining: () => this.#group === null,
      listening: () => this.#listening,
    });
    this.#owner = {
      guard: deps.guard,
      identity: deps.self.identity,
      hello: () => this.#hello(),
      keys: (side) => this.#keys(side),
      firstEntryHash: () => deps.firstEntryHash(),
      credentials: (knock) => deps.credentials(knock),
      checkHello: (connection, hello) => this.#checkHello(connection, hello),
      onAuthenticated: (connection) => deps.guard(() => this.#authorise(connection)),
      onConfirm: (connection) => this.#onConfirm(connection),
      onActivity: ({ hello }) => {
        if (hello !== null) deps.handlers.onActivity(hello.id);
      },
      onProtocolFrame: ({ hello }, frame) => {
        if (hello !== null) deps.handlers.onProtocolFrame(hello.id, frame, hello.key);
      },
      onEphemeral: ({ hello }, ephemeral) => {
        if (hello !== null) deps.handlers.onEphemeral(hello.key, ephemeral);
      },
      handleRelaySegment: ({ hello }, payload) =>
        hello !== null && this.#relay.receive(hello.id, payload),
      handleSubprotocolFrame: ({ hello }, subprotocol, content) => {
        const handler = deps.frames.get(subprotocol);
        return hello === null || handler === undefined || handler(hello.id, content, hello.key);
      },
      throttle: (connection, traffic) => this.#throttle(connection, traffic),
      onEnded: (connection, ending) => deps.guard(() => this.#onEnded(connection, ending)),
    };
  }

  /** Starts to listen and to dial. Fails with PORT_IN_USE or BAD_OPTION; call it once. */
  async listen(): Promise<Result<ListenAddress, PeerError>> {
    const host = bareHost(this.#deps.host);
    const at = { host, port: this.#deps.port };
    const { onHostMissing } = this.#deps.handlers;
    const listening = await this.#transport.listen(at, {
      ...this.#inbound,
      onInviteRequest: this.#deps.onInviteRequest,
      onDhtReachability: (isFound, missing) => this.#onDhtReachability(isFound, missing),
      onAddressChanged: (address) => this.#onAddressChanged(address),
      failed: (why) => this.#deps.logger.error('listener-failed', { why }),
      ...(onHostMissing && { missing: onHostMissing }),
    });
    if (!listening.ok) return err(listenError(listening.error, at));
    this.#listening = listening.value;
    this.#idleCheckedAt = performance.now();
    this.#stopIdleChecks = idleCheckTimer.add(() => this.#deps.guard(() => this.#checkIdle()));
    this.#detachFromPages = this.#deps.pages?.({
      keys: () => this.#keys('acceptor'),
      accepted: this.#inbound.accepted,
    });
    this.#outbound.start();
    return ok(this.#listening);
  }

  /**
   * Sends in order, or drops the frame if `to` is not connected. Calls in one tick are batched into one write. The frame must not change
   * afterwards: its encoding is cached by object identity.
   */
  send(to: PeerId, frame: ProtocolFrame): void {
    const connection = this.#connectionFor(to, frame.kind);
    connection?.send(this.#bytesOf(frame));
    // A FETCH is flushed at once, so that the other peer prepares the next batch while this peer still applies the last one.
    // So is a heartbeat: one that announces a burst must not share a TLS record with it.
    if (frame.kind === 'fetch' || frame.kind === 'heartbeat') connection?.flush();
  }

  /** See {@link Connection.hasNewBytes}. */
  hasNewBytesFrom(peer: PeerId): boolean {
    return this.#established.get(peer)?.connection.hasNewBytes() === true;
  }

  /** Like {@link send}, for a subprotocol's frame. */
  sendFrame(to: PeerId, subprotocol: number, content: Uint8Array): void {
    this.#connectionFor(to, subprotocol)?.send(subprotocolFrame(subprotocol, content));
  }

  /**
   * Like {@link sendFrame}, with backpressure for bulk data: resolves when the frame is flushed to the OS. False if it
   * was dropped.
   */
  sendFrameAndWait(to: PeerId, subprotocol: number, content: Uint8Array): Promise<boolean> {
    const connection = this.#connectionFor(to, subprotocol);
    return connection?.sendFrameAndWait(subprotocol, content) ?? Promise.resolve(false);
  }

  /** The round-trip time to a connected peer, milliseconds, including the send queue; null if it does not answer. */
  async ping(to: PeerId): Promise<number | null> {
    return (await this.#established.get(to)?.connection.probe(INDIRECT_PROBE_MS)) ?? null;
  }

  /** Sends an ephemeral frame to one connected peer, or to all. */
  sendEphemeral(ephemeral: EphemeralFrame, to?: PeerId): void {
    const bytes = writeFrameHeader(encodeEphemeral(ephemeral, FRAME_HEADER_BYTES));
    for (const id of to === undefined ? this.#established.keys() : [to])
      this.#connectionFor(id, 'ephemeral')?.send(bytes);
  }

  /** Undefined if the peer is not connected, or such a frame may not be sent. */
  #connectionFor(to: PeerId, kind: FrameKind): Connection | undefined {
    return this.#deps.maySend?.(kind) === false ? undefined : this.#established.get(to)?.connection;
  }

  /** Bytes queued for this peer; 0 if it is not connected. */
  queuedBytes(to: PeerId): number {
    const connection = this.#established.get(to)?.connection;
    if (connection === undefined) return 0;
    const route = connection.route();
    // The bytes of a relayed connection also queue on the connection to the relay.
    const relay =
      route.kind === 'circuit' ? this.#established.get(route.by)?.connection : undefined;
    return connection.queuedBytes + (relay?.queuedBytes ?? 0);
  }

  #onDhtReachability(isFound: boolean, missing?: string): void {
    this.#deps.logger.info('found-elsewhere', { isFound, missing });
    if (this.#closing !== null) return;
    // Of two peers that start together, the one that is announced last finds the other.
    if (isFound) this.#outbound.onAnnounced();
    this.#deps.handlers.onDhtReachability(isFound, missing);
  }

  /**
   * After a network change, connections through the DHT or a relay may have lost their route. Those that don't answer a
   * ping are closed and redialled.
   */
  #onAddressChanged(address: string): void {
    if (this.#listening === null || this.#closing !== null) return;
    this.#deps.logger.info('other-network', { address });
    this.#listening = { ...this.#listening, address };
    this.#deps.handlers.onAddressChanged(address);
    this.#outbound.onAddressChanged();
    for (const { connection } of this.#established.values()) {
      if (connection.route().kind === 'direct') continue;
      void connection.probe(INDIRECT_PROBE_MS).then((answeredMs) => {
        if (answeredMs === null) connection.destroy('lost in another network');
      });
    }
  }

  /** The connections that go through the DHT or a relay. */
  indirectConnections(): readonly IndirectConnection[] {
    return [...this.#established.values()].flatMap(({ connection, peer }) => {
      const route = connection.route();
      return route.kind === 'direct' ? [] : { to: peer.id, through: this.#relayOf(route) };
    });
  }

  /** The connected peer that relays this route; null if none does. A DHT relay is identified by its DHT key. */
  #relayOf(route: Route): PeerId | null {
    if (route.kind === 'circuit') return route.by;
    if (route.kind !== 'relayed') return null;
    const hasRelayKey = (address: Address): boolean => dhtKeyOf(address) === route.key;
    const connections = [...this.#established.values()];
    return (
      connections.find(({ peer }) => this.#outbound.addressesOf(peer).some(hasRelayKey))?.peer.id ??
      null
    );
  }

  /** Encodes a frame once for all its recipients. The cache holds several, because a few frames may go to one peer before the next. */
  #bytesOf(frame: ProtocolFrame): Uint8Array {
    for (const cached of this.#encodedFrames) if (cached.frame === frame) return cached.bytes;
    const bytes = travelsCompactly(frame)
      ? subprotocolFrame(SUBPROTOCOL.compactEntries, encodeCompactEntries(frame))
      : writeFrameHeader(encodeProtocolFrame(frame, FRAME_HEADER_BYTES));
    this.#encodedFrames[this.#nextCacheSlot] = { frame, bytes };
    this.#nextCacheSlot = (this.#nextCacheSlot + 1) % ENCODED_CACHE_SIZE;
    return bytes;
  }

  /** Replaces the list of peers to dial. A seed stays a seed until its id is in this list. */
  setAddresses(members: readonly PeerInfo[]): void {
    this.#outbound.setPeers(members);
  }

  /** Resets the long backoff for these peers, which are known to be up or are needed. */
  resetBackoff(ids: readonly PeerId[], why: 'up' | 'needed' = 'up'): void {
    this.#outbound.resetBackoff(ids, why);
  }

  /** See {@link Transport.locate}. */
  locate(addresses: readonly Address[]): Whereabouts | null {
    return this.#transport.locate?.(addresses) ?? null;
  }

  /** An extra address, `[ID:]HOST:PORT`, dialled until it is connected. This peer's own addresses are ignored. */
  addSeed(address: string): void {
    this.#outbound.addSeed(address);
  }

  /** Sends the refusal and closes; `onDisconnected` follows. The peer is then redialled with a long backoff. */
  disconnect(peer: PeerId, refusal: Refusal): void {
    this.#established.get(peer)?.connection.refuse(refusal);
  }

  /** Flushes the send queues for a bounded time, then closes every connection and the port. Idempotent. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#outbound.stop();
    this.#stopIdleChecks();
    this.#detachFromPages?.();
    const transport = this.#transport.close();
    // Relayed connections close first: their last frames travel over the others.
    await this.#endAll(({ isCircuit }) => isCircuit);
    for (const id of this.#established.keys()) this.#relay.onDisconnected(id);
    await Promise.all([transport, this.#endAll(() => true)]);
  }

  async #endAll(shouldEnd: (connection: Connection) => boolean): Promise<void> {
    const ending = [...this.#connections].filter(shouldEnd);
    const closed = ending.map((connection) => connection.closed());
    for (const connection of ending) connection.end('this peer closes');
    await Promise.all(closed);
  }

  #hello(): Hello {
    const { features, hasStopped, self, nonce, promised } = this.#deps;
    return {
      protocol: this.#deps.protocol,
      features: hasStopped?.() === true ? asStopped(features) : features,
      groupId: this.#group?.id ?? null,
      id: self.id,
      name: self.name,
      address: this.#listening?.address ?? '',
      key: self.identity.publicKey,
      promised: promised(),
      nonce,
      upMs: Math.round(performance.now() - this.#startedAt),
    };
  }

  #keys(side: HandshakeSide): Promise<readonly Uint8Array[]> {
    const isJoining = this.#group === null && side === 'acceptor';
    return isJoining ? Promise.resolve([]) : this.#deps.keys();
  }

  /** Returns null, and closes the channel, during shutdown. */
  #connect(channel: Channel, side: HandshakeSide, onOverdue?: OverdueHandler): Connection | null {
    if (this.#closing !== null) {
      channel.stream.destroy();
      return null;
    }
    const patienceMs = this.#deps.patienceMs(null);
    const connection = new Connection({ channel, side, owner: this.#owner, patienceMs, onOverdue });
    this.#connections.add(connection);
    return connection;
  }

  #releaseSlot(connection: Connection): void {
    this.#slots.get(connection)?.release();
    this.#slots.delete(connection);
  }

  /** Checks a HELLO that is not authenticated yet. Null continues the handshake. */
  #checkHello(connection: Connection, hello: Hello): Refusal | null {
    const { self, nonce } = this.#deps;
    const isSelf = hello.key === self.identity.publicKey && hello.nonce === nonce;
    this.#outbound.onHello(isSelf ? null : hello.id, connection);
    if (isSelf) return { code: 'SELF', message: 'this peer dialled itself' };
    const existing = this.#established.get(hello.id);
    const isUp =
      existing !== undefined &&
      this.#outbound.isConnectedWithoutRelay(hello.id) &&
      sameProcess(existing.peer, hello);
    if (connection.side === 'dialler' && isUp) return DUPLICATE;
    return this.#group === null && hello.groupId === null ? JOINING_REFUSAL : null;
  }

  /** The authenticated remote peer with its credentials; null until both have arrived. */
  #authenticatedPeerOf(connection: Connection): AuthenticatedPeer | null {
    const { credentials, features, hello, knock, peer } = connection;
    const remoteGroupId = hello?.groupId ?? null;
    const groupId = this.#group?.id ?? remoteGroupId;
    if (credentials === null || groupId === null || knock === null) return null;
    if (hello === null || peer === null) return null;
    return { peer, credentials, features, protocol: hello.protocol, knock, groupId, remoteGroupId };
  }

  /**
   * Checks that an authenticated peer belongs to the group. Only then does this side reveal its identity, so a refused
   * peer learns nothing but the reason.
   */
  async #authorise(connection: Connection): Promise<void> {
    const remote = this.#authenticatedPeerOf(connection);
    if (remote === null) return;
    const accessRefusal = await this.#deps.authorise(remote);
    if (connection.state !== 'proven') return;
    if (accessRefusal !== null) {
      connection.refuse(accessRefusal);
      return;
    }
    connection.sendIdentity();
    const refusal = this.#versionOrForkRefusal(connection);
    if (refusal !== null) {
      connection.refuse(refusal);
      return;
    }
    this.#releaseSlot(connection);
    this.#authorised.add(connection);
    await this.#confirmOrRefuse(connection);
  }

  /** Refuses a member with another protocol number, or that is on the other side of a fork. */
  #versionOrForkRefusal({ hello }: Connection): Refusal | null {
    if (hello === null) return null;
    const forkId = this.#otherForkIdIn(hello);
    return (
      protocolRefusal(this.#deps.protocol, hello.protocol) ??
      (forkId && this.#deps.forkRefusalFor(forkId))
    );
  }

  /** The group id in a HELLO if it differs from this peer's; null if they are equal, or either peer is joining. */
  #otherForkIdIn(hello: Hello | null): Uint8Array | null {
    const groupId = hello?.groupId ?? null;
    if (this.#group === null || groupId === null) return null;
    return bytesEqual(this.#group.id, groupId) ? null : groupId;
  }

  /**
   * Refuses an authorised connection or sends CONFIRM. The peer with the higher id waits for the other's CONFIRM, and
   * then decides.
   */
  async #confirmOrRefuse(connection: Connection): Promise<void> {
    const { peer } = connection;
    while (connection.state === 'proven' && peer !== null) {
      const refusal = this.#identityRefusal(connection, peer);
      const duplicate = this.#connectionToCopyOf(peer, refusal);
      if (duplicate !== undefined) {
        if (await this.#answersPing(duplicate)) {
          connection.refuse(clashRefusal(duplicate.peer, peer));
          return;
        }
        if (this.#established.get(duplicate.peer.id) === duplicate)
          this.#replace(duplicate, 'the peer with this key has restarted');
        continue;
      }
      if (refusal !== null) {
        if (refusal !== 'yield') connection.refuse(refusal);
        return;
      }
      const decidesLast = this.#deps.self.id > peer.id;
      if (decidesLast && !connection.hasReceivedConfirm) return;
      const existing = this.#established.get(peer.id);
      if (existing === undefined || (!decidesLast && sameProcess(existing.peer, peer))) {
        connection.confirm();
        if (decidesLast) this.#establish(connection, peer);
        return;
      }
      const replacesRelayed =
        sameProcess(existing.peer, peer) && existing.connection.isCircuit && !connection.isCircuit;
      if (!replacesRelayed && (await this.#answersPing(existing))) {
        const refusal = clashRefusal(existing.peer, peer);
        if (refusal.code === 'ID_CLASH' && this.#resolveIdClash(existing, peer, refusal)) {
          await existing.connection.closed();
          continue;
        }
        connection.refuse(refusal);
        return;
      }
      if (this.#established.get(peer.id) === existing)
        this.#replace(existing, 'replaced by a new connection');
    }
  }

  async #answersPing({ connection, peer }: EstablishedConnection): Promise<boolean> {
    return (await connection.probe(Math.max(PROBE_MS, this.#deps.patienceMs(peer.id)))) !== null;
  }

  /**
   * The established connection to another process with the same key as `peer`, if `peer` has switched to a new id or is about to
   * (ROLLED_BACK). A peer started from an old copy of a data folder does that, and must not run at the same time as the original.
   */
  #connectionToCopyOf(
    peer: ConnectedPeer,
    refusal: Refusal | 'yield' | null,
  ): EstablishedConnection | undefined {
    if (refusal === 'yield' || (refusal !== null && refusal.code !== 'ROLLED_BACK'))
      return undefined;
    return [...this.#established.values()].find(
      ({ peer: { id, key, nonce } }) =>
        key === peer.key && nonce !== peer.nonce && (id !== peer.id || refusal !== null),
    );
  }

  /**
   * Two identities claim one id. The one in the newest voter set keeps it. If neither is in it, this peer can't decide:
   * both are refused, and the rightful owner reconnects. Returns true if the new connection stays.
   */
  #resolveIdClash(
    existing: EstablishedConnection,
    newcomer: ConnectedPeer,
    refusal: Refusal,
  ): boolean {
    const { hasVote } = this.#deps;
    if (hasVote(existing.peer.key)) return false;
    existing.connection.refuse(refusal);
    return hasVote(newcomer.key);
  }

  /**
   * Checks the peer's group id, and its id and key against this peer's own and the recorded ones. Null accepts it; `yield` means
   * that this side waits for the other side's refusal.
   */
  #identityRefusal(connection: Connection, peer: ConnectedPeer): Refusal | 'yield' | null {
    const { self } = this.#deps;
    // The other side is about to report that its group has forked.
    if (this.#otherForkIdIn(connection.hello) !== null) return 'yield';
    const hasOwnKey = self.identity.publicKey === peer.key;
    if (peer.id !== self.id && !hasOwnKey) return this.#deps.refusalAfterHandshake(peer);
    const keepsId = hasOwnKey ? connection.hasLongerUptime : connection.side === 'acceptor';
    return keepsId ? clashRefusal({ id: self.id, key: self.identity.publicKey }, peer) : 'yield';
  }

  #onConfirm(connection: Connection): void {
    const { peer } = connection;
    if (peer === null) return;
    if (this.#deps.self.id > peer.id) {
      if (this.#authorised.has(connection))
        this.#deps.guard(() => this.#confirmOrRefuse(connection));
      return;
    }
    if (!connection.hasSentConfirm) {
      connection.refuse(badFrame('CONFIRM out of turn'));
      return;
    }
    const existing = this.#established.get(peer.id);
    if (existing !== undefined && !sameProcess(existing.peer, peer)) {
      // The older connection came up during this handshake, so its peer is known to be alive.
      connection.refuse(clashRefusal(existing.peer, peer));
      return;
    }
    this.#establish(connection, peer);
  }

  #establish(connection: Connection, peer: ConnectedPeer): void {
    const existing = this.#established.get(peer.id);
    if (existing !== undefined) this.#replace(existing, 'the other side chose another connection');
    this.#outbound.onConnected(peer.id, connection);
    connection.open();
    this.#established.set(peer.id, {
      connection,
      peer,
      upAt: performance.now(),
      readBudget: new ReadBudgetShare(),
    });
    const { credentials } = connection;
    if (this.#group === null && credentials?.kind === 'member') {
      this.#group = groupOf(credentials.roots);
      this.#deps.handlers.onGroupLearned(this.#group);
    }
    this.#deps.logger.info('link-up', { peer: peer.id, address: connection.address });
    this.#deps.handlers.onConnected(peer, connection.features);
  }

  /** Throttles a stranger (never a voter, and no learner): returns how long to pause reading from it, milliseconds. */
  #throttle(connection: Connection, traffic: ReadTraffic): number {
    const { isStranger } = this.#deps;
    const established = this.#established.get(connection.hello?.id ?? 0);
    if (established?.connection !== connection || !isStranger(established.peer.key)) return 0;
    let strangers = 0;
    for (const { peer } of this.#established.values()) if (isStranger(peer.key)) strangers++;
    return established.readBudget.use(traffic, strangers, performance.now());
  }

  #replace(established: EstablishedConnection, why: string): void {
    this.#established.delete(established.peer.id);
    this.#relay.onDisconnected(established.peer.id);
    established.connection.destroy(why);
    this.#deps.logger.info('link-replaced', { peer: established.peer.id, why });
    this.#deps.handlers.onDisconnected(established.peer.id, false);
  }

  #onEnded(connection: Connection, ending: ConnectionEnd): void {
    this.#connections.delete(connection);
    this.#releaseSlot(connection);
    if (this.#closing !== null) return;
    this.#reportEnd(connection, ending);
    const established =
      connection.peer === null ? undefined : this.#established.get(connection.peer.id);
    if (established?.connection === connection) this.#onLost(established, ending);
    else this.#outbound.failed(connection, ending);
  }

  #reportEnd(connection: Connection, ending: ConnectionEnd): void {
    const { refusal, by } = ending;
    const { address, hello } = connection;
    const peer = hello?.id ?? null;
    this.#deps.logger.debug('connection-ended', { peer, address, why: ending.why });
    if (refusal === null || (BENIGN_REFUSALS.has(refusal.code) && refusal.code !== 'WAIT')) return;
    const { code, evidence, message } = refusal;
    const level = code === 'WAIT' || code in APPROVAL_STATES ? 'debug' : 'warn';
    this.#deps.logger[level]('connection-refused', { code, message, by, peer, address });
    const isInboundHandshake =
      by === 'us' && connection.side === 'acceptor' && ending.stage !== 'up';
    if (isInboundHandshake && code !== 'TOO_OLD' && code !== 'TOO_NEW') return;
    const { key = null, name = '', promised = null } = hello ?? {};
    const remote = ending.wasAuthenticated ? this.#authenticatedPeerOf(connection) : null;
    const isVerifiedMember = remote !== null && this.#deps.isMemberBySignatures(remote);
    const seed = this.#outbound.isToSeed(connection);
    const about = { by, peer, key, name, promised, address, seed, isVerifiedMember };
    this.#deps.handlers.onRefused({ code, message, ...about, ...(evidence && { evidence }) });
  }

  #onLost(established: EstablishedConnection, ending: ConnectionEnd): void {
    const { id } = established.peer;
    this.#established.delete(id);
    this.#relay.onDisconnected(id);
    this.#deps.logger.info('link-down', { peer: id, why: ending.why });
    this.#outbound.lost(established, ending);
  }

  #checkIdle(): void {
    const now = performance.now();
    const wasStalled = now - this.#idleCheckedAt > 2 * IDLE_CHECK_INTERVAL_MS;
    this.#idleCheckedAt = now;
    // After a stall of this process every connection looks idle until the buffered input has been read.
    if (wasStalled) return;
    for (const [id, { connection }] of this.#established) {
      const silence = now - connection.lastReadAt - this.#deps.excusedSilenceMs(id);
      const isDirect = connection.route().kind === 'direct';
      if (silence > (isDirect ? IDLE_TIMEOUT_MS : INDIRECT_IDLE_TIMEOUT_MS))
        connection.destroy('silent');
      else if (silence > (isDirect ? KEEP_ALIVE_MS : INDIRECT_KEEP_ALIVE_MS)) connection.ping();
    }
  }
}

type Process = Pick<ConnectedPeer, 'key' | 'nonce'>;

function sameProcess(a: Process, b: Process): boolean {
  return a.nonce === b.nonce && a.key === b.key;
}

/** The refusal for a connection whose id or key is already in use, here or by a connected peer. */
function clashRefusal(
  holder: { readonly id: PeerId; readonly key: PeerKey; readonly nonce?: number },
  newcomer: ConnectedPeer,
): Refusal {
  const { id } = holder;
  if (holder.key !== newcomer.key) {
    return { code: 'ID_CLASH', message: `somebody else has id ${id}` };
  }
  if (holder.nonce === newcomer.nonce) return DUPLICATE;
  return { code: 'ID_IN_USE', message: `another process runs peer ${id}` };
}

/** Explanations of errno codes. */
const LISTEN_ERRORS: Readonly<Record<string, string>> = {
  EADDRNOTAVAIL: 'this machine does not have that address',
  ENOTFOUND: 'no such host',
  EACCES: 'a port below 1024 needs more rights',
};

/** Lower ports are privileged on Unix. */
const FIRST_UNPRIVILEGED_PORT = 1024;

function listenError(error: SystemError, at: Address): PeerError {
  const address = formatAddress(at);
  if (error.code === 'EADDRINUSE') {
    return { code: 'PORT_IN_USE', message: `${address} is in use already`, fatal: true };
  }
  if (error.code === 'EACCES' && at.port >= FIRST_UNPRIVILEGED_PORT) {
    const message = `the system keeps port ${at.port} for itself, as Windows does for Hyper-V, WSL, and Docker`;
    return { code: 'PORT_IN_USE', message, fatal: true };
  }
  const why = LISTEN_ERRORS[error.code ?? ''] ?? error.message;
  const message = `cannot listen on ${address}, as host and port ask: ${why} (${error.code ?? 'no code'})`;
  return { code: 'BAD_OPTION', message, fatal: true };
}
