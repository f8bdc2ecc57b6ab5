/**
 * `npx node bench/features/archives.ts`: the app imports a generated Slack export, indexes it, searches it beside a group of ordinary
 * messages with the same words, and deletes it. Linux only.
 *
 * Options: --messages N in the export, --channels N, --days N of each channel, --ordinary N messages in the other group.
 */
import '../set-up.ts';
import { statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AppLauncher } from '../../e2e/app/electron-app.ts';
import { freePort } from '../../e2e/free-port.ts';
import { makeAppData, PEOPLE, textOf, wordOf } from '../../e2e/long-history.ts';
import {
  peakMbOf,
  processorMsOf,
  processorMsOfAll,
  residentMbOf,
  untilIdle,
} from '../../e2e/usage.ts';
import { type Packed, zipOf } from '../../shared/archive/testing/exports.ts';
import { slackEntries, slackMessage } from '../../shared/archive/testing/slack-exports.ts';
import { t } from '../../shared/i18n/texts.ts';
import { Random } from '../../shared/util/random.ts';
import { readBenchOptions } from '../options.ts';
import { scratchFolder } from '../scratch.ts';

const { channels, days, messages, ordinary } = readBenchOptions({
  counts: { messages: 500_000, channels: 20, days: 1_000, ordinary: 500_000 },
});
const QUERIES = ['k', 'ka', 'kalo', 'alo', 'kalomi te', '"ka lo"', 'from:ben ka'];
/** Stands for the files that some exporters add, so that the ZIP file has 500 MB. */
const UPLOAD = { content: new Uint8Array(10_000_000), isStored: true };

/** Each message has the profile and the blocks that Slack repeats in it, and every fifth is a reply. */
function* exported(): Generator<Packed> {
  const chance = new Random(1);
  const words = Array.from({ length: 20_000 }, () => wordOf(chance));
  const names = Array.from({ length: channels }, (_, at) => `channel-${at}`);
  yield* slackEntries({
    'users.json': PEOPLE.map((name) => ({ id: name, name })),
    'channels.json': names.map((name) => ({ name })),
  });
  const perDay = Math.ceil(messages / channels / days);
  for (let day = 0; day < days; day++)
    for (const name of names) {
      const ofDay = Array.from({ length: perDay }, (_, at) => {
        const [text, user] = [textOf(chance, words), PEOPLE[at % PEOPLE.length]];
        const elements = [{ type: 'rich_text_section', elements: [{ type: 'text', text }] }];
        const minutes = (day + at / perDay / 2) * 1_440;
        return slackMessage(0, text, {
          user,
          ts: String(1.6e9 + minutes * 60),
          ...(at % 5 === 4 && { thread_ts: String(1.6e9 + day * 86_400) }),
          client_msg_id: crypto.randomUUID(),
          user_profile: {
            real_name: user,
            image_72: `https://avatars.example/${'0'.repeat(90)}.png`,
          },
          blocks: [{ type: 'rich_text', elements }],
        });
      });
      const date = new Date(1.6e12 + day * 86_400_000).toISOString().slice(0, 10);
      yield { name: `${name}/${date}.json`, content: JSON.stringify(ofDay, null, 4) };
    }
  for (let at = 0; at < 44; at++) yield { name: `__uploads/${at}.bin`, ...UPLOAD };
}

function report(what: string, value: string): void {
  console.log(`${what.padEnd(50)} ${value}`);
}

const folder = scratchFolder();
const zip = join(folder, 'export.zip');
// Slack packs one channel after the other.
writeFileSync(
  zip,
  zipOf([...exported()].sort((a, b) => String(a.name).localeCompare(String(b.name)))),
);
report('ZIP file', `${(statSync(zip).size / 1e6).toFixed(0)} MB`);
const data = join(folder, 'data');
await (await makeAppData(data, ordinary, await freePort())).close();

const launcher = new AppLauncher();
try {
  const app = await launcher.open({ data });
  const { electron, page } = app;
  page.setDefaultTimeout(600_000);
  const main = await electron.evaluate(() => process.pid);
  const renderer = await electron.evaluate(
    ({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.webContents.getOSProcessId() ?? 0,
  );
  await app.untilOpen();
  await untilIdle(main);
  await app.enterNewGroup('Lab');
  const group = await page.evaluate(async () => (await window.lockstep.getApp({})).selected ?? '');
  const timed = async (what: string, work: () => Promise<unknown>): Promise<void> => {
    const before = [performance.now(), processorMsOfAll(main), processorMsOf(renderer)];
    await work();
    const after = [performance.now(), processorMsOfAll(main), processorMsOf(renderer)];
    const [wall, all, own] = after.map((ms, at) => ((ms - (before[at] ?? 0)) / 1_000).toFixed(1));
    report(what, `${wall} s; processor ${all} s, of which the window ${own} s`);
  };

  await app.chooseInGroupMenu(t.commands.import);
  const memory = [renderer, main].map((pid) => {
    // Resets the peak.
    writeFileSync(`/proc/${pid}/clear_refs`, '5');
    return [pid, residentMbOf(pid)] as const;
  });
  const tasks = await page.evaluateHandle(() => {
    const durations = [0];
    new PerformanceObserver((list) =>
      durations.push(...list.getEntries().map(({ duration }) => duration)),
    ).observe({ type: 'longtask' });
    return durations;
  });
  await timed('import', async () => {
    await page.getByRole('dialog').getByLabel(t.importing.choose).setInputFiles(zip);
    await page.getByRole('button', { name: t.importing.slack.share(channels) }).click();
    report('', await page.locator('.import-summary').innerText());
  });
  report('longest task above 50 ms', `${Math.max(...(await tasks.jsonValue())).toFixed(0)} ms`);
  await timed('rest of the indexing', () => untilIdle(main));
  report(
    'more memory at the peak: window, main process',
    memory.map(([pid, before]) => `${(peakMbOf(pid) - before).toFixed(0)} MB`).join(', '),
  );

  for (const query of QUERIES) {
    const cells = await page.evaluate(
      async (args) => {
        const searches = [
          () => window.lockstep.search({ ...args, group: 'long', before: null }),
          () => window.lockstep.searchArchives(args),
        ];
        const results = [];
        for (const search of searches) {
          const times = [];
          let hits = 0;
          for (let run = 0; run < 21; run++) {
            const begun = performance.now();
            hits = (await search()).hits.length;
            times.push(performance.now() - begun);
          }
          results.push(`${times.sort((a, b) => a - b)[10]?.toFixed(1)} ms (${hits} hits)`);
        }
        return results;
      },
      { group, query, limit: 50 },
    );
    report(`median, ordinary / imported: ${query}`, cells.join(' / '));
  }

  await timed('one channel deleted and purged', async () => {
    await page.evaluate(
      async (args) => {
        const [hit] = (await window.lockstep.searchArchives(args)).hits;
        await window.lockstep.deleteMessage({ group: args.group, message: hit?.id ?? '' });
      },
      { group, query: 'k', limit: 1 },
    );
    await untilIdle(main);
  });
} finally {
  await launcher.close();
}
