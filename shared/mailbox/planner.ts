/** Chooses the next thing to post, from the absent devices' needs: new records, welcomes, Web Push, resends, second copies, a receipt. */
import type { MessageId, Seq } from '../model.ts';
import type { Entry, Message } from '../protocol/types.ts';
import type { ClaimUrgency } from '../push/push-scheduler.ts';
import type { SignedSubscription } from '../push/section.ts';
import { must } from '../util/assert.ts';
import { DAY_MS, type Now } from '../util/durations.ts';
import type { PostingNeed, PostingNeeds } from './needs.ts';
import { type MailTask, IDLE_REPLAN_INTERVAL_MS, type Pacing } from './pacing.ts';
import { type Selection, selectMail, type Urgency } from './select-records.ts';
import type { MailDeviceInfo, MailGroup, MailState } from './state.ts';

/** How long other peers wait for the poster (see `isPoster`) before they post themselves: it may be cut off from the relays. */
const NON_POSTER_DELAY_MS = 100_000;
/** With a quorum, a pending record gets this long to become final, so that it is posted only once. */
const COMMIT_WAIT_MS = 3_000;
/** Devices that see the same need stagger their posts by this interval, so that the later ones find the need already met. */
const STAGGER_MS = 1_000;
const STAGGER_STEPS_MAX = 30;
/** Welcomes are staggered by no more than this, because a guest's join push brings a member's phone online for seconds only. */
const WELCOME_STAGGER_MS_MAX = 5_000;
/** The extra delay while a relay has not been read yet: the mail there may already meet the need. */
const SYNCING_RELAY_DELAY_MS = 20_000;
/** For this long after an admission, only the device that admitted the joining peer posts its welcome. */
const ADMITTER_HEAD_START_MS = 600_000;
/** Resends take at most this many bytes a day. */
const RESEND_BYTES_A_DAY = 256 * 1024;
/** Resends and receipts leave this many rate-limit tokens unused, as a reserve for chat messages. */
const RESERVED_TOKENS = 2;
/** How often to plan again while waiting for rate-limit tokens. */
const TOKEN_POLL_INTERVAL_MS = 10_000;
/** How many entries before the first due entry are also read, to fill the letter's padding with repeats. */
const LOOKBACK_ENTRIES_MAX = 64;

export interface RelayAvailability {
  readonly url: string;
  readonly state: 'synced' | 'syncing' | 'unavailable';
  readonly tokens: number;
}

/** The planner's input: this peer's state at the time of planning. */
export interface PlannerInput {
  readonly now: Now;
  /** The records that are not final, in author order. */
  readonly pending: readonly Message[];
  /** The ids of the records that wait for their predecessors. */
  readonly detached: ReadonlySet<MessageId>;
  /** See `PostingNeeds.ofMessages`. */
  readonly committed: ReadonlySet<MessageId>;
  /** See `StorageReceipt.readTo`. */
  readonly readTo: Seq;
  readonly hasQuorum: boolean;
  /** A recipient may be no member any more, so this peer posts receipts only. */
  readonly isWithholding?: boolean;
  /** This peer has the history that a welcome needs. */
  readonly canWelcome: boolean;
  /** This peer posts on behalf of the peers connected to it. */
  readonly isPoster: boolean;
  readonly claimUrgency: ClaimUrgency;
  /** This peer's blob section has a history pointer or a file request that other devices wait for. */
  readonly hasBlobNews: boolean;
  /** No letter has announced this device's weekly key yet. Connected devices learn it only by mail too. */
  readonly owesKey?: boolean;
  /** This peer is about to stop, so delays are skipped. */
  readonly isFlushing: boolean;
  /** The state of each relay in `MailMachine.relays`. */
  readonly relays: readonly RelayAvailability[];
  /** The room for records in one letter. */
  readonly roomBytes: number;
}

export type PostJob = { readonly task: MailTask; readonly relays: readonly string[] } & (
  | { readonly kind: 'records'; readonly selection: Selection }
  | { readonly kind: 'welcome'; readonly device: MailDeviceInfo }
  | { readonly kind: 'receipt' }
);

