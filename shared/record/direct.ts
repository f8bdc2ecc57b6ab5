/** The records of a direct chat, a group of two people without an admin. */
import type { Message } from '../protocol/types.ts';
import type { ValueOf } from './declaration.ts';
import { ALIAS, type DIRECT } from './record-types.ts';
import { valueIn } from './record.ts';

/** Limit on the aliases that a chat stores per device; far above the number of groups that a user has. */
export const ALIASES_MAX = 512;

/** The content of the record that turns a group into a direct chat. */
export type DirectTerms = ValueOf<typeof DIRECT>;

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
    const alias = valueIn(ALIAS, body);
    if (alias === null) return false;
    const aliases = this.#byAuthor.get(author) ?? new Map<string, Uint8Array>();
    if (aliases.has(id) || aliases.size >= ALIASES_MAX) return false;
    this.#byAuthor.set(author, aliases.set(id, alias));
    this.#all = null;
    return true;
  }
}
