/**
 * The protocol core as the simulator sees it: something that steps, hands out what is ready, and can be
 * looked into. It is an argument of every run, because the same simulator also runs cores that were
 * broken on purpose, to prove that its checkers notice.
 */
import type { ReplicaStatus } from '../model.ts';
import type {
  Disconnect,
  Input,
  Inspection,
  KnownPeer,
  ConnectedPeer,
  Ready,
  ReplicaStart,
} from '../protocol/ready.ts';
import type { ProtocolMessage } from '../protocol/messages.ts';
import type { ChainHash, Entry, Member, MessageId, PeerId, PeerKey } from '../protocol/types.ts';

/** One running replica. */
export interface ReplicaUnderTest {
  step(now: number, input: Input): void;
  takeReady(): Ready;
  status(): ReplicaStatus;
  inspect(): Inspection;
  /** True if enough voters are left for a quorum without this one, and without those who have left for good. */
  canDecideWithout(who: PeerKey): boolean;
  /** True if this is something that its sender may say: nothing else has to be looked at. */
  heeds(from: PeerId, message: ProtocolMessage): boolean;
  /** Why a peer that has proven who it is must not be linked; null lets it in. */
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
  /** Whether the node ends if the holder of `key` refuses it; unless given, if that one has had a vote. */
  readonly mayStop?: (key: PeerKey, self: PeerKey, known: Known) => boolean;
}

/** What a peer remembers of others. */
export type Known = ReadonlyMap<PeerKey, KnownPeer>;
