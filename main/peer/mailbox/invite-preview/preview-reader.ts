/** The joining peer's subscription to its invite's preview. Nothing is stored, so each run reads it again. */
import { allSince } from '../../../../shared/util/time-ranges.ts';
import {
  type DatedInvitePreview,
  isEmptyInvitePreview,
} from '../../../../shared/mailbox/invite-preview.ts';
import type { JoinPush } from '../../../../shared/push/join-push.ts';
import type { InvitePreview } from '../../../../shared/status/mailbox.ts';
import type { ParsedInviteLink } from '../../keys/invite.ts';
import type { Relays, RelaySubscription } from '../../network/nostr-relays.ts';
import { RelaySyncProgress } from './relay-sync-progress.ts';
import { openInvitePreview, invitePreviewTagOf } from './sealed-preview.ts';

export class InvitePreviewReader {
  readonly #subscription: RelaySubscription;
  readonly #progress = new RelaySyncProgress();
  #latest: DatedInvitePreview | null = null;

  constructor(
    relays: Pick<Relays, 'statusOf' | 'subscribe'>,
    inviteLink: ParsedInviteLink,
    onChange: () => void,
  ) {
    const filter = {
      relays: inviteLink.relays ?? [],
      authors: [],
      tags: [invitePreviewTagOf(inviteLink.bearerInvite)],
    };
    const { synced } = this.#progress;
    const check = (): void => {
      const hasPreview = synced.size > 0 && this.#latest !== null;
      if (hasPreview || this.#progress.hasReadAll(filter.relays, relays)) this.#progress.finish();
    };
    this.#subscription = relays.subscribe(filter, {
      unread: () => [allSince(0)],
      event: ({ content }) => {
        const dated = openInvitePreview(content, inviteLink.bearerInvite);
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

  /** Resolves once a relay has been read and there is a preview, or no relay is left to read. */
  whenRead(): Promise<void> {
    return this.#progress.finished;
  }

  /** Null while there is nothing to show. */
  get preview(): InvitePreview | null {
    const preview = this.#latest?.preview;
    return preview === undefined || isEmptyInvitePreview(preview) ? null : preview;
  }

  get joinPushes(): readonly JoinPush[] {
    return this.#latest?.joinPushes ?? [];
  }

  close(): void {
    this.#subscription.close();
    this.#progress.finish();
  }
}
