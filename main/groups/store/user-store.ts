/**
 * All that the app keeps about its user: tables of rows, held in memory and committed through `#platform/rows`. A commit takes every row that
 * has changed since the last one, so the disk never has a change without those before it. README.md says which way to write when.
 */
import { type Row, type RowChange, rows, type StoredRows } from '#platform/rows';
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerError } from '../../../shared/model.ts';
import type { UnsavedCause } from '../../../shared/unsaved.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { Alarm } from '../../util/clock.ts';
import type { Logger } from '../../util/logger.ts';
import { causeOf, type StateWriter } from '../../util/state-writer.ts';
import { DamageWarnings } from './damage-warnings.ts';

/** A row in memory, as its JSON, its value, or both. Each is derived from the other when it is first needed. */
export interface Cell {
  text?: string;
  value?: unknown;
}

export interface UserStoreDeps {
  readonly root: string;
  readonly logger: Logger;
  /** Null for a store that only reads: its changes stay in memory. */
  readonly writer: StateWriter | null;
}

/** A newer version has written the data: this version must neither interpret nor change it. */
export class NewerDataError extends Error {
  override readonly message = 'A newer Lockstep has written the settings in it.';
}

/** The delay for {@link UserStore.later} of progress that the next start makes up for, such as a cursor. Many groups then share a commit. */
export const PROGRESS_DELAY_MS = 1_000;

/** Raise it if this version would misread, or lose, what the next one stores. */
const VERSION = 2;
export const VERSION_TABLE = 'store';
const VERSION_ROW = [VERSION_TABLE, 'version'] as const;

export function textOf(cell: Cell): string {
  return (cell.text ??= JSON.stringify(cell.value));
}

export class UserStore {
  /** Warnings about the damaged data in this data root that belongs to no group. */
  readonly damage = new DamageWarnings();
  readonly logger: Logger;
  readonly #deps: UserStoreDeps;
  readonly #tables = new Map<string, Map<string, Cell>>();
  /** The rows that have changed since the last commit, each with what is stored of it. */
  readonly #dirty = new Map<string, Map<string, Cell | undefined>>();
  readonly #commitDue = new Alarm(() => this.flush());
  /** The disk has an intact set of rows, to which a commit can add. */
  #isStored: boolean;
  #isDamaged: boolean;
  /** How long the changes of the innermost scope may wait; null outside of any. */
  #delayMs: number | null = null;
  #isFlushDue = false;
  /** The steps that take back the open transaction; null without one. */
  #undo: (() => void)[] | null = null;
  readonly #afterwards = new Set<() => void>();

