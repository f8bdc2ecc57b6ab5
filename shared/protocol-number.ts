/**
 * The one number by which builds tell whether they can run in one group. It travels in HELLO, join requests and letters, and each device
 * announces it in the log. An addition needs no new number, because unknown records and fields are skipped. Raise it when an app with the
 * lower number would come to another result, or leak.
 */
import { isCurrentMember, type MemberDevice } from './model.ts';

export const PROTOCOL = 7;

/** The protocol of a stored letter, join request or announcement that names none. */
export const UNNAMED_PROTOCOL = 4;

interface Members {
  readonly members: readonly MemberDevice[];
}

/** The current members' devices that must update before they can connect to this one. */
export function olderMembersOf({ members }: Members): readonly MemberDevice[] {
  return members.filter(
    (member) => isCurrentMember(member) && (member.protocol ?? PROTOCOL) < PROTOCOL,
  );
}

/** The current members' devices for which this one must update. */
export function newerMembersOf({ members }: Members): readonly MemberDevice[] {
  return members.filter(
    (member) => isCurrentMember(member) && (member.protocol ?? PROTOCOL) > PROTOCOL,
  );
}
