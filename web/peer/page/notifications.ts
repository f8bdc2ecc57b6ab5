/** The page's notifications: the permission, the push subscription with its VAPID key, and showing one while the page is open. */
import { create } from 'zustand';
import { isIphoneTab } from '../../../renderer/browser-kind.ts';
import { syncHistory } from '../../../renderer/ui/touch/back-stack.ts';
import { isTagOfGroup } from '../../../shared/notifications.ts';
import { classifyPushEndpoint } from '../../../shared/push/services.ts';
import type { PushTarget } from '../../../shared/push/subscription.ts';
import { base64UrlOf, bytesOfBase64Url } from '../../../shared/util/base64.ts';
import {
  groupFragment,
  type NotificationMessage,
  type TapTarget,
  tapTargetIn,
} from '../push-messages.ts';
import { buildSetting, clearFragment, PAGE_URL } from './document.ts';
import { CAN_NOTIFY } from './is-supported.ts';
import type { WorkerClient } from './worker-client.ts';

/** `only-while-open`: the browser has no push service that senders know, or cannot reach it now. */
export type NotificationState =
  | 'impossible'
  | 'needs-home-screen'
  | 'unasked'
  | 'blocked'
  | 'only-while-open'
  | 'on';

/** Stored in `localStorage` once the user has enabled notifications. */
interface KeyState {
  /** The VAPID key pair. Null until it is generated, and when a new removal requires rotating it. */
  readonly vapid: { readonly privateKey: string; readonly publicKey: string } | null;
  /** The removals (see `NotificationMessage`) that predate the key. Any other removal rotates it. */
  readonly removals: readonly string[];
}

const STORAGE_KEY = `lockstep push ${PAGE_URL}`;

/** See `PageInfo.forwarder`. */
export const FORWARDER = buildSetting('forwarder');

export const useNotificationState = create<NotificationState>(() => 'impossible');

function loadKeyState(): KeyState | null {
  return JSON.parse(localStorage.getItem(STORAGE_KEY) ?? 'null') as KeyState | null;
}

function saveKeyState(value: KeyState): void {
  localStorage.setItem(STORAGE_KEY, JSON.stringify(value));
}

async function createVapidKey(): Promise<NonNullable<KeyState['vapid']>> {
  const { subtle } = crypto;
  const pair = await subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, true, ['sign']);
  const { d = '' } = await subtle.exportKey('jwk', pair.privateKey);
  const point = new Uint8Array(await subtle.exportKey('raw', pair.publicKey));
  return { privateKey: d, publicKey: base64UrlOf(point) };
}

/**
 * Reuses the browser's push subscription if it was made with the stored VAPID key. Otherwise it unsubscribes, which makes the old key
 * useless to members who hold it, and subscribes anew. Null if the browser makes only a placeholder, as Edge on Android may.
 */
async function subscribe(before: KeyState): Promise<PushTarget | null> {
  const vapid = before.vapid ?? (await createVapidKey());
  saveKeyState({ ...before, vapid });
  const { pushManager } = await navigator.serviceWorker.ready;
  const old = await pushManager.getSubscription();
  const oldKey = new Uint8Array(old?.options.applicationServerKey ?? new ArrayBuffer(0));
  const reusable = base64UrlOf(oldKey) === vapid.publicKey ? old : null;
  if (reusable === null) await old?.unsubscribe();
  const applicationServerKey = bytesOfBase64Url(vapid.publicKey);
  const subscription =
    reusable ?? (await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey }));
  if (new URL(subscription.endpoint).hostname.endsWith('.invalid')) {
    await subscription.unsubscribe();
    return null;
  }
  const { auth = '', p256dh = '' } = subscription.toJSON().keys ?? {};
  return { endpoint: subscription.endpoint, p256dh, auth, vapidKey: vapid.privateKey };
}

/** Whether senders contact the endpoint by default, or it is a local service for development. */
function isReachable({ endpoint }: PushTarget): boolean {
  const url = new URL(endpoint);
  return classifyPushEndpoint(url, '') === 'known' || url.hostname === '127.0.0.1';
}

