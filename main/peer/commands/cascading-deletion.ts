/**
 * Cascading deletion. Tracks the user's additions (edits, link previews, added list options, schedules and reduced pictures) by their
 * message, and deletes them with it: each is a record of its own, whose content would otherwise stay on every disk. The reply that tells
 * of an event's change goes with the event in the same way.
 */
import type { MessageId, PeerError, PeerKey, SendOutcome } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import {
  deletionTargetOf,
  type DeviceDeletion,
  devicePathBetween,
} from '../../../shared/record/device-deletion.ts';
import { erasureTargetsOf } from '../../../shared/record/erasure.ts';
import { containsUrl } from '../../../shared/record/link-preview.ts';
import type { Admission } from '../../../shared/record/membership.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import {
  ADMIN_DELETION,
  ADMIN_SCHEDULE,
  ADMIN_SERIES_END,
  DELETION,
  DEVICE_DELETION,
  DEVICE_PATH_MAX,
} from '../../../shared/record/record-types.ts';
import { isAddition, isErased, recordTypeOf } from '../../../shared/record/record.ts';
import type { TapId } from '../../../shared/taps.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { badCommand } from '../command-errors.ts';
import { type EncodedRecord, recordOf } from '../record/encoded-record.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { ChangeIndex } from './change-index.ts';
import type { Prepared } from './prepared.ts';

export interface CascadingDeletionDeps extends Pick<
  ServiceParts,
  'group' | 'guard' | 'history' | 'outbox'
> {
  readonly changeIndex: Pick<ChangeIndex, 'additionsOf'>;
}

/** An ADMIN_SCHEDULE or ADMIN_SERIES_END can't be erased, but the reply that it names can. */
function isTracked(body: Uint8Array): boolean {
  const type = recordTypeOf(body);
  return isAddition(body) || type === ADMIN_SCHEDULE || type === ADMIN_SERIES_END;
}

function deletionOf(message: MessageId): EncodedRecord {
  return recordOf(DELETION, { message });
}

export class CascadingDeletion implements MessageListener {
  readonly wantsPlainTexts = false;
  readonly #deps: CascadingDeletionDeps;
  /** The user's additions, by message id. */
  readonly #additions = new Map<MessageId, Set<MessageId>>();
  /** The link previews among them, by message id and then by URL. */
  readonly #previews = new Map<MessageId, Map<string, Set<MessageId>>>();
  /** Messages that the user has deleted in this process, or whose deletion was pending at startup. */
  readonly #deleted = new Set<MessageId>();

  constructor(deps: CascadingDeletionDeps) {
    this.#deps = deps;
  }

