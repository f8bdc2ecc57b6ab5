import { createLogger } from '../platform/logger.ts';
import { JsonDocument } from './json-document.ts';
import { StateWriter } from './state-writer.ts';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as v from 'valibot';
import { afterEach, beforeEach, expect, test } from 'vitest';

const logger = createLogger({ level: 'silent' });
let writer: StateWriter;
let folder: string;
let path: string;
let reported: (string | undefined)[];

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-document-'));
  [path, reported] = [join(folder, 'door.json'), []];
  writer = new StateWriter(logger);
});

afterEach(async () => {
  await writer.close();
  rmSync(folder, { recursive: true });
});

function open(): JsonDocument<{ isOpen: boolean }> {
  return new JsonDocument({
    folder,
    name: 'door.json',
    schema: v.object({ isOpen: v.boolean() }),
    empty: { isOpen: true },
    failSafe: () => ({ isOpen: false }),
    damage: { report: ({ about }) => void reported.push(about) },
    logger,
    writer,
  });
}

test('a missing file is an empty document, and no damage', () => {
  expect([open().data, reported, readdirSync(folder)]).toEqual([{ isOpen: true }, [], []]);
});

test.each(['', '{"isOpen":tr', 'null', '{"isOpen":1}'])(
  'a file containing “%s” is set aside and reported once, and the fail-safe state stays',
  (text) => {
    writeFileSync(path, text);
    expect([open().data, open().data]).toEqual([{ isOpen: false }, { isOpen: false }]);
    expect(reported).toEqual(['door.json']);
    expect(readFileSync(`${path}.damaged`, 'utf8')).toBe(text);
  },
);

test('a second damaged file does not replace the first', () => {
  for (const text of ['first', 'second']) {
    writeFileSync(path, text);
    open();
  }
  const kept = ['.damaged', '.damaged.2'].map((ending) => readFileSync(path + ending, 'utf8'));
  expect(kept).toEqual(['first', 'second']);
});

test('after a crash between setting aside and saving, the file still counts as damaged', () => {
  writeFileSync(`${path}.damaged`, 'cut');
  expect([open().data, reported]).toEqual([{ isOpen: false }, ['door.json']]);
});

test('a file that can’t be read is not written in that run, and counts again in the next', () => {
  mkdirSync(path);
  const document = open();
  expect([document.data, reported]).toEqual([{ isOpen: false }, ['door.json']]);
  rmSync(path, { recursive: true });
  writeFileSync(path, '{"isOpen":true}');
  expect(writer.unsaved).toEqual([]);
  document.data.isOpen = true;
  expect(document.save()).toBe(false);
  expect(writer.unsaved).toMatchObject([{ path, cause: 'unread' }]);
  expect([open().data, readdirSync(folder)]).toEqual([{ isOpen: true }, ['door.json']]);
});
