/** The second layer of a peer's components. base-parts.ts explains the layers. */
import type { BaseParts } from './base-parts.ts';
import type { Directories } from './directories.ts';
import type { History } from './history.ts';
import type { ConnectionAuthoriser } from './membership/connection-authoriser.ts';
import type { GroupState } from './membership/group-state.ts';
import type { MemberDescriber } from './membership/member-describer.ts';
import type { DetachedMessages } from './recent/detached-messages.ts';
import type { PeerNetwork } from './runtime/network.ts';
import type { OnlinePeers } from './runtime/online-peers.ts';
import type { StatusReporter } from './runtime/status-reporter.ts';

/** Adds the group with its log, its connections and its members. */
export interface GroupParts extends BaseParts {
  readonly authoriser: ConnectionAuthoriser;
  readonly detached: DetachedMessages;
  readonly directories: Directories;
  readonly group: GroupState;
  readonly history: History;
  readonly memberDescriber: MemberDescriber;
  readonly network: PeerNetwork;
  readonly online: OnlinePeers;
  readonly status: StatusReporter;
}
