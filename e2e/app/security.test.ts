/**
 * Renderer sandbox tests, run from inside the renderer as a compromised one would: CSP, preload bridge and navigation.
 * The tests share one window; the last one closes it and checks Chromium's net log.
 */
import { readFileSync } from 'node:fs';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { REQUEST_NAMES } from '../../shared/ipc/requests.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';

const networkNotes = join(launcher.folder, 'network.json');

let app: AppDriver;

/** The renderer's requests target the test's own servers, so that a broken guard sends nothing off this machine. */
const calls: string[] = [];
const tcp = createServer((socket) => {
  calls.push('tcp');
  socket.destroy();
});
const udp = createSocket('udp4', () => calls.push('udp'));
let tcpPort: number;

afterAll(() => {
  tcp.close();
  udp.close();
});

beforeAll(async () => {
  await once(tcp.listen(0, '127.0.0.1'), 'listening');
  await once(udp.bind(0, '127.0.0.1'), 'listening');
  tcpPort = (tcp.address() as AddressInfo).port;
  app = await launcher.open({
    args: [
      '--start-group',
      '--host',
      '127.0.0.1',
      `--log-net-log=${networkNotes}`,
      '--use-fake-device-for-media-stream',
    ],
  });
  await app.untilOpen();
});

/** Until the page reloads, Playwright keeps waiting for a navigation that the app has blocked. */
async function forgetRefusedNavigation(): Promise<void> {
  await app.page.reload();
  await app.untilOpen();
}

// This test must run first, before any click in the window.
test('the renderer gets the microphone only after a click or a confirmation, and never the camera', async () => {
  await app.electron.evaluate(({ dialog, systemPreferences }) => {
    dialog.showMessageBox = async () => ({ response: 0, checkboxChecked: false });
    // Otherwise macOS would ask the person who runs the tests.
    systemPreferences.askForMediaAccess = async () => true;
  });
  const outcomes = await app.page.evaluate(async () => {
    const asked: MediaStreamConstraints[] = [{ audio: true }, { video: true }];
    const answers = asked.map((wish) =>
      navigator.mediaDevices.getUserMedia(wish).then(
        () => 'granted',
        (error: Error) => error.name,
      ),
    );
    const devices = await navigator.mediaDevices.enumerateDevices();
    return [...(await Promise.all(answers)), ...devices.map(({ label }) => label)];
  });
  expect(new Set(outcomes)).toEqual(new Set(['NotAllowedError', '']));
  await app.page.getByRole('button', { name: t.voice.record }).click();
  const recording = app.page.getByRole('group', { name: t.voice.recording });
  await recording.getByText(/^0:(?!00)\d\d$/).waitFor();
  await app.page.keyboard.press('Escape');
  await recording.waitFor({ state: 'detached' });
});

test('the content security policy is in force', async () => {
  const violated = await app.page.evaluate(async (site) => {
    const directives: string[] = [];
    const two = new Promise<void>((resolve) => {
      document.addEventListener('securitypolicyviolation', (event) => {
        directives.push(event.effectiveDirective);
        if (directives.length === 2) resolve();
      });
    });
    await fetch(site).catch(() => undefined);
    const image = new Image();
    image.src = `${site}pixel.png`;
    await two;
    return directives;
  }, `https://127.0.0.1:${tcpPort}/`);
  expect(violated).toEqual(['connect-src', 'img-src']);
});

test('text never becomes markup or a script', async () => {
  const outcomes = await app.page.evaluate(() => {
    const attempts: Record<string, () => void> = {
      markup: () => {
        document.createElement('div').innerHTML = '<b>bold</b>';
      },
      script: () => {
        document.createElement('script').textContent = 'window.ran = true';
      },
    };
    return Object.entries(attempts).map(([name, attempt]) => {
      try {
        attempt();
        return `${name}: allowed`;
      } catch (error) {
        return `${name}: ${(error as Error).name}`;
      }
    });
  });
  expect(outcomes).toEqual(['markup: TypeError', 'script: TypeError']);
});

test('the renderer has the preload bridge and no other Node or Electron API', async () => {
  const seen = await app.page.evaluate(() => ({
    bridge: Object.keys((window as unknown as { lockstep: object }).lockstep),
    globals: ['require', 'process', 'module', 'Buffer', 'electron', 'ipcRenderer'].filter(
      (name) => name in window,
    ),
  }));
  expect(seen.bridge.toSorted()).toEqual([...REQUEST_NAMES, 'subscribe', 'tapStorage'].toSorted());
  expect(seen.globals).toEqual([]);
});

