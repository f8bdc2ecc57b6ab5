/** What a released page has stored in a browser opens in the current page. e2e/processes/make-fixtures.ts has dumped it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { atStoredPorts } from '../../main/peer/network/testing/stored-ports.ts';
import { copyOfFolder } from '../../main/peer/testing/peers.ts';
import { unpacked } from '../../main/platform/testing/tarballs.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { releasesSince } from '../processes/releases.ts';
import { finalTexts, groupAtPageServer, shownTexts } from './browser-peer.ts';
import { restoreStorage, STORAGE_KINDS } from './browser-storage.ts';
import { pictureSizes } from './file-steps.ts';
import { launcher } from './launcher-per-file.ts';
import { Phone } from './phone.ts';

const HISTORY = ['Who brings bread?', 'I do.'];

/** Each test has an origin of its own, and so an empty storage. */
let phone: Phone;

beforeAll(async () => {
  phone = await Phone.open(launcher, 'about:blank');
});

afterEach(() => phone.app.page.goto('about:blank'));

test.each(
  releasesSince('74bf3fa6').flatMap((release) => STORAGE_KINDS.map((one) => ({ release, ...one }))),
)('a browser of $release on $kind is the same member, and sends what was pending', async (row) => {
  const frozen = unpacked(new URL(`testdata/${row.release}-${row.kind}.tar.gz`, import.meta.url));
  const { ada, origin, restart } = await groupAtPageServer(row.host, {
    data: copyOfFolder(join(frozen, 'ada')),
    createTransport: atStoredPorts(),
  });
  const ben = ada.status().members.find(({ name }) => name === 'Ben');
  await ada.close();
  const { app } = phone;
  const dump = readFileSync(join(frozen, 'storage.json'), 'utf8');
  // The key of the journal names the page's address.
  const moved = dump.replace(/(?<="lockstep taps )http:\/\/[^/]+/, origin);
  await restoreStorage(app.page, origin, moved);
  const hasTaps = releasesSince('2a780de3d').includes(row.release);
  const tapped = hasTaps ? ['And olives.'] : [];

  // Ada is away, so all of this comes from the storage. Without OPFS that has no history.
  await app.page.goto(origin);
  const kept = row.kind === 'opfs' ? HISTORY : [];
  await expect.poll(() => shownTexts(phone)).toEqual([...kept, 'And cheese.', ...tapped]);
  await expect.poll(() => pictureSizes(app)).toEqual(['1200 × 800']);
  if (hasTaps) {
    await expect.poll(() => app.composer.inputValue()).toBe('And perhaps');
    expect(await app.page.evaluate(() => lockstep.getApp({}))).toMatchObject({
      groups: [{ isPinned: true }],
      settings: { theme: 'dark' },
    });
  }

  const back = await restart();
  await phone.say('And wine.');
  const all = [...HISTORY, 'And cheese.', ...tapped, 'And wine.'];
  await expect.poll(() => finalTexts(back)).toEqual(all);
  await expect.poll(() => app.messages('final')).toEqual(all.toSpliced(3, 0, ''));
  const { commit, members } = back.status();
  expect(members.map(({ name }) => name).toSorted()).toEqual(['Ada', 'Ben']);
  const entries = await back.history.entries(1, commit);
  const wine = entries.filter(({ body }) => Buffer.from(body).includes('And wine.'));
  expect(wine).toMatchObject([{ author: ben?.key }]);
});

/** Retires the stored groups as 74bf3fa6 did, and returns the parcel that it put into the icon's address. */
async function handOver(page, origin) {
  // A document of that origin without the app. The browser's own styles for it break the policy.
  launcher.console.provokes(/icon-256\.png/);
  await page.goto(`${origin}/icon-256.png`);
  const json = await page.evaluate(async () => {
    const done = (request) =>
      new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
    const db = await done(indexedDB.open('lockstep'));
    const tree = db.transaction('tree', 'readwrite').objectStore('tree');
    const [paths, nodes] = await Promise.all([done(tree.getAllKeys()), done(tree.getAll())]);
    await done(tree.put({ kind: 'document', value: 'a parcel' }, '/retired'));
    db.close();
    const documents = Object.fromEntries(
      nodes.flatMap(({ kind, value }, at) =>
        kind === 'document' && paths[at].startsWith('/data/') ? [[paths[at], value]] : [],
      ),
    );
    const text = (bytes) =>
      btoa(String.fromCharCode(...bytes))
        .replaceAll('+', '-')
        .replaceAll('/', '_')
        .replaceAll('=', '');
    return JSON.stringify({ documents, directories: {} }, (_, value) =>
      value instanceof Uint8Array ? { bytes: text(value) } : value,
    );
  });
  return gzipSync(json).toString('base64url');
}

test('an iPhone’s icon of 74bf3fa6 opens, and the tab that has retired can be used again', async () => {
  const frozen = unpacked(new URL('testdata/74bf3fa6-opfs.tar.gz', import.meta.url));
  const { ada, origin } = await groupAtPageServer('localhost', {
    data: copyOfFolder(join(frozen, 'ada')),
    createTransport: atStoredPorts(),
  });
  const tab = phone;
  const { page } = tab.app;
  await page.addInitScript(() => Object.assign(navigator, { standalone: false }));
  await restoreStorage(page, origin, readFileSync(join(frozen, 'storage.json'), 'utf8'));
  const parcel = await handOver(page, origin);
  await page.goto(origin);
  await page.getByText(english.retired.moved.text).waitFor();

  const icon = await Phone.openIphone(
    launcher,
    `${origin}/#move=${Date.now() - 1}.${parcel}`,
    'icon',
  );
  await icon.app.page.getByText(english.obstacles['bad-parcel'].title).waitFor();
  for (let start = 0; start < 2; start++) {
    await icon.app.page.goto('about:blank');
    await icon.app.page.goto(`${origin}/#move=${Date.now() + 60_000}.${parcel}`);
    await expect.poll(() => shownTexts(icon)).toEqual(expect.arrayContaining(HISTORY));
  }
  await icon.app.page.goto('about:blank');

  // After the icon's visits the tab is an old copy.
  launcher.console.provokes(/^connection-refused .*ROLLED_BACK/);
  for (const { action } of [english.retired.moved, english.retired.resume])
    await tab.tap(page.getByRole('button', { name: action }));
  await expect.poll(() => tab.app.messages('final')).toContain('And cheese.');
  await tab.say('And wine.');
  await expect.poll(() => finalTexts(ada)).toEqual([...HISTORY, 'And cheese.', 'And wine.']);
  expect(ada.status().members).toHaveLength(2);
});
