/** The commands of the machine interface about lists and topics. README.md describes them. */
import * as v from 'valibot';
import {
  MESSAGE_ID,
  type NodeError,
  type SendOutcome,
  type TopicId,
} from '../../../shared/model.ts';
import { LOOKS, PRESETS } from '../../../shared/record/list.ts';
import { topicCalled } from '../../../shared/record/topics.ts';
import { ok, type Result } from '../../../shared/result.ts';
import { lineIn, seatedIn } from '../../../shared/view/seats.ts';
import { NO_LIST } from '../../peer/node/commands/list-commands.ts';
import { badCommand, refused } from '../../peer/node/commands/outbox.ts';
import { NO_TOPIC, type TopicRef } from '../../peer/node/commands/topic-commands.ts';
import type { Peer } from '../../peer/node/peer.ts';

const text = v.pipe(
  v.string('is a text'),
  v.regex(/^\P{Surrogate}*$/u, 'is not well-formed Unicode'),
);
const message = v.pipe(
  v.string('is the id of a message'),
  v.regex(MESSAGE_ID, 'is the id of a message'),
);
const whole = v.pipe(v.number('is a whole number'), v.integer('is a whole number'));
const flag = v.boolean('is true or false');
const on = v.optional(flag, true);
const option = v.union(
  [text, v.object({ label: text, seats: v.optional(whole) })],
  'has texts, or objects with a "label" and "seats"',
);

const command = v.variant('cmd', [
  v.object(
    {
      ...{ cmd: v.literal('list'), text, topic: v.optional(text), single: v.optional(flag) },
      look: v.optional(v.picklist(LOOKS, `is one of ${LOOKS.join(', ')}`), 'poll'),
      options: v.optional(v.array(option, 'is a list')),
    },
    'is missing',
  ),
  v.object({ cmd: v.literal('pick'), message, option: v.optional(whole, 1), on }, 'is missing'),
  v.object(
    { cmd: v.literal('add-option'), message, label: text, seats: v.optional(whole, 0) },
    'is missing',
  ),
  v.object({ cmd: v.literal('close-list'), message }, 'is missing'),
  v.object({ cmd: v.literal('result'), message }, 'is missing'),
  v.object({ cmd: v.literal('move'), message, topic: v.nullable(text) }, 'is missing'),
  v.object({ cmd: v.literal('rename-topic'), topic: text, name: text }, 'is missing'),
  v.object({ cmd: v.literal('close-topic'), topic: text, on }, 'is missing'),
]);

type Command = v.InferOutput<typeof command>;

export const TOGETHER_COMMANDS: readonly unknown[] = command.options.map(
  ({ entries }) => entries.cmd.literal,
);

/** The fields of a `result` event. Null if the `accepted` event is the whole answer. */
type Answer = Result<object | null, NodeError>;

/** Carries out one of {@link TOGETHER_COMMANDS}. */
export async function decideTogether(peer: Peer, given: unknown, ref: unknown): Promise<Answer> {
  const read = v.safeParse(command, given, { abortEarly: true });
  if (!read.success) return refused(`"${v.getDotPath(read.issues[0])}" ${read.issues[0].message}`);
  const asked = read.output;
  if (asked.cmd === 'result') return resultOf(peer, asked.message);
  const said = await say(peer, asked, ref);
  return said.ok ? ok(null) : said;
}

/** A program names a topic by its id or by its name. */
export function wantedTopic(peer: Peer, named: string): TopicRef {
  return peer.status().topics?.some(({ id }) => id === named) === true ? named : { name: named };
}

function say(
  peer: Peer,
  asked: Exclude<Command, { cmd: 'result' }>,
  ref: unknown,
): Promise<SendOutcome> {
  switch (asked.cmd) {
    case 'list':
      return sendList(peer, asked, ref);
    case 'pick':
      return peer.lists.checkedPick(
        { message: asked.message, option: asked.option, isOn: asked.on },
        ref,
      );
    case 'add-option':
      return peer.lists.addOption(asked, ref);
    case 'close-list':
      return peer.lists.closeList(asked, ref);
    case 'move': {
      const topic = asked.topic === null ? null : wantedTopic(peer, asked.topic);
      return peer.topics.moveMessage({ message: asked.message, topic }, ref);
    }
    case 'rename-topic':
    case 'close-topic': {
      const topic = knownTopic(peer, asked.topic);
      if (topic === undefined) return badCommand(NO_TOPIC);
      return asked.cmd === 'rename-topic'
        ? peer.topics.renameTopic({ topic, name: asked.name }, ref)
        : peer.topics.closeTopic({ topic, isClosed: asked.on }, ref);
    }
  }
}

function sendList(
  peer: Peer,
  { look, options, single, text, topic }: Extract<Command, { cmd: 'list' }>,
  ref: unknown,
): Promise<SendOutcome> {
  const { hasLabels, isSingle, seats } = PRESETS[look];
  const given = (options ?? (hasLabels ? [] : [''])).map((one) =>
    typeof one === 'string'
      ? { label: one, seats }
      : { label: one.label, seats: one.seats ?? seats },
  );
  const list = { look, isSingle: single ?? isSingle, options: given };
  return peer.messages.sendList(
    { ...list, text, topic: topic === undefined ? topic : wantedTopic(peer, topic) },
    ref,
  );
}

function knownTopic(peer: Peer, named: string): TopicId | undefined {
  const wanted = wantedTopic(peer, named);
  return typeof wanted === 'string' ? wanted : topicCalled(peer.status().topics ?? [], named)?.id;
}

async function resultOf({ lists }: Peer, message: string): Promise<Answer> {
  const result = await lists.resultOf(message);
  if (result === null) return refused(NO_LIST);
  const { list, seq, text } = result;
  const options = list.options.map((one) => {
    return {
      number: one.number,
      label: one.label,
      seats: one.seats,
      seated: seatedIn(one),
      line: lineIn(one),
    };
  });
  return ok({ message, seq, text, closed: list.isClosed, options });
}
