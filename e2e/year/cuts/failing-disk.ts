/** The fault `failed-write`: one write of a device fails, and so does each further write of that file or log for a while. */
import { LogDatabase } from '../../../main/peer/storage/database.ts';
import { files } from '../../../main/platform/files.ts';
import { DOCUMENT_WRITES, FILE_WRITES, fileNameOf, ROW_WRITES, wrapMethod } from './effects.ts';
import { rows, ROWS_FILE } from '../../../main/platform/rows.ts';

/** Outlasts the first retry. */
const REFUSAL_MS = 2_500;

/** The cut just before there is room again. */
export const STILL_FULL = 'still no room';

function noSpace(code: string): Error {
  return Object.assign(new Error('no space left on device'), { code });
}

export class FailingDisk {
  /** The name of each write since {@link begin}. */
  readonly writes: string[] = [];
  readonly #folder: string;
  readonly #undo: (() => void)[] = [];
  #failure: { readonly at: number | null; readonly cut: (effect: string) => void } | null = null;
  #refused: string | null = null;

  /** Must come before the app opens its logs. */
  constructor(folder: string) {
    this.#folder = folder;
    const open = (call: () => unknown, path: string): unknown => {
      const opened = call() as ReturnType<typeof LogDatabase.open>;
      if (opened.ok) this.#watchLog(opened.value, `${path}/log`);
      return opened;
    };
    this.#undo.push(wrapMethod(LogDatabase, 'open', open));
  }

  /** Counts the writes from now on, and fails the one with this number. */
  begin(at: number | null, cut: (effect: string) => void): void {
    this.#failure = { at, cut };
    const write = (call: () => unknown, path: string): unknown => {
      if (this.#refuses(path)) throw noSpace('ENOSPC');
      return call();
    };
    const writeAsync = (call: () => unknown, path: string): unknown =>
      this.#refuses(path) ? Promise.reject(noSpace('ENOSPC')) : call();
    this.#undo.unshift(
      ...DOCUMENT_WRITES.map((method) => wrapMethod(files.documents, method, write)),
      ...ROW_WRITES.map((method) =>
        wrapMethod(rows, method, (call, root: string) => write(call, `${root}/${ROWS_FILE}`)),
      ),
      ...FILE_WRITES.map((method) => wrapMethod(files, method, writeAsync)),
    );
  }

  end(): void {
    this.#failure = null;
    for (const step of this.#undo) step();
  }

  #watchLog(log: LogDatabase, path: string): void {
    const fail = (): never => {
      throw noSpace('SQLITE_FULL');
    };
    log.transaction = (work) =>
      LogDatabase.prototype.transaction.call(log, this.#refuses(path) ? fail : work);
  }

  #refuses(path: string): boolean {
    const failure = this.#failure;
    if (failure === null || !path.startsWith(`${this.#folder}/`)) return false;
    if (this.writes.push(fileNameOf(path)) - 1 === failure.at) {
      this.#refused = path;
      setTimeout(() => failure.cut(STILL_FULL), REFUSAL_MS - 1);
      setTimeout(() => {
        this.#refused = null;
        failure.cut('room again');
      }, REFUSAL_MS);
    }
    return path === this.#refused;
  }
}
