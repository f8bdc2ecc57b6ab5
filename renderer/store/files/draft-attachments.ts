/**
 * Files that this user is about to send. They stay with their group and topic while another one is on screen. The page
 * hands their bytes to the app, one file after the other.
 */
import type { StoreApi } from 'zustand/vanilla';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { FILE_BYTES_MAX, PIECE_BYTES } from '../../../shared/files/pieces.ts';
import type { StoredDraftFile } from '../../../shared/ipc/draft-files.ts';
import type { MessageId, NodeError, TopicId } from '../../../shared/model.ts';
import type { Result } from '../../../shared/result.ts';
import { oneLine } from '../../../shared/sanitize-line.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { recordingFacts } from '../../features/media/audio/recording.ts';
import type { ChatEvent } from '../reducer.ts';
import type { Asks } from '../requests.ts';
import type { ChatState } from '../chat-state.ts';
import { asFile, bodyOf, type FileFacts, factsOf } from './file-metadata.ts';
import { onLastWords } from '../before-unload.ts';
import { StoredFiles } from './draft-storage.ts';
import { type DraftPlace, draftPlaceIn, isDraftShown, topicFor } from '../topics.ts';

export interface OwnFile extends DraftPlace {
  readonly id: number;
  readonly file: File;
  /** Null until somebody has looked into it. */
  readonly facts: FileFacts | null;
  /** A picture goes as a file, with every byte as it is. */
  readonly isUnchanged: boolean;
  /** Bytes that the app has taken; null before Enter. */
  readonly taken: number | null;
  /** It was changed, moved or deleted since it stands here, and can't be read any more. */
  readonly isLost: boolean;
  /** It exists nowhere else. */
  readonly isRecording: boolean;
}

/** Before more files than this stand above the composer, somebody is asked. Together they have one card. */
export const MANY = 20;

/** A file that this app has made itself. */
export interface Recorded extends DraftPlace {
  readonly file: File;
  readonly facts: FileFacts;
}

/** What goes with the first of several files. */
interface Words {
  readonly text: string;
  /** The message that it answers. */
  readonly re: MessageId | null;
  /** All of the files go into this topic. */
  readonly topic?: TopicId;
}

export interface OwnFileActions {
  /** Puts files above the composer of a group, or of the one on screen. If there are many, it asks first, unless `isMeant`. */
  readonly attachFiles: (files: readonly File[], group?: GroupRef, isMeant?: boolean) => void;
  /** The pictures that stand there go as files, with every byte as it is, or no longer. */
  readonly keepUnchanged: (isUnchanged: boolean) => void;
  /** Puts a recording above the composer of its group, to be heard and sent. */
  readonly keepRecording: (recorded: Recorded) => void;
  /** Offers to bring a recording back that was discarded; null ends the offer. */
  readonly noteDiscarded: (recorded: Recorded | null) => void;
  /** Resolves when the disk has all files that wait. */
  readonly untilFilesStored: () => Promise<void>;
  /** Sends a recording by itself. */
  readonly sendRecording: (recorded: Recorded & Pick<Words, 're'>) => Promise<void>;
  /** Takes one off again, also while it is on its way. */
  readonly detachFile: (id: number) => void;
  /** Sends all that stand there, the first one with the text. Answers what of the text was not sent; empty if it was. */
  readonly sendFiles: (words: Words) => Promise<string>;
  /** Shows a line above the conversation. */
  readonly report: (message: string) => void;
}

/** What a store's files need of it. */
export interface OwnFilesOptions {
  readonly asks: Asks;
  readonly store: StoreApi<ChatState>;
  readonly apply: (event: ChatEvent) => void;
}

export class OwnFiles {
  readonly #asks: Asks;
  readonly #store: StoreApi<ChatState>;
  readonly #apply: (event: ChatEvent) => void;
  readonly #facts = new Map<number, Promise<FileFacts>>();
  readonly #stored: StoredFiles;
  #last = 0;
  #looking: Promise<unknown> = Promise.resolve();
  /** The app takes one file at a time. */
  #turn: Promise<unknown> = Promise.resolve();

  constructor({ apply, asks, store }: OwnFilesOptions) {
    this.#asks = asks;
    this.#store = store;
    this.#apply = apply;
    this.#stored = new StoredFiles(asks);
  }

