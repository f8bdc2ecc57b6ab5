/** `placeRestore` on Node's file system. */
import { existsSync, readdirSync, rmSync } from 'node:fs';
import type { PeerError } from '../../shared/model.ts';
import { fsyncPath } from '../platform/fs/fsync.ts';
import { renameNewSync } from '../platform/fs/retry-busy.ts';
import type { Logger } from '../util/logger.ts';
import { placeRestore } from './place-restore.ts';

export function completeRestore(root: string, logger: Logger): readonly PeerError[] {
  const remove = (folder: string): void => {
    try {
      rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    } catch (error) {
      logger.warn('folder-not-removed', { folder, reason: (error as Error).message });
    }
  };
  return placeRestore(root, {
    exists: existsSync,
    list: (folder) => readdirSync(folder),
    remove,
    rename: renameNewSync,
    sync: fsyncPath,
  });
}
