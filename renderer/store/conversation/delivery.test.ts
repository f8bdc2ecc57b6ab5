/** The delivery of the user's (Ann's) messages, from each kind of evidence. */
import { expect, test } from 'vitest';
import { appView, keyOf, member, peer, snapshot, status } from '../../testing/samples.ts';
import { deliveryOf, describeDelivery } from './delivery.ts';
import { LIMITATION } from '../../../shared/features.ts';
import { relayUrlOf } from '../../../shared/mailbox/club-server.ts';

const [ann, ben, chiara, annsPhone, bensPhone] = [1, 2, 3, 4, 5].map(keyOf);
const members = [...status().members, { ...member(4), person: ann }, { ...member(5), person: ben }];
const relays = ['wss://a.example', 'wss://b.example'].map((url) => ({ url, state: 'ok' }));
const mailbox = { state: 'on', relays, unreachable: [], unposted: 0 };
const FINAL = { seq: 7, state: 'final' };

/** Ann is the only one online, in a group with the mailbox, and her message `m5` has no number. */
function shown({ file, group, mail, presence, row, ...part }) {
  const facts = {
    app: appView(),
    status: status({ established: false, leader: null, peers: [], members, mailbox, ...group }),
    presence: { ...snapshot().presence, lastSeen: {}, ...presence },
    deliveries: [{ message: 'm5', leftFor: [], deliveredTo: [], ...mail }],
    files: new Map(file && [['d', { holders: [], isUndelivered: false, ...file }]]),
    ...part,
  };
  const content = { kind: 'text', file: file && { digest: 'd' } };
  const message = { id: 'm5', author: ann, seq: null, state: 'awaiting-quorum', content, ...row };
  const delivery = deliveryOf(facts, message);
  return delivery && describeDelivery(delivery);
}

const [left, received] = [{ leftFor: [ben] }, { deliveredTo: [bensPhone] }];
const fromBen = (part) => ({ lastSeen: { [ben]: { at: 1, storedTo: 0, ...part } } });
const onServers = (part) => ({ mail: { kind: 'stored', copies: 2, receivedBy: [], ...part } });

