/**
 * Renderer hardening, one function per item of Electron's security checklist
 * (electronjs.org/docs/latest/tutorial/security). The page is served from a custom scheme under a strict Content
 * Security Policy, cannot navigate or open windows, and gets almost no permissions. None of this may be loosened for
 * tests or development.
 */
import { readFile } from 'node:fs/promises';
import { extname } from 'node:path';
import {
  app,
  dialog,
  type MediaAccessPermissionRequest,
  type OnBeforeRequestListenerDetails,
  protocol,
  type Session,
  session,
  shell,
  systemPreferences,
  type WebContents,
  type WebPreferences,
} from 'electron';
import { truncateToLength } from '../../../shared/markup/truncate.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Logger } from '../../util/logger.ts';
import { externalLink, redactUrl, pageFile } from './url-allowlist.ts';
import { trackUserActivation, takeClick, takeActivation } from './user-activation.ts';
import { serveAttachment, type FindFile } from '../files/file-protocol.ts';

const SCHEME = 'lockstep-app';

/** Origin of the app's pages, the only one allowed to call the main process. */
export const PAGE_ORIGIN = `${SCHEME}://app`;

/** Origin of attachments: images, audio and video. */
const FILES_ORIGIN = `${SCHEME}://files`;

export const PAGE_URL = `${PAGE_ORIGIN}/index.html`;

export const INSPECTOR_URL = `${PAGE_ORIGIN}/inspector.html`;

export const CALL_URL = `${PAGE_ORIGIN}/call.html`;

/** The renderer's only worker: the HEIC decoder. */
const HEIC_WORKER_URL = `${PAGE_ORIGIN}/heic-worker.js`;

/** Only the HEIC worker may compile WebAssembly. It loads nothing and connects to nothing. */
const HEIC_WORKER_POLICY = "default-src 'none'; script-src 'wasm-unsafe-eval'";

/** The page loads only its own bundle and attachments. It makes no connections and cannot use `eval`. */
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

/** Characters of a URL shown in a confirmation dialog; more would make the dialog larger than the screen. */
const SHOWN_URL_LENGTH_MAX = 300;

const CONTENT_TYPES: Readonly<Record<string, string>> = {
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
      scheme: SCHEME,
      privileges: {
        standard: true,
        secure: true,
        supportFetchAPI: false,
        stream: true,
        // Needed for the CORS header that lets the renderer read an image's pixels.
        corsEnabled: true,
        // Lets Chromium cache the compiled scripts for the next start.
        codeCache: true,
      },
    },
  ]);
}

/** Items 7 and 18: serves the built renderer with content types and the CSP, and serves attachments. */
export function serveRenderer(
  folder: string,
  findFile: FindFile,
  logger: Logger,
  to: Session = session.defaultSession,
): void {
  to.protocol.handle(SCHEME, async (request) => {
    const url = new URL(request.url);
    if (url.host === 'files' && request.method === 'GET') {
      const answer = await serveAttachment(url, request.headers.get('range'), findFile);
      return answer ?? notFound();
    }
    const path = pageFile(folder, url.pathname);
    const type = path === null ? undefined : CONTENT_TYPES[extname(path)];
    if (url.host !== 'app' || request.method !== 'GET' || path === null || type === undefined) {
      logger.warn('page-request-refused', { url: request.url });
      return notFound();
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
      logger.warn('page-file-missing', { path });
      return notFound();
    }
  });
}

/** Item 4: process sandboxing for every renderer. Chromium cannot start the sandbox as root. */
export function enableSandbox(): void {
  if (!app.commandLine.hasSwitch('no-sandbox')) app.enableSandbox();
}

/**
 * Item 5: the renderer may go fullscreen for a video, and record audio after a user gesture. All other permission
 * requests and all permission checks are denied.
 */
export function limitPermissions(): void {
  session.defaultSession.setPermissionRequestHandler((page, permission, answer, details) => {
    void isGranted(page, permission, details).then(answer);
  });
  session.defaultSession.setPermissionCheckHandler(() => false);
  session.defaultSession.setDevicePermissionHandler(() => false);
}

async function isGranted(
  page: WebContents,
  permission: string,
  { isMainFrame, mediaTypes, requestingUrl }: MediaAccessPermissionRequest,
): Promise<boolean> {
  if (!isMainFrame || requestingUrl !== PAGE_URL) return false;
  if (permission === 'fullscreen') return true;
  if (permission !== 'media' || mediaTypes?.join() !== 'audio') return false;
  const { agree, question } = t.voice;
  if (!takeActivation(page) && !(await confirm({ agree, question }))) return false;
  // Windows and Linux have no per-app microphone prompt.
  return process.platform !== 'darwin' || systemPreferences.askForMediaAccess('microphone');
}

/**
 * Disables host resolution in Chromium, for the renderer and for Chromium's own requests. That includes the download of a proxy
 * script (PAC), whose host Electron does not tell. Must run before the app is ready.
 */
export function denyHosts(): void {
  app.commandLine.appendSwitch('host-resolver-rules', 'MAP * ^NOTFOUND');
}

