/** The Web Push interface that the mailbox uses to notify phones of posted mail. */
import type { Letter } from '../../../shared/mailbox/letter.ts';
import type { PostJob } from '../../../shared/mailbox/planner.ts';
import type { PeerKey } from '../../../shared/model.ts';
import type { JoinPush } from '../../../shared/push/join-push.ts';
import type { PushedMessage } from '../../../shared/push/notification.ts';
import type { ClaimUrgency } from '../../../shared/push/push-scheduler.ts';
import type { PushClaim } from '../../../shared/push/section.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import type { MailTopology } from './mail-topology.ts';
import type { MailState } from '../../../shared/mailbox/state.ts';
import type { Invite } from '../../../shared/record/membership.ts';

export interface PendingClaim {
  readonly claim: PushClaim;
  /**
   * Call it just before the letter leaves, since the app may be closed before a relay answers. Resolves once the due pushes are on their
   * way. The price is a ring for a letter that the relays then refuse.
   */
  readonly onLeaving: () => Promise<void>;
  /** A relay has stored the letter. */
  readonly onStored: () => void;
  /** No relay has stored the letter. */
  readonly onRefused: () => void;
}

/** The push notifications of a guest: the prepared ones, which tell members that the guest is waiting, and those to other guests. */
export interface JoinPushes {
  /** Changes whenever they must be rebuilt. Null if no phone wants one. */
  readonly cacheKey: (invite: Invite) => string | null;
  readonly make: (invite: Invite) => readonly JoinPush[];
  /** Resolves with those that their push services have accepted. */
  readonly send: (pushes: readonly JoinPush[]) => Promise<readonly JoinPush[]>;
  /** Notifies other waiting guests of a greeting. A failed push is not retried. */
  readonly notifyGuests: (
    guests: readonly Subscription[],
    greeting: PushedMessage,
  ) => Promise<void>;
}

/** Implemented by `PushSender` in push/. */
export interface MailPushSender {
  readonly canPush: boolean;
  readonly joinPushes: JoinPushes;
  /** See `PushScheduler.isOwing`. */
  readonly isOwing: boolean;
  /** Sends the pushes that an earlier run owes. Call it whenever the mail has been read, so that no device that has the message rings. */
  readonly resume: () => Promise<void>;
  /** Whether a letter is needed only to announce that this device will, or will no longer, send the pushes for some texts. */
  readonly claimUrgency: () => Promise<ClaimUrgency>;
  /** Builds the claim for a letter that is about to be signed: the messages whose push notifications this peer will send. */
  readonly claim: (job: PostJob, letter: Letter) => Promise<PendingClaim>;
  /** A member's letter has been applied. */
  readonly onLetter: (letter: Letter) => void;
  /** This peer admits a device, whose join request may have a subscription. */
  readonly onAdmitted: (device: PeerKey, subscription: Subscription | undefined) => void;
  /** The page was hidden, and may be stopped at any moment. */
  readonly onHidden: () => void;
  /** Resolves once the due pushes are sent. */
  readonly flush: () => Promise<void>;
}

/** The part of the mailbox's state that pushes depend on. The push code may change only `claims`. */
export type MailPushState = Readonly<
  Pick<MailState, 'deposits' | 'members' | 'claims' | 'own' | 'subscriptions'>
>;

export interface MailPushSenderOwner {
  readonly mail: MailPushState;
  readonly topology: Pick<MailTopology, 'isForbiddenBrowser' | 'otherDevices'>;
  /** Whether the group has a mailbox, and this peer takes part in it. */
  readonly isActive: () => boolean;
  readonly isPageHidden: () => boolean;
  /** Call when the claim urgency may have changed. */
  readonly wake: () => void;
  /** Call when push services have answered: `mail.claims` and `isOwing` have changed. */
  readonly onAnswered: () => void;
}
