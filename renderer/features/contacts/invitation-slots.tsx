/**
 * The places in which invitations to groups appear. Those in the invite dialog are not loaded on demand: they lie above the link, and
 * would move it from under a finger.
 */
import { lazy } from 'react';
import type { SentInvitationView } from '../../../shared/ipc/people.ts';
import { useChat } from '../../store/store-context.tsx';
import { Banner } from '../../ui/banner.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';
import { AddPeople } from './add-people.tsx';
import { SentInvitations } from './sent-invitations.tsx';

const ReceivedInvitation = lazy(async () => ({
  default: (await import('./received-invitation.tsx')).ReceivedInvitation,
}));

export function ReceivedInvitationsSlot() {
  const invitations = useChat(({ app }) => app.people?.invitations) ?? [];
  return invitations.map((invitation) => (
    <OnDemand key={invitation.id}>
      <ReceivedInvitation invitation={invitation} />
    </OnDemand>
  ));
}

/** The first invitation, for a window that does not show the group list. */
export function ReceivedInvitationBanner() {
  const invitation = useChat(({ app }) => app.people?.invitations[0]);
  if (invitation === undefined) return null;
  return (
    <Banner kind="group-invitation">
      <OnDemand>
        <ReceivedInvitation key={invitation.id} invitation={invitation} />
      </OnDemand>
    </Banner>
  );
}

export function useInvitationsToSelectedGroup(): readonly SentInvitationView[] {
  const selected = useChat(({ app }) => app.selected);
  return (useChat(({ app }) => app.people?.sent) ?? []).filter(({ group }) => group === selected);
}

/** By default, all invitations to the selected group. */
export function SentInvitationsSlot(props: { readonly only?: readonly SentInvitationView[] }) {
  const all = useInvitationsToSelectedGroup();
  const invitations = props.only ?? all;
  return invitations.length === 0 ? null : <SentInvitations invitations={invitations} />;
}

/** Only another group can have people who are not in this one. */
export function AddPeopleSlot() {
  const hasOtherGroups = useChat(({ app }) =>
    app.groups.some(({ isDirect, ref }) => isDirect !== true && ref !== app.selected),
  );
  return hasOtherGroups ? <AddPeople /> : null;
}
