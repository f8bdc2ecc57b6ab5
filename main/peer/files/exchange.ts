/**
 * Runs the file transfer protocol (shared/files/frames.ts) for one group: routes frames to downloads, uploads and
 * copy checks.
 */
import { fileChunkCount } from '../../../shared/files/chunks.ts';
import {
  bitmapCount,
  decodeFileFrame,
  encodeFileFrame,
  type FileFrame,
} from '../../../shared/files/frames.ts';
import type { PeerId, PeerKey } from '../../../shared/model.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import type { Guard } from '../../util/guard.ts';
import type { ConnectionManager } from '../network/connection-manager.ts';
import { SUBPROTOCOL } from '../network/connection/subprotocol.ts';
import type { BlobStore } from './blob-store.ts';
import { Download } from './download.ts';
import { FindResponder } from './find-responder.ts';
import { DownloadFlowControl } from './flow-control.ts';
import type { KnownFile } from './known-file.ts';
import { FileCopyCheck } from './copy-check.ts';
import { Uploader } from './upload.ts';

/** Limit on FINDs per round, since the files of a whole history may be missing. */
const FINDS_AT_ONCE = 500;

export interface FileExchangeDeps {
  readonly guard: Guard;
  readonly blobs: BlobStore;
  /** Replaces {@link BlobStore.begin}, so that the quota can refuse a download. */
  readonly begin: BlobStore['begin'];
  readonly connections: () => Pick<
    ConnectionManager,
    'sendFrameAndWait' | 'ping' | 'sendFrame'
  > | null;
  /** The starting chunk of each {@link Download}. */
  readonly firstChunk: number;
  /** Looks up a file that undeleted records reference. No other file is served. */
  readonly findFile: (digest: string) => KnownFile | undefined;
  /** Called when a download's progress or sources may have changed. */
  readonly onProgress: (digest: string) => void;
  /** Called when a member reports whether it has the complete file. */
  readonly onHolderReport: (digest: string, key: PeerKey, hasAll: boolean) => void;
  /** Called after each PART. `failure` says why it was not stored: the disk is full, or the file was just deleted. */
  readonly onPartResult: (digest: string, failure: string | null) => void;
}

