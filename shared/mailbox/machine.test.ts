/** Rules of the state machine that the mail simulation does not reach: budgets, windows, pacing, and connected peers. */
import { chain, epoch, idOf, messageOf } from '../protocol/testing/entries.ts';
import { relayUrlOf } from './club-server.ts';
import { shortKeyOf } from '../short-key.ts';
import { DAY_MS, HOUR_MS } from '../util/durations.ts';
import { MailMachine } from './machine.ts';
import { PostingNeeds } from './needs.ts';
import { ensureProgress, freshState } from './state.ts';
import { expect, test, vi } from 'vitest';

const START = 1_000 * DAY_MS;
const RELAYS = ['a', 'b', 'c'];
const [ada, ben, cleo] = [1, 2, 3].map((id) => {
  const key = String(id).repeat(64);
  const member = { id, key, name: '', address: '' };
  return { member, nostr: key, publishedAt: 0, publishedBy: key, record: idOf(900 + id), seq: 0 };
});
const text = (n) => ({ ...messageOf(n, 1, n - 1 || null), author: ada.member.key });

/** Ada's machine, while Ben is away. */
function adaWith({ commit = 0, devices = [ada, ben], addressOf = String, cursors = {} } = {}) {
  const state = { ...freshState(START), cursors };
  const machine = new MailMachine(state);
  const absent = devices.slice(1);
  const group = { self: ada.member.key, commit, devices, absent, relays: RELAYS, addressOf };
  machine.onGroup({ ...machine.group, ...group });
  const [pending, now] = [[], { wall: START, monotonic: 0 }];
  const plan = (given = {}, log = []) => {
    const planning = machine.plan({
      now,
      pending,
      detached: new Set(),
      committed: new Set(),
      canWelcome: true,
      hasQuorum: false,
      isPoster: true,
      isFlushing: false,
      readTo: 0,
      claimUrgency: 'none',
      relays: machine.relays.map((url) => ({ url, state: 'synced', tokens: 10 })),
      roomBytes: 1_000,
      ...given,
    });
    let step = planning.next([]);
    while (!step.done) step = planning.next(log.slice(step.value - 1));
    return step.value;
  };
  const letterOf = (sender, part) => ({
    sender: sender.member,
    messages: [],
    segment: null,
    welcome: null,
    ...part,
    recipients: machine.group.devices.map(({ member }) => shortKeyOf(member.key)),
    receipt: { commit: 0, coveredTo: 0, ackRanges: [], wantsRefill: false, ...part.receipt },
  });
  const post = (storedAt = ['a', 'b'], readTo = 0) => {
    const job = plan({ isFlushing: true, readTo });
    const { sentAt } = machine.begin(job, now);
    const letter = letterOf(ada, {
      sentAt,
      messages: job.selection?.messages ?? [],
      receipt: { readTo },
    });
    machine.finish(job, letter, [{ id: `${sentAt}`, createdAt: now.wall, storedAt }], now);
  };
  const write = () => {
    pending.push(text(pending.length + 1));
    machine.deliveries.trackDurable(pending.at(-1));
  };
  const hear = (part, events = []) =>
    machine.onLetter(letterOf(ben, { sentAt: state.clock + 1, ...part }), events, Infinity, now);
  return {
    hear,
    machine,
    now,
    plan,
    post,
    state,
    write,
    report: () => machine.deliveryStatus(machine.group, now.wall),
  };
}

test('a text is left only for its recipients, and a later member gets a letter of its own', () => {
  const { report, machine, plan, post, write } = adaWith();
  write();
  post();
  machine.onGroup({ ...machine.group, devices: [ada, ben, cleo], absent: [ben, cleo] });
  expect(report()).toMatchObject({ unposted: 1, deliveries: [{ leftFor: [ben.member.key] }] });
  expect(plan()).toMatchObject({ task: 'resend', selection: { messages: [text(1)] } });
});

test('a deposit is searched for key records once, and not for each absent device', () => {
  const devices = Array.from({ length: 50 }, (_, at) => {
    const key = String(at + 40).repeat(32);
    return {
      ...ben,
      member: { ...ben.member, key },
      publishedBy: key,
      record: idOf(1_000 + at),
      seq: null,
    };
  });
  const { machine, post, state, write } = adaWith({ devices: [ada, ...devices] });
  write();
  post();
  // Nobody knows this poster yet.
  state.deposits.push({ ...state.deposits[0], ids: [], from: shortKeyOf(devices[0].member.key) });
  const search = vi.spyOn(state.deposits[0].ids, 'includes');
  expect(new PostingNeeds(state, machine.group, START).firstSeq).toBe(1);
  expect(search.mock.calls.length).toBeLessThanOrEqual(4);
});

