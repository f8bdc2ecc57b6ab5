/** Lists, topics and threads in a view. The result at each seq does not depend on how the view was built. */
import type { MessageId, TopicId } from '../../shared/model.ts';
import type { Entry, Message } from '../../shared/protocol/types.ts';
import { FLOOR, markOf, threadPlace, UNCOUNTED_ANSWERS } from '../../shared/read-marks.ts';
import { erase } from '../../shared/record/erasure.ts';
import { encodeValue } from '../../shared/record/record-types.ts';
import * as types from '../../shared/record/record-types.ts';
import { deletedIdIn, textIn } from '../../shared/record/record.ts';
import type { Rulings } from '../../shared/record/roster/roster.ts';
import { EMPTY_FOLD_STATE, NO_RULINGS } from '../../shared/view/fold.ts';
import { passesFilter, type Row } from '../../shared/view/row.ts';
import { story } from '../../shared/view/testing/log-builder.ts';
import { NO_CLOCKS } from '../../shared/view/written-at.ts';
import { messageRecordOf, type NewMessage } from '../peer/commands/message-record.ts';
import { createIdentity, sha256 } from '../peer/keys/identity.ts';
import { RecordWriter } from '../peer/record/record-writer.ts';
import { RowFeed } from './row-feed.ts';
import { ViewDatabase } from './view-database.ts';
import fc from 'fast-check';
import { expect, test } from 'vitest';

const GROUP = new Uint8Array(16).fill(7);
const [TRIP, FOOD] = ['aa'.repeat(8), 'bb'.repeat(8)];
const SEEN = { after: Infinity, at: 0, clocks: NO_CLOCKS };

/** Writes signed records. */
class Author {
  readonly #identity = createIdentity();
  readonly #writer = new RecordWriter(GROUP, this.#identity, null);
  readonly key = this.#identity.publicKey;

  writes(type: number, content: Uint8Array): Message {
    return this.writesAll([{ type, content }])[0] as Message;
  }

  writesAll(
    records: readonly { readonly type: number; readonly content: Uint8Array }[],
  ): Message[] {
    const written = this.#writer.write(
      records.map((record) => ({ ...record, sentAt: 1_800_000_000_000 })),
    );
    return written.map(({ after, body, id, sentAt }) => ({
      id,
      after,
      body,
      sentAt,
      author: this.key,
    }));
  }

  /** One message per pair of text and topic. */
  says(...texts: readonly (readonly [string, TopicId | null])[]): Message[] {
    return this.writesAll(
      texts.flatMap(([text, topic]) => [
        ...(topic === null
          ? []
          : [
              {
                type: types.TOPIC_ASSIGNMENT,
                content: encodeValue(types.TOPIC_ASSIGNMENT, { topic }),
              },
            ]),
        { type: types.TEXT, content: Buffer.from(text) },
      ]),
    );
  }

  lists(text: string): Message {
    const options = [
      { label: 'Car', seats: 1 },
      { label: 'Train', seats: 0 },
    ];
    return this.writes(
      types.LIST,
      encodeValue(types.LIST, { text, list: { style: 'list', isSingle: true, options } }),
    );
  }

  picks({ id: message }: Message, option = 1, isOn = true): Message {
    return this.writes(types.LIST_PICK, encodeValue(types.LIST_PICK, { message, option, isOn }));
  }

  moves(message: MessageId, topic: TopicId | null, type = types.TOPIC_MOVE): Message {
    return this.writes(type, encodeValue(types.TOPIC_MOVE, { message, topic }));
  }

  posts(text: string, place: Partial<NewMessage> = {}): Message {
    const { content, type } = messageRecordOf({ text, ...place });
    return this.writes(type, content);
  }

  /** An answer that stays in its thread. */
  answers(text: string, root: Pick<Message, 'id'>, place: Partial<NewMessage> = {}): Message {
    return this.posts(text, { thread: root.id, isThreadOnly: true, ...place });
  }

  deletes({ id }: Message): Message {
    return this.writes(types.DELETION, encodeValue(types.DELETION, { message: id }));
  }
}

