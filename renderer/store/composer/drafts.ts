/**
 * The drafts of the conversation on screen and of its threads, by place. They have a zustand store of their own, so that a keystroke runs
 * no selector of the message list.
 *
 * After a switch, a composer is there before its stored draft is known. Until then nothing is saved, since that would overwrite the stored
 * draft. If the user is typing when it arrives, it stays out of the field, so that it is not sent unread. If the user leaves first, the
 * main process adds what was typed to it.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { DraftTarget, StoredDraft } from '../../../shared/ipc/contract.ts';
import { joinLines } from '../../../shared/util/join-lines.ts';
import type { ChatState } from '../chat-state.ts';
import { createDraftSaver, type DraftSaver } from './draft-saver.ts';
import { draftArgsOf, isSamePlace, type Place, placeKey, shownPlace } from './place.ts';
import type { StateStore } from '../state-store.ts';
import type { TapJournal } from '../tap-journal.ts';

/** A submitted text that the peer has not stored durably yet. */
export interface SubmittedText {
  readonly text: string;
}

export interface Draft extends StoredDraft {
  /** Why the last attempt to send has failed. */
  readonly error: string | null;
  readonly submitted: readonly SubmittedText[];
  /** The next answer in a thread goes to the conversation too. This is not stored. */
  readonly isAlsoSent: boolean;
}

interface Entry extends Draft {
  readonly place: Place;
  /** The entry includes the stored draft. */
  readonly isLoaded: boolean;
  /** The user has changed it, so it is newer than a snapshot. */
  readonly isChanged: boolean;
  /** The refused texts with which `text` begins. */
  readonly returned: string;
  /** The text that was added to the stored draft before that was loaded. */
  readonly handedOver: string;
  /** A stored draft that was loaded while the user was typing. It is saved above `text`, and takes the field once that is empty. */
  readonly deferred: StoredDraft | null;
}

export type DraftsState = ReadonlyMap<string, Entry>;

const BLANK = {
  text: '',
  target: null,
  error: null,
  submitted: [],
  isAlsoSent: false,
  isChanged: false,
  returned: '',
  handedOver: '',
  deferred: null,
} as const satisfies Partial<Entry>;

export function draftAt(drafts: DraftsState, place: Place): Draft {
  return drafts.get(placeKey(place)) ?? BLANK;
}

export class Drafts {
  readonly store: StoreApi<DraftsState> = createStore<DraftsState>(() => new Map());
  readonly #chat: StateStore;
  readonly #journal: TapJournal;
  readonly #saver: DraftSaver;

  constructor(journal: TapJournal, chat: StateStore) {
    this.#chat = chat;
    this.#journal = journal;
    this.#saver = createDraftSaver(journal, chat);
  }