test('the letters of a removed member count as gone', () => {
  const { report, hear, machine, now, plan, write } = adaWith({ devices: [ada, ben, cleo] });
  hear({});
  write();
  for (const relay of ['a', 'b'])
    machine.onServed(relay, { id: 'x', author: cleo.nostr, createdAt: START, tag: null }, now);
  hear({ sender: cleo.member, messages: [text(1)] }, ['x']);
  expect(report().deliveries[0].leftFor).toContain(ben.member.key);
  machine.onGroup({ ...machine.group, devices: [ada, ben], absent: [ben] });
  expect(report()).toMatchObject({ unposted: 1, deliveries: [{ leftFor: [] }] });
  expect(plan()).toMatchObject({ task: 'resend', selection: { messages: [text(1)] } });
});

test('two relays with one address hold one copy, and the second goes to another address', () => {
  const { report, plan, post, write } = adaWith({ addressOf: (url) => url.replace('b', 'a') });
  write();
  post(['a', 'b']);
  expect(report()).toMatchObject({ unposted: 1, deliveries: [{ leftFor: [] }] });
  expect(plan()).toMatchObject({ task: 'copy', relays: ['c'] });
  post(['c']);
  expect(report()).toMatchObject({ unposted: 0, deliveries: [{ leftFor: [ben.member.key] }] });
});

/** Ada has replaced the relays x and y. Ben's receipt does not show that, and a text is on the new ones. */
function afterReplacement() {
  const one = adaWith();
  const by = [{ author: ada.member.key, sentAt: START, seq: 7, ids: [] }];
  one.machine.onGroup({ ...one.machine.group, replaced: [{ relays: ['x', 'y'], by }] });
  one.hear({});
  one.write();
  one.post();
  return one;
}

test('one copy leaves a text for a device if the group’s only relay is a club server', () => {
  const { machine, post, report, write } = adaWith();
  const relays = [relayUrlOf({ origin: 'https://club.example', pass: 'a'.repeat(32) })];
  machine.onGroup({ ...machine.group, relays });
  write();
  post(relays);
  expect(report()).toMatchObject({ unposted: 0, deliveries: [{ leftFor: [ben.member.key] }] });
});

test('a text is left for a device that may lack a choice only once both lists have it', () => {
  const { report, hear, machine, plan, post } = afterReplacement();
  for (const relay of ['x', 'y']) {
    expect(report().deliveries).toMatchObject([{ leftFor: [] }]);
    expect(plan()).toMatchObject({ task: 'copy', relays: [relay] });
    post([relay]);
  }
  expect(report()).toMatchObject({ unposted: 0, deliveries: [{ leftFor: [ben.member.key] }] });
  machine.onLost('a', `${START}`);
  expect(report().deliveries).toMatchObject([{ leftFor: [] }]);
  hear({ receipt: { commit: 7, coveredTo: 7 } });
  expect(machine.relays).toEqual(RELAYS);
});

/** Ada has posted 40 texts, and has connected to the relay anew. */
function afterReconnect() {
  const one = adaWith();
  const { machine, now } = one;
  const ids = Array.from({ length: 40 }, () => {
    now.wall += 1_000;
    one.write();
    one.post();
    return `${now.wall}`;
  });
  machine.onSynced('a', now.wall);
  expect(machine.toCheck('a', now)).toEqual([]);
  machine.onConnectionChanged('a');
  return { ...one, ids };
}

test('a rollback shows in the first check, also if the sender has posted since', () => {
  const { ids, machine, now, plan, post, write } = afterReconnect();
  now.wall += 1_000;
  write();
  post();
  expect(machine.toCheck('a', now)).toContain(ids.at(-1));
  expect(machine.toCheck('a', now)).toEqual([]);
  machine.onLost('a', ids.at(-1));
  expect(plan()).toMatchObject({ task: 'copy', relays: ['a'] });
});

test('hourly checks of a bounded size ask for every letter in turn', () => {
  const { ids, machine, now } = afterReconnect();
  const checks = [1, 2, 3].map((hours) =>
    machine.toCheck('a', { wall: now.wall + hours * HOUR_MS, monotonic: hours * HOUR_MS }),
  );
  expect(checks.map(({ length }) => length)).toEqual([18, 18, 18]);
  expect(new Set(checks.flat())).toEqual(new Set(ids));
});

