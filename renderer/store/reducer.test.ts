/** Tests of what each event changes in the state, and what it leaves alone. */
import { describe, expect, test } from 'vitest';
import {
  appView,
  firstView,
  groupCard,
  changeTo,
  member,
  conversationOf,
  openPhase,
  peer,
  settings,
  snapshot,
  status,
  textRow,
  textRows,
  waitingMessage,
  keyOf,
} from '../testing/samples.ts';
import { INITIAL_STATE, applyEvent } from './reducer.ts';
import type { ChatEvent } from './reducer.ts';
import type { ChatState } from './chat-state.ts';
import { isText, rowAt, totalRowCount } from './conversation/rows.ts';

function after(...events: readonly ChatEvent[]): ChatState {
  return events.reduce(applyEvent, INITIAL_STATE);
}

/** A group with `last` rows, of which `read` were read. */
function opened(last: number, read: number | null = null): ChatEvent {
  const first = read === null || read === last ? null : read + 1;
  const of = {
    status: status({ commit: last, peers: [peer(2, { commit: last })] }),
    conversation: conversationOf(textRows(1, last)),
    unread: read === null ? null : { count: last - read, first, mentions: 0 },
    draft: 'half a',
  };
  return { kind: 'snapshot-loaded', app: appView(), snapshot: snapshot(of) };
}

function final(rowIndex: number, part: Parameters<typeof textRow>[1] = {}): ChatEvent {
  return { kind: 'rows-changed', payload: changeTo(textRow(rowIndex, part)) };
}

/** Rows that became final while this peer was catching up. */
function missed(...rowIndexes: readonly number[]): ChatEvent {
  const rows = rowIndexes.map((rowIndex) => textRow(rowIndex));
  return {
    kind: 'rows-changed',
    payload: { ...changeTo(...rows), caughtUpAt: rowIndexes.at(-1) ?? 0 },
  };
}

const lookAt: ChatEvent = { kind: 'attention-changed', isViewingEnd: true };
const lookAway: ChatEvent = { kind: 'attention-changed', isViewingEnd: false };

function texts(state: ChatState): readonly string[] {
  return Array.from({ length: totalRowCount(state.conversation) }, (_, i) => {
    const row = rowAt(state.conversation, i + 1);
    return isText(row) ? `${row.state} ${row.content.text}` : row.kind;
  });
}

test('a snapshot replaces the state', () => {
  const state = after(final(7), opened(2));
  expect(state).toMatchObject({
    phase: openPhase(),
    storedDrafts: { draft: 'half a' },
    conversation: { rowCount: 2 },
    attention: { lastSeenRow: 2, unreadCount: 0, dividerIndex: null },
  });
});

test('an own message is pending, then handed on, then final, and appears once', () => {
  const mine = waitingMessage('hello', { id: 'id' });
  const accepted = after(opened(1), { kind: 'message-durable', payload: mine });
  expect(texts(accepted)).toEqual(['final message 1', 'in-flight hello']);
  const ordered = applyEvent(accepted, {
    kind: 'message-pending',
    payload: [{ ...mine, provisionalSeq: 1 }],
  });
  expect(texts(ordered)).toEqual(['final message 1', 'awaiting-quorum hello']);
  const done = applyEvent(ordered, final(2, { id: 'id', author: keyOf(1), text: 'hello' }));
  expect(texts(done)).toEqual(['final message 1', 'final hello']);
});

test('events that the snapshot already holds change nothing', () => {
  const mine = waitingMessage('m', { id: 'm2', author: keyOf(2) });
  const state = after(opened(2), { kind: 'message-durable', payload: mine }, final(2));
  expect(texts(state)).toEqual(['final message 1', 'final message 2']);
  expect(state.attention.unreadCount).toBe(0);
});

test('older rows loaded while scrolling replace their placeholders', () => {
  const tail: ChatEvent = {
    kind: 'snapshot-loaded',
    app: appView(),
    snapshot: snapshot({ conversation: conversationOf([textRow(3)]) }),
  };
  expect(texts(after(tail))).toEqual(['placeholder', 'placeholder', 'final message 3']);
  const loaded = after(tail, { kind: 'rows-loaded', list: 'conversation', rows: textRows(1, 2) });
  expect(texts(loaded)).toEqual(['final message 1', 'final message 2', 'final message 3']);
});