const [ann, ben, cleo, stranger] = [new Author(), new Author(), new Author(), new Author()];
const members = new Map([ann, ben, cleo].map(({ key }) => [key, [1, Infinity] as const]));
const RULINGS: Rulings = { ...NO_RULINGS, members };

/** A view of these messages, built in batches of `piece` entries. */
function viewOf(messages: readonly Message[], rulings = RULINGS, piece = Infinity): ViewDatabase {
  const view = ViewDatabase.inMemory(GROUP, EMPTY_FOLD_STATE);
  const log = story([1], ...messages);
  for (let from = 0; from < log.length; from += piece) {
    view.applyEntries(log.slice(from, from + piece), SEEN, rulings);
    view.index(Infinity);
  }
  return view;
}

function peopleOn(row: Row | undefined): unknown {
  return row?.kind === 'text' ? row.list?.options.map(({ by }) => by) : row?.kind;
}

function textsOf(rows: readonly Row[]): readonly string[] {
  return rows.map((row) => `${row.rowIndex} ${row.kind === 'text' ? row.text : row.kind}`);
}

test('a pick counts only if it is by a member, is signed, and follows its list', () => {
  const list = ann.lists('Who drives?');
  const [text] = ann.says(['No list', null]) as [Message];
  const forged = { ...stranger.picks(list), author: cleo.key };
  const view = viewOf([
    cleo.picks(list),
    list,
    text,
    stranger.picks(list),
    forged,
    ben.picks(text),
    ben.picks(list),
  ]);
  expect(view.rows(2, 2).map(peopleOn)).toEqual([[[ben.key], []], undefined]);
});

test('a removed member loses their seat and cannot pick again, and the next in line is notified', () => {
  const list = ann.lists('Who drives?');
  const before = [list, ben.picks(list), cleo.picks(list)];
  const removal = ann.writes(types.REMOVAL, encodeValue(types.REMOVAL, { who: ben.key }));
  const rulings = {
    ...RULINGS,
    removals: [removal.id],
    members: new Map([...members, [ben.key, [1, 5] as const]]),
  };
  const view = viewOf(before, rulings);
  const log = story([1], ...before, removal, ben.picks(list, 2));
  expect(view.applyEntries(log.slice(4, 5), SEEN, rulings)).toEqual([2]);
  expect(view.listNoticesFor(cleo.key, [2], 4)).toEqual([
    { message: list.id, seq: 2, question: 'Who drives?', event: { kind: 'seated', label: 'Car' } },
  ]);
  view.applyEntries(log.slice(5), SEEN, rulings);
  expect(peopleOn(view.rows(2, 1)[0])).toEqual([[cleo.key], []]);
});

test('a seat passes along two heirs who have never picked, and each removal refreshes the list', () => {
  const list = ann.lists('Who drives?');
  const [first, second] = [new Author(), new Author()];
  const before = [list, ben.picks(list), cleo.picks(list)];
  const removals = [ben, first, second].map(({ key }) =>
    ann.writes(types.REMOVAL, encodeValue(types.REMOVAL, { who: key })),
  );
  const rulings = {
    ...RULINGS,
    removals: removals.map(({ id }) => id),
    heirs: new Map([
      [ben.key, first.key],
      [first.key, second.key],
    ]),
  };
  const view = viewOf(before, rulings);
  const steps = story([1], ...before, ...removals)
    .slice(4)
    .map((entry) => [view.applyEntries([entry], SEEN, rulings), peopleOn(view.rows(2, 1)[0])]);
  expect(steps).toEqual([
    [[2], [[first.key, cleo.key], []]],
    [[2], [[second.key, cleo.key], []]],
    [[2], [[cleo.key], []]],
  ]);
});

