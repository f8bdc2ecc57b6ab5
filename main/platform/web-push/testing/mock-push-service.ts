/**
 * A mock Web Push service on loopback that also plays the receiving browser: it verifies VAPID and decrypts the payload. It shares no
 * code with the client. Its paths and its throttle are those of Google's service.
 */
import {
  createDecipheriv,
  createECDH,
  type ECDH,
  hkdfSync,
  randomBytes,
  verify,
} from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { onTestFinished, vi } from 'vitest';
import type { PushTarget } from '../../../../shared/push/subscription.ts';

/** Further pushes with a topic are accepted, but held back for longer than a test lasts. */
const TOPIC_BURST = 20;

const bytes = (text: string) => Buffer.from(text, 'base64url');
const textOf = (data: Buffer) => data.toString('base64url');

export interface ReceivedPush {
  readonly endpoint: string;
  readonly headers: IncomingHttpHeaders;
  readonly bytes: number;
  readonly text: string;
}

interface Subscriber {
  readonly serverKey: string;
  readonly keys: ECDH;
  readonly p256dh: string;
  readonly auth: string;
}

export class MockPushService {
  readonly received: ReceivedPush[] = [];
  /** Of all requests, also the refused ones. */
  readonly statuses: number[] = [];
  /** Answers valid requests with this status. */
  status = 201;
  origin = '';
  readonly #subscribers = new Map<string, Subscriber>();
  readonly #ended = new Set<string>();

  /** Until the test ends, it is the only push service that this process and its children may contact. */
  static async start(host = '127.0.0.1'): Promise<MockPushService> {
    const service = new MockPushService();
    const server = createServer((request, response) => {
      void buffer(request)
        .then((body) => service.#handlePush(service.origin + request.url, request.headers, body))
        .catch(() => 400)
        .then((status) => {
          service.statuses.push(status);
          response.writeHead(status, { location: '/elsewhere' }).end();
        });
    });
    await once(server.listen(0, host), 'listening');
    service.origin = `http://${host}:${(server.address() as AddressInfo).port}`;
    vi.stubEnv('LOCKSTEP_PUSH', service.origin);
    onTestFinished(() => {
      vi.unstubAllEnvs();
      server.close();
    });
    return service;
  }

  /** As `PushManager.subscribe`. `serverKey` is the public VAPID key. */
  subscribe(serverKey: string): Promise<Omit<PushTarget, 'vapidKey'>> {
    const keys = newKeys();
    const [p256dh, auth] = [textOf(keys.getPublicKey()), textOf(randomBytes(16))];
    const endpoint = `${this.origin}/fcm/send/${this.#subscribers.size}`;
    this.#subscribers.set(endpoint, { serverKey, keys, p256dh, auth });
    return Promise.resolve({ endpoint, p256dh, auth });
  }

  /** As `PushSubscription.unsubscribe`: later pushes get 410 Gone. */
  unsubscribe(endpoint: string): void {
    this.#ended.add(endpoint);
  }

  /** Subscribes with a new VAPID key. */
  async newTarget(): Promise<PushTarget> {
    const keys = newKeys();
    const vapidKey = textOf(keys.getPrivateKey());
    return { ...(await this.subscribe(textOf(keys.getPublicKey()))), vapidKey };
  }

  #handlePush(endpoint: string, headers: IncomingHttpHeaders, body: Buffer): number {
    const subscriber = this.#subscribers.get(endpoint);
    if (subscriber === undefined) return 404;
    if (this.#ended.has(endpoint)) return 410;
    if (body.length > 4_096) return 413;
    if (!this.#isAuthorised(headers.authorization ?? '', subscriber)) return 403;
    if (headers['content-encoding'] !== 'aes128gcm' || headers['ttl'] === undefined) return 400;
    const text = decrypt(body, subscriber);
    const withTopic = this.received.filter(
      (push) => push.endpoint === endpoint && 'topic' in push.headers,
    );
    if ('topic' in headers && withTopic.length >= TOPIC_BURST) return this.status;
    if (this.status === 201) this.received.push({ endpoint, headers, bytes: body.length, text });
    return this.status;
  }

  #isAuthorised(header: string, { serverKey }: Subscriber): boolean {
    const [, head, claims = '', signature = '', k] =
      /^vapid t=([\w-]+)\.([\w-]+)\.([\w-]+), k=([\w-]+)$/.exec(header) ?? [];
    if (k !== serverKey) return false;
    const { aud, exp, sub } = JSON.parse(bytes(claims).toString()) as Record<string, unknown>;
    const left = Number(exp) - Date.now() / 1_000;
    if (aud !== this.origin || !(left > 0 && left <= 86_400) || typeof sub !== 'string')
      return false;
    const [x, y] = [1, 33].map((at) => textOf(bytes(serverKey).subarray(at, at + 32)));
    const key = {
      key: { kty: 'EC', crv: 'P-256', x, y },
      format: 'jwk',
      dsaEncoding: 'ieee-p1363',
    };
    return verify('sha256', Buffer.from(`${head}.${claims}`), key, bytes(signature));
  }
}

function newKeys(): ECDH {
  const keys = createECDH('prime256v1');
  // A first byte that is neither 0 nor 255 keeps the key valid, and 32 bytes long.
  keys.setPrivateKey(randomBytes(32).fill(1, 0, 1));
  return keys;
}

function derive(secret: Buffer, salt: Buffer, info: Buffer | string, length: number): Buffer {
  return Buffer.from(hkdfSync('sha256', secret, salt, info, length));
}

function decrypt(body: Buffer, { auth, keys, p256dh }: Subscriber): string {
  const [salt, sender] = [body.subarray(0, 16), body.subarray(21, 86)];
  const info = Buffer.concat([Buffer.from('WebPush: info\0'), bytes(p256dh), sender]);
  const secret = derive(keys.computeSecret(sender), bytes(auth), info, 32);
  const key = derive(secret, salt, 'Content-Encoding: aes128gcm\0', 16);
  const nonce = derive(secret, salt, 'Content-Encoding: nonce\0', 12);
  const cipher = createDecipheriv('aes-128-gcm', key, nonce).setAuthTag(body.subarray(-16));
  const padded = Buffer.concat([cipher.update(body.subarray(86, -16)), cipher.final()]);
  return padded.subarray(0, -1).toString();
}
