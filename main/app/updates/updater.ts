/** The library that fetches and starts new versions, as this app uses it. */
import updates from 'electron-updater';
import type { Logger } from '../../peer/logger.ts';
import { UpdaterRequests } from './updater-requests.ts';
import type { Updater } from './updates.ts';

/** In place of a number that the library would make up and keep. */
const NOBODY = { value: Promise.resolve('') };

/** `fetches`: brings a new version at once, because it can be installed. */
export function createUpdater(log: Logger, fetches: boolean): Updater {
  const updater = updates.autoUpdater;
  Object.assign(updater, { httpExecutor: new UpdaterRequests(), stagingUserIdPromise: NOBODY });
  updater.autoDownload = fetches;
  // Else it would not even ask where it can't install.
  updater.forceDevUpdateConfig = !fetches;
  // A package asks for a password, and nobody expects that when an app ends.
  updater.autoInstallOnAppQuit = false;
  const note = (message: unknown): void => log.info('update', { message: String(message) });
  updater.logger = { info: note, warn: note, error: note };
  return updater;
}
