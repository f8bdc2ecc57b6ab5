/**
 * Runs the file transfer protocol (shared/files/frames.ts) for one group: routes frames to downloads, uploads and
 * replica checks.
 */
import { FEATURE } from '../../../shared/features.ts';
import {
  countIn,
  decodeFileFrame,
  encodeFileFrame,
  type FileFrame,
} from '../../../shared/files/frames.ts';
import { pieceCount } from '../../../shared/files/pieces.ts';
import type { PeerId, PeerKey } from '../../../shared/model.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import type { Connections } from '../network/connections.ts';
import { Copies } from './replica-check.ts';
import { Download } from './download.ts';
import { Flows } from './flow-control.ts';
import { Uploader } from './upload.ts';
import type { KnownFile } from './known-file.ts';
import { Offers } from './offers.ts';
import type { BlobStore } from './blob-store.ts';

/** Limit on FINDs per round, since the files of a whole history may be missing. */
const FINDS_AT_ONCE = 500;

export interface ExchangeOptions {
  readonly shelf: BlobStore;
  /** Replaces {@link BlobStore.begin}, so that the quota can refuse a download. */
  readonly begin: BlobStore['begin'];
  readonly links: () => Pick<Connections, 'handOver' | 'ping' | 'sendFrame'> | null;
  /** The starting chunk of each {@link Download}. */
  readonly first: number;
  /** Looks up a file that undeleted records reference. No other file is served. */
  readonly known: (digest: string) => KnownFile | undefined;
  /** Called when a download's progress or sources may have changed. */
  readonly changed: (digest: string) => void;
  /** Called when a member reports whether it has the complete file. */
  readonly heard: (digest: string, key: PeerKey, hasAll: boolean) => void;
  /** Called when a peer requests bytes of a file. */
  readonly served: (digest: string) => void;
  /** Called after each PART. `failure` says why it was not stored: the disk is full, or the file was just deleted. */
  readonly stored: (digest: string, failure: string | null) => void;
}

