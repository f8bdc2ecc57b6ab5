/** Stores a group in the settings once it has opened, and what the user has seen of it before. */
import type { JoiningPhase, PeerProfile } from '../../../shared/ipc/contract.ts';
import { ownMemberOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { wallNow } from '../../util/clock.ts';
import type { PeerReadyEvent } from '../attempt/attempt.ts';
import type { OpenParams } from '../attempt/open-params.ts';
import type { SessionContext } from '../session-context.ts';

/** Returns the profile with which the peer runs. */
export function rememberGroup(
  { readAsGuestUntil, ref, settings, store }: SessionContext,
  params: OpenParams,
  { group, host, id, port }: PeerReadyEvent,
  status: PeerStatus,
): PeerProfile {
  const name = params.profile.name ?? ownMemberOf(status)?.name ?? settings?.name ?? '';
  const [profile, now] = [{ id, name, host, port }, wallNow()];
  const known = settings ?? {
    title: params.route.link?.name ?? '',
    readTo: null,
    notificationLevel: null,
    people: {},
    verifiedKeys: [],
    diverged: false,
    openedAt: now,
    activeAt: now,
    joinedAt: now,
    ...(readAsGuestUntil && { readAsGuestUntil }),
  };
  store.rememberGroup({ ...known, ...profile, ref, group });
  return profile;
}

/** Stores that the joining screen has shown these greetings, so that they are not unread after the admission. */
export function rememberGreetings(
  { ref, store }: Pick<SessionContext, 'ref' | 'store'>,
  { otherGreetings = [] }: JoiningPhase,
): void {
  const join = store.joins().find((one) => one.ref === ref);
  const readAsGuestUntil = Math.max(0, ...otherGreetings.map(({ sentAt }) => sentAt));
  if (join !== undefined && readAsGuestUntil > (join.readAsGuestUntil ?? 0))
    store.rememberJoin({ ...join, readAsGuestUntil });
}
