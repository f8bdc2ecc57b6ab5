/** Owns the process's single HTTP server for the web client, shared by all groups. Nothing is loaded and no port is open before `start`. */
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { Logger } from '../../util/logger.ts';
import { type Address, formatAddress, isEveryInterface } from '../../util/addresses.ts';
import { SharedListener } from '../../peer/network/pages/shared-listener.ts';
import { currentHosts, readRoute, watchNetwork } from '../network/network-watch.ts';
import type { PageRoute } from './page-route.ts';
import type { PageServer } from './page-server.ts';

/** What a club server adds to the page. */
export interface PageServices {
  readonly routes: readonly PageRoute[];
  /** The page's meta elements. Called when a file is requested. */
  readonly settings: () => Readonly<Record<string, string>>;
}

export interface PageHostOptions {
  /** The folder with the built web client. */
  readonly folder: string;
  /** Whether the folder may still be being built: `npm start` does that while the app is open. */
  readonly mayBeUnbuilt?: boolean;
  /** The origin of a proxy in front of the server; null without one. */
  readonly publicOrigin: string | null;
  readonly logger: Logger;
  readonly services?: PageServices | undefined;
  /** See `PageServerOptions.hooks`. */
  readonly hooks?: PageRoute;
}

export interface PageHostFailure {
  readonly kind: 'no-page' | 'port-in-use' | 'cannot-listen';
  readonly why: string;
}

export class PageHost {
  readonly #options: PageHostOptions;
  readonly #listener = new SharedListener();
  #running: { readonly server: PageServer; readonly at: Address } | null = null;
  #unwatch = (): void => undefined;
  /** Lets a group's peer accept browsers on the shared listener (`PeerOptions.pages`). */
  readonly attach = this.#listener.attach;

  constructor(options: PageHostOptions) {
    this.#options = options;
  }

  /** The page's URL at this machine's best address; null while the server is off. */
  get url(): string | null {
    if (this.#running === null) return null;
    const { host, port } = this.#running.at;
    const [best = '127.0.0.1'] = isEveryInterface(host) ? currentHosts() : [host];
    return `${this.#options.publicOrigin ?? `http://${formatAddress({ host: best, port })}`}/`;
  }

  /** Resolves with the port. Call it again only after a failure. */
  async start(at: Address): Promise<Result<number, PageHostFailure>> {
    const { folder, hooks, logger, mayBeUnbuilt, publicOrigin, services } = this.#options;
    const { listPageFiles, whenBuilt } = await import('./page-files.ts');
    if (mayBeUnbuilt === true) await whenBuilt(folder);
    const files = await listPageFiles(folder, services?.settings);
    if (files === null) return err({ kind: 'no-page', why: `${folder} has no page` });
    const { accepted, enter } = this.#listener;
    const failed = (why: string): void => logger.error('page-server-failed', { why });
    const { PageServer } = await import('./page-server.ts');
    const owner = { accepted, enter, failed };
    const server = new PageServer({
      at,
      files,
      publicOrigin,
      owner,
      hooks,
      routes: services?.routes,
    });
    const followsRoute = isEveryInterface(at.host) && publicOrigin === null;
    if (followsRoute) await readRoute();
    const port = await server.listen();
    if (!port.ok) {
      const kind = port.error.code === 'EADDRINUSE' ? 'port-in-use' : 'cannot-listen';
      return err({ kind, why: port.error.message });
    }
    this.#running = { server, at: { host: at.host, port: port.value } };
    const logUrl = (): void => logger.info('pages-served', { url: this.url });
    logUrl();
    if (followsRoute) this.#unwatch = watchNetwork(logUrl, { followsRoute });
    return ok(port.value);
  }

  async close(): Promise<void> {
    const running = this.#running;
    this.#running = null;
    this.#unwatch();
    await running?.server.close();
  }
}
