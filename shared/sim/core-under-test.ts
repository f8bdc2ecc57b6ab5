/**
 * The simulator's interface to the protocol core. The core is a parameter of every run, so that the simulator can also
 * run mutants and show that its checkers catch them.
 */
import type { Member, ReplicaStatus } from '../model.ts';
import type { ProtocolMessage } from '../protocol/messages.ts';
import type {
  Disconnect,
  Input,
  Inspection,
  KnownPeer,
  ConnectedPeer,
  Ready,
  ReplicaStart,
} from '../protocol/ready.ts';
import type { ChainHash, Entry, MessageId, PeerId, PeerKey } from '../protocol/types.ts';

/** One running replica. */
export interface ReplicaUnderTest {
  step(now: number, input: Input): void;
  takeReady(): Ready;
  status(): ReplicaStatus;
  inspect(): Inspection;
  /** True if the voters other than `who` and the former members still form a quorum. */
  canDecideWithout(who: PeerKey): boolean;
  /** True if the sender is entitled to this message. If not, the host need not examine it further. */
  acceptsFrom(from: PeerId, message: ProtocolMessage): boolean;
  /** Why a connection to this authenticated peer is refused; null if it is allowed. */
  refusalOf(peer: ConnectedPeer): Disconnect['reason'] | null;
}

/** What the simulator needs of a core. */
export interface CoreUnderTest {
  readonly create: (start: ReplicaStart) => ReplicaUnderTest;
  /** Entry 1 of a group of one. */
  readonly found: (
    self: Member,
    options: {
      readonly id: MessageId;
      readonly sentAt: number;
      readonly chainHash: ChainHash;
      readonly groupHash: Uint8Array;
    },
  ) => Entry;
  /** Whether the node stops when the holder of `key` refuses it; by default, if that peer has been a voter. */
  readonly mayStop?: (key: PeerKey, self: PeerKey, known: Known) => boolean;
}

/** The peer's stored records of other peers. */
export type Known = ReadonlyMap<PeerKey, KnownPeer>;
