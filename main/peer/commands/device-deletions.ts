/**
 * Applies `DEVICE_DELETION` records, by which a user deletes a message that another of their devices has written. The store
 * erases a message by itself if the deletion has the same author key. These deletions need the roster's confirmation that both
 * devices belong to one person.
 */
import type { MessageId, PeerKey } from '../../../shared/model.ts';
import { type Message, retainableCopy } from '../../../shared/protocol/types.ts';
import { deletionTargetOf } from '../../../shared/record/device-deletion.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import type { ServiceParts } from '../services/parts.ts';

/** How many deletions are kept for a retry: a target can arrive after its deletion, and a crash can lose an erasure. */
const RETAINED_MAX = 256;

export type DeviceDeletionsDeps = Pick<ServiceParts, 'erasures' | 'files' | 'group' | 'history'>;

interface AuthorisedDeletion {
  readonly deletion: Message;
  readonly target: MessageId;
  /** The devices on the path of admissions that the deletion carries as proof. One of them is the target's author. */
  readonly devices: readonly PeerKey[];
}

export class DeviceDeletions implements MessageListener {
  readonly wantsPlainTexts = true;
  readonly #deps: DeviceDeletionsDeps;
  readonly #byTarget = new Map<MessageId, readonly AuthorisedDeletion[]>();

  constructor(deps: DeviceDeletionsDeps) {
    this.#deps = deps;
  }

  /** Applies a device deletion. Also reapplies earlier deletions of `message`, because the replica has just stored it with its text. */
  apply(message: Message, { isReplay, stage }: MessageArrival): void {
    const authorised = this.#retain(message);
    if (authorised === null && stage === 'final') this.#forget(message);
    if (isReplay) return;
    if (authorised !== null) this.#erase(authorised);
    if (this.#byTarget.size === 0) return;
    for (const earlier of this.#byTarget.get(message.id) ?? []) this.#erase(earlier);
  }

  /** Remembers a deletion. Returns null unless the message is a device deletion that the roster allows. */
  #retain(message: Message): AuthorisedDeletion | null {
    const { devicesErasedBy, personOf } = this.#deps.group;
    const devices = devicesErasedBy(message);
    const target = devices.length === 0 ? null : deletionTargetOf(message.body);
    if (target === null) return null;
    const person = personOf(message.author);
    const authorised = { deletion: retainableCopy(message), target, devices };
    // One deletion is kept per person, so that another person's deletion can't displace the author's.
    const others = (this.#byTarget.get(target) ?? []).filter(
      (retained) => personOf(retained.deletion.author) !== person,
    );
    this.#byTarget.set(target, [...others, authorised]);
    const [oldest = target] = this.#byTarget.keys();
    if (this.#byTarget.size > RETAINED_MAX) this.#byTarget.delete(oldest);
    return authorised;
  }

  /** A deletion that was allowed while it was pending has proved void. */
  #forget(message: Message): void {
    const { author, body, id } = message;
    const target = this.#byTarget.size === 0 ? null : deletionTargetOf(body);
    if (target === null || !this.#deps.group.roster.isRetirementFinal(author)) return;
    this.#deps.erasures.forget(message);
    const others = this.#byTarget.get(target)?.filter(({ deletion }) => deletion.id !== id) ?? [];
    if (others.length === 0) this.#byTarget.delete(target);
    else this.#byTarget.set(target, others);
  }

  /** After the replay: repeats the erasures that a crash has lost. */
  async repair(): Promise<void> {
    for (const [target, deletions] of new Map(this.#byTarget)) {
      if (await this.#deps.history.isErased(target)) continue;
      for (const authorised of deletions) this.#erase(authorised);
    }
  }

  #erase({ deletion, devices, target }: AuthorisedDeletion): void {
    const { erasures, files } = this.#deps;
    erasures.apply(deletion);
    files.onMessageDeleted(target, devices);
  }
}
