/**
 * A phone in the same Wi-Fi as an app: the bare browser at a phone's size, with touch. The Wi-Fi is pretended. The app
 * believes that it has an address for documentation (RFC 5737), and the browser resolves every host to loopback. So the page
 * is on plain http and no secure context, and nothing leaves the machine.
 */
import decodeQR from 'qr/decode.js';
import type { CDPSession, Locator } from '@playwright/test';
import type { BrowserWindow } from 'electron';
import { t } from '../../shared/i18n/texts.ts';
import manifest from '../../web/peer/manifest.json' with { type: 'json' };
import { siteEnglish } from '../../web/site/i18n/en.ts';
import type { AppDriver, AppLauncher } from './electron-app.ts';
import { ANY, like } from './text-patterns.ts';
import { letIn } from './window-steps.ts';

const SCREEN = { width: 360, height: 740, deviceScaleFactor: 2, mobile: true };

/** Waits until a target can be tapped. A trial with the left button would reach the guard against double taps, as a first tap. */
const TRIAL = { trial: true, button: 'middle' } as const;

const USER_AGENT =
  'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Mobile Safari/537.36';

/** The browser's arguments. */
export const PHONE_ARGS = [
  '--lang=en-US',
  '--no-proxy-server',
  '--host-resolver-rules=MAP * 127.0.0.1',
];

/** Replaces the app's network interfaces by one with this address. */
export async function joinWifi(app: AppDriver, address: string): Promise<void> {
  await app.electron.evaluate((_, own) => {
    const wifi = { address: own, family: 'IPv4', internal: false, netmask: '255.255.255.0' };
    const networkInterfaces = () => ({ wlan0: [{ ...wifi, mac: '', cidr: `${own}/24` }] });
    Object.assign(process.getBuiltinModule('node:os'), { networkInterfaces });
  }, address);
}

/** Starts a group in this Wi-Fi, and shows its QR code. */
export async function inviteClass(app: AppDriver, address: string): Promise<void> {
  await joinWifi(app, address);
  await app.enterNewGroup('Class 7b');
  await app.say('Good morning');
  await app.page.getByRole('button', { name: t.header.invite, exact: true }).click();
  await app.page.getByRole('button', { name: t.invite.letIn }).click();
  await app.page.getByRole('button', { name: t.invite.qrCode }).click();
}

/** Reads the QR code for phones from the window's pixels, as a camera does. */
export async function scanCode(app: AppDriver, name = t.phones.code): Promise<string> {
  const picture = await app.page.getByRole('img', { name }).screenshot();
  const { pixels, ...size } = await app.electron.evaluate(({ nativeImage }, png) => {
    const image = nativeImage.createFromDataURL(`data:image/png;base64,${png}`);
    return { ...image.getSize(), pixels: image.toBitmap().toString('base64') };
  }, picture.toString('base64'));
  return decodeQR({ ...size, data: Buffer.from(pixels, 'base64') });
}

export class Phone {
  readonly app: AppDriver;
  readonly #session: CDPSession;

  private constructor(app: AppDriver, session: CDPSession) {
    this.app = app;
    this.#session = session;
  }

  static async open(
    launcher: AppLauncher,
    url: string,
    args: readonly string[] = [],
  ): Promise<Phone> {
    return Phone.emulate(await launcher.browse('about:blank', [...PHONE_ARGS, ...args]), url);
  }

  /** Turns a window of a browser with {@link PHONE_ARGS} into a phone. */
  static async emulate(app: AppDriver, url: string): Promise<Phone> {
    const session = await app.page.context().newCDPSession(app.page);
    await session.send('Emulation.setDeviceMetricsOverride', SCREEN);
    await session.send('Emulation.setTouchEmulationEnabled', { enabled: true });
    await session.send('Emulation.setUserAgentOverride', { userAgent: USER_AGENT });
    await app.page.goto(url);
    return new Phone(app, session);
  }

  /** Claims to be Safari's tab, or the Home Screen app. */
  static async openIphone(launcher: AppLauncher, url: string, as: 'tab' | 'icon'): Promise<Phone> {
    const phone = await Phone.open(launcher, 'about:blank');
    const { page } = phone.app;
    await page.addInitScript(
      (standalone) => Object.assign(navigator, { standalone }),
      as === 'icon',
    );
    await page.goto(url);
    return phone;
  }

