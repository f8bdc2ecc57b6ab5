/** The events that a peer emits to its host (app or CLI), in order. */
import type { MessageId, PeerError, PeerId, PeerKey, PersonKey, Seq } from '../../shared/model.ts';
import type { EphemeralFrame } from '../../shared/protocol/ephemeral.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import type { DecodedMessage, Payload } from '../../shared/record/payload.ts';
import { type Reminder } from '../../shared/reminders.ts';
import type { Debt } from '../../shared/status/debt.ts';
import type { MailDelivery } from '../../shared/status/mailbox.ts';
import type { FileState, PeerStatus } from '../../shared/status/peer.ts';

export type PeerEvent =
  | {
      readonly kind: 'ready';
      readonly id: PeerId;
      readonly key: PeerKey;
      /** The user, if this peer is a linked device. */
      readonly person?: PersonKey;
      readonly host: string;
      readonly port: number;
      /** The group's origin (its id before any fork), hex. */
      readonly origin: string;
      readonly commit: Seq;
    }
  /** An own message is durably stored and will become final. */
  | { readonly kind: 'durable'; readonly message: DecodedMessage }
  /** A pending message of any author has got a provisional position, has come by mail without one, or is detached. */
  | { readonly kind: 'pending'; readonly message: DecodedMessage }
  /** Committed entries, in order and without gaps. */
  | { readonly kind: 'final'; readonly entries: readonly Entry[] }
  /** A message that was in memory is erased. `payload` replaces what was reported of it. */
  | { readonly kind: 'erased'; readonly id: MessageId; readonly payload: Payload }
  /** The expiry of some records has come, and the peer is erasing them. */
  | { readonly kind: 'expired' }
  /** Final entries have their content again, because their deletion was void or their expiry has not come. */
  | { readonly kind: 'restored' }
  | { readonly kind: 'status'; readonly status: PeerStatus }
  /** The mail delivery state of the user's last 200 records. Supersedes the previous event. */
  | { readonly kind: 'mail-deliveries'; readonly deliveries: readonly MailDelivery[] }
  /** A member's frame that is never stored: a read receipt, a typing indicator or trace events. */
  | { readonly kind: 'ephemeral'; readonly from: PeerKey; readonly frame: EphemeralFrame }
  /** A member's device has confirmed that its disk has the final log up to `seq`, and these pending messages of the user. */
  | {
      readonly kind: 'stored-by';
      readonly from: PeerKey;
      readonly seq: Seq;
      readonly ids: readonly MessageId[];
    }
  /** A member's letter had a read receipt. `postedAt` is by that member's clock. */
  | { readonly kind: 'read-by-mail'; readonly from: PeerKey; readonly postedAt: number }
  /** An event that the user goes to begins soon. A later run of the peer may repeat this. */
  | (Reminder & { readonly title: string })
  | { readonly kind: 'progress'; readonly at: Seq; readonly target: Seq }
  /** The group has forked without this peer, which may follow the fork. */
  | {
      readonly kind: 'fork-announced';
      /** The device that created the fork. */
      readonly by: PeerKey;
      /** This peer follows the fork without asking the user, as shared/recovery/stance.ts decides. */
      readonly followsAutomatically: boolean;
      /** The roots from which the fork's group id derives; pass them as `fork` when reopening. */
      readonly roots: Uint8Array;
    }
  /** The host must fork the group: a handover names this device, or its user has shut out a voter that the quorum needs. */
  | { readonly kind: 'takeover-due' }
  /** The host must repeat the repair that the user has asked for: the log differs further back. */
  | { readonly kind: 'repair-due' }
  /** The host must reopen the peer: messages that it has reported as pending are gone. */
  | { readonly kind: 'reopen-due' }
  /** A file's download has progressed, or the file is gone. Throttled to four events per second. */
  | ({ readonly kind: 'file' } & FileState)
  /** Only the members that hold a file have changed. */
  | ({ readonly kind: 'file-holders' } & FileState)
  | { readonly kind: 'error'; readonly error: PeerError }
  /** The peer has stopped, after a graceful leave or a fatal error. */
  /** See `Peer.debt`. */
  | { readonly kind: 'debt'; readonly debt: Debt | null }
  | { readonly kind: 'closed' };

export type AnnouncedFork = Extract<PeerEvent, { kind: 'fork-announced' }>;
