import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import { declarativePush, directPush, PAYLOAD_BYTES_MAX, payloadOfPush } from './notification.ts';
import { decodeSubscription, encodeSubscription, type Subscription } from './subscription.ts';
import { expect, test } from 'vitest';

const SUBSCRIPTION: Subscription = {
  target: {
    endpoint: 'https://push.invalid/1',
    p256dh: 'p'.repeat(87),
    auth: 'a'.repeat(22),
    vapidKey: 'v'.repeat(43),
  },
  navigate: 'https://site.invalid/app/#group=g',
  tag: 'g',
  notice: 'Neue Nachricht',
  level: 'all',
  muted: [],
  previews: true,
};
const MESSAGE = { groupName: 'Lake', author: 'Ada', text: 'Who brings **bread**?' };

const shown = (...args: Parameters<typeof declarativePush>) =>
  JSON.parse(decodeUtf8(declarativePush(...args)) ?? '');

test('a push is declarative, and has the text only if the user wants previews', () => {
  expect(shown(SUBSCRIPTION, MESSAGE)).toEqual({
    web_push: 8030,
    notification: {
      title: 'Lake',
      body: expect.stringMatching(/Ada.*: .?Who brings bread\?/),
      navigate: SUBSCRIPTION.navigate,
      tag: 'g',
    },
  });
  expect(shown({ ...SUBSCRIPTION, previews: false }, MESSAGE).notification.body).toBe(
    'Neue Nachricht',
  );
});

test.each([
  ['🎤 Voice message', '', { media: 'sound', thumbnail: Uint8Array.of(1) }],
  ['📷 Photo', '', { media: 'picture' }],
  ['📷 My car', 'My car', { media: 'picture' }],
  ['📎 score.pdf', '', { media: 'file', name: 'score.pdf' }],
])('a push names a message’s file: %s', (preview, text, file) => {
  const alert = { kind: 'text', id: 'm', text, file, mentioned: [] };
  const ring = { alerts: [alert], shown: alert, subscriber: { subscription: SUBSCRIPTION } };
  expect(decodeUtf8(payloadOfPush(ring, MESSAGE))).toContain(preview);
});

test('the push of a direct chat has its author as the title, and not again in the body', () => {
  const direct = { ...MESSAGE, groupName: '', isDirect: true };
  expect(shown(SUBSCRIPTION, direct).notification).toMatchObject({
    title: 'Ada',
    body: expect.stringMatching(/^.?Who brings bread\?.?$/),
  });
});

test.each(['\u0001', '"', '語', '😀'])('the longest fields of %j fit a push', (character) => {
  const long = character.repeat(60_000);
  const most = {
    ...SUBSCRIPTION,
    navigate: `https://${'a'.repeat(492)}`,
    tag: long.slice(0, 64),
    notice: long.slice(0, 64),
  };
  expect(decodeSubscription(encodeSubscription(most, 'mia'), 'mia')).toEqual(most);
  const { length } = declarativePush(most, {
    groupName: long,
    author: long,
    text: long,
    summary: most.notice,
  });
  expect(length).toBeLessThanOrEqual(PAYLOAD_BYTES_MAX);
});

test('a malformed subscription, or another member’s, is refused', () => {
  const wrong = [
    { navigate: 'file:///app' },
    { level: 'loud' },
    { tag: 't'.repeat(65) },
    { target: null },
    { subscriber: 'ben' },
  ];
  for (const part of wrong)
    expect(
      decodeSubscription(
        encodeUtf8(JSON.stringify({ ...SUBSCRIPTION, subscriber: 'mia', ...part })),
        'mia',
      ),
    ).toBeNull();
  expect(decodeSubscription(Uint8Array.of(0xff), 'mia')).toBeNull();
});

test.each([
  [{ kind: 'invited' }, 'Möchte schreiben', '#group=g'],
  [{ kind: 'accepted' }, 'Hat angenommen', '#group=c'],
  [{ kind: 'answered', text: 'Yes' }, 'Yes', '#group=c'],
] as const)('a push for %o names its sender only with previews', (news, words, fragment) => {
  const direct = { invited: 'Möchte schreiben', accepted: 'Hat angenommen' };
  const shownWith = (previews: boolean) => {
    const payload = directPush({ ...SUBSCRIPTION, direct, previews }, 'Ada', {
      ...news,
      chat: 'c',
    });
    return JSON.parse(decodeUtf8(payload)?.replace(/\p{Cf}/gu, '') ?? '').notification;
  };
  const place = { navigate: `https://site.invalid/app/${fragment}`, tag: 'c' };
  expect(shownWith(true)).toEqual({ ...place, title: 'Ada', body: words });
  expect(shownWith(false)).toEqual({ ...place, title: 'Lockstep', body: 'Neue Nachricht' });
});
