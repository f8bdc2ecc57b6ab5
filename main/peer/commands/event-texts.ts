/** The texts that accompany an event's schedule in the log. Older apps, notifications and programs show them as they are. */
import {
  answerOf,
  describeSchedule,
  describeScheduleChange,
} from '../../../shared/i18n/event-text.ts';
import { mentionCandidates, MENTIONS_MAX } from '../../../shared/mentions.ts';
import {
  type MemberDevice,
  type PeerError,
  type PersonKey,
  TEXT_BYTES_MAX,
} from '../../../shared/model.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import type { Text } from '../../../shared/record/contents.ts';
import type { List } from '../../../shared/record/list.ts';
import {
  type Schedule,
  type ScheduleChange,
  withDateLine,
} from '../../../shared/record/schedule.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { badCommand } from '../command-errors.ts';

/** Appends the date line to an event's title. Any other text stays as it is. */
export function datedText(title: Text, schedule: Schedule | undefined): Result<Text, PeerError> {
  if (schedule === undefined) return ok(title);
  const text = withDateLine(title.text, describeSchedule(schedule, 'anywhere'));
  return encodeUtf8(text).length > TEXT_BYTES_MAX
    ? badCommand('text-too-long', 'the text is too long to go with a time and a place')
    : ok({ ...title, text });
}

/** The reply that tells of a change. It mentions the people on the list who may come, so it also rings for those who hear only mentions. */
export function changeNoticeOf(
  change: Omit<ScheduleChange, 'notice'>,
  list: List,
  {
    members,
    selfPerson,
  }: { readonly members: readonly MemberDevice[]; readonly selfPerson: PersonKey },
): Text {
  const guests = list.options.flatMap((option) =>
    answerOf(list, option) === 'declined' ? [] : option.by,
  );
  const candidates = mentionCandidates(members);
  const named = candidates.filter(
    ({ who }) => who !== null && who !== selfPerson && guests.includes(who),
  );
  const names = new Set(named.map(({ name }) => name));
  const canNameAll = named.length <= MENTIONS_MAX && names.size === named.length && !names.has('');
  const mentions = canNameAll ? named : candidates.filter(({ who }) => who === null);
  const addressees = mentions.map(({ name }) => `@${name}`).join(' ');
  const text = describeScheduleChange(change, 'anywhere') + (addressees && `\n${addressees}`);
  return { text, mentions, replyTo: change.message };
}
