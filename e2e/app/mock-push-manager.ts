/** Electron has no push service, so the page's `PushManager` is replaced by one that subscribes at a mock. */
import type { Page } from '@playwright/test';
import type { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';

/** Returns the VAPID keys that the page has subscribed with. The endpoints of those subscriptions are added to `endpoints`. */
export async function mockPushManager(
  page: Page,
  service: MockPushService,
  endpoints: string[] = [],
): Promise<readonly string[]> {
  const serverKeys: string[] = [];
  let current: { endpoint: string; keys: object; serverKey: number[] } | null = null;
  await page.exposeFunction('mockPush', async (serverKey?: number[] | null) => {
    if (serverKey === null && current !== null) service.unsubscribe(current.endpoint);
    if (serverKey === null) current = null;
    if (!serverKey) return current;
    serverKeys.push(Buffer.from(serverKey).toString('base64url'));
    const { endpoint, ...keys } = await service.subscribe(serverKeys.at(-1) ?? '');
    endpoints.push(endpoint);
    return (current = { endpoint, keys, serverKey });
  });
  await page.addInitScript(`{
    const wrap = (one) => one && {
      endpoint: one.endpoint,
      options: { applicationServerKey: Uint8Array.from(one.serverKey).buffer },
      toJSON: () => one,
      unsubscribe: () => mockPush(null),
    };
    if (isSecureContext) Object.assign(PushManager.prototype, {
      getSubscription: () => mockPush().then(wrap),
      subscribe: (options) => mockPush([...options.applicationServerKey]).then(wrap),
    });
    const show = window.ServiceWorkerRegistration?.prototype;
    if (show) show.showNotification = async (title, { body }) => void (window.shown ??= []).push(body);
    // Electron answers this call by closing its notification service, and the permission briefly reads as denied.
    if (show) show.getNotifications = async () => [];
  }`);
  return serverKeys;
}
