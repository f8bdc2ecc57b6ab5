/** What the window says and offers when a club's people change: a silent voter, a successor, a new device, a freed seat. */
import { act, cleanup, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { eventListOf } from '../shared/i18n/event-text.ts';
import { t } from '../shared/i18n/texts.ts';
import { DAY_MS, HOUR_MS } from '../shared/util/durations.ts';
import { createFakeBridge, type FakeAnswers } from './testing/fake-bridge.ts';
import { chooseInGroupMenu } from './testing/group-menu.ts';
import { appWithPeople, contact, statusWithAdmin } from './testing/people-samples.ts';
import { press } from './testing/press.ts';
import { renderApp } from './testing/render-app.tsx';
import {
  appView,
  conversationOf,
  joinedRow,
  keyOf,
  member,
  snapshot,
  status,
  textRow,
  waitingMessage,
} from './testing/samples.ts';

const [ann, ben, chiara] = [keyOf(1), keyOf(2), keyOf(3)];
const BEN = member(2).name;
const mailbox = { state: 'on', relays: [], unreachable: [], unposted: 0 };

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

function show(answers: Partial<FakeAnswers>) {
  const fake = createFakeBridge(answers);
  renderApp(fake);
  return (...names: string[]) => fake.requests.filter(({ name }) => names.includes(name));
}

const reads = (text: string) => expect.poll(() => document.body.textContent).toContain(text);

describe('the sole voter has been silent for a week', () => {
  /** Ben has the vote. */
  function showStall(admin: number) {
    const members = [1, 2, 3].map((id) => ({
      ...member(id),
      voter: id === 2,
      ...((id === 2 || id === admin) && { admin: true }),
    }));
    const waitingSince = Date.now() - 8 * DAY_MS;
    const activeAt = { [ben]: waitingSince, [chiara]: Date.now() };
    const succession = { isInformed: true, waitingSince, activeAt };
    const stalled = { established: false, leader: null, peers: [], voters: [2] };
    return show({
      snapshot: snapshot({
        status: status({ ...stalled, mailbox, members, succession }),
        pending: [waitingMessage('Has anybody seen Ben?')],
      }),
    });
  }

  test('an admin is offered to go on, and told that the others follow', async () => {
    const asked = showStall(1);
    await screen.findByText(t.fork.stalled.silent(BEN));
    await press(t.fork.stalled.goOn);
    await screen.findByText(t.fork.byAdmin);
    await press(t.fork.goOn);
    expect(asked('forkGroup')).toMatchObject([{ args: { how: 'create' } }]);
  });

  test('another member is not', async () => {
    showStall(3);
    await screen.findByText('Has anybody seen Ben?');
    expect(screen.queryByRole('button', { name: t.fork.stalled.goOn })).toBeNull();
  });
});

test('a retired voter is mentioned only if the takeover doesn’t come, and is not waited for', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  const lost = { ...member(2), person: member(1).key, voter: true, retired: true, excluded: true };
  const members = [{ ...member(1), admin: true, voter: false }, lost];
  const succession = { isInformed: true, activeAt: {} };
  const stalled = { established: false, leader: null, peers: [], voters: [2] };
  const pending = [waitingMessage('Back again')];
  show({
    snapshot: snapshot({ status: status({ ...stalled, mailbox, members, succession }), pending }),
  });
  await screen.findByText('Back again');
  expect(screen.queryByRole('button', { name: t.fork.stalled.goOn })).toBeNull();
  act(() => void vi.advanceTimersByTime(15_000));
  screen.getByText(t.fork.stalled.retired);
});

test('a removed member reads once who has removed her, and is not asked to say hello', async () => {
  const members = [{ ...member(1), excluded: true, excludedBy: ben }, member(2)];
  show({ snapshot: snapshot({ status: status({ members }), conversation: conversationOf([]) }) });
  expect(await screen.findAllByText(t.health.removed.headline(BEN))).toHaveLength(1);
  expect(screen.queryByRole('heading', { name: t.conversation.empty.title })).toBeNull();
});

describe('the only admin', () => {
  test('appoints the successor whom she chooses, and then leaves', async () => {
    const asked = show({ snapshot: snapshot({ status: statusWithAdmin(1) }) });
    await chooseInGroupMenu(t.group.leave);
    await userEvent.click(await screen.findByRole('combobox', { name: t.leaving.successor }));
    await userEvent.click(await screen.findByRole('option', { name: 'Chiara' }));
    await press(t.leaving.leave);
    await expect
      .poll(() => asked('setAdmin', 'leaveGroup'))
      .toMatchObject([{ name: 'leaveGroup', args: { successor: chiara } }]);
  });

  test('of five people is asked for a second one, and can dismiss that', async () => {
    const members = [...statusWithAdmin(1).members, member(5)];
    const recovery = { file: null, coverable: [], uncovered: [], refused: [], staysSoleAdmin: [] };
    const asked = show({
      app: appView({ recovery }),
      snapshot: snapshot({ status: status({ members }) }),
    });
    const question = await screen.findByText(t.recovery.soleAdmin.question);
    await userEvent.click(
      question.parentElement.querySelector(`[aria-label="${t.header.dismiss}"]`),
    );
    expect(asked('dismissRecoveryNotice')).toMatchObject([{ args: { notice: 'sole-admin' } }]);
  });
});

