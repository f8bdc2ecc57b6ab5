import { expect, test } from 'vitest';
import { PAYLOAD_BYTES_MAX } from '../../../shared/push/notification.ts';
import { postPush, verdictOn } from './client.ts';
import { encryptPush } from './encryption.ts';
import { MockPushService } from './testing/mock-push-service.ts';

async function setUp() {
  const service = await MockPushService.start();
  const target = await service.newTarget();
  const request = {
    target,
    payload: Buffer.from('hello'),
    topic: 'lake',
    page: 'https://site.invalid/app/',
  };
  return {
    service,
    request,
    post: (more = {}) => postPush({ ...request, ...more }, service.origin),
  };
}

test('the encryption matches the test vector of RFC 8291', () => {
  const body = encryptPush(
    {
      p256dh:
        'BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4',
      auth: 'BTBZMqHH6r4Tts7J_aSIgg',
    },
    Buffer.from('When I grow up, I want to be a watermelon'),
    {
      privateKey: Buffer.from('yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw', 'base64url'),
      salt: Buffer.from('DGv6ra1nlYgDCS1FRnbzlw', 'base64url'),
    },
  );
  expect(body.toString('base64url')).toBe(
    'DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN',
  );
});

test('a push service accepts the signature, and the subscriber decrypts the largest payload', async () => {
  const { post, service } = await setUp();
  const text = 'x'.repeat(PAYLOAD_BYTES_MAX);
  expect(await post({ payload: Buffer.from(text) })).toBe('sent');
  expect(service.received).toMatchObject([{ text, bytes: 4_096, headers: { topic: 'lake' } }]);
  expect(await post({ payload: Buffer.from(`${text}x`) })).toBe('forbidden');
});

test('another VAPID key is refused by the service, and an invalid key is never sent', async () => {
  const { post, request, service } = await setUp();
  const { vapidKey } = await service.newTarget();
  expect(await post({ target: { ...request.target, vapidKey } })).toBe('failed');
  expect(await post({ target: { ...request.target, p256dh: 'B'.repeat(87) } })).toBe('forbidden');
  expect(service.statuses).toEqual([403]);
});

test.each([
  [404, 'gone'],
  [410, 'gone'],
  [429, 'failed'],
  [500, 'failed'],
  [307, 'failed'],
])('status %i means %s, after one request', async (status, outcome) => {
  const { post, service } = await setUp();
  service.status = status;
  expect([await post(), service.statuses]).toEqual([outcome, [status]]);
});

test('an endpoint that this computer has not named is not contacted', async () => {
  const { request, service } = await setUp();
  for (const setting of ['', 'off']) expect(await postPush(request, setting)).toBe('forbidden');
  expect(service.statuses).toEqual([]);
});

test.each([
  ['https://fcm.googleapis.com/fcm/send/a', 'known'],
  ['https://updates.push.services.mozilla.com/wpush/v2/a', 'known'],
  ['https://web.push.apple.com/a', 'known'],
  ['https://wns2-par02p.notify.windows.com/w/?token=a', 'known'],
  ['http://fcm.googleapis.com/a', 'forbidden'],
  ['https://fcm.googleapis.com:8443/a', 'forbidden'],
  ['https://user@fcm.googleapis.com/a', 'forbidden'],
  ['https://fcm.googleapis.com.site.invalid/a', 'forbidden'],
  ['https://site.invalid/web.push.apple.com', 'forbidden'],
])('the host rule finds %s %s, and forbidden in a test run', (endpoint, verdict) => {
  expect(verdictOn(new URL(endpoint), '')).toBe(verdict);
  expect(verdictOn(new URL(endpoint), process.env['LOCKSTEP_PUSH'] ?? '')).toBe('forbidden');
});
