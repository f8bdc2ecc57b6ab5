/**
 * File sharing for one group: connects the file index, the blob store, the transfer protocol and the quota, and offers
 * the user's file commands by message id.
 */
import { files } from '#platform/files';
import { MIN_OTHER_REPLICAS } from '../../../shared/files/replica-placement.ts';
import type { PictureRecord } from '../../../shared/group-info/group-info.ts';
import type { MessageId, PeerId, PeerKey } from '../../../shared/model.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import type { SignatureCheck } from '../../../shared/record/payload.ts';
import { hasFile, deletedIdIn } from '../../../shared/record/record.ts';
import { isOnServer } from '../../../shared/status/mailbox.ts';
import type { FileState } from '../../../shared/status/peer.ts';
import { wallNow, yieldToEventLoop } from '../../util/clock.ts';
import type { Guard } from '../../util/guard.ts';
import type { Logger } from '../../util/logger.ts';
import type { ConnectionManager } from '../network/connection-manager.ts';
import type { PeerEvent } from '../peer-event.ts';
import { BlobStore, type BlobStoreListener } from './blob-store.ts';
import { UnreadableFileError } from './complete-file.ts';
import { FileChangeThrottle } from './change-throttle.ts';
import {
  DEFAULT_QUOTA_BYTES,
  DiskQuota,
  type EvictionCandidate,
  type QuotaTenant,
} from './disk-quota.ts';
import { DownloadPreferences } from './download-preferences.ts';
import { DownloadQueue } from './download-queue.ts';
import { evictionCandidates, precedingPeers, RECENT_USE_MS } from './eviction.ts';
import { FileExchange } from './exchange.ts';
import { ExportHold, type FetchProgress } from './export-hold.ts';
import { FileIndex, type IndexedRecord, RECENT_FILE_MS } from './file-index.ts';
import { HolderRegistry } from './holders.ts';
import type { FileImport } from './import.ts';
import type { FileServerPort, LocalFiles } from './file-server-port.ts';
import { ExpiryMarkers, MarkerFiles } from './marker-files.ts';

/** The `.noindex` suffix makes the system's search indexer skip the folder. */
export const BLOB_FOLDER = 'files.noindex';
/** The marker of an audio file that the user has played. */
const PLAYED = '.heard';

/** Limit on automatic repairs, since a virus scanner may remove a file every time. Further downloads need a request. */
const REPAIRS_MAX = 3;
/** Stored records processed before yielding to the event loop. */
const RECORDS_AT_ONCE = 256;
/**
 * Until the stored records are loaded, incoming frames are queued. A frame is dropped if the queue has this length, or if it
 * is longer than a FIND; its sender retries.
 */
const DEFERRED_MAX = 10_000;
const FIND_BYTES = 33;

export interface FileSharingDeps {
  readonly guard: Guard;
  /** This peer's public key. */
  readonly self: PeerKey;
  readonly options: FileSharingOptions;
  readonly connections: () => ConnectionManager | null;
  readonly emit: (event: PeerEvent) => void;
  /** Whether the peer is closing, or its store has failed. */
  readonly isClosingOrFailed: () => boolean;
  readonly hasValidSignature: SignatureCheck;
  /** A learner (a non-voting member, such as a browser) may serve a file, but its copy never counts, because its storage can vanish. */
  readonly isLearner: (key: PeerKey) => boolean;
  /** Whether a key belongs to one of the user's devices, whose copy does not count as a delivery. */
  readonly isSelfPerson: (key: PeerKey) => boolean;
  /** Whether a peer has been a voter for at least `newVoterMs`. Only such a peer's copy counts. */
  readonly isLongTimeVoter: (key: PeerKey) => boolean;
  /** The picture of the group or of a member may have arrived or vanished. */
  readonly onPicture: () => void;
}

/** The part of `PeerOptions` that is about files. */
export interface FileSharingOptions {
  readonly data: string;
  readonly quota?: DiskQuota;
  readonly keepFiles?: number | null;
  readonly logger: Logger;
}

