/** The texts that accompany an event's schedule in the log. Notifications and programs show them as they are. */
import { answerOf, describeSchedule, describeScheduleChange } from './i18n/event-text.ts';
import { t } from './i18n/texts.ts';
import { mentionCandidates, MENTIONS_MAX } from './mentions.ts';
import { type MemberDevice, type PersonKey, TEXT_BYTES_MAX } from './model.ts';
import { encodeUtf8 } from './protocol/wire/utf8.ts';
import type { Text } from './record/contents.ts';
import type { List } from './record/list.ts';
import {
  type CalendarEvent,
  type Schedule,
  type ScheduleChange,
  withDateLine,
} from './record/schedule.ts';

/** Appends the date line to an event's title; null if that makes it too long. Any other text stays as it is. */
export function datedText(title: Text, schedule: Schedule | undefined): Text | null {
  if (schedule === undefined) return title;
  const text = withDateLine(title.text, describeSchedule(schedule, 'anywhere'));
  return encodeUtf8(text).length > TEXT_BYTES_MAX ? null : { ...title, text };
}

/**
 * The reply that tells of a change. It mentions the people on the `affected` lists who may come, so it also rings for those who hear only
 * mentions. It has no typed text, because the event's author may be unable to erase it: readers take the place from the schedule.
 * `before` is the event or occurrence before the change.
 */
export function changeNoticeOf(
  change: Omit<ScheduleChange, 'notice'>,
  {
    affected,
    before,
    event,
  }: { readonly affected: readonly List[]; readonly before: Schedule; readonly event: Schedule },
  {
    members,
    selfPerson,
  }: { readonly members: readonly MemberDevice[]; readonly selfPerson: PersonKey },
): Text {
  const guests = affected.flatMap((list) =>
    list.options.flatMap((option) => (answerOf(list, option) === 'declined' ? [] : option.by)),
  );
  const candidates = mentionCandidates(members);
  const named = candidates.filter(
    ({ who }) => who !== null && who !== selfPerson && guests.includes(who),
  );
  const names = new Set(named.map(({ name }) => name));
  const canNameAll = named.length <= MENTIONS_MAX && names.size === named.length && !names.has('');
  const mentions = canNameAll ? named : candidates.filter(({ who }) => who === null);
  const addressees = mentions.map(({ name }) => `@${name}`).join(' ');
  const { place } = change.schedule;
  const hasNewPlace = place !== '' && place !== before.place && change.schedule.rule === undefined;
  const schedule = { ...change.schedule, place: hasNewPlace ? t.events.notices.newPlace : '' };
  const text =
    describeScheduleChange({ ...change, before, schedule }, event, 'anywhere') +
    (addressees && `\n${addressees}`);
  return { text, mentions, replyTo: change.message };
}

/** The text of a {@link changeNoticeOf} for a notification: its first line is worded from the schedule, and so has the place. */
export function noticeWithPlace(
  text: string,
  change: ScheduleChange,
  event: CalendarEvent,
): string {
  const applied = event.changes.findLast(({ notice }) => notice === change.notice) ?? change;
  const [, ...addressees] = text.split('\n');
  return [describeScheduleChange(applied, event, 'anywhere'), ...addressees].join('\n');
}
