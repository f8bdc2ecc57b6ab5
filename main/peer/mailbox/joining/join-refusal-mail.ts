/**
 * Tells joining peers by mail that their invite has ended, the mailbox is full, an app must update, or what became of their request for approval. This refusal mail is a list of the refused requests' 32-byte ids
 * (`refusalIdOf`), padded with random bytes.
 */
import { bytesEqual } from '../../../../shared/protocol/types.ts';
import type { ApprovalSubject } from '../../../../shared/record/roster/approvals.ts';
import { TokenBucket } from '../../../../shared/util/token-bucket.ts';
import { bytesOfHex, hexOf } from '../../../util/bytes.ts';
import { monotonicNow } from '../../../util/clock.ts';
import type { GroupState } from '../../group/group-state.ts';
import { secureRandomBytes } from '../../keys/identity.ts';
import type { MailTopology } from '../mail-topology.ts';
import type { RefusalPoster } from '../refusal-poster.ts';
import {
  approvalIdOf,
  fullIdOf,
  type JoinRequest,
  mismatchIdOf,
  refusalIdOf,
  refusalTagOf,
} from './join-request.ts';

/** A burst of three posts, then one per ten minutes: the holder of an old link must not use up the relays' rate limit. */
const REFUSAL_RATE = { rate: 1 / 600, capacity: 3 };
const ID_BYTES = 32;
const IDS_MAX = 128;

/** The invite has ended, the mailbox is full, or the app of the guest or of the member must update first. Or a request for approval waits, or is declined. */
export type MailRefusal = 'refused' | 'full' | 'guest' | 'member' | 'recorded' | 'declined';

function idsFor(why: MailRefusal, refusalId: Uint8Array, protocol: number): readonly Uint8Array[] {
  if (why === 'refused') return [refusalId];
  if (why === 'recorded' || why === 'declined') return [approvalIdOf(refusalId, why)];
  return why === 'full'
    ? [refusalId, fullIdOf(refusalId)]
    : [mismatchIdOf(refusalId, protocol, why)];
}

/** Whether refusal mail lists the request with this id. */
export function listsRefusal(refusalMail: Uint8Array, refusalId: Uint8Array): boolean {
  for (let at = 0; at < refusalMail.length; at += ID_BYTES)
    if (bytesEqual(refusalMail.subarray(at, at + ID_BYTES), refusalId)) return true;
  return false;
}

export interface JoinRefusalMailDeps {
  readonly group: Pick<GroupState, 'id'>;
  readonly refusalPoster: Pick<RefusalPoster, 'post'>;
  readonly topology: Pick<MailTopology, 'isPoster'>;
}

export class JoinRefusalMail {
  readonly #deps: JoinRefusalMailDeps;
  readonly #rate = new TokenBucket(REFUSAL_RATE, monotonicNow());
  /** The ids for the next refusal mail, by the group id in the refused peers' links; all hex. */
  readonly #refusalIds = new Map<string, Set<string>>();

  constructor(deps: JoinRefusalMailDeps) {
    this.#deps = deps;
  }

  add({ admission, protocol }: JoinRequest, groupId: Uint8Array, why: MailRefusal): void {
    if (!this.#deps.topology.isPoster) return;
    const ids = this.#refusalIds.get(hexOf(groupId)) ?? new Set();
    const refusalId = refusalIdOf(groupId, admission.invite.key, admission.joiner);
    for (const id of idsFor(why, refusalId, protocol)) if (ids.size < IDS_MAX) ids.add(hexOf(id));
    this.#refusalIds.set(hexOf(groupId), ids);
  }

  /**
   * Tells applicants at once, since no stranger can cause that. Only the member who declines knows of it now, whereas all notice that
   * an invite has ended.
   */
  postOutcome(outcome: 'declined' | 'ended', requests: readonly ApprovalSubject[]): void {
    const {
      group: { id },
      topology,
    } = this.#deps;
    if (id === null || (outcome === 'ended' && !topology.isPoster)) return;
    const ids = requests.flatMap(({ applicant, invite }) =>
      idsFor(outcome === 'ended' ? 'refused' : outcome, refusalIdOf(id, invite, applicant), 0),
    );
    this.#postIds(id, ids.slice(0, IDS_MAX).map(hexOf));
  }

  /** Posts the refusals that were added, if the rate allows it. Otherwise they wait for a later call. */
  post(): void {
    for (const [groupId, ids] of this.#refusalIds) {
      if (!this.#rate.tryTake(1, monotonicNow())) return;
      this.#refusalIds.delete(groupId);
      this.#postIds(bytesOfHex(groupId), [...ids]);
    }
  }

  #postIds(groupId: Uint8Array, ids: readonly string[]): void {
    const content = secureRandomBytes(IDS_MAX * ID_BYTES);
    content.set(bytesOfHex(ids.join('')));
    this.#deps.refusalPoster.post(refusalTagOf(groupId), content);
  }
}
