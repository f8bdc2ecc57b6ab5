/** The Web Push interface that the mailbox uses to notify phones of posted mail. */
import type { Letter } from '../../../shared/mailbox/letter.ts';
import type { Job } from '../../../shared/mailbox/planner.ts';
import type { PeerKey } from '../../../shared/model.ts';
import type { JoinPush } from '../../../shared/push/join-push.ts';
import type { RingDuty } from '../../../shared/push/ringer.ts';
import type { RingClaim } from '../../../shared/push/section.ts';
import type { Subscription } from '../../../shared/push/subscription.ts';
import type { MailRoster } from './mail-roster.ts';
import type { MailStore } from './mail-store.ts';

export interface PendingClaim {
  readonly claim: RingClaim;
  /** Call it once the letter is on a relay. */
  readonly onStored: () => void;
}

export interface JoinPushes {
  /**
   * A string that changes whenever the user's join push (the prepared push notification that an invitee is waiting) must be rebuilt. Null
   * unless one of the user's phones wants that notification.
   */
  readonly cacheKey: () => string | null;
  /** Makes a join push for an invite that expires at `inviteUntil`, or never if that is 0. */
  readonly make: (inviteUntil: number) => JoinPush | null;
  /** Sends a join push, and resolves with whether the push service has accepted it. */
  readonly ring: (joinPush: JoinPush) => Promise<boolean>;
}

export interface Ringing {
  readonly canRing: boolean;
  readonly joinPushes: JoinPushes;
  /** Whether a letter is needed only to announce that this device will, or will no longer, send the pushes for some texts. */
  readonly duty: () => Promise<RingDuty>;
  /** Builds the claim for a letter that is about to be signed: the messages whose push notifications this peer will send. */
  readonly claim: (job: Job, letter: Letter) => Promise<PendingClaim>;
  /** A member's letter has been applied. */
  readonly onLetter: (letter: Letter) => void;
  /** This peer admits a device, whose join request may have a subscription. */
  readonly onAdmitted: (device: PeerKey, subscription: Subscription | undefined) => void;
  /** Resolves once the due pushes are sent. */
  readonly flush: () => Promise<void>;
}

export interface RingingHost {
  readonly roster: MailRoster;
  readonly state: MailStore;
  /** The duty may have changed. */
  readonly wake: () => void;
}

export type OpenRinging = (host: RingingHost) => Promise<Ringing>;
