/** Draft attachments: files that the user is about to send. They stay with their place when the user switches away. */
import { FILE_BYTES_MAX } from '../../../shared/files/chunks.ts';
import type { PendingSend, StoredDraftFile } from '../../../shared/ipc/draft-files.ts';
import { t } from '../../../shared/i18n/texts.ts';
import {
  type AttachmentMetadata,
  probeAttachment,
  reducedPictureOf,
  recordingMetadata,
} from './file-metadata.ts';
import { onBeforeQuit, onBeforeUnload } from '../before-unload.ts';
import { DraftAttachmentStorage } from './draft-storage.ts';
import { type Caption, FileSender, type FileSenderDeps, hasMailbox } from './file-sender.ts';
import type { SendOrder } from './send-order.ts';
import { belongsTo, draftArgsOf, isSamePlace, type Place } from '../composer/place.ts';
import type { StateStore } from '../state-store.ts';

export interface DraftAttachment extends Place {
  readonly id: number;
  readonly file: File;
  /** Null until the file has been probed. */
  readonly fileMetadata: AttachmentMetadata | null;
  /** Send the picture as a plain file, byte for byte. */
  readonly isUnchanged: boolean;
  /** Null until the user sends the file. */
  readonly sending: PendingSend | null;
  readonly uploadedBytes: number;
  /** The file was changed, moved or deleted after being attached, and is no longer readable. */
  readonly isLost: boolean;
  /** A voice recording, of which no other copy exists. */
  readonly isRecording: boolean;
}

/** Attaching more files than this needs confirmation, and they share one card. */
export const MANY_ATTACHMENTS = 20;

/** A voice message recorded in this app. */
export interface VoiceRecording extends Place {
  readonly file: File;
  readonly fileMetadata: AttachmentMetadata;
}

/** The public arrow-function members of {@link DraftAttachments}, which the store spreads into its actions. */
export type DraftAttachmentActions = Omit<DraftAttachments, 'moveToChat' | 'start' | 'unsentAt'>;

/** Keeps the store's `draftAttachments`: probes each file, persists it, and hands it to the {@link FileSender}. */
export class DraftAttachments {
  readonly #store: StateStore;
  readonly #metadataById = new Map<number, Promise<AttachmentMetadata>>();
  readonly #storage: DraftAttachmentStorage;
  readonly #sender: FileSender;
  readonly #order: SendOrder;
  #lastId = 0;
  #probeQueue: Promise<unknown> = Promise.resolve();
  #reduceQueue: Promise<unknown> = Promise.resolve();