describe('a new device', () => {
  const { lost, received, sent } = t.contacts;

  test('the admin sees who has not joined yet, and who comes back as whom', async () => {
    const invited = { id: 's1', group: 'here', to: contact(9, { name: 'Ida' }) };
    const heir = { id: 's2', group: 'here', to: contact(4, { group: 'here' }), earlier: ben };
    show({ app: appWithPeople({ sent: [invited, heir] }) });
    for (const text of [sent.notJoined, sent.returnsAs(BEN)]) await screen.findByText(text);
  });

  test('the heir comes back with one tap', async () => {
    const groupNames = ['Rowing club', 'Committee'];
    const invitations = [{ id: 'i1', from: contact(2), groupNames, earlierName: 'Annie' }];
    const asked = show({ app: appWithPeople({ invitations }) });
    await screen.findByText(received.back.title(BEN, 'Annie'));
    screen.getByText(received.back.body(groupNames, BEN, 'Choir'));
    await press(received.back.yes);
    expect(asked('answerGroupInvitation')).toMatchObject([
      { args: { id: 'i1', answer: 'accept' } },
    ]);
  });

  test('a line says who has confirmed it, and another group’s admin is warned', async () => {
    const row = textRow(1, { kind: 'removal', author: chiara, who: keyOf(4), replacedBy: ben });
    const warnings = [{ id: 'w1', group: 'choir', who: ben, name: BEN, by: 'Chiara' }];
    show({
      app: appWithPeople({ warnings }),
      snapshot: snapshot({ conversation: conversationOf([row]) }),
    });
    await reads(t.rows.replaced('Chiara', BEN));
    await reads(lost.warning('Chiara', BEN, 'Choir'));
  });
});

test('guests who are admitted together share one line', async () => {
  const conversation = conversationOf([2, 3, 4].map((id) => joinedRow(id - 1, [id])));
  show({ snapshot: snapshot({ conversation, status: statusWithAdmin(1) }) });
  await reads(t.rows.joined([BEN, 'Chiara', 'Dmitri']));
});

test('a line says that a member has another name', async () => {
  const row = textRow(1, { kind: 'member-name', previousName: 'Ben', name: 'Benno' });
  show({ snapshot: snapshot({ conversation: conversationOf([row]) }) });
  await reads(t.rows.memberName('Ben', 'Benno'));
});

test('a member who was active by mail some hours ago was last seen at that time', async () => {
  const noon = new Date().setHours(12, 0, 0, 0);
  vi.spyOn(Date, 'now').mockReturnValue(noon);
  const lastSeen = { [ben]: { at: 1, storedTo: 0, activeAt: noon - 4 * HOUR_MS } };
  const presence = { ...snapshot().presence, lastSeen };
  show({ snapshot: snapshot({ status: status({ mailbox, peers: [] }), presence }) });
  await reads(t.people.lastSeen.today('8:00'));
});

describe('lists', () => {
  const schedule = (day: string) => ({
    isAllDay: false,
    start: Date.parse(`${day}T08:00Z`),
    end: Date.parse(`${day}T10:00Z`),
    place: 'Boathouse',
  });

  /** It has one seat. */
  function eventRow(by, changes = []) {
    const { options, ...list } = eventListOf(1);
    return textRow(1, {
      text: 'Canoe tour',
      list: {
        ...list,
        isClosed: false,
        options: options.map((one, at) => ({ ...one, number: at + 1, by: at === 0 ? by : [] })),
        event: { ...schedule('2099-03-29'), isCancelled: false, sequence: changes.length, changes },
      },
    });
  }

  test.each([
    [[], t.lists.seated],
    [[ben], t.lists.waits(1)],
  ])('an own answer that is not final, after %j, is “%s” so far', async (by, place) => {
    const payload = { kind: 'pick', message: 'm1', option: 1, isOn: true };
    const pending = [waitingMessage('', { payload })];
    show({ snapshot: snapshot({ conversation: conversationOf([eventRow(by)]), pending }) });
    await reads(t.lists.soFar(place));
  });

  test('lines say who has moved up, and when a moved event is in the reader’s time zone', async () => {
    vi.stubEnv('TZ', 'Asia/Tokyo');
    const move = {
      author: ben,
      notice: 'm4',
      isCancelled: false,
      schedule: schedule('2099-03-29'),
    };
    const rows = [
      eventRow([ann], [move]),
      textRow(2, { kind: 'seat-notice', message: 'm1', who: chiara }),
      textRow(3, { kind: 'seat-notice', message: 'm1', who: ann }),
      textRow(4, { text: 'Verlegt', replyTo: 'm1' }),
    ];
    show({ snapshot: snapshot({ conversation: conversationOf(rows) }), far: rows });
    await reads(t.rows.movedUp('Chiara'));
    await reads(t.rows.personal['seat-notice']);
    await screen.findAllByText(
      t.events.notices.moved('Sun, Mar 29, 2099, 5:00 – 7:00 PM · Boathouse'),
    );
    await userEvent.click(screen.getAllByRole('button', { name: 'Canoe tour' })[0]);
    await expect
      .poll(() => document.querySelector('[data-sought] [data-message=m1]'))
      .not.toBeNull();
  });

  test('a poll counts its votes', async () => {
    const options = [{ number: 1, label: 'Friday', seats: 0, by: [ben, chiara] }];
    const list = { style: 'poll', isSingle: true, isClosed: false, options };
    show({ snapshot: snapshot({ conversation: conversationOf([textRow(1, { list })]) }) });
    await reads(t.lists.votes(2));
  });
});
