/** The joining peer's subscription to its invite's join pushes. Nothing is stored, so each run reads them again. */
import { allSince } from '../../../../shared/util/time-ranges.ts';
import type { DatedJoinPushes } from '../../../../shared/push/join-push-codec.ts';
import type { JoinPush } from '../../../../shared/push/join-push.ts';
import type { ParsedInviteLink } from '../../keys/invite.ts';
import type { Relays, RelaySubscription } from '../../network/nostr-relays.ts';
import { RelaySyncProgress } from './relay-sync-progress.ts';
import { openJoinPushes, joinPushTagOf } from './sealed-join-pushes.ts';

export class JoinPushReader {
  readonly #subscription: RelaySubscription;
  readonly #progress = new RelaySyncProgress();
  #latest: DatedJoinPushes | null = null;

  constructor(
    relays: Pick<Relays, 'statusOf' | 'subscribe'>,
    inviteLink: ParsedInviteLink,
    onChange: () => void,
  ) {
    const filter = {
      relays: inviteLink.relays ?? [],
      authors: [],
      tags: [joinPushTagOf(inviteLink.bearerInvite)],
    };
    const { synced } = this.#progress;
    const check = (): void => {
      const hasPushes = synced.size > 0 && this.#latest !== null;
      if (hasPushes || this.#progress.hasReadAll(filter.relays, relays)) this.#progress.finish();
    };
    this.#subscription = relays.subscribe(filter, {
      unread: () => [allSince(0)],
      event: ({ content }) => {
        const dated = openJoinPushes(content, inviteLink.bearerInvite);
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

  /** Resolves once a relay has been read and had them, or no relay is left to read. */
  whenRead(): Promise<void> {
    return this.#progress.finished;
  }

  get joinPushes(): readonly JoinPush[] {
    return this.#latest?.joinPushes ?? [];
  }

  close(): void {
    this.#subscription.close();
    this.#progress.finish();
  }
}
