/** Finds out for somebody who writes a link how the page behind it would look in a preview. */
import { DRAWN_PIXELS_MAX, HEAD_BYTES, kindOf } from '../../shared/files/sniff.ts';
import type { PageLook } from '../../shared/ipc/contract.ts';
import { previewLine } from '../../shared/record/link-preview.ts';
import { readHead } from './open-graph.ts';
import { openWebPage, type WaysOut, type WebPage } from './fetch-page.ts';

/** For the page and its picture together, milliseconds. */
const PATIENCE_MS = 10_000;

const PICTURE_BYTES_MAX = 5 * 1024 * 1024;

const NO_PICTURE = new Uint8Array(0);

/** Null if the page has no title, or can't or mustn't be reached. */
export async function lookAt(
  address: string,
  ways: WaysOut,
  patienceMs = PATIENCE_MS,
): Promise<PageLook | null> {
  const signal = AbortSignal.timeout(patienceMs);
  try {
    const page = await openWebPage(address, ways, signal);
    if (page === null) return null;
    if (page.type.startsWith('image/')) return await lookOfPicture(page);
    if (!/^$|html/i.test(page.type)) return null;
    const head = await readHead(page);
    const [title, site] = [previewLine(head.title), previewLine(head.site)];
    if (title === '') return null;
    const picture = await pictureAt(head.picture, page.address, ways, signal);
    return { title, site, picture: picture ?? NO_PICTURE };
  } catch {
    // The network fails in many ways, and for somebody who writes they are all the same.
    return null;
  }
}

/** A link may lead to a picture itself, which is then called like its file. */
async function lookOfPicture(page: WebPage): Promise<PageLook | null> {
  const { hostname, pathname } = page.address;
  const picture = await pictureIn(page);
  const name = decoded(pathname.slice(pathname.lastIndexOf('/') + 1));
  return picture === null ? null : { title: previewLine(name) || hostname, site: '', picture };
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** Null if there is none: the page has a preview all the same. */
async function pictureAt(
  address: string,
  page: URL,
  ways: WaysOut,
  signal: AbortSignal,
): Promise<Uint8Array | null> {
  if (address === '' || !URL.canParse(address, page.href)) return null;
  const url = new URL(address, page);
  // Many pages still have an old address there, which works with both.
  if (url.protocol === 'http:') url.protocol = 'https:';
  try {
    const picture = await openWebPage(url.href, ways, signal);
    return picture === null ? null : await pictureIn(picture);
  } catch {
    return null;
  }
}

/** The bytes as they came, because the window draws the picture anew. Null for what is none, or too large. */
async function pictureIn(page: WebPage): Promise<Uint8Array | null> {
  const bytes = await allOf(page);
  if (bytes === null) return null;
  const size = kindOf(bytes.subarray(0, HEAD_BYTES))?.size ?? null;
  return size !== null && size.width * size.height <= DRAWN_PIXELS_MAX ? bytes : null;
}

/** Null if it is too large. */
async function allOf({ body }: WebPage): Promise<Uint8Array | null> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for await (const part of body) {
    bytes += part.length;
    if (bytes > PICTURE_BYTES_MAX) return null;
    parts.push(part);
  }
  return Buffer.concat(parts);
}
