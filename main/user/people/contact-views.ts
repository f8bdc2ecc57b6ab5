/** The list of people that a window shows, with whether each can be added to a group. */
import { currentDevicesOf, directObstacle } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { AddingState, ContactView } from '../../../shared/ipc/people.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import type { Contact } from '../common/through-carrier.ts';
import { type LinkedContacts, nameOf, personViewOf, placeOf } from '../common/address-book.ts';
import type { PeopleContext } from './people-context.ts';
import { isSentToAny } from './sent-invitations.ts';

/** `target` is null for a group that is yet to be founded. */
export function contactViewsOf(
  context: PeopleContext,
  target: ActiveMembership | null,
): readonly ContactView[] {
  const views = context.book.people().map((contacts): ContactView => {
    const best = contacts.find((one) => obstacleFor(context, one, target) === null) ?? contacts[0];
    return {
      ...personViewOf(best),
      memberships: contacts.map(placeOf),
      names: contacts.map(nameOf),
      adding: addingStateOf(context, [best, ...contacts], target),
    };
  });
  return views.sort((a, b) => t.compare(a.name, b.name));
}

/** The invitation would go to the first of `contacts`. */
export function addingStateOf(
  context: PeopleContext,
  contacts: LinkedContacts,
  target: ActiveMembership | null,
): AddingState {
  if (contacts.some(({ carrier }) => carrier.origin === target?.origin)) return 'member';
  const isInvited = context.store.head.sent.some(
    (sent) =>
      sent.group === target?.origin && sent.isWithdrawn !== true && isSentToAny(sent, contacts),
  );
  if (isInvited) return 'invited';
  const [addressee] = contacts;
  return (
    obstacleFor(context, addressee, target) ??
    (context.book.isLost(addressee) ? 'lost' : 'possible')
  );
}

/** A new group gets the carrier's mailbox. The two then have to meet in the group as they would in a direct chat. */
function obstacleFor(
  { capabilities, pages }: PeopleContext,
  { carrier, person }: Contact,
  target: ActiveMembership | null,
): AddingState | null {
  const devices = currentDevicesOf(person, carrier.status);
  if (target?.status.browsersForbidden === true && devices.every(({ learner }) => learner))
    return 'no-browsers';
  const { mailbox: _, ...status } = carrier.status;
  const { mailbox } = (target ?? carrier).status;
  const host = { ...capabilities, servesPage: pages?.isServing(carrier.session.ref) === true };
  return directObstacle({ ...status, ...(mailbox && { mailbox }) }, person, host) && 'unreachable';
}
