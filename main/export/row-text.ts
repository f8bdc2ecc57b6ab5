/** The text of a row, shared by the export formats. Pure, except for the time zone. */
import { resultLines, rowAsText } from '../../shared/i18n/row-text.ts';
import { t } from '../../shared/i18n/texts.ts';
import { withoutInvisibleEscapes } from '../../shared/markup/program-text.ts';
import type { PersonKey, TopicView } from '../../shared/model.ts';
import type { DisplayNames } from '../../shared/names.ts';
import { sanitizeLine } from '../../shared/util/sanitize-line.ts';
import type { Row } from '../../shared/view/row.ts';
import { senderLabelOf } from '../../shared/sender.ts';

/** Control characters in untrusted text, which a terminal would interpret after `cat`. Newline and tab are harmless. */
const CONTROLS = /(?![\n\t])\p{Cc}/gu;

/** Bidirectional embeddings and overrides affect the rest of the line. Isolates are self-contained and are kept. */
const BIDI_OVERRIDES = /[\u202a-\u202e]/gu;

export type Names = DisplayNames;

export function exportedName(names: Names, key: PersonKey): string {
  return names.get(key) ?? t.common.somebody;
}

/** The name above a message, which a program may have posted. */
export function exportedSender(names: Names, row: Row): string {
  return senderLabelOf(row, exportedName(names, row.author));
}

/** The attachment's kind, name and size; empty if there is none. */
export function exportedFileLabel(row: Row): string {
  const file = row.kind === 'text' ? row.file : undefined;
  if (file === undefined) return '';
  return `${t.files.named(t.files.media[file.media], sanitizeLine(file.name))} (${t.files.size(file.size)})`;
}

/** A row's text, or its placeholder. */
export function exportedRowText(row: Row, names: Names): string {
  const file = exportedFileLabel(row);
  if (row.kind === 'text') {
    const text = row.program === undefined ? row.text : withoutInvisibleEscapes(row.text);
    return [file, text].filter((part) => part !== '').join('\n');
  }
  return rowAsText(row, (who) => exportedName(names, who), sanitizeLine);
}

/** “in Trip”; empty for a row without a topic. */
export function exportedTopicLabel({ topic }: Row, topics: readonly TopicView[] = []): string {
  const name = topic === undefined ? undefined : topics.find(({ id }) => id === topic)?.name;
  return name === undefined ? '' : t.topics.exported(sanitizeLine(name));
}

/** The lines below a message: its list's result, its link preview, and each reaction with the people who added it. */
export function linesBelow(row: Row, names: Names): readonly string[] {
  if (row.kind !== 'text') return [];
  const { linkPreview, list, reactions = [] } = row;
  const result = list === undefined ? [] : resultLines(list, (who) => exportedName(names, who));
  const page = linkPreview === undefined ? [] : [t.links.preview(sanitizeLine(linkPreview.title))];
  const emoji = reactions.map(({ by, emoji }) => {
    const people = by.map((key) => exportedName(names, key));
    return `${emoji} ${t.and(people)}`;
  });
  return [...result, ...page, ...emoji];
}

/** Sanitises text for an export: no control characters or bidirectional overrides. */
export function sanitizeExportText(text: string): string {
  return text
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(BIDI_OVERRIDES, '')
    .replaceAll(CONTROLS, '\ufffd');
}

/** The local date and time, `2026-12-17` and `12:30`; both empty for an invalid timestamp. */
export function localDayAndTime(at: number): { readonly day: string; readonly time: string } {
  const local = new Date(at - new Date(at).getTimezoneOffset() * 60_000);
  if (Number.isNaN(local.getTime())) return { day: '', time: '' };
  const [day = '', time = ''] = local.toISOString().split('T');
  return { day, time: time.slice(0, 5) };
}

/** The root of a message's thread, unless the message is a plain reply to it, which says as much. */
export function namedThreadOf(row: Row): Row['id'] | undefined {
  if (row.kind !== 'text') return undefined;
  return row.thread !== row.replyTo || row.isThreadOnly ? row.thread : undefined;
}
