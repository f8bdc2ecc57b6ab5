/** Messages that a user writes before being admitted to the group. */
import type { Tapped } from '../taps.ts';

/** Stays on this device until the group opens, and can be withdrawn. It has a tap once it is being sent. */
export interface QueuedText extends Tapped {
  readonly kind: 'queued';
  readonly text: string;
}

/** Travels with the join request. It is signed as one of the joining peer's first records, so it never changes. */
export interface Greeting {
  readonly kind: 'greeting';
  readonly text: string;
  readonly sentAt: number;
  /** Hex. */
  readonly salt: string;
  /** A join request with this greeting is stored on two relays, or on the group's only relay. */
  readonly isPosted: boolean;
}

/** In a list, the greetings come first. */
export type EarlyMessage = QueuedText | Greeting;

/** The room for greetings in a join request, in bytes of their records. */
export const GREETINGS_BYTES_MAX = 5 * 1024;
