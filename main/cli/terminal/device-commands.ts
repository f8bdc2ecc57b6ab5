/** The terminal's commands for the user's other devices. */
import { isCurrentMember, type MemberEntry } from '../../../shared/model.ts';
import { devicesOf, selfOf } from '../../../shared/persons.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { refusal } from './membership-commands.ts';

export const DEVICE_HELP = `  /link              a secret link that makes another peer a device of yours, within ten minutes
  /devices           your devices in this group
  /retire ID [lost]  shuts out one device; with "lost" even if nothing becomes final without it
`;

export const DEVICE_SLASH_COMMANDS: ReadonlySet<string> = new Set(['/link', '/devices', '/retire']);

/** Runs a command and returns the text to print. */
export async function runDeviceCommand(
  peer: Peer,
  command: string,
  argument: string,
): Promise<string> {
  if (command === '/link') return link(peer);
  if (command === '/retire') return retire(peer, argument);
  const status = peer.status();
  const lines = devicesOf(selfOf(status), status.members).map((one) => describe(one, status.key));
  return lines.join('\n');
}

async function link(peer: Peer): Promise<string> {
  const made = await peer.devices.makeInvite({ kind: 'link' });
  if (!made.ok) return refusal(made.error);
  return `${made.value.link}\n-- for --device-link. Whoever runs that peer can speak as you, with all your rights`;
}

function describe(device: MemberEntry, self: string): string {
  const { address, id, key, linkedAt, retired } = device;
  const facts = [
    key === self ? 'this one' : address || 'a browser',
    linkedAt === undefined ? 'the first' : `linked ${new Date(linkedAt).toISOString()}`,
    ...(isCurrentMember(device) ? [] : [retired === true ? 'retired' : 'has left']),
  ];
  return `-- ${id}: ${facts.join(', ')}`;
}

async function retire(peer: Peer, argument: string): Promise<string> {
  const [, id, lost] = /^(\d+)(\s+lost)?$/.exec(argument) ?? [];
  const found = peer
    .status()
    .members.filter((one) => String(one.id) === id && one.removed !== true);
  const [device] = found;
  if (device === undefined || found.length > 1)
    return '!! /retire takes the id of one device; /devices lists yours [BAD_COMMAND]';
  const { devices, invites } = peer.devices.cameFrom(device.key);
  const retired = await peer.devices.retire({ device: device.key, isLost: lost !== undefined });
  if (!retired.ok) return refusal(retired.error);
  return [
    `-- device ${device.id} is retired`,
    ...devices.map(
      (one) => `-- it has linked device ${one.id}, which stays until you retire it too`,
    ),
    ...invites.map(
      ({ key }) => `-- the recovery invite ${key} stays valid until you /revoke it by that key`,
    ),
  ].join('\n');
}
