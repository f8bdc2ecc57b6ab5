/** Reply counts, and reading and answering in a thread. */
import { act, cleanup, fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge, type FakeAnswers, type FakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  changeTo,
  conversationOf,
  groupCard,
  keyOf,
  snapshot,
  status,
  textRow,
  waitingMessage,
} from '../../testing/samples.ts';
import { threadRows } from '../../testing/sent-things.ts';

afterEach(cleanup);

const conversation = conversationOf(threadRows());

function start(part: Partial<FakeAnswers> = {}, width?: number) {
  const thread = threadRows().slice(2);
  const fake = createFakeBridge({ snapshot: snapshot({ conversation }), thread, ...part });
  renderApp(fake, width);
  return fake;
}

const asked = (fake: FakeBridge, name: string) =>
  fake.requests.filter((request) => request.name === name).map(({ args }) => args);

async function openThread(replies = 3) {
  await userEvent.click(
    await screen.findByRole('button', { name: new RegExp(`^${t.thread.replies(replies)}`) }),
  );
  return within(await screen.findByRole('complementary', { name: t.thread.title }));
}

test('a pending answer is counted and shown in its thread alone, unless its root is missing', async () => {
  const fake = start();
  const panel = await openThread();
  await panel.findByText('True, I will bring it along.');
  expect(panel.queryByText('Training starts at six today.')).toBeNull();
  const payload = { kind: 'text', text: 'Thanks', thread: 'm1', isThreadOnly: true } as const;
  act(() => fake.emit('message-pending', [waitingMessage('', { payload })]));
  await panel.findByText('Thanks');
  const list = within(screen.getByRole('log'));
  list.getByText(t.thread.replies(4));
  expect(list.queryByText('Thanks')).toBeNull();
  const rootless = { ...payload, text: 'To nothing', thread: 'gone' };
  act(() => fake.emit('message-pending', [waitingMessage('', { payload: rootless })]));
  await list.findByText('To nothing');
});

test('an answer goes to the conversation too if that is ticked, and a plain reply names its root', async () => {
  const fake = start();
  const panel = await openThread();
  await userEvent.click(panel.getByRole('checkbox', { name: t.thread.alsoSend }));
  await userEvent.type(panel.getByRole('textbox'), 'Both{Enter}Here{Enter}{Escape}');
  fireEvent.contextMenu(screen.getByText('True, I will bring it along.'));
  await userEvent.click(await screen.findByRole('menuitem', { name: t.message.reply }));
  await userEvent.type(screen.getByRole('textbox', { name: 'Message' }), 'Plain{Enter}');
  await expect
    .poll(() => asked(fake, 'sendText'))
    .toEqual([
      { group: 'here', text: 'Both', replyTo: null, thread: 'm1' },
      { group: 'here', text: 'Here', replyTo: null, thread: 'm1', isThreadOnly: true },
      { group: 'here', text: 'Plain', replyTo: 'm4', thread: 'm1' },
    ]);
});

test('a notification opens the thread at an early answer, and marks the thread as read', async () => {
  const place = { thread: 'm1', threadRoot: 'm1', staysInThread: true } as const;
  const thread = Array.from({ length: 60 }, (_, at) => textRow(10 + at, place));
  const fake = start({ thread, far: thread });
  await screen.findByText('Training starts at six today.');
  act(() => fake.emit('notification-clicked', 'm12'));
  const panel = within(await screen.findByRole('complementary', { name: t.thread.title }));
  expect((await panel.findByText('message 12')).closest('[data-sought]')).not.toBeNull();
  await expect
    .poll(() => asked(fake, 'markThreadRead')[0])
    .toMatchObject({ thread: 'm1', pending: [] });
});

test('an answer outlasts Escape, and is sent to the thread', async () => {
  const fake = start();
  await userEvent.type((await openThread()).getByRole('textbox'), 'Good{Escape}');
  expect(screen.queryByRole('complementary', { name: t.thread.title })).toBeNull();
  const field = (await openThread()).getByRole<HTMLTextAreaElement>('textbox');
  await userEvent.type(field, '!{Enter}');
  const sent = () => fake.requests.filter(({ name }) => name === 'sendText');
  await expect.poll(sent).toMatchObject([{ args: { text: 'Good!', thread: 'm1' } }]);
  expect(field.value).toBe('');
});

