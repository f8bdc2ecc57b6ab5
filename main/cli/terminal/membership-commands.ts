/** The terminal's commands for invites and members. */
import type { InviteView, MemberEntry, PeerError, PeerKey } from '../../../shared/model.ts';
import { devicesOf, personsOf } from '../../../shared/persons.ts';
import type { Result } from '../../../shared/result.ts';
import { isLoopbackHost, parseAddressList } from '../../peer/addresses.ts';
import { parseInvite } from '../../peer/keys/invite.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { namesAtTerminal } from './status-lines.ts';

const HOUR_MS = 3_600_000;

/** Defaults of `/invite`: one use, valid for a day. */
const USUAL = { uses: 1, hours: 24 };

export const MEMBERSHIP_HELP = `  /invite [N [HOURS]]  a secret link with which N people (1) can join within so many hours (24)
  /code              a code to read out; one person can join with it within ten minutes
  /invites           all invites, and how many have used them
  /revoke N          takes back invite N of that list
  /compare           a code of the whole group; compare it to be sure of everybody's keys
  /remove NAME       removes a member, if you are an admin, and ends all open invites
  /admin NAME        makes a member an admin; /unadmin takes that back
`;

/** The commands that {@link runMembershipCommand} handles. */
export const MEMBERSHIP_SLASH_COMMANDS: ReadonlySet<string> = new Set([
  '/invite',
  '/code',
  '/invites',
  '/compare',
  '/revoke',
  '/remove',
  '/admin',
  '/unadmin',
]);

/** Runs a command and returns the text to print. */
export async function runMembershipCommand(
  peer: Peer,
  command: string,
  argument: string,
): Promise<string> {
  switch (command) {
    case '/invite':
      return invite(peer, argument);
    case '/code': {
      const made = await peer.membership.makeCode();
      if (!made.ok) return refusal(made.error);
      const { address, code } = made.value;
      return `-- for one person, within ten minutes: --seed ${address} --code ${code}`;
    }
    case '/invites':
      return list(peer);
    case '/compare': {
      const { digits, words } = peer.membership.groupCode();
      return `-- the same on every screen, if nobody is in between: ${digits.join(' ')}, or: ${words.join(' ')}`;
    }
    case '/revoke': {
      const chosen =
        peer.devices.invites().find(({ key }) => key === argument) ??
        peer.membership.invites()[Number(argument) - 1];
      if (chosen === undefined) return '!! /revoke takes a number of /invites [BAD_COMMAND]';
      return outcome(
        await peer.membership.revokeInvite({ invite: chosen.key }),
        'that invite lets nobody in any more',
      );
    }
    default:
      return about(peer, command, argument);
  }
}

async function invite(peer: Peer, argument: string): Promise<string> {
  const [uses = USUAL.uses, hours = USUAL.hours, more] = argument
    .split(/\s+/)
    .filter(Boolean)
    .map(Number);
  const isRight =
    Number.isInteger(uses) && uses >= 1 && uses <= 1_000 && hours > 0 && hours <= 8_760;
  if (!isRight || more !== undefined) {
    return '!! /invite takes how many people (up to 1000) and how many hours (up to 8760) [BAD_COMMAND]';
  }
  const made = await peer.membership.makeInvite({ uses, until: Date.now() + hours * HOUR_MS });
  if (!made.ok) return refusal(made.error);
  const link = made.value.link ?? '';
  const note = localLinkWarning(link);
  return note === null ? link : `${link}\n-- ${note}`;
}

/** A warning if the invite link has only local addresses; null if other computers can use it. */
export function localLinkWarning(link: string): string | null {
  const invitation = parseInvite(link);
  const isForHere =
    invitation.ok && invitation.value.seeds.flatMap(parseAddressList).every(isLoopbackHost);
  return isForHere
    ? 'This link works on this computer only. For others, start this peer with --host 0.0.0.0.'
    : null;
}

function list(peer: Peer): string {
  const { members } = peer.status();
  const lines = peer.membership.invites().map((one, i) => `-- ${i + 1}. ${describe(one, members)}`);
  return lines.length === 0 ? '-- nobody has made an invite yet' : lines.join('\n');
}

function describe(one: InviteView, members: readonly MemberEntry[]): string {
  const maker = members.find(({ key }) => key === one.maker)?.name ?? 'somebody';
  const uses = one.uses === 0 ? 'any number' : String(one.uses);
  const until = one.until === 0 ? 'for ever' : `until ${new Date(one.until).toISOString()}`;
  const state = one.isRevoked
    ? 'taken back'
    : one.until !== 0 && one.until < Date.now()
      ? 'over'
      : until;
  return `by ${maker}, used by ${one.used} of ${uses}, ${state}`;
}

/** Members with the same name are distinguished by their display name, such as “Ben (2)”, or by their peer id. */
async function about(peer: Peer, command: string, asked: string): Promise<string> {
  const { members } = peer.status();
  const names = namesAtTerminal(members);
  const shown = ({ key, name }: MemberEntry): string => names.get(key) ?? name;
  const found = personsOf(members).filter((one) => {
    const ids = devicesOf(one.key, members).map(({ id }) => String(id));
    return one.removed !== true && [one.name, shown(one), ...ids].includes(asked);
  });
  const [member, second] = found;
  if (member === undefined) return `!! nobody here is called ${asked} [BAD_COMMAND]`;
  if (second !== undefined) {
    const who = found.map((one) => `${one.id} for ${shown(one)}`).join(', ');
    return `!! ${found.length} people are called ${asked}: say the number, ${who} [BAD_COMMAND]`;
  }
  return change(peer, command, member.key, shown(member));
}

async function change(peer: Peer, command: string, who: PeerKey, name: string): Promise<string> {
  if (command === '/remove') {
    return outcome(
      await peer.membership.removeMember({ who, endsInvites: true }),
      `${name} does not belong to the group any more; open invites have ended, too`,
    );
  }
  const isAdmin = command === '/admin';
  const words = isAdmin ? `${name} is an admin now` : `${name} is no admin any more`;
  return outcome(await peer.membership.appoint({ who, isAdmin }), words);
}

function outcome(settled: Result<unknown, PeerError>, words: string): string {
  return settled.ok ? `-- ${words}` : refusal(settled.error);
}

export function refusal({ code, message }: PeerError): string {
  return `!! ${message} [${code}]`;
}
