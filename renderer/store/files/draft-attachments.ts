/**
 * Draft attachments: files that the user is about to send. They stay with their group and topic when the user switches
 * away. The renderer uploads them to the main process one at a time, and after a restart resumes what was being sent.
 */
import type { StoreApi } from 'zustand/vanilla';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { FILE_BYTES_MAX, FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import type { Sending, StoredDraftFile } from '../../../shared/ipc/draft-files.ts';
import { withoutSpoilerMarks } from '../../../shared/markup/spoilers.ts';
import type { MessageId, PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/util/result.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ChatEvent } from '../reducer.ts';
import type { IpcRequests } from '../requests.ts';
import type { ChatState } from '../chat-state.ts';
import {
  plainFileMetadata,
  bodyOf,
  type AttachmentMetadata,
  probeAttachment,
  reducedPictureOf,
  recordingMetadata,
} from './file-metadata.ts';
import { onBeforeQuit, onBeforeUnload } from '../before-unload.ts';
import { DraftAttachmentStorage } from './draft-storage.ts';
import { type DraftScope, draftScopeIn, isDraftShown, topicFor } from '../topics.ts';
import { whenState } from '../when-state.ts';

export interface DraftAttachment extends DraftScope {
  readonly id: number;
  readonly file: File;
  /** Null until the file has been probed. */
  readonly fileMetadata: AttachmentMetadata | null;
  /** Send the picture as a plain file, byte for byte. */
  readonly isUnchanged: boolean;
  /** Both are null until the user sends the file. */
  readonly sending: Sending | null;
  readonly uploadedBytes: number | null;
  /** The file was changed, moved or deleted after being attached, and is no longer readable. */
  readonly isLost: boolean;
  /** A voice recording, of which no other copy exists. */
  readonly isRecording: boolean;
}

/** Attaching more files than this needs confirmation, and they share one card. */
export const MANY_ATTACHMENTS = 20;

/** A voice message recorded in this app. */
export interface VoiceRecording extends DraftScope {
  readonly file: File;
  readonly fileMetadata: AttachmentMetadata;
}

/** What is sent with the first of several files. */
type Caption = Pick<Sending, 'replyTo' | 'text'>;

/** Files that were sent together. */
interface Batch {
  readonly group: GroupRef;
  readonly files: readonly DraftAttachment[];
  readonly sending: Sending;
  readonly isResumed: boolean;
}

/** The public arrow-function members of {@link DraftAttachments}, which the store spreads into its actions. */
export type DraftAttachmentActions = Omit<DraftAttachments, 'start'>;

export interface DraftAttachmentsOptions {
  readonly requests: IpcRequests;
  readonly store: StoreApi<ChatState>;
  readonly apply: (event: ChatEvent) => void;
}

function hasMailbox({ app, status }: ChatState, group: GroupRef): boolean {
  return app.selected === group && status?.mailbox?.state === 'on';
}

function withoutCaption(sending: Sending): Sending {
  return { ...sending, text: '', replyTo: null };
}

export class DraftAttachments {
  readonly #requests: IpcRequests;
  readonly #store: StoreApi<ChatState>;
  readonly #apply: (event: ChatEvent) => void;
  readonly #metadataById = new Map<number, Promise<AttachmentMetadata>>();
  readonly #storage: DraftAttachmentStorage;
  #lastId = 0;
  #probeQueue: Promise<unknown> = Promise.resolve();
  #reduceQueue: Promise<unknown> = Promise.resolve();
  /** Serialises uploads: the main process accepts one file at a time. */
  #uploadQueue: Promise<unknown> = Promise.resolve();

  constructor({ apply, requests, store }: DraftAttachmentsOptions) {
    this.#requests = requests;
    this.#store = store;
    this.#apply = apply;
    this.#storage = new DraftAttachmentStorage(requests);
  }

  /** Restores the stored attachments and starts persisting changes. Returns a function that stops this. */
  start(): () => void {
    void this.#storage.restore((stored, file) => this.#restore(stored, file));
    const stopMirror = this.#store.subscribe(({ draftAttachments }, before) => {
      if (draftAttachments !== before.draftAttachments) this.#storage.mirror(draftAttachments);
    });
    const stopBeforeUnload = onBeforeUnload(() => this.#storage.untilStored());
    const stopBeforeQuit = onBeforeQuit(() => this.#uploadQueue);
    return () => {
      stopMirror();
      stopBeforeQuit();
      stopBeforeUnload();
    };
  }

  /** Resolves when all draft attachments are persisted. */
  readonly untilFilesStored = (): Promise<void> => this.#storage.untilStored();

  /** Sets the discarded recording that can be restored; null clears it. */
  readonly setDiscardedRecording = (discarded: VoiceRecording | null): void =>
    this.#apply({ kind: 'fields-set', discardedRecording: discarded });

  /** Attaches files to a group's draft, by default the selected group's. Many files need confirmation, unless `isConfirmed`. */
  readonly attachFiles = (all: readonly File[], wanted?: GroupRef, isConfirmed = false): void => {
    const group = wanted ?? this.#store.getState().app.selected;
    if (group === null) return;
    const files = all.filter(({ size }) => size <= FILE_BYTES_MAX);
    if (files.length < all.length) this.showWarning(t.files.tooLarge);
    if (files.length > MANY_ATTACHMENTS && !isConfirmed) {
      this.#apply({ kind: 'fields-set', dialog: { kind: 'many-files', files, to: group } });
      return;
    }
    const scope = draftScopeIn(this.#store.getState(), group);
    this.#add(files.map((file) => this.#attach(scope, file, this.#probe(file))));
    this.#reduceQueue = Promise.all([this.#reduceQueue, this.#probeQueue]).then(() =>
      this.#reduceAhead(scope),
    );
  };

  /** Makes the reduced pictures while the user writes the caption, as they are the slowest part of sending. */
  async #reduceAhead(scope: DraftScope): Promise<void> {
    const state = this.#store.getState();
    if (!isDraftShown(state, scope) || !hasMailbox(state, scope.group)) return;
    const shown = state.draftAttachments.filter((file) => isDraftShown(state, file));
    // The size limit depends on the batch's file count, which is unknown for a batch that is already uploading.
    if (shown.some(({ uploadedBytes }) => uploadedBytes !== null)) return;
    for (const { fileMetadata, file, id, isUnchanged } of shown) {
      if (fileMetadata?.media === 'picture' && !isUnchanged && this.#metadataById.has(id))
        await reducedPictureOf(file, shown.length);
    }
  }

  /** Probes files one at a time: decoding many photos at once would exhaust memory. */
  #probe(file: File): Promise<AttachmentMetadata> {
    const fileMetadata = this.#probeQueue.then(() => probeAttachment(file));
    this.#probeQueue = fileMetadata.catch(() => undefined);
    return fileMetadata;
  }

  #add(attached: readonly DraftAttachment[]): void {
    const { draftAttachments } = this.#store.getState();
    this.#apply({ kind: 'fields-set', draftAttachments: [...draftAttachments, ...attached] });
  }

  #restore(stored: StoredDraftFile, file: File | null): void {
    const { group, isUnchanged, name, sending, topic, wave } = stored;
    const scope = { group, topic };
    let restored: DraftAttachment;
    if (file === null) {
      const gone = Promise.reject(new Error('the draft attachment has no stored content'));
      restored = { ...this.#attach(scope, new File([], name), gone), isLost: true };
    } else if (wave === null) {
      restored = { ...this.#attach(scope, file, this.#probe(file)), isUnchanged };
    } else {
      restored = this.#recording({
        ...scope,
        file,
        fileMetadata: recordingMetadata(name, Uint8Array.from(wave)),
      });
    }
    if (sending !== undefined) restored = { ...restored, sending, uploadedBytes: 0 };
    this.#storage.adopt(restored, stored);
    this.#add([restored]);
    if (sending !== undefined) void this.#resume(restored, sending);
  }

  /** Finishes a send that a restart has interrupted. If that fails, file and text are back in the draft. */
  async #resume(file: DraftAttachment, sending: Sending): Promise<void> {
    const { group, topic } = file;
    await whenState(
      this.#store,
      ({ app, isCached }) =>
        !isCached && app.groups.some(({ ref, state }) => ref === group && state === 'open'),
    );
    const unsent = await this.#enqueue({ group, files: [file], sending, isResumed: true });
    if (unsent === '') return;
    const [state, text] = [this.#store.getState(), withoutSpoilerMarks(unsent)];
    if (!isDraftShown(state, file)) await this.#requests.returnToDraft({ group, text, topic });
    else
      this.#apply({ kind: 'fields-set', draftAddition: `${state.draftAddition}\n${text}`.trim() });
  }

  #recording({ fileMetadata, file, ...scope }: VoiceRecording): DraftAttachment {
    return {
      ...this.#attach(scope, file, Promise.resolve(fileMetadata)),
      fileMetadata,
      isRecording: true,
    };
  }

  /** Attaches a recording to its group's draft, for playback and sending. */
  readonly keepRecording = (sound: VoiceRecording): DraftAttachment => {
    const recorded = this.#recording(sound);
    this.#add([recorded]);
    return recorded;
  };

  /** Sends a recording as a message of its own. */
  readonly sendRecording = async ({
    replyTo,
    ...recorded
  }: VoiceRecording & Pick<Caption, 'replyTo'>): Promise<void> => {
    await this.#send(recorded, [this.keepRecording(recorded)], { text: '', replyTo });
  };

  /** Sends a file to the selected group as a message of its own, and leaves the draft as it is. */
  readonly sendAlone = async (file: File): Promise<void> => {
    const state = this.#store.getState();
    if (state.app.selected === null) return;
    const scope = draftScopeIn(state, state.app.selected);
    const attached = this.#attach(scope, file, this.#probe(file));
    this.#add([attached]);
    await this.#send(scope, [attached], { text: '', replyTo: null });
  };

  /** Sets whether the draft's pictures are sent as plain files, byte for byte. */
  readonly setSendUnchanged = (isUnchanged: boolean): void => {
    const state = this.#store.getState();
    this.#change((file) =>
      isDraftShown(state, file) && file.uploadedBytes === null ? { ...file, isUnchanged } : file,
    );
  };

  /** Removes an attachment, even during its upload. */
  readonly detachFile = (id: number): void => {
    const own = this.#store.getState().draftAttachments.find((file) => file.id === id);
    this.#detach(id);
    if (own?.isRecording !== true || own.fileMetadata === null) return;
    const { fileMetadata, file, group, topic } = own;
    this.#apply({ kind: 'fields-set', discardedRecording: { fileMetadata, file, group, topic } });
  };

  #detach(id: number): void {
    this.#metadataById.delete(id);
    this.#change((file) => (file.id === id ? null : file));
  }

  /** Sends all of the draft's attachments, the first with the text. Returns the text if it was not sent, else an empty string. */
  readonly sendFiles = (words: Caption): Promise<string> => {
    const state = this.#store.getState();
    const group = state.app.selected;
    if (group === null) return Promise.resolve(words.text);
    const files = state.draftAttachments.filter(
      (file) => isDraftShown(state, file) && file.uploadedBytes === null,
    );
    return this.#send(draftScopeIn(state, group), files, words);
  };

  #send(scope: DraftScope, files: readonly DraftAttachment[], words: Caption): Promise<string> {
    const { group, topic } = scope;
    // Capture the topic now: another may be selected by the time the upload starts.
    const state = this.#store.getState();
    const where = isDraftShown(state, scope) ? topicFor(state, words.replyTo) : topic && { topic };
    const sending = { ...words, ...where, batchSize: hasMailbox(state, group) ? files.length : 0 };
    for (const [index, { id }] of files.entries())
      this.#put(id, { uploadedBytes: 0, sending: index === 0 ? sending : withoutCaption(sending) });
    return this.#enqueue({ group, files, sending, isResumed: false });
  }

  #enqueue(batch: Batch): Promise<string> {
    const sent = this.#uploadQueue.then(() => this.#sendAll(batch));
    this.#uploadQueue = sent;
    return sent;
  }

  /** Shows a warning above the conversation. */
  readonly showWarning = (message: string): void => {
    this.#apply({ kind: 'error-reported', payload: { code: 'NOT_READY', message, fatal: false } });
  };

  #attach(
    scope: DraftScope,
    file: File,
    fileMetadata: Promise<AttachmentMetadata>,
  ): DraftAttachment {
    this.#lastId += 1;
    const id = this.#lastId;
    this.#metadataById.set(id, fileMetadata);
    // A failure is reported when the file is sent.
    fileMetadata.then(
      (known) => this.#put(id, { fileMetadata: known }),
      () => undefined,
    );
    const flags = { isUnchanged: false, isLost: false, isRecording: false };
    return { id, ...scope, file, fileMetadata: null, sending: null, uploadedBytes: null, ...flags };
  }

  #change(next: (file: DraftAttachment) => DraftAttachment | null): void {
    const files = this.#store.getState().draftAttachments.flatMap((file) => next(file) ?? []);
    this.#apply({ kind: 'fields-set', draftAttachments: files });
  }

  #put(id: number, part: Partial<DraftAttachment>): void {
    this.#change((file) => (file.id === id ? { ...file, ...part } : file));
  }

  /** The text goes with the first file, or alone if all files have been removed meanwhile. */
  async #sendAll({ files, group, isResumed, sending }: Batch): Promise<string> {
    let left = sending;
    for (const file of files) {
      // The caption moves on from a file that the user has removed.
      if (left === sending) this.#put(file.id, { sending });
      const sent = await this.#sendOne(file, left, isResumed).catch(() => {
        this.#put(file.id, { isLost: true });
        return t.files.unreadable(sanitizeLine(file.file.name));
      });
      if (sent === null) continue;
      if (typeof sent === 'string' || !sent.ok) {
        this.showWarning(typeof sent === 'string' ? sent : sent.error.message);
        for (const { id } of files) this.#put(id, { uploadedBytes: null, sending: null });
        return left.text;
      }
      this.#detach(file.id);
      left = withoutCaption(sending);
    }
    if (left.text === '') return '';
    const { batchSize: _, ...message } = left;
    const outcome = await this.#requests.sendText({ group, ...message });
    if (!outcome.ok) this.showWarning(outcome.error.message);
    return outcome.ok ? '' : left.text;
  }

  /** Uploads and sends one file. Returns null if the user removed it meanwhile, or a user-facing text if it was held back. */
  async #sendOne(
    { fileMetadata: shown, file, group, id, isUnchanged }: DraftAttachment,
    { batchSize, ...message }: Sending,
    isResumed: boolean,
  ): Promise<Result<MessageId, PeerError> | string | null> {
    const seen = await this.#metadataById.get(id);
    if (seen === undefined) return null;
    // Hold back a file whose metadata could not be stripped, if the user sent it before the warning about that could be shown.
    if (shown === null && seen.metadata === 'kept')
      return t.files.heldBack(sanitizeLine(file.name));
    const { metadata: _, ...fileMetadata } =
      isUnchanged && seen.media === 'picture' ? plainFileMetadata(file) : seen;
    const body = isUnchanged ? file : await bodyOf(file);
    const isReduced = fileMetadata.media === 'picture' && batchSize > 0;
    const reduced = isReduced ? await reducedPictureOf(file, batchSize) : null;
    const begun = await this.#requests.beginFileImport({ group, size: body.size });
    if (!begun.ok) return begun;
    for (let at = 0; at < body.size; at += FILE_CHUNK_BYTES) {
      const bytes = new Uint8Array(await body.slice(at, at + FILE_CHUNK_BYTES).arrayBuffer());
      const taken = await this.#requests.appendToFileImport({ group, bytes });
      if (!taken.ok) return taken;
      if (!this.#metadataById.has(id)) {
        await this.#requests.discardFileImport({ group });
        return null;
      }
      this.#put(id, { uploadedBytes: at + bytes.length });
    }
    return this.#requests.sendFile({
      group,
      ...fileMetadata,
      ...message,
      ...(reduced && { reduced }),
      ...(isResumed && { isResumed }),
    });
  }
}