test('a refused answer returns to the thread’s field and its stored draft', async () => {
  const fake = start({ refusal: { code: 'DISK', message: 'Full', fatal: false } }, 400);
  const panel = await openThread();
  await userEvent.type(panel.getByRole('textbox'), 'Good{Enter}');
  expect((await panel.findByRole('alert')).textContent).toBe('Full');
  expect(panel.getByRole<HTMLTextAreaElement>('textbox').value).toBe('Good');
  expect(asked(fake, 'returnToDraft')).toEqual([{ group: 'here', thread: 'm1', text: 'Good' }]);
});

test('a stored answer is marked, shown in its thread only, and saved for it', async () => {
  const threadDrafts = [{ thread: 'm1', text: 'June is', target: null }];
  const fake = start({ snapshot: snapshot({ conversation, threadDrafts }) });
  const name = new RegExp(`${t.thread.replies(3)} ?${t.groups.draft}`);
  await userEvent.click(await screen.findByRole('button', { name }));
  await userEvent.keyboard(' bad');
  await expect
    .poll(() => asked(fake, 'saveDraft').at(-1))
    .toEqual({ group: 'here', thread: 'm1', text: 'June is bad' });
  expect(screen.getByRole<HTMLTextAreaElement>('textbox', { name: 'Message' }).value).toBe('');
});

test('a file that is pasted into a thread is sent there, and not with another message', async () => {
  const fake = start();
  const field = (await openThread()).getByRole('textbox');
  const clipboardData = new DataTransfer();
  clipboardData.items.add(new File(['roads'], 'map.txt'));
  fireEvent.paste(field, { clipboardData });
  await userEvent.type(screen.getByRole('textbox', { name: 'Message' }), 'The fee{Enter}');
  await userEvent.type(field, 'The map{Enter}');
  await expect
    .poll(() => asked(fake, 'sendFile'))
    .toMatchObject([{ name: 'map.txt', text: 'The map', thread: 'm1', isThreadOnly: true }]);
  expect(asked(fake, 'sendText')).toMatchObject([{ text: 'The fee', replyTo: null }]);
  expect(asked(fake, 'saveDraftFile')[0]).toMatchObject({ thread: 'm1' });
});

test('a covering thread marks its replies as read, up to the first message that it hides', async () => {
  const unread = { count: 0, first: null };
  const fake = start({ snapshot: snapshot({ conversation, unread }) }, 400);
  const panel = await openThread();
  await panel.findByText('True, I will bring it along.');
  let { rowCount: last } = conversation;
  async function arrive(replyTo?: string): Promise<number> {
    const row = textRow(++last, { author: keyOf(2), writtenAt: Date.now(), replyTo });
    if (replyTo !== undefined) fake.answers.thread = [...fake.answers.thread, row];
    await act(async () => fake.emit('rows-changed', changeTo(row)));
    return row.seq;
  }
  const first = await arrive('m1');
  await expect.poll(() => asked(fake, 'markRead').at(-1)).toEqual({ group: 'here', seq: first });
  const second = await arrive('m1');
  await arrive();
  await panel.findByText(`message ${await arrive('m1')}`);
  await expect
    .poll(() => asked(fake, 'markPartlyRead').at(-1))
    .toEqual({ group: 'here', seq: second });
  expect(asked(fake, 'markRead').at(-1)).toEqual({ group: 'here', seq: first });
});

test('a read-only group offers no field, and a blocked member stays folded', async () => {
  start({
    snapshot: snapshot({ conversation, status: status({ diverged: true }) }),
    app: appView({ groups: [groupCard({ blocked: [keyOf(4)] })] }),
  });
  const panel = await openThread();
  await panel.findByText('True, I will bring it along.');
  expect(panel.queryByText('There is a spare one at the kiosk.')).toBeNull();
  expect(panel.queryByRole('textbox')).toBeNull();
});

