/** The renderer's restrictions, tested through the handlers registered with a fake Electron. */
import { readFileSync } from 'node:fs';
import { beforeEach, expect, test, vi } from 'vitest';
import { createLogger } from '../../platform/logger.ts';
import { takeActivation } from './user-activation.ts';
import {
  confineRenderer,
  denyDownloads,
  denyNavigation,
  denyNetwork,
  denyWebviews,
  isLinkPreviewWanted,
  limitPermissions,
  openExternalLink,
  PAGE_URL,
  INSPECTOR_URL,
} from './hardening.ts';

/** The registered handlers, by method or event name. */
const told = vi.hoisted(() => new Map<string, (...args: unknown[]) => unknown>());
const opened = vi.hoisted((): string[] => []);
/** The scripted dialog answers (1 confirms), and the links that were asked about. */
const asked = vi.hoisted(() => ({ answers: [] as number[], links: [] as string[] }));

vi.mock('electron', () => {
  const keeps = (name: string) => (handler: (...args: unknown[]) => unknown) =>
    told.set(name, handler);
  return {
    app: {},
    dialog: {
      showMessageBox: ({ detail }: { detail: string }) => {
        asked.links.push(detail);
        return Promise.resolve({ response: asked.answers.shift() ?? 0 });
      },
    },
    protocol: {},
    session: {
      defaultSession: {
        setPermissionRequestHandler: keeps('permission-request'),
        setPermissionCheckHandler: keeps('permission-check'),
        setDevicePermissionHandler: keeps('device-permission'),
        on: (name: string, handler: (...args: unknown[]) => unknown) => told.set(name, handler),
        webRequest: { onBeforeRequest: keeps('before-request') },
      },
    },
    systemPreferences: { askForMediaAccess: () => Promise.resolve(true) },
    shell: {
      openExternal: (url: string) => {
        opened.push(url);
        return Promise.resolve();
      },
    },
  };
});

const logger = createLogger({ level: 'silent' });
const contents = {
  on: (name: string, handler: (...args: unknown[]) => unknown) => told.set(name, handler),
  setWebRTCIPHandlingPolicy: () => undefined,
  setWindowOpenHandler: (handler: (...args: unknown[]) => unknown) =>
    told.set('window-open', handler),
} as unknown as Parameters<typeof denyNavigation>[0];

beforeEach(() => {
  told.clear();
  opened.length = 0;
  asked.links.length = 0;
  asked.answers.length = 0;
  // Consumes clicks left over from other tests.
  takeActivation(contents);
});

/** The result of a permission request. */
function askFor(permission: string, details: object): Promise<unknown> {
  limitPermissions();
  const asked = { isMainFrame: true, requestingUrl: PAGE_URL, ...details };
  return new Promise((answer) =>
    told.get('permission-request')?.(contents, permission, answer, asked),
  );
}

/** The permissions that the pinned Electron's typings name for a handler. */
function permissionsOf(setter: string): readonly string[] {
  const typings = new URL('../../../node_modules/electron/electron.d.ts', import.meta.url);
  const union = new RegExp(`${setter}\\(handler: .*?permission: (.*?),`);
  return union.exec(readFileSync(typings, 'utf8'))![1]!.match(/[\w-]+/g)!;
}

test('of all that the pinned Electron can request, a click gives only full screen and the microphone', async () => {
  const permissions = [...permissionsOf('setPermissionRequestHandler'), 'anything to come'];
  expect(permissions).toContain('display-capture');
  confineRenderer(contents, PAGE_URL, logger);
  const granted: string[] = [];
  for (const permission of permissions) {
    click();
    // A request for the screen's sound has the same `mediaTypes` as one for the microphone.
    if (await askFor(permission, { mediaTypes: ['audio'] })) granted.push(permission);
  }
  expect(granted.toSorted()).toEqual(['fullscreen', 'media']);
});

test('full screen is only for the top frame of the chat', async () => {
  const others = [{ isMainFrame: false }, { requestingUrl: INSPECTOR_URL }];
  for (const details of others) expect(await askFor('fullscreen', details)).toBe(false);
});

test('every check and every device is denied, also without a page', () => {
  limitPermissions();
  const permissions = permissionsOf('setPermissionCheckHandler');
  expect(permissions).toContain('media');
  for (const page of [contents, null])
    for (const permission of permissions)
      expect(told.get('permission-check')?.(page, permission, '', {}), permission).toBe(false);
  for (const deviceType of ['hid', 'serial', 'usb'])
    expect(told.get('device-permission')?.({ deviceType })).toBe(false);
});

test.each<[string, object, boolean]>([
  ['the microphone', { mediaTypes: ['audio'] }, true],
  ['the camera', { mediaTypes: ['video'] }, false],
  ['both', { mediaTypes: ['audio', 'video'] }, false],
  ['the screen, as Electron 33 asks for it', { mediaTypes: [] }, false],
  ['the microphone for a frame', { mediaTypes: ['audio'], isMainFrame: false }, false],
  [
    'the microphone for another page',
    { mediaTypes: ['audio'], requestingUrl: INSPECTOR_URL },
    false,
  ],
])('a click gives %s: %o, %s', async (_what, details, isGranted) => {
  confineRenderer(contents, PAGE_URL, logger);
  click();
  expect(await askFor('media', details)).toBe(isGranted);
  expect(asked.links).toEqual([]);
});

test('the space bar permits recording but does not open a link', async () => {
  confineRenderer(contents, PAGE_URL, logger);
  press(' ');
  await openExternalLink('https://one.example/', contents, logger);
  expect([await askFor('media', { mediaTypes: ['audio'] }), opened]).toEqual([true, []]);
});

