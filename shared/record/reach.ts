/** The directory that follows the records about where a group works. */
import type { MessageId, Seq } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import type { ValueOf } from './declaration.ts';
import type { SignatureCheck } from './payload.ts';
import { REACH } from './record-types.ts';
import { valueIn } from './record.ts';
import type { Roster } from './roster/roster.ts';

/** An admin's wish. Apps follow it into the DHT, and an admin's app looks for relays until it has some. */
export type ReachChoice = ValueOf<typeof REACH>;

export type SignedReach = ReachChoice & Pick<Message, 'author' | 'id' | 'sentAt'>;

/** Pending records count too, because the members may part before there is a quorum again. */
export class ReachDirectory {
  readonly #hasValidSignature: SignatureCheck;
  readonly #pending = new Map<MessageId, SignedReach>();
  #committed: SignedReach | null = null;

  constructor(hasValidSignature: SignatureCheck) {
    this.#hasValidSignature = hasValidSignature;
  }

  /** Call in log order. */
  applyFinal(
    entry: Message & { readonly seq: Seq },
    roster: Pick<Roster, 'isFinalAdmin'>,
  ): boolean {
    const choice = this.#choiceIn(entry);
    if (choice === null) return false;
    this.#pending.delete(entry.id);
    if (roster.isFinalAdmin(entry.author, entry.seq)) this.#committed = choice;
    return true;
  }

  applyPending(message: Message): boolean {
    const choice = this.#choiceIn(message);
    if (choice !== null) this.#pending.set(message.id, choice);
    return choice !== null;
  }

  /** The newest pending choice of an admin, or else the last committed one. Null until an admin has decided. */
  choice(roster: Pick<Roster, 'direct' | 'mayChooseServers'>): SignedReach | null {
    if (roster.direct !== null) return null;
    const pending = [...this.#pending.values()]
      .filter(({ author, id }) => roster.mayChooseServers(author, id))
      .sort((a, b) => a.sentAt - b.sentAt);
    return pending.at(-1) ?? this.#committed;
  }

  #choiceIn(message: Message): SignedReach | null {
    const { author, body, id, sentAt } = message;
    const choice = valueIn(REACH, body);
    return choice && this.#hasValidSignature(message) ? { ...choice, author, id, sentAt } : null;
  }
}
