/**
 * The state of a group that a browser must persist even if it cannot persist the log: its key, the epoch that it has promised, the
 * known peers, the receipts of its taps, and each of its own messages until that is final. Everything else can be fetched from the other
 * members.
 */
import type {
  FolderMetadata,
  StoredGroup,
  StoredState,
  StoreOp,
  TapReceipt,
} from '../../../main/peer/storage/log-store.ts';
import type { PeerKey, Seq } from '../../../shared/model.ts';
import type { KnownPeer } from '../../../shared/protocol/ready.ts';
import {
  type Epoch,
  EPOCH_ZERO,
  type Message,
  type MessageId,
} from '../../../shared/protocol/types.ts';
import { erase, erasureTargetsOf } from '../../../shared/record/erasure.ts';
import { dueTimeOf, expiredForm } from '../../../shared/record/expiry.ts';
import { DELETION } from '../../../shared/record/record-types.ts';
import { hasFile, recordTypeOf } from '../../../shared/record/record.ts';
import { TAPS_REMEMBERED } from '../../../shared/taps.ts';
import { sha256 } from '../../../main/peer/keys/identity.ts';
import { RecordVerifier } from '../../../main/peer/record/verification.ts';
import { hexOf } from '../../../main/util/bytes.ts';
import { crypto } from '../platform/crypto.ts';

/** Persisted in IndexedDB: a field that is renamed, at any depth, must be translated in membership-store.ts. */
export interface StoredMembership {
  readonly metadata: FolderMetadata | null;
  readonly group: StoredGroup | null;
  readonly promised: Epoch;
  readonly lastOwn: MessageId | null;
  readonly known: readonly KnownPeer[];
  /** In the order in which they were written. */
  readonly own: readonly Message[];
  readonly taps?: readonly TapReceipt[];
}

interface OwnMessage {
  readonly message: Message;
  /** Null while the message is not in the log. */
  seq: Seq | null;
  /** The record is kept even after it is final. */
  isPinned: boolean;
}

/** Follows a log store's writes. */
export class MembershipTracker {
  /** The membership has changed since the last call of `takeSnapshot`. */
  hasChanged = false;
  #metadata: FolderMetadata | null = null;
  #self: PeerKey | null = null;
  #group: StoredGroup | null;
  #promised: Epoch;
  #lastOwn: MessageId | null;
  #taps: readonly TapReceipt[];
  readonly #knownPeers = new Map<PeerKey, KnownPeer>();
  readonly #ownMessages = new Map<MessageId, OwnMessage>();
  readonly #pinsFiles: boolean;

  /**
   * `pinsFiles`: keeps own messages with a file until they are deleted. A peer that starts with an empty log removes every
   * file that no message names, and this copy may be the only one.
   */
  constructor({ durable, group, metadata, taps = [] }: StoredState, pinsFiles: boolean) {
    this.#pinsFiles = pinsFiles;
    if (metadata !== null) this.setMetadata(metadata);
    this.#group = group;
    this.#taps = taps;
    this.#promised = durable?.promised ?? EPOCH_ZERO;
    this.#lastOwn = durable?.lastOwn ?? null;
    if (durable === null) return;
    for (const peer of durable.known) this.#knownPeers.set(peer.member.key, peer);
    for (const entry of durable.tail) {
      if (entry.kind === 'message' && entry.seq > durable.commitIndex)
        this.#trackOwnMessage(entry, entry.seq);
    }
    for (const message of durable.pending) this.#trackOwnMessage(message, null);
  }

  setMetadata(metadata: FolderMetadata): void {
    this.#metadata = metadata;
    this.#self = hexOf(crypto.signingKey(metadata.privateKey).publicKey);
    this.hasChanged = true;
  }

  setGroup(group: StoredGroup): void {
    this.#group = group;
    this.hasChanged = true;
  }

  apply(ops: readonly StoreOp[]): void {
    for (const op of ops) this.#apply(op);
  }

  takeSnapshot(): StoredMembership {
    this.hasChanged = false;
    return {
      metadata: this.#metadata,
      group: this.#group,
      promised: this.#promised,
      lastOwn: this.#lastOwn,
      known: [...this.#knownPeers.values()],
      own: [...this.#ownMessages.values()].map(({ message }) => message),
      ...(this.#taps.length > 0 && { taps: this.#taps }),
    };
  }

  #apply(op: StoreOp): void {
    switch (op.kind) {
      case 'add-pending':
        for (const message of op.messages) this.#trackOwnMessage(message, null);
        return;
      case 'append':
        for (const entry of op.entries) {
          const own = this.#ownMessages.get(entry.id);
          if (own !== undefined) own.seq = entry.seq;
        }
        return;
      case 'cut':
        for (const own of this.#ownMessages.values()) if ((own.seq ?? 0) > op.after) own.seq = null;
        return;
      case 'commit':
        for (const [id, { isPinned, seq }] of this.#ownMessages) {
          if (!isPinned && seq !== null && seq <= op.seq)
            this.hasChanged = this.#ownMessages.delete(id);
        }
        return;
      case 'promise':
        this.#promised = op.epoch;
        break;
      case 'last-own':
        this.#lastOwn = op.id;
        break;
      case 'known-peer':
        this.#knownPeers.set(op.peer.member.key, op.peer);
        break;
      case 'tap':
        this.#taps = [...this.#taps, op.receipt].slice(-TAPS_REMEMBERED);
        break;
    }
    this.hasChanged = true;
  }

  #trackOwnMessage({ after, author, body, id, sentAt }: Message, seq: Seq | null): void {
    if (author !== this.#self || this.#ownMessages.has(id)) return;
    // A copy: the body may be a view of a whole frame, and IndexedDB would store all of that.
    const message = { id, author, after, sentAt, body: body.slice() };
    this.#ownMessages.set(id, {
      message,
      seq,
      isPinned: this.#pinsFiles && hasFile(body),
    });
    if (recordTypeOf(body) === DELETION) this.erase(message);
    this.hasChanged = true;
  }

  /** See `LogStore.erase`. */
  erase(deletion: Message): void {
    for (const id of erasureTargetsOf(deletion.body)) {
      const own = this.#ownMessages.get(id);
      const body = own && erase(sha256, own.message, deletion);
      if (!body || this.#group === null) continue;
      if (!new RecordVerifier(this.#group.id).isValidDeletion(deletion)) return;
      this.#replaceBody(own, body);
    }
  }

  /** See `LogStore.expire`. */
  expire(now: number): void {
    for (const own of this.#ownMessages.values()) {
      const { body } = own.message;
      if (dueTimeOf(body) <= now) this.#replaceBody(own, expiredForm(sha256, body));
    }
  }

  #replaceBody(own: OwnMessage, body: Uint8Array): void {
    const message = { ...own.message, body };
    this.#ownMessages.set(message.id, { ...own, message, isPinned: false });
    this.hasChanged = true;
  }
}

/** The writes that give an empty log this membership. Its own messages are pending again. */
export function restoringOps(membership: StoredMembership): readonly StoreOp[] {
  const { known, lastOwn, own, promised, taps = [] } = membership;
  return [
    { kind: 'promise', epoch: promised },
    ...known.map((peer) => ({ kind: 'known-peer', peer }) as const),
    { kind: 'add-pending', messages: own, at: 'back' },
    ...(lastOwn === null ? [] : [{ kind: 'last-own', id: lastOwn } as const]),
    ...taps.map((receipt) => ({ kind: 'tap', receipt }) as const),
  ];
}
