/**
 * `backup DIR`: copies the data folder of a headless peer, or that of the app with all its groups, whether it is in use or
 * not. The copy is a data folder itself, marked as a backup.
 */
import { existsSync } from 'node:fs';
import { mkdir, readdir, rm, rmdir } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { copyApp, copyGroup, isInside } from '../../backup/snapshot.ts';
import { SETTINGS_FILE } from '../../groups/settings/migrations/old-files.ts';
import { ROWS_FILE } from '../../platform/rows.ts';
import { fsyncPath } from '../../platform/fs/fsync.ts';
import { makePrivateFolder } from '../../platform/fs/private-folder.ts';
import { renameNew } from '../../platform/fs/retry-busy.ts';
import { DATABASE_FILE } from '../../peer/storage/file-names.ts';
import { parseDataFolder, splitPositional, type SubcommandResult } from './subcommand.ts';
import { pinRunningDatabase } from '../../platform/control-socket.ts';

/** Staging folder inside DIR, used until the backup is complete. */
const STAGING_FOLDER = 'incomplete';

/** `argv` holds the arguments after `backup`. */
export async function backUp(argv: readonly string[]): Promise<SubcommandResult> {
  const { others, positional } = splitPositional(argv);
  const usage = 'backup needs a new or empty folder for the copy: lockstep backup DIR --data DIR';
  if (positional === '') return { code: 2, output: usage };
  const folder = parseDataFolder(others, usage);
  if (!folder.ok) return { code: 2, output: folder.error };
  const data = resolve(folder.value);
  const target = resolve(positional);
  try {
    const warnings = await writeBackup(data, target);
    const saved = `Saved in ${target}. It holds private keys: keep it to yourself.`;
    return { code: 0, output: [saved, ...warnings].join('\n') };
  } catch (error) {
    return { code: 1, output: `No backup was made. ${(error as Error).message}` };
  }
}

/** Resolves with a warning for each group whose data is stale. On failure it cleans up and throws an error that names the cause. */
async function writeBackup(data: string, target: string): Promise<readonly string[]> {
  const names = existsSync(data) ? await readdir(data) : [];
  const isApp = names.includes(ROWS_FILE) || names.includes(SETTINGS_FILE);
  if (!isApp && !names.includes(DATABASE_FILE)) throw new Error(`${data} has no data of Lockstep.`);
  if (isInside(target, data)) throw new Error(`${target} lies inside the data folder.`);
  const isNew = !existsSync(target);
  makePrivateFolder(target);
  // The root of a fresh Linux drive has `lost+found`.
  if ((await readdir(target)).some((name) => name !== 'lost+found')) {
    throw new Error(`${target} is not empty. Name a new folder.`);
  }
  const staging = join(target, STAGING_FOLDER);
  // Acts as a lock: of two concurrent backups into one folder, only one gets past this line.
  await mkdir(staging, { mode: 0o700 });
  try {
    const warnings = await (isApp
      ? copyApp(data, staging)
      : copyGroup(data, staging, () => pinRunningDatabase(data)));
    await moveOutOfStaging(staging);
    return warnings;
  } catch (error) {
    await rm(staging, { recursive: true, force: true });
    if (isNew) await rm(target, { recursive: true, force: true });
    throw error;
  }
}

/** Moves the backup out of the staging folder. The file that identifies a data folder moves last. */
async function moveOutOfStaging(staging: string): Promise<void> {
  const target = dirname(staging);
  const isLast = (name: string): number => Number(name === DATABASE_FILE || name === SETTINGS_FILE);
  for (const name of (await readdir(staging)).sort((a, b) => isLast(a) - isLast(b))) {
    await renameNew(join(staging, name), join(target, name));
  }
  await rmdir(staging);
  fsyncPath(target);
}
