/**
 * The draft of one topic, or of a group's view of all topics: the composer's text, plus submitted messages that are not durable yet.
 * Both are persisted, so that they reappear in the composer after a crash or quit. A message is removed from the draft once it is durable;
 * a rejected one returns to the composer.
 */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { TopicId } from '../../../shared/model.ts';
import type { SettingsStore } from '../settings/settings-store.ts';

export class ComposerDraft {
  readonly #drafts: Pick<SettingsStore, 'draft' | 'saveDraft'>;
  readonly #group: GroupRef;
  readonly #topic: TopicId | undefined;
  readonly #inFlight: string[] = [];
  /** Rejected texts that the composer does not show yet, in order. */
  #rejected: string[] = [];
  #text: string;

  constructor(drafts: Pick<SettingsStore, 'draft' | 'saveDraft'>, ref: GroupRef, topic?: TopicId) {
    this.#drafts = drafts;
    this.#group = ref;
    this.#topic = topic;
    this.#text = drafts.draft(ref, topic);
  }

  /** The text that the composer should show. */
  text(): string {
    return joinLines([...this.#rejected, this.#text]);
  }

  setText(text: string): void {
    this.#rejected = [];
    this.#text = text;
    this.#save();
  }

  /** Returns an unsent text to the composer, above its current text. */
  restoreUnsent(text: string): void {
    this.#rejected.push(text);
    this.#save();
  }

  /** Retains a submitted text in the draft until `outcome` resolves, and returns that outcome. */
  async keepUntil<Outcome extends { readonly ok: boolean }>(
    outcome: Promise<Outcome>,
    text: string,
  ): Promise<Outcome> {
    this.#inFlight.push(text);
    this.#save();
    const result = await outcome;
    this.#inFlight.splice(this.#inFlight.indexOf(text), 1);
    if (!result.ok) this.#rejected.push(text);
    this.#save();
    return result;
  }

  #save(): void {
    this.#drafts.saveDraft(this.#group, joinLines([...this.#inFlight, this.text()]), this.#topic);
  }
}

/** Joins the non-empty texts as the composer shows them, one per line. */
export function joinLines(texts: readonly string[]): string {
  return texts.filter((text) => text !== '').join('\n');
}
