/**
 * Tells a removed or retired device by mail, since no other letter is sealed for it. The notice is a letter with the signed record and
 * the proof of its author's right. Each device that knew the excluded one posts it once, because that one reads only the senders that it
 * knows; any of them renews it.
 */
import type { MailDevice } from '../../../shared/mailbox/directory.ts';
import type { Letter } from '../../../shared/mailbox/letter.ts';
import type { PeerKey } from '../../../shared/model.ts';
import { shortKeyOf } from '../../../shared/short-key.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { TokenBucket } from '../../../shared/util/token-bucket.ts';
import { monotonicNow, wallNow } from '../../util/clock.ts';
import type { GroupParts } from '../group/parts.ts';
import type { OutgoingEvent } from '../network/nostr-relays.ts';
import type { MailStore } from './mail-store.ts';
import type { MailTopology } from './mail-topology.ts';
import { NOTICE_RATE, NOTICE_RECORDS_MAX, type NoticeDeps, sealNotice } from './notice.ts';
import { postStamped, type StampedPostDeps } from './stamped-post.ts';

/** A notice is renewed before the relays may drop it, for a year. */
const RENEW_AFTER_MS = 10 * DAY_MS;
const RENEW_FOR_MS = 365 * DAY_MS;

export interface ExclusionNoticesDeps
  extends NoticeDeps, StampedPostDeps, Pick<GroupParts, 'directories' | 'guard' | 'runner'> {
  readonly closed: AbortSignal;
  readonly mailStore: MailStore;
  readonly topology: MailTopology;
}

export class ExclusionNotices {
  readonly #deps: ExclusionNoticesDeps;
  readonly #rate = new TokenBucket(NOTICE_RATE, monotonicNow());
  readonly #posting = new Map<PeerKey, Promise<void>>();

  constructor(deps: ExclusionNoticesDeps) {
    this.#deps = deps;
  }

  /** Another member's notice postpones the renewal. */
  track({ recipients }: Letter, postedAt: number): void {
    const { mailStore } = this.#deps;
    for (const [key, at] of Object.entries(mailStore.data.toldAt))
      if (recipients.includes(shortKeyOf(key)))
        mailStore.trackTold(key, Math.max(at, Math.min(postedAt, wallNow())));
  }

  /** Posts the notices that are due, the newest exclusion first. */
  post(): void {
    const { directories, group, mailStore } = this.#deps;
    const { members, toldAt } = mailStore.data;
    const wall = wallNow();
    for (const [key, { sentAt }] of [...group.roster.excluded].toReversed()) {
      const device = directories.mail.deviceOf(key);
      const isKnown = key in members && !group.roster.departed.has(key);
      const isDue =
        wall - sentAt < RENEW_FOR_MS && Math.abs(wall - (toldAt[key] ?? 0)) > RENEW_AFTER_MS;
      if (device === null || !isKnown || !isDue || this.#posting.has(key)) continue;
      if (!this.#rate.tryTake(1, monotonicNow())) return;
      const telling = this.#tell(device).finally(() => this.#posting.delete(key));
      this.#posting.set(key, telling);
      this.#deps.guard(() => telling);
    }
  }

  async flush(): Promise<void> {
    await Promise.all(this.#posting.values());
  }

  async #tell(device: MailDevice): Promise<void> {
    const { closed, mailStore, runner, sealer, topology } = this.#deps;
    await sealer.prepare(topology.devices.map(({ box }) => box));
    await runner.whenDurable();
    const posted = await postStamped(this.#deps, {
      relays: topology.relays,
      priority: () => 'receipt',
      signal: closed,
      build: () => Promise.resolve(this.#seal(device)),
    });
    if (posted !== null && posted.storedAt.length > 0)
      mailStore.trackTold(device.member.key, wallNow());
  }

  /** The notice is sealed for the members too, who would otherwise ask for what they seem to have missed. */
  #seal({ box, member }: MailDevice): OutgoingEvent | null {
    const { group, keys, topology } = this.#deps;
    const proof = group.roster.exclusionProofFor(member.key, NOTICE_RECORDS_MAX);
    const boxes = [box, ...topology.devices.map((device) => device.box)];
    const content = sealNotice(this.#deps, member.key, proof, boxes);
    return content && { signer: keys.signer, tag: null, content };
  }
}