test("only an admin can close another member's list, and open lists exclude closed ones", () => {
  const [first, second] = [ann.lists('First'), ann.lists('Second')];
  const closes = ({ id }: Message): Message =>
    ben.writes(types.ADMIN_LIST_CLOSING, encodeValue(types.ADMIN_LIST_CLOSING, { message: id }));
  const view = viewOf([first, second, closes(first), closes(second)], {
    ...RULINGS,
    adminRecordSeqs: new Set([5]),
  });
  expect(textsOf(view.find(view.openLists(10).map(({ id }) => id)))).toEqual(['2 First']);
});

test('search finds a list by its options, and deleting the list leaves nothing of it', () => {
  const list = ann.lists('Who drives?');
  const added = ann.writes(
    types.LIST_OPTION,
    encodeValue(types.LIST_OPTION, { message: list.id, option: 3, label: 'Bicycle', seats: 0 }),
  );
  const found = (view: ViewDatabase): readonly number[] =>
    ['train', 'bicycle', 'has:list'].map(
      (query) => view.search({ query, before: null, limit: 9 }).hits.length,
    );
  expect(found(viewOf([list, added], RULINGS, 1))).toEqual([1, 1, 1]);
  const deleted = viewOf([list, added, ben.picks(list), ann.deletes(list)], RULINGS, 1);
  expect([found(deleted), peopleOn(deleted.rows(2, 1)[0])]).toEqual([[0, 0, 0], 'erased']);
});

test('a topic numbers its own rows, across blocks and after moves', () => {
  const texts = Array.from(
    { length: 2_500 },
    (_, i) => [`m${i}`, i % 5 === 0 ? TRIP : null] as const,
  );
  const said = ann.says(...texts);
  const idOf = (text: string): MessageId =>
    said.find(({ body }) => Buffer.from(textIn(body) ?? []).toString() === text)?.id ?? '';
  const view = viewOf([
    ...said,
    ann.moves(idOf('m1'), TRIP),
    ann.moves(idOf('m1020'), FOOD),
    ben.moves(idOf('m5'), null),
    ben.moves(idOf('m10'), null, types.ADMIN_TOPIC_MOVE),
  ]);
  expect([view.countIn(TRIP), view.countIn(FOOD)]).toEqual([500, 1]);
  expect(textsOf(view.rowsIn(TRIP, 1, 4))).toEqual(['1 m0', '2 m1', '3 m5', '4 m10']);
  expect(textsOf(view.rowsIn(TRIP, 205, 2))).toEqual(['205 m1015', '206 m1025']);
  expect(textsOf(view.rowsIn(TRIP, 500, 9))).toEqual(['500 m2495']);
  expect(view.rowsIn(TRIP, 501, 9)).toEqual([]);
});

test('a topic has its own unread count and search filter, and a muted topic is not counted', () => {
  const view = viewOf(
    ann.says(['lake one', TRIP], ['lake two', FOOD], ['lake three', null], ['lake four', TRIP]),
  );
  const question = { after: 0, selfPerson: ben.key, except: [], readIn: { [TRIP]: 3 } };
  expect(view.unreadIn([TRIP, FOOD], question)).toEqual({ [TRIP]: 1, [FOOD]: 1 });
  expect(view.news.unread({ ...question, topic: TRIP })).toEqual({
    count: 1,
    first: 2,
    mentions: 0,
  });
  expect([
    view.news.unread(question).count,
    view.news.unread({ ...question, muted: [FOOD] }).count,
  ]).toEqual([3, 2]);
  const topics = [{ id: TRIP, name: 'Our trip', by: ann.key, isClosed: false }];
  const found = (query: string) =>
    textsOf(view.search({ query, topics, before: null, limit: 9 }).hits.map(({ row }) => row));
  expect([found('in:trip'), found('one in:trip'), found('lake in:nowhere')]).toEqual([
    ['5 lake four', '2 lake one'],
    ['2 lake one'],
    [],
  ]);
});

