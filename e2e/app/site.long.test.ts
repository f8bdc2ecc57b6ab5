/**
 * The website as an invitee without the app sees it: with and without JavaScript, on a small screen, and in German. The
 * URL fragment stays in the browser, and the site makes no third-party requests.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { CDPSession, Page } from '@playwright/test';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { formatInvite } from '../../main/peer/keys/invite.ts';
import { createInvite, bearerInviteOf } from '../../main/peer/keys/invite.ts';
import { founder, testGroup, ticketBy } from '../../main/peer/keys/testing/groups.ts';
import { buildSite } from '../../scripts/lib/build-site.mjs';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { must } from '../../shared/util/assert.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import { siteGerman } from '../../web/site/i18n/de.ts';
import { axeViolations } from './axe.ts';
import { launcher } from './launcher-per-file.ts';

const BYTES_MAX = 300_000;
/** The viewport of a small laptop, pixels. */
const LAPTOP_HEIGHT = 650;
const folder = join(launcher.folder, 'site');
const link = formatInvite({
  ...{ groupId: testGroup.id, bearerInvite: ticketBy(founder), seeds: ['1:192.168.1.11:6001'] },
  ...{ groupName: '<b>Lake</b> weekend', inviterName: 'Ada' },
});

let server: Server;
let site: string;
let page: Page;
let browser: CDPSession;
const complaints: string[] = [];
/** Paths requested from this server, and URLs requested from other origins. */
const asked: string[] = [];

beforeAll(async () => {
  await buildSite(folder, {
    site: 'https://chat.example',
    releases: 'https://github.com/choir/lockstep/releases/latest',
  });
  server = createServer(({ url = '' }, response) => {
    asked.push(url);
    const path = new URL(url, 'http://localhost').pathname;
    const type = /\.(?:png|webp)$/.test(path) ? 'image/*' : 'text/html';
    response.writeHead(200, { 'content-type': type });
    const file = join(folder, path, path.endsWith('/') ? 'index.html' : '');
    response.end(readFileSync(existsSync(file) ? file : join(folder, '404.html')));
  });
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
  site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const app = await launcher.browse('about:blank');
  ({ page } = app);
  browser = await page.context().newCDPSession(page);
  page.on('request', (request) => {
    if (!request.url().startsWith(`${site}/`)) asked.push(request.url());
  });
  page.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text());
  });
});

afterAll(() => server.close());

interface Visitor {
  readonly languages?: string;
  /** Viewport size, pixels. */
  readonly width?: number;
  readonly hasScripts?: boolean;
  readonly system?: string;
}

async function visit(
  address: string,
  {
    hasScripts = true,
    languages = 'en-US',
    system = 'Windows NT 10.0; Win64; x64',
    width = 1280,
  }: Visitor = {},
): Promise<void> {
  await browser.send('Emulation.setScriptExecutionDisabled', { value: !hasScripts });
  const userAgent = `Mozilla/5.0 (${system}) Chrome/143.0.0.0`;
  await browser.send('Emulation.setUserAgentOverride', { userAgent, acceptLanguage: languages });
  await page.setViewportSize({ width, height: 800 });
  await page.goto('about:blank');
  await page.goto(address);
}

/** A text of the site with the names of the invitation in it. */
function filled(text: string): string {
  return text.replace('{by}', 'Ada').replace('{group}', '<b>Lake</b> weekend');
}

/** The last instruction for getting past a system's warning. */
function lastStep({ steps }: typeof siteEnglish.downloads.asks.mac): string {
  const { press, words } = must(steps.at(-1), 'a warning has steps');
  return words.replace('{press}', press);
}

/** How far the page's elements overflow the viewport, pixels. */
function beyond(): Promise<number> {
  return page.evaluate(() => Math.max(0, document.documentElement.scrollWidth - innerWidth));
}

test('the invitation page names the inviter and the group, and copies the whole link', async () => {
  await visit(invitationPageUrl(site, link));
  await page.getByRole('heading', { name: filled(siteEnglish.invitation.byNameNamed) }).waitFor();
  const download = page.getByRole('link', { name: siteEnglish.downloads.files.windows.long });
  expect(await download.getAttribute('href')).toMatch(/\/download\/v[\d.]+\/Lockstep-.+\.exe$/);
  const open = page.getByRole('link', { name: siteEnglish.invitation.openButton });
  expect(await open.getAttribute('href')).toBe(link);
  await page.getByText(siteEnglish.invitation.paste).click();
  await page.getByRole('button', { name: siteEnglish.invitation.copyButton }).click();
  await page.getByText(siteEnglish.invitation.copied).waitFor();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(link);
  expect(await axeViolations({ page })).toEqual([]);
});

test("after the download the site explains the system's warning and what to click", async () => {
  await visit(invitationPageUrl(site, link), { width: 360 });
  await page.evaluate(() => addEventListener('click', (event) => event.preventDefault()));
  await page.getByRole('link', { name: siteEnglish.downloads.files.windows.long }).click();
  await page.getByText(lastStep(siteEnglish.downloads.asks.windows)).waitFor();
  await page.getByText(siteEnglish.downloads.smartAppControl).waitFor();
  await page.getByText(filled(siteEnglish.downloads.unsure)).filter({ visible: true }).waitFor();
  expect([await beyond(), await axeViolations({ page })]).toEqual([0, []]);
});

test('on a Mac the site names the supported Macs before the download, and then every step', async () => {
  await visit(invitationPageUrl(site, link), { system: 'Macintosh; Intel Mac OS X 10_15_7' });
  await page.getByText(siteEnglish.downloads.whichMacs).waitFor();
  await page.evaluate(() => addEventListener('click', (event) => event.preventDefault()));
  await page.getByRole('link', { name: siteEnglish.downloads.files.mac.long }).click();
  await page.getByText(lastStep(siteEnglish.downloads.asks.mac)).waitFor();
});

