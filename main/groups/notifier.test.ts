/** Which notifications are shown, and when. */
import type { Settings } from '../../shared/ipc/contract.ts';
import { IMPORTANT_MAX } from '../../shared/notifications.ts';
import { Notifier } from './notifier.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

const news = {
  group: 'lake',
  title: 'Lake weekend',
  notificationLevel: null,
  author: 'Ben',
  text: 'who drives?',
  isMention: false,
  wasSentWhileOffline: false,
  isInOtherTopic: false,
  hasOtherDeviceOnline: false,
};

let settings: Pick<Settings, 'notifications' | 'notificationPreviews'>;
let focused: boolean;
let selected: string;
/** The notifications that have rung, in order. */
let story: string[];
/** The bodies that are on screen, by tag. */
let screen: Map<string, string>;
let unread: (typeof news & { id: string })[];
let notifier: Notifier;
let heard = 0;

function update(about = news, arrivals = []): void {
  const messages = unread.filter(({ group }) => group === about.group);
  notifier.update({ ...about, messages, unlisted: 0, arrivals });
}

/** Delivers a new message, and returns it. */
function hear(part = {}) {
  const message = { ...news, id: `m${++heard}`, ...part };
  unread.push(message);
  update(message, [message]);
  return message;
}

/** The messages are read, deleted or hidden. */
function drop(...messages): void {
  unread = unread.filter((message) => !messages.includes(message));
  for (const message of messages) update(message);
}

const showing = () => [...screen.values()];

beforeEach(() => {
  vi.useFakeTimers();
  settings = { notifications: 'all', notificationPreviews: true };
  focused = false;
  selected = 'lab';
  story = [];
  screen = new Map();
  unread = [];
  notifier = new Notifier({
    settings: () => settings as Settings,
    isFocused: () => focused,
    isSelected: (group) => group === selected,
    show: ({ body, isCorrection, tag, title }) => {
      if (!isCorrection) story.push(`${title} | ${body}`);
      if (!isCorrection || screen.has(tag)) screen.set(tag, body);
    },
    hide: (tag) => screen.delete(tag),
  });
});

afterEach(() => {
  vi.useRealTimers();
});

test('the first message notifies at once, and the following ones are batched', () => {
  hear();
  expect(story).toEqual(['Lake weekend | Ben: who drives?']);
  for (const text of ['and when?', 'anybody?']) hear({ text });
  hear({ group: 'lab', title: 'Lab', text: 'hi' });
  expect(story.splice(0)).toHaveLength(2);
  vi.advanceTimersByTime(5_000);
  expect(story.splice(0)).toEqual(['Lake weekend | 3 new messages\nBen: anybody?']);
  hear();
  expect(story).toEqual([]);
  vi.advanceTimersByTime(5_000);
  expect(story).toEqual(['Lake weekend | 4 new messages\nBen: who drives?']);
});

test('an invite request notifies unless the window is focused', () => {
  notifier.onInviteRequest('lake', 'Lake weekend', 'Mia');
  expect(story.splice(0)).toEqual(['Lake weekend | Mia would like to join Lake weekend.']);
  focused = true;
  notifier.onInviteRequest('lake', 'Lake weekend', 'Mia');
  expect(story).toEqual([]);
});

test('admission notifies unless the group is on screen', () => {
  notifier.onAdmitted('lake', 'Lake weekend');
  notifier.onAdmitted('lake', '');
  const words = 'You are in!';
  expect(story.splice(0)).toEqual([`Lake weekend | ${words}`, `Lockstep | ${words}`]);
  focused = true;
  notifier.onAdmitted('lab', 'Lab');
  expect(story).toEqual([]);
  notifier.onAdmitted('lake', 'Lake weekend');
  expect(story).toHaveLength(1);
});

test('a long text is truncated at a character boundary', () => {
  hear({ text: `${'a'.repeat(195)}👨‍👩‍👧 and more` });
  expect(story).toEqual([`Lake weekend | Ben: ${'a'.repeat(195)}`]);
});

test('right-to-left names and texts do not reorder a notification', () => {
  hear({ author: 'דנה', text: 'שלום! מה שלומך?' });
  expect(story).toEqual(['Lake weekend | \u2068דנה\u2069: \u2068שלום! מה שלומך?\u2069']);
});

test('without previews a notification shows neither author nor text', () => {
  settings = { ...settings, notificationPreviews: false };
  hear();
  expect(story).toEqual(['Lake weekend | New message']);
});

test.each([
  ['they are off', { notifications: 'off' }, false, {}],
  ['only those that call the reader are wanted', { notifications: 'calls' }, false, {}],
  ['somebody looks at the conversation', {}, true, { group: 'lab' }],
  ['somebody has just turned to the window', {}, true, { wasSentWhileOffline: true }],
] as const)('there is no notification when %s', (_, chosen, isFocused, part) => {
  settings = { ...settings, ...chosen };
  focused = isFocused;
  hear(part);
  vi.advanceTimersByTime(60_000);
  expect(story).toEqual([]);
});

test('the mentions-only level notifies of mentions and replies', () => {
  settings = { ...settings, notifications: 'calls' };
  hear({ isMention: true });
  expect(story).toEqual(['Lake weekend | Ben: who drives?']);
});

test("a group's level overrides the global setting in both directions", () => {
  hear({ notificationLevel: 'off', isMention: true });
  hear({ notificationLevel: 'calls' });
  expect(story).toEqual([]);
  settings = { ...settings, notifications: 'off' };
  unread = [];
  hear({ notificationLevel: 'all' });
  expect(story).toEqual(['Lake weekend | Ben: who drives?']);
});

