/** Photos between a phone and a computer that are never online together. */
import type { Locator, Page } from '@playwright/test';
import { expect, test } from 'vitest';
import { sendPhoto } from '../../main/peer/mailbox/scenarios/testing/photos.ts';
import { quit } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { t } from '../../shared/i18n/texts.ts';
import { payloadOf } from '../../shared/record/payload.ts';
import { axeViolations } from './axe.ts';
import { groupOnSite } from './browser-peer.ts';
import { launcher } from './launcher-per-file.ts';
import { Phone } from './phone.ts';

/** A grainy JPEG of a timetable, too large for any record. */
async function photo(page: Page): Promise<Buffer> {
  const url = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 3000, height: 2250 });
    const context = canvas.getContext('2d') as CanvasRenderingContext2D;
    for (let i = 0; i < 90_000; i++) {
      context.fillStyle = `hsl(${60 + i / 900} 40% ${70 + ((i * i) % 7)}%)`;
      context.fillRect((i % 300) * 10, Math.floor(i / 300) * 10, 10, 10);
    }
    Object.assign(context, { fillStyle: '#111', font: '110px sans-serif' });
    for (let i = 0; i < 9; i++)
      context.fillText(
        `Bus ${41 + i} to Seeweg, ${7 + i}:${15 + 4 * i}, platform ${i + 1}`,
        300,
        300 + 210 * i,
      );
    return canvas.toDataURL('image/jpeg');
  });
  return Buffer.from(url.slice(url.indexOf(',') + 1), 'base64');
}

function widthOf(image: Locator): Promise<number> {
  return image.evaluate((element: HTMLImageElement) => element.naturalWidth);
}

test('a photo is readable on both sides by mail alone', async () => {
  const { ada, restart, url } = await groupOnSite(launcher);
  const phone = await Phone.open(launcher, url);
  const { conversation, page } = phone.app;
  await phone.accept('Mia');
  await phone.app.untilOpen();
  await ada.stop();
  const file = { name: 'bus.jpg', mimeType: 'image/jpeg', buffer: await photo(page) };
  await page.locator('input[type=file]').first().setInputFiles(file);
  await phone.say('The bus');
  // A real encoder's thumbnail tells that the photo needs no checkerboard.
  const sent = conversation.getByRole('img', { name: /bus\.jpg/ });
  expect(await sent.getAttribute('data-opaque')).toBe('true');

  const back = await restart();
  const received = async () =>
    (await back.history.entries(1, 100)).flatMap(({ body }) => {
      const payload = payloadOf(body);
      return payload.kind === 'reduced-picture' ? [payload.picture] : [];
    });
  await expect.poll(received).toHaveLength(1);
  // A headless peer encodes no pictures, so Ada answers with the same one.
  const [reduced] = await received();
  await sendPhoto(back, 'Mine', reduced);
  await quit(back);

  const shown = conversation.locator('[data-own="false"] .picture-reduced');
  await expect.poll(() => widthOf(shown)).toBeGreaterThan(0);
  expect(await widthOf(shown)).toBeGreaterThanOrEqual(800);
  const own = conversation.getByRole('article').filter({ hasText: 'The bus' });
  await own.locator('[data-tick="delivered"]').waitFor();
  await phone.app.saveScreenshots('phone-photo-by-mail');
  await phone.tap(conversation.getByRole('button', { name: /Mine\.jpg/ }));
  const viewer = page.getByRole('dialog');
  await expect
    .poll(() => widthOf(viewer.getByRole('img', { name: /Mine\.jpg/ })))
    .toBe(await widthOf(shown));
  // The note appears after a second.
  await viewer
    .getByText(t.delivery.download.needsConnection)
    .evaluate((note) => note.getAnimations().forEach((one) => one.finish()));
  await phone.app.saveScreenshots('phone-photo-viewer');
  expect(await axeViolations(phone.app)).toEqual([]);
});
