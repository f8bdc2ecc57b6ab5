/** A notice is a letter that has only records and no receipt. It is for a device that ordinary letters don't reach. */
import type { Letter, StorageReceipt } from '../../../shared/mailbox/letter.ts';
import type { PeerKey } from '../../../shared/model.ts';
import { EPOCH_ZERO, type Message, messageOf } from '../../../shared/protocol/types.ts';
import { shortKeyOf } from '../../../shared/short-key.ts';
import type { GroupParts } from '../group/parts.ts';
import { envelopeCapacity, type Sealer } from '../sealing/envelope.ts';
import type { MailIdentity } from '../sealing/mail-identity.ts';
import { fragmentsOf } from './fragments.ts';

/** The `sentAt` of a notice. No app takes such a letter's blank receipt for its sender's newest. */
export const NOTICE_TIME = 0;

/** Leaves most of the relays' rate limit to messages. */
export const NOTICE_RATE = { rate: 1 / 60, capacity: 3 };

/** So many records fit into one envelope. */
export const NOTICE_RECORDS_MAX = 24;

const BLANK_RECEIPT: StorageReceipt = {
  commit: 0,
  promised: EPOCH_ZERO,
  coveredTo: 0,
  ackRanges: [],
  wantsRefill: false,
  readTo: 0,
};

export interface NoticeDeps extends Pick<GroupParts, 'group' | 'network'> {
  readonly keys: MailIdentity;
  readonly sealer: Sealer;
}

/** The envelope of a notice for `recipient`, sealed for `boxes`. Null if there is no record, or they don't fit. */
export function sealNotice(
  { group, keys, network, sealer }: NoticeDeps,
  recipient: PeerKey,
  records: readonly Message[],
  boxes: readonly string[],
): Uint8Array | null {
  if (group.id === null || records.length === 0) return null;
  const notice: Letter = {
    groupId: group.id,
    sender: { ...network.member, address: '' },
    sentAt: NOTICE_TIME,
    recipients: [shortKeyOf(recipient)],
    receipt: BLANK_RECEIPT,
    segment: null,
    checkpoints: [],
    messages: records.map(messageOf),
    fork: new Uint8Array(0),
    welcome: null,
    protocol: group.protocol,
  };
  const capacity = envelopeCapacity(boxes.length);
  const [content, ...overflow] = fragmentsOf(notice, keys.identity, capacity);
  return content === undefined || overflow.length > 0 ? null : sealer.seal(content, boxes);
}
