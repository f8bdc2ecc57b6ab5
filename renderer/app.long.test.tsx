/** Integration tests of the whole UI on the fake bridge, with elements queried by role and name. */
import userEvent from '@testing-library/user-event';
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { t } from '../shared/i18n/texts.ts';
import { TEXT_BYTES_MAX } from '../shared/model.ts';
import type { Payload } from '../shared/record/payload.ts';
import { err, ok } from '../shared/util/result.ts';
import { createFakeBridge, type FakeAnswers, type FakeBridge } from './testing/fake-bridge.ts';
import { press } from './testing/press.ts';
import { renderApp } from './testing/render-app.tsx';
import {
  appView,
  changeTo,
  conversationOf,
  firstView,
  foundedRow,
  groupCard,
  inviteView,
  keyOf,
  member,
  openPhase,
  peer,
  protocolRun,
  settings,
  snapshot,
  startView,
  status,
  textRow,
  textRows,
  waitingMessage,
} from './testing/samples.ts';
import { dayOf } from './text/dates.ts';
import { daysAfter, isoDateOf } from './text/month.ts';

afterEach(cleanup);

function show(given: Partial<FakeAnswers>, width?: number): FakeBridge {
  const fake = createFakeBridge(given);
  renderApp(fake, width);
  return fake;
}

function asked(fake: FakeBridge, name: string): readonly unknown[] {
  return fake.requests.filter((request) => request.name === name).map((request) => request.args);
}

/** Picks an option of a select. */
async function choose(label: string, offer: string): Promise<void> {
  await userEvent.click(screen.getByRole('combobox', { name: label }));
  await userEvent.click(await screen.findByRole('option', { name: offer }));
}

function firstCard(part: Parameters<typeof firstView>[0] = {}) {
  return { app: firstView(part) };
}

const talk = [
  foundedRow(),
  textRow(2, {
    seq: 3,
    text: 'see **this** https://a.example/x',
    protocolEventsBefore: protocolRun(2, 2),
  }),
  textRow(3, { seq: 4, text: 'and that' }),
];

/** Settings that show protocol rows. */
const watching = settings({ showsProtocol: true });

function conversation(part: Parameters<typeof status>[0] = {}) {
  return snapshot({ conversation: conversationOf(talk), status: status({ commit: 4, ...part }) });
}

describe('the start card', () => {
  const field = (name: string) => screen.getByRole('textbox', { name });

  test('offers two modes, and asks for a name and an invite link without jargon', async () => {
    const fake = show(firstCard());
    const choice = await screen.findByRole('button', { name: 'I have an invitation' });
    expect(choice.className).toBe(screen.getByRole('button', { name: 'Start a group' }).className);
    expect(screen.queryByRole('textbox')).toBeNull();
    await userEvent.click(choice);
    const invitation = await screen.findByRole('textbox', { name: 'Your invitation' });
    expect(document.activeElement).toBe(invitation);
    expect(screen.getAllByRole('textbox')).toEqual([invitation, field('Your name')]);
    expect(document.body.textContent).not.toMatch(/peer|seed|key|quorum|epoch/i);
    await userEvent.paste('lockstep://join/x');
    expect((await screen.findByRole('status')).textContent).toMatch(
      /Lake weekend Ben invites you\. Press Join/,
    );
    await userEvent.clear(field('Your name'));
    expect(screen.getByRole('status').textContent).toMatch(/Enter your name, and press Join/);
    await userEvent.type(field('Your name'), 'Ann');
    await press('Join Lake weekend');
    const identity = { id: null, name: 'Ann', host: '0.0.0.0', port: 6001 };
    expect(asked(fake, 'joinGroup')).toEqual([
      { ...identity, seed: '', inviteLink: 'lockstep://join/x', code: '' },
    ]);
  });

  test('shows a validation error at its field', async () => {
    show(firstCard());
    await press('I have an invitation');
    await press('Join');
    expect(screen.getByRole('alert').textContent).toMatch(/^Paste the invitation/);
    expect(field('Your invitation').getAttribute('aria-invalid')).toBe('true');
    expect(document.activeElement).toBe(field('Your invitation'));
    await userEvent.keyboard('x');
    expect(screen.queryByRole('alert')).toBeNull();
  });

  test('can create a group', async () => {
    const fake = show(firstCard());
    await press('Start a group');
    expect(document.activeElement).toBe(field('Name of the group'));
    await userEvent.keyboard('Lake weekend{Tab}Zoe{Enter}');
    expect(asked(fake, 'startGroup')).toEqual([
      { id: null, groupName: 'Lake weekend', name: 'Zoe', host: '0.0.0.0', port: 6001 },
    ]);
  });

  test('can join by address', async () => {
    const fake = show(firstCard());
    await press('Join by address');
    await userEvent.type(field('Address'), '10.0.0.1:6001');
    await press('I have a code');
    await userEvent.type(field('Code'), 'abc');
    await press('Join');
    expect(asked(fake, 'joinGroup')).toMatchObject([
      { seed: '10.0.0.1:6001', inviteLink: '', code: 'abc' },
    ]);
    // An invite link pasted into the address field is still recognised.
    await userEvent.clear(field('Address'));
    await userEvent.paste('lockstep://join/x');
    expect(screen.getByDisplayValue('lockstep://join/x')).toBe(field('Your invitation'));
  });

  test('the address form has one way back, which keeps what was typed', async () => {
    show(firstCard());
    await press('Join by address');
    await userEvent.type(field('Address'), '10.0.0.1:6001');
    expect(screen.getByRole('navigation', { name: 'Other ways' }).textContent).toBe('Back');
    await press('Back');
    screen.getByRole('button', { name: 'Start a group' });
    await press('Join by address');
    expect(screen.getByDisplayValue('10.0.0.1:6001')).toBe(field('Address'));
  });

  test('accepts an invite link pasted before its field is shown', async () => {
    show(firstCard());
    await screen.findByRole('button', { name: 'I have an invitation' });
    fireEvent.paste(document.body, { clipboardData: { getData: () => 'Hello!' } });
    expect(screen.queryByRole('textbox')).toBeNull();
    const sent = 'You are invited: lockstep://join/x';
    fireEvent.paste(document.body, { clipboardData: { getData: () => sent } });
    expect(screen.getByDisplayValue(sent)).toBe(field('Your invitation'));
  });

  test('recognises an invite link pasted into the group name', async () => {
    show(firstCard());
    await press('Start a group');
    await userEvent.click(field('Name of the group'));
    await userEvent.paste('You are invited: lockstep://join/x');
    expect(field('Your invitation')).toBe(screen.getByDisplayValue(/lockstep:..join.x/));
  });

  test('an invite to a group that is already joined shows that group', async () => {
    const invite = {
      groupId: 'c0ffee00c0ffee00',
      groupName: '',
      inviterName: '',
      seeds: ['h:1'],
      existingGroup: 'here',
    };
    const start = startView({ inviteLink: 'lockstep://join/x' });
    show({ app: appView({ selected: null, start }), invite: ok(invite) });
    const words = await screen.findByText(/You are in this group already. Join shows it\.$/);
    expect(within(words).getByText('Ben Okafor and Chiara')).toBeDefined();
    cleanup();
    // A group that has stopped is joined again.
    show({
      app: appView({ selected: null, start }),
      invite: ok({ ...invite, existingGroup: null }),
    });
    expect(await screen.findByText(/The invitation is complete/)).toBeDefined();
  });

  test('summarises an invite from the clipboard, and asks only for a name', async () => {
    const fake = show(firstCard({ inviteLink: 'lockstep://join/x', isFromClipboard: true }));
    await screen.findByText(/^Lockstep has found your invitation/);
    expect(screen.getAllByRole('textbox')).toEqual([field('Your name')]);
    expect(document.activeElement).toBe(field('Your name'));
    await userEvent.keyboard('Zoe{Enter}');
    expect(asked(fake, 'joinGroup')).toMatchObject([
      { name: 'Zoe', inviteLink: 'lockstep://join/x' },
    ]);
    await press('Use another invitation');
    expect(document.activeElement).toBe(field('Your invitation'));
    await userEvent.paste('lockstep://join/y');
    expect(screen.getByDisplayValue('lockstep://join/y')).toBe(field('Your invitation'));
  });

  test('joining names the unreachable address, and Cancel restores the form', async () => {
    const fake = show(firstCard());
    await press('Join by address');
    await userEvent.type(field('Address'), 'h:1');
    const hint = 'Nothing answers yet at h:1; still trying.';
    fake.answers.snapshot = snapshot({ phase: { kind: 'joining', joinLabel: 'h:1', hint: hint } });
    await act(async () => fake.change(appView()));
    expect(screen.getByText(hint)).toBeDefined();
    await press('Cancel joining');
    expect(asked(fake, 'cancelJoin')).toEqual([{ group: 'here' }]);
    await act(async () => fake.change(firstView()));
    expect(screen.getByDisplayValue('h:1')).toBe(field('Address'));
  });
});

