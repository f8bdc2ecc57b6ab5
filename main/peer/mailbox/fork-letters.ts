/** Letters from another fork of the group. Their records are valid in every fork, but their numbers only up to the fork point. */
import { type Letter, recordsIn } from '../../../shared/mailbox/letter.ts';
import type { Seq } from '../../../shared/model.ts';
import { bytesEqual, messageOf } from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { marksCappedAt } from '../../../shared/read-marks.ts';
import { supersedes } from '../../../shared/recovery/forks.ts';
import {
  FORK_ORDER,
  type GroupIdentity,
  groupOf,
  hasHadId,
  lastSharedSeq,
  lineageOf,
  readRoots,
} from '../keys/group-id.ts';
import type { ReceivedLetter } from './fragments.ts';

/** How the fork of a letter's sender relates to this peer's. */
export interface OtherFork {
  /** See `supersedes`. */
  readonly prevails: boolean;
  /** Neither descends from the other. */
  readonly isRival?: boolean;
  /** The last seq that both have in common. */
  readonly sharedTo: Seq;
}

/** Null for a letter of this peer's own fork. The evidence is not verified here. */
export function otherForkOf({ fork, groupId }: Letter, own: GroupIdentity): OtherFork | null {
  if (bytesEqual(groupId, own.id)) return null;
  const lineage = lineageOf(own);
  const ancestor = lineage.findIndex(({ id }) => bytesEqual(id, groupId));
  if (ancestor >= 0)
    return { prevails: false, sharedTo: lastSharedSeq(lineage, lineage.slice(0, ancestor + 1)) };
  const r = new ByteReader(fork);
  const roots = readRoots(r);
  const other = r.error === null ? groupOf(roots) : null;
  if (other === null || !bytesEqual(other.id, groupId)) return { prevails: false, sharedTo: 0 };
  const sharedTo = Math.max(0, lastSharedSeq(lineage, lineageOf(other)));
  return {
    prevails: supersedes(other, own, FORK_ORDER),
    isRival: !hasHadId(other, own.id),
    sharedTo,
  };
}

/** Whether a letter has the last entry that both forks share. It completes a refill, although that entry can't become final here. */
export function reachesForkPoint({ segment }: Letter, { sharedTo }: OtherFork): boolean {
  return segment?.entries.some(({ seq }) => seq === sharedTo) === true;
}

/** The letter with all its records as pending ones, and without any seq above the fork point. */
export function acrossFork(mail: ReceivedLetter, { sharedTo }: OtherFork): ReceivedLetter {
  const { letter } = mail;
  const { commit, coveredTo, readTo } = letter.receipt;
  const { readIn: topicReads } = marksCappedAt({ readTo, readIn: letter.topicReads }, sharedTo);
  const receipt = {
    ...letter.receipt,
    commit: Math.min(commit, sharedTo),
    coveredTo: Math.min(coveredTo, sharedTo),
    readTo: Math.min(readTo, sharedTo),
  };
  const messages = recordsIn(letter).map(messageOf);
  return {
    ...mail,
    letter: { ...letter, receipt, messages, segment: null, checkpoints: [], topicReads },
  };
}
