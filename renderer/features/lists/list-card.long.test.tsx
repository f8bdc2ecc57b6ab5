/** UI tests of lists and topics. */
import { act, cleanup, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import type { GroupSnapshot } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonKey, TopicView } from '../../../shared/model.ts';
import type { Row } from '../../../shared/view/row.ts';
import { createFakeBridge, type FakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  changeTo,
  conversationOf,
  keyOf,
  snapshot,
  status,
  textRow,
  waitingMessage,
} from '../../testing/samples.ts';

const [ann, ben, cleo] = [keyOf(1), keyOf(2), keyOf(3)];
const TRIP = 'aa'.repeat(8);

let fake: FakeBridge;

afterEach(cleanup);

/** Renders the app as Ann. */
function show(part: Partial<GroupSnapshot>): void {
  fake = createFakeBridge({ snapshot: snapshot(part) });
  renderApp(fake);
}

function asked(name: string): readonly unknown[] {
  return fake.requests.filter((request) => request.name === name).map((request) => request.args);
}

function carRow(by: readonly PersonKey[], seats = 1): Row {
  const options = [{ number: 1, label: 'Car', seats, by }];
  return textRow(1, {
    id: 'list',
    author: ben,
    text: 'Who rides?',
    list: { style: 'list', isSingle: true, isClosed: false, options },
  });
}

function car(): Promise<HTMLElement> {
  return screen.findByRole('button', { name: /^Car/ });
}

test('a pending pick is labelled “so far”, and its result is announced to screen readers', async () => {
  show({ conversation: conversationOf([carRow([])]) });
  await userEvent.click(await car());
  expect(asked('pick')).toEqual([{ group: 'here', message: 'list', option: 1, isOn: true }]);
  const pick = waitingMessage('', {
    author: ann,
    payload: { kind: 'pick', message: 'list', option: 1, isOn: true },
  });
  act(() => fake.emit('message-durable', pick));
  const heard = within(screen.getByRole('group', { name: 'List' })).getByRole('status');
  expect(heard.textContent).toBe('It’s yours so far');
  act(() => fake.emit('rows-changed', { ...changeTo(carRow([cleo, ann])), projected: [pick.id] }));
  expect(heard.textContent).toBe('You are first in line');
  await userEvent.click(await car());
  expect(asked('pick').at(-1)).toMatchObject({ isOn: false });
});

test('an option with a thousand picks shows twelve avatars and a count', async () => {
  const people = Array.from({ length: 1_000 }, (_, i) => i.toString(16).padStart(64, 'f'));
  show({ conversation: conversationOf([carRow(people, 0)]) });
  const option = await car();
  expect(option.querySelectorAll('.avatar')).toHaveLength(12);
  expect(option.textContent).toMatch(/1,000 people.*\+988/);
});

test('/poll opens the form; Enter moves through the options, and submits in an empty one', async () => {
  show({});
  await userEvent.type(await screen.findByRole('textbox', { name: 'Message' }), '/poll{Enter}');
  await userEvent.type(
    await screen.findByLabelText('Question'),
    'When?{Enter}Friday{Enter}Saturday',
  );
  expect(screen.getByRole('dialog').textContent).not.toMatch(/seats/i);
  await userEvent.keyboard('{Enter}{Enter}');
  const options = ['Friday', 'Saturday'].map((label) => ({ label, seats: 0 }));
  expect(asked('sendList')).toEqual([
    { group: 'here', text: 'When?', style: 'poll', isSingle: true, options },
  ]);
});

test('a list asks for the seats of each option, and checks them', async () => {
  show({});
  await userEvent.type(await screen.findByRole('textbox', { name: 'Message' }), '/list{Enter}');
  await userEvent.type(
    await screen.findByLabelText('Question'),
    'When?{Enter}Friday{Enter}Saturday',
  );
  await userEvent.type(screen.getByLabelText('Seats of option 2'), 'four{Enter}{Enter}');
  expect((await screen.findByRole('alert')).textContent).toMatch(/^Seats are a number/);
  await userEvent.clear(screen.getByLabelText('Seats of option 2'));
  await userEvent.type(screen.getByLabelText('Seats of option 2'), '4{Enter}{Enter}');
  const options = [
    { label: 'Friday', seats: 1 },
    { label: 'Saturday', seats: 4 },
  ];
  expect(asked('sendList')).toEqual([
    { group: 'here', text: 'When?', style: 'list', isSingle: false, options },
  ]);
});

