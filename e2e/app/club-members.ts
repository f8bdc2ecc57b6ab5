/** A laptop with the app's defaults and phones of two engines, with the same controls. The servers that they use are on loopback. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { once } from 'node:events';
import { createServer, request as httpRequest } from 'node:http';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { buildSite } from '../../scripts/lib/build-site.mjs';
import { serveFolder } from '../../scripts/lib/serve-folder.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { startForwarder } from '../../main/platform/web-push/testing/start-forwarder.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import type { AppDriver, AppLauncher } from './electron-app.ts';
import { openMailWorld } from './mailbox-steps.ts';
import { openPhone } from './visiting-phone.ts';
import { WebKit } from './webkit.ts';

/** With `roundTripMs` the forwarder is that far away. */
export async function openClub(launcher: AppLauncher, roundTripMs = 0) {
  const [push, near] = [await MockPushService.start(), await startForwarder()];
  const forwarder = roundTripMs === 0 ? near : { url: await farAway(near.url, roundTripMs) };
  const servers = await Promise.all([startTestFileServer(), startTestFileServer()]);
  for (const { close } of servers) onTestFinished(close);
  const folder = join(launcher.folder, 'site');
  mkdirSync(folder);
  const site = await serveFolder(folder, 0);
  onTestFinished(site.close);
  const env = { LOCKSTEP_SITE: site.url, LOCKSTEP_PUSH: push.origin };
  const world = await openMailWorld(launcher, 5, env);
  // With relays, a page can start a group.
  const relays = world.relays.map(({ url }) => url);
  await buildSite(folder, { site: null, releases: null, forwarder: forwarder.url, relays });
  const home = `${site.url}/app/`;

  async function openLaptop() {
    const args = servers.flatMap(({ url }) => ['--file-server', url]);
    return screenOfApp('Ada', await world.open('Ada', args));
  }

  async function joinInChromium(name: string, url: string) {
    const phone = await openPhone(launcher, { args: ['--use-fake-device-for-media-stream'], push });
    // WebKit's screenshots are taken of the screen's corner.
    await phone.app.electron.evaluate(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()[0].setPosition(400, 0),
    );
    await phone.visit(url);
    await phone.accept(name);
    return {
      ...screenOfApp(name, phone.app),
      open: () => phone.visit(home),
      phone,
      say: (text) => phone.say(text),
      tap: (label) => phone.tap(phone.page.getByRole('button', { name: label }).last()),
      tapNotification: () =>
        phone.visit(JSON.parse(push.received.at(-1).text).notification.navigate),
    };
  }

  async function joinInWebKit(name: string, url: string) {
    const phone = await WebKit.open(launcher, url);
    await phone.type('//form//input', name);
    await phone.click(siteEnglish.invitation.browserButton);
    await phone.read(english.keepsLittle);
    await phone.type('//form//input', '\uE007');
    // Without a window manager it never gets the focus, and nothing would count as read.
    const focus = () =>
      phone.evaluate(() => {
        document.hasFocus = () => true;
        dispatchEvent(new Event('focus'));
      });
    return {
      ...screenOf(
        name,
        (...call) => phone.evaluate(...call),
        (step) => phone.saveScreenshot(step),
      ),
      attach: (path) => phone.type('//input[@type="file"]', path),
      leave: () => phone.go('about:blank'),
      reload: () => phone.reload().then(focus),
      reopen: async () => {
        for (const address of ['about:blank', home]) await phone.go(address);
        await focus();
      },
      say: async (text) => {
        await phone.type('//textarea', text);
        await phone.click(t.composer.send);
      },
      tap: (label) => phone.click(label),
    };
  }

  const throttle = (bytesPerSecond) => {
    for (const { faults } of servers) faults.bytesPerSecond = bytesPerSecond;
  };
  return { joinInChromium, joinInWebKit, openLaptop, site, throttle };
}