export type PlannerDecision = PostJob | { readonly kind: 'wait'; readonly until: number };

/** Yields a seq, and is resumed with the committed entries from there on: at least one, and as many as are cheap to read. */
export type Planning<Result> = Generator<Seq, Result, readonly Entry[]>;

/**
 * This device's delay before work that any device could do. It grows with the device's index in the directory, which staggers the
 * devices.
 */
export function staggerMsOf({ devices, self }: MailGroup): number {
  const index = devices.findIndex(({ member }) => member.key === self);
  return (Math.max(0, index) % STAGGER_STEPS_MAX) * STAGGER_MS;
}

/** The push subscriptions that a device lacks, by their `PostingNeed`. */
export type DueSubscriptions = Readonly<
  Record<'unposted' | 'resend', readonly SignedSubscription[]>
>;

export interface PlannerParts {
  readonly subscriptions: DueSubscriptions;
  readonly state: MailState;
  readonly group: MailGroup;
  readonly needs: PostingNeeds;
  readonly pacing: Pacing;
}

export class Planner {
  readonly #parts: PlannerParts;
  readonly #situation: PlannerInput;
  readonly #messageNeeds: readonly PostingNeed[];
  readonly #entryNeeds: readonly PostingNeed[];
  readonly #firstSeq: Seq;
  #wakeAt: number;

  constructor(parts: PlannerParts, situation: PlannerInput) {
    this.#parts = parts;
    this.#situation = situation;
    this.#messageNeeds = parts.needs.ofMessages(situation.pending, situation.committed);
    this.#entryNeeds = parts.needs.ofEntries();
    this.#firstSeq = parts.needs.firstSeq;
    this.#wakeAt = situation.now.monotonic + IDLE_REPLAN_INTERVAL_MS;
  }

