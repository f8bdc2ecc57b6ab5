/**
 * Tracks which recent messages are *claimed*: some peer has announced that it will send their push notifications. A claim whose pushes have
 * all failed is released to the other peers.
 */
import type { MessageId } from '../model.ts';
import { DAY_MS } from '../util/durations.ts';
import { type PushClaim, shortIdOf } from './section.ts';

/** What the `PushScheduler` persists across restarts. */
export interface ClaimState {
  /** The newest messages for which some peer has claimed the job of sending push notifications, by `shortIdOf`. */
  claimed: readonly number[];
  /** When the `claimed` list was started, on this peer's clock. Older messages trigger no push notification. */
  since: number;
  /** The messages that this peer has claimed, until the push services have accepted all of them, or a relay has the release. The next start sends these again. */
  owed?: readonly MessageId[] | undefined;
  /** The newest alerts without a claim, such as admissions, whose push has been answered; by a hash of their name. */
  announced?: readonly number[] | undefined;
}

/** Older messages trigger no push notification, since their claims may have been forgotten. */
const AGE_MS_MAX = 3 * DAY_MS;
const CLAIMS_MAX = 2_000;
export const TEXTS_MAX = 500;
/** Tolerance for a wall clock that jumps backwards: messages this recent are still pushed. */
const SET_BACK_MS = 30_000;

export class ClaimLedger<Text extends { readonly id: MessageId; readonly sentAt: number }> {
  /** The texts whose claim this peer gives up. Until a stored letter says so, no other peer pushes them, so they stay claimed and owed. */
  readonly toRelease = new Set<MessageId>();
  readonly #state: ClaimState;
  #claimed: Set<number>;
  /** The texts that this peer may claim, now or after a release. */
  #texts: readonly Text[] = [];

  /** Changes `state` in place, which the host persists. */
  constructor(state: ClaimState) {
    this.#state = state;
    this.#claimed = new Set(state.claimed);
  }

  get unclaimed(): readonly Text[] {
    return this.#texts.filter(({ id }) => !this.isClaimed(id));
  }

  isClaimed(id: MessageId): boolean {
    return this.#claimed.has(shortIdOf(id));
  }

  add(texts: readonly Text[], wall: number): void {
    if (this.#state.since > wall) this.#state.since = wall - SET_BACK_MS;
    const oldest = Math.max(this.#state.since, wall - AGE_MS_MAX);
    this.#texts = [...this.#texts, ...texts]
      .filter(({ sentAt }) => sentAt >= oldest)
      .slice(-TEXTS_MAX);
  }

  /** The tracked texts among these. */
  textsOf(ids: readonly MessageId[]): readonly Text[] {
    return this.#texts.filter(({ id }) => ids.includes(id));
  }

  get owed(): readonly MessageId[] {
    return this.#state.owed ?? [];
  }

  set owed(ids: readonly MessageId[]) {
    this.#state.owed = [...new Set(ids)].slice(-TEXTS_MAX);
  }

  /** Returns whether a text is newly claimed. */
  apply({ claimed, released }: Pick<PushClaim, 'claimed' | 'released'>): boolean {
    const added = claimed.filter((id) => !this.#claimed.has(id));
    if (added.length === 0 && released.length === 0) return false;
    for (const id of released) this.#claimed.delete(id);
    this.#state.claimed = [...this.#claimed, ...added].slice(-CLAIMS_MAX);
    this.#claimed = new Set(this.#state.claimed);
    return added.length > 0;
  }

  /** Undoes this peer's claim in a letter that no other peer will read. */
  takeBack(texts: readonly Text[]): void {
    const released = texts.map(({ id }) => shortIdOf(id));
    this.apply({ claimed: [], released });
    for (const { id } of texts) this.toRelease.delete(id);
    this.#texts = [...new Set([...this.#texts, ...texts])];
  }

  /**
   * Begins to release this peer's claim on these messages, and stops tracking them. Otherwise two peers whose pushes fail would claim and release
   * the same messages in turn.
   */
  release(texts: readonly Text[]): void {
    for (const { id } of texts) this.toRelease.add(id);
    this.#texts = this.#texts.filter((text) => !texts.includes(text));
  }

  /** A relay has stored the letter that releases these messages. */
  onReleased(ids: readonly MessageId[]): void {
    this.apply({ claimed: [], released: ids.map(shortIdOf) });
    for (const id of ids) this.toRelease.delete(id);
  }
}
