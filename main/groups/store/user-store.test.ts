import { rows } from '#platform/rows';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as v from 'valibot';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { createLogger } from '../../platform/logger.ts';
import { openSettingsStore } from '../settings/settings-store.ts';
import { refuseCommits } from '../settings/testing/full-disk.ts';
import { damageRow, filesWith } from '../settings/testing/stored.ts';
import { SplitTable } from './split-table.ts';
import { Table } from './table.ts';
import { NewerDataError } from './user-store.ts';

const REFUSAL = {
  ok: false,
  error: { message: `${t.unsaved.refused} ${t.unsaved.remedies.full}` },
};
const schema = v.object({
  list: v.array(v.object({ n: v.number() })),
  byName: v.record(v.string(), v.object({ n: v.number(), note: v.optional(v.string()) })),
});

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-store-'));
});

afterEach(() => {
  vi.restoreAllMocks();
  rmSync(root, { recursive: true });
});

function open() {
  const settings = openSettingsStore(root, createLogger({ level: 'silent' }));
  const { store, writer } = settings;
  onTestFinished(() => writer.close());
  const failSafe = () => [
    ['a', -1],
    ['b', -1],
  ];
  const table = new Table(store, {
    name: 'numbers',
    schema: v.number(),
    about: 'numbers',
    failSafe,
  });
  const document = () =>
    new SplitTable(store, {
      name: 'service',
      schema,
      split: { byName: 'entries' },
      empty: { list: [], byName: {} },
      failSafe: (left) => ({ ...left, list: [...left.list, { n: -1 }] }),
    });
  const warnings = () => store.damage.warnings.map(({ about }) => about);
  return { document, settings, store, table, warnings, writer };
}

function contentOf(service) {
  return { ...service.head, byName: Object.fromEntries(service.rowsOf('byName').entries()) };
}

test('a transaction sees its own writes, and commits the changed rows once', () => {
  const { settings, store, table } = open();
  table.replace([
    ['a', 1],
    ['b', 2],
  ]);
  const commit = vi.spyOn(rows, 'commit');
  const result = store.transact(() => {
    table.set('a', 3);
    store.transact(() =>
      table.replace([
        ['a', table.get('a') + 1],
        ['b', 2],
      ]),
    );
    settings.saveDraft('g', 'words');
    return table.get('a');
  });
  expect(result).toEqual({ ok: true, value: 4 });
  expect(commit.mock.calls).toEqual([
    [
      root,
      [
        ['numbers', 'a', '4'],
        ['drafts', 'g', '"words"'],
      ],
    ],
  ]);
});

test('a body that throws leaves nothing, and an inner one costs only its own changes', () => {
  const { store, table } = open();
  const failing = (key) => () =>
    store.transact(() => {
      table.set(key, 1);
      throw new Error('bug');
    });
  expect(failing('a')).toThrow('bug');
  store.transact(() => {
    table.set('b', 1);
    expect(failing('c')).toThrow('bug');
  });
  expect([table.entries(), open().table.entries()]).toEqual([[['b', 1]], [['b', 1]]]);
});

test('a refused tap is taken back, and a refused background change stays and is retried', async () => {
  const { store, table, writer } = open();
  const heal = refuseCommits(root);
  expect(store.transact(() => table.set('a', 1))).toMatchObject(REFUSAL);
  expect([table.entries(), writer.unsaved]).toEqual([[], []]);
  table.set('a', 2);
  expect(store.transact(() => table.replace([['b', 3]]))).toMatchObject(REFUSAL);
  expect([table.entries(), writer.unsaved]).toMatchObject([[['a', 2]], [{ cause: 'full' }]]);
  heal();
  await writer.retry();
  expect([open().table.entries(), writer.unsaved]).toEqual([[['a', 2]], []]);
});

