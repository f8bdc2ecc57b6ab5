/**
 * Interprets refused connections: whether a refusal is fatal for this peer, and what is reported. A refusal is believed
 * only from a proven member, or with a reason that this peer can verify. Any other refusal just means trying the next
 * address, and its text is never shown.
 */
import { DEVICES_MAX } from '../../../shared/mailbox/directory.ts';
import {
  type FatalCode,
  meansInvalidInvite,
  type PeerError,
  type PeerKey,
} from '../../../shared/model.ts';
import type { KnownPeer } from '../../../shared/protocol/ready.ts';
import type { OwnApproval } from '../../../shared/status/applicants.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { monotonicNow, wallNow } from '../../util/clock.ts';
import { isBrowserBanRefusal, isGroupFullRefusal } from '../admission/admission-refusals.ts';
import type { GroupParts } from '../group/parts.ts';
import {
  APPROVAL_STATES,
  type ConnectionRefused,
  type ConnectionRefusalCode,
} from '../network/connections.ts';

/** The most peers for which a version mismatch is reported. */
const VERSION_REPORTS_MAX = 10;

const MESSAGES: Readonly<Partial<Record<ConnectionRefusalCode, string>>> = {
  ID_TAKEN: 'This id belongs to someone else in the group. Join with another id.',
  ID_IN_USE:
    'The same identity is up elsewhere: this data folder is a copy. Close the other one, or join ' +
    'afresh in an empty folder with a new id.',
  NOT_INVITED:
    'This peer has no invite to that group, or another group answers there. Join with an invite link of a member.',
  INVITE_EXPIRED:
    'The time of this invite is over. Ask a member for a new one. If it is new already, a clock is wrong: ' +
    'check date and time on the computer that made it, and on this one.',
  INVITE_REVOKED: 'This invite was taken back. Ask a member for a new one.',
  INVITE_USED: 'Somebody else has used this invite. Ask a member for a new one.',
};

/**
 * Refusal codes about which a single member may be wrong, because its log is behind or its clock is off. The joining peer tries
 * other members first.
 */
const INCONCLUSIVE: ReadonlySet<ConnectionRefusalCode> = new Set(['NOT_INVITED', 'INVITE_EXPIRED']);

/** An {@link INCONCLUSIVE} refusal becomes fatal once every member that answers has refused this peer for this long. */
const REFUSAL_GRACE_MS = 60_000;

const ROLLED_BACK_ERROR: PeerError = {
  code: 'ROLLED_BACK',
  message:
    'This data folder is an old copy: the group has seen a newer one. This peer goes on with it under ' +
    'another id.',
  fatal: false,
};

export const OLD_COPY_ERROR: PeerError = {
  code: 'ROLLED_BACK',
  message:
    'This data folder is an old copy: the group has seen a newer one. This peer goes on with it like with a ' +
    'restored backup.',
  fatal: false,
};

/** Without it, a service that restarts automatically would rejoin the group, and so would an old copy. */
export const HAS_LEFT: PeerError = {
  code: 'BAD_OPTION',
  message:
    'This peer has left its group for good. To join a group, choose an empty folder with --data.',
  fatal: true,
  hasLeft: true,
};

export const BROWSERS_FORBIDDEN: PeerError = {
  code: 'BROWSERS_FORBIDDEN',
  message: 'An admin has forbidden browsers in this group. Join with the app, or ask an admin.',
  fatal: false,
};

export const GROUP_FULL: PeerError = {
  code: 'GROUP_FULL',
  message: `This group is full: its mailbox serves ${DEVICES_MAX} devices. Ask an admin to make room.`,
  fatal: false,
};

export type BindingState =
  /** In no voter set that this peer knows. */
  | 'joining'
  /** In an uncommitted voter set, or a recorded learner. */
  | 'unbound'
  /** A committed voter set has bound its id to its key. */
  | 'bound';

/**
 * Whether a refusal by `key` may be fatal for `self`: `key` has been a voter, or is a copy of this peer. A peer that
 * knows no other voter trusts every member, since its data may predate them all.
 */
export function mayRefuseFatally(
  key: PeerKey | null,
  self: PeerKey,
  knownPeers: ReadonlyMap<PeerKey, KnownPeer>,
): boolean {
  if (key === null) return false;
  if (key === self || knownPeers.get(key)?.bound === true) return true;
  return ![...knownPeers.values()].some(({ member, bound }) => bound && member.key !== self);
}

