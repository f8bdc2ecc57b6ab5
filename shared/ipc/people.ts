/** What a window knows about people across groups (main/user/people/). */
import type { InviteKey, MessageId, PersonKey } from '../model.ts';

/** The most people whom one request adds, or removes from one group each. */
export const PEOPLE_PER_REQUEST_MAX = 128;

/** A person in one of the user's groups. `group` is a `GroupRef`. */
export interface PersonInGroup {
  readonly group: string;
  readonly who: PersonKey;
}

/** How a person appears in that group. */
export interface PersonView extends PersonInGroup {
  readonly name: string;
  readonly colour: number;
  /** The picture's record; absent unless its file is on this disk. */
  readonly picture?: MessageId;
}

export interface ProfileView {
  /** Until the user sets one: the name in their oldest group. Empty without a group. */
  readonly name: string;
  readonly colour: number;
  readonly picture: Uint8Array | null;
  /** The groups in which the user has another name. With `isKept`, a change of the profile leaves that name. */
  readonly otherNames: readonly {
    readonly group: string;
    readonly name: string;
    readonly isKept: boolean;
  }[];
}

/**
 * Whether a contact can be added to a group.
 * - `no-browsers`: they have only browsers, which an admin has forbidden.
 * - `unreachable`: without a mailbox, their devices and this one can't meet in that group.
 * - `lost`: another group has retired all the devices that they have here.
 */
export type AddingState =
  | 'possible'
  | 'member'
  | 'invited'
  | 'no-browsers'
  | 'unreachable'
  | 'lost';

/** A person with whom the user shares a group. The inherited fields are those of the group that reaches them best. */
export interface ContactView extends PersonView {
  /** Each of the user's groups that they are in. */
  readonly memberships: readonly PersonInGroup[];
  /** Their names in those groups. */
  readonly names: readonly string[];
  readonly adding: AddingState;
}

/** A person in one group, with what the user can do about them there. */
export interface StandingView extends PersonInGroup {
  readonly name: string;
  /** `covered`: the user may remove them. `only-admin`: nobody may. `other-admins`: only `admins` may. */
  readonly reach: 'covered' | 'only-admin' | 'other-admins';
  /** The names of the admins, apart from the user and this person. */
  readonly admins: readonly string[];
  /** Only a retired device links them to the person who was asked about. They may be that person, or its thief. */
  readonly isUncertain?: true;
  /** All their devices there are retired already. */
  readonly isLockedOut: boolean;
  readonly isAdmin: boolean;
  /** Without their devices the group has no quorum, and has to go on as a fork. */
  readonly isVoteNeeded: boolean;
  /** The names of the current members whom they have invited, and of the admins whom they have appointed. */
  readonly invited: readonly string[];
  readonly appointed: readonly string[];
}

/** An invitation that the user has not answered. */
export interface ReceivedInvitationView {
  readonly id: string;
  readonly from: PersonView;
  /** By the sender's word. Only an invitation to come back has several; there another name than `earlierName` stands beside its group's. */
  readonly groupNames: readonly string[];
  /** The user's name in the sender's group. They join under it, unless they come back. */
  readonly joinsAs: string;
  /** The sender, an admin, offers the user the name and the seats of the earlier member with this name. */
  readonly earlierName?: string;
  /** The group replaces the one of `from`, which closes if the user accepts. */
  readonly isSuccessor?: true;
}

/** Somebody whom this device has invited to `group`, and who has not joined it, or not accepted their earlier seats. */
export interface SentInvitationView {
  readonly id: string;
  readonly group: string;
  readonly to: PersonView;
  /** The invite is for this person alone, so its link must not be shown. */
  readonly inviteKey?: InviteKey;
  /** The earlier member whose place they take. */
  readonly earlier?: PersonKey;
}

/** A device that `by` has reported lost is still a member of `group`, where the user is an admin. */
export interface LostDeviceWarning extends PersonInGroup {
  readonly id: string;
  readonly name: string;
  /** Who says so; null if the user has locked that device out elsewhere. */
  readonly by: string | null;
}

export interface PeopleView {
  readonly invitations: readonly ReceivedInvitationView[];
  readonly sent: readonly SentInvitationView[];
  readonly warnings: readonly LostDeviceWarning[];
}
