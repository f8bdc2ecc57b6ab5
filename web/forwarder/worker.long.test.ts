/** The built Worker in Cloudflare's runtime, whose network is limited to loopback. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { needs } from '../../main/platform/testing/needs.ts';
import { buildForwarder, DEPLOY_COMMAND } from '../../scripts/lib/build-forwarder.mjs';
import { workerdExecutable } from '../../scripts/set-up/workerd.mjs';
import { forwardingTransport } from '../peer/page/forwarding-transport.ts';
import { pushTo, startServer, testForwarder } from './testing/acceptance.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-forwarder-'));
beforeAll(() => buildForwarder(folder));
afterAll(() => rmSync(folder, { recursive: true }));

async function startWorkerd(setting: string): Promise<string> {
  const wrangler = JSON.parse(readFileSync(join(folder, 'wrangler.json'), 'utf8'));
  const config = join(folder, 'config.capnp');
  writeFileSync(
    config,
    `using Workerd = import "/workerd/workerd.capnp";
    const config :Workerd.Config = (
      services = [
        (name = "internet", network = (allow = ["127.0.0.1/32"])),
        (name = "forwarder", worker = (
          modules = [(name = "worker", esModule = embed "${wrangler.main}")],
          compatibilityDate = "${wrangler.compatibility_date}",
          bindings = [${setting && `(name = "LOCKSTEP_PUSH", text = "${setting}")`}])),
      ],
      sockets = [(name = "http", address = "127.0.0.1:0", http = (), service = "forwarder")]);`,
  );
  const workerd = spawn(workerdExecutable()!, ['serve', config, '--control-fd=3'], {
    stdio: ['ignore', 'inherit', 'inherit', 'pipe'],
  });
  await once(workerd, 'spawn');
  const closed = once(workerd, 'close');
  onTestFinished(async () => {
    workerd.kill('SIGKILL');
    await closed;
  });
  const [listening] = await once(workerd.stdio[3]!, 'data');
  return `http://127.0.0.1:${JSON.parse(String(listening)).port}/`;
}

describe.runIf(needs('workerd', workerdExecutable() !== null))('under workerd', () => {
  testForwarder(startWorkerd);

  test('a stalled sender and a stalled push service both time out', async () => {
    const { origin } = await startServer(({ url }, response) => url === '/fine' && response.end());
    const url = await startWorkerd(origin);
    const stalled = request(url, { method: 'POST', agent: false });
    stalled.write('[');
    const [[refusal], { statuses }] = await Promise.all([
      once(stalled, 'response'),
      forwardingTransport(url)([`${origin}/stalled`, `${origin}/fine`].map(pushTo)),
    ]);
    refusal.destroy();
    expect([refusal.statusCode, statuses]).toEqual([408, ['unreachable', 200]]);
  });
});

test("the site's workflow deploys with the command that the build prints", () => {
  const workflow = new URL('../../.github/workflows/site.yml', import.meta.url);
  expect(readFileSync(workflow, 'utf8')).toContain(DEPLOY_COMMAND);
});
