/** Who has been a voter by the final log, and which of them a CHECKPOINT record introduces to peers that get the log by mail (M3). */
import type { PeerKey, Seq } from '../../model.ts';
import type { Entry, Message } from '../../protocol/types.ts';
import { votersIn } from '../../protocol/wire/entry-codec.ts';
import type { CheckpointRecord } from '../mailbox.ts';
import { payloadOf, type SignatureCheck } from '../payload.ts';
import { CHECKPOINT } from '../record-types.ts';
import { recordTypeOf } from '../record.ts';

export class VoterDirectory {
  readonly #hasValidSignature: SignatureCheck;
  /** Each voter's first voter set. */
  readonly #firstSets = new Map<PeerKey, CheckpointRecord>();
  /** The highest seq in each author's CHECKPOINT records. */
  readonly #signedTo = new Map<PeerKey, Seq>();

  constructor(hasValidSignature: SignatureCheck) {
    this.#hasValidSignature = hasValidSignature;
  }

  get keys(): readonly PeerKey[] {
    return [...this.#firstSets.keys()];
  }

  /** Call in log order. Idempotent. */
  trackVoters(entry: Entry): void {
    for (const { key } of votersIn(entry))
      if (!this.#firstSets.has(key))
        this.#firstSets.set(key, { seq: entry.seq, hash: Uint8Array.from(entry.hash) });
  }

  applyPending(message: Message): boolean {
    const { author, body } = message;
    const payload = recordTypeOf(body) === CHECKPOINT ? payloadOf(body) : null;
    if (payload?.kind === 'checkpoint' && this.#hasValidSignature(message))
      this.#signedTo.set(author, Math.max(payload.seq, this.#signedTo.get(author) ?? 0));
    return false;
  }

  applyFinal(entry: Entry): boolean {
    return this.applyPending(entry);
  }

  /** The newest voter set that adds a voter after `self`, and that no earlier voter has signed. A fork's first set needs no record. */
  owedBy(self: PeerKey, forkSeqs: readonly Seq[]): CheckpointRecord | null {
    const precedes = (key: PeerKey, seq: Seq): boolean =>
      (this.#firstSets.get(key)?.seq ?? Infinity) < seq;
    const isSigned = (seq: Seq): boolean =>
      forkSeqs.includes(seq) ||
      [...this.#signedTo].some(([by, to]) => to >= seq && precedes(by, seq));
    const sets = [...this.#firstSets.values()];
    return sets.findLast(({ seq }) => precedes(self, seq) && !isSigned(seq)) ?? null;
  }
}
