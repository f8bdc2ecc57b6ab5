/** A Chromium phone whose page is opened and closed like an app, and which may subscribe at a mock push service. */
import { expect } from 'vitest';
import { ringsAt } from '../../main/peer/push/testing/phones.ts';
import type { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { t } from '../../shared/i18n/texts.ts';
import { shownTexts } from './browser-peer.ts';
import type { AppLauncher } from './electron-app.ts';
import { mockPushManager } from './mock-push-manager.ts';
import { Phone, scanCode } from './phone.ts';

/**
 * A dialog that closes calls `history.go()`, and that would bring the page back from the next address. `leaveHistory()` waits for the
 * call that is under way, and ignores later ones.
 */
const TRACK_HISTORY = `{
  const go = history.go.bind(history);
  let traversal;
  history.go = (delta) => {
    traversal = new Promise((resolve) => addEventListener('popstate', resolve, { once: true }));
    go(delta);
  };
  window.leaveHistory = () => {
    history.go = () => undefined;
    return traversal?.then(() => undefined);
  };
}`;

export type VisitingPhone = Awaited<ReturnType<typeof openPhone>>;

/** Its page is closed at first. */
export async function openPhone(
  launcher: AppLauncher,
  { args = [], push }: { readonly args?: readonly string[]; readonly push?: MockPushService } = {},
) {
  const phone = await Phone.open(launcher, 'about:blank', args);
  const { page } = phone.app;
  await page.addInitScript(TRACK_HISTORY);
  const endpoints: string[] = [];
  const serverKeys = push === undefined ? [] : await mockPushManager(page, push, endpoints);

  async function press(...names: readonly string[]): Promise<void> {
    for (const name of names)
      await phone.tap(page.getByRole('button', { name, exact: true }).last());
  }

  async function close(): Promise<void> {
    await page.evaluate('window.leaveHistory?.()');
    await page.goto('about:blank');
  }

  async function visit(url: string): Promise<void> {
    await close();
    await page.goto(url);
  }

  return Object.assign(phone, {
    close,
    endpoints,
    page,
    press,
    serverKeys,
    visit,
    /** Chooses in the menu behind this button. The names before the last are submenus. */
    choose: async (menu: string, ...names: readonly string[]) => {
      await press(menu);
      for (const name of names) await phone.tap(page.getByRole('menuitem', { name, exact: true }));
    },
    /** On a club's page it comes before all other offers. This phone has no keychain. */
    declineRecoveryFile: () =>
      phone.tap(
        page.locator('.composer-hint', { hasText: t.recovery.offer }).getByRole('button').last(),
      ),
    hasMessage: (text: string) => expect.poll(() => shownTexts(phone)).toContain(text),
    /** The bodies of its notifications. */
    rings: () => endpoints.flatMap((endpoint) => (push ? ringsAt(push, { endpoint }) : [])),
    /** Reads the open invite dialog's QR code, and closes the dialog. */
    scanInvitation: async () => {
      await phone.tap(page.getByText(t.phones.showCode));
      const url = await scanCode(phone.app);
      await page.keyboard.press('Escape');
      return url;
    },
  });
}
