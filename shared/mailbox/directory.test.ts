import { idOf, keyOf, memberOf, messageOf } from '../protocol/testing/entries.ts';
import { encodeValue, MAILBOX, MAILBOX_KEY } from '../record/record-types.ts';
import { unsigned } from '../record/testing/unsigned.ts';
import { MailDirectory } from './directory.ts';
import { expect, test } from 'vitest';

const [A, B, C] = ['wss://a.example', 'wss://b.example', 'wss://c.example'];
const admins = new Set([keyOf(1), keyOf(2)]);
const rights = {
  mayChooseServers: (key: string) => admins.has(key),
  mayChooseServersAt: (key: string) => admins.has(key),
  isAuthorised: (key: string) => key !== keyOf(9),
};
const directory = () =>
  new MailDirectory({
    hasValidSignature: () => true,
    verify: (_key, _bytes, signature) => signature[0] === 1,
  });
const record = (n: number, author: number, type: number, content: Uint8Array) => ({
  ...messageOf(n, author),
  seq: n,
  body: unsigned(type, content),
});
const choice = (n: number, author: number, relays: string[]) =>
  record(n, author, MAILBOX, encodeValue(MAILBOX, { relays }));
const keys = (n: number, author: number, of: number | null, hasValidSignature = true) => {
  const signature = new Uint8Array(64).fill(Number(hasValidSignature));
  const published =
    of === null
      ? null
      : { member: { ...memberOf(of), address: '' }, nostr: keyOf(n), box: keyOf(n), signature };
  return record(n, author, MAILBOX_KEY, encodeValue(MAILBOX_KEY, { keys: published }));
};

test('only admins choose relays, and pending choices count together until the log decides', () => {
  const mail = directory();
  const [first, second, stranger] = [choice(1, 1, [A]), choice(2, 2, [B]), choice(3, 3, [C])];
  for (const one of [first, second, stranger]) mail.applyPending(one);
  expect(mail.relays(rights)).toEqual([A, B]);
  for (const one of [first, second, stranger]) mail.applyFinal(one, rights);
  expect(mail.relays(rights)).toEqual([B]);
});

const replacedIn = (mail, pending = []) =>
  mail.replaced(rights, () => pending).map(({ by, relays }) => [relays, by.map(({ ids }) => ids)]);

test('replaced relays are remembered, but not once the mailbox is off', () => {
  const mail = directory();
  for (const one of [choice(1, 1, [A]), choice(2, 1, [B])]) mail.applyFinal(one, rights);
  expect([mail.relays(rights), replacedIn(mail)]).toEqual([[B], [[[A], [[idOf(2)]]]]]);
  mail.applyPending(choice(3, 1, []));
  expect([mail.relays(rights), replacedIn(mail)]).toEqual([[], []]);
  mail.applyPending(choice(4, 1, [C]));
  expect(replacedIn(mail)).toEqual([[[], [[idOf(4)]]]]);
});

test('a pending choice is covered by its author’s later records, and a union by all its parts', () => {
  const mail = directory();
  const pending = [choice(1, 1, [A]), choice(2, 1, [B]), choice(3, 2, [C]), messageOf(4, 1, 2)];
  for (const one of pending) mail.applyPending(one);
  const by = [[idOf(2), idOf(4)], [idOf(3)]];
  expect(replacedIn(mail, pending)).toEqual([A, B, C].map((relay) => [[relay], by]));
});

test('at most 24 relays are in use', () => {
  const mail = directory();
  for (let n = 1; n <= 40; n++) mail.applyFinal(choice(n, 1, [`wss://r${n}.example`]), rights);
  const lengths = replacedIn(mail).map(([relays]) => relays.length);
  expect(lengths).toEqual([0, ...Array(23).fill(1)]);
});

test('another member can publish a device’s first keys, but neither forge them nor undo a withdrawal', () => {
  const mail = directory();
  mail.applyPending(keys(1, 1, 3, false));
  expect(mail.deviceOf(keyOf(3))).toBeNull();
  mail.applyPending(keys(2, 1, 3));
  expect(mail.deviceOf(keyOf(3))?.publishedBy).toBe(keyOf(1));
  mail.applyPending(keys(3, 3, null));
  mail.applyPending(keys(4, 1, 3));
  mail.applyFinal(keys(2, 1, 3), rights);
  expect(mail.deviceOf(keyOf(3))).toBeNull();
});

test('removed and departed members have no devices', () => {
  const mail = directory();
  for (const id of [1, 2, 9]) mail.applyFinal(keys(id, id, id), rights);
  const isCurrentMember = (key) => rights.isAuthorised(key) && key !== keyOf(2);
  expect(mail.devices({ isCurrentMember }).map(({ member }) => member.id)).toEqual([1]);
});
