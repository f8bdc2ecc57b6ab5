/** The difference between two dictionaries, as in a flat JSON Merge Patch (RFC 7396). Spreading one patch over another merges them. */

type Dictionary<Value> = Readonly<Record<string, Value>>;

/** The new and changed values; null for a key that is gone. */
export type Patch<Value> = Dictionary<Value | null>;

/** Undefined if nothing differs. */
export function patchBetween<Value>(
  before: Dictionary<Value>,
  now: Dictionary<Value>,
  isEqual: (a: unknown, b: unknown) => boolean = Object.is,
): Patch<Value> | undefined {
  const changes = [
    ...Object.entries(now).filter(([key, value]) => !isEqual(before[key], value)),
    ...Object.keys(before).flatMap((key) => (key in now ? [] : [[key, null] as const])),
  ];
  return changes.length === 0 ? undefined : Object.fromEntries(changes);
}

/** The other values keep their identity. */
export function patched<Value>(before: Dictionary<Value>, patch?: Patch<Value>): Dictionary<Value> {
  if (patch === undefined) return before;
  const now = { ...before };
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete now[key];
    else now[key] = value;
  }
  return now;
}

/** A list as a dictionary. `Object.values` is the inverse, since integer keys are kept in order. */
export function byIndex<Value>(list: readonly Value[] = []): Dictionary<Value> {
  return Object.fromEntries(list.entries());
}
