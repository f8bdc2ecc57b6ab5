/** Formats rows as text, for the screen and for exports. Pure. */
import type { CallSummary } from '../calls/call-summary.ts';
import { archiveTitleIn } from '../files/archive-name.ts';
import { isVoice } from '../files/attachment.ts';
import { plainText } from '../markup/plain-text.ts';
import { beginningOf } from '../markup/spoilers.ts';
import type { PersonKey } from '../model.ts';
import { windowNamesOf } from '../names.ts';
import { personKeyOf } from '../persons.ts';
import type { Text } from '../record/contents.ts';
import type { InfoChange } from '../record/group-info.ts';
import type { List, ListOption } from '../record/list.ts';
import type { PeerStatus } from '../status/peer.ts';
import { sanitizeLine } from '../util/sanitize-line.ts';
import type { MessageRowContent, Row } from '../view/row.ts';
import { type SeatEvent, seatedIn, waitingListOf } from '../view/seats.ts';
import { isSeries } from '../view/recurrence.ts';
import { dayIn, inOrder, listAt } from '../view/series.ts';
import {
  answerOf,
  describeSchedule,
  optionLabelOf,
  type ReadText,
  readerTextOf,
} from './event-text.ts';
import { t } from './texts.ts';

/** A message's summary in overviews: its text, or else “Photo”, “Voice message” or the name of its file. */
export function messageSummaryOf(content: Pick<Text, 'file'> & ReadText): string {
  const { file, text } = content;
  if (text !== '' || file === undefined) return readerTextOf(content);
  if (isVoice(file)) return t.voice.title;
  const title = file.media === 'file' ? archiveTitleIn(file.name) : null;
  if (title !== null) return t.archive.named(title);
  return file.media === 'picture' ? t.files.media.picture : file.name;
}

/** “2 of 4 seats”, “3 votes”: how many people are on an option. Empty in place of “0 people”. */
export function describeCount({ style }: List, option: ListOption): string {
  const people = option.by.length;
  if (option.seats > 0) return t.lists.seats(seatedIn(option).length, option.seats);
  if (style === 'poll') return t.lists.votes(people);
  return people === 0 ? '' : t.lists.people(people);
}

/** A list's result as text, one line per option, below an event's time and place. A series has that for each occurrence with a pick or a change. `nameOf` returns a person's display name. */
export function resultLines(list: List, nameOf: (who: PersonKey) => string): readonly string[] {
  if (isSeries(list.event)) {
    const numbers = Object.keys({ ...list.occurrences, ...list.event.exceptions });
    const occurrences = inOrder(list.event, numbers).flatMap(
      ({ occurrence }) => listAt(list, occurrence) ?? [],
    );
    const going = list.options.find((option) => answerOf(list, option) === 'going');
    const series = list.event;
    const dayOf = (start: number): number => dayIn(series, { ...series, isAllDay: false, start });
    const regulars = (list.standing ?? []).flatMap(({ option, since, until, who }) => {
      if (option !== going?.number) return [];
      if (until === null) return nameOf(who);
      const period = { isAllDay: true, start: dayOf(since), end: dayOf(until - 1), place: '' };
      return `${nameOf(who)} (${describeSchedule(period, 'anywhere')})`;
    });
    return [
      describeSchedule(list.event, 'anywhere'),
      ...(regulars.length > 0 ? [`${t.events.series.everyTime}: ${regulars.join(', ')}`] : []),
      ...occurrences.flatMap((occurrence) => resultLines(occurrence, nameOf)),
      ...(list.event.isCancelled && occurrences.length === 0 ? [t.events.cancelled] : []),
    ];
  }
  const lines = list.options.map((option) => {
    const count = describeCount(list, option) || t.lists.nobody;
    const seated = seatedIn(option).map(nameOf);
    const waiting = waitingListOf(option).map(nameOf);
    return [
      `${option.number}. ${option.label === '' ? count : `${optionLabelOf(list, option)} (${count})`}`,
      seated.length === 0 ? '' : `: ${seated.join(', ')}`,
      waiting.length === 0 ? '' : `; ${t.lists.inLine}: ${waiting.join(', ')}`,
    ].join('');
  });
  const { event } = list;
  if (event !== undefined) lines.unshift(describeSchedule(event, 'anywhere'));
  if (event?.isCancelled === true) return [...lines, t.events.cancelled];
  return list.isClosed ? [...lines, t.lists.closed] : lines;
}

/** A message's text; for a list, followed by its result. */
export function textWithResult(
  { list, text }: Pick<Text, 'list' | 'text'>,
  nameOf: (who: PersonKey) => string,
): string {
  return list === undefined ? text : [text, ...resultLines(list, nameOf)].join('\n');
}

/** How much of a list's question a notification quotes, UTF-16 units. */
const QUESTION_LENGTH = 100;

