/**
 * The rules of lists (polls, sign-up lists and queues). Only the log order of the steps counts, never a clock, so all
 * peers have the same result at the same seq. Pure.
 */
import type { PersonKey } from '../model.ts';
import type { List, ListOption, StandingPick } from '../record/list.ts';
import type { PayloadOfKind } from '../record/payload.ts';

/** A member's action on a list. */
export type ListChange = { readonly author: PersonKey } & PayloadOfKind<
  'pick' | 'option' | 'closing' | 'schedule'
>;

/** A member was removed or has left the group, which affects all lists. */
export interface MemberLeftEvent {
  readonly kind: 'member-left';
  readonly author: PersonKey;
  /** The person who takes their places. */
  readonly heir?: PersonKey;
}

export type ListEvent = ListChange | MemberLeftEvent;

/**
 * Applies the steps that follow a list in the log, in order. `owner` is the author of the list.
 *
 * - A pick appends its author to an option, or removes them; the people behind them move up.
 * - A person is on an option at most once. In a single-choice list, a new pick replaces the old one.
 * - Only the owner adds options, and an option keeps its number.
 * - A member who leaves the group is removed from all options.
 * - An heir takes the member's places. Of two places on one option the better one stays. In a single-choice list, the heir's own pick of
 *   another option stands.
 * - The owner or an admin closes the list. Nothing changes it after that.
 * - Each occurrence of a series is a list of its own for the picks that name it.
 * - A standing pick is on no option here: `listAt` adds it to the occurrences that it covers.
 */
export function listAfter(list: List, owner: PersonKey, steps: readonly ListEvent[]): List {
  if (list.isClosed || steps.length === 0) return list;
  const general: ListEvent[] = [];
  const byOccurrence = new Map(
    Object.keys(list.occurrences ?? {}).map((number): [number, ListEvent[]] => [
      Number(number),
      [],
    ]),
  );
  const undated: ListEvent[] = [];
  for (const step of steps) {
    if (step.kind === 'schedule') continue;
    if (step.kind !== 'pick')
      for (const each of [general, undated, ...byOccurrence.values()]) each.push(step);
    else if (step.occurrence === undefined) undated.push(step);
    else if (byOccurrence.has(step.occurrence)) byOccurrence.get(step.occurrence)?.push(step);
    else byOccurrence.set(step.occurrence, [...general, step]);
  }
  const standing = standingAfter(list, owner, undated);
  const after = { ...singleListAfter(list, owner, undated), ...(standing && { standing }) };
  if (byOccurrence.size === 0) return after;
  const blank = list.options.map((option) => ({ ...option, by: [] }));
  const occurrences = Array.from(byOccurrence, ([number, own]) => {
    const options = list.occurrences?.[number] ?? blank;
    return [number, singleListAfter({ ...list, options }, owner, own).options] as const;
  });
  return { ...after, occurrences: Object.fromEntries(occurrences) };
}

/** Of each person's standing picks on one series, the newest are kept. That bounds the work that one member can cause. */
const PERIODS_KEPT = 100;

/** A person has one standing pick at a time. Its end leaves the earlier occurrences as they were. */
function standingAfter(
  list: List,
  owner: PersonKey,
  steps: readonly ListEvent[],
): List['standing'] {
  const periods = new Map<PersonKey, readonly StandingPick[]>();
  const add = (who: PersonKey, more: readonly StandingPick[]): void => {
    if (more.length > 0)
      periods.set(who, [...(periods.get(who) ?? []), ...more].slice(-PERIODS_KEPT));
  };
  for (const one of list.standing ?? []) add(one.who, [one]);
  for (const step of steps) {
    const { author } = step;
    const own = periods.get(author) ?? [];
    if (step.kind === 'closing' && (step.asAdmin || author === owner)) break;
    if (step.kind === 'member-left') {
      const { heir } = step;
      periods.delete(author);
      if (heir !== undefined)
        add(
          heir,
          own.map((one) => ({ ...one, who: heir })),
        );
    } else if (step.kind === 'pick' && step.since !== undefined) {
      const { isOn, option, since } = step;
      const ended = own
        .filter((one) => one.since < since)
        .map((one) => ((one.until ?? Infinity) > since ? { ...one, until: since } : one));
      periods.delete(author);
      add(author, isOn ? [...ended, { who: author, option, since, until: null }] : ended);
    }
  }
  return list.standing !== undefined || periods.size > 0 ? [...periods.values()].flat() : undefined;
}

