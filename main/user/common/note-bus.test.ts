import { SILENT } from '../../peer/testing/peers.ts';
import { NoteBus } from './note-bus.ts';
import { encodeNote } from './note-format.ts';
import * as v from 'valibot';
import { expect, test } from 'vitest';

/** A group whose entries 1 to 3 are notes that name their seq. */
function groupWith(handle, cursor = { from: 1, fork: 'id' }) {
  const stored = [1, 2, 3].map((seq) => ({ id: `${seq}`, seq, content: encodeNote({ seq }) }));
  const status = { commit: 3, groupId: 'id' };
  const notes = {
    isClosed: false,
    read: async (_, { from }) => (notes.isClosed ? [] : stored.slice(from - 1)),
    subscribe: () => () => undefined,
  };
  const peer = { notes, status: () => status };
  const group = {
    ref: 'ref',
    hasMembershipEnded: false,
    phase: { kind: 'open', origin: 'id' },
    peerHandle: { newestInstance: peer, status: peer.status },
  };
  const heard = [];
  const bus = new NoteBus({
    channel: 'devices',
    schema: v.object({ seq: v.number() }),
    cursorOf: () => cursor,
    onRead: (_, read) => Object.assign(cursor, read),
    handle: (_, { content: { seq } }) => {
      heard.push(seq);
      return handle(seq);
    },
    store: { later: (_, work) => work(), logger: SILENT },
  });
  return {
    cursor,
    heard,
    notes,
    listen: () => bus.listen([{ session: group, origin: 'id', peer, status }]),
  };
}

test.each([
  ['this fork', 'id', [3]],
  ['an earlier release', undefined, [3]],
  ['another fork', 'other', [1, 2, 3]],
])('with a cursor of %s', async (_, fork, expected) => {
  const { cursor, heard, listen } = groupWith(() => 'done', { from: 3, fork });
  await listen();
  expect([heard, cursor]).toEqual([expected, { from: 4, fork: 'id' }]);
});

test('a note that is put off comes again, and the cursor does not pass it', async () => {
  const { cursor, heard, listen } = groupWith((seq) => (seq === 2 ? 'later' : 'done'));
  await listen();
  await listen();
  expect([heard, cursor.from]).toEqual([[1, 2, 3, 2], 2]);
});

test('a note that throws hides no other', async () => {
  const { heard, listen } = groupWith((seq) => (seq === 1 ? expect.fail('a bug') : 'done'));
  await listen();
  expect(heard).toEqual([1, 2, 3]);
});

test('the cursor stays if the peer has closed before its notes were read', async () => {
  const { cursor, listen, notes } = groupWith(() => 'done');
  notes.isClosed = true;
  await listen();
  expect(cursor.from).toBe(1);
});
