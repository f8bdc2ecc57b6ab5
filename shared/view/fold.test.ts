/** The fold from log entries to rows: examples, and independence from batching. */
import { type Content, idOf, keyOf } from '../protocol/testing/entries.ts';
import type { Entry } from '../protocol/types.ts';
import { Roster } from '../record/roster/roster.ts';
import {
  EMPTY_FOLD_STATE,
  type FoldUpdate,
  foldEntries,
  NO_RULINGS,
  foldStateAfter,
} from './fold.ts';
import type { Row } from './row.ts';
import {
  answers,
  appoints,
  choosesRelays,
  deletes,
  dismisses,
  edits,
  hides,
  lets,
  namesGroup,
  namesSelf,
  publishesKeys,
  reacts,
  removes,
  says,
  story,
  tellsOfSeat,
} from './testing/log-builder.ts';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

const [ada, ben, clara] = [keyOf(1), keyOf(2), keyOf(3)] as const;

function rowsOf(
  entries: readonly Entry[],
  start = EMPTY_FOLD_STATE,
  rulings = NO_RULINGS,
): readonly Partial<Row>[] {
  const { updates } = foldEntries(start, entries, () => true, rulings);
  return updates.flatMap((change) => (change.kind === 'added' ? [change.row] : []));
}

test('messages and first joins get consecutively numbered rows', () => {
  const rows = rowsOf(
    story([1], 'leader', says(1, 1, 'Hello'), [1, 2], says(2, 2, 'Hi'), [1], [1, 2, 3]),
  );
  expect(rows).toMatchObject([
    { rowIndex: 1, seq: 1, kind: 'founded', author: ada, protocolEventsBefore: null },
    { rowIndex: 2, seq: 3, kind: 'text', id: idOf(1), author: ada, text: 'Hello' },
    { rowIndex: 3, seq: 4, kind: 'joined', people: [ben] },
    { rowIndex: 4, seq: 5, kind: 'text', author: ben, text: 'Hi', writtenAt: 2 },
    { rowIndex: 5, seq: 7, kind: 'joined', people: [clara] },
  ]);
});

test('a computer that has joined by mail is renamed from the name in its mail keys', () => {
  const log = story([1], lets(1, 1, 2), publishesKeys(2, 1, 2, 'Ben'), namesSelf(3, 2, 'Benny'));
  const roster = new Roster(ada, { hasValidSignature: () => true, verify: () => true });
  for (const entry of log) if (entry.kind === 'message') roster.applyFinal(entry);
  expect(rowsOf(log, EMPTY_FOLD_STATE, roster.rulingsFrom(1)).at(-1)).toMatchObject({
    name: 'Benny',
    previousName: 'Ben',
  });
});

test('a new member who writes before becoming a voter gets one join row, above their message', () => {
  const log = story([1], lets(1, 1, 2), lets(2, 1, 2), says(3, 2, 'Hi'), [1, 2], lets(4, 3, 3));
  const roster = new Roster(ada, { hasValidSignature: () => true, verify: () => true });
  for (const entry of log) if (entry.kind === 'message') roster.applyFinal(entry);
  expect(rowsOf(log, EMPTY_FOLD_STATE, roster.rulingsFrom(1))).toMatchObject([
    { kind: 'founded' },
    { seq: 2, kind: 'joined', people: [ben] },
    { seq: 4, kind: 'text', author: ben },
  ]);
});

test('elections and voter-set changes are summarised on the next row', () => {
  const log = story([1], [1, 2, 3], [1], [1, 3], 'leader', 'leader', says(1, 1, 'Hello'), 'leader');
  expect(rowsOf(log).at(-1)?.protocolEventsBefore).toEqual({
    from: 3,
    to: 6,
    elections: 2,
    leader: [4, 1],
    returnedVoters: [],
    droppedVoters: [ben],
  });
  const { state } = foldEntries(EMPTY_FOLD_STATE, log, () => true);
  expect(state.protocolEventsAfter).toMatchObject({ from: 8, to: 8, elections: 1 });
});

test('a summary keeps the two leaders before its last one', () => {
  const formerLeadersOf = (...leaders) => {
    const log = story([1, 2, 3], ...leaders.map(() => 'leader'))
      .slice(1)
      .map((entry, index) => ({ ...entry, epoch: { number: index + 1, leader: leaders[index] } }));
    return foldEntries(foldStateAfter(1), log, () => true).state.protocolEventsAfter.formerLeaders;
  };
  expect(formerLeadersOf(3, 3)).toBeUndefined();
  expect(formerLeadersOf(2, 3, 3)).toEqual([2]);
  expect(formerLeadersOf(3, 1, 2, 3)).toEqual([1, 2]);
});

