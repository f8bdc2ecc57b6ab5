/**
 * One file on its way here. Everybody who has something of it is asked: each for pieces that nobody else was asked for, and for
 * no more at once than the window of that link allows. A piece comes from one peer. If it is wrong, that peer is not asked for
 * this file again. If it takes long, somebody else is asked for it, too.
 */
import { runtime } from '#platform/runtime';
import {
  hasAny,
  isIn,
  LIST,
  PART_BYTES_MAX,
  type FileFrame,
} from '../../../shared/files/frames.ts';
import { DIGEST_BYTES, PIECE_BYTES, pieceBytes, pieceCount } from '../../../shared/files/pieces.ts';
import type { PeerId } from '../../../shared/model.ts';
import { monotonicNow } from '../clock.ts';
import { type KnownFile, largest } from './known-file.ts';
import type { Holding, BlobStore, Stored } from './blob-store.ts';

/** A peer from which nothing comes for this long is not waited for, milliseconds. */
const SILENCE_MS = 5_000;

/** A piece that has not come after this time may be asked of somebody else, too, milliseconds. */
const SLOW_MS = 5_000;

/** With so many pieces that wait for the disk, no other one is asked for. */
const UNSTORED_MAX = 8;

/** Fewer bytes are not worth a question. */
const PART_BYTES_MIN = 2 * 1024;

/** A piece, or the list of digests, that one peer was asked for. */
interface Part {
  readonly piece: number;
  readonly bytes: Uint8Array;
  readonly begunAt: number;
  asked: number;
  arrived: number;
}

interface Source {
  pieces: Uint8Array;
  parts: Part[];
  lastAt: number;
}

/** What a transfer needs of the links. */
export interface FileLinks {
  readonly send: (to: PeerId, frame: FileFrame) => void;
  /** How many more bytes may be asked of this peer now. */
  readonly room: (from: PeerId) => number;
  /** These bytes were asked for, or have come; negative: they will not come. */
  readonly noteAsked: (from: PeerId, bytes: number) => void;
}

type FileStore = Pick<BlobStore, 'begin' | 'holding' | 'put'>;

interface FetchingOptions {
  readonly digest: string;
  /** Any number. It says where this peer begins: people who fetch together have different pieces when the sender leaves. */
  readonly first: number;
  readonly links: FileLinks;
  readonly shelf: FileStore;
}

export class Download {
  readonly digest: string;
  readonly #file: Pick<KnownFile, 'sizesToFetch'>;
  readonly #first: number;
  readonly #links: FileLinks;
  readonly #shelf: FileStore;
  readonly #sources = new Map<PeerId, Source>();
  readonly #liars = new Set<PeerId>();
  /** Memory of pieces that are stored: more of it would have to be found and freed. */
  readonly #memory: Uint8Array[] = [];

  constructor(
    file: Pick<KnownFile, 'sizesToFetch'>,
    { digest, first, links, shelf }: FetchingOptions,
  ) {
    this.digest = digest;
    this.#file = file;
    this.#first = first;
    this.#links = links;
    this.#shelf = shelf;
  }

  /** The largest one that it may have, until the list of its pieces is here. */
  get size(): number {
    return this.#shelf.holding(this.digest)?.size ?? largest(this.#file.sizesToFetch);
  }

