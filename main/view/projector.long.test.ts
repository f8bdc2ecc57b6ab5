/**
 * The projector keeps the view in step with the log whatever happens to the view's file, and search finds the right
 * rows.
 */
import type { MessageId, PeerKey, PersonKey, Seq } from '../../shared/model.ts';
import { idOf, keyOf } from '../../shared/protocol/testing/entries.ts';
import type { Entry, Message } from '../../shared/protocol/types.ts';
import {
  DELETION,
  EDIT,
  encodeValue,
  FILE,
  HIDING,
  LINK_PREVIEW,
  REACTION,
  TEXT_WITH_REFERENCES,
  TEXT,
} from '../../shared/record/record-types.ts';
import { senderLabelOf } from '../../shared/sender.ts';
import { rowAfter } from '../../shared/view/changes.ts';
import { EMPTY_FOLD_STATE, NO_RULINGS } from '../../shared/view/fold.ts';
import type { MessageDetails, SearchResult } from '../../shared/view/query-results.ts';
import type { RowIndex, Row } from '../../shared/view/row.ts';
import { answers, says, story } from '../../shared/view/testing/log-builder.ts';
import { FINDS, partsOf } from '../../shared/view/testing/search-cases.ts';
import { NO_CLOCKS } from '../../shared/view/written-at.ts';
import { messageRecordOf } from '../peer/commands/message-record.ts';
import { createIdentity } from '../peer/keys/identity.ts';
import { RecordWriter } from '../peer/record/record-writer.ts';
import { packEntries } from '../peer/storage/write-codec.ts';
import { Projector } from './projector.ts';
import { ViewDatabase } from './view-database.ts';
import { VIEW_FILE } from './view-file.ts';
import type { ViewUpdate } from './view-messages.ts';
import SqliteDatabase from 'better-sqlite3';
import {
  copyFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';

const GROUP = new Uint8Array(16).fill(7);
/** Entries per read. */
const PIECE = 700;

const root = mkdtempSync(join(tmpdir(), 'lockstep-view-'));
afterAll(() => rmSync(root, { recursive: true }));

function newFolder(): string {
  return mkdtempSync(join(root, 'group-'));
}

/** A projector on a log, with all changes that it has emitted. */
class Reader {
  readonly follower: Projector;
  readonly changes: ViewUpdate[] = [];
  readonly wanted: Seq[] = [];
  readonly rebuilds: string[] = [];
  #underWay = 0;

  constructor(
    folder: string,
    log: () => readonly Entry[],
    clocks = NO_CLOCKS,
    rulings = NO_RULINGS,
  ) {
    this.follower = new Projector(
      { folder, origin: GROUP, selfPerson: keyOf(2) },
      {
        requestEntries: (from) => {
          this.wanted.push(from);
          const entries = log().slice(from - 1, from - 1 + PIECE);
          this.#underWay += 1;
          setImmediate(() => {
            this.#underWay -= 1;
            this.follower.applyChunk({ packed: packEntries(entries), rulings, clocks });
          });
        },
        onUpdate: (change) => void this.changes.push(change),
        onRebuild: (why) => void this.rebuilds.push(why),
        onFailed: (error) => {
          throw new Error(error.message);
        },
      },
    );
  }

  /** Resolves when all entries up to this seq are applied and indexed. */
  async read(upTo: Seq): Promise<void> {
    this.follower.commitTo(upTo);
    const isRead = (): boolean => this.#underWay === 0 && this.changes.at(-1)?.seq === upTo;
    while (!isRead() || !this.search('x').isComplete) {
      await new Promise<void>((resolve) => {
        setImmediate(resolve);
      });
    }
  }

  rows(): readonly Row[] {
    return this.follower.answer({ kind: 'rows', from: 1, limit: 10_000 }) as readonly Row[];
  }

  search(query: string, before: RowIndex | null = null): SearchResult {
    return this.follower.answer({ kind: 'search', query, before, limit: 10 }) as SearchResult;
  }

  texts(query: string): readonly string[] {
    return this.search(query).hits.map(({ row }) => (row.kind === 'text' ? row.text : row.kind));
  }
}

async function readAll(folder: string, log: readonly Entry[]): Promise<Reader> {
  const reader = new Reader(folder, () => log);
  await reader.read(log.length);
  return reader;
}

/** Writes signed records. */
class Author {
  readonly #identity = createIdentity();
  readonly #writer = new RecordWriter(GROUP, this.#identity, null);
  #last: MessageId | null = null;

  says(text: string): Message {
    return this.#write(TEXT, Buffer.from(text));
  }

  deletes({ id }: Message): Message {
    return this.#write(DELETION, encodeValue(DELETION, { message: id }));
  }

  posts(program: string, text: string): Message {
    const { content, type } = messageRecordOf({ program, text });
    return this.#write(type, content);
  }

  answers({ id }: Message, text: string): Message {
    return this.#write(
      TEXT_WITH_REFERENCES,
      encodeValue(TEXT_WITH_REFERENCES, { replyTo: id, text }),
    );
  }

  calls(name: string, who: PeerKey | null): Message {
    const mentions = [{ name, who }];
    return this.#write(
      TEXT_WITH_REFERENCES,
      encodeValue(TEXT_WITH_REFERENCES, { text: `@${name}!`, mentions }),
    );
  }

  edits({ id }: Message, text: string): Message {
    return this.#write(EDIT, encodeValue(EDIT, { message: id, text }));
  }

  sends(name: string, text: string): Message {
    const file = {
      digest: '07'.repeat(32),
      size: 9,
      media: 'picture',
      width: 3,
      height: 2,
    } as const;
    const content = encodeValue(FILE, {
      text,
      file: { ...file, name, thumbnail: new Uint8Array(0) },
    });
    return this.#write(FILE, content);
  }

  previews({ id }: Message, address: string, title: string): Message {
    const preview = { address, title, site: '', picture: new Uint8Array(0) };
    return this.#write(LINK_PREVIEW, encodeValue(LINK_PREVIEW, { message: id, preview }));
  }

  hides({ id }: Message, isHidden = true): Message {
    return this.#write(HIDING, encodeValue(HIDING, { message: id, isHidden }));
  }

  reacts({ id }: Message, emoji: string, isOn = true): Message {
    return this.#write(REACTION, encodeValue(REACTION, { message: id, emoji, isOn }));
  }

  get key(): PeerKey {
    return this.#identity.publicKey;
  }

  #write(type: number, content: Uint8Array): Message {
    const [record] = this.#writer.write([{ sentAt: 5, type, content }]);
    const { body, id, sentAt } = record ?? says(0, 0, '');
    const after = this.#last;
    this.#last = id;
    return { id, body, sentAt, author: this.#identity.publicKey, after };
  }
}

