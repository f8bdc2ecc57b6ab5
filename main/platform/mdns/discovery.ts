/**
 * What this computer and others in the same network know of each other. Members of a group recognise each other also after
 * their addresses have changed; strangers learn nothing from what members say. Only a group that a member has made
 * visible tells its name, and takes those who ask to join.
 */
import { fitBytes } from '../../../shared/markup/truncate.ts';
import { hexOf } from '../../peer/bytes.ts';
import { random } from '../../peer/keys/identity.ts';
import { ConnectionLimiter } from '../../peer/network/connection-limiter.ts';
import type {
  Asker,
  LocalDiscovery,
  Seeker,
  VisibleGroup,
} from '../../peer/network/local-discovery.ts';
import { createTlsTransport } from '../network/tls-transport.ts';
import type { Logger } from '../../peer/logger.ts';
import { answerAsker } from './join-request.ts';
import { Members } from './member-beacons.ts';
import { SourceRateLimiter } from './rate-limit.ts';
import { type Air, type Listener, MdnsSocket } from './mdns-socket.ts';
import { type GroupWord, readWords, type Word, writeWord } from './service-records.ts';

/** Longest name of a visible group, UTF-8 bytes. Apps of version 0.1 see no group with more than 200 characters. */
const NAME_BYTES_MAX = 200;
/** So many visible groups are kept, from one computer and from all: anybody in the network can name any number. */
const [GROUPS_MAX_FROM_ONE, GROUPS_MAX] = [10, 100];
/** A group is visible for a shorter time. One whose computer has died says no goodbye. Milliseconds. */
const VISIBLE_MS_MAX = 16 * 60_000;
/** Questions that are answered within a second. One question makes every computer in the network talk. */
const QUESTIONS_A_SECOND = { fromOne: 10, fromAll: 40 };
/** Groups open one after the other when an app starts; one question does for several. Milliseconds. */
const FIRST_MS = 100;
/** Datagrams get lost: everything is said again after this time, and then after three times as long each. */
const [AGAIN_MS, AGAIN_MS_MAX] = [1_000, 3_600_000];

interface NearbyOptions {
  readonly log: Logger;
  /** See {@link MdnsSocket}. */
  readonly broadcast: string | null;
  /** The list of visible groups has changed. */
  readonly changed: () => void;
}

export class Nearby implements LocalDiscovery {
  readonly #options: NearbyOptions;
  readonly #air: Air;
  readonly #members = new Members();
  readonly #questions = new SourceRateLimiter(QUESTIONS_A_SECOND);
  /** Groups that this computer makes visible, by their ids. */
  readonly #shown = new Map<string, GroupWord>();
  /** Visible groups of others. */
  readonly #heard = new Map<string, VisibleGroup & { readonly at: number }>();
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(
    options: NearbyOptions,
    openAir: (listener: Listener) => Air = (listener) => new MdnsSocket(options, listener),
  ) {
    this.#options = options;
    this.#air = openAir({
      tuned: () => this.#tuned(),
      heard: (datagram, from) => {
        for (const word of readWords(datagram)) this.#hear(word, from);
      },
    });
  }

  /** Lets a peer and others of its group find each other, until the returned function is called. */
  seek(seeker: Seeker): () => void {
    this.#members.add(seeker);
    this.#talk();
    return () => this.#members.remove(seeker);
  }

  /** Groups that are visible in this network now. */
  groups(): readonly VisibleGroup[] {
    const now = performance.now();
    return [...this.#heard.values()]
      .filter(({ at }) => now - at <= VISIBLE_MS_MAX)
      .map(({ id, name, place }) => ({ id, name, place }));
  }

  /** Nobody answers there any more. */
  forget(id: string): void {
    this.#heard.delete(id);
  }

  /** Tells everybody in this network the name of a group, until the returned function is called. */
  async show(name: string, decide: (asker: Asker) => Promise<string | null>): Promise<() => void> {
    const carrier = createTlsTransport();
    const gate = new ConnectionLimiter(() => performance.now());
    const listening = await carrier.listen(
      { host: '0.0.0.0', port: 0 },
      {
        enter: (from, close) => gate.enter(from, close),
        accepted: (channel) => void answerAsker(channel, decide),
        found: () => undefined,
        moved: () => undefined,
        failed: (why) => this.#options.log.warn('nearby-failed', { why }),
      },
    );
    if (!listening.ok) throw listening.error;
    const id = hexOf(random(8));
    const { port } = listening.value;
    this.#shown.set(id, { kind: 'group', id, name: fitBytes(name, NAME_BYTES_MAX), port });
    this.#talk();
    return () => {
      this.#hide(id);
      void carrier.close();
    };
  }

  close(): void {
    this.#isClosed = true;
    for (const id of this.#shown.keys()) this.#hide(id);
    clearTimeout(this.#timer);
    this.#air.close();
  }

  #hide(id: string): void {
    if (this.#shown.delete(id)) this.#air.say(() => writeWord({ kind: 'goodbye', id }));
  }

  /** Others in this network have not heard of this computer yet, nor it of them. */
  #tuned(): void {
    this.#heard.clear();
    this.#members.moved();
    this.#options.changed();
    this.#talk();
  }

  /** Soon asks who is there, and says which groups are visible; then again, less and less often. */
  #talk(waitMs = FIRST_MS): void {
    clearTimeout(this.#timer);
    if (this.#isClosed) return;
    this.#timer = setTimeout(() => {
      this.#air.say(() => writeWord({ kind: 'question', number: this.#members.ask() }));
      for (const group of this.#shown.values()) this.#air.say(() => writeWord(group));
      this.#talk(Math.min(Math.max(3 * waitMs, AGAIN_MS), AGAIN_MS_MAX));
    }, waitMs);
  }

  #hear(word: Word, from: string): void {
    switch (word.kind) {
      case 'question':
        this.#hearQuestion(word.number, from);
        break;
      case 'answer':
        if (this.#members.hear(word, from)) this.#answer(word.number, from);
        break;
      case 'group':
        this.#hearGroup(word, from);
        break;
      case 'goodbye':
        if (this.#heard.delete(word.id)) this.#options.changed();
        break;
    }
  }

  #hearQuestion(number: Uint8Array | null, from: string): void {
    const isOwn = number !== null && this.#members.hasAsked(number);
    if (isOwn || !this.#questions.take(from)) return;
    for (const group of this.#shown.values()) this.#air.say(() => writeWord(group), from);
    if (number !== null) this.#answer(number, from);
  }

  #answer(number: Uint8Array, to: string): void {
    this.#air.say((host) => writeWord(this.#members.answer(number, host)), to);
  }

  #hearGroup({ id, name, port }: GroupWord, host: string): void {
    if (this.#shown.has(id)) return;
    const now = performance.now();
    for (const [each, { at }] of this.#heard) {
      if (now - at > VISIBLE_MS_MAX) this.#heard.delete(each);
    }
    const others = [...this.#heard.values()].filter((group) => group.id !== id);
    const fromThere = others.filter(({ place }) => place.host === host);
    if (others.length >= GROUPS_MAX || fromThere.length >= GROUPS_MAX_FROM_ONE) return;
    this.#heard.set(id, { id, name, place: { host, port }, at: now });
    this.#options.changed();
  }
}

/** LOCKSTEP_NEARBY is a broadcast address in place of mDNS, for tests that stay on one computer. */
export function openNearby(log: Logger, changed = (): void => undefined): Nearby {
  return new Nearby({ log, broadcast: process.env['LOCKSTEP_NEARBY'] ?? null, changed });
}
