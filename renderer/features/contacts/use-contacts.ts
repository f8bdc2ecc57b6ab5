/** The people with whom the user shares a group, and the names of those groups. */
import { useCallback } from 'react';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { ContactView, PersonInGroup } from '../../../shared/ipc/people.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

/** `adding` is about the group `to`, or for null about a new one. Null while loading. */
export function useContacts(to: GroupRef | null): readonly ContactView[] | null {
  const { getContacts } = useActions();
  const revision = useChat(contactsRevision);
  // oxlint-disable-next-line react/exhaustive-deps -- The answer depends on `revision`.
  return useAsyncValue(useCallback(() => getContacts({ to }), [getContacts, revision, to]));
}

/** Changes with what the contacts depend on, as far as a window knows it, and not with every message. */
function contactsRevision({ app, status }: ChatState): string {
  return [
    app.groups.filter(({ phase }) => phase === 'open').length,
    app.people?.sent.map(({ id }) => id),
    status?.members.length,
    status?.mailbox?.state,
  ].join(' ');
}

export function useGroupNames(): (group: GroupRef) => string {
  const groups = useChat(({ app }) => app.groups);
  return (group) => sanitizeLine(groups.find(({ ref }) => ref === group)?.name ?? '');
}

export function placeOf({ group, who }: PersonInGroup): PersonInGroup {
  return { group, who };
}

export function placeKeyOf({ group, who }: PersonInGroup): string {
  return `${group} ${who}`;
}
