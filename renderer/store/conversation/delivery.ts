/** Derives the delivery state of one of the user's messages from other devices' storage receipts and read receipts. Pure. */
import { partnerOf } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { canPostMail, usesMailbox } from '../../../shared/mailbox/availability.ts';
import { isOnServer } from '../../../shared/status/mailbox.ts';
import { isFormerMember, isLive } from '../../../shared/model.ts';
import type { ChatState } from '../chat-state.ts';
import { canSendToGroup, isOwnMessage, isSelfPerson, selectedGroup } from '../selectors.ts';
import { fileHoldersOf, holdersOf, readersOf, recipientsOf } from './holders.ts';
import type { ShownMessage } from './rows.ts';
import type { FileState, PeerStatus } from '../../../shared/status/peer.ts';
import { isProgramMember } from '../../../shared/mailbox/server-member.ts';

/** A message's delivery state. Only other persons count: a copy on another of the user's devices is not a delivery. */
export type Delivery =
  /** No other person and no server has it. `percent` is the progress of its file's upload. A file that is too large for the servers `awaitsConnection`. */
  | { readonly kind: 'sending'; readonly percent?: number; readonly awaitsConnection?: true }
  /** The message is stored in the mailbox, on the club server or by a program, and so is its file if it has one. */
  | { readonly kind: 'sent' }
  /** Other people's devices hold the message, and its file if it has one. */
  | { readonly kind: 'delivered' }
  | { readonly kind: 'read'; readonly by: number; readonly of: number }
  /** No file server has taken its file. The upload is retried. */
  | { readonly kind: 'refused' };

type DeliveryInputs = Pick<ChatState, 'app' | 'deliveries' | 'files' | 'presence' | 'status'>;

const SENDING: Delivery = { kind: 'sending' };
const SENT: Delivery = { kind: 'sent' };
const DELIVERED: Delivery = { kind: 'delivered' };

/** A message's delivery state. Null for another person's message, if the user is the only member, or if this peer can't know it. */
export function deliveryOf(inputs: DeliveryInputs, row: ShownMessage): Delivery | null {
  const { files, status } = inputs;
  if (status === null || status.diverged || !isOwnMessage(status, row)) return null;
  const recordDelivery = deliveryOfRecord(inputs, status, row);
  if (recordDelivery === null || row.content.kind !== 'text') return recordDelivery;
  const { file, reducedPicture } = row.content;
  if (file === undefined) return recordDelivery;
  const state = files.get(file.digest);
  const fileDelivery = state ? deliveryOfFile(status, state, reducedPicture !== undefined) : null;
  if (fileDelivery?.kind === 'delivered') return recordDelivery;
  // Use the less advanced of the record's and the file's state. Exception: `read` is kept unless the file is known to be missing, as
  // reading needs no download.
  if (fileDelivery === null || fileDelivery.kind === 'sent')
    return recordDelivery.kind === 'delivered' ? fileDelivery : recordDelivery;
  return canSendToGroup(status) ? fileDelivery : null;
}

function deliveryOfRecord(
  inputs: DeliveryInputs,
  status: PeerStatus,
  row: ShownMessage,
): Delivery | null {
  const by = readersOf(inputs, row).length;
  const of = recipientsOf(status).length;
  if (by > 0) return { kind: 'read', by, of };
  const isOther = (key: string): boolean => isRecipient(status, key);
  const { lacking, storedOnRelaysFor, storedBy } = holdersOf(inputs, row);
  if (storedBy.some(isOther)) return DELIVERED;
  if (!canSendToGroup(status)) return null;
  // A direct chat's first messages travel beside the invitation.
  if (selectedGroup(inputs.app)?.sentAhead?.includes(row.id) === true) return SENT;
  if ([...storedBy, ...storedOnRelaysFor].some((key) => !isSelfPerson(status, key))) return SENT;
  if (status.direct !== undefined && partnerOf(status) === null) return SENDING;
  if (of === 0) return null;
  const isMissingAtOthers = row.seq === null || lacking.some(isOther);
  if (!usesMailbox(status)) return isMissingAtOthers ? SENDING : null;
  return deliveryByMail(inputs, status, row, isMissingAtOthers);
}

