/**
 * Deletions that a view has heard of and not read in the log yet. Their messages may still reach the view with their text:
 * a part of the log can be on its way when the deletion comes.
 */
import { type MessageId, type PeerKey, personOf } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { deletedBy } from '../../../shared/record/record.ts';
import type { Deletion } from '../../../shared/view/changes.ts';

export class WaitingDeletions {
  readonly #byTarget = new Map<string, Deletion>();

  add(deletions: readonly Deletion[]): void {
    for (const one of deletions) this.#byTarget.set(targetOf(one.message, one.author), one);
  }

  /** Those that delete one of these entries. */
  about(entries: readonly Entry[]): readonly Deletion[] {
    if (this.#byTarget.size === 0) return [];
    return entries.flatMap(({ author, id }) => this.#byTarget.get(targetOf(id, author)) ?? []);
  }

  /** Drops those that are among these final entries. */
  forgetFinal(entries: readonly Entry[]): void {
    if (this.#byTarget.size === 0) return;
    for (const { author, body } of entries) {
      const message = deletedBy(body);
      if (message !== null) this.#byTarget.delete(targetOf(message, author));
    }
  }
}

/** With the author, so that a deletion by another member can't displace the one that counts. */
function targetOf(message: MessageId, author: PeerKey): string {
  return `${message} ${personOf(author)}`;
}
