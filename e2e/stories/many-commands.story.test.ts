/** A program writes many commands at once: they share the disk's reads and the signatures, and keep their order and their answers. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { decodeRecord } from '../../shared/record/record.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { submit } from '../../main/peer/commands/prepared.ts';
import { FileImport } from '../../main/peer/files/import.ts';
import { RecordVerifier } from '../../main/peer/record/verification.ts';
import { temporaryFolder, until } from '../../main/peer/testing/peers.ts';
import { HeadlessGroup, type HeadlessRun } from './headless-group.ts';

const COUNT = 100;

/** Resolves with the answers in the commands' order, once every accepted one is final. */
async function atOnce(peer: HeadlessRun, commands: readonly object[]) {
  const [from, refs] = [peer.events.length, commands.map((_, n) => `at once ${n}`)];
  for (const [n, command] of commands.entries()) peer.send({ ...command, ref: refs[n] });
  return await until(() => {
    const events = peer.events.slice(from);
    const answers = refs.map((ref) => events.find((one) => one.ref === ref) ?? expect.fail(ref));
    const accepted = answers.flatMap(({ event, message }) => (event === 'accepted' ? message : []));
    const finals = events.flatMap(({ event, message }) => (event === 'final' ? message : []));
    expect(finals.filter((id) => accepted.includes(id))).toEqual(accepted);
    return answers;
  });
}

test.each<[string, number, (message: string, poll: string, n: number) => object]>([
  ['replies', 2, (re) => ({ cmd: 'send', text: 'Yes', re })],
  ['reactions', 2, (message) => ({ cmd: 'react', message, emoji: '👍' })],
  ['edits', 2, (message) => ({ cmd: 'edit', message, text: 'Edited' })],
  ['picks', 2, (_, message, n) => ({ cmd: 'pick', message, option: 1 + (n % 2) })],
  ['moves', 2, (message) => ({ cmd: 'move', message, topic: 'Trip' })],
  ['deletions', 2, (message) => ({ cmd: 'delete', message })],
  ['an admin’s deletions', 1, (message) => ({ cmd: 'delete', message })],
])('%s share their signatures', async (_, id, commandFor) => {
  const group = await HeadlessGroup.of([1, 2]);
  const poll = await group.commit(2, { cmd: 'list', text: 'When?', options: ['Now', 'Later'] });
  const texts = Array.from({ length: COUNT }, (_, n) => ({ cmd: 'send', text: `Text ${n}` }));
  const sent = await atOnce(group.peer(2), texts);
  await group.settled();
  const run = group.peer(id);
  const commands = sent.map(({ message }, n) => commandFor(message, poll, n));
  const signatures = new Set();
  for (const { event, message } of await atOnce(run, commands)) {
    expect(event).toBe('accepted');
    signatures.add(
      decodeRecord((await run.peer.history.find(message)).body).proof.signature.join(),
    );
  }
  expect(signatures.size).toBeLessThan(COUNT / 5);
});

test('each command sees what those before it have done', async () => {
  const group = await HeadlessGroup.of([1, 2]);
  const poll = await group.commit(2, { cmd: 'list', text: 'When?', options: ['Now', 'Later'] });
  const message = await group.commit(2, 'a-first-secret');
  const answers = await atOnce(group.peer(2), [
    { cmd: 'edit', message, text: 'a-second-secret' },
    { cmd: 'pick', message: poll, option: 1 },
    { cmd: 'pick', message: poll, option: 3 },
    { cmd: 'pick', message: poll, option: 2 },
    { cmd: 'send', text: 'In between' },
    { cmd: 'delete', message },
    { cmd: 'edit', message, text: 'a-third-secret' },
  ]);
  expect(answers.flatMap(({ event }, n) => (event === 'error' ? n : []))).toEqual([2, 6]);
  const secrets = ['a-first-secret', 'a-second-secret', 'a-third-secret'];
  await until(() => expect(secrets.flatMap((text) => group.holdersOf(text))).toEqual([]));
  const { options } = await group.peer(2).ask({ cmd: 'result', message: poll });
  expect(options.map(({ seated }) => seated.length)).toEqual([0, 1]);
});

