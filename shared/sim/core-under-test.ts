/**
 * The simulator's interface to the protocol core. The core is a parameter of every run, so that the simulator can also
 * run mutants and show that its checkers catch them.
 */
import type { KnownPeer, ReplicaStart } from '../protocol/ready.ts';
import { Replica } from '../protocol/replica.ts';
import type { PeerKey } from '../protocol/types.ts';

export interface CoreUnderTest {
  readonly create: (start: ReplicaStart) => Replica;
  /** Whether the node stops when the holder of `key` refuses it; by default, if that peer has been a voter. */
  readonly mayStop?: (
    key: PeerKey,
    self: PeerKey,
    known: ReadonlyMap<PeerKey, KnownPeer>,
  ) => boolean;
}

/** The core that the app runs. */
export const realCore: CoreUnderTest = { create: (start) => new Replica(start) };
