/**
 * Volatile state for each current or previous connection: the peer's identity, failure detector and last heartbeat. It
 * derives whether a peer is connected; other files act on that.
 */
import type { TokenBucket } from '../util/token-bucket.ts';
import type { ProtocolConfig } from './config.ts';
import { DelayEstimate } from './delay-estimate.ts';
import { FailureDetector } from './election/failure-detector.ts';
import type { Addresses, KeptHeartbeat, ProvisionalRun, Testimony } from './frames.ts';
import type { ConnectedPeer } from './ready.ts';
import type { ReplicaState } from './state.ts';
import type { Epoch, PeerId, PeerKey, Seq } from './types.ts';

/** State of one remote peer, kept since this process first met it. */
export class PeerState {
  readonly id: PeerId;
  key: PeerKey;
  name: string;
  address: string;
  /** The ADDRESSES of the current connection, while the peer is not trusted: this log may lack the voter set that lists it. */
  heldAddresses: Addresses | null = null;
  nonce: number;
  /** A connection is open, so frames can be sent, even if the peer is suspected or has diverged. */
  isTransportOpen = true;
  suspected = false;
  /** When a redial was last refused. */
  refusedAt = -Infinity;
  /** When this process first met the peer's current process. */
  metAt: number;
  /** The peer's heartbeats report that it hears this one; assumed on a new connection until one says otherwise. */
  hearsUs = true;
  /** The peer's history differs from this one's, so it does not count towards quorums. */
  diverged = false;
  heartbeat: KeptHeartbeat | null = null;
  heartbeatAt = 0;
  nextHeartbeatAt = 0;
  /** A question, verdict or answer for the next heartbeat to the peer; null for an ordinary report. */
  nextTestimony: Pick<Testimony, 'purpose' | 'about'> | null = null;
  /** When the peer was last asked about the leader on the current connection; null if it never was. */
  askedAt: number | null = null;
  /** When a heartbeat of the peer last arrived behind a backlog. */
  backlogAt = -Infinity;
  /** The last heartbeat to the peer has said that its bytes are long overdue (T14). */
  isWarned = false;
  /** The last verdict on the peer: until when it stands, and the promise of this peer at that time (T13). */
  verdict: { readonly until: number; readonly promised: Epoch } | null = null;
  /** The local provisional run whose messages have been offered to the peer on the current connection. */
  offeredRun: ProvisionalRun | null = null;
  /** The interval that the last heartbeat to the peer has announced, milliseconds. */
  announcedMs = 0;
  /** This peer's role has changed since that heartbeat. */
  lacksOurRole = false;
  delay: DelayEstimate;
  /** When frames from the peer were last expected to be slow. */
  slowAt = -Infinity;
  /** When messages were last submitted on the current connection; null if none were. */
  submittedAt: number | null = null;
  /** Leader only: the peer's match index at the previous heartbeat. */
  matchedBefore = 0;
  /** Highest commit index that the peer has reported. */
  commitIndex: Seq = 0;
  /** A stranger's own token bucket, used when the shared one is empty; null until first needed. */
  allowance: TokenBucket | null = null;
  detector: FailureDetector;
  readonly #config: ProtocolConfig;

  constructor(peer: ConnectedPeer, config: ProtocolConfig, now: number) {
    this.id = peer.id;
    this.key = peer.key;
    this.name = peer.name;
    this.address = peer.address;
    this.nonce = peer.nonce;
    this.#config = config;
    this.metAt = now;
    this.delay = new DelayEstimate(now);
    this.detector = new FailureDetector(config, now);
  }

  /** Resets the state for a new connection under the same id, possibly from another process. */
  reconnect(peer: ConnectedPeer, now: number): void {
    this.key = peer.key;
    this.name = peer.name;
    this.address = peer.address;
    this.heldAddresses = null;
    if (this.nonce !== peer.nonce) {
      this.metAt = now;
      this.heartbeat = null;
      this.commitIndex = 0;
      this.diverged = false;
      this.verdict = null;
      this.detector = new FailureDetector(this.#config, now);
    }
    this.nonce = peer.nonce;
    this.isTransportOpen = true;
    this.suspected = false;
    this.hearsUs = true;
    this.offeredRun = null;
    this.submittedAt = null;
    this.nextHeartbeatAt = now;
    this.nextTestimony = null;
    this.askedAt = null;
    // The new connection may take another path (T1).
    this.delay = new DelayEstimate(now);
    this.detector.onBytesReceived(now);
  }

  /**
   * The specification's *connected*: traffic flows in both directions, and the histories agree. A dropped connection
   * still counts until a redial is refused or the failure detector suspects the peer, because reconnecting takes
   * milliseconds.
   */
  get isConnected(): boolean {
    return !this.suspected && this.hearsUs && !this.diverged;
  }

  /** `isConnected` and `isTransportOpen` both hold. The status calls this `connected`. */
  get isConnectedAndOpen(): boolean {
    return this.isTransportOpen && this.isConnected;
  }

  /**
   * The established leader that the peer follows directly, and that can be followed through it; null if there is none.
   */
  get followedLeader(): {
    readonly id: PeerId;
    readonly epoch: Epoch;
    readonly via: PeerId;
  } | null {
    if (this.heartbeat?.established !== true) return null;
    const { leader, epoch } = this.heartbeat;
    return leader === null || leader === this.id ? null : { id: leader, epoch, via: this.id };
  }

  /** The peer has announced a graceful leave. */
  get leaving(): boolean {
    return this.heartbeat?.leaving === true;
  }
}

/** Makes all heartbeats due now, to announce a state change without waiting for the interval. */
export function sendHeartbeatsSoon({ peers, now }: ReplicaState): void {
  for (const peer of peers.values()) peer.nextHeartbeatAt = now;
}
