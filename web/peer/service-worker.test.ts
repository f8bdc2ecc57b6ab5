/** The service worker's notifications and routes, with a fake global scope. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { declarativePush } from '../../shared/push/notification.ts';
import { setBadge } from './app-badge.ts';

const SCOPE = 'https://site.invalid/app/';
const NAVIGATE = `${SCOPE}#group=lake`;
const PAYLOAD = new TextDecoder().decode(
  declarativePush(
    { navigate: NAVIGATE, tag: 'lake', notice: 'New message', previews: false } as never,
    { groupName: 'Lake', author: 'Ada', text: 'Bread?' },
  ),
);

async function startWorker(windows: readonly object[] = []) {
  const listeners = new Map<string, (event: object) => void>();
  const [showNotification, openWindow, close] = [vi.fn(), vi.fn(), vi.fn()];
  vi.stubGlobal('BUILD', { id: 'test', first: ['page.js'], onDemand: [] });
  vi.stubGlobal('self', {
    registration: { scope: SCOPE, showNotification, getNotifications: () => [{ close }] },
    clients: { matchAll: () => windows, openWindow },
    addEventListener: listeners.set.bind(listeners),
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.resetModules();
  await import('./service-worker.ts');
  const fire = (name: string, event: object) =>
    new Promise((waitUntil) => listeners.get(name)?.({ ...event, waitUntil }));
  const push = (text: string) => fire('push', { data: { json: () => JSON.parse(text) } });
  const tap = (data: string) => fire('notificationclick', { notification: { data, close } });
  return { close, listeners, openWindow, push, showNotification, tap };
}

test('a push is shown, and so is a malformed one, since a silent push ends the subscription', async () => {
  const { close, push, showNotification } = await startWorker();
  await push(PAYLOAD);
  await push('no JSON');
  expect(showNotification.mock.calls).toMatchObject([
    ['Lake', { body: 'New message', tag: 'lake', data: NAVIGATE, silent: false }],
    ['Lockstep', { body: '' }],
  ]);
  expect(close).not.toHaveBeenCalled();
});

test('a push for a page in front is silent, and closed at once', async () => {
  const { close, push, showNotification } = await startWorker([{ url: SCOPE, focused: true }]);
  await push(PAYLOAD);
  expect(showNotification.mock.calls).toMatchObject([['Lake', { silent: true }]]);
  expect(close).toHaveBeenCalledOnce();
});

test.each([
  ['closed', [], [3, 4, 5]],
  ['hidden', [{ url: SCOPE, visibilityState: 'hidden' }], [3, 4, 5]],
  ['visible', [{ url: SCOPE, visibilityState: 'visible' }], [3]],
])('pushes raise the page’s badge unless it is on screen: %s', async (_, pages, counts) => {
  const [setAppBadge, cache] = [vi.fn(), new Map()];
  vi.stubGlobal('navigator', { setAppBadge });
  vi.stubGlobal('caches', {
    open: () => ({ put: cache.set.bind(cache) }),
    match: (key: string) => cache.get(key)?.clone(),
  });
  await setBadge(3);
  const { push } = await startWorker(pages);
  await Promise.all([push(PAYLOAD), push(PAYLOAD)]);
  expect(setAppBadge.mock.calls.flat()).toEqual(counts);
});

test('a tap opens the group or its message, and never another site', async () => {
  const { openWindow, tap } = await startWorker();
  await tap(NAVIGATE);
  await tap(`${NAVIGATE}&message=0189-0a`);
  await tap('https://other.invalid/');
  expect(openWindow.mock.calls).toEqual([[NAVIGATE], [`${NAVIGATE}&message=0189-0a`], [SCOPE]]);
});

test('a tap brings an open page to the front, and names the group', async () => {
  const page = { url: SCOPE, postMessage: vi.fn(), focus: vi.fn() };
  await (await startWorker([page])).tap(NAVIGATE);
  expect(page.postMessage).toHaveBeenCalledWith('#group=lake', []);
  expect(page.focus).toHaveBeenCalledOnce();
});

test('the page’s posts go straight to the network, so that a push outlives its tab', async () => {
  const { listeners } = await startWorker();
  vi.stubGlobal('fetch', () => new Promise(() => undefined));
  const addRoutes = vi.fn();
  listeners.get('install')?.({ addRoutes, waitUntil: vi.fn() });
  expect(addRoutes.mock.calls).toEqual([
    [{ condition: { requestMethod: 'POST', requestMode: 'cors' }, source: 'network' }],
  ]);
});
