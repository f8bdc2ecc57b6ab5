/** Starts the worker, which runs the peers for the page, as Electron's main process does for the app's window. */
import { committedFolderOf, scratchFolderOf } from '../../../main/backup/backup-folders.ts';
import { NewerDataError } from '../../../main/groups/store/user-store.ts';
import { openSettingsStore } from '../../../main/groups/settings/settings-store.ts';
import { createIdentity, verifySignature } from '../../../main/peer/keys/identity.ts';
import { migrate } from '../../../main/peer/storage/migrations/index.ts';
import { errorCodeOf } from '../../../main/peer/storage/storage-errors.ts';
import { ContainedBug } from '../../../main/util/guard.ts';
import { setAppLanguage } from '../../../shared/i18n/texts.ts';
import { loadCatalogue } from '../i18n/load-catalogue.ts';
import { LAST_SCREEN_FILE } from '../last-screen.ts';
import type { PageInfo, PageMessage, TabObstacle, WorkerMessage } from '../messages.ts';
import { createPartLoader } from '../part-loader.ts';
import { sql } from '../platform/sql.ts';
import { openCacheFile } from '../platform/storage/cache-file.ts';
import { startSqlite } from '../platform/storage/databases.ts';
import { type MountedStorage, mount } from '../platform/storage/mount.ts';
import { StorageHeldError } from '../platform/storage/retry.ts';
import { BrowserHost } from './browser-host.ts';
import { consoleLogger } from './console-logger.ts';
import { staysRetired, importParcel } from './legacy-parcel.ts';
import { DATA_ROOT, loadBackups } from './system-requests.ts';

const post = (message: WorkerMessage): void => postMessage(message);

Object.assign(globalThis, {
  importPart: createPartLoader((url, state) =>
    post({ kind: 'part', url, isMissing: state !== 'loaded' }),
  ),
});

/** Null without OPFS. */
let areFilesOpen: (() => boolean) | null = null;
let wereFilesClosed = false;

/** False once the browser has closed the files. The page is told of that once. */
function checkFiles(): boolean {
  if (!wereFilesClosed && areFilesOpen?.() === false) {
    wereFilesClosed = true;
    post({ kind: 'files-closed' });
  }
  return !wereFilesClosed;
}

/** Holds messages back, in order, until the settings and drafts that were written before them are on disk. */
function postWhenSaved({ tree }: MountedStorage): typeof post {
  let queue: Promise<unknown> = Promise.resolve();
  return (message) => {
    // WebRTC traffic skips the queue, so that a slow disk can't delay heartbeats. The core already persists before it acknowledges.
    // So do pushes, which must leave with their letter.
    if (message.kind === 'webrtc' || message.kind === 'push') return post(message);
    // With closed files, the events would report a full disk.
    if (!checkFiles() && message.kind === 'event') return;
    // Posts even if saving has failed, as on a full quota; late-writes.ts reports that.
    queue = Promise.allSettled([queue, tree.saved()]).then(() => post(message));
  };
}

/** Time for a *Join* that was tapped before the start to arrive. It cancels the warm-up, which would only delay it. */
const WARM_UP_DELAY_MS = 300;
let warmUpTimer: ReturnType<typeof setTimeout> | undefined;

/**
 * Pays one-time costs while the user types a name: the first signature builds a table, and the first verification and the first SQL
 * statements compile code.
 */
function warmUp(): void {
  const identity = createIdentity();
  const bytes = new Uint8Array(0);
  verifySignature(identity.publicKey, bytes, identity.sign(bytes));
  const db = sql.openTemporary('memory');
  migrate(db);
  db.close();
}

async function start(
  pageInfo: PageInfo,
  sqlite: ReturnType<typeof startSqlite>,
): Promise<BrowserHost | null> {
  setAppLanguage('system', pageInfo.language);
  const hasTexts = loadCatalogue('system', pageInfo.language);
  try {
    const storage = await mount((obstacle) => post({ kind: 'stopped', obstacle }), sqlite);
    if (!(await hasTexts)) {
      post({ kind: 'stopped', obstacle: { kind: 'not-loaded', reason: '' } });
      return null;
    }
    const screenFile =
      storage.retention === 'everything' ? await openCacheFile(LAST_SCREEN_FILE) : null;
    areFilesOpen = storage.probe?.isOpen ?? null;
    if (await staysRetired(storage.tree, pageInfo.resumes)) {
      post({ kind: 'retired' });
      return null;
    }
    if (pageInfo.parcel !== null && !(await importParcel(storage.tree, pageInfo.parcel))) {
      post({ kind: 'stopped', obstacle: { kind: 'bad-parcel' } });
      return null;
    }
    storage.tree.remove(scratchFolderOf(DATA_ROOT));
    const isRestored = storage.tree.get(committedFolderOf(DATA_ROOT)) !== null;
    if (isRestored) await (await loadBackups()).completePageRestore(DATA_ROOT);
    const settingsStore = openSettingsStore(DATA_ROOT, consoleLogger);
    // If it fails, the texts stay in the system's language.
    await loadCatalogue(settingsStore.settings().language, pageInfo.language);
    const host = new BrowserHost(
      pageInfo,
      { ...storage, isRestored, screenFile, settingsStore },
      postWhenSaved(storage),
    );
    post({ kind: 'started' });
    if (pageInfo.inviteLink !== null && pageInfo.acceptedAs === null)
      warmUpTimer = setTimeout(warmUp, WARM_UP_DELAY_MS);
    return host;
  } catch (error) {
    post({ kind: 'stopped', obstacle: obstacleOf(error) });
    return null;
  }
}

function obstacleOf(error: unknown): TabObstacle {
  if (errorCodeOf(error) === 'ENOSPC') return { kind: 'disk-full' };
  if (error instanceof StorageHeldError) return { kind: 'storage-held' };
  const kind = error instanceof NewerDataError ? 'newer-data' : 'no-storage';
  return { kind, reason: String(error) };
}

// Any other uncaught exception reaches the page, which ends this worker.
addEventListener('error', (event) => {
  if (!(event.error instanceof ContainedBug)) return;
  event.preventDefault();
  consoleLogger.error('bug', { reason: event.error.stack ?? event.error.message });
});

/** Starts SQLite, while the page takes the tab lock. Returns the receiver of the page's messages. */
export function serve(compiled: Promise<WebAssembly.Module>): (message: PageMessage) => void {
  post({ kind: 'loaded' });
  const sqlite = startSqlite(compiled);
  sqlite.catch((error: unknown) =>
    post({ kind: 'stopped', obstacle: { kind: 'not-loaded', reason: String(error) } }),
  );
  let host: Promise<BrowserHost | null> = Promise.resolve(null);
  return (message) => {
    if (message.kind === 'returned') checkFiles();
    const call = message.kind === 'call' ? message.call : null;
    if (call?.kind === 'request' && call.name === 'joinGroup') clearTimeout(warmUpTimer);
    if (message.kind === 'start') host = start(message.pageInfo, sqlite);
    else void host.then((started) => started?.receive(message));
  };
}