test('a move does not mark a message as read, and a mention counts even in a muted topic', () => {
  const assignment = ann.writes(
    types.TOPIC_ASSIGNMENT,
    encodeValue(types.TOPIC_ASSIGNMENT, { topic: FOOD }),
  );
  const call = ann.writes(
    types.TEXT_WITH_REFERENCES,
    encodeValue(types.TEXT_WITH_REFERENCES, {
      text: '@Ben',
      mentions: [{ name: 'Ben', who: ben.key }],
    }),
  );
  const before = [assignment, call, ...ann.says(['muted', FOOD], ['read', TRIP])];
  const question = { after: 0, selfPerson: ben.key, except: [], readIn: { [TRIP]: 7 } };
  const muted = { ...question, muted: [FOOD], threads: [] };
  expect(viewOf(before).news.unread(muted)).toEqual({ count: 0, first: null, mentions: 0 });
  expect(textsOf(viewOf(before).news.unreadAside(muted).rows)).toEqual(['2 @Ben']);
  const view = viewOf([...before, ann.moves(call.id, TRIP)]);
  expect(view.news.unread({ ...question, topic: TRIP })).toEqual({
    count: 1,
    first: 1,
    mentions: 1,
  });
  expect([
    view.news.unread(question).count,
    view.news.unread({ ...question, readIn: { [TRIP]: 8 } }).count,
  ]).toEqual([2, 1]);
});

test('deleting a pick or the closing does not change a closed result', () => {
  const list = ann.lists('Who drives?');
  const [pick, closing] = [
    ben.picks(list),
    ann.writes(types.LIST_CLOSING, encodeValue(types.LIST_CLOSING, { message: list.id })),
  ];
  const view = viewOf(
    [list, pick, closing, ben.deletes(pick), ann.deletes(closing), cleo.picks(list)],
    RULINGS,
    1,
  );
  expect(peopleOn(view.rows(2, 1)[0])).toEqual([[ben.key], []]);
});

test('the shown topic reports its new rows, and that a move has shifted the old ones', () => {
  const first = ann.says(['one', TRIP], ['two', null], ['three', TRIP]);
  const log = story(
    [1],
    ...first,
    ...ann.says(['four', FOOD], ['five', TRIP]),
    ann.moves(first[2]?.id ?? '', TRIP),
  );
  const [view, lens] = [viewOf(first), new RowFeed(TRIP)];
  const after = (entries: readonly Entry[]) => {
    const { isRenumbered, isShifted, rows } = lens.changeOf({
      view,
      changed: view.applyEntries(entries, SEEN, RULINGS) as number[],
      isBehind: false,
      selfPerson: ben.key,
      unreadAfterSeq: 0,
    });
    return { isRenumbered, isShifted, rows: textsOf(rows) };
  };
  expect(after([])).toEqual({ isRenumbered: true, isShifted: false, rows: ['1 one', '2 three'] });
  expect(after(log.slice(6, 10))).toEqual({
    isRenumbered: false,
    isShifted: false,
    rows: ['3 five'],
  });
  expect(after(log.slice(10))).toEqual({
    isRenumbered: false,
    isShifted: true,
    rows: ['1 one', '2 two', '3 three', '4 five'],
  });
});

