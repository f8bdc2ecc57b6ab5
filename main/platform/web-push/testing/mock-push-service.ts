/**
 * A mock Web Push service on loopback that also plays the receiving browser: it verifies VAPID and decrypts the payload. It shares no
 * code with the client. Its paths and its throttle are those of Google's service.
 */
import { webcrypto } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { onTestFinished, vi } from 'vitest';
import type { PushTarget } from '../../../../shared/push/subscription.ts';

const { subtle } = webcrypto;
const ECDH = { name: 'ECDH', namedCurve: 'P-256' };
const ECDSA = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
/** Further pushes with a topic are accepted, but held back for longer than a test lasts. */
const TOPIC_BURST = 20;

const bytes = (text: string) => Buffer.from(text, 'base64url');
const textOf = (data: ArrayBuffer) => Buffer.from(data).toString('base64url');

export interface ReceivedPush {
  readonly endpoint: string;
  readonly headers: IncomingHttpHeaders;
  readonly bytes: number;
  readonly text: string;
}

interface Subscriber {
  readonly serverKey: string;
  readonly keys: webcrypto.CryptoKeyPair;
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
  async subscribe(serverKey: string): Promise<Omit<PushTarget, 'vapidKey'>> {
    const keys = await subtle.generateKey(ECDH, true, ['deriveBits']);
    const p256dh = textOf(await subtle.exportKey('raw', keys.publicKey));
    const auth = textOf(webcrypto.getRandomValues(new Uint8Array(16)).buffer);
    const endpoint = `${this.origin}/fcm/send/${this.#subscribers.size}`;
    this.#subscribers.set(endpoint, { serverKey, keys, p256dh, auth });
    return { endpoint, p256dh, auth };
  }

  /** As `PushSubscription.unsubscribe`: later pushes get 410 Gone. */
  unsubscribe(endpoint: string): void {
    this.#ended.add(endpoint);
  }

  /** Subscribes with a new VAPID key. */
  async newTarget(): Promise<PushTarget> {
    const { privateKey, publicKey } = await subtle.generateKey(ECDSA, true, ['sign']);
    const { d = '' } = await subtle.exportKey('jwk', privateKey);
    const serverKey = textOf(await subtle.exportKey('raw', publicKey));
    return { ...(await this.subscribe(serverKey)), vapidKey: d };
  }

  async #handlePush(endpoint: string, headers: IncomingHttpHeaders, body: Buffer): Promise<number> {
    const subscriber = this.#subscribers.get(endpoint);
    if (subscriber === undefined) return 404;
    if (this.#ended.has(endpoint)) return 410;
    if (body.length > 4_096) return 413;
    if (!(await this.#isAuthorised(headers.authorization ?? '', subscriber))) return 403;
    if (headers['content-encoding'] !== 'aes128gcm' || headers['ttl'] === undefined) return 400;
    const text = await decrypt(body, subscriber);
    const withTopic = this.received.filter(
      (push) => push.endpoint === endpoint && 'topic' in push.headers,
    );
    if ('topic' in headers && withTopic.length >= TOPIC_BURST) return this.status;
    if (this.status === 201) this.received.push({ endpoint, headers, bytes: body.length, text });
    return this.status;
  }

  async #isAuthorised(header: string, { serverKey }: Subscriber): Promise<boolean> {
    const [, head, claims = '', signature = '', k] =
      /^vapid t=([\w-]+)\.([\w-]+)\.([\w-]+), k=([\w-]+)$/.exec(header) ?? [];
    if (k !== serverKey) return false;
    const { aud, exp, sub } = JSON.parse(bytes(claims).toString()) as Record<string, unknown>;
    const left = Number(exp) - Date.now() / 1_000;
    if (aud !== this.origin || !(left > 0 && left <= 86_400) || typeof sub !== 'string')
      return false;
    const key = await subtle.importKey('raw', bytes(serverKey), ECDSA, false, ['verify']);
    return subtle.verify(ECDSA, key, bytes(signature), Buffer.from(`${head}.${claims}`));
  }
}

async function derive(
  secret: webcrypto.BufferSource,
  salt: Buffer,
  info: Buffer,
  bits: number,
): Promise<ArrayBuffer> {
  const key = await subtle.importKey('raw', secret, 'HKDF', false, ['deriveBits']);
  const options = { name: 'HKDF', hash: 'SHA-256', salt, info };
  return subtle.deriveBits(options, key, bits);
}

async function decrypt(body: Buffer, { auth, keys, p256dh }: Subscriber): Promise<string> {
  const [salt, sender] = [body.subarray(0, 16), Buffer.from(body.subarray(21, 86))];
  const theirs = await subtle.importKey('raw', sender, ECDH, false, []);
  const shared = await subtle.deriveBits({ name: 'ECDH', public: theirs }, keys.privateKey, 256);
  const info = Buffer.concat([Buffer.from('WebPush: info\0'), bytes(p256dh), sender]);
  const secret = await derive(shared, bytes(auth), info, 256);
  const raw = await derive(secret, salt, Buffer.from('Content-Encoding: aes128gcm\0'), 128);
  const iv = await derive(secret, salt, Buffer.from('Content-Encoding: nonce\0'), 96);
  const key = await subtle.importKey('raw', raw, 'AES-GCM', false, ['decrypt']);
  const padded = await subtle.decrypt({ name: 'AES-GCM', iv }, key, Buffer.from(body.subarray(86)));
  return Buffer.from(padded).subarray(0, -1).toString();
}
