/**
 * Keeps a text behind the files that were sent to its group before it: a file becomes a message only once its bytes are imported. A batch of
 * files is known by its `PendingSend.at`, which is stored with the files and with the text, and so outlasts a restart.
 */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { StoredDraftFile } from '../../../shared/ipc/draft-files.ts';
import type { ResponseTo } from '../../../shared/ipc/requests.ts';
import type { Drafts } from '../composer/drafts.ts';
import type { StateStore } from '../state-store.ts';
import type { HeldText, TextOrder } from '../tap-journal.ts';

export class SendOrder implements TextOrder {
  readonly #store: StateStore;
  readonly #onRefused: Drafts['restore'];
  /** The batches that are neither sent nor given up, oldest first. */
  #batches: readonly { readonly group: GroupRef; readonly at: number }[] = [];
  /** False until the last run's batches are known. */
  #isRestored = false;
  readonly #releases = new Map<HeldText, () => void>();

  constructor(store: StateStore, onRefused: Drafts['restore']) {
    this.#onRefused = onRefused;
    this.#store = store;
  }

  /** Adds the batches that the last run has left. */
  restore(files: readonly StoredDraftFile[]): void {
    for (const { group, sending } of files)
      if (sending !== undefined && this.#indexOf(group, sending.at) < 0)
        this.begin(group, sending.at);
    this.#isRestored = true;
    this.#releaseDue();
  }

  begin(group: GroupRef, at: number): void {
    this.#batches = [...this.#batches, { group, at }];
  }

  /** The batch is sent, removed, or back in its draft. */
  end(group: GroupRef, at: number): void {
    const ended = this.#indexOf(group, at);
    this.#batches = this.#batches.filter((_, index) => index !== ended);
    this.#releaseDue();
  }

  /** The batch that a new text must wait for. */
  lastBatchIn(group: GroupRef): number | undefined {
    // Until the batches are known, the replayed texts stand for theirs.
    const held = this.#store.getState().heldTexts.findLast((text) => text.group === group);
    return this.#batches.findLast((batch) => batch.group === group)?.at ?? held?.after;
  }

  /** The batch that a text must wait for if it takes the place of batch `at`. */
  batchBefore(group: GroupRef, at: number): number | undefined {
    return this.#batches.findLast((batch) => batch.group === group && batch.at < at)?.at;
  }

  async hold(
    held: HeldText,
    send: () => Promise<ResponseTo<'sendText'>>,
  ): Promise<ResponseTo<'sendText'>> {
    const store = this.#store;
    const outcome = await new Promise<ResponseTo<'sendText'>>((resolve) => {
      this.#releases.set(held, () => resolve(send()));
      store.setFields({ heldTexts: [...store.getState().heldTexts, held] });
      this.#releaseDue();
    });
    const state = store.getState();
    store.setFields({ heldTexts: state.heldTexts.filter((text) => text !== held) });
    if (outcome.ok) return outcome;
    store.showWarning(outcome.error.message);
    this.#onRefused(held, held.text);
    return outcome;
  }

  releaseAll(group: GroupRef): void {
    this.#release((held) => held.group === group);
  }

  #releaseDue(): void {
    if (this.#isRestored) this.#release(({ after, group }) => this.#indexOf(group, after) < 0);
  }

  #release(isDue: (held: HeldText) => boolean): void {
    for (const [held, release] of this.#releases) {
      if (!isDue(held)) continue;
      this.#releases.delete(held);
      release();
    }
  }

  #indexOf(group: GroupRef, at: number): number {
    return this.#batches.findIndex((batch) => batch.group === group && batch.at === at);
  }
}
