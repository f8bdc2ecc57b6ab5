/** Makes room in the data folder for a group that moves to this server. */
import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { decodeRoots, groupOf } from '../peer/keys/group-id.ts';
import { WEEKLY_KEYS_FILE } from '../peer/mailbox/keys/weekly-keys.ts';
import { DATABASE_FILE } from '../peer/storage/file-names.ts';
import type { StoredState } from '../peer/storage/log-store.ts';
import { fsyncPath } from '../platform/fs/fsync.ts';
import { makePrivateFolder } from '../platform/fs/private-folder.ts';
import { hexOf } from '../util/bytes.ts';
import { BLOB_FOLDER } from '../peer/files/file-sharing.ts';

/** The database comes last, so that the next start completes an interrupted run. */
const GROUP_FILES = [
  'mailbox.json',
  WEEKLY_KEYS_FILE,
  BLOB_FOLDER,
  `${DATABASE_FILE}-wal`,
  DATABASE_FILE,
];

/** `origin` is hex. */
export function holdsGroup({ group }: StoredState, origin: string): boolean {
  const roots = group && decodeRoots(group.roots);
  return roots !== null && hexOf(groupOf(roots).origin) === origin;
}

/** The log must be closed. The error is worded for the operator. */
export function setGroupAside(data: string): Result<null, string> {
  const aside = join(data, 'unused-group');
  try {
    makePrivateFolder(aside);
    for (const name of GROUP_FILES)
      if (existsSync(join(data, name))) renameSync(join(data, name), join(aside, name));
    for (const changed of [aside, data]) fsyncPath(changed);
    return ok(null);
  } catch (error) {
    return err(`cannot write ${aside}: ${(error as Error).message}`);
  }
}
