/** UI tests of events, as Ann sees them in Tokyo. */
import { act, cleanup, fireEvent, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { eventListOf } from '../../../shared/i18n/event-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { BROWSER_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import { forwardDialogFor } from '../../store/conversation/references.ts';
import { transcriptOf } from '../../store/conversation/transcript.ts';
import { createFakeBridge, type FakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  changeTo,
  conversationOf,
  keyOf,
  snapshot,
  status,
  textRow,
} from '../../testing/samples.ts';

const [ann, ben] = [keyOf(1), keyOf(2)];
const SCHEDULE = {
  isAllDay: false,
  start: Date.parse('2099-03-27T18:00+09:00'),
  end: null,
  place: '',
};
const { form } = t.events;
let fake: FakeBridge;

beforeEach(() => void vi.stubEnv('TZ', 'Asia/Tokyo'));
afterEach(() => {
  cleanup();
  vi.unstubAllEnvs();
});

function show(...rows) {
  fake = createFakeBridge({
    snapshot: snapshot({ conversation: conversationOf(rows) }),
    far: rows,
  });
  renderApp(fake);
}

function eventRow(rowIndex, part = {}, author = ben) {
  const event = part && { ...SCHEDULE, isCancelled: false, sequence: 0, changes: [], ...part };
  const options = [{ number: 1, label: 'Bin dabei', seats: 1, by: [] }];
  const list = { style: 'list', isSingle: true, isClosed: false, options, ...(event && { event }) };
  return textRow(rowIndex, { author, text: `Tour ${rowIndex}`, list });
}

const asked = (name) => fake.requests.filter((one) => one.name === name).map(({ args }) => args);
const press = async (name, role = 'button') =>
  userEvent.click(await screen.findByRole(role, { name }));
const fill = async (label, value) =>
  fireEvent.change(await screen.findByLabelText(label), { target: { value } });
const textsOf = (selector) =>
  [...document.querySelectorAll(selector)].map((one) => one.textContent);

async function create(command) {
  await press(t.lists.add);
  await press(t.commands[command], 'menuitem');
}

test('the form keeps its draft after Escape', async () => {
  show();
  await create('event');
  await fill(form.title, 'Tour');
  await fill(form.start.date, '2099-03-27');
  await fill(form.start.time, '18:00');
  await fill(t.lists.form.seats, '4');
  await fill(form.agenda, '1. Boats\n');
  act(() => screen.getByRole<HTMLDialogElement>('dialog').close());
  await create('event');
  await press(t.lists.form.send);
  expect(asked('sendList')).toEqual([
    { group: 'here', text: 'Tour\n\n1. Boats', ...eventListOf(4), schedule: SCHEDULE },
  ]);
});

test.each([
  ['task', true, '', 1],
  ['queue', true, '', 0],
  ['list', false, 'Bread', 1],
])(
  'the list form has the preset %s, and trying another loses nothing',
  async (style, isSingle, label, seats) => {
    show();
    await create('list');
    await fill(t.lists.form.question, 'Who?');
    await fill(t.lists.form.option(1), 'Bread');
    for (const one of ['task', style]) await press(t.lists.styles[one], 'radio');
    await press(t.lists.form.send);
    expect(asked('sendList')).toMatchObject([
      { text: 'Who?', style, isSingle, options: [{ label, seats }] },
    ]);
  },
);

test.each([
  ['another member’s', {}, ben, [t.events.addToCalendar]],
  ['an own', {}, ann, [t.events.addToCalendar, t.events.move, t.events.cancel.open]],
  ['a past', { start: 0 }, ann, [t.events.move]],
  ['a cancelled', { isCancelled: true }, ann, [t.events.updateCalendar]],
])('the actions of %s event', async (_, part, author, actions) => {
  show(eventRow(1, part, author));
  expect((await screen.findByRole('button', { name: /^Going/ })).disabled).toBe(
    !actions.includes(t.events.addToCalendar),
  );
  expect(textsOf('.seats-foot > :not([aria-hidden=true])')).toEqual(actions);
});

test.each([t.events.move, t.events.cancel.open])(
  '%s tells an heir which admin can change her earlier event',
  async (action) => {
    const [self, earlier, admin] = status().members;
    const members = [
      self,
      { ...earlier, excluded: true, isInherited: true, replacedBy: ann },
      { ...admin, admin: true },
    ];
    const conversation = conversationOf([eventRow(1)]);
    renderApp(
      createFakeBridge({ snapshot: snapshot({ conversation, status: status({ members }) }) }),
    );
    await press(action);
    await screen.findByText(t.events.inherited.words([admin.name]));
    expect(screen.queryByLabelText(form.start.date)).toBeNull();
    expect(screen.queryByRole('button', { name: t.events.cancel.confirm })).toBeNull();
  },
);

test('the end of a weekend follows its start date, also while that is typed', async () => {
  const days = (start, end) => ({ isAllDay: true, start: Date.parse(start), end: Date.parse(end) });
  show(eventRow(1, days('2099-07-18', '2099-07-20'), ann));
  await press(t.events.move);
  for (const date of ['', '2099-07-01', '0002-07-11', '2099-07-11'])
    await fill(form.start.date, date);
  await press(t.lists.form.send);
  expect(asked('moveEvent')).toMatchObject([{ schedule: days('2099-07-11', '2099-07-13') }]);
});

test('an address in the place is a link, and the rest is no markup', async () => {
  const place = '*Hall* 2 or https://call.example.org/a_b_c, later';
  show(eventRow(1, { place }));
  await press('https://call.example.org/a_b_c', 'link');
  expect(asked('openLink')).toEqual([{ url: 'https://call.example.org/a_b_c' }]);
  expect(textsOf('.event-head bdi')).toEqual([place]);
});

test.each([true, false])(
  'a page that has offered a moved event warns of the old entry, and offers to copy it (saved: %s)',
  async (value) => {
    fake = createFakeBridge({
      app: appView({ capabilities: BROWSER_CAPABILITIES }),
      snapshot: snapshot({ conversation: conversationOf([eventRow(1, { sequence: 1 })]) }),
    });
    fake.bridge.saveCalendarFile = async () => ({ ok: true, value });
    renderApp(fake);
    await press(t.events.addToCalendar);
    await press(t.events.copy);
    screen.getByText(t.events.deleteOld);
    expect(asked('copyText')[0].text).toMatch(/^Tour 1\n.*2099/);
  },
);

test('an answer that nobody has given shows no count', async () => {
  const row = eventRow(1);
  row.list.options[0].seats = 0;
  show(row);
  await screen.findByRole('button', { name: /^Going/ });
  expect(textsOf('.seat-count')).toEqual(['']);
});

test('cancelling asks first', async () => {
  show(eventRow(1, {}, ann));
  await press(t.events.cancel.open);
  expect(asked('cancelEvent')).toEqual([]);
  await press(t.events.cancel.confirm);
  expect(asked('cancelEvent')).toEqual([{ group: 'here', message: 'm1' }]);
});

test('the next events stand first under Lists', async () => {
  const sameDay = { isAllDay: true, start: Date.parse('2099-03-27') };
  const morning = { start: Date.parse('2099-03-27T07:00+09:00') };
  show(
    ...[null, {}, morning, sameDay, { start: 0 }, { isCancelled: true }].map((part, at) =>
      eventRow(at + 1, part),
    ),
  );
  await press(t.lists.title, 'tab');
  await expect
    .poll(() => textsOf('.open-list-question'))
    .toEqual(['Tour 4', 'Tour 3', 'Tour 2', 'Tour 1']);
});

test.each([
  [{}, /^Moved to .*(18|6):00/],
  [{ isEdited: true }, /^Verlegt$/],
  [{ author: ann }, /^Verlegt$/],
  [{ id: 'other' }, /^Verlegt$/],
])('a notice with %o reads %s', async (part, words) => {
  const changes = [{ author: ben, notice: 'm2', isCancelled: false, schedule: SCHEDULE }];
  show(eventRow(1, { changes }), textRow(2, { text: 'Verlegt', replyTo: 'm1', ...part }));
  await expect.poll(() => textsOf('.text')[1]).toMatch(words);
});

test('a lost seat is shown as a warning', async () => {
  show(eventRow(1));
  await screen.findByRole('group', { name: t.events.name });
  const event = { kind: 'unseated', label: '', more: 0 } as const;
  act(() => fake.emit('list-notice', { message: 'm1', seq: 1, question: 'Tour 1', event }));
  const text = await screen.findByText(t.lists.turns.unseated('Tour 1', 0));
  expect(text.parentElement?.className).toBe('notice');
});

test('the line about a seat replaces the banner, and is announced', async () => {
  show(eventRow(1));
  await screen.findByRole('group', { name: t.events.name });
  act(() =>
    fake.emit('list-notice', {
      message: 'm1',
      seq: 1,
      question: 'Tour 1',
      event: { kind: 'seated', label: '' },
    }),
  );
  const banner = await screen.findByText(t.lists.turns.seated('Tour 1'));
  act(() =>
    fake.emit(
      'rows-changed',
      changeTo(textRow(2, { kind: 'seat-notice', message: 'm1', who: ann })),
    ),
  );
  await screen.findByRole('button', { name: 'Tour 1' });
  expect(banner.isConnected).toBe(false);
  expect(textsOf('.sr-only')).toContain(t.rows.personal['seat-notice']);
});

test('a copied or forwarded event keeps its time', () => {
  const messages = [{ kind: 'message', author: ben, content: eventRow(1) }];
  for (const text of [
    transcriptOf(messages, status(), 0),
    forwardDialogFor(messages, status()).messages[0].text,
  ])
    expect(text).toMatch(/2099.*(18|6):00.*GMT\+9/);
});

test('a series shows one date, and each tap names the date that is shown', async () => {
  const rule = { every: 'week', zone: 'Asia/Tokyo', last: 3 };
  show(eventRow(1, { rule, exceptions: { 1: { isCancelled: true, schedule: SCHEDULE } } }, ann));
  await press(/Going/);
  expect(textsOf('.event-head p')).toEqual([
    expect.stringMatching(/Apr 3, 2099, 6:00/),
    expect.stringMatching(/^Weekly until .*Apr 10, 2099$/),
    expect.stringMatching(/^Cancelled: .*Mar 27, 2099$/),
  ]);
  await press(t.events.series.later);
  await press(t.events.series.later);
  await press(/Going/);
  expect(asked('pick').map(({ occurrence }) => occurrence)).toEqual([2, 3]);
  await press(t.events.cancel.open);
  await press(t.events.series.andLater, 'checkbox');
  await press(t.events.series.end);
  expect(asked('cancelEvent')).toMatchObject([{ occurrence: 3, endsSeries: true }]);
});

test('a series without limited seats offers to go every time, and then a tap on Going declines that date', async () => {
  const row = eventRow(1, { rule: { every: 'week', zone: 'Asia/Tokyo', last: null } });
  const options = eventListOf(0).options.map((one, at) => ({ ...one, number: at + 1, by: [] }));
  const standing = [{ who: ann, option: 1, since: 0, until: null }];
  show({ ...row, list: { ...row.list, options, standing } }, { ...eventRow(2), list: row.list });
  await userEvent.click(await screen.findByRole('button', { name: /^Going/, pressed: true }));
  await press(t.events.series.everyTime, 'checkbox');
  expect(asked('pick')).toMatchObject([
    { occurrence: 1, option: 3, isOn: true },
    { option: 1, isOn: false, since: expect.any(Number) },
  ]);
});
