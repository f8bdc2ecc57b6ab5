/**
 * The replica's output buffer: writes, reads, frames, final entries and events accumulate while inputs are handled, and
 * the host takes them in one batch (`takeReady` in replica.ts).
 *
 * This file also enforces persist-before-send: a frame that depends on a promise, on stored entries or on an own
 * message is held until that write is durable (I12).
 */
import type { ProtocolFrame, ProvisionalRun, Submit, Tentative } from './frames.ts';
import type { CoreEvent, Disconnect, Read, Write, WriteOp } from './ready.ts';
import type { ReplicaState } from './state.ts';
import type { Entry, Epoch, Message, PeerId, Seq } from './types.ts';
import { framedBytes } from './wire/entry-codec.ts';
import { writable } from './writable.ts';

/** Output accumulated since the host's last `takeReady`. */
export interface OutputBuffer {
  ops: WriteOp[];
  urgent: boolean;
  sends: { to: PeerId; frame: ProtocolFrame }[];
  /** The latest SUBMIT frame, which further messages may be batched into, and its size. */
  submit: Submit | null;
  submitBytes: number;
  /** The latest TENTATIVE broadcast, and the payload bytes of all such broadcasts in this buffer. */
  tentative: Tentative | null;
  tentativeBytes: number;
  reads: Read[];
  disconnects: Disconnect[];
  committed: Entry[];
  events: CoreEvent[];
  statusChanged: boolean;
  addressesChanged: boolean;
}

/** An action deferred until a write is durable. */
export type AfterWrite =
  | { readonly kind: 'send'; readonly to: PeerId; readonly frame: ProtocolFrame }
  | { readonly kind: 'own-stored'; readonly epoch: Epoch; readonly seq: Seq }
  /** A promise of this peer is on disk. */
  | { readonly kind: 'promise-stored'; readonly epoch: Epoch }
  | { readonly kind: 'own-promise'; readonly epoch: Epoch }
  | { readonly kind: 'durable'; readonly message: Message };

/** Progress of the writes handed to the host, and the actions deferred until they are durable. */
export interface WriteProgress {
  /** Number of the last write. */
  last: number;
  /** Number of the last urgent one. */
  lastUrgent: number;
  /** Every write up to this number is on disk. */
  lastDurable: number;
  deferredActions: { readonly write: number; readonly action: AfterWrite }[];
}

export function emptyOutput(): OutputBuffer {
  return {
    ops: [],
    urgent: false,
    sends: [],
    submit: null,
    submitBytes: 0,
    tentative: null,
    tentativeBytes: 0,
    reads: [],
    disconnects: [],
    committed: [],
    events: [],
    statusChanged: false,
    addressesChanged: false,
  };
}

/** Returns the accumulated output and starts a new buffer. */
export function takeOutput(s: ReplicaState): OutputBuffer {
  const out = s.out as OutputBuffer;
  writable(s).out = emptyOutput();
  return out;
}

/** Turns the buffered operations into the next numbered write; null if there are none. */
export function numberWrite(s: ReplicaState, { ops, urgent }: OutputBuffer): Write | null {
  if (ops.length === 0) return null;
  const writes = s.writes as WriteProgress;
  writes.last += 1;
  if (urgent) writes.lastUrgent = writes.last;
  return { number: writes.last, ops, urgent };
}

/** The disk has stored every write up to this number. */
export function trackStored(s: ReplicaState, upTo: number): void {
  const writes = s.writes as WriteProgress;
  writes.lastDurable = Math.max(writes.lastDurable, upTo);
}

/** Runs, in order, the deferred actions whose writes are now durable. */
export function runDeferredActions(
  s: ReplicaState,
  perform: (s: ReplicaState, action: AfterWrite) => void,
): void {
  const writes = s.writes as WriteProgress;
  let done = 0;
  while (done < writes.deferredActions.length) {
    const next = writes.deferredActions[done];
    if (next === undefined || next.write > writes.lastDurable) break;
    done += 1;
    perform(s, next.action);
  }
  if (done > 0) writes.deferredActions.splice(0, done);
}

/** Queues a write operation. Pass `urgent` = false only if no action will ever depend on it. */
export function write(s: ReplicaState, op: WriteOp, urgent = true): void {
  const out = s.out as OutputBuffer;
  out.ops.push(op);
  if (urgent) out.urgent = true;
}

/** Defers `action` until all urgent writes queued so far are durable. */
export function afterWrites(s: ReplicaState, action: AfterWrite): void {
  const writes = s.writes as WriteProgress;
  writes.deferredActions.push({
    write: s.out.urgent ? writes.last + 1 : writes.lastUrgent,
    action,
  });
}

/** Sends at once if the peer has a connection. Delivery is best effort: the protocol recovers from lost frames. */
export function send(s: ReplicaState, to: PeerId, frame: ProtocolFrame): void {
  if (s.peers.get(to)?.isTransportOpen === true) (s.out as OutputBuffer).sends.push({ to, frame });
}