const ada = new Author();
const slip = ada.says('a slip of the tongue');

const log = story(
  [1, 2],
  slip,
  ...Array.from({ length: 40 }, (_, n) => says(n + 1, 1 + (n % 2), `message ${n + 1}`)),
  'leader',
  ada.deletes(slip),
  [1, 2, 3],
  says(52, 3, 'last'),
);

test('a reopened view resumes where it was, and equals a rebuilt one', async () => {
  const folder = newFolder();
  const grown = await readAll(folder, log.slice(0, 20));
  expect(grown.rows()).toHaveLength(20);
  grown.follower.close();
  const again = await readAll(folder, log);
  expect(again.wanted[0]).toBe(20);
  // The stored rows are available before any read, and changes to them are emitted.
  expect(again.changes[0]).toMatchObject({ isRenumbered: true, seq: 20, rowCount: 20 });
  expect(again.changes.at(-1)?.rows[0]).toMatchObject({ rowIndex: 2, kind: 'erased' });
  const whole = await readAll(newFolder(), log);
  expect(again.rows()).toEqual(whole.rows());
  expect(whole.rows().slice(-2)).toMatchObject([
    {
      rowIndex: 43,
      kind: 'joined',
      people: [keyOf(3)],
      protocolEventsBefore: { from: 43, elections: 1 },
    },
    { rowIndex: 44, kind: 'text', text: 'last' },
  ]);
  again.follower.close();
  whole.follower.close();
});

test("a voter set that reuses a message's id does not break the view", async () => {
  const told = story([1], says(1, 1, 'first'), [1, 2], says(2, 2, 'second'));
  const lying = told.map((entry) => (entry.seq === 3 ? { ...entry, id: idOf(1) } : entry));
  const reader = await readAll(newFolder(), lying);
  expect(reader.rebuilds).toEqual([]);
  expect(reader.rows().map(({ id, kind }) => [id, kind])).toMatchObject([
    [told[0]?.id, 'founded'],
    [idOf(1), 'text'],
    [idOf(1), 'joined'],
    [idOf(2), 'text'],
  ]);
  expect(reader.follower.answer({ kind: 'find', ids: [idOf(1)] })).toMatchObject([{ rowIndex: 2 }]);
  reader.follower.close();
});

test.each([
  ['is no database', (file: string) => writeFileSync(file, 'nothing that SQLite knows')],
  [
    'is damaged inside',
    (file: string) => {
      const bytes = readFileSync(file);
      writeFileSync(file, bytes.fill(0xff, 4_096));
    },
  ],
  [
    'is of another version',
    (file: string) => new SqliteDatabase(file).exec('PRAGMA user_version = 77').close(),
  ],
])('a file that %s is rebuilt', async (_, spoil) => {
  const folder = newFolder();
  const first = await readAll(folder, log);
  const rows = first.rows();
  first.follower.close();
  spoil(join(folder, VIEW_FILE));
  const second = await readAll(folder, log);
  expect(second.rows()).toEqual(rows);
  second.follower.close();
});

