/** Text summaries of a list's state and of the user's own pick. Pure. */
import type { PersonKey } from '../../../shared/model.ts';
import type { List, ListOption } from '../../../shared/record/list.ts';
import { zoneMsAt } from '../../../shared/i18n/date-formats.ts';
import { answerOf, describeEventTime, describeRule } from '../../../shared/i18n/event-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { isCurrentList } from '../../../shared/view/events.ts';
import { seatedIn } from '../../../shared/view/seats.ts';
import { presentListOf } from '../../../shared/view/series.ts';

export interface PickSummary {
  /** Empty if there is nothing to report. */
  readonly words: string;
  /** The text depends on pending picks, so it may still change. */
  readonly isProvisional: boolean;
}

/** `finalList` is the list computed from final entries only; undefined while the list itself is pending. */
export function summarisePick(
  selfPerson: PersonKey,
  option: ListOption,
  list: List,
  finalList: List | undefined,
): PickSummary {
  const words = describePlace(selfPerson, list, option);
  const final = finalList?.options.find(({ number }) => number === option.number);
  const isProvisional =
    words !== '' &&
    dependsOnOrder(list, option) &&
    (final === undefined || words !== describePlace(selfPerson, list, final));
  return { words: isProvisional ? t.lists.soFar(words) : words, isProvisional };
}

/** Whether the order of picks matters: the option has limited seats, or the list is a queue. */
export function dependsOnOrder({ style }: List, { seats }: ListOption): boolean {
  return seats > 0 || style === 'queue';
}

/** {@link isCurrentList} in this device's zone. */
export function isCurrentHere(list: List, now: number): boolean {
  return isCurrentList(list, now, zoneMsAt(now));
}

/** {@link presentListOf} in this device's zone. */
export function presentListHere(list: List, now: number): List {
  return presentListOf(list, now, zoneMsAt(now));
}

/** Sorts events by their start in this device's zone, ahead of all other lists. */
export function byStart(a: List, b: List): number {
  const startOf = ({ event }: List): number => {
    if (event === undefined) return Number.MAX_SAFE_INTEGER;
    return event.isAllDay ? event.start - zoneMsAt(event.start) : event.start;
  };
  return startOf(a) - startOf(b);
}

function describePlace(
  selfPerson: PersonKey,
  { event, style }: List,
  { by, seats }: ListOption,
): string {
  const place = by.indexOf(selfPerson) + 1;
  if (place === 0) return '';
  if (seats === 0) return style === 'queue' ? t.lists.waits(place) : t.lists.picked;
  if (place > seats) return t.lists.waits(place - seats);
  return seats === 1 && event === undefined ? t.lists.yours : t.lists.seated;
}

/** “Task · free”, “Poll · 7 people”: a whole list in a few words. */
export function describeList(list: List): string {
  const { event, isClosed, style, options } = list;
  if (event !== undefined) {
    const time = describeEventTime(event, 'here');
    if (event.isCancelled) return t.events.notices.cancelled(time);
    if (event.rule !== undefined) return describeRule(event, 'here');
    const going = options.find((option) => answerOf(list, option) === 'going');
    return going === undefined ? time : `${time} · ${t.events.going(seatedIn(going).length)}`;
  }
  const isLimited = options.every(({ seats }) => seats > 0);
  const sum = (count: (option: ListOption) => number): number =>
    options.reduce((total, option) => total + count(option), 0);
  const people = new Set(options.flatMap(({ by }) => by)).size;
  const count = people === 0 ? t.lists.nobody : t.lists.people(people);
  const result = isLimited
    ? t.lists.seats(
        sum((option) => seatedIn(option).length),
        sum(({ seats }) => seats),
      )
    : count;
  return [t.lists.styles[style], result, ...(isClosed ? [t.lists.closed] : [])].join(' · ');
}
