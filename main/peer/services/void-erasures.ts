/**
 * Fetches a record again from a connected member if its tombstone proves unjustified. A device's deletion erases its target at once, and is
 * void if the device turns out to have been retired before. A tombstone in an admin's name precedes its deletion in the log, and
 * withholds the record if this peer catches up without finding a valid one. An expired record's tombstone is premature if a device whose
 * clock was ahead has made it, be it this one or another.
 */
import type { MessageId, PeerId, Seq } from '../../../shared/model.ts';
import type { Entries } from '../../../shared/protocol/frames.ts';
import {
  bytesEqual,
  type Entry,
  type Message,
  type Position,
} from '../../../shared/protocol/types.ts';
import { deletionTargetOf, deviceDeletionIn } from '../../../shared/record/device-deletion.ts';
import {
  adminDeletionIn,
  deletingAdminIn,
  deletionIn,
  erasureTargetsOf,
} from '../../../shared/record/erasure.ts';
import { isExpiredForm, isPremature } from '../../../shared/record/expiry.ts';
import { chainedPart, expiryOf, isErased } from '../../../shared/record/record.ts';
import { isRetiredAt } from '../../../shared/record/roster/rulings.ts';
import { rangesCovering, type SeqRange } from '../../../shared/util/seq-ranges.ts';
import { wallNow } from '../../util/clock.ts';
import type { FileSharing } from '../files/file-sharing.ts';
import type { GroupParts } from '../group/parts.ts';
import { sha256 } from '../keys/identity.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';

/** The number of these FETCH requests. The core counts its own from 1. */
export const RESTORE_REQUEST = 2 ** 31 - 1;

export interface VoidErasuresDeps extends Pick<
  GroupParts,
  | 'detachedMessages'
  | 'erasures'
  | 'group'
  | 'guard'
  | 'history'
  | 'lifecycle'
  | 'missingRecords'
  | 'network'
  | 'onlinePeers'
  | 'runner'
> {
  readonly files: Pick<FileSharing, 'onMessageRestored'>;
  readonly onRestored: () => void;
  readonly onLetterDue: () => void;
}

interface Tombstone {
  readonly entry: Entry;
  /** The position before it. */
  readonly after: Position;
}

export class VoidErasures implements MessageListener {
  readonly wantsPlainTexts = false;
  readonly #deps: VoidErasuresDeps;
  /** The records that may have an unjustified tombstone, and have not been looked up yet. */
  readonly #unchecked = new Set<MessageId>();
  /** The seqs of the tombstones whose deletion may be among the records that this log lacks. */
  readonly #undecided = new Map<MessageId, Seq>();
  readonly #wanted = new Map<MessageId, Tombstone>();
  /** The targets of the deletions that have arrived during a look-up; null between look-ups. */
  #deletedMeanwhile: Set<MessageId> | null = null;
  /** What each member was asked for on its current connection. */
  readonly #asked = new Map<PeerId, Set<MessageId>>();

  constructor(deps: VoidErasuresDeps) {
    this.#deps = deps;
  }

  apply(message: Message, { stage }: MessageArrival): void {
    const isSuspect = this.#lacksAdminDeletion(message) || isEarly(message);
    if (stage === 'final' && isSuspect) this.#unchecked.add(message.id);
    for (const target of erasureTargetsOf(message.body)) {
      if (this.#deps.group.roster.adminDeletions.has(target)) this.#unchecked.delete(target);
      else if (stage === 'final' && adminDeletionIn(message.body)) this.#unchecked.add(target);
      if (this.#isByRetiredDevice(message)) {
        if (stage === 'final') this.#unchecked.add(target);
      } else this.#deletedMeanwhile?.add(target);
      if (this.#wanted.delete(target)) this.#unchecked.add(target);
    }
  }

  /** After the replay, which covers no tombstones. */
  resume(commit: Seq): void {
    this.#deps.guard(async () => {
      for await (const entries of this.#deps.history.all('tombstones', commit))
        for (const entry of entries)
          if (this.#lacksAdminDeletion(entry)) this.#unchecked.add(entry.id);
      await this.findPremature();
    });
  }

  /** Call at the start, and when the clock has been set back. */
  async findPremature(): Promise<void> {
    const { history, runner } = this.#deps;
    for await (const entries of history.all({ erasedUntil: wallNow() }, Infinity))
      for (const { id, seq } of entries) if (seq <= runner.commitIndex) this.#unchecked.add(id);
    this.afterTurn();
  }

  #lacksAdminDeletion({ body, id }: Message): boolean {
    return deletingAdminIn(body) !== null && !this.#deps.group.roster.adminDeletions.has(id);
  }

  #isByRetiredDevice({ author, body }: Pick<Message, 'author' | 'body'>): boolean {
    return deviceDeletionIn(body) !== null && this.#deps.group.roster.isRetirementFinal(author);
  }

