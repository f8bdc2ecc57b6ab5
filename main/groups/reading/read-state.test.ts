import { expect, test, vi } from 'vitest';
import { ReadState } from './read-state.ts';

test.each([
  ['does not mark the missing ones as read', 57, { ada: 'a1' }],
  ['is marked on a device without a history', 0, { ada: 'a3', ben: 'b2' }],
])('a message that is read behind a gap %s', (_, seq, readPending) => {
  const pending = [
    { author: 'ada', id: 'a1' },
    { author: 'ada', id: 'a3', isDetached: true },
    { author: 'ben', id: 'b2', isDetached: true },
  ];
  const conversation = { pending, unread: { withoutAside: (all) => all, markRead: vi.fn() } };
  const updateSettingsLater = vi.fn();
  new ReadState({ conversation, updateSettingsLater }, vi.fn()).markRead({ seq });
  expect(updateSettingsLater).toHaveBeenCalledWith({ readTo: seq, readPending });
});
