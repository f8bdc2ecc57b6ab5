/** No text that a database erases or rewrites is copied to a temporary file of SQLite. It moves the journal of a statement there from 64 KiB on. */
import SqliteDatabase from 'better-sqlite3';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createIdentity } from '../main/peer/keys/identity.ts';
import { LogDatabase } from '../main/peer/storage/database.ts';
import { group } from '../main/peer/storage/store.acceptance.ts';
import { Author, logOf, store } from '../main/peer/storage/testing/conversation.ts';
import { temporaryFolder, valueOf } from '../main/peer/testing/peers.ts';
import { rows } from '../main/platform/rows.ts';
import { sql } from '../main/platform/sql.ts';
import { has } from '../main/platform/testing/needs.ts';
import { ViewDatabase } from '../main/view/view-database.ts';
import { VIEW_FILE } from '../main/view/view-file.ts';
import { DELETION, encodeValue, TEXT } from '../shared/record/record-types.ts';

const SECRET = 'nobody may find this';
const TEXTS = Array.from({ length: 20 }, (_, n) => SECRET.repeat(n % 2 ? 2_499 : 90));

/** Such a file has no name. */
function temporaryFilesWithSecret(): readonly string[] {
  return readdirSync('/proc/self/fd')
    .map((fd) => `/proc/self/fd/${fd}`)
    .filter((path) => {
      const stats = statSync(path, { throwIfNoEntry: false });
      return stats?.isFile() === true && stats.nlink === 0 && readFileSync(path).includes(SECRET);
    });
}

/** Looks after each statement of `work`, because the file is closed with its transaction. */
function copiesDuring(work: () => unknown): readonly string[] {
  const copies: string[] = [];
  const probe = new SqliteDatabase(':memory:');
  const methods = [
    [SqliteDatabase.prototype, 'exec'],
    [Object.getPrototypeOf(probe.prepare('SELECT 1')), 'run'],
  ];
  probe.close();
  for (const [prototype, name] of methods) {
    const original = prototype[name];
    const spy = vi.spyOn(prototype, name).mockImplementation(function (...args) {
      const result = original.apply(this, args);
      copies.push(...temporaryFilesWithSecret());
      return result;
    });
    onTestFinished(() => spy.mockRestore());
  }
  work();
  return copies;
}

function logWithTexts() {
  const folder = temporaryFolder();
  const db = valueOf(LogDatabase.open(folder));
  db.transaction(() => db.saveGroup(group));
  const ada = new Author(group.id, createIdentity());
  const texts = TEXTS.map((text) => ada.write(TEXT, Buffer.from(text)));
  store(db, { at: 'back', kind: 'add-pending', messages: texts });
  return { ada, db, folder, texts };
}

test.runIf(has('Linux'))('an erasure in the log', () => {
  const { ada, db, texts } = logWithTexts();
  const deletions = texts.map(({ id }) =>
    ada.write(DELETION, encodeValue(DELETION, { message: id })),
  );
  const entries = logOf(group.id, [...texts, ...deletions]);
  const copies = copiesDuring(() => store(db, { kind: 'append', entries }));
  db.close();
  expect(copies).toEqual([]);
});

test.runIf(has('Linux'))('a migration of the log that drops a table', () => {
  const { db: before, folder } = logWithTexts();
  before.close();
  const { db } = valueOf(sql.openLog(folder));
  const copies = copiesDuring(() =>
    db.transaction(() => db.exec('DROP TABLE pending')).immediate(),
  );
  db.close();
  expect(copies).toEqual([]);
});

test.runIf(has('Linux'))('a rebuild of the view', () => {
  const folder = temporaryFolder();
  ViewDatabase.open(folder, group.id).close();
  const db = sql.open(folder, VIEW_FILE);
  const add = db.prepare(`INSERT INTO rows (seq, id, kind, author_number, sent_at, body)
    VALUES (0, randomblob(16), 0, 0, 0, ?)`);
  for (const text of TEXTS) add.run(Buffer.from(text));
  db.close();
  expect(copiesDuring(() => ViewDatabase.open(folder, group.id, true).close())).toEqual([]);
});

test.runIf(has('Linux'))('a replaced draft in the user’s store', () => {
  const folder = temporaryFolder();
  rows.rewrite(folder, [['drafts', 'a', TEXTS.join('')]]);
  expect(copiesDuring(() => rows.commit(folder, [['drafts', 'a', 'Hello']]))).toEqual([]);
});
