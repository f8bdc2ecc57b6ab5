/** Formats conversation rows as plain text for the clipboard, with authors and times. Pure. */
import { copiedProgramText, copiedText } from '../../../shared/markup/plain-text.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { messageSummaryOf, resultLines, rowAsText } from '../../../shared/i18n/row-text.ts';
import { withLabels } from '../../../shared/mentions.ts';
import { dayOf, formatDay, formatTime } from '../../text/dates.ts';
import type { ShownMessage, ShownRow } from './rows.ts';
import { authorName, senderName } from '../selectors.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

/**
 * One line per message, as in “Ann, 18:30, See you there”; a single message yields only its text. If the messages span
 * several days, each day starts with its date. System notes are omitted. `today` is the start of the current day.
 */
export function transcriptOf(
  rows: readonly ShownRow[],
  status: PeerStatus | null,
  today: number,
): string {
  const messages = rows.filter((row) => row.kind === 'message');
  const [first, ...others] = messages;
  if (first === undefined) return '';
  if (others.length === 0) return textOf(first, status);
  const spansDays = others.some(({ writtenAt }) => dayOf(writtenAt) !== dayOf(first.writtenAt));
  return messages
    .map((row, index) => {
      const { writtenAt } = row;
      const above = messages[index - 1];
      const startsDay = above === undefined || dayOf(above.writtenAt) !== dayOf(writtenAt);
      const line = `${senderName(status, row)}, ${formatTime(writtenAt)}, ${textOf(row, status)}`;
      return spansDays && startsDay ? `${formatDay(writtenAt, today)}\n${line}` : line;
    })
    .join('\n');
}

function textOf({ content }: ShownMessage, status: PeerStatus | null): string {
  const nameOf = (who: PersonKey): string => authorName(status, who);
  if (content.kind !== 'text') return rowAsText(content, nameOf);
  const result = content.list === undefined ? [] : resultLines(content.list, nameOf);
  const text = withLabels(content, status?.members ?? []);
  const copied = content.program === undefined ? copiedText : copiedProgramText;
  return [copied(messageSummaryOf({ ...content, text })), ...result].join('\n');
}