test('each fragment of a letter is checked on the relay that has it', () => {
  const { hear, machine, now, state } = adaWith();
  for (const [id, relay] of Object.entries({ first: 'a', second: 'b' }))
    machine.onServed(relay, { id, author: ben.nostr, createdAt: START, tag: null }, now);
  hear({ messages: [text(1)] }, ['first', 'second']);
  machine.onConnectionChanged('b');
  machine.onSynced('b', START);
  expect(machine.toCheck('b', now)).toEqual(['second']);
  machine.onLost('b', 'second');
  expect(state.deposits).toMatchObject([{ relay: null }]);
});

test('a copy on a replaced relay leaves the receipt due', () => {
  const { machine, post, state } = afterReplacement();
  machine.requireReceipt('refill');
  post(['x']);
  expect(state.receipt).toBe('refill');
});

test('replaced relays that are gone hold nothing up', () => {
  const { report, machine, plan } = afterReplacement();
  expect(report()).toMatchObject({ unposted: 0, deliveries: [{ leftFor: [] }] });
  const relays = machine.relays.map((url) =>
    RELAYS.includes(url)
      ? { url, state: 'synced', tokens: 10 }
      : { url, state: 'unavailable', tokens: 0 },
  );
  machine.requireReceipt('due');
  expect(plan({ relays })).toMatchObject({ kind: 'receipt', relays: RELAYS });
});

test('a day before the relays drop a text, it counts as gone and is posted again', () => {
  const { report, hear, now, plan, post, write } = adaWith();
  hear({});
  write();
  post();
  now.wall += 12 * DAY_MS;
  expect(report().deliveries).toMatchObject([{ leftFor: [ben.member.key] }]);
  now.wall += DAY_MS;
  expect(report()).toMatchObject({ unposted: 1, deliveries: [{ leftFor: [] }] });
  expect(plan({ isFlushing: true }).task).toBe('resend');
});

test('an expired text for a silent device is stranded until that device is heard', () => {
  const { report, hear, now, post, write } = adaWith();
  const stranded = () => report().deliveries.map(({ isStranded }) => isStranded === true);
  hear({});
  write();
  post();
  expect(stranded()).toEqual([false]);
  now.wall += 30 * DAY_MS;
  expect(report()).toMatchObject({ unposted: 0, deliveries: [{ leftFor: [] }] });
  write();
  expect(stranded()).toEqual([true, false]);
  hear({});
  expect(stranded()).toEqual([false, false]);
  expect(report().deliveries.map(({ hasExpired }) => hasExpired)).toEqual([true, undefined]);
});

test('a refill is answered once, and not beyond the day’s budget', () => {
  const { hear, now, plan, post, state, write } = adaWith();
  write();
  post();
  hear({ receipt: { wantsRefill: true } });
  expect(plan().task).toBe('resend');
  post();
  expect(plan().kind).toBe('wait');
  state.refill = { ...state.refill, bytes: 256 * 1024 };
  hear({ receipt: { wantsRefill: true } });
  expect(plan().kind).toBe('wait');
  now.wall += DAY_MS;
  expect(plan().task).toBe('resend');
});

test('a text goes before a receipt, which leaves the last tokens alone', () => {
  const { machine, plan, write } = adaWith();
  const scarce = { relays: RELAYS.map((url) => ({ url, state: 'synced', tokens: 1 })) };
  machine.requireReceipt('due');
  expect([plan().kind, plan(scarce).kind]).toEqual(['receipt', 'wait']);
  write();
  expect(plan(scarce).task).toBe('messages');
});

test('the read mark is posted again until it covers the mail', () => {
  const { hear, plan, post, state } = adaWith({ commit: 5 });
  hear({ messages: [messageOf(50, 2)], receipt: { commit: 5, coveredTo: 5 } });
  post(['a', 'b'], 3);
  const owed = (readTo) => plan({ readTo }) && state.receipt;
  expect([owed(3), owed(5)]).toEqual(['none', 'due']);
  post(['a', 'b'], 5);
  expect(owed(6)).toBe('none');
});

test('an entry of a device that is online elsewhere gets a receipt, and another once it is read', () => {
  const { machine, plan, post, state } = adaWith({ commit: 5 });
  machine.onGroup({ ...machine.group, absent: [] });
  const owed = (readTo) => plan({ readTo }) && state.receipt;
  expect(owed(4)).toBe('none');
  machine.onForwarded(5);
  expect(owed(4)).toBe('due');
  post(['a', 'b'], 4);
  expect([owed(4), owed(5)]).toEqual(['none', 'due']);
  post(['a', 'b'], 5);
  expect(owed(6)).toBe('none');
});

