import type { Message } from '../protocol/types.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { compactionKeyOf } from './context.ts';
import {
  DEPARTURE,
  encodeValue,
  MAILBOX_KEY,
  MEMBER_NAME,
  REMOVAL,
  REVOCATION,
  TEXT,
} from './record-types.ts';
import { unsigned } from './testing/unsigned.ts';
import { expect, test } from 'vitest';

const author = 'ab'.repeat(32);

function slotsOf(type: number, content: Uint8Array): readonly (string | null)[] {
  const record: Message = {
    id: 'id',
    author,
    after: null,
    sentAt: 0,
    body: unsigned(type, content),
  };
  return [compactionKeyOf(record, 'catch-up'), compactionKeyOf(record, 'welcome')];
}

test('a catch-up and a welcome both get every removal, and the latest name of a member', () => {
  expect(slotsOf(REMOVAL, encodeValue(REMOVAL, { who: author }))).toEqual(['id', 'id']);
  expect(slotsOf(MEMBER_NAME, encodeUtf8('Ada'))).toEqual([`name ${author}`, `name ${author}`]);
});

test('only a welcome gets mail keys, and a departure in place of the name', () => {
  expect(slotsOf(MAILBOX_KEY, encodeValue(MAILBOX_KEY, { keys: null }))).toEqual([
    null,
    `key ${author}`,
  ]);
  expect(slotsOf(DEPARTURE, new Uint8Array(0))).toEqual([null, `name ${author}`]);
});

test('neither gets a text or a revocation', () => {
  expect(slotsOf(TEXT, encodeUtf8('Hello'))).toEqual([null, null]);
  expect(slotsOf(REVOCATION, encodeValue(REVOCATION, { inviteKey: author }))).toEqual([null, null]);
});

test('a malformed name does not replace a valid one', () => {
  expect(slotsOf(MEMBER_NAME, Uint8Array.of(0xff))).toEqual([null, null]);
});
