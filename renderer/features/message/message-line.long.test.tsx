/** Tests of replies, reactions, edits, mentions and references. */
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createFakeBridge, type FakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  changeTo,
  conversationOf,
  keyOf,
  snapshot,
  status,
  textRow,
  textRows,
  waitingMessage,
} from '../../testing/samples.ts';
import { sceneOf } from '../../testing/scenes.ts';

const ID = '01890a5d-ac96-774b-bcce-b302099a8057';
const reactions = [{ emoji: '👍', by: [keyOf(2), keyOf(3)] }];
const rows = [
  textRow(1, { id: 'm41', seq: 41, text: 'Who drives?', reactions }),
  textRow(2, { id: 'm42', seq: 42, text: 'I do', author: keyOf(1), replyTo: 'm41' }),
  textRow(3, {
    id: 'm43',
    seq: 43,
    text: 'See #42, @Ann',
    mentions: [{ name: 'Ann', who: keyOf(1) }],
    replyTo: ID,
  }),
];

let fake: FakeBridge;

beforeEach(() => {
  const far = [textRow(3, { id: ID, text: 'Long ago', author: keyOf(3) })];
  fake = createFakeBridge({ snapshot: snapshot({ conversation: conversationOf(rows) }), far });
  renderApp(fake);
});

afterEach(cleanup);

function asked(name: string): readonly unknown[] {
  return fake.requests.filter((request) => request.name === name).map((request) => request.args);
}

async function lineOf(text: string | RegExp): Promise<HTMLElement> {
  const found = await screen.findByText(text, { selector: '.text *' });
  return found.closest('article') ?? found;
}

async function press(name: string, within_: HTMLElement = document.body): Promise<void> {
  await userEvent.click(within(within_).getByRole('button', { name }));
}

function composer(): HTMLTextAreaElement {
  return screen.getByRole('textbox', { name: 'Message' });
}

test('the tick of an own message counts its readers', async () => {
  act(() =>
    fake.emit('presence-changed', { ...snapshot().presence, readReceipts: { [keyOf(3)]: 42 } }),
  );
  const line = await lineOf('I do');
  await userEvent.hover(line);
  expect(within(line).getByTitle(/^Read by 1 of 2/)).toBeDefined();
});

test('only own pending messages have a tick, which shows whether others have them', async () => {
  cleanup();
  const pending = [
    waitingMessage('Theirs', { provisionalSeq: 1, author: keyOf(2) }),
    waitingMessage('Mine', { provisionalSeq: 2 }),
    waitingMessage('Just typed'),
  ];
  const now = status({ established: false });
  const lastSeen = { [keyOf(2)]: { at: 1, storedTo: 0, holds: [pending[1].id] } };
  const presence = { ...snapshot().presence, lastSeen };
  renderApp(createFakeBridge({ snapshot: snapshot({ status: now, pending, presence }) }));
  const signsOf = async (text: string) => {
    const place = (await lineOf(text)).querySelector('.row-number');
    return [place?.querySelector('svg')?.dataset['tick'], place?.textContent];
  };
  expect(await signsOf('Theirs')).toEqual([undefined, '']);
  expect(await signsOf('Mine')).toEqual(['delivered', '']);
  expect(await signsOf('Just typed')).toEqual(['sending', '']);
});

test('a right click opens the menu with all message actions', async () => {
  const line = await lineOf('I do');
  await userEvent.pointer({ keys: '[MouseRight]', target: line });
  const offered = screen.getAllByRole('menuitem').map((item) => item.textContent);
  expect(offered).toEqual(
    expect.arrayContaining(['Reply', 'React', 'Edit', 'Copy text', 'Delete…']),
  );
  await userEvent.click(screen.getByRole('menuitem', { name: 'Reply' }));
  expect(document.activeElement).toBe(composer());
});