/** Sends ahead of all frames in the buffer. */
export function sendFirst(s: ReplicaState, to: PeerId, frame: ProtocolFrame): void {
  (s.out as OutputBuffer).sends.unshift({ to, frame });
}

/** Sends once everything queued so far is on disk. */
export function sendAfterWrites(s: ReplicaState, to: PeerId, frame: ProtocolFrame): void {
  afterWrites(s, { kind: 'send', to, frame });
}

/** Cancels deferred ACKs that cover entries after this seq, which are being truncated (S1). */
export function cancelDeferredAcks(s: ReplicaState, after: Seq): void {
  const writes = s.writes as WriteProgress;
  writes.deferredActions = writes.deferredActions.filter(
    ({ action }) =>
      action.kind !== 'send' || action.frame.kind !== 'ack' || action.frame.seq <= after,
  );
}

/** Sends to every peer that has a connection. */
export function broadcast(s: ReplicaState, frame: ProtocolFrame): void {
  const { sends } = s.out as OutputBuffer;
  for (const peer of s.peers.values()) if (peer.isTransportOpen) sends.push({ to: peer.id, frame });
}

/** Sends a message towards the leader, batching consecutive messages into one SUBMIT frame. */
export function sendSubmit(s: ReplicaState, to: PeerId, message: Message): void {
  const out = s.out as OutputBuffer;
  const last = out.sends.at(-1);
  const open = last?.to === to && last.frame.kind === 'submit' ? last.frame : null;
  const { batchBytes, batchEntries } = s.config;
  const bytes = framedBytes(message.body);
  const fits = open === out.submit && out.submitBytes + bytes <= batchBytes;
  if (open !== null && fits && open.messages.length < batchEntries) {
    (open.messages as Message[]).push(message);
    out.submitBytes += bytes;
    return;
  }
  out.submit = { kind: 'submit', messages: [message] };
  out.submitBytes = bytes;
  send(s, to, out.submit);
  const peer = s.peers.get(to);
  if (peer !== undefined) peer.submittedAt = s.now;
}

/** The bytes of pending messages that one connection carries unasked after a change of leader (T8). */
export function unaskedBytesMax({ config, peers }: ReplicaState): number {
  return config.offerBytes / Math.max(2, peers.size);
}

/**
 * Broadcasts a message's position in this peer's provisional run. Returns false and sends nothing if the burst would
 * exceed the send window, or is a long backlog of a run that no peer follows yet.
 */
export function broadcastPosition(
  s: ReplicaState,
  run: ProvisionalRun,
  provisionalSeq: number,
  message: Message,
): boolean {
  const out = s.out as OutputBuffer;
  out.tentativeBytes += message.body.length;
  if (out.tentativeBytes > s.config.windowBytes) return false;
  if (out.tentativeBytes > unaskedBytesMax(s) && !isFollowed(s, run)) return false;
  const { tentative } = out;
  const continuesLastFrame =
    tentative?.run === run && tentative.from + tentative.messages.length === provisionalSeq;
  const canBatch =
    continuesLastFrame && tentative.messages.length < 64 && message.body.length <= 1_024;
  if (canBatch) {
    // The last broadcast queued the same object for every peer, so one push reaches all of them.
    (tentative.messages as Message[]).push(message);
    return true;
  }
  out.tentative = { kind: 'tentative', run, from: provisionalSeq, messages: [message] };
  broadcast(s, out.tentative);
  return true;
}

function isFollowed({ peers }: ReplicaState, run: ProvisionalRun): boolean {
  return [...peers.values()].some(({ offeredRun }) => offeredRun === run);
}

/** Queues a disk read. The result arrives as an input with the same request number. */
export function read(s: ReplicaState, request: Read): void {
  (s.out as OutputBuffer).reads.push(request);
}

/** A new request number, for a peer or the disk. */
export function nextRequest(s: ReplicaState): number {
  writable(s).lastRequestNumber += 1;
  return s.lastRequestNumber;
}

/** Asks the host to close the connection to a peer. */
export function disconnect(s: ReplicaState, peer: PeerId, reason: Disconnect['reason']): void {
  (s.out as OutputBuffer).disconnects.push({ peer, reason });
}

/** Delivers newly final entries to the host, in order. */
export function deliver(s: ReplicaState, entries: readonly Entry[]): void {
  const { committed } = s.out as OutputBuffer;
  for (const entry of entries) committed.push(entry);
}

export function emit(s: ReplicaState, event: CoreEvent): void {
  (s.out as OutputBuffer).events.push(event);
}

/** Includes the status in the next `Ready`. */
export function markStatusDirty(s: ReplicaState): void {
  (s.out as OutputBuffer).statusChanged = true;
}

/** Includes the addresses to dial in the next `Ready`. */
export function markAddressesDirty(s: ReplicaState): void {
  (s.out as OutputBuffer).addressesChanged = true;
}