export class Exchange {
  readonly #options: ExchangeOptions;
  readonly #giving: Uploader;
  readonly #offers: Offers;
  readonly #fetching = new Map<string, Download>();
  /** Downloads that have a source, smallest first, so that a voice message does not queue behind a video. */
  #answered: Download[] = [];
  readonly #linked = new Map<PeerId, PeerKey>();
  readonly #copies = new Copies((digest, to) => this.#send(to, { kind: 'find', digest }));
  readonly #flows = new Flows({
    ping: async (peer) => (await this.#options.links()?.ping(peer)) ?? null,
    ask: () => this.#ask(),
  });

  constructor(options: ExchangeOptions) {
    this.#options = options;
    this.#giving = new Uploader(options.shelf, (to, frame) => this.#handOver(to, frame));
    this.#offers = new Offers(options.shelf, (to, frame) => this.#send(to, frame));
  }

  /** The connected peers. */
  get linked(): ReadonlyMap<PeerId, PeerKey> {
    return this.#linked;
  }

  /** Digests of the active downloads. */
  get wanted(): readonly string[] {
    return [...this.#fetching.keys()];
  }

  isWanted(digest: string): boolean {
    return this.#fetching.has(digest);
  }

  /** How many peers have a chunk of this file that is missing here. */
  sourcesOf(digest: string): number {
    return this.#fetching.get(digest)?.sources ?? 0;
  }

  /** Whether at least `enough` of these peers have the complete file. */
  async areWith(peers: readonly PeerId[], enough: number, digest: string): Promise<boolean> {
    return (await this.#copies.ownersAmong(peers, enough, digest)).size >= enough;
  }

  /** Asks all connected peers whether they have a file. No reply counts as no. */
  async survey(digest: string): Promise<void> {
    const asked = [...this.#linked.keys()];
    const owners = await this.#copies.ownersAmong(asked, asked.length, digest);
    for (const [id, key] of this.#linked) {
      if (asked.includes(id) && !owners.has(id)) this.#options.heard(digest, key, false);
    }
  }

  /** Broadcasts HAVE for a file that has just become complete or incomplete. */
  announce(digest: string): void {
    this.#offers.tell(this.#linked.keys(), digest);
  }

  /** Starts a download. */
  fetch(digest: string, file: KnownFile): void {
    const { begin, first, shelf: disk } = this.#options;
    const shelf = { begin, holding: disk.holding.bind(disk), put: disk.put.bind(disk) };
    const links = {
      send: (to: PeerId, frame: FileFrame) => this.#send(to, frame),
      room: (from: PeerId) => this.#flows.room(from),
      noteAsked: (from: PeerId, bytes: number) => this.#flows.noteAsked(from, bytes),
    };
    this.#fetching.set(digest, new Download(file, { digest, first, links, shelf }));
  }

  /** Stops a download. False if there was none. */
  stop(digest: string): boolean {
    const fetching = this.#fetching.get(digest);
    if (fetching === undefined) return false;
    fetching.end();
    this.#fetching.delete(digest);
    this.#answered = this.#answered.filter((one) => one !== fetching);
    this.#ask();
    return true;
  }

  /** Gives the free windows to the downloads, smallest first. */
  #ask(): void {
    for (const fetching of this.#answered) fetching.ask();
  }

  /** Broadcasts FIND. */
  find(digest: string): void {
    for (const to of this.#linked.keys()) this.#send(to, { kind: 'find', digest });
  }

  /** True if one round of FINDs covers all downloads. */
  get isShort(): boolean {
    return this.#fetching.size <= FINDS_AT_ONCE;
  }

  /** Drops timed-out sources, and returns the digests for the next round of FINDs, round-robin. */
  takeTurn(): readonly string[] {
    for (const fetching of this.#fetching.values()) fetching.loseSilent();
    this.#ask();
    const turn = [...this.#fetching].slice(0, FINDS_AT_ONCE);
    for (const [digest, fetching] of turn) {
      this.#fetching.delete(digest);
      this.#fetching.set(digest, fetching);
    }
    return turn.map(([digest]) => digest);
  }

  /** Sends a newly connected peer FIND for the active downloads and for `others`, up to the limit for each. */
  linkUp({ id, key }: ConnectedPeer, others: readonly string[]): void {
    this.#linked.set(id, key);
    for (const digest of [this.wanted, others].flatMap((some) => some.slice(0, FINDS_AT_ONCE))) {
      this.#send(id, { kind: 'find', digest });
    }
  }

  linkDown(peer: PeerId): void {
    this.#linked.delete(peer);
    this.#giving.lose(peer);
    for (const fetching of this.#fetching.values()) {
      fetching.lose(peer);
      this.#options.changed(fetching.digest);
    }
    this.#flows.lose(peer);
  }

  /** Ends all downloads and replica checks. */
  close(): void {
    this.#copies.end();
    this.#offers.close();
    this.#linked.clear();
    this.#fetching.clear();
    this.#answered = [];
  }

  #send(to: PeerId, frame: FileFrame): void {
    this.#options.links()?.sendFrame(to, FEATURE.files, encodeFileFrame(frame));
  }

  /** Sends a PART with backpressure. False if the connection is gone. */
  async #handOver(to: PeerId, frame: FileFrame): Promise<boolean> {
    const links = this.#options.links();
    return links !== null && links.handOver(to, FEATURE.files, encodeFileFrame(frame));
  }

  /** Handles a frame. False if it is malformed, or the peer floods. */
  take(from: PeerId, content: Uint8Array): boolean {
    const frame = decodeFileFrame(content);
    if (frame === null) return false;
    switch (frame.kind) {
      case 'find':
        if (this.#options.known(frame.digest) !== undefined)
          this.#offers.answer(from, frame.digest);
        return true;
      case 'have':
        this.#hear(from, frame.digest, frame.pieces);
        return true;
      case 'want':
        if (this.#options.known(frame.digest) === undefined) return true;
        this.#options.served(frame.digest);
        return this.#giving.take(from, frame);
      case 'part':
        void this.#store(from, frame);
        return true;
    }
  }

  #hear(from: PeerId, digest: string, pieces: Uint8Array): void {
    const { changed, heard, known, shelf } = this.#options;
    const file = known(digest);
    if (file === undefined) return;
    const count = pieceCount(shelf.holding(digest)?.size ?? file.size);
    const has = countIn(pieces, count);
    this.#copies.hear(from, digest, has, has === count);
    const key = this.#linked.get(from);
    if (key !== undefined) heard(digest, key, has === count);
    const fetching = this.#fetching.get(digest);
    if (fetching === undefined) return;
    if (!this.#answered.includes(fetching)) {
      const behind = this.#answered.findLastIndex(({ size }) => size <= fetching.size);
      this.#answered.splice(behind + 1, 0, fetching);
    }
    const before = fetching.sources;
    // Retain no more of the bitmap than the file has chunks.
    fetching.hear(from, pieces.slice(0, Math.ceil(count / 8)));
    if (fetching.sources !== before) changed(digest);
  }

  async #store(from: PeerId, part: Extract<FileFrame, { readonly kind: 'part' }>): Promise<void> {
    const { digest } = part;
    const fetching = this.#fetching.get(digest);
    if (fetching === undefined) return;
    const failure = await fetching.take(from, part).then(() => null, String);
    this.#options.stored(digest, failure);
    this.#ask();
  }
}
