/** The club servers that the user's groups use. They are stored with each group's settings, so they are known before it opens. */
import type { GroupCard } from '../../../shared/ipc/contract.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import { isClubServerLost, mayMoveClub } from '../../../shared/mailbox/server-member.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { SettingsStore } from '../settings/settings-store.ts';

/** Their relay URLs, each with its pass. */
export function knownClubRelays(settingsStore: Pick<SettingsStore, 'groups'>): readonly string[] {
  return [...new Set(settingsStore.groups().flatMap(({ clubRelays = [] }) => clubRelays))].sort();
}

/** For a further group on a lost club server: the relay to which another group has moved from there. */
export function relayToFollowOf(
  settingsStore: Pick<SettingsStore, 'groups'>,
  status: PeerStatus | null,
): Pick<GroupCard, 'relayToFollow'> {
  if (status === null || !isClubServerLost(status) || mayMoveClub(status)) return {};
  if (selfMemberOf(status)?.admin !== true || status.direct !== undefined) return {};
  const lost = relayUrlsOf(status);
  const [relayToFollow] = settingsStore
    .groups()
    .filter(({ formerClubRelays = [] }) => lost.every((url) => formerClubRelays.includes(url)))
    .flatMap(({ clubRelays = [] }) => clubRelays);
  return relayToFollow === undefined ? {} : { relayToFollow };
}
