/** The app's id in the operating system, and its default data folder. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { userFolder } from '../platform/fs/user-folder.ts';

/**
 * The AppUserModelID, by which Windows ties notifications, the shortcut and the login item together. The installer sets
 * it on the shortcut, so electron-builder.yml repeats it.
 */
export const APP_ID = 'chat.lockstep.app';

/** Entries that a data folder has once the app has run in it. */
const DATA_ENTRIES = ['user.db', 'lockstep.json', 'groups'];

/**
 * The default data folder. `usual` is Electron's default. On Windows that folder may roam with the user's account to
 * other computers, where a second app would run with the same keys, so it is used only if it already holds data.
 */
export function dataFolder(
  usual: string,
  platform: NodeJS.Platform = process.platform,
  env: Readonly<Record<string, string | undefined>> = process.env,
): string {
  if (platform !== 'win32' || DATA_ENTRIES.some((name) => existsSync(join(usual, name))))
    return usual;
  // LOCKSTEP_HOME applies to headless peers only.
  return join(userFolder({ ...env, LOCKSTEP_HOME: undefined }, platform), 'app');
}
