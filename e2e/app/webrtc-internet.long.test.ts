/** Runs the journey of webrtc.long.test.ts in one home of the simulated internet, with the computer's end in another. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { has, needs } from '../../main/platform/testing/needs.ts';
import { SimulatedInternet } from '../processes/internet.ts';
import { FIREFOX } from './firefox.ts';

const [PHONE, COMPUTER, STUN] = [1, 2, 3];
const root = fileURLToPath(new URL('../..', import.meta.url));

const canRoute = has('root on Linux');
const hasFirefox = needs('Firefox', FIREFOX !== undefined);

test.runIf(canRoute && hasFirefox)('Chromium and Firefox behind a router connect', async () => {
  expect(await runBehind('router', '(connects|Firefox joins)')).toMatch(/Tests +2 passed/);
});

test.runIf(canRoute)('a phone behind a symmetric NAT falls back to the mailbox', async () => {
  expect(await runBehind('random-router', 'falls back')).toMatch(/Tests +1 passed/);
});

/** Returns the output of the tests with this outcome. */
async function runBehind(router: 'router' | 'random-router', outcome: string): Promise<string> {
  const homes = new Map([
    [PHONE, router],
    [COMPUTER, 'router'],
    [STUN, 'open'],
  ] as const);
  const internet = await SimulatedInternet.open(homes);
  onTestFinished(() => internet.close());
  const nodeIn = (home: number) => [...internet.wrapOf(home).slice(1), process.execPath];
  const stun = spawn('ip', [...nodeIn(STUN), `${root}e2e/processes/stun-responder.ts`, '3478']);
  onTestFinished(() => void stun.kill());
  await once(stun.stdout, 'data');

  const setting = { computer: nodeIn(COMPUTER), stun: `45.0.${STUN}.2:3478` };
  const env = { ...process.env, LOCKSTEP_TEST_INTERNET: JSON.stringify(setting) };
  const vitest = [
    'node_modules/vitest/vitest.mjs',
    'run',
    '--project=app',
    'webrtc.long',
    '-t',
    `across routers.* ${outcome}`,
  ];
  return new Promise((resolve) => {
    execFile(
      'ip',
      [...nodeIn(PHONE), ...vitest],
      { cwd: root, env: { ...env, NO_COLOR: '1' } },
      (_, out, errors) => resolve(out + errors),
    );
  });
}
