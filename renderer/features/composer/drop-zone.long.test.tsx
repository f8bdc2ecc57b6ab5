/** Tests that every drop or paste is either accepted or refused with a reason. */
import { act, cleanup, createEvent, fireEvent, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge, type FakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  conversationOf,
  groupCard,
  keyOf,
  snapshot,
  textRow,
} from '../../testing/samples.ts';

afterEach(cleanup);

const groups = [groupCard({ name: 'Lake weekend' }), groupCard({ ref: 'lab', name: 'Lab' })];

async function open(): Promise<FakeBridge> {
  const fake = createFakeBridge({
    app: appView({
      groups: [...groups, groupCard({ ref: 'new', name: 'Club', phase: 'joining' })],
    }),
    snapshot: snapshot({ conversation: conversationOf([textRow(1)]) }),
  });
  renderApp(fake);
  await screen.findByRole('textbox', { name: 'Message' });
  return fake;
}

function transferOf(files: readonly File[], words: Record<string, string> = {}): object {
  const items = files.map((file) => ({
    kind: 'file',
    getAsFile: () => file,
    webkitGetAsEntry: () => ({ isDirectory: file.type === 'folder' }),
  }));
  const types = [...(files.length > 0 ? ['Files'] : []), ...Object.keys(words)];
  return { items, types, getData: (type: string) => words[type] ?? '' };
}

const list = new File(['milk'], 'list.txt');

/** Returns the text of the drop overlay. */
function drag(target: Element, transfer: object): string | undefined {
  fireEvent.dragOver(target, { dataTransfer: transfer });
  return document.querySelector('.drop-zone')?.textContent;
}

function drop(target: Element, transfer: object): void {
  fireEvent(target, createEvent.drop(target, { dataTransfer: transfer }));
}

function line(name: string): HTMLElement {
  return screen.getByRole('button', { name: new RegExp(name) });
}

test('files dropped on a group list entry are attached in that group', async () => {
  const fake = await open();
  expect(drag(document.body, transferOf([list]))).toMatch(/Lake weekend$/);
  expect(drag(line('Lab'), transferOf([list]))).toMatch(/to Lab$/);
  drop(line('Lab'), transferOf([list]));
  expect(fake.requests).toContainEqual({ name: 'selectGroup', args: { group: 'lab' } });
  expect(await screen.findByRole('button', { name: 'Do not send list.txt' })).toBeTruthy();
});

test('a list entry of a group that is still joining refuses files, and says why', async () => {
  await open();
  expect(drag(line('Club'), transferOf([list]))).toMatch(/as soon as the group is open/);
  drop(line('Club'), transferOf([list]));
  expect(screen.queryByRole('button', { name: 'Do not send list.txt' })).toBeNull();
});

test('a selected group that is still joining refuses files, and says why', async () => {
  const phase = { kind: 'joining', joinLabel: 'a:1', hint: null } as const;
  renderApp(createFakeBridge({ snapshot: snapshot({ status: null, phase }) }));
  await screen.findByRole('main');
  expect(drag(document.body, transferOf([list]))).toMatch(/as soon as the group is open/);
});

test.each([
  ['a folder', transferOf([new File([], 'Photos', { type: 'folder' })]), /^Folders can’t be sent/],
  [
    'the address of a picture',
    transferOf([], { 'text/html': '<img src="https://a.example/x.png">' }),
    /^Only the address of this picture/,
  ],
])('%s is refused with a reason', async (_, transfer, words) => {
  await open();
  drop(document.body, transfer);
  expect(await screen.findByText(words)).toBeTruthy();
});

test('a link dropped anywhere goes to the composer, and a file pasted outside it is attached', async () => {
  await open();
  drop(document.body, transferOf([], { 'text/plain': 'https://a.example' }));
  const field = screen.getByRole<HTMLTextAreaElement>('textbox', { name: 'Message' });
  expect(field.value).toBe('https://a.example');
  fireEvent.paste(document.body, { clipboardData: transferOf([list]) });
  expect(await screen.findByRole('button', { name: 'Do not send list.txt' })).toBeTruthy();
});

test('an open dialog gets a dropped file if it asks for one, and the draft behind it never does', async () => {
  await open();
  const picture = new File([''], 'me.png', { type: 'image/png' });
  fireEvent.click(screen.getByRole('button', { name: 'Settings' }));
  const settings = await screen.findByRole('dialog', { name: 'Settings' });
  expect(drag(settings, transferOf([list]))).toBeUndefined();
  drop(settings, transferOf([list]));
  fireEvent.paste(settings, { clipboardData: transferOf([list]) });
  fireEvent.click(await screen.findByRole('button', { name: /Your name/ }));
  drop(await screen.findByRole('button', { name: t.pictures.add }), transferOf([picture]));
  await screen.findByRole('dialog', { name: t.pictures.crop });
  expect(screen.queryByRole('button', { name: /^Do not send/, hidden: true })).toBeNull();
});

test('a file that is pasted into a chat that is being made waits in its draft', async () => {
  const fake = createFakeBridge({ app: appView({ groups }) });
  const made = Promise.withResolvers();
  const { chat } = renderApp({
    ...fake,
    bridge: { ...fake.bridge, openDirectChat: () => made.promise },
  });
  await screen.findByRole('textbox', { name: 'Message' });
  act(() => void chat.actions.openDirectChat({ who: keyOf(2), name: 'Ben' }));
  const field = screen.getByRole('textbox', { name: 'Message' });
  fireEvent.paste(field, { clipboardData: transferOf([list]) });
  await screen.findByRole('button', { name: 'Do not send list.txt' });
  made.resolve({ ok: true, value: 'lab' });
  await expect
    .poll(() => fake.requests.filter(({ name }) => name === 'saveDraftFile'))
    .toMatchObject([{ args: { group: 'lab', name: 'list.txt' } }]);
  await screen.findByRole('button', { name: 'Do not send list.txt' });
});
