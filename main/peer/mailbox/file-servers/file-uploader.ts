/**
 * Keeps a file on the group's servers while an absent device lacks it. Its author uploads it at once. Any holder checks the servers
 * every two days for two weeks, and at any age when a device asks for the file.
 */
import { FILE_CHUNK_BYTES, fileChunkCount } from '../../../../shared/files/chunks.ts';
import { RETENTION_MS } from '../../../../shared/mailbox/state.ts';
import type { MessageId, PeerKey } from '../../../../shared/model.ts';
import { shortIdOf } from '../../../../shared/push/section.ts';
import { MAILED_FILE_BYTES_MAX } from '../../../../shared/record/file-servers.ts';
import { BLOB_POINTER } from '../../../../shared/record/record-types.ts';
import { hasFile } from '../../../../shared/record/record.ts';
import type { FileServerState } from '../../../../shared/status/mailbox.ts';
import { HOUR_MS } from '../../../../shared/util/durations.ts';
import { concatBytes } from '../../../util/bytes.ts';
import type { SentFile } from '../../files/file-index.ts';
import type { LocalFiles } from '../../files/file-server-port.ts';
import type { ServiceParts } from '../../services/parts.ts';
import { newUpload, type UploadState } from '../blob-state.ts';
import { ageOf, type BlobContext, byKind, RECHECK_MS } from './blob-context.ts';
import type { BlobUploader } from './blob-uploader.ts';
import { JobPool } from './job-pool.ts';
import { fileKeyOf, sealPart } from './sealed-blob.ts';

/**
 * Other holders wait this long for the author's upload, then upload the file themselves: the author's app may be too
 * old to upload, or may reach no file server.
 */
const AUTHOR_UPLOAD_WAIT_MS = 30_000;

export interface FileUploaderDeps extends BlobContext, Pick<ServiceParts, 'history' | 'outbox'> {
  readonly files: LocalFiles;
  readonly uploader: BlobUploader;
}

export class FileUploader {
  readonly jobs: JobPool;
  readonly #deps: FileUploaderDeps;
  /** The messages whose blobs have been discarded since startup. */
  readonly #discarded = new Set<MessageId>();

  constructor(deps: FileUploaderDeps) {
    this.#deps = deps;
    this.jobs = new JobPool(deps);
  }

  /** The recent files of which this device has a complete copy, the newest last. */
  get recent(): readonly SentFile[] {
    return this.#heldAmong(isRecent);
  }

  /** The user's recent files that are too large to upload. */
  get oversized(): readonly SentFile[] {
    const { files, self } = this.#deps;
    return [...files.index.sent.values()].filter(
      (file) => file.size > MAILED_FILE_BYTES_MAX && file.author === self && isRecent(file),
    );
  }

