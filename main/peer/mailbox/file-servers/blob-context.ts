/** What the uploaders and downloaders of sealed blobs share. */
import type { BlobDirectory } from '../../../../shared/mailbox/blob-directory.ts';
import type { PeerKey } from '../../../../shared/model.ts';
import { DAY_MS } from '../../../../shared/util/durations.ts';
import { wallNow } from '../../../util/clock.ts';
import type { SentFile } from '../../files/file-index.ts';
import type { deviceStateIn } from '../blob-state.ts';
import type { MailStore } from '../mail-store.ts';
import type { MailTopology } from '../mail-topology.ts';
import type { BlossomClient } from './blossom-client.ts';
import type { JobPoolOwner } from './job-pool.ts';

/** How often an upload is checked. Servers are reported to keep untyped blobs for as little as two days. */
export const RECHECK_MS = 2 * DAY_MS;

export interface BlobContext extends JobPoolOwner {
  readonly client: BlossomClient;
  readonly directory: BlobDirectory;
  readonly topology: MailTopology;
  readonly self: PeerKey;
  readonly mailStore: MailStore;
  /** What this device knows of another device's files and history; created if missing. */
  readonly deviceState: (key: PeerKey) => ReturnType<typeof deviceStateIn>;
  readonly isSelfPerson: (key: PeerKey) => boolean;
  readonly isClosed: () => boolean;
  /** Whether a transfer of this size that the user has not asked for should wait for an unmetered connection. */
  readonly isTooCostly: (bytes: number) => boolean;
  /** Makes a letter due, so that the other members receive this device's blob section soon. */
  readonly announce: () => void;
}

/** Sorts attachments first, so that the pictures of a large group delay no file that a user waits for. */
export function byKind(a: SentFile, b: SentFile): number {
  return Number(a.kind === 'picture') - Number(b.kind === 'picture');
}

/** The milliseconds between `time` and now. A future time counts as old too, so that a clock that was set back blocks nothing for long. */
export function ageOf(time: number): number {
  return Math.abs(wallNow() - time);
}