/** Takes every pick as one on `list.options`. */
function singleListAfter(list: List, owner: PersonKey, steps: readonly ListEvent[]): List {
  if (list.isClosed || steps.length === 0) return list;
  // A set keeps insertion order and needs no copy per step: a thousand people may be on one list.
  const options = new Map(
    list.options.map((option) => [option.number, { ...option, by: new Set(option.by) }]),
  );
  const clearPicksOf = (who: PersonKey): void => options.forEach(({ by }) => by.delete(who));
  const passPicks = (from: PersonKey, heir: PersonKey): void => {
    const hasChosen = list.isSingle && [...options.values()].some(({ by }) => by.has(heir));
    for (const option of options.values()) {
      if (option.by.has(from) && (!hasChosen || option.by.has(heir)))
        option.by = new Set(Array.from(option.by, (who) => (who === from ? heir : who)));
    }
  };
  let isClosed = false;
  for (const step of steps) {
    const { author } = step;
    if (step.kind === 'member-left') {
      if (step.heir !== undefined) passPicks(author, step.heir);
      clearPicksOf(author);
    } else if (step.kind === 'closing') isClosed = step.asAdmin || author === owner;
    else if (step.kind === 'option') {
      const { label, option: number, seats } = step;
      if (author !== owner || options.has(number)) continue;
      options.set(number, { number, label, seats, by: new Set() });
    } else if (step.kind === 'pick' && step.since === undefined) {
      const by = options.get(step.option)?.by;
      if (!step.isOn) by?.delete(author);
      else if (by !== undefined && !by.has(author)) {
        if (list.isSingle) clearPicksOf(author);
        by.add(author);
      }
    }
    if (isClosed) break;
  }
  const updated = Array.from(options.values(), (option) => ({ ...option, by: [...option.by] }));
  return { ...list, options: updated, isClosed };
}

/** The people who have the seats of an option. */
export function seatedIn({ by, seats }: ListOption): readonly PersonKey[] {
  return seats === 0 ? by : by.slice(0, seats);
}

/** The waiting list of an option, in order. */
export function waitingListOf({ by, seats }: ListOption): readonly PersonKey[] {
  return seats === 0 ? [] : by.slice(seats);
}

/** The people who have moved up to a seat that they still hold, and whom no notice among the steps has told since. `before` may be an occurrence. */
export function owedSeatNotices(
  before: List,
  owner: PersonKey,
  steps: readonly (ListEvent | PayloadOfKind<'seat-notice'>)[],
): readonly PersonKey[] {
  let list = before;
  let owed: readonly { readonly who: PersonKey; readonly index: number }[] = [];
  for (const step of steps) {
    const isForOne = step.kind === 'pick' || step.kind === 'seat-notice';
    if (isForOne && step.occurrence !== before.event?.occurrence) continue;
    if (step.kind === 'seat-notice') {
      owed = owed.filter(({ who }) => who !== step.who);
      continue;
    }
    // One step frees at most one seat of an option.
    const firstInLine = list.options.flatMap((option, index) =>
      waitingListOf(option)
        .slice(0, 1)
        .map((who) => ({ who, index })),
    );
    list = singleListAfter(list, owner, [step]);
    const seated = list.options.map(seatedIn);
    owed = [...owed, ...firstInLine].filter(
      ({ index, who }) => seated[index]?.includes(who) === true,
    );
  }
  return [...new Set(owed.map(({ who }) => who))];
}

/** Whether all seats of all options are taken. */
export function isFull({ options }: List): boolean {
  return options.every(({ by, seats }) => seats > 0 && by.length >= seats);
}

/** A notification about a list for one person. */
export type SeatEvent =
  /** All seats of the person's own list are taken now. */
  | { readonly kind: 'full' }
  /** The person has moved from the waiting list to a seat of this option. */
  | { readonly kind: 'seated'; readonly label: string }
  /** A cut of the log has cost the person this seat, and `more` others. */
  | { readonly kind: 'unseated'; readonly label: string; readonly more: number }
  /** The person is now first in a queue. */
  | { readonly kind: 'next' };

/** The notification for `selfPerson` when a list changes; null if there is none. */
export function listNotificationFor(
  selfPerson: PersonKey,
  owner: PersonKey,
  { before, now }: { readonly before: List; readonly now: List },
): SeatEvent | null {
  for (const option of now.options) {
    const was = before.options.find(({ number }) => number === option.number);
    if (was === undefined) continue;
    const hasMovedUp =
      waitingListOf(was).includes(selfPerson) && seatedIn(option).includes(selfPerson);
    if (hasMovedUp) return { kind: 'seated', label: now.event === undefined ? option.label : '' };
    if (now.style === 'queue' && was.by.indexOf(selfPerson) > 0 && option.by[0] === selfPerson) {
      return { kind: 'next' };
    }
  }
  return selfPerson === owner && isFull(now) && !isFull(before) ? { kind: 'full' } : null;
}
