/**
 * What the page may do, one function per item of Electron's security checklist
 * (electronjs.org/docs/latest/tutorial/security). The page is served from our own scheme under a
 * strict policy, goes nowhere, opens nothing, and gets nearly no permission. None of these may be loosened for a test or
 * for development.
 */
import { readFile } from 'node:fs/promises';
import { extname } from 'node:path';
import {
  app,
  dialog,
  type MediaAccessPermissionRequest,
  type OnBeforeRequestListenerDetails,
  type PermissionRequest,
  protocol,
  session,
  shell,
  systemPreferences,
  type WebContents,
  type WebPreferences,
} from 'electron';
import { fitLength } from '../../../shared/markup/truncate.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Logger } from '../../peer/logger.ts';
import { externalLink, loggable, pageFile } from './url-allowlist.ts';
import { noteClicks, takeClick, takePress } from './user-activation.ts';
import { answerFile, type FindFile } from '../files/file-protocol.ts';

const scheme = 'lockstep-app';

/** Origin of the page, and of every frame that may call the main process. */
export const PAGE_ORIGIN = `${scheme}://app`;

/** Origin of the pictures, sounds and videos that came with messages. */
const FILES_ORIGIN = `${scheme}://files`;

/** Address of the page. */
export const PAGE_URL = `${PAGE_ORIGIN}/index.html`;

/** Address of the page that shows the protocol at work. */
export const SIGHT_URL = `${PAGE_ORIGIN}/inspector.html`;

/** The only worker of the page: the HEIC decoder. */
const HEIC_WORKER_URL = `${PAGE_ORIGIN}/heic-worker.js`;

/** That worker alone may compile WebAssembly. It loads nothing and connects to nothing. */
const HEIC_WORKER_POLICY = "default-src 'none'; script-src 'wasm-unsafe-eval'";

/** Everything the page needs is beside it, but for files that it shows; it connects to nothing and evaluates no text. */
export const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  `img-src 'self' data: ${FILES_ORIGIN}`,
  `media-src blob: ${FILES_ORIGIN}`,
  "font-src 'self'",
  "connect-src 'none'",
  `worker-src ${HEIC_WORKER_URL}`,
  "frame-src 'none'",
  "object-src 'none'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
  "require-trusted-types-for 'script'",
].join('; ');

/** Of an address that somebody is asked about: more would make the question larger than the screen. */
const SHOWN_LETTERS = 300;

const contentTypes: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.map': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
};

/** Item 18, custom protocol instead of file://. Must run before the app is ready. */
export function registerPageScheme(): void {
  protocol.registerSchemesAsPrivileged([
    {
      scheme,
      privileges: {
        ...{ standard: true, secure: true, supportFetchAPI: false, stream: true },
        // Without it no answer can allow the page to read the pixels of a picture.
        corsEnabled: true,
        // Chromium keeps the page's scripts compiled for the next start.
        codeCache: true,
      },
    },
  ]);
}

/** Items 7 and 18: serves the built page, each file with its type and the policy, and what came with messages. */
export function servePage(folder: string, findFile: FindFile, log: Logger): void {
  protocol.handle(scheme, async (request) => {
    const url = new URL(request.url);
    if (url.host === 'files' && request.method === 'GET') {
      const answer = await answerFile(url, request.headers.get('range'), findFile);
      return answer ?? plain(404, 'not found');
    }
    const path = pageFile(folder, url.pathname);
    const type = path === null ? undefined : contentTypes[extname(path)];
    if (url.host !== 'app' || request.method !== 'GET' || path === null || type === undefined) {
      log.warn('page-request-refused', { url: request.url });
      return plain(404, 'not found');
    }
    try {
      return new Response(await readFile(path), {
        headers: {
          'content-type': type,
          'content-security-policy':
            url.href === HEIC_WORKER_URL ? HEIC_WORKER_POLICY : CONTENT_SECURITY_POLICY,
          'x-content-type-options': 'nosniff',
          'cache-control': 'no-cache',
        },
      });
    } catch {
      log.warn('page-file-missing', { path });
      return plain(404, 'not found');
    }
  });
}

/** Item 4, process sandboxing, for every page of the app. As root Chromium can't start one. */
export function enableSandbox(): void {
  if (!app.commandLine.hasSwitch('no-sandbox')) app.enableSandbox();
}

/**
 * Item 5: the page may fill the screen with a video, and record sound for a click. It is granted nothing else, neither when
 * it asks nor when it looks.
 */
export function limitPermissions(): void {
  session.defaultSession.setPermissionRequestHandler((page, permission, answer, details) => {
    void isGranted(page, permission, details).then(answer);
  });
  session.defaultSession.setPermissionCheckHandler(() => false);
  session.defaultSession.setDevicePermissionHandler(() => false);
}

type PermissionDetails = Pick<MediaAccessPermissionRequest, 'mediaTypes'> &
  Pick<PermissionRequest, 'isMainFrame' | 'requestingUrl'>;

async function isGranted(
  page: WebContents,
  permission: string,
  { isMainFrame, mediaTypes, requestingUrl }: PermissionDetails,
): Promise<boolean> {
  if (!isMainFrame || requestingUrl !== PAGE_URL) return false;
  if (permission === 'fullscreen') return true;
  if (permission !== 'media' || mediaTypes?.join() !== 'audio') return false;
  const { agree, question } = t.voice;
  if (!takePress(page) && !(await isWanted({ agree, question }))) return false;
  // Windows and Linux don't ask for each program.
  return process.platform !== 'darwin' || systemPreferences.askForMediaAccess('microphone');
}

