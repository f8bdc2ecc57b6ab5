/** Tells the members whose apps read no protocol number in letters that they must update. */
import { isCurrentMember } from '../../../shared/model.ts';
import { UNNAMED_PROTOCOL } from '../../../shared/protocol-number.ts';
import { UPDATE_NOTICE } from '../../../shared/record/record-types.ts';
import type { GroupParts } from '../group/parts.ts';

/** Call it once the waiting mail is applied. Only the first device of a group that has a higher number writes the notice. Returns whether this one has. */
export function writeUpdateNoticeIfFirst({
  group,
  outbox,
  status,
}: Pick<GroupParts, 'group' | 'outbox' | 'status'>): boolean {
  if (!group.roster.isAuthorised(group.self)) return false;
  const others = status
    .current()
    .members.filter((member) => isCurrentMember(member) && member.key !== group.self);
  const highest = Math.max(0, ...others.map(({ protocol = 0 }) => protocol));
  if (highest !== UNNAMED_PROTOCOL || group.protocol === highest) return false;
  void outbox.sendWithoutEvent(UPDATE_NOTICE, new Uint8Array(0));
  return true;
}
