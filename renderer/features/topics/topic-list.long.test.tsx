/** Finding and choosing a topic: in the sidebar, the list of all topics, the palette and the search. */
import { act, cleanup, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import type { TopicsUpdate } from '../../../shared/ipc/contract.ts';
import type { TopicView } from '../../../shared/model.ts';
import { createFakeBridge, type FakeBridge } from '../../testing/fake-bridge.ts';
import { press } from '../../testing/press.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { conversationOf, keyOf, snapshot, status, textRow } from '../../testing/samples.ts';

let fake: FakeBridge;

afterEach(cleanup);

const topicOf = (name: string, part: Partial<TopicView> = {}): TopicView => ({
  id: name,
  name,
  by: keyOf(2),
  isClosed: false,
  ...part,
});
const numbered = (count: number) => Array.from({ length: count }, (_, n) => `Topic ${n}`);
const THOUSAND = numbered(1_000).map((name) => topicOf(name));

async function show(topics: readonly TopicView[], topic?: string, width?: number) {
  const conversation = { ...conversationOf([]), ...(topic && { topic }) };
  fake = createFakeBridge({ snapshot: snapshot({ status: status({ topics }), conversation }) });
  renderApp(fake, width);
  return screen.findByRole('navigation', { name: t.topics.title });
}

const namesIn = (list: Element) => [...list.querySelectorAll('bdi')].map((it) => it.textContent);
const change = (update: TopicsUpdate) => act(() => fake.emit('topics-changed', update));
const asked = (name: string) =>
  fake.requests.filter((request) => request.name === name).map(({ args }) => args);

test('the sidebar lists the open topics by name, and neither a count nor a mention moves one', async () => {
  const closed = topicOf('Archive', { isClosed: true });
  const list = await show([topicOf('trip'), closed, topicOf('Food'), topicOf('Äpfel')]);
  const order = [t.topics.everything, 'Äpfel', 'Food', 'trip'];
  expect(list.closest('.groups')).not.toBeNull();
  expect(namesIn(list)).toEqual(order);
  change({ unread: { trip: 2, Archive: 1 }, mentioned: { trip: true }, muted: { Food: true } });
  expect(namesIn(list)).toEqual([...order, 'Archive']);
  for (const name of [
    `trip 2 ${t.topics.unreadAloud}, ${t.groups.calledAloud}`,
    new RegExp(`^Food ?${t.topics.muted}$`),
  ])
    within(list).getByRole('button', { name });
});

test('the topics are one tab stop, and the arrow keys reach each of them and its menu', async () => {
  const list = await show([topicOf('Food'), topicOf('Trip')], 'Food');
  const stops = () => [...list.querySelectorAll<HTMLElement>('button:not([tabindex="-1"])')];
  expect(stops().flatMap(namesIn)).toEqual(['Food']);
  act(() => stops()[0].focus());
  await userEvent.keyboard('{ArrowDown}');
  expect(stops()).toEqual([document.activeElement]);
  await userEvent.keyboard('{ArrowRight}{Enter}');
  await userEvent.click(await screen.findByRole('menuitem', { name: t.topics.mute }));
  expect(asked('setTopicLevel')).toMatchObject([{ topic: 'Trip', level: 'calls' }]);
  expect(asked('selectTopic')).toEqual([]);
});

test('of 1,000 topics the sidebar has twelve and the open one, and a muted one makes room', async () => {
  const list = await show(THOUSAND, 'Topic 999');
  expect(namesIn(list)).toEqual([t.topics.everything, ...numbered(12), 'Topic 999']);
  screen.getByRole('heading', { name: 'Topic 999' });
  change({ muted: { 'Topic 0': true } });
  expect(namesIn(list)).toEqual([t.topics.everything, ...numbered(13).slice(1), 'Topic 999']);
});

test('an unread topic beyond the twelve is listed, unless it is muted, and a key leads there', async () => {
  const list = await show(THOUSAND, 'Topic 0');
  change({ unread: { 'Topic 500': 1, 'Topic 400': 1 }, muted: { 'Topic 400': true } });
  expect(namesIn(list)).toEqual([t.topics.everything, ...numbered(12), 'Topic 500']);
  await userEvent.keyboard('{Alt>}{Shift>}{ArrowDown}{/Shift}{/Alt}');
  expect(asked('selectTopic')).toMatchObject([{ topic: 'Topic 500' }]);
});

test.each([
  ['ArrowDown', 'Trip'],
  ['ArrowUp', null],
])('Alt+%s goes from the first topic to %s', async (key, topic) => {
  await show([topicOf('Trip'), topicOf('Food')], 'Food');
  await userEvent.keyboard(`{Alt>}{${key}}{/Alt}`);
  expect(asked('selectTopic')).toMatchObject([{ topic }]);
});

test('the list of all topics begins with the unread ones, grows as it is scrolled, and filters', async () => {
  const watchers = new Map<Element, (entries: object[]) => void>();
  vi.stubGlobal('IntersectionObserver', function (onChange) {
    return { observe: (element) => watchers.set(element, onChange), disconnect: () => undefined };
  });
  onTestFinished(() => vi.unstubAllGlobals());
  await show(THOUSAND, undefined, 400);
  change({ unread: { 'Topic 500': 1, 'Topic 700': 1 }, mentioned: { 'Topic 700': true } });
  await press(new RegExp(`^${t.commands.topics}`));
  const sheet = await screen.findByRole('dialog', { name: t.topics.title });
  const first = [t.topics.everything, 'Topic 700', 'Topic 500', ...numbered(47)];
  expect(namesIn(sheet)).toEqual(first);
  change({ unread: { 'Topic 30': 1 } });
  expect(namesIn(sheet)).toEqual(first);
  act(() => watchers.get([...sheet.querySelectorAll('.topic')].at(-1))([{ isIntersecting: true }]));
  expect(namesIn(sheet)).toHaveLength(100);
  await userEvent.keyboard('871{Enter}');
  expect(asked('selectTopic')).toEqual([{ group: 'here', topic: 'Topic 871' }]);
  expect(screen.queryByRole('dialog')).toBeNull();
});

test('the palette finds a topic, the best match first', async () => {
  await show([...THOUSAND, topicOf('Topic', { isClosed: true })]);
  await userEvent.keyboard('{Control>}k{/Control}topic');
  const found = await screen.findByRole('group', { name: t.topics.title });
  expect(namesIn(found)).toEqual(['Topic', ...numbered(7)]);
  await userEvent.keyboard('{Enter}');
  expect(asked('selectTopic')).toEqual([{ group: 'here', topic: 'Topic' }]);
});

test('a search hit names its topic', async () => {
  await show([topicOf('Food')]);
  const hits = [{ row: textRow(1, { text: 'Soup', topic: 'Food' }), marks: [] }];
  fake.answers.found = { ...fake.answers.found, hits };
  await userEvent.keyboard('{Control>}f{/Control}soup');
  const hit = await screen.findByRole('option', { name: /Soup/ });
  within(hit).getByText(t.topics.exported('Food'));
});
