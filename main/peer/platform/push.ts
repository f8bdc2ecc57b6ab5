/** A Web Push client (RFC 8030), imported as `#platform/push`. */
import type { PushTarget } from '../../../shared/push/subscription.ts';

export interface PushRequest {
  readonly target: PushTarget;
  /** Not yet encrypted. */
  readonly payload: Uint8Array;
  /** At most 32 characters of base64url. The push service keeps only the newest undelivered push of a topic. */
  readonly topic: string;
  /** The address of the subscriber's page. Its origin is the contact that push services demand. */
  readonly page: string;
}

/**
 * `gone`: the subscription has ended. `forbidden`: this computer does not contact that endpoint, or the keys are
 * invalid. `failed`: a later try may work.
 */
export type PushOutcome = 'sent' | 'gone' | 'forbidden' | 'failed';

/** Never rejects, and follows no redirect. */
export type SendPush = (request: PushRequest) => Promise<PushOutcome>;

/** Null in a browser, which push services refuse (CORS). */
export declare const sendPush: SendPush | null;
