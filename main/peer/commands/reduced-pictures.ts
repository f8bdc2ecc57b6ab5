/**
 * Writes the reduced (screen-sized) copies of the pictures in the user's messages. They stay in every member's log, so they are written
 * only if some reader may depend on the mailbox alone. They are also throttled, because an author's records are delivered in order and
 * Nostr relays are rate-limited: this lets the messages that the user writes meanwhile overtake the delayed pictures. Delayed pictures
 * are dropped when the peer closes.
 */
import { REDUCED_BYTES_MAX, type ReducedPicture } from '../../../shared/files/attachment.ts';
import { isFormerMember, type MessageId } from '../../../shared/model.ts';
import { REDUCED_PICTURE } from '../../../shared/record/record-types.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { TokenBucket } from '../../../shared/util/token-bucket.ts';
import { monotonicNow } from '../../util/clock.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { CascadingDeletion } from './cascading-deletion.ts';

/** A token bucket in bytes: a burst of three envelopes, then two a minute, which leaves room for texts at the strictest relay. */
const RATE_LIMITS = { capacity: 3 * REDUCED_BYTES_MAX, rate: (2 * REDUCED_BYTES_MAX) / 60 };
/** Maximum number of reduced pictures that wait for the rate limit. Further ones are dropped, and their messages keep only a thumbnail. */
const WAITING_MAX = 50;

export interface ReducedPicturesDeps extends Pick<ServiceParts, 'lifecycle' | 'outbox' | 'status'> {
  readonly cascadingDeletion: Pick<CascadingDeletion, 'isDeleted'>;
  /** Resolves with whether every device can get a message's file from the file servers. */
  readonly reachesAllDevices: (messageId: MessageId) => Promise<boolean>;
}

export class ReducedPictures {
  readonly #deps: ReducedPicturesDeps;
  readonly #bucket = new TokenBucket(RATE_LIMITS, monotonicNow());
  #delayedCount = 0;

  constructor(deps: ReducedPicturesDeps) {
    this.#deps = deps;
  }

  /**
   * Resolves once the picture is durable, delayed by the rate limit, or dropped. If the group has file servers it resolves at
   * once, and the picture is written later unless they deliver the whole file.
   */
  async sendIfNeeded(reduced: ReducedPicture): Promise<void> {
    const { reachesAllDevices, status } = this.#deps;
    if ((status.current().mailbox?.fileServers ?? []).length === 0) return this.#enqueue(reduced);
    void reachesAllDevices(reduced.message).then((isFileAvailable) =>
      isFileAvailable ? undefined : this.#enqueue(reduced),
    );
  }

  async #enqueue(reduced: ReducedPicture): Promise<void> {
    if (this.#delayedCount >= WAITING_MAX || !isWorthWriting(this.#deps.status.current())) return;
    const bytesOverLimit = reduced.picture.length - this.#bucket.left(monotonicNow());
    this.#bucket.take(reduced.picture.length);
    if (bytesOverLimit <= 0) return this.#write(reduced);
    this.#delayedCount += 1;
    const writeLater = (): void => {
      this.#delayedCount -= 1;
      void this.#write(reduced);
    };
    this.#deps.lifecycle.timeouts.after((bytesOverLimit / RATE_LIMITS.rate) * 1_000, writeLater);
  }

  async #write(reduced: ReducedPicture): Promise<void> {
    const { cascadingDeletion, lifecycle, outbox, status } = this.#deps;
    if (lifecycle.rejectsCommands || !isWorthWriting(status.current())) return;
    if (await cascadingDeletion.isDeleted(reduced.message)) return;
    await outbox.send(REDUCED_PICTURE, reduced);
  }
}

function isWorthWriting({ key, mailbox, members, peers }: PeerStatus): boolean {
  if (mailbox?.state !== 'on') return false;
  const hasMail = (member: { readonly key: string }): boolean =>
    !mailbox.unreachable.includes(member.key);
  const current = members.filter((member) => !isFormerMember(member));
  const connected = new Set([
    key,
    ...peers.filter((peer) => peer.connected).map((peer) => peer.key),
  ]);
  // If the user is the only member, the picture is written for those who will later join through the mailbox.
  return (
    current.length === 1 ||
    current.filter(hasMail).some((member) => member.learner === true || !connected.has(member.key))
  );
}
