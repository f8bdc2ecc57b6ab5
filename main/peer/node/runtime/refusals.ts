/**
 * What a refused link means for this peer: whether it must stop, and what its user is told. A refusal counts only from
 * somebody who has proven to belong to the group, or with a reason that this peer can check by itself. Whatever others say
 * means no more than that the next address has to be tried, and is never shown.
 */
import type { DeadEnd, FatalCode, NodeError, PeerKey } from '../../../../shared/model.ts';
import type { KnownPeer } from '../../../../shared/protocol/ready.ts';
import { monotonicNow, wallNow } from '../../clock.ts';
import type { ConnectionRefused, RefusalCode } from '../../network/connections.ts';
import type { GroupState } from '../membership/group-state.ts';
import type { InviteCredentials } from '../membership/invite-credentials.ts';
import type { CheckedOptions } from '../peer-options.ts';
import type { CoreRunner } from './core-runner.ts';
import type { Lifecycle } from './lifecycle.ts';
import type { StatusReporter } from './status-reporter.ts';

/** So many peers are named whose program, or this one, needs an update. */
const VERSION_REPORTS_MAX = 10;

const WORDS: Readonly<Partial<Record<RefusalCode, string>>> = {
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

/** Codes that tell a newcomer that its invite does not let it in. */
const INVITE_FAILS: ReadonlySet<RefusalCode> = new Set([
  'NOT_INVITED',
  'INVITE_EXPIRED',
  'INVITE_REVOKED',
  'INVITE_USED',
]);

/**
 * What a single member may be wrong about: it was away and does not know who invites, or its clock is wrong. So the next one
 * is asked.
 */
const UNSURE: ReadonlySet<RefusalCode> = new Set(['NOT_INVITED', 'INVITE_EXPIRED']);

/** If all members who answer say no for this long, milliseconds, it is the group's word. */
const ALL_SAY_NO_MS = 60_000;

const OLD_COPY: NodeError = {
  code: 'ROLLED_BACK',
  message:
    'This data folder is an old copy: the group has seen a newer one. This peer goes on with it under ' +
    'another id.',
  fatal: false,
};

/** How firmly a peer belongs to its group. */
export type JoinStage =
  /** No list has it, as far as it knows. */
  | 'joining'
  /** A list that is not final has it. */
  | 'listed'
  /** A final list has bound its id to its key. */
  | 'bound';

/**
 * True if a refusal by the holder of `key` can stop the peer `self`: it has had a vote, or is a copy of this very
 * peer. A peer that knows no other voter believes anybody, because its data may be older than all of them.
 */
export function isTrustedToRefuse(
  key: PeerKey | null,
  self: PeerKey,
  known: ReadonlyMap<PeerKey, KnownPeer>,
): boolean {
  if (key === null) return false;
  if (key === self || known.get(key)?.bound === true) return true;
  return ![...known.values()].some(({ member, bound }) => bound && member.key !== self);
}

/** What this peer knows by itself about a refusal. */
export interface RefusalContext {
  /** See {@link isTrustedToRefuse}. */
  readonly counts: boolean;
  /** What it joins with lets nobody in any more. */
  readonly isOver: boolean;
  /** All members who answer refuse it, and have done so for a while. */
  readonly allSayNo: boolean;
}

/** The error that ends this peer because of a refusal; null when it goes on. */
export function fatalErrorFor(
  refused: ConnectionRefused,
  stage: JoinStage,
  { allSayNo, counts, isOver }: RefusalContext,
): NodeError | null {
  const { code, by, proven, seed } = refused;
  const joining = stage === 'joining';
  const trusted = by === 'them' && proven && (counts || (joining && seed));
  if (code === 'ID_IN_USE' && trusted) return fatal(code);
  if (code === 'ROLLED_BACK' && trusted) return OLD_COPY;
  // Where nobody knows whose the id is, a list may decide for this peer yet.
  const losesId = (code === 'ID_TAKEN' && stage !== 'bound') || (code === 'ID_CLASH' && joining);
  if (losesId && trusted) return fatal('ID_TAKEN');
  // A newcomer that is not in the group yet can do nothing else than ask there.
  const isSure = trusted && (allSayNo || !UNSURE.has(code));
  if (joining && INVITE_FAILS.has(code) && (isOver || isSure)) return fatal(code as FatalCode);
  const mismatch = joining && seed ? versionError(refused) : null;
  return mismatch === null ? null : { ...mismatch, fatal: true };
}

/** Which of two members' programs needs an update, in words; null if that is not why the link was refused. */
export function versionError({
  code,
  by,
  peer,
  name,
  proven,
}: ConnectionRefused): NodeError | null {
  if (!proven || (code !== 'TOO_OLD' && code !== 'TOO_NEW')) return null;
  const isOurs = (code === 'TOO_OLD') === (by === 'them');
  const who = name === '' ? `peer ${peer ?? 'there'}` : name;
  const message = isOurs
    ? `This Lockstep is too old to talk with ${who}. Update it.`
    : `The Lockstep of ${who} is too old to talk with this one. It needs an update.`;
  return {
    code: 'VERSION',
    message,
    fatal: false,
    about: who,
    outdated: isOurs ? 'this' : 'other',
  };
}

/** A fatal error in words; `detail` is what this program knows of it. What others say is never shown. */
export function fatal(code: FatalCode, detail: string | null = null): NodeError {
  const words = WORDS[code as RefusalCode] ?? null;
  const message = words !== null && detail !== null ? `${words} (${detail})` : (words ?? detail);
  return { code, message: message ?? code, fatal: true };
}

const DEAD_ENDS: Readonly<Record<DeadEnd, string>> = {
  silent: 'does not answer',
  'no-peer': 'is no Lockstep peer',
  joining: 'has no group itself yet',
  itself: 'is the address of this computer itself',
  others: 'belongs to somebody who does not let this peer in',
};

/** Nobody is reached at an address; `why`: what the system said about one that is silent. */
export function unreachable(address: string, deadEnd: DeadEnd, why: string): NodeError {
  const detail = deadEnd === 'silent' ? ` (${why})` : '';
  const message = `${address} ${DEAD_ENDS[deadEnd]}${detail}; still trying.`;
  return { code: 'UNREACHABLE', message, fatal: false, about: address, deadEnd };
}

export interface RefusalsDeps {
  readonly checked: CheckedOptions;
  readonly core: CoreRunner;
  readonly group: GroupState;
  readonly invite: InviteCredentials;
  readonly lifecycle: Lifecycle;
  readonly status: StatusReporter;
}

/** Draws the conclusions of one peer. */
export class Refusals {
  readonly #deps: RefusalsDeps;
  /** Places where others answer than those whom this peer looks for. */
  readonly #wrongSeeds = new Set<string>();
  /** What was told of peers whose programs cannot talk with this one. */
  readonly #reportedVersions = new Set<string>();
  /** Since when every member who answers refuses this newcomer; null while none has, or one says that it has to wait. */
  #refusedSince: number | null = null;

  constructor(deps: RefusalsDeps) {
    this.#deps = deps;
  }

  take(refused: ConnectionRefused): void {
    if (refused.code === 'WAIT') this.#refusedSince = null;
    else if (refused.proven) this.#refusedSince ??= monotonicNow();
    const ending = this.#isEverySeedWrong(refused)
      ? fatal('NOT_INVITED')
      : this.#fatalErrorFor(refused);
    const mismatch = versionError(refused);
    if (ending?.code === 'ROLLED_BACK') this.#deps.lifecycle.rolledBack(ending, refused.promised);
    else if (ending !== null) this.#deps.lifecycle.fail(ending);
    else if (mismatch !== null) this.#reportVersion(mismatch);
    else if (refused.code === 'DIVERGED' && refused.by === 'them' && refused.proven) {
      if (refused.peer !== null)
        this.#deps.core.input({ kind: 'refused-as-diverged', by: refused.peer });
    }
  }

  #fatalErrorFor(refused: ConnectionRefused): NodeError | null {
    const { core, group, invite } = this.#deps;
    const counts = isTrustedToRefuse(refused.key, group.self, core.known);
    const isOver = invite.isOver(refused, wallNow());
    const since = this.#refusedSince ?? Infinity;
    const allSayNo = monotonicNow() - since >= ALL_SAY_NO_MS;
    const ending = fatalErrorFor(refused, this.#joinStage(), { counts, isOver, allSayNo });
    const until = this.#deps.checked.invite?.ticket.invite.until;
    if (ending?.code !== 'INVITE_EXPIRED' || !isOver || until === undefined) return ending;
    // An end that lies before the day on which the invite was sent shows that a clock is wrong.
    const about = new Date(until).toISOString();
    return { ...fatal(ending.code, `it ended at ${about}`), about };
  }

  /**
   * Somebody has typed addresses, and at none of them a member of a group answers that lets this peer in: the addresses or the
   * code are wrong. An invite link is right whoever answers at its addresses. Homes have the same ones, and its maker may
   * come back. So with a link this peer goes on looking.
   */
  #isEverySeedWrong({ address, code, proven, seed }: ConnectionRefused): boolean {
    const { checked, group } = this.#deps;
    const { invite, seeds } = checked;
    if (code !== 'NOT_INVITED' || proven || !seed || invite !== null || group.current !== null) {
      return false;
    }
    this.#wrongSeeds.add(address);
    return this.#wrongSeeds.size >= seeds.length;
  }

  #joinStage(): JoinStage {
    if (this.#deps.group.isBound) return 'bound';
    const { key, members } = this.#deps.status.current();
    return members.find((member) => member.key === key)?.voter === true ? 'listed' : 'joining';
  }

  /** Once for each peer, and of a few only: anybody with an invite can come under any number of names. */
  #reportVersion(error: NodeError): void {
    if (
      this.#reportedVersions.has(error.message) ||
      this.#reportedVersions.size === VERSION_REPORTS_MAX
    )
      return;
    this.#reportedVersions.add(error.message);
    this.#deps.lifecycle.emit({ kind: 'error', error });
  }
}
