/** Messages that are not final, in the exports for people. */
import { idOf, keyOf } from '../../shared/protocol/testing/entries.ts';
import { withPending } from '../view/export-source.ts';
import { plainTextOf } from './plain-text.ts';
import { webPageOf } from './web-page.ts';
import { expect, test, vi } from 'vitest';

const FINAL = {
  kind: 'text',
  text: 'Regretted',
  id: idOf(1),
  author: keyOf(1),
  writtenAt: 0,
  rowIndex: 1,
  seq: 4,
};
const pending = (n, payload) => ({
  id: idOf(n),
  author: keyOf(1),
  sentAt: n,
  writtenAt: n,
  provisionalSeq: null,
  payload,
});

function sourceWith(messages, findRows = async () => []) {
  const names = new Map([[keyOf(1), 'Ada']]);
  const readRows = async () => [FINAL];
  return withPending(
    { title: 'Trip', names, rowCount: 1, readRows, findRows, onRead: () => {} },
    messages,
  );
}

test.for([plainTextOf, webPageOf])(
  'an export marks pending messages, and applies their deletions',
  async (write) => {
    const source = sourceWith([
      pending(2, { kind: 'text', text: 'Lunch?' }),
      pending(3, { kind: 'text', text: 'At one', replyTo: idOf(2) }),
      pending(4, { kind: 'deletion', message: idOf(1) }),
    ]);
    const text = (await Array.fromAsync(write(source))).join('');
    expect(text.match(/Regretted|Lunch|At one|#0|#n0/g)).toEqual(['Lunch', 'At one']);
    expect(text.match(/not final/g)).toHaveLength(2);
  },
);

test.for([plainTextOf, webPageOf])(
  'an export has every answer, and names its thread',
  async (write) => {
    const answer = { kind: 'text', text: 'At one', thread: idOf(2), isThreadOnly: true };
    const source = sourceWith([pending(2, { kind: 'text', text: 'Lunch?' }), pending(3, answer)]);
    const text = (await Array.fromAsync(write(source))).join('');
    expect(text.match(/Lunch|in the thread of|At one/g)).toEqual([
      'Lunch',
      'in the thread of',
      'At one',
    ]);
  },
);

test('10,000 pending replies are exported with one query for each 500', async () => {
  const findRows = vi.fn(async () => []);
  const replies = Array.from({ length: 10_000 }, (_, i) =>
    pending(i + 2, { kind: 'text', text: 'Yes', replyTo: idOf(i + 1) }),
  );
  const text = (await Array.fromAsync(plainTextOf(sourceWith(replies, findRows)))).join('');
  expect([text.match(/Yes/g).length, findRows.mock.calls.length]).toEqual([10_000, 20]);
});

test.for([plainTextOf, webPageOf])(
  'an export sets a program apart from its member',
  async (write) => {
    const source = sourceWith([
      pending(2, { kind: 'text', text: 'Built', program: '<Ada>' }),
      pending(3, { kind: 'text', text: 'Thanks', replyTo: idOf(2) }),
    ]);
    const text = (await Array.fromAsync(write(source))).join('');
    const name = write === webPageOf ? '&lt;Ada&gt;' : '<Ada>';
    expect(text.split(`Program “${name}” via Ada`)).toHaveLength(3);
  },
);

test.for([plainTextOf, webPageOf])(
  'an export has nothing of a message that has fallen due since it began',
  async (write) => {
    const due = { ...FINAL, expiresAt: Date.now() - 1 };
    const names = new Map([[keyOf(1), 'Ada']]);
    const rows = async () => [due];
    const source = withPending(
      { title: 'Trip', names, rowCount: 1, readRows: rows, findRows: rows, onRead: () => {} },
      [
        { ...pending(2, { kind: 'text', text: 'Lunch?' }), expiresAt: due.expiresAt },
        pending(3, { kind: 'text', text: 'At one', replyTo: idOf(2) }),
        { ...pending(4, { kind: 'text', text: 'Why?', replyTo: idOf(1) }), expiresAt: Infinity },
      ],
    );
    const text = (await Array.fromAsync(write(source))).join('');
    expect(text.match(/Regretted|Lunch|At one|Why/g)).toEqual(['At one', 'Why']);
  },
);
