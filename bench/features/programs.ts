/**
 * `npx node bench/features/programs.ts` (after `npm run build`): how long a hook and `lockstep send` take to post, small and large.
 * A hook is timed until its answer, and the command until its end, by which another member has the message.
 *
 * Options: --messages N, the history of the group.
 */
import '../set-up.ts';
import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../e2e/free-port.ts';
import { runSubcommand } from '../../e2e/processes/fixtures/subcommand.ts';
import { PeerProcess } from '../../e2e/processes/peer-process.ts';
import { assert } from '../../shared/util/assert.ts';
import { textOf, timeEach } from '../measure.ts';
import { readBenchOptions } from '../options.ts';
import { scratchFolder } from '../scratch.ts';

const RUNS = 5;
/** As many as a hook takes at once. */
const BURST = 60;
const WAIT_MS = 600_000;

const { messages } = readBenchOptions({ counts: { messages: 20_000 } });
const home = scratchFolder();
const dataOf = (id: number): string[] => ['--data', join(home, `${id}`)];

function start(id: number, ...options: readonly string[]): PeerProcess {
  const args = ['--json', ...dataOf(id), '--id', `${id}`, '--port', '0', ...options];
  const peer = new PeerProcess({ home, args });
  process.once('exit', () => peer.signal('SIGKILL'));
  return peer;
}

async function run(...args: readonly string[]): Promise<string> {
  const { code, stderr, stdout } = await runSubcommand(args);
  assert(code === 0, stderr);
  return stdout.trim();
}

async function time(what: string, work: (run: number) => unknown): Promise<void> {
  const { p50 } = await timeEach(RUNS, work);
  console.log(`${what.padEnd(56)}${p50.toFixed(0).padStart(8)} ms`);
}

async function post(url: string, text: string): Promise<void> {
  const answer = await fetch(url, { method: 'POST', body: JSON.stringify({ text }) });
  assert((await answer.text()) === 'ok', `the hook has answered ${answer.status}`);
}

async function timeHooks(): Promise<void> {
  const add = (name: string): Promise<string> => run('hook', 'add', name, ...dataOf(2));
  const url = await add('Alerts');
  await time('a hook, 100 bytes', (n) => post(url, textOf(n)));
  const report = '*Failed:* <https://example.org/1|job 1> `main`\n'.repeat(1_000);
  await time(`a hook, ${report.length} bytes of Slack's markup`, () => post(url, report));
  const fresh: string[] = [];
  for (let n = 0; n < RUNS; n++) fresh.push(await add(`Burst ${n}`));
  await time(`a hook, ${BURST} at once`, (n) =>
    Promise.all(Array.from({ length: BURST }, (_, i) => post(fresh[n] ?? '', textOf(i)))),
  );
}

async function timeCommand(state: string): Promise<void> {
  const send = (...args: readonly string[]): Promise<string> => run('send', ...dataOf(1), ...args);
  await time(`send, 100 bytes, ${state}`, (n) => send(textOf(n)));
  const fileOf = (n: number): string => join(home, `${n}.bin`);
  for (let n = 0; n < RUNS; n++) writeFileSync(fileOf(n), randomBytes(20_000_000));
  await time(`send, a file of 20 MB, ${state}`, (n) => send('--file', fileOf(n), ''));
}

const ada = start(2, '--pages', `127.0.0.1:${await freePort()}`);
await ada.event('ready');
const program = start(1, '--program', '--invite', await ada.invite());
await program.event('ready');
ada.send(...Array.from({ length: messages }, (_, n) => ({ cmd: 'send', text: textOf(n) })));
await program.until('the history', () => program.final.length >= messages, WAIT_MS);
await timeHooks();
await timeCommand('its peer runs');
await program.quit();
await timeCommand('its peer is stopped');
await ada.quit();
