/**
 * Erases a deleted or expired record wherever this peer holds it: in the store, in the replica's memory, among the detached messages, and in what the
 * replica is about to write, send or report. The view and the files follow the deletion itself.
 */
import type { MessageId } from '../../../shared/model.ts';
import { messagesIn, type ProtocolFrame } from '../../../shared/protocol/frames.ts';
import type { CoreEvent, Ready, WriteOp } from '../../../shared/protocol/ready.ts';
import { bytesEqual, type Message, retainableCopy } from '../../../shared/protocol/types.ts';
import { erase, erasureTargetsOf } from '../../../shared/record/erasure.ts';
import { dueTimeOf, expiredForm, isPremature } from '../../../shared/record/expiry.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { ADMIN_DELETION, DELETION, DEVICE_DELETION } from '../../../shared/record/record-types.ts';
import { expiryOf, isErased, recordTypeOf } from '../../../shared/record/record.ts';
import { inTimeSlices, wallNow } from '../../util/clock.ts';
import { sha256 } from '../keys/identity.ts';
import type { RuntimeParts } from '../runtime/parts.ts';
import type { GroupState } from './group-state.ts';

/**
 * For how many targets the deletions are retained, because a whole copy may still arrive: from a read of the disk, or from a peer that
 * lacks the deletion. The roster retains all of the admins'.
 */
const RETAINED_MAX = 1_024;
/** Per target, against a flood of deletions in its author's name. */
const RETAINED_EACH_MAX = 8;

export interface ErasuresDeps extends Pick<RuntimeParts, 'lifecycle' | 'runner' | 'store'> {
  readonly group: Pick<GroupState, 'hasValidSignature' | 'roster'>;
  /** Erases the detached message with this id, and returns its tombstone. */
  readonly eraseDetached: (id: MessageId) => Message | null;
}

export class Erasures {
  readonly #deps: ErasuresDeps;
  readonly #byTarget = new Map<MessageId, readonly Message[]>();
  #deletionCount = 0;
  /** The messages that will expire, and are pending or have just come by mail. A leader whose clock is ahead orders their tombstones, which must not replace them here. */
  readonly #expiring = new Map<MessageId, Message>();
  #hasSeenExpiry = false;

  constructor(deps: ErasuresDeps) {
    this.#deps = deps;
  }

  /** Rises with each deletion. A copy of the log that was made at a lower count may hold deleted content. */
  get deletionCount(): number {
    return this.#deletionCount;
  }

  /** Erases the targets of a deletion that the replica does not write. Unless it is the author's, the roster must have allowed it. */
  apply(deletion: Message, place: 'in-log' | 'outside-log' = 'in-log'): void {
    // The roster retains only the admins' deletions that the log has.
    if (place === 'outside-log')
      for (const target of erasureTargetsOf(deletion.body)) this.#retain(target, deletion);
    this.#deps.store.erase(deletion);
    this.#eraseInMemory(deletion);
  }

  /** Applies the authors' deletions among messages that the store has, or is about to write. The store applies those by itself. */
  applyStored(messages: readonly Message[]): void {
    for (const message of messages) {
      if (recordTypeOf(message.body) === DELETION) this.#eraseInMemory(message);
      else if (expiryOf(message.body) !== null) {
        this.#hasSeenExpiry = true;
        if (!('kind' in message)) this.trackWhole(message);
      }
    }
  }

  /** Keeps a message that will expire and is not in the log yet, in case its entry comes as a premature tombstone. */
  trackWhole(message: Message): void {
    if (dueTimeOf(message.body) !== Infinity) this.#expiring.set(message.id, message);
  }

