/**
 * Writes and applies `ADMIN_DELETION` records. Nothing is erased until one is final and valid: an admin may have been dismissed without
 * knowing it yet.
 */
import type { MessageId, PeerKey, Seq } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { deletionTargetOf } from '../../../shared/record/device-deletion.ts';
import { addedToIn, type AdminDeletion, adminDeletionIn } from '../../../shared/record/erasure.ts';
import {
  ADMIN_DELETION,
  ADMIN_RESCHEDULE,
  DELETED_ADDITIONS_MAX,
} from '../../../shared/record/record-types.ts';
import { isErased, recordTypeOf } from '../../../shared/record/record.ts';
import type { TapId } from '../../../shared/taps.ts';
import { ok } from '../../../shared/util/result.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { Prepared } from './prepared.ts';

/** A start looks for late additions to this many of the messages that this device has deleted last. */
const RESUMED_MAX = 32;

/** How long a device's additions stay in memory, for an admin who deletes many messages. */
const INDEX_LIFETIME_MS = 10_000;

/** One device's additions in the log, by their message. It is complete up to `to`, which is final. */
interface AdditionIndex {
  readonly byMessage: Map<MessageId | null, Set<MessageId>>;
  to: Seq;
}

export type AdminDeletionsDeps = Pick<
  ServiceParts,
  | 'erasures'
  | 'files'
  | 'group'
  | 'guard'
  | 'history'
  | 'lifecycle'
  | 'missingRecords'
  | 'outbox'
  | 'runner'
>;

export class AdminDeletions implements MessageListener {
  readonly wantsPlainTexts = false;
  readonly #deps: AdminDeletionsDeps;
  /** The additions that this device's deletions name, while those may still be pending. */
  readonly #named = new Set<MessageId>();
  readonly #indexes = new Map<PeerKey, Promise<AdditionIndex>>();
  /** The devices of which no addition has arrived since their index was last asked for. */
  readonly #unchanged = new Set<PeerKey>();
  /** The additions that are not final, by their message. */
  readonly #pending = new Map<MessageId, Set<MessageId>>();
  /** The admins' final changes of each event. */
  readonly #reschedules = new Map<MessageId, Set<MessageId>>();

  constructor(deps: AdminDeletionsDeps) {
    this.#deps = deps;
  }

  /** Prepares the deletion of another person's message with its additions. */
  async prepare(message: Message, tap?: TapId): Promise<Prepared> {
    const additions = await this.#additionsTo(message);
    return ok(() => {
      const deletion = this.#deletionOf(message.id, additions.splice(0, DELETED_ADDITIONS_MAX));
      const deleted = this.#deps.outbox.send(ADMIN_DELETION, deletion, tap);
      this.#deleteAdditions(message.id, additions);
      return deleted;
    });
  }