  /** Whether the message is erased, or the user has deleted it. No deletion would ever erase a later addition to it. */
  async isDeleted(messageId: MessageId): Promise<boolean> {
    return (await this.#deps.history.isErased(messageId)) || this.hasDeleted(messageId);
  }

  /** Whether the user has deleted the message, even if its record is not erased yet. */
  hasDeleted(messageId: MessageId): boolean {
    return this.#deleted.has(messageId);
  }

  async prepare(messageId: MessageId, tap?: TapId): Promise<Prepared> {
    const { group } = this.#deps;
    const otherDevices = group.devicesOf(group.self).filter((device) => device !== group.self);
    if (otherDevices.length > 0) return this.#prepareAcrossDevices(otherDevices, messageId, tap);
    return ok(() => this.#delete(messageId, deletionOf(messageId), tap));
  }

  /** Deletes a record without additions that one of the user's devices has written, and emits no event. */
  async deleteSilently(id: MessageId): Promise<void> {
    const { group, history, outbox } = this.#deps;
    const found = await history.find(id);
    if (found === null || isErased(found.body) || this.#deleted.has(id)) return;
    const across = found.author === group.self ? null : this.#deletionFor(found.author, id);
    if (across?.ok === false) return;
    this.#deleted.add(id);
    await (across === null
      ? outbox.sendWithoutEvent(DELETION, { message: id })
      : outbox.sendWithoutEvent(DEVICE_DELETION, across.value));
  }

  /** Prepares the deletion of a message and its additions, whichever of the user's devices wrote them: the other devices may never come online again. */
  async #prepareAcrossDevices(
    otherDevices: readonly PeerKey[],
    messageId: MessageId,
    tap: TapId | undefined,
  ): Promise<Prepared> {
    const { changeIndex, history, outbox } = this.#deps;
    const author = (await history.find(messageId))?.author ?? '';
    const ofOther = otherDevices.includes(author) ? this.#deletionFor(author, messageId) : null;
    if (ofOther?.ok === false) return ofOther;
    const deletion =
      ofOther === null ? deletionOf(messageId) : recordOf(DEVICE_DELETION, ofOther.value);
    const additions = new Map<MessageId, PeerKey>();
    for (const addition of await changeIndex.additionsOf(messageId, otherDevices))
      if (!(await history.isErased(addition.id))) additions.set(addition.id, addition.author);
    return ok(() => {
      const deletionSent = this.#delete(messageId, deletion, tap);
      for (const [id, device] of additions) {
        const record = this.#deletionFor(device, id);
        if (record.ok) void outbox.sendWithoutEvent(DEVICE_DELETION, record.value);
      }
      return deletionSent;
    });
  }

  /** Builds the `DEVICE_DELETION` for a record that `author`, another device of the user, has written. */
  #deletionFor(author: PeerKey, messageId: MessageId): Result<DeviceDeletion, PeerError> {
    const { group } = this.#deps;
    const chainOf = (device: PeerKey): readonly Admission[] =>
      group.roster.admissionChainOf(device) ?? [];
    const path = devicePathBetween(chainOf(group.self), chainOf(author));
    if (path.length > DEVICE_PATH_MAX) {
      return badCommand(
        'limit-reached',
        `more than ${DEVICE_PATH_MAX} links lie between this device and the one that wrote it`,
      );
    }
    return ok({ message: messageId, by: group.self, path });
  }

  #delete(
    messageId: MessageId,
    deletion: EncodedRecord,
    tap: TapId | undefined,
  ): Promise<SendOutcome> {
    this.#deleted.add(messageId);
    // Additions that are still queued get their ids only in the flush.
    const followUps = () => this.#takeUndeletedAdditions(messageId).map(deletionOf);
    return new Promise((settle) => this.#deps.outbox.enqueue(deletion, { followUps, settle, tap }));
  }

  /** The deletions of the link previews whose URLs are missing from the message's new text. The caller must send them. */
  takeOutdatedLinkPreviews(messageId: MessageId, text: string): readonly EncodedRecord[] {
    const previews = this.#previews.get(messageId);
    const outdated = [...(previews ?? [])].filter(([address]) => !containsUrl(text, address));
    for (const [address] of outdated) previews?.delete(address);
    return outdated
      .flatMap(([, ids]) => [...ids].filter((id) => !this.#deleted.has(id)))
      .map(deletionOf);
  }

  /** Tracks one of the user's records. Returns the message that it deletes or adds to; null for other records. */
  track({ body, id }: Pick<Message, 'id' | 'body'>): MessageId | null {
    const deleted = deletionTargetOf(body);
    if (deleted !== null) this.#deleted.add(deleted);
    const payload = isTracked(body) ? payloadOf(body) : null;
    if (payload === null || !('message' in payload)) return deleted;
    const additions = this.#additions.get(payload.message) ?? new Set<MessageId>();
    if (isAddition(body)) additions.add(id);
    if (payload.kind === 'link-preview') {
      const { address } = payload.preview;
      const previews = this.#previews.get(payload.message) ?? new Map<string, Set<MessageId>>();
      previews.set(address, (previews.get(address) ?? new Set<MessageId>()).add(id));
      this.#previews.set(payload.message, previews);
    }
    if (payload.kind === 'schedule' && payload.notice !== null) additions.add(payload.notice);
    this.#additions.set(payload.message, additions);
    return payload.message;
  }

  /**
   * Tracks the user's additions as they arrive, and deletes any whose message is erased. That happens when an admin deletes the
   * message, when the user has changed another member's event, and when a restored peer receives its own edits of a deleted message.
   */
  apply(message: Message, { isReplay, stage }: MessageArrival): void {
    const { author, body } = message;
    const { group } = this.#deps;
    if (stage === 'detached') return;
    if (isReplay && stage === 'pending' && author === group.self) this.track(message);
    // An admin's deletion erases nothing before it is final.
    if (stage !== 'final' && recordTypeOf(body) === ADMIN_DELETION) return;
    const isOwnAddition = author === group.self && isTracked(body);
    const targets = isOwnAddition ? [this.#trackIfSigned(message)] : erasureTargetsOf(body);
    for (const target of targets)
      if (target !== null && this.#additions.has(target))
        this.#deps.guard(() => this.#deleteOrphanedAdditions(target));
  }

  /** Skips the signature verification if the addition is already tracked, as most are. */
  #trackIfSigned(addition: Message): MessageId | null {
    const payload = payloadOf(addition.body);
    if ('message' in payload && this.#additions.get(payload.message)?.has(addition.id) === true)
      return payload.message;
    return this.#deps.group.hasValidSignature(addition) ? this.track(addition) : null;
  }

  /**
   * Deletes the remaining additions of a message if the log has erased it. The log is the authority, because it erases a message
   * only for a valid deletion.
   */
  async #deleteOrphanedAdditions(messageId: MessageId): Promise<void> {
    const { history, outbox } = this.#deps;
    if (!(await history.isErased(messageId))) return;
    for (const id of this.#takeUndeletedAdditions(messageId))
      if (!(await history.isErased(id))) void outbox.sendWithoutEvent(DELETION, { message: id });
  }

  /** Returns the additions that are not deleted yet. The caller must delete them. */
  #takeUndeletedAdditions(messageId: MessageId): readonly MessageId[] {
    const ids = [...(this.#additions.get(messageId) ?? [])];
    const undeleted = ids.filter((id) => !this.#deleted.has(id));
    for (const id of undeleted) this.#deleted.add(id);
    this.#additions.delete(messageId);
    this.#previews.delete(messageId);
    return undeleted;
  }
}
