/**
 * What people in one group see of each other: who is writing, how far the others have read, and when they were last
 * here. Writing and reading can be switched off. Then they are neither told nor shown, so that nobody watches others
 * unseen. What is known of people who are away is remembered until they are back.
 */
import type { PresenceView, Settings } from '../../../shared/ipc/contract.ts';
import type { PeerKey, PeerView, Seq } from '../../../shared/model.ts';
import type { Look, Presence as AnyPresence } from '../../../shared/protocol/presence.ts';
import type { Acquaintance } from './settings-store.ts';
import { runtime } from '#platform/runtime';
import type { Timer } from '../platform/runtime.ts';

/** While somebody writes, the others hear it again after this time, milliseconds. */
const AGAIN_MS = 3_000;
/** Without another word somebody has stopped writing after this time, milliseconds. */
const SILENT_MS = 6_000;
/** The others hear at most once in this time how far this app's user has read, milliseconds. */
const READ_MS = 1_000;
/** That somebody is here or alive is noted once in this time, milliseconds: a crash of this app costs no more than that. */
const HERE_MS = 10 * 60_000;

/** The rest is for main/peer/groups/trace-sharing.ts. */
type Presence = Exclude<AnyPresence, Look>;

type People = Readonly<Record<PeerKey, Acquaintance>>;

const STRANGER: Acquaintance = { at: 0, storedTo: 0, readTo: 0 };

/** What the presences of a group need. */
export interface PresencesOptions {
  readonly settings: () => Settings;
  /** The last number that this app's user has seen. */
  readonly readTo: () => Seq;
  /** Tells the peers that are here now. */
  readonly show: (presence: Presence) => void;
  /** {@link Presences.view} has changed. */
  readonly changed: () => void;
  /** What an earlier run of the app has remembered. */
  readonly known: People;
  readonly remember: (people: People) => void;
}

/** What the people of one group see of each other. */
export class Presences {
  readonly #options: PresencesOptions;
  /** People who are writing, each with the timer that ends it. */
  readonly #writing = new Map<PeerKey, Timer>();
  readonly #people: Map<PeerKey, Acquaintance>;
  #here: ReadonlySet<PeerKey> = new Set();
  /** Those who were here, or heard by a member, when this was told last. */
  #heard: readonly PeerKey[] = [];
  #toldReadTo: Seq = 0;
  #toldReadAt = -Infinity;
  #timer: Timer | null = null;
  /** When the others last heard that this app's user writes; null while the user does not write. */
  #toldWritingAt: number | null = null;

  constructor(options: PresencesOptions) {
    this.#options = options;
    this.#people = new Map(Object.entries(options.known));
    // The clock may have been wrong then.
    const now = Date.now();
    for (const [key, { at, aliveAt = 0 }] of this.#people) {
      this.#note(key, { at: Math.min(at, now), aliveAt: Math.min(aliveAt, now) });
    }
  }

  /** What the window shows of the others. */
  get view(): Omit<PresenceView, 'seenBy'> {
    const { showReading, showWriting } = this.#options.settings();
    return {
      writing: showWriting ? [...this.#writing.keys()] : [],
      readTo: showReading ? this.#ofEach(({ readTo }) => readTo) : {},
      lastSeen: this.#ofEach(({ aliveAt, at, storedTo }) => ({ aliveAt, at, storedTo })),
    };
  }

  #ofEach<Part>(part: (known: Acquaintance) => Part): Readonly<Record<PeerKey, Part>> {
    return Object.fromEntries([...this.#people].map(([key, known]) => [key, part(known)]));
  }

  /** How far this app's user has read, as others may know it; 0 if they may not. */
  get readTo(): Seq {
    return this.#options.settings().showReading ? this.#options.readTo() : 0;
  }

  /** Somebody else does something. */
  seen(who: PeerKey, presence: Presence): void {
    if (presence.kind === 'has-read') {
      this.#note(who, { readTo: presence.seq });
      this.#options.remember(Object.fromEntries(this.#people));
      this.#options.changed();
      return;
    }
    if (presence.kind !== 'writing') return;
    const timer = this.#writing.get(who);
    clearTimeout(timer);
    if (presence.isWriting) {
      const stop = (): void => this.seen(who, { kind: 'writing', isWriting: false });
      this.#writing.set(who, runtime.unref(setTimeout(stop, SILENT_MS)));
    } else {
      this.#writing.delete(who);
    }
    if ((timer === undefined) === presence.isWriting) this.#options.changed();
  }

  /** These peers are connected now, and members who are here hear these others. */
  meet(peers: readonly PeerView[], others: readonly PeerKey[] = []): void {
    const here = peers.filter(({ connected, suspected }) => connected && !suspected);
    const before = this.#here;
    this.#here = new Set(here.map(({ key }) => key));
    const gone = [...before].filter((key) => !this.#here.has(key));
    const now = Date.now();
    for (const key of gone) this.#note(key, { at: now });
    for (const { commit, key } of here) {
      const { at, storedTo } = this.#people.get(key) ?? STRANGER;
      const isDue = !before.has(key) || now - at > HERE_MS;
      this.#note(key, { at: isDue ? now : at, storedTo: Math.max(commit, storedTo) });
    }
    const heard = [...this.#here, ...others];
    // Nobody tells when exactly somebody has fallen silent.
    this.noteAlive([...this.#heard, ...heard]);
    this.#heard = heard;
    this.#options.remember(Object.fromEntries(this.#people));
    if (gone.length > 0) this.#options.changed();
  }

  /** This app leaves the group; these are here still. */
  part(peers: readonly PeerView[]): void {
    this.meet(peers);
    this.meet([]);
  }

  /** There is a sign of life of these people, however it has come. */
  noteAlive(people: Iterable<PeerKey>): void {
    const now = Date.now();
    for (const who of new Set(people)) {
      const { aliveAt = 0 } = this.#people.get(who) ?? STRANGER;
      if (now - aliveAt > HERE_MS) this.#note(who, { aliveAt: now });
    }
  }

  #note(who: PeerKey, news: Partial<Acquaintance>): void {
    this.#people.set(who, { ...STRANGER, ...this.#people.get(who), ...news });
  }

  /** This app's user has just typed, or has left an empty field. */
  typed(isEmpty: boolean): void {
    const now = performance.now();
    const told = this.#toldWritingAt;
    if (isEmpty ? told === null : told !== null && now - told < AGAIN_MS) return;
    this.#toldWritingAt = isEmpty ? null : now;
    if (this.#options.settings().showWriting) {
      this.#options.show({ kind: 'writing', isWriting: !isEmpty });
    }
  }

  /** This app's user has read on. */
  read(): void {
    const wait = Math.max(0, this.#toldReadAt + READ_MS - performance.now());
    this.#timer ??= runtime.unref(setTimeout(() => this.#tellRead(), wait));
  }

  /** The settings may be others. */
  renew(): void {
    this.#tellRead();
    this.#options.changed();
  }

  #tellRead(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    const seq = this.readTo;
    if (seq === this.#toldReadTo) return;
    this.#toldReadTo = seq;
    this.#toldReadAt = performance.now();
    this.#options.show({ kind: 'has-read', seq });
  }
}