test('a long thread opens at its end, and mounts only the rows near the viewport', async () => {
  const thread = Array.from({ length: 900 }, (_, at) => textRow(10 + at, { replyTo: 'm1' }));
  const fake = start({ thread });
  const panel = await openThread();
  await panel.findByText('message 909');
  fireEvent.scroll(document.querySelector('.thread-list'), { target: { scrollTop: 0 } });
  await panel.findByText('message 10');
  panel.getByText('Who has the key to the boathouse?');
  expect(panel.getAllByText(/^message \d+$/).length).toBeLessThan(100);
  expect(Math.max(...asked(fake, 'loadRows').map(({ limit }) => limit))).toBeLessThanOrEqual(250);
});

test('Page Up in a thread’s field scrolls the thread, and not the conversation', async () => {
  const rows = Array.from({ length: 60 }, (_, at) => textRow(6 + at, { replyTo: 'm1' }));
  const long = conversationOf(
    [...rows.slice(1), threadRows()[0]].map((row, at) => ({ ...row, rowIndex: at + 1 })),
  );
  start({ snapshot: snapshot({ conversation: long }), thread: rows });
  const panel = await openThread();
  await panel.findByText('message 65');
  const lists = [document.querySelector('.thread-list'), screen.getByRole('log')];
  const before = lists.map(({ scrollTop }) => scrollTop);
  await userEvent.type(panel.getByRole('textbox'), '{PageUp}');
  expect(lists.map(({ scrollTop }, at) => scrollTop < before[at])).toEqual([true, false]);
});

test('a thread has a divider for each day', async () => {
  const at = (day: number) => ({ replyTo: 'm1', writtenAt: new Date(2020, 0, day, 12).getTime() });
  const root = { ...threadRows()[0], writtenAt: at(1).writtenAt };
  const thread = [textRow(10, at(1)), textRow(11, at(2)), textRow(12, at(2))];
  start({ snapshot: snapshot({ conversation: conversationOf([root]) }), thread });
  const panel = await openThread();
  await panel.findByText('message 12');
  expect(panel.getAllByRole('separator')).toHaveLength(2);
});

test('a jump into a thread closes the list of groups, and closing the thread keeps the search', async () => {
  const place = { thread: 'm1', threadRoot: 'm1', staysInThread: true } as const;
  const thread = [textRow(12, place)];
  const fake = start({ thread, far: thread }, 400);
  await screen.findByText('Training starts at six today.');
  await userEvent.click(screen.getByRole('button', { name: t.common.search }));
  await userEvent.click(screen.getByRole('button', { name: new RegExp(`^${t.groups.title}`) }));
  await screen.findByRole('navigation', { name: t.groups.title });
  act(() => fake.emit('notification-clicked', 'm12'));
  const panel = within(await screen.findByRole('complementary', { name: t.thread.title }));
  expect(screen.queryByRole('navigation', { name: t.groups.title })).toBeNull();
  await userEvent.click(panel.getByRole('button', { name: t.thread.close }));
  expect(screen.queryByRole('search')).not.toBeNull();
});

test('a search hit says that it is in a thread', async () => {
  const answer = textRow(12, { thread: 'm1', threadRoot: 'm1', staysInThread: true });
  const hits = [answer, textRow(11)].map((row) => ({ row, marks: [] }));
  start({ found: { hits, isComplete: true } });
  await screen.findByText('Training starts at six today.');
  await userEvent.click(screen.getByRole('button', { name: t.common.search }));
  await userEvent.type(screen.getByRole('combobox', { name: t.commands.search }), 'message');
  const lines = await screen.findAllByRole('option');
  expect(lines.map((line) => within(line).queryAllByText(t.thread.title).length)).toEqual([1, 0]);
});

test('a notification goes to an answer that is far from the loaded end', async () => {
  const place = { thread: 'm1', threadRoot: 'm1', staysInThread: true } as const;
  const thread = Array.from({ length: 900 }, (_, at) => textRow(10 + at, place));
  const fake = start({ thread, far: thread }, 400);
  await screen.findByText('Training starts at six today.');
  act(() => fake.emit('notification-clicked', 'm300'));
  expect((await screen.findByText('message 300')).closest('[data-sought]')).not.toBeNull();
  await expect.poll(() => asked(fake, 'markThreadRead')[0]?.seq).toBeGreaterThanOrEqual(300);
  expect(asked(fake, 'markThreadRead')[0].seq).toBeLessThan(320);
});
