/**
 * The playground in a browser, from a file and from a web server: the tour, shared runs, and no network requests. Uses
 * Debian's Chromium if installed, else Electron's.
 */
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { type Server, createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, type Page, chromium } from '@playwright/test';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { root } from '../../scripts/lib/paths.mjs';
import { pageWithRecording } from '../../shared/trace/recording.ts';
import { teachingGerman } from '../../teaching/i18n/de.ts';
import { judgedRun } from '../../teaching/playground/testing/judged-run.ts';
import { tour } from '../../teaching/playground/tour.ts';
import { teachingEnglish as protocol } from '../../teaching/i18n/en.ts';
import { axeViolations } from './axe.ts';
import { WINDOW_TIMEOUT_MS } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { lostElection, MAY_I_LEAD, QUORUM_STORED } from './story-texts.ts';

const file = join(root, 'dist', 'playground', 'index.html');

let server: Server | null = null;
let browser: Browser | null = null;
let page: Page;
/** Unexpected output of the page since it was opened. */
const complaints: string[] = [];

beforeAll(async () => {
  const executablePath = '/usr/bin/chromium';
  if (existsSync(executablePath)) {
    browser = await chromium.launch({ executablePath });
    page = await browser.newPage();
    page.setDefaultTimeout(WINDOW_TIMEOUT_MS);
  } else {
    ({ page } = await launcher.browse('about:blank'));
  }
  page.on('pageerror', (error) => complaints.push(String(error)));
  page.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text());
  });
});

afterAll(async () => {
  await browser?.close();
  server?.close();
});

/** Opens a page in a window of usual size. */
async function open(address: string): Promise<void> {
  await page.setViewportSize({ width: 1280, height: 800 });
  complaints.length = 0;
  await page.goto(address);
}

/** The address of a web server that has this one page, below a folder as on a course's site. */
async function serve(): Promise<string> {
  const page = readFileSync(file);
  const serving = createServer((request, response) => {
    const isPage = request.url === '/course/';
    response.writeHead(isPage ? 200 : 404, { 'content-type': 'text/html' });
    response.end(isPage ? page : '');
  });
  server = serving;
  await new Promise<void>((resolve) => void serving.listen(0, '127.0.0.1', resolve));
  return `http://127.0.0.1:${(serving.address() as AddressInfo).port}/course/`;
}

test('from a file: the first step of the tour by keyboard, message by message', async () => {
  await open(pathToFileURL(file).href);
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  const story = page.getByRole('region', { name: protocol.story });
  await page.getByRole('combobox', { name: protocol.speed }).selectOption(protocol.speeds[1] ?? '');
  await page
    .getByRole('button', { name: protocol.crash('Cleo') })
    .last()
    .focus();
  await page.keyboard.press('Enter');
  await story.getByText(`${protocol.elections.result('Ben', true)}.`).waitFor();
  await page.keyboard.press('Home');
  await story
    .getByText(`${protocol.elections.result('Ben', true)}.`)
    .waitFor({ state: 'detached' });
  const caption = page.getByText(protocol.arrow('Ben', 'Ada'));
  while (!(await caption.isVisible())) await page.keyboard.press('ArrowRight');
  expect(await page.getByText(MAY_I_LEAD, { exact: true }).count()).toBeGreaterThan(0);
  // Without this message Ada never learns that Ben is a candidate.
  await page.keyboard.press('Delete');
  await story.getByText(lostElection('Ben', 'Ada')).waitFor();
  expect(await axeViolations({ page })).toEqual([]);
  expect(requests).toEqual([]);
  expect(complaints).toEqual([]);
});

test('in projector mode every button can be clicked', async () => {
  await open(pathToFileURL(file).href);
  await page.setViewportSize({ width: 853, height: 533 });
  await page.getByRole('button', { name: protocol.free.title }).click();
  const ofPeers = page.locator('.lane-act');
  await expect.poll(() => ofPeers.count()).toBe(20);
  // A trial click detects whether another element covers the button.
  for (const button of await ofPeers.all()) await button.click({ trial: true });
  await page.getByRole('checkbox', { name: protocol.asText }).click({ trial: true });
});