test.each([
  ['silent', /when Ada is online, on the same Wi-Fi/],
  ['no-peer', /leads to another program\. Ask whoever invited you/],
  ['joining', /Somebody else is waiting there, too/],
  ['kept-away', /macOS keeps Lockstep.*Apple’s Terminal/],
  ['own-address', /^This one works only on the same Wi-Fi.*Ask for a new one/],
  ['other-group', /^Needs a new invitation/],
] as const)('joining suggests a remedy for an unusable address: %s', async (joinFailure, words) => {
  const invited = { inviterName: 'Ada', groupName: '' };
  const target = '10.0.0.2:6001';
  const phase = {
    kind: 'joining',
    joinLabel: target,
    hint: 'words',
    joinFailure,
    invited,
  } as const;
  show({ snapshot: snapshot({ phase }) });
  expect(await screen.findByText(words, { selector: '.joining-card *' })).toBeDefined();
});

test('joining by address reports on the address and mentions no invite', async () => {
  const target = '10.0.0.2:6001';
  const phase = {
    kind: 'joining',
    joinLabel: target,
    hint: 'words',
    joinFailure: 'other-group',
  } as const;
  show({ snapshot: snapshot({ phase }) });
  await screen.findByText(/^Here this address leads to another computer/);
  expect(document.body.textContent).not.toMatch(/another invitation|new invitation/);
});

test('joining offers no reminder while this computer is offline', async () => {
  const hint = 'This computer is offline.';
  const phase = { kind: 'joining', joinLabel: 'a.example:1', hint, isLocalProblem: true } as const;
  show({ snapshot: snapshot({ phase }) });
  expect((await screen.findByText(hint)).closest('[role=status]')).not.toBeNull();
  expect(screen.queryByRole('button', { name: /^Copy/ })).toBeNull();
});

test('joining names the inviter, and offers a reminder to copy', async () => {
  const invited = { inviterName: 'Ada', groupName: 'Lake weekend', until: Date.UTC(2099, 0, 15) };
  const phase = { kind: 'joining', joinLabel: 'a.example:1', hint: 'words', invited } as const;
  const fake = show({ snapshot: snapshot({ phase }) });
  await screen.findByRole('heading', { name: 'Waiting to join' });
  screen.getByText(/Your invitation works until .*2099/);
  screen.getByText('You join automatically when Ada or another member is online, too.');
  await userEvent.click(screen.getByRole('button', { name: 'Copy a reminder for Ada' }));
  const text =
    'I’d like to join “Lake weekend”. Could you open Lockstep, and leave it open for a while?';
  expect(asked(fake, 'copyText')).toEqual([{ text }]);
  await screen.findByText('Copied. Send Ada this by email or chat:');
  screen.getByText(text);
});

test('a joining user can queue messages and delete them', async () => {
  const phase = { kind: 'joining', joinLabel: 'a.example:1', hint: 'words' } as const;
  const fake = show({ snapshot: snapshot({ phase, draft: 'Hel' }) });
  await screen.findByDisplayValue('Hel');
  await userEvent.keyboard('lo{Enter}{Enter}And');
  expect(asked(fake, 'queueEarlyMessage')).toEqual([{ group: 'here', text: 'Hello' }]);
  await expect.poll(() => asked(fake, 'saveDraft').at(-1)).toEqual({ group: 'here', text: 'And' });
  act(() =>
    fake.change(
      appView({ groups: [groupCard({ earlyMessages: [{ kind: 'queued', text: 'Hello' }] })] }),
    ),
  );
  within(screen.getByRole('article')).getByText('Hello');
  screen.getByRole('button', { name: 'Cancel and delete' });
  await userEvent.click(screen.getByRole('button', { name: 'Delete this message' }));
  expect(asked(fake, 'deleteEarlyMessage')).toEqual([{ group: 'here', index: 0 }]);
});

test('an invite link pasted while joining is opened, not queued as a message', async () => {
  const phase = { kind: 'joining', joinLabel: '10.0.0.2:6001', hint: 'words' } as const;
  const fake = show({ snapshot: snapshot({ phase }) });
  const url = `lockstep://join?group=${'A'.repeat(22)}&invite=${'A'.repeat(184)}&seed=a.example:1`;
  await userEvent.click(await screen.findByRole('textbox'));
  await userEvent.paste(`Here is a new one:\n\n${url}`);
  await userEvent.keyboard('{Enter}');
  expect(asked(fake, 'openLink')).toEqual([{ url }]);
  expect(asked(fake, 'queueEarlyMessage')).toEqual([]);
});

test.each([
  [true, true, /^You can close this window/],
  [true, false, /^Leave Lockstep open/],
  [false, true, /^Leave Lockstep open/],
])(
  'joining says whether the window may be closed (tray: %s, keeps running: %s)',
  async (hasTray, keepRunning, words) => {
    const phase = { kind: 'joining', joinLabel: 'a.example:1', hint: 'words' } as const;
    const app = appView({ settings: settings({ keepRunning }) });
    show({ app, hasTray, snapshot: snapshot({ phase }) });
    expect(await screen.findByText(words)).toBeDefined();
    screen.getByRole('checkbox', { description: /open Lockstep again after a restart/ });
  },
);

