/** User-facing text for an archive's timestamps, contents and parse errors. */
import {
  ARCHIVE_BYTES_MAX,
  ARCHIVE_MESSAGES_MAX,
  type Archive,
  type ArchiveError,
} from '../../../shared/archive/archive.ts';
import type { LocalTime } from '../../../shared/archive/calendar.ts';
import { JSON_BYTES_MAX } from '../../../shared/archive/read-export.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { formatInUtc } from '../../text/dates.ts';

const FORMATS = {
  month: { month: 'long', year: 'numeric' },
  day: { dateStyle: 'long' },
  weekday: { dateStyle: 'full' },
  time: { timeStyle: 'short' },
} as const;

/** The time as it was exported, whatever the reader's time zone. */
export function formatLocal(time: LocalTime, part: keyof typeof FORMATS): string {
  return formatInUtc(Date.parse(`${time.replace(' ', 'T')}Z`), FORMATS[part]);
}

/** “5 March 2024 to 9 April 2024” */
export function describeSpan({ messages }: Archive): string {
  // The newest message may be a reply in an older thread.
  const newest = messages.reduce((most, { time }) => (time > most ? time : most), '');
  return describeDays(messages[0]?.time ?? '', newest);
}

export function describeDays(from: LocalTime, to: LocalTime): string {
  const [first = '', last = ''] = [from, to].map((time) => time && formatLocal(time, 'day'));
  return first === last ? first : t.archive.span(first, last);
}

export function countAttachments({ messages }: Archive): number {
  return messages.reduce((count, { hadAttachment }) => count + Number(hadAttachment), 0);
}

export function describeRefusal(error: ArchiveError): string {
  const { refusals } = t.archive;
  if ('line' in error) return refusals[error.kind](error.line);
  if ('name' in error) return refusals[error.kind](error.name);
  if (error.kind === 'too-many') return refusals[error.kind](ARCHIVE_MESSAGES_MAX);
  if (error.kind !== 'too-large') return refusals[error.kind];
  return refusals[error.kind](t.files.size(ARCHIVE_BYTES_MAX), t.files.size(JSON_BYTES_MAX));
}
