/** Tests that the composer never loses, misplaces or prematurely sends typed text. */
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import type { SendOutcome } from '../../../shared/model.ts';
import { err, ok } from '../../../shared/util/result.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { press } from '../../testing/press.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { conversationOf, inviteView, snapshot, textRow } from '../../testing/samples.ts';

afterEach(cleanup);

const conversation = snapshot({ conversation: conversationOf([textRow(1)]) });

function field(): Promise<HTMLTextAreaElement> {
  return screen.findByRole('textbox', { name: 'Message' });
}

/** How browsers mark a key that an input method has used. */
const COMPOSING = [{ isComposing: true }, { keyCode: 229 }];

test.each(COMPOSING)('Escape with %o does not close the search', async (mark) => {
  renderApp(createFakeBridge({ snapshot: conversation }));
  await field();
  await userEvent.keyboard('{Control>}f{/Control}');
  const search = await screen.findByRole('search');
  const input = search.querySelector('input')!;
  fireEvent.keyDown(input, { key: 'Escape', ...mark });
  expect(search.isConnected).toBe(true);
  fireEvent.keyDown(input, { key: 'Escape' });
  expect(search.isConnected).toBe(false);
});

test.each(COMPOSING)('Enter with %o does not send, but the next one does', async (mark) => {
  const fake = createFakeBridge({ snapshot: conversation });
  renderApp(fake);
  const composer = await field();
  const sent = (): readonly unknown[] =>
    fake.requests.filter(({ name }) => name === 'sendText').map(({ args }) => args);
  await userEvent.type(composer, '日本');
  fireEvent.keyDown(composer, { key: 'Enter', ...mark });
  expect([sent(), composer.value]).toEqual([[], '日本']);
  fireEvent.keyDown(composer, { key: 'Enter' });
  await expect.poll(() => [sent(), composer.value]).toMatchObject([[{ text: '日本' }], '']);
});

test('refused texts are restored in order, above the text typed since', async () => {
  const refusals: (() => void)[] = [];
  const fake = createFakeBridge({ snapshot: conversation });
  const error = { code: 'NOT_READY', message: 'It was not sent.', fatal: false } as const;
  const sendText = () =>
    new Promise<Extract<SendOutcome, { ok: false }>>((resolve) => {
      refusals.push(() => resolve(err(error)));
    });
  renderApp({ ...fake, bridge: { ...fake.bridge, sendText } });
  const composer = await field();
  await userEvent.type(composer, 'one{Enter}two{Enter}three');
  for (const refuse of refusals) refuse();
  await waitFor(() => expect(composer.value).toBe('one\ntwo\nthree'));
});

test('an emoji is inserted at the cursor, which moves after it', async () => {
  renderApp(createFakeBridge({ snapshot: { ...conversation, draft: 'So good' } }));
  const composer = await field();
  composer.setSelectionRange(2, 2);
  await userEvent.click(screen.getByRole('button', { name: 'Emoji' }));
  await userEvent.click(await screen.findByRole('button', { name: '🎉' }));
  expect(composer.value).toBe('So🎉 good');
  await waitFor(() => expect(document.activeElement).toBe(composer));
  await waitFor(() => expect(composer.selectionStart).toBe('So🎉'.length));
});

test('accepting a mention moves the cursor after it synchronously', async () => {
  renderApp(createFakeBridge({ snapshot: { ...conversation, draft: 'So @be it is' } }));
  const composer = await field();
  composer.setSelectionRange(6, 6);
  fireEvent.select(composer);
  fireEvent.keyDown(composer, { key: 'Enter' });
  expect(composer.value).toBe('So @Ben Okafor it is');
  expect(composer.selectionStart).toBe('So @Ben Okafor '.length);
});

test('emoji complete by shortcode and by name, and a closing colon accepts', async () => {
  renderApp(createFakeBridge({ snapshot: conversation }));
  const composer = await field();
  await userEvent.type(composer, 'Done :tada');
  // The emoji data loads lazily.
  const offers = await screen.findByRole('listbox', { name: 'Emoji' });
  expect(within(offers).getAllByRole('option')[0]?.textContent).toBe('🎉party popper');
  await userEvent.type(composer, ': at 12:30 :sloth{Enter}');
  expect(composer.value).toBe('Done 🎉 at 12:30 🦥');
});

test('Enter sends an emoticon or a time unchanged; Tab accepts the suggestion', async () => {
  const fake = createFakeBridge({ snapshot: conversation });
  renderApp(fake);
  const composer = await field();
  for (const text of ['well :lol', 'at 10 :30', 'oh :)']) {
    await userEvent.type(composer, text);
    if (text !== 'oh :)') await screen.findByRole('listbox', { name: 'Emoji' });
    await userEvent.keyboard('{Enter}');
    expect(fake.requests.findLast(({ name }) => name === 'sendText')?.args).toMatchObject({
      text,
    });
  }
  await userEvent.type(composer, 'well :lol{Tab}');
  expect(composer.value).toBe('well 😄');
});

