/** `/confirm`: after damage, an admin confirms the members and invites, and another member accepts her word. */
import type { PeerError } from '../../../shared/model.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { correctionsOf, type ListedRight } from '../../../shared/status/unconfirmed-members.ts';
import type { Result } from '../../../shared/util/result.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { asNotices, errorLine, type Lines, usageError } from './command.ts';
import { printable } from './status-lines.ts';

/** How many digits of a key the overview shows, and how many must be typed. */
const [KEY_SHOWN, KEY_TYPED_MIN] = [12, 4];

export async function confirmCommand(peer: Peer, argument: string): Promise<Lines> {
  const status = peer.status();
  if (status.unconfirmed === undefined) return usageError('no device waits for a confirmation');
  const { confirmedBy, rights } = status.unconfirmed;
  const [verb = '', ...names] = argument.split(/[\s,]+/);
  if (verb === '') return asNotices(overview(status).map(printable));
  const admin = status.members.find(
    ({ id, key }) => `${id}` === names[0] && confirmedBy.includes(key),
  );
  if (verb === 'by' && admin !== undefined)
    return linesOf(await peer.confirmation.acceptMembers({ admin: admin.key }));
  const ended = names.flatMap((name) => rightNamed(name, rights) ?? []);
  const isValid =
    verb === (names.length === 0 ? 'all' : 'without') && ended.length === names.length;
  if (!isValid) return usageError('/confirm alone shows what it takes');
  return linesOf(await peer.confirmation.confirmMembers(correctionsOf(ended)));
}

/** A name is a correction and the start of its key, as in `remove:1a2b`. Undefined unless exactly one right has it. */
function rightNamed(name: string, rights: readonly ListedRight[]): ListedRight | undefined {
  const [correction, start = ''] = name.toLowerCase().split(':');
  const found = rights.filter((one) => one.correction === correction && one.key.startsWith(start));
  return start.length >= KEY_TYPED_MIN && found.length === 1 ? found[0] : undefined;
}

function linesOf(outcome: Result<null, PeerError>): Lines {
  return outcome.ok ? ['-- the members are confirmed'] : [errorLine(outcome.error)];
}

function overview({ members, unconfirmed }: PeerStatus): Lines {
  const { confirmedBy = [], mayConfirm = false, rights = [] } = unconfirmed ?? {};
  const memberOf = (key: string): string => {
    const member = members.find((one) => one.key === key);
    return member === undefined ? key : `${member.name} (${member.id})`;
  };
  const describe = (right: ListedRight): string => {
    const who = memberOf(right.person);
    if (right.correction === 'retire') return `${memberOf(right.key)} is a device of ${who}`;
    if (right.correction !== 'revoke')
      return `${who} is ${right.correction === 'remove' ? 'a member' : 'an admin'}`;
    const { device, madeAt } = right.invite;
    const made = madeAt === undefined ? '' : `, made ${new Date(madeAt).toISOString()}`;
    return `${device === undefined ? 'an invite' : `a ${device} invite for a device`} of ${who} is open${made}`;
  };
  const admins = members.filter(({ key }) => confirmedBy.includes(key));
  return [
    ...rights.map(
      (right) => `${right.correction}:${right.key.slice(0, KEY_SHOWN)}  ${describe(right)}`,
    ),
    mayConfirm
      ? 'if all of that is right: /confirm all; otherwise name what has ended, by the first word of each line: /confirm without remove:1a2b revoke:3c4d'
      : 'only an admin can confirm the members',
    ...admins.map(
      ({ id, name }) => `${name} has confirmed; if ${name} is still an admin: /confirm by ${id}`,
    ),
  ];
}