  /** Counts the user's files that an absent device lacks, and that are on no server or are still uploading. */
  unpostedAmong(recent: readonly SentFile[]): number {
    if (this.#deps.topology.fileServers.length === 0) return 0;
    const absent = this.#absent;
    return recent.filter((file) => {
      if (file.author !== this.#deps.self || !this.#isMissingOnAny(file, absent)) return false;
      // Don't keep the app open for a failed upload once another person has the file, because every holder retries the upload.
      // A picture is not worth it either.
      if (this.#wasTried(file) && (file.kind === 'picture' || this.isDelivered(file))) return false;
      const needed = this.#wasTried(file) ? 1 : this.#deps.uploader.copiesNeeded;
      return this.#copiesOf(file) < needed || !this.#hasPointer(file);
    }).length;
  }

  /** Whether a device of another person has the file. */
  isDelivered(file: SentFile): boolean {
    const { isSelfPerson, topology } = this.#deps;
    return topology.otherDevices.some(
      ({ member: { key } }) => !isSelfPerson(key) && this.#deviceHasFile(key, file),
    );
  }

  /** A file's upload state. Null unless this is a recent file of the user. */
  transferStateOf(file: SentFile): FileServerState | null {
    const { topology, self, uploader } = this.#deps;
    if (file.author !== self) return null;
    if (!isRecent(file)) return this.#isPointerPublished(file) ? { kind: 'gone' } : null;
    const keys = topology.otherDevices.map(({ member }) => member.key);
    const receivedBy = keys.filter((key) => this.#deviceHasFile(key, file));
    const awaitedBy = keys.filter((key) => !receivedBy.includes(key) && this.#supportsBlobs(key));
    const copies = this.#copiesOf(file);
    const lacksCopies = copies < uploader.copiesNeeded;
    const isDue =
      this.#isMissingOnAny(file, this.#absent) && (lacksCopies || !this.#isPointerPublished(file));
    if (!isDue)
      return { kind: copies === 0 ? 'unneeded' : 'stored', copies, receivedBy, awaitedBy };
    if (lacksCopies && this.#wasTried(file))
      return { kind: 'refused', copies, receivedBy, awaitedBy };
    const served = this.#uploadOf(file)?.served ?? {};
    const bytes = topology.fileServers
      .map((server) => Math.min(file.size, (served[server] ?? 0) * FILE_CHUNK_BYTES))
      .reduce((sum, uploaded) => sum + uploaded, 0);
    const fraction = Math.min(1, bytes / file.size / uploader.copiesNeeded);
    return { kind: 'uploading', fraction, copies, receivedBy, awaitedBy };
  }

  /** Starts the uploads that are due, the smallest first. Returns {@link recent}, which the same scan yields. */
  step(): readonly SentFile[] {
    const { directory, files, topology, self } = this.#deps;
    for (const message of files.index.deleted) this.#discard(message);
    const servers = topology.fileServers;
    if (servers.length === 0) return this.recent;
    const wantedAt = new Map<number, number>();
    for (const { member } of topology.otherDevices) {
      const { wantedAt: at, wants } = this.#deps.deviceState(member.key);
      for (const id of ageOf(at) < RETENTION_MS ? wants : [])
        wantedAt.set(id, Math.max(at, wantedAt.get(id) ?? 0));
    }
    const absent = this.#absent;
    const lastRequestOf = ({ message }: SentFile): number => wantedAt.get(shortIdOf(message)) ?? 0;
    const isRequested = (file: SentFile): boolean =>
      ![0, this.#uploadOf(file)?.servedWant].includes(lastRequestOf(file));
    // Every device needs a picture, even one that was set long before the group had file servers.
    const isUnsentPicture = ({ author, kind, message }: SentFile): boolean =>
      kind === 'picture' && author === self && directory.pointersTo(message, self).length === 0;
    const held = this.#heldAmong(
      (file) => isRecent(file) || isRequested(file) || isUnsentPicture(file),
    );
    const due = held
      .filter(
        (file) =>
          isRequested(file) || (this.#isCheckDue(file) && this.#isMissingOnAny(file, absent)),
      )
      .filter(({ author, size }) => author === self || !this.#deps.isTooCostly(size));
    for (const file of due.toSorted((a, b) => byKind(a, b) || a.size - b.size))
      this.jobs.tryStart(file.message, [...servers, lastRequestOf(file)].join(), () =>
        this.#upload(file, lastRequestOf(file)),
      );
    return held.filter(isRecent);
  }

  /** Called at the start: discards the uploads whose files were deleted, replaced or have expired, and forgets old ones unless their files will expire. */
  async pruneUploads(): Promise<void> {
    const { files, mailStore } = this.#deps;
    for (const [message, { checkedAt }] of Object.entries(mailStore.data.blobs.files)) {
      const file = files.index.sent.get(message);
      if (file === undefined && (await this.#isObsolete(message))) this.#discard(message);
      else if (!file?.expiresAt && ageOf(Math.max(checkedAt, file?.sentAt ?? 0)) > RETENTION_MS)
        delete mailStore.data.blobs.files[message];
    }
  }

  /** Whether a record is erased, or is a picture that is no longer current. */
  async #isObsolete(messageId: MessageId): Promise<boolean> {
    const { files, history } = this.#deps;
    const record = await history.find(messageId);
    return record !== null && !hasFile(record.body) && !files.index.sent.has(messageId);
  }

  #discard(messageId: MessageId): void {
    const { directory, topology, self, mailStore, uploader } = this.#deps;
    if (this.#discarded.has(messageId) || this.jobs.isRunning(messageId)) return;
    this.#discarded.add(messageId);
    const upload = mailStore.data.blobs.files[messageId];
    const ownPointer = directory
      .pointersTo(messageId, self)
      .find(({ record }) => record.author === self);
    delete mailStore.data.blobs.files[messageId];
    if (upload !== undefined && upload.sentTo.length > 0) uploader.discard(upload);
    else if (ownPointer !== undefined)
      uploader.discard({ parts: [...ownPointer.parts], sentTo: [...topology.fileServers] });
  }

  #heldAmong(isChosen: (file: SentFile) => boolean): readonly SentFile[] {
    const { blobs, index } = this.#deps.files;
    return [...index.sent.values()].filter((file) => {
      const isMailable = file.size > 0 && file.size <= MAILED_FILE_BYTES_MAX;
      const held = isMailable && isChosen(file) ? blobs.presenceOf(file.digest) : null;
      return held?.isWhole === true && held.size === file.size;
    });
  }

  get #absent(): readonly PeerKey[] {
    return this.#deps.topology.absent
      .map(({ member }) => member.key)
      .filter((key) => this.#supportsBlobs(key));
  }

  #supportsBlobs(device: PeerKey): boolean {
    return this.#deps.deviceState(device).isAble !== false;
  }

  #isMissingOnAny(file: SentFile, devices: readonly PeerKey[]): boolean {
    return devices.some((key) => !this.#deviceHasFile(key, file));
  }

  #deviceHasFile(device: PeerKey, { author, digest, message }: SentFile): boolean {
    const { deviceState, files } = this.#deps;
    return (
      deviceState(device).has.includes(shortIdOf(message)) ||
      files.holders.of(digest, [author]).includes(device)
    );
  }

  #uploadOf({ message }: SentFile): UploadState | undefined {
    return this.#deps.mailStore.data.blobs.files[message];
  }

  /** Whether an upload of the file has run to its end, with or without success. */
  #wasTried(file: SentFile): boolean {
    const hasEnded =
      (this.#uploadOf(file)?.checkedAt ?? 0) > 0 && !this.jobs.isRunning(file.message);
    return hasEnded || this.jobs.hasFailed(file.message);
  }

  #copiesOf(file: SentFile): number {
    const upload = this.#uploadOf(file);
    return upload === undefined
      ? 0
      : this.#deps.uploader.copiesOf(upload, fileChunkCount(file.size));
  }

  #isCheckDue(file: SentFile): boolean {
    const { directory, self, uploader, wakeWithin } = this.#deps;
    const upload = this.#uploadOf(file);
    if (upload !== undefined) {
      // Only the author retries a missing second copy at once, and only in the file's first hour. Otherwise that waits for the next check,
      // because each attempt at a refusing server wastes the upload of a part.
      const isNew = file.author === self && ageOf(file.sentAt) < HOUR_MS;
      const lacksCopies = this.#copiesOf(file) < (isNew ? uploader.copiesNeeded : 1);
      return lacksCopies || !this.#hasPointer(file) || ageOf(upload.checkedAt) >= RECHECK_MS;
    }
    const age = ageOf(file.sentAt);
    if (file.author === self || age >= RECHECK_MS) return true;
    if (age >= AUTHOR_UPLOAD_WAIT_MS)
      return directory.pointersTo(file.message, file.author).length === 0;
    wakeWithin(AUTHOR_UPLOAD_WAIT_MS - age);
    return false;
  }

  /** Whether a pointer with the hashes of this device's upload exists. */
  #hasPointer(file: SentFile): boolean {
    const { directory, self } = this.#deps;
    const parts = this.#uploadOf(file)?.parts.join();
    return [file.author, self].some((first) =>
      directory.pointersTo(file.message, first).some((pointer) => pointer.parts.join() === parts),
    );
  }

  /** Whether the blob's pointer has reached a relay or another member. Until then, no other device can find the blob. */
  #isPointerPublished({ message }: SentFile): boolean {
    const { directory, self, mailStore } = this.#deps;
    const id = directory.pointersTo(message, self)[0]?.record.id;
    if (id === undefined) return false;
    const { deposits, own } = mailStore.data;
    const isOnlyHere = own.some((record) => record.id === id && record.deliveredTo.length === 0);
    return !isOnlyHere || deposits.some(({ ids }) => ids.includes(id));
  }

  async #upload(file: SentFile, wantedAt: number): Promise<boolean> {
    const { announce, files, outbox, self, mailStore, uploader, wakeWithin } = this.#deps;
    const { author, message, size } = file;
    const upload = (mailStore.data.blobs.files[message] ??= newUpload());
    this.#discarded.delete(message);
    const { checkedAt } = upload;
    let pointerWrite: Promise<boolean> | undefined;
    const isStored = await uploader.upload(upload, {
      partCount: fileChunkCount(size),
      isRenewal: author !== self,
      sealedPart: (index) => this.#seal(file, index),
      onProgress: () => {
        wakeWithin(0);
        if (this.#copiesOf(file) === 0) return;
        // One copy is enough for the other members to start downloading, and a browser tab may be closed before the second is complete.
        this.jobs.moveToBackground(message);
        if (!this.#hasPointer(file) && files.index.sent.has(message))
          pointerWrite ??= outbox.sendWithoutEvent(BLOB_POINTER, {
            target: message,
            parts: upload.parts,
          });
      },
    });
    if (upload.checkedAt !== checkedAt) {
      upload.servedWant = wantedAt;
      // Post a letter, because the device that requested the file retries its download when it receives a new letter.
      if (wantedAt > 0 && upload.sentTo.length > 0) {
        // Pictures are requested by the dozen, so they share the next receipt.
        if (file.kind === 'picture') mailStore.requireReceipt('due');
        else announce();
      }
    }
    return (await pointerWrite) !== false && isStored;
  }

  /**
   * A part holds one chunk, and the first part begins with the manifest. The file store verifies both, so this key never encrypts different
   * bytes.
   */
  async #seal(file: SentFile, index: number): Promise<Uint8Array | null> {
    const { blobs, index: fileIndex } = this.#deps.files;
    const manifest = await blobs.manifestOf(file.digest);
    const chunk = await blobs.readChunk(file.digest, index);
    if (manifest === null || chunk === null || !fileIndex.sent.has(file.message)) return null;
    const position = { index, isLast: index === fileChunkCount(file.size) - 1 };
    return sealPart(fileKeyOf(file), position, index === 0 ? concatBytes(manifest, chunk) : chunk);
  }
}

function isRecent({ sentAt }: SentFile): boolean {
  return ageOf(sentAt) < RETENTION_MS;
}
