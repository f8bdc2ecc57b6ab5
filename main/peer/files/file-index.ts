/**
 * The files that a group's undeleted records reference, by message id and by digest, and which of them download automatically:
 * recent ones of up to 100 MB, or all of them on a peer that archives the group's files.
 */
import type { PictureRecord } from '../../../shared/group-info/group-info.ts';
import type { MessageId, PeerKey } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { type SignatureCheck, payloadOf } from '../../../shared/record/payload.ts';
import { hasFile, decodeRecord, expiryOf } from '../../../shared/record/record.ts';
import { must } from '../../../shared/util/assert.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { wallNow } from '../../util/clock.ts';
import { type FileRecord, KnownFile } from './known-file.ts';

const AUTO_DOWNLOAD_BYTES_MAX = 100 * 1024 * 1024;
/** How long after it was sent a file counts as recent. */
export const RECENT_FILE_MS = 7 * DAY_MS;

export interface IndexedRecord {
  readonly message: Message;
  readonly digest: string;
  readonly size: number;
  readonly known: KnownFile;
}

/** What one record says about its file: an undeleted message, or a current picture of the group or a member. */
export interface SentFile {
  readonly kind: 'attachment' | 'picture';
  readonly message: MessageId;
  readonly author: PeerKey;
  readonly sentAt: number;
  readonly digest: string;
  readonly size: number;
  /** The record's random salt. */
  readonly salt: Uint8Array;
  /** Null or missing if its message stays. */
  readonly expiresAt?: number | null;
}

export class FileIndex {
  readonly #sent = new Map<MessageId, SentFile>();
  readonly #deleted = new Set<MessageId>();
  readonly #digests = new Map<MessageId, string>();
  readonly #files = new Map<string, KnownFile>();
  readonly #hasValidSignature: SignatureCheck;
  readonly #keepsAll: boolean;

  constructor(hasValidSignature: SignatureCheck, keepsAll: boolean) {
    this.#hasValidSignature = hasValidSignature;
    this.#keepsAll = keepsAll;
  }

  /** The known files by digest; not a copy. */
  get files(): ReadonlyMap<string, KnownFile> {
    return this.#files;
  }

  /** The files by record, in order of arrival. */
  get sent(): ReadonlyMap<MessageId, SentFile> {
    return this.#sent;
  }

  /** The records whose files were deleted or replaced since the peer started. */
  get deleted(): ReadonlySet<MessageId> {
    return this.#deleted;
  }

  sentWith(digest: string): readonly SentFile[] {
    return (this.#files.get(digest)?.messages ?? []).flatMap((id) => this.#sent.get(id) ?? []);
  }

  digestOf(messageId: MessageId): string | undefined {
    return this.#digests.get(messageId);
  }

  /** Returns null if the message has no file, or is already indexed. Does not check its signature. */
  add(message: Message): IndexedRecord | null {
    if (!hasFile(message.body) || this.#digests.has(message.id)) return null;
    // A peer that lacks the deletion may deliver the whole message again.
    if (this.#deleted.has(message.id)) return null;
    const payload = payloadOf(message.body);
    if (payload.kind !== 'text' || payload.file === undefined) return null;
    const { digest, size } = payload.file;
    const { author, id, sentAt } = message;
    const salt = Uint8Array.from(
      must(decodeRecord(message.body), 'a file message is a valid record').salt,
    );
    const expiresAt = expiryOf(message.body);
    this.#sent.set(id, {
      kind: 'attachment',
      message: id,
      author,
      sentAt,
      digest,
      size,
      salt,
      expiresAt,
    });
    const known = this.#track(id, digest, { author, size, isAutoDownload: false });
    // The author's clock may be ahead.
    known.sentAt = Math.max(known.sentAt, Math.min(message.sentAt, wallNow()));
    known.usedAt = Math.max(known.usedAt, known.sentAt);
    return { message, digest, size, known };
  }

  /**
   * Indexes the current pictures of the group and its members, which download automatically at any age. Returns the pictures
   * that they replace: the caller must {@link remove} those.
   */
  replacePictures(pictures: readonly PictureRecord[]): readonly SentFile[] {
    const currentIds = new Set(pictures.map(({ message }) => message));
    const replaced = [...this.#sent.values()].filter(
      ({ kind, message }) => kind === 'picture' && !currentIds.has(message),
    );
    for (const { at: sentAt, device: author, digest, message, salt, size } of pictures) {
      const known = this.#track(message, digest, { author, size, isAutoDownload: true });
      known.usedAt = wallNow();
      this.#sent.set(message, { kind: 'picture', message, author, sentAt, digest, size, salt });
      // A picture becomes current again if the log voids the pending record that replaced it.
      this.#deleted.delete(message);
    }
    return replaced;
  }

  #track(id: MessageId, digest: string, record: FileRecord): KnownFile {
    const known = this.#files.get(digest) ?? new KnownFile();
    known.track(id, record);
    this.#files.set(digest, known);
    this.#digests.set(id, digest);
    return known;
  }

  /** Lets {@link add} take a record again whose deletion was void. */
  undelete(id: MessageId): void {
    this.#deleted.delete(id);
  }

  /** Removes a deleted record, and returns its file. Null if the record is not indexed, or `by` is not its author. */
  remove(id: MessageId, by: PeerKey): Pick<IndexedRecord, 'digest' | 'known'> | null {
    const digest = this.#digests.get(id) ?? '';
    const known = this.#files.get(digest);
    if (known?.authorOf(id) !== by) return null;
    this.#digests.delete(id);
    if (this.#sent.delete(id)) this.#deleted.add(id);
    known.forget(id);
    if (!known.isReferenced) this.#files.delete(digest);
    return { digest, known };
  }

  /** Checks only age and size. {@link enableAutoDownload} makes the expensive check of the signature. */
  qualifiesForAutoDownload({ message, size }: IndexedRecord): boolean {
    return (
      this.#keepsAll ||
      (wallNow() - message.sentAt < RECENT_FILE_MS && size <= AUTO_DOWNLOAD_BYTES_MAX)
    );
  }

  /** Has no effect if the record was deleted meanwhile, or its signature is invalid. */
  enableAutoDownload({ known, message, size }: IndexedRecord): void {
    if (!this.#digests.has(message.id) || !this.#hasValidSignature(message)) return;
    known.track(message.id, { author: message.author, size, isAutoDownload: true });
  }
}
