/** The file servers that an admin's app picks from, and the options with which its peers use a group's servers. */
import type { RelayProbe } from '../../../shared/mailbox/status.ts';
import { chooseWorkingRelays } from '../../peer/mailbox/choose-relays.ts';
import type { FileServerOptions } from '../../peer/replica-host/peer-options.ts';

const SERVERS_KEPT = 3;

export interface FileServerProviderOptions extends Omit<FileServerOptions, 'choose'> {
  /** Best first. */
  readonly candidates: readonly string[];
}

export class FileServerProvider implements FileServerOptions {
  readonly allowed: FileServerOptions['allowed'];
  readonly isMetered: () => boolean;
  readonly #candidates: readonly string[];

  constructor({ allowed, candidates, isMetered = () => false }: FileServerProviderOptions) {
    this.allowed = allowed;
    this.isMetered = isMetered;
    this.#candidates = candidates;
  }

  get hasCandidates(): boolean {
    return this.#candidates.length > 0;
  }

  async probe(url: string): Promise<RelayProbe> {
    const { probeFileServer } = await import('../../peer/mailbox/file-servers/blossom-client.ts');
    return probeFileServer(url, this.allowed);
  }

  findWorking(): Promise<readonly string[]> {
    return chooseWorkingRelays(this, this.#candidates, SERVERS_KEPT);
  }
}
