/**
 * Builds the parameters for opening a group: to start one, join one or reopen a stored one. They give the peer's
 * profile, its listen address and how to reach the members. Pure except for random ids.
 */
import { t } from '../../../shared/i18n/texts.ts';
import { hasDeviceInvite } from '../../../shared/invites/link.ts';
import type {
  PeerProfile,
  JoiningPhase,
  RequestedProfile,
  StartForm,
} from '../../../shared/ipc/contract.ts';
import { FOUNDER_ID, randomJoinerId } from '../../peer/data-folder/ids.ts';
import type { ForkRequest } from '../../peer/peer-options.ts';
import { hasDhtAddress } from '../../util/addresses.ts';
import type { GroupSettings, StoredJoin } from '../settings/settings-schema.ts';
import { type JoinTarget, joinTargetOf } from './join-target.ts';
import type { Prefill } from './onboarding-defaults.ts';

export interface OpenParams {
  /** How to reach the members; has no link when founding or reopening. */
  readonly target: JoinTarget;
  readonly profile: Omit<PeerProfile, 'name'> & {
    /** Null keeps the name that the group has for this user. */
    readonly name: string | null;
  };
  /** Whether the peer is reachable over the internet. Null: as stored in the data folder, or as the invite requires. */
  readonly usesNatTraversal: boolean | null;
  /** The name of a new group; null if it is unnamed or already exists. */
  readonly groupName: string | null;
  /** See `PeerOptions.isDirect`. */
  readonly isDirect?: boolean;
  /** The user typed the id, so a collision is a form error and not a reason to retry. */
  readonly isIdUserTyped: boolean;
  /** The person or address shown on the joining screen. */
  readonly joinLabel: string;
  /** A fork to apply before opening. */
  readonly fork?: ForkRequest;
}

/** Overrides for reopening a stored group. */
export interface ReopenOverrides extends Partial<Pick<PeerProfile, 'name' | 'host' | 'port'>> {
  /** `[ID:]HOST:PORT` of members, in addition to those stored in the data folder. */
  readonly seeds?: readonly string[];
  /** Whether the peer is reachable over the internet. */
  readonly usesNatTraversal?: boolean;
  /** Forks the group without some of its members. */
  readonly fork?: ForkRequest;
}

export function startParams({ groupName, ...requested }: StartForm): OpenParams {
  return {
    target: joinTargetOf({}),
    usesNatTraversal: null,
    profile: { ...requested, id: requested.id ?? FOUNDER_ID },
    isIdUserTyped: requested.id !== null,
    groupName: groupName === '' ? null : groupName,
    joinLabel: t.joining.yourGroup,
  };
}

export function joinParams(requested: RequestedProfile, target: JoinTarget): OpenParams {
  const seeds = [...target.seeds, ...(target.parsedLink?.seeds ?? [])];
  return {
    target,
    groupName: null,
    usesNatTraversal: null,
    profile: { ...requested, id: requested.id ?? randomJoinerId() },
    isIdUserTyped: requested.id !== null,
    // A DHT address is a public key, which means nothing to the user.
    joinLabel: (seeds.some(hasDhtAddress) ? undefined : seeds[0]) ?? t.joining.anInvitation,
  };
}

/**
 * Resumes a join that was unfinished when the app quit. Port 0 means the stored port, or a free one if that is in use.
 */
export function resumeJoinParams(join: StoredJoin): OpenParams {
  const { host, id, name, pickedId = null } = join;
  const params = joinParams({ id: id ?? pickedId, name, host, port: 0 }, joinTargetOf(join));
  return { ...params, isIdUserTyped: id !== null };
}

/** Reopens a stored group with its stored values, except for the overrides. */
export function reopenParams(
  stored: GroupSettings,
  { seeds = [], usesNatTraversal, fork, ...profileOverrides }: ReopenOverrides = {},
): OpenParams {
  const { host, id } = stored;
  // Port 0 means the stored port, or a free one if that is in use. The members learn the new address when this peer
  // dials them.
  const profile = { id, name: null, host, port: 0, ...profileOverrides };
  return {
    target: joinTargetOf({ seeds }),
    groupName: null,
    usesNatTraversal: usesNatTraversal ?? null,
    profile,
    isIdUserTyped: false,
    joinLabel: t.joining.yourGroup,
    ...(fork && { fork }),
  };
}

/** The values that the user entered, to prefill the form again. */
export function prefillOf({ isIdUserTyped, profile, target }: OpenParams): Prefill {
  const { host, id, name, port } = profile;
  const requested = {
    id: isIdUserTyped ? id : null,
    name: name ?? '',
    host,
    ...(port !== 0 && { port }),
  };
  return { ...requested, inviteLink: target.kind === 'invite' ? target.inviteLink : '' };
}

/** An invite's inviter, group name and expiry; empty values if it is malformed. */
export function inviteSummary({
  parsedLink,
  inviteLink,
}: JoinTarget): NonNullable<JoiningPhase['invited']> {
  if (parsedLink === null) return { inviterName: '', groupName: '', until: 0 };
  const { inviterName = '', groupName, people, bearerInvite } = parsedLink;
  // The maker of a device link is the user.
  return {
    inviterName: hasDeviceInvite(inviteLink) ? '' : inviterName,
    groupName,
    ...(people && { people }),
    until: bearerInvite.invite.until,
  };
}
