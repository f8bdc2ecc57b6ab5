/** The joining peer's subscription to its invite's teaser. Nothing is stored, so each run reads it again. */
import { type DatedTeaser, isEmptyTeaser, type Teaser } from '../../../../shared/mailbox/teaser.ts';
import type { Doorbell } from '../../../../shared/push/doorbell.ts';
import type { Invitation } from '../../keys/invite.ts';
import type { Relays, RelaySubscription } from '../../network/nostr-relays.ts';
import { openTeaser, teaserTagOf } from './sealed-teaser.ts';

function ignore(): void {}

export class TeaserReader {
  readonly #subscription: RelaySubscription;
  #latest: DatedTeaser | null = null;

  constructor(relays: Pick<Relays, 'subscribe'>, invite: Invitation, onChange: () => void) {
    const filter = { relays: invite.relays ?? [], authors: [], tags: [teaserTagOf(invite.ticket)] };
    this.#subscription = relays.subscribe(filter, {
      since: () => 0,
      item: ({ content }) => {
        const dated = openTeaser(content, invite.ticket);
        if (dated === null || dated.writtenAt <= (this.#latest?.writtenAt ?? 0)) return;
        this.#latest = dated;
        onChange();
      },
      served: ignore,
      synced: ignore,
      changed: ignore,
    });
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
  }
}