test('a view of another history is rebuilt', async () => {
  const folder = newFolder();
  (await readAll(folder, log)).follower.close();
  const texts = Array.from({ length: log.length - 1 }, (_, n) => says(n + 100, 1, `other ${n}`));
  const other = story([1], ...texts);
  const reader = await readAll(folder, other);
  expect(reader.rebuilds).toHaveLength(1);
  expect(reader.rows()[1]).toMatchObject({ text: 'other 0' });
  reader.follower.close();
});

test('a deleted text is in no file', async () => {
  const folder = newFolder();
  const written = [ada.says('Zanzibar'), ada.says('Timbuktu')] as const;
  const told = story([1], ...written);
  const reader = new Reader(folder, () => told);
  await reader.read(told.length);
  expect(reader.texts('zanz')).toEqual(['Zanzibar']);
  told.push(...story([1], ...written, ada.deletes(written[0])).slice(3));
  await reader.read(told.length);
  expect(reader.texts('zanz')).toEqual([]);
  reader.follower.commitTo(told.length);
  const bytes = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'latin1'));
  expect(bytes.join('').toLowerCase()).not.toContain('zanz');
  expect(bytes.join('').toLowerCase()).toContain('timb');
  reader.follower.close();
});

test('after a crash right after a deletion, the next start purges the text', async () => {
  const [folder, crashed] = [newFolder(), newFolder()];
  const told = story([1], ada.says('Timbuktu'));
  (await readAll(folder, told)).follower.close();
  const db = new SqliteDatabase(join(folder, VIEW_FILE));
  db.pragma('secure_delete = ON');
  db.exec(`CREATE TABLE said AS SELECT 'Zanzibar' AS text; DROP TABLE said;`);
  for (const name of readdirSync(folder)) copyFileSync(join(folder, name), join(crashed, name));
  db.close();
  const bytes = (): string =>
    readdirSync(crashed)
      .map((name) => readFileSync(join(crashed, name), 'latin1'))
      .join('');
  expect(bytes()).toContain('Zanzibar');
  const reader = await readAll(crashed, told);
  expect(bytes()).not.toContain('Zanzibar');
  reader.follower.close();
});

test('later changes of a message show in its row, in any order and batching', async () => {
  const [ada, ben] = [new Author(), new Author()];
  const first = ada.says('Zanzibar');
  const [wrong, right] = [ada.edits(first, 'Timbuktoo'), ada.edits(first, 'Timbuktu')];
  const told = story(
    [1],
    // Ben's reaction is ordered before the message that it targets.
    ben.reacts(first, '👍'),
    ...[first, ben.reacts(first, '🎉'), wrong, ben.edits(first, 'Mine!')],
    ...[right, ben.reacts(first, '🎉', false), ben.answers(first, 'There?')],
  );
  const [by, text] = [[ben.key], 'Timbuktu'];
  const row = { rowIndex: 2, text, isEdited: true, reactions: [{ emoji: '👍', by }] };
  for (const pieces of [[told.length], told.map(({ seq }) => seq)]) {
    let length = 0;
    const reader = new Reader(newFolder(), () => told.slice(0, length));
    for (length of pieces) await reader.read(length);
    expect(reader.rows()[1]).toMatchObject(row);
    expect(reader.rows()[2]).toMatchObject({ replyTo: first.id, text: 'There?' });
    expect([reader.texts('zanz'), reader.texts('timb')]).toEqual([[], ['Timbuktu']]);
    const details = reader.follower.answer({ kind: 'details', id: first.id }) as MessageDetails;
    expect(details.versions.map((one) => one.text)).toEqual(['Zanzibar', 'Timbuktoo', 'Timbuktu']);
    expect(details.finalAt === null).toBe(pieces.length === 1);
    reader.follower.close();
  }
});

test('a hidden message is absent from rows and search until it is unhidden, even if the hiding came first', async () => {
  const [ben, early] = [new Author(), new Author().says('Kiribati!')];
  const rude = ben.says('Vanuatu!');
  const hiding = [ada.hides(early), rude, early, ada.hides(rude), ada.hides(rude)];
  const told = story(
    [1],
    ...hiding,
    ada.hides(rude, false),
    ben.edits(rude, 'Sorry'),
    ben.deletes(rude),
  );
  const rulings = { ...NO_RULINGS, adminRecordSeqs: new Set([2, 5, 6, 7]) };
  let length = 6;
  const reader = new Reader(newFolder(), () => told.slice(0, length), NO_CLOCKS, rulings);
  await reader.read(length);
  const hidden = { kind: 'hidden', by: ada.key };
  expect(reader.rows().slice(1)).toMatchObject([hidden, hidden]);
  expect(JSON.stringify(reader.rows())).not.toMatch(/Vanuatu|Kiribati/);
  expect([reader.texts('vanu'), reader.texts('kiri'), reader.changes.at(-1)?.newest]).toEqual([
    ...[[], [], null],
  ]);
  const unread = { kind: 'unread', after: 0, except: [], selfPerson: keyOf(9) } as const;
  expect(reader.follower.answer(unread)).toMatchObject({ count: 0 });
  length = 7;
  await reader.read(length);
  expect(reader.texts('vanu')).toEqual(['Vanuatu!']);
  length = 8;
  await reader.read(length);
  expect([reader.texts('vanu'), reader.texts('sorry')]).toEqual([[], ['Sorry']]);
  length = 9;
  await reader.read(length);
  expect(reader.rows()[1]?.kind).toBe('erased');
  reader.follower.close();
});

