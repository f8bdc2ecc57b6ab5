/** A Web Push client (RFC 8030): encrypts and signs pushes, and hands them to a transport. */
import { runtime } from '#platform/runtime';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { type JoinPush, authorizeJoinPush } from '../../../shared/push/join-push.ts';
import { PAYLOAD_BYTES_MAX } from '../../../shared/push/notification.ts';
import { originOf } from '../../../shared/push/services.ts';
import type { PushTarget, Subscription } from '../../../shared/push/subscription.ts';
import {
  PUSHES_MAX,
  type PushReply,
  type PushStatus,
  type PushTransport,
  type SealedPush,
} from '../../../shared/push/transport.ts';
import { base64UrlOf } from '../../../shared/util/base64.ts';
import { HOUR_MS } from '../../../shared/util/durations.ts';
import { monotonicNow, wallNow } from '../../util/clock.ts';
import type { Logger } from '../../util/logger.ts';
import { hmac } from '../keys/identity.ts';
import { encryptPush, vapidAuthorization } from './encryption.ts';

export interface PushRequest {
  readonly target: PushTarget;
  /** Not yet encrypted. */
  readonly payload: Uint8Array;
  /** See {@link SealedPush.topic}. */
  readonly topic: string;
  /** The address of the subscriber's page. Its origin is the contact that push services demand. */
  readonly page: string;
  /** See {@link SealedPush.ttl}. */
  readonly ttl?: number;
}

/** The push topic is a keyed hash of the notification's tag, so it is equal for all senders and meaningless to the push service. */
export function pushRequestFor(
  subscription: Subscription,
  payload: Uint8Array,
  tag = subscription.tag,
): PushRequest {
  const { navigate, target } = subscription;
  const topic = base64UrlOf(hmac(encodeUtf8(target.auth), encodeUtf8(tag))).slice(0, 32);
  return { target, payload, topic, page: navigate };
}

/**
 * `gone`: the subscription has ended. `forbidden`: the transport does not contact that endpoint, or the keys are
 * invalid. `failed`: a later try may work.
 */
export type PushOutcome = 'sent' | 'gone' | 'forbidden' | 'failed';

/** Makes a push whose token is valid at the time `now`. Null if no token is valid then. */
type PushMaker = (now: number) => SealedPush | null;

/** Sealing one push takes milliseconds, so a batch yields to the heartbeats this often. */
const SLICE_MS = 25;
/** Half of what push services allow, which leaves room for a wrong clock. */
const TOKEN_HOURS = 12;
/** The services differ in how they refuse a token's expiry. */
const TOKEN_REFUSALS = new Set<PushStatus | undefined>([400, 401, 403]);

export class WebPushClient {
  readonly #transport: PushTransport;
  readonly #logger: Logger;
  /** All tokens expire at `#expiry`. */
  readonly #tokens = new Map<string, string>();
  #sealing: Promise<unknown> = Promise.resolve();
  #expiry = 0;
  #clockOffsetMs = 0;

  constructor(transport: PushTransport, logger: Logger) {
    this.#transport = transport;
    this.#logger = logger;
  }

  /** One outcome for each request. Never rejects. */
  send(requests: readonly PushRequest[]): Promise<readonly PushOutcome[]> {
    return this.#send(requests.map((request) => (now) => this.#seal(request, now)));
  }

  /** Resolves once all pushes that have been sent so far are with the transport. */
  async whenHandedOver(): Promise<void> {
    await this.#sealing;
  }

  /** Resolves with the join pushes that their services have accepted. */
  async sendJoinPushes(pushes: readonly JoinPush[]): Promise<readonly JoinPush[]> {
    const outcomes = await this.#send(pushes.map((push) => (now) => authorizeJoinPush(push, now)));
    return pushes.filter((_, at) => outcomes[at] === 'sent');
  }

