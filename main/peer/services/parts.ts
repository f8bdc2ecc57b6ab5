/** The third of a peer's layers, above group/. */
import type { FileSharing } from '../files/file-sharing.ts';
import type { GroupParts } from '../group/parts.ts';
import type { AccessEnforcer } from './access-enforcer.ts';
import type { ClockMonitor } from './clock-monitor.ts';
import type { Debts } from './debts.ts';
import type { DepartureProof } from './departure-proof.ts';
import type { Diagnostics } from './diagnostics.ts';
import type { FeatureAnnouncer } from './feature-announcer.ts';
import type { ForkAnnouncements } from './fork-announcements.ts';
import type { Handoffs } from './handoffs.ts';
import type { Healing } from './healing.ts';
import type { HoleFiller } from './hole-filler.ts';
import type { MemberConfirmation } from './member-confirmation.ts';
import type { OwnExclusion } from './own-exclusion.ts';
import type { ReadReceipts } from './read-receipts.ts';
import type { RecentMessagesExchange } from './recent-exchange.ts';
import type { RecentMessagesSource } from './recent-source.ts';
import type { RefusalHandler } from './refusal-handler.ts';
import type { LogEvidence } from './log-evidence.ts';
import type { VoidErasures } from './void-erasures.ts';
import type { StorageReceipts } from './storage-receipts.ts';
import type { UndeliveredNotice } from '../group/undelivered-notice.ts';
import type { Expiries } from './expiries.ts';

/** `GroupParts`, plus access control, file sharing, recent messages and diagnostics. Commands and features build on this layer. */
export interface ServiceParts extends GroupParts {
  readonly accessEnforcer: AccessEnforcer;
  readonly clockMonitor: ClockMonitor;
  readonly debts: Debts;
  readonly departureProof: DepartureProof;
  readonly diagnostics: Diagnostics;
  readonly expiries: Expiries;
  readonly undeliveredNotice: UndeliveredNotice;
  readonly featureAnnouncer: FeatureAnnouncer;
  readonly files: FileSharing;
  readonly forkAnnouncements: ForkAnnouncements;
  readonly handoffs: Handoffs;
  readonly healing: Healing;
  readonly holeFiller: HoleFiller;
  readonly memberConfirmation: MemberConfirmation;
  readonly ownExclusion: OwnExclusion;
  readonly readReceipts: ReadReceipts;
  readonly recentExchange: RecentMessagesExchange;
  readonly recentSource: RecentMessagesSource;
  readonly refusalHandler: RefusalHandler;
  readonly logEvidence: LogEvidence;
  readonly voidErasures: VoidErasures;
  readonly storageReceipts: StorageReceipts;
}
