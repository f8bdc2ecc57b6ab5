/** Orders or queues a mailed message if its author's previous one is known, and otherwise reports it as detached (M2). */
import { trackGroupActivity } from '../election/idle.ts';
import { emit } from '../output.ts';
import type { ReplicaState } from '../state.ts';
import type { Message, MessageId } from '../types.ts';
import { keepPending, orderOrDefer, orderSubmissions } from './order-messages.ts';
import { lookUp, takeDeferredAfter, resubmitSoon } from './ordering-state.ts';

/** Messages from the mail. Those whose predecessors are missing go back to the host (M2). */
export function onMailedMessages(s: ReplicaState, messages: readonly Message[]): void {
  const rest = attachMailed(s, messages, null);
  if (rest.length === 0) return;
  if (s.log.first === 1) {
    emit(s, { kind: 'detached', messages: rest });
    return;
  }
  const ids = new Set(rest.flatMap(({ id, after }) => (after === null ? [id] : [id, after])));
  lookUp(s, [...ids], { kind: 'mail', messages: rest });
}

/**
 * Orders or queues the new mailed messages whose predecessors this peer has, and returns the other new ones. `stored`
 * is the result of a disk lookup; without one, a message whose predecessor is not in memory may be a duplicate, and is
 * returned too.
 */
export function attachMailed(
  s: ReplicaState,
  messages: readonly Message[],
  stored: ReadonlySet<MessageId> | null,
): readonly Message[] {
  const hasMessage = (id: MessageId): boolean =>
    s.log.has(id) || s.pending.has(id) || stored?.has(id) === true;
  const isAttached = ({ author, after }: Message): boolean =>
    after === s.log.headOf(author) ||
    (after === null ? stored !== null || s.log.first === 1 : hasMessage(after));
  const successors = new Map<MessageId | null, Message[]>();
  const work = messages.toReversed();
  for (let message = work.pop(); message !== undefined; message = work.pop()) {
    if (hasMessage(message.id)) continue;
    if (isAttached(message)) {
      receiveMailed(s, message);
      work.push(...(successors.get(message.id) ?? []));
    } else {
      successors.set(message.after, [...(successors.get(message.after) ?? []), message]);
    }
  }
  const rest = messages.filter(({ id }) => !hasMessage(id));
  return [...new Map(rest.map((message) => [message.id, message])).values()];
}

function receiveMailed(s: ReplicaState, message: Message): void {
  const { id } = message;
  trackGroupActivity(s);
  const leads = s.role.kind === 'leading' || s.role.kind === 'leading-provisionally';
  if (leads) orderOrDefer(s, message);
  if (s.log.has(id) || s.pending.has(id)) return;
  keepPending(s, message, null);
  emit(s, { kind: 'mailed', message });
  if (leads) return;
  orderSubmissions(s, takeDeferredAfter(s, id));
  resubmitSoon(s);
}
