/** What the peers of a group tell each other about files, and the bytes that go between them: who has what, and who wants it. */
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

/** Files about which everybody is asked at once: a whole history may be missing. */
const FINDS_AT_ONCE = 500;

export interface ExchangeOptions {
  readonly shelf: BlobStore;
  /** Takes the place of {@link BlobStore.begin}: the quota may refuse a download. */
  readonly begin: BlobStore['begin'];
  readonly links: () => Pick<Connections, 'handOver' | 'ping' | 'sendFrame'> | null;
  /** See {@link Download}. */
  readonly first: number;
  /** A file that living records name. No other is given away. */
  readonly known: (digest: string) => KnownFile | undefined;
  /** More of a file may be here, or other peers may have it. */
  readonly changed: (digest: string) => void;
  /** A member says whether it has all of a file. */
  readonly heard: (digest: string, key: PeerKey, hasAll: boolean) => void;
  /** A peer asks for bytes of a file. */
  readonly served: (digest: string) => void;
  /** Bytes have come. `failure` says why they are not stored: the disk takes no more, or the file was deleted at this moment. */
  readonly stored: (digest: string, failure: string | null) => void;
}

export class Exchange {
  readonly #options: ExchangeOptions;
  readonly #giving: Uploader;
  readonly #offers: Offers;
  readonly #fetching = new Map<string, Download>();
  /** Downloads for which a peer has answered, the smallest first: a voice message does not wait behind a film. */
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

  /** Everybody who can be asked. */
  get linked(): ReadonlyMap<PeerId, PeerKey> {
    return this.#linked;
  }

  /** Files that are being fetched. */
  get wanted(): readonly string[] {
    return [...this.#fetching.keys()];
  }

  isWanted(digest: string): boolean {
    return this.#fetching.has(digest);
  }

  /** How many peers have something of a file that is missing here. */
  sourcesOf(digest: string): number {
    return this.#fetching.get(digest)?.sources ?? 0;
  }

  /** Whether so many of these peers have all of a file. */
  async areWith(peers: readonly PeerId[], enough: number, digest: string): Promise<boolean> {
    return (await this.#copies.ownersAmong(peers, enough, digest)).size >= enough;
  }

  /** Asks everybody who is linked whether they have a file, and takes silence for a no. */
  async survey(digest: string): Promise<void> {
    const asked = [...this.#linked.keys()];
    const owners = await this.#copies.ownersAmong(asked, asked.length, digest);
    for (const [id, key] of this.#linked) {
      if (asked.includes(id) && !owners.has(id)) this.#options.heard(digest, key, false);
    }
  }

  /** Tells everybody what is here of a file that has just become whole, or is not any more. */
  announce(digest: string): void {
    this.#offers.tell(this.#linked.keys(), digest);
  }

  /** Takes whatever peers have of a file, from now on. */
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

  /** False if it was not being fetched. */
  stop(digest: string): boolean {
    const fetching = this.#fetching.get(digest);
    if (fetching === undefined) return false;
    fetching.end();
    this.#fetching.delete(digest);
    this.#answered = this.#answered.filter((one) => one !== fetching);
    this.#ask();
    return true;
  }

  /** Shares out what the links can carry. */
  #ask(): void {
    for (const fetching of this.#answered) fetching.ask();
  }

  /** Asks everybody who has a file. */
  find(digest: string): void {
    for (const to of this.#linked.keys()) this.#send(to, { kind: 'find', digest });
  }

  /** True if the next turn takes all files that are being fetched. */
  get isShort(): boolean {
    return this.#fetching.size <= FINDS_AT_ONCE;
  }

  /** Files about which everybody shall be asked again. The next time others have their turn. */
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

  /** Asks the peer about what is missing here, and about the first of these other files. */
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

  /** Nobody is asked for anything any more. */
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

  /** Sends bytes of a file. False if there is no link any more. */
  async #handOver(to: PeerId, frame: FileFrame): Promise<boolean> {
    const links = this.#options.links();
    return links !== null && links.handOver(to, FEATURE.files, encodeFileFrame(frame));
  }

  /** A frame of the feature has come; false if it is none. */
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
    // What is kept is no longer than the file has pieces.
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
