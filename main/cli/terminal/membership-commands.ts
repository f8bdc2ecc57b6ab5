/** The terminal's commands for invites and members. */
import { safetyListOf } from '../../../shared/safety-check.ts';
import { HOUR_MS } from '../../../shared/util/durations.ts';
import {
  firstDeviceOf,
  type InviteView,
  isCurrentMember,
  type MemberDevice,
  type MemberPerson,
} from '../../../shared/model.ts';
import {
  devicesOf,
  needsAdminsYes,
  personKeyOf,
  personsOf,
  selfMemberOf,
} from '../../../shared/persons.ts';
import { isLoopbackHost, parseAddressList } from '../../util/addresses.ts';
import { parseInvite } from '../../peer/keys/invite.ts';
import { clubUrlOf } from '../invite-url.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { errorLine, type Lines, report, type SlashCommandTable, usageError } from './command.ts';
import { confirmCommand } from './confirm-command.ts';
import { namesAtTerminal, printable, seedAddresses } from './status-lines.ts';

/** Defaults of `/invite`: one use, valid for a day. */
export const INVITE_DEFAULTS = { uses: 1, hours: 24, asks: false };
export const INVITE_MAXIMA = { uses: 1_000, hours: 8_760 };

export const MEMBERSHIP_HELP = `  /invite [N [HOURS]]  a secret link with which N people (1) can join within so many hours (24);
                     with asks at the end, each of them has to be let in
  /code              a code to read out; one person can join with it within ten minutes
  /invites           all invites, and how many have used them
  /revoke N          takes back invite N of that list
  /restrict-invites on|off  whether only admins let people in
  /compare           a code of the whole group; compare it to be sure of everybody's keys
  /remove NAME       removes a member, if you are an admin, and ends all open invites
  /admin NAME        makes a member an admin; /unadmin takes that back
  /confirm           after a damaged disk: shows who belongs, and how to confirm that
`;

export const MEMBERSHIP_COMMANDS: SlashCommandTable = {
  '/invite': makeInvite,
  '/code': async (peer) => {
    const made = await peer.membership.makeJoinCode();
    if (!made.ok) return [errorLine(made.error)];
    const { address, code } = made.value;
    const [best = address] = seedAddresses(address);
    const whom = needsAdminsYes(peer.status()) ? 'one person to ask the admins' : 'one person';
    return [printable(`-- for ${whom}, within ten minutes: --seed ${best} --code ${code}`)];
  },
  '/invites': listInvites,
  '/compare': (peer) => {
    const { digits, place, words } = peer.membership.safetyNumber();
    const safetyNumber = `${digits.join(' ')}, or: ${words.join(' ')}`;
    const persons = safetyListOf(peer.status().members).map(
      ({ name }, at) => `${at + 1} ${JSON.stringify(name)}`,
    );
    return [
      `-- the same on every screen, if nobody is in between: ${safetyNumber}`,
      printable(
        `-- you are number ${place}; ask the other person for theirs: ${persons.join(', ')}`,
      ),
    ];
  },
  '/revoke': ({ devices, membership }, argument) => {
    const chosen =
      devices.invites().find(({ key }) => key === argument) ??
      membership.invites()[Number(argument) - 1];
    if (chosen === undefined) return usageError('/revoke takes a number of /invites');
    const revoked = membership.revokeInvite({ inviteKey: chosen.key });
    return report(revoked, 'that invite lets nobody in any more');
  },
  '/restrict-invites': ({ membership }, argument) =>
    argument === 'on' || argument === 'off'
      ? report(membership.restrictInvites({ isOn: argument === 'on' }))
      : usageError('/restrict-invites takes on or off'),
  '/confirm': confirmCommand,
  '/remove': changeMember,
  '/admin': changeMember,
  '/unadmin': changeMember,
};

async function makeInvite(peer: Peer, argument: string): Promise<Lines> {
  const words = argument.split(/\s+/).filter(Boolean);
  const asks = words.at(-1) === 'asks';
  const [uses = INVITE_DEFAULTS.uses, hours = INVITE_DEFAULTS.hours, more] = words
    .slice(0, asks ? -1 : undefined)
    .map(Number);
  const isValid =
    Number.isInteger(uses) &&
    uses >= 1 &&
    uses <= INVITE_MAXIMA.uses &&
    hours > 0 &&
    hours <= INVITE_MAXIMA.hours;
  if (!isValid || more !== undefined) {
    return usageError('/invite takes how many people (up to 1000) and how many hours (up to 8760)');
  }
  const made = await peer.membership.makeInvite({
    uses,
    until: Date.now() + hours * HOUR_MS,
    asks,
  });
  if (!made.ok) return [errorLine(made.error)];
  const link = made.value.link ?? '';
  const url = clubUrlOf(link);
  if (url !== null) return [printable(url)];
  const note = localLinkWarning(link);
  return [printable(note === null ? link : `${link}\n-- ${note}`)];
}

