/**
 * What this peer hands to its host: writes, reads, frames, final entries and events. They are collected while
 * inputs are dealt with, and the host takes all of them at once (`takeReady` in replica.ts).
 *
 * This file also keeps a promise about order. A frame that speaks for a promise, for stored entries or for an
 * own message leaves only when the disk has stored them (I12).
 */
import { framedBytes } from './wire/entry-codec.ts';
import type { ProtocolMessage, Run, Submit, Tentative } from './messages.ts';
import type { CoreEvent, Disconnect, Read, Write, WriteOp } from './ready.ts';
import type { State } from './state.ts';
import type { Entry, Epoch, Message, PeerId, Seq } from './types.ts';

/** What is collected for the host until it takes it. */
export interface OutputBuffer {
  ops: WriteOp[];
  urgent: boolean;
  sends: { to: PeerId; message: ProtocolMessage }[];
  /** The frame of messages for the leader that was begun last, and its size. */
  submit: Submit | null;
  submitBytes: number;
  /** The provisional order that was broadcast last, and the bytes of all that was broadcast. */
  tentative: Tentative | null;
  tentativeBytes: number;
  reads: Read[];
  disconnects: Disconnect[];
  delivered: Entry[];
  events: CoreEvent[];
  statusChanged: boolean;
  addressesChanged: boolean;
}

/** What is done once a write is on disk. */
export type AfterWrite =
  | { readonly kind: 'send'; readonly to: PeerId; readonly message: ProtocolMessage }
  | { readonly kind: 'own-stored'; readonly epoch: Epoch; readonly seq: Seq }
  /** A promise of this peer is on disk. */
  | { readonly kind: 'promise-stored'; readonly epoch: Epoch }
  | { readonly kind: 'own-promise'; readonly epoch: Epoch }
  | { readonly kind: 'accepted'; readonly message: Message };

/** The writes that the host has taken, and what waits for them. */
export interface Writes {
  /** Number of the last write. */
  last: number;
  /** Number of the last urgent one. */
  lastUrgent: number;
  /** Every write up to this number is on disk. */
  stored: number;
  after: { readonly write: number; readonly action: AfterWrite }[];
}

/** An outbox with nothing in it. */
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
    delivered: [],
    events: [],
    statusChanged: false,
    addressesChanged: false,
  };
}

/** The host takes what was collected since the last time. */
export function takeOutput(s: State): OutputBuffer {
  const out = s.out as OutputBuffer;
  (s as { out: State['out'] }).out = emptyOutput();
  return out;
}

/** Gives the next number to the write that the host takes now; null if there is nothing to write. */
export function numberWrite(s: State, { ops, urgent }: OutputBuffer): Write | null {
  if (ops.length === 0) return null;
  const writes = s.writes as Writes;
  writes.last += 1;
  if (urgent) writes.lastUrgent = writes.last;
  return { number: writes.last, ops, urgent };
}

/** The disk has stored every write up to this number. */
export function noteStored(s: State, upTo: number): void {
  const writes = s.writes as Writes;
  writes.stored = Math.max(writes.stored, upTo);
}

/** Does what waited for writes that are on disk now, in order. */
export function doWhatWaited(s: State, perform: (s: State, action: AfterWrite) => void): void {
  const writes = s.writes as Writes;
  let done = 0;
  while (done < writes.after.length) {
    const next = writes.after[done];
    if (next === undefined || next.write > writes.stored) break;
    done += 1;
    perform(s, next.action);
  }
  if (done > 0) writes.after.splice(0, done);
}

/** Queues a change for the disk. It is urgent unless nothing will ever wait for it. */
export function write(s: State, op: WriteOp, urgent = true): void {
  const out = s.out as OutputBuffer;
  out.ops.push(op);
  if (urgent) out.urgent = true;
}

/** Does `action` once everything urgent that was queued so far is on disk. */
export function afterWrites(s: State, action: AfterWrite): void {
  const writes = s.writes as Writes;
  writes.after.push({ write: s.out.urgent ? writes.last + 1 : writes.lastUrgent, action });
}

/** Sends at once, if a link is up. If the link breaks and swallows the frame, the protocol makes up for it. */
export function send(s: State, to: PeerId, message: ProtocolMessage): void {
  if (s.peers.get(to)?.linked === true) (s.out as OutputBuffer).sends.push({ to, message });
}

/** Sends once everything queued so far is on disk. */
export function sendAfterWrites(s: State, to: PeerId, message: ProtocolMessage): void {
  afterWrites(s, { kind: 'send', to, message });
}

/** Entries after this seq are cut: an ACK that waits for the disk must not speak for them (S1). */
export function takeBackAcks(s: State, after: Seq): void {
  const writes = s.writes as Writes;
  writes.after = writes.after.filter(
    ({ action }) =>
      action.kind !== 'send' || action.message.kind !== 'ack' || action.message.seq <= after,
  );
}

/** Sends to every peer with a link. */
export function broadcast(s: State, message: ProtocolMessage): void {
  const { sends } = s.out as OutputBuffer;
  for (const peer of s.peers.values()) if (peer.linked) sends.push({ to: peer.id, message });
}

/** Sends a message towards the leader, in one frame with others of the same batch. */
export function sendSubmit(s: State, to: PeerId, message: Message): void {
  const out = s.out as OutputBuffer;
  const last = out.sends.at(-1);
  const open = last?.to === to && last.message.kind === 'submit' ? last.message : null;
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
}

/**
 * Tells everyone the place of a message in this peer's provisional run. False if that would be too much at
 * once for a link: then nothing is sent.
 */
export function broadcastPlace(s: State, run: Run, n: number, message: Message): boolean {
  const out = s.out as OutputBuffer;
  out.tentativeBytes += message.body.length;
  if (out.tentativeBytes > s.config.windowBytes) return false;
  const { tentative } = out;
  const goesOn = tentative?.run === run && tentative.from + tentative.messages.length === n;
  const small = goesOn && tentative.messages.length < 64 && message.body.length <= 1_024;
  if (small) {
    // The last broadcast queued one and the same object for every peer, so one addition reaches all of them.
    (tentative.messages as Message[]).push(message);
    return true;
  }
  out.tentative = { kind: 'tentative', run, from: n, messages: [message] };
  broadcast(s, out.tentative);
  return true;
}

/** Asks the disk for something. The answer comes as an input with the same number. */
export function read(s: State, question: Read): void {
  (s.out as OutputBuffer).reads.push(question);
}

/** A fresh number for a question to a peer or to the disk. */
export function nextRequest(s: State): number {
  (s as { requests: number }).requests += 1;
  return s.requests;
}

/** Closes the link to a peer. */
export function disconnect(s: State, peer: PeerId, reason: Disconnect['reason']): void {
  (s.out as OutputBuffer).disconnects.push({ peer, reason });
}

/** Hands over entries that are final now, in order. */
export function deliver(s: State, entries: readonly Entry[]): void {
  const { delivered } = s.out as OutputBuffer;
  for (const entry of entries) delivered.push(entry);
}

/** Tells people something. */
export function emit(s: State, event: CoreEvent): void {
  (s.out as OutputBuffer).events.push(event);
}

/** Something that the status shows has changed. */
export function noteStatusChange(s: State): void {
  (s.out as OutputBuffer).statusChanged = true;
}

/** Somebody is worth dialling who was not before, or at another address. */
export function noteAddressChange(s: State): void {
  (s.out as OutputBuffer).addressesChanged = true;
}
