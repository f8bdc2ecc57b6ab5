/**
 * The deletions that a hole has taken from the log. Each tombstone embeds its deletion, so the text stays erased, and the deletion can be
 * passed on to a member that still has the text.
 */
import { isHole } from '../../../shared/holes/holes.ts';
import type { Seq } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import {
  adminDeletionIn,
  erase,
  erasureTargetsOf,
  sentDeletionIn,
} from '../../../shared/record/erasure.ts';
import { deviceDeletionIn } from '../../../shared/record/device-deletion.ts';
import type { FileSharing } from '../files/file-sharing.ts';
import type { GroupParts } from '../group/parts.ts';
import { sha256 } from '../keys/identity.ts';

export interface LostDeletionsDeps extends Pick<
  GroupParts,
  'erasures' | 'group' | 'history' | 'lifecycle' | 'missingRecords' | 'runner' | 'store'
> {
  readonly files: Pick<FileSharing, 'onMessageDeleted'>;
}

export class LostDeletions {
  readonly #deps: LostDeletionsDeps;

  constructor(deps: LostDeletionsDeps) {
    this.#deps = deps;
  }

  /** The deletions in tombstones that are neither whole entries nor pending. */
  async find(): Promise<readonly Message[]> {
    const { group, history, missingRecords, runner } = this.#deps;
    const origin = group.knownGroup?.origin;
    const lastHole = missingRecords.holes.at(-1)?.[1];
    if (origin === undefined || lastHole === undefined) return [];
    const lost = new Map<string, Message>();
    for await (const tombstones of history.all('tombstones', lastHole))
      for (const tombstone of tombstones) {
        const deletion = sentDeletionIn(sha256, origin, tombstone);
        if (deletion !== null && !runner.pendingMessage(deletion.id))
          lost.set(deletion.id, deletion);
      }
    for await (const records of history.all('control-records', lost.size === 0 ? 0 : Infinity))
      for (const record of records) if (group.isIntact(record)) lost.delete(record.id);
    return [...lost.values()];
  }

  /** Erases the texts that another member's lost deletions name, if a hole behind the text can be that deletion. */
  async apply(deletions: readonly Message[]): Promise<void> {
    const { erasures, files, group, history, lifecycle, runner } = this.#deps;
    let hasErased = false;
    for (const deletion of deletions) {
      if (!group.isIntact(deletion) || !group.hasValidSignature(deletion)) continue;
      for (const message of erasureTargetsOf(deletion.body)) {
        const [target] = await history.read({ only: { message }, from: 1, to: runner.commitIndex });
        if (target === undefined || erase(sha256, target, deletion) === null) continue;
        if (!(await this.#mayBeValid(deletion, target.seq))) continue;
        erasures.apply(deletion, 'outside-log');
        files.onMessageDeleted(message, 'any');
        hasErased = true;
      }
    }
    if (hasErased) lifecycle.emit({ kind: 'restored' });
  }

  /** An admin's right counts as of the hole that has the deletion's id. If no hole has it, she must be an admin now. */
  async #mayBeValid(deletion: Message, targetSeq: Seq): Promise<boolean> {
    const { group, history, missingRecords, runner } = this.#deps;
    const { author, body, id } = deletion;
    const [logged] = await history.read({ only: { message: id }, from: 1, to: runner.commitIndex });
    if (logged !== undefined && !isHole(logged)) return false;
    if (missingRecords.holes.every(([, to]) => to <= targetSeq)) return false;
    if (adminDeletionIn(body) === null)
      return deviceDeletionIn(body) === null || group.devicesErasedBy(deletion).length > 0;
    return logged === undefined
      ? group.roster.admins.has(author)
      : group.roster.wasAdminAt(author, logged.seq);
  }
}
