/**
 * Serves the page from the cache of one build, so that it opens offline and never mixes two builds. A new build is installed
 * beside it, and waits until the user accepts the update or all tabs have closed. With a higher protocol number it takes over at once.
 * The service worker changes none of the user's data. It also shows push notifications, counts them on the icon, and receives
 * content shared by other apps.
 */
import { languageOfLocale } from '../../shared/i18n/system-language.ts';
import type { Language } from '../../shared/i18n/texts.ts';
import { INVITATION_PAGE } from '../../shared/invites/link.ts';
import { incrementBadge } from './app-badge.ts';
import { forwardingPage } from './forwarding-page.ts';
import { storeShare } from './share-target.ts';

declare const self: ServiceWorkerGlobalScope;
/** From build/web-peer.ts: the files of the first load, with the page's script first, and those loaded on demand. */
declare const BUILD: {
  readonly id: string;
  readonly protocol: number;
  readonly first: readonly [string, ...string[]];
  readonly onDemand: readonly string[];
  /** Among `onDemand`. The first load has the one of the browser's language. */
  readonly catalogues: Readonly<Record<Language, string>>;
};

const { scope } = self.registration;
const CACHE = `${scope} ${BUILD.id} ${BUILD.protocol}`;
const FILES = new Set([...BUILD.first, ...BUILD.onDemand].map((file) => scope + file));

/** The caches of all builds, oldest first. Activation deletes all others, so the first is that of the build in use. */
async function buildCaches(): Promise<readonly string[]> {
  return (await caches.keys()).filter((name) => name.startsWith(`${scope} `));
}

/** The protocol number of the build in use. */
async function protocolInUse(): Promise<number> {
  const [name = CACHE] = await buildCaches();
  return Number(name.split(' ')[2]);
}

/** Static routing, where the browser has it. */
interface InstallEvent extends ExtendableEvent {
  readonly addRoutes?: (rule: { condition: object; source: 'network' }) => Promise<void>;
}

/**
 * Keeps the page's posts, which are its pushes, away from the `fetch` handler. In Chromium it is the page that goes on to the network once the
 * handler has declined a request, so even a `keepalive` request would die with a tab that is closed while this worker is busy or starting.
 * A share is a navigation, and still comes here.
 */
async function routePostsToNetwork(event: InstallEvent): Promise<void> {
  const condition = { requestMethod: 'POST', requestMode: 'cors' };
  await event.addRoutes?.({ condition, source: 'network' });
}

async function install(): Promise<void> {
  const page = await fetch(scope, { cache: 'no-cache' });
  // A page of another build means that a release is being deployed. Fail the installation; the browser retries at the next start.
  if (!(await page.clone().text()).includes(BUILD.first[0])) throw new Error('Another build');
  const cache = await caches.open(CACHE);
  await cache.addAll([...BUILD.first, BUILD.catalogues[languageOfLocale(navigator.language)]]);
  await cache.put(scope, page);
  // By the time an update is activated, the server may no longer have its files, so cache them all now. On the first
  // installation the page requests this later.
  if (self.registration.active === null) return;
  await completeCache();
  if ((await protocolInUse()) < BUILD.protocol) await self.skipWaiting();
}

/** Caches the files that load on demand, since the next release removes them from the server. A failed download does not stop the rest. */
async function completeCache(): Promise<void> {
  const cache = await caches.open(CACHE);
  const cacheFile = async (url: string): Promise<void> => {
    if ((await cache.match(url, { ignoreVary: true })) !== undefined) return;
    // A name contains the hash of its content, so an earlier build's file will do.
    const response =
      (await caches.match(url, { ignoreVary: true })) ?? (await fetch(url, { priority: 'low' }));
    if (response.ok) await cache.put(url, response);
  };
  for (const file of BUILD.onDemand) await cacheFile(scope + file).catch(() => undefined);
}

async function activate(): Promise<void> {
  for (const name of await buildCaches()) if (name !== CACHE) await caches.delete(name);
  await self.clients.claim();
}

async function serve(url: string): Promise<Response> {
  const cache = await caches.open(CACHE);
  const cached = await cache.match(url, { ignoreVary: true });
  if (cached !== undefined) return cached;
  const response = await fetch(url);
  // A 404 means that a new build was released: check for the update, which the page then offers.
  if (response.status === 404) void self.registration.update().catch(() => undefined);
  // With a full quota the file is still served.
  if (response.ok && url !== scope) void cache.put(url, response.clone()).catch(() => undefined);
  return response;
}

/** The `notification` of a declarative push (shared/push/notification.ts), which a member has written. */
function notificationIn(data: PushMessageData | null): Partial<Record<string, unknown>> {
  try {
    return { ...(data?.json() as { notification?: object } | undefined)?.notification };
  } catch {
    return {};
  }
}

async function openPages(): Promise<readonly WindowClient[]> {
  const windows = await self.clients.matchAll({ type: 'window' });
  return windows.filter(({ url }) => url.replace(/(index\.html)?([?#].*)?$/, '') === scope);
}

/** Every push must show a notification, or the browser ends the subscription. */
async function showPush(data: PushMessageData | null): Promise<void> {
  const pushed = notificationIn(data);
  const [title, body, navigate, tag] = ['title', 'body', 'navigate', 'tag'].map((name) =>
    typeof pushed[name] === 'string' ? pushed[name] : '',
  ) as [string, string, string, string];
  const pages = await openPages();
  const isFocused = pages.some(({ focused }) => focused);
  const options = {
    body,
    tag,
    data: navigate,
    silent: isFocused,
    renotify: tag !== '' && !isFocused,
  };
  await self.registration.showNotification(title || 'Lockstep', options);
  // The sender cannot know that a page without connections is open, and pushes anyway. Close the notification if the page has the focus.
  if (isFocused && tag !== '')
    for (const shown of await self.registration.getNotifications({ tag })) shown.close();
  // A visible page sets the badge itself; a hidden one may be suspended.
  if (!pages.some(({ visibilityState }) => visibilityState === 'visible')) await incrementBadge();
}

/** Only the group and the message are taken from the address, so a tap never leaves the page. */
async function openGroup(address: unknown): Promise<void> {
  const fragment = /#group=[\w-]+(&message=[\w-]+)?$/.exec(String(address))?.[0] ?? '';
  const [page] = await openPages();
  if (page === undefined) return void (await self.clients.openWindow(scope + fragment));
  page.postMessage(fragment, []);
  await page.focus();
}

self.addEventListener('push', (event) => event.waitUntil(showPush(event.data)));
self.addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(openGroup(event.notification.data));
});
self.addEventListener('install', (event) => {
  // The page must be cached even in a browser that refuses the rule.
  event.waitUntil(routePostsToNetwork(event).catch(() => undefined));
  event.waitUntil(install());
});
self.addEventListener('activate', (event) => event.waitUntil(activate()));
self.addEventListener('message', (event) =>
  event.waitUntil(event.data === 'complete' ? completeCache() : self.skipWaiting()),
);
self.addEventListener('fetch', (event) => {
  const { origin, pathname } = new URL(event.request.url);
  const url = origin + pathname.replace(/index\.html$/, '');
  if (url === scope && event.request.method === 'POST')
    event.respondWith(storeShare(event.request));
  else if (url === scope || FILES.has(url)) event.respondWith(serve(url));
  // As main/platform/pages/page-server.ts redirects them.
  else if (url === scope + INVITATION_PAGE || url === `${scope}app/`)
    event.respondWith(forwardingPage(scope));
});
