/**
 * The file tree of a browser (web/peer/platform/storage/file-tree.ts). A document or a row can be read at once, and lasts only when its
 * transaction has ended. One transaction runs at a time, and takes all changes that wait. Other file operations and the membership
 * wait for the documents before them; posts, pushes and the log's other writes don't. With the fault `slow-disk`, the log is later still.
 */
import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { StoragePort } from '../../../main/peer/platform/workers.ts';
import { openSqliteLogStore } from '../../../main/peer/storage/sqlite-log-store.ts';
import { files } from '../../../main/platform/files.ts';
import { workers } from '../../../main/platform/workers.ts';
import { sleep } from '../../../main/util/clock.ts';
import { withMembershipBackup } from '../../../web/peer/worker/membership-store.ts';
import { FILE_WRITES, fileNameOf, ROW_WRITES, wrapMethod } from './effects.ts';
import { copyFolder, type FolderCopy } from './snapshot.ts';
import { rows, ROWS_FILE } from '../../../main/platform/rows.ts';

/** Longer than a letter takes to a relay and back, so that a post overtakes the write before it. */
const TRANSACTION_MS = 50;

/** Longer than the pause before a post and two transactions of documents, so that these overtake the log. */
const SLOW_LOG_MS = 600;

/** Requests keep their order, so reads wait for the writes before them. */
function slowedDown(port: StoragePort): StoragePort {
  let queue: Promise<unknown> = Promise.resolve();
  return {
    ...port,
    post(request, transfer) {
      const isWrite = request.kind === 'write' || request.kind.startsWith('save-');
      const turn = Promise.all([queue, isWrite && sleep(SLOW_LOG_MS)]);
      queue = turn.then(() => port.post(request, transfer));
    },
  };
}

/** Null if there is no such file. */
function contentOf(path: string): Buffer | null {
  return existsSync(path) ? readFileSync(path) : null;
}

export class LateWrites {
  /** Called at the end of each transaction that has documents. */
  onSaved: (name: string) => void = () => undefined;
  /** The log is never lost here, so the membership only takes its time. */
  readonly openStore = withMembershipBackup(
    openSqliteLogStore,
    { get: () => null, set: () => this.#schedule(), saved: () => this.saved() },
    'everything',
  );
  /** Puts the platform's files back. */
  readonly end: () => void;
  readonly #folder: string;
  /** What lasts of each document that has been written. */
  readonly #stored = new Map<string, Buffer | null>();
  readonly #dirty = new Set<string>();
  #saving: Promise<void> = Promise.resolve();
  #isCollecting = false;

  constructor(folder: string, isLogSlow: boolean) {
    this.#folder = folder;
    const isOwn = (path: string): boolean => path.startsWith(`${folder}/`);
    const changing = (call: () => unknown, ...paths: string[]): unknown => {
      for (const path of paths.filter(isOwn)) this.#track(path);
      return call();
    };
    const whenSaved = async (call: () => unknown, path: string): Promise<unknown> => {
      if (!isOwn(path)) return call();
      await this.saved();
      if (!this.#dirty.has(path)) this.#stored.delete(path);
      return call();
    };
    const startStorage = (call: () => unknown, path: string): unknown =>
      isLogSlow && isOwn(path) ? (call() as Promise<StoragePort>).then(slowedDown) : call();
    const undo = [
      wrapMethod(workers, 'startStorage', startStorage),
      wrapMethod(files.documents, 'write', (call, path: string) => changing(call, path)),
      wrapMethod(files.documents, 'rename', changing),
      wrapMethod(files.documents, 'remove', changing),
      ...ROW_WRITES.map((method) =>
        wrapMethod(rows, method, (call, root: string) => changing(call, `${root}/${ROWS_FILE}`)),
      ),
      ...[files.documents, rows].map((owner) =>
        wrapMethod(owner, 'whenDurable', () => this.saved().then(() => true)),
      ),
      ...([...FILE_WRITES, 'makeFolder', 'makeSecretFolder'] as const).map((method) =>
        wrapMethod(files, method, whenSaved),
      ),
    ];
    this.end = () => undo.forEach((step) => step());
  }

  /** Resolves when all changes so far last. */
  saved(): Promise<void> {
    return this.#saving;
  }

  /** The folder as a kill would leave it. */
  copy(): FolderCopy {
    const copy = copyFolder(this.#folder);
    for (const [path, bytes] of this.#stored)
      if (bytes === null) copy.delete(path);
      else if (copy.has(dirname(path))) copy.set(path, bytes);
    return copy;
  }

  #track(path: string): void {
    if (!this.#stored.has(path)) this.#stored.set(path, contentOf(path));
    this.#dirty.add(path);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isCollecting) return;
    this.#isCollecting = true;
    this.#saving = this.#saving.then(() => this.#save());
  }

  async #save(): Promise<void> {
    this.#isCollecting = false;
    const changes = [...this.#dirty].map((path) => [path, contentOf(path)] as const);
    this.#dirty.clear();
    await sleep(TRANSACTION_MS);
    for (const [path, bytes] of changes) this.#stored.set(path, bytes);
    if (changes.length > 0)
      this.onSaved(`saved ${changes.map(([path]) => fileNameOf(path)).join()}`);
  }
}