export interface RefusalContext {
  /** See {@link mayRefuseFatally}. */
  readonly mayBeFatal: boolean;
  /** This peer has verified that its invite is invalid. */
  readonly isInviteInvalid: boolean;
  /** Every member that answers has been refusing it for a while. */
  readonly isUnanimous: boolean;
}

/** The fatal error that follows from a refusal; null if the peer carries on. */
export function fatalErrorFor(
  refused: ConnectionRefused,
  binding: BindingState,
  { isUnanimous, mayBeFatal, isInviteInvalid }: RefusalContext,
): PeerError | null {
  const { code, by, isVerifiedMember, seed } = refused;
  const joining = binding === 'joining';
  const isCredible = by === 'them' && isVerifiedMember && (mayBeFatal || (joining && seed));
  if (code === 'ID_IN_USE' && isCredible) return fatalError(code);
  if (code === 'ROLLED_BACK' && isCredible) return ROLLED_BACK_ERROR;
  // Treat ID_CLASH as fatal only while joining: once a voter set lists this peer, it may still win the id.
  const losesId = (code === 'ID_TAKEN' && binding !== 'bound') || (code === 'ID_CLASH' && joining);
  if (losesId && isCredible) return fatalError('ID_TAKEN');
  // A joining peer has no log against which to check a refusal, so it must believe the members that it dials.
  const isConclusive = isCredible && (isUnanimous || !INCONCLUSIVE.has(code));
  if (joining && meansInvalidInvite(code) && (isInviteInvalid || isConclusive))
    return fatalError(code as FatalCode);
  const mismatch = joining && seed ? versionError(refused) : null;
  // A newer guest keeps trying: another member may have updated, and this one may have written the admission already.
  return mismatch?.outdated === 'this' ? { ...mismatch, fatal: true } : null;
}

/** The error that says which of two apps needs an update; null for other refusals. */
export function versionError(refused: ConnectionRefused): PeerError | null {
  const { code, by, peer, name, isVerifiedMember } = refused;
  if (!isVerifiedMember || (code !== 'TOO_OLD' && code !== 'TOO_NEW')) return null;
  const isThisOutdated = (code === 'TOO_OLD') === (by === 'them');
  const who = name === '' ? `peer ${peer ?? 'there'}` : name;
  return mismatchError(isThisOutdated ? 'this' : 'other', who);
}

/** The warning that this app, or that of `who`, needs an update. */
export function mismatchError(outdated: 'this' | 'other', who: string): PeerError {
  const message =
    outdated === 'this'
      ? `This Lockstep is too old to talk with ${who}. Update it.`
      : `The Lockstep of ${who} is too old to talk with this one. It needs an update.`;
  return { code: 'VERSION', message, fatal: false, about: who, outdated };
}

/** `detail` must be a local text: what the other side sends is never shown. */
export function fatalError(code: FatalCode, detail: string | null = null): PeerError {
  const text = MESSAGES[code as ConnectionRefusalCode] ?? null;
  const message = text !== null && detail !== null ? `${text} (${detail})` : (text ?? detail);
  return { code, message: message ?? code, fatal: true };
}

export type RefusalHandlerDeps = Pick<
  GroupParts,
  'checkedOptions' | 'group' | 'inviteCredentials' | 'lifecycle' | 'runner' | 'status'
>;

export class RefusalHandler {
  readonly #deps: RefusalHandlerDeps;
  /** Seeds at which another group answers. */
  readonly #wrongSeeds = new Set<string>();
  readonly #reportedVersions = new Set<string>();
  /** When the current series of proven refusals began; null if there was none, or if a WAIT has ended it. */
  #refusedSince: number | null = null;
  readonly #reportedWarnings = new Set<PeerError>();
  #approval: OwnApproval | undefined;

  constructor(deps: RefusalHandlerDeps) {
    this.#deps = deps;
  }

