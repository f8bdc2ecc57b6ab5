/** The people with whom the user shares a group, and the names of those groups. */
import { useCallback, useEffect, useState } from 'react';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { ContactView, PersonInGroup } from '../../../shared/ipc/people.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { nameMatches } from '../../../shared/view/search-text.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

/** A window hears nothing of the members of groups that are not selected, so it asks again this often. */
const RELOAD_MS = 3_000;

/** `adding` is about the group `to`, or for null about a new one. Null while loading. */
export function useContacts(to: GroupRef | null): readonly ContactView[] | null {
  const { getContacts } = useActions();
  const sentCount = useChat(({ app }) => app.people?.sent.length);
  const [round, setRound] = useState(0);
  const contacts = useAsyncValue(
    // oxlint-disable-next-line react/exhaustive-deps -- The answer depends on `round` and `sentCount`.
    useCallback(() => getContacts({ to }), [getContacts, round, sentCount, to]),
  );
  useEffect(() => {
    const timer = setTimeout(() => setRound((last) => last + 1), RELOAD_MS);
    return () => clearTimeout(timer);
  }, [contacts]);
  return contacts;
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

/** Whether the query matches a name that the person has in any of the user's groups. */
export function isFoundBy(
  query: string,
  person: Pick<ContactView, 'name'> & Partial<Pick<ContactView, 'names'>>,
): boolean {
  return [person.name, ...(person.names ?? [])].some((name) => nameMatches(name, query));
}
