/**
 * Builds the parameters for opening a group: to start one, join one or reopen a stored one. They give the peer's
 * profile, its listen address and how to reach the members. Pure except for random ids.
 */
import type {
  PeerProfile,
  JoiningPhase,
  NewIdentity,
  StartForm,
} from '../../../../shared/ipc/contract.ts';
import { t } from '../../../../shared/i18n/texts.ts';
import { hasDeviceInvite } from '../../../../shared/invites/link.ts';
import { hasDhtAddress } from '../../addresses.ts';
import { parseDeviceLink, parseInvite, type ParsedInviteLink } from '../../keys/invite.ts';
import type { ForkRequest } from '../../replica-host/membership/fork.ts';
import { hexOf } from '../../bytes.ts';
import type { GroupSettings, StoredJoin } from '../settings-schema.ts';
import { FOUNDER_ID, randomJoinerId } from '../../replica-host/membership/ids.ts';
import type { JoinRoute } from './join-route.ts';
import type { Prefill } from './onboarding-defaults.ts';

/** How a group is to be opened. */
export interface OpenParams extends Omit<JoinRoute, 'invite'> {
  /** The invite link to join with, or a device link if `isDevice`; null without one. */
  readonly inviteLink: string | null;
  readonly profile: Omit<PeerProfile, 'name'> & {
    /** Null keeps the name that the group has for this user. */
    readonly name: string | null;
  };
  /** Whether the peer is reachable over the internet. Null: as stored in the data folder, or as the invite requires. */
  readonly anywhere: boolean | null;
  /** The name of a new group; null if it is unnamed or already exists. */
  readonly groupName: string | null;
  /** See `PeerOptions.isDirect`. */
  readonly isDirect?: boolean;
  /** The user typed the id, so a collision is a form error and not a reason to retry. */
  readonly hasChosenId: boolean;
  /** The person or address shown on the joining screen. */
  readonly target: string;
  /** A fork to apply before opening. */
  readonly fork?: ForkRequest;
}

/** Overrides for reopening a stored group. */
export interface ReopenOverrides extends Partial<Pick<PeerProfile, 'name' | 'host' | 'port'>> {
  /** `[ID:]HOST:PORT` of members, in addition to those stored in the data folder. */
  readonly seeds?: readonly string[];
  /** Whether the peer is reachable over the internet. */
  readonly anywhere?: boolean;
  /** Forks the group without some of its members. */
  readonly fork?: ForkRequest;
}

const alone = { seeds: [], inviteLink: null, code: null, groupName: null } as const;

/** Founds a new group. */
export function startParams({ groupName, ...requested }: StartForm): OpenParams {
  return {
    ...alone,
    anywhere: null,
    profile: { ...requested, id: requested.id ?? FOUNDER_ID },
    hasChosenId: requested.id !== null,
    groupName: groupName === '' ? null : groupName,
    target: t.joining.yourGroup,
  };
}

/** Joins an existing group. */
export function joinParams(requested: NewIdentity, { invite, ...route }: JoinRoute): OpenParams {
  const seeds = [...route.seeds, ...inviteSeeds(invite)];
  return {
    ...route,
    inviteLink: invite,
    groupName: null,
    anywhere: null,
    profile: { ...requested, id: requested.id ?? randomJoinerId() },
    hasChosenId: requested.id !== null,
    // A DHT address is a public key, which means nothing to the user.
    target: (seeds.some(hasDhtAddress) ? undefined : seeds[0]) ?? t.joining.anInvitation,
  };
}

/**
 * Resumes a join that was unfinished when the app quit. Port 0 means the stored port, or a free one if that is in use.
 */
export function resumeJoinParams(join: StoredJoin): OpenParams {
  const { code, host, id, invite, isDevice, name, pickedId = null, seeds } = join;
  const params = joinParams(
    { id: id ?? pickedId, name, host, port: 0 },
    { seeds, invite, code, isDevice },
  );
  return { ...params, hasChosenId: id !== null };
}

/** Reopens a stored group with its stored values, except for the overrides. */
export function reopenParams(
  stored: GroupSettings,
  { seeds = [], anywhere, fork, ...asked }: ReopenOverrides = {},
): OpenParams {
  const { host, id } = stored;
  // Port 0 means the stored port, or a free one if that is in use. The members learn the new address when this peer
  // dials them.
  const profile = { id, name: null, host, port: 0, ...asked };
  return {
    ...alone,
    anywhere: anywhere ?? null,
    seeds,
    profile,
    hasChosenId: false,
    target: t.joining.yourGroup,
    ...(fork && { fork }),
  };
}

/** The values that the user entered, to prefill the form again. */
export function prefillOf({ hasChosenId, profile, inviteLink, isDevice }: OpenParams): Prefill {
  const { host, id, name, port } = profile;
  const requested = {
    id: hasChosenId ? id : null,
    name: name ?? '',
    host,
    ...(port !== 0 && { port }),
  };
  return { ...requested, invite: isDevice === true ? '' : (inviteLink ?? '') };
}

/** Parses an invite link or a device link; null if it is malformed. */
function parseLink(text: string | null): ParsedInviteLink | null {
  const invite = parseInvite(text ?? '');
  const link = invite.ok ? invite : parseDeviceLink(text ?? '');
  return link.ok ? link.value : null;
}

/** An invite's seed addresses. A malformed invite has none; the peer reports the error later. */
export function inviteSeeds(invite: string | null): readonly string[] {
  return parseLink(invite)?.seeds ?? [];
}

/** Whether an invite names mailbox relays. */
export function inviteHasRelays(invite: string | null): boolean {
  return parseLink(invite)?.relays !== undefined;
}

/** The group name in an invite; empty if it has none or is malformed. */
export function inviteGroupName(invite: string | null): string {
  return parseLink(invite)?.name ?? '';
}

/** An invite's inviter, group name and expiry; empty values if it is malformed. */
export function inviteSummary(invite: string): NonNullable<JoiningPhase['invited']> {
  const parsed = parseLink(invite);
  if (parsed === null) return { by: '', to: '', until: 0 };
  const { by = '', name, people, ticket } = parsed;
  // The maker of a device link is the user.
  return {
    by: hasDeviceInvite(invite) ? '' : by,
    to: name,
    ...(people && { people }),
    until: ticket.invite.until,
  };
}

/** The group id in an invite, hex; null if the invite is malformed. */
export function inviteGroupId(invite: string | null): string | null {
  const parsed = parseLink(invite);
  return parsed && hexOf(parsed.group);
}

/** Whether two links are for the same invite, whatever addresses they name. */
export function isSameInvite(a: string | null, b: string | null): boolean {
  const [first, second] = [parseInvite(a ?? ''), parseInvite(b ?? '')];
  return first.ok && second.ok && first.value.ticket.invite.key === second.value.ticket.invite.key;
}
