/** What a row says in an exported conversation, whatever form that has. Pure, but for the time zone. */
import type { PersonKey, TopicView } from '../../shared/model.ts';
import { oneLine } from '../../shared/sanitize-line.ts';
import type { Row } from '../../shared/view/row.ts';
import { t } from '../../shared/i18n/texts.ts';
import { resultLines, wordsOf as wordsIn } from '../../shared/view/row-text.ts';

/** Others may have written them, and `cat` hands them to the terminal, which obeys. A line's end and a tab are harmless. */
const COMMANDS = /(?![\n\t])\p{Cc}/gu;

/** They turn the direction of all that follows in their line. Isolates end where they should, and stay. */
const TURNS = /[\u202a-\u202e]/gu;

type Names = ReadonlyMap<PersonKey, string>;

export function nameIn(names: Names, key: PersonKey): string {
  return names.get(key) ?? t.words.somebody;
}

/** What came with a message: its kind, name and size. The bytes are not in the export. Empty if nothing did. */
export function fileIn(row: Row): string {
  const file = row.kind === 'text' ? row.file : undefined;
  if (file === undefined) return '';
  return `${t.files.named(t.files.media[file.media], oneLine(file.name))} (${t.files.size(file.size)})`;
}

/** The text of a row, or what stands in its place. */
export function wordsOf(row: Row, names: Names): string {
  const file = fileIn(row);
  if (row.kind === 'text' && file !== '') return row.text === '' ? file : `${file}\n${row.text}`;
  return wordsIn(row, (who) => nameIn(names, who), oneLine);
}

/** “in Trip”; empty for a row without a topic. */
export function topicIn({ topic }: Row, topics: readonly TopicView[] = []): string {
  const name = topic === undefined ? undefined : topics.find(({ id }) => id === topic)?.name;
  return name === undefined ? '' : t.topics.exported(oneLine(name));
}

/** The lines below a message: the result of its list, the page behind its link, and each emoji with those who have put it there. */
export function linesBelow(row: Row, names: Names): readonly string[] {
  if (row.kind !== 'text') return [];
  const { linkPreview, list, reactions = [] } = row;
  const result = list === undefined ? [] : resultLines(list, (who) => nameIn(names, who));
  const page = linkPreview === undefined ? [] : [t.links.preview(oneLine(linkPreview.title))];
  const emoji = reactions.map(({ by, emoji }) => {
    const people = by.map((key) => nameIn(names, key));
    return `${emoji} ${t.and(people)}`;
  });
  return [...result, ...page, ...emoji];
}

/** Text of an exported file without anything that does more than being read. */
export function harmless(text: string): string {
  return text.replaceAll(/\r\n?/g, '\n').replaceAll(TURNS, '').replaceAll(COMMANDS, '\ufffd');
}

/** Whether somebody has said it, rather than done it. */
export function isSaid({ kind }: Row): boolean {
  return kind === 'text' || kind === 'erased' || kind === 'hidden' || kind === 'unknown';
}

/** The local day and time, `2026-12-17` and `12:30`; both empty for what is no time. */
export function momentOf(at: number): { readonly day: string; readonly time: string } {
  const local = new Date(at - new Date(at).getTimezoneOffset() * 60_000);
  if (Number.isNaN(local.getTime())) return { day: '', time: '' };
  const [day = '', time = ''] = local.toISOString().split('T');
  return { day, time: time.slice(0, 5) };
}