test.each([
  ['whom an admin has removed', { excluded: true, excludedBy: keyOf(2) } as const, false, 'final'],
  ['whose history differs', {}, true, 'diverged'],
])('a user %s is offered no action that needs the group', async (_, part, diverged, state) => {
  cleanup();
  const members = status().members.map((one) => (one.id === 1 ? { ...one, ...part } : one));
  // At last contact, Ben had none of these messages.
  const presence = { ...snapshot().presence, lastSeen: { [keyOf(2)]: { at: 1, storedTo: 40 } } };
  fake = createFakeBridge({
    snapshot: snapshot({
      conversation: conversationOf(rows),
      pending: [waitingMessage('Too late')],
      status: status({ members, diverged, peers: [], leader: null, established: false }),
      presence,
    }),
  });
  renderApp(fake);
  const line = await lineOf('I do');
  expect([line.dataset['state'], line.dataset['delivery']]).toEqual([state, undefined]);
  expect((await lineOf('Too late')).getAttribute('aria-label')).toMatch(/, has no number$/);
  await userEvent.hover(line);
  const actions = within(line).getByRole('group', { name: 'Actions' });
  expect(within(actions).getAllByRole('button')).toHaveLength(1);
  await userEvent.pointer({ keys: '[MouseRight]', target: line });
  const offered = screen.getAllByRole('menuitem').map((item) => item.textContent);
  expect(offered).toEqual([
    'Add to saved messages',
    'Remind me',
    'Copy text',
    'Copy number #42',
    'Select',
    'Details',
  ]);
  await userEvent.click(screen.getByRole('button', { name: /^👍/ }));
  expect(asked('react')).toEqual([]);
});

test('a message’s popup closes when its author deletes it', async () => {
  const line = await lineOf('Who drives?');
  await userEvent.hover(line);
  await press('Actions', line);
  expect(screen.getByRole('menu')).toBeDefined();
  const deletion = waitingMessage('', {
    payload: { kind: 'deletion', message: 'm41' },
    author: keyOf(2),
    provisionalSeq: 44,
  });
  act(() => fake.emit('message-pending', [deletion]));
  expect(screen.queryByRole('menu')).toBeNull();
});

test('an admin hides another member’s message, and is told that it stays on the devices', async () => {
  const members = status().members.map((one) => ({
    ...one,
    ...(one.id === 1 && { admin: true as const }),
  }));
  await lineOf('Who drives?');
  act(() => fake.emit('status-changed', status({ members })));
  await userEvent.pointer({ keys: '[MouseRight]', target: await lineOf('Who drives?') });
  await userEvent.click(screen.getByRole('menuitem', { name: 'Hide for everybody…' }));
  const dialog = screen.getByRole('dialog', { name: 'Hide this message?' });
  expect(dialog.textContent).toMatch(/until Ben Okafor or an admin deletes it/);
  await userEvent.click(within(dialog).getByRole('button', { name: 'Hide for everybody' }));
  expect(asked('hideMessage')).toEqual([{ group: 'here', message: 'm41', isHidden: true }]);
  const { text: _, ...row } = rows[0] as (typeof rows)[0] & { text: string };
  act(() => fake.emit('rows-changed', changeTo({ ...row, kind: 'hidden', by: keyOf(1) } as never)));
  expect(screen.queryAllByText(/Who drives/)).toEqual([]);
  expect(screen.getAllByText(/Hidden by Ann/)).not.toHaveLength(0);
  await press('Show again');
  expect(asked('hideMessage')[1]).toMatchObject({ isHidden: false });
  await press('Delete…');
  await press('Delete for everybody');
  expect(asked('deleteMessage')).toMatchObject([{ message: 'm41' }]);
});

