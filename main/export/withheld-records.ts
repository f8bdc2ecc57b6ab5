/** Finds the tombstones of a JSON export that rest on an admin's deletion which the file does not hold, or holds as a void one. */
import type { ForkPoint, MessageId, Seq } from '../../shared/model.ts';
import { compareEpochs, type Entry, type Message } from '../../shared/protocol/types.ts';
import { votersIn } from '../../shared/protocol/wire/entry-codec.ts';
import { deletingAdminIn } from '../../shared/record/erasure.ts';
import { ADMIN_DELETION, hasTrait } from '../../shared/record/record-types.ts';
import { recordTypeOf } from '../../shared/record/record.ts';
import { Roster } from '../../shared/record/roster/roster.ts';
import { verifySignature } from '../peer/keys/identity.ts';
import type { RecordVerifier } from '../peer/record/verification.ts';

export class WithheldRecords {
  readonly #tombstones = new Map<MessageId, Seq>();
  /** What decides who is an admin. A roster needs all forks from the start, so it is built at the end. */
  readonly #entries: Entry[] = [];
  readonly #forks: ForkPoint[] = [];
  #previous: Entry | null = null;

  /** Call for every entry in log order. */
  track(entry: Entry): void {
    const { author, body, epoch, id, kind, seq } = entry;
    const type = kind === 'message' ? recordTypeOf(body) : undefined;
    // An elected leader begins its epoch with a `leader` entry; only a fork begins one with a voter set.
    if (kind === 'voters' && this.#previous && compareEpochs(epoch, this.#previous.epoch) !== 0)
      this.#forks.push({ from: seq, by: author });
    if (kind === 'voters' || type === ADMIN_DELETION || hasTrait(type, 'membership'))
      this.#entries.push(entry);
    if (kind === 'message' && deletingAdminIn(body) !== null) this.#tombstones.set(id, seq);
    this.#previous = entry;
  }

  /** Call at the end of the file. Null if no record is withheld. */
  first(signatures: RecordVerifier): Seq | null {
    if (this.#tombstones.size === 0) return null;
    const hasValidSignature = (message: Message): boolean => signatures.isSignedByAuthor(message);
    const checks = { hasValidSignature, verify: verifySignature };
    const roster = new Roster(this.#entries[0]?.author ?? null, checks, this.#forks);
    for (const entry of this.#entries) {
      if (entry.kind === 'message') roster.applyFinal(entry);
      else
        roster.applyVoters(
          entry.seq,
          votersIn(entry).map(({ key }) => key),
        );
    }
    return [...this.#tombstones].find(([id]) => !roster.adminDeletions.has(id))?.[1] ?? null;
  }
}
