/**
 * Chooses the keys of a letter's envelopes, and keeps the weekly keys to their schedule. Every envelope names its sender's weekly key, so
 * a device learns the others' keys also from envelopes that it can't open.
 */
import type { MailDevice } from '../../../../shared/mailbox/directory.ts';
import { erasureTimeOf, replacementTimeOf } from '../../../../shared/mailbox/key-schedule.ts';
import { isBare, type Letter } from '../../../../shared/mailbox/letter.ts';
import { isLowOrderKey } from '../../../../shared/mailbox/low-order-keys.ts';
import { HOUR_MS } from '../../../../shared/util/durations.ts';
import type { Result } from '../../../../shared/util/result.ts';
import { bytesOfHex } from '../../../util/bytes.ts';
import { monotonicNow, wallNow } from '../../../util/clock.ts';
import type { RelayEvent } from '../../network/nostr-relays.ts';
import { type OpenedEnvelope, Sealer, senderBoxOf } from '../../sealing/envelope.ts';
import type { MailIdentity } from '../../sealing/mail-identity.ts';
import type { MailStore } from '../mail-store.ts';
import type { MailTopology } from '../mail-topology.ts';
import type { WeeklyKey } from './weekly-keys.ts';

/** A connection that has died while the computer slept is noticed within this time. */
const STILL_READ_MS = 120_000;

export interface LetterSealerDeps {
  readonly keys: MailIdentity;
  /** Has the lasting key. */
  readonly sealer: Sealer;
  readonly mailStore: MailStore;
  readonly topology: Pick<MailTopology, 'senders'>;
}

/** Seals the envelopes of one letter. */
export interface Seal {
  /** The weekly key that the envelopes announce. */
  readonly box: string;
  readonly seal: (fragment: Uint8Array, devices: readonly MailDevice[]) => Uint8Array;
}

export class LetterSealer {
  readonly #deps: LetterSealerDeps;
  /** By the weekly key. Each caches shared secrets, so it must go with its key. */
  #sealers = new Map<string, Sealer>();
  /** Since when a key has been due for erasure while the relays counted as read; monotonic. */
  #dueSince: number | null = null;

  constructor(deps: LetterSealerDeps) {
    this.#deps = deps;
  }

  /** Computes the shared secrets for a letter to these devices. It is sealed for its sender too, so that a restored copy can read it. */
  async prepare(letter: Letter, devices: readonly MailDevice[]): Promise<Seal> {
    const { keys, mailStore } = this.#deps;
    const { current } = mailStore.weeklyKeys;
    const sealer = this.#sealerOf(current);
    const hasRecords = !isBare(letter);
    // Stored mail keys may lack a weekly key, until their device runs again. Leaving it out would report a letter as posted that nobody can open.
    const boxesOf = (some: readonly MailDevice[]): readonly string[] =>
      hasRecords
        ? [current.box, ...some.map((device) => mailStore.weeklyKeyOf(device) ?? device.box)]
        : [keys.box, ...some.map(({ box }) => box)];
    await sealer.prepare(boxesOf(devices));
    if (hasRecords) {
      mailStore.weeklyKeys.mark(current.box, 'isUsed');
      mailStore.trackSealed();
    }
    return { box: current.box, seal: (fragment, some) => sealer.seal(fragment, boxesOf(some)) };
  }

  open({ content }: RelayEvent): Result<OpenedEnvelope, 'malformed' | 'not-for-us'> {
    const { mailStore, sealer } = this.#deps;
    return sealer.open(
      content,
      mailStore.weeklyKeys.all.map((key) => this.#sealerOf(key)),
    );
  }

  /** Takes the weekly key from a member's envelope. Its event's signature vouches for it. */
  learnFrom({ author, content, createdAt }: RelayEvent): void {
    const { mailStore, topology } = this.#deps;
    const box = senderBoxOf(content);
    if (box === null || isLowOrderKey(box)) return;
    const isKnown = mailStore.data.announcedKeys[author]?.box === box;
    const senders = isKnown ? [] : topology.senders;
    // A notice has its sender's lasting key.
    if (senders.some((device) => device.box === box)) return;
    const sender = senders.find(({ nostr }) => nostr === author);
    const before = sender && mailStore.weeklyKeyOf(sender);
    mailStore.trackWeeklyKey(author, box, createdAt);
    // This device has written before it had read that envelope.
    const isLate = createdAt < mailStore.data.sealedAt && author !== this.#deps.keys.nostr;
    if (
      sender !== undefined &&
      before !== undefined &&
      isLate &&
      mailStore.weeklyKeyOf(sender) !== before
    )
      mailStore.machine.onOutdatedKey(sender);
  }

  /**
   * Replaces a used key, and erases the old ones. `isRead`: the relays that answer have served all their mail, and it is applied. Resolves
   * with the milliseconds after which to call it again.
   */
  async keepSchedule(isRead: boolean): Promise<number> {
    const { data, weeklyKeys } = this.#deps.mailStore;
    if (weeklyKeys.current.isUsed) await weeklyKeys.replaceIfOld();
    const isDue = weeklyKeys.all.some((key) => erasureTimeOf(key) <= wallNow());
    this.#dueSince = isRead && isDue ? (this.#dueSince ?? monotonicNow()) : null;
    const isStillRead = monotonicNow() - (this.#dueSince ?? Infinity) >= STILL_READ_MS;
    const lastReadAt = Math.max(0, ...Object.values(data.cursors).map(({ at }) => at));
    weeklyKeys.eraseDue(isStillRead ? wallNow() : isRead ? Math.min(lastReadAt, wallNow()) : 0);
    const { all, current } = weeklyKeys;
    this.#sealers = new Map(
      [...this.#sealers].filter(([box]) => all.some((key) => key.box === box)),
    );
    const next = Math.min(
      current.isUsed ? replacementTimeOf(current) : Infinity,
      ...all.map(erasureTimeOf),
    );
    // A timer stands still while the computer sleeps.
    return next === Infinity ? next : Math.min(HOUR_MS, Math.max(STILL_READ_MS, next - wallNow()));
  }

  #sealerOf({ box, secret }: WeeklyKey): Sealer {
    const sealer = this.#sealers.get(box) ?? new Sealer({ box, boxSecret: bytesOfHex(secret) });
    this.#sealers.set(box, sealer);
    return sealer;
  }
}