  *decide(): Planning<PlannerDecision> {
    if (this.#situation.isWithholding === true)
      return this.#receipt() ?? { kind: 'wait', until: this.#wakeAt };
    const job =
      (yield* this.#news()) ??
      this.#welcome() ??
      this.#push() ??
      this.#blobNews() ??
      (yield* this.#resend()) ??
      (yield* this.#copy()) ??
      this.#receipt();
    return job ?? { kind: 'wait', until: this.#wakeAt };
  }

  *#news(): Planning<PostJob | null> {
    const { hasQuorum, isPoster } = this.#situation;
    const isUnposted = ({ kind }: PostingNeed): boolean => kind === 'unposted';
    const delayMs = isPoster ? 0 : NON_POSTER_DELAY_MS;
    const waitsForSeq = hasQuorum && !this.#parts.pacing.isPageHidden;
    const takesMessages = this.#isReady(
      'messages',
      this.#messageNeeds.some(isUnposted),
      Math.max(delayMs, waitsForSeq ? COMMIT_WAIT_MS : 0),
    );
    const selection = yield* this.#select(isUnposted, takesMessages);
    const takesEntries = this.#isReady('entries', selection !== null, delayMs);
    if (selection === null || !(takesMessages || takesEntries)) return null;
    const task = takesMessages ? 'messages' : 'entries';
    return { kind: 'records', task, selection, relays: this.#parts.group.relays };
  }

  #welcome(): PostJob | null {
    const { group, needs, pacing } = this.#parts;
    const { canWelcome, isPoster, now, relays } = this.#situation;
    const unwelcomed = canWelcome ? needs.unwelcomed : [];
    // Skip a welcome to relays other than the group's while none of them has a rate-limit token: it would block all later posts.
    const postable = unwelcomed.filter(
      (welcome) =>
        welcome.relays === group.relays ||
        relays.some(({ tokens, url }) => tokens > 0 && welcome.relays.includes(url)),
    );
    if (postable.length < unwelcomed.length) this.#wakeBy(now.monotonic + TOKEN_POLL_INTERVAL_MS);
    // A device may have several candidate relay lists. Use its first list, or its last if the previous post of a welcome failed.
    const neighbourOffset = pacing.hasFailed('welcome') ? 1 : -1;
    const all = postable.filter(
      (welcome, index) => welcome.device !== postable[index + neighbourOffset]?.device,
    );
    const isNew = ({ device }: { readonly device: MailDeviceInfo }): boolean =>
      Math.abs(now.wall - device.publishedAt) < ADMITTER_HEAD_START_MS;
    const ownWelcome = all.find(
      (welcome) => welcome.device.publishedBy === group.self && isNew(welcome),
    );
    if (all.some(isNew)) this.#wakeBy(now.monotonic + ADMITTER_HEAD_START_MS / 10);
    // Devices that are online together start at different positions, so that they welcome different joining peers.
    const others = this.#isAnySynced ? all.filter((welcome) => !isNew(welcome)) : [];
    const next =
      ownWelcome ?? others[(staggerMsOf(group) / STAGGER_MS) % Math.max(1, others.length)];
    const excessMs = isPoster ? Math.max(0, staggerMsOf(group) - WELCOME_STAGGER_MS_MAX) : 0;
    const delayMs =
      ownWelcome !== undefined || this.#isLastChance ? 0 : this.#sharedDelayMs - excessMs;
    if (!this.#isReady('welcome', next !== undefined, delayMs) || next === undefined) return null;
    return { kind: 'welcome', task: 'welcome', device: next.device, relays: next.relays };
  }

  /** Plans a letter without records, posted only to carry its Web Push section. */
  #push(): PostJob | null {
    const { group, subscriptions } = this.#parts;
    const { relays } = group;
    const { claimUrgency } = this.#situation;
    const claimDelayMs = claimUrgency === 'own' ? 0 : STAGGER_MS + this.#sharedDelayMs;
    if (this.#isReady('claim', claimUrgency !== 'none' && this.#isAnySynced, claimDelayMs))
      return { kind: 'receipt', task: 'claim', relays };
    const isUnposted = subscriptions.unposted.length > 0;
    const isDue = isUnposted || (subscriptions.resend.length > 0 && this.#isAnySynced);
    const isReady = this.#isReady('subscriptions', isDue, isUnposted ? 0 : this.#sharedDelayMs);
    return isReady && (isUnposted || this.#hasSpareTokens())
      ? { kind: 'receipt', task: 'subscriptions', relays }
      : null;
  }

  #blobNews(): PostJob | null {
    const isReady =
      this.#isReady('blobs', this.#situation.hasBlobNews, 0) && this.#hasSpareTokens();
    return isReady ? { kind: 'receipt', task: 'blobs', relays: this.#parts.group.relays } : null;
  }

  *#resend(): Planning<PostJob | null> {
    const { group, state } = this.#parts;
    const { bytes, day } = state.refill;
    const hasBudget =
      day !== Math.floor(this.#situation.now.wall / DAY_MS) || bytes < RESEND_BYTES_A_DAY;
    const selection =
      hasBudget && this.#isAnySynced ? yield* this.#select(({ kind }) => kind === 'resend') : null;
    const isReady = this.#isReady(
      'resend',
      selection !== null,
      this.#isLastChance ? 0 : this.#sharedDelayMs,
    );
    if (selection === null || !isReady || !this.#hasSpareTokens()) return null;
    return { kind: 'records', task: 'resend', selection, relays: group.relays };
  }

  /** Plans a missing copy, but only on a relay that has a rate-limit token now: a waiting post would hold up new messages. */
  *#copy(): Planning<PostJob | null> {
    const { now, relays } = this.#situation;
    const underReplicated = [...this.#messageNeeds, ...this.#entryNeeds].filter(
      (need) => need.kind === 'under-replicated',
    );
    const isDue = underReplicated.length > 0;
    if (isDue) this.#wakeBy(now.monotonic + TOKEN_POLL_INTERVAL_MS);
    const delayMs = underReplicated.some(({ isResponsible }) => isResponsible)
      ? this.#syncingDelayMs
      : this.#sharedDelayMs;
    if (!this.#isReady('copy', isDue, delayMs)) return null;
    for (const { url } of relays.filter(({ tokens }) => tokens > 0)) {
      const selection = yield* this.#select(
        (need) => need.kind === 'under-replicated' && need.relays.includes(url),
      );
      if (selection !== null) return { kind: 'records', task: 'copy', selection, relays: [url] };
    }
    return null;
  }

  #receipt(): PostJob | null {
    const { group, state } = this.#parts;
    const isDue = state.receipt !== 'none' && !state.hasGap;
    if (!this.#isReady('receipt', isDue, 0) || !this.#hasSpareTokens()) return null;
    return { kind: 'receipt', task: 'receipt', relays: group.relays };
  }

  get #isAnySynced(): boolean {
    return this.#situation.relays.some(({ state }) => state === 'synced');
  }

  /** In a hidden tab the poster skips the shared delay, because the tab may be frozen first. At worst, several devices post the same. */
  get #isLastChance(): boolean {
    return this.#parts.pacing.isPageHidden && this.#situation.isPoster;
  }

  /** The wait before work that any device could do. */
  get #sharedDelayMs(): number {
    const { isPoster } = this.#situation;
    return (isPoster ? staggerMsOf(this.#parts.group) : NON_POSTER_DELAY_MS) + this.#syncingDelayMs;
  }

  get #syncingDelayMs(): number {
    const isSyncing = this.#situation.relays.some(({ state }) => state === 'syncing');
    return isSyncing ? SYNCING_RELAY_DELAY_MS : 0;
  }

  #hasSpareTokens(): boolean {
    const { isFlushing, now, relays } = this.#situation;
    if (isFlushing || relays.some(({ tokens }) => tokens > RESERVED_TOKENS)) return true;
    this.#wakeBy(now.monotonic + TOKEN_POLL_INTERVAL_MS);
    return false;
  }

  #isReady(task: MailTask, isDue: boolean, delayMs: number): boolean {
    const { isFlushing, now } = this.#situation;
    if (!isDue) {
      this.#parts.pacing.clearDue(task);
      return false;
    }
    const at = this.#parts.pacing.readyAt(task, delayMs, now.monotonic);
    if (isFlushing || at <= now.monotonic) return true;
    this.#wakeBy(at);
    return false;
  }

  #wakeBy(at: number): void {
    this.#wakeAt = Math.min(this.#wakeAt, at);
  }

