/**
 * `npx node bench/diagram.ts` (after `npm run build`): measures the protocol diagram's frame times with 10,000 protocol
 * messages between five peers, excluding heartbeats. It opens such a recording in the playground, in Debian's Chromium.
 */
import './set-up.ts';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Page, chromium } from '@playwright/test';
import { root } from '../scripts/lib/paths.mjs';
import type { TraceEvent } from '../shared/trace/events.ts';
import { serializeRecording } from '../shared/trace/recording.ts';
import { InteractiveRun } from '../shared/sim/interactive.ts';
import { scratchFolder } from './scratch.ts';

const PROTOCOL_MESSAGES = 10_000;
/** Animation frames timed per measurement. */
const ANIMATION_FRAMES = 180;

const folder = scratchFolder();
const browser = await chromium.launch({ executablePath: '/usr/bin/chromium' });
try {
  const file = join(folder, 'recording.jsonl');
  writeFileSync(file, serializeRecording(recordRun()));
  const page = await browser.newPage({ viewport: { width: 1280, height: 860 } });
  await page.goto(pathToFileURL(join(root, 'dist', 'playground', 'index.html')).href);
  const begun = performance.now();
  await page.locator('input[type=file]').setInputFiles(file);
  await page.getByText('A recorded run').waitFor();
  console.log(`opens in ${(performance.now() - begun).toFixed(0)} ms`);
  await page.keyboard.press('End');
  await measure(page, 'scrolling', -40);
  const time = page.getByRole('slider', { name: 'Time' });
  await time.fill(String(Number(await time.getAttribute('max')) * 0.9));
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('real time');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await measure(page, 'playing in real time');
  await page.getByRole('button', { name: 'signs of life' }).click();
  await measure(page, 'the same with signs of life');
} finally {
  await browser.close();
}

/** A recording in which five peers send messages and the leader occasionally dies and returns. */
function recordRun(): readonly TraceEvent[] {
  const facts: TraceEvent[] = [];
  let frames = 0;
  const names = ['Ada', 'Ben', 'Cleo', 'Dina', 'Emil'];
  const play = new InteractiveRun({ seed: 1, names }, (fact) => {
    facts.push(fact);
    if (fact.kind === 'sent' && fact.content.kind !== 'heartbeat') frames += 1;
  });
  play.runTo(1_500);
  for (let n = 1; frames < PROTOCOL_MESSAGES; n++) {
    play.act({ kind: 'say', host: n % names.length, text: `message ${n}` });
    play.runTo(play.now + 120);
    if (n % 100 !== 0) continue;
    play.act({ kind: 'crash', host: 4, power: false, survivors: 0 });
    play.runTo(play.now + 1_500);
    play.act({ kind: 'start', host: 4 });
    play.runTo(play.now + 1_500);
  }
  return facts;
}

/** Prints the time between animation frames while the diagram scrolls `by` pixels per frame. */
async function measure(page: Page, what: string, by = 0): Promise<void> {
  const gaps = await page.evaluate(
    async ([frameCount, step]) => {
      const scroller = document.querySelector('.diagram-scroller');
      const found: number[] = [];
      let last = performance.now();
      while (found.length < frameCount) {
        scroller?.scrollBy(0, step);
        const now = await new Promise<number>((resolve) => requestAnimationFrame(resolve));
        found.push(now - last);
        last = now;
      }
      return found.sort((a, b) => a - b);
    },
    [ANIMATION_FRAMES, by] as const,
  );
  const at = (part: number): string =>
    (gaps[Math.floor(part * (ANIMATION_FRAMES - 1))] ?? 0).toFixed(0);
  console.log(
    `${what}: a picture every ${at(0.5)} ms, 95 % within ${at(0.95)}, all within ${at(1)}`,
  );
}
