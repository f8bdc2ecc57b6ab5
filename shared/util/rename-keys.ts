/** Translates between the code's field names and those that a released format has fixed. */

/** For each field that differs: its name in the code, and its name in the format. */
export type FormatNames = Readonly<Record<string, string>>;

/** `Value` with its fields named as in the format. */
export type InFormat<Value, Names extends FormatNames> = {
  [Key in keyof Value as Key extends keyof Names ? Names[Key] : Key]: Value[Key];
};

/** `Value` with its fields named as in the code. */
export type InCode<Value, Names extends FormatNames> = InFormat<
  Value,
  { [Key in keyof Names & string as Names[Key]]: Key }
>;

/** {@link toFormat} or {@link fromFormat}, for a translation that is the same in both directions. */
export type RenameKeys = (value: object, names: FormatNames) => object;

/** Renames the top-level fields, and keeps their order. */
export function toFormat<Value extends object, Names extends FormatNames>(
  value: Value,
  names: Names,
): InFormat<Value, Names> {
  return renameKeys(value, Object.entries(names)) as InFormat<Value, Names>;
}

/** The inverse of {@link toFormat}. */
export function fromFormat<Value extends object, Names extends FormatNames>(
  value: Value,
  names: Names,
): InCode<Value, Names> {
  const pairs = Object.entries(names).map(([inCode, inFormat]) => [inFormat, inCode] as const);
  return renameKeys(value, pairs) as InCode<Value, Names>;
}

function renameKeys(value: object, pairs: Iterable<readonly [from: string, to: string]>): object {
  const names = new Map(pairs);
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [names.get(key) ?? key, item]),
  );
}

/** Translates each value of a record whose keys are data. */
export function mapValues<From, To>(
  record: Readonly<Record<string, From>>,
  map: (value: From) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]));
}
