/**
 * The files of a group: which ones its records name, which bytes are here, and who else has them. New ones of up to 100 MB come
 * by themselves, the rest when somebody wants them. A peer that keeps everything for the group wants them all.
 */
import { join } from 'node:path';
import { setImmediate as othersTurn } from 'node:timers/promises';
import { KEEPERS, keepersBefore } from '../../../shared/files/replica-placement.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { FileState, MessageId, NodeEvent, PeerId, PeerKey } from '../../../shared/model.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { deletedBy, FILE } from '../../../shared/record/record.ts';
import { wallNow } from '../clock.ts';
import { sha256 } from '../keys/identity.ts';
import type { Logger } from '../logger.ts';
import type { Connections } from '../network/connections.ts';
import { BlobStore, type BlobStoreListener } from './blob-store.ts';
import { DEFAULT_QUOTA_BYTES, DiskQuota, type Old, type Tenant } from './disk-quota.ts';
import { Wishes } from './download-preferences.ts';
import { DownloadQueue } from './download-queue.ts';
import { Exchange } from './exchange.ts';
import { Holders } from './holders.ts';
import type { Intake } from './import.ts';
import { KnownFile } from './known-file.ts';
import { EmptyFiles } from './marker-files.ts';
import { Heard } from './played-sounds.ts';
import { Receipts } from './receipts.ts';

/** No ending that a search of the system looks into. */
const FOLDER = 'files.noindex';
/** Files up to this size come by themselves, if they are not older than this, milliseconds. */
const AUTO_BYTES_MAX = 100 * 1024 * 1024;
const NEW_MS = 7 * 86_400_000;
/** A file that somebody uses stays for this long at least, milliseconds. Further uses in that time are not noted. */
const USE_MS = 3_600_000;
/** How often a transfer is told at most, milliseconds. */
const TELL_MS = 250;
/** A virus scanner may take a file away each time that it comes. After so many repairs it comes only on request. */
const REPAIRS_MAX = 3;
/** Stored records that are handled before other work has its turn. */
const RECORDS_AT_ONCE = 256;
/** While the files load, frames are dropped beyond this backlog, and so are longer ones than a FIND. Peers ask again. */
const BACKLOG_MAX = 10_000;
const FIND_BYTES = 33;

export interface FileSharingDeps {
  /** This peer's public key. */
  readonly self: PeerKey;
  readonly options: FileSharingOptions;
  readonly connections: () => Connections | null;
  readonly emit: (event: NodeEvent) => void;
  /** Whether the peer is closing, or its store has failed. */
  readonly isOver: () => boolean;
  readonly isSigned: (message: Message) => boolean;
  /** Whether a peer has ever been a voter. Only such peers are trusted to hold a copy. */
  readonly isTrusted: (key: PeerKey) => boolean;
}

/** The part of `PeerOptions` that is about files. */
export interface FileSharingOptions {
  readonly data: string;
  readonly room?: DiskQuota;
  readonly keepFiles?: number | null;
  readonly log: Logger;
  readonly onHolders?: (file: FileState) => void;
}

/** What there is between the load and the close. */
interface Loaded {
  readonly shelf: BlobStore;
  readonly notes: EmptyFiles;
  readonly wishes: Wishes;
  readonly heard: Heard;
  readonly holders: Holders;
  readonly exchange: Exchange;
  readonly downloads: DownloadQueue;
  readonly receipts: Receipts;
}

/** A record of a file that is noted. */
interface Noted {
  readonly message: Message;
  readonly digest: string;
  readonly size: number;
  readonly known: KnownFile;
}

export class FileSharing implements Tenant {
  /** Resolves once the stored records and the folder are read, or the peer is closed. Until then no file is known. */
  readonly loaded: Promise<void>;
  readonly #deps: FileSharingDeps;
  /** Digests of the files of living records. */
  readonly #named = new Map<MessageId, string>();
  readonly #known = new Map<string, KnownFile>();
  /** Files whose state has changed, and whether only in who else has them. */
  readonly #untold = new Map<string, 'bytes' | 'holders'>();
  readonly #room: DiskQuota;
  #parts: Loaded | null = null;
  /** What has happened during the load, in order; null after it. */
  #backlog: (() => void)[] | null = [];
  #endLoad: () => void = () => undefined;
  #isClosed = false;
  #telling: NodeJS.Timeout | null = null;

