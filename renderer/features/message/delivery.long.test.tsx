/** Tests that ticks and notes are accurate for file delivery, read receipts and late messages. */
import { act, fireEvent, cleanup, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import type { GroupSnapshot } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Row } from '../../../shared/view/row.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  conversationOf,
  keyOf,
  SAMPLE_NOW,
  snapshot,
  status,
  joinedRow,
  textRow,
} from '../../testing/samples.ts';
import { formatTime } from '../../text/dates.ts';
import type { FileState } from '../../../shared/status/peer.ts';

afterEach(cleanup);

const file = {
  digest: 'd',
  size: 9,
  media: 'file',
  name: 'film.mkv',
  width: 0,
  height: 0,
  thumbnail: new Uint8Array(0),
} as const;
const whole: FileState = {
  digest: 'd',
  size: 9,
  localBytes: 9,
  sources: 0,
  repairs: 0,
  holders: [],
  isWanted: false,
  isHeldBack: false,
  isPlayedOrOwn: true,
  isUndelivered: false,
};
/** The user is Ann; Ben (2) is offline and Chiara (3) is online. */
const benIsAway = status({ peers: status().peers.filter(({ id }) => id !== 2) });

function show(rows: readonly Row[], state: FileState, part: Partial<GroupSnapshot> = {}) {
  const conversation = conversationOf(rows);
  const fake = createFakeBridge({
    snapshot: snapshot({ conversation, status: benIsAway, ...part }),
  });
  renderApp({ ...fake, bridge: { ...fake.bridge, getFile: () => Promise.resolve(state) } });
  return fake;
}

async function openDetails(line: HTMLElement): Promise<void> {
  await userEvent.pointer({ keys: '[MouseRight]', target: line });
  await userEvent.click(await screen.findByRole('menuitem', { name: t.common.more }));
  await userEvent.keyboard('{ArrowRight}');
  fireEvent.click(await screen.findByRole('menuitem', { name: t.common.details }));
}

test('a photo with a reduced copy is ticked like a text, and its details say where the original is', async () => {
  const photo = { ...file, media: 'picture', width: 800, height: 600 } as const;
  const row = textRow(1, { author: keyOf(1), file: photo, reducedPicture: Uint8Array.of(1) });
  show([row], { ...whole, isUndelivered: true });
  const line = await screen.findByRole('article');
  await within(line).findByRole('button', { name: /film/ });
  expect(line.querySelector('.tick')?.getAttribute('data-tick')).toBe('delivered');
  await openDetails(line);
  await screen.findByText(t.delivery.originalOnlyHere);
});

test('a message is ticked only once another member has its file, and its details list the holders', async () => {
  const fake = show([textRow(1, { author: keyOf(1), file })], { ...whole, isUndelivered: true });
  const line = await screen.findByRole('article');
  const tick = (): string | null | undefined =>
    line.querySelector('.tick')?.getAttribute('data-tick');
  await waitFor(() => expect(tick()).toBe('sending'));
  expect(line.textContent).toContain(t.delivery.sending);
  act(() => fake.emit('file-changed', { ...whole, holders: [keyOf(3)] }));
  expect(tick()).toBe('delivered');
  await openDetails(line);
  const holders = (await screen.findByText(t.delivery.holders)).nextElementSibling;
  expect(holders?.textContent).toContain(t.and(['Chiara', t.common.you]));
});

test('a missing file says what will bring it', async () => {
  show([textRow(1, { file })], { ...whole, localBytes: 0, isWanted: true, holders: [keyOf(2)] });
  await screen.findByText(t.delivery.download.later);
});

test('Save is offered only once the file is here', async () => {
  const fake = show([textRow(1, { file })], { ...whole, localBytes: 0 });
  fireEvent.contextMenu(await screen.findByRole('article'));
  await screen.findByRole('menu');
  expect(screen.queryByRole('menuitem', { name: t.files.saveIt })).toBeNull();
  act(() => fake.emit('file-changed', whole));
  await screen.findByRole('menuitem', { name: t.files.saveIt });
});

test('a downloaded file keeps its state when a new snapshot arrives', async () => {
  const rows = [textRow(1, { file })];
  const fake = show(rows, whole);
  await screen.findByRole('button', { name: t.files.save });
  fake.answers.snapshot = snapshot({ conversation: conversationOf([...rows, textRow(2)]) });
  act(() => fake.emit('phase-changed', snapshot().phase));
  await screen.findByText('message 2');
  await screen.findByRole('button', { name: t.files.save });
});

test('a late message shows its arrival time only below one that was written clearly later', async () => {
  const arrivedAt = SAMPLE_NOW + 60_000;
  const written = [50, 10, 40, 11].map((minutes) => SAMPLE_NOW - minutes * 60_000);
  show(
    written.map((writtenAt, index) => textRow(index + 1, { writtenAt, arrivedAt })),
    whole,
  );
  const lines = await screen.findAllByRole('article');
  const words = t.delivery.arrived(formatTime(arrivedAt));
  const expected = [false, false, true, false];
  expect(lines.map((line) => line.textContent.includes(words))).toEqual(expected);
  expect(lines.map((line) => line.getAttribute('aria-label').includes(words))).toEqual(expected);
});

test('a greeting that is older than its author’s admission shows no arrival time', async () => {
  const late = { writtenAt: SAMPLE_NOW - 3_600_000, arrivedAt: SAMPLE_NOW + 60_000 };
  show([joinedRow(1, [2]), textRow(2, late), textRow(3, late)], whole);
  await screen.findByText('message 3');
  expect(document.body.textContent).not.toContain(t.delivery.arrived(formatTime(late.arrivedAt)));
});

const two = status({
  members: status().members.filter(({ id }) => id !== 2),
  peers: benIsAway.peers,
});

test.each([
  ['a delivered message', two, { authors: [1, 3], readTo: 0 }, undefined],
  ['a read message in a chat of two', two, { authors: [1, 3], readTo: 2 }, undefined],
  ['a read message in a group', benIsAway, { authors: [1, 3], readTo: 2 }, t.delivery.readBy(1, 2)],
])('the delivery line of %s', async (_, group, { authors, readTo }, words) => {
  const rows = authors.map((id, at) => textRow(at + 1, { author: keyOf(id) }));
  const presence = { ...snapshot().presence, readReceipts: { [keyOf(3)]: readTo } };
  show(rows, whole, { status: group, presence });
  await screen.findByText('message 2');
  expect(document.querySelector('.row-delivery')?.textContent).toBe(words);
});

test('an answer does not hide that a file is still being sent', async () => {
  const rows = [textRow(1, { author: keyOf(1), file }), textRow(2, { author: keyOf(3) })];
  show(rows, { ...whole, isUndelivered: true }, { status: two });
  await screen.findByText(t.delivery.sending);
});
