/** Keeps the table equal to those values that the app holds elsewhere, as in its settings. */
import { isDeepEqual } from '../../util/deep-equal.ts';
import { type App, type AppInGroup, type Kind, type KindName, kindNamed, KINDS } from './kinds.ts';
import { PERSON, placeOf, type Row, rowOf, type SyncedValues } from './synced-values.ts';

export type Context = (App | AppInGroup) & { readonly synced: SyncedValues };

const ENTRIES = Object.entries(KINDS) as [KindName, Kind<unknown, Context>][];

function scopeOf(context: Context): string {
  return 'origin' in context ? context.origin : PERSON;
}

export function isMirrored([key]: Row): boolean {
  return kindNamed(placeOf(key).kind)?.apply !== undefined;
}

/** Stores the changes that the user has made in the app: those about the context's group, or without one those about the person. */
export function readFromApp(context: Context): void {
  const synced: SyncedValues = context.synced;
  const scope = scopeOf(context);
  for (const [name, kind] of ENTRIES) {
    if ((kind.about === 'person') !== (scope === PERSON)) continue;
    for (const [id, stamped] of Object.entries(kind.readStamped?.(context) ?? {}))
      synced.merge([rowOf(scope, name, id, stamped)]);
    if (kind.read === undefined) continue;
    const unread = synced.all(name, scope).map(({ id }) => [id, kind.initial] as const);
    for (const [id, value] of new Map([...unread, ...Object.entries(kind.read(context))])) {
      const known = synced.get(scope, name, id) ?? { value: kind.initial };
      if (!isDeepEqual(value, known.value)) synced.set(scope, name, id, value);
    }
  }
}

/** Applies those of the rows that are in the context's scope. */
export function applyToApp(context: Context, rows: readonly Row[]): void {
  for (const [name, kind] of ENTRIES) {
    for (const [key, stamped] of kind.apply === undefined ? [] : rows) {
      const place = placeOf(key);
      if (place.kind === name && place.scope === scopeOf(context))
        kind.apply?.(context, stamped, place.id);
    }
  }
}
