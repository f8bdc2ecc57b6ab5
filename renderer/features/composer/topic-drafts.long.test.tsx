/** Tests that each topic has its own draft. */
import { act, cleanup, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import type { GroupSnapshot } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { createFakeBridge, type FakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  changeTo,
  conversationOf,
  keyOf,
  snapshot,
  status,
  textRow,
} from '../../testing/samples.ts';

const [TRIP, FOOD] = ['aa'.repeat(8), 'bb'.repeat(8)];
const topics = [
  { id: TRIP, name: 'Trip', by: keyOf(2), isClosed: false },
  { id: FOOD, name: 'Food', by: keyOf(2), isClosed: true },
];

let fake: FakeBridge;

afterEach(cleanup);

const field = () => screen.findByRole<HTMLTextAreaElement>('textbox', { name: t.composer.field });
const cards = () => screen.queryByRole('list', { name: t.files.toSend });
const asked = (name: string) =>
  fake.requests.filter((request) => request.name === name).map(({ args }) => args);

function show(part: Partial<GroupSnapshot> = {}): void {
  const conversation = conversationOf([textRow(1, { id: 'm1' })]);
  fake = createFakeBridge({
    snapshot: snapshot({ status: status({ topics }), conversation, ...part }),
  });
  renderApp(fake);
}

/** Switches topics as the main process does: a new row generation, then a snapshot. */
async function turnTo(topic: string | null, part: Partial<GroupSnapshot> = {}): Promise<void> {
  const rowGeneration = fake.answers.snapshot.conversation.rowGeneration + 1;
  const conversation = { ...conversationOf([]), rowGeneration, ...(topic !== null && { topic }) };
  fake.answers.snapshot = snapshot({ status: status({ topics }), conversation, ...part });
  await act(async () => fake.emit('rows-changed', { ...changeTo(), rowGeneration }));
}

test('text and reply target are saved per topic, and do not carry over', async () => {
  show({ draftTarget: { kind: 'reply', message: 'm1' } });
  await userEvent.type(await field(), 'Yes');
  await turnTo(TRIP, { draft: 'The tent' });
  expect(asked('saveDraft').at(-1)).toEqual({ group: 'here', text: 'Yes' });
  expect(screen.queryByRole('button', { name: t.composer.answerNobody })).toBeNull();
  await userEvent.type(await field(), ' is');
  await turnTo(null, { draft: 'Yes' });
  expect(asked('saveDraft').at(-1)).toEqual({ group: 'here', text: 'The tent is', topic: TRIP });
  expect((await field()).value).toBe('Yes');
  expect(asked('saveDraftTarget')).toEqual([]);
});

test('an attachment stays in its topic, which is marked, and is not sent from another', async () => {
  show();
  await field();
  await turnTo(TRIP);
  const chooser = document.querySelector<HTMLInputElement>('input[type=file]')!;
  await userEvent.upload(chooser, new File(['pegs'], 'list.txt'));
  await turnTo(null);
  expect(cards()).toBeNull();
  screen.getByRole('button', { name: new RegExp(`Trip ?${t.groups.draft}`) });
  await userEvent.type(await field(), 'Hello{Enter}');
  expect(asked('sendFile')).toEqual([]);
  await turnTo(TRIP);
  await userEvent.type(await field(), '{Enter}');
  await expect.poll(() => asked('sendFile')).toMatchObject([{ name: 'list.txt', topic: TRIP }]);
});

test('the draft of a closed topic stays accessible', async () => {
  show();
  await field();
  await turnTo(FOOD, { draft: 'A long recipe' });
  expect((await field()).value).toBe('A long recipe');
});

test('the field of a group that opens has its draft from the first moment', async () => {
  const { phase } = snapshot();
  const fake = createFakeBridge({
    snapshot: snapshot({ phase: { kind: 'opening' }, status: null }),
  });
  const bridge = { ...fake.bridge };
  const { chat } = renderApp({ ...fake, bridge });
  await expect.poll(() => chat.store.getState().phase.kind).toBe('opening');
  const loaded = Promise.withResolvers();
  bridge.getSnapshot = () => loaded.promise;
  act(() => fake.emit('phase-changed', phase));
  await screen.findByRole('main', { name: t.conversation.chat });
  expect(screen.queryByRole('textbox', { name: 'Message' })).toBeNull();
  loaded.resolve(snapshot({ draft: 'Half a thought' }));
  expect((await screen.findByRole('textbox', { name: 'Message' })).value).toBe('Half a thought');
});
