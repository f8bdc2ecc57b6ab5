/** A club server's relay and file server, with one folder and one quota. Import it dynamically. */
import { join } from 'node:path';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { PageRoute } from '../../platform/pages/page-route.ts';
import { RELAY_DATABASE_FILE } from '../../platform/server-folder.ts';
import type { Logger } from '../../util/logger.ts';
import { FileServer } from './file-server.ts';
import { SWEEP_INTERVAL_MS } from './limits.ts';
import { Relay } from './relay.ts';
import type { StoreOptions, StoreUsage } from './store-database.ts';
import { StoreThread } from './store-thread.ts';

export interface MailStoresOptions extends StoreOptions {
  /** Hex. Null is for trials on loopback: everybody may store, and the relay answers on every path. */
  readonly pass: string | null;
  readonly logger: Logger;
}

export interface MailStores {
  readonly route: Required<PageRoute>;
  readonly thread: Pick<StoreThread, 'call'>;
  readonly usage: () => StoreUsage;
  /** Ends the open connections. The route takes no request afterwards. */
  readonly close: () => Promise<void>;
}

export async function openMailStores(
  options: MailStoresOptions,
): Promise<Result<MailStores, string>> {
  const { folder, logger, pass, quotaBytes } = options;
  const thread = new StoreThread({ folder, quotaBytes }, logger);
  const failure = await thread.open();
  if (failure !== null)
    return err(`${join(folder, RELAY_DATABASE_FILE)} can't be opened: ${failure}.`);
  await thread.call('deleteExpired', []);
  const sweeps = setInterval(() => void thread.call('deleteExpired', []), SWEEP_INTERVAL_MS);
  const relay = new Relay(thread, pass);
  const files = new FileServer({ folder, pass, thread });
  let closing: Promise<void> | null = null;
  const close = async (): Promise<void> => {
    clearInterval(sweeps);
    relay.close();
    await files.close();
    await thread.close();
  };
  return ok<MailStores>({
    route: {
      answer: (request, response, client) =>
        closing === null &&
        (files.answer(request, response, client) || relay.answer(request, response)),
      upgrade: (...request) => closing === null && relay.upgrade(...request),
    },
    thread,
    usage: () => thread.usage,
    close: () => (closing ??= close()),
  });
}