/** One action of an author; `about` is an earlier record. */
function randomAct(author: Author, kind: number, about: Message, n: number): readonly Message[] {
  const [message, topic] = [about.id, [TRIP, FOOD, null][n % 3] ?? null];
  const acts = [
    () => [author.lists('A list')],
    () => author.says(['A text', topic]),
    () => [author.moves(message, topic)],
    () => [author.deletes(about)],
    () => [
      author.writes(
        types.LIST_OPTION,
        encodeValue(types.LIST_OPTION, { message, option: 3, label: 'Boat', seats: 1 }),
      ),
    ],
    () => [author.writes(types.LIST_CLOSING, encodeValue(types.LIST_CLOSING, { message }))],
    () => [author.writes(types.DEPARTURE, new Uint8Array(0))],
    () => [
      author.writes(types.ADMIN_LIST_CLOSING, encodeValue(types.ADMIN_LIST_CLOSING, { message })),
    ],
    () => [author.moves(message, topic, types.ADMIN_TOPIC_MOVE)],
  ];
  return acts[kind]?.() ?? [author.picks(about, 1 + (n % 3), n % 4 > 0)];
}

test('an incrementally built view has the same rows as one rebuilt from the log after erasure', () => {
  const act = fc.tuple(fc.constantFrom(ann, ben, cleo), fc.nat(17), fc.nat(), fc.nat(11));
  const histories = fc.property(
    fc.array(act, { minLength: 10, maxLength: 40 }),
    fc.integer({ min: 1, max: 5 }),
    (acts, piece) => {
      const log = [ann.lists('The first list')];
      for (const [author, kind, at, n] of acts) {
        // A deletion targets a record of its own author; most other actions target the first list.
        const own = log.filter((message) => message.author === author.key);
        const about =
          kind === 2 || kind === 3 ? own[at % own.length] : log[at % 3 === 0 ? at % log.length : 0];
        if (about !== undefined) log.push(...randomAct(author, kind, about, n));
      }
      const left = log.map((message) => {
        const body = log
          .map((deletion) => erase(sha256, message, deletion))
          .find((erased) => erased !== null);
        return body === undefined ? message : { ...message, body };
      });
      // Ben is an admin. The first entry is the voter set.
      const adminRecordSeqs = new Set(
        log.flatMap(({ author }, i) => (author === ben.key ? [i + 2] : [])),
      );
      const rulings = { ...RULINGS, adminRecordSeqs };
      const [live, afresh] = [viewOf(log, rulings, piece), viewOf(left, rulings)];
      expect(afresh.rows(1, 99)).toEqual(live.rows(1, 99));
      for (const topic of [TRIP, FOOD])
        expect(afresh.rowsIn(topic, 1, 99)).toEqual(live.rowsIn(topic, 1, 99));
      for (const view of [live, afresh]) view.abandon();
    },
  );
  fc.assert(histories, { seed: 29, numRuns: 100 });
});

test('cached unread counts equal fresh ones, whatever has changed since', () => {
  const said = ann.says(['a', TRIP], ['b', FOOD], ['c', null], ['d', TRIP], ['e', FOOD]);
  const [a, b, c, d, e] = said.filter(({ body }) => textIn(body) !== null);
  const hides = (isHidden: boolean) =>
    ben.writes(types.HIDING, encodeValue(types.HIDING, { message: d.id, isHidden }));
  const log = story(
    [1],
    ...said,
    ann.moves(a.id, FOOD),
    ann.moves(c.id, TRIP),
    hides(true),
    ann.deletes(b),
    hides(false),
    ...ann.says(['f', TRIP]),
  );
  const rulings = { ...RULINGS, adminRecordSeqs: new Set(log.map(({ seq }) => seq)) };
  const seq = fc.nat(log.length);
  const change = fc.oneof(
    fc.record({ after: fc.nat(6) }),
    fc.record({ readIn: fc.record({ [TRIP]: seq, [FOOD]: seq }, { requiredKeys: [] }) }),
    fc.record({ except: fc.subarray([a.id, d.id, e.id]) }),
    fc.record({ blocked: fc.subarray([ann.key]) }),
    fc.constant({}),
  );
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(3), change), { minLength: 12 }), (steps) => {
      const view = ViewDatabase.inMemory(GROUP, EMPTY_FOLD_STATE);
      let query = { after: 0, selfPerson: ben.key, except: [] };
      for (const [entries, changed] of steps) {
        view.applyEntries(log.slice(view.seq, view.seq + entries), SEEN, rulings);
        query = { ...query, ...changed };
        const fresh = [TRIP, FOOD].map((topic) => [
          topic,
          view.news.unread({ ...query, topic }).count,
        ]);
        expect(view.unreadIn([TRIP, FOOD], query)).toEqual(
          Object.fromEntries(fresh.filter(([, count]) => count > 0)),
        );
      }
      view.close();
    }),
  );
});

