/** Configures electron-updater. */
import updates from 'electron-updater';
import type { Logger } from '../../util/logger.ts';
import { UpdaterRequests } from './updater-requests.ts';
import type { Updater } from './updates.ts';

/** Replaces the staging user id that the library would generate and persist. */
const EMPTY_STAGING_ID = { value: Promise.resolve('') };

/** `autoDownload`: download a new version at once, because this build can install it. */
export function createUpdater(logger: Logger, autoDownload: boolean): Updater {
  const updater = updates.autoUpdater;
  Object.assign(updater, {
    httpExecutor: new UpdaterRequests(),
    stagingUserIdPromise: EMPTY_STAGING_ID,
  });
  updater.autoDownload = autoDownload;
  // Otherwise the library does not even check for updates where it cannot install them.
  updater.forceDevUpdateConfig = !autoDownload;
  // Installing a .deb asks for a password, which users do not expect on quit.
  updater.autoInstallOnAppQuit = false;
  const log = (message: unknown): void => logger.info('update', { message: String(message) });
  updater.logger = { info: log, warn: log, error: log };
  return updater;
}
