/**
 * Deletions that the projector has received but not yet read in the log. Their targets may still arrive with their
 * text, because a chunk of the log can be in flight when the deletion arrives.
 */
import { type MessageId, type PeerKey, personOf } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { deletedBy } from '../../../shared/record/record.ts';
import type { Deletion } from '../../../shared/view/changes.ts';

export class PendingDeletions {
  readonly #byTarget = new Map<string, Deletion>();

  add(deletions: readonly Deletion[]): void {
    for (const one of deletions) this.#byTarget.set(targetOf(one.message, one.author), one);
  }

  /** The deletions that target one of these entries. */
  about(entries: readonly Entry[]): readonly Deletion[] {
    if (this.#byTarget.size === 0) return [];
    return entries.flatMap(({ author, id }) => this.#byTarget.get(targetOf(id, author)) ?? []);
  }

  /** Drops the deletions that are among these final entries. */
  forgetFinal(entries: readonly Entry[]): void {
    if (this.#byTarget.size === 0) return;
    for (const { author, body } of entries) {
      const message = deletedBy(body);
      if (message !== null) this.#byTarget.delete(targetOf(message, author));
    }
  }
}

/** The key includes the author, so that another member's deletion can't displace the valid one. */
function targetOf(message: MessageId, author: PeerKey): string {
  return `${message} ${personOf(author)}`;
}
