/**
 * The ways to link another device, best first. A browser can be reached only through the mailbox, and a phone that uses the
 * website can join only groups that have a mailbox.
 */
import type { PairingMedium } from '../../../shared/ipc/devices.ts';
import type { DeviceServiceDeps } from './device-service-deps.ts';

export function pairingMediaOf(deps: DeviceServiceDeps): readonly PairingMedium[] {
  const { kind, manager, servePage, site } = deps;
  const open = manager
    .list()
    .filter((session) => session.phase.kind === 'open' && !session.hasMembershipEnded);
  const withMailbox = open.filter(({ lastStatus }) => lastStatus?.mailbox?.state === 'on');
  const onSite: PairingMedium[] = site() !== null && withMailbox.length > 0 ? ['site'] : [];
  if (open.length === 0 || (kind !== 'computer' && onSite.length === 0)) return [];
  const inWifi: PairingMedium[] = servePage === undefined ? [] : ['wifi'];
  const forPhone =
    withMailbox.length === open.length ? [...onSite, ...inWifi] : [...inWifi, ...onSite];
  return [...forPhone, 'computer'];
}