test('pasted spreadsheet cells become a table', async () => {
  renderApp(createFakeBridge({ snapshot: conversation }));
  const composer = await field();
  const paste = (text: string): void => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    fireEvent.paste(composer, { clipboardData });
  };
  paste('Ada\t12\nBen\t7\r\n');
  expect(composer.value).toBe('Ada\t12\nBen\t7');
  await expect.poll(() => composer.value).toBe('| Ada | 12 |\n| --- | --- |\n| Ben | 7 |\n');
});

test('a paste with tabs is left to the browser if its HTML has no table', async () => {
  renderApp(createFakeBridge({ snapshot: conversation }));
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', 'Ada\t12\nBen\t7');
  clipboardData.setData('text/html', '<p>Ada 12</p><p>Ben 7</p>');
  expect(fireEvent.paste(await field(), { clipboardData })).toBe(true);
});

test('a leading slash suggests commands, and other text with one is sent unchanged', async () => {
  const fake = createFakeBridge({ snapshot: conversation });
  renderApp(fake);
  const composer = await field();
  await userEvent.type(composer, '/inv{Enter}');
  await screen.findByRole('dialog', { name: 'Invite people' });
  expect(composer.value).toBe('');
  await userEvent.keyboard('{Escape}');
  await userEvent.type(composer, '/usr is full{Enter}');
  expect(fake.requests.findLast(({ name }) => name === 'sendText')?.args).toMatchObject({
    text: '/usr is full',
  });
});

test('Slack’s habits are translated, also if Enter comes before the shortcodes, and its commands ask', async () => {
  const fake = createFakeBridge({ snapshot: conversation });
  renderApp(fake);
  const composer = await field();
  const sent = () =>
    fake.requests.flatMap(({ args, name }) => (name === 'sendText' ? args.text : []));
  fireEvent.change(composer, { target: { value: '@here done :+1: `:x:`' } });
  fireEvent.keyDown(composer, { key: 'Enter' });
  fireEvent.keyDown(composer, { key: 'Enter' });
  await expect.poll(sent).toEqual(['@all done 👍 `:x:`']);
  await userEvent.type(composer, '/remind me tomorrow{Enter}');
  await screen.findByRole('dialog', { name: 'Send “/remind” as a message?' });
  expect([sent().length, composer.value]).toEqual([1, '/remind me tomorrow']);
});

describe('keys typed outside the composer', () => {
  test('go to the composer, including the first', async () => {
    renderApp(createFakeBridge({ snapshot: { ...conversation, draft: 'So ' } }));
    const composer = await field();
    act(() => screen.getByRole('log', { name: 'Conversation' }).focus());
    await userEvent.keyboard('it is');
    act(() => screen.getByRole('button', { name: 'Invite' }).focus());
    await userEvent.keyboard('!');
    expect([composer.value, document.activeElement]).toEqual(['So it is!', composer]);
  });

  test('are not redirected for shortcuts, focused buttons and dialogs', async () => {
    renderApp(createFakeBridge({ snapshot: conversation }));
    const composer = await field();
    const invite = screen.getByRole('button', { name: 'Invite' });
    act(() => invite.focus());
    await userEvent.keyboard('{Control>}j{/Control}{Shift}{ArrowDown}');
    expect(document.activeElement).toBe(invite);
    await userEvent.keyboard(' ');
    const dialog = screen.getByRole('dialog', { name: 'Invite people' });
    const copy = await within(dialog).findByRole('button', { name: 'Copy invitation' });
    act(() => copy.focus());
    await userEvent.keyboard('a');
    expect(composer.value).toBe('');
  });

  test('Enter picks the typed emoji even before the picker has loaded', async () => {
    renderApp(createFakeBridge({ snapshot: conversation }));
    const composer = await field();
    await userEvent.click(screen.getByRole('button', { name: 'Emoji' }));
    const quick = await screen.findByRole('button', { name: '🎉' });
    act(() => quick.focus());
    for (const key of ['s', 'l', 'o', 't', 'h', 'Enter']) {
      fireEvent.keyDown(document.activeElement ?? quick, { key });
    }
    await waitFor(() => expect(composer.value).toBe('🦥'));
  });

  test('search for an emoji while the emoji popover is open', async () => {
    renderApp(createFakeBridge({ snapshot: conversation }));
    const composer = await field();
    await userEvent.click(screen.getByRole('button', { name: 'Emoji' }));
    const quick = await screen.findByRole('button', { name: '🎉' });
    act(() => quick.focus());
    await userEvent.keyboard('sl');
    const search = await screen.findByRole<HTMLInputElement>('searchbox', { name: 'Search emoji' });
    await userEvent.keyboard('oth');
    expect([search.value, composer.value]).toEqual(['sloth', '']);
  });

  test('Enter picks the typed emoji even before the list shows it', async () => {
    renderApp(createFakeBridge({ snapshot: conversation }));
    const composer = await field();
    await userEvent.click(screen.getByRole('button', { name: 'Emoji' }));
    await userEvent.click(await screen.findByRole('button', { name: 'All emoji' }));
    const search = await screen.findByRole('searchbox', { name: 'Search emoji' });
    fireEvent.change(search, { target: { value: 'qqq' } });
    await screen.findByText('No emoji found.');
    fireEvent.change(search, { target: { value: 'sloth' } });
    fireEvent.keyDown(search, { key: 'Enter' });
    expect(composer.value).toBe('🦥');
  });

  test('a click on a button leaves the focus in the composer', async () => {
    renderApp(createFakeBridge({ snapshot: conversation }));
    const composer = await field();
    await userEvent.click(screen.getByRole('button', { name: 'Invite' }));
    await userEvent.click(screen.getByRole('button', { name: 'Close' }));
    await userEvent.keyboard('Hello all');
    expect([composer.value, screen.queryByRole('dialog')]).toEqual(['Hello all', null]);
  });
});

