/**
 * What a person has written in one topic and no message holds yet: the words in the composer, and the
 * texts that have left it while the node has not accepted them. Both are kept as the topic's draft, so that
 * whatever ends the app, they stand in the composer at the next start. A text leaves the draft when it is
 * accepted; one that is refused goes back to the words.
 */
import type { GroupRef } from '../../../../shared/ipc/contract.ts';
import type { TopicId } from '../../../../shared/model.ts';
import type { SettingsStore } from '../settings-store.ts';

/** The unsent words of one topic, or of a group's view of all topics. */
export class Drafts {
  readonly #drafts: Pick<SettingsStore, 'draft' | 'saveDraft'>;
  readonly #group: GroupRef;
  readonly #topic: TopicId | undefined;
  readonly #leaving: string[] = [];
  /** Refused, in their order, and not in the composer yet. */
  #returned: readonly string[] = [];
  #words: string;

  constructor(
    drafts: Pick<SettingsStore, 'draft' | 'saveDraft'>,
    group: GroupRef,
    topic?: TopicId,
  ) {
    this.#drafts = drafts;
    this.#group = group;
    this.#topic = topic;
    this.#words = drafts.draft(group, topic);
  }

  /** What stands in the composer, or has to. */
  words(): string {
    return joined([...this.#returned, this.#words]);
  }

  /** The composer holds this now. */
  setWords(words: string): void {
    this.#returned = [];
    this.#words = words;
    this.#save();
  }

  /** Puts a text that has not been sent above the words. */
  takeBack(text: string): void {
    this.#returned = [...this.#returned, text];
    this.#save();
  }

  /** Keeps a text until its outcome is known, and answers that outcome. */
  async keepUntil<Outcome extends { readonly ok: boolean }>(
    outcome: Promise<Outcome>,
    text: string,
  ): Promise<Outcome> {
    this.#leaving.push(text);
    this.#save();
    const known = await outcome;
    this.#leaving.splice(this.#leaving.indexOf(text), 1);
    if (!known.ok) this.#returned = [...this.#returned, text];
    this.#save();
    return known;
  }

  #save(): void {
    this.#drafts.saveDraft(this.#group, joined([...this.#leaving, this.words()]), this.#topic);
  }
}

/** In the order in which they were written, as the composer shows them again. */
function joined(texts: readonly string[]): string {
  return texts.filter((text) => text !== '').join('\n');
}
