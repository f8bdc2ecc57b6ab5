/**
 * What a refused link means for this peer: whether it must stop, and what its user is told. A refusal counts only from
 * somebody who has proven to belong to the group, or with a reason that this peer can check by itself. Whatever others say
 * means no more than that the next address has to be tried, and is never shown.
 */
import { assertNever } from '../../../../shared/assert.ts';
import type { DeadEnd, FatalCode, NodeError, PeerKey } from '../../../../shared/model.ts';
import { objectionTo } from '../../../../shared/protocol/membership/connections.ts';
import type { KnownPeer, ConnectedPeer } from '../../../../shared/protocol/ready.ts';
import type { ConnectionRefused, Refusal, RefusalCode } from '../../network/connections.ts';
import { monotonicNow, wallNow } from '../../clock.ts';
import type { Parts } from '../parts.ts';

/** So many peers are named whose program, or this one, needs an update. */
const APART_TOLD_MAX = 10;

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
  standing: JoinStage,
  { allSayNo, counts, isOver }: RefusalContext,
): NodeError | null {
  const { code, by, proven, seed } = refused;
  const joining = standing === 'joining';
  const trusted = by === 'them' && proven && (counts || (joining && seed));
  if (code === 'ID_IN_USE' && trusted) return fatal(code);
  if (code === 'ROLLED_BACK' && trusted) return OLD_COPY;
  // Where nobody knows whose the id is, a list may decide for this peer yet.
  const losesId = (code === 'ID_TAKEN' && standing !== 'bound') || (code === 'ID_CLASH' && joining);
  if (losesId && trusted) return fatal('ID_TAKEN');
  // A newcomer that is not in the group yet can do nothing else than ask there.
  const isSure = trusted && (allSayNo || !UNSURE.has(code));
  if (joining && INVITE_FAILS.has(code) && (isOver || isSure)) return fatal(code as FatalCode);
  const apart = joining && seed ? versionError(refused) : null;
  return apart === null ? null : { ...apart, fatal: true };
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

type Needs = Pick<
  Parts,
  | 'checked'
  | 'core'
  | 'fail'
  | 'group'
  | 'identity'
  | 'isBound'
  | 'life'
  | 'status'
  | 'tell'
  | 'tickets'
>;

/** Draws the conclusions of one peer. */
export class Refusals {
  readonly #peer: Needs;
  /** Places where others answer than those whom this peer looks for. */
  readonly #astray = new Set<string>();
  /** What was told of peers whose programs cannot talk with this one. */
  readonly #apart = new Set<string>();
  /** Since when every member who answers refuses this newcomer; null while none has, or one says that it has to wait. */
  #refusedSince: number | null = null;

  constructor(peer: Needs) {
    this.#peer = peer;
  }

  take(refused: ConnectionRefused): void {
    if (refused.code === 'WAIT') this.#refusedSince = null;
    else if (refused.proven) this.#refusedSince ??= monotonicNow();
    const ending = this.#leadsNowhere(refused) ? fatal('NOT_INVITED') : this.#endingOf(refused);
    const apart = versionError(refused);
    if (ending?.code === 'ROLLED_BACK') this.#peer.life.losesVote(ending, refused.promised);
    else if (ending !== null) this.#peer.fail(ending);
    else if (apart !== null) this.#tellApart(apart);
    else if (refused.code === 'DIVERGED' && refused.by === 'them' && refused.proven) {
      if (refused.peer !== null)
        this.#peer.core.input({ kind: 'refused-as-diverged', by: refused.peer });
    }
  }

  #endingOf(refused: ConnectionRefused): NodeError | null {
    const { core, identity, tickets } = this.#peer;
    const counts = isTrustedToRefuse(refused.key, identity.publicKey, core.known);
    const isOver = tickets.isOver(refused, wallNow());
    const since = this.#refusedSince ?? Infinity;
    const allSayNo = monotonicNow() - since >= ALL_SAY_NO_MS;
    const ending = fatalErrorFor(refused, this.#standing(), { counts, isOver, allSayNo });
    const until = this.#peer.checked.invite?.ticket.invite.until;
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
  #leadsNowhere({ address, code, proven, seed }: ConnectionRefused): boolean {
    const { checked, group } = this.#peer;
    const { invite, seeds } = checked;
    if (code !== 'NOT_INVITED' || proven || !seed || invite !== null || group() !== null) {
      return false;
    }
    this.#astray.add(address);
    return this.#astray.size >= seeds.length;
  }

  #standing(): JoinStage {
    if (this.#peer.isBound()) return 'bound';
    const { key, members } = this.#peer.status();
    return members.find((member) => member.key === key)?.voter === true ? 'listed' : 'joining';
  }

  /** Once for each peer, and of a few only: anybody with an invite can come under any number of names. */
  #tellApart(error: NodeError): void {
    if (this.#apart.has(error.message) || this.#apart.size === APART_TOLD_MAX) return;
    this.#apart.add(error.message);
    this.#peer.tell({ kind: 'error', error });
  }
}

/** Why a peer that proved who it is is not let in, by what is known of others; null lets it in. */
export function refusalFor(
  peer: ConnectedPeer,
  known: ReadonlyMap<PeerKey, KnownPeer>,
): Refusal | null {
  const code = objectionTo(peer, known);
  switch (code) {
    case null:
      return null;
    case 'ID_TAKEN':
      return { code, message: `id ${peer.id} belongs to someone else` };
    case 'ROLLED_BACK':
      return { code, message: `peer ${peer.id} promised more before than its data says now` };
    default:
      return assertNever(code, 'objection');
  }
}
