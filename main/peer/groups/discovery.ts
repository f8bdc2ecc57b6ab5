/**
 * The app among others in the same network. Its groups find their members there, can be made visible for a while, and take
 * people who ask. The first card shows the visible groups of others.
 */
import { network } from '#platform/network';
import { runtime } from '#platform/runtime';
import type { GroupRef, NearbyView } from '../../../shared/ipc/contract.ts';
import { oneLine } from '../../../shared/sanitize-line.ts';
import type { Logger } from '../logger.ts';
import type { Asker, LocalDiscovery, Seeker } from '../network/local-discovery.ts';

/** How long a group stays visible, milliseconds. */
const VISIBLE_MS = 15 * 60_000;
/** So many people can ask at the same time; others are sent away. */
const ASKERS_MAX = 10;
/**
 * So many people can ask within a minute. Somebody between the two who asks again and again meets the right number by
 * chance after some thousand times.
 */
const ASKERS_A_MINUTE = 20;

interface NeighboursOptions {
  readonly log: Logger;
  /** Whether people want this at all. */
  readonly isWanted: () => boolean;
  /** Waits until somebody has a group, or looks for one: then the system asks people when they know why. */
  readonly startsLate: boolean;
  /** A link with which one person can join the group; null if there is none now. */
  readonly inviteTo: (group: GroupRef) => Promise<string | null>;
  /** Somebody with this name waits for an answer. */
  readonly asked: (group: GroupRef, name: string) => void;
  /** A member has let this app's user in, who has asked with this name. */
  readonly invited: (link: string, name: string) => void;
  readonly changed: () => void;
}

interface Waiting {
  readonly id: number;
  readonly group: GroupRef;
  readonly asker: Asker;
  readonly answer: (isWelcome: boolean) => void;
}

export class Neighbours {
  readonly #options: NeighboursOptions;
  /** Those who look for members, with what ends that. */
  readonly #seekers = new Map<Seeker, () => void>();
  readonly #visible = new Map<GroupRef, { readonly until: number; readonly hide: () => void }>();
  #waiting: readonly Waiting[] = [];
  #asked: NearbyView['asked'] = null;
  #giveUp = new AbortController();
  #nearby: LocalDiscovery | null = null;
  #isOfUse: boolean;
  /** Somebody looks for groups. */
  #isSearching = false;
  #lastId = 0;
  /** Those who have asked in this minute. */
  #asking = 0;
  #minute = 0;

  constructor(options: NeighboursOptions) {
    this.#options = options;
    this.#isOfUse = !options.startsLate;
  }

  /** Does what people have chosen in the settings. */
  renew(): void {
    const { changed, isWanted, log } = this.#options;
    const isOn = isWanted() && this.#isOfUse;
    if (isOn === (this.#nearby !== null)) return;
    if (this.#nearby === null) {
      this.#nearby = network.openLocalDiscovery(log, changed);
      for (const seeker of this.#seekers.keys()) this.#seek(seeker);
    } else {
      this.hideAll();
      this.#nearby.close();
      this.#nearby = null;
    }
    changed();
  }

  /** Lets a peer of this app and others of its group find each other, until the returned function is called. */
  seek(seeker: Seeker): () => void {
    this.#begin();
    this.#seek(seeker);
    return () => {
      this.#seekers.get(seeker)?.();
      this.#seekers.delete(seeker);
    };
  }

  #seek(seeker: Seeker): void {
    this.#seekers.set(seeker, this.#nearby?.seek(seeker) ?? (() => undefined));
  }

  /** Looks for visible groups from now on. */
  search(): void {
    this.#isSearching = true;
    this.#begin();
    this.#options.changed();
  }

  #begin(): void {
    this.#isOfUse = true;
    this.renew();
  }

  get #search(): NearbyView['search'] {
    if (this.#isSearching && this.#nearby !== null) return 'running';
    return this.#isOfUse || !this.#options.isWanted() ? null : 'possible';
  }

  view(): NearbyView {
    const [first] = this.#waiting;
    return {
      groups: (this.#nearby?.groups() ?? []).map(({ id, name }) => ({ id, name: oneLine(name) })),
      search: this.#search,
      asked: this.#asked,
      visible: [...this.#visible].map(([group, { until }]) => ({ group, until })),
      asker:
        first === undefined
          ? null
          : {
              id: first.id,
              group: first.group,
              name: oneLine(first.asker.name),
              number: first.asker.number,
            },
    };
  }

  /** Others in this network see the name of the group for a while, and can ask to join. */
  async show(group: GroupRef, name: string): Promise<void> {
    const nearby = this.#nearby;
    if (nearby === null || this.#visible.has(group)) return;
    const hide = await nearby.show(name, (asker) => this.#decide(group, asker));
    // Two clicks, or people do not want this any more.
    if (this.#nearby !== nearby || this.#visible.has(group)) {
      hide();
      return;
    }
    const timer = runtime.unref(setTimeout(() => this.hide(group), VISIBLE_MS));
    this.#visible.set(group, {
      until: Date.now() + VISIBLE_MS,
      hide: () => {
        clearTimeout(timer);
        hide();
      },
    });
    this.#options.changed();
  }

  hide(group: GroupRef): void {
    this.#visible.get(group)?.hide();
    this.#visible.delete(group);
    this.#options.changed();
  }

  /** The app ends, or people do not want this any more. */
  hideAll(): void {
    for (const group of this.#visible.keys()) this.hide(group);
  }

  /** Says yes or no to somebody who asks. */
  answer(id: number, isWelcome: boolean): void {
    this.#waiting.find((each) => each.id === id)?.answer(isWelcome);
  }

  async #decide(group: GroupRef, asker: Asker): Promise<string | null> {
    if (this.#waiting.length >= ASKERS_MAX || !this.#hasTime()) return null;
    this.#lastId += 1;
    const id = this.#lastId;
    this.#options.asked(group, oneLine(asker.name));
    const isWelcome = await new Promise<boolean>((answer) => {
      this.#waiting = [...this.#waiting, { id, group, asker, answer }];
      void asker.gone.then(() => answer(false));
      this.#options.changed();
    });
    this.#waiting = this.#waiting.filter((each) => each.id !== id);
    this.#options.changed();
    return isWelcome ? this.#options.inviteTo(group) : null;
  }

  #hasTime(): boolean {
    const minute = Math.floor(performance.now() / 60_000);
    if (minute !== this.#minute) this.#asking = 0;
    this.#minute = minute;
    this.#asking += 1;
    return this.#asking <= ASKERS_A_MINUTE;
  }

  /** Asks to join a visible group. What comes of it stands in the view. */
  async ask(id: string, name: string): Promise<void> {
    this.giveUp();
    const { signal } = this.#giveUp;
    const group = this.#nearby?.groups().find((each) => each.id === id);
    if (group === undefined) return;
    const tell = (state: 'waiting' | 'no-answer' | 'refused', number = ''): void => {
      if (signal.aborted) return;
      this.#asked = { id, name: oneLine(group.name), number, state };
      this.#options.changed();
    };
    tell('waiting');
    const shown = (number: string): void => tell('waiting', number);
    const answer = await network.askToJoin(group.place, name, { shown, signal });
    if (signal.aborted) return;
    if (answer.ok) {
      this.giveUp();
      this.#options.invited(answer.value, name);
    } else {
      if (answer.error === 'no-answer') this.#nearby?.forget(id);
      tell(answer.error);
    }
  }

  /** Does not want to join any more. */
  giveUp(): void {
    this.#giveUp.abort();
    this.#giveUp = new AbortController();
    this.#asked = null;
    this.#options.changed();
  }
}
