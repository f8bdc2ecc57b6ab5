/** Parses Slack's mrkdwn (docs.slack.dev/messaging/formatting-message-text) into lines of styled spans, in linear time. Pure. */
import { withEmoji } from './shortcodes.ts';
import { SHORTCODE } from './word-boundaries.ts';

/** The name of a user, channel or user group by its id, such as `U024BE7LH`. */
export type SlackNames = (id: string) => string | undefined;

export interface SlackSpan {
  readonly text: string;
  /** Any of `*` (bold), `_` (italic) and `~` (struck). */
  readonly marks: string;
  readonly isCode?: boolean;
  readonly url?: string;
}

export type SlackLine =
  | { readonly kind: 'line' | 'quote'; readonly spans: readonly SlackSpan[] }
  /** Both may have several lines. */
  | { readonly kind: 'code' | 'markdown'; readonly text: string };

/** What stands between `<` and `>`: a mention, a special command or a URL, with an optional label. */
const CONTROL = String.raw`<((?:[@#][A-Z\d]+(?=[|>])|![a-z]|[a-zA-Z][a-zA-Z+.-]{1,20}:(?![\s:]))[^<>\n]*)>`;
const CONTROLS = new RegExp(CONTROL, 'g');
const BARE_URL = String.raw`\bhttps?://[^\s<>\x60]*[^\s<>\x60*_~]`;
const UNFORMATTED = new RegExp(`${CONTROL}|(${BARE_URL})`, 'g');
const FORMATTED = new RegExp(
  String.raw`${CONTROL}|(${BARE_URL})|\x60([^\x60]+)\x60|${SHORTCODE}|\*+|_+|~+`,
  'g',
);

/** Without `isFormatted`, only links, mentions and emoji count, as in a message with `mrkdwn: false`. */
export function parseMrkdwn(text: string, names: SlackNames, isFormatted = true): SlackLine[] {
  const source = text.replaceAll(/\r\n?/g, '\n');
  const parts = isFormatted ? source.split(/```([^]+?)```/) : [source];
  let quotesRest = false;
  return parts.flatMap((part, at): SlackLine[] => {
    if (at % 2 === 1)
      return [{ kind: 'code', text: codeOf(part, names).replaceAll(/^\n|\n$/g, '') }];
    // A code block begins and ends a line by itself.
    let prose = at > 0 ? part.replace(/^ *\n?/, '') : part;
    if (at < parts.length - 1) prose = prose.trimEnd();
    if (prose === '') return [];
    return prose.split('\n').map((line) => {
      const [marker = '', triple] =
        (isFormatted && /^(?:(>>>|(?:&gt;){3})|>|&gt;) ?/.exec(line)) || [];
      quotesRest ||= triple !== undefined;
      const spans = spansOf(
        line.slice(marker.length),
        names,
        isFormatted ? FORMATTED : UNFORMATTED,
      );
      return { kind: quotesRest || marker !== '' ? 'quote' : 'line', spans };
    });
  });
}

function spansOf(line: string, names: SlackNames, tokens: RegExp): SlackSpan[] {
  const spans: SlackSpan[] = [];
  /** For each mark, the index of the span that may open it. */
  const openers = new Map<string, number>();
  const pushText = (text: string): void => {
    if (text !== '') spans.push({ text: withEmoji(decodeEntities(text)), marks: '' });
  };
  let at = 0;
  for (const { 0: token, 1: control, 2: url, 3: code, index } of line.matchAll(tokens)) {
    // The underscores in an emoji's name are no marks.
    if (token.startsWith(':')) continue;
    pushText(line.slice(at, index));
    at = index + token.length;
    if (control !== undefined) spans.push(controlSpan(control, names));
    else if (url !== undefined) spans.push(linkSpan(decodeEntities(url), ''));
    else if (code !== undefined) spans.push({ text: codeOf(code, names), marks: '', isCode: true });
    else {
      const [before, after] = [line.charAt(index - 1), line.charAt(at)];
      const opener = openers.get(token);
      if (opener !== undefined && /\S/.test(before) && !/[\p{L}\p{N}]/u.test(after)) {
        const marked = spans.splice(opener).map((span) => ({ ...span, marks: span.marks + token }));
        // The opener's span stays, empty, so that the indexes of the other openers hold.
        for (const [offset, span] of marked.entries())
          spans.push(offset === 0 ? { ...span, text: '' } : span);
        openers.delete(token);
        continue;
      }
      const opens = token.length === 1 && /^[\s([{"'“‘«—–*_~]?$/.test(before) && /\S/.test(after);
      if (opens && opener === undefined) openers.set(token, spans.length);
      spans.push({ text: token, marks: '' });
    }
  }
  pushText(line.slice(at));
  return spans;
}

/** Slack wraps URLs and mentions inside code, too. */
function codeOf(source: string, names: SlackNames): string {
  return source
    .split(CONTROLS)
    .map((part, at) => (at % 2 === 0 ? decodeEntities(part) : controlSpan(part, names).text))
    .join('');
}

function controlSpan(control: string, names: SlackNames): SlackSpan {
  const [target = '', ...rest] = decodeEntities(control).split('|');
  const label = rest.join('|');
  const named = (sign: string, id: string): SlackSpan => ({
    text: sign + (names(id) ?? (label.replace(/^[@#]/, '') || id)),
    marks: '',
  });
  if (/^[@#]/.test(target)) return named(target.charAt(0), target.slice(1));
  if (!target.startsWith('!')) return linkSpan(target, withEmoji(label));
  const [command = '', id = '', , url] = target.slice(1).split('^');
  if (command === 'subteam') return named('@', id);
  if (/^(?:here|channel|everyone|group)$/.test(command)) return { text: `@${command}`, marks: '' };
  if (command === 'date' && url !== undefined) return linkSpan(url, label);
  return {
    text: label || (command === 'date' ? id : `<${command}>`),
    marks: '',
  };
}

export function linkSpan(url: string, label: string): SlackSpan {
  return url === '' ? { text: label, marks: '' } : { text: label || url, marks: '', url };
}

/** Slack escapes only these three characters. */
export function decodeEntities(text: string): string {
  return text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
}