  constructor(deps: Omit<FileSenderDeps, 'detach' | 'metadataOf' | 'update'>) {
    const { order, requests, store } = deps;
    this.#store = store;
    this.#order = order;
    this.#storage = new DraftAttachmentStorage(requests);
    this.#sender = new FileSender({
      ...deps,
      metadataOf: (id) => this.#metadataById.get(id),
      update: (id, part) => this.#update(id, part),
      detach: (id) => this.#detach(id),
    });
  }

  /** Restores the stored attachments and starts persisting changes. Returns a function that stops this. */
  start(): () => void {
    const restored: DraftAttachment[] = [];
    void this.#storage
      .restore(
        (stored, file) => restored.push(this.#restore(stored, file)),
        (files) => this.#order.restore(files),
      )
      .then(() => this.#sender.resume(restored));
    const stopMirror = this.#store.subscribe(({ draftAttachments }, before) => {
      if (draftAttachments !== before.draftAttachments) this.#storage.mirror(draftAttachments);
    });
    const stopBeforeUnload = onBeforeUnload(() => {
      this.#sender.onUnloading();
      return this.#storage.untilStored();
    });
    const stopBeforeQuit = onBeforeQuit(() => this.#sender.whenIdle());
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
    this.#store.setFields({ discardedRecording: discarded });

  /** Attaches files to a draft. Many files need confirmation, unless `isConfirmed`. */
  readonly attachFiles = (place: Place, all: readonly File[], isConfirmed = false): void => {
    const files = all.filter(({ size }) => size <= FILE_BYTES_MAX);
    if (files.length < all.length) this.#store.showWarning(t.files.tooLarge);
    if (files.length > MANY_ATTACHMENTS && !isConfirmed) {
      this.#store.setFields({ dialog: { kind: 'many-files', files, to: place } });
      return;
    }
    this.#add(files.map((file) => this.#attach(place, file, this.#probe(file))));
    this.#reduceQueue = Promise.all([this.#reduceQueue, this.#probeQueue]).then(() =>
      this.#reduceAhead(place),
    );
  };

  /** Moves the files that have waited for a chat of two into its draft, where they are stored. */
  moveToChat(person: Place, chat: Place): void {
    const { dialog } = this.#store.getState();
    if (dialog?.kind === 'many-files' && isSamePlace(dialog.to, person))
      this.#store.setFields({ dialog: { ...dialog, to: chat } });
    this.#change((file) =>
      isSamePlace(file, person) ? { ...file, ...chat, person: undefined } : file,
    );
  }

  /** Makes the reduced pictures while the user writes the caption, as they are the slowest part of sending. */
  async #reduceAhead(place: Place): Promise<void> {
    const state = this.#store.getState();
    if (!hasMailbox(state, place.group)) return;
    const shown = state.draftAttachments.filter((file) => belongsTo(state, file, place));
    // The size limit depends on the batch's file count, which is unknown for a batch that is already uploading.
    if (shown.some(({ sending }) => sending !== null)) return;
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
    this.#store.setFields({ draftAttachments: [...draftAttachments, ...attached] });
  }

  #restore(stored: StoredDraftFile, file: File | null): DraftAttachment {
    const { isUnchanged, name, sending, wave } = stored;
    const place = draftArgsOf(stored);
    let restored: DraftAttachment;
    if (file === null) {
      const gone = Promise.reject(new Error('the draft attachment has no stored content'));
      restored = { ...this.#attach(place, new File([], name), gone), isLost: true };
    } else if (wave === null) {
      restored = { ...this.#attach(place, file, this.#probe(file)), isUnchanged };
    } else {
      restored = this.#recording({
        ...place,
        file,
        fileMetadata: recordingMetadata(name, Uint8Array.from(wave)),
      });
    }
    if (sending !== undefined) restored = { ...restored, sending };
    this.#storage.adopt(restored, stored);
    this.#add([restored]);
    return restored;
  }

  #recording({ fileMetadata, file, ...place }: VoiceRecording): DraftAttachment {
    return {
      ...this.#attach(place, file, Promise.resolve(fileMetadata)),
      fileMetadata,
      isRecording: true,
    };
  }

  /** Attaches a recording to its draft, for playback and sending. */
  readonly attachRecording = (recording: VoiceRecording): DraftAttachment => {
    const recorded = this.#recording(recording);
    this.#add([recorded]);
    return recorded;
  };

  /** Sends a recording as a message of its own. */
  readonly sendRecording = async ({
    replyTo,
    ...recorded
  }: VoiceRecording & Pick<Caption, 'replyTo'>): Promise<void> => {
    await this.#sender.send(recorded, [this.attachRecording(recorded)], { text: '', replyTo });
  };

  /** Sends a file as a message of its own, and leaves the draft as it is. False if that failed, and the file is in the draft. */
  readonly sendFileAsMessage = async (place: Place, file: File): Promise<boolean> => {
    const attached = this.#attach(place, file, this.#probe(file));
    this.#add([attached]);
    await this.#sender.send(place, [attached], { text: '', replyTo: null });
    return !this.#metadataById.has(attached.id);
  };

  /** Sets whether the draft's pictures are sent as plain files, byte for byte. */
  readonly setSendUnchanged = (place: Place, isUnchanged: boolean): void => {
    const unsent = new Set(this.unsentAt(place));
    this.#change((file) => (unsent.has(file) ? { ...file, isUnchanged } : file));
  };

  /** The attachments of a draft that the user has not sent yet. */
  unsentAt(place: Place): readonly DraftAttachment[] {
    const state = this.#store.getState();
    return state.draftAttachments.filter(
      (file) => belongsTo(state, file, place) && file.sending === null,
    );
  }

  /** Removes an attachment, even during its upload. */
  readonly detachFile = (id: number): void => {
    if (this.#sender.isSubmitted(id)) return;
    const attachment = this.#store.getState().draftAttachments.find((file) => file.id === id);
    if (attachment !== undefined) this.#sender.passCaptionOn(attachment);
    this.#detach(id);
    if (attachment?.isRecording !== true || attachment.fileMetadata === null) return;
    const { fileMetadata, file } = attachment;
    this.#store.setFields({
      discardedRecording: { fileMetadata, file, ...draftArgsOf(attachment) },
    });
  };

  #detach(id: number): void {
    this.#metadataById.delete(id);
    this.#change((file) => (file.id === id ? null : file));
  }

  /** Sends all of the draft's attachments, the first with the text. Returns the text if it was not sent, else an empty string. */
  readonly sendFiles = (place: Place, caption: Caption): Promise<string> =>
    this.#sender.send(place, this.unsentAt(place), caption);

  #attach(place: Place, file: File, fileMetadata: Promise<AttachmentMetadata>): DraftAttachment {
    this.#lastId += 1;
    const id = this.#lastId;
    this.#metadataById.set(id, fileMetadata);
    // A failure is reported when the file is sent.
    fileMetadata.then(
      (probed) => this.#update(id, { fileMetadata: probed }),
      () => undefined,
    );
    const flags = { isUnchanged: false, isLost: false, isRecording: false };
    return { id, ...place, file, fileMetadata: null, sending: null, uploadedBytes: 0, ...flags };
  }

  #change(next: (file: DraftAttachment) => DraftAttachment | null): void {
    const files = this.#store.getState().draftAttachments.flatMap((file) => next(file) ?? []);
    this.#store.setFields({ draftAttachments: files });
  }

  #update(id: number, part: Partial<DraftAttachment>): void {
    this.#change((file) => (file.id === id ? { ...file, ...part } : file));
  }
}