test('the read mark is posted for mail that has got its number here', () => {
  const { hear, machine, plan, post, state } = adaWith({ commit: 5 });
  hear({ messages: [messageOf(50, 2)], receipt: { commit: 5, coveredTo: 5 } });
  machine.onGroup({ ...machine.group, commit: 6 });
  machine.onHeartbeat(ben.member.key, 6, { wall: START });
  machine.onHeartbeat(cleo.member.key, 6, { wall: START });
  post(['a', 'b'], 5);
  const owed = (readTo) => plan({ readTo }) && state.receipt;
  expect([owed(5), owed(6)]).toEqual(['none', 'due']);
});

test('a post that fails delays only its own task', () => {
  const { machine, plan, post, write } = adaWith();
  machine.requireReceipt('due');
  post([]);
  expect(plan()).toEqual({ kind: 'wait', until: 20_000 });
  write();
  expect(plan().task).toBe('messages');
});

test('a welcome counts only on a relay that has served the request, and goes there first', () => {
  const newcomer = { ...cleo, publishedBy: ada.member.key, publishedAt: START };
  const { report, machine, now, plan, write } = adaWith({ devices: [ada, newcomer] });
  machine.onServed('c', { id: 'r', author: cleo.nostr, createdAt: START, tag: 'invite' }, now);
  const job = plan();
  expect(job).toMatchObject({ kind: 'welcome', relays: ['c'] });
  const relays = RELAYS.map((url) => ({ url, state: 'synced', tokens: url === 'c' ? 0 : 10 }));
  expect(plan({ relays })).toMatchObject({ kind: 'welcome', relays: RELAYS });
  machine.pacing.trackFailed('welcome', 0);
  expect(plan({ isFlushing: true })).toMatchObject({ kind: 'welcome', relays: RELAYS });
  write();
  const leftAfter = (storedAt) => {
    const letter = {
      sender: ada.member,
      messages: [text(1)],
      segment: null,
      welcome: {},
      receipt: { commit: 0 },
      recipients: [shortKeyOf(cleo.member.key)],
      ...machine.begin(job, now),
    };
    machine.finish(job, letter, [{ id: storedAt.join(), createdAt: START, storedAt }], now);
    return report().deliveries[0].leftFor;
  };
  expect([leftAfter(['a', 'b']), leftAfter(['c'])]).toEqual([[], [cleo.member.key]]);
});

test('another member’s welcome is believed only as far as the log reaches', () => {
  const { machine, now, state } = adaWith({ commit: 5, devices: [ada, ben, cleo] });
  const letter = {
    sender: ben.member,
    sentAt: START,
    messages: [text(1)],
    segment: null,
    welcome: {},
  };
  const recipients = [shortKeyOf(cleo.member.key)];
  machine.onOthersWelcome({ ...letter, recipients, receipt: { commit: 1e9 } }, [], now);
  expect(state.members[cleo.member.key].coveredTo).toBe(5);
});

test.each([
  ['a hidden page', ({ machine }) => machine.setHidden(true), 0],
  ['a conversation', ({ hear }) => hear({ messages: [messageOf(50, 2)] }), 200],
])('in %s a text does not wait for the pause after a letter', (_, begin, delayMs) => {
  const one = adaWith();
  one.write();
  one.post();
  one.write();
  expect(one.plan()).toEqual({ kind: 'wait', until: 3_000 });
  begin(one);
  expect([one.machine.pacing.planAt(0), one.plan().task]).toEqual([delayMs, 'messages']);
});

test.each([
  ['a follower leaves a text to its leader', { isPoster: false }, 100_000],
  ['with a quorum a text may first become final', { hasQuorum: true }, 3_000],
])('%s', (_, given, until) => {
  const { now, plan, write } = adaWith();
  write();
  expect(plan(given)).toEqual({ kind: 'wait', until });
  now.monotonic = until;
  expect(plan(given).task).toBe('messages');
});

test('entries without a message hide no due ones, and go along with them', () => {
  const log = chain(epoch(1, 1), ['leader', messageOf(1, 1), 'leader']);
  const { selection } = adaWith({ commit: 3 }).plan({}, log);
  expect(selection.entries.map(({ seq }) => seq)).toEqual([1, 2, 3]);
});

