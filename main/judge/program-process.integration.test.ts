/** A program's time limit on real processes. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, expect, test } from 'vitest';
import { has } from '../platform/testing/needs.ts';
import { killAllPrograms, ProgramProcess } from './program-process.ts';

const LOOP = 'while :; do :; done';

afterEach(killAllPrograms);

function ask(limitMs: number, file: string, ...args: string[]) {
  return new ProgramProcess({ file, args, cwd: tmpdir() }, null).ask('{}', limitMs);
}

test.runIf(has('Linux')).each([
  ['computes', LOOP],
  ['sleeps', 'sleep 600'],
  ['waits for a child that computes', `sh -c '${LOOP}'; :`],
])('ends a program that %s', async (_, script) => {
  expect(await ask(200, 'sh', '-c', script)).toEqual({ kind: 'silent' });
});

test.runIf(has('Linux'))(
  'does not count the time in which a program’s child waits for a processor',
  async () => {
    const processor = /Cpus_allowed_list:\s*(\d+)/.exec(
      readFileSync('/proc/self/status', 'utf8'),
    )[1];
    // Each loop has a session of its own, as the program has, because Linux may share a processor out by sessions.
    const rivals = Array.from({ length: 9 }, () =>
      spawn('taskset', ['-c', processor, 'sh', '-c', LOOP], { detached: true, stdio: 'ignore' }),
    );
    // It answers after 150 ms of processor time, which takes ten times as long beside nine loops.
    const work =
      'while read -r ns rest </proc/$$/schedstat && [ $ns -lt 150000000 ]; do :; done; echo {}';
    try {
      const reply = await ask(600, 'taskset', '-c', processor, 'sh', '-c', `sh -c '${work}'; :`);
      expect(reply).toEqual({ kind: 'line', line: '{}' });
    } finally {
      await Promise.all(rivals.map((rival) => rival.kill('SIGKILL') && once(rival, 'close')));
    }
  },
);