describe('the conversation', () => {
  test('shows messages with their states, and system notes', async () => {
    show({ app: appView({ settings: watching }), snapshot: conversation() });
    const log = await screen.findByRole('log', { name: 'Conversation' });
    const note = within(log).getByRole('note', { name: '#2 Chiara was elected · epoch 4' });
    expect(note.dataset).toMatchObject({ seq: '2', kind: 'protocol' });
    expect(within(log).getByText('Ann started the group')).toBeDefined();
    const [first, second] = within(log).getAllByRole('article');
    expect(first?.dataset).toMatchObject({
      seq: '3',
      state: 'final',
      message: 'm2',
      author: keyOf(2),
    });
    expect(first?.getAttribute('aria-label')).toMatch(/^Ben Okafor, .*, number 3, final$/);
    expect([first?.dataset['first'], second?.dataset['first']]).toEqual(['true', 'false']);
    expect(within(log).getByText('this').tagName).toBe('STRONG');
  });

  test('a pending join is shown above the new member’s first message', async () => {
    const admits = (id: number) =>
      waitingMessage('', {
        payload: { kind: 'admission', joiner: keyOf(id), invite: {} } as Payload,
      });
    const pending = [
      admits(2),
      waitingMessage('Hello', { author: keyOf(2) }),
      admits(3),
      admits(1),
    ];
    const members = [1, 2, 3].map((id) => ({
      ...member(id),
      voter: id === 1,
      ...(id !== 1 && { invitedBy: keyOf(1) }),
    }));
    show({ snapshot: { ...conversation({ members }), pending } });
    expect((await screen.findByRole('log')).textContent).toMatch(
      /TodayBen Okafor joined.*HelloChiara joined$/,
    );
  });

  test('each day has one divider, and a message that is a day late shows its date', async () => {
    const now = new Date().setHours(12, 0);
    const yesterday = new Date(now).setDate(new Date(now).getDate() - 1);
    const days = [yesterday, now, yesterday, now];
    const rows = days.map((writtenAt, i) =>
      textRow(i + 1, { writtenAt, author: keyOf(2) + (i % 2) }),
    );
    show({ snapshot: snapshot({ conversation: conversationOf(rows) }) });
    const log = within(await screen.findByRole('log', { name: 'Conversation' }));
    const headings = log.getAllByRole('separator').map((line) => line.textContent);
    expect(headings).toEqual(['Yesterday', 'Today']);
    const names = log.getAllByRole('article').map((row) => row.getAttribute('aria-label'));
    expect(names.map((name) => name?.includes('written yesterday, '))).toEqual([
      false,
      false,
      true,
      false,
    ]);
    expect(log.getByText(/^written yesterday, /).tagName).toBe('TIME');
  });

  test('a late message has a short date, also across the new year', async () => {
    onTestFinished(() => void vi.useRealTimers());
    vi.useFakeTimers({ toFake: ['Date'], now: new Date(2027, 0, 1, 12) });
    const days = [new Date(), new Date(2026, 11, 30, 21), new Date(2026, 11, 20, 21)];
    const rows = days.map((day, i) => textRow(i + 1, { writtenAt: day.getTime() }));
    show({ snapshot: snapshot({ conversation: conversationOf(rows) }) });
    const times = within(await screen.findByRole('log')).getAllByText(/^written /);
    expect(times.map((time) => time.textContent)).toEqual([
      expect.stringMatching(/^written Wed, \d+:00/),
      expect.stringMatching(/^written (20 Dec|Dec 20), \d+:00/),
    ]);
  });

  test('dates and times update after sleeping past midnight and after a time zone change', async () => {
    onTestFinished(() => {
      vi.useRealTimers();
      vi.unstubAllEnvs();
    });
    vi.stubEnv('TZ', 'Europe/Berlin');
    const evening = new Date(2026, 11, 23, 22, 15).getTime();
    vi.useFakeTimers({ toFake: ['Date', 'setInterval', 'clearInterval'], now: evening });
    const rows = [textRow(1, { writtenAt: evening })];
    show({ snapshot: snapshot({ conversation: conversationOf(rows) }) });
    const log = within(await screen.findByRole('log', { name: 'Conversation' }));
    const shown = () => [
      log.getByRole('separator').textContent,
      log
        .getByText(/^\d+:\d+/)
        .textContent?.slice(0, 5)
        .trim(),
    ];
    expect(shown()).toEqual(['Today', '10:15']);
    // Timers don't run during system sleep.
    vi.setSystemTime(evening + 9 * 3_600_000);
    act(() => void vi.advanceTimersByTime(10_000));
    expect(shown()).toEqual(['Yesterday', '10:15']);
    vi.stubEnv('TZ', 'Europe/London');
    act(() => void vi.advanceTimersByTime(10_000));
    expect(shown()).toEqual(['Yesterday', '9:15']);
  });

  test('a malformed row does not affect the others', async () => {
    const now = Date.now();
    const texts = ['now', 'never', 'far', 'long ago', 'again', null as unknown as string];
    const times = [now, 2 ** 53, 8.64e15, -8.64e15, now, now];
    const rows = texts.map((text, i) => textRow(i + 1, { text, writtenAt: times[i] ?? 0 }));
    // React logs the row that fails to render.
    vi.spyOn(console, 'error').mockImplementationOnce(() => undefined);
    show({ snapshot: snapshot({ conversation: conversationOf(rows) }) });
    const log = within(await screen.findByRole('log', { name: 'Conversation' }));
    const shown = log.getAllByRole('article').map((row) => row.querySelector('.text')?.textContent);
    expect(shown).toEqual(texts.slice(0, -1));
    expect(log.getByRole('note').textContent).toBe('#6This can’t be shown.');
    expect(log.getByText('time unknown').tagName).toBe('TIME');
    expect(log.getAllByRole('separator').map((line) => line.textContent)).toEqual(['Today']);
  });

  test('a duplicate message id leaves no stale row in the DOM', async () => {
    const rows = textRows(1, 6).map((row) =>
      row.rowIndex % 2 === 0 ? { ...row, id: 'twice' } : row,
    );
    const fake = show({ snapshot: snapshot({ conversation: conversationOf(rows) }) });
    await screen.findByText('message 6');
    act(() => fake.emit('rows-changed', changeTo(...textRows(7, 106))));
    const log = screen.getByRole('log', { name: 'Conversation' });
    log.scrollTop = 2_500;
    fireEvent.scroll(log);
    await screen.findByText('message 60');
    expect(screen.queryAllByText(/^message [1-6]$/)).toEqual([]);
  });

  test('links go through the bridge', async () => {
    const fake = show({ snapshot: conversation() });
    await userEvent.click(await screen.findByRole('link', { name: 'https://a.example/x' }));
    expect(asked(fake, 'openLink')).toEqual([{ url: 'https://a.example/x' }]);
  });

  test('a sent message is pending, and the same element becomes final', async () => {
    const fake = show({ snapshot: conversation() });
    const composer = await screen.findByRole('textbox', { name: 'Message' });
    await userEvent.type(composer, 'hello{Shift>}{Enter}{/Shift}world{Enter}');
    expect(asked(fake, 'sendText')).toEqual([
      { group: 'here', text: 'hello\nworld', replyTo: null },
    ]);
    expect((composer as HTMLTextAreaElement).value).toBe('');
    const row = (await screen.findByText(/world/)).closest('article');
    expect(row?.dataset['state']).toBe('in-flight');
    const id = row?.dataset['message'] ?? '';
    const final = textRow(4, { seq: 5, id, author: keyOf(1), text: 'hello\nworld' });
    act(() => fake.emit('rows-changed', changeTo(final)));
    expect(row?.dataset).toMatchObject({ state: 'final', seq: '5' });
    expect(screen.getAllByText(/world/)).toHaveLength(1);
  });

  test('with nobody else online, the composer says so and messages stay unsent until a member connects', async () => {
    const leader = { established: false, leader: 1 } as const;
    const fake = show({ snapshot: conversation({ ...leader, peers: [] }) });
    const form = within(await screen.findByRole('form', { name: 'Write a message' }));
    expect(
      form.getByText(/^Your messages are sent as soon as Ben Okafor or Chiara is back/),
    ).toBeDefined();
    await userEvent.type(form.getByRole('textbox', { name: 'Message' }), 'still{Enter}');
    expect(asked(fake, 'sendText')).toMatchObject([{ text: 'still' }]);
    const row = (await screen.findByText('still')).closest('article');
    const label = () => row?.getAttribute('aria-label');
    expect(label()).toMatch(/, Sending…$/);
    const voters = [1, 2, 3, 4, 5];
    act(() => fake.emit('status-changed', status({ ...leader, voters, peers: [peer(2)] })));
    const ordered = waitingMessage('still', { id: row?.dataset['message'], provisionalSeq: 1 });
    act(() => fake.emit('message-pending', [ordered]));
    expect(label()).toMatch(/, Sending…$/);
    const lastSeen = { [keyOf(2)]: { at: 1, storedTo: 0, holds: [ordered.id] } };
    act(() => fake.emit('presence-changed', { ...snapshot().presence, lastSeen }));
    expect(label()).toMatch(/, Delivered$/);
    // Once delivered, a message stays delivered when the others go offline.
    act(() => fake.emit('status-changed', status({ ...leader, voters, peers: [] })));
    expect(label()).toMatch(/, Delivered$/);
  });

  test('a text stays visible until it is accepted, and returns to the input if refused', async () => {
    let refuse: (answer: Awaited<ReturnType<FakeBridge['bridge']['sendText']>>) => void = () =>
      undefined;
    const fake = createFakeBridge({ snapshot: conversation() });
    const sendText = () =>
      new Promise<Parameters<typeof refuse>[0]>((resolve) => {
        refuse = resolve;
      });
    renderApp({ ...fake, bridge: { ...fake.bridge, sendText } });
    const composer = await screen.findByRole('textbox', { name: 'Message' });
    await userEvent.type(composer, 'hello{Enter}and');
    const region = await screen.findByRole('region', { name: 'Sending…' });
    expect(within(region).getByRole('listitem').textContent).toBe('hello');
    const error = { code: 'NOT_READY', message: 'It was not sent.', fatal: false } as const;
    refuse(err(error));
    await waitFor(() => expect(screen.queryByRole('region', { name: 'Sending…' })).toBeNull());
    expect((composer as HTMLTextAreaElement).value).toBe('hello\nand');
  });

  test('a refused message returns to the input with the reason', async () => {
    const refusal = { code: 'TOO_LONG', message: 'Too long by far.', fatal: false } as const;
    show({ snapshot: conversation(), refusal });
    const composer = await screen.findByRole('textbox', { name: 'Message' });
    await userEvent.type(composer, 'words{Enter}');
    expect((await screen.findByRole('alert')).textContent).toBe('Too long by far.');
    expect((composer as HTMLTextAreaElement).value).toBe('words');
  });

  test('a text over the size limit is not submitted', async () => {
    const fake = show({
      snapshot: { ...conversation(), draft: 'ä'.repeat(TEXT_BYTES_MAX / 2 + 1) },
    });
    await screen.findByText(/^65,538 of 65,536 bytes/);
    await userEvent.click(screen.getByRole('button', { name: 'Send' }));
    expect(screen.getByRole('alert').textContent).toMatch(
      /65,538 bytes; at most 65,536 fit into one/,
    );
    expect(asked(fake, 'sendText')).toEqual([]);
  });

  test('the draft is restored, and typed text is saved', async () => {
    const fake = show({ snapshot: { ...conversation(), draft: 'half' } });
    await userEvent.type(await screen.findByDisplayValue('half'), ' a word');
    await waitFor(() => expect(asked(fake, 'saveDraft')).not.toEqual([]));
  });

  test('an empty conversation shows the empty state', async () => {
    show({ snapshot: snapshot({ conversation: conversationOf(talk.slice(0, 1)) }) });
    expect(await screen.findByText(/Nothing has been said yet/)).toBeDefined();
  });

  test('a new member is told why the conversation is still empty', async () => {
    const nothing = { established: false, leader: null, voters: [], commit: 0 } as const;
    const fake = show({ snapshot: snapshot({ status: status({ ...nothing, peers: [] }) }) });
    const words = 'Earlier messages arrive when a member opens Lockstep.';
    expect(await screen.findByText(words)).toBeDefined();
    expect(screen.queryByText(/Nothing has been said yet/)).toBeNull();
    act(() => fake.emit('status-changed', status(nothing)));
    expect(within(screen.getByRole('main')).getByText('Loading earlier messages…')).toBeDefined();
  });

  test('hundreds of elections show as one line, which can be switched off', async () => {
    const now = new Date().setHours(12, 0);
    const before = new Date(now).setDate(new Date(now).getDate() - 61);
    const rows = [
      foundedRow({ writtenAt: before }),
      textRow(2, { writtenAt: before }),
      textRow(3, { seq: 303, writtenAt: now, protocolEventsBefore: protocolRun(3, 302) }),
      textRow(4, { seq: 304, writtenAt: now }),
    ];
    const protocolEventsAfter = protocolRun(305, 305, { droppedVoters: [keyOf(2)] });
    const fake = show({
      snapshot: snapshot({ conversation: conversationOf(rows, { protocolEventsAfter }) }),
    });
    const log = within(await screen.findByRole('log', { name: 'Conversation' }));
    const notes = () => screen.getAllByRole('note').map((note) => note.getAttribute('aria-label'));
    expect(log.getAllByRole('article').map((row) => row.dataset['seq'])).toEqual([
      '2',
      '303',
      '304',
    ]);
    expect(log.getAllByRole('separator')).toHaveLength(2);
    expect(notes()).toEqual([
      '#1 Ann started the group',
      '#3 to #302 300 elections · Chiara was elected · epoch 4',
      '#305 Chiara was elected · epoch 4 · Ben Okafor is away',
    ]);
    await userEvent.click(screen.getByRole('tab', { name: 'Under the hood' }));
    await userEvent.click(screen.getByRole('checkbox', { name: 'Show elections in the chat' }));
    expect(asked(fake, 'saveSettings')).toEqual([
      { ...settings({ hidesElections: true }), chosen: ['hidesElections'] },
    ]);
    expect(notes()).toEqual(['#1 Ann started the group']);
  });

  test('a pending message below an election names its author again', async () => {
    const waiting = waitingMessage('alone');
    const rows = [textRow(1, { author: waiting.author, writtenAt: waiting.writtenAt })];
    const protocolEventsAfter = protocolRun(2, 2);
    const shown = conversationOf(rows, { protocolEventsAfter });
    show({ snapshot: snapshot({ conversation: shown, pending: [waiting] }) });
    const row = (await screen.findByText('alone')).closest('article');
    expect(row.querySelector('.row-author')).not.toBeNull();
  });

  test('a long message is collapsed, and can be expanded and collapsed again', async () => {
    const long = textRow(1, { text: `${'word '.repeat(1000)}end` });
    show({ snapshot: snapshot({ conversation: conversationOf([long]) }) });
    const more = await screen.findByRole('button', { name: /^Show all/ });
    expect(screen.queryByText(/end$/)).toBeNull();
    more.focus();
    await userEvent.keyboard('{Enter}');
    expect(screen.getByText(/end$/)).toBeDefined();
    expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Show less' }));
    await userEvent.keyboard('{Enter}');
    expect(screen.queryByText(/end$/)).toBeNull();
    expect(document.activeElement).toBe(screen.getByRole('button', { name: /^Show all/ }));
  });
});

