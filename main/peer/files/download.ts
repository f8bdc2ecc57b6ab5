/**
 * The download of one file from all peers that have chunks of it. Each peer is asked for different chunks, within its
 * connection's congestion window. A chunk comes from a single peer; a peer that sends a corrupt one is banned for this
 * file. A slow chunk is also requested from another peer.
 */
import {
  DIGEST_BYTES,
  FILE_CHUNK_BYTES,
  fileChunkLength,
  fileChunkCount,
} from '../../../shared/files/chunks.ts';
import {
  bitmapHasAny,
  bitmapHas,
  MANIFEST_INDEX,
  PART_BYTES_MAX,
  type FileFrame,
} from '../../../shared/files/frames.ts';
import type { PeerId } from '../../../shared/model.ts';
import { monotonicNow, yieldToEventLoop } from '../../util/clock.ts';
import type { BlobPresence, BlobStore, BlobWriteResult } from './blob-store.ts';
import { type KnownFile, largest } from './known-file.ts';

/** A source that sends nothing for this long is dropped. */
const SILENCE_MS = 5_000;

/** A chunk still incomplete after this time may also be requested from another peer. */
const SLOW_MS = 5_000;

/** Backpressure: no new chunk is requested while this many are queued for the disk. */
const UNSTORED_MAX = 8;

/** No request is sent while fewer bytes of the congestion window are free. */
const PART_BYTES_MIN = 2 * 1024;

/** A chunk, or the manifest, being requested from one peer. */
interface ChunkRequest {
  readonly chunkIndex: number;
  readonly bytes: Uint8Array;
  readonly begunAt: number;
  /** How many of its bytes have been requested, and how many have arrived. */
  requested: number;
  arrived: number;
}

/** A peer that has chunks of the file. */
interface Source {
  /** The bitmap of its latest HAVE. */
  bitmap: Uint8Array;
  requests: ChunkRequest[];
  lastActivityAt: number;
}

/** What a download needs from the connections. */
export interface DownloadConnections {
  readonly send: (to: PeerId, frame: FileFrame) => void;
  /** How many more bytes may be requested from this peer now. */
  readonly room: (from: PeerId) => number;
  /** Adjusts the bytes in flight: positive when requested, negative when received or abandoned. */
  readonly adjustInFlight: (from: PeerId, bytes: number) => void;
}

type FileStore = Pick<BlobStore, 'begin' | 'presenceOf' | 'put'>;

interface DownloadOptions {
  readonly digest: string;
  /** An arbitrary starting chunk, so that concurrent downloaders hold different chunks if the sender leaves. */
  readonly firstChunk: number;
  readonly connections: DownloadConnections;
  readonly blobs: FileStore;
}

export class Download {
  readonly digest: string;
  readonly #file: Pick<KnownFile, 'sizesToFetch'>;
  readonly #firstChunk: number;
  readonly #connections: DownloadConnections;
  readonly #blobs: FileStore;
  readonly #sources = new Map<PeerId, Source>();
  readonly #banned = new Set<PeerId>();
  /** Pool of chunk buffers, to avoid allocation and garbage collection. */
  readonly #spareBuffers: Uint8Array[] = [];

  constructor(
    file: Pick<KnownFile, 'sizesToFetch'>,
    { digest, firstChunk, connections, blobs }: DownloadOptions,
  ) {
    this.digest = digest;
    this.#file = file;
    this.#firstChunk = firstChunk;
    this.#connections = connections;
    this.#blobs = blobs;
  }

  /** The file's size; until the manifest arrives, the largest size that a record claims. */
  get size(): number {
    return this.#blobs.presenceOf(this.digest)?.size ?? largest(this.#file.sizesToFetch);
  }

  /** How many peers have a chunk that is missing here. */
  get sources(): number {
    const holding = this.#blobs.presenceOf(this.digest);
    const isMissing = (chunkIndex: number): boolean => holding?.hasChunk(chunkIndex) !== true;
    const count = fileChunkCount(this.size);
    return [...this.#sources.values()].filter(({ bitmap }) =>
      bitmapHasAny(bitmap, count, isMissing),
    ).length;
  }