test('holding the mouse on the microphone permits recording, and the release opens no link', async () => {
  confineRenderer(contents, PAGE_URL, logger);
  told.get('input-event')?.({}, { type: 'mouseDown' });
  const isGranted = await askFor('media', { mediaTypes: ['audio'] });
  click();
  await openExternalLink('https://one.example/', contents, logger);
  expect([isGranted, opened]).toEqual([true, []]);
});

test('a click permits one recording, and further ones need a confirmation', async () => {
  confineRenderer(contents, PAGE_URL, logger);
  click();
  const answers = [await askFor('media', { mediaTypes: ['audio'] })];
  answers.push(await askFor('media', { mediaTypes: ['audio'] }));
  asked.answers.push(1);
  answers.push(await askFor('media', { mediaTypes: ['audio'] }));
  expect(answers).toEqual([true, false, true]);
});

test.each([
  [PAGE_URL, true],
  ['lockstep-app://app/assets/index.js', true],
  ['data:image/png;base64,AAAA', true],
  ['devtools://devtools/bundled/inspector.html', true],
  ['https://example.org/', false],
  ['http://127.0.0.1:6001/', false],
  ['ws://127.0.0.1:6001/', false],
  ['file:///etc/passwd', false],
  ['lockstep-app://application/index.html', false],
  ['lockstep-app://app.example/index.html', false],
])('whether the renderer may request %s: %s', (url, may) => {
  denyNetwork(logger);
  const answers: unknown[] = [];
  told.get('before-request')?.({ url }, (answer: unknown) => answers.push(answer));
  expect(answers).toEqual([may ? {} : { cancel: true }]);
});

test.each([
  ['image', true],
  ['media', true],
  ['subFrame', false],
  ['mainFrame', false],
  ['script', false],
  ['xhr', false],
])('whether the renderer may load an attachment as %s: %s', (resourceType, may) => {
  denyNetwork(logger);
  const answers: unknown[] = [];
  const asked = { url: 'lockstep-app://files/lake/m1', resourceType };
  told.get('before-request')?.(asked, (answer: unknown) => answers.push(answer));
  expect(answers).toEqual([may ? {} : { cancel: true }]);
});

test.each(['will-navigate', 'will-redirect', 'will-frame-navigate'])(
  '%s is blocked, except for a reload',
  (name) => {
    denyNavigation(contents, logger);
    const prevented: string[] = [];
    for (const url of [PAGE_URL, `${PAGE_URL}?x`, 'https://example.org/', 'about:blank']) {
      told.get(name)?.({ url, preventDefault: () => prevented.push(url) });
    }
    expect(prevented).toEqual([`${PAGE_URL}?x`, 'https://example.org/', 'about:blank']);
  },
);

/** Simulated user input. */
const click = () => told.get('input-event')?.({}, { type: 'mouseUp' });
const press = (key: string, isAutoRepeat = false) =>
  told.get('before-input-event')?.({}, { type: 'keyDown', key, isAutoRepeat });

test('no window opens, and only a link that may be opened goes to the system', () => {
  confineRenderer(contents, PAGE_URL, logger);
  const answers = ['file:///etc/passwd', 'https://example.org/'].map((url) => {
    click();
    return told.get('window-open')?.({ url });
  });
  expect(answers).toEqual([{ action: 'deny' }, { action: 'deny' }]);
  expect(opened).toEqual(['https://example.org/']);
});

test.each<[string, () => unknown, boolean]>([
  ['a click', click, true],
  ['Enter', () => press('Enter'), true],
  ['a tap', () => told.get('input-event')?.({}, { type: 'gestureTap' }), true],
  ['Enter that is held', () => press('Enter', true), false],
  ['a letter', () => press('a'), false],
  ['a space', () => press(' '), false],
  ['the mouse that moves', () => told.get('input-event')?.({}, { type: 'mouseMove' }), false],
  ['nothing', () => undefined, false],
])('%s opens at most one link, and further ones need a confirmation', async (_what, act, opens) => {
  confineRenderer(contents, PAGE_URL, logger);
  act();
  await openExternalLink('https://one.example/', contents, logger);
  await openExternalLink('https://two.example/?words', contents, logger);
  expect(opened).toEqual(opens ? ['https://one.example/'] : []);
  expect(asked.links.at(-1)).toBe('https://two.example/?words');
});

test('a confirmation replaces the click, with one dialog at a time', async () => {
  asked.answers.push(1);
  const links = ['https://one.example/', 'https://two.example/', 'https://three.example/'];
  await Promise.all(links.map((link) => openExternalLink(link, contents, logger)));
  expect([asked.links, opened]).toEqual([links.slice(0, 1), links.slice(0, 1)]);
});

test('each link preview needs its own click or confirmation', async () => {
  confineRenderer(contents, PAGE_URL, logger);
  click();
  expect(await isLinkPreviewWanted('https://one.example/', contents)).toBe(true);
  expect(await isLinkPreviewWanted('https://two.example/', contents)).toBe(false);
  asked.answers.push(1);
  expect(await isLinkPreviewWanted('https://three.example/', contents)).toBe(true);
  expect(asked.links).toEqual(['https://two.example/', 'https://three.example/']);
});

test('the renderer cannot download files', () => {
  denyDownloads(logger);
  let prevented = 0;
  const event = { preventDefault: () => (prevented += 1) };
  told.get('will-download')?.(event, { getURL: () => 'data:text/plain,words' });
  expect(prevented).toBe(1);
});

test('no webview is attached', () => {
  denyWebviews(contents);
  let prevented = 0;
  const preventDefault = (): void => {
    prevented += 1;
  };
  told.get('will-attach-webview')?.({ preventDefault });
  expect(prevented).toBe(1);
});