test('commands that read the disk together keep their order, however long each one reads', async () => {
  const group = await HeadlessGroup.of([1]);
  const [first, second] = [await group.commit(1, 'First'), await group.commit(1, 'Second')];
  // A reply to a message that has not arrived yet needs the fewest reads.
  const unknown = 'ffffffff-ffff-7fff-bfff-ffffffffffff';
  const replies = [first, second, unknown, first, unknown];
  await atOnce(
    group.peer(1),
    replies.map((re, n) => ({ cmd: 'send', text: `Reply ${n}`, re })),
  );
  expect((await group.agreedTexts()).slice(2)).toEqual(replies.map((_, n) => `Reply ${n}`));
});

test('an edit deletes the preview that is queued right before it, if it drops the address', async () => {
  const group = await HeadlessGroup.of([1]);
  const message = await group.commit(1, 'See https://example.org');
  const { messages } = group.peer(1).peer;
  const preview = {
    address: 'https://example.org',
    site: '',
    title: 'a-secret-title',
    picture: new Uint8Array(0),
  };
  const both = [
    await messages.prepareLinkPreview({ message, preview }),
    await messages.prepareEdit({ message, text: 'Never mind' }),
  ];
  expect(await Promise.all(both.map(submit))).toMatchObject([{ ok: true }, { ok: true }]);
  await until(() => expect(group.holdersOf('a-secret-title')).toEqual([]));
});

function fileOf(bytes: number): string {
  const path = join(temporaryFolder(), 'report.txt');
  writeFileSync(path, 'x'.repeat(bytes));
  return path;
}

/** Stops the copying of files until the returned function is called. */
function stallCopies(): () => void {
  const { promise, resolve } = Promise.withResolvers<void>();
  const add = Reflect.get(FileImport.prototype, 'add');
  const spy = vi.spyOn(FileImport.prototype, 'add').mockImplementation(async function (bytes) {
    await promise;
    return add.call(this, bytes);
  });
  onTestFinished(() => spy.mockRestore());
  return resolve;
}

test('records follow a file in the order of their commands, and a refused file holds up nothing', async () => {
  const group = await HeadlessGroup.of([1, 2]);
  const message = await group.commit(1, 'Before');
  const answers = await atOnce(group.peer(1), [
    { cmd: 'send', file: fileOf(1_000_000), text: 'Large' },
    { cmd: 'send', file: join(temporaryFolder(), 'missing'), text: 'Missing' },
    { cmd: 'send', file: fileOf(10), text: 'Small', re: message },
    { cmd: 'react', message, emoji: '👍' },
    { cmd: 'name-group', name: 'Lake' },
    { cmd: 'send', text: 'After' },
  ]);
  expect(answers.flatMap(({ event }, n) => (event === 'error' ? n : []))).toEqual([1]);
  expect(await group.agreedTexts()).toEqual(['Before', 'Large', 'Small', 'After']);
});

test('an invite that asks precedes the text behind it', async () => {
  const run = (await HeadlessGroup.of([1])).peer(1);
  await atOnce(run, [
    { cmd: 'invite', asks: true },
    { cmd: 'send', text: 'After' },
  ]);
  expect(run.all('final').at(-1).text).toBe('After');
});

test('a query overtakes a file, and quit does not', async () => {
  const group = await HeadlessGroup.of([1]);
  const run = group.peer(1);
  const resume = stallCopies();
  run.send({ cmd: 'send', file: fileOf(10), text: 'File' });
  run.send({ cmd: 'send', text: 'Text' });
  run.send({ cmd: 'quit' });
  expect(await run.ask({ cmd: 'history' })).toMatchObject({ event: 'history' });
  expect(run.all('accepted')).toEqual([]);
  resume();
  expect(await run.ended()).toBe(0);
  await group.start(1);
  expect(await group.agreedTexts()).toEqual(['File', 'Text']);
});

test('a peer that stops during a file answers the commands behind it', async () => {
  const run = (await HeadlessGroup.of([1])).peer(1);
  const resume = stallCopies();
  run.send({ cmd: 'send', file: fileOf(1_000_000), ref: 'file' });
  run.send({ cmd: 'send', text: 'Text', ref: 'text' });
  await run.peer.stop();
  resume();
  await run.ended();
  expect(run.all('error').map(({ ref }) => ref)).toEqual(['file', 'text']);
});

