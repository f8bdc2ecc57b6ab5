/** The replacement records of a log, final or pending. Each belongs to the removal that its author has written next. */
import type { PersonKey } from '../../model.ts';
import type { Message } from '../../protocol/types.ts';
import { INHERITANCE, REPLACEMENT } from '../record-types.ts';
import { valueIn } from '../record.ts';
import type { Roster } from './roster.ts';

export class ReplacementDirectory {
  readonly #hasValidSignature: (message: Message) => boolean;
  /** By the record's author and id. */
  readonly #persons = new Map<string, PersonKey>();

  constructor(hasValidSignature: (message: Message) => boolean) {
    this.#hasValidSignature = hasValidSignature;
  }

  /** The person as whom the member of this removal has joined again. */
  replacementFor({ after, author }: Message): PersonKey | undefined {
    return this.#persons.get(`${author} ${after}`);
  }

  applyFinal(entry: Message, roster: Roster): boolean {
    return this.applyPending(entry, roster);
  }

  applyPending(message: Message, roster: Roster): boolean {
    const { author, body, id } = message;
    const who = (valueIn(REPLACEMENT, body) ?? valueIn(INHERITANCE, body))?.who;
    if (who === undefined || !roster.permits(message) || !this.#hasValidSignature(message))
      return false;
    this.#persons.set(`${author} ${id}`, who);
    return true;
  }
}
