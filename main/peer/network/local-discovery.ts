/**
 * Discovery in the local network: members find each other's addresses, and a group can be made visible so that people nearby
 * can ask to join. On Node it uses mDNS.
 */
import type { Address } from '../../util/addresses.ts';
import type { InviteRequestHandler } from './invite-requests.ts';

/** A peer of this process that looks for other members of its group. */
export interface DiscoveringPeer {
  /** The group's id, which only its members know. */
  readonly groupId: Uint8Array;
  /** The port that it announces; null if it only queries and announces nothing. */
  readonly port: number | null;
  /** Called with the `host:port` of another member. */
  readonly found: (place: string) => void;
}

/** A group that a member nearby has made visible. */
export interface VisibleGroup {
  readonly id: string;
  readonly name: string;
  /** Where invite requests go. */
  readonly place: Address;
}

export interface LocalDiscovery {
  /** Lets a peer and other members of its group find each other, until the returned function is called. */
  readonly seek: (seeker: DiscoveringPeer) => () => void;
  /** The groups that are visible in this network now. */
  readonly groups: () => readonly VisibleGroup[];
  /** Drops a visible group that no longer answers. */
  readonly forget: (id: string) => void;
  /** Announces a group's name and takes invite requests, until the returned function is called. */
  readonly show: (name: string, onInviteRequest: InviteRequestHandler) => Promise<() => void>;
  readonly close: () => void;
}
