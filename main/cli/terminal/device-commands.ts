/** The terminal's commands for the user's other devices. */
import { isFormerMember, type MemberDevice } from '../../../shared/model.ts';
import { devicesOf, personKeyOf } from '../../../shared/persons.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { errorLine, type Lines, type SlashCommandTable, usageError } from './command.ts';
import { printable } from './status-lines.ts';

export const DEVICE_HELP = `  /link              a secret link that makes another peer a device of yours, within ten minutes
  /devices           your devices in this group
  /retire ID [lost]  shuts out one device; with "lost" even if nothing becomes final without it
`;

export const DEVICE_COMMANDS: SlashCommandTable = {
  '/link': link,
  '/devices': listDevices,
  '/retire': retire,
};

function listDevices(peer: Peer): Lines {
  const status = peer.status();
  const lines = devicesOf(personKeyOf(status), status.members).map((member) =>
    describe(member, status.key),
  );
  return [printable(lines.join('\n'))];
}

async function link(peer: Peer): Promise<Lines> {
  const invite = await peer.devices.makeInvite({ kind: 'link' });
  if (!invite.ok) return [errorLine(invite.error)];
  const warning = 'Whoever runs that peer can speak as you, with all your rights';
  return [printable(`${invite.value.link}\n-- for --device-link. ${warning}`)];
}

function describe(device: MemberDevice, self: string): string {
  const { address, id, key, linkedAt, retired } = device;
  const details = [
    key === self ? 'this one' : address || 'a browser',
    linkedAt === undefined ? 'the first' : `linked ${new Date(linkedAt).toISOString()}`,
    ...(isFormerMember(device) ? [retired === true ? 'retired' : 'has left'] : []),
  ];
  return `-- ${id}: ${details.join(', ')}`;
}

async function retire(peer: Peer, argument: string): Promise<Lines> {
  const [, id, lost] = /^(\d+)(\s+lost)?$/.exec(argument) ?? [];
  const found = peer
    .status()
    .members.filter((member) => String(member.id) === id && member.excluded !== true);
  const [device] = found;
  if (device === undefined || found.length > 1)
    return usageError('/retire takes the id of one device; /devices lists yours');
  const { devices, invites } = peer.devices.descendantsOfDevice(device.key);
  const retired = await peer.devices.retire({ device: device.key, force: lost !== undefined });
  if (!retired.ok) return [errorLine(retired.error)];
  const lines = [
    `-- device ${device.id} is retired`,
    ...devices.map(
      (linked) => `-- it has linked device ${linked.id}, which stays until you retire it too`,
    ),
    ...invites.map(
      ({ key }) => `-- the recovery invite ${key} stays valid until you /revoke it by that key`,
    ),
  ];
  return [printable(lines.join('\n'))];
}
