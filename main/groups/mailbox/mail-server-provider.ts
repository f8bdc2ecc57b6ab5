/** The process's one relay pool, created on first use, and the relays and file servers that an admin's app picks from. */
import { hasPublicRelay } from '../../../shared/mailbox/club-server.ts';
import type { ServerProbe } from '../../../shared/status/mailbox.ts';
import { lazy } from '../../../shared/util/lazy.ts';
import { findRelay } from '../../../shared/mailbox/relay-url.ts';
import { chooseWorkingServers } from '../../peer/mailbox/nostr/choose-servers.ts';
import type { Relays } from '../../peer/network/nostr-relays.ts';
import type { FileServerOptions, MailboxOptions } from '../../peer/peer-options.ts';
import type { Logger } from '../../util/logger.ts';

const FILE_SERVERS_KEPT = 3;

interface FileServers extends Omit<FileServerOptions, 'choose'> {
  /** Best first. */
  readonly candidates: readonly string[];
}

export interface MailServerProviderOptions {
  /** Best first. A function if they can change. */
  readonly candidates: readonly string[] | (() => readonly string[]);
  /** URLs from this computer's own options, which are exempt from the SSRF guard. */
  readonly allowed: readonly string[] | RegExp;
  readonly logger: Logger;
  /** The folder in which the relay pool persists its state across restarts. */
  readonly folder?: string;
  readonly fileServers?: FileServers;
}

export class MailServerProvider implements MailboxOptions {
  readonly relays: () => Promise<Relays>;
  readonly fileServers: FileServers;
  readonly #candidates: () => readonly string[];
  #pool: Relays | null = null;

  constructor({ candidates, fileServers, ...poolOptions }: MailServerProviderOptions) {
    this.#candidates = typeof candidates === 'function' ? candidates : () => candidates;
    this.fileServers = fileServers ?? { allowed: [], candidates: [] };
    this.relays = lazy(async () => {
      const { createRelayPool } = await import('../../peer/mailbox/nostr/pool.ts');
      this.#pool = createRelayPool(poolOptions);
      return this.#pool;
    });
  }

  /** Makes the pool recheck its relay connections. Call when the network may have changed, such as after sleep. */
  recheck(): void {
    this.#pool?.recheck();
  }

  get hasCandidates(): boolean {
    return this.#candidates().length > 0;
  }

  get hasPublicCandidates(): boolean {
    return hasPublicRelay(this.#candidates());
  }

  isCandidate(url: string): boolean {
    return findRelay(this.#candidates(), url) !== undefined;
  }

  async probe(url: string): Promise<ServerProbe> {
    return (await this.relays()).probe(url);
  }

  /** Up to five candidates that pass a probe. */
  findRelays(except: readonly string[]): Promise<readonly string[]> {
    const candidates = this.#candidates().filter((url) => findRelay(except, url) === undefined);
    return chooseWorkingServers(this, candidates);
  }

  /** `relays` are the group's, which may hold the server's pass. */
  async probeFileServer(url: string, relays: readonly string[] = []): Promise<ServerProbe> {
    const { probeFileServer } = await import('../../peer/mailbox/file-servers/blossom-client.ts');
    return probeFileServer(url, this.fileServers.allowed, relays, { uplink: this.#pool?.uplink });
  }

  findFileServers(): Promise<readonly string[]> {
    const probe = (url: string): Promise<ServerProbe> => this.probeFileServer(url);
    return chooseWorkingServers({ probe }, this.fileServers.candidates, FILE_SERVERS_KEPT);
  }
}
