/**
 * Translates the protocol core's inputs and outputs into trace events. A traced host calls these functions at each
 * step; they do not affect the protocol.
 */
import type { PeerInfo, ReplicaStatus } from '../model.ts';
import type { ProtocolFrame } from '../protocol/frames.ts';
import type { DurableState, Input, Ready, WriteOp } from '../protocol/ready.ts';
import type { Entry, Epoch, Message } from '../protocol/types.ts';
import { decodeVoters } from '../protocol/wire/codec.ts';
import { assertNever } from '../util/assert.ts';
import type {
  TracedEntry,
  TracedEntryContent,
  OwnFrameContent,
  PeerTraceEvent,
  TracedStatus,
  ReportedTraceEvent,
  TracedMessage,
} from './events.ts';

/** Extracts the display text from a message's payload. */
export type PayloadTextReader = (body: Uint8Array) => string;

/** The event for a process start. */
export function traceStart(
  self: PeerInfo,
  stored: { readonly log: readonly Entry[] } & Pick<DurableState, 'commitIndex' | 'pending'>,
  read: PayloadTextReader,
): PeerTraceEvent {
  const { name, key } = self;
  return {
    kind: 'begins',
    name,
    key,
    log: stored.log.map((entry) => tracedEntryOf(entry, read)),
    final: stored.commitIndex,
    waiting: stored.pending.map((message) => tracedMessageOf(message, read)),
  };
}

/** The event for an input, or null if it is not traced. Frames are traced by the network layer. */
export function traceInput(input: Input, read: PayloadTextReader): PeerTraceEvent | null {
  switch (input.kind) {
    case 'submit':
      return { kind: 'writes', id: input.id, text: read(input.body) };
    case 'connected':
      return { kind: 'link-up', with: input.peer.id };
    case 'disconnected':
      return { kind: 'link-down', with: input.peer, refused: input.refused };
    case 'persisted':
      return { kind: 'stores', upTo: input.upTo };
    default:
      return null;
  }
}

/** The events for a peer's decisions, in execution order. */
export function traceReady(
  { write, events: coreEvents, committed, status }: Ready,
  read: PayloadTextReader,
): PeerTraceEvent[] {
  const events: PeerTraceEvent[] = [];
  if (status !== null) events.push({ kind: 'stands', standing: tracedStatusOf(status) });
  for (const op of write?.ops ?? []) {
    const event = traceWrite(op, write?.number ?? 0, read);
    if (event !== null) events.push(event);
  }
  for (const event of coreEvents) {
    if (event.kind !== 'provisional') continue;
    events.push({ kind: 'places', id: event.message.id, place: event.provisionalSeq });
  }
  const last = committed.at(-1);
  if (last !== undefined) events.push({ kind: 'finds-final', seq: last.seq });
  return events;
}

/** A real node's events for one turn: all inputs to the core, then all its decisions. */
export function traceTurn(
  { at, peer }: Pick<ReportedTraceEvent, 'at' | 'peer'>,
  { inputs, ready }: { readonly inputs: readonly Input[]; readonly ready: Ready },
  read: PayloadTextReader,
): ReportedTraceEvent[] {
  const traced: ReportedTraceEvent[] = [];
  for (const input of inputs) {
    if (input.kind === 'frame') {
      const content = frameContentOf(input.frame, read);
      traced.push({ at, peer, kind: 'gets', from: input.from, content });
      continue;
    }
    const event = traceInput(input, read);
    if (event !== null) traced.push({ at, peer, ...event });
  }
  for (const event of traceReady(ready, read)) traced.push({ at, peer, ...event });
  for (const { to, frame } of ready.sends) {
    traced.push({ at, peer, kind: 'sends', to, content: frameContentOf(frame, read) });
  }
  return traced;
}

function traceWrite(op: WriteOp, write: number, read: PayloadTextReader): PeerTraceEvent | null {
  switch (op.kind) {
    case 'cut':
      return { kind: 'logs', write, after: op.after, cells: [] };
    case 'append':
      return {
        kind: 'logs',
        write,
        after: null,
        cells: op.entries.map((e) => tracedEntryOf(e, read)),
      };
    case 'add-pending':
      return { kind: 'waits', write, words: op.messages.map((m) => tracedMessageOf(m, read)) };
    default:
      return null;
  }
}

