/** The directory that follows one setting of the whole group, such as where it works. */
import type { MessageId, Seq } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import type { RecordType } from './declaration.ts';
import type { SignatureCheck } from './payload.ts';
import { valueIn } from './record.ts';
import type { Roster } from './roster/roster.ts';

export type SignedChoice<Value> = Value & Pick<Message, 'author' | 'id' | 'sentAt'>;

/** Admins choose, and in a chat of two both persons. Pending records count too, because the members may part before there is a quorum again. */
export class AdminChoice<Value extends object> {
  readonly #type: RecordType<Value>;
  readonly #hasValidSignature: SignatureCheck;
  readonly #pending = new Map<MessageId, SignedChoice<Value>>();
  #committed: SignedChoice<Value> | null = null;

  constructor(type: RecordType<Value>, hasValidSignature: SignatureCheck) {
    this.#type = type;
    this.#hasValidSignature = hasValidSignature;
  }

  /** Call in log order. */
  applyFinal(
    entry: Message & { readonly seq: Seq },
    roster: Pick<Roster, 'mayChooseServersAt'>,
  ): boolean {
    const choice = this.#choiceIn(entry);
    if (choice === null) return false;
    this.#pending.delete(entry.id);
    if (roster.mayChooseServersAt(entry.author, entry.seq)) this.#committed = choice;
    return true;
  }

  applyPending(message: Message): boolean {
    const choice = this.#choiceIn(message);
    if (choice !== null) this.#pending.set(message.id, choice);
    return choice !== null;
  }

  /** The newest pending choice of somebody who may choose, or else the last committed one. Null until somebody has decided. */
  choice(roster: Pick<Roster, 'mayChooseServers'>): SignedChoice<Value> | null {
    if (this.#pending.size === 0) return this.#committed;
    const pending = [...this.#pending.values()]
      .filter(({ author, id }) => roster.mayChooseServers(author, id))
      .sort((a, b) => a.sentAt - b.sentAt);
    return pending.at(-1) ?? this.#committed;
  }

  #choiceIn(message: Message): SignedChoice<Value> | null {
    const { author, body, id, sentAt } = message;
    const choice = valueIn(this.#type, body);
    return choice && this.#hasValidSignature(message) ? { ...choice, author, id, sentAt } : null;
  }
}
