/** Output writes once per event loop turn, never blocks on a slow reader, and survives a closed one. */
import { PassThrough, Writable } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { BufferedStdout } from './output.ts';

test('batches the lines of one event loop turn into one write', async () => {
  const writes: string[] = [];
  const stream = new Writable({
    write: (chunk: Buffer, _encoding, done) => {
      writes.push(chunk.toString());
      done();
    },
  });
  const output = new BufferedStdout(stream, () => {});
  output.line('one');
  output.line('two');
  await turn();
  output.line('three');
  await output.drained();
  expect(writes).toEqual(['one\ntwo\n', 'three\n']);
});

test('stays congested until a slow reader has read everything', async () => {
  const stream = new PassThrough();
  const output = new BufferedStdout(stream, () => {});
  output.line('x'.repeat(5 * 1024 * 1024));
  await turn();
  expect(output.isCongested).toBe(true);
  stream.resume();
  await output.drained();
  expect(output.isCongested).toBe(false);
});

test('counts unflushed lines in bytes', () => {
  const output = new BufferedStdout(new PassThrough(), () => {});
  output.line('ö'.repeat(3 * 1024 * 1024));
  expect(output.isCongested).toBe(true);
});

test('reports a closed reader once and stops waiting for it', async () => {
  let gone = 0;
  const stream = new PassThrough();
  const output = new BufferedStdout(stream, () => {
    gone += 1;
  });
  output.line('x'.repeat(1024 * 1024));
  const drained = output.drained();
  stream.destroy(new Error('EPIPE'));
  await drained;
  output.line('nobody hears this');
  await output.drained();
  expect(gone).toBe(1);
});

async function* parts(count: number, told: number[]): AsyncGenerator<string> {
  for (let i = 0; i < count; i++) {
    await turn();
    told.push(i);
    yield `${i}${'x'.repeat(70_000)}`;
  }
  yield '\n';
}

/** A reader that consumes one chunk per call of `take`. */
function slowReader(): { stream: Writable; taken: () => string; take: () => void } {
  let text = '';
  let wake: () => void = () => {};
  const stream = new Writable({
    highWaterMark: 1,
    write: (chunk: Buffer, _encoding, done) => {
      text += chunk.toString();
      wake = done;
    },
  });
  const take = (): void => {
    const done = wake;
    wake = () => {};
    done();
  };
  return { stream, taken: () => text, take };
}

/** Keeps reading until `work` settles. */
async function takeUntil(work: Promise<unknown>, take: () => void): Promise<void> {
  let over = false;
  void work.then(() => {
    over = true;
  });
  while (!over) {
    take();
    await turn();
  }
}

test('produces a long line only as fast as it is read, and queues other lines behind it', async () => {
  const { stream, taken, take } = slowReader();
  const output = new BufferedStdout(stream, () => {});
  const told: number[] = [];
  output.line('before');
  output.longLine(() => parts(50, told));
  output.longLine(() => parts(1, told));
  for (let i = 0; i < 20; i++) await turn();
  // The reader has consumed only the first chunk.
  expect(told.length).toBeLessThan(4);
  output.line('between');
  await takeUntil(output.flushed(10_000), take);
  const lines = taken()
    .split('\n')
    .map((line) => `${line.slice(0, 7)} ${line.length}`);
  expect(lines).toEqual(['before 6', '0xxxxxx 3500090', 'between 7', '0xxxxxx 70001', ' 0']);
});

test('resolves drained() between two long lines', async () => {
  const { stream, taken, take } = slowReader();
  const output = new BufferedStdout(stream, () => {});
  for (let i = 0; i < 10; i++) output.longLine(() => parts(2, []));
  await turn();
  const drained = output.drained().then(() => taken().split('\n').length - 1);
  await takeUntil(drained, take);
  expect(await drained).toBe(1);
  await takeUntil(output.flushed(10_000), take);
  expect(taken().split('\n').length - 1).toBe(10);
});

test('becomes overfull when too much is buffered', async () => {
  const stream = new PassThrough();
  const output = new BufferedStdout(stream, () => {});
  for (let i = 0; i < 1_002; i++) output.longLine(() => parts(0, []));
  expect(output.isOverfull).toBe(true);
  stream.resume();
  await output.untilNotOverfull();
  expect(output.isOverfull).toBe(false);
  for (let i = 0; i < 65; i++) output.line('x'.repeat(1024 * 1024));
  expect(output.isOverfull).toBe(true);
  await output.untilNotOverfull();
  expect(output.isOverfull).toBe(false);
});
