/** Looks up the earlier message that a command refers to, before the command's other fields are validated. */
import type { MessageId } from '../../../../shared/model.ts';
import type { Message } from '../../../../shared/protocol/types.ts';
import type { Peer } from '../../../peer/assembly/peer.ts';
import { badCommand, type Rejected } from '../../../peer/command-errors.ts';
import type { CommandFields, JsonCommand, JsonCommandContext } from './command.ts';
import { isMessageIdField } from './fields.ts';

/** Returns why the command may not refer to `target`, or null if it may. */
export type TargetCheck = (target: Message, peer: Peer) => Rejected | null;

export const authorOnly: TargetCheck = ({ author }, peer) =>
  peer.messages.isOwn({ author })
    ? null
    : badCommand('not-owner', 'somebody else has written that message');

/**
 * Runs `command` if the message whose id is in `field` passes `check`, or has not arrived but still may. A malformed id is
 * left to the command's own validation.
 */
export function withTarget(field: string, command: JsonCommand, check?: TargetCheck): JsonCommand {
  async function lookUp(
    id: MessageId,
    fields: CommandFields,
    context: JsonCommandContext,
  ): Promise<void> {
    const { events, peer, correlationId } = context;
    // Asked first: a message that arrives during the read is not found, and is no longer awaited afterwards.
    const ifUnknown = errorIfUnknown(id, peer);
    const target = await peer.history.find(id);
    const error = target === null ? ifUnknown : (check?.(target, peer) ?? null);
    if (error !== null) return events.answer(error, correlationId);
    const running = command(fields, context);
    if (running !== null) await running;
  }
  return (fields, context) => {
    const id = fields[field];
    return isMessageIdField(id) ? lookUp(id, fields, context) : command(fields, context);
  };
}

function errorIfUnknown(id: MessageId, peer: Peer): Rejected | null {
  return peer.history.mayStillArrive(id)
    ? null
    : badCommand('unknown-message', 'this peer has no message with that id');
}