/** The text of a notification about the list with this question. */
export function describeListNotification(event: SeatEvent, question: string): string {
  const about = sanitizeLine(plainText(beginningOf(question, QUESTION_LENGTH)));
  if (!('label' in event)) return t.lists.turns[event.kind](about);
  const seat = event.label === '' ? about : `${about} – ${sanitizeLine(event.label)}`;
  return event.kind === 'seated'
    ? t.lists.turns.seated(seat)
    : t.lists.turns.unseated(seat, event.more);
}

/**
 * The text of a row, or a description of its event: “Ann joined”. `nameOf` returns a person's display name, and `formatName`
 * adapts a name from the row to the output format.
 */
export function rowAsText(
  row: Row | MessageRowContent,
  nameOf: (who: PersonKey) => string,
  formatName: (name: string) => string = (name) => name,
): string {
  switch (row.kind) {
    case 'text':
      return messageSummaryOf(row);
    case 'erased':
      if (row.isExpired) return t.rows.expired;
      return row.by === undefined ? t.rows.erased : t.rows.erasedBy(nameOf(row.by as PersonKey));
    case 'unknown':
      return t.rows.unknown;
    case 'hidden':
      return t.rows.hidden(nameOf(row.by));
    case 'founded':
      return t.rows.founded(nameOf(row.author));
    case 'joined':
      return t.rows.joined(row.people.map(nameOf));
    case 'removal':
      return row.replacedBy === undefined
        ? t.rows.removed(nameOf(row.author), nameOf(row.who))
        : t.rows.replaced(nameOf(row.author), nameOf(row.replacedBy));
    case 'retirement':
      return t.rows.retired(nameOf(row.author), nameOf(row.who));
    case 'appointment':
      return t.rows.appointed(nameOf(row.author), nameOf(row.who));
    case 'seat-notice':
      return t.rows.movedUp(nameOf(row.who));
    case 'call':
      return describeCall(row, nameOf(row.author));
    case 'departure':
      return t.rows.departed(nameOf(row.author));
    case 'hole':
      return t.rows.hole;
    case 'forked':
      return t.rows.forked(nameOf(row.author));
    case 'lifetime':
      return t.rows.lifetime(nameOf(row.author), row.seconds);
    case 'reach':
      return t.reach.row[row.isAnywhere ? 'anywhere' : 'local'](nameOf(row.author));
    case 'mailbox':
      return t.mailbox.row[row.isOn ? 'on' : 'off'](nameOf(row.author));
    case 'invite-restriction':
      return t.groupInfo.rows[row.isOn ? 'restrictInvites' : 'openInvites'](nameOf(row.author));
    case 'group-info':
      return describeInfoChange(row.change, nameOf(row.author));
    case 'group-name':
      return t.rows.groupName(nameOf(row.author), formatName(row.name));
    case 'member-name':
      return t.rows.memberName(
        formatName(row.previousName) || t.common.somebody,
        formatName(row.name),
      );
  }
}

/** “Call · 12 min”, for any reader, as in an export. */
function describeCall({ outcome, reason, seconds }: CallSummary, author: string): string {
  const { declined, failed, held, missed } = t.calls.row;
  if (outcome === 'missed') return (reason === 'declined' ? declined : missed)(author);
  return outcome === 'held' ? held(seconds) : failed;
}

/** A call's line as the user of this device reads it: “Ben declined your call”. */
export function describeCallFor(
  status: Pick<PeerStatus, 'direct' | 'key' | 'members'> | null,
  call: CallSummary & Pick<Row, 'author'>,
): string {
  const { members = [], direct } = status ?? {};
  const self = status && personKeyOf(status);
  const nameOf = (who: string): string =>
    windowNamesOf(members).get(who as PersonKey) ?? t.common.somebody;
  const { own, youDeclined } = t.calls.row;
  if (call.outcome === 'missed' && call.author === self) {
    const called = direct && members.map(personKeyOf).findLast((person) => person !== self);
    return called === undefined ? own.alone : own[call.reason ?? 'unanswered'](nameOf(called));
  }
  const caller = nameOf(call.author);
  return direct && call.reason === 'declined' ? youDeclined(caller) : describeCall(call, caller);
}

/** “Ann pinned a message”. */
function describeInfoChange(change: InfoChange, who: string): string {
  const { rows } = t.groupInfo;
  switch (change.verb) {
    case 'pin':
    case 'unpin':
      return rows[change.verb](who);
    case 'adopt':
      return rows.describe(who);
    case 'describe':
      return change.text === '' ? rows.removeDescription(who) : rows.describe(who);
    case 'picture':
      return change.picture === null ? rows.removePicture(who) : rows.picture(who);
    case 'restrict':
      return change.isOn ? rows.restrict(who) : rows.open(who);
  }
}