/** The components that exist only after loading has finished, and until closing. */
interface Components {
  readonly blobs: BlobStore;
  readonly markers: MarkerFiles;
  readonly expiryMarkers: ExpiryMarkers;
  readonly preferences: DownloadPreferences;
  readonly holders: HolderRegistry;
  readonly exchange: FileExchange;
  readonly downloads: DownloadQueue;
}

export class FileSharing implements QuotaTenant {
  /**
   * Resolves once the stored records and the blob folder are read, or the peer is closed. Until then no file is known.
   */
  readonly loaded: Promise<void>;
  readonly #deps: FileSharingDeps;
  readonly #index: FileIndex;
  readonly #changes = new FileChangeThrottle((digest, change) => {
    const kind = change === 'bytes' ? 'file' : 'file-holders';
    this.#deps.emit({ kind, ...this.#stateOf(digest) });
    if (this.#isPicture(digest)) this.#deps.onPicture();
  });
  readonly #quota: DiskQuota;
  readonly #exportHold = new ExportHold({
    download: (digest) => this.#downloadForExport(digest),
    stateOf: (digest) => this.#stateOf(digest),
    onEnded: () => void this.#quota.evictToLimit(),
  });
  #components: Components | null = null;
  /** Work deferred until the load ends, in order; null afterwards. */
  #deferred: (() => void)[] | null = [];
  #endLoad: () => void = () => undefined;
  #isClosed = false;
  #mailer: FileServerPort | null = null;
  #pictures: readonly PictureRecord[] = [];

  constructor(deps: FileSharingDeps) {
    this.#deps = deps;
    const { keepFiles = null, quota } = deps.options;
    this.#index = new FileIndex(deps.hasValidSignature, keepFiles !== null);
    this.#quota = quota ?? new DiskQuota(() => keepFiles ?? DEFAULT_QUOTA_BYTES);
    this.loaded = new Promise((resolve) => {
      this.#endLoad = resolve;
    });
  }

  /**
   * Indexes the stored file and deletion records, and opens the blob store. The peer's startup does not wait for this.
   */
  async load(
    stored: AsyncIterable<readonly Message[]> | Iterable<readonly Message[]>,
    mayLackRecords = false,
  ): Promise<void> {
    const recent: IndexedRecord[] = [];
    for await (const messages of stored) {
      await this.#inSlices(messages, (message) => {
        const record = this.#applyRecord(message);
        if (record !== null && this.#index.qualifiesForAutoDownload(record)) recent.push(record);
      });
    }
    // The reads also end early if the log store has failed or closed. The index is then incomplete, and opening the blob
    // store would remove every file that it lacks.
    await yieldToEventLoop();
    if (this.#hasEnded) return;
    this.#index.replacePictures(this.#pictures);
    const folder = files.join(this.#deps.options.data, BLOB_FOLDER);
    const sizesOf = (digest: string): readonly number[] =>
      this.#index.files.get(digest)?.sizes ?? [];
    const blobs = await BlobStore.open(folder, sizesOf, this.#onBlobChange, mayLackRecords);
    const markers = await MarkerFiles.open(folder);
    // Signatures are checked only for files that are still missing.
    const missing = recent.filter(({ digest }) => blobs.presenceOf(digest)?.isWhole !== true);
    await this.#inSlices(missing, (record) => this.#index.enableAutoDownload(record));
    if (this.#hasEnded) {
      blobs.close();
      return;
    }
    this.#components = this.#assemble(blobs, markers);
    for (const digest of this.#index.files.keys()) this.#markExpiry(digest);
    this.#quota.add(this);
    this.#components.downloads.resume();
    const deferred = this.#deferred ?? [];
    this.#deferred = null;
    for (const work of deferred) work();
    if (this.#pictures.length > 0) this.#deps.onPicture();
    this.#endLoad();
  }

  /** Null detaches the mailbox. Resolves after the load; with null if the group is closed by then. */
  async setMailer(mailer: FileServerPort | null): Promise<LocalFiles | null> {
    this.#mailer = mailer;
    await this.loaded;
    return (
      this.#components && {
        ...this.#components,
        index: this.#index,
        onChunkStored: (digest) => this.#deps.guard(() => this.#onPartStored(digest, null)),
        onTransferStateChanged: (digest) =>
          this.#afterLoad(() => this.#changes.add(digest, 'bytes')),
      }
    );
  }

  get #hasEnded(): boolean {
    return this.#isClosed || this.#deps.isClosingOrFailed();
  }

  async #inSlices<Item>(items: readonly Item[], work: (item: Item) => void): Promise<void> {
    for (let at = 0; at < items.length && !this.#hasEnded; at += RECORDS_AT_ONCE) {
      for (const item of items.slice(at, at + RECORDS_AT_ONCE)) work(item);
      await yieldToEventLoop();
    }
  }

  #assemble(blobs: BlobStore, markers: MarkerFiles): Components {
    const preferences = new DownloadPreferences(markers);
    const holders = new HolderRegistry(markers);
    const exchange: FileExchange = new FileExchange({
      guard: this.#deps.guard,
      blobs,
      onProgress: (digest) => this.#onFileChanged(digest),
      begin: (digest, size, list) => downloads.begin(digest, size, list),
      connections: () => this.#deps.connections(),
      firstChunk: Number.parseInt(this.#deps.self.slice(0, 8), 16),
      findFile: (digest) => this.#index.files.get(digest),
      onHolderReport: (digest, key, hasAll) => {
        if (hasAll) this.#mailer?.onHolder(digest, key);
        if (!this.#index.files.has(digest)) return;
        const hasChanged = holders.track(digest, key, hasAll, this.#isOwn(digest));
        const isOtherPerson = !this.#deps.isSelfPerson(key);
        const isFirstDelivery = hasAll && isOtherPerson && holders.markDelivered(digest);
        if (hasChanged || isFirstDelivery) this.#changes.add(digest, 'holders');
      },
      onPartResult: (digest, failure) =>
        this.#deps.guard(() => this.#onPartStored(digest, failure)),
    });
    const downloads: DownloadQueue = new DownloadQueue({
      guard: this.#deps.guard,
      onFileChanged: (digest) => this.#onFileChanged(digest),
      exchange,
      knownFiles: this.#index.files,
      quota: this.#quota,
      blobs,
      preferences,
    });
    const expiryMarkers = new ExpiryMarkers(markers);
    return { downloads, exchange, expiryMarkers, holders, markers, blobs, preferences };
  }

  #markExpiry(digest: string): void {
    this.#components?.expiryMarkers.update(digest, this.#index.sentWith(digest));
  }

  async close(): Promise<void> {
    const components = this.#components;
    this.#exportHold.close();
    this.#isClosed = true;
    this.#components = null;
    this.#deferred = null;
    this.#endLoad();
    this.#quota.remove(this);
    this.#changes.close();
    if (components === null) return;
    for (const part of [components.downloads, components.exchange, components.blobs]) part.close();
    await components.markers.written();
  }

  #afterLoad(work: (components: Components) => void): void {
    if (this.#components !== null) work(this.#components);
    else this.#deferred?.push(() => this.#afterLoad(work));
  }

  /** Handles a new message, pending or final. */
  apply(message: Message): void {
    if (!hasFile(message.body) && deletedIdIn(message.body) === null) return;
    this.#afterLoad(({ downloads, exchange, holders, preferences }) => {
      const record = this.#applyRecord(message);
      if (record === null) return;
      const { digest, known } = record;
      this.#markExpiry(digest);
      downloads.updateUsage(digest);
      if (this.#isDownloaded(digest)) {
        // Other peers may have the file through a message that has not arrived here yet.
        if (holders.undelivered.has(digest)) exchange.find(digest);
        void this.#quota.evictToLimit();
        return;
      }
      if (this.#index.qualifiesForAutoDownload(record)) this.#index.enableAutoDownload(record);
      if (known.isAutoDownload && preferences.of(digest) === undefined) {
        downloads.fetchIfQuotaAllows(digest, known.usedAt);
      }
    });
  }

  /** Downloads these pictures of the group and its members, and frees the earlier ones. */
  retainPictures(pictures: readonly PictureRecord[]): void {
    const idsOf = (all: readonly PictureRecord[]): string =>
      all.map(({ message }) => message).join();
    if (idsOf(pictures) === idsOf(this.#pictures)) return;
    this.#pictures = pictures;
    this.#afterLoad(({ downloads, exchange }) => {
      for (const { author, message } of this.#index.replacePictures(this.#pictures))
        this.#applyDeletion(message, author);
      for (const { digest } of this.#pictures) {
        this.#markExpiry(digest);
        downloads.updateUsage(digest);
        if (!this.#isDownloaded(digest) && !exchange.isWanted(digest))
          downloads.fetchIfQuotaAllows(digest, wallNow());
      }
    });
  }

  hasPicture(record: MessageId): boolean {
    return this.#isDownloaded(this.#index.digestOf(record) ?? '');
  }

  /** Handles an authorised deletion of a message by one of these devices; an admin may delete that of `any`. */
  onMessageDeleted(messageId: MessageId, authors: readonly PeerKey[] | 'any'): void {
    this.#afterLoad(() => {
      const sent = this.#index.sent.get(messageId);
      const author = sent?.kind === 'attachment' ? [sent.author] : [];
      for (const by of authors === 'any' ? author : authors) this.#applyDeletion(messageId, by);
    });
  }

  /** Removes the files of the messages that are due. */
  removeExpired(now: number): void {
    this.#afterLoad(() => {
      for (const { author, expiresAt, message } of this.#index.sent.values())
        if ((expiresAt ?? Infinity) <= now) this.#applyDeletion(message, author);
    });
  }

  /** Handles a message that is back, because its deletion was void. */
  onMessageRestored(message: Message): void {
    this.#afterLoad(() => this.#index.undelete(message.id));
    this.apply(message);
  }

  /** Returns null unless the message is a file record that is not indexed yet. */
  #applyRecord(message: Message): IndexedRecord | null {
    const deleted = deletedIdIn(message.body);
    if (deleted !== null && this.#deps.hasValidSignature(message))
      this.#applyDeletion(deleted, message.author);
    return this.#index.add(message);
  }

  /** Applies a deletion by `by`. Removes the blob unless another record references it with its true size. */
  #applyDeletion(id: MessageId, by: PeerKey): void {
    const removed = this.#index.remove(id, by);
    if (removed === null) return;
    const { digest, known } = removed;
    this.#markExpiry(digest);
    const size = this.#components?.blobs.presenceOf(digest)?.size;
    if (known.isReferenced && (size === undefined || known.sizes.includes(size))) return;
    if (!known.isReferenced) {
      if (this.#isPlayed(digest)) this.#components?.markers.change([digest + PLAYED], null);
      this.#components?.holders.forget(digest);
    }
    this.#deps.guard(() => this.drop(digest));
  }

  /** Removes an imported file whose message could not be sent. */
  async dropUnsent(digest: string): Promise<void> {
    if (this.#index.files.has(digest)) return;
    this.#components?.holders.forget(digest);
    await this.#components?.blobs.remove(digest);
  }

  /** Removes the local copy of a file, and stops its download. */
  async drop(digest: string): Promise<void> {
    if (this.#components === null) return;
    const { downloads, exchange, blobs, preferences } = this.#components;
    const known = this.#index.files.get(digest);
    const wasDownloaded = this.#isDownloaded(digest);
    if (known !== undefined) known.isDownloadRequested = false;
    downloads.stop(digest);
    preferences.set(digest, null);
    await blobs.remove(digest);
    if (wasDownloaded && known !== undefined) exchange.announce(digest);
    this.#onFileChanged(digest);
  }

  /** Bytes stored or reserved. Sizes that records merely claim are excluded, since any member can claim any size. */
  get bytes(): number {
    return this.#components?.downloads.bytes ?? 0;
  }

  async files(): Promise<readonly EvictionCandidate[]> {
    if (this.#components === null || this.#exportHold.isActive) return [];
    const { blobs } = this.#components;
    const all = await evictionCandidates(this.#index.files, blobs, this.#deps.self);
    return all.filter(({ digest }) => !this.#isPicture(digest));
  }

  /**
   * Whether the file may be evicted. A complete file needs enough copies on other peers. An incomplete one needs none, but
   * must be an automatic download, not one that the user requested.
   */
  async mayEvict(digest: string): Promise<boolean> {
    const known = this.#index.files.get(digest);
    if (known === undefined || !this.#isDownloaded(digest)) return known?.isAutoDownload === true;
    const holders = precedingPeers(digest, known, this.#credibleHolders, this.#deps.self);
    const hasCopies = await this.#components?.exchange.hasCopies(
      holders,
      MIN_OTHER_REPLICAS,
      digest,
    );
    // An export may have begun during the wait.
    return hasCopies === true && !this.#exportHold.isActive;
  }

  /** The connected peers whose claim to hold a file counts. Only long-time voters do, since any holder of an invite can connect. */
  get #credibleHolders(): readonly (readonly [PeerId, PeerKey])[] {
    return [...(this.#components?.exchange.connectedPeers ?? [])].filter(
      ([, key]) => this.#deps.isLongTimeVoter(key) && !this.#deps.isLearner(key),
    );
  }

  /**
   * Removes the local copy of a message's file until the user requests it again. Unless `evenIfLastCopy` is set, it refuses
   * and returns false if no credible, connected holder has the file.
   */
  async evict(messageId: MessageId, evenIfLastCopy: boolean): Promise<boolean> {
    const digest = this.#index.digestOf(messageId);
    if (digest === undefined) return true;
    const others = this.#credibleHolders.map(([id]) => id);
    if (!evenIfLastCopy && (await this.#components?.exchange.hasCopies(others, 1, digest)) !== true)
      return false;
    await this.drop(digest);
    this.#components?.preferences.set(digest, 'refused');
    return true;
  }

  #isDownloaded(digest: string): boolean {
    return this.#components?.blobs.presenceOf(digest)?.isWhole === true;
  }

  #isPicture(digest: string): boolean {
    return this.#pictures.some((picture) => picture.digest === digest);
  }

  #isPlayed(digest: string): boolean {
    return this.#components?.markers.names.has(digest + PLAYED) === true;
  }

  #isOwn(digest: string): boolean {
    return this.#index.files.get(digest)?.authors.has(this.#deps.self) === true;
  }

  /** Starts importing a local file; null if the group is closed. */
  async startImport(): Promise<FileImport | null> {
    await this.loaded;
    if (this.#components === null) return null;
    const { holders, markers, blobs } = this.#components;
    return blobs.startImport(async (digest) => {
      // An empty file is complete on every peer that has its record.
      if (this.#index.files.has(digest) || blobs.presenceOf(digest)?.size === 0) return;
      holders.markUndelivered(digest);
      await markers.written();
    });
  }

  /** The state of a message's file; null if it has none. */
  stateOf(messageId: MessageId): FileState | null {
    const digest = this.#index.digestOf(messageId);
    return digest === undefined ? null : this.#stateOf(digest);
  }

  #stateOf(digest: string): FileState {
    const components = this.#components;
    const known = this.#index.files.get(digest);
    const holding = components?.blobs.presenceOf(digest) ?? null;
    const lacksRoom =
      this.#quota.isFull &&
      (components?.downloads.costOf(digest) ?? 0) > this.#quota.remainingBytes;
    const holders = components?.holders.of(digest, known?.authors ?? []) ?? [];
    const mail = this.#mailer?.transferStateOf(digest) ?? null;
    const browsers = holders.filter((key) => key !== this.#deps.self && this.#deps.isLearner(key));
    return {
      digest,
      size: holding?.size ?? known?.size ?? 0,
      localBytes: holding?.bytes ?? 0,
      isWanted: components?.exchange.isWanted(digest) === true,
      sources: mail?.kind === 'downloading' ? 1 : (components?.exchange.sourcesOf(digest) ?? 0),
      isHeldBack: components?.preferences.of(digest) === 'refused' || lacksRoom,
      isPlayedOrOwn: this.#isOwn(digest) || this.#isPlayed(digest),
      holders: holders.filter((key) => key !== this.#deps.self && !this.#deps.isLearner(key)),
      isUndelivered: components?.holders.undelivered.has(digest) === true && !isOnServer(mail),
      repairs: known?.repairs ?? 0,
      ...(browsers.length > 0 && { browsers }),
      ...(mail !== null && { mail }),
    };
  }

  /** How many of the files that this user sent within the last week no other member has received yet. */
  get undelivered(): number {
    return this.#undeliveredSince(wallNow() - RECENT_FILE_MS);
  }

  /** Whether this device may have the only copy of a file that its user has sent, however old. */
  get mayHaveOnlyCopy(): boolean {
    return this.#components === null || this.#undeliveredSince(-Infinity) > 0;
  }

  #undeliveredSince(since: number): number {
    return [...(this.#components?.holders.undelivered ?? [])].filter(
      (digest) =>
        this.#isDownloaded(digest) &&
        (this.#index.files.get(digest)?.sentAt ?? 0) > since &&
        this.#stateOf(digest).isUndelivered,
    ).length;
  }

  /** Asks all connected peers whether they have a message's file. Changes are reported as events. */
  findHolders(messageId: MessageId): void {
    const digest = this.#index.digestOf(messageId);
    if (digest !== undefined) void this.#components?.exchange.survey(digest);
  }

  /** Starts or cancels the download of a message's file. */
  setDownloadRequested(messageId: MessageId, isWanted: boolean): void {
    const digest = this.#index.digestOf(messageId);
    if (digest === undefined) return;
    if (isWanted) {
      this.#trackUse(digest);
      this.#downloadOnRequest(digest);
      void this.#quota.evictToLimit();
    } else if (!this.#isDownloaded(digest)) {
      this.#components?.preferences.set(digest, 'refused');
      this.#components?.downloads.stop(digest);
    }
  }

  #downloadOnRequest(digest: string): void {
    const known = this.#index.files.get(digest);
    if (known === undefined || this.#isDownloaded(digest)) return;
    known.isDownloadRequested = true;
    this.#components?.downloads.fetch(digest);
  }

  /** Begins or extends the {@link ExportHold}, and downloads the files of these messages. Null if the group is closed. */
  async holdForExport(messages: readonly MessageId[]): Promise<FetchProgress | null> {
    await this.loaded;
    if (this.#components === null) return null;
    return this.#exportHold.renew(messages.flatMap((id) => this.#index.digestOf(id) ?? []));
  }

  releaseExportHold(): void {
    this.#exportHold.release();
  }

  #downloadForExport(digest: string): () => void {
    const before = this.#components?.preferences.of(digest) ?? null;
    this.#downloadOnRequest(digest);
    return () => {
      const known = this.#index.files.get(digest);
      const preferences = this.#components?.preferences;
      if (known === undefined || before === 'asked' || preferences?.of(digest) !== 'asked') return;
      known.isDownloadRequested = false;
      preferences.set(digest, before);
      if (before !== 'wanted') this.#components?.downloads.stop(digest);
    };
  }

  /** Marks a message's audio file as played. */
  markPlayed(messageId: MessageId): void {
    const digest = this.#index.digestOf(messageId);
    if (digest === undefined || this.#stateOf(digest).isPlayedOrOwn) return;
    this.#components?.markers.change([], digest + PLAYED);
    this.#onFileChanged(digest);
  }

  /** Records that the user viewed or requested a file, which postpones its eviction. */
  #trackUse(digest: string): void {
    const known = this.#index.files.get(digest);
    const now = wallNow();
    if (known === undefined || now - known.viewedAt < RECENT_USE_MS) return;
    known.viewedAt = now;
    known.usedAt = now;
    if (this.#isDownloaded(digest)) void this.#components?.blobs.touch(digest, now);
  }

  /** Reads a verified range of a message's file; short where chunks are missing. Throws if the file is damaged. */
  async read(messageId: MessageId, from: number, length: number): Promise<Uint8Array> {
    await this.loaded;
    const digest = this.#index.digestOf(messageId) ?? '';
    this.#trackUse(digest);
    const bytes = (await this.#components?.blobs.read(digest, from, length)) ?? new Uint8Array(0);
    if (bytes.length === 0) this.#throwIfDamaged(digest);
    return bytes;
  }

  /**
   * Creates a temporary copy of a message's file, see {@link BlobStore.createTemporaryCopy}. Null if it is incomplete; throws if it is
   * damaged.
   */
  async createTemporaryCopy(messageId: MessageId, name: string): Promise<string | null> {
    const digest = this.#index.digestOf(messageId) ?? '';
    if (this.#components === null || !this.#isDownloaded(digest)) return null;
    this.#trackUse(digest);
    const path = await this.#components.blobs.createTemporaryCopy(digest, name);
    if (path === null) this.#throwIfDamaged(digest);
    return path;
  }

  #throwIfDamaged(digest: string): void {
    if (this.#index.files.get(digest)?.isDamaged === true) throw new UnreadableFileError('damaged');
  }

  /** Whether the disk has space for a file of this size; null if the group is closed. */
  async hasRoom(size: number): Promise<boolean | null> {
    await this.loaded;
    return this.#components?.blobs.hasRoom(size) ?? null;
  }

  onConnected(peer: ConnectedPeer): void {
    this.#afterLoad(({ exchange, holders }) => {
      const newestFirst = [...holders.undelivered].sort(
        (a, b) => (this.#index.files.get(b)?.sentAt ?? 0) - (this.#index.files.get(a)?.sentAt ?? 0),
      );
      exchange.onConnected(peer, newestFirst);
    });
  }

  onDisconnected(peer: PeerId): void {
    this.#afterLoad(({ exchange }) => exchange.onDisconnected(peer));
  }

  /** Handles a frame of the file protocol. False if it is malformed, or the peer floods. */
  readonly handleFrame = (from: PeerId, content: Uint8Array): boolean => {
    if (this.#components !== null) return this.#components.exchange.onFrame(from, content);
    if (content.length <= FIND_BYTES && (this.#deferred?.length ?? 0) < DEFERRED_MAX) {
      const frameCopy = Uint8Array.from(content);
      this.#afterLoad(({ exchange }) => exchange.onFrame(from, frameCopy));
    }
    return true;
  };

  readonly #onBlobChange: BlobStoreListener = (digest, why) => {
    this.#afterLoad(({ downloads, exchange, preferences }) => {
      const known = this.#index.files.get(digest);
      if (why === 'damaged' && known !== undefined) {
        this.#deps.options.logger.warn('file-damaged', {});
        known.isDamaged = true;
        exchange.announce(digest);
        const needsRepair = !exchange.isWanted(digest) && preferences.of(digest) !== 'refused';
        if (needsRepair && known.repairs < REPAIRS_MAX) this.#downloadOnRequest(digest);
      }
      downloads.onProgress(digest);
    });
  };

  async #onPartStored(digest: string, failure: string | null): Promise<void> {
    if (this.#components === null) return;
    const { downloads, blobs } = this.#components;
    if (failure !== null) {
      this.#deps.options.logger.warn('file-not-stored', { why: failure });
      downloads.stop(digest);
    }
    if (this.#index.files.has(digest)) downloads.onProgress(digest);
    else await blobs.remove(digest);
    if (this.#quota.remainingBytes < 0) void this.#quota.evictToLimit();
  }

  #onFileChanged(digest: string): void {
    this.#components?.downloads.updateUsage(digest);
    this.#changes.add(digest, 'bytes');
    this.#mailer?.onFileChanged();
  }
}