  /** Brings back the files of the last run, and stores those of this one. Answers the function that ends it. */
  start(): () => void {
    void this.#stored.restore((stored, file) => this.#restore(stored, file));
    const stopMirror = this.#store.subscribe(({ ownFiles }, before) => {
      if (ownFiles !== before.ownFiles) this.#stored.mirror(ownFiles);
    });
    const stopLastWords = onLastWords(() => this.#stored.untilStored());
    return () => {
      stopMirror();
      stopLastWords();
    };
  }

  get actions(): OwnFileActions {
    return {
      attachFiles: (files, group, isMeant = false) => this.#attachAll(files, group, isMeant),
      keepUnchanged: (isUnchanged) => this.#keepUnchanged(isUnchanged),
      keepRecording: (recorded) => void this.#keepRecording(recorded),
      noteDiscarded: (recorded) =>
        this.#apply({ kind: 'unsent-changed', unsent: { discarded: recorded } }),
      untilFilesStored: () => this.#stored.untilStored(),
      sendRecording: (recorded) => this.#sendRecording(recorded),
      detachFile: (id) => this.#takeOff(id),
      sendFiles: (words) => this.#send(words),
      report: (message) => this.#report(message),
    };
  }

  #attachAll(all: readonly File[], wanted: GroupRef | undefined, isMeant: boolean): void {
    const group = wanted ?? this.#store.getState().app.selected;
    if (group === null) return;
    const files = all.filter(({ size }) => size <= FILE_BYTES_MAX);
    if (files.length < all.length) this.#report(t.files.tooLarge);
    if (files.length > MANY && !isMeant) {
      this.#apply({ kind: 'dialog-opened', dialog: { kind: 'many-files', files, to: group } });
      return;
    }
    const place = draftPlaceIn(this.#store.getState(), group);
    this.#add(files.map((file) => this.#attach(place, file, this.#lookInto(file))));
  }

  /** One file after the other: the pictures of a whole holiday would need more memory than there is. */
  #lookInto(file: File): Promise<FileFacts> {
    const facts = this.#looking.then(() => factsOf(file));
    this.#looking = facts.catch(() => undefined);
    return facts;
  }

  #add(attached: readonly OwnFile[]): void {
    const { ownFiles } = this.#store.getState();
    this.#apply({ kind: 'unsent-changed', unsent: { ownFiles: [...ownFiles, ...attached] } });
  }

  #restore(
    { group, isUnchanged, key, name, topic, wave }: StoredDraftFile,
    file: File | null,
  ): void {
    const place = { group, topic };
    let restored: OwnFile;
    if (file === null) {
      const gone = Promise.reject(new Error('only its name was stored'));
      restored = { ...this.#attach(place, new File([], name), gone), isLost: true };
    } else if (wave === null) {
      restored = { ...this.#attach(place, file, this.#lookInto(file)), isUnchanged };
    } else {
      restored = this.#recording({
        ...place,
        file,
        facts: recordingFacts(name, Uint8Array.from(wave)),
      });
    }
    this.#stored.adopt(restored, key);
    this.#add([restored]);
  }

  #recording({ facts, file, ...place }: Recorded): OwnFile {
    return { ...this.#attach(place, file, Promise.resolve(facts)), facts, isRecording: true };
  }

  #keepRecording(sound: Recorded): OwnFile {
    const recorded = this.#recording(sound);
    this.#add([recorded]);
    return recorded;
  }

  async #sendRecording({ re, ...recorded }: Recorded & Pick<Words, 're'>): Promise<void> {
    await this.#sendInTurn(recorded, [this.#keepRecording(recorded)], { text: '', re });
  }

  #keepUnchanged(isUnchanged: boolean): void {
    const state = this.#store.getState();
    this.#change((file) =>
      isDraftShown(state, file) && file.taken === null ? { ...file, isUnchanged } : file,
    );
  }

  #takeOff(id: number): void {
    const own = this.#store.getState().ownFiles.find((file) => file.id === id);
    this.#detach(id);
    if (own?.isRecording !== true || own.facts === null) return;
    const { facts, file, group, topic } = own;
    this.#apply({ kind: 'unsent-changed', unsent: { discarded: { facts, file, group, topic } } });
  }

  #detach(id: number): void {
    this.#facts.delete(id);
    this.#change((file) => (file.id === id ? null : file));
  }

  #send(words: Words): Promise<string> {
    const state = this.#store.getState();
    const group = state.app.selected;
    if (group === null) return Promise.resolve(words.text);
    const files = state.ownFiles.filter((file) => isDraftShown(state, file) && file.taken === null);
    return this.#sendInTurn(draftPlaceIn(state, group), files, words);
  }

  #sendInTurn(place: DraftPlace, files: readonly OwnFile[], words: Words): Promise<string> {
    const { group, topic } = place;
    for (const { id } of files) this.#put(id, { taken: 0 });
    // Another topic may be on screen by the time that it is their turn.
    const state = this.#store.getState();
    const where = isDraftShown(state, place) ? topicFor(state, words.re) : topic && { topic };
    const sent = this.#turn.then(() => this.#sendAll(group, files, { ...words, ...where }));
    this.#turn = sent;
    if (words.text === '') return sent;
    // Until the first file is sent, nothing else holds its caption.
    const stop = onLastWords(async () => {
      if (files.every(({ id }) => this.#facts.has(id)))
        await this.#asks.returnToDraft({ group, topic, text: words.text });
    });
    return sent.finally(stop);
  }

  #report(message: string): void {
    this.#apply({ kind: 'error-reported', payload: { code: 'NOT_READY', message, fatal: false } });
  }

  #attach(place: DraftPlace, file: File, facts: Promise<FileFacts>): OwnFile {
    this.#last += 1;
    const id = this.#last;
    this.#facts.set(id, facts);
    // Whoever sends it hears of a failure.
    facts.then(
      (known) => this.#put(id, { facts: known }),
      () => undefined,
    );
    const flags = { isUnchanged: false, isLost: false, isRecording: false };
    return { id, ...place, file, facts: null, taken: null, ...flags };
  }

  #change(next: (file: OwnFile) => OwnFile | null): void {
    const files = this.#store.getState().ownFiles.flatMap((file) => next(file) ?? []);
    this.#apply({ kind: 'unsent-changed', unsent: { ownFiles: files } });
  }

  #put(id: number, part: Partial<OwnFile>): void {
    this.#change((file) => (file.id === id ? { ...file, ...part } : file));
  }

  /** The text goes with the first file; by itself if somebody has taken off all of them meanwhile. */
  async #sendAll(group: GroupRef, files: readonly OwnFile[], words: Words): Promise<string> {
    let left = words;
    for (const file of files) {
      const sent = await this.#sendOne(file, left).catch(() => {
        this.#put(file.id, { isLost: true });
        return t.files.unreadable(oneLine(file.file.name));
      });
      if (sent === null) continue;
      if (typeof sent === 'string' || !sent.ok) {
        this.#report(typeof sent === 'string' ? sent : sent.error.message);
        for (const { id } of files) this.#put(id, { taken: null });
        return left.text;
      }
      this.#detach(file.id);
      left = { ...words, text: '', re: null };
    }
    if (left.text === '') return '';
    const said = await this.#asks.sendMessage({ group, ...left });
    if (!said.ok) this.#report(said.error.message);
    return said.ok ? '' : left.text;
  }

  /** Null if somebody has taken it off meanwhile. A text says why it waits. */
  async #sendOne(
    { facts: shown, file, group, id, isUnchanged }: OwnFile,
    words: Words,
  ): Promise<Result<MessageId, NodeError> | string | null> {
    const seen = await this.#facts.get(id);
    if (seen === undefined) return null;
    // Enter came before the warning could be shown.
    if (shown === null && seen.metadata === 'kept') return t.files.heldBack(oneLine(file.name));
    const { metadata: _, ...facts } = isUnchanged && seen.media === 'picture' ? asFile(file) : seen;
    const body = isUnchanged ? file : await bodyOf(file);
    const begun = await this.#asks.beginFile({ group, size: body.size });
    if (!begun.ok) return begun;
    for (let at = 0; at < body.size; at += PIECE_BYTES) {
      const bytes = new Uint8Array(await body.slice(at, at + PIECE_BYTES).arrayBuffer());
      const taken = await this.#asks.addToFile({ group, bytes });
      if (!taken.ok) return taken;
      if (!this.#facts.has(id)) {
        await this.#asks.dropFile({ group });
        return null;
      }
      this.#put(id, { taken: at + bytes.length });
    }
    return this.#asks.sendFile({ group, ...facts, ...words });
  }
}