  afterTurn(): void {
    for (const [id, seq] of this.#undecided) {
      if (this.#deps.missingRecords.exists(false, seq) === 'unknown') continue;
      this.#undecided.delete(id);
      this.#unchecked.add(id);
    }
    if (this.#unchecked.size === 0 || this.#deletedMeanwhile !== null) return;
    if (this.#deps.runner.isCaughtUp) this.#deps.guard(() => this.#lookUp());
  }

  async #lookUp(): Promise<void> {
    const deleted = (this.#deletedMeanwhile = new Set<MessageId>());
    const targets = [...this.#unchecked];
    this.#unchecked.clear();
    const found: Tombstone[] = [];
    for (const target of targets) found.push(...(await this.#tombstoneOf(target)));
    const stillDeleted = await this.#validlyDeletedAmong(found);
    this.#deletedMeanwhile = null;
    for (const tombstone of found) {
      const { id, seq } = tombstone.entry;
      const isDeleted = this.#deps.missingRecords.exists(stillDeleted.has(id), seq);
      if (deleted.has(id)) this.#unchecked.add(id);
      else if (isDeleted === 'no') this.#wanted.set(id, tombstone);
      else if (isDeleted === 'unknown') this.#undecided.set(id, seq);
    }
    for (const peer of this.#deps.onlinePeers.connected.keys()) this.#ask(peer);
    if (found.some(({ entry }) => isEarly(entry))) this.#deps.onLetterDue();
    this.afterTurn();
  }

  /** Empty unless the record was erased before its expiry, by a retired device, or by a member in an admin's name. No admin's deletion may name it. */
  async #tombstoneOf(message: MessageId): Promise<readonly Tombstone[]> {
    const { group, history, runner } = this.#deps;
    if (group.roster.adminDeletions.has(message)) return [];
    const [entry] = await history.read({ only: { message }, from: 1, to: runner.commitIndex });
    if (entry === undefined) return [];
    const deletion = deletionIn(entry);
    const isVoid =
      deletion !== null && (this.#isByRetiredDevice(deletion) || this.#lacksAdminDeletion(entry));
    if (!isVoid && !isEarly(entry)) return [];
    const [before] = await history.entries(entry.seq - 1, 1);
    return before === undefined ? [] : [{ entry, after: { epoch: before.epoch, seq: before.seq } }];
  }

  /** A member that is behind must not bring back what its author has deleted too, or the same device before it was retired. */
  async #validlyDeletedAmong(found: readonly Tombstone[]): Promise<ReadonlySet<MessageId>> {
    const { detachedMessages, group, history, runner } = this.#deps;
    const deleted = new Set<MessageId>();
    if (found.length === 0) return deleted;
    const owners = new Map(found.map(({ entry }) => [entry.id, group.personOf(entry.author)]));
    for (const { author, payload } of history.pending((body) => deletionTargetOf(body) !== null))
      if (payload.kind === 'deletion' && owners.get(payload.message) === author)
        deleted.add(payload.message);
    // Damage can make an admin's deletion pending again. Its targets are looked up anew if it proves void.
    for (const { body } of [...(history.snapshot()?.uncommitted ?? []), ...detachedMessages.all()])
      if (adminDeletionIn(body) !== null) for (const id of erasureTargetsOf(body)) deleted.add(id);
    const rulings = group.roster.rulingsFrom(1);
    for await (const entries of history.all('control-records', runner.commitIndex)) {
      for (const entry of entries) {
        const target = deletionTargetOf(entry.body);
        if (target === null || owners.get(target) !== group.personOf(entry.author)) continue;
        const isVoid =
          deviceDeletionIn(entry.body) !== null && isRetiredAt(rulings, entry.author, entry.seq);
        if (!isVoid && group.hasValidSignature(entry)) deleted.add(target);
      }
    }
    return deleted;
  }

  /** The entries that were erased before their expiry. Letters name them like holes. */
  prematureRanges(): readonly SeqRange[] {
    const early = [...this.#wanted.values()].filter(({ entry }) => isEarly(entry));
    return rangesCovering(early.map(({ entry: { seq } }) => [seq, seq]));
  }

  onConnected(peer: PeerId): void {
    this.#asked.delete(peer);
    this.#ask(peer);
  }

  /** Asks for the oldest record that this member has not been asked for. Its answer brings the next request. */
  #ask(peer: PeerId): void {
    if (this.#wanted.size === 0) return;
    const asked = this.#asked.get(peer) ?? new Set();
    const [next] = [...this.#wanted.values()]
      .filter(({ entry }) => !asked.has(entry.id))
      .sort((a, b) => a.entry.seq - b.entry.seq);
    if (next === undefined) return;
    this.#asked.set(peer, asked.add(next.entry.id));
    const { after } = next;
    const { connections } = this.#deps.network;
    connections?.send(peer, { kind: 'fetch', request: RESTORE_REQUEST, after, epoch: null });
  }

  /** Handles the answer to a request. The caller has checked that each id matches its record. */
  onEntries(from: PeerId, { entries }: Entries): void {
    const messages = entries.filter(({ id, kind }) => kind === 'message' && this.#wanted.has(id));
    for (const { id } of messages) this.#asked.get(from)?.add(id);
    this.restoreAmong(messages);
    this.#ask(from);
  }

  /** Takes the wanted ones among these records. Each must match its tombstone's digest. */
  restoreAmong(messages: readonly Message[]): void {
    const { erasures, files, lifecycle } = this.#deps;
    let hasRestored = false;
    for (const { body, id } of this.#wanted.size === 0 ? [] : messages) {
      const tombstone = this.#wanted.get(id)?.entry;
      if (tombstone === undefined) continue;
      if ((expiryOf(tombstone.body) ?? Infinity) <= wallNow()) this.#wanted.delete(id);
      if (isErased(body) || !hasSameChainedPart(body, tombstone.body) || !this.#wanted.delete(id))
        continue;
      hasRestored = true;
      erasures.restore({ ...tombstone, body });
      files.onMessageRestored({ ...tombstone, body });
    }
    if (!hasRestored) return;
    lifecycle.emit({ kind: 'restored' });
    this.#deps.onRestored();
  }
}

function isEarly({ body }: Message): boolean {
  return isExpiredForm(body) && isPremature(body, wallNow());
}

/** An id does not cover the signature, but the log's hash does. */
function hasSameChainedPart(a: Uint8Array, b: Uint8Array): boolean {
  return bytesEqual(Uint8Array.from(chainedPart(sha256, a)), chainedPart(sha256, b));
}