test('missed messages give one summary, however long the catch-up takes', () => {
  for (let second = 0; second < 10; second += 1) {
    hear({ wasSentWhileOffline: true });
    hear({ group: 'lab', wasSentWhileOffline: true });
    vi.advanceTimersByTime(1_000);
  }
  expect(story).toEqual([]);
  vi.advanceTimersByTime(6_000);
  expect(story).toEqual(['Lockstep | 20 new messages in 2 groups']);
});

test('reading a group withdraws its notification and drops its queue', () => {
  drop(hear(), hear());
  vi.advanceTimersByTime(60_000);
  expect([story, showing()]).toEqual([['Lake weekend | Ben: who drives?'], []]);
});

test('neither chatter nor a notice replaces an important message', () => {
  const mention = hear({ text: 'your turn', isMention: true });
  hear();
  notifier.onAppointed('lake', 'Lake weekend');
  vi.advanceTimersByTime(5_000);
  expect(showing()).toEqual(['Ben: your turn', 'You are an admin now', 'Ben: who drives?']);
  drop(mention);
  notifier.onRead('lake');
  expect(showing()).toEqual(['Ben: who drives?']);
});

test('a flood of mentions gets a bounded number of notifications, which count all of them', () => {
  for (let i = 0; i < IMPORTANT_MAX + 3; i++) hear({ text: `call ${i}`, isMention: true });
  vi.advanceTimersByTime(5_000);
  expect(showing()).toHaveLength(IMPORTANT_MAX + 1);
  expect(screen.get('lake')).toBe('3 new messages\nBen: call 2');
});

test('a deletion or an edit corrects a notification at once and silently, also while the next one waits', () => {
  const [first, second] = [hear({ text: 'at six' }), hear({ text: 'bring a pen' })];
  first.text = 'at seven';
  update();
  expect(showing()).toEqual(['Ben: at seven']);
  drop(first);
  expect(showing()).toEqual([]);
  second.text = 'bring paper';
  update();
  vi.advanceTimersByTime(5_000);
  expect(story).toEqual(['Lake weekend | Ben: at six', 'Lake weekend | Ben: bring paper']);
});

test('a deletion also withdraws a missed message', () => {
  const [deleted, missed] = [1, 2].map(() => hear({ wasSentWhileOffline: true }));
  drop(deleted);
  vi.advanceTimersByTime(60_000);
  drop(missed);
  expect([story, showing()]).toEqual([['Lake weekend | Ben: who drives?'], []]);
});

test('the settings apply to what is showing, and leaving the group ends it', () => {
  hear({ isMention: true });
  settings = { ...settings, notificationPreviews: false };
  update();
  expect(showing()).toEqual(['New message']);
  notifier.forget('lake');
  expect([story.length, showing()]).toEqual([1, []]);
});

test('messages that were unread before do not ring', () => {
  unread.push({ ...news, id: 'stored', isMention: true });
  update();
  expect([story, showing()]).toEqual([[], []]);
});

test('a list event notifies like a mention, also at the mentions-only level', () => {
  const notice = {
    message: 'm1',
    seq: 7,
    question: 'Who **rides**?',
    event: { kind: 'seated', label: 'Car' },
  } as const;
  notifier.onListNotice({ ...news, notificationLevel: 'calls' }, notice);
  notifier.onListNotice({ ...news, group: 'club', notificationLevel: 'off' }, notice);
  expect(story).toEqual(['Lake weekend | You have moved up and have a seat: Who rides? – Car']);
});

test('messages outside the selected topic notify', () => {
  [focused, selected] = [true, 'lake'];
  hear({ text: 'on screen' });
  hear({ text: 'in another topic', isInOtherTopic: true });
  expect(story).toEqual(['Lake weekend | Ben: in another topic']);
});

test('a device that is not in use waits ten seconds, and stays silent if the message is read elsewhere', () => {
  const first = hear({ hasOtherDeviceOnline: true });
  vi.advanceTimersByTime(9_999);
  drop(first);
  notifier.onRead('lake', 'elsewhere');
  vi.advanceTimersByTime(60_000);
  hear({ hasOtherDeviceOnline: true });
  vi.advanceTimersByTime(9_999);
  expect(story).toEqual([]);
  vi.advanceTimersByTime(1);
  expect(story.splice(0)).toEqual(['Lake weekend | Ben: who drives?']);
  notifier.onRead('lab');
  hear({ group: 'choir', title: 'Choir', hasOtherDeviceOnline: true });
  expect(story).toEqual(['Choir | Ben: who drives?']);
});

test('a missed mention stands beside the summary, which shrinks as its groups are read', () => {
  const [lake, choir, lab] = ['lake', 'choir', 'lab'].map((group) =>
    hear({ group, wasSentWhileOffline: true }),
  );
  const mention = hear({ text: 'your turn', isMention: true, wasSentWhileOffline: true });
  vi.advanceTimersByTime(60_000);
  expect(showing()).toEqual(['Ben: your turn', '3 new messages in 3 groups']);
  drop(lake, mention);
  expect(showing()).toEqual(['2 new messages in 2 groups']);
  drop(choir, lab);
  expect([story.length, showing()]).toEqual([2, []]);
});

test('a host that may be suspended shows no text that will expire', () => {
  notifier = new Notifier({
    settings: () => settings as Settings,
    isFocused: () => false,
    isSelected: () => false,
    show: ({ body, tag }) => screen.set(tag, body),
    hide: (tag) => screen.delete(tag),
    mayBeSuspended: true,
  });
  hear({ expiresAt: Date.now() + 60_000, isMention: true });
  expect(showing()).toEqual([expect.stringMatching(/^Ben: .*new message/i)]);
  hear();
  vi.runAllTimers();
  expect(showing()).toContainEqual(expect.stringContaining('who drives?'));
});
