import { expect, test, vi } from 'vitest';
import { isRead, threadPlace } from '../../../shared/read-marks.ts';
import { readMarksOf, ReadState } from './read-state.ts';

test.each([
  ['does not mark the missing ones as read', 57, { ada: 'a1' }],
  ['is marked on a device without a history', 0, { ada: 'a3', ben: 'b2' }],
])('a message that is read behind a gap %s', (_, seq, readPending) => {
  const pending = [
    { author: 'ada', id: 'a1' },
    { author: 'ada', id: 'a3', isDetached: true },
    { author: 'ben', id: 'b2', isDetached: true },
  ];
  const unread = { markPendingRead: () => pending, recountSoon: vi.fn() };
  const groupSettings = {};
  const updateSettingsLater = (change) => Object.assign(groupSettings, change);
  const conversation = { pending, pendingRows: pending, unread };
  const context = { conversation, groupSettings, lastStatus: null, updateSettingsLater };
  new ReadState(context, vi.fn()).markRead({ seq });
  expect([groupSettings.readTo, groupSettings.readPending]).toEqual([seq, readPending]);
});

test('the group’s mark that 72161344e has stored covers neither muted topics nor threads', () => {
  const groupSettings = {
    readTo: 20,
    readIn: { ahead: 30, behind: 5, opened: 15, [threadPlace('read')]: 12 },
    muted: ['muted', 'opened', 'fresh'],
    mutedSince: { muted: 10, opened: 10 },
  };
  const ids = ['ahead', 'behind', 'plain', 'muted', 'opened', 'fresh'];
  const lastStatus = { members: [], topics: ids.map((id) => ({ id })) };
  const marks = readMarksOf({ groupSettings, lastStatus });
  const places = [
    {},
    ...ids.map((topic) => ({ topic })),
    ...['read', 'other'].map((threadRoot) => ({ threadRoot, staysInThread: true })),
  ];
  const seqs = Array.from({ length: 40 }, (_, seq) => seq);
  expect(places.map((place) => seqs.findLast((seq) => isRead(marks, { ...place, seq })))).toEqual([
    20, 30, 20, 20, 10, 15, 20, 12, 0,
  ]);
});
