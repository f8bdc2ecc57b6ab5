/** The invite requests that await a member's decision. An app has one list for all its groups. */
import {
  type InviteRefusal,
  PENDING_REQUESTS_MAX,
} from '../../../shared/invites/invite-request.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { KeyedTokenBuckets, TokenBucket } from '../../../shared/util/token-bucket.ts';
import { sourceNameOf } from './connection-limiter.ts';

/** How long a request waits for a decision, milliseconds: a teacher may first wait for the whole class. */
export const INVITE_REQUEST_MS = 5 * 60_000;
const PENDING_PER_SOURCE_MAX = 4;
/** Without rate limits, a man in the middle who keeps retrying would hit the right number after a few thousand attempts. */
const RATE = { rate: 20 / 60, capacity: 100 };
const RATE_PER_SOURCE = { rate: 4 / 60, capacity: 10 };

/** How long a user may take to notice that a request has ended, milliseconds. */
const NOTICING_MS = 30_000;

/** A person who asks to join. Nothing about them is authenticated. */
export interface InviteRequester {
  readonly name: string;
  /** The short authentication string: four digits, which both screens show. */
  readonly number: string;
  /** The IP address that the request comes from. */
  readonly host: string;
  /** That address is private, or in a subnet of this machine. */
  readonly isLocal: boolean;
  /** Resolves when the request's connection has closed. */
  readonly gone: Promise<void>;
}

/** An invite link, or the reason for giving none. */
export type InviteAnswer = Result<string, InviteRefusal>;

/** Refuses a request at once, or shows it to the user and returns the answer to come. */
export type InviteRequestHandler = (
  requester: InviteRequester,
) => Result<Promise<InviteAnswer>, InviteRefusal>;

export interface InviteRequest<Group> {
  /** Never reused within a process. */
  readonly id: number;
  readonly group: Group;
  /** Sanitised. */
  readonly name: string;
  readonly number: string;
}

export interface InviteRequestsOwner<Group> {
  /** Whose requests count for this group right now. */
  readonly audienceOf: (group: Group) => 'nobody' | 'local' | 'anywhere';
  /** Creates a single-use invite link; null if that is not possible now. */
  readonly inviteTo: (group: Group) => Promise<string | null>;
  readonly onAdded: (request: InviteRequest<Group>) => void;
  readonly onRemoved: (request: InviteRequest<Group>, outcome: InviteRequestOutcome) => void;
}

export type InviteRequestOutcome = 'admitted' | InviteRefusal;

interface Pending<Group> {
  readonly request: InviteRequest<Group>;
  readonly source: string;
  readonly settle: (outcome: InviteRequestOutcome) => void;
}

export class InviteRequests<Group> {
  readonly #owner: InviteRequestsOwner<Group>;
  readonly #now: () => number;
  readonly #pending = new Map<number, Pending<Group>>();
  readonly #rate: TokenBucket;
  readonly #rateBySource = new KeyedTokenBuckets<string>(RATE_PER_SOURCE);
  #lastId = 0;
  #withdrawnAt = -Infinity;

  /** `now`: a monotonic clock, milliseconds. */
  constructor(owner: InviteRequestsOwner<Group>, now: () => number) {
    this.#owner = owner;
    this.#now = now;
    this.#rate = new TokenBucket(RATE, now());
  }

  /** Oldest first. */
  get pending(): readonly InviteRequest<Group>[] {
    return [...this.#pending.values()].map(({ request }) => request);
  }

  /** A request has just ended unanswered, so “the only request” may not be the one that the user means. */
  get hasJustLostOne(): boolean {
    return this.#now() - this.#withdrawnAt < NOTICING_MS;
  }

  handle(group: Group, requester: InviteRequester): ReturnType<InviteRequestHandler> {
    const { gone, host, isLocal, name, number } = requester;
    const audience = this.#owner.audienceOf(group);
    if (audience === 'nobody' || (audience === 'local' && !isLocal)) return err('closed');
    // A whole class shares the local IPv6 prefix.
    const source = isLocal ? host : sourceNameOf(host);
    if (!this.#tryEnter(source)) return err('busy');
    const request = { id: ++this.#lastId, group, name: sanitizeLine(name), number };
    const expire = (): void => void this.settle(request.id, 'unanswered');
    const timer = setTimeout(expire, INVITE_REQUEST_MS);
    const settled = new Promise<InviteRequestOutcome>((settle) => {
      this.#pending.set(request.id, { request, source, settle });
    });
    void gone.then(expire);
    this.#owner.onAdded(request);
    return ok(
      settled.then(async (outcome) => {
        clearTimeout(timer);
        if (outcome !== 'admitted') return err(outcome);
        const link = await this.#owner.inviteTo(group);
        return link === null ? err('closed') : ok(link);
      }),
    );
  }

  /** Ends a request. False if it is not pending. */
  settle(id: number, outcome: InviteRequestOutcome): boolean {
    const pending = this.#pending.get(id);
    if (pending === undefined) return false;
    this.#pending.delete(id);
    if (outcome === 'unanswered') this.#withdrawnAt = this.#now();
    pending.settle(outcome);
    this.#owner.onRemoved(pending.request, outcome);
    return true;
  }

  #tryEnter(source: string): boolean {
    const fromSource = [...this.#pending.values()].filter((each) => each.source === source);
    if (this.#pending.size >= PENDING_REQUESTS_MAX || fromSource.length >= PENDING_PER_SOURCE_MAX)
      return false;
    // The source's bucket first, so that one source cannot empty the shared one.
    const now = this.#now();
    return this.#rateBySource.tryTake(source, 1, now) && this.#rate.tryTake(1, now);
  }
}
