/**
 * The lines between the judge and a program: an event, and its answer. Students' programs depend on them, so they only
 * get additions. docs/assignment.md describes them.
 */
import * as v from 'valibot';
import type { PeerId } from '../model.ts';
import { parseJson } from '../util/parse-json.ts';
import { err, ok, type Result } from '../util/result.ts';
import { excerpt, listOf } from './wording.ts';

export type JsonObject = Readonly<Record<string, unknown>>;

export type JudgeEvent = { readonly now: number } & (
  | {
      readonly event: 'start';
      readonly id: PeerId;
      readonly peers: readonly PeerId[];
      readonly disk: JsonObject;
      readonly seed: number;
    }
  | { readonly event: 'message'; readonly from: PeerId; readonly body: JsonObject }
  | { readonly event: 'timer'; readonly name: string }
  | { readonly event: 'write'; readonly text: string }
);

function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function areTimers(value: unknown): boolean {
  const isDelay = (ms: unknown): boolean => ms === null || (typeof ms === 'number' && ms >= 0);
  return isObject(value) && Object.values(value).every(isDelay);
}

const object = v.custom<JsonObject>(isObject, 'an object');
const id = v.number('the id of a peer, as a number');
const seq = v.pipe(v.number('a whole number'), v.integer('a whole number'));
const send = v.strictObject({ to: id, body: object }, 'an object with "to" and "body"');
const deliver = v.strictObject(
  { seq, text: v.string('a text') },
  'an object with "seq" and "text"',
);

/** Many languages write an empty list or map as null. Each schema's message says what it expects. */
const answerSchema = v.strictObject({
  send: v.nullish(v.array(send, 'a list')),
  timers: v.nullish(
    v.custom<Readonly<Record<string, number | null>>>(
      areTimers,
      'an object that gives each name null, or a number of milliseconds from 0 up',
    ),
  ),
  store: v.nullish(object),
  leader: v.nullish(id),
  deliver: v.nullish(v.array(deliver, 'a list')),
});

export type Answer = v.InferOutput<typeof answerSchema>;

/** The fields of an answer, and of the items of its lists. */
const FIELDS: Readonly<Record<string, readonly string[]>> = {
  answer: Object.keys(answerSchema.entries),
  send: Object.keys(send.entries),
  deliver: Object.keys(deliver.entries),
};

export const TO_STANDARD_ERROR =
  'Standard output is for answers alone: write debugging lines to standard error.';

/** JSON.stringify and the comparison of two answers recurse, so a much deeper answer would overflow the judge's stack. */
const NESTING_MAX = 500;

function isDeeperThan(levels: number, value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((part) => isDeeperThan(levels - 1, part));
}

/** Parses a program's line. The error says what is wrong with it, and the remedy. */
export function parseAnswer(line: string, peers: readonly PeerId[]): Result<Answer, string> {
  const json = parseJson(line);
  if (!isObject(json)) {
    const remedy = line.trimStart().startsWith('{')
      ? `Write each answer with a JSON library, on one line. ${TO_STANDARD_ERROR}`
      : `${TO_STANDARD_ERROR} The shortest answer is {}.`;
    return err(`printed a line that is no JSON object: ${excerpt(line)}\n${remedy}`);
  }
  // Each level takes two brackets.
  if (line.length > 2 * NESTING_MAX && isDeeperThan(NESTING_MAX, json))
    return err(
      `answered with more than ${NESTING_MAX} levels of objects and lists: ${excerpt(line)}\nLook for a body or a stored value that is wrapped into itself again and again.`,
    );
  const parsed = v.safeParse(answerSchema, json, { abortEarly: true });
  if (!parsed.success) return err(explain(parsed.issues[0], line));
  const { leader, send } = parsed.output;
  const stranger = send?.find(({ to }) => !peers.includes(to));
  const known = `The peers are ${listOf(peers)}: take them from "peers" in the start event.`;
  if (stranger?.to === 0)
    return err(
      `sent a message to 0.\n${known}\nA message to 0 usually means that no leader was known yet. Keep it until there is one.`,
    );
  if (stranger !== undefined) return err(`sent a message to ${stranger.to}.\n${known}`);
  if (typeof leader === 'number' && !peers.includes(leader))
    return err(`named ${leader} as the leader.\n${known} For no leader, answer "leader":null.`);
  return ok(parsed.output);
}

function explain(issue: v.BaseIssue<unknown>, line: string): string {
  const path = issue.path?.map(({ key }) => key).filter((key) => typeof key === 'string') ?? [];
  const field = excerpt(JSON.stringify(path.at(-1)));
  const parent = path.length > 1 ? path[0] : undefined;
  const where = parent === undefined ? '' : ` in "${parent}"`;
  const answered = `answered ${excerpt(line)}\n`;
  if (issue.expected === 'never' || issue.received === 'undefined') {
    const fields = FIELDS[parent ?? 'answer'] ?? [];
    const fault = issue.expected === 'never' ? 'is unknown' : 'is missing';
    const names = listOf(fields.map((name) => `"${name}"`));
    const hint = parent === undefined && /^"(?:event|now|type)"$/.test(field);
    return `${answered}The field ${field}${where} ${fault}. Check the spelling: the fields are ${names}.${hint ? ` ${TO_STANDARD_ERROR}` : ''}`;
  }
  if (path.at(-1) === 'to' && issue.input === null)
    return `${answered}A message goes to null. Is it for the leader, while none is known? Keep it until there is one.`;
  const isItem = typeof issue.path?.at(-1)?.key === 'number';
  return `${answered}${isItem ? 'Each item of ' : ''}${field}${where} must be ${issue.message}.`;
}
