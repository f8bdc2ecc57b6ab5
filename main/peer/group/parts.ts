/** The second of a peer's layers, above runtime/. */
import type { RuntimeParts } from '../runtime/parts.ts';
import type { ConnectionAuthoriser } from './connection-authoriser.ts';
import type { DetachedMessages } from './detached-messages.ts';
import type { Directories } from './directories.ts';
import type { Erasures } from './erasures.ts';
import type { GroupState } from './group-state.ts';
import type { History } from './history.ts';
import type { MemberDescriber } from './member-describer.ts';
import type { MissingRecords } from './missing-records.ts';
import type { PeerNetwork } from './network.ts';
import type { OnlinePeers } from './online-peers.ts';
import type { StatusReporter } from './status-reporter.ts';

/** `RuntimeParts`, plus the group with its log, its connections and its members. */
export interface GroupParts extends RuntimeParts {
  readonly authoriser: ConnectionAuthoriser;
  readonly detachedMessages: DetachedMessages;
  readonly directories: Directories;
  readonly erasures: Erasures;
  readonly group: GroupState;
  readonly history: History;
  readonly memberDescriber: MemberDescriber;
  readonly missingRecords: MissingRecords;
  readonly network: PeerNetwork;
  readonly onlinePeers: OnlinePeers;
  readonly status: StatusReporter;
}