test.each([
  ['no head', [], [], ['unposted', 'unposted', 'unposted']],
  ['a head', [[null, 2]], [], ['acknowledged', 'acknowledged', 'unposted']],
  ['a head without its beginning', [[2, 3]], [], ['unposted', 'acknowledged', 'acknowledged']],
  ['an own head that is lost here', [[null, 9]], [], ['unposted', 'unposted', 'unposted']],
  ['a head that is final here', [[null, 9]], [9], ['unposted', 'unposted', 'unposted']],
])('what a receipt with %s lacks', (_, ackRanges, committed, kinds) => {
  const { machine, state } = adaWith();
  ensureProgress(state, ben.member.key, 0).ackRanges = ackRanges.map(([first, last]) => ({
    author: ada.member.key,
    first: first && idOf(first),
    last: idOf(last),
  }));
  const needs = new PostingNeeds(state, machine.group, START);
  const all = needs.ofMessages([1, 2, 3].map(text), new Set(committed.map(idOf)));
  expect(all.map(({ kind }) => kind)).toEqual(kinds);
});

test.each([
  ['a head that is ahead', [9], ['acknowledged', 'acknowledged', 'acknowledged']],
  ['the later of two branches', [3], ['acknowledged', 'unposted', 'acknowledged']],
  ['both branches', [3, 2], ['acknowledged', 'acknowledged', 'acknowledged']],
])('what a receipt with %s of another author lacks', (_, heads, kinds) => {
  const { machine, state } = adaWith();
  const author = ben.member.key;
  ensureProgress(state, author, 0).ackRanges = heads.map((last) => ({
    author,
    first: null,
    last: idOf(last),
  }));
  const pending = [1, 2, 3].map((n) => ({ ...text(n), author, after: n === 1 ? null : idOf(1) }));
  const all = new PostingNeeds(state, machine.group, START).ofMessages(pending, new Set());
  expect(all.map(({ kind }) => kind)).toEqual(kinds);
});

test.each([
  [5_000, 0, 2_953, 'unposted'],
  [5_000, START, 1, 'resend'],
  [1_000_000, START, 997_953, 'unposted'],
])('of %i entries, with a refill asked at %i, the first is %i', (commit, refillAt, seq, kind) => {
  const { machine, state } = adaWith({ commit });
  ensureProgress(state, ben.member.key, 0).refillAt = refillAt;
  const needs = new PostingNeeds(state, machine.group, START);
  expect([needs.firstSeq, needs.ofEntries()[0].kind]).toEqual([seq, kind]);
});

test('a hidden page resends without waiting for its turn', () => {
  const { machine, plan, post, write } = adaWith();
  write();
  post();
  machine.onGroup({ ...machine.group, devices: [ben, ada, cleo], absent: [ben, cleo] });
  expect(plan()).toMatchObject({ kind: 'wait' });
  machine.setHidden(true);
  expect(plan()).toMatchObject({ task: 'resend' });
});

test.each([
  ['13 days, twice', [13, 13], () => undefined, false],
  ['15 days', [15], () => undefined, true],
  ['15 days, and an old letter', [15], ({ hear }) => hear({ sentAt: START + DAY_MS }), true],
  ['15 days, and a new letter', [15], ({ hear, now }) => hear({ sentAt: now.wall + 1 }), false],
  [
    '15 days, and a connection',
    [15],
    ({ machine, plan }) => {
      for (const absent of [[], [ben]]) {
        machine.onGroup({ ...machine.group, absent });
        plan();
      }
    },
    false,
  ],
  [
    '15 days, and another’s request',
    [15],
    ({ hear, now }) => hear({ sentAt: now.wall + 1, receipt: { wantsRefill: true } }),
    true,
  ],
  [
    '15 days, and a text from another device that still asks',
    [15],
    ({ hear, now }) =>
      hear({
        sentAt: now.wall + 1,
        messages: [{ ...text(1), sentAt: now.wall }],
        receipt: { wantsRefill: true },
      }),
    true,
  ],
  [
    '15 days, and an expired text from a device that asks too',
    [15],
    ({ hear, now }) =>
      hear({
        sentAt: now.wall + 1,
        messages: [{ ...text(1), sentAt: START }],
        receipt: { wantsRefill: true },
      }),
    true,
  ],
  ['15 days, and a silent week', [15, 8], () => undefined, false],
])('the warning of expired mail after an absence of %s', (_, absences, happens, isShown) => {
  const device = adaWith();
  for (const days of absences) {
    device.now.wall += days * DAY_MS;
    device.plan();
  }
  happens(device);
  expect(device.machine.mayLackExpiredMail(device.machine.group.absent, device.now.wall)).toBe(
    isShown,
  );
});