test('a pick gives only its list a new version', () => {
  const [first, second] = [ann.lists('First'), ann.lists('Second')];
  const log = story([1], first, second, ben.picks(first));
  const view = ViewDatabase.inMemory(GROUP, EMPTY_FOLD_STATE);
  view.applyEntries(log.slice(0, -1), SEEN, RULINGS);
  const before = view.openLists(10);
  view.applyEntries(log.slice(-1), SEEN, RULINGS);
  const now = view.openLists(10);
  expect(now.map(({ id, version }, at) => [id, version === before[at].version])).toEqual([
    [second.id, true],
    [first.id, false],
  ]);
});

test('a message that names its topic can be moved, and leaves the topic when it is deleted, as its tombstone does', () => {
  const [kept, moved, deleted] = ['kept', 'moved', 'deleted'].map((text) =>
    ann.writes(types.PLACED_TEXT, encodeValue(types.PLACED_TEXT, { text, writtenIn: TRIP })),
  );
  const view = viewOf([kept, moved, deleted, ann.moves(moved.id, FOOD), ann.deletes(deleted)]);
  expect([TRIP, FOOD].map((topic) => textsOf(view.rowsIn(topic, 1, 9)))).toEqual([
    ['1 kept'],
    ['1 moved'],
  ]);
  expect(view.rows(1, 9).at(-1)).toMatchObject({ kind: 'erased' });
  expect(view.rows(1, 9).at(-1)).not.toHaveProperty('topic');
});

const EVERYTHING = { muted: [] };

/** The log as a peer stores it after all its deletions. */
function erased(log: readonly Message[]): Message[] {
  const deletions = new Map(log.map((deletion) => [deletedIdIn(deletion.body), deletion]));
  return log.map((message) => {
    const deletion = deletions.get(message.id);
    return { ...message, body: (deletion && erase(sha256, message, deletion)) ?? message.body };
  });
}

test('an answer stays in its thread, moves with its root, and leaves nothing when it is deleted', () => {
  const root = ann.posts('root', { writtenIn: TRIP });
  const [first, second] = [ben, cleo].map((author, i) =>
    author.answers(`lake ${i}`, root, { writtenIn: TRIP }),
  );
  const shared = ann.answers('shared', root, { writtenIn: TRIP, isThreadOnly: false });
  const log = [root, first, second, shared];
  const view = viewOf(log);
  expect(textsOf(view.rowsIn(TRIP, 1, 9))).toEqual(['1 root', '2 shared']);
  expect(textsOf(view.rowsIn(EVERYTHING, 2, 9))).toEqual(['2 root', '3 shared']);
  expect(view.find([root.id])).toMatchObject([
    { replyCount: 3, repliers: [ann.key, cleo.key, ben.key] },
  ]);
  const later = viewOf([...log, ann.moves(root.id, FOOD), ben.deletes(first)]);
  expect(textsOf(later.rowsIn({ thread: root.id }, 1, 9))).toEqual([
    '1 root',
    '2 lake 1',
    '3 shared',
  ]);
  expect(textsOf(later.rowsIn(EVERYTHING, 2, 9))).toEqual(['2 root', '3 shared']);
  const topics = [{ id: FOOD, name: 'Food', by: ann.key, isClosed: false }];
  const { hits } = later.search({ query: 'lake in:food', topics, before: null, limit: 9 });
  expect(hits).toMatchObject([{ row: { id: second.id, topic: FOOD, staysInThread: true } }]);
});