  constructor(deps: FileSharingDeps) {
    this.#deps = deps;
    const { keepFiles = null, room } = deps.options;
    this.#room = room ?? new DiskQuota(() => keepFiles ?? DEFAULT_QUOTA_BYTES);
    this.loaded = new Promise((resolve) => {
      this.#endLoad = resolve;
    });
  }

  /** Reads the stored messages that bring or delete files, and opens the folder. The peer does not wait for this. */
  async load(
    stored: AsyncIterable<readonly Message[]> | Iterable<readonly Message[]>,
  ): Promise<void> {
    const recent: Noted[] = [];
    for await (const messages of stored) {
      await this.#inSlices(messages, (message) => {
        const noted = this.#noteRecord(message);
        if (noted !== null && this.#mayComeAlone(noted)) recent.push(noted);
      });
    }
    // A store that has failed or closed answers as if the log ended there, and the shelf removes what no record names.
    await othersTurn();
    if (this.#isOver) return;
    const folder = join(this.#deps.options.data, FOLDER);
    const sizesOf = (digest: string): readonly number[] => this.#known.get(digest)?.sizes ?? [];
    const shelf = await BlobStore.open(folder, sizesOf, this.#onShelfChange);
    const notes = await EmptyFiles.open(folder);
    // Only these are worth the check of a signature.
    const missing = recent.filter(({ digest }) => shelf.holding(digest)?.isWhole !== true);
    await this.#inSlices(missing, (noted) => this.#letComeAlone(noted));
    if (this.#isOver) {
      shelf.close();
      return;
    }
    this.#parts = this.#partsOn(shelf, notes);
    this.#room.add(this);
    this.#parts.downloads.resume();
    const backlog = this.#backlog ?? [];
    this.#backlog = null;
    for (const work of backlog) work();
    this.#endLoad();
  }

  get #isOver(): boolean {
    return this.#isClosed || this.#deps.isOver();
  }

  async #inSlices<Item>(items: readonly Item[], work: (item: Item) => void): Promise<void> {
    for (let at = 0; at < items.length && !this.#isOver; at += RECORDS_AT_ONCE) {
      for (const item of items.slice(at, at + RECORDS_AT_ONCE)) work(item);
      await othersTurn();
    }
  }

