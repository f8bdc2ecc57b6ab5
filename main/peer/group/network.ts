/** The network side of one peer: its listening address, its transport, and the connections to the other members. */
import { network } from '#platform/network';
import { asLearner } from '../../../shared/features.ts';
import type { PeerInfo, PeerError, PeerId } from '../../../shared/model.ts';
import type { EphemeralFrame } from '../../../shared/protocol/ephemeral.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import { hasYielded } from '../../../shared/recovery/recovery.ts';
import type { NatTraversalState } from '../../../shared/status/peer.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { Address } from '../../util/addresses.ts';
import { wallNow } from '../../util/clock.ts';
import { missingAddonError } from '../../util/missing-addon.ts';
import { type DhtKeys, type DhtMode, DhtSwitch } from '../network/combined-transport.ts';
import { ConnectionManager } from '../network/connection-manager.ts';
import type { ConnectionHandlers, ConnectionManagerDeps } from '../network/connections.ts';
import type { ListenAddress, Transport } from '../network/transport.ts';
import type { WebRtcOptions } from '../network/webrtc/peer-connections.ts';
import { SignallingSlot } from '../network/webrtc/signalling.ts';
import { withWebRtc } from '../network/webrtc/webrtc-transport.ts';
import type { PeerOptions } from '../peer-options.ts';
import type { RuntimeParts } from '../runtime/parts.ts';
import { CatchUpGate } from './catch-up-gate.ts';
import type { ConnectionAuthoriser } from './connection-authoriser.ts';
import type { GroupState } from './group-state.ts';
import type { MissingRecords } from './missing-records.ts';
import { unreachableError } from './unreachable.ts';
import { isSentWhileUnknown } from './withheld-frames.ts';

/** The connection events that `PeerNetwork` passes on to other components. It handles the omitted ones itself. */
export type NetworkEvents = Omit<
  ConnectionHandlers,
  'onAddressChanged' | 'onDhtReachability' | 'onHostMissing' | 'onSeedUnreachable'
> & {
  readonly frames: ConnectionManagerDeps['frames'];
  /** The address or the reachability in the status has changed. */
  readonly onStatusChange: () => void;
};

export interface PeerNetworkDeps extends Pick<
  RuntimeParts,
  | 'checkedOptions'
  | 'guard'
  | 'identity'
  | 'lifecycle'
  | 'metadata'
  | 'nonce'
  | 'options'
  | 'recovery'
  | 'runner'
  | 'store'
> {
  readonly authoriser: ConnectionAuthoriser;
  readonly group: GroupState;
  readonly missingRecords: Pick<MissingRecords, 'areRightsUnknown'>;
  readonly delayCatchUp: PeerOptions['delayCatchUp'];
  readonly events: () => NetworkEvents;
  readonly isSparing: (addresses: readonly Address[]) => boolean;
  /** See `DhtKeyring.addressesOf`. */
  readonly addressesInDht: (member: PeerInfo) => string;
}

export class PeerNetwork {
  readonly #signalling = new SignallingSlot();
  readonly #dhtSwitch = new DhtSwitch();
  readonly #deps: PeerNetworkDeps;
  readonly #gate: CatchUpGate;
  #connections: ConnectionManager | null = null;
  #listening: ListenAddress | null = null;
  #natTraversal: NatTraversalState = 'off';
  /** The peers that the core wants dialled. */
  #toDial: readonly PeerInfo[] = [];
  #stopDiscovery = (): void => undefined;