test('deleting a message erases all its versions from the file, and deleting an edit only that version', async () => {
  const folder = newFolder();
  const first = ada.says('Zanzibar');
  const [second, third] = [ada.edits(first, 'Timbuktu'), ada.edits(first, 'Casablanca')];
  const said = [first, second, third, ada.deletes(third), ada.deletes(first)];
  const told = story([1], ...said);
  let length = 4;
  const reader = new Reader(folder, () => told.slice(0, length));
  await reader.read(length);
  expect(reader.texts('casa')).toEqual(['Casablanca']);
  length = 5;
  await reader.read(length);
  expect([reader.texts('casa'), reader.texts('timb')]).toEqual([[], ['Timbuktu']]);
  length = 6;
  await reader.read(length);
  expect(reader.rows()[1]?.kind).toBe('erased');
  const bytes = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'latin1'));
  expect(bytes.join('').toLowerCase()).not.toMatch(/zanz|timb|casa/);
  reader.follower.close();
});

test('a long text is found again after hundreds of edits that were deleted', async () => {
  const eve = new Author();
  const text = eve.says(Array.from({ length: 9_000 }, (_, n) => `w${n}`).join(' '));
  const changes = Array.from({ length: 300 }, () => {
    const slip = eve.edits(text, 'a slip');
    return [slip, eve.deletes(slip), eve.reacts(text, '🛶')];
  });
  const told = story([1], text, ...changes.flat());
  let final = 2;
  const reader = new Reader(newFolder(), () => told.slice(0, final));
  await reader.read(final);
  final = told.length;
  await reader.read(final);
  expect(reader.texts('w8999')).toHaveLength(1);
  expect(reader.texts('slip')).toEqual([]);
  reader.follower.close();
});

test('the number of reactions to a message is limited', async () => {
  const text = ada.says('Who comes?');
  const crowd = Array.from({ length: 2_100 }, () => new Author().reacts(text, '👍'));
  const reader = await readAll(newFolder(), story([1], text, ...crowd));
  const [, row] = reader.rows();
  expect(row?.kind === 'text' && row.reactions?.[0]?.by.length).toBe(2_000);
  reader.follower.close();
});

test('mentions of the user and replies to the user are counted', async () => {
  const [ada, ben] = [new Author(), new Author()];
  const first = ada.says('Who drives?');
  const told = story(
    [1],
    ...[first, ben.answers(first, 'I do.'), ben.calls('Ada', ada.key), ben.calls('all', null)],
    ...[ben.calls('Cleo', keyOf(3)), ben.says('At nine.')],
  );
  const reader = await readAll(newFolder(), told);
  const unread = { kind: 'unread', after: 1, except: [] } as const;
  const count = (selfPerson: PersonKey) => reader.follower.answer({ ...unread, selfPerson });
  expect(count(ada.key)).toEqual({ count: 5, first: 3, mentions: 3 });
  expect(count(ben.key)).toEqual({ count: 1, first: 2, mentions: 0 });
  reader.follower.close();
});

test('a large batch emits only the newest rows, and the count of skipped messages by others', async () => {
  const texts = Array.from({ length: 300 }, (_, n) => says(n + 1, 1 + (n % 2), `message ${n + 1}`));
  const told = story([1], ...texts);
  let length = 1;
  const reader = new Reader(newFolder(), () => told.slice(0, length));
  await reader.read(length);
  length = told.length;
  await reader.read(length);
  const last = reader.changes.at(-1);
  expect(last?.rows.map(({ rowIndex }) => rowIndex)).toEqual(
    Array.from({ length: 200 }, (_, i) => 102 + i),
  );
  expect(last?.skipped).toEqual({ count: 50, first: 2 });
  reader.follower.close();
});

test('each message by others is emitted or counted exactly once, in any batching', async () => {
  const texts = Array.from({ length: 3_000 }, (_, n) => says(n + 1, 1, `message ${n + 1}`));
  const told = story([1], ...texts);
  let length = 1;
  const reader = new Reader(newFolder(), () => told.slice(0, length));
  await reader.read(length);
  const known = reader.changes.length;
  length = told.length;
  await reader.read(length);
  const news = reader.changes.slice(known).map(({ rows, skipped }, index) => {
    const before = reader.changes[known + index - 1]?.rowCount ?? 0;
    return (skipped?.count ?? 0) + rows.filter(({ rowIndex }) => rowIndex > before).length;
  });
  expect(news.length).toBeGreaterThan(1);
  expect(news.reduce((sum, count) => sum + count, 0)).toBe(3_000);
  expect(reader.changes[known]?.skipped).toMatchObject({ first: 2 });
  // The newest rows are emitted without a query.
  expect(reader.changes.at(-1)?.rows).toHaveLength(200);
  reader.follower.close();
});

