/**
 * Of two records on one subject, the last in the log wins. A repair, or a long absence, can put an old record last. Every app applies it,
 * so that all agree, and the author of the later decision repeats that decision. This file says when. It needs only the log.
 */
import type { PeerKey } from '../model.ts';
import { DAY_MS } from '../util/durations.ts';

/** A record that sets a subject, such as the group's name, to a value. */
export interface Decision {
  readonly id: string;
  readonly subject: string;
  readonly value: string;
  readonly author: PeerKey;
  readonly sentAt: number;
}

/**
 * The hybrid clock dates a record after all that its author has seen, but cannot order two that cross. If the records of two devices are
 * at most this far apart, their clocks may account for it, and the order of the log stands.
 */
export const SIMULTANEOUS_MS = 5 * 60_000;

/** An older decision is not repeated: the group has lived with the outcome. */
export const REPEAT_AGE_MAX_MS = 365 * DAY_MS;

interface SubjectState {
  /** The decision that should hold. */
  readonly latest: Decision;
  /** The decision that holds: the last in the log. */
  readonly last: Decision;
  /** The devices whose records a repeat of `latest` has undone, each with the `sentAt` of the last such record. */
  readonly undoneAt: ReadonlyMap<PeerKey, number>;
}

const NONE_UNDONE: SubjectState['undoneAt'] = new Map();

export class Overruled {
  readonly #subjects = new Map<string, SubjectState>();
  /** The decisions that should hold and don't, by subject. */
  readonly #overruled = new Map<string, Decision>();

  /** Call for each valid final decision, in log order. */
  apply(decision: Decision): void {
    const { subject } = decision;
    const state = stateAfter(this.#subjects.get(subject), decision);
    this.#subjects.set(subject, state);
    if (isOverruled(state)) this.#overruled.set(subject, state.latest);
    else this.#overruled.delete(subject);
  }

  /**
   * The decisions that `self` has to repeat, oldest first. One stays due until its repeat is final. One that lies a day ahead of `now`
   * was dated by a wrong clock.
   */
  dueRepeats(self: PeerKey, now: number): readonly Decision[] {
    return [...this.#overruled.values()]
      .filter(({ author }) => author === self)
      .filter(({ sentAt }) => sentAt > now - REPEAT_AGE_MAX_MS && sentAt < now + DAY_MS)
      .sort((a, b) => a.sentAt - b.sentAt);
  }

  /** The decision that should hold; null if there is none. */
  latestOn(subject: string): Decision | null {
    return this.#subjects.get(subject)?.latest ?? null;
  }

  /** The decision that holds; null if there is none. */
  lastOn(subject: string): Decision | null {
    return this.#subjects.get(subject)?.last ?? null;
  }
}

function isOverruled({ last, latest }: SubjectState): boolean {
  return last.value !== latest.value;
}

function stateAfter(state: SubjectState | undefined, next: Decision): SubjectState {
  if (state !== undefined) {
    const { last, undoneAt } = state;
    if (isRepeat(state, next))
      return { ...state, last: next, undoneAt: new Map(undoneAt).set(last.author, last.sentAt) };
    if (isLate(state, next)) return { ...state, last: next };
  }
  return { latest: next, last: next, undoneAt: NONE_UNDONE };
}

function isRepeat(state: SubjectState, { author, sentAt, value }: Decision): boolean {
  const { latest } = state;
  const isSame = author === latest.author && value === latest.value;
  return isOverruled(state) && isSame && sentAt > latest.sentAt;
}

/**
 * If clocks are over a day apart, a new record of another device looks like an old one. So a device whose record a repeat has undone
 * has the last word, unless its next record is older still, and so cannot be an answer to the repeat. No other device has (R4).
 */
function isLate({ latest, undoneAt }: SubjectState, { author, sentAt }: Decision): boolean {
  if (author === latest.author) return sentAt < latest.sentAt;
  return sentAt < latest.sentAt - SIMULTANEOUS_MS && sentAt < (undoneAt.get(author) ?? Infinity);
}