/** A warning if the invite link has only local addresses; null if other computers can use it. */
export function localLinkWarning(link: string): string | null {
  const parsed = parseInvite(link);
  const isLoopbackOnly =
    parsed.ok && parsed.value.seeds.flatMap(parseAddressList).every(isLoopbackHost);
  return isLoopbackOnly
    ? 'This link works on this computer only. For others, start this peer with --host 0.0.0.0.'
    : null;
}

function listInvites(peer: Peer): Lines {
  const { members } = peer.status();
  const invites = peer.membership.invites();
  const lines = invites.map((invite, i) => `-- ${i + 1}. ${describe(invite, members)}`);
  return [lines.length === 0 ? '-- nobody has made an invite yet' : printable(lines.join('\n'))];
}

function describe(invite: InviteView, members: readonly MemberDevice[]): string {
  const maker = members.find(({ key }) => key === firstDeviceOf(invite.maker))?.name ?? 'somebody';
  const uses = invite.uses === 0 ? 'any number' : String(invite.uses);
  return `by ${maker}, used by ${invite.used} of ${uses}, ${validityOf(invite)}${invite.asks === true ? ', asks' : ''}`;
}

function validityOf({ isRevoked, until }: InviteView): string {
  if (isRevoked) return 'taken back';
  if (until === 0) return 'for ever';
  return until < Date.now() ? 'over' : `until ${new Date(until).toISOString()}`;
}

/** Asks for a successor if this device's departure would leave other members without an admin; otherwise null. */
export function successorRequest(peer: Peer): Lines | null {
  const status = peer.status();
  if (selfMemberOf(status)?.admin !== true || status.direct !== undefined) return null;
  const staying = status.members.filter(
    (device) => isCurrentMember(device) && device.key !== status.key,
  );
  if (staying.length === 0 || staying.some(({ admin }) => admin === true)) return null;
  const names = namesAtTerminal(status.members);
  const candidates = new Set(
    staying.map((device) => names.get(firstDeviceOf(personKeyOf(device))) ?? device.name),
  );
  return [
    '-- you are the only admin, so name your successor: /leave NAME',
    `-- members: ${printable([...candidates].join(', '))}`,
  ];
}

export function appointSuccessor(peer: Peer, nameOrId: string): Promise<Lines> {
  return changeMember(peer, nameOrId, '/leave');
}

/** Members with the same name are distinguished by their display name, such as “Ben (2)”, or by their peer id. */
export async function changeMember(peer: Peer, nameOrId: string, command: string): Promise<Lines> {
  const { members } = peer.status();
  const names = namesAtTerminal(members);
  const displayNameOf = ({ key, name }: MemberPerson): string =>
    names.get(firstDeviceOf(key)) ?? name;
  const found = personsOf(members).filter((person) => {
    const ids = devicesOf(person.key, members).map(({ id }) => String(id));
    const isEligible = command === '/leave' ? isCurrentMember(person) : person.excluded !== true;
    // A member may take another's name or id as a name, but this form is longer than any name.
    const byKey = `key:${person.key}`;
    return isEligible && [person.name, displayNameOf(person), byKey, ...ids].includes(nameOrId);
  });
  const [member, second] = found;
  if (member === undefined) return usageError(`nobody here is called ${nameOrId}`);
  if (second !== undefined) {
    const who = found.map((person) => `${person.id} for ${displayNameOf(person)}`).join(', ');
    return usageError(`${found.length} people are called ${nameOrId}: say the number, ${who}`);
  }
  const who = member.key;
  const name = displayNameOf(member);
  if (command === '/remove') {
    return report(
      peer.membership.removeMember({ who, revokesInvites: true }),
      `${name} does not belong to the group any more; open invites have ended, too`,
    );
  }
  if (command === '/leave' && who === personKeyOf(peer.status()))
    return usageError('/leave takes the name of another member');
  const isAdmin = command !== '/unadmin';
  const success = isAdmin ? `${name} is an admin now` : `${name} is no admin any more`;
  return report(peer.membership.setAdmin({ who, isAdmin }), success);
}