  #partsOn(shelf: BlobStore, notes: EmptyFiles): Loaded {
    const [wishes, holders] = [new Wishes(notes), new Holders(notes)];
    const changed = (digest: string): void => this.#changed(digest);
    const receipts = new Receipts(
      (digest) => holders.undelivered.has(digest),
      (digest) => exchange.find(digest),
    );
    const exchange: Exchange = new Exchange({
      ...{ shelf, changed },
      begin: (digest, size, list) => downloads.begin(digest, size, list),
      links: () => this.#deps.connections(),
      first: Number.parseInt(this.#deps.self.slice(0, 8), 16),
      known: (digest) => this.#known.get(digest),
      heard: (digest, key, hasAll) => {
        if (!this.#known.has(digest)) return;
        if (holders.note(digest, key, hasAll, this.#isOwn(digest))) this.#tell(digest, 'holders');
      },
      served: (digest) => receipts.expect(digest),
      stored: (digest, failure) => void this.#noteStored(digest, failure),
    });
    const [known, room] = [this.#known, this.#room];
    const downloads: DownloadQueue = new DownloadQueue({
      changed,
      exchange,
      known,
      room,
      shelf,
      wishes,
    });
    return {
      downloads,
      exchange,
      heard: new Heard(notes),
      holders,
      notes,
      receipts,
      shelf,
      wishes,
    };
  }

  async close(): Promise<void> {
    const parts = this.#parts;
    this.#isClosed = true;
    this.#parts = null;
    this.#backlog = null;
    this.#endLoad();
    this.#room.remove(this);
    if (this.#telling !== null) clearTimeout(this.#telling);
    if (parts === null) return;
    for (const part of [parts.downloads, parts.receipts, parts.exchange, parts.shelf]) part.close();
    await parts.notes.written();
  }

  #afterLoad(work: (parts: Loaded) => void): void {
    if (this.#parts !== null) work(this.#parts);
    else this.#backlog?.push(() => this.#afterLoad(work));
  }

  /** Takes note of a new message, final or not. */
  note(message: Message): void {
    if (message.body[0] !== FILE && deletedBy(message.body) === null) return;
    this.#afterLoad(({ downloads, exchange, holders, wishes }) => {
      const noted = this.#noteRecord(message);
      if (noted === null) return;
      const { digest, known } = noted;
      downloads.count(digest);
      if (this.#isHere(digest)) {
        // Others may have it from a message that has not come here yet.
        if (holders.undelivered.has(digest)) exchange.find(digest);
        void this.#room.tidy();
        return;
      }
      if (this.#mayComeAlone(noted)) this.#letComeAlone(noted);
      if (known.comesAlone && wishes.of(digest) === undefined) {
        downloads.fetchIfAdmitted(digest, known.usedAt);
      }
    });
  }

  /** Null unless the message brings a file and is new here. */
  #noteRecord(message: Message): Noted | null {
    const deleted = deletedBy(message.body);
    if (deleted !== null && this.#deps.isSigned(message)) this.#forget(deleted, message.author);
    if (message.body[0] !== FILE || this.#named.has(message.id)) return null;
    const said = payloadOf(message.body);
    if (said.kind !== 'text' || said.file === undefined) return null;
    const { digest, size } = said.file;
    this.#named.set(message.id, digest);
    const known = this.#known.get(digest) ?? new KnownFile();
    this.#known.set(digest, known);
    known.note(message.id, { author: message.author, size, comesAlone: false });
    // The clock of its author may be ahead.
    known.sentAt = Math.max(known.sentAt, Math.min(message.sentAt, wallNow()));
    known.usedAt = Math.max(known.usedAt, known.sentAt);
    return { message, digest, size, known };
  }

  #mayComeAlone({ message, size }: Noted): boolean {
    const keepsAll = (this.#deps.options.keepFiles ?? null) !== null;
    return keepsAll || (wallNow() - message.sentAt < NEW_MS && size <= AUTO_BYTES_MAX);
  }

  #letComeAlone({ known, message, size }: Noted): void {
    if (!this.#named.has(message.id) || !this.#deps.isSigned(message)) return;
    known.note(message.id, { author: message.author, size, comesAlone: true });
  }

  /** Its author has deleted a message: bytes that no other record names go. */
  #forget(id: MessageId, by: PeerKey): void {
    const digest = this.#named.get(id) ?? '';
    const known = this.#known.get(digest);
    if (known?.authorOf(id) !== by) return;
    this.#named.delete(id);
    known.forget(id);
    const size = this.#parts?.shelf.holding(digest)?.size;
    if (known.isNamed && (size === undefined || known.sizes.includes(size))) return;
    if (!known.isNamed) {
      this.#known.delete(digest);
      this.#parts?.heard.forget(digest);
      this.#parts?.holders.forget(digest);
    }
    void this.drop(digest);
  }

  /** A file was taken in, and its message can't be sent. */
  async dropUnsent(digest: string): Promise<void> {
    if (this.#known.has(digest)) return;
    this.#parts?.holders.forget(digest);
    await this.#parts?.shelf.remove(digest);
  }

  /** Takes a file off this disk. */
  async drop(digest: string): Promise<void> {
    if (this.#parts === null) return;
    const { downloads, exchange, shelf, wishes } = this.#parts;
    const known = this.#known.get(digest);
    const wasHere = this.#isHere(digest);
    if (known !== undefined) known.isAskedFor = false;
    downloads.stop(digest);
    wishes.note(digest, null);
    await shelf.remove(digest);
    if (wasHere && known !== undefined) exchange.announce(digest);
    this.#changed(digest);
  }

  /** Bytes that are here or on their way. What records say doesn't count: anybody can write that. */
  get bytes(): number {
    return this.#parts?.downloads.bytes ?? 0;
  }

  /** What may go for other files, if others keep it. What this user has sent never does. */
  async files(): Promise<readonly Old[]> {
    const shelf = this.#parts?.shelf;
    const before = wallNow() - USE_MS;
    const old: Old[] = [];
    for (const [digest, known] of this.#known) {
      const holding = shelf?.holding(digest) ?? null;
      if (holding === null || known.lookedAt >= before || this.#isOwn(digest)) continue;
      if (holding.isWhole && !known.hasStoredUse) {
        known.hasStoredUse = true;
        const stored = (await shelf?.usedAt(digest)) ?? 0;
        known.usedAt = Math.max(known.usedAt, stored);
      }
      old.push({ digest, usedAt: known.usedAt });
    }
    return old;
  }

  /** Nobody else needs to have what is still coming. But if somebody has asked for it, it comes. */
  async isKept(digest: string): Promise<boolean> {
    const known = this.#known.get(digest);
    if (known === undefined || !this.#isHere(digest)) return known?.comesAlone === true;
    const trusted = this.#trusted;
    const others = trusted.map(([, key]) => key);
    const order = { authors: known.authors, others, self: this.#deps.self };
    const before = new Set(keepersBefore(sha256, digest, order));
    const keepers = trusted.filter(([, key]) => before.has(key)).map(([id]) => id);
    return (await this.#parts?.exchange.areWith(keepers, KEEPERS, digest)) === true;
  }

  /** Who is here and is believed to have a file. Anybody with a link could come and say so. */
  get #trusted(): readonly (readonly [PeerId, PeerKey])[] {
    return [...(this.#parts?.exchange.linked ?? [])].filter(([, key]) => this.#deps.isTrusted(key));
  }

  /**
   * Takes the file of a message off this disk, until somebody wants it again. False if nobody else who is here has it, or only
   * newcomers: then it goes only with `evenLast`.
   */
  async free(message: MessageId, evenLast: boolean): Promise<boolean> {
    const digest = this.#named.get(message);
    if (digest === undefined) return true;
    const others = this.#trusted.map(([id]) => id);
    if (!evenLast && (await this.#parts?.exchange.areWith(others, 1, digest)) !== true)
      return false;
    await this.drop(digest);
    this.#parts?.wishes.note(digest, 'refused');
    return true;
  }

  #isHere(digest: string): boolean {
    return this.#parts?.shelf.holding(digest)?.isWhole === true;
  }

  #isOwn(digest: string): boolean {
    return this.#known.get(digest)?.authors.has(this.#deps.self) === true;
  }

  /** Copies a file of this user into the group's folder; null while the group is not open. */
  async take(): Promise<Intake | null> {
    await this.loaded;
    if (this.#parts === null) return null;
    const { holders, notes, shelf } = this.#parts;
    return shelf.take(async (digest) => {
      // An empty file is whole wherever its record is.
      if (this.#known.has(digest) || shelf.holding(digest)?.size === 0) return;
      holders.markUndelivered(digest);
      await notes.written();
    });
  }

  /** How much of the file of a message is here; null if it has none. */
  stateOf(message: MessageId): FileState | null {
    const digest = this.#named.get(message);
    return digest === undefined ? null : this.#stateOf(digest);
  }

  #stateOf(digest: string): FileState {
    const [parts, known] = [this.#parts, this.#known.get(digest)];
    const holding = parts?.shelf.holding(digest) ?? null;
    const lacksRoom = this.#room.isFull && (parts?.downloads.costOf(digest) ?? 0) > this.#room.rest;
    const holders = parts?.holders.of(digest, known?.authors ?? []) ?? [];
    return {
      digest,
      size: holding?.size ?? known?.size ?? 0,
      here: holding?.bytes ?? 0,
      isWanted: parts?.exchange.isWanted(digest) === true,
      sources: parts?.exchange.sourcesOf(digest) ?? 0,
      isHeldBack: parts?.wishes.of(digest) === 'refused' || lacksRoom,
      isHeard: this.#isOwn(digest) || parts?.heard.has(digest) === true,
      holders: holders.filter((key) => key !== this.#deps.self),
      isUndelivered: parts?.holders.undelivered.has(digest) === true,
      repairs: known?.repairs ?? 0,
    };
  }

  /** How many files that this user has sent within a week no other member has had yet. */
  get undelivered(): number {
    const since = wallNow() - NEW_MS;
    return [...(this.#parts?.holders.undelivered ?? [])].filter(
      (digest) => this.#isHere(digest) && (this.#known.get(digest)?.sentAt ?? 0) > since,
    ).length;
  }

  /** Asks everybody who is here whether they have the file of a message. What is new comes as events. */
  findHolders(message: MessageId): void {
    const digest = this.#named.get(message);
    if (digest !== undefined) void this.#parts?.exchange.survey(digest);
  }

  /** Fetches the file of a message, or stops with that. */
  want(message: MessageId, isWanted: boolean): void {
    const digest = this.#named.get(message);
    if (digest === undefined) return;
    if (isWanted) {
      this.#use(digest);
      this.#fetchAsked(digest);
      void this.#room.tidy();
    } else if (!this.#isHere(digest)) {
      this.#parts?.wishes.note(digest, 'refused');
      this.#parts?.downloads.stop(digest);
    }
  }

  #fetchAsked(digest: string): void {
    const known = this.#known.get(digest);
    if (known === undefined || this.#isHere(digest)) return;
    known.isAskedFor = true;
    this.#parts?.downloads.fetch(digest);
  }

  /** This user has played the sound of a message. */
  hear(message: MessageId): void {
    const digest = this.#named.get(message);
    if (digest === undefined || this.#stateOf(digest).isHeard) return;
    this.#parts?.heard.add(digest);
    this.#changed(digest);
  }

  /** Somebody looks at this file, or wants to: others go before it. */
  #use(digest: string): void {
    const known = this.#known.get(digest);
    const now = wallNow();
    if (known === undefined || now - known.lookedAt < USE_MS) return;
    known.lookedAt = now;
    known.usedAt = now;
    if (this.#isHere(digest)) void this.#parts?.shelf.use(digest, now);
  }

  /** Checked bytes of the file of a message; fewer where they are not here. Throws if they are damaged. */
  async read(message: MessageId, from: number, length: number): Promise<Uint8Array> {
    await this.loaded;
    const digest = this.#named.get(message) ?? '';
    this.#use(digest);
    const bytes = (await this.#parts?.shelf.read(digest, from, length)) ?? new Uint8Array(0);
    if (bytes.length === 0) this.#throwIfDamaged(digest);
    return bytes;
  }

  /** Copies the file of a message for other programs, see {@link BlobStore.lend}. Null if not all of it is here; throws if it is damaged. */
  async lend(message: MessageId, name: string): Promise<string | null> {
    const digest = this.#named.get(message) ?? '';
    if (this.#parts === null || !this.#isHere(digest)) return null;
    this.#use(digest);
    const path = await this.#parts.shelf.lend(digest, name);
    if (path === null) this.#throwIfDamaged(digest);
    return path;
  }

  #throwIfDamaged(digest: string): void {
    if (this.#known.get(digest)?.isDamaged === true) throw new Error(t.errors.fileDamaged);
  }

  /** Whether the disk has room for a file of this size. */
  async hasRoom(size: number): Promise<boolean> {
    await this.loaded;
    return (await this.#parts?.shelf.hasRoom(size)) === true;
  }

  linkUp(peer: ConnectedPeer): void {
    this.#afterLoad(({ exchange, holders }) => {
      const newestFirst = [...holders.undelivered].sort(
        (a, b) => (this.#known.get(b)?.sentAt ?? 0) - (this.#known.get(a)?.sentAt ?? 0),
      );
      exchange.linkUp(peer, newestFirst);
    });
  }

  linkDown(peer: PeerId): void {
    this.#afterLoad(({ exchange }) => exchange.linkDown(peer));
  }

  /** A frame of the feature has come; false if it is none. */
  readonly takeFrame = (from: PeerId, content: Uint8Array): boolean => {
    if (this.#parts !== null) return this.#parts.exchange.take(from, content);
    if (content.length <= FIND_BYTES && (this.#backlog?.length ?? 0) < BACKLOG_MAX) {
      const kept = Uint8Array.from(content);
      this.#afterLoad(({ exchange }) => exchange.take(from, kept));
    }
    return true;
  };

  readonly #onShelfChange: BlobStoreListener = (digest, why) => {
    this.#afterLoad(({ downloads, exchange, wishes }) => {
      const known = this.#known.get(digest);
      if (why === 'damaged' && known !== undefined) {
        this.#deps.options.log.warn('file-damaged', {});
        known.isDamaged = true;
        exchange.announce(digest);
        const isDue = !exchange.isWanted(digest) && wishes.of(digest) !== 'refused';
        if (isDue && known.repairs < REPAIRS_MAX) this.#fetchAsked(digest);
      }
      downloads.progress(digest);
    });
  };

  async #noteStored(digest: string, failure: string | null): Promise<void> {
    if (this.#parts === null) return;
    const { downloads, shelf } = this.#parts;
    if (failure !== null) {
      this.#deps.options.log.warn('file-not-stored', { why: failure });
      downloads.stop(digest);
    }
    if (this.#known.has(digest)) downloads.progress(digest);
    else await shelf.remove(digest);
    if (this.#room.rest < 0) void this.#room.tidy();
  }

  #changed(digest: string): void {
    this.#parts?.downloads.count(digest);
    this.#tell(digest, 'bytes');
  }

  #tell(digest: string, change: 'bytes' | 'holders'): void {
    if (this.#isClosed) return;
    if (this.#untold.get(digest) !== 'bytes') this.#untold.set(digest, change);
    this.#telling ??= setTimeout(() => {
      this.#telling = null;
      for (const [one, what] of this.#untold) {
        if (what === 'bytes') this.#deps.emit({ kind: 'file', ...this.#stateOf(one) });
        else this.#deps.options.onHolders?.(this.#stateOf(one));
      }
      this.#untold.clear();
    }, TELL_MS);
  }
}
