import { DESCRIPTION_LENGTH_MAX, PINS_MAX } from '../../../../shared/record/group-info-limits.ts';
import { createIdentity } from '../../keys/identity.ts';
import { createInvite, bearerInviteOf } from '../../keys/invite.ts';
import { EVENT_BYTES_MAX } from '../../network/nostr-relays.ts';
import { openInvitePreview, sealInvitePreview } from './sealed-preview.ts';
import { expect, test } from 'vitest';

const ada = createIdentity();
const newTicket = () => bearerInviteOf(ada, createInvite(ada, { until: 0, uses: 50 }));
const preview = { description: 'Tuesdays at 7', pins: [{ author: 'Zoë', text: 'Bring 🎼' }] };
const tokens = [{ expiresAt: 2_000, authorization: 'vapid t=a.b.c, k=d' }];
const joinPush = {
  name: 'Ada',
  endpoint: 'https://push.invalid/1',
  topic: 'doorbell',
  body: 'AAAA',
  tokens,
};
const dated = { preview, joinPushes: [joinPush], writtenAt: 1_000 };

test('opens with its own invite only', () => {
  const [bearerInvite, other] = [newTicket(), newTicket()];
  const { content, tag } = sealInvitePreview(dated, bearerInvite, ada);
  expect(openInvitePreview(content, bearerInvite)).toEqual(dated);
  expect(openInvitePreview(content, other)).toBeNull();
  expect(sealInvitePreview(dated, other, ada).tag).not.toBe(tag);
});

test('another holder of the link can’t write one', () => {
  const bearerInvite = newTicket();
  expect(
    openInvitePreview(
      sealInvitePreview(dated, bearerInvite, createIdentity()).content,
      bearerInvite,
    ),
  ).toBeNull();
});

test('the largest keeps the description and the latest pins, at the size of the smallest', () => {
  const bearerInvite = newTicket();
  const description = '🎼'.repeat(DESCRIPTION_LENGTH_MAX);
  const pins = Array.from({ length: PINS_MAX }, (_, n) => ({
    author: `${n}`,
    text: '語'.repeat(20_000),
  }));
  const { content } = sealInvitePreview(
    { ...dated, preview: { description, pins } },
    bearerInvite,
    ada,
  );
  expect(content.length).toBe(sealInvitePreview(dated, bearerInvite, ada).content.length);
  expect(content.length).toBeLessThan(EVENT_BYTES_MAX);
  expect(openInvitePreview(content, bearerInvite)?.preview).toEqual({
    description,
    pins: pins.slice(0, 7).map(({ author }) => ({ author, text: `${'語'.repeat(999)}…` })),
  });
});

test.each([
  ['many texts', Array(8).fill(4_000), 6],
  ['the longest text', [65_536], 1],
])('an intro of %s keeps the newest, and is not whole', (_, lengths, kept) => {
  const bearerInvite = newTicket();
  const texts = lengths.map((length, sentAt) => ({ sentAt, text: 'a'.repeat(length) }));
  const intro = { name: 'Ada', colour: 3, texts, isWhole: true };
  const { content } = sealInvitePreview(
    { ...dated, preview: { ...preview, intro } },
    bearerInvite,
    ada,
  );
  expect(openInvitePreview(content, bearerInvite)?.preview.intro).toMatchObject({
    isWhole: false,
    texts: texts.slice(-kept).map(({ sentAt }) => ({ sentAt })),
  });
});