test('the renderer can neither navigate nor open windows', async () => {
  const before = app.page.url();
  const opened = await app.page.evaluate(() => {
    const other = window.open('lockstep-app://app/index.html');
    location.href = 'lockstep-app://app/other.html';
    return other === null;
  });
  expect(opened).toBe(true);
  // A round trip that completes after any navigation would have happened.
  await app.page.evaluate(() => new Promise((resolve) => requestAnimationFrame(resolve)));
  expect(app.page.url()).toBe(before);
  expect(app.electron.windows()).toHaveLength(1);
  expect(await app.conversation.isVisible()).toBe(true);
  await forgetRefusedNavigation();
});

test('each external link needs its own user click, and file URLs never open', async () => {
  const { electron, page } = app;
  await electron.evaluate(({ dialog, session, shell }) => {
    const seen = { opened: [] as string[], saved: [] as string[] };
    Object.assign(globalThis, { seen });
    shell.openExternal = async (url) => void seen.opened.push(url);
    // The stubbed confirmation dialog declines.
    dialog.showMessageBox = async () => ({ response: 0, checkboxChecked: false });
    session.defaultSession.on('will-download', (event, item) => {
      seen.saved.push(`${item.getURL()} ${event.defaultPrevented ? 'refused' : 'saved'}`);
    });
  });
  await page.evaluate(() => {
    const link = document.createElement('a');
    Object.assign(link, { href: 'https://one.example/', target: '_blank', textContent: 'One' });
    link.addEventListener('click', () => window.open('https://two.example/?words'));
    document.body.prepend(link);
    link.click();
    Object.assign(document.createElement('a'), { href: 'data:,x', download: 'x' }).click();
  });
  const seen = () =>
    electron.evaluate(() => (globalThis as unknown as { readonly seen: unknown }).seen);
  await expect.poll(seen).toEqual({ opened: [], saved: ['data:,x refused'] });
  const first = 'https://two.example/?words';
  await page.getByRole('link', { name: 'One' }).click();
  await expect.poll(seen).toMatchObject({ opened: [first] });
  await page.getByRole('link', { name: 'One' }).focus();
  // Sent as the OS reports real key input; Playwright uses another path.
  await electron.evaluate(({ BrowserWindow }) => {
    const [window] = BrowserWindow.getAllWindows();
    window?.webContents.sendInputEvent({ type: 'keyDown', keyCode: 'Enter' });
  });
  await expect.poll(seen).toMatchObject({ opened: [first, first] });
});

test('an IPC request with arguments outside the contract is rejected without details', async () => {
  const refusal = await app.page.evaluate(async () => {
    const bridge = (
      window as unknown as { lockstep: { loadRows: (args: unknown) => Promise<unknown> } }
    ).lockstep;
    return bridge.loadRows({ from: 'one', limit: 1e9 }).catch((error: Error) => error.message);
  });
  expect(refusal).toContain(t.errors.internal);
  expect(refusal).not.toContain('from');
});

test('the renderer process is sandboxed', async () => {
  const preferences = await app.electron.evaluate(({ BrowserWindow }) => {
    const [window] = BrowserWindow.getAllWindows();
    if (window === undefined) throw new Error('There is no window.');
    return (
      window.webContents as unknown as {
        getLastWebPreferences: () => Record<string, unknown>;
      }
    ).getLastWebPreferences();
  });
  expect(preferences).toMatchObject({
    sandbox: true,
    contextIsolation: true,
    nodeIntegration: false,
    webviewTag: false,
    webSecurity: true,
  });
});

test('received files render as images, never as HTML or SVG', async () => {
  const { page } = app;
  const files = [
    ['page.png', '<!doctype html><script>document.title = "taken"</script>'],
    ['drawing.png', '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>'],
    [
      'dot.html',
      'GIF89a\x01\0\x01\0\x80\0\0\0\0\0\xff\xff\xff,\0\0\0\0\x01\0\x01\0\0\x02\x02D\x01\0;',
    ],
  ] as const;
  await page.locator('input[type=file]').setInputFiles(
    files.map(([name, text]) => {
      return { name, mimeType: 'image/png', buffer: Buffer.from(text, 'latin1') };
    }),
  );
  await app.composer.press('Enter');
  const rows = app.conversation.getByRole('article');
  await expect.poll(() => rows.count()).toBe(files.length);
  const outcomes = await page.evaluate(async () => {
    const { lockstep } = window as unknown as {
      lockstep: { getApp: (args: object) => Promise<{ selected: string }> };
    };
    const { selected } = await lockstep.getApp({});
    const found: string[] = [];
    for (const row of document.querySelectorAll<HTMLElement>('article[data-message]')) {
      const address = `lockstep-app://files/${selected}/${row.dataset['message'] ?? ''}`;
      const image = new Image();
      image.src = address;
      const shown = await image.decode().then(
        () => 'shown',
        () => 'not shown',
      );
      const read = await fetch(address).then(
        () => 'read',
        () => 'not read',
      );
      const frame = document.createElement('iframe');
      frame.src = address;
      document.body.append(frame);
      found.push(`${shown}, ${read}`);
    }
    location.href = `lockstep-app://files/${selected}/x`;
    return found;
  });
  expect(outcomes).toEqual(['not shown, not read', 'not shown, not read', 'shown, not read']);
  // A round trip that completes after any navigation would have happened.
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(resolve)));
  expect(page.url()).toBe('lockstep-app://app/index.html');
  expect(page.frames().filter((frame) => frame.url().startsWith('lockstep-app://files'))).toEqual(
    [],
  );
  await forgetRefusedNavigation();
});