  async tap(target: Locator): Promise<void> {
    await target.click(TRIAL);
    const { x = 0, y = 0, width = 0, height = 0 } = (await target.boundingBox()) ?? {};
    const touchPoints = [{ x: x + width / 2, y: y + height / 2 }];
    // Sent together: on a busy machine a pause between them would be a long press.
    await Promise.all([
      this.#session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints }),
      this.#session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] }),
    ]);
  }

  /** Spreads two fingers on the target, and then drags with both to the left. */
  async spread(target: Locator): Promise<void> {
    await target.click(TRIAL);
    const { x = 0, y = 0, width = 0, height = 0 } = (await target.boundingBox()) ?? {};
    const at = (...shares: number[]) =>
      shares.map((share, id) => ({ id, x: x + share * width, y: y + height / 2 }));
    // Half a second for each step: after a fast swipe, Chromium takes the next tap for the end of a fling.
    let timestamp = Date.now() / 1_000 - 4;
    for (const [type, touchPoints] of [
      ['touchStart', at(0.8, 0.9)],
      ['touchMove', at(0.65, 0.95)],
      // The page sees the two fingers move one after the other, in any order. One long step would hit the zoom limit in between.
      ...[0.52, 0.39, 0.26, 0.13, 0].map((left) => ['touchMove', at(left, left + 0.3)] as const),
      ['touchEnd', []],
    ] as const)
      await this.#session.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: [...touchPoints],
        timestamp: (timestamp += 0.5),
      });
  }

  /** Types a name on the site's invitation page, and taps its button. */
  async accept(name: string): Promise<void> {
    const { page } = this.app;
    await page.getByLabel(siteEnglish.invitation.name).fill(name);
    await this.tap(page.getByRole('button', { name: siteEnglish.invitation.browserButton }));
    await page.waitForURL(/\/app\//);
  }

  /** Types a name into the invitation's form, and waits for the conversation. If the link asks, `host` lets it in. */
  async join(name: string, host?: AppDriver): Promise<void> {
    const { page } = this.app;
    await page.getByLabel(t.start.name).fill(name);
    await this.app.saveScreenshots('phone-invited');
    // The button moves when the link is read. It then names the group; of a nameless one the card names the inviter, unless that is a server.
    const button = page.locator('form').getByRole('button', { name: t.start.invite.button });
    const named = button.filter({ hasText: like(t.invitation.join(ANY).join('')) });
    await named
      .or(page.getByText(like(t.invitation.invites(ANY))))
      .or(page.getByText(t.invitation.complete))
      .first()
      .waitFor();
    await this.tap(button);
    if (host !== undefined) await letIn(host);
    await this.app.untilOpen();
  }

  /** Freezes the page and its worker, as a phone does when its screen goes dark. */
  async suspend(isSuspended: boolean): Promise<void> {
    const window = await this.app.electron.browserWindow(this.app.page);
    const pid = await window.evaluate((own: BrowserWindow) => own.webContents.getOSProcessId());
    process.kill(pid, isSuspended ? 'SIGSTOP' : 'SIGCONT');
  }

  /** Tells the page that another app is in front, or no longer. */
  async hide(hidden: boolean): Promise<void> {
    await this.app.page.evaluate((value) => {
      Object.defineProperty(document, 'hidden', { value, configurable: true });
      const state = value ? 'hidden' : 'visible';
      Object.defineProperty(document, 'visibilityState', { value: state, configurable: true });
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
    }, hidden);
  }

  /** Posts to the page's `share_target` from outside, as the system's share sheet does. */
  async share(origin: string, texts: Record<string, string>, file: string): Promise<void> {
    const { page } = this.app;
    const { action, enctype, method, params } = manifest.share_target;
    const names: Record<string, unknown> = params;
    const fields = Object.entries(texts).map(
      ([kind, text]) => `<input name="${String(names[kind])}" value="${text}">`,
    );
    await page.goto('about:blank');
    await page.setContent(`<form action="${origin}/${action}" method="${method}" enctype="${enctype}">
      ${fields.join('')}<input type="file" name="${params.files[0]?.name}"><button>Share</button></form>`);
    await page.locator('[type=file]').setInputFiles(file);
    await page.getByText('Share').click();
  }

  async say(text: string): Promise<void> {
    await this.app.composer.fill(text);
    await this.tap(this.app.page.getByRole('button', { name: t.composer.send, exact: true }));
  }
}

/** The button of a queue. */
export function handOf({ conversation }: AppDriver): Locator {
  return conversation.getByRole('button', { name: new RegExp(`^${t.lists.take.queue}`) });
}
