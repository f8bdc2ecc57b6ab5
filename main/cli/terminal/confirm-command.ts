/** `/confirm`: after damage, an admin confirms the members and invites, and another member accepts her word. */
import type { PeerError } from '../../../shared/model.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { correctionsOf, type ListedRight } from '../../../shared/status/unconfirmed-members.ts';
import type { Result } from '../../../shared/util/result.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { asNotices, errorLine, type Lines, usageError } from './command.ts';
import { printable } from './status-lines.ts';

export async function confirmCommand(peer: Peer, argument: string): Promise<Lines> {
  const status = peer.status();
  if (status.unconfirmed === undefined) return usageError('no device waits for a confirmation');
  const { confirmedBy, rights } = status.unconfirmed;
  const [verb = '', ...numbers] = argument.split(/[\s,]+/);
  if (verb === '') return asNotices(overview(status).map(printable));
  const admin = status.members.find(
    ({ id, key }) => `${id}` === numbers[0] && confirmedBy.includes(key),
  );
  if (verb === 'by' && admin !== undefined)
    return linesOf(await peer.confirmation.acceptMembers({ admin: admin.key }));
  const ended = numbers.flatMap((number) => rights[Number(number) - 1] ?? []);
  const isValid =
    verb === (numbers.length === 0 ? 'all' : 'without') && ended.length === numbers.length;
  if (!isValid) return usageError('/confirm alone shows what it takes');
  return linesOf(await peer.confirmation.confirmMembers(correctionsOf(ended)));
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
    ...rights.map((right, at) => `${at + 1}. ${describe(right)}`),
    mayConfirm
      ? 'if all of that is right: /confirm all; otherwise name what has ended: /confirm without 2 5'
      : 'only an admin can confirm the members',
    ...admins.map(
      ({ id, name }) => `${name} has confirmed; if ${name} is still an admin: /confirm by ${id}`,
    ),
  ];
}