  /** Erases the messages in the replica's memory and the `detached` ones that are due. Resolves with the next expiry among them. */
  async eraseExpired(detached: readonly Message[], now: number): Promise<number> {
    const log = this.#deps.runner.replica?.inspect();
    const held = [
      ...detached,
      ...[...(log?.pending ?? [])].flatMap((id) => log?.pendingMessage(id) ?? []),
    ];
    for (let seq = log?.tailFrom ?? 1; seq <= (log?.last.seq ?? 0); seq++) {
      const entry = log?.entryAt(seq);
      if (entry?.kind === 'message') held.push(entry);
    }
    const due = held.filter(({ body }) => dueTimeOf(body) <= now);
    for await (const { id } of inTimeSlices(due)) this.#eraseHeld(id);
    for (const [id, { body }] of this.#expiring)
      if (dueTimeOf(body) <= now) this.#expiring.delete(id);
    const later = held.map(({ body }) => dueTimeOf(body)).filter((time) => time > now);
    return later.reduce((a, b) => Math.min(a, b), Infinity);
  }

  /** Stops applying a deletion that has proved void. */
  forget({ body, id }: Message): void {
    for (const target of erasureTargetsOf(body)) {
      const others = this.#byTarget.get(target)?.filter((deletion) => deletion.id !== id);
      if (others !== undefined) this.#byTarget.set(target, others);
    }
  }

  /** Replaces an entry's tombstone with its record. The caller has verified the record, and that no valid deletion names it. */
  restore(message: Message): void {
    this.#byTarget.delete(message.id);
    this.#deps.store.restore(message);
    this.#deps.runner.replica?.replaceBody(message.id, Uint8Array.from(message.body));
  }

  /** The message's tombstone if it is deleted or expired, and otherwise the same object. A premature tombstone gets its content back if that is here. */
  readonly erased = <M extends Message>(message: M): M => this.#erasedAt(message, wallNow());

  #erasedAt<M extends Message>(message: M, now: number): M {
    const expiry = expiryOf(message.body);
    const isUntouched = expiry === null || (expiry > now && !isErased(message.body));
    if (isUntouched || ('kind' in message && message.kind !== 'message'))
      return this.#deleted(message);
    const whole = isPremature(message.body, now) ? this.#expiring.get(message.id) : undefined;
    const isSame = whole !== undefined && bytesEqual(expiredForm(sha256, whole.body), message.body);
    const held = this.#deleted(isSame ? { ...message, body: whole.body } : message);
    return dueTimeOf(held.body) <= now ? { ...held, body: expiredForm(sha256, held.body) } : held;
  }

  readonly #deleted = <M extends Message>(message: M): M => {
    if (!this.#hasDeletions) return message;
    const { hasValidSignature, roster } = this.#deps.group;
    const retained = this.#byTarget.get(message.id);
    const byAdmin = roster.adminDeletions.get(message.id);
    if (retained === undefined && byAdmin === undefined) return message;
    // A malicious leader can give any other entry the id of a message.
    if ('kind' in message && message.kind !== 'message') return message;
    for (const deletion of [...(retained ?? []), ...(byAdmin ? [byAdmin] : [])]) {
      const body = erase(sha256, message, deletion);
      if (body !== null && hasValidSignature(deletion)) return { ...message, body };
    }
    return message;
  };

  /** Like {@link erased}; the same array if nothing in it is deleted. */
  allErased<M extends Message>(messages: readonly M[]): readonly M[] {
    if (this.#isIdle) return messages;
    const now = wallNow();
    const isUnchanged = messages.every((one) => this.#erasedAt(one, now) === one);
    return isUnchanged ? messages : messages.map(this.erased);
  }

  get #isIdle(): boolean {
    return !this.#hasSeenExpiry && !this.#hasDeletions;
  }

  get #hasDeletions(): boolean {
    return this.#byTarget.size > 0 || this.#deps.group.roster.adminDeletions.size > 0;
  }