test('the newest messages are available while an old history is still being read', async () => {
  const told = story(
    [1],
    ...Array.from({ length: 6_000 }, (_, n) => says(n + 1, 1, `message ${n + 1}`)),
  );
  const folder = newFolder();
  // An earlier run read only the beginning.
  (await readAll(folder, told.slice(0, 300))).follower.close();
  const reader = await readAll(folder, told);
  const [, newest] = reader.changes;
  expect(newest).toMatchObject({ isRenumbered: true, seq: 6_001, rowCount: 500 });
  expect(newest?.rows.at(-1)).toMatchObject({ rowIndex: 500, text: 'message 6000' });
  const last = reader.changes.at(-1);
  expect(last).toMatchObject({ isRenumbered: true, seq: 6_001, rowCount: 6_001 });
  expect(last?.rows.at(-1)).toMatchObject({ rowIndex: 6_001, text: 'message 6000' });
  reader.follower.close();
});

test('unread messages are counted while an old history is still being read', async () => {
  const all = Array.from({ length: 6_000 }, (_, n) => says(n + 1, 1, `message ${n + 1}`));
  const told = story([1], ...all);
  const reader = new Reader(newFolder(), () => told);
  reader.follower.commitTo(told.length);
  while (reader.changes.length < 2) {
    await new Promise<void>((resolve) => {
      setImmediate(resolve);
    });
  }
  const unreadAfter = (after: Seq): unknown =>
    reader.follower.answer({ kind: 'unread', after, selfPerson: keyOf(2), except: [] });
  expect(unreadAfter(5_801)).toMatchObject({ count: 200 });
  expect(unreadAfter(5_301)).toMatchObject({ count: 700 });
  expect(unreadAfter(1)).toMatchObject({ count: 1_000 });
  reader.follower.close();
});

test('search matches word prefixes, authors and dates', async () => {
  const day = (date: string) => ({ sentAt: new Date(`${date}T12:00`).getTime() });
  const reader = await readAll(
    newFolder(),
    story(
      [1, 2],
      { ...says(1, 1, 'The café at the lake'), ...day('2026-05-01') },
      { ...says(2, 2, 'See you at the Cafe'), ...day('2026-05-03') },
      // Committed long after it was written.
      { ...says(3, 1, 'Which café?'), ...day('2026-04-30') },
      { ...says(4, 2, 'cafés everywhere'), ...day('2026-05-04') },
    ),
  );
  expect(reader.texts('caf')).toHaveLength(4);
  expect(reader.texts('"cafe"')).toEqual([
    'Which café?',
    'See you at the Cafe',
    'The café at the lake',
  ]);
  expect(reader.texts('at the ca')).toEqual(['See you at the Cafe', 'The café at the lake']);
  expect(reader.texts('from:"peer 2" caf')).toEqual(['cafés everywhere', 'See you at the Cafe']);
  expect(reader.texts('from:nobody caf')).toEqual([]);
  const names = new Map([
    [keyOf(1), 'Ada'],
    [keyOf(2), 'Ada (2)'],
  ]);
  const found = (query: string): readonly RowIndex[] => {
    const question = { kind: 'search', query, before: null, limit: 10, names } as const;
    return (reader.follower.answer(question) as SearchResult).hits.map(({ row }) => row.rowIndex);
  };
  expect([found('from:"Ada (2)"'), found('from:ada')]).toEqual([
    [5, 3],
    [5, 4, 3, 2],
  ]);
  expect(reader.texts('before:2026-05-03')).toEqual(['Which café?', 'The café at the lake']);
  expect(reader.texts('caf after:2026-05-03')).toEqual(['cafés everywhere', 'See you at the Cafe']);
  expect(reader.search('lake').hits).toMatchObject([{ marks: [[16, 20]], row: { rowIndex: 2 } }]);
  expect(reader.search('caf', 4).hits.map(({ row }) => row.rowIndex)).toEqual([3, 2]);
  const unread = { kind: 'unread', after: 1, selfPerson: keyOf(1), except: [idOf(2)] } as const;
  expect(reader.follower.answer(unread)).toEqual({ count: 1, first: 5, mentions: 0 });
  expect(reader.follower.answer({ kind: 'rowIndex', seq: 4 })).toBe(4);
  reader.follower.close();
});