function isRecipient(status: PeerStatus, device: string): boolean {
  return !isSelfPerson(status, device) && !isProgramMember(status, device);
}

function isOnlyDevice(status: PeerStatus): boolean {
  return (
    status.members.filter((member) => !isFormerMember(member) && isSelfPerson(status, member.key))
      .length === 1
  );
}

/** The delivery state of a message that no other person has acknowledged, and that is not known to be stored on two relays. */
function deliveryByMail(
  { deliveries }: DeliveryInputs,
  status: PeerStatus,
  { author, content, id, seq }: ShownMessage,
  isMissingAtOthers: boolean,
): Delivery | null {
  // `deliveries` covers only recent messages, and ids sort by time.
  if (id < (deliveries[0]?.message ?? '')) return null;
  const isPosted = status.mailbox?.unposted === 0;
  const tracked = deliveries.find(({ message }) => message === id);
  if (tracked !== undefined) {
    // Show no state for a stranded message: it is neither being sent nor stored in the mailbox.
    if (tracked.isStranded === true) return null;
    // This peer is reposting a message that was sent before, so its state stays `sent` instead of going back to `sending`.
    if (tracked.hasExpired === true) return SENT;
    // `leftFor` requires two public relays. In a group with a single relay, a message counts as sent once it is posted.
    return isPosted && status.mailbox?.relays.length === 1 && canPostMail(status) ? SENT : SENDING;
  }
  // Only the writing device tracks delivery by mail. A final row omits that device, so assume this one only if the user has no other.
  const device = ('device' in content ? content.device : undefined) ?? author;
  const isWrittenHere = seq === null ? device === status.key : isOnlyDevice(status);
  return isWrittenHere && (isMissingAtOthers || !isPosted) ? SENDING : null;
}

/** Null if this peer can't know it. */
function deliveryOfFile(status: PeerStatus, file: FileState, isReduced: boolean): Delivery | null {
  const { isUndelivered, mail } = file;
  const holders = fileHoldersOf(status, file);
  if (holders.some((key) => isRecipient(status, key))) return DELIVERED;
  if (holders.some((key) => isProgramMember(status, key))) return SENT;
  if (isOnServer(mail) || (isUndelivered && mail?.kind === 'gone')) return SENT;
  if (!isUndelivered) {
    // Only the sending device knows that a file was delivered when no holder is known any more. A sender counts as a holder.
    const copies = [...file.holders, ...(file.browsers ?? [])];
    const mayBeFromOtherDevice = copies.some((key) => isSelfPerson(status, key));
    return mayBeFromOtherDevice && !isReduced ? null : DELIVERED;
  }
  if (mail?.kind === 'uploading') return uploadOf(mail.fraction);
  if (mail?.kind === 'refused') return { kind: 'refused' };
  // Without file servers, a reduced picture stands in for the file.
  if (isReduced) return DELIVERED;
  const awaitsConnection = mail?.kind === 'too-large' && !status.peers.some(isLive);
  return awaitsConnection ? { kind: 'sending', awaitsConnection } : SENDING;
}

/** Whether the state is also shown as text. The tick is enough for sent and delivered, and for read with one recipient. */
export function isShownAsText(delivery: Delivery): boolean {
  return delivery.kind === 'read'
    ? delivery.of > 1
    : delivery.kind !== 'sent' && delivery.kind !== 'delivered';
}

/** The delivery state during an upload. Once all bytes are sent it has no percentage, while the server's copy is checked. */
export function uploadOf(fraction: number): Delivery {
  return fraction >= 1 ? SENDING : { kind: 'sending', percent: Math.floor(100 * fraction) };
}

export function describeDelivery(delivery: Delivery): string {
  switch (delivery.kind) {
    case 'sending':
      if (delivery.awaitsConnection === true) return t.delivery.awaitsConnection;
      return delivery.percent === undefined
        ? t.delivery.sending
        : t.delivery.uploading(delivery.percent);
    case 'read':
      return delivery.of === 1 ? t.delivery.read : t.delivery.readBy(delivery.by, delivery.of);
    case 'sent':
    case 'delivered':
    case 'refused':
      return t.delivery[delivery.kind];
  }
}