test('from a web server: a link opens the same run at the same moment', async () => {
  await open(await serve());
  await page.getByRole('button', { name: protocol.free.title }).click();
  await page.getByRole('button', { name: protocol.say('Ada') }).click();
  await page.getByRole('textbox').fill('is this on?');
  await page.keyboard.press('Enter');
  const story = page.getByRole('region', { name: protocol.story });
  const final = story.getByText(QUORUM_STORED);
  while (!(await final.isVisible()))
    await page.getByRole('button', { name: protocol.stepOn }).click();
  const told = await story.innerText();
  await page.getByRole('button', { name: protocol.share }).click();
  await page
    .getByRole('status')
    .getByText(new RegExp(`${protocol.copied}|${protocol.inAddress}`))
    .waitFor();
  const link = page.url();
  await page.goto('about:blank');
  await page.goto(link);
  await final.waitFor();
  expect(await story.innerText()).toBe(told);
  await page.goto(link.slice(0, -8));
  await page.reload();
  await page.getByRole('alert').getByText(protocol.damaged.link).waitFor();
  // The message outlasts a change of layout, and ends when a run opens.
  await page.setViewportSize({ width: 360, height: 740 });
  await page.getByRole('button', { name: protocol.more }).waitFor();
  expect(await page.getByRole('alert').isVisible()).toBe(true);
  await page.goto(link);
  await page.getByRole('alert').waitFor({ state: 'detached' });
});

test('by keyboard: few tab stops, and the focus stays after each action', async () => {
  await open(pathToFileURL(file).href);
  const { keyboard } = page;
  const focused = (): Promise<string | null | undefined> =>
    page.evaluate(() => document.activeElement?.ariaLabel);
  await page.getByRole('button', { name: protocol.free.title }).press('Enter');
  await page.getByRole('button', { name: protocol.say('Ada') }).press('Enter');
  await keyboard.press('Enter');
  await expect.poll(focused).toBe(protocol.say('Ada'));
  await keyboard.press('ArrowRight');
  await keyboard.press('Enter');
  await expect.poll(focused).toBe(protocol.start('Ada'));
  await keyboard.press('Enter');
  await expect.poll(focused).toBe(protocol.crash('Ada'));

  let stops = 0;
  do {
    await keyboard.press('Tab');
    stops += 1;
  } while ((await focused()) !== protocol.crash('Ada') && stops < 100);
  expect(stops).toBeLessThan(24);

  await page.getByRole('tab', { name: protocol.tabs.links }).press('Enter');
  await page.getByRole('button', { name: protocol.cut('Ada', 'Ben') }).press('ArrowLeft');
  await keyboard.press('Enter');
  await expect.poll(focused).toBe(protocol.mend('Ada', 'Emil'));
  const language = page.getByRole('combobox', { name: protocol.language });
  await language.press('ArrowDown');
  await expect.poll(focused).toBe(teachingGerman.language);
  await page.getByRole('button', { name: teachingGerman.mend('Ada', 'Emil') }).waitFor();
  await page.getByRole('button', { name: teachingGerman.crash('Ada') }).waitFor();
  expect(await axeViolations({ page })).toEqual([]);
  expect(complaints).toEqual([]);
});

test('each step of the tour does what its buttons say, in German, too', async () => {
  expect(statSync(file).size).toBeLessThan(1_000_000);
  await open(pathToFileURL(file).href);
  await page.getByRole('combobox', { name: protocol.language }).selectOption(protocol.languages.de);
  const story = page.getByRole('region', { name: teachingGerman.story });
  for (const [at, { id, tries }] of tour().entries()) {
    const words = teachingGerman.lessons[id];
    await page.getByRole('heading', { name: words.title }).waitFor();
    for (const place of tries.keys()) {
      const told = await story.innerText();
      await page.locator('.lesson-tries button').nth(place).click();
      await expect.poll(() => story.innerText()).not.toBe(told);
    }
    await page.getByText(words.question).click();
    await page.getByText(words.answer).waitFor();
    if (at < tour().length - 1)
      await page.getByRole('button', { name: teachingGerman.next, exact: true }).click();
  }
  expect(complaints).toEqual([]);
});