test('from: finds a program, whose deleted message keeps its mark and loses its name', async () => {
  const ada = new Author();
  const [down, built] = [ada.posts('Prüf-Alertmanager', 'down'), ada.posts('CI', 'built')];
  const log = story([1], down, built, ada.says('mine'), ada.deletes(down));
  const folder = newFolder();
  const told = log.slice(0, -1);
  const reader = new Reader(folder, () => told);
  await reader.read(told.length);
  const queries = ['from:pruf', 'from:manager down', 'from:ci from:alert', 'from:ci down'];
  expect(queries.map((query) => reader.texts(query))).toEqual([
    ['down'],
    ['down'],
    ['built', 'down'],
    [],
  ]);
  const [, before] = reader.rows();
  const pending = rowAfter(before, [{ kind: 'deletion', author: before.author, message: down.id }]);
  told.push(...log.slice(-1));
  await reader.read(told.length);
  expect(reader.texts('from:alert')).toEqual([]);
  expect([pending, ...reader.rows().slice(1)].map((row) => senderLabelOf(row, 'Ada'))).toEqual([
    'Program via Ada',
    'Program via Ada',
    'Program “CI” via Ada',
    'Ada',
  ]);
  reader.follower.close();
  const name = Buffer.from('Alertmanager');
  const file = readFileSync(join(folder, VIEW_FILE));
  expect([file.includes(name), file.includes(name.toString('hex'))]).toEqual([false, false]);
});

test('texts are found in every language', async () => {
  const texts = FINDS.map(({ text }, i) => says(i + 1, 1, text));
  const reader = await readAll(newFolder(), story([1], ...texts));
  for (const { found, other, text } of FINDS) {
    const isFound = (query: string): boolean => reader.texts(query).includes(text);
    expect([...found, ...partsOf(text)].filter((query) => !isFound(query))).toEqual([]);
    expect(other.filter(isFound)).toEqual([]);
  }
  reader.follower.close();
});

test('a substring of thousands of words matches the shorter ones', async () => {
  const words = Array.from({ length: 2_000 }, (_, i) => `n${'o'.repeat(i % 40)}${i}part`);
  const texts = [says(1, 1, 'apart'), says(2, 1, 'partly'), says(3, 1, words.join(' '))];
  const reader = await readAll(newFolder(), story([1], ...texts));
  expect(reader.texts('part')).toEqual([expect.stringContaining('n0part'), 'partly', 'apart']);
  reader.follower.close();
});

test('deleted words are purged from the file, however large the vocabulary', async () => {
  const folder = newFolder();
  // Unsorted, like the words of a conversation.
  const word = (i: number): string => ((i * 7_919_317) % 1_000_003).toString(26).padStart(5, 'q');
  const texts = Array.from({ length: 2_000 }, (_, n) =>
    ada.says(
      Array.from({ length: 10 }, (_, i) => `${word(n * 10 + i)}${n % 9 === 0 ? 'zanz' : ''}`).join(
        ' ',
      ),
    ),
  );
  const deleted = texts.filter((_, n) => n % 9 === 0).map((text) => ada.deletes(text));
  const told = story([1], ...texts, ...deleted);
  let final = texts.length + 1;
  const reader = new Reader(folder, () => told.slice(0, final));
  await reader.read(final);
  expect(reader.texts('zanz')).toHaveLength(10);
  final = told.length;
  await reader.read(final);
  expect(reader.texts('zanz')).toEqual([]);
  reader.follower.close();
  const bytes = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'latin1'));
  expect(bytes.join('').split('zanz')).toHaveLength(1);
});

test('searching for a seq or a date jumps to one row', async () => {
  const noon = (date: string) => ({ sentAt: new Date(`${date}T12:00`).getTime() });
  const reader = await readAll(
    newFolder(),
    story(
      { ...says(1, 1, 'first'), ...noon('2026-05-01') },
      'leader',
      { ...says(2, 2, 'whose clock is ahead'), ...noon('2999-05-01') },
      { ...says(3, 1, 'after a week'), ...noon('2026-05-08') },
      { ...says(4, 2, 'final long after it was written'), ...noon('2026-05-02') },
    ),
  );
  expect(reader.texts('#1')).toEqual(['first']);
  expect(reader.texts(' #2 ')).toEqual(['whose clock is ahead']);
  expect(reader.texts('#99')).toEqual([]);
  expect(reader.texts('2026-05-01')).toEqual(['first']);
  expect(reader.texts('2026-05-03')).toEqual(['after a week']);
  expect(reader.texts('2026-05-09')).toEqual([]);
  expect(reader.texts('"2026-05-01"')).toEqual([]);
  reader.follower.close();
});

test('searching for a seq also finds the texts that name this number', async () => {
  const texts = ['first', 'Build #1 has failed', 'Build #12', 'Build #\u20601', 'Build #417'];
  const reader = await readAll(
    newFolder(),
    story(...texts.map((text, at) => says(at + 1, 1, text))),
  );
  expect(reader.texts('#1')).toEqual(['first', 'Build #\u20601', 'Build #1 has failed']);
  expect(reader.texts('#417')).toEqual(['Build #417']);
  reader.follower.close();
});

test('a message from a slow clock gets the corrected time and keeps a valid signature', async () => {
  const folder = newFolder();
  const ben = new Author();
  const said = story([1, 2], ben.says('just now'));
  let final = 1;
  const clocks = { now: Infinity, ahead: { [ben.key]: -1_000 } };
  const reader = new Reader(folder, () => said.slice(0, final), clocks);
  await reader.read(final);
  final = 2;
  await reader.read(final);
  reader.follower.close();
  const again = await readAll(folder, said);
  expect(again.rows()[1]).toMatchObject({ text: 'just now', writtenAt: 1_005 });
  expect(again.rows()[1]).not.toHaveProperty('mayBeForged');
});

