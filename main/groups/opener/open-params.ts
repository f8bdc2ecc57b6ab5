/**
 * Builds the parameters for opening a group: to found one, join one or reopen a stored one. They give the peer's
 * profile, its listen address and how to reach the members. Pure except for random ids.
 */
import type { PeerProfile, RequestedProfile, StartForm } from '../../../shared/ipc/contract.ts';
import { FOUNDER_ID, randomJoinerId } from '../../peer/data-folder/ids.ts';
import type { ForkRequest, PeerOptions } from '../../peer/peer-options.ts';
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
  /** The user typed the id, so a collision is a form error and not a reason to retry. */
  readonly isIdUserTyped: boolean;
  /** The link with which a member has answered the user's invite request. */
  readonly requestedLink?: string;
  /** The user stays out of this new group's mailbox and DHT, by what they said at this time elsewhere. */
  readonly stayedOutAt?: number | undefined;
  /** What a group that is being founded is called until its log names it. */
  readonly title?: string;
  /** Passed to the peer as they are. */
  readonly options?: Pick<
    PeerOptions,
    'damage' | 'fork' | 'groupName' | 'isDirect' | 'usesNatTraversal'
  >;
}

/** Overrides for reopening a stored group. */
export interface ReopenOverrides extends Partial<Pick<PeerProfile, 'name' | 'host' | 'port'>> {
  /** `[ID:]HOST:PORT` of members, in addition to those stored in the data folder. */
  readonly seeds?: readonly string[];
  /** Forks the group without some of its members. */
  readonly fork?: ForkRequest;
}

export function foundParams({ groupName, ...requested }: StartForm): OpenParams {
  return {
    target: joinTargetOf({}),
    profile: { ...requested, id: requested.id ?? FOUNDER_ID },
    isIdUserTyped: requested.id !== null,
    options: { groupName: groupName === '' ? null : groupName },
  };
}

export function joinParams(requested: RequestedProfile, target: JoinTarget): OpenParams {
  const profile = { ...requested, id: requested.id ?? randomJoinerId() };
  return { target, profile, isIdUserTyped: requested.id !== null };
}

/**
 * Resumes a join that was unfinished when the app quit. Port 0 means the stored port, or a free one if that is in use.
 */
export function resumeJoinParams(join: StoredJoin): OpenParams {
  const { host, id, name, pickedId = null } = join;
  const params = joinParams({ id: id ?? pickedId, name, host, port: 0 }, joinTargetOf(join));
  return { ...params, isIdUserTyped: id !== null, stayedOutAt: join.stayedOutAt };
}

/** Reopens a stored group with its stored values, except for the overrides. */
export function reopenParams(
  stored: GroupSettings,
  { seeds = [], fork, ...profileOverrides }: ReopenOverrides = {},
): OpenParams {
  const { host, id } = stored;
  // Port 0 means the stored port, or a free one if that is in use. The members learn the new address when this peer
  // dials them.
  const profile = { id, name: null, host, port: 0, ...profileOverrides };
  const options = { ...(fork && { fork }) };
  return { target: joinTargetOf({ seeds }), profile, isIdUserTyped: false, options };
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