/** The settings of every renderer: sandbox, context isolation, no Node integration. */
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

/** Confines `contents` to one of the app's pages. */
export function confineRenderer(contents: WebContents, page: string, logger: Logger): void {
  denyNavigation(contents, logger, page);
  denyNewWindows(contents, logger);
  denyWebviews(contents);
  denyWebRtc(contents);
  trackUserActivation(contents);
}

/** WebRTC bypasses the CSP and the resolver rules. With this policy and no proxy, it sends no packets. */
function denyWebRtc(contents: WebContents): void {
  contents.setWebRTCIPHandlingPolicy('disable_non_proxied_udp');
}

/** Cancels every network request of a renderer, as a second line of defence behind the CSP. */
export function denyNetwork(logger: Logger, to: Session = session.defaultSession): void {
  to.webRequest.onBeforeRequest((details, answer) => {
    if (isAllowedRequest(details)) return answer({});
    logger.warn('page-network-refused', { url: redactUrl(details.url) });
    answer({ cancel: true });
  });
}

/** Allowed: the app's own files, `data:` and DevTools URLs, and attachments loaded as images or media. */
function isAllowedRequest({ resourceType, url }: OnBeforeRequestListenerDetails): boolean {
  if (url.startsWith(`${FILES_ORIGIN}/`)) return /^(?:image|media)$/.test(resourceType);
  return [`${PAGE_ORIGIN}/`, 'devtools:', 'data:'].some((start) => url.startsWith(start));
}

/** Renderers cannot download files; the main process writes exports. */
export function denyDownloads(logger: Logger, to: Session = session.defaultSession): void {
  to.on('will-download', (event, item) => {
    event.preventDefault();
    logger.warn('download-refused', { url: redactUrl(item.getURL()) });
  });
}

/** Item 13: blocks navigation, except for a reload of the same page. */
export function denyNavigation(contents: WebContents, logger: Logger, page = PAGE_URL): void {
  const blockNavigation = (event: { preventDefault: () => void }, url: string): void => {
    if (url === page) return;
    event.preventDefault();
    logger.warn('navigation-refused', { url: redactUrl(url) });
  };
  contents.on('will-navigate', (event) => blockNavigation(event, event.url));
  contents.on('will-redirect', (event) => blockNavigation(event, event.url));
  contents.on('will-frame-navigate', (event) => blockNavigation(event, event.url));
}

/** Item 14: no new windows. A link that the user has clicked opens in the system's browser. */
function denyNewWindows(contents: WebContents, logger: Logger): void {
  contents.setWindowOpenHandler(({ url }) => {
    void openExternalLink(url, contents, logger);
    return { action: 'deny' };
  });
}

/** Items 11 and 12: no webview is ever attached. */
export function denyWebviews(contents: WebContents): void {
  contents.on('will-attach-webview', (event) => event.preventDefault());
}

/** Whether a confirmation dialog is open. */
let isAsking = false;

/**
 * Item 15: opens an allowed link in the system's browser or mail program. Each call consumes a user click, because a
 * URL can exfiltrate the renderer's data.
 */
export async function openExternalLink(
  text: string,
  page: WebContents,
  logger: Logger,
): Promise<void> {
  const link = externalLink(text);
  if (link === null || !(takeClick(page) || (await confirmLink(link)))) {
    logger.warn('link-refused', { url: redactUrl(text) });
    return;
  }
  try {
    await shell.openExternal(link);
  } catch (error) {
    logger.warn('link-not-opened', { reason: (error as Error).message });
  }
}

/** Whether the user wants a link preview fetched. Consumes a recent click; without one, shows a confirmation dialog. */
export async function isLinkPreviewWanted(address: string, page: WebContents): Promise<boolean> {
  const detail = truncateToLength(address, SHOWN_URL_LENGTH_MAX);
  return takeClick(page) || confirm({ ...t.links.asking, detail });
}

function confirmLink(link: string): Promise<boolean> {
  const { open, question } = t.opening;
  return confirm({ question, detail: truncateToLength(link, SHOWN_URL_LENGTH_MAX), agree: open });
}

interface Question {
  readonly question: string;
  readonly detail?: string;
  /** Label of the confirm button. */
  readonly agree: string;
}

/**
 * Asks for confirmation, one dialog at a time. This is the fallback for screen readers, which activate controls without
 * a click.
 */
export async function confirm({ agree, question, ...more }: Question): Promise<boolean> {
  if (isAsking) return false;
  isAsking = true;
  try {
    const { response } = await dialog.showMessageBox({
      type: 'question',
      message: question,
      ...more,
      buttons: [t.common.cancel, agree],
      defaultId: 0,
      cancelId: 0,
    });
    return response === 1;
  } finally {
    isAsking = false;
  }
}

function notFound(): Response {
  const headers = {
    'content-type': 'text/plain',
    'content-security-policy': CONTENT_SECURITY_POLICY,
  };
  return new Response('not found', { status: 404, headers });
}
