/**
 * Tells browser peers by mail that an admin has banned browsers from the group, since no letter is encrypted for them any more. This ban
 * mail is a timestamp under a tag that every holder of an invite can derive, so it proves nothing. Like a refused connection, it is only
 * reported to the user.
 */
import { EVENT_TIME_RESOLUTION_MS } from '../../../shared/mailbox/cursors.ts';
import { CLOCK_ERROR_MS } from '../../../shared/mailbox/state.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { monotonicNow, wallNow } from '../../util/clock.ts';
import type { GroupState } from '../group/group-state.ts';
import type { PeerNetwork } from '../group/network.ts';
import { secureRandomBytes } from '../keys/identity.ts';
import type { RelayEvent } from '../network/nostr-relays.ts';
import type { Lifecycle } from '../runtime/lifecycle.ts';
import { BROWSERS_FORBIDDEN } from '../services/refusal-handler.ts';
import { banTagOf } from './joining/join-request.ts';
import type { MailStore } from './mail-store.ts';
import type { MailTopology } from './mail-topology.ts';
import type { RefusalPoster } from './refusal-poster.ts';

/** The least time between one peer's posts of ban mail. A joining browser accepts ban mail from up to this long before its request. */
const BAN_MAIL_INTERVAL_MS = 60_000;
const BAN_MAIL_BYTES = 32;

/**
 * The ban mail's time, on the same clock as a letter's `sentAt`. Old ban mail has random bytes instead; then the event's timestamp is used,
 * rounded up to the last millisecond of its second.
 */
function timeOf({ content, createdAt }: RelayEvent): number {
  const time = new ByteReader(content).u53();
  return Math.abs(time - createdAt) <= 2 * CLOCK_ERROR_MS
    ? time
    : createdAt + EVENT_TIME_RESOLUTION_MS - 1;
}

export interface BrowserBanMailDeps {
  readonly group: GroupState;
  readonly network: Pick<PeerNetwork, 'isLearner'>;
  readonly lifecycle: Pick<Lifecycle, 'emit'>;
  readonly refusalPoster: Pick<RefusalPoster, 'post'>;
  readonly topology: MailTopology;
  readonly mailStore: MailStore;
}

export class BrowserBanMail {
  readonly #deps: BrowserBanMailDeps;
  #wasForbidden: boolean;
  #postedAt = -Infinity;
  /** The time of the newest ban mail that {@link report} has not handled yet. */
  #unreportedBanAt: number | null = null;

  constructor(deps: BrowserBanMailDeps) {
    this.#deps = deps;
    this.#wasForbidden = deps.group.learners.areBrowsersForbidden;
  }

  /** The tags to subscribe to. */
  tags(): readonly string[] {
    const { group, network } = this.#deps;
    return network.isLearner && group.id !== null ? [banTagOf(group.id)] : [];
  }

  /** Returns false if the event is not ban mail. */
  receive(event: RelayEvent): boolean {
    const { author, tag } = event;
    if (tag === null || !this.tags().includes(tag)) return false;
    const { group, topology } = this.#deps;
    // A member accepts ban mail only from another member. A joining peer accepts any author, because it knows no member's keys.
    if (group.knownGroup === null || topology.otherDevices.some(({ nostr }) => nostr === author))
      this.#unreportedBanAt = Math.max(this.#unreportedBanAt ?? 0, timeOf(event));
    return true;
  }

  /**
   * Reports the newest ban mail as an error, unless it is outdated. Call it after the mail is applied: a later letter shows that the ban
   * is over.
   */
  report(): void {
    const { group, lifecycle, mailStore } = this.#deps;
    const banAt = this.#unreportedBanAt;
    const { joining, members } = mailStore.data;
    if (banAt === null) return;
    this.#unreportedBanAt = null;
    const outdatedAt =
      group.knownGroup === null
        ? (joining?.requestedAt || wallNow()) - BAN_MAIL_INTERVAL_MS
        : Math.max(0, ...Object.values(members).map(({ letterAt }) => letterAt));
    if (banAt >= outdatedAt) lifecycle.emit({ kind: 'error', error: BROWSERS_FORBIDDEN });
  }

  /** Posts ban mail if browsers have just been forbidden, some members use one, and this peer is the poster. */
  trackBrowserBan(): void {
    const { group, topology } = this.#deps;
    const { areBrowsersForbidden } = group.learners;
    if (
      areBrowsersForbidden &&
      !this.#wasForbidden &&
      topology.hasForbiddenBrowsers &&
      topology.isPoster
    )
      this.post();
    if (!areBrowsersForbidden) this.#postedAt = -Infinity;
    this.#wasForbidden = areBrowsersForbidden;
  }

  post(): void {
    const { group, refusalPoster, mailStore } = this.#deps;
    if (group.id === null || monotonicNow() - this.#postedAt < BAN_MAIL_INTERVAL_MS) return;
    this.#postedAt = monotonicNow();
    // Put the time into the content, because in a burst of posts the event's timestamp runs ahead and can't be compared with `sentAt`.
    const w = new ByteWriter();
    w.u53(Math.max(wallNow(), mailStore.data.clock));
    w.bytes(secureRandomBytes(BAN_MAIL_BYTES - w.length));
    refusalPoster.post(banTagOf(group.id), w.take());
  }
}
