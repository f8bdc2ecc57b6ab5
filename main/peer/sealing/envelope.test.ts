import { runtime } from '#platform/runtime';
import { DEVICES_MAX } from '../../../shared/mailbox/directory.ts';
import { PROTOCOL } from '../../../shared/protocol-number.ts';
import { memberOf } from '../../../shared/protocol/testing/entries.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { err, ok } from '../../../shared/util/result.ts';
import { identityFromPrivateKey } from '../keys/identity.ts';
import { EVENT_BYTES_MAX } from '../network/nostr-relays.ts';
import { envelopeCapacity, Sealer } from './envelope.ts';
import { fragmentsOf, LetterAssembler } from '../mailbox/fragments.ts';
import { type MailIdentity, mailIdentityOf } from './mail-identity.ts';
import { createRequire } from 'node:module';
import { describe, expect, onTestFinished, test, vi } from 'vitest';

const sodium = createRequire(import.meta.url)('sodium-native');
const [ada, ben, eve] = [1, 2, 3].map((n) =>
  mailIdentityOf(identityFromPrivateKey(new Uint8Array(32).fill(n))),
) as [MailIdentity, MailIdentity, MailIdentity];
const text = encodeUtf8('see you at eight');

test('only the recipients open an envelope', () => {
  const envelope = new Sealer(ada).seal(text, [ada.box, ben.box]);
  for (const one of [ada, ben])
    expect(new Sealer(one).open(envelope)).toEqual(
      ok({ box: ada.box, openedWith: one.box, content: text }),
    );
  expect(new Sealer(eve).open(envelope)).toEqual(err('not-for-us'));
});

test('an old envelope opens whose box uses the flipped nonce', () => {
  const envelope = Buffer.from(new Sealer(ada).seal(text, [ben.box]));
  const [sender, box] = [envelope.subarray(1, 33), envelope.subarray(58, 106)];
  const nonce = Buffer.from(envelope.subarray(33, 57));
  const [key, secret] = [Buffer.alloc(32), Buffer.from(ben.boxSecret)];
  expect(sodium.crypto_box_open_easy(key, box, nonce, sender, secret)).toBe(true);
  nonce[23] ^= 1;
  sodium.crypto_box_easy(box, key, nonce, sender, secret);
  expect(new Sealer(ben).open(envelope)).toEqual(
    ok({ box: ada.box, openedWith: ben.box, content: text }),
  );
});

test('libsodium opens an envelope with crypto_box and crypto_secretbox', () => {
  const envelope = Buffer.from(new Sealer(ada).seal(text, [ben.box]));
  const [sender, nonce, box, sealed] = [
    envelope.subarray(1, 33),
    envelope.subarray(33, 57),
    envelope.subarray(58, 106),
    envelope.subarray(106),
  ];
  const [key, padded] = [Buffer.alloc(32), Buffer.alloc(sealed.length - 16)];
  expect(sodium.crypto_box_open_easy(key, box, nonce, sender, Buffer.from(ben.boxSecret))).toBe(
    true,
  );
  expect(sodium.crypto_secretbox_open_easy(padded, sealed, nonce, key)).toBe(true);
  expect(padded.subarray(4, 4 + padded.readUInt32BE()).toString()).toBe('see you at eight');
});

test('envelopes have one of five sizes, up to 32 KiB with 150 recipients', () => {
  const sealer = new Sealer(ada);
  const sizes = Array.from(
    { length: 65 },
    (_, i) => sealer.seal(new Uint8Array(i * 500), [ben.box]).length,
  );
  expect([...new Set(sizes)]).toEqual([2_048, 4_096, 8_192, 16_384, 32_768]);
  const everybody = Array<string>(DEVICES_MAX).fill(ben.box);
  expect(sealer.seal(new Uint8Array(envelopeCapacity(DEVICES_MAX)), everybody)).toHaveLength(
    EVENT_BYTES_MAX,
  );
});

test.each([
  '00'.repeat(32),
  `01${'00'.repeat(31)}`,
  'e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800',
])('nothing is sealed for the key of low order %s', (box) => {
  const sealer = new Sealer(ada);
  expect(sealer.seal(text, [box, ben.box])[57]).toBe(1);
});

test('each new shared key is prepared in a task of its own, and only once', async () => {
  const sealer = new Sealer(ada);
  const tasks = vi.spyOn(runtime, 'setImmediate');
  onTestFinished(() => tasks.mockRestore());
  await sealer.prepare([ben.box, eve.box]);
  await sealer.prepare([ada.box, ben.box, eve.box]);
  expect(tasks).toHaveBeenCalledTimes(3);
});

test('a changed byte anywhere makes an envelope unreadable', () => {
  const envelope = new Sealer(ada).seal(text, [ben.box]);
  const sealer = new Sealer(ben);
  for (let at = 0; at < envelope.length; at += 13)
    expect(sealer.open(envelope.with(at, (envelope[at] as number) ^ 1)).ok).toBe(false);
});

describe('fragments', () => {
  const receipt = {
    commit: 3,
    promised: { number: 1, leader: 1 },
    coveredTo: 3,
    ackRanges: [],
    wantsRefill: false,
    readTo: 0,
  };
  const letter = {
    protocol: PROTOCOL,
    groupId: new Uint8Array(16),
    sender: { ...memberOf(1), key: ada.identity.publicKey },
    sentAt: 5,
    receipt,
    recipients: [7],
    segment: null,
    checkpoints: [],
    messages: [],
    fork: new Uint8Array(2_500),
    welcome: null,
  };
  const assemble = (fragments: readonly Uint8Array[]) => {
    const assembler = new LetterAssembler();
    return fragments.map(
      (content, i) =>
        assembler.add({ author: ada.nostr, id: `${i}` }, { box: ada.box, content })?.letter ?? null,
    );
  };

  test('make up the letter in any order, also with duplicates', () => {
    const [a, b, c] = fragmentsOf(letter, ada.identity, 1_000) as Uint8Array[];
    expect(assemble([c, a, a, b] as Uint8Array[])).toMatchObject([null, null, null, letter]);
  });

  test('of a backlog make up every letter, although each relay has only some of them', () => {
    const letters = Array.from({ length: 100 }, () => fragmentsOf(letter, ada.identity, 2_000));
    const byRelay = [0, 1].flatMap((index) => letters.map((all) => all[index] as Uint8Array));
    expect(assemble(byRelay).filter((one) => one !== null)).toHaveLength(100);
  });

  test('that one sender never completes evict only its own', () => {
    const assembler = new LetterAssembler();
    const add = ({ box, nostr }: MailIdentity, content: Uint8Array | undefined) =>
      assembler.add({ author: nostr, id: '' }, { box, content: content as Uint8Array });
    const [own, flooded] = [ada, eve].map(({ identity }) =>
      fragmentsOf(
        { ...letter, sender: { ...letter.sender, key: identity.publicKey } },
        identity,
        2_000,
      ),
    ) as [Uint8Array[], Uint8Array[]];
    add(ada, own[0]);
    add(eve, flooded[0]);
    for (let i = 0; i < 2_000; i++) add(eve, Uint8Array.of(i >> 8, i, 0, 0, 0, 0, 0, 0, 0, 2));
    expect([add(ada, own[1]) !== null, add(eve, flooded[1]) !== null]).toEqual([true, false]);
  });

  test('that another member has signed make up nothing', () => {
    expect(assemble(fragmentsOf(letter, eve.identity, 9_000))).toEqual([null]);
  });
});