export class FileExchange {
  readonly #deps: FileExchangeDeps;
  readonly #uploader: Uploader;
  readonly #findResponder: FindResponder;
  readonly #downloads = new Map<string, Download>();
  /** Downloads that have a source, smallest first, so that a voice message does not queue behind a video. */
  #withSources: Download[] = [];
  readonly #peers = new Map<PeerId, PeerKey>();
  readonly #copyCheck = new FileCopyCheck((digest, to) => this.#send(to, { kind: 'find', digest }));
  readonly #flowControl = new DownloadFlowControl({
    ping: async (peer) => (await this.#deps.connections()?.ping(peer)) ?? null,
    onRoom: () => this.#fillWindows(),
  });

  constructor(deps: FileExchangeDeps) {
    this.#deps = deps;
    this.#uploader = new Uploader(deps.blobs, (to, frame) => this.#sendPart(to, frame), deps.guard);
    this.#findResponder = new FindResponder(
      deps.blobs,
      (to, frame) => this.#send(to, frame),
      deps.guard,
    );
  }

  get connectedPeers(): ReadonlyMap<PeerId, PeerKey> {
    return this.#peers;
  }

  /** Digests of the active downloads. */
  get wanted(): readonly string[] {
    return [...this.#downloads.keys()];
  }

  isWanted(digest: string): boolean {
    return this.#downloads.has(digest);
  }

  /** How many peers have a chunk of this file that is missing here. */
  sourcesOf(digest: string): number {
    return this.#downloads.get(digest)?.sources ?? 0;
  }

  /** Whether at least `enough` of these peers have the complete file. */
  async hasCopies(peers: readonly PeerId[], enough: number, digest: string): Promise<boolean> {
    return (await this.#copyCheck.holdersAmong(peers, enough, digest)).size >= enough;
  }

  /** Asks all connected peers whether they have a file. No reply counts as no. */
  async survey(digest: string): Promise<void> {
    const asked = [...this.#peers.keys()];
    const holders = await this.#copyCheck.holdersAmong(asked, asked.length, digest);
    for (const [id, key] of this.#peers) {
      if (asked.includes(id) && !holders.has(id)) this.#deps.onHolderReport(digest, key, false);
    }
  }

  /** Broadcasts HAVE for a file that has just become complete or incomplete. */
  announce(digest: string): void {
    this.#findResponder.sendHave(this.#peers.keys(), digest);
  }

  /** Registers a download. It requests chunks once a peer has sent HAVE. */
  fetch(digest: string, file: KnownFile): void {
    const { begin, firstChunk, blobs: disk } = this.#deps;
    const blobs = { begin, presenceOf: disk.presenceOf.bind(disk), put: disk.put.bind(disk) };
    const connections = {
      send: (to: PeerId, frame: FileFrame) => this.#send(to, frame),
      room: (from: PeerId) => this.#flowControl.room(from),
      adjustInFlight: (from: PeerId, bytes: number) =>
        this.#flowControl.adjustInFlight(from, bytes),
    };
    this.#downloads.set(digest, new Download(file, { digest, firstChunk, connections, blobs }));
  }

  /** Stops a download. False if there was none. */
  stop(digest: string): boolean {
    const download = this.#downloads.get(digest);
    if (download === undefined) return false;
    download.end();
    this.#downloads.delete(digest);
    this.#withSources = this.#withSources.filter((other) => other !== download);
    this.#fillWindows();
    return true;
  }

  /** Lets the downloads fill the congestion windows with requests, smallest file first. */
  #fillWindows(): void {
    for (const download of this.#withSources) download.fillWindows();
  }

  /** Broadcasts FIND. */
  find(digest: string): void {
    for (const to of this.#peers.keys()) this.#send(to, { kind: 'find', digest });
  }

  /** True if one round of FINDs covers all downloads. */
  get fitsOneFindRound(): boolean {
    return this.#downloads.size <= FINDS_AT_ONCE;
  }

  /** Drops timed-out sources, and returns the digests for the next round of FINDs, round-robin. */
  nextFindRound(): readonly string[] {
    for (const download of this.#downloads.values()) download.dropTimedOutSources();
    this.#fillWindows();
    const round = [...this.#downloads].slice(0, FINDS_AT_ONCE);
    for (const [digest, download] of round) {
      this.#downloads.delete(digest);
      this.#downloads.set(digest, download);
    }
    return round.map(([digest]) => digest);
  }

  /** Sends a newly connected peer FIND for the active downloads and for `others`, up to the limit for each. */
  onConnected({ id, key }: ConnectedPeer, others: readonly string[]): void {
    this.#peers.set(id, key);
    for (const digest of [this.wanted, others].flatMap((digests) =>
      digests.slice(0, FINDS_AT_ONCE),
    )) {
      this.#send(id, { kind: 'find', digest });
    }
  }

  onDisconnected(peer: PeerId): void {
    this.#peers.delete(peer);
    this.#uploader.onDisconnected(peer);
    for (const download of this.#downloads.values()) {
      download.dropSource(peer);
      this.#deps.onProgress(download.digest);
    }
    this.#flowControl.onDisconnected(peer);
  }

  /** Ends all downloads and copy checks. */
  close(): void {
    this.#copyCheck.end();
    this.#findResponder.close();
    this.#peers.clear();
    this.#downloads.clear();
    this.#withSources = [];
  }

  #send(to: PeerId, frame: FileFrame): void {
    this.#deps.connections()?.sendFrame(to, SUBPROTOCOL.files, encodeFileFrame(frame));
  }

  /** Sends a PART with backpressure. False if the connection is gone. */
  async #sendPart(to: PeerId, frame: FileFrame): Promise<boolean> {
    const connections = this.#deps.connections();
    return connections?.sendFrameAndWait(to, SUBPROTOCOL.files, encodeFileFrame(frame)) ?? false;
  }

  /** Handles a frame. False if it is malformed, or the peer floods. */
  onFrame(from: PeerId, content: Uint8Array): boolean {
    const frame = decodeFileFrame(content);
    if (frame === null) return false;
    switch (frame.kind) {
      case 'find':
        if (this.#deps.findFile(frame.digest) !== undefined)
          this.#findResponder.answer(from, frame.digest);
        return true;
      case 'have':
        this.#onHave(from, frame.digest, frame.bitmap);
        return true;
      case 'want':
        if (this.#deps.findFile(frame.digest) === undefined) return true;
        return this.#uploader.enqueue(from, frame);
      case 'part':
        this.#deps.guard(() => this.#onPart(from, frame));
        return true;
    }
  }

  #onHave(from: PeerId, digest: string, bitmap: Uint8Array): void {
    const { blobs, findFile, onHolderReport, onProgress } = this.#deps;
    const file = findFile(digest);
    if (file === undefined) return;
    const count = fileChunkCount(blobs.presenceOf(digest)?.size ?? file.size);
    const theirCount = bitmapCount(bitmap, count);
    this.#copyCheck.onHave(from, digest, theirCount, theirCount === count);
    const key = this.#peers.get(from);
    if (key !== undefined) onHolderReport(digest, key, theirCount === count);
    const download = this.#downloads.get(digest);
    if (download === undefined) return;
    if (!this.#withSources.includes(download)) {
      const lastSmaller = this.#withSources.findLastIndex(({ size }) => size <= download.size);
      this.#withSources.splice(lastSmaller + 1, 0, download);
    }
    const before = download.sources;
    // Retain no more of the bitmap than the file has chunks.
    download.onHave(from, bitmap.slice(0, Math.ceil(count / 8)));
    if (download.sources !== before) onProgress(digest);
  }

  async #onPart(from: PeerId, part: Extract<FileFrame, { readonly kind: 'part' }>): Promise<void> {
    const { digest } = part;
    const download = this.#downloads.get(digest);
    if (download === undefined) return;
    const failure = await download.onPart(from, part).then(() => null, String);
    this.#deps.onPartResult(digest, failure);
    this.#fillWindows();
  }
}
