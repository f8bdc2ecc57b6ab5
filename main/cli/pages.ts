/** The headless peer's options `--pages`, `--pages-url` and `--serve`, and the HTTP server for the web client that they start. */
import { fileURLToPath } from 'node:url';
import { PASS_BYTES, relayUrlOf } from '../../shared/mailbox/club-server.ts';
import { isRelayUrl } from '../../shared/record/mailbox.ts';
import { must } from '../../shared/util/assert.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import type { Logger } from '../util/logger.ts';
import { type Address, formatAddress, parseAddress } from '../util/addresses.ts';
import { PageHost, type PageServices } from '../platform/pages/page-host.ts';
import type { ProgramHost } from './programs/program-host.ts';

export interface PagesOption {
  readonly at: Address;
  /** The origin of a proxy in front of the server; null without one. */
  readonly publicOrigin: string | null;
}

export interface ServeOption {
  readonly at: Address;
  readonly origin: string;
  readonly quotaBytes: number;
}

const SERVE_PORT = '8601';

/** `address` is that of `--pages`. A trial on plain http has no proxy, so by default it listens on the URL's own port. */
export function parseServe(
  url: string,
  address: string | undefined,
): Result<Pick<ServeOption, 'at' | 'origin'>, string> {
  const { href = '', origin = '', port = '' } = URL.canParse(url) ? new URL(url) : {};
  const isTrial = /^http:\/\/(?:localhost|127\.0\.0\.1)(?::|$)/.test(origin);
  const isOrigin =
    href === `${origin}/` &&
    port !== '0' &&
    isRelayUrl(relayUrlOf({ origin, pass: '00'.repeat(PASS_BYTES) }));
  if (!isOrigin || !(isTrial || origin.startsWith('https:')))
    return err(
      `--serve: "${url}" is not an https:// address without a path, such as https://chat.example.org, or http://localhost:8601 for a trial`,
    );
  const pages = parsePages(address ?? (isTrial ? port || '80' : SERVE_PORT), origin);
  return pages.ok ? ok({ at: must(pages.value, 'an address was given').at, origin }) : pages;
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
  programs: ProgramHost,
  services?: PageServices,
): Promise<Result<PageHost | null, string>> {
  if (option === undefined) return ok(null);
  const { at, publicOrigin } = option;
  // The web client's folder is a sibling of the program's folder, both in dist/ and in the server package.
  const folder = fileURLToPath(new URL(/* @vite-ignore */ '../web', import.meta.url));
  const hooks = (await import('./programs/hook-route.ts')).hookRoute(programs);
  const host = new PageHost({ folder, publicOrigin, logger, services, hooks });
  const started = await host.start(at);
  if (started.ok) return ok(host);
  const { kind, why } = started.error;
  return err(`--pages: ${kind === 'port-in-use' ? `${formatAddress(at)} is in use already` : why}`);
}