  /** Selects a letter that begins with the first due entry. Null if no record is due. */
  *#select(
    isDue: (need: PostingNeed) => boolean,
    takesMessages = true,
  ): Planning<Selection | null> {
    const { pending, roomBytes } = this.#situation;
    const urgencyOf = (need: PostingNeed | undefined, mayBeDue = true): Urgency => {
      if (need === undefined || need.kind === 'acknowledged') return 'acknowledged';
      return mayBeDue && isDue(need) ? 'due' : 'repeat';
    };
    const messages = pending.map((item, index) => ({
      item,
      urgency: urgencyOf(this.#messageNeeds[index], takesMessages),
    }));
    let selection: Selection | null = null;
    let index = this.#entryNeeds.findIndex(isDue);
    if (index < 0 && !messages.some(({ urgency }) => urgency === 'due')) return null;
    if (this.#entryNeeds.length === 0) return selectMail([], messages, roomBytes);
    if (index < 0) index = this.#entryNeeds.length - 1;
    // `selectMail` returns null if none of the due entries that were read is a message. In that case, continue at the next due entry.
    while (selection === null && index >= 0) {
      const read = yield* this.#readAround(this.#firstSeq + index);
      const entries = read.map((item) => ({
        item,
        urgency: urgencyOf(this.#entryNeeds[item.seq - this.#firstSeq]),
      }));
      selection = selectMail(entries, messages, roomBytes);
      const end = must(read.at(-1), 'at least one entry').seq - this.#firstSeq;
      index = this.#entryNeeds.findIndex((need, at) => at > end && isDue(need));
    }
    return selection;
  }

  *#readAround(seq: Seq): Planning<readonly Entry[]> {
    const entries = yield Math.max(this.#firstSeq, seq - LOOKBACK_ENTRIES_MAX);
    return (entries.at(-1)?.seq ?? 0) >= seq ? entries : yield seq;
  }
}
