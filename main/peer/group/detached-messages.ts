/**
 * Signed messages whose predecessors are missing, because of a gap in the mail or a history that is still loading. The replica accepts an
 * author's messages only in order (protocol rule V1), so they are kept outside the log until they are pending or final.
 */
import type { MessageId, PeerKey } from '../../../shared/model.ts';
import { type Message, retainableCopy } from '../../../shared/protocol/types.ts';
import { erase } from '../../../shared/record/erasure.ts';
import { deletedIdIn, isControlRecord, isReplayedRecord } from '../../../shared/record/record.ts';
import { orderBacklog } from '../../../shared/view/backlog-order.ts';
import { wallNow } from '../../util/clock.ts';
import { sha256 } from '../keys/identity.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import type { RuntimeParts } from '../runtime/parts.ts';
import { DetachedFile } from '../data-folder/detached-file.ts';
import type { Erasures } from './erasures.ts';
import type { GroupState } from './group-state.ts';

/** Maximum count and size of the detached messages, excluding control records. The oldest are evicted when either is exceeded. */
export const DETACHED_MAX = 10_000;
const BYTES_MAX = 32 * 1024 * 1024;
/** Maximum size of the detached control records, which only a flood reaches. They are never evicted, so new ones are dropped instead. */
const CONTROL_BYTES_MAX = 16 * 1024 * 1024;

export interface DetachedMessagesDeps extends Pick<
  RuntimeParts,
  'logger' | 'runner' | 'store' | 'writer'
> {
  readonly folder: string;
  readonly group: Pick<GroupState, 'isWithheld' | 'personOf' | 'roster' | 'self'>;
  readonly erasures: Pick<Erasures, 'apply' | 'erased'>;
  /** Applies a new detached message like a pending one. */
  readonly onAdded: (message: Message) => void;
}

export class DetachedMessages implements MessageListener {
  readonly wantsPlainTexts = true;
  readonly #deps: DetachedMessagesDeps;
  readonly #file: DetachedFile;
  readonly #byId = new Map<MessageId, Message>();
  /** Maps a message's id to the id of its author's next message, if that one is detached. */
  readonly #successorIds = new Map<MessageId, MessageId>();
  /** The detached deletions, by target and then by author, so that another member's deletion can't displace the valid one. */
  readonly #deletions = new Map<MessageId, Map<PeerKey, Message>>();
  /** Messages whose predecessor has arrived, and that {@link afterTurn} has yet to pass to the replica. */
  readonly #attachable = new Set<MessageId>();
  /**
   * For each running {@link addUnlessLogged}, the ids that it is looking up in the store. An id is removed if its message arrives
   * meanwhile.
   */
  readonly #lookups = new Set<Set<MessageId>>();
  #controlBytes = 0;
  #needsRewrite = false;
  #isClosed = false;

  constructor(deps: DetachedMessagesDeps) {
    this.#deps = deps;
    const { folder, logger, store, writer } = deps;
    const barrier = (): Promise<unknown> => store.findIds([]);
    this.#file = new DetachedFile({ folder, logger, writer, barrier, current: () => this.all() });
  }