/** Each request needs a new connection, and a client that gives up during the handshake's round trip has sent nothing. */
async function farAway(url: string, roundTripMs: number): Promise<string> {
  const server = createServer((request, response) => {
    setTimeout(() => {
      if (request.socket.destroyed) return;
      const { headers, method } = request;
      const onward = httpRequest(url, { headers, method }, (answer) => {
        response.writeHead(answer.statusCode, { ...answer.headers, connection: 'close' });
        setTimeout(() => answer.pipe(response), roundTripMs);
      });
      onward.on('error', () => response.destroy());
      request.pipe(onward);
    }, roundTripMs);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${server.address().port}/`;
}

function screenOfApp(name: string, app: AppDriver) {
  return {
    ...screenOf(
      name,
      (work, argument) => app.page.evaluate(work, argument),
      (step) => app.saveScreenshots(step),
    ),
    app,
    attach: (path) => app.page.locator('input[type=file]').first().setInputFiles(path),
  };
}

/** What every screen has, whatever drives it. */
function screenOf(name: string, evaluate, saveScreenshot) {
  const textsOf = (selector) =>
    evaluate(
      (all) =>
        [...document.querySelectorAll(all)]
          .filter((one) => one.checkVisibility())
          .map((one) => one.innerText.replaceAll(/\s+/g, ' ').trim()),
      selector,
    );
  return {
    evaluate,
    textsOf,
    reads: (text) => expect.poll(async () => (await textsOf('body'))[0]).toContain(text),
    /** Waits for the tick of the user's newest message. */
    hasTick: (tick) =>
      expect
        .poll(() => evaluate(() => [...document.querySelectorAll('.tick')].at(-1)?.dataset.tick))
        .toBe(tick),
    /** Of the selected group. Bytes are arrays of numbers. */
    snapshot: async () =>
      JSON.parse(
        await evaluate(async () => {
          const { selected: group } = await lockstep.getApp({});
          const { pending, status } = await lockstep.getSnapshot({ group });
          return JSON.stringify({ pending, status }, (_, value) =>
            value instanceof Uint8Array ? [...value] : value,
          );
        }),
      ),
    /** Expects at most one banner. */
    look: async (step) => {
      await expect.poll(() => textsOf('.header-words')).not.toContain(t.mailbox.fetching);
      await saveScreenshot(`club-${step}-${name}`);
      const banners = await textsOf('.notice, .composer-hint, .page-note');
      expect(banners.slice(1), `further banners at ${step}`).toEqual([]);
    },
  };
}

/** A JPEG of a page in small print. */
export async function drawPhoto(screen, size): Promise<Buffer> {
  const url = await screen.evaluate(({ height, width }) => {
    const canvas = Object.assign(document.createElement('canvas'), { width, height });
    const context = canvas.getContext('2d');
    context.fillStyle = '#eee9dd';
    context.fillRect(0, 0, width, height);
    Object.assign(context, { fillStyle: '#222', font: '34px serif' });
    for (let n = 1; n < 10; n++)
      context.fillText(`§ ${n} The deposit of ${n * 17} euros is due on arrival.`, 200, 80 * n);
    return canvas.toDataURL('image/jpeg', 0.7);
  }, size);
  return Buffer.from(url.slice(url.indexOf(',') + 1), 'base64');
}

export async function attachFile(screen, path: string, content: Buffer | string): Promise<void> {
  writeFileSync(path, content);
  await screen.attach(path);
  await expect.poll(() => screen.textsOf('.file-card')).toHaveLength(1);
}

/** The SHA-256 of what *Save* gives the browser for each message; null while its file is missing. */
export function savedHashes(screen, messages: readonly string[]): Promise<(string | null)[]> {
  return screen.evaluate(async (ids) => {
    const { selected: group } = await window.lockstep.getApp({});
    const create = URL.createObjectURL.bind(URL);
    const [blobs, saved] = [new Map(), new Map()];
    URL.createObjectURL = (blob) => {
      const url = create(blob);
      blobs.set(url, blob);
      return url;
    };
    for (const message of ids) {
      HTMLAnchorElement.prototype.click = function () {
        saved.set(message, blobs.get(this.href));
      };
      await window.lockstep.saveFile({ group, message });
    }
    URL.createObjectURL = create;
    const hashOf = async (id) => {
      if (!saved.has(id)) return null;
      const hash = await crypto.subtle.digest('SHA-256', await saved.get(id).arrayBuffer());
      return btoa(String.fromCharCode(...new Uint8Array(hash)));
    };
    return Promise.all(ids.map(hashOf));
  }, messages);
}
