/**
 * Local network discovery for the whole app. Groups use it to find their members, can be made visible for a limited time, and then
 * receive invite requests. The onboarding screen lists other people's visible groups.
 */
import { network } from '#platform/network';
import { runtime } from '#platform/runtime';
import type { GroupRef, NearbyView } from '../../shared/ipc/contract.ts';
import type { Args } from '../../shared/ipc/requests.ts';
import { sanitizeLine } from '../../shared/util/sanitize-line.ts';
import { TokenBucket } from '../../shared/util/token-bucket.ts';
import type {
  InviteRequester,
  LocalDiscovery,
  DiscoveringPeer,
} from '../peer/network/local-discovery.ts';
import { wallNow } from '../util/clock.ts';
import type { Logger } from '../util/logger.ts';

/** How long a group stays visible. */
const VISIBLE_MS = 15 * 60_000;
/** Invite requests that may be pending at once; further ones are refused. */
const REQUESTS_MAX = 10;
/**
 * Rate limit on invite requests. Without it, a man in the middle who keeps retrying would hit the right confirmation number after a few
 * thousand attempts.
 */
const REQUEST_LIMITS = { rate: 20 / 60, capacity: 20 };

interface AppDiscoveryDeps {
  readonly logger: Logger;
  /** Whether discovery is enabled in the settings. */
  readonly isWanted: () => boolean;
  /**
   * Defers the start until the user has a group or searches for one, so that the system's firewall prompt has an
   * evident reason.
   */
  readonly startsLate: boolean;
  /** A group's name; undefined if the user is not in it. */
  readonly nameOf: (ref: GroupRef) => string | undefined;
  /** Creates a single-use invite link; null if that is not possible now. */
  readonly inviteTo: (ref: GroupRef) => Promise<string | null>;
  /** An invite request has arrived; `name` is the requester's. */
  readonly onInviteRequest: (ref: GroupRef, name: string) => void;
  /** A member has accepted this user's request, which was made under `name`. */
  readonly onInvited: (link: string, name: string) => void;
  readonly onChanged: () => void;
}

interface PendingInviteRequest {
  readonly view: NearbyView['incomingRequest'];
  readonly answer: (isAccepted: boolean) => void;
}

export class AppDiscovery {
  readonly #deps: AppDiscoveryDeps;
  /** The peers that look for members, each with the function that stops its search. */
  readonly #seekers = new Map<DiscoveringPeer, () => void>();
  readonly #visible = new Map<GroupRef, { readonly until: number; readonly hide: () => void }>();
  /** The incoming invite requests that await the user's decision, by id, the oldest first. */
  readonly #inviteRequests = new Map<number, PendingInviteRequest>();
  #outgoingRequest: NearbyView['outgoingRequest'] = null;
  #abort = new AbortController();
  #discovery: LocalDiscovery | null = null;
  #isNeeded: boolean;
  /** The user is searching for visible groups. */
  #isSearching = false;
  #lastId = 0;
  readonly #requestLimit = new TokenBucket(REQUEST_LIMITS, performance.now());

  constructor(deps: AppDiscoveryDeps) {
    this.#deps = deps;
    this.#isNeeded = !deps.startsLate;
  }

