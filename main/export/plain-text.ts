/**
 * The plain text export format. Only the exporter's own lines begin with a number, and a message's further lines are
 * indented, so a message cannot spoof another member's line.
 */
import { t } from '../../shared/i18n/texts.ts';
import { isMessageRow, type Row } from '../../shared/view/row.ts';
import {
  type ExportRowBatch,
  type ExportSource,
  NO_SEQ,
  readExportRows,
} from '../view/export-source.ts';
import { infoParagraphsOf } from './group-info.ts';
import {
  exportedRowText,
  exportedTopicLabel,
  linesBelow,
  localDayAndTime,
  namedThreadOf,
  sanitizeExportText,
  exportedSender,
} from './row-text.ts';

/** Every sequence that some program treats as a line break. */
const LINE_BREAKS = /\r\n|[\n\r\v\f\u0085\u2028\u2029]/gu;

/** Streams the file in chunks. */
export async function* plainTextOf(source: ExportSource): AsyncGenerator<string> {
  yield `${sanitizeExportText(source.title.replaceAll(LINE_BREAKS, ' '))}\n\n`;
  for (const paragraph of await infoParagraphsOf(source))
    yield sanitizeExportText(`${paragraph.replaceAll(LINE_BREAKS, '\n    ')}\n\n`);
  for await (const batch of readExportRows(source)) {
    yield sanitizeExportText(batch.rows.map((row) => linesOf(row, batch, source)).join(''));
  }
}

function linesOf(
  row: Row,
  { replyTargets }: ExportRowBatch,
  { names, topics }: ExportSource,
): string {
  const { day, time } = localDayAndTime(row.writtenAt);
  const start = `#${row.seq === NO_SEQ ? '?' : row.seq} ${day} ${time} `;
  const words = exportedRowText(row, names).replaceAll(LINE_BREAKS, '\n    ');
  if (!isMessageRow(row)) return `${start}${words}\n`;
  const text = row.kind === 'text' ? row : null;
  const parent = text?.replyTo === undefined ? undefined : replyTargets.get(text.replyTo);
  const topic = exportedTopicLabel(row, topics);
  const root = replyTargets.get(namedThreadOf(row) ?? '');
  const labelOf = (other: Row): string =>
    other.seq === NO_SEQ ? exportedSender(names, other) : `#${other.seq}`;
  const labels = [
    ...(row.seq === NO_SEQ ? [` (${t.exported.notFinal})`] : []),
    ...(topic === '' ? [] : [` (${topic})`]),
    ...(root === undefined ? [] : [` ${t.exported.inThread(labelOf(root)).join('')}`]),
    ...(parent === undefined ? [] : [` ${t.exported.to(labelOf(parent)).join('')}`]),
    ...(text?.isEdited === true ? [` (${t.exported.edited})`] : []),
    ...(text?.mayBeForged === true ? [` (${t.exported.unsigned})`] : []),
  ];
  const below = linesBelow(row, names).map((line) => `  ${line.replaceAll(LINE_BREAKS, ' ')}\n`);
  return `${start}${exportedSender(names, row)}${labels.join('')}: ${words}\n${below.join('')}`;
}
