/**
 * Decides which people see the protocol at work in one group. The window of this app's user sees what this peer does,
 * and what members share that have allowed it. And if this user has allowed it, members who look see what happens
 * here.
 */
import type { PeerId, PeerKey } from '../../../shared/model.ts';
import type { Look } from '../../../shared/protocol/presence.ts';
import type { Telling } from '../../../shared/trace/events.ts';
import { tellingsIn } from '../../../shared/trace/recording.ts';
import { monotonicNow } from '../clock.ts';
import type { Peer } from '../node/peer.ts';
import type { PeerTraceListener } from '../node/runtime/tracer.ts';
import { runtime } from '#platform/runtime';
import type { Timer } from '../platform/runtime.ts';

/** A member that looks says so this often, milliseconds. */
const ASK_MS = 3_000;
/** Without another word a member looks no more after this time, milliseconds. */
const SILENT_MS = 8_000;
/** What happens here is told to others this often, milliseconds. */
const TELL_MS = 250;
/** A frame takes 256 KiB. */
const LETTERS_MAX = 60_000;
/** More than this is nothing that people could follow. */
const UNTOLD_MAX = 5_000;
/** So much of a log is told to members who begin to look. */
const LOG_MAX = 30;
/** A member that tells nothing for so long shares no more, milliseconds. */
const HUSH_MS = 2_000;
/** So much others can show to a window that looks. It is kept in memory; an honest member needs hours for it. */
const SHOWN_LETTERS_MAX = 64_000_000;

/** What this needs of a node. */
type Node = Pick<Peer, 'sendPresence' | 'status' | 'watch'>;

export interface SharingOptions {
  readonly isAllowed: () => boolean;
  /** {@link Sharing.seenBy} has changed. */
  readonly changed: () => void;
}

export class Sharing {
  readonly #options: SharingOptions;
  #peer: Node | null = null;
  /** The window of this app's user. */
  #window: PeerTraceListener | null = null;
  #asking: Timer | null = null;
  /** Members who look, each with the timer that ends it. */
  readonly #members = new Map<PeerKey, Timer>();
  #untold: Telling[] = [];
  #telling: Timer | null = null;
  /** By how much the clocks of others are behind this one, at most, milliseconds. */
  readonly #behind = new Map<PeerKey, number>();
  /** What members have shown to the window since it began to look. */
  #shownLetters = 0;
  /** Members whose part the window shows, each with the timer that ends it. */
  readonly #sharing = new Map<PeerId, Timer>();

  constructor(options: SharingOptions) {
    this.#options = options;
  }

  /** Whether other members tell what happens at their peers. */
  get isShared(): boolean {
    return this.#sharing.size > 0;
  }

  /** Members who see what happens here now. */
  get seenBy(): readonly PeerKey[] {
    return this.#options.isAllowed() ? [...this.#members.keys()] : [];
  }

  /** A node of the group runs, or none any more. */
  attach(peer: Node | null): void {
    this.#peer = peer;
    this.#watch('everybody');
  }

  /** Tells what happens in the protocol, until it is called with null. */
  watch(witness: PeerTraceListener | null): void {
    this.#window = witness;
    this.#shownLetters = 0;
    this.#behind.clear();
    if (this.#asking !== null) clearInterval(this.#asking);
    this.#asking = witness === null ? null : setInterval(() => this.#ask(true), ASK_MS);
    this.#ask(witness !== null);
    this.#watch('window');
  }

  /** The settings may be others. */
  renew(): void {
    this.#watch('members');
    this.#options.changed();
  }

  /** A member looks, or shows something. */
  seen(who: PeerKey, look: Look): void {
    if (look.kind === 'shows') this.#take(who, look);
    else this.#look(who, look.isLooking);
  }

  #ask(isLooking: boolean): void {
    this.#peer?.sendPresence({ kind: 'looks', isLooking });
  }

  #look(who: PeerKey, isLooking: boolean): void {
    const timer = this.#members.get(who);
    clearTimeout(timer);
    if (isLooking) {
      const stop = (): void => this.#look(who, false);
      this.#members.set(who, runtime.unref(setTimeout(stop, SILENT_MS)));
    } else this.#members.delete(who);
    if ((timer === undefined) !== isLooking) return;
    this.#watch('members');
    this.#options.changed();
  }

  /** Somebody begins or ceases to look. A node tells newcomers how it stands; those who know it need no repetition. */
  #watch(newcomer: 'window' | 'members' | 'everybody'): void {
    const isShared = this.seenBy.length > 0;
    this.#untold = [];
    if (this.#telling !== null) clearInterval(this.#telling);
    this.#telling = isShared ? setInterval(() => this.#tell(), TELL_MS) : null;
    if (this.#window === null && !isShared) {
      this.#peer?.watch(null);
      return;
    }
    let isBeginning = true;
    this.#peer?.watch((told) => {
      if (!isBeginning || newcomer !== 'members') this.#window?.(told);
      if (isShared) this.#untold.push(...told.map(shortened));
    });
    isBeginning = false;
  }

  /** Tells members who look what has happened since the last time, as far as it fits into a frame. */
  #tell(): void {
    const peer = this.#peer;
    if (peer === null || this.#untold.length === 0) return;
    const lines: string[] = [];
    let letters = 0;
    for (const telling of this.#untold) {
      const line = JSON.stringify(telling);
      letters += line.length + 1;
      if (letters > LETTERS_MAX) break;
      lines.push(line);
    }
    this.#untold = this.#untold.slice(lines.length).slice(-UNTOLD_MAX);
    const facts = `[${lines.join()}]`;
    for (const { id, key } of peer.status().peers) {
      if (this.#members.has(key))
        peer.sendPresence({ kind: 'shows', at: monotonicNow(), facts }, id);
    }
  }

  /** Another computer has another clock. The fastest frame so far says best by how much. */
  #take(who: PeerKey, { at, facts }: Extract<Look, { kind: 'shows' }>): void {
    const id = this.#idOf(who);
    if (this.#window === null || id === null || this.#shownLetters > SHOWN_LETTERS_MAX) return;
    this.#shownLetters += facts.length;
    const now = monotonicNow();
    const behind = Math.min(now - at, this.#behind.get(who) ?? Infinity);
    this.#behind.set(who, behind);
    const told = tellingsIn(facts) ?? [];
    // Nobody speaks for somebody else.
    const own = told.filter(({ peer }) => peer === id);
    // What is still to come would wait for its time.
    this.#window(own.map((each) => ({ ...each, at: Math.min(each.at + behind, now) })));
    clearTimeout(this.#sharing.get(id));
    this.#sharing.set(id, runtime.unref(setTimeout(() => this.#hush(id), HUSH_MS)));
  }

  #hush(id: PeerId): void {
    this.#sharing.delete(id);
    this.#window?.([{ at: monotonicNow(), peer: id, kind: 'hushes' }]);
  }

  #idOf(who: PeerKey): PeerId | null {
    return this.#peer?.status().peers.find(({ key }) => key === who)?.id ?? null;
  }
}

function shortened(telling: Telling): Telling {
  return telling.kind === 'begins' ? { ...telling, log: telling.log.slice(-LOG_MAX) } : telling;
}
