/** The joining peer's subscription to its invite's teaser. Nothing is stored, so each run reads it again. */
import { isRelayOut } from '../../../../shared/mailbox/status.ts';
import { type DatedTeaser, isEmptyTeaser, type Teaser } from '../../../../shared/mailbox/teaser.ts';
import type { Doorbell } from '../../../../shared/push/doorbell.ts';
import type { ParsedInviteLink } from '../../keys/invite.ts';
import type { Relays, RelaySubscription } from '../../network/nostr-relays.ts';
import { openTeaser, teaserTagOf } from './sealed-teaser.ts';

export class TeaserReader {
  readonly #subscription: RelaySubscription;
  #onRead: (() => void) | undefined;
  readonly #read = new Promise<void>((resolve) => {
    this.#onRead = resolve;
  });
  #latest: DatedTeaser | null = null;

  constructor(
    relays: Pick<Relays, 'statusOf' | 'subscribe'>,
    invite: ParsedInviteLink,
    onChange: () => void,
  ) {
    const filter = { relays: invite.relays ?? [], authors: [], tags: [teaserTagOf(invite.ticket)] };
    const synced = new Set<string>();
    const isDone = (relay: string): boolean =>
      synced.has(relay) || isRelayOut(relays.statusOf(relay));
    const check = (): void => {
      if ((synced.size > 0 && this.#latest !== null) || filter.relays.every(isDone))
        this.#onRead?.();
    };
    this.#subscription = relays.subscribe(filter, {
      since: () => 0,
      item: ({ content }) => {
        const dated = openTeaser(content, invite.ticket);
        if (dated === null || dated.writtenAt <= (this.#latest?.writtenAt ?? 0)) return;
        this.#latest = dated;
        onChange();
      },
      served: () => undefined,
      synced: (relay) => {
        synced.add(relay);
        check();
      },
      changed: check,
    });
    check();
  }

  /** Resolves once a relay has been read and there is a teaser, or no relay is left to read. */
  whenRead(): Promise<void> {
    return this.#read;
  }

  /** Null while there is nothing to show. */
  get teaser(): Teaser | null {
    const teaser = this.#latest?.teaser;
    return teaser === undefined || isEmptyTeaser(teaser) ? null : teaser;
  }

  get doorbell(): Doorbell | null {
    return this.#latest?.doorbell ?? null;
  }

  close(): void {
    this.#subscription.close();
    this.#onRead?.();
  }
}