test('on a phone: one panel at a time, with every control reachable by touch', async () => {
  await open(pathToFileURL(file).href);
  await page.setViewportSize({ width: 360, height: 740 });
  await page.getByRole('button', { name: protocol.more }).click();
  await page.getByRole('combobox', { name: protocol.speed }).selectOption(protocol.speeds[1] ?? '');
  await page.getByRole('button', { name: protocol.close }).click();
  await page.getByRole('button', { name: protocol.crash('Cleo') }).click();
  const [, writes = ''] = protocol.lessons.bully.tries;
  await page.getByRole('button', { name: writes }).click();
  await page.getByRole('heading', { name: protocol.lessons.bully.question }).waitFor();
  expect(await axeViolations({ page })).toEqual([]);
  for (const size of [
    { width: 360, height: 740 },
    { width: 740, height: 360 },
  ]) {
    await page.setViewportSize(size);
    const parts = await page.locator('.phone-tabs').getByRole('tab').all();
    // The last one has parts of its own.
    for (const part of [
      ...parts,
      ...(await page
        .getByRole('tab', {
          name: new RegExp(`^(${protocol.tabs.elections}|${protocol.tabs.links})$`),
        })
        .all()),
    ]) {
      await part.click();
      expect(await page.evaluate(troubleOnPhone), await part.innerText()).toEqual([]);
    }
  }
  expect(complaints).toEqual([]);
});

test('in German on a phone, no text of the tour is cut off', async () => {
  await open(pathToFileURL(file).href);
  await page.getByRole('combobox', { name: protocol.language }).selectOption(protocol.languages.de);
  await page.setViewportSize({ width: 360, height: 740 });
  const { lesson, logs, peers } = teachingGerman.parts;
  const clipped = (): Promise<string[]> =>
    page
      .locator('.phone :is(button, .cell, .guide-text)')
      .evaluateAll((elements) =>
        elements
          .filter(
            (each) =>
              each.scrollWidth > each.clientWidth + 1 || each.scrollHeight > each.clientHeight + 2,
          )
          .map((each) => each.outerHTML),
      );
  for (const [at, { id }] of tour().entries()) {
    if (at > 0) await page.getByRole('button', { name: teachingGerman.next, exact: true }).click();
    for (const name of [lesson, logs, peers]) {
      await page.getByRole('tab', { name }).click();
      expect(await clipped(), `${id}, ${name}`).toEqual([]);
    }
  }
});

test('a judged run opens on the diagram at its failure, in the language of its link', async () => {
  const judged = join(launcher.folder, 'judged.html');
  writeFileSync(judged, pageWithRecording(readFileSync(file, 'utf8'), judgedRun()));
  await open(`${pathToFileURL(judged).href}?de`);
  const { program } = teachingGerman;
  await page.getByRole('heading', { name: program.failed(2) }).waitFor();
  const drawn = (text: string) => page.locator('.drawing text').getByText(text, { exact: true });
  await drawn('no OK came').waitFor();
  await page.getByRole('button', { name: 'SUBMIT', exact: true }).click();
  await drawn('SUBMIT').waitFor({ state: 'detached' });
  await drawn('ORDER').first().click();
  await page.getByText('{"type":"ORDER","seq":1,"texts":["tea"]}').waitFor();
  expect(await axeViolations({ page })).toEqual([]);
  await page.setViewportSize({ width: 360, height: 740 });
  await page.getByRole('button', { name: teachingGerman.toStart }).click();
  await page.getByRole('button', { name: program.toFault }).click();
  await page.locator('.fault-mark').waitFor();
  expect(complaints).toEqual([]);
});

/** Lists elements that are too small to touch or read, or that overflow the screen. Runs in the browser. */
function troubleOnPhone(): readonly string[] {
  const shown = [...document.body.querySelectorAll('*')].filter((element) => {
    const { height, width } = element.getBoundingClientRect();
    return height > 1 && width > 1;
  });
  return shown.flatMap((element) => {
    const { height, left, right, width } = element.getBoundingClientRect();
    const isTouched = element.matches('button, select, summary, input');
    const hasText = [...element.childNodes].some(
      (node) => node.nodeType === Node.TEXT_NODE && node.textContent?.trim() !== '',
    );
    const trouble = [
      isTouched && Math.min(height, width) < 44 && 'too small to touch',
      hasText && Number.parseFloat(getComputedStyle(element).fontSize) < 14 && 'too small to read',
      (left < -1 || right > innerWidth + 1) && 'beside the screen',
    ];
    return trouble.flatMap((each) => (each === false ? [] : [`${each}: ${element.outerHTML}`]));
  });
}
