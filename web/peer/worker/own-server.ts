/** What a page may use of the server that it came from. */
import { knownClubRelays } from '../../../main/groups/mailbox/club-relays.ts';
import { joinTargetOf } from '../../../main/groups/opener/join-target.ts';
import type { SettingsStore } from '../../../main/groups/settings/settings-store.ts';
import type { ParsedInviteLink } from '../../../main/peer/keys/invite.ts';
import { servedGroupHashOf } from '../../../main/peer/network/pages/served-group.ts';
import type { PeerOptions } from '../../../main/peer/peer-options.ts';
import type { HomeServer } from '../../../main/user/recovery/recovery-file-store.ts';
import { bytesOfHex } from '../../../main/util/bytes.ts';
import { clubServersIn, RELAY_PATH, relayUrlOf } from '../../../shared/mailbox/club-server.ts';

const LOOPBACK = String.raw`://(?:localhost|127\.0\.0\.1):\d+`;

/**
 * The relays and file servers that are exempt from the SSRF guard: those of the page's origin. A page that is served from this device, as by
 * `npm run web`, may use all of its ports.
 */
export function ownServersOf(origin: string): RegExp {
  const isLocal = new RegExp(`^http${LOOPBACK}$`).test(origin);
  const rest = isLocal ? LOOPBACK : origin.replace(/^http/, '').replaceAll(/\W/g, '\\$&');
  return new RegExp(`^(?:http|ws)${rest}(?:${RELAY_PATH}[0-9a-f]+)?$`);
}

/** The relay of the club server at `origin`, once one of the user's groups has brought its pass. */
export function ownClubRelays(settingsStore: SettingsStore, origin: string): readonly string[] {
  return clubServersIn(knownClubRelays(settingsStore))
    .filter((club) => club.origin === origin)
    .map(relayUrlOf);
}

/** `clubServer`: see `PageInfo.clubServer`. */
export function homeServerOf(clubServer: string, origin: string): HomeServer {
  return { origin, isOwnGroup: (group) => servedGroupHashOf(bytesOfHex(group)) === clubServer };
}

/** Whether an invite's group uses the club server at `origin`. Its page's Content Security Policy allows no other server. */
export function leadsToServer(link: ParsedInviteLink, clubServer: string, origin: string): boolean {
  return (
    servedGroupHashOf(link.origin ?? link.groupId) === clubServer ||
    clubServersIn(link.relays ?? []).some((club) => club.origin === origin)
  );
}

/** Whether a peer belongs to the club server's own group: see `PageInfo.clubServer`. A handshake for any other would reveal its id. */
export function isServedGroup(
  clubServer: string,
  settingsStore: SettingsStore,
  { data, deviceLink, inviteLink }: PeerOptions,
): boolean {
  const stored = settingsStore.groups().find(({ ref }) => settingsStore.folderOf(ref) === data);
  // The page was loaded, and may stay cached, from before the move.
  if (stored?.clubMove !== undefined && stored.clubMove.server.origin === location.origin)
    return true;
  const { parsedLink } = joinTargetOf({ inviteLink: deviceLink ?? inviteLink });
  const origin = stored ? bytesOfHex(stored.origin) : (parsedLink?.origin ?? parsedLink?.groupId);
  return origin !== undefined && servedGroupHashOf(origin) === clubServer;
}