test('the view of a released app is continued, with the times that only it knows', async () => {
  const folder = newFolder();
  // 74bf3fa6's projector wrote this from the first five entries, while the second member's clock was a second slow.
  const stored = readFileSync(new URL('testdata/74bf3fa6-view.db.gz', import.meta.url));
  writeFileSync(join(folder, VIEW_FILE), gunzipSync(stored));
  const before = [[1, 2], 'leader', [1], says(1, 2, 'from a slow clock'), 'leader'];
  const log = story(...before, [1, 2], says(2, 1, 'after the update'));
  const reader = await readAll(folder, log);
  const rebuilt = await readAll(newFolder(), log);
  const [founded, slow, after] = rebuilt.rows();
  expect(reader.rows()).toEqual([founded, { ...slow, writtenAt: slow.writtenAt + 1_000 }, after]);
  expect(reader.texts('slow')).toEqual(['from a slow clock']);
  for (const { follower } of [reader, rebuilt]) follower.close();
});

test('a search by date finds a message on the day that its row shows', async () => {
  const sentAt = new Date('2026-05-01T12:00').getTime();
  const said = story([1, 2], { ...says(1, 2, 'from a slow clock'), sentAt });
  let final = 1;
  const clocks = { now: Infinity, ahead: { [keyOf(2)]: -7 * 24 * 3_600_000 } };
  const reader = new Reader(newFolder(), () => said.slice(0, final), clocks);
  await reader.read(final);
  final = 2;
  await reader.read(final);
  for (const query of ['2026-05-08', 'after:2026-05-08', 'slow after:2026-05-08'])
    expect(reader.texts(query), query).toEqual(['from a slow clock']);
  expect(reader.texts('before:2026-05-08')).toEqual([]);
  reader.follower.close();
});

test('a text that its author has not signed is marked', async () => {
  const folder = newFolder();
  const told = story([1], ada.says('mine'), says(2, 1, 'not mine'));
  for (const _ of ['first look', 'as remembered']) {
    const reader = await readAll(folder, told);
    const [, mine, other] = reader.rows();
    expect(mine).not.toHaveProperty('mayBeForged');
    expect(other).toHaveProperty('mayBeForged', true);
    reader.follower.close();
  }
});

test('unread texts are verified in the background, and their signatures then leave the file', () => {
  const folder = newFolder();
  const signed = Array.from({ length: 300 }, (_, n) => ada.says(`text ${n}`));
  const told = story([1], says(2, 1, 'not mine'), ...signed);
  const signatures = (): number => {
    const file = readFileSync(join(folder, VIEW_FILE));
    return signed.filter(({ body }) => file.includes(Buffer.from(body.subarray(4, 68)))).length;
  };
  const first = ViewDatabase.open(folder, GROUP);
  first.applyEntries(told, { after: Infinity, at: 0, clocks: NO_CLOCKS });
  first.close();
  expect(signatures()).toBe(300);
  const second = ViewDatabase.open(folder, GROUP);
  while (second.verify(64));
  expect(second.rows(1, 400).filter((row) => 'mayBeForged' in row)).toMatchObject([
    { text: 'not mine' },
  ]);
  second.close();
  expect(signatures()).toBe(0);
});

test('a long index is not built while rows are being read, and is completed afterwards', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const told = story(
    [1],
    ...Array.from({ length: 1_200 }, (_, n) => says(n + 100, 1, `text ${n}`)),
  );
  const reader = new Reader(newFolder(), () => told);
  reader.follower.commitTo(told.length);
  reader.rows();
  while (reader.changes.at(-1)?.seq !== told.length) await nextTurn();
  for (let turn = 0; turn < 10; turn++) await nextTurn();
  expect(reader.search('text')).toEqual({ hits: [], isComplete: false });
  vi.runOnlyPendingTimers();
  await reader.read(told.length);
  expect(reader.texts('1199')).toEqual(['text 1199']);
  reader.follower.close();
});

test('a seq leads to the first row at or after it', () => {
  const texts = Array.from({ length: 20 }, (_, n) => ada.says(`text ${n}`));
  const told = story(
    [1],
    ...texts.flatMap((text, n) => (n % 3 === 0 ? [text, ada.reacts(text, '👍')] : [text])),
  );
  const view = ViewDatabase.inMemory(GROUP, EMPTY_FOLD_STATE);
  view.applyEntries(told, { after: Infinity, at: 0, clocks: NO_CLOCKS });
  const rows = view.rows(1, 100);
  for (let seq = 0; seq < told.length + 3; seq++)
    expect(view.rowIndexOf(seq)).toBe(
      rows.find((row) => row.seq >= seq)?.rowIndex ?? rows.length + 1,
    );
  view.close();
});

