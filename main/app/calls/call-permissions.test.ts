/** The handlers of the call window's session, with the values that Electron 45.8.2 and Electron 33 pass. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { trackUserActivation } from '../security/user-activation.ts';
import { CallPermissions } from './call-permissions.ts';

const system = vi.hoisted(() => ({ confirms: false, asked: [] as string[], listsWindows: true }));

vi.mock('electron', () => {
  const thumbnail = { isEmpty: () => false, toDataURL: () => 'data:image/png;base64,' };
  const sources = ['screen:0:0', 'window:7:0', 'window:9:0'].map((id) => ({
    id,
    name: id,
    thumbnail,
  }));
  const getSources = async ({ types }) =>
    types.includes('window') && !system.listsWindows
      ? []
      : sources.filter(({ id }) => types.includes(id.split(':')[0]));
  return {
    desktopCapturer: { getSources },
    dialog: { showMessageBox: () => Promise.resolve({ response: Number(system.confirms) }) },
    systemPreferences: {
      askForMediaAccess: (device: string) => Promise.resolve(system.asked.push(device) > 0),
    },
  };
});

beforeEach(() => {
  vi.useFakeTimers();
  Object.assign(system, { confirms: false, asked: [], listsWindows: true });
});
afterEach(() => {
  vi.useRealTimers();
  Reflect.deleteProperty(process, 'getSystemVersion');
});

function open(platform = 'linux', version = '') {
  Object.assign(process, { getSystemVersion: () => version });
  const handlers = {};
  const keeps = (name) => (handler, options) => (handlers[name] = Object.assign(handler, options));
  const session = {
    setDevicePermissionHandler: keeps('device'),
    setPermissionCheckHandler: keeps('check'),
    setPermissionRequestHandler: keeps('request'),
    setDisplayMediaRequestHandler: keeps('display'),
  };
  const page = { on: (name, handler) => keeps(name)(handler) };
  trackUserActivation(page);
  const onBypassed = vi.fn();
  const permissions = new CallPermissions(session, onBypassed, platform);
  const click = () => handlers['input-event'](null, { type: 'mouseUp' });
  const request = (permission, mediaTypes, isMainFrame = true) =>
    new Promise((answer) =>
      handlers.request(page, permission, answer, { isMainFrame, mediaTypes }),
    );
  const list = async () => (await permissions.listScreens(page, 'window:9:1'))?.map(({ id }) => id);
  const pick = (id) => permissions.pickScreen(page, id);
  const choose = async (id) => {
    click();
    await list();
    click();
    await pick(id);
  };
  const display = () => new Promise((answer) => handlers.display({}, answer));
  return { choose, click, display, handlers, list, onBypassed, pick, request };
}

describe.for([
  { electron: 45, asked: ['display-capture', ['video']] },
  { electron: 33, asked: ['media', []] },
])('a screen in Electron $electron', ({ asked }) => {
  test('only the picked source is handed out, and only once', async () => {
    const { choose, click, display, onBypassed, request } = open();
    click();
    expect(await request(...asked)).toBe(false);
    await choose('window:7:0');
    expect(await request(...asked)).toBe(true);
    expect(await display()).toMatchObject({ video: { id: 'window:7:0' } });
    click();
    expect([await request(...asked), await display()]).toEqual([false, null]);
    vi.runAllTimers();
    expect(onBypassed).not.toHaveBeenCalled();
  });

  test('a pick expires, and covers no frame and no source that was not listed', async () => {
    const { choose, request } = open();
    await choose('window:7:0');
    expect(await request(...asked, false)).toBe(false);
    vi.advanceTimersByTime(11_000);
    expect(await request(...asked)).toBe(false);
    await choose('window:9:0');
    expect(await request(...asked)).toBe(false);
  });

  test('a grant that reaches no display media handler ends the call', async () => {
    const { choose, onBypassed, request } = open();
    await choose('window:7:0');
    await request(...asked);
    vi.runAllTimers();
    expect(onBypassed).toHaveBeenCalledOnce();
  });

  test('from macOS 15 on, a click opens the system’s picker', async () => {
    expect(open('darwin', '14.7.1').handlers.display.useSystemPicker).toBe(false);
    const { click, handlers, list, request } = open('darwin', '26.0');
    expect([handlers.display.useSystemPicker, await request(...asked)]).toEqual([true, false]);
    click();
    expect([await list(), await request(...asked), system.asked]).toEqual([undefined, true, []]);
  });
});

test('the screens are offered even if listing them with the windows yields nothing', async () => {
  system.listsWindows = false;
  const { click, list } = open('darwin', '14.7.1');
  click();
  expect(await list()).toEqual(['screen:0:0']);
});

test('on Linux, where the system may ask, a cancelled question is not repeated', async () => {
  system.listsWindows = false;
  const { click, list } = open('linux');
  click();
  expect(await list()).toEqual([]);
});

test('the previews and the pick each take a click or a confirmation, and omit the call’s window', async () => {
  const { click, list, pick, request } = open();
  expect(await list()).toEqual([]);
  click();
  expect(await list()).toEqual(['screen:0:0', 'window:7:0']);
  await pick('screen:0:0');
  expect(await request('display-capture', ['video'])).toBe(false);
  system.confirms = true;
  await list();
  await pick('screen:0:0');
  expect(await request('display-capture', ['audio', 'video'])).toBe(false);
  expect(await request('display-capture', ['video'])).toBe(true);
});

test('the microphone and full screen are free, the camera takes a click, and nothing else is granted', async () => {
  const { click, handlers, request } = open('darwin', '15.1');
  expect([await request('media', ['audio']), await request('fullscreen')]).toEqual([true, true]);
  expect(await request('media', ['video'])).toBe(false);
  click();
  for (const other of [['media', ['audio', 'video']], ['notifications'], ['clipboard-read']])
    expect(await request(...other)).toBe(false);
  expect([await request('media', ['video']), system.asked]).toEqual([
    true,
    ['microphone', 'camera'],
  ]);
  const checks = ['media', 'speaker-selection', 'display-capture', 'automatic-fullscreen', 'usb'];
  expect(checks.filter((name) => handlers.check(null, name))).toEqual(checks.slice(0, 2));
});