test('another member’s pending pick is not shown as settled', async () => {
  const pick = waitingMessage('', {
    author: cleo,
    payload: { kind: 'pick', message: 'list', option: 1, isOn: true },
  });
  show({ conversation: conversationOf([carRow([])]), pending: [pick] });
  const label = await screen.findByText('Result so far');
  expect(label.getAttribute('aria-hidden')).toBe('false');
  act(() => fake.emit('rows-changed', { ...changeTo(carRow([cleo])), projected: [pick.id] }));
  expect(screen.getByText('Result so far').getAttribute('aria-hidden')).toBe('true');
});

test('a pending pick without seats is only ticked', async () => {
  const pick = waitingMessage('', {
    author: ann,
    payload: { kind: 'pick', message: 'list', option: 1, isOn: true },
  });
  show({ conversation: conversationOf([carRow([], 0)]), pending: [pick] });
  await screen.findByRole('button', { name: /^Car/, pressed: true });
  expect(screen.getByRole('group', { name: 'List' }).textContent).not.toMatch(/so far/);
});

test('text after /task prefills the form instead of being sent', async () => {
  show({});
  await userEvent.type(
    await screen.findByRole('textbox', { name: 'Message' }),
    '/task Who cooks?{Enter}',
  );
  expect((await screen.findByLabelText<HTMLInputElement>('Question')).value).toBe('Who cooks?');
  expect(asked('sendText')).toEqual([]);
});

function withTrip(isClosed = false): Partial<GroupSnapshot> {
  return { status: status({ topics: [{ id: TRIP, name: 'Trip', by: ben, isClosed }] }) };
}

test('the composer sends to the visible topic, which shows only its own pending messages', async () => {
  const pending = [waitingMessage('In the topic', { topic: TRIP }), waitingMessage('Elsewhere')];
  show({ ...withTrip(), pending, conversation: { ...conversationOf([]), topic: TRIP } });
  await screen.findByText('In the topic', { selector: '.text *' });
  expect(screen.queryByText('Elsewhere', { selector: '.text *' })).toBeNull();
  await userEvent.type(screen.getByPlaceholderText('Write to Trip'), 'Hi{Enter}');
  expect(asked('sendText')).toEqual([{ group: 'here', text: 'Hi', replyTo: null, topic: TRIP }]);
});

test('a reply goes to the topic of its message', async () => {
  const rows = [textRow(1, { id: 'm1', topic: TRIP })];
  show({
    ...withTrip(),
    conversation: conversationOf(rows),
    draftTarget: { kind: 'reply', message: 'm1' },
  });
  await userEvent.type(await screen.findByRole('textbox', { name: 'Message' }), 'Yes{Enter}');
  expect(asked('sendText')).toEqual([
    { group: 'here', text: 'Yes', replyTo: 'm1', thread: 'm1', topic: TRIP },
  ]);
});

test('a closed topic replaces the composer with a notice', async () => {
  show({ ...withTrip(true), conversation: { ...conversationOf([]), topic: TRIP } });
  await screen.findByText('This topic is closed. Its messages stay.');
  expect(screen.queryByRole('textbox', { name: 'Message' })).toBeNull();
});

/** The topic is visible. The user, Ann, has the id 1. */
function showTopic(admins: readonly number[], topic: Partial<TopicView>, rows: Row[] = []): void {
  const members = status().members.map((one) => ({
    ...one,
    ...(admins.includes(one.id) && { admin: true }),
  }));
  const topics = [{ id: TRIP, name: 'Trip', by: ben, isClosed: false, ...topic }];
  show({
    status: status({ members, topics }),
    conversation: { ...conversationOf(rows), topic: TRIP },
  });
}

const ANNOUNCING = { isClosed: true, isForAnnouncements: true } as const;