/** Keeps the permission state and the push subscription current, and shows the worker's notifications. */
export class PageNotifications {
  readonly #worker: Pick<WorkerClient, 'tell'>;
  /** The changes to key and subscription, one at a time. */
  #queue: Promise<void> = Promise.resolve();
  /** The changes to the notifications, one at a time: a withdrawal must not overtake its notification. */
  #changes: Promise<void> = Promise.resolve();
  readonly #removals = new Set<string>();

  constructor(worker: Pick<WorkerClient, 'tell'>) {
    this.#worker = worker;
  }

  /** Checks the permission and the subscription now, and whenever the page becomes visible or goes online: the browser may change both. */
  watch(): void {
    if (!CAN_NOTIFY) {
      if (isIphoneTab) useNotificationState.setState('needs-home-screen', true);
      return;
    }
    this.#refreshState();
    addEventListener('online', () => this.#refreshState());
    addEventListener('visibilitychange', () => document.hidden || this.#refreshState());
  }

  /** Call from a tap handler: browsers prompt for the permission only during a user gesture. */
  async accept(): Promise<void> {
    if ((await Notification.requestPermission()) === 'granted')
      saveKeyState({ vapid: null, removals: [] });
    this.#refreshState();
  }

  handle(message: NotificationMessage): void {
    if (!CAN_NOTIFY) return;
    if (message.kind === 'removals') {
      for (const removal of message.removals) this.#removals.add(removal);
      this.#refreshState();
    } else if (Notification.permission === 'granted' && loadKeyState() !== null) {
      // The browser refuses if the permission has just been withdrawn.
      this.#changes = this.#changes.then(() => apply(message)).catch(() => undefined);
    }
  }

  #refreshState(): void {
    this.#queue = this.#queue.then(async () => {
      const [state, target] = await this.#currentState().catch(
        () => ['only-while-open', null] as const,
      );
      useNotificationState.setState(state, true);
      const isAllowed = state === 'on' || state === 'only-while-open';
      this.#worker.tell({ kind: 'push-target', target, page: PAGE_URL, isAllowed });
    });
  }

  async #currentState(): Promise<readonly [NotificationState, PushTarget | null]> {
    const before = loadKeyState();
    if (Notification.permission === 'denied') return ['blocked', null];
    if (Notification.permission !== 'granted' || before === null) return ['unasked', null];
    const removals = [...new Set([...before.removals, ...this.#removals])];
    const mustRotateKey = removals.length > before.removals.length;
    const target = await subscribe(mustRotateKey ? { vapid: null, removals } : before);
    // An unknown endpoint is published all the same, since a sender's `LOCKSTEP_PUSH` may allow it.
    return [target !== null && isReachable(target) ? 'on' : 'only-while-open', target];
  }
}

async function apply(change: Exclude<NotificationMessage, { kind: 'removals' }>): Promise<void> {
  const registration = await navigator.serviceWorker.ready;
  if (change.kind === 'notify') {
    const { body, group, isCorrection, message, tag, title } = change;
    const [shown] = isCorrection ? await registration.getNotifications({ tag }) : [];
    if (isCorrection && (shown === undefined || shown.body === body)) return;
    const data = groupFragment(group, message);
    const options = { body, tag, data, renotify: !isCorrection, silent: isCorrection };
    return registration.showNotification(title, options);
  }
  const isWithdrawn = ({ tag }: Notification): boolean =>
    change.kind === 'withdraw'
      ? tag === change.tag
      : isTagOfGroup(tag, change.group) && !change.except.includes(tag);
  for (const shown of await registration.getNotifications()) if (isWithdrawn(shown)) shown.close();
}

/** Calls `select` for the target of a tapped notification: it is in the page's address, or the service worker names it. */
export function onNotificationTap(select: (target: TapTarget) => void): void {
  const selectFromHash = (): void => {
    const target = tapTargetIn(location.hash);
    if (target === null) return;
    clearFragment();
    select(target);
  };
  selectFromHash();
  addEventListener('hashchange', selectFromHash);
  // A navigation to a fragment first fires `popstate`, which the back stack would take for the back gesture.
  addEventListener('popstate', (event) => {
    if (tapTargetIn(location.hash) === null) return;
    event.stopImmediatePropagation();
    selectFromHash();
    syncHistory();
  });
  if (!CAN_NOTIFY) return;
  navigator.serviceWorker.addEventListener('message', ({ data }: MessageEvent<string>) => {
    const target = tapTargetIn(data);
    if (target !== null) select(target);
  });
}
