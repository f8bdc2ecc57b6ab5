/** The `send` command. It is the hot path, so it validates by hand: a schema would add about half to the cost of a line. */
import type { PeerError } from '../../../../shared/model.ts';
import { ok, type Result } from '../../../../shared/util/result.ts';
import type { Peer } from '../../../peer/assembly/peer.ts';
import { sendFileAt } from '../../files.ts';
import type { CommandFields, JsonCommand, JsonCommandContext } from './command.ts';
import { ILL_FORMED_TEXT, isMessageIdField, LONE_SURROGATE, topicRefOf } from './fields.ts';
import { targetError } from './target-message.ts';

export const sendCommand: JsonCommand = (fields, context) => {
  const { re, thread } = fields;
  if (re === undefined && thread === undefined) return sendOrReject(fields, context, {});
  return context.queue.inOrder(parentOf(fields, context.peer)).then(async (parent) => {
    if (parent.ok) await sendOrReject(fields, context, parent.value);
    else context.events.answer(parent, context.correlationId);
  });
};

type ParentThread = Awaited<ReturnType<Peer['messages']['threadOf']>>;

async function parentOf(
  fields: CommandFields,
  peer: Peer,
): Promise<Result<ParentThread, PeerError>> {
  const { re, thread = re, threadOnly } = fields;
  const unknown = (await targetError(fields['thread'], peer)) ?? (await targetError(re, peer));
  if (unknown !== null || !isMessageIdField(thread)) return unknown ?? ok({});
  const parent = await peer.messages.threadOf(thread);
  if (threadOnly !== true) return ok(parent);
  // Such an answer stands below its first message, whatever topic it names.
  return (await peer.topics.errorInTopicOf(parent.thread ?? thread, 'message')) ?? ok(parent);
}

function sendOrReject(
  fields: CommandFields,
  context: JsonCommandContext,
  parent: ParentThread,
): Promise<void> | null {
  const sent = send(fields, context, parent);
  if (typeof sent !== 'string') return sent;
  context.events.reject('invalid-argument', sent, context.correlationId);
  return null;
}

/** Returns the error for the first invalid field, null once a text is submitted, or the promise of a file's answer. */
function send(
  fields: CommandFields,
  context: JsonCommandContext,
  parent: ParentThread,
): string | Promise<void> | null {
  const { file, re, strict = false, topic: topicField, unchanged } = fields;
  const { text = file === undefined ? undefined : '' } = fields;
  const { events, peer, queue, correlationId } = context;
  if (typeof text !== 'string') return '"send" needs a "text"';
  if (LONE_SURROGATE.test(text)) return ILL_FORMED_TEXT;
  if (re !== undefined && !isMessageIdField(re)) return '"re" is not the id of a message';
  if (topicField !== undefined && typeof topicField !== 'string') return '"topic" is a text';
  const { thread: named, threadOnly: isThreadOnly } = fields;
  if (named !== undefined && !isMessageIdField(named)) return '"thread" is not the id of a message';
  if (isThreadOnly !== undefined && typeof isThreadOnly !== 'boolean')
    return '"threadOnly" is true or false';
  if (isThreadOnly && (named ?? re) === undefined) return '"threadOnly" needs a "thread" or "re"';
  const thread = parent.thread ?? named ?? (isThreadOnly ? re : undefined);
  const inherited = named !== undefined || isThreadOnly ? parent.topic : undefined;
  const topic = topicField === undefined ? inherited : topicRefOf(peer, topicField);
  if (file === undefined) {
    peer.messages.enqueueText({ text, replyTo: re, thread, isThreadOnly, topic }, (outcome) =>
      events.answer(outcome, correlationId),
    );
    return null;
  }
  if (typeof file !== 'string') return '"file" is not a path';
  if (typeof strict !== 'boolean') return '"strict" is true or false';
  // The warning has no `ref`: programs treat the first event with their `ref` as the reply.
  const onWarning = (message: string): void =>
    events.reply('warning', { code: 'LOCATION_KEPT', file, message }, undefined);
  const options = {
    text,
    isUnchanged: unchanged === true,
    isStrict: strict,
    onWarning,
    replyTo: re,
    thread,
    isThreadOnly,
    topic,
  };
  return events.answerLater(queue.whileCopying(sendFileAt(peer, file, options)), correlationId);
}
