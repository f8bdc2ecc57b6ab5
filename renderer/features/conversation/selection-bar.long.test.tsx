/** Tests of selection mode and its bulk actions. */
import { act, cleanup, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { err } from '../../../shared/util/result.ts';
import { createFakeBridge, type FakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  changeTo,
  conversationOf,
  groupCard,
  joinedRow,
  keyOf,
  snapshot,
  textRow,
} from '../../testing/samples.ts';
import { t } from '../../../shared/i18n/texts.ts';

const rows = [
  textRow(1, { text: 'Who drives?' }),
  textRow(2, { text: 'I **do**', author: keyOf(1) }),
  joinedRow(3, [3]),
  textRow(4, { text: 'Thanks', author: keyOf(3) }),
  textRow(5, { text: 'See https://a.example/x', author: keyOf(1) }),
  joinedRow(6, [2]),
];

let fake: FakeBridge;

beforeEach(() => {
  fake = createFakeBridge({
    app: appView({
      groups: [groupCard(), groupCard({ ref: 'lab', name: 'Lab', shownTopic: 't1' })],
    }),
    snapshot: snapshot({ conversation: conversationOf(rows) }),
  });
  renderApp(fake);
});

afterEach(cleanup);

function asked(name: string): readonly unknown[] {
  return fake.requests.filter((request) => request.name === name).map((request) => request.args);
}

function box(text: string): HTMLInputElement {
  return screen.getByRole('checkbox', { name: new RegExp(`: ${text}`) });
}

function press(name: string): Promise<void> {
  return userEvent.click(screen.getByRole('button', { name }));
}

async function begin(): Promise<void> {
  await screen.findByText('Thanks');
  await userEvent.keyboard('{Control>}{Shift>}a{/Shift}{/Control}');
}

function count(): string | null {
  return (
    screen.getByRole('region', { name: 'Selected messages' }).querySelector('[role=status]')
      ?.textContent ?? null
  );
}

test('the message menu enters selection mode, clicks and keys select, and Escape leaves', async () => {
  await userEvent.pointer({ keys: '[MouseRight]', target: await screen.findByText('Thanks') });
  await userEvent.click(screen.getByRole('menuitem', { name: 'Select' }));
  expect(count()).toBe('1 selected');
  await waitFor(() => expect(document.activeElement).toBe(box('Thanks')));
  expect(screen.queryByRole('textbox', { name: 'Message' })).toBeNull();
  const boxes = screen.getAllByRole<HTMLInputElement>('checkbox');
  // The newest message is the only tab stop.
  expect(boxes.map(({ tabIndex }) => tabIndex)).toEqual([-1, -1, -1, 0]);
  await userEvent.keyboard('{ArrowUp}{ArrowUp} ');
  expect([box('Who drives').checked, count()]).toEqual([true, '2 selected']);
  // Selecting a message does not open its link.
  await userEvent.click(screen.getByRole('link', { name: 'https://a.example/x' }));
  expect([asked('openLink'), count()]).toEqual([[], '3 selected']);
  await userEvent.keyboard('{Escape}');
  expect(screen.queryByRole('checkbox')).toBeNull();
  expect(document.activeElement).toBe(screen.getByRole('textbox', { name: 'Message' }));
});

test('Shift selects a range, which is copied with names and times', async () => {
  await begin();
  expect(count()).toBe('Select messages');
  const user = userEvent.setup();
  await user.click(box('Who drives'));
  await user.keyboard('{Shift>}');
  await user.click(screen.getByText('Thanks'));
  await user.keyboard('{/Shift}');
  expect(count()).toBe('3 selected');
  await press('Copy');
  const time = String.raw`, \d+:\d\d.*, `;
  expect(asked('copyText')).toEqual([
    {
      text: expect.stringMatching(
        new RegExp(`^Ben Okafor${time}Who drives\\?\nAnn${time}I do\nChiara${time}Thanks$`),
      ),
    },
  ]);
  await waitFor(() => expect(screen.queryByRole('checkbox')).toBeNull());
});

test('selected messages are forwarded in order, with attribution', async () => {
  await begin();
  await userEvent.click(box('See'));
  await userEvent.click(box('Who drives'));
  await press('Forward…');
  await userEvent.keyboard('{Enter}');
  await waitFor(() => expect(asked('selectGroup')).toEqual([{ group: 'lab' }]));
  expect(asked('selectTopic')).toEqual([{ group: 'lab', topic: null }]);
  expect(asked('forwardText')).toEqual([
    { group: 'lab', text: '> Ben Okafor wrote:\n> Who drives?' },
    { group: 'lab', text: 'See https://a.example/x' },
  ]);
  await waitFor(() => expect(screen.queryByRole('checkbox')).toBeNull());
});

test('a message that disappears while the group is chosen is not forwarded', async () => {
  cleanup();
  const expiresAt = Date.now() + 3_600_000;
  const fleeting = { ...textRow(7, { text: 'Soon gone' }), expiresAt };
  fake.answers.snapshot = snapshot({ conversation: conversationOf([...rows, fleeting]) });
  renderApp(fake);
  await begin();
  await userEvent.click(box('Soon gone'));
  await press('Forward…');
  const now = vi.spyOn(Date, 'now').mockReturnValue(expiresAt);
  onTestFinished(() => now.mockRestore());
  await userEvent.keyboard('{Enter}');
  await screen.findByText(t.forwarding.expired);
  expect(asked('forwardText')).toEqual([]);
});

test('forwarding needs all files downloaded, and a retry sends nothing twice', async () => {
  cleanup();
  const file = {
    digest: 'd',
    size: 2,
    media: 'file',
    width: 0,
    height: 0,
    name: 'map.pdf',
  } as const;
  const withFile = textRow(7, { text: 'The map', file: { ...file, thumbnail: new Uint8Array() } });
  fake.answers.snapshot = snapshot({ conversation: conversationOf([...rows, withFile]) });
  const refusal = { code: 'DISK', message: 'No room.', fatal: false } as const;
  let here = 1;
  let isFull = true;
  const state = {
    digest: 'd',
    size: 2,
    isWanted: false,
    sources: 0,
    isHeldBack: false,
    isPlayedOrOwn: false,
    holders: [],
    isUndelivered: false,
    repairs: 0,
  };
  const getFile = async () => ({ ...state, localBytes: here });
  const forwardFile: FakeBridge['bridge']['forwardFile'] = async (args) =>
    isFull ? err(refusal) : fake.bridge.forwardFile(args);
  renderApp({ ...fake, bridge: { ...fake.bridge, getFile, forwardFile } });
  await begin();
  for (const text of ['Thanks', 'The map']) await userEvent.click(box(text));
  await press('Forward…');
  await userEvent.keyboard('{Enter}');
  expect(await screen.findByText(/^One of the files is not all here yet/)).toBeDefined();
  expect(asked('forwardText')).toEqual([]);
  here = 2;
  await userEvent.keyboard('{Enter}');
  expect(await screen.findByText('No room.')).toBeDefined();
  isFull = false;
  await userEvent.keyboard('{Enter}');
  await waitFor(() => expect(asked('selectGroup')).toEqual([{ group: 'lab' }]));
  expect([asked('forwardText').length, asked('forwardFile').length]).toEqual([1, 1]);
});

test('one confirmation deletes the deletable messages, and reports the rest', async () => {
  await begin();
  await userEvent.click(box('Thanks'));
  expect(screen.getByRole('button', { name: 'Delete…' })).toHaveProperty('disabled', true);
  for (const text of ['I do', 'See', 'Who drives']) await userEvent.click(box(text));
  // One of the messages is deleted while it is selected.
  act(() => fake.emit('rows-changed', changeTo({ ...rows[4], kind: 'erased' } as never)));
  expect(count()).toBe('3 selected');
  await press('Delete…');
  const question = within(screen.getByRole('dialog', { name: 'Delete 1 message?' }));
  expect(question.getByText(/2 messages that you can’t delete/)).toBeDefined();
  await press('Delete for everybody');
  expect(asked('deleteMessage')).toEqual([{ group: 'here', message: 'm2' }]);
  expect(screen.queryByRole('checkbox')).toBeNull();
});