/** Chromium itself finds no host, whatever it or the page wishes for. Must run before the app is ready. */
export function denyHosts(): void {
  app.commandLine.appendSwitch('host-resolver-rules', 'MAP * ^NOTFOUND');
}

/** What every page of the app runs with: a sandbox, a world of its own, and nothing of Node. */
export function pagePreferences(preload: string): WebPreferences {
  return {
    preload,
    sandbox: true,
    contextIsolation: true,
    nodeIntegration: false,
    nodeIntegrationInWorker: false,
    nodeIntegrationInSubFrames: false,
    webviewTag: false,
    webSecurity: true,
  };
}

/** Keeps what is shown to one page of ours. */
export function confine(contents: WebContents, page: string, log: Logger): void {
  denyNavigation(contents, log, page);
  denyNewWindows(contents, log);
  denyWebviews(contents);
  denyCalls(contents);
  noteClicks(contents);
}

/** Calls from page to page pass by the policy and the resolver: without a proxy none of their packets leaves. */
function denyCalls(contents: WebContents): void {
  contents.setWebRTCIPHandlingPolicy('disable_non_proxied_udp');
}

/** The page asks the network for nothing: what the policy should have stopped ends here. */
export function denyNetwork(log: Logger): void {
  session.defaultSession.webRequest.onBeforeRequest((details, answer) => {
    if (!isOwn(details)) {
      log.warn('page-network-refused', { url: loggable(details.url) });
      answer({ cancel: true });
      return;
    }
    answer({});
  });
}

/** The page itself, what it has in its text, and files where they are only shown or played. */
function isOwn({
  resourceType,
  url,
}: Pick<OnBeforeRequestListenerDetails, 'resourceType' | 'url'>): boolean {
  if (url.startsWith(`${FILES_ORIGIN}/`)) return /^(?:image|media)$/.test(resourceType);
  return [`${PAGE_ORIGIN}/`, 'devtools:', 'data:'].some((start) => url.startsWith(start));
}

/** No page saves a file by itself: the main process writes what is exported. */
export function denyDownloads(log: Logger): void {
  session.defaultSession.on('will-download', (event, item) => {
    event.preventDefault();
    log.warn('download-refused', { url: loggable(item.getURL()) });
  });
}

/** Item 13: the page stays where it is; a reload of itself is no navigation away. */
export function denyNavigation(contents: WebContents, log: Logger, page = PAGE_URL): void {
  const stay = (event: { preventDefault: () => void }, url: string): void => {
    if (url === page) return;
    event.preventDefault();
    log.warn('navigation-refused', { url: loggable(url) });
  };
  contents.on('will-navigate', (event) => stay(event, event.url));
  contents.on('will-redirect', (event) => stay(event, event.url));
  contents.on('will-frame-navigate', (event) => stay(event, event.url));
}

/** Item 14: no new windows; a link that a person clicked goes to the system's browser. */
function denyNewWindows(contents: WebContents, log: Logger): void {
  contents.setWindowOpenHandler(({ url }) => {
    void openExternalLink(url, contents, log);
    return { action: 'deny' };
  });
}

/** Items 11 and 12: no webview is ever attached. */
export function denyWebviews(contents: WebContents): void {
  contents.on('will-attach-webview', (event) => event.preventDefault());
}

/** Whether somebody is being asked something. */
let isAsking = false;

/**
 * Item 15: opens a link of a page in the system's browser or mail program, if it is one that may be opened. Each takes a
 * click of its own: an address can carry away what a page knows.
 */
export async function openExternalLink(
  text: string,
  page: WebContents,
  log: Logger,
): Promise<void> {
  const link = externalLink(text);
  if (link === null || !(takeClick(page) || (await isOpenedAnyway(link)))) {
    log.warn('link-refused', { url: loggable(text) });
    return;
  }
  try {
    await shell.openExternal(link);
  } catch (error) {
    log.warn('link-not-opened', { reason: (error as Error).message });
  }
}

/** Whether somebody wants the site behind an address to be asked for a preview. Each time takes a click of its own, too. */
export async function isPreviewWanted(address: string, page: WebContents): Promise<boolean> {
  const detail = fitLength(address, SHOWN_LETTERS);
  return takeClick(page) || isWanted({ ...t.links.asking, detail });
}

function isOpenedAnyway(link: string): Promise<boolean> {
  const { open, question } = t.opening;
  return isWanted({ question, detail: fitLength(link, SHOWN_LETTERS), agree: open });
}

interface Question {
  readonly question: string;
  readonly detail?: string;
  /** What the button says that agrees. */
  readonly agree: string;
}

/** A screen reader presses buttons and follows links without a click, so somebody is asked; one thing at a time. */
async function isWanted({ agree, question, ...more }: Question): Promise<boolean> {
  if (isAsking) return false;
  isAsking = true;
  try {
    const { response } = await dialog.showMessageBox({
      type: 'question',
      message: question,
      ...more,
      buttons: [t.words.cancel, agree],
      defaultId: 0,
      cancelId: 0,
    });
    return response === 1;
  } finally {
    isAsking = false;
  }
}

function plain(status: number, text: string): Response {
  return new Response(text, {
    status,
    headers: {
      'content-type': 'text/plain',
      'content-security-policy': CONTENT_SECURITY_POLICY,
    },
  });
}