const dayOf = (n: number): string =>
  new Date(Date.now() + (n + 1) * 7 * DAY_MS).toISOString().slice(0, 10);
const text = () => ({ cmd: 'send', text: 'Running', topic: 'Builds' });
const series = () => ({ cmd: 'list', text: 'Training', start: dayOf(0), every: 'week' });

/** Counts the entries that a peer reads from its store, and the signatures that it asks about, which it does for each record that it folds. */
function countWork({ peer: { history } }: HeadlessRun): () => number {
  let count = 0;
  const { all, read } = history;
  const isSigned = Reflect.get(RecordVerifier.prototype, 'isSignedByAuthor');
  const spies = [
    vi.spyOn(history, 'all').mockImplementation(async function* (...range) {
      for await (const entries of all.apply(history, range)) {
        count += entries.length;
        yield entries;
      }
    }),
    vi.spyOn(history, 'read').mockImplementation(async (range) => {
      const entries = await read.call(history, range);
      count += entries.length;
      return entries;
    }),
    vi.spyOn(RecordVerifier.prototype, 'isSignedByAuthor').mockImplementation(function (message) {
      count += 1;
      return isSigned.call(this, message);
    }),
  ];
  return () => {
    for (const spy of spies) spy.mockRestore();
    return count;
  };
}

test.each<[string, 'one' | 'each', () => object, (message: string, n: number) => object]>([
  ['edits', 'one', text, (message, n) => ({ cmd: 'edit', message, text: `Step ${n}` })],
  ['edits', 'each', text, (message) => ({ cmd: 'edit', message, text: 'Done' })],
  ['edits of series', 'each', series, (message) => ({ cmd: 'edit', message, text: 'Run' })],
  ['ends', 'one', series, (message, n) => ({ cmd: 'end-series', message, date: dayOf(99 - n) })],
  ['ends', 'each', series, (message) => ({ cmd: 'end-series', message, date: dayOf(9) })],
  [
    'cancellations',
    'one',
    series,
    (message, n) => ({ cmd: 'cancel-event', message, date: dayOf(n) }),
  ],
  ['withdrawals', 'one', series, (message, n) => ({ cmd: 'pick', message, on: n % 2 === 0 })],
])(
  'the last of many %s costs no more than the first (%s)',
  async (_, spread, target, commandFor) => {
    const [ROUNDS, SIZE] = [4, 10];
    const group = await HeadlessGroup.of([1, 2]);
    await group.commit(1, { cmd: 'announce-topic', topic: 'News' });
    const run = group.peer(2);
    const length = spread === 'one' ? 1 : ROUNDS * SIZE;
    const targets = await atOnce(run, Array.from({ length }, target));
    const costs = [];
    for (let round = 0; round < ROUNDS; round++) {
      const counted = countWork(run);
      for (let n = round * SIZE; n < (round + 1) * SIZE; n++)
        await group.commit(2, commandFor(targets.at(-1 - (n % length)).message, n));
      costs.push(counted());
    }
    expect(costs.at(-1)).toBeLessThan(1.3 * costs[0]);
  },
);

test('a result forgets an edit that is deleted, and follows the changes from before a restart', async () => {
  const group = await HeadlessGroup.of([1]);
  const poll = { cmd: 'list', text: 'When?', options: ['Now'] };
  const [older, newer] = [await group.commit(1, poll), await group.commit(1, poll)];
  const edit = await group.commit(1, { cmd: 'edit', message: older, text: 'Regretted' });
  await group.commit(1, { cmd: 'edit', message: newer, text: 'Where?' });
  await group.kill();
  const run = await group.start(1);
  const textOf = async (message: string) => (await run.ask({ cmd: 'result', message })).text;
  expect([await textOf(newer), await textOf(older)]).toEqual(['Where?', 'Regretted']);
  await group.commit(1, { cmd: 'delete', message: edit });
  expect([await textOf(newer), await textOf(older)]).toEqual(['Where?', 'When?']);
});
