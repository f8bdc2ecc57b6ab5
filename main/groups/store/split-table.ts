/**
 * A table that holds one service's state, which a backup carries as one JSON document. The row {@link HEAD} has that document, except for the
 * fields that are split off into rows of their own: `FIELD`, or `FIELD/KEY` for each item of a record or a list. All values are immutable.
 */
import { parseJson } from '../../../shared/util/parse-json.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { clearLoss, hasLostRows, markLost, setAside, warnOfDamage } from './losses.ts';
import { Rows } from './table.ts';
import { textOf, type UserStore } from './user-store.ts';
import * as v from 'valibot';

export const HEAD = '';

type Fields = Record<string, unknown>;
type ItemOf<Field> = Field extends readonly (infer Item)[]
  ? Item
  : Field extends Readonly<Record<string, infer Item>>
    ? Item
    : NonNullable<Field>;

/** `whole`: one row, with the empty key. `entries`: a row for each entry of a record. A function: a row for each item of a list, under this key. */
type Split<Field> = 'entries' | 'whole' | ((item: ItemOf<Field>) => string);

export interface SplitTableSpec<Data, Part extends keyof Data> {
  readonly name: string;
  readonly schema: v.GenericSchema<unknown, Data> & { readonly entries: v.ObjectEntries };
  readonly split: { readonly [Field in Part]: Split<Data[Field]> };
  /** Used while the table has no rows. */
  readonly empty: Data;
  /** Makes what is left after a loss permit nothing that the lost rows may have forbidden. `empty` stands in for a lost head. */
  readonly failSafe: (left: Data, isHeadLost: boolean) => Data;
}

export class SplitTable<Data extends object, Part extends keyof Data & string = never> {
  protected readonly store: UserStore;
  readonly #spec: SplitTableSpec<Data, Part>;
  readonly #all: Rows<unknown>;

  /** Validates the rows, and writes those anew that have an earlier version's fields. An old file or a backup enters whole, as the head. */
  constructor(store: UserStore, spec: SplitTableSpec<Data, Part>) {
    const { empty, failSafe, name, schema } = spec;
    this.store = store;
    this.#spec = spec;
    this.#all = new Rows(store, name);
    store.batch(() => {
      const cells = store.cells(name);
      const stored = cells.get(HEAD);
      const head = v.safeParse(schema, stored && parseJson(textOf(stored)));
      if (!head.success && stored !== undefined) setAside(store, name, HEAD);
      else if (!head.success && cells.size > 0) markLost(store, name);
      const data = head.success ? head.output : structuredClone(empty);
      for (const [key, cell] of cells) {
        if (key === HEAD) continue;
        const [field, part] = partOf(data as Fields, key, parseJson(textOf(cell)));
        const parsed = v.safeParse(schema.entries[field] ?? v.never(), part);
        if (parsed.success) addPart(data as Fields, key, parsed.output);
        else setAside(store, name, key);
      }
      if (hasLostRows(store, name)) {
        this.replace(failSafe(data, !head.success));
        clearLoss(store, name);
        warnOfDamage(store, name);
      } else if (head.success) this.replace(data);
    });
  }

  get head(): Omit<Data, Part> {
    return (this.#all.get(HEAD) ?? this.#spec.empty) as Data;
  }

  /** Sets these fields of the head. */
  change(fields: Partial<Omit<Data, Part>>): void {
    const head = this.head as Fields;
    if (Object.entries(fields).some(([field, value]) => !isDeepEqual(head[field], value)))
      this.#all.set(HEAD, { ...head, ...fields });
  }

  /** Makes the table hold exactly this document. */
  replace(data: Data): void {
    const head = { ...data } as Fields;
    const rows: [key: string, value: unknown][] = [[HEAD, head]];
    for (const [field, split] of Object.entries<unknown>(this.#spec.split)) {
      const value = head[field];
      head[field] = split === 'whole' ? undefined : split === 'entries' ? {} : [];
      if (split === 'whole') rows.push([field, value]);
      else
        for (const [key, item] of Object.entries(value as Fields))
          rows.push([`${field}/${typeof split === 'function' ? split(item) : key}`, item]);
    }
    this.#all.replace(rows);
  }

  /** The rows of a field that is split off. */
  rowsOf<Field extends Part>(field: Field): Rows<ItemOf<Data[Field]>> {
    const { name, split } = this.#spec;
    const prefix = split[field] === 'whole' ? field : `${field}/`;
    return new Rows(this.store, name, prefix, () => this.storeHead());
  }

  /** A table that has rows but no head counts as damaged. */
  protected storeHead(): void {
    this.#all.set(HEAD, this.head);
  }
}

/** A split table's document, unvalidated and without the code of its service. After a loss it has the rows that are left. Null if it has no head. */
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
