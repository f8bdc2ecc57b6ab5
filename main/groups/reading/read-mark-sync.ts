/**
 * Syncs one group's read marks between the user's connected devices, even if read receipts are off. Offline devices get
 * them in notes (state-notes.ts).
 */
import { isFormerMember, type PeerId, type PeerKey, signerOf } from '../../../shared/model.ts';
import { devicesOf, personKeyOf } from '../../../shared/persons.ts';
import { type ReadReceipt, readReceiptOf } from '../../../shared/protocol/ephemeral.ts';
import { RECEIPT_MARKS_MAX } from '../../../shared/protocol/topic-reads.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import {
  FLOOR,
  markOf,
  marksAbove,
  marksIn,
  mergedMarks,
  type ReadMarks,
} from '../../../shared/read-marks.ts';
import { type Payload, payloadOf } from '../../../shared/record/payload.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { SessionContext } from '../session-context.ts';
import { readMarksOf, type SyncedMarks } from './read-state.ts';

export interface ReadMarkSyncDeps {
  /** Raises the local read marks to `marks`. False if none has changed. */
  readonly raise: (marks: SyncedMarks) => boolean;
  /**
   * After the user has read or written a message on another device, this is called with each new unread count, until nothing is unread
   * or the user reads on this device.
   */
  readonly onReadElsewhere: (unread: number) => void;
}

/** An answer in a thread implies nothing about the conversation, and a program reads nothing before it posts. */
function impliesRead(payload: Payload): boolean {
  return payload.kind === 'text' && payload.isThreadOnly !== true && payload.program === undefined;
}

export class ReadMarkSync {
  readonly #context: SessionContext;
  readonly #deps: ReadMarkSyncDeps;
  /** The user's other connected devices, each with the highest read marks exchanged with it. */
  #connected = new Map<PeerKey, { readonly id: PeerId; knows: ReadMarks }>();
  #ownDevices: ReadonlySet<PeerKey> = new Set();
  #reportsReadElsewhere = false;
  wasLastReadElsewhere = false;

  constructor(context: SessionContext, deps: ReadMarkSyncDeps) {
    this.#context = context;
    this.#deps = deps;
  }

  get hasOtherDevice(): boolean {
    return this.#ownDevices.size > 1;
  }

  get hasConnectedDevice(): boolean {
    return this.#connected.size > 0;
  }

  onStatus(status: PeerStatus): void {
    const devices = devicesOf(personKeyOf(status), status.members);
    const own = devices.filter((member) => !isFormerMember(member));
    this.#ownDevices = new Set(own.map(({ key }) => key));
    const connectedOwnPeers = status.peers.filter(
      ({ connected, key }) => connected && this.#ownDevices.has(key),
    );
    this.#connected = new Map(
      connectedOwnPeers.map(({ id, key }) => [
        key,
        this.#connected.get(key) ?? { id, knows: { readTo: 0 } },
      ]),
    );
    this.#send();
  }

  onReadHere(): void {
    this.wasLastReadElsewhere = false;
    this.#reportsReadElsewhere = false;
    this.#send();
  }

  /** Call when the marks have risen by themselves. After a reading elsewhere that device does the same, and would take them for a reading here. */
  onSettled(): void {
    if (!this.wasLastReadElsewhere) return this.#send();
    for (const device of this.#connected.values())
      device.knows = mergedMarks(device.knows, readMarksOf(this.#context));
  }

  /** Handles a read receipt. Those of other people are ignored. */
  onReadReceipt(sender: PeerKey, { seq: readTo, topics: readIn }: ReadReceipt): void {
    if (!this.#ownDevices.has(sender)) return;
    const device = this.#connected.get(sender);
    if (device !== undefined) device.knows = mergedMarks(device.knows, { readTo, readIn });
    this.adopt({ readTo, readIn });
  }

  adopt(marks: SyncedMarks): void {
    if (!this.#deps.raise(marks)) return;
    this.wasLastReadElsewhere = true;
    this.#reportsReadElsewhere = true;
    // Forward the mark to the user's other devices, because two phones are connected only through a computer.
    this.#send();
  }

  /**
   * The user's other devices: a message sent from one of them implies that the earlier messages were read. Empty in a group with
   * topics, since a message in one topic implies nothing about the others.
   */
  #devicesImplyingRead(): ReadonlySet<PeerKey> {
    // Entries can become final before the first status event.
    const status = this.#context.lastStatus ?? this.#context.peerHandle?.status();
    if (status === undefined || (status.topics?.length ?? 0) > 0) return new Set();
    const devices = devicesOf(personKeyOf(status), status.members);
    const own = devices.filter((member) => !isFormerMember(member));
    return new Set(own.flatMap(({ key }) => (key === status.key ? [] : key)));
  }

  /** Whether the user has written this pending text on another device. */
  isSentElsewhere(message: PendingMessage): boolean {
    const { author, payload } = message;
    const device = signerOf(message);
    const status = this.#context.lastStatus;
    const isOwn = status !== null && author === personKeyOf(status);
    return (
      isOwn &&
      impliesRead(payload) &&
      device !== status?.key &&
      this.#devicesImplyingRead().has(device)
    );
  }

  /** Returns the newest text that the user has written on another device. It makes the following recounts call `onReadElsewhere`. */
  trackFinal(entries: readonly Entry[]): Entry | undefined {
    const devices = this.#devicesImplyingRead();
    const sent = entries.findLast(
      (entry) =>
        entry.kind === 'message' && devices.has(entry.author) && impliesRead(payloadOf(entry.body)),
    );
    if (sent !== undefined) this.#reportsReadElsewhere = true;
    return sent;
  }

  trackPending(message: PendingMessage): void {
    if (this.isSentElsewhere(message)) this.#reportsReadElsewhere = true;
  }

  /** Calls `onReadElsewhere` if it is due. Call after every recount, because a read mark may arrive before the messages that it covers. */
  onCounted(count: () => number): void {
    if (!this.#reportsReadElsewhere) return;
    const unread = count();
    this.#reportsReadElsewhere = unread > 0;
    this.#deps.onReadElsewhere(unread);
  }

  #send(): void {
    if (this.#connected.size === 0) return;
    const marks = readMarksOf(this.#context);
    const floor = markOf(marks, FLOOR);
    for (const device of this.#connected.values()) {
      const lacked = marksAbove(marks, device.knows);
      device.knows = mergedMarks(device.knows, marks);
      while (lacked.length > 0) {
        const { readIn } = marksIn(Object.fromEntries(lacked.splice(0, RECEIPT_MARKS_MAX)));
        const receipt = readReceiptOf(marks.readTo, undefined, { ...readIn, [FLOOR]: floor });
        this.#context.peerHandle?.sendReadReceipt(receipt, device.id);
      }
    }
  }
}
