/** The headless peer's access to relays and file servers. It has no default list: it uses those of its group and its options. */
import { lazy } from '../../shared/util/lazy.ts';
import type { Logger } from '../util/logger.ts';
import type { Relays } from '../peer/network/nostr-relays.ts';
import type { MailboxOptions } from '../peer/peer-options.ts';
import type { CommandLine } from './options.ts';

/**
 * The URLs in `allowed` are exempt from the SSRF guard. The relay code is imported lazily, so that a peer without a mailbox starts
 * faster.
 */
export async function openRelayPool(
  allowed: readonly string[],
  logger: Logger,
  folder: string | null = null,
): Promise<Relays> {
  const { createRelayPool } = await import('../peer/mailbox/nostr/pool.ts');
  return createRelayPool({ allowed, folder, logger });
}

/** Null with `--no-mailbox`. */
export function mailboxOptionsOf(options: CommandLine, logger: Logger): MailboxOptions | null {
  const { data, fileServers, relays: urls } = options;
  if (urls === null) return null;
  return {
    relays: lazy(() => openRelayPool(urls, logger, data)),
    ...(urls.length > 0 && { choose: urls }),
    fileServers: { allowed: fileServers, choose: fileServers },
  };
}