describe('the unread divider', () => {
  const missedCall = { kind: 'call', call: 1, outcome: 'missed', seconds: 0 };
  const cases: readonly (readonly [
    what: string,
    events: readonly ChatEvent[],
    expected: { readonly dividerIndex: number | null; readonly unreadCount: number },
  ])[] = [
    ['nothing while looking', [lookAt, final(3)], { dividerIndex: null, unreadCount: 0 }],
    ['from the first one', [final(3), final(4)], { dividerIndex: 3, unreadCount: 2 }],
    [
      'own messages are not unread',
      [final(3, { author: keyOf(1) }), final(4)],
      { dividerIndex: 4, unreadCount: 1 },
    ],
    [
      'a missed call counts once, and a declined one not at all',
      [
        {
          kind: 'message-pending',
          payload: [{ ...waitingMessage('', { author: keyOf(2), id: 'c' }), payload: missedCall }],
        },
        final(3, { ...missedCall, id: 'c' }),
        final(4, { ...missedCall, call: 2, reason: 'declined' }),
        final(5, { ...missedCall, call: 3 }),
      ],
      { dividerIndex: 3, unreadCount: 2 },
    ],
    ['looking clears the count alone', [final(3), lookAt], { dividerIndex: 3, unreadCount: 0 }],
    [
      'the divider stays while scrolling back to it',
      [final(3), lookAt, lookAway],
      { dividerIndex: 3, unreadCount: 0 },
    ],
    [
      'later messages move the divider',
      [final(3), lookAt, lookAway, final(4)],
      { dividerIndex: 4, unreadCount: 1 },
    ],
    [
      'sending removes the divider',
      [final(3), lookAt, { kind: 'message-durable', payload: waitingMessage('x') }],
      { dividerIndex: null, unreadCount: 0 },
    ],
    [
      'a provisional message from another member counts once',
      [
        {
          kind: 'message-pending',
          payload: [waitingMessage('y', { author: keyOf(2), id: 'y', provisionalSeq: 1 })],
        },
        final(3, { id: 'y' }),
      ],
      { dividerIndex: 3, unreadCount: 1 },
    ],
    [
      'a message read while pending is not unread once final',
      [
        lookAt,
        {
          kind: 'message-pending',
          payload: [waitingMessage('y', { author: keyOf(2), id: 'y', provisionalSeq: 1 })],
        },
        lookAway,
        final(3, { id: 'y' }),
      ],
      { dividerIndex: null, unreadCount: 0 },
    ],
  ];
  test.each(cases)('%s', (_, events, expected) => {
    expect(after(opened(2, 2), ...events).attention).toMatchObject(expected);
  });

  test('messages from while the app was closed are below the divider, and unread until seen', () => {
    expect(after(opened(9, 6)).attention).toMatchObject({
      dividerIndex: 7,
      unreadCount: 3,
      lastSeenRow: 6,
    });
    expect(after(opened(9, 6), lookAt).attention).toMatchObject({
      dividerIndex: 7,
      lastSeenRow: 9,
    });
    expect(after(opened(9, 9)).attention).toMatchObject({ dividerIndex: null });
    expect(after(opened(9, null)).attention).toMatchObject({ dividerIndex: null });
  });

  test.each([
    ['before the first look', [opened(9, 9), missed(10), missed(11), lookAt], { lastSeenRow: 11 }],
    [
      'while the user is looking',
      [opened(9, 9), lookAt, missed(10), missed(11)],
      { lastSeenRow: 9, unreadCount: 2 },
    ],
    [
      'live ones behind them',
      [opened(9, 9), lookAt, missed(10), final(11)],
      { lastSeenRow: 9, unreadCount: 2 },
    ],
    [
      'until it is on screen',
      [opened(9, 9), lookAt, missed(10), lookAt],
      { lastSeenRow: 10, unreadCount: 0 },
    ],
    [
      'until the user looks again',
      [opened(9, 9), lookAt, missed(10), lookAway, lookAt],
      { lastSeenRow: 10 },
    ],
    ['in two parts', [opened(9, 9), missed(10), lookAt, lookAway, missed(11)], { lastSeenRow: 10 }],
  ] as const)(
    'missed messages that arrive late are below the divider: %s',
    (_, events, expected) => {
      expect(after(...events).attention).toMatchObject({ dividerIndex: 10, ...expected });
    },
  );

  describe('in a group that is reached by mail', () => {
    const mailbox = { state: 'on', relays: [], unreachable: [], unposted: 0 } as const;
    const byMail: ChatEvent = {
      kind: 'status-changed',
      payload: status({
        mailbox,
        peers: [],
        leader: null,
        members: [{ ...member(1), voter: false, joinSeq: 5 }],
      }),
    };
    const come = (now: number): ChatEvent => ({ kind: 'visibility-changed', isVisible: true, now });
    const leave = (now: number): ChatEvent => ({
      kind: 'visibility-changed',
      isVisible: false,
      now,
    });
    const letter = (id: string, writtenAt: number, by = 2) =>
      waitingMessage(id, { author: keyOf(by), id, writtenAt });
    const mail = (id: string, writtenAt: number, by = 2): ChatEvent => ({
      kind: 'message-pending',
      payload: [letter(id, writtenAt, by)],
    });
    const [here, away, back] = [
      [byMail, come(100), lookAt],
      [leave(200), lookAway],
      [come(300), lookAt],
    ];

    test.each([
      ['pending, written before she came', 9, [mail('a', 50), mail('b', 60)], 10],
      ['pending, written while she looks', 9, [mail('a', 150)], null],
      ['pending, while she is away', 9, [...away, mail('a', 250), ...back], 10],
      [
        'pending, on her second return',
        9,
        [mail('a', 50), lookAt, ...away, ...back, mail('b', 250)],
        11,
      ],
      ['final, on her second return', 9, [missed(10), lookAt, ...away, ...back, missed(11)], 11],
      [
        'pending, then final below another row',
        9,
        [mail('a', 50), lookAt, final(10, { author: keyOf(1) }), final(11, { id: 'a' })],
        11,
      ],
      ['an older letter that arrives second', 9, [mail('b', 60), mail('a', 50, 3)], 10],
      ['the same, after a look', 9, [mail('b', 60), lookAt, mail('a', 50, 3)], 10],
      ['final rows that arrive above a letter', 9, [mail('a', 50), missed(10, 11)], 10],
      ['the same, live and after a look', 9, [mail('a', 50), lookAt, final(10)], 10],
      [
        'letters that are numbered in another order',
        9,
        [mail('a', 50), mail('b', 60), lookAt, final(10, { id: 'b' }), final(11, { id: 'a' })],
        10,
      ],
      ['final at once, written before she came', 9, [final(10, { writtenAt: 50 })], 10],
      ['final at once, written while she looks', 9, [final(10, { writtenAt: 150 })], null],
      [
        'a read letter that becomes final above the divider',
        9,
        [mail('a', 150), ...away, mail('b', 250), final(10, { id: 'a' })],
        11,
      ],
      ['pending history of her first visit', null, [mail('a', 50)], null],
      ['pending, after her first visit', null, [...away, ...back, mail('a', 250)], 10],
      ['final, after her first visit', null, [...away, ...back, missed(10)], 10],
      ['read, and then a further snapshot', 8, [opened(9, 9)], 9],
    ] as const)('%s', (_, read, events, dividerIndex) => {
      expect(after(opened(9, read), ...here, ...events).attention.dividerIndex).toBe(dividerIndex);
    });

    const admitted = (part: object) =>
      status({ mailbox, peers: [], leader: null, members: [{ ...member(1), ...part }] });

    test.each([
      ['pending', { admittedAt: 55 }, [mail('a', 50), mail('b', 60)], 11],
      ['final', { joinSeq: 5, admissionSeq: 5 }, [mail('a', 50)], 10],
      ['final, and so are they', { joinSeq: 10, admissionSeq: 10 }, [missed(10, 11)], 11],
    ])(
      'a first visit opens at the messages after an admission that is %s',
      (_, part, events, at) => {
        const joined: ChatEvent = { kind: 'status-changed', payload: admitted(part) };
        const { attention } = after(opened(9, null), joined, come(100), lookAt, ...events);
        expect(attention).toMatchObject({ dividerIndex: at, hasMissedMessages: true });
      },
    );

    test('the same if they are already in the snapshot', () => {
      const loaded = snapshot({
        status: admitted({ admittedAt: 2 }),
        conversation: conversationOf(textRows(1, 9)),
        pending: [letter('a', 1), letter('b', 3)],
        unread: { count: 0, first: null, mentions: 0, pending: ['a', 'b'], isFirstVisit: true },
      });
      const { attention } = after({ kind: 'snapshot-loaded', app: appView(), snapshot: loaded });
      expect(attention).toMatchObject({
        dividerIndex: 11,
        unreadCount: 1,
        hasMissedMessages: true,
      });
    });

    test.each([
      [100_000, 10],
      [170_000, null],
    ])(
      'without a mailbox, a pending message of the time %i gets the divider %s',
      (writtenAt, at) => {
        const { attention } = after(opened(9, 9), come(200_000), lookAt, mail('a', writtenAt));
        expect(attention.dividerIndex).toBe(at);
      },
    );

    test('pending and unread when the group is opened', () => {
      const loaded = snapshot({
        conversation: conversationOf(textRows(1, 9)),
        pending: [letter('a', 1), letter('b', 2)],
        unread: { count: 0, first: null, mentions: 0, pending: ['b'] },
      });
      const { attention } = after({ kind: 'snapshot-loaded', app: appView(), snapshot: loaded });
      expect(attention).toMatchObject({
        dividerIndex: 11,
        unreadCount: 1,
        hasMissedMessages: true,
      });
    });
  });

  test.each([
    ['all were read', 12, { dividerIndex: null, unreadCount: 0, hasMissedMessages: false }],
    ['two are unread', 10, { dividerIndex: 11, unreadCount: 2, hasMissedMessages: true }],
  ])('a log that is fetched again, where %s', (_, unreadAfterSeq, expected) => {
    const payload = { ...changeTo(...textRows(1, 12)), caughtUpAt: 12, unreadAfterSeq };
    expect(after(opened(0, 0), { kind: 'rows-changed', payload }).attention).toMatchObject(
      expected,
    );
  });

  test('a pending message that was read before a reload is not new', () => {
    const payload = waitingMessage('y', { author: keyOf(2), id: 'y', isRead: true });
    const { attention } = after(opened(0, 0), { kind: 'message-pending', payload: [payload] });
    expect(attention).toMatchObject({ dividerIndex: null, unreadCount: 0 });
  });

  describe('many missed messages', () => {
    /**
     * The view reads them in batches. For the last batch it reports the newest rows, including some already counted.
     */
    const pieces: readonly ChatEvent[] = [
      { ...changeTo(), seq: 3_000, rowCount: 3_000, skipped: { count: 2_991, first: 10 } },
      { ...changeTo(), seq: 6_000, rowCount: 6_000, skipped: { count: 3_000, first: 3_001 } },
      changeTo(...textRows(5_851, 6_050)),
    ].map((payload) => ({
      kind: 'rows-changed',
      payload: { ...payload, caughtUpAt: payload.seq },
    }));
    const behind: ChatEvent = {
      kind: 'status-changed',
      payload: status({ commit: 9, peers: [peer(2, { commit: 6_050 })] }),
    };
    const write: ChatEvent = { kind: 'message-durable', payload: waitingMessage('x') };
    const [first, ...others] = pieces as [ChatEvent, ...ChatEvent[]];

    test('are counted once each, below a single divider', () => {
      const attention = {
        dividerIndex: 10,
        lastSeenRow: 9,
        unreadCount: 6_041,
        hasMissedMessages: true,
      };
      expect(after(opened(9, 9), lookAt, ...pieces).attention).toMatchObject(attention);
      expect(after(opened(9, null), ...pieces).attention).toMatchObject({ unreadCount: 0 });
      // A snapshot may hold some of them already.
      expect(after(opened(3_000, 9), first).attention).toMatchObject({ unreadCount: 2_991 });
    });

    test.each([
      ['before they have seen any', [first, write, ...others]],
      ['at the end of what has come', [first, write, lookAt, write, ...others]],
    ])('stay below the divider when the user writes %s', (_, events) => {
      const state = after(opened(9, 9), behind, lookAt, ...events);
      expect(state.attention.dividerIndex).toBe(10);
      expect(after(opened(9, 9), behind, lookAt, ...events, lookAt, write).attention).toMatchObject(
        { dividerIndex: null, unreadCount: 0 },
      );
    });
  });

  test('messages after the user’s join are unread, whatever their author’s clock says', () => {
    const members = [{ ...member(1), voter: true, joinSeq: 10 }];
    const joined: ChatEvent = { kind: 'status-changed', payload: status({ members }) };
    const events = [opened(9, null), joined, final(10), final(11)];
    expect(after(...events).attention).toMatchObject({ dividerIndex: 11, unreadCount: 1 });
    expect(after(...events, lookAt, final(12)).attention).toMatchObject({ unreadCount: 0 });
  });

  test('missed messages after a snapshot’s unread ones do not move the divider', () => {
    expect(after(opened(9, 6), lookAt, missed(10)).attention).toMatchObject({
      dividerIndex: 7,
      lastSeenRow: 9,
    });
  });

  test.each([
    ['own messages', [opened(9, 9), lookAt, final(10, { author: keyOf(1) })]],
    [
      'live ones, whatever the clock of their author says',
      [opened(9, 9), lookAt, final(10, { writtenAt: 5 })],
    ],
    ['the history that a first join brings', [opened(9, null), lookAt, missed(10)]],
    ['the same while the user is not looking', [opened(9, null), missed(10)]],
    [
      'a message read while pending',
      [
        opened(9, 9),
        lookAt,
        {
          kind: 'message-pending',
          payload: [waitingMessage('y', { author: keyOf(2), id: 'y', provisionalSeq: 1 })],
        },
        final(10, { id: 'y' }),
      ],
    ],
  ] as const)('not counted as missed: %s', (_, events) => {
    expect(after(...events).attention).toMatchObject({ dividerIndex: null, unreadCount: 0 });
  });
});

