/** The headless peer's options `--pages` and `--pages-url`, and the HTTP server for the web client that they start. */
import { fileURLToPath } from 'node:url';
import { err, ok, type Result } from '../../shared/util/result.ts';
import type { Logger } from '../util/logger.ts';
import { type Address, formatAddress, parseAddress } from '../util/addresses.ts';
import { PageHost } from '../platform/pages/page-host.ts';

export interface PagesOption {
  readonly at: Address;
  /** The origin of a proxy in front of the server; null without one. */
  readonly publicOrigin: string | null;
}

/** Null without `--pages`. A port without a host listens on all interfaces, or on loopback if `--pages-url` names a proxy. */
export function parsePages(
  address: string | undefined,
  url: string | undefined,
): Result<PagesOption | null, string> {
  if (address === undefined) return url === undefined ? ok(null) : err('--pages-url needs --pages');
  const host = url === undefined ? '0.0.0.0' : '127.0.0.1';
  const parsed = parseAddress(/^\d+$/.test(address) ? `${host}:${address}` : address);
  if (!parsed.ok || parsed.value.id !== null) {
    return err(`--pages: "${address}" is not PORT or HOST:PORT, with a port from 1 to 65535`);
  }
  const at = { host: parsed.value.host, port: parsed.value.port };
  if (url === undefined) return ok({ at, publicOrigin: null });
  const { href = '', origin = '' } = URL.canParse(url) ? new URL(url) : {};
  return /^https?:/.test(origin) && href === `${origin}/`
    ? ok({ at, publicOrigin: origin })
    : err(
        `--pages-url: "${url}" is not an address without a path, such as https://chat.example.org`,
      );
}

/** Null if no page is to be served. The error is worded for the user. */
export async function servePages(
  option: PagesOption | undefined,
  logger: Logger,
): Promise<Result<PageHost | null, string>> {
  if (option === undefined) return ok(null);
  const { at, publicOrigin } = option;
  // The web client's folder is a sibling of the program's folder, both in dist/ and in the server package.
  const folder = fileURLToPath(new URL(/* @vite-ignore */ '../web', import.meta.url));
  const host = new PageHost({ folder, publicOrigin, logger });
  const started = await host.start(at);
  if (started.ok) return ok(host);
  const { kind, why } = started.error;
  return err(`--pages: ${kind === 'port-in-use' ? `${formatAddress(at)} is in use already` : why}`);
}
