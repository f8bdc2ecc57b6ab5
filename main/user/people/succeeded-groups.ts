/** Closes a group whose successor the user has founded or accepted, because a lost admin's device still reads it. */
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { wallNow } from '../../util/clock.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { timestampAfter } from '../../groups/synced/last-writer-wins.ts';
import type { PeopleContext } from './people-context.ts';
import { LIFETIME_MS } from './sent-invitations.ts';

/** From now on the user writes nothing in `former`. `successor` is the new group's origin. */
export function followSuccessor({ session }: ActiveMembership, successor: string): void {
  const { closing } = session;
  if (closing.choice?.isOn === true) return;
  const at = timestampAfter(closing.choice, wallNow());
  closing.choose({ kind: 'succession', isOn: true, at, successor });
}

/** The old group carries the invitations to the new one, also those for the user's other devices. Its peer stops once they are answered. */
export function drainSucceeded({ book, store }: PeopleContext): void {
  for (const former of book.groups) {
    const { choice } = former.session.closing;
    if (choice?.kind !== 'succession' || !choice.isOn) continue;
    if (store.head.sent.some(({ carrier }) => carrier === former.origin)) continue;
    const successor = book.groupWith(choice.successor);
    const haveDevicesFollowed =
      successor !== undefined && ownDeviceCountIn(successor) >= ownDeviceCountIn(former);
    if (haveDevicesFollowed || wallNow() > choice.at + LIFETIME_MS)
      former.session.closing.onDrained();
  }
}

function ownDeviceCountIn({ status }: ActiveMembership): number {
  return currentDevicesOf(personKeyOf(status), status).length;
}