test('a file is found by its name and by its kind, also after its text was edited, until it is deleted', async () => {
  const photo = ada.sends('Lake at dawn.jpg', 'our tent');
  const folder = newFolder();
  const told = story([1], photo, ada.edits(photo, 'the tent'));
  const reader = await readAll(folder, told);
  expect(reader.texts('dawn')).toEqual(['the tent']);
  expect(reader.texts('dawn the')).toEqual(['the tent']);
  expect(reader.texts('our')).toEqual([]);
  expect(reader.texts('has:picture')).toEqual(['the tent']);
  expect(reader.texts('has:file has:video')).toEqual([]);
  expect(reader.texts('has:file has:picture tent')).toEqual(['the tent']);
  reader.follower.close();
  const after = await readAll(
    folder,
    story([1], photo, ada.edits(photo, 'the tent'), ada.deletes(photo)),
  );
  expect([after.texts('dawn'), after.texts('has:picture')]).toEqual([[], []]);
  after.follower.close();
});

test("a link is found by its preview's title, until its URL is edited out of the text", async () => {
  const address = 'https://a.example/b';
  const text = ada.says(`See ${address}`);
  const said = [
    text,
    ada.previews(text, address, 'Casablanca'),
    ada.edits(text, `Look: ${address}`),
    ada.edits(text, 'Never mind'),
  ];
  const told = story([1], ...said);
  let length = 4;
  const folder = newFolder();
  const reader = new Reader(folder, () => told.slice(0, length));
  await reader.read(length);
  expect(reader.rows()[1]).toMatchObject({ linkPreview: { address, title: 'Casablanca' } });
  expect(reader.texts('casa')).toEqual([`Look: ${address}`]);
  length = 5;
  await reader.read(length);
  expect(reader.rows()[1]).not.toHaveProperty('linkPreview');
  expect(reader.texts('casa')).toEqual([]);
  reader.follower.close();
  const [preview] = said.slice(1);
  const deleted = preview === undefined ? [] : [ada.deletes(preview)];
  const after = await readAll(folder, story([1], ...said, ...deleted));
  after.follower.close();
  const bytes = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'latin1'));
  expect(bytes.join('').toLowerCase()).not.toContain('casa');
});

test('an entry that becomes final while a stored view is checked against the log is read next', async () => {
  const log = story([1], [1, 2], says(7, 2, 'Who comes?'));
  const folder = newFolder();
  (await readAll(folder, log.slice(0, 2))).follower.close();
  let final = 2;
  const { changes, follower } = new Reader(folder, () => log.slice(0, final));
  onTestFinished(() => follower.close());
  follower.commitTo(final);
  follower.commitTo((final = 3));
  await vi.waitFor(() => expect(changes.at(-1)?.seq).toBe(3));
});

test('a thread has all direct and indirect replies in log order', async () => {
  // Message 1 and message 6 reply to each other.
  const log = story(
    [1],
    answers(1, 1, 6, 'root'),
    answers(2, 1, 1, 'a'),
    says(3, 1, 'other'),
    answers(4, 1, 2, 'b'),
    answers(5, 1, 3, 'elsewhere'),
    answers(6, 1, 1, 'c'),
  );
  const reader = await readAll(newFolder(), log);
  const filter = { thread: idOf(1) };
  const page = (from: number) => reader.follower.answer({ kind: 'rows', filter, from, limit: 2 });
  const end = [
    { text: 'b', seq: 5, rowIndex: 3 },
    { text: 'c', rowIndex: 4 },
  ];
  expect(reader.follower.answer({ kind: 'rowIndex', filter, seq: 5 })).toBe(3);
  expect(page(3)).toMatchObject(end);
  expect(page(1)).toMatchObject([{ text: 'root' }, { text: 'a', threadRoot: idOf(1) }]);
  expect(page(2)).toMatchObject([{ text: 'a' }, { text: 'b' }]);
  reader.follower.close();
});

test('a message is emitted with its new count when a reply is added, hidden, shown or deleted', async () => {
  const ben = new Author();
  const root = ben.says('root');
  const [first, second] = [ben.answers(root, 'a'), ben.answers(root, 'b')];
  const log = story(
    [1],
    root,
    first,
    second,
    ben.hides(first),
    ben.hides(first, false),
    ben.deletes(first),
  );
  const rulings = { ...NO_RULINGS, adminRecordSeqs: new Set([5, 6]) };
  let end = 0;
  const reader = new Reader(newFolder(), () => log.slice(0, end), NO_CLOCKS, rulings);
  const emitted = () => reader.changes.at(-1)?.rows.find(({ id }) => id === root.id);
  const counts = [];
  for (end = 2; end <= log.length; end += 1) {
    await reader.read(end);
    counts.push(emitted()?.replyCount);
  }
  expect(counts).toEqual([undefined, 1, 2, 2, 2, 1]);
  reader.follower.erase([{ kind: 'deletion', author: ben.key, message: second.id }]);
  expect(emitted()).toMatchObject({ text: 'root' });
  expect(emitted()).not.toHaveProperty('replyCount');
  reader.follower.close();
});
