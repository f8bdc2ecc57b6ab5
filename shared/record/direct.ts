/**
 * Encodings of the records of a direct chat, a group of two people without an admin.
 *
 *     direct   invite's public key 32 · shared group's id 16 · addressee in that group 32 · addressee's name
 *     alias    tag 16 · signature 64
 */
import type { InviteKey, PersonKey } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { memberNameIn } from './contents.ts';
import { ALIAS } from './record-types.ts';
import { decodeRecord, SIGNATURE_BYTES, recordTypeOf } from './record.ts';

const GROUP_ID_BYTES = 16;
export const ALIAS_TAG_BYTES = 16;
export const ALIAS_BYTES = ALIAS_TAG_BYTES + SIGNATURE_BYTES;
/** Limit on the aliases that a chat stores per device; far above the number of groups that a user has. */
export const ALIASES_MAX = 512;

/** The content of the record that turns a group into a direct chat. */
export interface DirectTerms {
  /** The only invite with which a second person can join, once. */
  readonly inviteKey: InviteKey;
  /** The group in which the founder has picked the addressee. */
  readonly group: Uint8Array;
  readonly person: PersonKey;
  /** The chat's title until the addressee has joined. */
  readonly name: string;
}

export function encodeDirectTerms({ group, inviteKey, name, person }: DirectTerms): Uint8Array {
  const w = new ByteWriter();
  w.key(inviteKey);
  w.bytes(group);
  w.key(person);
  w.bytes(encodeUtf8(name));
  return w.take();
}

/** Null if malformed. */
export function decodeDirectTerms(content: Uint8Array): DirectTerms | null {
  const r = new ByteReader(content);
  const inviteKey = r.key();
  const group = Uint8Array.from(r.bytes(GROUP_ID_BYTES));
  const person = r.key();
  const name = memberNameIn(r.bytes(r.remaining));
  return r.error === null && name !== null ? { inviteKey, group, person, name } : null;
}

/** The aliases in a chat's log, final or pending. Each is self-signed (main/peer/keys/alias.ts), so the record’s author need not be trusted. */
export class AliasDirectory {
  readonly #byAuthor = new Map<string, Map<string, Uint8Array>>();
  #all: readonly Uint8Array[] | null = null;

  /** The same array until an alias is added. */
  get all(): readonly Uint8Array[] {
    return (this.#all ??= [...this.#byAuthor.values()].flatMap((aliases) => [...aliases.values()]));
  }

  /** Returns whether the message is a new alias. */
  applyFinal(entry: Message): boolean {
    return this.applyPending(entry);
  }

  applyPending({ author, body, id }: Message): boolean {
    const content = recordTypeOf(body) === ALIAS ? decodeRecord(body)?.content : undefined;
    if (content?.length !== ALIAS_BYTES) return false;
    const aliases = this.#byAuthor.get(author) ?? new Map<string, Uint8Array>();
    if (aliases.has(id) || aliases.size >= ALIASES_MAX) return false;
    this.#byAuthor.set(author, aliases.set(id, Uint8Array.from(content)));
    this.#all = null;
    return true;
  }
}
