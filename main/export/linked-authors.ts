/**
 * The `person` fields of a JSON export. The writer and the verifier both derive them from the entries alone, so a file
 * can't attribute a message to a person whose device has not signed it.
 */
import { firstDeviceOf, type PersonKey } from '../../shared/model.ts';
import type { Entry, Message } from '../../shared/protocol/types.ts';
import { isControlRecord } from '../../shared/record/record.ts';
import { Roster } from '../../shared/record/roster/roster.ts';
import { verifySignature } from '../peer/keys/identity.ts';
import type { RecordVerifier } from '../peer/record/verification.ts';

export class LinkedAuthors {
  readonly #signatures: RecordVerifier;
  #roster: Roster | null = null;

  constructor(signatures: RecordVerifier) {
    this.#signatures = signatures;
  }

  /**
   * Call for every entry in log order; the first entry's author is the founder. If the author is a linked device and still a member,
   * returns the person who owns it. Otherwise returns null, and the line has no `person` field.
   */
  apply(entry: Entry): PersonKey | null {
    const hasValidSignature = (message: Message): boolean =>
      this.#signatures.isSignedByAuthor(message);
    this.#roster ??= new Roster(entry.author, { hasValidSignature, verify: verifySignature });
    const person = this.#roster.finalPersonOf(entry.author);
    const isLinked =
      firstDeviceOf(person) !== entry.author && this.#roster.isAuthorisedByFinalLog(entry.author);
    if (entry.kind === 'message' && isControlRecord(entry.body)) this.#roster.applyFinal(entry);
    return isLinked ? person : null;
  }
}