describe('the details panel', () => {
  /** Opens the protocol status tab. */
  async function lookUnderTheHood() {
    await userEvent.click(await screen.findByRole('tab', { name: 'Under the hood' }));
    return within(screen.getByRole('tabpanel', { name: 'Under the hood' }));
  }

  test('lists members as online or offline, and marks the leader', async () => {
    const members = [1, 2, 3, 6].map((id) => {
      return { id, key: keyOf(id), name: `P${id}`, address: 'h:1', voter: id !== 6 };
    });
    show({
      snapshot: conversation({ members, peers: [peer(2, { suspected: true }), peer(3)] }),
    });
    const panel = within(await screen.findByRole('tabpanel', { name: 'People' }));
    screen.getByText('4 members, 2 online');
    const people = (list: string) =>
      within(panel.getByRole('list', { name: list }))
        .getAllByRole('listitem')
        .map((item) => item.querySelector('.avatar')?.nextSibling?.textContent);
    expect([people('Online'), people('Others')]).toEqual([
      ['P1', 'P3'],
      ['P2', 'P6'],
    ]);
    expect(panel.getByText('leads').closest('li')?.dataset['peer']).toBe('3');
    const hood = await lookUnderTheHood();
    const links = within(hood.getByRole('region', { name: 'Connections' }));
    expect(links.getAllByRole('definition').map((one) => one.textContent)).toEqual([
      'silent',
      '5 ms',
    ]);
  });

  test('shows the protocol status, and can be hidden', async () => {
    const fake = show({ snapshot: conversation() });
    const hood = await lookUnderTheHood();
    expect(screen.getByText('Chiara leads')).toBeDefined();
    const quorum = within(hood.getByRole('region', { name: 'Quorum' }));
    expect(quorum.getByText('3 of 3 connected, 2 needed')).toBeDefined();
    expect(quorum.getAllByRole('listitem').map((dot) => dot.textContent)).toEqual([
      'Ann is there',
      'Ben Okafor is there',
      'Chiara is there',
    ]);
    const print = hood.getByRole('region', { name: 'History fingerprint' });
    expect(print.textContent).toMatch(/3fa9c 1d27b at #4/);
    await userEvent.click(screen.getByRole('button', { name: 'Details' }));
    expect(screen.queryByRole('complementary', { name: 'Details' })).toBeNull();
    expect(asked(fake, 'saveSettings')).toMatchObject([
      { ...watching, statusPanel: false, showsProtocol: false },
    ]);
  });

  test('the quorum dots show which voters are needed, even if one is not enough', async () => {
    const voters = [1, 2, 3, 4, 5];
    const peers = voters.slice(1).map((id) => peer(id, { connected: false }));
    show({ snapshot: conversation({ established: false, leader: 1, voters, peers }) });
    const hood = await lookUnderTheHood();
    const quorum = within(hood.getByRole('region', { name: 'Quorum' }));
    expect(quorum.getAllByRole('listitem').map((dot) => dot.textContent)).toEqual([
      'Ann is there',
      ...['Ben Okafor', 'Chiara', 'Peer 4', 'Peer 5'].map(
        (name) => `${name} is one of those needed`,
      ),
    ]);
  });

  test('opens as an overlay in a narrow window', async () => {
    const fake = show({ snapshot: conversation() }, 640);
    await screen.findByRole('log');
    const details = () => screen.queryByRole('complementary', { name: 'Details' });
    expect(details()).toBeNull();
    const button = screen.getByRole('button', { name: 'Details' });
    act(() => button.focus());
    await userEvent.keyboard('{Enter}');
    expect(document.activeElement).toBe(details());
    await userEvent.keyboard('{Escape}');
    expect(details()).toBeNull();
    expect(document.activeElement).toBe(button);
    await userEvent.click(button);
    await userEvent.click(screen.getByRole('textbox', { name: 'Message' }));
    expect(details()).toBeNull();
    expect(document.activeElement).toBe(screen.getByRole('textbox', { name: 'Message' }));
    expect(asked(fake, 'saveSettings')).toEqual([]);
  });

  test('as an overlay, closes when it loses the focus', async () => {
    show({ snapshot: conversation() }, 640);
    await userEvent.click(await screen.findByRole('button', { name: 'Details' }));
    const details = screen.getByRole('complementary', { name: 'Details' });
    act(() => screen.getByRole('button', { name: 'Invite' }).focus());
    expect(details.isConnected).toBe(false);
  });

  test('as an overlay, stays open when a dialog above it closes', async () => {
    show({ snapshot: conversation() }, 640);
    await userEvent.click(await screen.findByRole('button', { name: 'Details' }));
    const details = screen.getByRole('complementary', { name: 'Details' });
    const [person] = within(details).getAllByRole('button');
    act(() => person?.focus());
    await userEvent.keyboard('{Enter}');
    await screen.findByRole('dialog');
    await userEvent.keyboard('{Escape}');
    expect(details.isConnected).toBe(true);
  });

  test('catching up shows its progress', async () => {
    show({ snapshot: conversation({ progress: { at: 12_400, target: 80_000 } }) });
    const bar = await screen.findByRole('progressbar', { name: 'Loading earlier messages…' });
    expect([bar.getAttribute('value'), bar.getAttribute('max')]).toEqual(['12400', '80000']);
  });

  test('a diverged history raises an alarm that offers the repair', async () => {
    const fake = show({ snapshot: conversation({ diverged: true }) });
    const alarm = await screen.findByRole('alert');
    expect(alarm.textContent).toMatch(/order of messages here differs/);
    await userEvent.click(within(alarm).getByRole('button', { name: 'Use the group’s order' }));
    expect(asked(fake, 'forkGroup')).toEqual([{ group: 'here', how: 'repair' }]);
    const message = screen.getAllByRole('article')[0];
    expect(message?.dataset['state']).toBe('diverged');
    expect(message?.getAttribute('aria-label')).toMatch(/number 3 here, perhaps not in the group$/);
  });

  test('the invite dialog has the link, copies it, and closes', async () => {
    const fake = show({ snapshot: conversation() });
    await userEvent.click(await screen.findByRole('button', { name: 'Invite' }));
    const dialog = within(screen.getByRole('dialog', { name: 'Invite people' }));
    const { link } = inviteView();
    expect(await dialog.findByDisplayValue(link ?? '')).toBeDefined();
    await userEvent.click(dialog.getByRole('button', { name: 'Copy invitation' }));
    expect(await dialog.findByText(/^Copied/)).toBeDefined();
    expect(asked(fake, 'copyText')).toEqual([{ text: expect.stringMatching(/^To join/) }]);
    await userEvent.click(dialog.getByRole('button', { name: 'Close' }));
    expect(screen.queryByRole('dialog')).toBeNull();
  });

  test('the invite dialog creates an invite if there is none, and a new one when the terms change', async () => {
    const fake = show({ snapshot: conversation(), invites: [] });
    await userEvent.click(await screen.findByRole('button', { name: 'Invite' }));
    await screen.findByRole('textbox', { name: 'Invite link' });
    expect(asked(fake, 'makeInvite')).toMatchObject([{ group: 'here', uses: 50 }]);
    await userEvent.click(screen.getByText('More options'));
    await choose('How many people', 'one person');
    expect(asked(fake, 'makeInvite')).toMatchObject([{ uses: 50 }, { uses: 1 }]);
    // The first invite was never copied, so it is replaced.
    await waitFor(() => expect(fake.answers.invites).toMatchObject([{ uses: 1 }]));
    await userEvent.click(screen.getByRole('button', { name: 'Copy invitation' }));
    await choose('For how long', 'for ever');
    await waitFor(() => expect(fake.answers.invites).toMatchObject([{ uses: 1 }, { until: 0 }]));
    await userEvent.click(screen.getByText('All open invitations (2)'));
    for (const button of screen.getAllByRole('button', { name: 'Take back' })) {
      await userEvent.click(button);
    }
    expect(fake.answers.invites).toEqual([]);
    expect(screen.getByRole('button', { name: 'Make a new link' })).toBeDefined();
  });

  test('the invite dialog says who has to be online for a link to work from afar', async () => {
    const far = inviteView({ link: `${inviteView().link}&seed=1:a.example:1` });
    const fake = show({ snapshot: conversation(), invites: [far] });
    await userEvent.click(await screen.findByRole('button', { name: 'Invite' }));
    expect(await screen.findByText('They can join while you are online.')).toBeDefined();
    const link = `${inviteView().link}&seed=2:192.168.1.12:6001&seed=2:10.0.0.2:6001&seed=3:c.example:1`;
    fake.answers.invites = [inviteView({ link })];
    act(() => fake.emit('status-changed', status()));
    expect(await screen.findByText(/while you or Chiara is online\./)).toBeDefined();
  });

  test('inviting over the internet offers start at login with one click', async () => {
    const far = inviteView({ link: `${inviteView().link}&seed=1:a0.dht.alt:1` });
    const app = appView({ settings: settings({ keepRunning: false }) });
    const fake = show({ app, snapshot: conversation({ natTraversal: 'on' }), invites: [far] });
    await userEvent.click(await screen.findByRole('button', { name: 'Invite' }));
    await userEvent.click(await screen.findByRole('checkbox', { name: /^Start Lockstep with/ }));
    expect(asked(fake, 'saveSettings')).toMatchObject([
      settings({ keepRunning: true, startAtLogin: true }),
    ]);
  });

  test('the invite dialog warns while people elsewhere can’t find this computer', async () => {
    const far = inviteView({ link: `${inviteView().link}&seed=1:a0.dht.alt:1` });
    const fake = show({ snapshot: conversation({ natTraversal: 'seeking' }), invites: [far] });
    await userEvent.click(await screen.findByRole('button', { name: 'Invite' }));
    expect(await screen.findByText(/^Making your computer findable/)).toBeDefined();
    act(() => fake.emit('status-changed', status({ natTraversal: 'blocked' })));
    const warning = await screen.findByText(/^People elsewhere can’t find your computer/);
    act(() => fake.emit('status-changed', status({ natTraversal: 'on' })));
    await waitFor(() => expect(warning.isConnected).toBe(false));
  });

  test('a group on this computer lets other computers in with one click', async () => {
    const words = /works on this computer only/;
    const wide = inviteView();
    const link = `${wide.link?.split('&seed')[0]}&seed=1:127.0.0.1:6001`;
    const phase = { ...openPhase(), self: { ...openPhase().self, host: '127.0.0.1' } };
    const fake = show({ snapshot: { ...conversation(), phase }, invites: [{ ...wide, link }] });
    await userEvent.click(await screen.findByRole('button', { name: 'Invite' }));
    expect(await screen.findByText(words)).toBeDefined();
    await userEvent.click(screen.getByRole('button', { name: 'Let other computers in' }));
    expect(asked(fake, 'listenOnAllInterfaces')).toEqual([{ group: 'here' }]);
    fake.answers.snapshot = conversation();
    fake.answers.invites = [wide];
    act(() => fake.emit('phase-changed', openPhase()));
    expect(await screen.findByDisplayValue(wide.link ?? '')).toBeDefined();
    expect(screen.queryByText(words)).toBeNull();
    // A second snapshot delivers what became final while the group was reopened.
    expect(asked(fake, 'getSnapshot')).toHaveLength(2);
  });

  test('a message that needs an offline member triggers the always-on hint once', async () => {
    const peers = [peer(2, { connected: false }), peer(3, { connected: false })];
    const lone = { ...conversation(), status: status({ established: false, leader: null, peers }) };
    const fake = show({ snapshot: lone });
    const offer = () => screen.queryByText(/^Want messages to arrive/);
    await userEvent.type(await screen.findByRole('textbox', { name: 'Message' }), 'Hello?');
    expect(offer()).toBeNull();
    await userEvent.keyboard('{Enter}');
    await waitFor(() => expect(offer()).not.toBeNull());
    await userEvent.click(screen.getByRole('button', { name: 'How?' }));
    const keep = 'Keep Lockstep running on this computer';
    await userEvent.click(await screen.findByRole('checkbox', { name: keep }));
    await userEvent.click(screen.getByRole('button', { name: 'Close' }));
    expect(offer()).toBeNull();
    // The settings can turn always-on off again.
    await userEvent.click(screen.getByRole('button', { name: 'Settings' }));
    await userEvent.click(screen.getByRole('tab', { name: 'Advanced' }));
    screen.getByRole('radio', { name: 'Day and night', checked: true });
    await userEvent.click(screen.getByRole('radio', { name: 'Until you quit Lockstep' }));
    expect(offer()).toBeNull();
    const saved = asked(fake, 'saveSettings') as readonly { readonly alwaysOn: boolean }[];
    expect(saved.map(({ alwaysOn }) => alwaysOn)).toEqual([false, true, false]);
  });

  test('the user can fork without lost voters, or follow another member’s fork', async () => {
    const peers = [peer(2, { connected: false }), peer(3, { connected: false })];
    const lone = { ...conversation(), status: status({ established: false, leader: null, peers }) };
    const fake = show({ snapshot: lone });
    await userEvent.click(
      await screen.findByRole('button', { name: 'What if they never come back?' }),
    );
    await screen.findByRole('dialog', { name: 'Go on without Ben Okafor and Chiara?' });
    await userEvent.click(screen.getByRole('button', { name: 'Go on' }));
    fake.answers.snapshot = { ...lone, phase: { ...openPhase(), forkedBy: keyOf(2) } };
    act(() => fake.emit('phase-changed', fake.answers.snapshot.phase));
    await userEvent.click(await screen.findByRole('button', { name: 'Come along' }));
    expect(asked(fake, 'forkGroup')).toMatchObject([{ how: 'create' }, { how: 'follow' }]);
    expect(screen.queryByRole('button', { name: 'What if they never come back?' })).toBeNull();
  });

  test('a restored backup is reported, and can fork even without other members', async () => {
    const stale = status({
      established: false,
      voterSets: [[status().id]],
      peers: [],
      stale: true,
    });
    const fake = show({ snapshot: { ...conversation(), status: stale } });
    await screen.findByText(t.fork.oldCopy);
    await userEvent.click(screen.getByRole('button', { name: t.fork.alone }));
    await screen.findByRole('dialog', { name: t.fork.oldCopyTitle });
    await userEvent.click(screen.getByRole('button', { name: t.fork.goOn }));
    expect(asked(fake, 'forkGroup')).toMatchObject([{ how: 'create' }]);
  });

  test('a damaged history has one notice while it heals, and one that can be dismissed afterwards', async () => {
    const fetching = status({ established: false, stale: true, healing: 'fetching' });
    const fake = show({ snapshot: { ...conversation(), status: fetching } });
    await screen.findByText(t.fork.healing.fetching);
    expect(screen.queryByText(t.fork.oldCopy)).toBeNull();
    act(() => fake.emit('status-changed', status({ healing: 'done' })));
    const notice = (await screen.findByText(t.fork.healing.done)).closest('[role=status]');
    await userEvent.click(within(notice).getByRole('button'));
    expect(screen.queryByText(t.fork.healing.done)).toBeNull();
  });

  test('a fork by an unknown member is attributed to the group', async () => {
    const phase = { ...openPhase(), forkedBy: keyOf(99) };
    show({ snapshot: { ...conversation(), phase } });
    const words = (await screen.findByRole('alert')).textContent ?? '';
    expect(words).toContain('of the group has gone on');
    expect(words).not.toContain('Somebody');
  });

  test.each([
    ['while this user was away', [peer(2, { connected: false }), peer(3, { connected: false })]],
    ['beside others who are here', [peer(2, { connected: false }), peer(3)]],
  ])('reports that another member has forked %s', async (how, peers) => {
    const phase = { ...openPhase(), forkedBy: keyOf(2) };
    const leads = status({ leader: status().id, established: true, peers });
    show({ snapshot: { ...conversation(), phase, status: leads } });
    const words = (await screen.findByRole('alert')).textContent ?? '';
    // A user who is alone leaves no members behind.
    expect(words.includes('leaves the others here behind')).toBe(how.startsWith('beside'));
    expect(words.includes('while you were away')).toBe(!how.startsWith('beside'));
  });

  test('an error is shown until it is dismissed', async () => {
    const fake = show({ snapshot: conversation() });
    await screen.findByRole('log');
    const error = { code: 'UNREACHABLE', message: 'h:1 does not answer.', fatal: false } as const;
    act(() => fake.emit('error-reported', error));
    expect(screen.getByRole('alert').textContent).toBe('h:1 does not answer.');
    await userEvent.click(screen.getByRole('button', { name: 'Dismiss' }));
    expect(screen.queryByRole('alert')).toBeNull();
  });
});

describe('groups', () => {
  const newest = { author: 'Mara', isSelf: false, text: 'queue is open', writtenAt: 0 };
  const app = appView({
    groups: [
      groupCard(),
      groupCard({ ref: 'lab', name: 'Lab', newest, unread: 7, mentions: 1 }),
      groupCard({ ref: 'club', name: 'Club', problem: 'Its data is damaged', unread: 100 }),
      groupCard({ ref: 'quiet', name: 'Quiet', notificationLevel: 'calls', unread: 3 }),
    ],
  });

  test('are listed with their last message, unread count and error', async () => {
    show({ app, snapshot: conversation() });
    const list = within(await screen.findByRole('navigation', { name: 'Groups' }));
    const lines = list.getAllByRole('listitem').map((line) => {
      const text = (part: string) => line.querySelector(part)?.textContent ?? null;
      return [text('.group-name'), text('.group-line'), text('.group-unread')];
    });
    const called = list
      .getAllByText(/you are mentioned or answered/)
      .map((one) => one.closest('li'));
    expect(called).toEqual([list.getByRole('button', { name: /^Lab/ }).closest('li')]);
    expect(lines).toEqual([
      ['Ben Okafor and Chiara', 'No messages yet', null],
      ['Lab', 'Mara: queue is open', '7 new'],
      ['Club', 'Its data is damaged', '99+ new'],
      ['Quiet', 'No messages yet', '3 new'],
    ]);
    expect(document.title).toBe('(107) Lockstep');
  });

  test('switch at once, and each keeps its own draft', async () => {
    const fake = show({ app, snapshot: conversation() });
    const composer = await screen.findByRole('textbox', { name: 'Message' });
    await userEvent.type(composer, 'half a');
    const payload = conversationOf([textRow(1, { text: 'calibrated' })]);
    fake.answers.snapshot = snapshot({ conversation: payload });
    const list = within(screen.getByRole('navigation', { name: 'Groups' }));
    await userEvent.click(list.getByRole('button', { name: /Lab/ }));
    expect(await screen.findByText('calibrated')).toBeDefined();
    expect(asked(fake, 'saveDraft').at(-1)).toEqual({ group: 'here', text: 'half a' });
    await userEvent.keyboard('hello{Enter}');
    expect(asked(fake, 'sendText')).toMatchObject([{ group: 'lab', text: 'hello' }]);
    await userEvent.click(list.getByRole('button', { name: 'New group' }));
    expect(await screen.findByRole('heading', { name: 'Start a group' })).toBeDefined();
  });

  test('can be muted, renamed, and left after a confirmation', async () => {
    const fake = show({ app, snapshot: conversation() });
    const choose = async (item: string) => {
      await userEvent.click(await screen.findByRole('button', { name: 'More' }));
      await userEvent.click(await screen.findByRole('menuitem', { name: item }));
    };
    await choose('Notifications');
    await userEvent.click(
      await screen.findByRole('menuitemradio', { name: 'Mentions and replies' }),
    );
    expect(asked(fake, 'setNotificationLevel')).toEqual([
      { group: 'here', notificationLevel: 'calls' },
    ]);
    await choose('Rename group…');
    await userEvent.keyboard('Lake weekend{Enter}');
    expect(asked(fake, 'renameGroup')).toEqual([{ group: 'here', name: 'Lake weekend' }]);
    await choose('Leave group…');
    const question = await screen.findByRole('dialog', { name: 'Leave Ben Okafor and Chiara?' });
    expect(asked(fake, 'leaveGroup')).toEqual([]);
    await userEvent.click(within(question).getByRole('button', { name: 'Leave' }));
    expect(asked(fake, 'leaveGroup')).toEqual([{ group: 'here', wasOpen: true }]);
  });

  test.each([true, false])(
    'removing a member can also revoke the open invites: %s',
    async (revokesInvites) => {
      const [self, ...others] = status().members;
      const members = self === undefined ? [] : [{ ...self, admin: true as const }, ...others];
      const fake = show({ app, snapshot: conversation({ members }) });
      await userEvent.click(await screen.findByRole('button', { name: /^Chiara/ }));
      await userEvent.click(screen.getByRole('button', { name: 'Remove…' }));
      const option = await screen.findByRole('checkbox', { name: /^End all other open/ });
      if (!revokesInvites) await userEvent.click(option);
      await userEvent.click(screen.getByRole('button', { name: 'Remove' }));
      expect(asked(fake, 'removeMember')).toMatchObject([{ who: keyOf(3), revokesInvites }]);
      expect(screen.queryByRole('dialog')).toBeNull();
    },
  );

  test('a removal confirmation does not carry over to the next member', async () => {
    const [self, ...others] = status().members;
    const members = self === undefined ? [] : [{ ...self, admin: true as const }, ...others];
    const fake = show({ app, snapshot: conversation({ members }) });
    await userEvent.click(await screen.findByRole('button', { name: /^Chiara/ }));
    await userEvent.click(screen.getByRole('button', { name: 'Remove…' }));
    // Another admin removes the member first.
    const left = members.map((one) => (one.key === keyOf(3) ? { ...one, excluded: true } : one));
    act(() => fake.emit('status-changed', status({ members: left as typeof members })));
    expect(screen.queryByRole('dialog')).toBeNull();
    const people = within(screen.getByRole('tabpanel', { name: 'People' }));
    await userEvent.click(people.getByRole('button', { name: /^Ben/ }));
    expect(await screen.findByRole('dialog', { name: /^Ben/ })).toBeDefined();
  });

  test('the only admin is asked to appoint another before leaving', async () => {
    const [self, ...others] = status().members;
    const members = self === undefined ? [] : [{ ...self, admin: true as const }, ...others];
    show({ app, snapshot: conversation({ members }) });
    await userEvent.click(await screen.findByRole('button', { name: 'More' }));
    await userEvent.click(await screen.findByRole('menuitem', { name: 'Leave group…' }));
    expect(await screen.findByRole('combobox', { name: t.leaving.successor })).toBeDefined();
  });

  test('the last member is warned that leaving destroys the conversation', async () => {
    const members = status().members.slice(0, 1);
    show({ app, snapshot: conversation({ members, peers: [] }) });
    await userEvent.click(await screen.findByRole('button', { name: 'More' }));
    await userEvent.click(await screen.findByRole('menuitem', { name: 'Leave group…' }));
    expect(await screen.findByText(/the conversation will be gone for good/)).toBeDefined();
  });

  test('are an overlay in a narrow window, which closes on selection', async () => {
    show({ app, snapshot: conversation() }, 640);
    const list = () => screen.queryByRole('navigation', { name: 'Groups' });
    await userEvent.click(await screen.findByRole('button', { name: 'Groups' }));
    expect(document.activeElement).toBe(list());
    await userEvent.click(screen.getByRole('button', { name: /Lab/ }));
    expect(list()).toBeNull();
  });
});

test('settings apply immediately and are saved', async () => {
  const fake = show({ snapshot: conversation() });
  await userEvent.click(await screen.findByRole('button', { name: 'Settings' }));
  await choose('Theme', 'Dark');
  expect(document.documentElement.dataset['theme']).toBe('dark');
  await choose('Notify me of', 'Mentions and replies');
  expect(asked(fake, 'saveSettings')).toMatchObject([
    settings({ theme: 'dark' }),
    settings({ theme: 'dark', notifications: 'calls' }),
  ]);
});

test('the settings say that the system has refused a notification', async () => {
  show({ hasNotificationFailed: true, snapshot: conversation() });
  await userEvent.click(await screen.findByRole('button', { name: 'Settings' }));
  await screen.findByText(/^This computer did not show the last notification/);
});

test('without a tray, the settings say that closing the window ends the app', async () => {
  show({ hasTray: false, snapshot: conversation() });
  await userEvent.click(await screen.findByRole('button', { name: 'Settings' }));
  await userEvent.click(screen.getByRole('tab', { name: 'Advanced' }));
  await screen.findByText(/^This desktop has no place for Lockstep’s icon/);
  screen.getByRole('radio', { name: 'While the window is open', checked: true });
  const option = screen.getByRole<HTMLInputElement>('radio', { name: 'Until you quit Lockstep' });
  expect(option.disabled).toBe(true);
});

test.each([
  [false, false, 'While the window is open', /^Closing the window ends/],
  [true, false, 'Until you quit Lockstep', /while the window is closed/],
  [true, true, 'Start with this computer', /keeps running after you close/],
  [false, true, 'Start with this computer', /closing it ends Lockstep/],
])(
  'the settings say how long the app is online (keeps running: %s, starts at login: %s)',
  async (keepRunning, startAtLogin, name, description) => {
    const app = appView({ settings: settings({ keepRunning, startAtLogin }) });
    const fake = show({ app, snapshot: conversation() });
    await userEvent.click(await screen.findByRole('button', { name: 'Settings' }));
    await userEvent.click(screen.getByRole('tab', { name: 'Advanced' }));
    screen.getByRole('radio', { name, description, checked: true });
    expect(asked(fake, 'saveSettings')).toEqual([]);
  },
);

test('an update is announced below the groups, and starts with a click', async () => {
  const fake = show({ snapshot: conversation() });
  const update = { version: '2.0.0', news: ['Groups have a gallery.'], isReady: true };
  act(() => fake.change(appView({ update })));
  await userEvent.click(await screen.findByRole('button', { name: 'Version 2.0.0 is here' }));
  expect(screen.getByText('Groups have a gallery.')).toBeTruthy();
  await userEvent.click(screen.getByRole('button', { name: 'Start it now' }));
  expect(asked(fake, 'installUpdate')).toEqual([{}]);
});

test('choosing German translates the whole window immediately', async () => {
  const fake = show({ snapshot: conversation() });
  await userEvent.type(await screen.findByRole('textbox', { name: 'Message' }), 'Hallo');
  await userEvent.click(screen.getByRole('button', { name: 'Settings' }));
  await choose('Language', 'Deutsch');
  expect(asked(fake, 'saveSettings')).toMatchObject([settings({ language: 'de' })]);
  expect(document.documentElement.lang).toBe('de');
  expect(screen.getByRole('heading', { name: 'Einstellungen' })).toBeTruthy();
  // Existing content is translated too, and the typed text survives.
  expect(screen.getByText('Ann hat die Gruppe gegründet')).toBeTruthy();
  expect(screen.getByText('Ja, 3 von 3')).toBeTruthy();
  const field = screen.getByRole<HTMLTextAreaElement>('textbox', { name: 'Nachricht' });
  expect(field.value).toBe('Hallo');
});

test('a fatal error is shown with its remedy', async () => {
  const error = { code: 'DISK', message: 'The disk is full. Make room.', fatal: true } as const;
  const fake = show({ snapshot: snapshot({ phase: { kind: 'ended', error }, status: null }) });
  expect((await screen.findByRole('alert')).textContent).toContain('Make room on its disk');
  screen.getByText('DISK: The disk is full. Make room.');
  await userEvent.click(screen.getByRole('button', { name: 'Open again' }));
  expect(asked(fake, 'reopenGroup')).toEqual([{ group: 'here' }]);
});

test('the copy of a member who has left offers to join again, and reports no fault', async () => {
  const error = { code: 'BAD_OPTION', message: 'Use --data.', fatal: true, hasLeft: true } as const;
  show({ snapshot: snapshot({ phase: { kind: 'ended', error }, status: null }) });
  await screen.findByRole('heading', { name: t.endings.left.title });
  screen.getByRole('button', { name: t.cards.joinAgain });
  expect([screen.queryByRole('alert'), screen.queryByText(/--data/)]).toEqual([null, null]);
});

test('a click on a notification jumps to its message, even in another group', async () => {
  const app = appView({ groups: [groupCard(), groupCard({ ref: 'b' })] });
  const fake = show({ app, snapshot: snapshot({ conversation: conversationOf(textRows(1, 12)) }) });
  await screen.findByText('message 12');
  act(() => {
    fake.change({ ...app, selected: 'b' });
    fake.emit('notification-clicked', 'm9');
  });
  await waitFor(() => {
    const sought = document.querySelector('[data-sought]');
    expect(sought?.textContent).toContain('message 9');
  });
});

describe('searching', () => {
  const found = [9, 7, 4].map((rowIndex) => ({
    row: textRow(rowIndex, { text: `the **lake**, ${rowIndex}` }),
    marks: [[6, 10]] as const,
  }));
  const open = async (): Promise<FakeBridge> => {
    const fake = show({
      snapshot: snapshot({ conversation: conversationOf(textRows(1, 12)) }),
      found: { hits: found, isComplete: true },
    });
    await screen.findByText('message 12');
    await userEvent.keyboard('{Control>}f{/Control}');
    return fake;
  };
  const hit = (rowIndex: number) =>
    screen.getByRole('option', { name: new RegExp(`#${rowIndex}`) });

  test('searches while typing; Enter and the arrow keys step through the hits', async () => {
    const fake = await open();
    const field = screen.getByRole('combobox', { name: 'Search the conversation' });
    expect(document.activeElement).toBe(field);
    await userEvent.click(screen.getByRole('button', { name: /^from:"Ben Okafor"/ }));
    expect((field as HTMLInputElement).value).toBe('from:"Ben Okafor" ');
    await userEvent.clear(field);
    await userEvent.keyboard('lake');
    expect(asked(fake, 'search').at(-1)).toEqual({
      group: 'here',
      query: 'lake',
      before: null,
      limit: 50,
    });
    expect(screen.getByText('3 found.')).toBeDefined();
    expect(within(hit(9)).getByText('lake').tagName).toBe('MARK');
    expect(hit(9).textContent).toContain('the lake, 9');
    await userEvent.keyboard('{Enter}{ArrowDown}{ArrowDown}{ArrowDown}{ArrowUp}');
    expect(asked(fake, 'findRowIndex')).toMatchObject([9, 7, 4, 7].map((seq) => ({ seq })));
    expect(hit(7).getAttribute('aria-selected')).toBe('true');
    expect(field.getAttribute('aria-activedescendant')).toBe(hit(7).id);
    await userEvent.click(hit(4));
    expect(document.activeElement).toBe(field);
    await userEvent.keyboard('{Escape}');
    expect(screen.queryByRole('search')).toBeNull();
    expect(document.activeElement).toBe(screen.getByRole('textbox', { name: 'Message' }));
  });

  test('the calendar jumps to a day, and works by keyboard', async () => {
    const fake = await open();
    await userEvent.click(screen.getByRole('button', { name: 'Go to a day' }));
    const days = await screen.findByRole('grid');
    await waitFor(() =>
      expect(document.activeElement?.textContent).toBe(`${new Date().getDate()}`),
    );
    await userEvent.keyboard('{PageUp}{ArrowUp}{PageDown}{ArrowDown}{ArrowDown}{ArrowLeft}');
    expect(days.contains(document.activeElement)).toBe(true);
    expect(document.activeElement?.getAttribute('aria-label')).toBe('Yesterday');
    await userEvent.keyboard('{Enter}');
    const yesterday = isoDateOf(daysAfter(dayOf(Date.now()), -1));
    expect(asked(fake, 'search').at(-1)).toMatchObject({ query: yesterday });
    await userEvent.click(screen.getByRole('button', { name: 'Go to a day' }));
    await userEvent.keyboard('{Escape}');
    expect(screen.getByRole('search')).toBeDefined();
  });

  test('older hits load near the end of the results', async () => {
    const many = Array.from({ length: 50 }, (_, i) => ({ row: textRow(100 - i), marks: [] }));
    const fake = await open();
    fake.answers.found = { hits: many, isComplete: true };
    await userEvent.keyboard('m');
    fake.answers.found = { hits: found, isComplete: true };
    expect(screen.getByText('The newest 50.')).toBeDefined();
    fireEvent.scroll(screen.getByRole('listbox', { name: 'Found' }));
    await screen.findByText('53 found.');
    expect(asked(fake, 'search').map((args) => (args as { before: unknown }).before)).toEqual([
      null,
      51,
    ]);
  });

  test('messages that arrive during a search are found, and older hits stay', async () => {
    const many = Array.from({ length: 50 }, (_, i) => ({ row: textRow(60 - i), marks: [] }));
    const fake = await open();
    fake.answers.found = { hits: many, isComplete: true };
    await userEvent.keyboard('pelican');
    fake.answers.found = { hits: found, isComplete: true };
    fireEvent.scroll(screen.getByRole('listbox', { name: 'Found' }));
    await screen.findByText('53 found.');
    const news = waitingMessage('a pelican', { author: keyOf(2), provisionalSeq: 61 });
    act(() => fake.emit('message-pending', [news]));
    expect(screen.getByText('54 found.')).toBeDefined();
    const row = textRow(13, { id: news.id, seq: 61, text: 'a pelican' });
    act(() => fake.emit('rows-changed', changeTo(row)));
    expect(hit(61).textContent).toContain('a pelican');
    // Edits appear only when the search is repeated, which returns just the newest page.
    const edited = { row: textRow(60, { text: 'another pelican' }), marks: [] };
    const again = [{ row, marks: [] }, edited, ...many.slice(1, 49)];
    fake.answers.found = { hits: again, isComplete: true };
    await screen.findByText('another pelican');
    expect(screen.getByText('54 found.')).toBeDefined();
  });
});

describe('global navigation', () => {
  const groups = [
    groupCard(),
    groupCard({ ref: 'lab', name: 'Lab bench' }),
    groupCard({ ref: 'club', name: 'Old club', unread: 3 }),
    groupCard({ ref: 'loud', name: 'Loud', unread: 9, notificationLevel: 'off' }),
  ];
  const open = async (): Promise<FakeBridge> => {
    const fake = show({ app: appView({ groups }), snapshot: conversation() });
    await screen.findByText('and that');
    return fake;
  };
  const selected = (fake: FakeBridge) =>
    asked(fake, 'selectGroup').map((args) => (args as { group: unknown }).group);

  test('the palette finds groups, members’ messages and commands', async () => {
    const fake = await open();
    await userEvent.keyboard('{Control>}k{/Control}');
    const field = screen.getByRole('combobox', { name: 'Go to' });
    expect(document.activeElement).toBe(field);
    const groupsOffered = within(screen.getByRole('group', { name: 'Groups' }));
    expect(groupsOffered.getAllByRole('option').map(({ textContent }) => textContent)).toEqual([
      'LBLab bench',
      'OCOld club3 new',
      'LLoud9 new',
    ]);
    await userEvent.keyboard('club{Enter}');
    expect(selected(fake)).toEqual(['club']);
    expect(screen.queryByRole('dialog')).toBeNull();

    await userEvent.keyboard('{Control>}k{/Control}ben ok{ArrowDown}{Enter}');
    expect(asked(fake, 'openDirectChat')).toMatchObject([{ who: keyOf(2) }]);
    await userEvent.keyboard('{Control>}k{/Control}text{ArrowDown}{Enter}');
    expect(asked(fake, 'saveSettings')).toMatchObject([{ textSize: 90 }]);
    await userEvent.keyboard('{Control>}k{/Control}settings{Enter}');
    expect(screen.getByRole('dialog', { name: 'Settings' })).toBeDefined();
  });

  test('the palette opens the chat with one of two namesakes', async () => {
    const members = status().members.map((one) => ({ ...one, name: 'Tom' }));
    const fake = show({ snapshot: conversation({ members }) });
    await screen.findByText('and that');
    await userEvent.keyboard('{Control>}k{/Control}tom 2{Enter}');
    expect(asked(fake, 'openDirectChat')).toMatchObject([{ who: keyOf(2) }]);
  });

  test('shortcuts switch between groups', async () => {
    const fake = await open();
    await userEvent.keyboard('{Alt>}{ArrowUp}{ArrowDown}{/Alt}');
    await userEvent.keyboard('{Alt>}{Shift>}{ArrowDown}{/Shift}{/Alt}');
    await userEvent.keyboard('{Control>}2{/Control}{Control>}9{/Control}');
    await userEvent.keyboard('{Control>}n{/Control}');
    expect(selected(fake)).toEqual(['loud', 'here', 'club', 'lab', null]);
  });

  test('a question mark lists the shortcuts, except in a text input', async () => {
    await open();
    await userEvent.keyboard('?');
    expect(screen.queryByRole('dialog')).toBeNull();
    screen.getByRole('log').focus();
    await userEvent.keyboard('?');
    const list = await screen.findByRole('dialog', { name: 'Keyboard shortcuts' });
    expect(within(list).getByText('Search the conversation').parentElement?.textContent).toMatch(
      /CtrlF$/,
    );
  });
});
