/** The startup warning for a data folder that is known to be stale. */
import type { PeerError } from '../../../shared/model.ts';
import { DATABASE_FILE, JOURNAL_FILE } from '../storage/file-names.ts';
import type { Staleness } from '../storage/log-store.ts';

const CAUSES: Readonly<Record<Staleness, string>> = {
  backup: 'is a restored backup, and lacks what was said since',
  damaged: 'was damaged, and may lack the newest messages',
  restored: 'is an old copy, and may lack the newest messages',
  'no-wal': `was copied without its file ${DATABASE_FILE}-wal, and may lack the newest messages`,
  'no-journal': `was copied without its file ${JOURNAL_FILE}, and may lack the newest messages`,
};

export function describeStale(folder: string, why: Staleness): string {
  return `The data folder ${folder} ${CAUSES[why]}.`;
}

export function staleWarning(folder: string, why: Staleness): PeerError {
  const message =
    `${describeStale(folder, why)} Nothing becomes final here until this peer has heard from the other members of ` +
    'its group. If somebody was removed or locked out since, let an admin who knows that come first. ' +
    'If no members are left, go on alone with the command go-on (/go-on in a terminal).';
  return { code: 'STALE', message, fatal: false };
}
