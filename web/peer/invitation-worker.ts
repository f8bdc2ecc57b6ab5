/**
 * The service worker of the site's invitation page, which lies outside the scope of the chat's. The chat registers it. If the site doesn't
 * answer, it leads to the chat, which opens from its cache and takes any invitation. It caches nothing.
 */
import { forwardingPage } from './forwarding-page.ts';

declare const self: ServiceWorkerGlobalScope;

/** On a bad network a request may hang for minutes. */
const SITE_WAIT_MS = 4_000;

async function answer(request: Request): Promise<Response> {
  const late = new Promise<null>((resolve) => setTimeout(() => resolve(null), SITE_WAIT_MS));
  const page = await Promise.race([fetch(request).catch(() => null), late]);
  return page ?? forwardingPage(new URL('../app/', self.registration.scope).href);
}

self.addEventListener('fetch', (event) => {
  if (event.request.mode === 'navigate') event.respondWith(answer(event.request));
});
