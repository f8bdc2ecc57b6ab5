/** The acceptance suites of `#platform/*` in a browser's worker, with OPFS and on plain http without it; and a disk that is full. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { serveFolder } from '../../scripts/lib/serve-folder.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { CleanupStack } from '../processes/cleanup-stack.ts';
import { finalTexts, groupAtPageServer, shownTexts } from './browser-peer.ts';
import { launcher } from './launcher-per-file.ts';
import { openPhone } from './phones-per-file.ts';

const DISK_BYTES = 100e6;
const testing = fileURLToPath(new URL('../../web/peer/testing/', import.meta.url));
let server: Awaited<ReturnType<typeof serveFolder>>;

beforeAll(async () => {
  const outDir = join(launcher.folder, 'suites');
  const alias = {
    vitest: `${testing}vitest-in-worker.ts`,
    'real-vitest': fileURLToPath(
      new URL('../../node_modules/vitest/dist/index.js', import.meta.url),
    ),
  };
  const output = { entryFileNames: 'suites.js' };
  await build({
    ...{ root: testing, configFile: false, logLevel: 'error', resolve: { alias } },
    build: {
      outDir,
      minify: false,
      rolldownOptions: { input: `${testing}acceptance-worker.ts`, output },
    },
  });
  writeFileSync(join(outDir, 'index.html'), '<!doctype html>');
  server = await serveFolder(outDir, 0);
});

afterAll(() => server.close());

test.each([
  ['localhost', 'everything'],
  ['plain.test', 'membership'],
])('the suites pass on %s, where the browser keeps %s', async (host, retention) => {
  const { page } = (await openPhone(`http://${host}:${server.port}/`)).app;
  const result = await page.evaluate(
    () =>
      new Promise<{ count: number }>((resolve, reject) => {
        const worker = new Worker('suites.js', { type: 'module' });
        worker.addEventListener('message', ({ data }) => resolve(data));
        worker.addEventListener('error', ({ message }) => reject(new Error(message)));
      }),
  );
  expect(result).toEqual({ retention, count: result.count, failures: [] });
  expect(result.count).toBeGreaterThan(40);
});

test.runIf(has('root on Linux'))(
  'a full disk loses neither the membership nor the history',
  async () => {
    const disk = join(launcher.folder, 'disk');
    const ballast = join(disk, 'videos');
    const undo = new CleanupStack();
    mkdirSync(disk);
    undo.add('umount', '-l', disk);
    try {
      execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${DISK_BYTES}`, 'lockstep-test', disk]);
      const { ada, restart, url } = await groupAtPageServer('localhost');
      const phone = await openPhone(url, { profile: disk });
      const { composer, page } = phone.app;
      await phone.join('Ben');
      await phone.say('final');
      await expect.poll(() => phone.app.messages('final')).toEqual(['final']);
      await ada.close();
      await phone.say('unsent');
      await expect.poll(() => shownTexts(phone)).toEqual(['final', 'unsent']);

      // Any write may be the one that fails.
      launcher.console.provokes(/./);
      // Repeated, because the browser frees a little space now and then.
      let sentences = 400;
      const typeOnFullDisk = async (): Promise<boolean> => {
        expect(() => appendFileSync(ballast, Buffer.alloc(DISK_BYTES))).toThrow(/ENOSPC/);
        await page.keyboard.press('ControlOrMeta+a');
        await page.keyboard.insertText('We walk along the river. '.repeat(sentences++));
        return page.getByText(t.errors.notSaved).isVisible();
      };
      await composer.focus();
      await expect.poll(typeOnFullDisk, { interval: 2_000 }).toBe(true);
      expect(await page.evaluate(() => indexedDB.databases())).toHaveLength(1);

      rmSync(ballast);
      await page.reload();
      await page.waitForFunction(() => 'lockstep' in window);
      expect(await page.evaluate('lockstep.getApp({}).then(({ groups }) => groups.length)')).toBe(
        1,
      );
      await phone.say('afterwards');
      const all = ['final', 'unsent', 'afterwards'];
      await expect.poll(() => shownTexts(phone)).toEqual(all);
      const back = await restart();
      await expect.poll(() => finalTexts(back)).toEqual(all);
      expect(back.status().members).toHaveLength(2);
    } finally {
      await undo.now();
    }
  },
);
