/** A deletion erases its target from the disk, but only if both have the same author. */
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { groupHash } from '../../../shared/protocol/wire/codec.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { DELETION, encodeValue, TEXT } from '../../../shared/record/record-types.ts';
import { createIdentity, sha256 } from '../keys/identity.ts';
import { chainHash, RecordVerifier } from '../record/verification.ts';
import { LogDatabase } from './database.ts';
import { group } from './store.acceptance.ts';
import { loadPending } from './stored-state.ts';
import { Author, logOf, store } from './testing/conversation.ts';
import { unpackEntries } from './write-codec.ts';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';

const SECRET = 'nobody may find this';
const adaIdentity = createIdentity();
let ada: Author;
let folder = '';
let db: LogDatabase;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-eraser-'));
  const opened = LogDatabase.open(folder);
  if (!opened.ok) throw new Error(opened.error.message);
  db = opened.value;
  db.transaction(() => db.saveGroup(group));
  ada = new Author(group.id, adaIdentity);
});

afterEach(() => {
  db.close();
  rmSync(folder, { recursive: true });
});

function entries(): Entry[] {
  return unpackEntries(db.readEntries({ from: 1, to: 9, bytesMax: 1_000_000 }));
}

/** The files that contain the secret after a checkpoint. */
function filesWithSecret(): string[] {
  if (db.hasErasedDataInWal) db.checkpoint();
  return readdirSync(folder).filter((file) => readFileSync(join(folder, file)).includes(SECRET));
}

const say = { at: 'back', kind: 'add-pending' } as const;

test('a deleted text is erased from the log, and its tombstone proves the deletion', () => {
  const text = ada.write(TEXT, Buffer.from(SECRET));
  const log = logOf(group.id, [
    text,
    ada.write(DELETION, encodeValue(DELETION, { message: text.id })),
  ]);
  store(db, { kind: 'append', entries: log.slice(0, 1) });
  expect(filesWithSecret()).not.toEqual([]);
  store(db, { kind: 'append', entries: log.slice(1) });
  expect(filesWithSecret()).toEqual([]);
  const [erased, deletion] = entries();
  if (erased === undefined || deletion === undefined) throw new Error('two entries were written');
  expect(payloadOf(erased.body)).toEqual({ kind: 'erased' });
  expect(Buffer.from(chainHash(groupHash(sha256, group.id), erased))).toEqual(
    Buffer.from(erased.hash),
  );
  const frame = (message: Message) => ({ kind: 'submit', messages: [message] }) as const;
  const signatures = new RecordVerifier(group.id);
  expect(signatures.areIntact(frame(erased))).toBe(true);
  // Without the deletion, or with one signed by another member, the tombstone counts as a withheld text.
  const withheld = { ...erased, body: erased.body.subarray(0, 4 + 64 + 32) };
  expect(signatures.areIntact(frame(withheld))).toBe(false);
  const forged = erased.body.slice();
  forged[forged.length - 40] = (forged.at(-40) ?? 0) ^ 1;
  expect(signatures.areIntact(frame({ ...erased, body: forged }))).toBe(false);
});

test('a pending text is erased, and does not come back when it is appended to the log', () => {
  const text = ada.write(TEXT, Buffer.from(SECRET));
  const deletion = ada.write(DELETION, encodeValue(DELETION, { message: text.id }));
  store(db, { ...say, messages: [text] });
  store(db, { ...say, messages: [deletion] });
  expect(filesWithSecret()).toEqual([]);
  expect(loadPending(db.handle).map(({ body }) => payloadOf(body).kind)).toEqual([
    'erased',
    'deletion',
  ]);
  store(db, { kind: 'append', entries: logOf(group.id, [text, deletion]) });
  expect(filesWithSecret()).toEqual([]);
});

test("a deletion erases neither another author's message nor a control record", () => {
  const mallory = createIdentity();
  const text = ada.write(TEXT, Buffer.from(SECRET));
  const deletion = ada.write(DELETION, encodeValue(DELETION, { message: text.id }));
  const log = logOf(group.id, [
    text,
    new Author(group.id, mallory, { last: text.id }).write(
      DELETION,
      encodeValue(DELETION, { message: text.id }),
    ),
    new Author(group.id, mallory, { name: ada.key, last: text.id }).write(
      DELETION,
      encodeValue(DELETION, { message: text.id }),
    ),
    ada.write(DELETION, encodeValue(DELETION, { message: deletion.id })),
  ]);
  store(db, { kind: 'append', entries: log });
  expect(entries().map(({ body }) => payloadOf(body).kind)).toEqual([
    'text',
    'deletion',
    'deletion',
    'deletion',
  ]);
});
