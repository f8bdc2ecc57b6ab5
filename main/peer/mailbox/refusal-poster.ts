/** Tells refused peers why they are refused, in unencrypted Nostr events. These are queued at the lowest priority. */
import type { MailIdentity } from '../sealing/mail-identity.ts';
import type { MailTopology } from './mail-topology.ts';
import { postStamped, type StampedPostDeps } from './stamped-post.ts';

export interface RefusalPosterDeps extends StampedPostDeps {
  readonly closed: AbortSignal;
  readonly keys: Pick<MailIdentity, 'signer'>;
  readonly topology: Pick<MailTopology, 'relays'>;
}

export class RefusalPoster {
  readonly #deps: RefusalPosterDeps;
  #posting: Promise<unknown> = Promise.resolve();

  constructor(deps: RefusalPosterDeps) {
    this.#deps = deps;
  }

  post(tag: string, content: Uint8Array): void {
    const { keys, topology } = this.#deps;
    const posting = postStamped(this.#deps, {
      relays: topology.relays,
      priority: () => 'receipt',
      signal: this.#deps.closed,
      build: () => Promise.resolve({ signer: keys.signer, tag, content }),
    });
    this.#posting = this.#posting.then(() => posting);
  }

  async flush(): Promise<void> {
    await this.#posting;
  }
}
