/** Discards the draft of an edit when its message is deleted or has expired, because the draft contains that message's text. */
import type { GroupEvent } from '../../../shared/ipc/contract.ts';
import type { MessageId } from '../../../shared/model.ts';
import { foldPending } from '../../../shared/view/fold-pending.ts';
import type { GroupSession } from '../session/group-session.ts';
import type { SettingsStore } from '../settings/settings-store.ts';

/** Whether one of this user's messages may have been deleted with this event, or while the group was closed. */
export function mayIncludeDeletion(event: GroupEvent): boolean {
  if (event.kind === 'message-durable') return event.payload.payload.kind === 'deletion';
  if (event.kind === 'message-pending')
    return event.payload.some(({ payload }) => payload.kind === 'erased');
  // An expired message leaves the rows, so the event need not name it.
  return event.kind === 'rows-changed' || event.kind === 'phase-changed';
}

/**
 * Removes drafts that edit a deleted message from all topics and threads of a group. They are erased from disk when this resolves.
 */
export async function dropDeletedEdits(
  settingsStore: SettingsStore,
  session: GroupSession | null,
): Promise<void> {
  if (session === null) return;
  const { ref } = session;
  for (const scope of settingsStore.draftScopes(ref)) {
    const draftTarget = settingsStore.draftTarget(ref, scope);
    if (draftTarget?.kind !== 'edit' || !(await isDeleted(session, draftTarget.message))) continue;
    // Meanwhile the user may have started editing another message.
    if (settingsStore.draftTarget(ref, scope)?.message !== draftTarget.message) continue;
    settingsStore.saveDraftTarget(ref, null, scope);
    settingsStore.flush();
  }
}

async function isDeleted(session: GroupSession, messageId: MessageId): Promise<boolean> {
  const messages = session.snapshot().pending;
  const pending = [
    ...foldPending(messages).rows,
    ...messages.map(({ id, payload }) => ({ id, kind: payload.kind })),
  ];
  const final = (await session.openGroup?.queries.findMessages({ messages: [messageId] })) ?? [];
  return [...pending, ...final].some(({ id, kind }) => id === messageId && kind === 'erased');
}
