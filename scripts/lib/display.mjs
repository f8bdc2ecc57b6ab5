/**
 * Provides a display for tests on a machine without one: a private Xvfb on a random display number, stopped by its
 * process id.
 */
import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { hasDisplay } from '../set-up.mjs';
import { UserError } from './terminal.mjs';

const startLimitMs = 15_000;

/**
 * Returns the environment that windows need, and a function that releases the display.
 * @returns {Promise<{ env: NodeJS.ProcessEnv, close: () => Promise<void> }>}
 */
export async function openDisplay() {
  if (hasDisplay()) return { env: {}, close: async () => undefined };
  // Xvfb looks for a free number only in its own network namespace, and would replace the socket file of a display in another.
  const display = `:${randomInt(1_000, 1_000_000)}`;
  const server = spawn(
    'Xvfb',
    [display, '-displayfd', '3', '-screen', '0', '1600x1000x24', '-nolisten', 'tcp', '-noreset'],
    { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] },
  );
  const ended = new Promise((done) => server.once('exit', done));
  const close = async () => {
    server.kill('SIGTERM');
    await ended;
  };
  const number = await displayNumber(server);
  process.once('exit', () => server.kill('SIGTERM'));
  return { env: { DISPLAY: `:${number}` }, close };
}

/**
 * Xvfb prints its display number once it accepts connections.
 * @param {import('node:child_process').ChildProcess} server
 * @returns {Promise<string>}
 */
function displayNumber(server) {
  return new Promise((settle, fail) => {
    const timer = setTimeout(() => {
      server.kill('SIGKILL');
      fail(new UserError(`Xvfb was not ready within ${startLimitMs / 1000} s.`));
    }, startLimitMs);
    let text = '';
    const pipe = /** @type {import('node:stream').Readable} */ (server.stdio[3]);
    pipe.setEncoding('utf8').on('data', (/** @type {string} */ more) => {
      text += more;
      if (!text.includes('\n')) return;
      clearTimeout(timer);
      settle(text.trim());
    });
    const gone = (/** @type {unknown} */ reason) => {
      clearTimeout(timer);
      fail(new UserError(`Xvfb could not start (${String(reason)}). Is it installed?`));
    };
    server.once('error', gone).once('exit', gone);
  });
}
