/** Registers the service worker, and detects and activates its updates. */

/** While joining, caching of the lazily loaded files is delayed this long, so that their download doesn't slow the join. */
const PRECACHE_DELAY_MS = 10_000;

export class PageUpdates {
  #registration: ServiceWorkerRegistration | null = null;

  /** Does nothing where there are no service workers, as on plain http. `onReady`: a new build is installed. */
  async watch(isJoining: boolean, onReady: () => void): Promise<void> {
    if (!('serviceWorker' in navigator)) return;
    // Without a service worker the page still works while its server is reachable.
    const registration = await navigator.serviceWorker
      .register('service-worker.js')
      .catch(() => null);
    if (registration === null) return;
    this.#registration = registration;
    const checkWaiting = (): void => {
      // Without an active service worker, the waiting one is the first installation and not an update.
      if (registration.waiting !== null && registration.active !== null) onReady();
      registration.installing?.addEventListener('statechange', checkWaiting, { once: true });
    };
    checkWaiting();
    registration.addEventListener('updatefound', checkWaiting);
    // Completes the cache after the first load, and whenever the page returns, since a download may have failed.
    const completeCache = (): void =>
      void navigator.serviceWorker.ready.then(({ active }) => active?.postMessage('complete', []));
    setTimeout(completeCache, isJoining ? PRECACHE_DELAY_MS : 0);
    // The browser checks for updates on navigation, and an installed page may run for weeks without one.
    addEventListener('visibilitychange', () => {
      if (document.hidden) return;
      registration.update().catch(() => undefined);
      completeCache();
    });
  }

  /** Reloads into the new build. */
  accept(): void {
    const waiting = this.#registration?.waiting ?? null;
    if (waiting === null) return location.reload();
    navigator.serviceWorker.addEventListener('controllerchange', () => location.reload());
    waiting.postMessage('activate', []);
  }
}
