/** The Web Push interface that the mailbox uses to notify phones of posted mail. */
import type { Letter } from '../../../shared/mailbox/letter.ts';
import type { Job } from '../../../shared/mailbox/planner.ts';
import type { PeerKey } from '../../../shared/model.ts';
import type { Doorbell } from '../../../shared/push/doorbell.ts';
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

export interface Doorbells {
  /** Changes when the user's doorbell has to be made again. Null unless a phone of the user wants to ring. */
  readonly source: () => string | null;
  /** For an invite with this end. */
  readonly make: (inviteUntil: number) => Doorbell | null;
  /** Whether the push service has taken it. */
  readonly ring: (doorbell: Doorbell) => Promise<boolean>;
}

export interface Ringing {
  readonly canRing: boolean;
  readonly doorbells: Doorbells;
  /** Whether a letter is needed just to claim or to release texts. */
  readonly duty: () => Promise<RingDuty>;
  /** Makes the ring claim for a letter that is about to be signed. */
  readonly claim: (job: Job, letter: Letter) => Promise<PendingClaim>;
  /** A member's letter has been applied. */
  readonly read: (letter: Letter) => void;
  /** This peer admits a device, whose join request may have a subscription. */
  readonly admitted: (device: PeerKey, subscription: Subscription | undefined) => void;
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
