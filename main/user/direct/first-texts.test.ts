/** Who can open the note with a chat's first texts. */
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { ok } from '../../../shared/util/result.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import type { SentChatInvitation } from './direct-store.ts';
import { sendFirstTexts } from './first-texts.ts';
import { expect, test, vi } from 'vitest';

test('first texts are not sealed for a device that was retired after its invitation', async () => {
  const [ada, ben, stolen] = [keyOf(1), keyOf(2), keyOf(3)];
  const rows = [{ kind: 'text', id: 'hello', text: 'Hello' }];
  const chat = {
    origin: 'ab'.repeat(16),
    status: { key: ada },
    session: {
      openGroup: { conversation: { query: async () => rows } },
      snapshot: () => ({ pending: [] }),
    },
    peer: { history: { find: async () => ({ author: ada }) } },
  };
  const write = vi.fn<(...args: unknown[]) => Promise<unknown>>(async () => ok('note'));
  const members = [{ key: ben }, { key: stolen, person: ben, excluded: true, retired: true }];
  const carrier = { status: { members }, peer: { notes: { write } } };
  const offer: SentChatInvitation = {
    group: 'cd'.repeat(16),
    person: ben,
    told: [ben, stolen],
    rivals: [],
  };
  await sendFirstTexts(
    chat as unknown as ActiveMembership,
    carrier as unknown as ActiveMembership,
    offer,
  );
  expect(write.mock.calls).toEqual([['direct', expect.anything(), { to: [ben], boxes: [] }]]);
});
