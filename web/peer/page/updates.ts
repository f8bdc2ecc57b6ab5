/** Registers the service worker, and detects and activates its updates. */
import { INVITATION_PAGE } from '../../../shared/invites/link.ts';

/** While joining, caching of the lazily loaded files is delayed this long, so that their download doesn't slow the join. */
const PRECACHE_DELAY_MS = 10_000;

/** How long the user must have left the page alone before it reloads unasked, milliseconds. */
const PAUSE_MS = 2_000;
/** What a reload would cut short: a form in a dialog, a voice message that is being recorded, or a call. */
const UNFINISHED = 'dialog[open], [role=timer], .call';

/** The service worker that has served this page, if any. Read at once, since another may take over while the worker starts. */
const servedBy = 'serviceWorker' in navigator ? navigator.serviceWorker.controller : null;

/** Resolves once the user has paused, with nothing unfinished on the screen. */
function untilPause(): Promise<void> {
  return new Promise((resolve) => {
    const listening = new AbortController();
    let isUsed = false;
    for (const type of ['input', 'pointerdown'])
      addEventListener(type, () => (isUsed = true), { capture: true, signal: listening.signal });
    const timer = setInterval(() => {
      const isBusy = isUsed || document.querySelector(UNFINISHED) !== null;
      isUsed = false;
      if (isBusy) return;
      clearInterval(timer);
      listening.abort();
      resolve();
    }, PAUSE_MS);
  });
}

interface UpdateListener {
  /** A new build is installed. */
  readonly onReady: () => void;
  /** A new build has taken over unasked, and the user has paused: reload now. */
  readonly onReplaced: () => void;
}

export class PageUpdates {
  #registration: ServiceWorkerRegistration | null = null;

  /** Does nothing where there are no service workers, as on plain http. */
  async watch(isJoining: boolean, { onReady, onReplaced }: UpdateListener): Promise<void> {
    if (!('serviceWorker' in navigator)) return;
    let own = servedBy;
    const checkController = (): void => {
      const { controller } = navigator.serviceWorker;
      // The first installation replaces nothing.
      if (own !== null && own !== controller) void untilPause().then(onReplaced);
      own = controller;
    };
    checkController();
    navigator.serviceWorker.addEventListener('controllerchange', checkController);
    // Without a service worker the page still works while its server is reachable.
    const registration = await navigator.serviceWorker
      .register('service-worker.js')
      .catch(() => null);
    if (registration === null) return;
    this.#registration = registration;
    // On the site: see ../invitation-worker.ts.
    if (registration.scope.endsWith('/app/'))
      navigator.serviceWorker.register(`../${INVITATION_PAGE}service-worker.js`).catch(() => null);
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
      this.check();
      completeCache();
    });
  }

  /** Asks the page's server for a new build. */
  check(): void {
    this.#registration?.update().catch(() => undefined);
  }

  /** Reloads into the new build. */
  accept(): void {
    const waiting = this.#registration?.waiting ?? null;
    if (waiting === null) return location.reload();
    navigator.serviceWorker.addEventListener('controllerchange', () => location.reload());
    waiting.postMessage('activate', []);
  }
}
