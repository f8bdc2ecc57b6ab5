/**
 * The plain text export format. Only the exporter's own lines begin with a number, and a message's further lines are
 * indented, so a message cannot spoof another member's line.
 */
import { t } from '../../shared/i18n/texts.ts';
import type { Row } from '../../shared/view/row.ts';
import {
  type ExportRowBatch,
  type ExportSource,
  NO_SEQ,
  readExportRows,
} from '../view/export-source.ts';
import { infoParagraphsOf } from './group-info.ts';
import {
  exportedName,
  exportedRowText,
  exportedTopicLabel,
  isExportedMessage,
  linesBelow,
  localDayAndTime,
  sanitizeExportText,
} from './row-text.ts';

/** Every sequence that some program treats as a line break. */
const BREAKS = /\r\n|[\n\r\v\f\u0085\u2028\u2029]/gu;

/** Streams the file in chunks. */
export async function* plainTextOf(source: ExportSource): AsyncGenerator<string> {
  yield `${sanitizeExportText(source.title.replaceAll(BREAKS, ' '))}\n\n`;
  for (const paragraph of await infoParagraphsOf(source))
    yield sanitizeExportText(`${paragraph.replaceAll(BREAKS, '\n    ')}\n\n`);
  for await (const piece of readExportRows(source)) {
    yield sanitizeExportText(piece.rows.map((row) => linesOf(row, piece, source)).join(''));
  }
}

function linesOf(row: Row, { answered }: ExportRowBatch, { names, topics }: ExportSource): string {
  const { day, time } = localDayAndTime(row.sentAt);
  const start = `#${row.seq === NO_SEQ ? '?' : row.seq} ${day} ${time} `;
  const words = exportedRowText(row, names).replaceAll(BREAKS, '\n    ');
  if (!isExportedMessage(row)) return `${start}${words}\n`;
  const text = row.kind === 'text' ? row : null;
  const to = text?.re === undefined ? undefined : answered.get(text.re);
  const topic = exportedTopicLabel(row, topics);
  const parent = to?.seq === NO_SEQ ? exportedName(names, to.author) : `#${to?.seq}`;
  const about = [
    ...(row.seq === NO_SEQ ? [` (${t.exported.notFinal})`] : []),
    ...(topic === '' ? [] : [` (${topic})`]),
    ...(to === undefined ? [] : [` ${t.exported.to(parent).join('')}`]),
    ...(text?.isEdited === true ? [` (${t.exported.edited})`] : []),
    ...(text?.isUnsigned === true ? [` (${t.exported.unsigned})`] : []),
  ];
  const below = linesBelow(row, names).map((line) => `  ${line.replaceAll(BREAKS, ' ')}\n`);
  return `${start}${exportedName(names, row.author)}${about.join('')}: ${words}\n${below.join('')}`;
}
