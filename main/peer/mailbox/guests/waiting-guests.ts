/**
 * Lets the guests of one invite talk while no member is online: a joining peer reads the others' join requests, which have their greetings
 * and push subscriptions. A guest who has a welcome is left out, since its messages may have been deleted or hidden in the group.
 */
import { allSince } from '../../../../shared/util/time-ranges.ts';
import type { PeerKey } from '../../../../shared/model.ts';
import { subscriptionIn } from '../../../../shared/push/section.ts';
import type { Subscription } from '../../../../shared/push/subscription.ts';
import { payloadOf } from '../../../../shared/record/payload.ts';
import type { GuestGreeting } from '../../../../shared/status/mailbox.ts';
import { DAY_MS, HOUR_MS } from '../../../../shared/util/durations.ts';
import { Alarm, wallNow } from '../../../util/clock.ts';
import type { Guard } from '../../../util/guard.ts';
import type { ParsedInviteLink } from '../../keys/invite.ts';
import type {
  RelayFilter,
  RelayEvent,
  Relays,
  RelaySubscription,
} from '../../network/nostr-relays.ts';
import {
  isAuthenticRequest,
  openJoinRequest,
  type Rendezvous,
  rendezvousOf,
  welcomeTagOf,
} from '../joining/join-request.ts';
import { RelaySyncProgress } from './relay-sync-progress.ts';

/** Older requests are not read. */
const AGE_MS_MAX = 2 * DAY_MS;
const GUESTS_MAX = 50;
/** Events that arrive within this time share one update of the subscription. */
const BATCH_MS = 50;

export interface WaitingGuestsDeps {
  readonly guard: Guard;
  readonly inviteLink: ParsedInviteLink;
  readonly relays: Pick<Relays, 'statusOf' | 'subscribe'>;
  readonly self: PeerKey;
  readonly onChange: () => void;
}

/** What a guest's newest join request says. */
interface Guest {
  readonly requestedAt: number;
  readonly pushedAt: number;
  readonly welcomeTag: string;
  readonly greetings: readonly GuestGreeting[];
  readonly subscription: Subscription | null;
}

export class WaitingGuests {
  readonly #deps: WaitingGuestsDeps;
  readonly #rendezvous: Rendezvous;
  readonly #subscription: RelaySubscription;
  readonly #alarm = new Alarm(() => this.#deps.guard(() => this.#update()));
  readonly #guests = new Map<PeerKey, Guest>();
  /** The tags under which a welcome was found. */
  readonly #welcomed = new Set<string | null>();
  /** Counts only the relays that have been read for all of `#filter`. */
  readonly #progress = new RelaySyncProgress();
  #filter: RelayFilter;
  /** The guests without a welcome; null until the relays have been read. */
  #waiting: readonly Guest[] | null = null;

  constructor(deps: WaitingGuestsDeps) {
    const { groupId, relays = [], bearerInvite } = deps.inviteLink;
    this.#deps = deps;
    this.#rendezvous = rendezvousOf(groupId, bearerInvite.invite.key);
    this.#filter = { relays, authors: [], tags: [this.#rendezvous.tag] };
    const changed = (): void => this.#alarm.within(BATCH_MS);
    this.#subscription = deps.relays.subscribe(this.#filter, {
      unread: (_, tag) => [allSince(tag === this.#rendezvous.tag ? wallNow() - AGE_MS_MAX : 0)],
      event: (event) => {
        if (event.tag === this.#rendezvous.tag) this.#addRequest(event);
        else this.#welcomed.add(event.tag);
        changed();
      },
      served: () => undefined,
      synced: (relay) => {
        this.#progress.synced.add(relay);
        changed();
      },
      changed,
    });
  }

  /** Resolves once the relays have been read. */
  whenRead(): Promise<void> {
    return this.#progress.finished;
  }

  get greetings(): readonly GuestGreeting[] {
    return this.#waiting?.flatMap(({ greetings }) => greetings) ?? [];
  }

  /** Null until the relays have been read. */
  get subscriptions(): readonly Subscription[] | null {
    return this.#waiting?.flatMap(({ subscription }) => subscription ?? []) ?? null;
  }

  /** Whether a guest who still waits has sent the join pushes since then. A time in the future, from a wrong clock, does not count. */
  hasPushedSince(time: number): boolean {
    const latest = wallNow() + HOUR_MS;
    return this.#unwelcomed.some(({ pushedAt }) => pushedAt > time && pushedAt < latest);
  }

  close(): void {
    this.#subscription.close();
    this.#alarm.clear();
    this.#progress.finish();
  }

  get #unwelcomed(): readonly Guest[] {
    return [...this.#guests.values()].filter(({ welcomeTag }) => !this.#welcomed.has(welcomeTag));
  }

  /** The greetings and the subscription need no signature check: the Nostr event's signature covers them, and the guest has signed the event's key. */
  #addRequest({ author, content, createdAt }: RelayEvent): void {
    const { inviteLink, self } = this.#deps;
    const request = openJoinRequest(content, this.#rendezvous.key);
    if (request === null) return;
    const { admission, keys, pushedAt = 0, signed } = request;
    const { joiner } = admission;
    const knownGuest = this.#guests.get(joiner);
    if (knownGuest === undefined && this.#unwelcomed.length >= GUESTS_MAX) return;
    // A withdrawal has no greetings, and replaces every request of its guest.
    const requestedAt = request.withdrawal === undefined ? createdAt : Infinity;
    if (joiner === self || requestedAt <= (knownGuest?.requestedAt ?? 0)) return;
    if (!isAuthenticRequest(request, inviteLink.bearerInvite.invite.key, author)) return;
    const { name } = keys.member;
    const greetings = request.greetings.flatMap(({ body, sentAt }) => {
      const payload = payloadOf(body);
      if (payload.kind !== 'text') return [];
      return { who: joiner, name, text: payload.text, sentAt: Math.min(sentAt, wallNow()) };
    });
    this.#guests.set(joiner, {
      requestedAt,
      pushedAt,
      welcomeTag: welcomeTagOf(inviteLink.groupId, keys.box),
      greetings,
      subscription: signed === undefined ? null : subscriptionIn(signed),
    });
  }

  /** Updates `#waiting`. A guest is listed only after the relays have been searched for its welcome, and had none. */
  #update(): void {
    const { onChange, relays } = this.#deps;
    if (this.#progress.synced.size === 0) return;
    const waiting = this.#unwelcomed;
    const tags = [this.#rendezvous.tag, ...waiting.map(({ welcomeTag }) => welcomeTag)];
    if (tags.every((tag) => this.#filter.tags.includes(tag))) {
      if (!this.#progress.hasReadAll(this.#filter.relays, relays)) return;
      this.#waiting = waiting;
      this.#progress.finish();
      onChange();
      return;
    }
    this.#filter = { ...this.#filter, tags };
    this.#progress.synced.clear();
    this.#subscription.update(this.#filter);
  }
}
