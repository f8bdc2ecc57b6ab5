/** Tracks which relays of a subscription have been read, and lets a caller wait until its owner has read enough. */
import { isRelayUnavailable } from '../../../../shared/status/mailbox.ts';
import type { Relays } from '../../network/nostr-relays.ts';

export class RelaySyncProgress {
  /** The relays that have sent all their stored events. */
  readonly synced = new Set<string>();
  finish = (): void => undefined;
  readonly finished = new Promise<void>((resolve) => {
    this.finish = resolve;
  });

  /** Whether each of `urls` has been read, or is unavailable. */
  hasReadAll(urls: readonly string[], relays: Pick<Relays, 'statusOf'>): boolean {
    return urls.every((url) => this.synced.has(url) || isRelayUnavailable(relays.statusOf(url)));
  }
}