test('a re-election leaves the last change of the leader as it was', () => {
  const changeAfter = (...leaders) => {
    const log = story([1, 2], ...leaders.map(() => 'leader'))
      .slice(1)
      .map((entry, index) => ({ ...entry, author: leaders[index], sentAt: index }));
    return foldEntries(foldStateAfter(1), log, () => true).state.leaderChange;
  };
  expect(changeAfter(ada, ada)).toEqual({ from: null, to: ada, at: 0 });
  expect(changeAfter(ada, ben, ben)).toEqual({ from: ada, to: ben, at: 1 });
  expect(changeAfter(ada, ben, ada)).toEqual({ from: ben, to: ada, at: 2 });
});

test('a changed name gets a row, and only a member can set their own name', () => {
  const log = story(
    [1, 2],
    namesGroup(1, 1, 'Lake weekend'),
    namesGroup(2, 2, 'Lake weekend'),
    namesSelf(3, 2, 'Ben'),
    namesSelf(4, 2, 'Benjamin'),
    namesSelf(5, 1, 'Mallory'),
  );
  const { updates } = foldEntries(EMPTY_FOLD_STATE, log, ({ id }) => id !== idOf(5));
  expect(updates.slice(1)).toMatchObject([
    { row: { kind: 'group-name', name: 'Lake weekend', rowIndex: 2 } },
    { row: { kind: 'member-name', name: 'Ben', previousName: 'peer 2', rowIndex: 3 } },
    { row: { kind: 'member-name', name: 'Benjamin', previousName: 'Ben', rowIndex: 4 } },
  ]);
});

test('a long name that follows its stored cut gets no second row', () => {
  const [cut, whole] = [`${'ศ'.repeat(20)}…`, 'ศ'.repeat(30)];
  const log = story([1, 2], namesSelf(1, 2, cut), namesSelf(2, 2, whole), namesSelf(3, 2, 'Ben'));
  expect(foldEntries(EMPTY_FOLD_STATE, log, () => true).updates.slice(1)).toMatchObject([
    { row: { kind: 'member-name', name: cut, previousName: 'peer 2' } },
    { row: { kind: 'member-name', name: 'Ben', previousName: whole } },
  ]);
});

test('of several removals of one member, only the first valid one gets a row', () => {
  const log = story(
    [1],
    lets(1, 1, 2),
    lets(2, 1, 3),
    [1, 2, 3],
    removes(3, 2, 3),
    appoints(4, 1, 2),
    removes(5, 2, 3),
    removes(6, 1, 3),
  );
  const roster = new Roster(ada, { hasValidSignature: () => true, verify: () => true });
  for (const entry of log) if (entry.kind === 'message') roster.applyFinal(entry);
  expect(rowsOf(log, EMPTY_FOLD_STATE, roster.rulingsFrom(1)).slice(3)).toMatchObject([
    { kind: 'appointment' },
    { kind: 'removal', author: ben, who: clara, id: idOf(5) },
  ]);
});

test('switching the mailbox gets a row, but neither replacing relays nor a choice by another member', () => {
  const log = story(
    [1],
    lets(1, 1, 2),
    choosesRelays(2, 2, 'wss://a.example'),
    choosesRelays(3, 1, 'wss://a.example'),
    choosesRelays(4, 1, 'wss://b.example'),
    choosesRelays(5, 1),
  );
  const roster = new Roster(ada, { hasValidSignature: () => true, verify: () => true });
  for (const entry of log) if (entry.kind === 'message') roster.applyFinal(entry);
  expect(rowsOf(log, EMPTY_FOLD_STATE, roster.rulingsFrom(1)).slice(2)).toMatchObject([
    { kind: 'mailbox', isOn: true, author: ada, id: idOf(3) },
    { kind: 'mailbox', isOn: false, author: ada, id: idOf(5) },
  ]);
});

test('only an appointment that makes a new admin gets a row, and only a voter’s seat notice', () => {
  const log = story(
    [1],
    lets(1, 1, 2),
    lets(2, 1, 3),
    appoints(3, 3, 2),
    appoints(4, 1, 2),
    appoints(5, 1, 2),
    dismisses(6, 1, 2),
    tellsOfSeat(7, 2, 3),
    tellsOfSeat(8, 1, 3),
  );
  const roster = new Roster(ada, { hasValidSignature: () => true, verify: () => true });
  for (const entry of log) if (entry.kind === 'message') roster.applyFinal(entry);
  expect(rowsOf(log, EMPTY_FOLD_STATE, roster.rulingsFrom(1)).slice(3)).toMatchObject([
    { kind: 'appointment', who: ben, id: idOf(4) },
    { kind: 'seat-notice', who: clara, id: idOf(8) },
  ]);
});

test('a hiding counts only if its author is an admin at that seq', () => {
  const log = story(
    [1],
    lets(1, 1, 2),
    says(2, 2, 'Ads!'),
    hides(3, 2, 2),
    appoints(4, 1, 2),
    hides(5, 2, 2),
    dismisses(6, 1, 2),
    hides(7, 2, 2, false),
    hides(8, 1, 2),
  );
  const roster = new Roster(ada, { hasValidSignature: () => true, verify: () => true });
  for (const entry of log) if (entry.kind === 'message') roster.applyFinal(entry);
  const { updates } = foldEntries(EMPTY_FOLD_STATE, log, () => true, roster.rulingsFrom(1));
  expect(updates.slice(4)).toMatchObject([
    { kind: 'hiding', message: idOf(2), author: ben, isHidden: true, seq: 6 },
    { kind: 'hiding', message: idOf(2), author: ada, isHidden: true, seq: 9 },
  ]);
  expect(roster.hiderOf(idOf(2))).toBe(ben);
  expect([...roster.rulingsFrom(7).adminRecordSeqs]).toEqual([9]);
});

