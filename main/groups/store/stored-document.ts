/**
 * The state of a service that changes it in place, as one table of the user's store. The row {@link HEAD} has the document, except for the
 * parts that have rows of their own: `FIELD`, or `FIELD/KEY` for each item of a record or a list.
 */
import type { PeerError } from '../../../shared/model.ts';
import { parseJson } from '../../../shared/util/parse-json.ts';
import type { Result } from '../../../shared/util/result.ts';
import { clearLoss, hasLostRows, markLost, setAside, warnOfDamage } from './losses.ts';
import { textOf, type UserStore } from './user-store.ts';
import * as v from 'valibot';

export const HEAD = '';

type Fields = Record<string, unknown>;

/** `whole`: one row. `entries`: a row for each entry of a record. A function: a row for each item of a list, under this key, in no order. */
type Split<Field> =
  | 'entries'
  | 'whole'
  | (Field extends (infer Item)[] ? (item: Item) => string : never);

export interface DocumentSpec<Data> {
  readonly name: string;
  readonly schema: v.GenericSchema<unknown, Data> & { readonly entries: v.ObjectEntries };
  /** The fields that have rows of their own. */
  readonly split?: { readonly [Field in keyof Data]?: Split<Data[Field]> };
  /** Used while the table has no rows. */
  readonly empty: Data;
  /** Makes what is left after a loss permit nothing that the lost rows may have forbidden. `empty` stands in for a lost head. */
  readonly failSafe: (left: Data, isHeadLost: boolean) => Data;
  /** Stores even an unchanged `empty`, for a document whose mere existence carries information. */
  readonly savesEmpty?: boolean;
}

export class StoredDocument<Data extends object> {
  readonly data: Data;
  readonly #store: UserStore;
  readonly #spec: DocumentSpec<Data>;
  readonly #emptyText: string;

  constructor(store: UserStore, spec: DocumentSpec<Data>) {
    this.#store = store;
    this.#spec = spec;
    this.#emptyText = JSON.stringify(spec.empty);
    this.data = { ...spec.empty };
    store.batch(() => this.#load());
  }

  /** Stores the rows that differ, as a background change. False if the disk has refused: the writer then reports it, and retries. */
  save(): boolean {
    const [store, { name, savesEmpty = false }] = [this.#store, this.#spec];
    const cells = store.cells(name);
    if (cells.size === 0 && !savesEmpty && JSON.stringify(this.data) === this.#emptyText)
      return true;
    const wasDirty = store.isDirty(name);
    const texts = this.#texts();
    store.batch(() => {
      for (const key of cells.keys()) if (!texts.has(key)) store.put(name, key, undefined);
      for (const [key, text] of texts)
        if (cells.get(key)?.text !== text) store.put(name, key, { text });
      if (wasDirty) store.flush();
    });
    return !store.isDirty(name);
  }

  /** Like {@link save}, and waits for a browser's late write. */
  whenDurable(): Promise<boolean> {
    return this.save() ? this.#store.whenDurable() : Promise.resolve(false);
  }

  /** A batch of the store in which `work` may also change {@link data}. */
  batch<Value>(work: () => Value): Value {
    return this.#store.batch(() => {
      const value = work();
      this.save();
      return value;
    });
  }

  /** A transaction of the store in which `work` may also change {@link data}. */
  transact<Value>(work: () => Value): Result<Value, PeerError> {
    return this.#store.transact(() => this.#change(work));
  }

  /** See `UserStore.transactDurably`. */
  transactDurably<Value>(work: () => Value): Promise<Result<Value, PeerError>> {
    return this.#store.transactDurably(() => this.#change(work));
  }

  /** A rollback restores the objects in place, because the service holds some of them across its waits. */
  #change<Value>(work: () => Value): Value {
    const before = shallowCopiesOf(this.data, new Map());
    let undo: (() => void)[] = [];
    this.#store.onRollback(() => {
      for (const step of undo) step();
      this.save();
    });
    try {
      const value = work();
      this.save();
      return value;
    } finally {
      undo = [...before].flatMap(([object, copy]) => stepsBackTo(copy, object));
    }
  }

  #load(): void {
    const [store, { failSafe, name, schema }] = [this.#store, this.#spec];
    const cells = store.cells(name);
    const stored = cells.get(HEAD);
    const head = v.safeParse(schema, stored && parseJson(textOf(stored)));
    if (head.success) this.#replace(head.output);
    else if (stored !== undefined) setAside(store, name, HEAD);
    else if (cells.size > 0) markLost(store, name);
    for (const [key, cell] of cells) {
      if (key === HEAD) continue;
      const [field, part] = partOf(this.data as Fields, key, parseJson(textOf(cell)));
      const parsed = v.safeParse(schema.entries[field] ?? v.never(), part);
      if (parsed.success) addPart(this.data as Fields, key, parsed.output);
      else setAside(store, name, key);
    }
    if (!hasLostRows(store, name)) return;
    this.#replace(failSafe({ ...this.data }, !head.success));
    this.save();
    clearLoss(store, name);
    warnOfDamage(store, name);
  }

  #replace(data: Data): void {
    for (const field of Object.keys(this.data)) delete (this.data as Fields)[field];
    Object.assign(this.data, data);
  }

  #texts(): ReadonlyMap<string, string> {
    const head = { ...this.data } as Fields;
    const parts: [key: string, value: unknown][] = [[HEAD, head]];
    for (const [field, split] of Object.entries<unknown>(this.#spec.split ?? {})) {
      const value = head[field];
      if (value === undefined) continue;
      head[field] = split === 'whole' ? undefined : split === 'entries' ? {} : [];
      if (split === 'whole') parts.push([field, value]);
      else
        for (const [key, item] of Object.entries(value as Fields))
          parts.push([`${field}/${typeof split === 'function' ? split(item) : key}`, item]);
    }
    return new Map(parts.map(([key, value]) => [key, JSON.stringify(value)]));
  }
}

