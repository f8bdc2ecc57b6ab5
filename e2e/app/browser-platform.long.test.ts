/** The acceptance suites of `#platform/*` in a browser's worker: with OPFS, and on plain http without it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { serveFolder } from '../../scripts/lib/serve-folder.mjs';
import { launcher } from './launcher-per-file.ts';
import { Phone } from './phone.ts';

const testing = fileURLToPath(new URL('../../web/peer/testing/', import.meta.url));
let server: Awaited<ReturnType<typeof serveFolder>>;
let phone: Phone;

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
  phone = await Phone.open(launcher, 'about:blank');
});

afterAll(() => server.close());

test.each([
  ['localhost', 'everything'],
  ['plain.test', 'membership'],
])('the suites pass on %s, where the browser keeps %s', async (host, retention) => {
  const { page } = phone.app;
  await page.goto(`http://${host}:${server.port}/`);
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
