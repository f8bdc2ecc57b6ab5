import { createIdentity } from '../../keys/identity.ts';
import { createInvite, bearerInviteOf } from '../../keys/invite.ts';
import { EVENT_BYTES_MAX } from '../../network/nostr-relays.ts';
import { openJoinPushes, sealJoinPushes } from './sealed-join-pushes.ts';
import { expect, test } from 'vitest';

const ada = createIdentity();
const newTicket = () => bearerInviteOf(ada, createInvite(ada, { until: 0, uses: 50 }));
const tokens = [{ expiresAt: 2_000, authorization: 'vapid t=a.b.c, k=d' }];
const joinPush = {
  name: 'Ada',
  endpoint: 'https://push.invalid/1',
  topic: 'doorbell',
  body: 'AAAA',
  tokens,
};
const dated = { joinPushes: [joinPush], writtenAt: 1_000 };

test('opens with its own invite only', () => {
  const [bearerInvite, other] = [newTicket(), newTicket()];
  const { content, tag } = sealJoinPushes(dated, bearerInvite, ada);
  expect(openJoinPushes(content, bearerInvite)).toEqual(dated);
  expect(openJoinPushes(content, other)).toBeNull();
  expect(sealJoinPushes(dated, other, ada).tag).not.toBe(tag);
});

test('another holder of the link can’t write one', () => {
  const bearerInvite = newTicket();
  expect(
    openJoinPushes(sealJoinPushes(dated, bearerInvite, createIdentity()).content, bearerInvite),
  ).toBeNull();
});

test('pushes that don’t fit are left out, and the size says nothing', () => {
  const bearerInvite = newTicket();
  const joinPushes = Array.from({ length: 3 }, () => ({ ...joinPush, body: 'A'.repeat(7_000) }));
  const { content } = sealJoinPushes({ ...dated, joinPushes }, bearerInvite, ada);
  expect(content.length).toBe(sealJoinPushes(dated, bearerInvite, ada).content.length);
  expect(content.length).toBeLessThan(EVENT_BYTES_MAX);
  expect(openJoinPushes(content, bearerInvite)?.joinPushes).toHaveLength(2);
});
