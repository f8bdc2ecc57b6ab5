/** A message's delivery state in a group that uses the mailbox, and its display texts. Pure. */
import { t } from '../../../shared/i18n/texts.ts';
import { canLeaveMail, usesMailbox } from '../../../shared/mailbox/reach.ts';
import type { FileMail, MailDelivery } from '../../../shared/mailbox/status.ts';
import type { MessageId, PeerStatus, PeerKey, PersonKey } from '../../../shared/model.ts';
import { personOf } from '../../../shared/persons.ts';
import type { ChatState } from '../chat-state.ts';
import { authorName, canSendToGroup, isAlone, isSelf } from '../selectors.ts';
import { holdersOf, isLocalOnly } from './holders.ts';
import type { MessageRow } from './rows.ts';

/** More members than this are counted instead of named. */
const NAMED_MAX = 3;

export interface MailProgress {
  /**
   * - `plain`: the message has no number yet, and is another member's, or nothing is known of its delivery.
   * - `posting`: no other member has it, and it is not on two relays yet.
   * - `left`: it is on two relays, and no member has confirmed it.
   * - `delivered`: another member has stored it.
   */
  readonly mailStep: 'plain' | 'posting' | 'left' | 'delivered';
  /** “Ben and Cleo”, “12 people”, or empty. */
  readonly leftFor: string;
  readonly deliveredTo: string;
  /** A short label for `mailStep`. It names no members, because the known holders may be incomplete. */
  readonly mailNote: string;
}

type Knowledge = Pick<ChatState, 'deliveries' | 'presence' | 'status' | 'unsent'>;

/** Null if the mailbox has nothing to add to the message's ordinary state. */
export function mailProgressOf(chat: Knowledge, row: MessageRow): MailProgress | null {
  const { deliveries, presence, status, unsent } = chat;
  if (status === null || !usesMailbox(status) || !canSendToGroup(status)) return null;
  const nobody = { leftFor: '', deliveredTo: '', mailNote: '' };
  const plain = row.seq === null ? ({ mailStep: 'plain', ...nobody } as const) : null;
  if (!isSelf(status, row.author)) return plain;
  const holders = mailHoldersOf(chat, row);
  const othersAmong = (keys: readonly PeerKey[]): readonly PersonKey[] =>
    [...new Set(keys.map((key) => personOf(key, status.members)))].filter(
      (who) => !isSelf(status, who),
    );
  const others = othersAmong(holders.stored);
  const leftFor = othersAmong(holders.leftFor).filter((who) => !others.includes(who));
  const names = { leftFor: namesOf(status, leftFor), deliveredTo: namesOf(status, others) };
  if (others.length > 0)
    return { mailStep: 'delivered', mailNote: t.mailbox.delivery.delivered, ...names };
  if (leftFor.length > 0) return { mailStep: 'left', mailNote: t.mailbox.delivery.sent, ...names };
  if (!isAlone(status) || !canLeaveMail(status)) return null;
  // The peer reports recent messages only, and with a single relay a posted message never counts as left.
  const isUnknown =
    (deliveries[0] !== undefined && row.id < deliveries[0].message) ||
    (status.mailbox?.relays.length === 1 && status.mailbox.unposted === 0);
  if (isUnknown) return plain;
  const isWaiting =
    unsent.has(row.id) ||
    isLocalOnly({ presence, status }, row) ||
    // In a pair, a message is final at once, and the other member may never have been connected.
    (status.mailbox?.unposted !== 0 && isAfterAllPosted(deliveries, row.id));
  return isWaiting ? { mailStep: 'posting', ...nobody } : null;
}

/** The holders known from connections and from receipts, and the members for whom the message still waits on relays. */
export function mailHoldersOf(
  chat: Pick<ChatState, 'deliveries' | 'presence' | 'status'>,
  row: Pick<MessageRow, 'author' | 'id' | 'seq'>,
) {
  const { lacking, stored } = holdersOf(chat, row);
  const delivery = chat.deliveries.find(({ message }) => message === row.id);
  const all = [...new Set([...(delivery?.deliveredTo ?? []), ...stored])];
  const leftFor = (delivery?.leftFor ?? []).filter((key) => !all.includes(key));
  const isLacking = (key: PeerKey): boolean => !all.includes(key) && !leftFor.includes(key);
  return { stored: all, leftFor, lacking: lacking.filter(isLacking) };
}

/** Message ids sort by time. */
function isAfterAllPosted(deliveries: readonly MailDelivery[], id: MessageId): boolean {
  return deliveries.every(
    ({ deliveredTo, leftFor, message }) =>
      message < id || deliveredTo.length + leftFor.length === 0,
  );
}

function namesOf(status: PeerStatus, keys: readonly PeerKey[]): string {
  if (keys.length > NAMED_MAX) return t.mailbox.delivery.people(keys.length);
  return t.and(keys.map((key) => authorName(status, key)).toSorted(t.compare));
}

/** The upload of a file that does not count as sent yet, in a few words. Null if it does not go by the file servers. */
export function describeUpload(mail: FileMail | undefined): string | null {
  const { oneServer, progress, refused } = t.delivery.upload;
  if (mail?.kind === 'uploading') return progress(Math.floor(100 * mail.fraction));
  if (mail?.kind !== 'refused' && mail?.kind !== 'stored') return null;
  return mail.copies === 0 ? refused : oneServer;
}

/** Describes the delivery state in full sentences, one per line. */
export function explainMail({
  deliveredTo,
  leftFor,
  mailStep,
}: Omit<MailProgress, 'mailNote'>): readonly string[] {
  const { deliveredLong, leftLong, posting } = t.mailbox.delivery;
  if (mailStep === 'posting') return [posting];
  return [deliveredTo && deliveredLong(deliveredTo), leftFor && leftLong(leftFor)].filter(
    (line) => line !== '',
  );
}