  /** Starts or stops discovery according to the settings. */
  applySettings(): void {
    const { onChanged, isWanted, logger } = this.#deps;
    const isOn = isWanted() && this.#isNeeded;
    if (isOn === (this.#discovery !== null)) return;
    if (this.#discovery === null) {
      this.#discovery = network.openLocalDiscovery(logger, onChanged);
      for (const seeker of this.#seekers.keys()) this.#seek(seeker);
    } else {
      this.hideAll();
      this.#discovery.close();
      this.#discovery = null;
    }
    onChanged();
  }

  /** Lets a peer of this app and others of its group find each other, until the returned function is called. */
  seek(seeker: DiscoveringPeer): () => void {
    this.#startIfWanted();
    this.#seek(seeker);
    return () => {
      this.#seekers.get(seeker)?.();
      this.#seekers.delete(seeker);
    };
  }

  #seek(seeker: DiscoveringPeer): void {
    this.#seekers.set(seeker, this.#discovery?.seek(seeker) ?? (() => undefined));
  }

  /** Looks for visible groups from now on. */
  searchNearby(): null {
    this.#isSearching = true;
    this.#startIfWanted();
    this.#deps.onChanged();
    return null;
  }

  #startIfWanted(): void {
    this.#isNeeded = true;
    this.applySettings();
  }

  get #searchState(): NearbyView['search'] {
    if (this.#isSearching && this.#discovery !== null) return 'running';
    return this.#isNeeded || !this.#deps.isWanted() ? null : 'possible';
  }

  view(): NearbyView {
    const [first] = this.#inviteRequests.values();
    const groups = this.#discovery?.groups() ?? [];
    return {
      groups: groups.map(({ id, name }) => ({ id, name: sanitizeLine(name) })),
      search: this.#searchState,
      outgoingRequest: this.#outgoingRequest,
      advertised: [...this.#visible].map(([ref, { until }]) => ({ group: ref, until })),
      incomingRequest: first?.view ?? null,
    };
  }

  async advertiseNearby({ group, isOn }: Args<'advertiseNearby'>): Promise<null> {
    if (isOn) await this.#advertise(group);
    else this.#hide(group);
    return null;
  }

  /** Announces the group's name for {@link VISIBLE_MS}, and takes invite requests meanwhile. */
  async #advertise(ref: GroupRef): Promise<void> {
    const discovery = this.#discovery;
    const name = this.#deps.nameOf(ref);
    if (discovery === null || name === undefined || this.#visible.has(ref)) return;
    const hide = await discovery.show(name, (requester) => this.#awaitDecision(ref, requester));
    // During the wait, discovery was turned off, or a concurrent call (a double click) has made the group visible.
    if (this.#discovery !== discovery || this.#visible.has(ref)) {
      hide();
      return;
    }
    const timer = runtime.unref(setTimeout(() => this.#hide(ref), VISIBLE_MS));
    this.#visible.set(ref, {
      until: wallNow() + VISIBLE_MS,
      hide: () => {
        clearTimeout(timer);
        hide();
      },
    });
    this.#deps.onChanged();
  }

  #hide(ref: GroupRef): void {
    this.#visible.get(ref)?.hide();
    this.#visible.delete(ref);
    this.#deps.onChanged();
  }

  /** Called at shutdown, and when discovery is turned off. */
  hideAll(): void {
    for (const ref of this.#visible.keys()) this.#hide(ref);
  }

  answerInviteRequest({ request, isAccepted }: Args<'answerInviteRequest'>): null {
    this.#inviteRequests.get(request)?.answer(isAccepted);
    return null;
  }

  async #awaitDecision(ref: GroupRef, requester: InviteRequester): Promise<string | null> {
    const isFull = this.#inviteRequests.size >= REQUESTS_MAX;
    if (isFull || !this.#requestLimit.tryTake(1, performance.now())) return null;
    const id = ++this.#lastId;
    const view = { id, group: ref, name: sanitizeLine(requester.name), number: requester.number };
    this.#deps.onInviteRequest(ref, view.name);
    const isAccepted = await new Promise<boolean>((answer) => {
      this.#inviteRequests.set(id, { view, answer });
      void requester.gone.then(() => answer(false));
      this.#deps.onChanged();
    });
    this.#inviteRequests.delete(id);
    this.#deps.onChanged();
    return isAccepted ? this.#deps.inviteTo(ref) : null;
  }

  /** Replaces this user's invite request with one to a visible group, or with none. Its progress appears in {@link view}. */
  askToJoinNearby({ id, name }: Args<'askToJoinNearby'>): null {
    this.#cancelRequest();
    if (id !== null) void this.#requestInvite(id, name);
    return null;
  }

  async #requestInvite(id: string, name: string): Promise<void> {
    const { signal } = this.#abort;
    const target = this.#discovery?.groups().find((group) => group.id === id);
    if (target === undefined) return;
    const report = (state: 'waiting' | 'no-answer' | 'refused', number = ''): void => {
      if (signal.aborted) return;
      this.#outgoingRequest = { id, name: sanitizeLine(target.name), number, state };
      this.#deps.onChanged();
    };
    report('waiting');
    const shown = (number: string): void => report('waiting', number);
    const answer = await network.requestInvite(target.place, name, { shown, signal });
    if (signal.aborted) return;
    if (answer.ok) {
      this.#cancelRequest();
      this.#deps.onInvited(answer.value, name);
    } else {
      if (answer.error === 'no-answer') this.#discovery?.forget(id);
      report(answer.error);
    }
  }

  #cancelRequest(): void {
    this.#abort.abort();
    this.#abort = new AbortController();
    this.#outgoingRequest = null;
    this.#deps.onChanged();
  }
}