  /** `stored` is what the platform has read. Throws {@link NewerDataError}. */
  constructor(deps: UserStoreDeps, stored: StoredRows | null) {
    this.#deps = deps;
    this.logger = deps.logger;
    this.#isStored = stored?.damage === null;
    this.#isDamaged = stored !== null && !this.#isStored;
    for (const [table, key, text] of stored?.rows ?? [])
      mapIn(this.#tables, table).set(key, { text });
    const [table, key] = VERSION_ROW;
    const version = this.cells(table).get(key);
    if (Number(version?.text) > VERSION) throw new NewerDataError();
    mapIn(this.#tables, table).set(key, { value: VERSION });
    // The next commit raises an earlier version.
    if (this.#isStored) mapIn(this.#dirty, table).set(key, version);
  }

  /** False until the first commit, and from the finding of damage until the next one. */
  get isStored(): boolean {
    return this.#isStored;
  }

  /** Also those of tables without rows. */
  get tableNames(): readonly string[] {
    return [...this.#tables.keys()];
  }

  /** A table's rows without their types. Use a `Table` or a `SplitTable`. */
  cells(table: string): ReadonlyMap<string, Cell> {
    return mapIn(this.#tables, table);
  }

  /** Whether any row of the table differs from what the disk has. */
  isDirty(table: string): boolean {
    return this.#changesOf(table).length > 0;
  }

  /** Whether the disk has the row. */
  isCommitted(table: string, key: string): boolean {
    const dirty = this.#dirty.get(table);
    return (dirty?.has(key) === true ? dirty : this.cells(table)).get(key) !== undefined;
  }

  /** Sets a row, or deletes it. Outside of any scope, that is a {@link batch} of its own. */
  put(table: string, key: string, cell: Cell | undefined): void {
    if (this.#delayMs === null) return this.batch(() => this.put(table, key, cell));
    const cells = mapIn(this.#tables, table);
    const before = cells.get(key);
    if (before === cell) return;
    const dirty = mapIn(this.#dirty, table);
    if (!dirty.has(key)) dirty.set(key, before);
    if (cell === undefined) cells.delete(key);
    else cells.set(key, cell);
    this.onRollback(() => cells.get(key) === cell && this.put(table, key, before));
    if (this.#delayMs === 0) this.#isFlushDue = true;
    else if (this.#deps.writer !== null) this.#commitDue.within(this.#delayMs);
  }

  /**
   * For a tap: commits all changes of `work` before it returns, or none. If the disk refuses or `work` throws, memory is restored. Within
   * another transaction it becomes a part of that one. `work` must be synchronous.
   */
  transact<Value>(work: () => Value): Result<Value, PeerError> {
    return this.#transact(work, []);
  }

  /** Like {@link transact}, and waits for a browser's late write. An intent must last before any of its effects leaves the device. */
  async transactDurably<Value>(work: () => Value): Promise<Result<Value, PeerError>> {
    const undo: (() => void)[] = [];
    const result = this.#transact(work, undo);
    if (!result.ok || (await rows.whenDurable())) return result;
    this.#rollBack(undo);
    return refusal('full');
  }

  /** For background changes: commits those of `work` together. If the disk refuses, they stay in memory, and the writer retries. */
  batch<Value>(work: () => Value): Value {
    return this.later(0, work);
  }

  /** Like {@link batch}, but the changes wait up to `delayMs` for the next commit. A crash may lose them. */
  later<Value>(delayMs: number, work: () => Value): Value {
    const outer = this.#delayMs;
    this.#delayMs = delayMs;
    try {
      return work();
    } finally {
      this.#delayMs = outer;
      if (outer === null) this.#onScopesEnded();
    }
  }

  /** Runs `step` if the open transaction is rolled back. For state in memory that mirrors rows. */
  onRollback(step: () => void): void {
    this.#undo?.push(step);
  }

  /** Runs `step` once, when the outermost scope has ended and its commit has been tried. */
  afterwards(step: () => void): void {
    if (this.#delayMs === null) step();
    else this.#afterwards.add(step);
  }

  /** Commits what has changed; within a scope, at its end. False if that has failed: the writer then reports it, and retries. */
  flush(): boolean {
    const { root, writer } = this.#deps;
    this.#isFlushDue = this.#delayMs !== null;
    if (this.#isFlushDue || writer === null) return true;
    this.#commitDue.clear();
    return writer.write(root, () => this.#commit()).ok;
  }

  /** Commits what has changed, and resolves with whether it lasts. */
  async whenDurable(): Promise<boolean> {
    return this.flush() && rows.whenDurable();
  }

  #transact<Value>(work: () => Value, undo: (() => void)[]): Result<Value, PeerError> {
    const [outer, outerDelayMs] = [this.#undo, this.#delayMs];
    let result: Result<Value, PeerError> | null = null;
    [this.#undo, this.#delayMs] = [undo, 0];
    try {
      const value = work();
      const cause = outer === null ? this.#tryCommit() : null;
      result = cause === null ? ok(value) : refusal(cause);
      return result;
    } finally {
      if (result?.ok === true) outer?.push(...undo);
      else this.#rollBack(undo);
      [this.#undo, this.#delayMs] = [outer, outerDelayMs];
      if (outerDelayMs === null) this.#onScopesEnded();
    }
  }

  #rollBack(undo: readonly (() => void)[]): void {
    this.#undo = null;
    this.batch(() => undo.toReversed().forEach((step) => step()));
  }

  #onScopesEnded(): void {
    if (this.#isFlushDue) this.flush();
    for (const step of this.#afterwards) {
      this.#afterwards.delete(step);
      step();
    }
  }

  /** Null if it has succeeded. */
  #tryCommit(): UnsavedCause | null {
    try {
      if (this.#deps.writer !== null) this.#commit();
      return null;
    } catch (error) {
      this.logger.warn('transaction-refused', { why: (error as Error).message });
      return causeOf(error);
    }
  }

  #commit(): void {
    const { root } = this.#deps;
    const changes = [...this.#dirty.keys()].flatMap((table) => this.#changesOf(table));
    if (changes.length > 0 || this.#isDamaged) {
      this.#isStored &&= rows.commit(root, changes);
      if (!this.#isStored) rows.rewrite(root, this.#allRows());
      [this.#isStored, this.#isDamaged] = [true, false];
    }
    this.#dirty.clear();
  }

  #changesOf(table: string): readonly RowChange[] {
    return [...(this.#dirty.get(table) ?? [])].flatMap(([key, stored]): RowChange[] => {
      const cell = this.cells(table).get(key);
      const text = cell === undefined ? null : textOf(cell);
      return text === (stored === undefined ? null : textOf(stored)) ? [] : [[table, key, text]];
    });
  }

  #allRows(): readonly Row[] {
    return [...this.#tables].flatMap(([table, cells]) =>
      [...cells].map(([key, cell]): Row => [table, key, textOf(cell)]),
    );
  }
}

function mapIn<Value>(maps: Map<string, Map<string, Value>>, name: string): Map<string, Value> {
  const map = maps.get(name) ?? new Map<string, Value>();
  maps.set(name, map);
  return map;
}

function refusal(cause: UnsavedCause): Result<never, PeerError> {
  const message = `${t.unsaved.refused} ${t.unsaved.remedies[cause]}`;
  return err({ code: 'NOT_READY', message, fatal: false });
}