  constructor(deps: PeerNetworkDeps) {
    this.#deps = deps;
    this.#gate = new CatchUpGate({
      runner: deps.runner,
      delayCatchUp: deps.delayCatchUp,
      send: ({ frame, to }) => this.#connections?.send(to, frame),
    });
  }

  /** This peer's WebRTC role, and the slot in which the mailbox installs its signalling; null without WebRTC. */
  get webRtc(): { readonly role: WebRtcOptions['role']; readonly slot: SignallingSlot } | null {
    const role = this.#deps.options.webRtc?.role;
    return role === undefined ? null : { role, slot: this.#signalling };
  }

  /** Null until this peer listens. */
  get connections(): ConnectionManager | null {
    return this.#connections;
  }

  get listening(): ListenAddress | null {
    return this.#listening;
  }

  /** Whether peers in other networks can reach this one through the DHT. */
  get natTraversal(): NatTraversalState {
    return this.#natTraversal;
  }

  get dhtMode(): DhtMode {
    return this.#dhtSwitch.mode;
  }

  /** Attaches or detaches the DHT. Other connections, and requests to join, are not touched. */
  setDhtMode(mode: DhtMode): void {
    if (mode === this.#dhtSwitch.mode) return;
    this.#natTraversal = mode === 'off' ? 'off' : 'seeking';
    this.#dhtSwitch.set(mode);
    this.#updateDialling();
    if (this.#connections !== null) this.#deps.events().onStatusChange();
  }

  /** Call while the DHT is not off. */
  setDhtKeys(keys: DhtKeys): void {
    const before = this.#dhtSwitch.keys;
    const isSameMember = before?.member === keys.member;
    const { links } = keys;
    const hasSameLinks =
      before?.links.length === links.length && before.links.every((key, at) => key === links[at]);
    if (isSameMember && hasSameLinks) return;
    this.#dhtSwitch.setKeys(keys);
    // The other members' keys change together with this peer's.
    if (!isSameMember) this.#updateDialling();
  }

  #updateDialling(): void {
    const { addressesInDht } = this.#deps;
    const members =
      this.#dhtSwitch.mode === 'on'
        ? this.#toDial.map((member) => ({ ...member, address: addressesInDht(member) }))
        : this.#toDial;
    this.#connections?.setAddresses(members);
  }

  /** This peer as others know it. */
  get member(): PeerInfo {
    const { identity, metadata } = this.#deps;
    const { name, selfId } = metadata.current;
    return {
      id: selfId,
      key: identity.publicKey,
      name,
      address: this.#listening?.address ?? '',
    };
  }

  /** Carries out the network part of a `Ready`. */
  send({ addresses, disconnects, sends }: Ready): void {
    const connections = this.#connections;
    if (connections === null) return;
    for (const { to, frame } of this.#gate.pass(sends)) connections.send(to, frame);
    for (const { peer, reason } of disconnects) {
      const message = `refused by peer ${this.#deps.metadata.current.selfId}`;
      connections.disconnect(peer, { code: reason, message });
    }
    if (addresses === null) return;
    this.#toDial = addresses;
    this.#updateDialling();
  }

  /** Whether this peer tells others that it is a learner. */
  get isLearner(): boolean {
    return this.#deps.options.learner === true;
  }

  /** Sends to the connected peer `to`, or by default to all. The frame is never stored. */
  sendEphemeral(frame: EphemeralFrame, to?: PeerId): void {
    this.#connections?.sendEphemeral(frame, to);
  }

  /** Starts listening. Unless the options name a port, falls back to a free one if the stored or default port is taken. */
  async listen(): Promise<Result<null, PeerError>> {
    const { port } = this.#deps.metadata.current;
    const listening = await this.#listenOn(port);
    const mayFallBack = (this.#deps.options.port ?? 0) === 0 && port !== 0;
    if (listening.ok || !mayFallBack) return listening;
    // A folder from a browser's backup may have its placeholder, the privileged port 1.
    return listening.error.code === 'PORT_IN_USE' || port === 1 ? this.#listenOn(0) : listening;
  }

  async #listenOn(port: number): Promise<Result<null, PeerError>> {
    const connections = this.#createConnections(port);
    const listening = await connections.listen();
    if (!listening.ok) return listening;
    this.#connections = connections;
    this.#listening = { ...listening.value, host: this.#deps.metadata.current.host };
    return ok(null);
  }

  /** Looks for members in the local network by mDNS, and announces this peer unless `port` is null. */
  discover(groupId: Uint8Array, port: number | null): void {
    this.#stopDiscovery();
    const { nearby } = this.#deps.options;
    const found = (address: string): void => this.#connections?.addSeed(address);
    this.#stopDiscovery = nearby?.seek({ groupId, port, found }) ?? ((): void => undefined);
  }

  async close(): Promise<void> {
    this.#stopDiscovery();
    await this.#connections?.close();
  }

  #createConnections(port: number): ConnectionManager {
    const { authoriser, checkedOptions, group, identity, metadata, nonce, options, runner } =
      this.#deps;
    const { host, name, selfId } = metadata.current;
    const { features } = checkedOptions;
    const connections = new ConnectionManager(
      {
        self: { id: selfId, name, identity },
        nonce,
        group: group.knownGroup,
        keys: () => authoriser.knockKeys(),
        credentials: (knock) => authoriser.credentials(knock),
        firstEntryHash: () => group.firstEntryHash,
        forkRefusalFor: (remoteGroupId) =>
          group.knownGroup?.forkEvidence.refusalIfForked(remoteGroupId) ?? null,
        authorise: (remote) => authoriser.authorise(remote),
        isMemberBySignatures: (remote) => authoriser.isMemberBySignatures(remote),
        promised: () => runner.durablePromise,
        refusalAfterHandshake: (peer) => authoriser.refusalAfterHandshake(peer),
        hasVote: group.hasVote,
        isStranger: group.isStranger,
        mayReach: (member, to) => runner.replica?.mayHear(member, to) !== false,
        leader: () => runner.replica?.leader ?? null,
        isSparing: this.#deps.isSparing,
        addressOf: (key) => runner.knownPeers.get(key)?.member.address,
        patienceMs: (id) => runner.replica?.patienceMs(id) ?? 0,
        excusedSilenceMs: (id) => runner.replica?.excusedSilenceMs(id) ?? 0,
        host,
        port,
        dialOverrides: checkedOptions.dial,
        pages: options.pages,
        onInviteRequest: (requester) =>
          group.mayInvite && options.onInviteRequest !== undefined
            ? options.onInviteRequest(requester)
            : err('closed'),
        handlers: this.#handlers(),
        protocol: checkedOptions.protocol,
        features: this.isLearner ? asLearner(features) : features,
        hasStopped: () => hasYielded(this.#deps.recovery.current, runner.commitIndex, wallNow()),
        maySend: (kind) => !this.#deps.missingRecords.areRightsUnknown || isSentWhileUnknown(kind),
        frames: this.#deps.events().frames,
        guard: this.#deps.guard,
        logger: options.logger,
      },
      this.#createTransport(),
    );
    for (const seed of checkedOptions.seeds) connections.addSeed(seed);
    return connections;
  }

  #createTransport(): Transport {
    const { group, options } = this.#deps;
    const { bootstrap = null, createTransport, webRtc = null } = options;
    const dht = { bootstrap, groupId: () => group.id, dhtSwitch: this.#dhtSwitch };
    if (createTransport !== undefined) return createTransport(dht);
    const createOwn = (): Transport => network.createTransport(dht);
    return webRtc === null ? createOwn() : withWebRtc(createOwn, webRtc, this.#signalling);
  }

  #handlers(): ConnectionHandlers {
    const { events, lifecycle, metadata, store } = this.#deps;
    const previousHost = store.stored.metadata?.host;
    return {
      ...events(),
      onDhtReachability: (isFound, missingAddon) => this.#onReachability(isFound, missingAddon),
      onAddressChanged: (address) => this.#onAddressChanged(address),
      // Wait for a missing listen address only if this peer has listened on it before, because a new address may be a typo.
      onHostMissing:
        metadata.current.host === previousHost ? () => this.#onHostMissing() : undefined,
      onSeedUnreachable: (address, joinFailure, why) => {
        lifecycle.emit({ kind: 'error', error: unreachableError(address, joinFailure, why) });
      },
    };
  }

  #onAddressChanged(address: string): void {
    if (this.#listening === null) return;
    this.#listening = { ...this.#listening, address };
    this.#deps.events().onStatusChange();
    this.#deps.runner.queueAndSchedule({ kind: 'moved', address });
  }

  #onHostMissing(): void {
    const { host } = this.#deps.metadata.current;
    const message = `Others do not reach this peer yet: this computer does not have the address ${host}. Still waiting for it.`;
    const error = { code: 'NO_ADDRESS', message, fatal: false, about: host } as const;
    this.#deps.lifecycle.emit({ kind: 'error', error });
  }

  #onReachability(isFound: boolean, missingAddon?: string): void {
    const { events, lifecycle } = this.#deps;
    if (this.#dhtSwitch.mode !== 'on') return;
    this.#natTraversal = isFound ? 'on' : 'blocked';
    events().onStatusChange();
    if (isFound) return;
    if (missingAddon !== undefined) {
      lifecycle.emit({ kind: 'error', error: missingAddonError(missingAddon) });
      return;
    }
    const message =
      'People elsewhere are out of reach: this computer is offline, or its network blocks UDP. Still trying.';
    lifecycle.emit({ kind: 'error', error: { code: 'BLOCKED', message, fatal: false } });
  }
}