  /** In arrival order. */
  all(): readonly Message[] {
    return [...this.#byId.values()];
  }

  has(id: MessageId): boolean {
    return this.#byId.has(id);
  }

  get(id: MessageId): Message | undefined {
    return this.#byId.get(id);
  }

  /** Reads the file at startup. `pending` are the stored messages that are not final. The caller applies the result. */
  async load(pending: readonly Message[]): Promise<readonly Message[]> {
    const stored = await this.#file.read();
    if (stored.length === 0) return [];
    const ids = new Set(stored.flatMap(({ after, id }) => (after === null ? id : [after, id])));
    const logged = await this.#deps.store.findIds([...ids]);
    for (const message of stored) if (!this.has(message.id)) this.#insert(message);
    for (const id of [...logged, ...pending.map((message) => message.id)]) this.#trackArrival(id);
    this.rewriteIfNeeded();
    return this.all();
  }

  /**
   * Adds detached messages. The caller has verified their ids and signatures, and knows that the log lacks them. Control records are
   * applied first, in the given order. Of the other records only members' are kept.
   */
  add(messages: readonly Message[]): void {
    const { group, onAdded, runner } = this.#deps;
    if (this.#isClosed) return;
    const added: MessageId[] = [];
    const addIfNew = (message: Message): boolean => {
      const { after, id } = message;
      if (this.has(id) || runner.pendingMessage(id) !== undefined) return false;
      this.#insert(retainableCopy(message));
      if (runner.pendingMessage(after ?? '') !== undefined) this.#attachable.add(id);
      added.push(id);
      return true;
    };
    for (const message of messages) {
      const hasRoom = this.#controlBytes < CONTROL_BYTES_MAX;
      if (isControlRecord(message.body) && hasRoom && addIfNew(message)) onAdded(message);
    }
    for (const message of messages) {
      const { author, body } = message;
      if (isControlRecord(body)) continue;
      // A description stays in force after its author's removal.
      const isKnown = isReplayedRecord(body) && group.roster.admittedDevices.has(author);
      const isAccepted =
        (isKnown || group.roster.isAuthorised(author)) && !group.isWithheld(message);
      if (isAccepted) addIfNew(message);
    }
    if (added.length === 0) return;
    this.#evict();
    const notEvicted = added.flatMap((id) => this.get(id) ?? []);
    this.#file.append(notEvicted);
    for (const message of notEvicted) if (!isControlRecord(message.body)) onAdded(message);
    runner.schedule();
  }

  /** Like {@link add}, for messages that the log may have. */
  async addUnlessLogged(messages: readonly Message[]): Promise<void> {
    const missing = new Set(messages.map(({ id }) => id));
    this.#lookups.add(missing);
    for (const id of await this.#deps.store.findIds([...missing])) missing.delete(id);
    this.#lookups.delete(missing);
    this.add(messages.filter(({ id }) => missing.has(id)));
  }

  /** A message that has become pending or final is detached no longer, and may let its successor attach. */
  apply({ id }: Message, { isReplay, stage }: MessageArrival): void {
    if (!isReplay && stage !== 'detached') this.#trackArrival(id);
  }

  #trackArrival(id: MessageId): void {
    for (const missing of this.#lookups) missing.delete(id);
    if (this.#byId.size === 0) return;
    this.#remove(id);
    // The replica has just stored the message with its text, so the detached deletions of it must erase it now.
    for (const deletion of this.#deletions.get(id)?.values() ?? [])
      this.#deps.erasures.apply(deletion);
    const next = this.#successorIds.get(id);
    if (next !== undefined) this.#attachable.add(next);
  }

  /**
   * Passes the replica the messages whose predecessors have arrived. Called after each `Ready`. During a catch-up it passes none,
   * since the catch-up is about to deliver them as entries.
   */
  afterTurn(): void {
    const { runner } = this.#deps;
    this.rewriteIfNeeded();
    if (this.#attachable.size === 0 || !runner.isCaughtUp) return;
    const chains = new Set<MessageId>();
    for (const first of this.#attachable) {
      let id: MessageId | undefined = first;
      for (; id !== undefined && !chains.has(id); id = this.#successorIds.get(id)) chains.add(id);
    }
    this.#attachable.clear();
    const { personOf, self } = this.#deps.group;
    const messages = orderBacklog(
      [...chains].flatMap((id) => this.get(id) ?? []),
      { personOf, self, now: wallNow() },
    );
    runner.queueAndSchedule({ kind: 'mail', mail: { kind: 'messages', messages } });
  }

  /** Removes messages that can never attach. Resolves once they are gone from the disk. */
  discard(ids: Iterable<MessageId>): Promise<void> {
    for (const id of ids) this.#remove(id);
    this.rewriteIfNeeded();
    return this.flush();
  }

  /** Resolves once everything that was added is on disk. */
  flush(): Promise<void> {
    return this.#file.flush();
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.flush();
  }

  #insert(message: Message): void {
    const { after, author, body, id } = message;
    this.#byId.set(id, message);
    if (after !== null) this.#successorIds.set(after, id);
    if (isControlRecord(body)) this.#controlBytes += body.length;
    const target = deletedIdIn(body);
    if (target !== null) {
      const byAuthor = this.#deletions.get(target) ?? new Map<PeerKey, Message>();
      this.#deletions.set(target, byAuthor.set(author, message));
      this.#deps.erasures.apply(message);
    }
    this.erase(id);
  }

  /** Erases a message if it is deleted. Returns its tombstone; null if nothing has changed. */
  erase(id: MessageId): Message | null {
    const message = this.get(id);
    if (message === undefined) return null;
    const deletion = this.#deletions.get(id)?.get(message.author);
    const body = deletion && erase(sha256, message, deletion);
    const erased = body ? { ...message, body } : this.#deps.erasures.erased(message);
    if (erased === message) return null;
    this.#byId.set(id, erased);
    this.#needsRewrite = true;
    return erased;
  }

  #remove(id: MessageId): void {
    const message = this.get(id);
    if (message === undefined) return;
    const { after, author, body } = message;
    this.#byId.delete(id);
    this.#attachable.delete(id);
    if (after !== null && this.#successorIds.get(after) === id) this.#successorIds.delete(after);
    if (isControlRecord(body)) this.#controlBytes -= body.length;
    const target = deletedIdIn(body);
    const deletions = this.#deletions.get(target ?? '');
    deletions?.delete(author);
    if (target !== null && deletions?.size === 0) this.#deletions.delete(target);
    this.#needsRewrite = true;
  }

  #evict(): void {
    const content = this.all().filter(({ body }) => !isControlRecord(body));
    let count = content.length;
    let bytes = content.reduce((sum, { body }) => sum + body.length, 0);
    const isOverLimit = (): boolean => count > DETACHED_MAX || bytes > BYTES_MAX;
    for (const { body, id } of isOverLimit() ? content.sort(byEvictionOrder) : []) {
      if (!isOverLimit()) break;
      this.#remove(id);
      count -= 1;
      bytes -= body.length;
    }
    this.rewriteIfNeeded();
  }

  /** Takes what was erased or removed out of the file. */
  rewriteIfNeeded(): void {
    if (this.#needsRewrite) this.#file.rewrite();
    this.#needsRewrite = false;
  }
}

/** The oldest first, but descriptions and admins' schedules last: they are in force however old they are. */
function byEvictionOrder(a: Message, b: Message): number {
  return Number(isReplayedRecord(a.body)) - Number(isReplayedRecord(b.body)) || a.sentAt - b.sentAt;
}
