/**
 * The ways to link another device, best first. A browser can be reached only through the mailbox, and a phone that uses the
 * website can join only groups that have a mailbox.
 */
import type { PairingMedium } from '../../../shared/ipc/devices.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import { clubSiteOf } from '../../../shared/mailbox/club-server.ts';
import type { DeviceServiceDeps } from './device-service-deps.ts';

export function pairingMediaOf(deps: DeviceServiceDeps): readonly PairingMedium[] {
  const { kind, manager, pages } = deps;
  const open = manager
    .list()
    .filter((session) => session.phase.kind === 'open' && !session.hasMembershipEnded);
  const withMailbox = open.filter(({ lastStatus }) => lastStatus?.mailbox?.state === 'on');
  const onSite: PairingMedium[] =
    pairingSiteOf(deps) !== null && withMailbox.length > 0 ? ['site'] : [];
  if (open.length === 0 || (kind !== 'computer' && onSite.length === 0)) return [];
  const inWifi: PairingMedium[] = pages ? ['wifi'] : [];
  const forPhone =
    withMailbox.length === open.length ? [...onSite, ...inWifi] : [...inWifi, ...onSite];
  return [...forPhone, 'computer'];
}

/**
 * The site at which a new phone opens its pairing link. That page gets all of the user's groups, and any group's admin can name a club
 * server. So it is a club server only if there is no other site, and every group uses that one.
 */
export function pairingSiteOf({
  manager,
  site,
}: Pick<DeviceServiceDeps, 'manager' | 'site'>): string | null {
  const [first = null, ...others] = manager
    .list()
    .filter((session) => !session.hasMembershipEnded)
    .map(({ lastStatus }) => clubSiteOf(relayUrlsOf(lastStatus)));
  return site(null) ?? site(others.every((other) => other === first) ? first : null);
}
