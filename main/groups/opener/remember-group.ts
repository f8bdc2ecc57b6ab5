/** Stores a group in the settings once it has opened. */
import type { PeerProfile } from '../../../shared/ipc/contract.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { wallNow } from '../../util/clock.ts';
import type { PeerReadyEvent } from './attempt.ts';
import type { OpenParams } from './open-params.ts';
import type { SessionContext } from '../session-context.ts';

/** Returns the profile with which the peer runs. */
export function rememberGroup(
  { readAsGuestUntil, ref, groupSettings, settingsStore }: SessionContext,
  params: OpenParams,
  { origin, host, id, port }: PeerReadyEvent,
  status: PeerStatus,
): PeerProfile {
  const name = params.profile.name ?? selfMemberOf(status)?.name ?? groupSettings?.name ?? '';
  const profile = { id, name, host, port };
  const now = wallNow();
  const known = groupSettings ?? {
    title: params.title ?? params.target.parsedLink?.groupName ?? '',
    readTo: null,
    people: {},
    verifiedKeys: [],
    diverged: false,
    openedAt: now,
    activeAt: now,
    joinedAt: now,
    ...(readAsGuestUntil && { readAsGuestUntil }),
    ...(params.stayedOutAt !== undefined && { staysOut: true, stayedOutAt: params.stayedOutAt }),
  };
  // An earlier version has stored the no only in the data folder's two switches.
  const migrated = status.staysOut &&
    groupSettings !== null &&
    groupSettings.staysOut !== true && {
      staysOut: true,
      stayedOutAt: (groupSettings.stayedOutAt ?? 0) + 1,
    };
  settingsStore.saveGroup({ ...known, ...profile, ...migrated, asksForServers: true, ref, origin });
  // An ended membership of the same group may lie in the archive.
  const isOwnJoin = groupSettings === null && params.target.kind !== 'device';
  if (isOwnJoin && settingsStore.group(ref)?.isArchived === true)
    settingsStore.choose(ref, 'listPlace', null);
  return profile;
}
