/** Tracks the connected peers, the peers that their heartbeats report as reachable, and the features in their HELLOs. */
import { hasLearnerFlag } from '../../../shared/features.ts';
import type { Features, PeerId, PeerKey } from '../../../shared/model.ts';
import type { ConnectedPeer, Ready } from '../../../shared/protocol/ready.ts';
import type { Refusal } from '../network/connections.ts';
import type { PeerNetwork } from './network.ts';

export class OnlinePeers {
  readonly #network: Pick<PeerNetwork, 'connections'>;
  readonly #connected = new Map<PeerId, PeerKey>();
  /** For each connected member, the peers that its last heartbeat reported as reachable. */
  readonly #reachableVia = new Map<PeerId, readonly PeerId[]>();
  readonly #features = new Map<PeerKey, Features>();
  /** The voters while there is no quorum; otherwise empty. */
  #neededVoters: readonly PeerId[] = [];

  constructor(network: Pick<PeerNetwork, 'connections'>) {
    this.#network = network;
  }

  get connected(): ReadonlyMap<PeerId, PeerKey> {
    return this.#connected;
  }

  hasConnectionTo(key: PeerKey): boolean {
    return [...this.#connected.values()].includes(key);
  }

  /** Disconnects each peer for which `refusalFor` returns a refusal. */
  disconnectRefused(refusalFor: (key: PeerKey) => Refusal | null): void {
    for (const [id, key] of this.#connected) {
      const refusal = refusalFor(key);
      if (refusal !== null) this.#network.connections?.disconnect(id, refusal);
    }
  }

  /** Whether a connected member's last heartbeat reported the peer `id` as reachable. */
  isHeardByOthers(id: PeerId): boolean {
    return [...this.#reachableVia.values()].some((ids) => ids.includes(id));
  }

  /** The features in a peer's last HELLO, also after it has disconnected. */
  featuresOf(key: PeerKey): Features | undefined {
    return this.#features.get(key);
  }

  hasAnnouncedLearner(key: PeerKey): boolean {
    return hasLearnerFlag(this.featuresOf(key) ?? 0);
  }

  onConnected({ id, key }: ConnectedPeer, features: Features): void {
    this.#features.set(key, features);
    this.#connected.set(id, key);
  }

  /** Returns the key of the peer that was connected. */
  onDisconnected(id: PeerId): PeerKey | null {
    const key = this.#connected.get(id) ?? null;
    this.#connected.delete(id);
    this.#reachableVia.delete(id);
    return key;
  }

  /**
   * Records the peers that a member's heartbeat reports as reachable. They are up, so their dial backoff is reset. Returns whether
   * {@link isHeardByOthers} has changed for a peer that is not connected here.
   */
  trackReachable(via: PeerId, ids: readonly PeerId[]): boolean {
    const before = this.#reachableVia.get(via) ?? [];
    const unconnected = [...before, ...ids].filter((id) => !this.#connected.has(id));
    const wereHeard = unconnected.map((id) => this.isHeardByOthers(id));
    this.#reachableVia.set(via, ids);
    this.#network.connections?.resetBackoff(ids);
    return unconnected.some((id, at) => this.isHeardByOthers(id) !== wereHeard[at]);
  }

  /** Without a quorum the voters are dialled without backoff, since nothing signals the end of a partition. */
  afterTurn({ status }: Ready): void {
    if (status !== null) this.#neededVoters = status.established ? [] : status.voterSets.flat();
    this.#network.connections?.resetBackoff(this.#neededVoters, 'needed');
  }
}