test('an admin deletes another member’s message after a warning, and the row names her', async () => {
  const members = status().members.map((one) => ({ ...one, admin: true as const }));
  await lineOf('Who drives?');
  act(() => fake.emit('status-changed', status({ members })));
  await userEvent.pointer({ keys: '[MouseRight]', target: await lineOf('Who drives?') });
  await userEvent.click(screen.getByRole('menuitem', { name: 'Delete…' }));
  const dialog = screen.getByRole('dialog', { name: 'Delete this message?' });
  expect(dialog.textContent).toMatch(/can’t be undone/);
  await press('Delete for everybody');
  expect(asked('deleteMessage')).toMatchObject([{ message: 'm41' }]);
  const { text: _, ...row } = rows[0];
  act(() => fake.emit('rows-changed', changeTo({ ...row, kind: 'erased', by: keyOf(1) })));
  expect(screen.getAllByText(/Deleted by Ann/)).not.toHaveLength(0);
});

test('an anchored popup closes when its message scrolls out of view', async () => {
  const line = await lineOf('Who drives?');
  await userEvent.hover(line);
  await press('React', line);
  expect(screen.getByRole('dialog', { name: 'React with' })).toBeDefined();
  act(() => fake.emit('rows-changed', changeTo(...textRows(4, 104))));
  const log = screen.getByRole('log', { name: 'Conversation' });
  log.scrollTop = 2_500;
  fireEvent.scroll(log);
  await waitFor(() => expect(line.isConnected).toBe(false));
  expect(screen.queryByRole('dialog')).toBeNull();
});

test('a reply quotes its message, loaded or not, and jumps to it', async () => {
  const line = await lineOf('Who drives?');
  await userEvent.hover(line);
  await press('Reply', line);
  const form = screen.getByRole('form', { name: 'Write a message' });
  expect(
    within(form).getByRole('button', { name: 'Answers Ben Okafor Who drives?' }),
  ).toBeDefined();
  await userEvent.type(composer(), 'We walk{Enter}');
  expect(asked('sendText')).toEqual([
    { group: 'here', text: 'We walk', replyTo: 'm41', thread: 'm41' },
  ]);
  expect(within(form).queryByText('Who drives?')).toBeNull();
  expect((await lineOf('We walk')).querySelector('.quote')?.textContent).toContain('Who drives?');
  // A message outside the loaded rows is requested once.
  expect(asked('findMessages')).toEqual([{ group: 'here', messages: [ID] }]);
  await press('Answers Chiara Long ago');
  expect(asked('findRowIndex')).toEqual([{ group: 'here', seq: 3 }]);
  act(() =>
    fake.emit('rows-changed', changeTo({ ...rows[0], kind: 'erased' } as (typeof rows)[0])),
  );
  expect(screen.getAllByRole('button', { name: /Deleted\.$/ })).not.toHaveLength(0);
});

test('a click on a reaction toggles the user’s own', async () => {
  await lineOf('Who drives?');
  const emoji = screen.getByRole('button', { name: '👍 2 from Ben Okafor and Chiara' });
  await userEvent.click(emoji);
  expect(asked('react')).toEqual([{ group: 'here', message: 'm41', emoji: '👍', isOn: true }]);
  const payload = { kind: 'reaction', message: 'm41', emoji: '👍', isOn: true } as const;
  act(() => fake.emit('message-durable', waitingMessage('', { payload })));
  expect(emoji.textContent).toBe('👍 3 from Ben Okafor, Chiara and you');
  await userEvent.click(emoji);
  expect(asked('react')[1]).toMatchObject({ isOn: false });
  const line = await lineOf('I do');
  await userEvent.hover(line);
  await press('React', line);
  await userEvent.click(await screen.findByRole('button', { name: '🎉' }));
  expect(asked('react')[2]).toMatchObject({ message: 'm42', emoji: '🎉', isOn: true });
});