/**
 * The destinations in Chromium's net log. Its first line names the event types, and each further line is an event. The
 * log may end in mid-line: the network process writes in batches, and can be killed before the last one.
 */
function loggedDestinations(): readonly string[] {
  const [head = '', , ...lines] = readFileSync(networkNotes, 'utf8').split(/,?\n/).slice(0, -1);
  const asking = ['URL_REQUEST_START_JOB', 'HOST_RESOLVER_MANAGER_REQUEST', 'UDP_BYTES_SENT'];
  const { logEventTypes } = JSON.parse(`${head}}`).constants;
  const types = [...asking, 'TCP_CONNECT_ATTEMPT'].map((name) => logEventTypes[name]);
  expect(types).not.toContain(undefined);
  return lines
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line.replace(/\]$/, '')))
    .filter(({ type }) => types.includes(type))
    .map(({ params }) => params?.url ?? params?.host ?? params?.address)
    .filter((name) => name !== undefined);
}

/** Makes requests from a session of the test's own until the log shows one, and thus everything before it. */
async function flushNetLog(marker: string): Promise<void> {
  const logged = async (): Promise<readonly string[]> => {
    await app.electron.evaluate(async ({ session }, url) => {
      const request = session.fromPartition('marker').fetch(url);
      await request.catch(() => null);
    }, `${marker}/`);
    return loggedDestinations();
  };
  await expect.poll(logged).toContain(`${marker}/`);
}

/** Types a word, right-clicks it, and returns the spelling suggestions. */
async function misspelled(word: string): Promise<readonly string[]> {
  const field = app.composer;
  await field.fill('');
  await field.pressSequentially(`${word} `);
  // Register the listener before the click, or the event is missed.
  await app.electron.evaluate(({ BrowserWindow }) => {
    const page = BrowserWindow.getAllWindows()[0]?.webContents;
    // A real menu would grab the keyboard.
    page?.removeAllListeners('context-menu');
    const suggested = new Promise((resolve) => {
      page?.once('context-menu', (_event, click) => resolve(click.dictionarySuggestions));
    });
    Object.assign(globalThis, { suggested });
  });
  await field.click({ button: 'right', position: { x: 24, y: 20 } });
  return app.electron.evaluate(
    () => (globalThis as unknown as { readonly suggested: Promise<string[]> }).suggested,
  );
}

test('the app makes no external request, even with a compromised renderer', async () => {
  await app.say(`A mispelled wrod, and https://localhost:${tcpPort}/`);
  await app.conversation.getByRole('link').hover();
  const udpPort = udp.address().port;
  const targets = [
    `stun:localhost:${udpPort}`,
    `stun:127.0.0.1:${udpPort}`,
    `turn:127.0.0.1:${tcpPort}?transport=tcp`,
    `turn:localhost:${tcpPort}?transport=tcp`,
  ];
  await app.page.evaluate(async (servers) => {
    const iceServers = servers.map((urls) => ({ urls, username: 'a', credential: 'b' }));
    const call = new RTCPeerConnection({ iceServers });
    call.createDataChannel('stolen');
    const tried = new Promise<void>((resolve) => {
      call.addEventListener('icegatheringstatechange', () => {
        if (call.iceGatheringState === 'complete') resolve();
      });
    });
    await call.setLocalDescription();
    // Without a network interface there is nothing to gather from, and gathering never ends.
    if (navigator.onLine) await tried;
  }, targets);
  // Spell checking uses the bundled dictionaries.
  await expect.poll(() => misspelled('wrod')).toContain('word');
  // The app resolves no name, so this request is logged and goes nowhere.
  const marker = `http://marker.localhost:${tcpPort}`;
  await flushNetLog(marker);
  await app.closeWindow();
  const asked = loggedDestinations().filter((name) => !name.startsWith(marker));
  expect({ asked, calls }).toEqual({ asked: [], calls: [] });
});
