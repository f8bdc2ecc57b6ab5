/**
 * Allowlists for untrusted URLs: paths inside the renderer's folder, and links that may open outside the app.
 * Everything else is refused. Pure.
 */
import { join, normalize, sep } from 'node:path';

/** Longest link passed to the operating system, characters. */
const LINK_LENGTH_MAX = 4096;

/**
 * A `mailto:` link is reduced to one plain address. Some mail programs attach files named in the query, and some
 * interpret quotes and commas as commands.
 */
const MAIL_ADDRESS = /^[\w.+-]+@[\w.-]+$/;

/** Resolves a URL path to a file in `folder`; null on path traversal or a malformed path. */
export function pageFile(folder: string, pathname: string): string | null {
  let decoded: string;
  try {
    decoded = decodeURIComponent(pathname);
  } catch {
    return null;
  }
  if (decoded.includes('\0')) return null;
  const path = normalize(join(folder, decoded));
  return path.startsWith(folder + sep) && !path.endsWith(sep) ? path : null;
}

/** The canonical form of a link that may open outside the app; null for any other. */
export function externalLink(text: string): string | null {
  if (text.length > LINK_LENGTH_MAX || !URL.canParse(text)) return null;
  const url = new URL(text);
  if (url.protocol === 'mailto:')
    return MAIL_ADDRESS.test(url.pathname) ? `mailto:${url.pathname}` : null;
  if (url.protocol !== 'http:' && url.protocol !== 'https:') return null;
  // Credentials in a URL only serve to disguise its host.
  return url.username === '' && url.password === '' ? url.href : null;
}

/** Redacts a URL for the log: the query or fragment may be a secret, such as an invite. */
export function redactUrl(url: string): string {
  return url.replace(/[?#].*$/s, '?…').slice(0, 200);
}
