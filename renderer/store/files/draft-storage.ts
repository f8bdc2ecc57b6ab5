/** Persists draft attachments (main/groups/group-drafts/draft-files.ts), and restores them at the next start. */
import { FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import { DRAFT_BYTES_MAX, type StoredDraftFile } from '../../../shared/ipc/draft-files.ts';
import type { IpcRequests } from '../requests.ts';
import type { DraftAttachment } from './draft-attachments.ts';

interface Stored {
  readonly key: number;
  /** The state last sent to the main process. */
  readonly file: DraftAttachment;
  readonly size: number;
  /** The bytes that count towards {@link DRAFT_BYTES_MAX}. */
  readonly bytes: number;
}

export class DraftAttachmentStorage {
  readonly #requests: IpcRequests;
  /** Keyed by the renderer's attachment ids. */
  readonly #stored = new Map<number, Stored>();
  #lastKey = 0;
  /** Files are copied one at a time. */
  #copies: Promise<unknown> = Promise.resolve();
  /** A separate queue, so that recordings, which have no other copy, don't wait for the copying of other files. */
  #priorityWrites: Promise<unknown> = Promise.resolve();

  constructor(requests: IpcRequests) {
    this.#requests = requests;
  }

  /** Resolves when all changes so far are persisted. */
  async untilStored(): Promise<void> {
    await Promise.all([this.#copies, this.#priorityWrites]);
  }

  /** `add` restores a file to its draft; it receives null if the content is lost. `onListed` precedes the slow reading. */
  async restore(
    add: (stored: StoredDraftFile, file: File | null) => void,
    onListed: (files: readonly StoredDraftFile[]) => void,
  ): Promise<void> {
    const files = await this.#requests.getDraftFiles();
    onListed(files);
    for (const stored of files) {
      add(stored, stored.isWhole ? await this.#read(stored) : null);
    }
  }

  /** Records that this file is already persisted. */
  adopt(file: DraftAttachment, { key, size }: StoredDraftFile): void {
    this.#lastKey = Math.max(this.#lastKey, key);
    this.#stored.set(file.id, { key, file, size, bytes: file.file.size });
  }

  /** Syncs the disk to hold exactly these files. */
  mirror(files: readonly DraftAttachment[]): void {
    const ids = new Set(files.map(({ id }) => id));
    for (const [id, { file, key }] of this.#stored) {
      if (ids.has(id)) continue;
      this.#stored.delete(id);
      this.#trackWrite(this.#requests.dropDraftFile({ group: file.group, key }));
    }
    for (const file of files) {
      // A chat that is being made has no folder yet.
      if (file.person !== undefined) continue;
      const stored = this.#stored.get(file.id);
      if (stored === undefined) this.#store(file);
      else if (stored.file.isUnchanged !== file.isUnchanged || stored.file.sending !== file.sending)
        this.#saveMetadata({ ...stored, file });
    }
  }

  #store(file: DraftAttachment): void {
    this.#lastKey = Math.max(this.#lastKey + 1, Date.now());
    const used = [...this.#stored.values()].reduce((sum, { bytes }) => sum + bytes, 0);
    const isCopied = file.isRecording || used + file.file.size <= DRAFT_BYTES_MAX;
    const { size } = file.file;
    const stored = { key: this.#lastKey, file, size, bytes: isCopied ? size : 0 };
    this.#saveMetadata(stored);
    if (file.isRecording) this.#trackWrite(this.#copy(stored));
    else if (isCopied) this.#copies = this.#copies.then(() => this.#copy(stored));
  }

  #saveMetadata(stored: Stored): void {
    const { fileMetadata, file, group, id, isRecording, isUnchanged, sending } = stored.file;
    const { thread, topic } = stored.file;
    this.#stored.set(id, stored);
    const { name, type } = file;
    const wave = isRecording && fileMetadata !== null ? [...fileMetadata.thumbnail] : null;
    const { key, size } = stored;
    const metadata = {
      group,
      key,
      topic,
      ...(thread && { thread }),
      name,
      type,
      size,
      isUnchanged,
      wave,
    };
    this.#trackWrite(this.#requests.saveDraftFile({ ...metadata, ...(sending && { sending }) }));
  }

  /**
   * Copies a file's content in chunks. If that is interrupted, its metadata remains, so the next start can name the file to attach again.
   */
  async #copy({ file: { file, group, id }, key }: Stored): Promise<void> {
    for (let at = 0; at < file.size && this.#stored.has(id); at += FILE_CHUNK_BYTES) {
      const chunk = await file
        .slice(at, at + FILE_CHUNK_BYTES)
        .arrayBuffer()
        .catch(() => null);
      if (chunk === null) return;
      if (!(await this.#requests.addToDraftFile({ group, key, bytes: new Uint8Array(chunk) })))
        return;
    }
  }

  async #read({ group, key, name, size, type }: StoredDraftFile): Promise<File | null> {
    const chunks: Blob[] = [];
    for (let at = 0; at < size; at += FILE_CHUNK_BYTES) {
      const chunk = await this.#requests.readDraftFile({ group, key, at });
      if (chunk === null) return null;
      // Blobs are stored outside the JavaScript heap.
      chunks.push(new Blob([chunk as Uint8Array<ArrayBuffer>]));
    }
    const file = new File(chunks, name, { type });
    return file.size === size ? file : null;
  }

  #trackWrite(request: Promise<unknown>): void {
    this.#priorityWrites = Promise.all([this.#priorityWrites, request]).then(() => null);
  }
}