test('on a phone the site offers to share the link, and notes if it works on one network only', async () => {
  await visit(invitationPageUrl(site, link), { system: 'Linux; Android 14; Mobile', width: 360 });
  await page.getByRole('button', { name: siteEnglish.invitation.sendButton }).waitFor();
  await page.getByText(siteEnglish.invitation.onlyNear).waitFor();
  expect([await beyond(), await axeViolations({ page })]).toEqual([0, []]);
});

test('a laptop shows both steps at once', async () => {
  await visit(invitationPageUrl(`${site}/de`, link));
  const open = await page
    .getByRole('link', { name: siteGerman.invitation.openButton })
    .boundingBox();
  expect((open?.y ?? Infinity) + (open?.height ?? 0)).toBeLessThan(LAPTOP_HEIGHT);
});

test('the German site works on a small screen, also without JavaScript', async () => {
  await visit(invitationPageUrl(site, link), { languages: 'de-AT,en', width: 360 });
  const title = filled(siteGerman.invitation.byNameNamed);
  await page.getByRole('heading', { name: title }).waitFor();
  expect(await beyond()).toBe(0);
  await visit(invitationPageUrl(`${site}/de`, link), { width: 360, hasScripts: false });
  await page.getByText(siteGerman.invitation.byHand).waitFor();
  await page.getByRole('link', { name: siteGerman.downloads.files.windows.short }).waitFor();
  await page.getByRole('link', { name: siteGerman.downloads.files.debian.short }).waitFor();
  expect(await page.getByRole('button').count()).toBe(0);
  expect(await beyond()).toBe(0);
});

test('the site reports a truncated invitation, and whom to ask', async () => {
  await visit(invitationPageUrl(site, link.slice(0, -5)));
  await page.getByRole('alert').getByText(siteEnglish.invitation.damagedWords).waitFor();
  expect(await page.getByText(siteEnglish.invitation.openButton).isVisible()).toBe(false);
});

test('a phone is asked for no name and offered no download if its link is cut or has expired', async () => {
  const linkUntil = (until: number): string =>
    formatInvite({
      ...{ groupId: testGroup.id, groupName: 'Lake', seeds: [], relays: ['wss://relay.test'] },
      bearerInvite: bearerInviteOf(founder, createInvite(founder, { until, uses: 0 })),
    });
  const { damaged, expired, get, name, restore } = siteEnglish.invitation;
  const phone = { system: 'Linux; Android 14; Mobile', width: 360 };
  for (const [bad, title] of [
    [link.slice(0, -5), damaged],
    [linkUntil(Date.now() - 60_000), expired],
  ] as const) {
    await visit(invitationPageUrl(site, bad), phone);
    await page.getByRole('heading', { name: title }).waitFor();
    expect(await page.getByRole('heading', { name: get }).count()).toBe(0);
    expect(await page.getByRole('textbox').count()).toBe(0);
  }
  expect(await page.getByRole('link', { name: restore }).getAttribute('href')).toBe('../app/');
  await visit(invitationPageUrl(site, linkUntil(Date.now() + 3_600_000)), phone);
  await page.getByRole('textbox', { name }).waitFor();
});

test('the front page has a picture and the download, and the whole site is small', async () => {
  await visit(`${site}/`, { width: 360 });
  await page.getByRole('link', { name: siteEnglish.downloads.files.windows.long }).waitFor();
  const sources = page.getByRole('link', { name: siteEnglish.source });
  expect(await sources.getAttribute('href')).toBe('https://github.com/choir/lockstep');
  await page.getByRole('figure', { name: siteEnglish.front.example }).waitFor();
  const picture = page.getByRole('img', { name: siteEnglish.front.picture });
  expect(await picture.evaluate((image: HTMLImageElement) => image.decode())).toBeUndefined();
  expect([await beyond(), await axeViolations({ page })]).toEqual([0, []]);
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    // The browser peer has its own limit, in browser-site.long.test.ts.
    .filter((file) => !/^(playground|app)/.test(file))
    .map((file) => statSync(join(folder, file)))
    .filter((file) => file.isFile());
  expect(files.reduce((sum, { size }) => sum + size, 0)).toBeLessThan(BYTES_MAX);
});

test('the site makes no third-party requests and sends no secret to the server', () => {
  expect(
    asked.filter((url) => !/^\/(?:de\/)?(?:join\/)?(?:pictures\/\w+\.webp|icon\.png)?$/.test(url)),
  ).toEqual([]);
  expect(complaints).toEqual([]);
});

test.each([
  ['a click id', `?fbclid=Zx81k#${link}`],
  ['a bracket at its end', `#${link}>`],
  ['an encoded #', `%23${link}`],
])('an invitation with %s opens in the visitor’s language', async (_, rest) => {
  await visit(`${site}/join/${rest}`, { languages: 'de-DE' });
  const title = filled(siteGerman.invitation.byNameNamed);
  await expect.poll(() => page.getByRole('heading', { name: title }).isVisible()).toBe(true);
});

test("the installed app's id is the site's path, so two sites on one host are two apps", async () => {
  const other = join(launcher.folder, 'choir');
  await buildSite(other, { site: 'https://chat.example/choir', releases: null });
  for (const name of ['manifest.webmanifest', 'home-screen.webmanifest']) {
    const ids = [folder, other].map(
      (one) => JSON.parse(readFileSync(join(one, 'app', name), 'utf8')).id,
    );
    expect(ids.map((id) => new URL(id, 'https://chat.example').pathname)).toEqual(['/', '/choir/']);
  }
});
