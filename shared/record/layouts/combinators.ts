/**
 * Combinators for binary layouts. A layout gives a value's type, its encoder, its strict decoder, and a description from which
 * e2e/fuzz draws values. Integers are big-endian. Only the decoder checks a `where`.
 *
 * Each value has exactly one encoding. CBOR and Protocol Buffers have several for most values, and strict decoding would have to forbid all but one.
 */
import type { ByteReader } from '../../protocol/wire/byte-reader.ts';
import type { ByteWriter } from '../../protocol/wire/byte-writer.ts';
import { readText } from '../../protocol/wire/entry-codec.ts';
import { encodeUtf8 } from '../../protocol/wire/utf8.ts';

export interface Layout<Value> {
  readonly shape: Shape;
  /** Fails the reader on malformed bytes, and then returns an arbitrary value. */
  read(r: ByteReader): Value;
  write(w: ByteWriter, value: Value): void;
}

type AnyLayout = Layout<unknown>;
type Fields = Readonly<Record<string, AnyLayout>>;

/** The leaves that ByteReader and ByteWriter have a method for. */
type Scalar = 'u8' | 'u16' | 'u32' | 'u53' | 'uuid' | 'key';

/** The name of the combinator that has made a layout, and its arguments. */
export type Shape =
  | readonly [Scalar | 'text']
  | readonly ['bytes', length: Length]
  | readonly ['oneOf', values: readonly unknown[]]
  | readonly ['optional' | 'list', inner: AnyLayout]
  | readonly ['where', inner: AnyLayout, isValid: (value: never) => boolean]
  | readonly ['map', inner: AnyLayout, decode: (value: never) => unknown]
  | readonly ['struct', fields: Fields]
  | readonly ['variants', tag: string, cases: Fields]
  | readonly ['merge', head: AnyLayout, tail: AnyLayout, hasTail: (head: never) => boolean]
  | readonly ['external', name: string];

export type LayoutValue<L> = L extends Layout<infer Value> ? Value : never;

/** A fixed number, the layout of a prefix that holds the number, or all that is left of the content. */
type Length = number | Layout<number> | 'rest';

function scalar<Value>(name: Scalar): Layout<Value> {
  return {
    shape: [name],
    read: (r) => r[name]() as Value,
    write: (w, value) => w[name](value as never),
  };
}

export const u8 = scalar<number>('u8');
export const u16 = scalar<number>('u16');
export const u32 = scalar<number>('u32');
/** 8 bytes. */
export const u53 = scalar<number>('u53');
/** 16 bytes, a UUID of version 7. */
export const uuid = scalar<string>('uuid');
/** 32 bytes, as hex. */
export const key = scalar<string>('key');

function readLength(r: ByteReader, length: Length): number {
  if (length === 'rest') return r.remaining;
  return typeof length === 'number' ? length : length.read(r);
}

function writeBytes(w: ByteWriter, length: Length, value: Uint8Array): void {
  if (typeof length === 'object') length.write(w, value.length);
  w.bytes(value);
}

export function bytes(length: Length): Layout<Uint8Array> {
  return {
    shape: ['bytes', length],
    // The copy keeps a short field from retaining the reader's block.
    read: (r) => r.bytes(readLength(r, length)).slice(),
    write: (w, value) => writeBytes(w, length, value),
  };
}

/** UTF-8. `length` counts bytes. */
export function text(length: Exclude<Length, number>, bytesMax = Infinity): Layout<string> {
  return {
    shape: ['text'],
    read: (r) => readText(r, readLength(r, length), bytesMax),
    write: (w, value) => writeBytes(w, length, encodeUtf8(value)),
  };
}

/** One byte, the index of the value. */
export function oneOf<const Value>(values: readonly Value[]): Layout<Value> {
  return {
    shape: ['oneOf', values],
    read(r) {
      const index = r.u8();
      if (index >= values.length) r.fail('unknown value');
      return (values[index] ?? values[0]) as Value;
    },
    write: (w, value) => w.u8(values.indexOf(value)),
  };
}

export const flag: Layout<boolean> = oneOf([false, true]);

/** Decoding rejects a value that is not valid. */
export function where<Value>(
  inner: Layout<Value>,
  isValid: (value: Value) => boolean,
): Layout<Value> {
  return {
    shape: ['where', inner, isValid],
    read(r) {
      const value = inner.read(r);
      if (r.error === null && !isValid(value)) r.fail('invalid value');
      return value;
    },
    write: (w, value) => inner.write(w, value),
  };
}

/** A number from `min` to `max`, inclusive. */
export function range(inner: Layout<number>, min: number, max: number): Layout<number> {
  return where(inner, (value) => value >= min && value <= max);
}

/** The same bytes as another value. */
export function map<Inner, Value>(
  inner: Layout<Inner>,
  decode: (inner: Inner) => Value,
  encode: (value: Value) => NoInfer<Inner>,
): Layout<Value> {
  return {
    shape: ['map', inner, decode],
    read: (r) => decode(inner.read(r)),
    write: (w, value) => inner.write(w, encode(value)),
  };
}

