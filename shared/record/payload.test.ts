import { payloadOf } from './payload.ts';
import {
  DELETION,
  EDIT,
  encodeValue,
  FEATURES,
  FILE,
  GROUP_NAME,
  HIDING,
  MEMBER_NAME,
  REACTION,
  TEXT_WITH_REFERENCES,
  TEXT,
} from './record-types.ts';
import { encodeRecord, ERASED } from './record.ts';
import { expect, test } from 'vitest';

const proof = { leafIndex: 0, path: new Uint8Array(0), signature: new Uint8Array(64) };
const ID = '01941f29-7c00-7abc-8def-0123456789ab';

function record(type: number, content: Uint8Array): Uint8Array {
  return encodeRecord({ type, salt: new Uint8Array(16), content }, proof);
}

const photo = {
  digest: 'cd'.repeat(32),
  size: 2_345_678,
  media: 'picture',
  width: 4032,
  height: 3024,
  name: 'Hütte 🛖.jpg',
  thumbnail: webp(64, 48),
} as const;

/** The header of a small WebP picture. */
function webp(width: number, height: number): Uint8Array {
  const bytes = new Uint8Array(40);
  bytes.set(utf8('RIFF'), 0);
  bytes.set(utf8('WEBPVP8X'), 8);
  bytes.set([(width - 1) % 256, (width - 1) >> 8, 0, height - 1], 24);
  return bytes;
}

const ben = { name: 'Ben', who: 'ab'.repeat(32) };
const all = { name: 'all', who: null };

function utf8(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

test.each([
  [record(TEXT, utf8('Grüße 👋')), { kind: 'text', text: 'Grüße 👋' }],
  [record(DELETION, encodeValue(DELETION, { message: ID })), { kind: 'deletion', message: ID }],
  [
    record(
      TEXT_WITH_REFERENCES,
      encodeValue(TEXT_WITH_REFERENCES, { replyTo: ID, text: 'Yes, @Ben.', mentions: [ben] }),
    ),
    { kind: 'text', replyTo: ID, text: 'Yes, @Ben.', mentions: [ben] },
  ],
  [
    record(TEXT_WITH_REFERENCES, encodeValue(TEXT_WITH_REFERENCES, { replyTo: ID, text: 'Yes.' })),
    { kind: 'text', replyTo: ID, text: 'Yes.' },
  ],
  [
    record(FILE, encodeValue(FILE, { file: photo, text: '' })),
    { kind: 'text', text: '', file: photo },
  ],
  [
    record(
      FILE,
      encodeValue(FILE, { file: photo, text: 'Look, @Ben', replyTo: ID, mentions: [ben] }),
    ),
    { kind: 'text', text: 'Look, @Ben', replyTo: ID, mentions: [ben], file: photo },
  ],
  [
    record(EDIT, encodeValue(EDIT, { message: ID, text: 'Hi @all', mentions: [all] })),
    { kind: 'edit', message: ID, text: 'Hi @all', mentions: [all] },
  ],
  [
    record(REACTION, encodeValue(REACTION, { message: ID, emoji: '👩🏽‍💻', isOn: true })),
    { kind: 'reaction', message: ID, emoji: '👩🏽‍💻', isOn: true },
  ],
  [record(GROUP_NAME, utf8('Lake weekend')), { kind: 'group-name', name: 'Lake weekend' }],
  [record(MEMBER_NAME, utf8('Ada')), { kind: 'member-name', name: 'Ada' }],
  [
    record(HIDING, encodeValue(HIDING, { message: ID, isHidden: true })),
    { kind: 'hiding', message: ID, isHidden: true },
  ],
  [
    record(FEATURES, encodeValue(FEATURES, { features: 2 ** 31 + 2, protocol: 7 })),
    { kind: 'features', features: 2 ** 31 + 2, protocol: 7 },
  ],
  [record(FEATURES, Uint8Array.of(0, 0, 0, 6)), { kind: 'features', features: 6, protocol: 4 }],
  [record(TEXT | ERASED, new Uint8Array(16)), { kind: 'erased' }],
])('decodes a payload (%#)', (bytes, said) => {
  expect(payloadOf(bytes)).toEqual(said);
});

test.each([
  ['no record', new Uint8Array(3)],
  ['a text that is not UTF-8', record(TEXT, Uint8Array.of(0xff))],
  [
    'a reference to nothing',
    record(TEXT_WITH_REFERENCES, encodeValue(TEXT_WITH_REFERENCES, { text: 'Yes.' })),
  ],
  [
    'a mention of somebody who is not in the text',
    record(
      TEXT_WITH_REFERENCES,
      encodeValue(TEXT_WITH_REFERENCES, { text: 'Hi Ben', mentions: [ben] }),
    ),
  ],
  [
    'a file with a path',
    record(FILE, encodeValue(FILE, { file: { ...photo, name: 'a/b' }, text: '' })),
  ],
  [
    'a name that is read backwards',
    record(FILE, encodeValue(FILE, { file: { ...photo, name: 'photo\u202egpj.exe' }, text: '' })),
  ],
  [
    'a thumbnail that is large',
    record(FILE, encodeValue(FILE, { file: { ...photo, thumbnail: webp(257, 20) }, text: '' })),
  ],
  [
    'a thumbnail that is no picture',
    record(FILE, encodeValue(FILE, { file: { ...photo, thumbnail: utf8('<svg/>') }, text: '' })),
  ],
  [
    'a file beyond 4 GB',
    record(FILE, encodeValue(FILE, { file: { ...photo, size: 4 * 1024 ** 3 + 1 }, text: '' })),
  ],
])('decodes %s as unknown', (_, bytes) => {
  expect(payloadOf(bytes)).toEqual({ kind: 'unknown' });
});

test.each([
  ['a type of a newer version', record(99, utf8('?'))],
  ['features in five bytes', record(FEATURES, new Uint8Array(5))],
  ['a hiding with more behind it', record(HIDING, new Uint8Array(18))],
  ['a deletion of half an id', record(DELETION, new Uint8Array(8))],
  ['an empty name', record(GROUP_NAME, new Uint8Array(0))],
  ['a blank name', record(MEMBER_NAME, utf8(' \u00a0'))],
  ['a name of two lines', record(GROUP_NAME, utf8('Lake\nweekend'))],
  [
    'two mentions of one name',
    record(
      EDIT,
      encodeValue(EDIT, { message: ID, text: '@Ben', mentions: [ben, { ...all, name: 'Ben' }] }),
    ),
  ],
  [
    'a reaction in words',
    record(REACTION, encodeValue(REACTION, { message: ID, emoji: 'ok', isOn: true })),
  ],
  [
    'a reaction without an emoji',
    record(REACTION, encodeValue(REACTION, { message: ID, emoji: '1', isOn: true })),
  ],
  ['a name that is too long', record(MEMBER_NAME, utf8('a'.repeat(65)))],
])('decodes %s as void', (_, bytes) => {
  expect(payloadOf(bytes)).toEqual({ kind: 'opaque' });
});