/** Interval between a traced peer's failure detector samples, in milliseconds. */
export const HEALTH_SAMPLE_MS = 250;

/** The event with a peer's current failure detector readings. */
export function traceHealth({ peers }: Pick<ReplicaStatus, 'peers'>): PeerTraceEvent {
  const others = peers.map(({ id, connected, phi, rttMs }) => {
    return { of: id, isConnected: connected, phi, rttMs };
  });
  return { kind: 'hears', others };
}

export function tracedStatusOf(status: ReplicaStatus): TracedStatus {
  const { role, leader, established, epoch, voters, peers, leadWait } = status;
  return {
    role: role === 'joining' ? 'candidate' : role,
    leader,
    established,
    epoch,
    voters,
    connected: peers.filter(({ connected }) => connected).map(({ id }) => id),
    suspects: peers.filter(({ suspected }) => suspected).map(({ id }) => id),
    ...(leadWait?.id === status.id && leadWait.cause === 'unstable' && { breaks: leadWait.breaks }),
  };
}

/**
 * Caches keyed by payload, entry and frame. One message is traced when it is written, sent, stored, ordered and
 * received; the caches decode it once, and a window receives one copy.
 */
const messageCache = new WeakMap<Uint8Array, TracedMessage>();
const entryCache = new WeakMap<Entry, TracedEntry>();
const frameCache = new WeakMap<ProtocolFrame, OwnFrameContent>();

function tracedMessageOf({ id, author, body }: Message, read: PayloadTextReader): TracedMessage {
  const traced = messageCache.get(body);
  if (traced?.id === id) return traced;
  const words = { id, author, text: read(body) };
  messageCache.set(body, words);
  return words;
}

function tracedEntryOf(entry: Entry, read: PayloadTextReader): TracedEntry {
  const traced = entryCache.get(entry);
  if (traced !== undefined) return traced;
  const cell = { seq: entry.seq, epoch: epochTuple(entry.epoch), content: contentOf(entry, read) };
  entryCache.set(entry, cell);
  return cell;
}

function contentOf(entry: Entry, read: PayloadTextReader): TracedEntryContent {
  switch (entry.kind) {
    case 'message':
      return { kind: 'message', message: tracedMessageOf(entry, read) };
    case 'leader':
      return { kind: 'leader' };
    case 'voters': {
      const voters = decodeVoters(entry.body);
      return { kind: 'voters', voters: voters.ok ? voters.value.map(({ id }) => id) : [] };
    }
    default:
      return assertNever(entry.kind, 'entry kind');
  }
}

function epochTuple({ number, leader }: Epoch): readonly [number, number] {
  return [number, leader];
}

/** Reduces a protocol frame to the fields that the views show. */
export function frameContentOf(frame: ProtocolFrame, read: PayloadTextReader): OwnFrameContent {
  const traced = frameCache.get(frame);
  if (traced !== undefined) return traced;
  const content = readFrame(frame, read);
  frameCache.set(frame, content);
  return content;
}

function readFrame(frame: ProtocolFrame, read: PayloadTextReader): OwnFrameContent {
  const { kind } = frame;
  switch (kind) {
    case 'heartbeat':
    case 'refuse':
    case 'reject':
      return { kind, leader: frame.leader } as OwnFrameContent;
    case 'prepare':
    case 'promise':
      return { kind, epoch: epochTuple(frame.epoch) };
    case 'coordinator':
      return { kind, established: frame.lead.kind === 'established' };
    case 'submit':
      return { kind, messages: frame.messages.map((m) => tracedMessageOf(m, read)) };
    case 'offer':
    case 'want':
      return { kind, count: frame.ids.length };
    case 'accept':
      return {
        kind,
        cells: frame.entries.map((e) => tracedEntryOf(e, read)),
        final: frame.commitIndex,
      };
    case 'ack':
      return { kind, seq: frame.seq };
    case 'behind':
      return { kind, last: frame.last.seq };
    case 'tentative': {
      const messages = frame.messages.map((m) => tracedMessageOf(m, read));
      return { kind, from: frame.from, messages };
    }
    case 'fetch':
      return { kind, after: frame.after.seq };
    case 'entries':
      return { kind, cells: frame.entries.map((e) => tracedEntryOf(e, read)) };
    default:
      return { kind };
  }
}