/** A flag, and the value if the flag is set. */
export function optional<Value>(inner: Layout<Value>): Layout<Value | undefined> {
  return {
    shape: ['optional', inner],
    read: (r) => (r.flag() ? inner.read(r) : undefined),
    write(w, value) {
      flag.write(w, value !== undefined);
      if (value !== undefined) inner.write(w, value);
    },
  };
}

/** An optional value without a flag: it is missing if the content ends before it. */
export function last<Value>(inner: Layout<Value>): Layout<Value | undefined> {
  return {
    shape: ['optional', inner],
    read: (r) => (r.remaining > 0 ? inner.read(r) : undefined),
    write(w, value) {
      if (value !== undefined) inner.write(w, value);
    },
  };
}

/** A missing value is null. */
export function orNull<Value>(inner: Layout<Value | undefined>): Layout<Value | null> {
  return map(
    inner,
    (value): Value | null => value ?? null,
    (value) => value ?? undefined,
  );
}

/** From `min` to `max` items, after their number or up to the end of the content. */
export function list<Item>(
  count: Exclude<Length, number>,
  item: Layout<Item>,
  { min = 0, max = Infinity } = {},
): Layout<readonly Item[]> {
  const items: Layout<readonly Item[]> = {
    shape: ['list', item],
    read(r) {
      const length = count === 'rest' ? null : count.read(r);
      const read: Item[] = [];
      while (length === null ? r.remaining > 0 : read.length < length && r.error === null)
        read.push(item.read(r));
      return read;
    },
    write(w, values) {
      if (count !== 'rest') count.write(w, values.length);
      for (const value of values) item.write(w, value);
    },
  };
  return where(items, ({ length }) => length >= min && length <= max);
}

type Flat<T> = { [Name in keyof T]: T[Name] };

type StructValue<F extends Fields> = Flat<
  {
    readonly [
      Name in keyof F as undefined extends LayoutValue<F[Name]> ? never : Name
    ]: LayoutValue<F[Name]>;
  } & {
    readonly [
      Name in keyof F as undefined extends LayoutValue<F[Name]> ? Name : never
    ]?: LayoutValue<F[Name]>;
  }
>;

/** The fields in the order in which they are written here. A decoded value has no property for a missing field. */
export function struct<F extends Fields>(fields: F): Layout<StructValue<F>> {
  const entries = Object.entries(fields);
  return {
    shape: ['struct', fields],
    read(r) {
      const value: Record<string, unknown> = {};
      for (const [name, field] of entries) {
        const read = field.read(r);
        if (read !== undefined) value[name] = read;
      }
      return value as StructValue<F>;
    },
    write(w, value) {
      for (const [name, field] of entries) field.write(w, (value as Record<string, unknown>)[name]);
    },
  };
}

/** The fields of `head`, and then, if `hasTail` says so, those of `tail`. */
export function mergeIf<Head extends object, Tail extends object>(
  head: Layout<Head>,
  hasTail: (head: Head) => boolean,
  tail: Layout<Tail>,
): Layout<Head & Partial<Tail>> {
  return {
    shape: ['merge', head, tail, hasTail],
    read(r) {
      const value = head.read(r);
      return Object.assign(value, hasTail(value) ? tail.read(r) : {});
    },
    write(w, value) {
      head.write(w, value);
      if (hasTail(value)) tail.write(w, value as Head & Tail);
    },
  };
}

/** The fields of `head`, and then those of `tail`. */
export function merge<Head extends object, Tail extends object>(
  head: Layout<Head>,
  tail: Layout<Tail>,
): Layout<Head & Tail> {
  return mergeIf(head, () => true, tail) as Layout<Head & Tail>;
}

type VariantValue<Tag extends string, Cases extends Fields> = {
  [Name in keyof Cases]: Flat<Readonly<Record<Tag, Name>> & LayoutValue<Cases[Name]>>;
}[keyof Cases];

/** A tagged union: one byte with the index of the case, and its fields. The value has the case's name under `tag`. */
export function variants<
  Tag extends string,
  Cases extends Readonly<Record<string, Layout<object>>>,
>(tag: Tag, cases: Cases): Layout<VariantValue<Tag, Cases>> {
  const names = oneOf(Object.keys(cases));
  return {
    shape: ['variants', tag, cases],
    read(r) {
      const name = names.read(r);
      return { [tag]: name, ...cases[name]?.read(r) } as VariantValue<Tag, Cases>;
    },
    write(w, value) {
      const name = (value as Record<Tag, string>)[tag];
      names.write(w, name);
      cases[name]?.write(w, value as object);
    },
  };
}

/** A codec that frames or links have too. The fuzzer needs a generator of this name. */
export function external<Value>(
  name: string,
  read: (r: ByteReader) => Value,
  write: (w: ByteWriter, value: Value) => void,
): Layout<Value> {
  return { shape: ['external', name], read, write };
}