/** A document's JSON, unvalidated and without the code of its service. After a loss it has the rows that are left. Null if it has no head. */
export function peekDocument(store: UserStore, name: string): unknown {
  const values = new Map(
    [...store.cells(name)].map(([key, cell]) => [key, parseJson(textOf(cell))]),
  );
  const head = values.get(HEAD);
  if (!isObject(head)) return null;
  for (const [key, value] of values)
    if (key !== HEAD) addPart(head, key, partOf(head, key, value)[1]);
  return head;
}

/** The field that a row belongs to, and the value that the field would have with this row alone. */
function partOf(data: Fields, key: string, value: unknown): [field: string, part: unknown] {
  const [field = '', ...rest] = key.split('/');
  if (rest.length === 0) return [field, value];
  return [field, Array.isArray(data[field]) ? [value] : { [rest.join('/')]: value }];
}

function addPart(data: Fields, key: string, part: unknown): void {
  const [field = ''] = key.split('/');
  const known = data[field];
  if (field === key || !isObject(known)) data[field] = part;
  else if (Array.isArray(known)) known.push(...(part as unknown[]));
  else Object.assign(known, part);
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null;
}

/** Adds a copy of each object and array in `value` to `copies`. */
function shallowCopiesOf(value: unknown, copies: Map<Fields, Fields>): Map<Fields, Fields> {
  if (!isObject(value) || copies.has(value)) return copies;
  copies.set(value, { ...value, ...(Array.isArray(value) && { length: value.length }) });
  for (const item of Object.values(value)) shallowCopiesOf(item, copies);
  return copies;
}

/** One step for each property in which `object` differs from its earlier copy. */
function stepsBackTo(copy: Fields, object: Fields): (() => void)[] {
  return Object.keys({ ...object, ...copy })
    .filter((key) => copy[key] !== object[key])
    .map((key) => () => (key in copy ? (object[key] = copy[key]) : delete object[key]));
}
