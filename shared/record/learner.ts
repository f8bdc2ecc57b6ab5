/**
 * Encodings of the records about learners, members that never ask for a vote.
 *
 *     learner    member, without an address · is a learner 1
 *     browsers   are allowed 1
 */
import { decodeWhole } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { readMember, writeMember } from '../protocol/wire/entry-codec.ts';
import type { PeerInfo } from '../model.ts';

/** Says whether a member is a learner, and under which id. */
export interface LearnerStatement {
  readonly member: PeerInfo;
  readonly isLearner: boolean;
}

/** An admin's decision whether learners may connect. */
export interface BrowserPolicy {
  readonly isAllowed: boolean;
}

export function encodeLearner({ isLearner, member }: LearnerStatement): Uint8Array {
  const w = new ByteWriter();
  writeMember(w, { ...member, address: '' });
  w.u8(isLearner ? 1 : 0);
  return w.take();
}

/** Null if malformed. */
export function decodeLearner(content: Uint8Array): LearnerStatement | null {
  const statement = decodeWhole(content, (r) => ({ member: readMember(r), isLearner: r.flag() }));
  return statement?.member.address === '' ? statement : null;
}

export function encodeBrowserPolicy({ isAllowed }: BrowserPolicy): Uint8Array {
  return Uint8Array.of(isAllowed ? 1 : 0);
}

/** Null if malformed. */
export function decodeBrowserPolicy(content: Uint8Array): BrowserPolicy | null {
  return decodeWhole(content, (r) => ({ isAllowed: r.flag() }));
}
