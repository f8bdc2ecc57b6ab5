/** A group as the list of groups shows it, from what is known of it. Pure. */
import { isStuck, isTooFar, type NewestMessage, type Phase } from '../../../shared/ipc/contract.ts';
import { belongs, type NodeStatus, personOf } from '../../../shared/model.ts';
import { endingOf } from '../../../shared/i18n/endings.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Line } from './conversation.ts';

/** If there are more people than this, the card gives their number, not their names. */
const namedMax = 3;

/**
 * The title of a group. A group without a name is called by the names of the others in it; null while nobody else is
 * known.
 */
export function titleOf(status: Pick<NodeStatus, 'groupName' | 'key' | 'members'>): string | null {
  const { groupName, key, members } = status;
  if (groupName !== '') return groupName;
  const others = members.filter(
    (member) => member.key !== key && member.departed !== true && belongs(member),
  );
  const names = others.map(({ name }) => name);
  if (names.length === 0) return null;
  if (names.length <= namedMax) return t.groups.ofPeople(names, 0);
  return t.groups.ofPeople(names.slice(0, namedMax - 1), names.length - namedMax + 1);
}

/** What is wrong with a group, in a few words; null if nothing is. */
export function troubleIn(
  phase: Phase,
  status: Pick<NodeStatus, 'key' | 'members'> | null,
  diverged: boolean,
): string | null {
  const self = status?.members.find(({ key }) => key === status.key);
  if (self?.removed === true) return t.groups.removed;
  if (diverged) return t.groups.differs;
  if (phase.kind === 'joining' && isTooFar(phase)) return t.joining.tooFar.inList;
  if (phase.kind === 'joining') return isStuck(phase) ? t.groups.noAnswer : null;
  if (phase.kind !== 'ended') return null;
  return endingOf(phase.error).short;
}

/** The last message as its card shows it. */
export function newestOf(
  message: Line | null,
  status: Pick<NodeStatus, 'key' | 'members'> | null,
): NewestMessage | null {
  if (message === null || status === null) return null;
  const { author, sentAt, text } = message;
  const name = status.members.find(({ key }) => key === author)?.name ?? t.people.newcomer;
  return { author: name, isSelf: author === personOf(status.key), text, sentAt };
}