  handle(refused: ConnectionRefused): void {
    const { lifecycle, runner } = this.#deps;
    const { by, code, isVerifiedMember, peer } = refused;
    if (isBrowserBanRefusal(refused)) {
      if (by === 'them') this.#warnOnce(BROWSERS_FORBIDDEN);
      return;
    }
    if (isGroupFullRefusal(refused)) {
      if (by === 'them' && runner.replica === null) this.#warnOnce(GROUP_FULL);
      return;
    }
    if (this.#isApplying && by === 'them') this.#trackApproval(APPROVAL_STATES[code]);
    if (code === 'WAIT') this.#refusedSince = null;
    else if (isVerifiedMember) this.#refusedSince ??= monotonicNow();
    const error = this.#isEverySeedWrong(refused)
      ? fatalError('NOT_INVITED')
      : this.#fatalErrorFor(refused);
    const mismatch = versionError(refused);
    if (error?.code === 'ROLLED_BACK')
      lifecycle.failAsRolledBack(error, { promised: refused.promised, keepsId: false });
    else if (error !== null) lifecycle.fail(error);
    else if (mismatch !== null) this.#reportVersion(mismatch);
    else if (code === 'DIVERGED' && by === 'them' && isVerifiedMember && peer !== null)
      runner.queueAndSchedule({ kind: 'refused-as-diverged', by: peer });
  }

  /** Any invite for a person may turn out only to ask, if only admins let people in. */
  get #isApplying(): boolean {
    const { checkedOptions, group } = this.#deps;
    const invite = checkedOptions.parsedLink?.bearerInvite.invite;
    return group.knownGroup === null && invite?.device === undefined;
  }

  /** A member that has not heard of the answer yet doesn't take it back. */
  #trackApproval(heard: OwnApproval | undefined): void {
    if (heard === undefined || heard === this.#approval) return;
    if (heard === 'recorded' && this.#approval !== undefined) return;
    this.#approval = heard;
    this.#deps.lifecycle.emit({ kind: 'status', status: this.#deps.status.current() });
  }

  /** The mailbox may have heard of the request too; an answer goes before `recorded`. */
  extend(status: PeerStatus): PeerStatus {
    const approval = this.#isApplying ? this.#approval : undefined;
    if (approval === undefined || (status.approval ?? 'recorded') !== 'recorded') return status;
    return { ...status, approval };
  }

  #warnOnce(error: PeerError): void {
    if (this.#reportedWarnings.has(error)) return;
    this.#reportedWarnings.add(error);
    this.#deps.lifecycle.emit({ kind: 'error', error });
  }

  #fatalErrorFor(refused: ConnectionRefused): PeerError | null {
    const { group, inviteCredentials, runner } = this.#deps;
    const mayBeFatal = mayRefuseFatally(refused.key, group.self, runner.knownPeers);
    const isInviteInvalid = inviteCredentials.isInvalid(refused, wallNow());
    const since = this.#refusedSince ?? Infinity;
    const isUnanimous = monotonicNow() - since >= REFUSAL_GRACE_MS;
    const context = { mayBeFatal, isInviteInvalid, isUnanimous };
    const error = fatalErrorFor(refused, this.#bindingState(), context);
    const until = this.#deps.checkedOptions.parsedLink?.bearerInvite.invite.until;
    if (error?.code !== 'INVITE_EXPIRED' || !isInviteInvalid || until === undefined) return error;
    // The expiry date helps the user to notice a wrong clock.
    const about = new Date(until).toISOString();
    return { ...fatalError(error.code, `it ended at ${about}`), about };
  }

  /**
   * Whether every seed that the user has entered has refused this peer, which means that the addresses or the code are wrong. A peer with
   * an invite link keeps trying instead: private addresses repeat across networks, and the inviter may come back.
   */
  #isEverySeedWrong({ address, code, isVerifiedMember, seed }: ConnectionRefused): boolean {
    const { checkedOptions, group } = this.#deps;
    const { parsedLink, seeds } = checkedOptions;
    if (parsedLink !== null || group.knownGroup !== null) return false;
    if (code !== 'NOT_INVITED' || isVerifiedMember || !seed) return false;
    this.#wrongSeeds.add(address);
    return this.#wrongSeeds.size >= seeds.length;
  }

  #bindingState(): BindingState {
    if (this.#deps.group.isOwnIdCommitted) return 'bound';
    const { key, members } = this.#deps.status.current();
    if (this.#deps.group.learners.isFinalLearner(key)) return 'unbound';
    return members.find((member) => member.key === key)?.voter === true ? 'unbound' : 'joining';
  }

  /** Reports each version mismatch once, up to a limit, because any holder of an invite can connect under any number of names. */
  #reportVersion(error: PeerError): void {
    const reported = this.#reportedVersions;
    if (reported.has(error.message) || reported.size === VERSION_REPORTS_MAX) return;
    reported.add(error.message);
    this.#deps.lifecycle.emit({ kind: 'error', error });
  }
}
