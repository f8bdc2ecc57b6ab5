/** Builds the link preview for a URL that the user has typed. */
import { DRAWN_PIXELS_MAX, HEAD_BYTES, sniffMedia } from '../../shared/files/sniff.ts';
import type { LinkPreviewData } from '../../shared/ipc/contract.ts';
import { linkPreviewLine } from '../../shared/record/link-preview.ts';
import { readHead } from './open-graph.ts';
import { openWebPage, type LinkPreviewNetwork, type WebPage } from './fetch-page.ts';

/** Total timeout for the page and its picture. */
const PREVIEW_TIMEOUT_MS = 10_000;

const PICTURE_BYTES_MAX = 5 * 1024 * 1024;

const NO_PICTURE = new Uint8Array(0);

/** Null if the page has no title, is unreachable, or is blocked by the SSRF guard. */
export async function fetchLinkPreview(
  address: string,
  network: LinkPreviewNetwork,
  timeoutMs = PREVIEW_TIMEOUT_MS,
): Promise<LinkPreviewData | null> {
  const signal = AbortSignal.timeout(timeoutMs);
  try {
    const page = await openWebPage(address, network, signal);
    if (page === null) return null;
    if (page.type.startsWith('image/')) return await previewOfPicture(page);
    if (!/^$|html/i.test(page.type)) return null;
    const head = await readHead(page);
    const title = linkPreviewLine(head.title);
    const site = linkPreviewLine(head.site);
    if (title === '') return null;
    const picture = await fetchPicture(head.picture, page.address, network, signal);
    return { title, site, picture: picture ?? NO_PICTURE };
  } catch {
    // To the user, all network failures mean the same: no preview.
    return null;
  }
}

/** Previews a link that points directly to a picture, with the file name as its title. */
async function previewOfPicture(page: WebPage): Promise<LinkPreviewData | null> {
  const { hostname, pathname } = page.address;
  const picture = await readPicture(page);
  const name = decodeUriOrKeep(pathname.slice(pathname.lastIndexOf('/') + 1));
  return picture === null ? null : { title: linkPreviewLine(name) || hostname, site: '', picture };
}

function decodeUriOrKeep(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** Null if there is no usable picture; the page still gets a preview. */
async function fetchPicture(
  address: string,
  page: URL,
  network: LinkPreviewNetwork,
  signal: AbortSignal,
): Promise<Uint8Array | null> {
  if (address === '' || !URL.canParse(address, page.href)) return null;
  const url = new URL(address, page);
  // Many pages still give an http: URL for a picture that is also served over HTTPS.
  if (url.protocol === 'http:') url.protocol = 'https:';
  try {
    const picture = await openWebPage(url.href, network, signal);
    return picture === null ? null : await readPicture(picture);
  } catch {
    return null;
  }
}

/**
 * Returns the original bytes, because the renderer re-encodes the picture. Null if it is not a picture or is too large.
 */
async function readPicture({ body }: WebPage): Promise<Uint8Array | null> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const part of body) {
    length += part.length;
    if (length > PICTURE_BYTES_MAX) return null;
    parts.push(part);
  }
  const bytes = Buffer.concat(parts);
  const size = sniffMedia(bytes.subarray(0, HEAD_BYTES))?.size ?? null;
  return size !== null && size.width * size.height <= DRAWN_PIXELS_MAX ? bytes : null;
}