test('a change of a message has no row, and counts only if it is signed', () => {
  const log = story(
    [1],
    says(1, 1, 'Oops'),
    answers(2, 2, 1, 'What?'),
    edits(3, 1, 1, 'Hoops'),
    reacts(4, 2, 1, '👍'),
    deletes(5, 1, 1),
    deletes(6, 2, 1),
  );
  const { updates, state } = foldEntries(EMPTY_FOLD_STATE, log, ({ id }) => id !== idOf(6));
  const message = idOf(1);
  expect(updates.slice(2)).toMatchObject([
    { row: { kind: 'text', text: 'What?', replyTo: message, rowIndex: 3 } },
    { kind: 'edit', message, author: ada, text: 'Hoops', seq: 4 },
    { kind: 'reaction', message, author: ben, emoji: '👍', isOn: true, seq: 5 },
    { kind: 'deletion', message, author: ada, seq: 6 },
  ]);
  expect(state.rowCount).toBe(3);
});

test('a fork gets a row that names its author', () => {
  const log = story([1], [1, 2, 3], [2], [2, 3]);
  const byBen = log.map((entry) => (entry.seq === 3 ? { ...entry, author: ben } : entry));
  const rulings = { ...NO_RULINGS, forks: [{ from: 3, by: ben }] };
  expect(rowsOf(byBen, EMPTY_FOLD_STATE, rulings).slice(2)).toMatchObject([
    { seq: 3, kind: 'forked', author: ben, protocolEventsBefore: { droppedVoters: [ada, clara] } },
  ]);
});

test('a fork by a member whose admission is not final skips no row index', () => {
  const rulings = { ...NO_RULINGS, forks: [{ from: 2, by: ben }] };
  expect(rowsOf(story([1], [2], says(1, 2, 'Hi')), EMPTY_FOLD_STATE, rulings)).toMatchObject([
    { rowIndex: 1, kind: 'founded' },
    { rowIndex: 2, kind: 'forked', protocolEventsBefore: { droppedVoters: [ada] } },
    { rowIndex: 3, kind: 'text' },
  ]);
});

test('a view that begins in the middle has messages only', () => {
  const log = story([1], says(1, 1, 'old'), [1, 2], says(2, 2, 'new'));
  expect(rowsOf(log.slice(2), foldStateAfter(2))).toMatchObject([{ rowIndex: 1, text: 'new' }]);
});

/** Builds an entry's content from its index. */
type Told = (n: number) => Content;

test('the rows do not depend on how the log is batched', () => {
  const peer = fc.integer({ min: 1, max: 4 });
  const listed = fc.uniqueArray(peer, { minLength: 1 });
  const saying = fc.constantFrom(says, namesGroup, namesSelf);
  const told: fc.Arbitrary<Told> = fc.oneof(
    fc.constant<Told>(() => 'leader'),
    listed.map(
      (ids): Told =>
        () =>
          ids.toSorted((a, b) => a - b),
    ),
    fc.tuple(saying, peer, fc.constantFrom('a', 'b')).map(([say, by, text]): Told => {
      return (n) => say(n, by, text);
    }),
    fc.tuple(peer, fc.nat(30), fc.nat(2)).map(
      ([by, of, what]): Told =>
        (n) =>
          [deletes(n, by, of), edits(n, by, of, 'c'), reacts(n, by, of, '👍')][what] ?? 'leader',
    ),
  );
  fc.assert(
    fc.property(fc.array(fc.array(told, { maxLength: 8 }), { maxLength: 6 }), (pieces) => {
      const log = story(...pieces.flat().map((content, n) => content(n)));
      const changes: FoldUpdate[] = [];
      let [state, from] = [EMPTY_FOLD_STATE, 0];
      for (const { length } of pieces) {
        const next = foldEntries(state, log.slice(from, from + length), () => true);
        changes.push(...next.updates);
        [state, from] = [next.state, from + length];
      }
      expect({ updates: changes, state }).toEqual(foldEntries(EMPTY_FOLD_STATE, log, () => true));
    }),
  );
});

test('folding name records leaves the initial state unchanged', () => {
  const crowd = Array.from({ length: 100 }, (_, n) => namesSelf(n + 1, n + 1, `Ada ${n}`));
  const { state } = foldEntries(EMPTY_FOLD_STATE, story([1], ...crowd), () => true);
  expect(Object.keys(state.people)).toHaveLength(100);
  expect(EMPTY_FOLD_STATE.people).toEqual({});
});
