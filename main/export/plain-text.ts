/**
 * The plain text export format. Only the exporter's own lines begin with a number, and a message's further lines are
 * indented, so a message cannot spoof another member's line.
 */
import type { Row } from '../../shared/view/row.ts';
import { t } from '../../shared/i18n/texts.ts';
import { type Piece, rowsOf, type Source } from './source.ts';
import { harmless, isSaid, momentOf, nameIn, linesBelow, topicIn, wordsOf } from './row-text.ts';

/** Every sequence that some program treats as a line break. */
const BREAKS = /\r\n|[\n\r\v\f\u0085\u2028\u2029]/gu;

/** Streams the file in chunks. */
export async function* plainTextOf(source: Source): AsyncGenerator<string> {
  yield `${harmless(source.title.replaceAll(BREAKS, ' '))}\n\n`;
  for await (const piece of rowsOf(source)) {
    yield harmless(piece.rows.map((row) => linesOf(row, piece, source)).join(''));
  }
}

function linesOf(row: Row, { answered }: Piece, { names, topics }: Source): string {
  const { day, time } = momentOf(row.sentAt);
  const start = `#${row.seq} ${day} ${time} `;
  const words = wordsOf(row, names).replaceAll(BREAKS, '\n    ');
  if (!isSaid(row)) return `${start}${words}\n`;
  const text = row.kind === 'text' ? row : null;
  const to = text?.re === undefined ? undefined : answered.get(text.re);
  const topic = topicIn(row, topics);
  const about = [
    ...(topic === '' ? [] : [` (${topic})`]),
    ...(to === undefined ? [] : [` ${t.exported.to(`#${to.seq}`).join('')}`]),
    ...(text?.isEdited === true ? [` (${t.exported.edited})`] : []),
    ...(text?.isUnsigned === true ? [` (${t.exported.unsigned})`] : []),
  ];
  const below = linesBelow(row, names).map((line) => `  ${line.replaceAll(BREAKS, ' ')}\n`);
  return `${start}${nameIn(names, row.author)}${about.join('')}: ${words}\n${below.join('')}`;
}
