/** Shows the gallery's scenes as a phone's browser does, and checks what thumbs need. */
import type { CDPSession, Page } from '@playwright/test';
import { SCENE_NAMES } from '../../renderer/testing/scenes.ts';
import type { AppLauncher } from './electron-app.ts';
import { browseGallery, loadScene } from './gallery.ts';

export const SMALL_PHONE = { width: 360, height: 740 };

/** Scenes that a browser never shows. */
const DESKTOP_ONLY =
  /nearby|-request$|address-form|start-form|port-in-use|other-program|dialog-(diagnostics|always-on|shortcuts|update|export|go-on|palette|invite-(elsewhere|enter-site|copied|qr))/;

export const PHONE_SCENES = SCENE_NAMES.filter((name) => !DESKTOP_ONLY.test(name));

export class PhoneScenes {
  readonly page: Page;
  readonly #session: CDPSession;
  readonly #address: string;

  private constructor(page: Page, session: CDPSession, address: string) {
    this.page = page;
    this.#session = session;
    this.#address = address;
  }

  /** Opens the gallery at `address` in a browser with a touch screen. */
  static async open(desk: AppLauncher, address: string, size = SMALL_PHONE): Promise<PhoneScenes> {
    const page = await browseGallery(desk, address);
    await page.setViewportSize(size);
    const session = await page.context().newCDPSession(page);
    await session.send('Emulation.setTouchEmulationEnabled', { enabled: true });
    return new PhoneScenes(page, session, address);
  }

  /** Shows a scene in a new page, with the menus and dialogs that it names. */
  async show(scene: string, language = 'en'): Promise<void> {
    await this.page.goto(`${this.#urlIn(language)}&scene=${scene}`);
    await this.#complete(scene);
  }

  /** Like {@link show}, but keeps the page and its session history. */
  async replace(scene: string, language: string): Promise<void> {
    await loadScene(this.page, this.#urlIn(language), scene);
    await this.#complete(scene);
  }

  #urlIn(language: string): string {
    return `${this.#address}?language=${language}&host=browser`;
  }

  async #complete(scene: string): Promise<void> {
    const { page } = this;
    await page.locator(':root[data-touch] main').first().waitFor({ state: 'attached' });
    type Clicks = { readonly menuOf?: string; readonly names?: readonly string[] };
    const { menuOf, names = [] } = await page.evaluate(
      () => (window as { clicks?: Clicks }).clicks ?? {},
    );
    if (menuOf !== undefined) {
      await page.locator(`[data-message="${menuOf}"] .row-number`).dispatchEvent('contextmenu');
    }
    for (const name of names) {
      const named = page
        .getByText(name, { exact: true })
        .or(page.getByLabel(name, { exact: true }));
      // A message's sheet has the rare items in its submenu.
      if (menuOf !== undefined && name === names[0]) {
        await page.getByRole('menu').waitFor();
        if ((await named.filter({ visible: true }).count()) === 0)
          await page.locator('.menu-item:has(.menu-more):visible').click();
      }
      await named.filter({ visible: true }).last().click();
    }
    if (scene.startsWith('dialog-')) await page.locator('dialog[open]').waitFor();
    if (scene === 'touch-emoji') await page.getByRole('gridcell').first().waitFor();
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }

  /** Puts a finger on the screen, moves it, or lifts it. */
  async touch(type: 'touchStart' | 'touchMove' | 'touchEnd', at?: { x: number; y: number }) {
    await this.#session.send('Input.dispatchTouchEvent', { type, touchPoints: at ? [at] : [] });
  }

  /**
   * The controls of the topmost layer that are smaller than 44 px or stick out of the screen. A control's target
   * includes its positioned `::after` and its label. Links within a text are exempt, as in WCAG 2.5.5.
   */
  poorTargets(): Promise<readonly string[]> {
    return this.page.evaluate(() => {
      const sizeOf = (element: Element): readonly [number, number] => {
        const { height, width } = element.getBoundingClientRect();
        const after = getComputedStyle(element, '::after');
        if (after.position !== 'absolute') return [width, height];
        return [parseFloat(after.width), parseFloat(after.height)];
      };
      const layers = document.querySelectorAll('dialog[open], .menu-place:not([hidden])');
      const controls = ([...layers].at(-1) ?? document.body).querySelectorAll<HTMLInputElement>(
        'button, input, textarea, summary, [role^=menuitem], [role=option], [role=tab]',
      );
      return [...controls]
        .filter((control) => control.checkVisibility({ visibilityProperty: true }))
        .filter((control) => control.closest('[aria-hidden=true], .text') === null)
        .flatMap((control) => {
          // In selection mode the whole row toggles its checkbox.
          const row = control.matches('.selection-checkbox')
            ? [control.parentElement ?? control]
            : [];
          const sizes = [control, ...(control.labels ?? []), ...row].map(sizeOf);
          const { left, right } = control.getBoundingClientRect();
          const isOutside = left < -1 || right > innerWidth + 1;
          if (!isOutside && sizes.some((size) => Math.min(...size) > 43.5)) return [];
          const fault = isOutside ? 'sticks out' : sizes[0]?.map(Math.round).join(' × ');
          return `${control.localName}.${control.className} ${fault}`;
        });
    });
  }
}
