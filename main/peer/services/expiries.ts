/**
 * Makes messages disappear (shared/record/expiry.ts). It gives this device's records their expiry, and has each record erased when that has
 * come by this device's clock. The store erases what is due when it opens, and returns nothing that is due from a read.
 */
import type { MessageId, SendOutcome } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { readUuid } from '../../../shared/protocol/wire/uuid.ts';
import { dueTimeOf } from '../../../shared/record/expiry.ts';
import { isLifetime, LIFETIME_SECONDS_MIN } from '../../../shared/record/lifetime.ts';
import {
  EDIT,
  hasTrait,
  LIFETIME,
  REACTION,
  TOPIC_MOVE,
} from '../../../shared/record/record-types.ts';
import { expiryOf } from '../../../shared/record/record.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { Tapped } from '../../../shared/taps.ts';
import { Alarm, wallNow } from '../../util/clock.ts';
import { badCommand, onlyAdminsCan } from '../command-errors.ts';
import type { FileSharing } from '../files/file-sharing.ts';
import type { GroupParts } from '../group/parts.ts';
import type { StatusExtension } from '../group/status-reporter.ts';
import type { RecordRequest } from '../record/record-writer.ts';
import type { MessageListener } from '../runtime/message-listener.ts';
import type { Healing } from './healing.ts';
import type { VoidErasures } from './void-erasures.ts';

/** Records that expire closer together than this share a write. */
const SWEEP_GAP_MS = 250;

/** The wall clock is read at least this often, since it may jump, and a timer stands still while the computer sleeps. */
const WAIT_MAX_MS = 8_000;

/** A member whose clock is ahead advances the hybrid clock, and so a message's time. That lengthens its life by no more than this. */
const TIME_LEAD_MAX_MS = 1_000;

export interface ExpiriesDeps extends GroupParts {
  readonly files: Pick<FileSharing, 'removeExpired'>;
  readonly healing: Pick<Healing, 'onErased'>;
  readonly voidErasures: Pick<VoidErasures, 'findPremature'>;
}

export class Expiries implements MessageListener, StatusExtension {
  readonly wantsPlainTexts = true;
  readonly #deps: ExpiriesDeps;
  readonly #alarm = new Alarm(() => this.#deps.guard(() => this.#sweepIfDue()));
  /** No record that this peer holds is due earlier. */
  #next = Infinity;
  /** The latest time at which records were erased. */
  #sweptAt = 0;
  #isSweeping = false;
  /** The latest time that the wall clock has shown since it was last set back. */
  #latestTime = wallNow();

  constructor(deps: ExpiriesDeps) {
    this.#deps = deps;
  }

  /** Sets the lifetime of the messages that members write from now on; 0 lets them stay. */
  async setLifetime({ seconds, tap }: { readonly seconds: number } & Tapped): Promise<SendOutcome> {
    const { group, outbox } = this.#deps;
    if (!isLifetime(seconds))
      return badCommand(
        'invalid-argument',
        `messages disappear after ${LIFETIME_SECONDS_MIN} seconds at the earliest, and after 100 years at the latest`,
      );
    if (!group.roster.mayChooseServers(group.self))
      return onlyAdminsCan('choose when messages disappear');
    return outbox.send(LIFETIME, { seconds }, tap);
  }

  extend(status: PeerStatus): PeerStatus {
    const lifetime = this.#lifetime;
    return lifetime === undefined || lifetime === 0 ? status : { ...status, lifetime };
  }

  /** In seconds. Undefined if the group has never chosen one. */
  get #lifetime(): number | undefined {
    const { directories, group } = this.#deps;
    return directories.lifetime.choice(group.roster)?.seconds;
  }

  /** The expiry of a message whose lifetime begins at `time`; null if it stays. */
  expiryFrom(time: number): number | null {
    const seconds = this.#lifetime ?? 0;
    return seconds === 0 || time === Infinity ? null : time + seconds * 1_000;
  }

  /** The expiry of a message that this peer has; null if it stays. */
  async expiryOfMessage(message: MessageId): Promise<number | null> {
    const found = await this.#deps.history.find(message);
    return found && expiryOf(found.body);
  }

  /** A new message counts from its time, and what amends a message expires with it. The content of an amendment begins with that message's id. */
  expiryFor(
    { content, sentAt, type }: RecordRequest,
    now: number,
  ): number | null | Promise<number | null> {
    if (this.#lifetime === undefined) return null;
    if (type < EDIT) return this.expiryFrom(Math.min(sentAt, now + TIME_LEAD_MAX_MS));
    const amends =
      hasTrait(type, 'deleted-with-message') || type === REACTION || type === TOPIC_MOVE;
    return amends ? this.expiryOfMessage(readUuid(content, 0) ?? '') : null;
  }

  apply({ body }: Message): void {
    this.#expect(dueTimeOf(body));
  }

  /** Call after the replay. The host's conversation outlasts a peer that is closed during a sleep, so it must learn what has expired since. */
  async start(): Promise<void> {
    if (this.#deps.store.stored.expiredFrom !== undefined) this.#announce();
    await this.resume();
  }

  /** Call whenever records have got their content back. */
  async resume(): Promise<void> {
    this.#expect(await this.#deps.store.nextExpiry());
  }

  /** A clock that is set back may have erased records too early: in a sweep, at the store's opening, or as they arrived. */
  afterTurn(): void {
    const now = wallNow();
    // The alarm is late after a sleep.
    if (now >= this.#next) this.#schedule();
    this.#latestTime = Math.max(this.#latestTime, now);
    if (now >= this.#latestTime - SWEEP_GAP_MS) return;
    [this.#latestTime, this.#sweptAt] = [now, 0];
    this.#deps.guard(() => this.#deps.voidErasures.findPremature());
  }

  #announce(): void {
    this.#deps.lifecycle.emit({ kind: 'expired' });
    this.#deps.healing.onErased();
  }

  close(): void {
    this.#alarm.clear();
  }

  #expect(expiry: number): void {
    if (expiry >= this.#next) return;
    this.#next = expiry;
    this.#schedule();
  }

  #schedule(): void {
    if (this.#next === Infinity || this.#isSweeping || this.#deps.lifecycle.isClosingOrFailed)
      return;
    const at = Math.max(this.#next, this.#sweptAt + SWEEP_GAP_MS);
    this.#alarm.within(Math.min(at - wallNow(), WAIT_MAX_MS));
  }

  async #sweepIfDue(): Promise<void> {
    const { detachedMessages, erasures, files, runner, store } = this.#deps;
    const now = wallNow();
    if (now < this.#next) return this.#schedule();
    [this.#isSweeping, this.#next, this.#sweptAt] = [true, Infinity, now];
    this.#latestTime = Math.max(this.#latestTime, now);
    this.#announce();
    files.removeExpired(now);
    const inMemory = await erasures.eraseExpired(detachedMessages.all(), now);
    // A peer that is open for reading only takes no turns.
    detachedMessages.rewriteIfNeeded();
    // The turn ends the pins.
    runner.schedule();
    let onDisk: number;
    do {
      store.expire(now);
      onDisk = await store.nextExpiry();
    } while (onDisk <= now);
    this.#isSweeping = false;
    this.#next = Math.min(this.#next, inMemory, onDisk);
    this.#schedule();
  }
}