test.each([
  ['at once', () => refuseCommits(root)],
  ['late, as in a browser', () => vi.spyOn(rows, 'whenDurable').mockResolvedValue(false)],
])('a tap that the disk refuses %s restores a split table', async (_, refuse) => {
  const { document, store, table } = open();
  const service = document();
  const before = { list: [{ n: 1 }], byName: { ada: { n: 1 } } };
  service.replace(before);
  refuse();
  const result = await store.transactDurably(() => {
    service.rowsOf('byName').set('ada', { n: 2, note: 'new' });
    service.change({ list: [{ n: 2 }] });
    service.rowsOf('byName').set('ben', { n: 3 });
    table.set('a', 1);
  });
  expect(result).toMatchObject(REFUSAL);
  expect(contentOf(service)).toStrictEqual(before);
  expect([contentOf(open().document()), open().table.entries()]).toEqual([before, []]);
});

test('a split table writes only the row that has changed, and its head with the first', () => {
  const service = open().document();
  service.change({ list: [] });
  expect(open().store.cells('service').size).toBe(0);
  const byName = service.rowsOf('byName');
  byName.set('ada', { n: 1 });
  const commit = vi.spyOn(rows, 'commit');
  byName.set('ben', { n: 2 });
  byName.set('ben', { n: 2 });
  const { document, warnings } = open();
  expect([contentOf(document()), warnings()]).toEqual([
    { list: [], byName: { ada: { n: 1 }, ben: { n: 2 } } },
    [],
  ]);
  expect(commit.mock.calls).toEqual([[root, [['service', 'byName/ben', '{"n":2}']]]]);
});

test('a document that has entered whole is split, without the fields of its version', () => {
  open().store.put('service', '', {
    value: { list: [], byName: { ada: { n: 1, old: 1 } }, old: 1 },
  });
  open().document();
  const stored = rows.read(root).rows.filter(([table]) => table === 'service');
  expect(Object.fromEntries(stored.map(([, key, text]) => [key, text]))).toEqual({
    '': '{"list":[],"byName":{}}',
    'byName/ada': '{"n":1}',
  });
});

test.each([
  ['damaged', () => damageRow(root, 'numbers', 'a')],
  ['invalid', () => rows.commit(root, [['numbers', 'a', '"one"']])],
])('a row that is %s gets its fail-safe, costs no other, and is reported once', (_, harm) => {
  open().table.replace([
    ['a', 1],
    ['b', 2],
  ]);
  harm();
  for (const reported of [['numbers'], []]) {
    const { table, warnings } = open();
    expect([table.get('a'), table.get('b'), warnings()]).toEqual([-1, 2, reported]);
  }
});

test('a loss waits for a service that is loaded only in a later run', () => {
  open()
    .document()
    .replace({ list: [], byName: { ada: { n: 1 }, ben: { n: 2 } } });
  damageRow(root, 'service', 'byName/ada');
  expect(open().warnings()).toEqual([]);
  expect(rows.read(root).damage).toBeNull();
  for (const reported of [['service'], []]) {
    const { document, warnings } = open();
    expect(contentOf(document())).toEqual({ list: [{ n: -1 }], byName: { ben: { n: 2 } } });
    expect(warnings()).toEqual(reported);
  }
});

test('nothing is kept of a damaged draft', () => {
  const { settings } = open();
  settings.saveDraft('g', 'some words');
  settings.flush();
  damageRow(root, 'drafts', 'g');
  expect([open().settings.draft('g'), filesWith(root, 'some words')]).toEqual(['', []]);
});

test('a file that is deleted while the app runs is written anew from memory', () => {
  const { table } = open();
  table.set('a', 1);
  rmSync(join(root, 'user.db'));
  table.set('b', 2);
  expect(open().table.entries()).toEqual([
    ['a', 1],
    ['b', 2],
  ]);
});

test('a newer version’s store is refused unchanged', () => {
  rows.rewrite(root, [
    ['store', 'version', '3'],
    ['memberships', 'a', '"other"'],
  ]);
  const before = readFileSync(join(root, 'user.db'));
  expect(open).toThrow(NewerDataError);
  expect(readFileSync(join(root, 'user.db'))).toEqual(before);
});
