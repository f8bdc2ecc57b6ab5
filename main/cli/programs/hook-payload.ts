/** Turns the body of a request to a Slack incoming webhook into a message. Only `text`, `blocks`, `attachments` and their options are read. */
import { parseText } from '../../../shared/markup/parse-text.ts';
import { proseIn } from '../../../shared/markup/prose.ts';
import { markupOfSlackMessage } from '../../../shared/markup/slack-markup.ts';
import { MENTIONS_MAX, mentionsIn } from '../../../shared/mentions.ts';
import { type MemberDevice, type Mention, TEXT_BYTES_MAX } from '../../../shared/model.ts';
import { parseJson } from '../../../shared/util/parse-json.ts';
import { boundedPayloadOf } from './bounded-payload.ts';
import { cutWithNotice } from './cut-text.ts';

/** Escaping takes far longer than parsing. A longer body comes from a program, which writes valid JSON. */
const LENIENT_LENGTH_MAX = 256 * 1024;

export type HookPayload = Readonly<Partial<Record<string, unknown>>>;

/** Slack's names for the whole channel. */
const BROADCASTS = ['channel', 'here', 'everyone'];

/**
 * The JSON object that is the body, or its form field `payload`; null if there is none, or it is not UTF-8. The content type is ignored,
 * because `curl --data` labels JSON as a form.
 */
export function hookPayloadIn(body: Uint8Array): HookPayload | null {
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(body);
    const json = parseLeniently(text) ?? parseLeniently(formPayloadIn(text));
    const isObject = typeof json === 'object' && json !== null && !Array.isArray(json);
    return isObject ? (json as HookPayload) : null;
  } catch {
    return null;
  }
}

/** Like Slack, it takes the raw line breaks and tabs that shell scripts leave in strings. */
function parseLeniently(json: string): unknown {
  const strict = parseJson(json);
  if (strict !== undefined || json.length > LENIENT_LENGTH_MAX) return strict;
  const escaped = json.replaceAll(/"[^"\\]*(?:\\[^][^"\\]*)*"?/g, (literal) =>
    literal.replaceAll(/[^ -\uffff]/g, (control) => JSON.stringify(control).slice(1, -1)),
  );
  return parseJson(escaped);
}

function objectsWithin(root: unknown): readonly Record<string, unknown>[] {
  const isObject = (value: unknown): value is Record<string, unknown> =>
    typeof value === 'object' && value !== null;
  const objects = [root].filter(isObject);
  for (const object of objects)
    for (const inner of Object.values(object)) if (isObject(inner)) objects.push(inner);
  return objects;
}

/** Empty if the field is missing, or has escapes that are no UTF-8, which `URLSearchParams` would silently replace. */
function formPayloadIn(form: string): string {
  const payload = new URLSearchParams(form).get('payload') ?? '';
  return payload.includes('\ufffd') && !/\ufffd|%ef%bf%bd/i.test(form) ? '' : payload;
}

/** Empty if the payload shows nothing. A text that is too long is cut, because a monitor takes a refusal as final. */
export function hookTextOf(payload: HookPayload): string {
  const { bounded, isCut: isPayloadCut } = boundedPayloadOf(payload);
  const { isCut, markup } = markupOfSlackMessage(bounded, { lengthMax: TEXT_BYTES_MAX });
  // JSON can escape half of a surrogate pair, as when a program has cut a text.
  const text = markup.replaceAll(/\p{Surrogate}/gu, '\ufffd');
  const isWhole = !isPayloadCut && !isCut && Buffer.byteLength(text) <= TEXT_BYTES_MAX;
  return isWhole || text.trim() === '' ? text : cutWithNotice(text);
}

/** As in Slack, `<!channel>` and its like mention everybody, and typed names count only with `link_names`. */
export function hookMentionsOf(
  payload: HookPayload,
  text: string,
  members: readonly MemberDevice[],
): readonly Mention[] {
  if (!text.includes('@')) return [];
  const linksNames = [true, 1, '1', 'true'].includes(payload['link_names'] as never);
  const asked = linksNames ? BROADCASTS : broadcastsIn(payload);
  const prose = proseIn(parseText(text)).join('\n');
  const mentions = [
    ...BROADCASTS.filter(
      (name) => asked.includes(name) && new RegExp(String.raw`\B@${name}\b`).test(prose),
    ).map((name) => ({ name, who: null })),
    ...(linksNames ? mentionsIn(text, members) : []),
  ];
  return [...new Map(mentions.map((one) => [one.name, one])).values()].slice(0, MENTIONS_MAX);
}

function broadcastsIn(payload: HookPayload): readonly unknown[] {
  const found = new Set<unknown>();
  for (const object of objectsWithin(boundedPayloadOf(payload).bounded)) {
    if (object['type'] === 'broadcast') found.add(object['range']);
    for (const value of Object.values(object))
      if (typeof value === 'string')
        for (const [, name] of value.matchAll(/<!(\w+)[|>]/g)) found.add(name);
  }
  return [...found];
}
