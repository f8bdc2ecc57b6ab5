/** The interface between a group and the listener that several groups share. */
import type { TransportOwner } from '../transport.ts';

/** The connection manager of one group. */
export interface GroupEndpoint {
  /** The KNOCK keys that it accepts now. Must not reject. */
  readonly keys: () => Promise<readonly Uint8Array[]>;
  readonly accepted: TransportOwner['accepted'];
}

/** Adds a group to a listener. Returns the function that removes it. */
export type AttachEndpoint = (endpoint: GroupEndpoint) => () => void;
