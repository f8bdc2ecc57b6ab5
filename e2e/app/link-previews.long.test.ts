/** Link previews in real windows. All requests go to the test's own server on loopback. */
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createCertificate } from '../../main/platform/network/certificate.ts';
import { t } from '../../shared/i18n/texts.ts';
import { axeViolations } from './axe.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-test.ts';
import { formGroupOfTwo } from './two-people.ts';

const PAGE = `<!doctype html><html><head><meta charset="utf-8"><title>Not this one</title>
<meta property="og:title" content="Lake cabin &ndash; five beds, a boat &amp; a stove">
<meta property="og:site_name" content="Cabins by the water"><meta property="og:image" content="/lake.png">
<script>document.title = 'nor this one'</script></head><body></body></html>`;

const LONG = `The longest title that anybody has ever given to a page about cabins by the water${' and so on'.repeat(20)}`;

let server: Server;
let port = 0;
let picture: Buffer = Buffer.alloc(0);
/** The requests that the server received, and their senders. */
const asked: string[] = [];

beforeEach(async () => {
  asked.length = 0;
  server = createServer(createCertificate(), ({ headers, url = '' }, response) => {
    asked.push(`${headers.host}${url}`);
    if (url === '/lake.png') response.end(picture);
    else if (url === '/plain') response.end(`<title>${LONG}</title>`);
    else response.setHeader('content-type', 'text/html').end(PAGE);
  });
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  ({ port } = server.address() as AddressInfo);
});

afterEach(() => void server.close());

/** Redirects this app's DNS lookups, and its connections to port 443, to the test's server. */
async function leadToServer({ electron }: AppDriver): Promise<void> {
  await electron.evaluate((_, port) => {
    const tls = process.getBuiltinModule('node:tls');
    const { connect } = tls;
    const server = { host: '127.0.0.1', port, rejectUnauthorized: false };
    Object.assign(tls, {
      connect: (options: { readonly port?: number }) =>
        connect(options.port === 443 ? { ...options, ...server } : options),
    });
    Object.assign(process.getBuiltinModule('node:dns/promises'), {
      lookup: async () => [{ address: '93.184.215.14', family: 4 }],
    });
  }, port);
}

async function openTwo(): Promise<readonly [AppDriver, AppDriver]> {
  const [ada, ben] = await Promise.all([launcher.open(), launcher.open()]);
  await leadToServer(ada);
  await leadToServer(ben);
  await formGroupOfTwo(ada, ben);
  return [ada, ben];
}

/** A picture as sites have them, 1200 pixels wide and 630 high. */
async function drawPicture({ page }: AppDriver): Promise<Buffer> {
  const bytes = await page.evaluate(async () => {
    const canvas = new OffscreenCanvas(1200, 630);
    const context = canvas.getContext('2d') as OffscreenCanvasRenderingContext2D;
    const sky = context.createLinearGradient(0, 0, 0, 630);
    for (const [at, colour] of ['#f7c873', '#d9715a', '#2b4a66'].entries()) {
      sky.addColorStop(at / 2, colour);
    }
    context.fillStyle = sky;
    context.fillRect(0, 0, 1200, 630);
    const blob = await canvas.convertToBlob({ type: 'image/png' });
    return [...new Uint8Array(await blob.arrayBuffer())];
  });
  return Buffer.from(bytes);
}

test('Ada adds a link preview, and Ben sees it without contacting the site', async () => {
  const [ada, ben] = await openTwo();
  picture = await drawPicture(ada);
  const field = ada.composer;
  const add = ada.page.getByRole('button', { name: t.links.add });
  const text = 'How about https://cabins.example/lake?beds=5';

  // No preview is offered unless the user has opted in.
  await field.fill(text);
  expect(await add.count()).toBe(0);
  await ada.openSettings('chats');
  await ada.page.getByRole('checkbox', { name: t.settings.linkPreviews }).check();
  await ada.saveScreenshots('link-settings');
  await ada.page.keyboard.press('Escape');
  await add.waitFor();
  await ada.saveScreenshots('link-offer');
  expect(asked).toEqual([]);
  await add.click();
  const toSend = ada.page.getByRole('group', { name: t.links.toSend });
  await toSend.getByText('Lake cabin – five beds, a boat & a stove').waitFor();
  expect(asked).toEqual(['cabins.example/lake?beds=5', 'cabins.example/lake.png']);
  await ada.saveScreenshots('link-to-send');
  expect(await axeViolations(ada)).toEqual([]);
  await field.press('Enter');
  for (const app of [ada, ben]) {
    const card = app.conversation.getByRole('link', { name: /^Lake cabin/ });
    await card.getByText('Cabins by the water').waitFor();
    const width = card.locator('img').evaluate((image: HTMLImageElement) => image.naturalWidth);
    expect(await width).toBeGreaterThan(60);
    await expect.poll(() => app.messages('final')).toEqual([text]);
  }
  await ben.saveScreenshots('link-preview');
  expect(await axeViolations(ben)).toEqual([]);
  expect(asked).toHaveLength(2);

  // The preview disappears when its URL is removed from the text. The next page has neither a picture nor a short name.
  await field.press('ArrowUp');
  await ada.say('Nothing there.');
  await ben.conversation.getByText('Nothing there.').waitFor();
  expect(await ben.conversation.getByRole('link').count()).toBe(0);
  await field.fill('https://www.cabins.example/plain');
  await add.click();
  await toSend.waitFor();
  await field.press('Enter');
  await ben.conversation.getByRole('link', { name: /^The longest title/ }).waitFor();
  await ben.page.setViewportSize({ width: 480, height: 800 });
  await ben.saveScreenshots('link-preview-narrow');
  expect([...ada.complaints, ...ben.complaints]).toEqual([]);
});
