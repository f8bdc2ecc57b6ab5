/** Which texts reach a closed page when their deletions and hidings arrive with them, or before them. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { decodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { encodeSubscription } from '../../../shared/push/subscription.ts';
import { answers, deletes, hides, says } from '../../../shared/view/testing/log-builder.ts';
import { Timeouts } from '../clock.ts';
import { createIdentity } from '../keys/identity.ts';
import { Sealer } from '../mailbox/envelope.ts';
import { mailIdentityOf } from '../mailbox/mail-identity.ts';
import { PushSender, type PushSenderDeps } from './push-sender.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const [ADMIN, BEN, CLEO] = [1, 2, 3];
const [computer, page] = [keyOf(4), keyOf(5)];

/** A computer's sender for one closed page, whose user has written every message that is answered. */
function senderFor(level: 'all' | 'calls', isSigned = true) {
  const identity = createIdentity();
  const keys = mailIdentityOf(identity);
  const [p256dh, auth, vapidKey] = ['p'.repeat(87), 'a'.repeat(22), 'v'.repeat(43)];
  const subscription = {
    target: { endpoint: 'https://push.invalid/1', p256dh, auth, vapidKey },
    ...{ navigate: 'https://site.invalid/#group=g', tag: 'g', notice: 'New message' },
    ...{ level, muted: [], previews: true },
  };
  const envelope = new Sealer(keys).seal(encodeSubscription(subscription, page), [keys.box]);
  const deps = {
    group: {
      self: computer,
      roster: { isMember: () => true },
      personOf: (key: string) => key,
      everyDeviceOf: (key: string) => [key],
      objectionToLearner: () => null,
    },
    history: { find: async () => ({ author: page }), hasEffect: () => isSigned },
    identity,
    lifecycle: { timeouts: new Timeouts() },
    mailbox: { isOn: true, confirmedBy: () => 0, headsOf: () => [] },
    members: {
      departed: new Set(),
      mail: { deviceOf: () => ({}) },
      push: { all: new Map([[page, { envelope, recipients: [computer] }]]) },
    },
    readBy: () => 0,
    status: { current: () => ({ groupName: 'Lake', members: [], peers: [], progress: null }) },
  };
  const pushed: string[] = [];
  const sender = new PushSender(deps as unknown as PushSenderDeps, async ({ payload }) => {
    const { body } = JSON.parse(decodeUtf8(payload) ?? '').notification;
    pushed.push(body.replace(/[^a-z]/g, ''));
    return 'sent';
  });
  return { pushed, sender };
}

const [text, reply] = [says(2, BEN, 'text'), answers(2, BEN, 1, 'reply')];

test.each([
  ['a reply', 'calls', [reply], ['reply']],
  ['a reply with its deletion', 'calls', [reply, deletes(3, BEN, 2)], []],
  ['a reply with its hiding', 'calls', [reply, hides(3, ADMIN, 2)], []],
  ['a text with its deletion', 'all', [text, deletes(3, BEN, 2)], []],
  ['a text after its hiding', 'all', [hides(3, ADMIN, 2), text], []],
  ['a text after another member’s deletion', 'all', [deletes(3, CLEO, 2), text], ['text']],
  ['a text shown again', 'all', [hides(3, ADMIN, 2), hides(4, ADMIN, 2, false), text], ['text']],
] as const)('%s, at the level %s', async (_, level, messages, expected) => {
  const { pushed, sender } = senderFor(level);
  sender.hear(messages.map((message) => ({ ...message, sentAt: Date.now() })));
  await vi.runAllTimersAsync();
  expect(pushed).toEqual(expected);
});

test('an unsigned text is never pushed', async () => {
  const { pushed, sender } = senderFor('all', false);
  sender.hear([{ ...text, sentAt: Date.now() }]);
  await vi.runAllTimersAsync();
  expect(pushed).toEqual([]);
});
