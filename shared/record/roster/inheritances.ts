/**
 * Who has inherited a removed person's name and seats. It takes two: the heir claims to be that person, and an admin confirms it with the
 * removal. Only final records count, and the heir stays a person of their own in the roster.
 */
import type { MessageId, PeerKey, PersonKey } from '../../model.ts';
import type { Message } from '../../protocol/types.ts';
import { HEIR_CLAIM, INHERITANCE } from '../record-types.ts';
import { recordTypeOf, valueIn } from '../record.ts';
import type { RosterState } from './roster-state.ts';

export function isInheritanceRecord(body: Uint8Array): boolean {
  return recordTypeOf(body) === HEIR_CLAIM || recordTypeOf(body) === INHERITANCE;
}

/** The end of the chain of this person's heirs: the person themselves if they have none. */
export function latestHeirOf(who: PersonKey, heirs: ReadonlyMap<PersonKey, PersonKey>): PersonKey {
  const heir = heirs.get(who);
  return heir === undefined ? who : latestHeirOf(heir, heirs);
}

export class Inheritances {
  /** By the removed person. */
  readonly heirs = new Map<PersonKey, PersonKey>();
  /** Each person's latest heir claim. */
  readonly claims = new Map<PersonKey, PersonKey>();
  /** Each device's latest confirmation. */
  readonly #confirmations = new Map<
    PeerKey,
    { readonly id: MessageId; readonly heir: PersonKey }
  >();

  /** Takes an heir claim or a confirmation with a valid signature. */
  apply({ author, body, id }: Message, roster: RosterState): void {
    const who = (valueIn(HEIR_CLAIM, body) ?? valueIn(INHERITANCE, body))?.who;
    if (who === undefined || !roster.isAuthorised(author)) return;
    if (recordTypeOf(body) === HEIR_CLAIM) this.claims.set(roster.personOf(author), who);
    else this.#confirmations.set(author, { id, heir: who });
  }

  /** Call after a removal of `removed` that has taken effect, which shows that its author is an admin. */
  applyRemoval(
    { after, author }: Message,
    removed: PersonKey,
    isMember: (person: PersonKey) => boolean,
    roster: RosterState,
  ): void {
    const { heir, id } = this.#confirmations.get(author) ?? {};
    if (heir === undefined || id !== after || heir === roster.personOf(author)) return;
    if (this.claims.get(heir) === removed && isMember(heir)) this.heirs.set(removed, heir);
  }
}
