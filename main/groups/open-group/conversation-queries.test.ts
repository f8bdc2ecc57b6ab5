import { expect, test } from 'vitest';
import { ConversationQueries } from './conversation-queries.ts';

/** 500 hits, the newest first. Ada has written every hundredth, and Eve all others. */
const HITS = Array.from({ length: 500 }, (_, at) => ({
  row: { kind: 'text', rowIndex: 500 - at, author: at % 100 === 99 ? 'ada' : 'eve', writtenAt: 1 },
}));

const queries = new ConversationQueries({
  blocks: () => ({ blocked: ['eve'] }),
  peerHandle: { status: () => ({ members: [] }) },
  conversation: {
    pending: [],
    query: async ({ before, limit }) => ({
      hits: HITS.filter(({ row }) => row.rowIndex < (before ?? Infinity)).slice(0, limit),
    }),
  },
});

test.each([
  [null, [401, 301, 201]],
  [201, [101, 1]],
])('a page of hits before row %s is full without a blocked member’s', async (before, rows) => {
  const { hits } = await queries.search({ query: 'a', before, limit: 3 });
  expect(hits.map(({ row }) => row.rowIndex)).toEqual(rows);
});
