/** Looks up the earlier message that a command refers to, before the command's other fields are validated. */
import * as v from 'valibot';
import type { Message } from '../../../../shared/protocol/types.ts';
import type { Peer } from '../../../peer/assembly/peer.ts';
import { badCommand, type Rejected } from '../../../peer/command-errors.ts';
import { type Prepared, submit } from '../../../peer/commands/prepared.ts';
import type { JsonCommand } from './command.ts';
import { isMessageIdField } from './fields.ts';

/** Returns why the command may not refer to `target`, or null if it may. */
export type TargetCheck = (target: Message, peer: Peer) => Rejected | null;

export const authorOnly: TargetCheck = ({ author }, peer) =>
  peer.messages.isOwn({ author })
    ? null
    : badCommand('not-owner', 'somebody else has written that message');

/** Null if the message passes `check`, or has not arrived but still may. A malformed id is left to the command's own validation. */
export async function targetError(
  id: unknown,
  peer: Peer,
  check?: TargetCheck,
): Promise<Rejected | null> {
  if (!isMessageIdField(id)) return null;
  // Asked first: a message that arrives during the read is not found, and is no longer awaited afterwards.
  const mayStillArrive = peer.history.mayStillArrive(id);
  const target = await peer.history.find(id);
  if (target !== null) return check?.(target, peer) ?? null;
  return mayStillArrive
    ? null
    : badCommand('unknown-message', 'this peer has no message with that id');
}

/** A command about the message in its `message` field, which `isBatched` lists. Later commands wait until its record is queued. */
export function messageCommand<Fields>(
  schema: v.GenericSchema<unknown, Fields>,
  prepare: (fields: Fields, messages: Peer['messages']) => Prepared | Promise<Prepared>,
  check?: TargetCheck,
): JsonCommand {
  return async (fields, { correlationId, events, peer, queue }) => {
    const preparing = targetError(fields['message'], peer, check).then((error) => {
      if (error !== null) return error;
      const { issues, output, success } = v.safeParse(schema, fields, { abortEarly: true });
      return success
        ? prepare(output, peer.messages)
        : badCommand('invalid-argument', issues[0].message);
    });
    void events.answerLater(submit(await queue.inOrder(preparing)), correlationId);
  };
}