test.each([
  ['is nowhere else', {}, 'Sending…'],
  [
    'has a file that is too large for the servers',
    { mail: left, file: { isUndelivered: true, mail: { kind: 'too-large' } } },
    'Waits for a connection',
  ],
  ['waits on relays', { mail: left }, 'Sent'],
  ['has expired there, and is not posted again', { mail: { isStranded: true } }, null],
  ['has expired there, and is posted again', { mail: { hasExpired: true } }, 'Sent'],
  ['is on her phone', { mail: { ...left, deliveredTo: [annsPhone] } }, 'Sent'],
  ['is ordered with only her phone connected', { group: { peers: [peer(4)] } }, 'Sending…'],
  ['is ordered with Ben connected', { group: { peers: [peer(2)] } }, 'Sending…'],
  ['Ben has confirmed by id', { presence: fromBen({ holds: ['m5'] }) }, 'Delivered'],
  ['Ben has confirmed by seq', { row: FINAL, presence: fromBen({ confirmedTo: 7 }) }, 'Delivered'],
  [
    'only Ben’s heartbeat covers',
    {
      row: FINAL,
      group: { peers: [peer(2)] },
      mail: { deliveredTo: [ben] },
      presence: fromBen({ confirmedTo: 6 }),
    },
    'Sending…',
  ],
  ['is not tracked yet', { deliveries: [] }, 'Sending…'],
  [
    'her laptop wrote, on her phone',
    { deliveries: [], group: { id: 4, key: annsPhone, person: ann } },
    null,
  ],
  [
    'either of her devices may have written',
    { deliveries: [], row: FINAL, group: { mailbox: { ...mailbox, unposted: 1 } } },
    null,
  ],
  ['has a receipt', { mail: received }, 'Delivered'],
  ['is older than a delivered one', { mail: received, row: { id: 'm4' } }, null],
  ['is older than all that is known', { mail: left, row: { id: 'm4' } }, null],
  [
    'is read without a number',
    { mail: { leftFor: [], deliveredTo: [ben] }, presence: { readOwnTo: { [ben]: 'm6' } } },
    'Read by 1 of 2',
  ],
  [
    'is older than a read mark, but late',
    { mail: left, presence: { readOwnTo: { [ben]: 'm6' } } },
    'Sent',
  ],
  ['is newer than a read mark', { mail: left, presence: { readOwnTo: { [ben]: 'm4' } } }, 'Sent'],
  [
    'is read on two devices of Ben and on her own',
    { row: FINAL, presence: { readReceipts: { [ben]: 7, [bensPhone]: 8, [annsPhone]: 7 } } },
    'Read by 1 of 2',
  ],
  [
    'was read before and after it got its number',
    { row: FINAL, presence: { readReceipts: { [ben]: 7 }, readOwnTo: { [chiara]: 'm5' } } },
    'Read by 2 of 2',
  ],
  [
    'is read in a chat of two',
    { group: { members: members.slice(0, 2) }, presence: { readOwnTo: { [ben]: 'm5' } } },
    'Read',
  ],
  ['has nobody to go to', { row: FINAL, group: { members: members.slice(0, 1) } }, null],
  ['is Ben’s', { mail: received, row: { author: ben } }, null],
  ['has a file that is only here', { mail: received, file: { isUndelivered: true } }, 'Sending…'],
  ['has a file whose state is not loaded', { mail: received, file: {}, files: new Map() }, null],
  [
    'has a file that only her phone is known to have',
    { mail: received, file: { holders: [annsPhone] } },
    null,
  ],
  ['has a file on servers', { mail: received, file: onServers() }, 'Sent'],
  [
    'has a file that has expired there',
    { mail: received, file: { isUndelivered: true, mail: { kind: 'gone' } } },
    'Sent',
  ],
  [
    'is read, with a file on servers',
    { presence: { readOwnTo: { [ben]: 'm5' } }, file: onServers() },
    'Read by 1 of 2',
  ],
  [
    'has a file that was fetched before it expired',
    { mail: received, file: { mail: { kind: 'gone' } } },
    'Delivered',
  ],
  ['is slower than its file', { file: onServers() }, 'Sending…'],
  [
    'has a file that her phone has fetched',
    { mail: received, file: onServers({ receivedBy: [annsPhone] }) },
    'Sent',
  ],
  [
    'has a file that Ben has fetched from a server',
    { mail: received, file: onServers({ receivedBy: [bensPhone] }) },
    'Delivered',
  ],
])('a message that %s', (_, facts, words) => {
  expect(shown(facts)).toBe(words);
});

test.each([
  ['stored', { mail: { deliveredTo: [chiara] } }, 'Sent'],
  ['stored with its file', { mail: received, file: { holders: [chiara] } }, 'Sent'],
  ['not read, but Ben has', { row: FINAL, presence: { readReceipts: { [ben]: 7 } } }, 'Read'],
])('a message that the club server has %s', (_, facts, text) => {
  const server = { ...member(3), admin: true, features: 1 << LIMITATION.oneGroup };
  const url = relayUrlOf({ origin: 'https://club.example', pass: 'ab'.repeat(16) });
  const group = {
    members: members.map((one) => (one.key === chiara ? server : one)),
    peers: [peer(3)],
    mailbox: { ...mailbox, relays: [{ url, state: 'ok' }] },
  };
  expect(shown({ ...facts, group })).toBe(text);
});

test.each([
  ['stored', { mail: { deliveredTo: [chiara] } }, 'Sent'],
  ['stored with its file', { mail: received, file: { holders: [chiara] } }, 'Sent'],
  ['not read, but Ben has', { row: FINAL, presence: { readReceipts: { [ben]: 7 } } }, 'Read'],
  [
    'posted through Ann’s peer',
    { mail: received, row: { content: { kind: 'text', program: 'CI' } } },
    null,
  ],
])('a message that a program has %s', (_, facts, text) => {
  const program = { ...member(3), features: 1 << LIMITATION.program };
  const group = { members: members.map((one) => (one.key === chiara ? program : one)) };
  expect(shown({ ...facts, group })).toBe(text);
});
