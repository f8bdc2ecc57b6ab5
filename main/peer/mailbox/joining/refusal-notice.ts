/**
 * Tells joining peers by mail that their invite has ended. A notice is a list of *marks*, the 32-byte ids of the refused
 * requests, padded with random bytes.
 */
import { bytesEqual } from '../../../../shared/protocol/types.ts';
import type { Admission } from '../../../../shared/record/membership.ts';
import { TokenBucket } from '../../../../shared/util/token-bucket.ts';
import { bytesOfHex, hexOf } from '../../../util/bytes.ts';
import { monotonicNow } from '../../../util/clock.ts';
import type { GroupState } from '../../group/group-state.ts';
import { secureRandomBytes } from '../../keys/identity.ts';
import type { MailTopology } from '../mail-topology.ts';
import type { NoticePoster } from '../notice-poster.ts';
import { refusalIdOf, refusalTagOf } from './join-request.ts';

/** Three at once, then one in ten minutes: the holder of an old link must not use up the relays' rate limit. */
const NOTICE_RATE = { rate: 1 / 600, capacity: 3 };
const MARK_BYTES = 32;
const MARKS_MAX = 128;

/** Whether a notice refuses the request with this mark. */
export function listsRefusal(notice: Uint8Array, mark: Uint8Array): boolean {
  for (let at = 0; at < notice.length; at += MARK_BYTES)
    if (bytesEqual(notice.subarray(at, at + MARK_BYTES), mark)) return true;
  return false;
}

export interface RefusalNoticesDeps {
  readonly group: Pick<GroupState, 'knownGroup'>;
  readonly notices: Pick<NoticePoster, 'post'>;
  readonly topology: Pick<MailTopology, 'isPoster'>;
}

export class RefusalNotices {
  readonly #deps: RefusalNoticesDeps;
  readonly #rate = new TokenBucket(NOTICE_RATE, monotonicNow());
  /** The marks for the next notice, hex. */
  readonly #marks = new Set<string>();

  constructor(deps: RefusalNoticesDeps) {
    this.#deps = deps;
  }

  add({ invite, who }: Admission): void {
    const { group, topology } = this.#deps;
    if (group.knownGroup !== null && topology.isPoster && this.#marks.size < MARKS_MAX)
      this.#marks.add(hexOf(refusalIdOf(group.knownGroup.id, invite.key, who)));
  }

  /** Posts the refusals that were added, if the rate allows it. Otherwise they wait for a later call. */
  post(): void {
    const { group, notices } = this.#deps;
    if (group.knownGroup === null || this.#marks.size === 0) return;
    if (!this.#rate.tryTake(1, monotonicNow())) return;
    const content = secureRandomBytes(MARKS_MAX * MARK_BYTES);
    content.set(bytesOfHex([...this.#marks].join('')));
    this.#marks.clear();
    notices.post(refusalTagOf(group.knownGroup.id), content);
  }
}