test('in an announcement topic a member takes a seat, but has no composer', async () => {
  showTopic([2], ANNOUNCING, [{ ...carRow([]), topic: TRIP }]);
  await screen.findByText(t.topics.announcements.forMembers);
  expect(screen.queryByRole('textbox', { name: t.composer.field })).toBeNull();
  await userEvent.click(await car());
  expect(asked('pick')).toHaveLength(1);
});

test.each([
  [{}, [t.lists.addOption, t.lists.close, t.events.move, t.events.cancel.open]],
  [ANNOUNCING, [t.lists.close]],
])('in a topic with %o a member’s own poll and event offer %s', async (state, actions) => {
  const poll = { ...carRow([]), author: ann, topic: TRIP };
  const schedule = { isAllDay: true, start: Date.parse('2099-03-27'), end: null, place: '' };
  const event = { ...schedule, isCancelled: false, sequence: 0, changes: [] };
  const second = textRow(2, { author: ann, topic: TRIP, list: { ...poll.list, event } });
  showTopic([2], state, [poll, second]);
  await screen.findByRole('button', { name: t.events.addToCalendar });
  const offered = [...document.querySelectorAll('.seats-foot button')].map(
    (one) => one.textContent,
  );
  expect(offered.filter((label) => label !== t.events.addToCalendar)).toEqual(actions);
});

test('an announcement topic stays in the sidebar, unlike a closed one', async () => {
  const news = { id: 'bb'.repeat(8), name: 'News', by: ben, ...ANNOUNCING };
  show({ status: status({ topics: [...withTrip(true).status.topics, news] }) });
  await screen.findByRole('button', { name: /^News/ });
  expect(screen.queryByRole('button', { name: /^Trip/ })).toBeNull();
});

test('an admin writes in an announcement topic, and can open it for everybody', async () => {
  showTopic([1, 2], ANNOUNCING);
  await screen.findByText(t.topics.announcements.forAdmins);
  await userEvent.type(screen.getByRole('textbox', { name: t.composer.field }), 'Hi{Enter}');
  expect(asked('sendText')).toMatchObject([{ text: 'Hi', topic: TRIP }]);
  await userEvent.click(screen.getByRole('button', { name: t.topics.actions('Trip') }));
  await userEvent.click(await screen.findByRole('menuitem', { name: t.topics.announcements.end }));
  expect(asked('closeTopic')).toEqual([{ group: 'here', topic: TRIP, isClosed: false }]);
});

test('a new topic can’t have the name of one that exists', async () => {
  showTopic([1], {});
  await userEvent.click(await screen.findByRole('button', { name: t.topics.open.title }));
  await userEvent.type(await screen.findByLabelText(t.topics.open.label), 'trip{Enter}');
  await screen.findByText(t.topics.taken);
  expect(asked('getOrCreateTopic')).toEqual([]);
});

test.each([
  [[1, 2], 1],
  [[1], 1],
  [[2], 0],
])(
  'with the admins %j, Ben’s topic is offered for announcements %i times',
  async (admins, count) => {
    showTopic(admins, {});
    await userEvent.click(await screen.findByRole('button', { name: t.topics.actions('Trip') }));
    await screen.findByRole('menuitem', { name: t.topics.mute });
    for (const item of screen.queryAllByRole('menuitem', { name: t.topics.announcements.begin }))
      await userEvent.click(item);
    expect(asked('reserveForAnnouncements')).toHaveLength(count);
  },
);

test('Lists loads only the rows that it lacks', async () => {
  show({});
  fake.answers.far = [carRow([])];
  await userEvent.click(await screen.findByRole('tab', { name: t.lists.title }));
  await screen.findByRole('button', { name: /^Who rides/ });
  const other = { ...carRow([]), id: 'other', rowIndex: 2, seq: 2, text: 'Who cooks?' };
  fake.answers.far = [other, carRow([])];
  act(() => fake.emit('rows-changed', changeTo(textRow(3))));
  await screen.findByRole('button', { name: /^Who cooks/ });
  expect(asked('findMessages')).toMatchObject([{ messages: ['list'] }, { messages: ['other'] }]);
});