  /** Follows the place on screen. Returns the function that saves everything and stops this. */
  start(): () => void {
    this.#load(this.#chat.getState());
    const unsubscribe = this.#chat.subscribe((state, before) => {
      const hasLeft = !isSamePlace(shownPlace(state), shownPlace(before));
      if (hasLeft) this.#leave(shownPlace(before));
      if (state.storedDrafts === before.storedDrafts) return;
      if (state.storedDrafts !== null) this.#load(state);
      else if (!hasLeft) this.#yieldToNextSnapshot();
    });
    const onPageHide = (): void => this.#saveAll(true);
    window.addEventListener('pagehide', onPageHide);
    return () => {
      this.#saveAll(false);
      unsubscribe();
      window.removeEventListener('pagehide', onPageHide);
    };
  }

  at(place: Place): Draft {
    return this.#entryAt(place);
  }

  /** The places of the drafts on screen that edit a message. */
  edits(): readonly Place[] {
    return this.#entries().flatMap(({ place, target }) => (target?.kind === 'edit' ? place : []));
  }

  setText(place: Place, text: string): void {
    const { deferred, target } = this.#entryAt(place);
    if (text !== '' || deferred === null)
      return this.#saveText(place, { text, error: null, returned: '' });
    this.#saveText(place, { text: deferred.text, error: null, returned: '', deferred: null });
    if (target === null && deferred.target !== null) this.setTarget(place, deferred.target);
    // Like an emptied draft, so that the journal stores it with the tap.
    this.#saver.flush();
  }

  setTarget(place: Place, target: DraftTarget | null): void {
    const entry = this.#update(place, { target, error: null, isChanged: true });
    if (entry.isLoaded) this.#saver.saveTarget(place, target);
  }

  setAlsoSent(place: Place, isAlsoSent: boolean): void {
    if (isAlsoSent !== this.at(place).isAlsoSent) this.#update(place, { isAlsoSent });
  }

  setError(place: Place, error: string | null): void {
    if (this.#isKept(place)) this.#update(place, { error });
  }

  /** Shows `text` as submitted until the returned function is called. */
  showSubmitted(place: Place, text: string): () => void {
    const shown = { text };
    this.#update(place, { submitted: [...this.at(place).submitted, shown] });
    return () => {
      const { submitted } = this.at(place);
      if (submitted.includes(shown))
        this.#update(place, { submitted: submitted.filter((other) => other !== shown) });
    };
  }

  /** Whether the place is on screen with its stored draft, which it then does not read again. */
  isLoaded(place: Place): boolean {
    return this.#entryAt(place).isLoaded;
  }

  /**
   * Shows a refused text that is back in the stored draft. The user can type during a send, so such texts keep their order, above the
   * newly typed text. A chat that is not made has no stored draft, so its texts are kept here.
   */
  restore(place: Place, refused: string): void {
    const { isLoaded, returned: before, text } = this.#entryAt(place);
    if (!isLoaded && place.person === undefined) return;
    const returned = joinLines(before, refused);
    const typedSince = text.slice(before.length).replace(/^\n/, '');
    this.#saveText(place, { text: joinLines(returned, typedSince), returned });
  }

  /** Runs `goToChat`, and moves what was typed for a person to the place that this shows. */
  moveToChat(from: Place, goToChat: () => void): void {
    const { handedOver, text } = this.#entryAt(from);
    this.#drop((entry) => isSamePlace(entry.place, from));
    goToChat();
    const chat = shownPlace(this.#chat.getState());
    if (chat !== null && text !== '') this.#update(chat, { text, handedOver, isChanged: true });
  }

  #saveText(place: Place, part: Partial<Entry> & Pick<Entry, 'text'>): void {
    const entry = this.#update(place, { ...part, isChanged: true });
    if (entry.isLoaded)
      this.#saver.saveText(place, joinLines(entry.deferred?.text ?? '', entry.text));
  }

  #load(state: ChatState): void {
    const shown = shownPlace(state);
    if (shown === null || state.storedDrafts === null) return;
    const { draft, draftTarget, threadDrafts = [] } = state.storedDrafts;
    const stored = new Map<string, StoredDraft & { readonly place: Place }>();
    for (const { place } of this.#entries())
      if (this.#isShown(place)) stored.set(placeKey(place), { place, text: '', target: null });
    stored.set(placeKey(shown), { place: shown, text: draft, target: draftTarget });
    for (const { thread, ...inThread } of threadDrafts) {
      const place = { ...shown, thread };
      stored.set(placeKey(place), { place, ...inThread });
    }
    for (const [key, { place, target, text }] of stored) {
      const entry = this.store.getState().get(key);
      if (entry?.isChanged !== true)
        this.#update(place, { text, target, isLoaded: true, deferred: null });
      else if (!entry.isLoaded) this.#join(entry, { text, target });
    }
  }

  #join({ handedOver, place, target, text }: Entry, stored: StoredDraft): void {
    const earlier = stored.text.startsWith(handedOver)
      ? stored.text.slice(handedOver.length).replace(/^\n/, '')
      : stored.text;
    const isDeferred = text !== '' && (earlier !== '' || stored.target !== null);
    this.#update(place, {
      isLoaded: true,
      target: target ?? (isDeferred ? null : stored.target),
      deferred: isDeferred ? { text: earlier, target: stored.target } : null,
    });
    this.#saveText(place, { text: text === '' ? earlier : text });
    if (target !== null) this.#saver.saveTarget(place, target);
  }

  /** While a group reopens, the main process may change its drafts. */
  #yieldToNextSnapshot(): void {
    this.#saver.flush();
    for (const { isLoaded, place } of this.#entries())
      if (isLoaded) this.#update(place, { isChanged: false });
  }

  /** The main process keeps the drafts of the places that are not on screen. */
  #leave(from: Place | null): void {
    // The text for a person whose chat could not be made stays here, until the user has been there again.
    const left = this.#entries().filter(
      ({ place }) => place.person === undefined || isSamePlace(place, from),
    );
    this.#saver.flush();
    this.#drop((entry) => left.includes(entry));
    for (const entry of left) if (!entry.isLoaded) void this.#handOver(entry, true);
  }

  #saveAll(isClosing: boolean): void {
    this.#saver.flush(isClosing);
    for (const entry of this.#entries()) {
      if (entry.isLoaded) continue;
      void this.#handOver(entry, false);
      this.#update(entry.place, { handedOver: entry.text });
    }
  }

  /** Has the main process add the typed text to the stored draft. */
  async #handOver({ handedOver, place, text }: Entry, isDropped: boolean): Promise<void> {
    if (text === '' || text === handedOver) return;
    const { group, person } = place;
    if (person === undefined) {
      await this.#journal.keep({ name: 'returnToDraft', args: { ...draftArgsOf(place), text } });
      return;
    }
    const args = { group, who: person.who, text, isDraft: true };
    const written = await this.#journal.keep({ name: 'writeToPerson', args });
    if (written.ok) return;
    if (isDropped) this.restore(place, text);
    else this.#update(place, { handedOver: '' });
  }

  /** Whether the place is the conversation on screen, or one of its threads. */
  #isShown(place: Place): boolean {
    const shown = shownPlace(this.#chat.getState());
    if (place.thread === undefined) return isSamePlace(place, shown);
    return shown?.group === place.group && shown.person === undefined;
  }

  #isKept(place: Place): boolean {
    return place.person !== undefined || this.#isShown(place);
  }

  #entries(): readonly Entry[] {
    return [...this.store.getState().values()];
  }

  #entryAt(place: Place): Entry {
    const isLoaded = this.#chat.getState().storedDrafts !== null && this.#isShown(place);
    return this.store.getState().get(placeKey(place)) ?? { ...BLANK, place, isLoaded };
  }

  #update(place: Place, part: Partial<Entry>): Entry {
    const entry = { ...this.#entryAt(place), ...part };
    this.store.setState(new Map(this.store.getState()).set(placeKey(place), entry), true);
    return entry;
  }

  #drop(isDropped: (entry: Entry) => boolean): void {
    const kept = [...this.store.getState()].filter(([, entry]) => !isDropped(entry));
    this.store.setState(new Map(kept), true);
  }
}