  /** How many peers have something of it that is missing here. */
  get sources(): number {
    const holding = this.#shelf.holding(this.digest);
    const isMissing = (piece: number): boolean => holding?.hasPiece(piece) !== true;
    const count = pieceCount(this.size);
    return [...this.#sources.values()].filter(({ pieces }) => hasAny(pieces, count, isMissing))
      .length;
  }

  /** A peer has these pieces. */
  hear(from: PeerId, pieces: Uint8Array): void {
    if (this.#liars.has(from)) return;
    const source = this.#sources.get(from);
    if (source === undefined)
      this.#sources.set(from, { pieces, parts: [], lastAt: monotonicNow() });
    else source.pieces = pieces;
    this.ask();
  }

  /** A link is gone. */
  lose(from: PeerId): void {
    this.#drop(from);
    this.ask();
  }

  #drop(from: PeerId): void {
    const parts = this.#sources.get(from)?.parts ?? [];
    this.#sources.delete(from);
    for (const part of parts) this.#links.noteAsked(from, part.arrived - part.asked);
  }

  /** Nobody is asked any more, unless somebody says again that he has something. */
  end(): void {
    for (const from of this.#sources.keys()) this.#drop(from);
  }

  /** Nobody waits for peers that have said nothing for a while. */
  loseSilent(): void {
    for (const [from, { lastAt, parts }] of this.#sources) {
      if (parts.length > 0 && monotonicNow() - lastAt > SILENCE_MS) this.lose(from);
    }
  }

  /** Asks everybody for as much as their links carry. */
  ask(): void {
    for (const [from, source] of this.#sources) {
      while (this.#askOne(from, source));
    }
  }

  /** False if there is nothing to ask this peer for now. */
  #askOne(from: PeerId, source: Source): boolean {
    const room = Math.min(PART_BYTES_MAX, this.#links.room(from));
    if (room < PART_BYTES_MIN) return false;
    const part = source.parts.find(hasMoreToAsk) ?? this.#next(source);
    if (part === null) return false;
    const length = Math.min(room, part.bytes.length - part.asked);
    // Its silence begins with the question.
    if (source.parts.every(({ arrived, asked }) => arrived === asked))
      source.lastAt = monotonicNow();
    const { digest } = this;
    this.#links.send(from, { kind: 'want', digest, piece: part.piece, from: part.asked, length });
    this.#links.noteAsked(from, length);
    part.asked += length;
    return true;
  }

  /** The next thing that this peer has, and that nobody was asked for. If there is none, one for which others take long. */
  #next(source: Source): Part | null {
    const parts = [...this.#sources.values()].flatMap((one) => one.parts);
    parts.sort((a, b) => a.begunAt - b.begunAt);
    // When each piece was asked for last.
    const begun = new Map(parts.map(({ begunAt, piece }) => [piece, begunAt]));
    const isLate = (piece: number): boolean => {
      const isAsked = source.parts.some((part) => part.piece === piece);
      return !isAsked && monotonicNow() - (begun.get(piece) ?? 0) > SLOW_MS;
    };
    const { size } = this;
    const count = pieceCount(size);
    const holding = this.#shelf.holding(this.digest);
    if (holding === null) {
      if (begun.has(LIST) && !isLate(LIST)) return null;
      return begin(source, LIST, new Uint8Array(count * DIGEST_BYTES));
    }
    // The disk may be slower than the link.
    const whole = parts.filter(({ arrived, bytes }) => arrived === bytes.length);
    if (whole.length >= UNSTORED_MAX) return null;
    const piece =
      this.#choose(source, holding, (one) => !begun.has(one)) ??
      this.#choose(source, holding, isLate);
    if (piece === null) return null;
    const bytes = this.#memory.pop() ?? new Uint8Array(Math.min(size, PIECE_BYTES));
    return begin(source, piece, bytes.subarray(0, pieceBytes(size, piece)));
  }

  /** A piece that is missing here and that this peer has, out of those that may be asked for. */
  #choose(
    source: Source,
    { hasPiece, size }: Holding,
    mayAsk: (piece: number) => boolean,
  ): number | null {
    const others = [...this.#sources.values()].filter((one) => one !== source);
    const count = pieceCount(size);
    let chosen: number | null = null;
    for (let i = 0; i < count; i++) {
      const piece = (this.#first + i) % count;
      if (!isIn(source.pieces, piece) || hasPiece(piece) || !mayAsk(piece)) continue;
      // What nobody else has comes first: this peer may leave.
      if (!others.some(({ pieces }) => isIn(pieces, piece))) return piece;
      chosen ??= piece;
    }
    return chosen;
  }

  /** Bytes have come. Resolves once they are stored, if that completes a piece. The caller decides which file asks next. */
  async take(
    from: PeerId,
    { bytes, from: at, piece }: Extract<FileFrame, { readonly kind: 'part' }>,
  ): Promise<void> {
    const source = this.#sources.get(from);
    const part = source?.parts.find((one) => one.piece === piece);
    if (source === undefined || part === undefined) return;
    const endsList = piece === LIST && at + bytes.length < part.asked;
    if (bytes.length === 0 && !(endsList && at > 0)) {
      this.lose(from);
      return;
    }
    // It was asked for before this peer was taken for silent, and then once more.
    if (at !== part.arrived || at + bytes.length > part.asked) return;
    source.lastAt = monotonicNow();
    part.bytes.set(bytes, at);
    part.arrived += bytes.length;
    this.#links.noteAsked(from, -bytes.length);
    if (endsList || part.arrived === part.bytes.length) await this.#store(from, part);
  }

  async #store(from: PeerId, part: Part): Promise<void> {
    const stored =
      part.piece === LIST
        ? await this.#storeList(part.bytes.subarray(0, part.arrived))
        : await this.#shelf.put(this.digest, part.piece, part.bytes);
    this.#endPart(stored === 'stored' ? null : from, part.piece);
    switch (stored) {
      case 'stored':
        if (part.bytes.length === PIECE_BYTES) this.#memory.push(part.bytes);
        return;
      case 'wrong':
        // The list may be right, and all sizes wrong that are known so far.
        if (part.piece !== LIST) this.#liars.add(from);
        this.lose(from);
        return;
      case 'refused':
        // The disk may take it when everybody is asked again.
        this.end();
    }
  }

  /** Finds out which size the file has: the digest fits no other. */
  async #storeList(list: Uint8Array): Promise<Stored> {
    for (const size of this.#file.sizesToFetch) {
      if (pieceCount(size) * DIGEST_BYTES !== list.length) continue;
      const stored = await this.#shelf.begin(this.digest, size, list);
      if (stored !== 'wrong') return stored;
      // Somebody may have named thousands of sizes.
      await new Promise<void>((resolve) => runtime.setImmediate(resolve));
    }
    return 'wrong';
  }

  /** A piece is not waited for any more: from one peer, or from anybody. */
  #endPart(only: PeerId | null, piece: number): void {
    for (const [from, source] of this.#sources) {
      if (only !== null && only !== from) continue;
      for (const part of source.parts) {
        if (part.piece === piece) this.#links.noteAsked(from, part.arrived - part.asked);
      }
      source.parts = source.parts.filter((part) => part.piece !== piece);
    }
  }
}

/** The list of the pieces is asked for bit by bit: it may be shorter than expected. */
function hasMoreToAsk({ arrived, asked, bytes, piece }: Part): boolean {
  return asked < bytes.length && (piece !== LIST || arrived === asked);
}

function begin(source: Source, piece: number, bytes: Uint8Array): Part {
  const part = { piece, bytes, begunAt: monotonicNow(), asked: 0, arrived: 0 };
  source.parts.push(part);
  return part;
}
