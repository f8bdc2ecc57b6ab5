/** How a conversation tracks pending messages. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { idOf, keyOf } from '../../../shared/protocol/testing/entries.ts';
import { NOTHING_DECIDED } from '../../../shared/view/fold.ts';
import { BY_POSITION } from '../../../shared/view/pending-order.ts';
import { says, story } from '../../../shared/view/testing/log-builder.ts';
import { NO_CLOCKS } from '../../../shared/view/written-at.ts';
import { packEntries } from '../storage/write-codec.ts';
import { Conversation } from './conversation.ts';
import { localViews } from './testing/local-views.ts';

test('a message stays pending until it is final, even if the leader reuses its id for another entry', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-conversation-'));
  const log = story([1], [1, 2], says(7, 2, 'Who comes?')).map((entry) =>
    entry.seq === 2 ? { ...entry, id: idOf(7) } : entry,
  );
  let final = 1;
  const conversation = new Conversation({
    folder,
    group: new Uint8Array(16).fill(7),
    self: keyOf(1),
    commit: final,
    readTo: 1,
    isCut: false,
    joined: () => 1,
    order: () => BY_POSITION,
    isBehind: () => false,
    views: localViews,
    read: async (from) => ({
      packed: packEntries(log.slice(from - 1, final)),
      decided: NOTHING_DECIDED,
      clocks: NO_CLOCKS,
    }),
    clocks: () => NO_CLOCKS,
    changed: () => undefined,
    counted: () => undefined,
    heard: () => undefined,
    corrected: () => undefined,
    turned: () => undefined,
    reading: () => ({ topics: [], readIn: {}, muted: [] }),
    isAdmin: () => false,
    onFailed: ({ message }) => expect.unreachable(message),
  });
  const said = { kind: 'text', text: 'Who comes?' } as const;
  const waiting = { id: idOf(7), author: keyOf(2), sentAt: 7, n: null, said };
  await conversation.begin([waiting]);
  for (const [seq, left] of [
    [2, 1],
    [3, 0],
  ] as const) {
    final = seq;
    conversation.addFinal(log.slice(seq - 1, seq));
    await vi.waitFor(() => expect(conversation.now.seq).toBe(seq));
    expect(conversation.waiting).toHaveLength(left);
  }
  await conversation.close();
  rmSync(folder, { recursive: true });
});
