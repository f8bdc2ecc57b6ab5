import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { err, ok } from '../../shared/util/result.ts';
import { DamageWarnings } from '../groups/store/damage-warnings.ts';
import type { GroupEndpoint } from '../peer/network/pages/group-endpoint.ts';
import { SILENT, temporaryFolder } from '../peer/testing/peers.ts';
import { WebClientHosting } from './web-client-hosting.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import { StateWriter } from '../util/state-writer.ts';

const BROWSER = { learner: true, departed: false, excluded: false };

/** One run of the app. `taken`: the ports that other programs have. */
function startApp(folder: string, members: object[] = [], taken = new Set<number>()) {
  const ports: number[] = [];
  const endpoints: GroupEndpoint[] = [];
  const pages = new WebClientHosting({
    host: {
      url: 'http://192.168.1.2:8601/',
      attach: (endpoint) => (endpoints.push(endpoint), () => undefined),
      start: async ({ port }) =>
        taken.has(port) ? err({ kind: 'port-in-use', why: '' }) : (ports.push(port), ok(port)),
    },
    settingsStore: {
      folder,
      damage: new DamageWarnings(),
      writer: new StateWriter(SILENT),
      folderOf: (ref) => join(folder, ref),
    },
    membersOf: () => members as unknown as PeerStatus['members'],
    logger: SILENT,
  });
  pages.onStateChanged();
  return { endpoints, pages, ports };
}

test('one server starts on request, and only the groups that were asked for answer on it', async () => {
  const folder = temporaryFolder();
  const { endpoints, pages, ports } = startApp(folder);
  for (const ref of ['a', 'b', 'c']) {
    pages.attachFor(join(folder, ref))({ keys: async () => [Uint8Array.of(1)], accepted() {} });
  }
  expect(ports).toEqual([]);
  await Promise.all([pages.serve('a'), pages.serve('c')]);
  expect(ports).toEqual([8601]);
  const keys = await Promise.all(endpoints.map((endpoint) => endpoint.keys()));
  expect(keys.map(({ length }) => length)).toEqual([1, 0, 1]);
});

test('after a restart it is back on the same port, but only for browser members', async () => {
  const folder = temporaryFolder();
  const first = startApp(folder, [], new Set([8601]));
  await first.pages.serve('a');
  expect(first.ports[0]).toBeGreaterThan(8601);
  expect(startApp(folder, [{ ...BROWSER, excluded: true }, {}]).ports).toEqual([]);
  expect(startApp(folder, [BROWSER]).ports).toEqual(first.ports);
});

test('it waits for its port while browser members depend on it', async () => {
  const folder = temporaryFolder();
  await startApp(folder).pages.serve('a');
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const taken = new Set([8601]);
  const { pages, ports } = startApp(folder, [BROWSER], taken);
  expect(await pages.serve('a')).toMatchObject({ error: { code: 'PORT_IN_USE' } });
  taken.clear();
  await vi.runOnlyPendingTimersAsync();
  expect(ports).toEqual([8601]);
});

test('a damaged file is set aside, and no page is served until the user asks', async () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'pages.json'), '{"port": "');
  const { pages } = startApp(folder, [BROWSER]);
  expect(pages.isServing('a')).toBe(false);
  expect(await pages.serve('a')).toMatchObject({ ok: true });
  expect(readFileSync(join(folder, 'pages.json.damaged'), 'utf8')).toBe('{"port": "');
});
