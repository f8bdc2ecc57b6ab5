/** Tests the behaviour of touch mode, and that a browser offers only what it can do. */
import userEvent from '@testing-library/user-event';
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { BROWSER_CAPABILITIES, DESKTOP_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import { asSpoiler } from '../../../shared/markup/spoilers.ts';
import { typedLines } from '../../../shared/markup/testing/typed-lines.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { chooseInGroupMenu } from '../../testing/group-menu.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  conversationOf,
  foundedRow,
  groupCard,
  member,
  snapshot,
  status,
  textRow,
} from '../../testing/samples.ts';
import { sceneOf } from '../../testing/scenes.ts';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** Renders a scene at 360 px, on a touch screen. */
function onTouchScreen(
  capabilities = BROWSER_CAPABILITIES,
  scene: ReturnType<typeof sceneOf> = {
    snapshot: snapshot({ conversation: conversationOf([textRow(1)]) }),
  },
) {
  const matchMedia = window.matchMedia.bind(window);
  vi.spyOn(window, 'matchMedia').mockImplementation((query) =>
    matchMedia(query === '(pointer: coarse)' ? '(min-width: 0px)' : query),
  );
  const fake = createFakeBridge({ ...scene, app: { ...(scene.app ?? appView()), capabilities } });
  renderApp(fake, 360);
  return (request: string) =>
    fake.requests.filter(({ name }) => name === request).map(({ args }) => args);
}

const field = () => screen.findByRole<HTMLTextAreaElement>('textbox', { name: t.composer.field });
const button = (name: string) => screen.findByRole('button', { name });

/** From the screen with the people. */
async function openAdvanced(): Promise<void> {
  await userEvent.click(await button(t.touch.back));
  await userEvent.click(await button(t.groups.title));
  await userEvent.click(await button(t.settings.title));
  await userEvent.click(await button(t.settings.pages.advanced));
}

test.each([
  { members: [member(1)], buttons: 1 },
  { members: [member(1), member(2)], buttons: 0 },
])('after a message, only a sole member keeps the invite button: $buttons', async (group) => {
  const conversation = conversationOf([foundedRow(), textRow(2)]);
  onTouchScreen(BROWSER_CAPABILITIES, {
    snapshot: snapshot({ conversation, status: status({ members: group.members }) }),
  });
  await field();
  const buttons = screen.queryAllByRole('button', { name: t.invite.title });
  expect(buttons).toHaveLength(group.buttons);
  for (const invite of buttons) {
    await userEvent.click(invite);
    await screen.findByRole('dialog', { name: t.invite.title });
  }
});