  async #send(requests: readonly PushMaker[]): Promise<readonly PushOutcome[]> {
    const batches: Promise<readonly PushStatus[]>[] = [];
    for (let at = 0; at < requests.length; at += PUSHES_MAX)
      batches.push(this.#sendBatch(requests.slice(at, at + PUSHES_MAX)));
    return (await Promise.all(batches)).flat().map((status) => {
      const outcome = outcomeOf(status);
      if (outcome !== 'sent') this.#logger.info('push-not-sent', { outcome, status });
      return outcome;
    });
  }

  /** Tries refused pushes once more if this device's clock turns out to be wrong. */
  async #sendBatch(requests: readonly PushMaker[]): Promise<readonly PushStatus[]> {
    const usedOffsetMs = this.#clockOffsetMs;
    const { serverTime, statuses } = await this.#post(requests);
    const refused = requests.filter((_, at) => TOKEN_REFUSALS.has(statuses[at]));
    const offsetMs = serverTime === null ? usedOffsetMs : serverTime - wallNow();
    if (refused.length === 0 || Math.abs(offsetMs - usedOffsetMs) <= HOUR_MS) return statuses;
    this.#clockOffsetMs = offsetMs;
    const retried = [...(await this.#post(refused)).statuses];
    return statuses.map((status) =>
      TOKEN_REFUSALS.has(status) ? (retried.shift() ?? status) : status,
    );
  }

  async #post(requests: readonly PushMaker[]): Promise<PushReply> {
    const sealing = this.#sealAll(requests);
    this.#sealing = Promise.all([this.#sealing, sealing]).then(() => null);
    const sealed = await sealing;
    const valid = sealed.filter((push) => push !== null);
    const reply = valid.length > 0 ? await this.#transport(valid).catch(() => null) : null;
    const answers = [...(reply?.statuses ?? [])];
    return {
      statuses: sealed.map((push) =>
        push === null ? 'forbidden' : (answers.shift() ?? 'unreachable'),
      ),
      serverTime: reply?.serverTime ?? null,
    };
  }

  async #sealAll(requests: readonly PushMaker[]): Promise<readonly (SealedPush | null)[]> {
    const sealed: (SealedPush | null)[] = [];
    let sliceEnd = monotonicNow() + SLICE_MS;
    for (const make of requests) {
      if (monotonicNow() > sliceEnd) {
        await new Promise<void>((resolve) => runtime.setImmediate(resolve));
        sliceEnd = monotonicNow() + SLICE_MS;
      }
      sealed.push(make(wallNow() + this.#clockOffsetMs));
    }
    return sealed;
  }

  /** Null if an address or a key is invalid, or the payload too long. */
  #seal({ page, payload, target, topic, ttl }: PushRequest, now: number): SealedPush | null {
    const { endpoint, vapidKey } = target;
    const audience = originOf(endpoint);
    const contact = originOf(page);
    if (audience === null || contact === null || payload.length > PAYLOAD_BYTES_MAX) return null;
    try {
      const authorization = this.#tokenFor(vapidKey, audience, contact, now);
      const body = base64UrlOf(encryptPush(target, payload));
      return { endpoint, authorization, topic, body, ...(ttl !== undefined && { ttl }) };
    } catch {
      return null;
    }
  }

  /** Apple allows one new VAPID token an hour, so round the expiry to the hour: all senders then make the same token for a subscription. */
  #tokenFor(vapidKey: string, aud: string, sub: string, now: number): string {
    const exp = (Math.floor(now / HOUR_MS) + TOKEN_HOURS) * 3_600;
    if (exp !== this.#expiry) this.#tokens.clear();
    this.#expiry = exp;
    const key = `${vapidKey} ${aud} ${sub}`;
    const token = this.#tokens.get(key) ?? vapidAuthorization(vapidKey, { aud, exp, sub });
    this.#tokens.set(key, token);
    return token;
  }
}

function outcomeOf(status: PushStatus): PushOutcome {
  if (status === 'forbidden') return status;
  if (status === 404 || status === 410) return 'gone';
  return typeof status === 'number' && status >= 200 && status < 300 ? 'sent' : 'failed';
}
