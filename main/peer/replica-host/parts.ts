/**
 * The lower layers of a peer's components. assembly/assemble.ts builds one object for each, and passes it to the components above. A
 * component that is listed here declares its dependencies without these types, since importing them would be a cycle.
 */
import type { FileSharing } from '../files/file-sharing.ts';
import type { Identity } from '../keys/identity.ts';
import type { Logger } from '../logger.ts';
import type { LogStore } from '../storage/log-store.ts';
import type { Outbox } from './commands/outbox.ts';
import type { MetadataStore } from './folder-metadata.ts';
import type { History } from './history.ts';
import type { AccessEnforcer } from './membership/access-enforcer.ts';
import type { ForkOffers } from './membership/fork-offers.ts';
import type { GroupState } from './membership/group-state.ts';
import type { Members } from './membership/members.ts';
import type { CheckedOptions, PeerOptions } from './peer-options.ts';
import type { DetachedMessages } from './recent/detached-messages.ts';
import type { RecentExchange } from './recent/recent-exchange.ts';
import type { RecentSource } from './recent/recent-source.ts';
import type { ClockMonitor } from './runtime/clock-monitor.ts';
import type { CoreRunner } from './runtime/core-runner.ts';
import type { Diagnostics } from './runtime/diagnostics.ts';
import type { Lifecycle } from './runtime/lifecycle.ts';
import type { PeerNetwork } from './runtime/network.ts';
import type { Refusals } from './runtime/refusals.ts';
import type { StatusReporter } from './runtime/status-reporter.ts';

/** What a peer has whether or not it knows its group: settings, identity, storage, and the means to drive a replica. */
export interface BaseParts {
  readonly checked: CheckedOptions;
  readonly core: CoreRunner;
  readonly identity: Identity;
  readonly lifecycle: Lifecycle;
  readonly log: Logger;
  readonly metadata: MetadataStore;
  readonly nonce: number;
  readonly options: PeerOptions;
  readonly outbox: Outbox;
  readonly store: LogStore;
}

/** Adds the group with its log, its connections and its members. */
export interface GroupParts extends BaseParts {
  readonly detached: DetachedMessages;
  readonly group: GroupState;
  readonly history: History;
  readonly members: Members;
  readonly network: PeerNetwork;
  readonly status: StatusReporter;
}

/** Adds what reacts to the log and the connections. Commands and features build on this layer. */
export interface HostParts extends GroupParts {
  readonly access: AccessEnforcer;
  readonly clocks: ClockMonitor;
  readonly diagnostics: Diagnostics;
  readonly files: FileSharing;
  readonly forkOffers: ForkOffers;
  readonly recent: RecentExchange;
  readonly recentSource: RecentSource;
  readonly refusals: Refusals;
}