test('deleting a root moves no answer, live or in a view that has only its tombstone', () => {
  const [root, moved] = ['root', 'moved'].map((text) => ann.posts(text, { writtenIn: TRIP }));
  const answers = [root, root, moved].map((to) => ben.answers('lake', to, { writtenIn: TRIP }));
  const log = [root, moved, ...answers, ann.moves(moved.id, FOOD)];
  log.push(ann.deletes(root), ann.deletes(moved), ben.deletes(answers[0]));
  for (const view of [viewOf(log), viewOf(erased(log))]) {
    expect(view.find([answers[1].id, answers[2].id]).map(({ topic }) => topic)).toEqual([
      TRIP,
      FOOD,
    ]);
    expect(view.rowsIn(TRIP, 1, 9)).toMatchObject([{ id: root.id, kind: 'erased', replyCount: 1 }]);
  }
});

test('a deletion in a long chain of stored replies gives the threads of a rebuilt view', () => {
  const log = [ann.posts('root')];
  for (let i = 0; i < 120; i++) log.push(ann.posts(`reply ${i}`, { replyTo: log[i].id }));
  expect(viewOf(log).find([log[0].id])).toMatchObject([{ replyCount: 50 }]);
  log.push(ann.deletes(log[30]), ann.deletes(log[60]));
  expect(viewOf(log).rows(1, 200)).toEqual(viewOf(erased(log)).rows(1, 200));
});

test('whatever answers name, each is seen, and a live view and its feed equal a rebuilt view', () => {
  const act = fc.tuple(
    fc.constantFrom(ann, ben),
    fc.nat(7),
    fc.nat(),
    fc.constantFrom(TRIP, FOOD, undefined),
  );
  const filters = [TRIP, EVERYTHING, { muted: [FOOD] }];
  const histories = fc.property(
    fc.array(act, { minLength: 10, maxLength: 30 }),
    fc.nat(),
    (acts, late) => {
      const log = [ann.posts('first')];
      for (const [author, kind, at, writtenIn] of acts) {
        const about = log[at % log.length];
        const writes = [
          () => author.posts('text', { writtenIn }),
          () => author.posts('stored reply', { replyTo: about.id }),
          () => author.posts('reply', { replyTo: about.id, thread: about.id, writtenIn }),
          () => author.moves(about.id, writtenIn ?? null),
          () => (about.author === ann.key ? ann : ben).deletes(about),
        ];
        log.push(writes[kind]?.() ?? author.answers('answer', about, { writtenIn }));
      }
      // The first root comes after some of its answers, or never.
      const [first] = log.splice(0, 1);
      const isDeleted = log.some((deletion) => erase(sha256, first, deletion) !== null);
      if (!isDeleted && log.every(({ body }) => body[0] !== types.TOPIC_MOVE))
        log.splice(late % 5, 0, first);
      const live = ViewDatabase.inMemory(GROUP, EMPTY_FOLD_STATE);
      const [all, ...feeds] = [undefined, ...filters].map((filter) => new RowFeed(filter));
      const shown: Row[][] = filters.map(() => []);
      const threads = log.map(({ id }) => ({ feed: new RowFeed({ thread: id }), rows: [] }));
      for (const entry of story([1], ...log)) {
        const changed = live.applyEntries([entry], SEEN, RULINGS) as number[];
        const step = {
          view: live,
          changed,
          isBehind: false,
          selfPerson: ann.key,
          unreadAfterSeq: 0,
        };
        const ofAll = all.changeOf(step);
        feeds.forEach((feed, i) => {
          const { isShifted, rows } = feed.changeOf(step, ofAll);
          if (isShifted) shown[i] = [];
          for (const row of rows) shown[i][row.rowIndex - 1] = row;
        });
        for (const thread of threads) {
          const { isShifted, rows } = thread.feed.changeOf(step);
          if (isShifted) thread.rows = [];
          for (const row of rows) thread.rows[row.rowIndex - 1] = row;
        }
      }
      for (const { feed, rows } of threads.filter((one) => !one.rows[0]?.staysInThread))
        expect(rows).toEqual(live.rowsIn(feed.filter, 1, 99));
      const afresh = viewOf(erased(log));
      const rows = live.rows(1, 99);
      // Only a live view knows of a move that was deleted, or that changed nothing.
      const placed = (all: readonly Row[]) => all.map((row) => ({ ...row, movedAt: undefined }));
      expect(placed(afresh.rows(1, 99))).toEqual(placed(rows));
      filters.forEach((filter, i) => {
        const wanted = rows
          .filter((row) => passesFilter(filter, row))
          .map((row, at) => afresh.atPosition(filter, row, at + 1));
        expect([shown[i], placed(afresh.rowsIn(filter, 1, 99))]).toEqual([wanted, placed(wanted)]);
      });
      const seen = afresh.rowsIn(EVERYTHING, 1, 99).flatMap((row) => {
        const answers = afresh.rowsIn({ thread: row.id }, 1, 99).filter(({ id }) => id !== row.id);
        expect(answers).toHaveLength(row.replyCount ?? 0);
        return [row, ...answers].map(({ id }) => id);
      });
      expect(rows.filter(({ id, kind }) => kind === 'text' && !seen.includes(id))).toEqual([]);
      for (const view of [live, afresh]) view.abandon();
    },
  );
  fc.assert(histories, { seed: 31, numRuns: 40, endOnFailure: true });
});