test.each([
  ['nothing more', {}, false],
  ['a longer log', { commit: 3 }, true],
  [
    'another message',
    { ackRanges: [{ author: ben.member.key, first: null, last: idOf(7) }] },
    true,
  ],
  ['a request for a refill', { wantsRefill: true }, true],
  ['a request for a refill, from the only other device', { wantsRefill: true }, false, [ada, ben]],
])(
  'the warning of expired mail, when a waiting receipt has %s',
  (_, receipt, isShown, devices = [ada, ben, cleo]) => {
    const { hear, machine, now, plan } = adaWith({ devices });
    now.wall += 20 * DAY_MS;
    hear({ sentAt: now.wall - 5 * DAY_MS, receipt });
    plan();
    expect(machine.mayLackExpiredMail(machine.group.absent, now.wall)).toBe(isShown);
  },
);

test.each([
  ['two of three relays have letters from before it', [30, 30, 1], true, false],
  ['one of three relays has', [30, 14, 14], true, true],
  ['all have, but an old letter expires earlier', [30, 30, 30], false, true],
])('the warning of expired mail after 30 days, if %s', (_, ages, hasPush, isShown) => {
  const cursor = {
    at: START,
    byKey: { 22222222: { read: [], recent: [START / 1_000], sweptAt: 0 } },
  };
  const { hear, machine, now, plan } = adaWith({ cursors: { a: cursor, b: cursor, c: cursor } });
  hear({ sentAt: now.wall, ...(hasPush && { push: { held: [], subscriptions: [] } }) });
  now.wall += 30 * DAY_MS;
  for (const [at, relay] of RELAYS.entries()) {
    const createdAt = now.wall - ages[at] * DAY_MS;
    machine.onServed(relay, { id: relay, author: ben.nostr, createdAt, tag: null }, now);
  }
  plan();
  expect(machine.mayLackExpiredMail(machine.group.absent, now.wall)).toBe(isShown);
});

test('no two events get the same second, also before a relay has stored the first', () => {
  const { machine, now } = adaWith();
  const [first, second] = [0, 1].map(() => machine.nextEventTime(now.wall));
  expect(second - first).toBe(1_000);
  // Relays have refused these for a clock that was ahead.
  expect(machine.nextEventTime(now.wall - DAY_MS)).toBe(first - DAY_MS);
});

test('a device asks for a refill in every letter until it is answered, so that nobody takes its letters for complete', () => {
  const { hear, machine, now, plan, post, write } = adaWith({ devices: [ada, ben, cleo] });
  const asks = () => {
    write();
    return machine.begin(plan({ isFlushing: true }), now).wantsRefill;
  };
  now.wall += 20 * DAY_MS;
  post();
  expect(asks()).toBe(true);
  hear({ sentAt: now.wall + 10 });
  expect(asks()).toBe(false);
});

test('two devices that both ask for a refill do not acknowledge each other’s resends', () => {
  const { hear, now, post, state } = adaWith({ devices: [ada, ben, cleo] });
  now.wall += 20 * DAY_MS;
  post();
  hear({
    sentAt: now.wall + 10,
    messages: [{ ...text(1), sentAt: now.wall }],
    receipt: { wantsRefill: true },
  });
  expect(state.receipt).toBe('none');
});

test.each([
  [10, false],
  [29, true],
])(
  'the warning of expired mail, 30 days after asking to join, with a welcome of %d days',
  (days, isShown) => {
    const { hear, machine, now, plan } = adaWith({ devices: [ada, ben, cleo] });
    now.wall += 30 * DAY_MS;
    plan();
    hear({ sentAt: now.wall - days * DAY_MS, welcome: {}, receipt: { commit: 3 } });
    plan();
    expect(machine.mayLackExpiredMail(machine.group.absent, now.wall)).toBe(isShown);
  },
);

test('a text that another device has is reposted, not sent for the first time', () => {
  const { hear, report, write } = adaWith({ devices: [ada, ben, cleo] });
  write();
  write();
  hear({ receipt: { ackRanges: [{ author: ada.member.key, first: null, last: text(1).id }] } });
  expect(report()).toMatchObject({ unposted: 2, reposting: 1 });
});
