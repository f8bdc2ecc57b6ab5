/** The dependencies of commands and features. base-parts.ts explains the layers. */
import type { FileSharing } from '../files/file-sharing.ts';
import type { GroupParts } from './group-parts.ts';
import type { AccessEnforcer } from './membership/access-enforcer.ts';
import type { ForkOffers } from './membership/fork-offers.ts';
import type { RecentExchange } from './recent/recent-exchange.ts';
import type { RecentSource } from './recent/recent-source.ts';
import type { ClockMonitor } from './runtime/clock-monitor.ts';
import type { Diagnostics } from './runtime/diagnostics.ts';
import type { ReadReceipts } from './runtime/read-receipts.ts';
import type { RefusalHandler } from './runtime/refusal-handler.ts';

/** Adds access control, file sharing, recent messages and diagnostics. Commands and features build on this layer. */
export interface ServiceParts extends GroupParts {
  readonly access: AccessEnforcer;
  readonly clockMonitor: ClockMonitor;
  readonly diagnostics: Diagnostics;
  readonly files: FileSharing;
  readonly forkOffers: ForkOffers;
  readonly readReceipts: ReadReceipts;
  readonly recent: RecentExchange;
  readonly recentSource: RecentSource;
  readonly refusalHandler: RefusalHandler;
}