test('the view of all topics numbers its rows across blocks that it leaves out', () => {
  const records = Array.from({ length: 3_200 }, (_, i) =>
    messageRecordOf({
      text: `m${i}`,
      writtenIn: i % 2 === 0 || (i > 900 && i < 2_200) ? FOOD : undefined,
    }),
  );
  const view = viewOf(ann.writesAll(records));
  const filter = { muted: [FOOD] };
  expect(view.countIn(filter)).toBe(951);
  expect(textsOf(view.rowsIn(filter, 451, 2))).toEqual(['451 m899', '452 m2201']);
  expect(textsOf(view.rowsIn(filter, 951, 9))).toEqual(['951 m3199']);
});

test('an answer counts for those who have written or been named in its thread, and holds the floor down for all', () => {
  const root = ann.posts('root');
  const mentionOf = (who: string | null) => ({ mentions: [{ name: 'x', who }] });
  const view = viewOf([
    root,
    ben.answers('one', root),
    ben.answers('@x', root, mentionOf(cleo.key)),
    ben.answers('@x all', root, mentionOf(null)),
    ann.answers('last', root),
  ]);
  const unreadOf = ({ key }: Author, readIn = {}) => {
    const query = { after: 0, readTo: 6, selfPerson: key, except: [], readIn, threads: [] };
    expect(view.news.unread({ ...query, after: 2 }).count).toBe(0);
    const { rows } = view.news.unreadAside(query);
    return [rows.map(({ seq }) => seq), markOf(view.news.settledMarks(query).marks, FLOOR)];
  };
  expect([ann, ben, cleo, stranger].map((reader) => unreadOf(reader))).toEqual([
    [[3, 4, 5], 2],
    [[6], 5],
    [[4, 5, 6], 2],
    [[5], 2],
  ]);
  expect(unreadOf(cleo, { [threadPlace(root.id)]: 5 })).toEqual([[6], 5]);
  expect(unreadOf(cleo, { [FLOOR]: 6 })).toEqual([[], 6]);
  expect(unreadOf(cleo, { [UNCOUNTED_ANSWERS]: 5 })).toEqual([[6], 2]);
  expect(textsOf(view.news.mentionsOf(cleo.key, 9))).toEqual(['5 @x all', '4 @x']);
});
