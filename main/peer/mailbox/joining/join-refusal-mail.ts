/**
 * Tells joining peers by mail that their invite has ended, the mailbox is full, or an app must update. This refusal mail is a list of the refused requests' 32-byte ids
 * (`refusalIdOf`), padded with random bytes.
 */
import { bytesEqual } from '../../../../shared/protocol/types.ts';
import { TokenBucket } from '../../../../shared/util/token-bucket.ts';
import { bytesOfHex, hexOf } from '../../../util/bytes.ts';
import { monotonicNow } from '../../../util/clock.ts';
import { secureRandomBytes } from '../../keys/identity.ts';
import type { MailTopology } from '../mail-topology.ts';
import type { RefusalPoster } from '../refusal-poster.ts';
import {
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

/** The invite has ended, the mailbox is full, or the app of the guest or of the member must update first. */
export type MailRefusal = 'refused' | 'full' | 'guest' | 'member';

function idsFor(why: MailRefusal, refusalId: Uint8Array, protocol: number): readonly Uint8Array[] {
  if (why === 'refused') return [refusalId];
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

  /** Posts the refusals that were added, if the rate allows it. Otherwise they wait for a later call. */
  post(): void {
    for (const [groupId, ids] of this.#refusalIds) {
      if (!this.#rate.tryTake(1, monotonicNow())) return;
      const content = secureRandomBytes(IDS_MAX * ID_BYTES);
      content.set(bytesOfHex([...ids].join('')));
      this.#refusalIds.delete(groupId);
      this.#deps.refusalPoster.post(refusalTagOf(bytesOfHex(groupId)), content);
    }
  }
}