test('Arrow Up in an empty composer edits the last own message, and leaves the draft alone', async () => {
  await lineOf('I do');
  await userEvent.type(composer(), '{ArrowUp}');
  expect(composer().value).toBe('I do');
  await userEvent.type(composer(), ' not{Enter}');
  expect(asked('editMessage')).toEqual([{ group: 'here', message: 'm42', text: 'I do not' }]);
  expect(composer().value).toBe('');
  expect(asked('saveDraft')).toEqual([]);
  const payload = { kind: 'edit', message: 'm42', text: 'I do not' } as const;
  act(() => fake.emit('message-durable', waitingMessage('', { payload })));
  const line = await lineOf('I do not');
  await press('edited', line);
  const dialog = within(await screen.findByRole('dialog', { name: 'About this message' }));
  expect(dialog.getByText(/^#42, the same for everybody/)).toBeDefined();
});

test('an unfinished reply or edit survives a restart', async () => {
  const line = await lineOf('Who drives?');
  await userEvent.hover(line);
  await press('Reply', line);
  const reply = { kind: 'reply', message: 'm41' } as const;
  await waitFor(() =>
    expect(asked('saveDraftTarget')).toEqual([{ group: 'here', draftTarget: reply }]),
  );
  const edit = { kind: 'edit', message: 'm42', text: 'I do', typed: 'I do n' } as const;
  for (const draftTarget of [reply, edit]) {
    cleanup();
    const kept = { conversation: conversationOf(rows), draft: 'We wa', draftTarget };
    fake = createFakeBridge({ snapshot: snapshot(kept) });
    renderApp(fake);
    await lineOf('Who drives?');
    await userEvent.type(composer(), draftTarget === reply ? 'lk{Enter}' : 'ot{Enter}');
    expect(asked('saveDraftTarget').at(-1)).toEqual({ group: 'here', draftTarget: null });
    if (draftTarget === reply)
      expect(asked('sendText')).toMatchObject([{ text: 'We walk', replyTo: 'm41', thread: 'm41' }]);
    else expect(asked('editMessage')).toMatchObject([{ message: 'm42', text: 'I do not' }]);
  }
});

test('mentions are completed after @, and #numbers link to their messages', async () => {
  await lineOf(/^See/);
  await userEvent.type(composer(), 'Yes, @oka');
  const names = within(screen.getByRole('listbox', { name: 'Names' }));
  expect(names.getAllByRole('option', { name: '@Ben Okafor' })).toHaveLength(1);
  await userEvent.keyboard('{Enter}');
  expect(composer().value).toBe('Yes, @Ben Okafor ');
  await userEvent.keyboard('and @al');
  expect(names.getByRole('option').textContent).toMatch(/^@all/);
  await userEvent.keyboard('{Escape}{Enter}');
  expect(asked('sendText')).toMatchObject([{ text: 'Yes, @Ben Okafor and @al' }]);
  await userEvent.click(screen.getByRole('link', { name: '#42' }));
  expect(asked('findRowIndex')).toEqual([{ group: 'here', seq: 42 }]);
});

test('only an admin’s message in a topic for announcements is marked as one', async () => {
  cleanup();
  const { snapshot: scene } = sceneOf('app-group');
  const [news, other] = scene.conversation.rows;
  const conversation = conversationOf([news, { ...other, topic: news.topic }]);
  renderApp(createFakeBridge({ snapshot: { ...scene, conversation } }));
  const mark = await screen.findByText('Announcement');
  expect([...document.querySelectorAll('[data-announcement]')]).toEqual([mark.closest('article')]);
  expect(mark.closest('article')?.textContent).toContain(news.text);
});

test('a program’s message has its own head and avatar, and is nobody’s own', async () => {
  cleanup();
  renderApp(createFakeBridge(sceneOf('programs')));
  const posing = await screen.findByRole('article', { name: /^Program “Ben” via Ben/ });
  expect(posing.querySelector('.row-head').textContent).toMatch(/^BenProgramvia Ben/);
  expect(posing.querySelector('.avatar').textContent).toBe('');
  const [alert, reply] = screen.getAllByRole('article').slice(-2);
  expect([alert, reply].map(({ dataset }) => [dataset.own, dataset.first])).toEqual([
    ['false', 'true'],
    ['true', 'true'],
  ]);
  expect(reply.querySelector('.quote-author').textContent).toMatch(/^Program “Alertmanager/);
});
