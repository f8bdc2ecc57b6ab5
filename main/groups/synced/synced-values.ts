/**
 * The table of the values that the user's devices and recovery files share. A row's key is `SCOPE/KIND/ID`, where the scope is a group's
 * origin or {@link PERSON}. So a version that doesn't know a kind still knows where its values may travel.
 */
import * as v from 'valibot';
import { integer } from '../../../shared/ipc/schemas.ts';
import { TIME_MAX } from '../../../shared/model.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { Table } from '../store/table.ts';
import type { UserStore } from '../store/user-store.ts';
import { wallNow } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { indexed } from '../../util/indexed.ts';
import { lastWriteOf, type Stamped, timestampAfter } from './last-writer-wins.ts';
import { type KindName, kindNamed, ONLY, type ValueOf } from './kinds.ts';

/** The scope of the values that are about no single group. */
export const PERSON = 'person';

/** As the time for {@link SyncedValues.replace}, it stamps a value 1 ms after the one that it replaces, so that any later choice wins. */
export const JUST_AFTER = 0;

/** A value that is dated further ahead is ignored: a thief could otherwise make one that no later change outdates. */
const AHEAD_MAX_MS = 366 * DAY_MS;
/** Of a row's JSON. Any such row fits into a note. */
const ROW_LENGTH_MAX = 4_096;

/** JSON, or nothing for an optional setting. */
type Plain = boolean | null | number | object | string | undefined;

export type Row = readonly [key: string, stamped: Stamped<Plain>];

export interface Place<Name = string> {
  readonly scope: string;
  readonly kind: Name;
  readonly id: string;
}

const stampedSchema = v.pipe(
  v.object({ value: v.optional(v.unknown()), at: integer(0, TIME_MAX) }),
  v.transform(({ at, value }): Stamped<Plain> => ({ value: value as Plain, at })),
);

/** Rows as they travel. */
export const rowsSchema: v.GenericSchema<unknown, readonly Row[]> = v.array(
  v.tuple([v.string(), stampedSchema]),
);

export function rowOf<Name extends KindName>(
  scope: string,
  kind: Name,
  id: string,
  { at, value }: Stamped<ValueOf<Name>>,
): Row {
  return [keyOf({ scope, kind, id }), { value: value as Plain, at }];
}

function keyOf({ id, kind, scope }: Place): string {
  return `${scope}/${kind}/${id}`;
}

export function placeOf(key: string): Place {
  const [scope = '', kind = '', ...id] = key.split('/');
  return { scope, kind, id: id.join('/') };
}

/** A row of an unknown kind is valid. */
function isValid(row: Row): boolean {
  const [key, { at, value }] = row;
  const { id, kind: name, scope } = placeOf(key);
  const kind = kindNamed(name);
  if (!v.is(stampedSchema, { at }) || JSON.stringify(row).length > ROW_LENGTH_MAX) return false;
  return (
    kind === undefined ||
    ((kind.about === 'person') === (scope === PERSON) &&
      v.is(kind.ids, id) &&
      v.is(kind.schema, value))
  );
}

const NO_ROWS: readonly Row[] = [];

export class SyncedValues {
  /** Grows with each change. */
  revision = 0;
  readonly #store: UserStore;
  readonly #table: Table<Stamped<Plain>>;
  readonly #listeners: ((changed: readonly Place[]) => void)[] = [];
  readonly #byScope = new Map<string, readonly Row[]>();

  constructor(store: UserStore, failSafe: () => readonly Row[]) {
    this.#store = store;
    const name = 'synced';
    this.#table = new Table(store, { name, schema: stampedSchema, about: name, failSafe });
    const rows = this.#table.entries().sort(byKey);
    for (const [scope, inScope] of indexed(rows, ([key]) => [placeOf(key).scope]))
      this.#byScope.set(scope, inScope);
    // An earlier version has kept the rows of a kind that it did not know, unchecked.
    this.forget((_, row) => !isValid(row));
  }

  get<Name extends KindName>(
    scope: string,
    kind: Name,
    id = ONLY,
  ): Stamped<ValueOf<Name>> | undefined {
    return this.#table.get(keyOf({ scope, kind, id })) as Stamped<ValueOf<Name>> | undefined;
  }

  /** The values of one kind, in one scope or in all. */
  all<Name extends KindName>(kind: Name, scope?: string): (Place & Stamped<ValueOf<Name>>)[] {
    const rows = scope === undefined ? [...this.#byScope.values()].flat() : this.rowsIn(scope);
    return rows.flatMap(([key, stamped]) => {
      const place = placeOf(key);
      return place.kind === kind ? { ...place, ...(stamped as Stamped<ValueOf<Name>>) } : [];
    });
  }

  /** Sorted by key. The array stays the same until one of its rows changes. */
  rowsIn(scope: string): readonly Row[] {
    return this.#byScope.get(scope) ?? NO_ROWS;
  }

  /** Stores a change that the user has made here and now. */
  set<Name extends KindName>(scope: string, kind: Name, id: string, value: ValueOf<Name>): void {
    this.replace(rowOf(scope, kind, id, { value, at: wallNow() }));
  }

  /** Stores the row, stamped later than the value that it replaces. */
  replace([key, { at, value }]: Row): void {
    this.merge([[key, { value, at: timestampAfter(this.#table.get(key), at) }]]);
  }

  /** Keeps the later value of each key, and drops invalid rows. Returns those that have changed the table. */
  merge(rows: readonly Row[]): readonly Row[] {
    return this.#store.batch(() =>
      rows.filter((row) => {
        const [key, { at, value }] = row;
        const known = this.#table.get(key);
        const winner = lastWriteOf(known, { value, at });
        if (isDeepEqual(winner, known) || !isValid(row)) return false;
        this.#put(key, winner);
        return true;
      }),
    );
  }

  /** Like {@link merge}, for another device's rows. The caller has checked that it may write them. */
  receive(rows: readonly Row[]): readonly Row[] {
    const changed = this.merge(rows.filter(([, { at }]) => at <= wallNow() + AHEAD_MAX_MS));
    const places = changed.map(([key]) => placeOf(key));
    if (places.length > 0) for (const listener of this.#listeners) listener(places);
    return changed;
  }

  /** Calls `listener` whenever another device's rows have changed the table, within the store's scope that has changed it. */
  onReceived(listener: (changed: readonly Place[]) => void): void {
    this.#listeners.push(listener);
  }

  /** Removes rows from this device alone. */
  forget(isGone: (place: Place, row: Row) => boolean): void {
    this.#store.batch(() => {
      for (const row of this.#table.entries())
        if (isGone(placeOf(row[0]), row)) this.#put(row[0], undefined);
    });
  }

  #put(key: string, stamped: Stamped<Plain> | undefined): void {
    const { scope } = placeOf(key);
    const index = (): void => {
      const others = this.rowsIn(scope).filter(([other]) => other !== key);
      const stored = this.#table.get(key);
      this.#byScope.set(scope, stored ? [...others, [key, stored] as const].sort(byKey) : others);
      this.revision += 1;
    };
    this.#store.onRollback(index);
    this.#table.set(key, stamped);
    index();
  }
}

function byKey([a]: Row, [b]: Row): number {
  return a < b ? -1 : 1;
}
