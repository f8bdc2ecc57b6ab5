/**
 * Collects the joining peers that were refused because one of this user's invites was expired or used up, the mailbox was
 * full, or their app has another protocol number. They are reported in the status, and the app stores them.
 */
import type { InviteKey, PeerKey } from '../../../shared/model.ts';
import { type Admission, verifyHolder } from '../../../shared/record/membership.ts';
import { approvalKeyOf } from '../../../shared/record/roster/approvals.ts';
import {
  isWorthAdding,
  ofLatestInvites,
  type TurnedAway,
} from '../../../shared/status/turned-away.ts';
import { wallNow } from '../../util/clock.ts';
import { verifySignature } from '../keys/identity.ts';
import type { ReadonlyRoster } from './admission-control.ts';

export interface TurnedAwayLogDeps {
  readonly protocol: () => number;
  readonly roster: () => ReadonlyRoster;
  readonly isSelfPerson: (key: PeerKey) => boolean;
  readonly isMailboxFull: () => boolean;
  readonly onChange: () => void;
}

/** Whether the guest is admitted, or the log has ended its request with this invite. A relay keeps such a request until it expires. */
export function isAnswered(roster: ReadonlyRoster, invite: InviteKey, guest: PeerKey): boolean {
  const request = roster.approvals.get(approvalKeyOf({ invite, applicant: guest }));
  return roster.admittedDevices.has(guest) || (request?.answer ?? null) !== null;
}

export class TurnedAwayLog {
  readonly #deps: TurnedAwayLogDeps;
  #all: readonly TurnedAway[] = [];

  constructor(deps: TurnedAwayLogDeps) {
    this.#deps = deps;
  }

  /** The peers turned away since this peer started, oldest first, without those that have had an answer since. */
  get all(): readonly TurnedAway[] {
    return this.#all.filter(({ invite, who }) => !isAnswered(this.#deps.roster(), invite, who));
  }

  /** Call it for every refused admission; `name` must be authenticated by the key `admission.joiner`. */
  track(admission: Admission, name: string, protocol: number): void {
    const roster = this.#deps.roster();
    if (!this.#isOwnInvitation(roster, admission)) return;
    if (isAnswered(roster, admission.invite.key, admission.joiner)) return;
    const problem = roster.unverifiedAdmissionProblem(admission, wallNow());
    const hasEnded = problem === 'used' || problem === 'expired';
    if (problem !== null && problem !== 'needs-admin' && !hasEnded) return;
    const why = hasEnded ? problem : this.#obstacleFor(protocol);
    if (why === null) return;
    const guest: TurnedAway = { invite: admission.invite.key, why, who: admission.joiner, name };
    // Verify the signatures now: admission control checks the terms first, so a refusal does not prove that the peer holds the link.
    if (!isWorthAdding(this.#all, guest) || !verifyHolder(admission, verifySignature)) return;
    this.#all = ofLatestInvites([...this.#all, guest]);
    this.#deps.onChange();
  }

  /** What keeps out a peer whose invite is valid. */
  #obstacleFor(protocol: number): TurnedAway['why'] | null {
    const own = this.#deps.protocol();
    if (protocol !== own) return protocol < own ? 'too-old' : 'too-new';
    return this.#deps.isMailboxFull() ? 'full' : null;
  }

  /**
   * Whether the invite is an ordinary link of this user. False for join codes, device links, direct chats, and links that a removed member
   * has joined with.
   */
  #isOwnInvitation(roster: ReadonlyRoster, { invite: { key } }: Admission): boolean {
    const invite = roster.invites.get(key);
    if (invite === undefined || invite.nonce === null || invite.device !== undefined) return false;
    if (roster.direct !== null || !this.#deps.isSelfPerson(invite.maker)) return false;
    return roster.admissionsWith(key).every(({ joiner }) => roster.isPersonAuthorised(joiner));
  }
}