test('a private chat has a line about the mailbox only if somebody has switched it', async () => {
  const switched = (at: number, isOn: boolean) => {
    const { author, id, rowIndex, protocolEventsBefore, writtenAt, seq } = textRow(at);
    return {
      author,
      id,
      rowIndex,
      protocolEventsBefore: protocolEventsBefore,
      writtenAt,
      seq,
      kind: 'mailbox',
      isOn,
    } as const;
  };
  const rows = [foundedRow(), switched(2, true), switched(3, false), switched(4, true)];
  const direct = { founder: member(1).key, to: member(2).name };
  onTouchScreen(BROWSER_CAPABILITIES, {
    snapshot: snapshot({ conversation: conversationOf(rows), status: status({ direct }) }),
  });
  await screen.findByRole('note', { name: /^#4/ });
  const lines = [...document.querySelectorAll<HTMLElement>('[data-kind="mailbox"]')];
  expect(lines.map(({ dataset }) => dataset['seq'])).toEqual(['3', '4']);
});

test.each([
  ['phone', 'name on', []],
  ['phone', 'name text on rename off on', [5, 6, 7]],
  ['phone', 'joined name on', [2, 3, 4]],
  ['desktop', 'name on', [2, 3]],
])('only a phone leaves out a new group’s set-up lines: %s, %s', async (host, story, seqs) => {
  const contents = {
    name: { kind: 'group-name', name: 'Lake' },
    rename: { kind: 'group-name', name: 'Sea' },
    on: { kind: 'mailbox', isOn: true },
    off: { kind: 'mailbox', isOn: false },
    joined: { kind: 'joined', people: [member(2).key] },
  };
  const rows = story.split(' ').map((word, i) => ({ ...textRow(i + 2), ...contents[word] }));
  const app = appView();
  onTouchScreen(host === 'phone' ? BROWSER_CAPABILITIES : DESKTOP_CAPABILITIES, {
    app: { ...app, settings: { ...app.settings, hidesElections: true } },
    snapshot: snapshot({ conversation: conversationOf([foundedRow(), ...rows]) }),
  });
  await screen.findByRole('note', { name: /^#1/ });
  const lines = [...document.querySelectorAll<HTMLElement>('.row-system')];
  expect(lines.map(({ dataset }) => Number(dataset['seq']))).toEqual([1, ...seqs]);
});

test('the warning of an unsigned message is one flex item beside its icon', async () => {
  const conversation = conversationOf([{ ...textRow(1), mayBeForged: true }]);
  onTouchScreen(BROWSER_CAPABILITIES, { snapshot: snapshot({ conversation }) });
  const warning = (await screen.findByText(/^Not signed by/)).closest('.row-problem');
  expect(warning.childNodes).toHaveLength(2);
});

test('focus is drawn after a key, and not after a touch', async () => {
  onTouchScreen();
  const row = await screen.findByRole('article');
  const isHidden = () => document.documentElement.hasAttribute('data-tapped');
  fireEvent.pointerDown(row, { pointerType: 'touch' });
  fireEvent.pointerUp(row, { pointerType: 'touch' });
  expect(isHidden()).toBe(true);
  await userEvent.tab();
  expect(isHidden()).toBe(false);
});

describe('the composer', () => {
  test('gives no advice on formatting', async () => {
    onTouchScreen();
    await userEvent.type(await field(), 'one');
    expect(document.querySelector('.composer-line')?.textContent).toBe('');
  });

  test('Enter makes a new line, and the button sends', async () => {
    const requests = onTouchScreen();
    await userEvent.type(await field(), 'one{Enter}two');
    expect(requests('sendText')).toEqual([]);
    await userEvent.click(await button(t.composer.send));
    expect(requests('sendText')).toMatchObject([{ text: 'one\ntwo' }]);
  });

  test.each(['Control', 'Meta'])('%s+Enter sends from an attached keyboard', async (key) => {
    const requests = onTouchScreen();
    await userEvent.type(await field(), `one{${key}>}{Enter}{/${key}}`);
    expect(requests('sendText')).toMatchObject([{ text: 'one' }]);
  });

  test.each([
    ['a phone', BROWSER_CAPABILITIES],
    ['a desktop', DESKTOP_CAPABILITIES],
  ])('%s sends what was typed', async (_, capabilities) => {
    const requests = onTouchScreen(capabilities);
    const text = [...typedLines(300), '- a ||b||', '- c'].join('\n');
    fireEvent.change(await field(), { target: { value: text } });
    await userEvent.click(await button(t.composer.send));
    expect(requests('sendText')).toMatchObject([{ text }]);
  });

  test('the desktop app stays as it is, also narrow and on a touch screen', async () => {
    const requests = onTouchScreen(DESKTOP_CAPABILITIES);
    await userEvent.type(await field(), 'one{Enter}');
    expect(requests('sendText')).toMatchObject([{ text: 'one' }]);
    expect(document.documentElement.hasAttribute('data-touch')).toBe(false);
  });

  test('opening a group does not open the keyboard', async () => {
    onTouchScreen();
    expect(await field()).not.toBe(document.activeElement);
  });

  test('“Camera” opens the picker that takes a photo', async () => {
    onTouchScreen();
    await userEvent.click(await button(t.touch.attach));
    const opened = vi.fn();
    document.querySelector('input[capture]')?.addEventListener('click', opened);
    await userEvent.click(await screen.findByRole('menuitem', { name: t.touch.sources.camera }));
    expect(opened).toHaveBeenCalledOnce();
  });

  test('without a microphone there is only the send button', async () => {
    onTouchScreen({ ...BROWSER_CAPABILITIES, records: false });
    await button(t.composer.send);
    expect(screen.queryByRole('button', { name: t.voice.record })).toBeNull();
  });
});

test('whom the mailbox does not reach is said in its settings, in the group’s menu', async () => {
  const relays = [{ url: 'wss://a.example', state: 'ok' }];
  const mailbox = { state: 'on', relays, unreachable: [member(2).key], unposted: 0 };
  onTouchScreen(BROWSER_CAPABILITIES, { snapshot: snapshot({ status: status({ mailbox }) }) });
  const missed = t.mailbox.unreachable([member(2).name]);
  await chooseInGroupMenu(t.group.manage, t.reach.menu);
  await screen.findByText(missed);
});

describe('a message', () => {
  async function drag(right: number, down: number): Promise<void> {
    const row = await screen.findByRole('article');
    fireEvent.pointerDown(row, { clientX: 100, clientY: 100 });
    fireEvent.pointerMove(row, { clientX: 100 + right, clientY: 100 + down });
    fireEvent.pointerUp(row);
  }
  const isReplying = () => screen.queryByRole('button', { name: t.composer.answerNobody }) !== null;

  test('a long press opens its sheet, which reacts with one tap', async () => {
    const requests = onTouchScreen();
    fireEvent.pointerDown(await screen.findByRole('article'));
    await userEvent.click(await screen.findByRole('menuitem', { name: '👍' }));
    expect(requests('react')).toMatchObject([{ emoji: '👍', isOn: true }]);
  });

  test.each([
    ['table', '| a | b |\n| - | - |\n| 1 | 2 |'],
    ['pre', '```\nlet a\n```'],
  ])('its %s scrolls under a drag, and opens the sheet under a long press', async (name, text) => {
    const conversation = conversationOf([textRow(1, { text })]);
    onTouchScreen(BROWSER_CAPABILITIES, { snapshot: snapshot({ conversation }) });
    const part = (await screen.findByRole('article')).querySelector(name);
    fireEvent.pointerDown(part, { clientX: 100, clientY: 100 });
    fireEvent.pointerMove(part, { clientX: 180, clientY: 100 });
    fireEvent.pointerUp(part);
    expect(isReplying()).toBe(false);
    fireEvent.pointerDown(part);
    await screen.findByRole('menuitem', { name: t.message.reply });
  });

  test('its sheet quotes it as plain text, with spoilers covered', async () => {
    const conversation = conversationOf([
      textRow(1, { text: `**Who** did it? ${asSpoiler('The butler')}` }),
    ]);
    onTouchScreen(BROWSER_CAPABILITIES, { snapshot: snapshot({ conversation }) });
    fireEvent.pointerDown(await screen.findByRole('article'));
    const { textContent } = await screen.findByRole('menu');
    expect(textContent).toMatch(/^Who did it\?/);
    expect(textContent).not.toContain('butler');
  });

  test('a screen reader opens the sheet with a button', async () => {
    onTouchScreen();
    fireEvent.click(await button(t.message.moreActions));
    await screen.findByRole('menuitem', { name: t.message.reply });
  });

  test('its rare items are one step away, and do not name its number', async () => {
    onTouchScreen();
    expect((await screen.findByRole('article')).textContent).not.toContain('#1');
    fireEvent.click(await button(t.message.moreActions));
    const more = await screen.findByRole('menuitem', { name: t.common.more });
    expect(screen.queryByRole('menuitem', { name: t.pins.pin })).toBeNull();
    await userEvent.click(more);
    await screen.findByRole('menuitem', { name: t.pins.pin });
    expect(screen.queryByRole('menuitem', { name: t.message.copyNumber(1) })).toBeNull();
  });

  test('only a full swipe to the right replies', async () => {
    onTouchScreen();
    await drag(30, 0);
    await drag(-80, 0);
    await drag(80, 200);
    expect(isReplying()).toBe(false);
    await drag(80, 10);
    expect(isReplying()).toBe(true);
  });
});

test('the page ends above a keyboard that covers the layout viewport, but ignores pinch zoom', async () => {
  const viewport = Object.assign(new EventTarget(), { height: 740, offsetTop: 0, scale: 1 });
  vi.stubGlobal('visualViewport', viewport);
  onTouchScreen();
  await field();
  const root = document.documentElement;
  const hiddenAfter = (change: object): string => {
    act(() => void Object.assign(viewport, change).dispatchEvent(new Event('resize')));
    return root.style.getPropertyValue('--hidden-below');
  };
  expect(hiddenAfter({ height: root.clientHeight - 300, offsetTop: 20 })).toBe('280px');
  expect(hiddenAfter({ height: 100, scale: 2 })).toBe('280px');
});

describe('a browser', () => {
  test('joins from a link with one field and one button', async () => {
    onTouchScreen(BROWSER_CAPABILITIES, sceneOf('invited'));
    const form = (await screen.findByLabelText(t.start.name)).closest('form') as HTMLElement;
    await waitFor(() => expect(form.querySelectorAll('input, button')).toHaveLength(2));
    expect(screen.queryByRole('button', { name: t.start.start.door })).toBeNull();
  });

  async function openPeople(): Promise<void> {
    await userEvent.click(await button(t.common.more));
    await userEvent.click(await screen.findByRole('menuitem', { name: t.groupInfo.title }));
  }

  test('shows members, media and coming events in the group’s info', async () => {
    onTouchScreen(BROWSER_CAPABILITIES, sceneOf('touch-group-info'));
    await openPeople();
    const info = within(screen.getByRole('complementary', { name: t.common.details }));
    await info.findByRole('button', { name: member(2).name });
    const events = await info.findByRole('heading', { name: t.groupInfo.events });
    expect(within(events.nextElementSibling).getAllByRole('button').length).toBeGreaterThan(0);
    await userEvent.click(info.getByRole('button', { name: t.gallery.title }));
    await screen.findByRole('dialog', { name: t.gallery.title });
  });

  test('has no tab “Under the hood” until the settings switch it on', async () => {
    const requests = onTouchScreen();
    await openPeople();
    await screen.findByRole('tab', { name: t.people.title });
    expect(screen.queryByRole('tab', { name: t.protocolPanel.title })).toBeNull();
    await openAdvanced();
    await userEvent.click(screen.getByRole('checkbox', { name: t.touch.showDetails }));
    expect(requests('saveSettings')).toMatchObject([{ showsProtocol: true }]);
  });

  test('shows role and leader only under the hood', async () => {
    onTouchScreen(BROWSER_CAPABILITIES, sceneOf('touch-hood'));
    await openPeople();
    const hood = await screen.findByRole('tab', { name: t.protocolPanel.title });
    expect(screen.queryByRole('region', { name: t.status.title })).toBeNull();
    expect(screen.queryByText(t.people.leads)).toBeNull();
    await userEvent.click(hood);
    await screen.findByRole('region', { name: t.status.title });
  });

  test.each(['everything', 'membership'] as const)(
    'that keeps %s offers no chat of two that it cannot begin',
    async (retention) => {
      const ben = member(2);
      const scene = { snapshot: snapshot({ status: status({ members: [member(1), ben] }) }) };
      onTouchScreen({ ...BROWSER_CAPABILITIES, retention }, scene);
      await openPeople();
      await userEvent.click(await button(ben.name));
      await screen.findByRole('dialog', { name: ben.name });
      expect(screen.queryByRole('button', { name: t.direct.write(ben.name) })).toBeNull();
      const obstacle = retention === 'everything' ? 'needs-mailbox' : 'keeps-nothing';
      expect(screen.getByText(t.direct.unavailable[obstacle])).toBeDefined();
      within(screen.getByRole('dialog', { name: ben.name })).getByText(t.people.compare);
    },
  );

  test('finds a group by its description', async () => {
    const groups = [
      groupCard({ name: 'Lake', description: 'Tents and canoes' }),
      groupCard({ ref: 'other', name: 'Choir' }),
    ];
    onTouchScreen(BROWSER_CAPABILITIES, { app: appView({ groups }), snapshot: snapshot() });
    await userEvent.click(await button(t.groups.title));
    await userEvent.type(await screen.findByRole('searchbox'), 'canoe');
    const list = within(screen.getByRole('navigation', { name: t.groups.title }));
    expect([list.queryAllByText('Lake').length, list.queryByText('Choir')]).toEqual([1, null]);
  });

  test('has no settings for the tray, discovery or ports', async () => {
    onTouchScreen();
    await userEvent.click(await button(t.groups.title));
    await userEvent.click(await button(t.settings.title));
    const titles = [];
    for (const page of Object.values(t.settings.pages)) {
      await userEvent.click(await button(page));
      const dialog = screen.getByRole('dialog', { name: page });
      expect(document.activeElement).toBe(dialog);
      titles.push(...[...dialog.querySelectorAll('legend')].map(({ textContent }) => textContent));
      await userEvent.click(within(dialog).getByRole('button', { name: t.touch.back }));
    }
    expect(titles).toContain(t.settings.appearance);
    for (const absent of [t.online.title, t.settings.computer, t.settings.writing]) {
      expect(titles).not.toContain(absent);
    }
  });
});

test.each([true, false])(
  'after two days only an admin is offered a recovery file: %s',
  async (admin) => {
    const recovery = {
      file: null,
      coverable: ['Lake'],
      uncovered: [],
      refused: [],
      staysSoleAdmin: [],
    };
    const members = status().members.map((one) => ({ ...one, admin }));
    onTouchScreen(BROWSER_CAPABILITIES, {
      app: appView({ recovery, groups: [groupCard({ joinedAt: Date.now() - 2 * 86_400_000 })] }),
      snapshot: snapshot({
        status: status({ members }),
        conversation: conversationOf([textRow(1)]),
      }),
    });
    await screen.findByRole('log');
    await waitFor(() => expect(screen.queryByText(t.recovery.offer) !== null).toBe(admin));
  },
);

test.each([
  [0, true],
  [2, false],
  [100, true],
])('a recovery offer that was passed over %d days ago is shown: %s', async (days, isShown) => {
  localStorage.setItem('lockstep recovery offered', String(Date.now() - days * 86_400_000));
  onTestFinished(() => localStorage.clear());
  const recovery = {
    file: null,
    coverable: ['Lake'],
    uncovered: [],
    refused: [],
    staysSoleAdmin: [],
  };
  onTouchScreen(BROWSER_CAPABILITIES, {
    app: appView({ recovery, groups: [groupCard({ joinedAt: 1 })] }),
    snapshot: snapshot({ conversation: conversationOf([textRow(1)]) }),
  });
  await screen.findByRole('log');
  expect(screen.queryByText(t.recovery.offer) !== null).toBe(isShown);
});

test('the way back to the list counts what is unread in the other chats, unless they are muted', async () => {
  const others = [
    groupCard({ ref: 'b', unread: 2 }),
    groupCard({ ref: 'c', unread: 5, notificationLevel: 'off' }),
  ];
  onTouchScreen(BROWSER_CAPABILITIES, {
    app: appView({ groups: [groupCard({ unread: 1 }), ...others] }),
    snapshot: snapshot(),
  });
  expect((await button(t.groups.title)).dataset.unread).toBe('2');
});

test.each([
  [{}, 'Lockstep'],
  [{ isFetching: true }, t.mailbox.fetching],
])('the list of chats says so while one of them may be stale: %o', async (card, title) => {
  const app = appView({ groups: [groupCard(), groupCard({ ref: 'other', ...card })] });
  onTouchScreen(BROWSER_CAPABILITIES, { app, snapshot: snapshot() });
  await userEvent.click(await button(t.groups.title));
  const list = within(screen.getByRole('navigation', { name: t.groups.title }));
  expect(list.getByRole('heading', { level: 1 }).textContent).toBe(title);
});
