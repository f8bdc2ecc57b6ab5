/** Stored bytes never change their meaning. testdata/contents.json has contents as released builds wrote them, with their values. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { idOf, keyOf } from '../protocol/testing/entries.ts';
import { payloadOf } from './payload.ts';
import * as types from './record-types.ts';
import { decodeValue, encodeValue } from './record-types.ts';
import { unsigned } from './testing/unsigned.ts';

const bytesOf = (hex: string): Uint8Array => Uint8Array.from(Buffer.from(hex, 'hex'));

const frozen: [type: number, hex: string, value: unknown][] = JSON.parse(
  readFileSync(new URL('testdata/contents.json', import.meta.url), 'utf8'),
  (_, value) =>
    /^0x[\da-f]*$/.test(value) && !Array.isArray(value) ? bytesOf(value.slice(2)) : value,
);

test('frozen contents decode to their values, and these encode to the same bytes', () => {
  expect(new Set(frozen.map(([type]) => type)).size).toBe(73);
  for (const [type, hex, value] of frozen) {
    expect(decodeValue(type, bytesOf(hex)), `${type} ${hex}`).toStrictEqual(value);
    expect(encodeValue(type, value), `${type} ${hex}`).toStrictEqual(bytesOf(hex));
  }
});

const message = idOf(1);
const option = { label: '', seats: 0 };
const repeated = <Item>(length: number, item: Item): Item[] => Array.from({ length }, () => item);

test.each([
  ['GROUP_NAME', 64, (n) => ({ name: 'a'.repeat(n) })],
  ['MEMBER_NAME', 64, (n) => ({ name: '€'.repeat(n) })],
  [
    'LIST',
    100,
    (n) => ({ text: '?', list: { style: 'poll', isSingle: true, options: repeated(n, option) } }),
  ],
  ['LIST_PICK', 100, (n) => ({ message, option: n, isOn: true })],
  ['MAILBOX', 8, (n) => ({ relays: repeated(n, 'wss://a.example') })],
  ['MAILBOX', 200, (n) => ({ relays: ['wss://'.padEnd(n, 'a')] })],
  ['FILE_SERVERS', 4, (n) => ({ servers: repeated(n, 'https://a').map((url, i) => url + i) })],
  ['BLOB_POINTER', 100, (n) => ({ target: message, parts: repeated(n, keyOf(1)) })],
  ['ADMIN_DELETION', 32, (n) => ({ message, by: keyOf(1), additions: repeated(n, message) })],
])('%s keeps its limit of %i', (name, limit, valueWith) => {
  const type = Reflect.get(types, name);
  const decoded = (n: number) => decodeValue(type, encodeValue(type, valueWith(n)));
  expect([decoded(limit), decoded(limit + 1)]).toEqual([valueWith(limit), null]);
});

test('an invite or an admission is malformed under a type that its terms do not belong to', () => {
  const families = [
    [types.INVITE, types.DEVICE_INVITE, types.APPROVAL_INVITE],
    [types.ADMISSION, types.DEVICE_ADMISSION],
  ];
  for (const family of families) {
    for (const [type, hex] of frozen.filter(([one]) => family.includes(one)))
      expect(family.filter((other) => decodeValue(other, bytesOf(hex)) !== null)).toEqual([type]);
  }
});

test('the update notice of an old log gets no row', () => {
  expect(payloadOf(unsigned(types.UPDATE_NOTICE, new Uint8Array(0)))).toEqual({ kind: 'opaque' });
});
