/** Tests of screen reader announcements for new messages. */
import { act, cleanup, screen } from '@testing-library/react';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Row } from '../../../shared/view/row.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  changeTo,
  conversationOf,
  joinedRow,
  snapshot,
  keyOf,
  member,
  status,
  textRow,
  textRows,
  waitingMessage,
} from '../../testing/samples.ts';

afterEach(cleanup);

const before = snapshot({ conversation: conversationOf(textRows(1, 2)) });

const photo = {
  digest: 'd',
  size: 1,
  media: 'picture',
  width: 1,
  height: 1,
  name: 'IMG_1.jpg',
  thumbnail: new Uint8Array(),
};

/** The text of all polite live regions, which excludes the list itself. */
function said(): string {
  const regions = screen.getAllByRole('status');
  return regions
    .filter((region) => region.getAttribute('aria-live') === 'polite')
    .map((region) => region.textContent)
    .join();
}

test.each<[string, readonly Row[], string]>([
  ['one message', [textRow(3, { text: 'hello' })], 'Ben Okafor: hello'],
  [
    'a few, each by its author',
    [textRow(3, { text: 'hello' }), textRow(4, { author: keyOf(3), text: 'hi' })],
    'Ben Okafor: hello. Chiara: hi',
  ],
  [
    'a long one, which is cut',
    [textRow(3, { text: 'x'.repeat(301) })],
    `Ben Okafor: ${'x'.repeat(300)}`,
  ],
  ['a photo without words', [textRow(3, { text: '', file: photo })], 'Ben Okafor: Photo'],
  ['a photo with words', [textRow(3, { text: 'Look', file: photo })], 'Ben Okafor: Photo, Look'],
  [
    'a file',
    [textRow(3, { text: '', file: { ...photo, media: 'file', name: 'Plan.pdf' } })],
    'Ben Okafor: Plan.pdf',
  ],
  ['neither markup nor a quote', [textRow(3, { text: '> Who?\n\n**Me**' })], 'Ben Okafor: Me'],
  ['more than a few, by their number', textRows(3, 6), '4 new messages'],
  [
    'very many, without counting joins',
    [...textRows(3, 33), joinedRow(34, [3])],
    '31 new messages',
  ],
  ['no own message', [textRow(3, { author: keyOf(1) })], ''],
  ['no join', [joinedRow(3, [3])], ''],
])('announces %s', async (_what, news, words) => {
  const fake = createFakeBridge({ snapshot: before });
  renderApp(fake);
  const list = await screen.findByRole('log', { name: 'Conversation' });
  // Neither rows mounted by scrolling nor the initial conversation are announced.
  expect([list.getAttribute('aria-live'), said()]).toEqual(['off', '']);
  act(() => fake.emit('rows-changed', changeTo(...news)));
  expect(said()).toBe(words);
});

test('what was announced does not stay in the page beside its row', async () => {
  const fake = createFakeBridge({ snapshot: before });
  renderApp(fake);
  await screen.findByRole('log', { name: 'Conversation' });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  act(() => fake.emit('rows-changed', changeTo(textRow(3, { text: 'hello' }))));
  expect(said()).toBe('Ben Okafor: hello');
  act(() => void vi.advanceTimersByTime(10_000));
  expect(said()).toBe('');
});

test('announces a message when it appears, and not again when it becomes final', async () => {
  const fake = createFakeBridge({ snapshot: before });
  renderApp(fake);
  await screen.findByRole('log', { name: 'Conversation' });
  const message = waitingMessage('morning', { author: keyOf(2), provisionalSeq: 1 });
  act(() => fake.emit('message-pending', [message]));
  expect(said()).toBe('Ben Okafor: morning');
  act(() => fake.emit('rows-changed', changeTo(textRow(3, { text: 'and hello' }))));
  expect(said()).toBe('Ben Okafor: and hello');
  act(() => fake.emit('rows-changed', changeTo(textRow(4, { id: message.id, text: 'morning' }))));
  expect(said()).toBe('Ben Okafor: and hello');
});

test('names an author whose name arrives after the message, and ignores a later rename', async () => {
  const fake = createFakeBridge({ snapshot: before });
  renderApp(fake);
  await screen.findByRole('log', { name: 'Conversation' });
  act(() => fake.emit('rows-changed', changeTo(textRow(3, { author: keyOf(9), text: 'hi' }))));
  expect(said()).toBe('Somebody new: hi');
  for (const name of ['Tom', 'Thomas']) {
    const members = [...status().members, { ...member(9), name }];
    act(() => fake.emit('status-changed', status({ members })));
    expect(said()).toBe('Tom: hi');
  }
});

test('announces the same words again for a second message, but not for a new status', async () => {
  const fake = createFakeBridge({ snapshot: before });
  renderApp(fake);
  await screen.findByRole('log', { name: 'Conversation' });
  const nodes = [3, 4].map((seq) => {
    act(() => fake.emit('rows-changed', changeTo(textRow(seq, { author: keyOf(9), text: 'Yes' }))));
    return screen.getByText('Somebody new: Yes');
  });
  expect(nodes[1]).not.toBe(nodes[0]);
  act(() => fake.emit('status-changed', status()));
  expect(screen.getByText('Somebody new: Yes')).toBe(nodes[1]);
});
