/** What the declaration of a record type consists of. record-types.ts has the declarations. */
import { assert } from '../util/assert.ts';
import type { Layout } from './layouts/combinators.ts';

/** Whose records of a type have an effect. */
export type Permission =
  | 'member'
  | 'admin'
  /** An admin's, or either person's in a direct chat, which has no admin. */
  | 'admin-or-direct'
  /** It depends on the content, and is decided where the record is applied, as in roster.ts. */
  | 'custom';

export type Trait =
  /** It is a message with a file, or with a list. */
  | 'file'
  | 'list'
  /** It is a message that can name its topic, its thread and a program. */
  | 'placed'
  /** It stands in its thread alone. The type says so, because a tombstone keeps its type and loses its content. */
  | 'thread-only'
  /** It is deleted together with the message that it amends. */
  | 'deleted-with-message'
  /** An admin can delete it by itself, although it is an amendment. */
  | 'deleted-by-admins'
  /** The roster applies it (roster/roster-state.ts). */
  | 'membership'
  /** The app writes it automatically, so quitting before it is posted to the mailbox shows no warning. */
  | 'bookkeeping'
  /** Timestamped with the wall clock, because the time is compared with invite expiries and any member can advance the hybrid clock. */
  | 'wall-time'
  /** A peer without the history needs the record: `catch-up` while it catches up, `welcome` after it has joined by mail (context.ts). */
  | 'catch-up'
  | 'welcome';

interface Terms<Value, Kind, Fields> {
  readonly traits?: readonly Trait[];
  readonly layout: Layout<Value>;
  /** The `kind` of its payload (payload.ts). Without one, the payload is `opaque`, only the type's own feature reads it, with `valueIn`, and the record is housekeeping (housekeeping.ts). */
  readonly kind?: Kind;
  /** The other fields of its payload, if they are not just the value. */
  fields?(value: Value): Fields;
}

export type Declaration = Terms<unknown, string, unknown> & { readonly permission: Permission };

/** These properties exist only for the compiler. */
export interface Declared<Value, Payload> {
  readonly '~layout': Layout<Value>;
  readonly '~payload': Payload;
}

/** A declared record type. At run time it is the type's number, so it can be compared with a record's first byte. */
export type RecordType<Value> = number & Declared<Value, unknown>;

/** What a record of this type holds. */
export type ValueOf<Type> = Type extends Declared<infer Value, unknown> ? Value : never;

/** The payloads of these record types. */
export type PayloadOf<Type> = Type extends Declared<unknown, infer Payload> ? Payload : never;

const declarations = new Map<number | undefined, Declaration>();

export function define<Value, Kind extends string = never, Fields = Value>(
  type: number,
  permission: Permission,
  terms: Terms<Value, Kind, Fields>,
): number & Declared<Value, [Kind] extends [never] ? never : { readonly kind: Kind } & Fields> {
  assert(!declarations.has(type), 'each record type has its own number');
  declarations.set(type, { permission, ...terms });
  return type as never;
}

/** Undefined for an unknown or erased type. */
export function declarationOf(type: number | undefined): Declaration | undefined {
  return declarations.get(type);
}
