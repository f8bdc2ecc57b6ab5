/** Moves what the user has written in a chat that has lost the tie-break into the winning one, and ends the losing chat. */
import { type ActiveMembership, activeMembershipOf } from '../common/active-membership.ts';
import { copyLifetime } from '../common/through-carrier.ts';
import { type ChatFinder, chatStageOf } from './chat-finder.ts';
import type { DirectContext } from './direct-context.ts';
import { moveMessages } from './move-messages.ts';

/** Merges the unjoined chat `from` into `to`, and leaves `from`. While the user has a draft open in `from`, only moves its messages. */
export async function mergeChats(
  context: DirectContext,
  from: ActiveMembership,
  to: ActiveMembership,
): Promise<void> {
  const { drafts, windows } = context;
  const { ref } = from.session;
  const draft = (): string => drafts.textOf(ref);
  if (draft() === '') windows.replace(ref, to.session.ref);
  const isMoved =
    (await moveMessages(from, to, context.directStore)) && (await copyLifetime(from, to));
  const currentFrom = activeMembershipOf(from.session);
  if (
    !isMoved ||
    windows.isShown(ref) ||
    currentFrom === null ||
    chatStageOf(currentFrom) !== 'inviting'
  )
    return;
  if (draft() !== '') drafts.returnToDraft({ group: to.session.ref, text: draft() });
  await context.leaving.leave(from.session);
}

export async function cancelWithdrawnJoins(
  context: DirectContext,
  finder: ChatFinder,
): Promise<void> {
  const { drafts, manager } = context;
  for (const received of finder.received) {
    const { chat, isWithdrawn } = received.invitation;
    const joining = isWithdrawn === true ? finder.sessionWithOrigin(chat) : null;
    if (joining?.phase.kind !== 'joining') continue;
    const other = finder.chatsWith(received).find(({ origin }) => origin !== chat);
    const early = joining.earlyMessages.read();
    if (other === undefined && early.length > 0) continue;
    for (const { text } of early)
      drafts.queueEarlyMessage({ group: other?.session.ref ?? '', text });
    joining.earlyMessages.write([]);
    await manager.removeAndStop(joining);
  }
}
