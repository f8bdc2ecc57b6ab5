/** Which frames may send requests, how they are validated, and what an exception reveals. */
import { beforeEach, expect, test, vi } from 'vitest';
import { createLogger } from '../platform/logger.ts';
import type { RequestHandlers } from '../user/window/request-router.ts';
import { sendEvent, serveRequests } from './ipc-server.ts';
import { PAGE_URL } from './security/hardening.ts';

type Listener = (event: unknown, args: unknown) => Promise<unknown>;

const served = vi.hoisted(() => new Map<string, Listener>());

vi.mock('electron', () => ({
  app: {},
  protocol: {},
  session: {},
  shell: {},
  ipcMain: { handle: (name: string, listener: Listener) => served.set(name, listener) },
}));

/** Links that the handlers were asked to open. */
let opened: string[];
let logged: string[];

beforeEach(() => {
  opened = [];
  logged = [];
  served.clear();
  const system = {
    openLink: ({ url }: { url: string }) => {
      if (url.endsWith('broken')) throw new Error('/home/ada/secret');
      opened.push(url);
      return null;
    },
  } as unknown as RequestHandlers['system'];
  const logger = createLogger({ level: 'debug', write: (line) => logged.push(line) });
  const controller = {} as RequestHandlers['controller'];
  serveRequests({ system, controller, groups: { get: () => null } }, logger);
});

/** Sends a request from `frame`, in a page whose top frame is `mainFrame`. */
function ask(frame: unknown, args: unknown, mainFrame: unknown = frame): Promise<unknown> {
  const listener = served.get('openLink') as Listener;
  return listener({ senderFrame: frame, sender: { mainFrame } }, args);
}

const page = { url: PAGE_URL };
const link = { url: 'https://example.org/' };

test('the top frame of the page is answered', async () => {
  expect(await ask(page, link)).toBeNull();
  expect(opened).toEqual([link.url]);
});

test.each<[string, unknown, unknown]>([
  ['a frame within the page', { url: PAGE_URL }, page],
  ['another origin', { url: 'https://example.org/index.html' }, undefined],
  ['an origin that begins alike', { url: 'lockstep-app://app.example/index.html' }, undefined],
  ['a file', { url: 'file:///index.html' }, undefined],
  ['a frame that is gone', null, null],
])('%s is refused', async (_what, frame, mainFrame) => {
  const asked = ask(frame, link, mainFrame === undefined ? frame : mainFrame);
  await expect(asked).rejects.toThrow('Lockstep could not do that. The log says why.');
  expect(opened).toEqual([]);
  expect(logged.join()).toContain('request-from-stranger');
});

test('a request for an unknown group gets the fallback answer', async () => {
  const listener = served.get('renameGroup') as Listener;
  const args = { group: 'gone', name: 'Lake weekend' };
  expect(await listener({ senderFrame: page, sender: { mainFrame: page } }, args)).toMatchObject({
    error: { message: 'This app is no longer in that group.' },
  });
});

test.each([
  ['what the contract does not know', { url: 7 }, 'request-refused'],
  ['what the handler cannot stand', { url: 'https://example.org/broken' }, 'request-failed'],
])('%s fails with a generic error, and the reason is logged', async (_what, args, event) => {
  const asked = ask(page, args);
  await expect(asked).rejects.toThrow(/^Lockstep could not do that. The log says why.$/);
  expect(opened).toEqual([]);
  expect(logged.join()).toContain(event);
});

test.each([
  ['is there', false, false, 1],
  ['is gone', true, false, 0],
  ['has lost its page', false, true, 0],
])('an event goes to a window that %s', (_what, gone, pageGone, count) => {
  let sent = 0;
  const window = {
    isDestroyed: () => gone,
    webContents: {
      isDestroyed: () => pageGone,
      send: () => {
        sent += 1;
      },
    },
  } as unknown as Parameters<typeof sendEvent>[0];
  const payload = { kind: 'ended', error: null } as const;
  sendEvent(window, { kind: 'phase-changed', group: 'a', payload });
  expect(sent).toBe(count);
});