  /** Applies the authors' deletions that a turn writes, and returns its output without deleted content. */
  withoutDeleted(ready: Ready): Ready {
    const { committed, events, sends, write } = ready;
    for (const op of write?.ops ?? []) this.applyStored(messagesWrittenBy(op));
    if (this.#isIdle) return ready;
    // Followers at the same position share a frame, which is encoded once.
    const frames = new Map<ProtocolFrame, ProtocolFrame>();
    const now = wallNow();
    for (const { frame } of this.#hasDeletions ? sends : [])
      if (!frames.has(frame)) frames.set(frame, this.#erasedFrame(frame));
    const erased = {
      ...ready,
      write: write && { ...write, ops: write.ops.map((op) => this.#erasedOp(op)) },
      sends: sends.map(({ frame, to }) => ({ to, frame: frames.get(frame) ?? frame })),
      committed: this.allErased(committed),
      events: events.map((event) => this.#erasedEvent(event, now)),
    };
    for (const { id } of this.#expiring.size === 0 ? [] : committed) this.#expiring.delete(id);
    return erased;
  }

  /** Whether a turn sends the target of a deletion that the roster judges only when the turn is applied. */
  sendsUnjudgedTarget({ committed, events, sends }: Ready): boolean {
    if (sends.length === 0) return false;
    const isJudged = ({ body }: Message): boolean =>
      recordTypeOf(body) === ADMIN_DELETION || recordTypeOf(body) === DEVICE_DELETION;
    const deletions: Message[] = committed.filter(isJudged);
    for (const event of events)
      if ('message' in event && isJudged(event.message)) deletions.push(event.message);
    if (deletions.length === 0) return false;
    const targets = new Set(deletions.flatMap(({ body }) => erasureTargetsOf(body)));
    return sends.some(({ frame }) => messagesIn(frame).some(({ id }) => targets.has(id)));
  }

  #eraseInMemory(deletion: Message): void {
    this.#deletionCount += 1;
    for (const target of erasureTargetsOf(deletion.body)) {
      if (recordTypeOf(deletion.body) !== ADMIN_DELETION) this.#retain(target, deletion);
      this.#eraseHeld(target);
    }
  }

  #eraseHeld(id: MessageId): void {
    const tombstone = this.#eraseInReplica(id);
    const erased = this.#deps.eraseDetached(id) ?? tombstone;
    if (erased === null) return;
    this.#expiring.delete(id);
    this.#deps.lifecycle.emit({ kind: 'erased', id, payload: payloadOf(erased.body) });
  }

  #retain(target: MessageId, deletion: Message): void {
    const others = this.#byTarget.get(target)?.filter(({ id }) => id !== deletion.id) ?? [];
    this.#byTarget.delete(target);
    this.#byTarget.set(target, [...others, retainableCopy(deletion)].slice(-RETAINED_EACH_MAX));
    const [oldest = target] = this.#byTarget.keys();
    if (this.#byTarget.size > RETAINED_MAX) this.#byTarget.delete(oldest);
  }

  #eraseInReplica(id: MessageId): Message | null {
    const { replica } = this.#deps.runner;
    const message = replica?.messageInMemory(id);
    const tombstone = message && this.erased(message);
    if (tombstone === undefined || tombstone === message) return null;
    replica?.replaceBody(id, tombstone.body);
    return tombstone;
  }

  /** A deleted message that is being written has just entered the replica's memory too. */
  #erasedOp(op: WriteOp): WriteOp {
    const written = messagesWrittenBy(op);
    if (this.allErased(written) === written) return op;
    for (const { id } of written) this.#eraseInReplica(id);
    if (op.kind === 'append') return { ...op, entries: this.allErased(op.entries) };
    return op.kind === 'add-pending' ? { ...op, messages: this.allErased(op.messages) } : op;
  }

  /**
   * What has expired is a tombstone in memory and in each read already. Only a message that has just arrived is passed on whole, so that a
   * leader whose clock is ahead takes it from nobody else.
   */
  #erasedFrame(frame: ProtocolFrame): ProtocolFrame {
    if (frame.kind === 'submit' || frame.kind === 'tentative')
      return { ...frame, messages: frame.messages.map(this.#deleted) };
    if (frame.kind === 'accept' || frame.kind === 'entries')
      return { ...frame, entries: frame.entries.map(this.#deleted) };
    return frame;
  }

  #erasedEvent(event: CoreEvent, now: number): CoreEvent {
    if (!('message' in event)) return event;
    const message = this.#erasedAt(event.message, now);
    return message === event.message ? event : { ...event, message };
  }
}

function messagesWrittenBy(op: WriteOp): readonly Message[] {
  if (op.kind === 'append') return op.entries;
  return op.kind === 'add-pending' ? op.messages : [];
}
