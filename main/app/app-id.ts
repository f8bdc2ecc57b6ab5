/** How the systems know the app, and where it keeps its data. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { userFolder } from '../platform/fs/user-folder.ts';

/**
 * Windows finds by it which notifications, which shortcut and which start at login belong together. The installer gives it to
 * the shortcut: electron-builder.yml has it, too.
 */
export const APP_ID = 'chat.lockstep.app';

/** Both are there as soon as somebody has used the app. */
const TRACES = ['lockstep.json', 'groups'];

/**
 * The data folder where nobody has named one. `usual`: the one that Electron proposes. On Windows that one may travel with
 * somebody's account to other computers, where a second app would go on with the same keys. So only data that are there
 * already stay there.
 */
export function dataFolder(
  usual: string,
  platform: NodeJS.Platform = process.platform,
  env: Readonly<Record<string, string | undefined>> = process.env,
): string {
  if (platform !== 'win32' || TRACES.some((name) => existsSync(join(usual, name)))) return usual;
  // LOCKSTEP_HOME is for terminal peers.
  return join(userFolder({ ...env, LOCKSTEP_HOME: undefined }, platform), 'app');
}
