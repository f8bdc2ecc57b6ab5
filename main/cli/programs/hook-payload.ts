/** Turns the body of a request to a Slack incoming webhook into a message. Only `text`, `blocks`, `attachments` and their options are read. */
import { stripVTControlCharacters } from 'node:util';
import { parseText } from '../../../shared/markup/parse-text.ts';
import { proseIn } from '../../../shared/markup/prose.ts';
import {
  markupOfSlackMessage,
  plainTextOfSlackMessage,
} from '../../../shared/markup/slack-markup.ts';
import { MENTIONS_MAX, mentionsIn } from '../../../shared/mentions.ts';
import { type MemberDevice, type Mention, TEXT_BYTES_MAX } from '../../../shared/model.ts';
import { parseJson } from '../../../shared/util/parse-json.ts';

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
    const json = parseJson(text) ?? parseJson(formPayloadIn(text));
    const isObject = typeof json === 'object' && json !== null && !Array.isArray(json);
    return isObject ? (json as HookPayload) : null;
  } catch {
    return null;
  }
}

/** Empty if the field is missing, or has escapes that are no UTF-8, which `URLSearchParams` would silently replace. */
function formPayloadIn(form: string): string {
  const payload = new URLSearchParams(form).get('payload') ?? '';
  return payload.includes('\ufffd') && !/\ufffd|%ef%bf%bd/i.test(form) ? '' : payload;
}

/** Empty if the payload shows nothing; null if it is plainly too long, which is far cheaper to find out than its markup. */
export function hookTextOf(payload: HookPayload): string | null {
  if (plainTextOfSlackMessage(payload, () => undefined).length > TEXT_BYTES_MAX) return null;
  const text = stripVTControlCharacters(markupOfSlackMessage(payload)).replaceAll('\0', '');
  // JSON can escape half of a surrogate pair, as when a program has cut a text.
  return text.replaceAll(/\p{Surrogate}/gu, '\ufffd');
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

/** It does not recurse, because JSON can nest deeper than the stack. */
function broadcastsIn(payload: HookPayload): readonly unknown[] {
  const found = new Set<unknown>();
  const values: unknown[] = [payload];
  for (const value of values) {
    if (typeof value === 'string')
      for (const [, name] of value.matchAll(/<!(\w+)[|>]/g)) found.add(name);
    if (typeof value !== 'object' || value === null) continue;
    const { range, type } = value as HookPayload;
    if (type === 'broadcast') found.add(range);
    for (const inner of Object.values(value)) values.push(inner);
  }
  return [...found];
}
