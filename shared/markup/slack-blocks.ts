/** Reads what a Slack message shows, from its `text`, Block Kit `blocks` and legacy `attachments`. It accepts any JSON value. Pure. */
import { resultCircleOf } from './result-circle.ts';
import { withEmoji } from './shortcodes.ts';
import {
  decodeEntities,
  linkSpan,
  parseMrkdwn,
  type SlackLine,
  type SlackNames,
  type SlackSpan,
} from './slack-mrkdwn.ts';

export type JsonFields = Readonly<Partial<Record<string, unknown>>>;

export function fieldsOf(value: unknown): JsonFields {
  return typeof value === 'object' && value !== null ? (value as JsonFields) : {};
}

export function objectsIn(value: unknown): readonly JsonFields[] {
  return Array.isArray(value) ? value.map(fieldsOf) : [];
}

/** Programs also send numbers where Slack documents a string. */
export function stringOf(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}

/** With `blocks`, Slack shows `text` only in notifications. */
export function linesOfMessage(message: unknown, names: SlackNames): readonly SlackLine[] {
  const { attachments, blocks, mrkdwn, text } = fieldsOf(message);
  const shown = blocksLines(blocks, names);
  return [
    ...(shown.length > 0 ? shown : parseMrkdwn(stringOf(text), names, mrkdwn !== false)),
    ...objectsIn(attachments).flatMap((attachment) => attachmentLines(attachment, names)),
  ];
}

function attachmentLines(attachment: JsonFields, names: SlackNames): readonly SlackLine[] {
  const { actions, author_link, author_name, blocks, fallback, fields, footer } = attachment;
  const { color, image_url, mrkdwn_in, pretext, text, title, title_link } = attachment;
  const formatted = new Set<unknown>(Array.isArray(mrkdwn_in) ? mrkdwn_in : []);
  const parse = (value: unknown, field = ''): readonly SlackLine[] =>
    parseMrkdwn(stringOf(value), names, formatted.has(field));
  const heading = (value: unknown, url: unknown): readonly SlackLine[] =>
    stringOf(url) === '' || stringOf(value) === '' ? parse(value) : linkLines(url, value);
  const body = [
    ...heading(author_name, author_link),
    ...bold(heading(title, title_link)),
    // Grafana and Gitea format it without listing it in `mrkdwn_in`.
    ...parseMrkdwn(stringOf(text), names),
    ...blocksLines(blocks, names),
    ...objectsIn(fields).flatMap((field) => [
      ...bold(parse(field['title'])),
      ...parse(field['value'], 'fields'),
    ]),
    ...linkLines(image_url, ''),
    ...objectsIn(actions).flatMap((action) => elementLines(action, names)),
  ];
  const above = parse(pretext, 'pretext');
  const beside = [...(above.length + body.length > 0 ? body : parse(fallback)), ...parse(footer)];
  const circle = resultCircleOf(stringOf(color));
  if (circle === null) return [...above, ...beside];
  return beside.length > 0 ? [...above, ...withCircle(circle, beside)] : withCircle(circle, above);
}

/** Stands for Slack's coloured bar. It begins the first line that shows anything, or gets a line of its own above a block. */
function withCircle(circle: string, lines: readonly SlackLine[]): readonly SlackLine[] {
  const shown = lines.findIndex((line) => textOfLine(line).trim() !== '');
  const first = lines[shown];
  if (first === undefined || textOfLine(first).startsWith(circle)) return lines;
  if (first.kind !== 'line')
    return lines.toSpliced(shown, 0, { kind: 'line', spans: [{ text: circle, marks: '' }] });
  const spans = [{ text: `${circle} `, marks: '' }, ...first.spans];
  return lines.with(shown, { kind: 'line', spans });
}

export function textOfLine(line: SlackLine): string {
  return 'spans' in line ? line.spans.map(({ text }) => text).join('') : line.text;
}

function blocksLines(blocks: unknown, names: SlackNames): readonly SlackLine[] {
  const linesOf = (element: unknown): readonly SlackLine[] =>
    elementLines(fieldsOf(element), names);
  return objectsIn(blocks).flatMap((block): readonly SlackLine[] => {
    const { accessory, elements, fields, rows, text, title, title_url, type, video_url } = block;
    switch (type) {
      case 'header':
        return bold(linesOf(text));
      case 'markdown':
        return stringOf(text) === '' ? [] : [{ kind: 'markdown', text: stringOf(text) }];
      case 'rich_text':
        return objectsIn(elements).flatMap((element) => richLines(element, names));
      case 'image':
        return linesOf(block);
      case 'video':
        return linkLines(title_url ?? video_url, fieldsOf(title)['text']);
      case 'card':
        return cardLines(block, names);
      case 'carousel':
        return objectsIn(elements).flatMap((card) => cardLines(card, names));
      case 'table':
        return (Array.isArray(rows) ? rows : []).map((row) => rowLine(objectsIn(row), names));
      default:
        // `section`, `context` and `actions`, and the texts of a type that is newer than this code.
        return [title, text, ...objectsIn(fields), ...objectsIn(elements), accessory].flatMap(
          linesOf,
        );
    }
  });
}

