/** What a start loads: the scripts that V8 has seen, traced back to their sources by the bundles' maps. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { Cluster } from '../processes/cluster.ts';
import { type AppDriver, AppLauncher } from './electron-app.ts';

const dist = fileURLToPath(new URL('../../dist', import.meta.url));

/** Sources that a group without a mailbox, browsers or attachments does not need. */
const ON_DEMAND = {
  relays: /mailbox\/nostr\/(?:pool|relay-session)|mailbox\/running-mailbox|node_modules\/ws\//,
  'curves and ciphers': /@noble\/(?:curves|ciphers)/,
  WebRTC: /webrtc\/webrtc-process/,
  calls: /\/(?:call-machine|call-service|call-window|call-media|call-bar)\.tsx?$/,
  'Web Push': /web-push\//,
  DHT: /node_modules\/hyperdht/,
  'page server': /pages\/page-server/,
  'HEIC decoder': /libheif-js/,
  'WebP encoder': /@jsquash\/webp/,
  'HTML parser': /htmlparser2/,
  'code grammars': /node_modules\/highlight\.js/,
  TeX: /node_modules\/temml/,
  'CSV parser': /papaparse/,
  threads: /thread\/thread-replies/,
  iCalendar: /ical-generator/,
  updater: /electron-updater/,
};

/** More files than this would slow the start down: each is resolved, read and linked on its own. */
const FILES_MAX = 15;
/** With the user's services, which load while the user may be typing. */
const FILES_WITH_SERVICES_MAX = 25;

/** The kinds of {@link ON_DEMAND} that these bundled files contain. */
function onDemandIn(files: readonly string[]): string[] {
  const sources = files
    .filter((file) => existsSync(`${file}.map`))
    .flatMap(
      (file) => (JSON.parse(readFileSync(`${file}.map`, 'utf8')) as { sources: string[] }).sources,
    );
  return Object.entries(ON_DEMAND).flatMap(([kind, pattern]) =>
    sources.some((source) => pattern.test(source)) ? [kind] : [],
  );
}

function bundled(urls: readonly string[]): string[] {
  const files = urls.map((url) =>
    url.startsWith('file:')
      ? fileURLToPath(url)
      : url.replace('lockstep-app://app', join(dist, 'renderer')),
  );
  return [...new Set(files)].filter((file) => file.startsWith(dist) && file.endsWith('.js'));
}

/** In the order of loading. */
function scriptsOfMain({ electron }: AppDriver): Promise<string[]> {
  return electron.evaluate(() => {
    const [session, scripts] = [
      new (process.getBuiltinModule('node:inspector').Session)(),
      [] as { scriptId: string; url: string }[],
    ];
    session.connect();
    session.on('Debugger.scriptParsed', ({ params }) => scripts.push(params));
    session.post('Debugger.enable');
    session.disconnect();
    return scripts.sort((a, b) => Number(a.scriptId) - Number(b.scriptId)).map(({ url }) => url);
  });
}

async function scriptsOfWindow({ page }: AppDriver): Promise<string[]> {
  const [session, urls] = [await page.context().newCDPSession(page), [] as string[]];
  session.on('Debugger.scriptParsed', ({ url }) => urls.push(url));
  await session.send('Debugger.enable');
  return urls;
}

test('each pattern names something that is bundled', () => {
  const files = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /^(?:main|renderer).*\.js$/.test(file),
  );
  expect(onDemandIn(files.map((file) => join(dist, file)))).toEqual(Object.keys(ON_DEMAND));
});

test('the app writes in a group without loading anything for relays, WebRTC or decoders', async () => {
  const desk = new AppLauncher();
  onTestFinished(() => desk.close());
  // As for users, relays are on offer. This one is never contacted.
  const app = await desk.open({
    args: ['--mailbox', 'ws://127.0.0.1:9'],
    env: { LOCKSTEP_STUN: 'none' },
  });
  await app.enterNewGroup('Choir');
  await app.say('hello');
  await expect.poll(() => app.messages('final')).toEqual(['hello']);
  // The user's services load a second after the first screen, so they have a bound of their own.
  await expect.poll(async () => (await scriptsOfMain(app)).join()).toContain('chunk-services');
  const [main, window] = [bundled(await scriptsOfMain(app)), bundled(await scriptsOfWindow(app))];
  expect(main).toContain(join(dist, 'main', 'index.js'));
  const filesAtStart = main.findIndex((file) => file.includes('chunk-services'));
  expect(filesAtStart, main.join('\n')).toBeLessThanOrEqual(FILES_MAX);
  expect(main.length, main.join('\n')).toBeLessThanOrEqual(FILES_WITH_SERVICES_MAX);
  expect(window).not.toEqual([]);
  expect(window.length).toBeLessThanOrEqual(FILES_MAX);
  expect({ main: onDemandIn(main), window: onDemandIn(window) }).toEqual({ main: [], window: [] });
});

test('so does the headless peer', async () => {
  const cluster = new Cluster();
  onTestFinished(() => cluster.close());
  const coverage = join(cluster.home, 'coverage');
  const peer = await cluster.startPeer(1, [], {
    env: { NODE_V8_COVERAGE: coverage, LOCKSTEP_STUN: 'none' },
  });
  await cluster.settled();
  await peer.quit();
  const files = bundled(
    readdirSync(coverage).flatMap((name) => {
      const { result } = JSON.parse(readFileSync(join(coverage, name), 'utf8')) as {
        result: { url: string }[];
      };
      return result.map(({ url }) => url);
    }),
  );
  expect(files).toContain(join(dist, 'main', 'cli.js'));
  expect(files.length).toBeLessThanOrEqual(FILES_MAX);
  expect(onDemandIn(files)).toEqual([]);
});