  /** Handles a peer's chunk bitmap. */
  onHave(from: PeerId, bitmap: Uint8Array): void {
    if (this.#banned.has(from)) return;
    const source = this.#sources.get(from);
    if (source === undefined)
      this.#sources.set(from, { bitmap, requests: [], lastActivityAt: monotonicNow() });
    else source.bitmap = bitmap;
    this.fillWindows();
  }

  /** Drops a source, and requests its chunks from the others. */
  dropSource(from: PeerId): void {
    this.#drop(from);
    this.fillWindows();
  }

  #drop(from: PeerId): void {
    const requests = this.#sources.get(from)?.requests ?? [];
    this.#sources.delete(from);
    for (const request of requests)
      this.#connections.adjustInFlight(from, request.arrived - request.requested);
  }

  /** Drops all sources. The download continues if a peer sends HAVE again. */
  end(): void {
    for (const from of this.#sources.keys()) this.#drop(from);
  }

  /** Drops sources whose requests have timed out. */
  dropTimedOutSources(): void {
    for (const [from, { lastActivityAt, requests }] of this.#sources) {
      if (requests.length > 0 && monotonicNow() - lastActivityAt > SILENCE_MS)
        this.dropSource(from);
    }
  }

  /** Fills every source's window with requests. */
  fillWindows(): void {
    for (const [from, source] of this.#sources) {
      while (this.#requestNext(from, source));
    }
  }

  /** Sends one request. False if there is nothing to request from this peer now. */
  #requestNext(from: PeerId, source: Source): boolean {
    const room = Math.min(PART_BYTES_MAX, this.#connections.room(from));
    if (room < PART_BYTES_MIN) return false;
    const request = source.requests.find(hasUnrequestedBytes) ?? this.#startRequest(source);
    if (request === null) return false;
    const length = Math.min(room, request.bytes.length - request.requested);
    // The timeout starts with the first outstanding request.
    if (source.requests.every(({ arrived, requested }) => arrived === requested))
      source.lastActivityAt = monotonicNow();
    const range = { chunkIndex: request.chunkIndex, from: request.requested, length };
    this.#connections.send(from, { kind: 'want', digest: this.digest, ...range });
    this.#connections.adjustInFlight(from, length);
    request.requested += length;
    return true;
  }

  /**
   * Starts the next request to this source: the manifest if it is missing, else a chunk that has not been requested from any source,
   * else a chunk that another source is slow to send. Null if there is nothing to request.
   */
  #startRequest(source: Source): ChunkRequest | null {
    const requests = [...this.#sources.values()].flatMap(({ requests }) => requests);
    requests.sort((a, b) => a.begunAt - b.begunAt);
    // When each chunk was last started.
    const begun = new Map(requests.map(({ begunAt, chunkIndex }) => [chunkIndex, begunAt]));
    const isOverdue = (chunkIndex: number): boolean => {
      const isRequestedHere = source.requests.some((request) => request.chunkIndex === chunkIndex);
      return !isRequestedHere && monotonicNow() - (begun.get(chunkIndex) ?? 0) > SLOW_MS;
    };
    const { size } = this;
    const count = fileChunkCount(size);
    const holding = this.#blobs.presenceOf(this.digest);
    if (holding === null) {
      if (begun.has(MANIFEST_INDEX) && !isOverdue(MANIFEST_INDEX)) return null;
      return addRequest(source, MANIFEST_INDEX, new Uint8Array(count * DIGEST_BYTES));
    }
    // The disk may be slower than the connection.
    const unstored = requests.filter(({ arrived, bytes }) => arrived === bytes.length);
    if (unstored.length >= UNSTORED_MAX) return null;
    const chunkIndex =
      this.#pickChunk(source, holding, (chunkIndex) => !begun.has(chunkIndex)) ??
      this.#pickChunk(source, holding, isOverdue);
    if (chunkIndex === null) return null;
    const bytes = this.#spareBuffers.pop() ?? new Uint8Array(Math.min(size, FILE_CHUNK_BYTES));
    return addRequest(source, chunkIndex, bytes.subarray(0, fileChunkLength(size, chunkIndex)));
  }

  /** Picks a missing chunk that this source has and that `mayRequest` allows. */
  #pickChunk(
    source: Source,
    { hasChunk, size }: BlobPresence,
    mayRequest: (chunkIndex: number) => boolean,
  ): number | null {
    const others = [...this.#sources.values()].filter((other) => other !== source);
    const count = fileChunkCount(size);
    let chosen: number | null = null;
    for (let i = 0; i < count; i++) {
      const chunkIndex = (this.#firstChunk + i) % count;
      if (!bitmapHas(source.bitmap, chunkIndex) || hasChunk(chunkIndex) || !mayRequest(chunkIndex))
        continue;
      // Prefer chunks that only this source has, since it may leave.
      if (!others.some(({ bitmap }) => bitmapHas(bitmap, chunkIndex))) return chunkIndex;
      chosen ??= chunkIndex;
    }
    return chosen;
  }

  /**
   * Handles a PART frame. If it completes a chunk, resolves once that is stored. The caller schedules further requests.
   */
  async onPart(
    from: PeerId,
    { bytes, from: at, chunkIndex }: Extract<FileFrame, { readonly kind: 'part' }>,
  ): Promise<void> {
    const source = this.#sources.get(from);
    const request = source?.requests.find((request) => request.chunkIndex === chunkIndex);
    if (source === undefined || request === undefined) return;
    const endsManifest = chunkIndex === MANIFEST_INDEX && at + bytes.length < request.requested;
    if (bytes.length === 0 && !(endsManifest && at > 0)) {
      this.dropSource(from);
      return;
    }
    // A duplicate: the range was requested again after this source had timed out.
    if (at !== request.arrived || at + bytes.length > request.requested) return;
    source.lastActivityAt = monotonicNow();
    request.bytes.set(bytes, at);
    request.arrived += bytes.length;
    this.#connections.adjustInFlight(from, -bytes.length);
    if (endsManifest || request.arrived === request.bytes.length) await this.#store(from, request);
  }

  async #store(from: PeerId, request: ChunkRequest): Promise<void> {
    const stored =
      request.chunkIndex === MANIFEST_INDEX
        ? await this.#storeManifest(request.bytes.subarray(0, request.arrived))
        : await this.#blobs.put(this.digest, request.chunkIndex, request.bytes);
    this.#cancelRequests(stored === 'stored' ? null : from, request.chunkIndex);
    switch (stored) {
      case 'stored':
        if (request.bytes.length === FILE_CHUNK_BYTES) this.#spareBuffers.push(request.bytes);
        return;
      case 'wrong':
        // Don't ban the source for a manifest that fails verification: the manifest may be correct, and all the sizes that the records
        // claim may be wrong.
        if (request.chunkIndex !== MANIFEST_INDEX) this.#banned.add(from);
        this.dropSource(from);
        return;
      case 'refused':
        // The disk may have recovered by the next FIND.
        this.end();
    }
  }

  /** Determines the file's true size: the digest matches only one of the claimed sizes. */
  async #storeManifest(list: Uint8Array): Promise<BlobWriteResult> {
    for (const size of this.#file.sizesToFetch) {
      if (fileChunkCount(size) * DIGEST_BYTES !== list.length) continue;
      const stored = await this.#blobs.begin(this.digest, size, list);
      if (stored !== 'wrong') return stored;
      // A member may have claimed thousands of sizes.
      await yieldToEventLoop();
    }
    return 'wrong';
  }

  /** Cancels the requests for a chunk: to one peer, or to all if `only` is null. */
  #cancelRequests(only: PeerId | null, chunkIndex: number): void {
    for (const [from, source] of this.#sources) {
      if (only !== null && only !== from) continue;
      for (const request of source.requests) {
        if (request.chunkIndex === chunkIndex)
          this.#connections.adjustInFlight(from, request.arrived - request.requested);
      }
      source.requests = source.requests.filter((request) => request.chunkIndex !== chunkIndex);
    }
  }
}

/** The manifest is requested one range at a time, because it may be shorter than expected. */
function hasUnrequestedBytes({ arrived, requested, bytes, chunkIndex }: ChunkRequest): boolean {
  return requested < bytes.length && (chunkIndex !== MANIFEST_INDEX || arrived === requested);
}

function addRequest(source: Source, chunkIndex: number, bytes: Uint8Array): ChunkRequest {
  const request = { chunkIndex, bytes, begunAt: monotonicNow(), requested: 0, arrived: 0 };
  source.requests.push(request);
  return request;
}