test('typing removes no node from the page, because in Chromium each removal ends a step of undo', async () => {
  renderApp(createFakeBridge());
  const composer = await screen.findByRole('textbox', { name: 'Message' });
  const changes = new MutationObserver(() => {});
  changes.observe(document.body, { subtree: true, childList: true });
  for (const value of ['s', 'se', 'see']) fireEvent.change(composer, { target: { value } });
  expect(changes.takeRecords().flatMap(({ removedNodes }) => [...removedNodes]).length).toBe(0);
  changes.disconnect();
});

test('sending moves the focus through another field, which ends a composition on iOS', async () => {
  renderApp(createFakeBridge({ snapshot: conversation }));
  const composer = await field();
  await userEvent.type(composer, '안녕');
  const focused: string[] = [];
  composer.form.addEventListener('focusin', ({ target }) => focused.push(target.localName));
  await userEvent.keyboard('{Enter}');
  expect([focused, composer.value]).toEqual([['input', 'textarea'], '']);
  expect(composer.parentElement.querySelector('input:not([type=file])')).toBeNull();
});

describe('an edit', () => {
  async function edit(typed: string) {
    const draftTarget = { kind: 'edit', message: 'm1', text: 'Hello', typed } as const;
    const fake = createFakeBridge({ snapshot: { ...conversation, draftTarget } });
    renderApp(fake);
    return { composer: await field(), fake };
  }

  async function reply(): Promise<void> {
    fireEvent.contextMenu(await screen.findByRole('article'));
    await userEvent.click(await screen.findByRole('menuitem', { name: t.message.reply }));
  }

  test('that has changes gives way to a reply only after a question', async () => {
    const { composer } = await edit('Hello, all');
    await reply();
    await press(t.composer.discardEdit.keep);
    expect(composer.value).toBe('Hello, all');
    await reply();
    await press(t.composer.discardEdit.discard);
    await screen.findByRole('button', { name: t.composer.answerNobody });
    expect(composer.value).toBe('');
  });

  test('without changes gives way at once', async () => {
    await edit('Hello');
    await reply();
    await screen.findByRole('button', { name: t.composer.answerNobody });
  });

  test('that is emptied says why it is not sent', async () => {
    const { composer, fake } = await edit('Hello');
    await userEvent.clear(composer);
    await userEvent.keyboard('{Enter}');
    expect((await screen.findByRole('alert')).textContent).toBe(t.composer.emptyEdit);
    expect(fake.requests.filter(({ name }) => name === 'editMessage')).toEqual([]);
  });
});

describe('a pasted link', () => {
  const { link } = inviteView();

  function open(info: object, draft = '') {
    const invite = ok({ groupName: 'Club', seeds: [], existingGroup: null, ...info });
    const fake = createFakeBridge({ snapshot: { ...conversation, draft }, invite });
    renderApp(fake);
    return () =>
      fake.requests.filter(({ name }) => name === 'openLink').map(({ args }) => args.url);
  }

  test('that leads back to a group is opened, and leaves the draft as it was', async () => {
    const opened = open({ existingGroup: 'other', leadsBack: true });
    const composer = await field();
    await userEvent.type(composer, 'Hi ');
    await userEvent.paste(`Paste this into Lockstep:\n${link}`);
    await expect.poll(() => [opened(), composer.value]).toEqual([[link], 'Hi ']);
  });

  test.each([
    ['to another group', {}],
    ['that leads back, but was stored with the draft,', { existingGroup: 'here', leadsBack: true }],
  ])('%s is only offered', async (_, info) => {
    const opened = open(info, `See ${link}`);
    await screen.findByRole('button', { name: t.composer.pasted.open });
    expect(opened()).toEqual([]);
    await press(t.composer.pasted.open);
    expect([opened(), (await field()).value]).toEqual([[link], 'See ']);
  });

  test('in the search of all groups is opened', async () => {
    const opened = open({});
    await userEvent.click(await screen.findByRole('searchbox', { name: t.allGroups.search }));
    await userEvent.paste(link);
    expect(opened()).toEqual([link]);
  });
});