function cardLines(card: JsonFields, names: SlackNames): readonly SlackLine[] {
  const { actions, body, hero_image, subtitle, title } = card;
  const linesOf = (element: unknown): readonly SlackLine[] =>
    elementLines(fieldsOf(element), names);
  return [
    ...bold(linesOf(title)),
    ...[subtitle, body, hero_image, ...objectsIn(actions)].flatMap(linesOf),
  ];
}

/** A text object, an image or a button. A control that only Slack can operate gives nothing. */
function elementLines(element: JsonFields, names: SlackNames): readonly SlackLine[] {
  const { alt_text, image_url, text, type, url } = element;
  if (type === 'mrkdwn') return parseMrkdwn(stringOf(text), names);
  if (type === 'plain_text') return linkLines('', text);
  if (type === 'image') return linkLines(image_url, alt_text);
  return stringOf(url) === '' ? [] : linkLines(url, fieldsOf(text)['text'] ?? text);
}

function linkLines(url: unknown, label: unknown): readonly SlackLine[] {
  const span = linkSpan(stringOf(url), withEmoji(decodeEntities(stringOf(label))));
  return splitLines('line', [span]);
}

function rowLine(cells: readonly JsonFields[], names: SlackNames): SlackLine {
  const spans = cells.flatMap(({ elements, text }, at) => [
    { text: (at > 0 ? ' | ' : '') + stringOf(text), marks: '' },
    ...objectsIn(elements).flatMap((section) => richSpans(section, names)),
  ]);
  return {
    kind: 'line',
    spans: spans.map((span) => ({ ...span, text: span.text.replaceAll(/[\r\n]/g, ' ') })),
  };
}

const LIST_DEPTH_MAX = 8;

function richLines(element: JsonFields, names: SlackNames): readonly SlackLine[] {
  const { elements, indent, offset, style, type } = element;
  if (type === 'rich_text_list') {
    const margin = '  '.repeat(
      Math.max(0, Math.min(Number(stringOf(indent)) || 0, LIST_DEPTH_MAX)),
    );
    return objectsIn(elements).flatMap((item, at) => {
      const marker = style === 'ordered' ? `${(Number(stringOf(offset)) || 0) + at + 1}.` : '•';
      return splitLines('line', [
        { text: `${margin}${marker} `, marks: '' },
        ...richSpans(item, names),
      ]);
    });
  }
  const spans = richSpans(element, names);
  if (type === 'rich_text_preformatted')
    return [{ kind: 'code', text: spans.map(({ text }) => text).join('') }];
  return splitLines(type === 'rich_text_quote' ? 'quote' : 'line', spans);
}

function richSpans({ elements }: JsonFields, names: SlackNames): readonly SlackSpan[] {
  return objectsIn(elements).map((element) => {
    const { bold: isBold, code, italic, strike } = fieldsOf(element['style']);
    const marks =
      (isBold === true ? '*' : '') + (italic === true ? '_' : '') + (strike === true ? '~' : '');
    const span = linkSpan(
      element['type'] === 'emoji' ? '' : stringOf(element['url']),
      richText(element, names),
    );
    return { ...span, marks, isCode: code === true && span.url === undefined };
  });
}

/** Rich text has no entities and no markup. */
function richText(element: JsonFields, names: SlackNames): string {
  const field = (name: string): string => stringOf(element[name]);
  const nameIn = (idField: string): string => names(field(idField)) ?? field(idField);
  switch (element['type']) {
    case 'user':
      return `@${nameIn('user_id')}`;
    case 'usergroup':
      return `@${nameIn('usergroup_id')}`;
    case 'channel':
      return `#${nameIn('channel_id')}`;
    case 'broadcast':
      return `@${field('range')}`;
    case 'emoji':
      return withEmoji(
        `:${field('name')}:${field('skin_tone') && `:skin-tone-${field('skin_tone')}:`}`,
      );
    case 'date':
      return field('fallback') || field('timestamp');
    case 'text':
    case 'link':
      return field('text');
    default: {
      // A canvas, a file or a list's record may come with nothing but its id.
      const kind = field('type').replaceAll('_', ' ');
      const placeholder = kind === '' || field('url') !== '' ? '' : `[${kind}]`;
      return field('text') || field('label') || field('value') || placeholder;
    }
  }
}

/** A link stays on one line, or its URL would be repeated for each. */
function linesOfSpan({ text, url }: SlackSpan): readonly string[] {
  return url === undefined ? text.split(/\r\n?|\n/) : [text.replaceAll(/[\r\n]+/g, ' ')];
}

/** A final line break only ends the last line. */
function splitLines(kind: 'line' | 'quote', spans: readonly SlackSpan[]): readonly SlackLine[] {
  const lines: SlackSpan[][] = [[]];
  for (const span of spans)
    for (const [at, text] of linesOfSpan(span).entries()) {
      if (at > 0) lines.push([]);
      if (text !== '') lines.at(-1)?.push({ ...span, text });
    }
  if (lines.at(-1)?.length === 0) lines.pop();
  return lines.map((line) => ({ kind, spans: line }));
}

function bold(lines: readonly SlackLine[]): readonly SlackLine[] {
  return lines.map((line) =>
    'spans' in line
      ? { ...line, spans: line.spans.map((span) => ({ ...span, marks: `${span.marks}*` })) }
      : line,
  );
}
