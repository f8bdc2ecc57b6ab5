/**
 * Handles the renderer's file requests for one open group. The renderer streams outgoing files in parts, and reads the
 * bytes of complete files. It never supplies a path.
 */
import type { Attachment } from '../../../shared/files/attachment.ts';
import { FILE_BYTES_MAX } from '../../../shared/files/chunks.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ResponseTo, GroupArgs } from '../../../shared/ipc/requests.ts';
import type { MessageId, PeerError } from '../../../shared/model.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { streamChunks, type CompleteFile } from '../../peer/files/complete-file.ts';
import type { FileImport } from '../../peer/files/import.ts';
import type { ExportFiles } from '../../view/export-source.ts';
import { fileErrorText, localised, notReady } from '../error-text.ts';
import type { PeerHandle } from '../peer-handle/peer-handle.ts';

export class GroupFiles {
  readonly #peerHandle: PeerHandle;
  /** The file import in progress. A new import discards it, because a reloaded renderer does not know about its earlier import. */
  #import: FileImport | null = null;

  constructor(peerHandle: PeerHandle) {
    this.#peerHandle = peerHandle;
  }

  async beginFileImport({ size }: GroupArgs<'beginFileImport'>): Promise<Result<null, PeerError>> {
    await this.discardFileImport();
    if (size > FILE_BYTES_MAX) return notReady(t.files.tooLarge);
    return catchingDiskErrors(async () => {
      const { files } = await this.#peerHandle.whenRunning();
      if ((await files.hasRoom(size)) === false) return notReady(t.files.noRoom);
      this.#import = await files.startImport();
      return this.#import === null ? notReady(t.errors.notOpen) : ok(null);
    });
  }

  appendToFileImport({ bytes }: GroupArgs<'appendToFileImport'>): Promise<Result<null, PeerError>> {
    return catchingDiskErrors(async () => {
      const isAdded = await this.#import?.add(bytes);
      if (isAdded === true) return ok(null);
      await this.discardFileImport();
      return notReady(isAdded === false ? t.files.tooLarge : t.files.notTaken);
    });
  }

  async discardFileImport(): Promise<null> {
    const fileImport = this.#import;
    this.#import = null;
    // Leftovers are removed when the group is next opened.
    await fileImport?.drop().catch(() => null);
    return null;
  }

  sendFile({
    isThreadOnly,
    replyTo,
    reducedPicture,
    tap,
    text,
    thread,
    topic,
    ...attachment
  }: GroupArgs<'sendFile'>): Promise<ResponseTo<'sendFile'>> {
    return catchingDiskErrors(async () => {
      const fileImport = this.#import;
      this.#import = null;
      if (fileImport === null) return notReady(t.files.notTaken);
      const { size } = fileImport;
      const file = { ...attachment, size, digest: await fileImport.end() };
      const { messages } = await this.#peerHandle.whenRunning();
      return localised(
        await messages.sendFile(file, {
          text,
          replyTo: replyTo ?? undefined,
          reducedPicture,
          isThreadOnly,
          tap,
          thread,
          topic,
        }),
      );
    });
  }

  async findSentFile({ tap }: GroupArgs<'findSentFile'>): Promise<MessageId | null> {
    return tap === undefined
      ? null
      : (await this.#peerHandle.whenRunning()).messages.messageOf(tap);
  }

  async getFile({ message }: GroupArgs<'getFile'>): Promise<ResponseTo<'getFile'>> {
    return (await this.#whenFilesLoaded()).stateOf(message);
  }

  async readFilePart({
    at,
    length,
    message,
  }: GroupArgs<'readFilePart'>): Promise<ResponseTo<'readFilePart'>> {
    await this.#whenFilesLoaded();
    const file = this.completeFile(message);
    return file === null || at >= file.size ? null : file.read(at, length).catch(() => null);
  }

  async setDownloadRequested({ isOn, message }: GroupArgs<'setDownloadRequested'>): Promise<null> {
    (await this.#whenFilesLoaded()).setDownloadRequested(message, isOn);
    return null;
  }

  async markPlayed({ message }: GroupArgs<'markPlayed'>): Promise<null> {
    (await this.#whenFilesLoaded()).markPlayed(message);
    return null;
  }

  async evictFile({ evenIfLastCopy, message }: GroupArgs<'evictFile'>): Promise<boolean> {
    return (await this.#whenFilesLoaded()).evict(message, evenIfLastCopy);
  }

  /** Asks the other peers whether they have a message's file. Replies reach the renderer as events. */
  async findHolders(messageId: MessageId): Promise<void> {
    (await this.#whenFilesLoaded()).findHolders(messageId);
  }

  /** Waits until the files are loaded: a suspended or starting peer would report every file as missing. */
  async #whenFilesLoaded(): Promise<Peer['files']> {
    const { files } = await this.#peerHandle.whenRunning();
    await files.loaded;
    return files;
  }

  /** Copies a file from another group into this one, and sends it. */
  forward(
    attachment: Attachment,
    file: CompleteFile,
    caption: Pick<GroupArgs<'forwardFile'>, 'tap' | 'text'> & {
      readonly expiresAt?: number | null;
    },
  ): Promise<ResponseTo<'forwardFile'>> {
    return catchingDiskErrors(async () => {
      const { files, messages } = await this.#peerHandle.whenRunning();
      if ((await files.hasRoom(file.size)) === false) return notReady(t.files.noRoom);
      const fileImport = await files.startImport();
      if (fileImport === null) return notReady(t.errors.notOpen);
      try {
        for await (const piece of streamChunks(file)) await fileImport.add(piece);
      } catch (error) {
        await fileImport.drop();
        throw error;
      }
      const copied = { ...attachment, digest: await fileImport.end() };
      return localised(await messages.sendFile(copied, { ...caption, withoutMentions: true }));
    });
  }

  /** Creates a temporary copy of a message's file for another program, and returns its path. */
  createTemporaryCopy(messageId: MessageId, name: string): Promise<Result<string, PeerError>> {
    return catchingDiskErrors(async () => {
      const files = await this.#whenFilesLoaded();
      const { size } = files.stateOf(messageId) ?? { size: 0 };
      if ((await files.hasRoom(size)) === false) return notReady(t.files.noRoomToOpen);
      const path = await files.createTemporaryCopy(messageId, name);
      return path === null ? notReady(t.files.notHere) : ok(path);
    });
  }

  forExport(): ExportFiles {
    return {
      open: async (message) => {
        await this.#whenFilesLoaded();
        return this.completeFile(message);
      },
      hold: {
        renew: async (messages) => (await this.#whenFilesLoaded()).holdForExport(messages),
        release: async () => this.#peerHandle.newestInstance.files.releaseExportHold(),
      },
    };
  }

  /** A message's file; null until it is complete. */
  completeFile(messageId: MessageId): CompleteFile | null {
    const state = this.#peerHandle.memory.files.stateOf(messageId);
    if (state === null || state.localBytes < state.size) return null;
    const read = async (from: number, length: number): Promise<Uint8Array> =>
      (await this.#peerHandle.whenRunning()).files.read(messageId, from, length);
    return { size: state.size, read };
  }
}

/** Converts a disk error into a rejection. */
async function catchingDiskErrors<Value>(
  work: () => Promise<Result<Value, PeerError>>,
): Promise<Result<Value, PeerError>> {
  try {
    return await work();
  } catch (error) {
    return notReady(t.files.notCopied(fileErrorText(error)));
  }
}
