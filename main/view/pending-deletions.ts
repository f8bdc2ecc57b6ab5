/**
 * Deletions that the projector has applied before they are final. They are remembered until it reads them in the log: a
 * chunk of the log that was in flight when a deletion arrived may still contain its target's text.
 */
import type { MessageId, PersonKey } from '../../shared/model.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { deletionTargetOf } from '../../shared/record/device-deletion.ts';
import { personAt } from '../../shared/record/roster/rulings.ts';
import type { Deletion } from '../../shared/view/changes.ts';
import { NO_RULINGS } from '../../shared/view/fold.ts';

export class PendingDeletions {
  readonly #byTarget = new Map<string, Deletion>();

  add(deletions: readonly Deletion[]): void {
    for (const deletion of deletions)
      this.#byTarget.set(keyOf(deletion.message, deletion.author), deletion);
  }

  clear(): void {
    this.#byTarget.clear();
  }

  targeting(entries: readonly Entry[], rulings = NO_RULINGS): readonly Deletion[] {
    if (this.#byTarget.size === 0) return [];
    return entries.flatMap(
      ({ author, id, seq }) => this.#byTarget.get(keyOf(id, personAt(rulings, author, seq))) ?? [],
    );
  }

  /** Drops the deletions that are among these final entries. */
  forgetFinal(entries: readonly Entry[], rulings = NO_RULINGS): void {
    if (this.#byTarget.size === 0) return;
    for (const { author, body, seq } of entries) {
      const message = deletionTargetOf(body);
      if (message !== null) this.#byTarget.delete(keyOf(message, personAt(rulings, author, seq)));
    }
  }
}

/** The key includes the author, so that another member's deletion can't displace the valid one. */
function keyOf(messageId: MessageId, author: PersonKey): string {
  return `${messageId} ${author}`;
}