describe('phases', () => {
  test('the start card clears the group’s state', () => {
    const first: ChatEvent = { kind: 'snapshot-loaded', app: firstView(), snapshot: null };
    expect(after(opened(3), first)).toMatchObject({
      app: { selected: null },
      phase: { kind: 'start' },
      status: null,
      storedDrafts: null,
      conversation: { rowCount: 0 },
    });
  });

  test('a newly selected group starts without attention', () => {
    const app = appView({ selected: 'b' });
    const next: ChatEvent = { kind: 'snapshot-loaded', app, snapshot: snapshot() };
    expect(after(opened(3), lookAt, next).attention).toMatchObject({ isViewingEnd: false });
  });

  test('a repeated open phase or the ended phase keeps the conversation', () => {
    const again = after(opened(3), { kind: 'phase-changed', payload: openPhase() });
    expect(again.conversation.rowCount).toBe(3);
    const ended = after(opened(3), {
      kind: 'phase-changed',
      payload: { kind: 'ended', error: null },
    });
    expect(ended.conversation.rowCount).toBe(3);
  });
});

test('simple events update their fields', () => {
  const error = { code: 'UNREACHABLE', message: 'no answer', fatal: false } as const;
  const chosen = settings({ theme: 'dark', notificationPreviews: false });
  const state = after(
    opened(1),
    { kind: 'error-reported', payload: error },
    { kind: 'settings-chosen', settings: chosen },
    { kind: 'status-changed', payload: status({ pendingCount: 4 }) },
    { kind: 'viewport-moved', list: 'conversation', rowIndex: 1 },
  );
  expect(state).toMatchObject({
    warning: error,
    app: { settings: chosen },
    status: { pendingCount: 4 },
  });
  expect(applyEvent(state, { kind: 'fields-set', warning: null }).warning).toBeNull();
  expect(after({ kind: 'snapshot-failed', message: 'x' }).phase).toEqual({
    kind: 'unreachable',
    message: 'x',
  });
});

test('unchanged parts of the app state keep their identity', () => {
  const state = after(opened(1));
  const app = structuredClone(appView({ groups: [groupCard({ unread: 1 })] }));
  const next = applyEvent(state, { kind: 'app-changed', payload: app }).app;
  expect([next.start, next.settings]).toEqual([state.app.start, state.app.settings]);
  expect([next.start === state.app.start, next.settings === state.app.settings]).toEqual([
    true,
    true,
  ]);
  expect(next.groups).toEqual(app.groups);
});

test('an unknown event throws', () => {
  expect(() => applyEvent(INITIAL_STATE, { kind: 'other' } as unknown as ChatEvent)).toThrow(
    /event/,
  );
});
