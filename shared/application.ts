/**
 * The record before a request with an approval invite (record/roster/approvals.ts). It is a record of its own so that it can be deleted once the
 * request has ended.
 *
 *     member, without an address · is a learner 1 · length 2 · first message · has mail keys 1 · mail keys
 *     · subscriptions · has greetings 1 · greetings
 */
import type { PeerInfo } from './model.ts';
import type { Message } from './protocol/types.ts';
import { decodeWhole } from './protocol/wire/byte-reader.ts';
import { ByteWriter } from './protocol/wire/byte-writer.ts';
import {
  readMember,
  readMessages,
  writeMember,
  writeMessages,
} from './protocol/wire/entry-codec.ts';
import { readSubscriptions, type SignedSubscription, writeSubscriptions } from './push/section.ts';
import { mailKeysLayout, weeklyBoxLayout } from './record/layouts/members.ts';
import type { MailKeys } from './record/mailbox.ts';
import { APPLICATION } from './record/record-types.ts';
import { decodeRecord } from './record/record.ts';
import { readFirstMessage, writeFirstMessage } from './record/roster/approvals.ts';

/** Who asks, and all that a member needs to admit them while they are offline. */
export interface Application {
  readonly member: PeerInfo;
  readonly isLearner: boolean;
  /** Empty until the applicant writes. */
  readonly firstMessage: string;
  /** These three come only with a join request by mail. */
  readonly keys?: MailKeys | undefined;
  readonly signed?: SignedSubscription | undefined;
  readonly greetings: readonly Message[];
}

export function encodeApplication(application: Application): Uint8Array {
  const { firstMessage, greetings, isLearner, keys, member, signed } = application;
  const w = new ByteWriter();
  writeMember(w, { ...member, address: '' });
  w.u8(Number(isLearner));
  writeFirstMessage(w, firstMessage);
  w.u8(Number(keys !== undefined));
  if (keys !== undefined) mailKeysLayout.write(w, keys);
  writeSubscriptions(w, signed === undefined ? [] : [signed]);
  w.u8(Number(greetings.length > 0));
  if (greetings.length > 0) writeMessages(w, greetings);
  if (keys !== undefined) weeklyBoxLayout.write(w, { weeklyBox: keys.weeklyBox });
  return w.take();
}

/** Null for other records, and if erased or malformed. */
export function applicationIn(body: Uint8Array): Application | null {
  const record = decodeRecord(body);
  if (record?.type !== APPLICATION) return null;
  return decodeWhole(record.content, (r) => {
    const { keys, ...rest } = {
      member: readMember(r),
      isLearner: r.flag(),
      firstMessage: readFirstMessage(r),
      keys: r.flag() ? mailKeysLayout.read(r) : undefined,
      signed: readSubscriptions(r)[0],
      greetings: r.flag() ? readMessages(r) : [],
    };
    return { ...rest, keys: keys && { ...keys, ...weeklyBoxLayout.read(r) } };
  });
}
