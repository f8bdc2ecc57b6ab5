/** A typed table of the user's store. Its values are immutable. */
import { parseJson } from '../../../shared/util/parse-json.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { clearLoss, dropRemains, hasLostRows, setAside, warnOfDamage } from './losses.ts';
import { TEXT_TABLES } from './text-tables.ts';
import type { UserStore } from './user-store.ts';
import * as v from 'valibot';

export interface TableSpec<Value> {
  readonly name: string;
  readonly schema: v.GenericSchema<unknown, Value>;
  /** Selects the warning about a loss: see `AFTER_DAMAGE` in shared/i18n/. */
  readonly about: string;
  /** After a loss, those of these rows that are missing are added. They must grant nothing that a lost row may have denied. */
  readonly failSafe: () => Iterable<readonly [key: string, value: Value]>;
}

/** The rows of a table whose keys begin with `prefix`, by the rest of the key. Their table has validated them. */
export class Rows<Value> {
  readonly name: string;
  readonly #store: UserStore;
  readonly #prefix: string;
  readonly #beforeChange: (() => void) | undefined;

  constructor(store: UserStore, name: string, prefix = '', beforeChange?: () => void) {
    this.name = name;
    this.#store = store;
    this.#prefix = prefix;
    this.#beforeChange = beforeChange;
  }

  has(key: string): boolean {
    return this.#store.cells(this.name).has(this.#prefix + key);
  }

  get(key: string): Value | undefined {
    return this.#store.cells(this.name).get(this.#prefix + key)?.value as Value | undefined;
  }

  /** In no particular order, like {@link entries}. */
  keys(): string[] {
    const keys = [...this.#store.cells(this.name).keys()];
    return keys
      .filter((key) => key.startsWith(this.#prefix))
      .map((key) => key.slice(this.#prefix.length));
  }

  values(): Value[] {
    return this.keys().map((key) => this.get(key) as Value);
  }

  entries(): [key: string, value: Value][] {
    return this.keys().map((key) => [key, this.get(key) as Value]);
  }

  /** Undefined deletes the row. Returns whether the row has changed. */
  set(key: string, value: Value | undefined): boolean {
    if (value === undefined ? !this.has(key) : isDeepEqual(this.get(key), value)) return false;
    this.#beforeChange?.();
    this.#store.put(this.name, this.#prefix + key, value === undefined ? undefined : { value });
    return true;
  }

  delete(key: string): boolean {
    return this.set(key, undefined);
  }

  /** Makes these the only rows, and writes those that differ. */
  replace(entries: Iterable<readonly [key: string, value: Value]>): void {
    const wanted = new Map(entries);
    this.#store.batch(() => {
      for (const key of this.keys()) if (!wanted.has(key)) this.delete(key);
      for (const [key, value] of wanted) this.set(key, value);
    });
  }
}

export class Table<Value> extends Rows<Value> {
  /** Validates the table's rows. An invalid one is set aside, and costs no other. */
  constructor(store: UserStore, spec: TableSpec<Value>) {
    const { about, failSafe, name, schema } = spec;
    super(store, name);
    store.batch(() => {
      for (const [key, cell] of store.cells(name)) {
        const parsed = v.safeParse(
          schema,
          'value' in cell ? cell.value : parseJson(cell.text ?? ''),
        );
        if (parsed.success) cell.value = parsed.output;
        else setAside(store, name, key);
      }
      if (!hasLostRows(store, name)) return;
      for (const [key, value] of failSafe()) if (!this.has(key)) this.set(key, value);
      if (TEXT_TABLES.has(name)) dropRemains(store, name);
      clearLoss(store, name);
      warnOfDamage(store, about);
    });
  }
}