  #deleteAdditions(messageId: MessageId, additions: readonly MessageId[]): void {
    for (let at = 0; at < additions.length; at += DELETED_ADDITIONS_MAX) {
      const deletion = this.#deletionOf(messageId, additions.slice(at, at + DELETED_ADDITIONS_MAX));
      void this.#deps.outbox.sendWithoutEvent(ADMIN_DELETION, deletion);
    }
  }

  #deletionOf(message: MessageId, additions: readonly MessageId[]): AdminDeletion {
    for (const id of additions) this.#named.add(id);
    return { message, by: this.#deps.group.self, additions };
  }

  /** The additions to a message that are not erased, final or not: its author's, and the admins' changes of an event. */
  async #additionsTo({ author, id }: Message): Promise<MessageId[]> {
    const { group } = this.#deps;
    const found = new Set((await this.#reschedulesOf(id)).map((change) => change.id));
    // Pending ones first: one that enters the log meanwhile is then found there.
    for (const addition of this.#pending.get(id) ?? []) found.add(addition);
    for (const device of group.devicesOf(author))
      for (const addition of (await this.#indexOf(device)).byMessage.get(id) ?? [])
        found.add(addition);
    return [...found];
  }

  async #reschedulesOf(event: MessageId): Promise<readonly Message[]> {
    const ids = [...(this.#reschedules.get(event) ?? [])];
    const found = await Promise.all(ids.map((id) => this.#deps.history.find(id)));
    return found.flatMap((change) => (change === null || isErased(change.body) ? [] : change));
  }

  /** Reads the device's additions that the index lacks. */
  #indexOf(device: PeerKey): Promise<AdditionIndex> {
    const { history, lifecycle, runner } = this.#deps;
    const before = this.#indexes.get(device);
    if (before !== undefined && this.#unchanged.has(device)) return before;
    this.#unchanged.add(device);
    if (before === undefined)
      lifecycle.timeouts.after(INDEX_LIFETIME_MS, () => this.#indexes.delete(device));
    const extend = async (): Promise<AdditionIndex> => {
      const index = (await before) ?? { byMessage: new Map(), to: 0 };
      const { commitIndex } = runner;
      for await (const entries of history.all({ additionsBy: device }, Infinity, index.to + 1))
        for (const { body, id, seq } of entries) {
          const message = addedToIn(body);
          index.byMessage.set(message, (index.byMessage.get(message) ?? new Set()).add(id));
          index.to = Math.min(seq, commitIndex);
        }
      return index;
    };
    const extended = extend();
    this.#indexes.set(device, extended);
    return extended;
  }

  apply(message: Message, { isReplay, stage }: MessageArrival): void {
    const { erasures, files, group } = this.#deps;
    const deletion = adminDeletionIn(message.body);
    this.#trackAddition(message, stage === 'final');
    if (message.author === group.self && stage !== 'final')
      for (const id of deletion?.additions ?? []) this.#named.add(id);
    if (stage === 'final') this.#trackReschedules(message);
    if (isReplay || stage !== 'final') return;
    if (deletion === null) return this.#deleteLateAdditions(addedToIn(message.body));
    if (group.roster.adminDeletions.get(deletion.message)?.id !== message.id) return;
    if (this.#mayBeVoid(message)) return;
    erasures.apply(message);
    files.onMessageDeleted(deletion.message, 'any');
    this.#deleteLateAdditions(deletion.message);
  }

  /** A missing dismissal makes its admin's later deletions look valid. Erasing can't be undone, so a text that is still whole stays so. */
  #mayBeVoid({ author }: Message): boolean {
    const { group, missingRecords } = this.#deps;
    const isFormerAdmin = !group.roster.admins.has(author);
    return missingRecords.areRightsUnknown || (isFormerAdmin && missingRecords.holes.length > 0);
  }

  #trackAddition({ author, body, id }: Message, isFinal: boolean): void {
    const target = addedToIn(body);
    if (target === null) return;
    this.#unchanged.delete(author);
    const pending = this.#pending.get(target) ?? new Set();
    if (isFinal) pending.delete(id);
    else pending.add(id);
    if (pending.size === 0) this.#pending.delete(target);
    else this.#pending.set(target, pending);
  }

  #trackReschedules({ body, id }: Message): void {
    const changed = recordTypeOf(body) === ADMIN_RESCHEDULE ? addedToIn(body) : null;
    if (changed !== null)
      this.#reschedules.set(changed, (this.#reschedules.get(changed) ?? new Set()).add(id));
    const event = changed ?? deletionTargetOf(body);
    if (event !== null && this.#reschedules.has(event))
      this.#deps.guard(() => this.#deleteOrphanedReschedules(event));
  }

  /** An event's author can't erase an admin's change of it, and the device that wrote the change may never return. So any admin's device does. */
  async #deleteOrphanedReschedules(event: MessageId): Promise<void> {
    const { group, history } = this.#deps;
    if (!(await history.isErased(event)) || group.roster.adminDeletions.has(event)) return;
    // `CascadingDeletion` deletes this device's own.
    const orphans = (await this.#reschedulesOf(event)).filter(
      ({ author, id }) => author !== group.self && !this.#named.has(id),
    );
    if (group.isAdmin)
      this.#deleteAdditions(
        event,
        orphans.map(({ id }) => id),
      );
  }

  /** Deletes what the author has added to a message before hearing that this device has deleted it. */
  #deleteLateAdditions(messageId: MessageId | null): void {
    const { group, guard, history } = this.#deps;
    if (messageId === null || !group.isAdmin) return;
    if (group.roster.adminDeletions.get(messageId)?.author !== group.self) return;
    guard(async () => {
      const message = await history.find(messageId);
      const additions = message === null ? [] : await this.#additionsTo(message);
      const unnamed = additions.filter((id) => !this.#named.has(id));
      this.#deleteAdditions(messageId, unnamed);
    });
  }

  /** After the replay: repeats the erasures that a crash has lost. */
  async repair(): Promise<void> {
    const { erasures, files, group, history } = this.#deps;
    const unerased = new Map(group.roster.adminDeletions);
    if (unerased.size === 0) return;
    for await (const entries of history.all('tombstones', Infinity))
      for (const { id } of entries) unerased.delete(id);
    for (const [target, deletion] of unerased) {
      if (this.#mayBeVoid(deletion)) continue;
      erasures.apply(deletion);
      files.onMessageDeleted(target, 'any');
    }
    const own = [...group.roster.adminDeletions.values()]
      .filter(({ author }) => author === group.self)
      .flatMap(({ body }) => adminDeletionIn(body)?.message ?? []);
    for (const messageId of [...new Set(own)].slice(-RESUMED_MAX))
      this.#deleteLateAdditions(messageId);
  }
}
