/**
 * A peer's state at one instant, and the reducer that applies a trace event to it. Snapshots are immutable, so views
 * may retain them.
 */
import type { MessageId, PeerId, Seq } from '../model.ts';
import type {
  EventOfPeer,
  TracedEntry,
  PeerTraceEvent,
  TracedStatus,
  TracedMessage,
} from './events.ts';

export type PeerActivity = 'leads' | 'leads-for-now' | 'follows' | 'seeks' | 'frozen' | 'gone';

/** A peer's log at one instant. */
export interface TracedLog {
  /** Shared with later snapshots, which may append: only the first `length` entries are valid. */
  readonly cells: readonly TracedEntry[];
  readonly length: number;
  /** The log is persisted up to this number. */
  readonly stored: Seq;
  readonly final: Seq;
  /** Writes in flight, each with the log's end after it. */
  readonly writes: readonly { readonly number: number; readonly end: Seq }[];
}

/** A message that has no number yet. */
export interface TracedPendingMessage extends TracedMessage {
  /** The message's position in the provisional order. */
  readonly place: number | null;
  /** The write that will persist it; null once it is persisted. */
  readonly write: number | null;
}

/** A peer's state, valid until its next snapshot. */
export interface PeerSnapshot {
  readonly at: number;
  readonly doing: PeerActivity;
  readonly status: TracedStatus | null;
  /** The leader that a judged program names. */
  readonly named: PeerId | null;
  readonly log: TracedLog;
  readonly waiting: readonly TracedPendingMessage[];
  /** The peer's side of a network partition. */
  readonly side: number;
  /** When the process last resumed from a pause, and the peers that it was connected to before. */
  readonly thaw: { readonly at: number; readonly connected: readonly PeerId[] } | null;
}

/** A resumed process has read the frames that waited for it after this many milliseconds. */
const BACKLOG_MS = 250;

/** The state before a peer's first event. */
export const EMPTY_PEER_SNAPSHOT: PeerSnapshot = {
  at: 0,
  doing: 'gone',
  status: null,
  named: null,
  log: { cells: [], length: 0, stored: 0, final: 0, writes: [] },
  waiting: [],
  side: 0,
  thaw: null,
};

/** The fields of a peer's snapshot that an event changes. */
export function snapshotChanges(event: EventOfPeer, snapshot: PeerSnapshot): Partial<PeerSnapshot> {
  const { log, waiting, status } = snapshot;
  switch (event.kind) {
    case 'begins':
      return changesOnStart(event);
    case 'ends':
      return changesOnEnd(snapshot);
    case 'freezes':
      return { doing: 'frozen' };
    case 'thaws':
      return {
        doing: activityOf(status),
        thaw: { at: event.at, connected: status?.connected ?? [] },
      };
    case 'logs': {
      const next = append(event.after === null ? log : cut(log, event.after), event.cells);
      const write = { number: event.write, end: lastSeqOf(next) };
      const logged = new Set(event.cells.map(idIn));
      return {
        log: { ...next, writes: [...next.writes, write] },
        waiting: waiting.filter(({ id }) => !logged.has(id)),
      };
    }
    case 'stores':
      return changesOnStore(snapshot, event.upTo);
    case 'finds-final':
      return { log: { ...log, final: event.seq } };
    case 'waits':
      return { waiting: waitingAfter(waiting, event) };
    case 'places': {
      const { id, place } = event;
      return {
        waiting: waiting.map((message) => (message.id === id ? { ...message, place } : message)),
      };
    }
    case 'stands': {
      const { at, standing } = event;
      const doing = staysUnheard(snapshot, standing, at) ? 'seeks' : activityOf(standing);
      return { status: standing, doing };
    }
    case 'names': {
      const { leader, peer } = event;
      const doing = leader === null ? 'seeks' : leader === peer ? 'leads' : 'follows';
      return { named: leader, doing };
    }
    case 'seems':
      return { doing: event.doing };
    default:
      return {};
  }
}

function changesOnStart({
  log,
  final,
  waiting,
}: Extract<PeerTraceEvent, { kind: 'begins' }>): Partial<PeerSnapshot> {
  const stored = log.at(-1)?.seq ?? 0;
  return {
    doing: 'seeks',
    status: null,
    named: null,
    log: { cells: [...log], length: log.length, stored, final, writes: [] },
    waiting: waiting.map((words) => ({ ...words, place: null, write: null })),
  };
}

/** Drops the state that was not persisted when the process ended. */
function changesOnEnd({ log, waiting }: PeerSnapshot): Partial<PeerSnapshot> {
  return {
    doing: 'gone',
    status: null,
    log: cut(log, log.stored),
    waiting: waiting.filter(({ write }) => write === null),
  };
}

function changesOnStore({ log, waiting }: PeerSnapshot, upTo: number): Partial<PeerSnapshot> {
  const done = log.writes.findLast(({ number }) => number <= upTo);
  const stored = done === undefined ? log.stored : Math.min(done.end, lastSeqOf(log));
  const writes = log.writes.filter(({ number }) => number > upTo);
  const isAwaited = waiting.some(({ write }) => write !== null && write <= upTo);
  return {
    log: done === undefined ? log : { ...log, stored, writes },
    waiting: isAwaited ? waiting.map((message) => storedBy(message, upTo)) : waiting,
  };
}

function storedBy(waiting: TracedPendingMessage, upTo: number): TracedPendingMessage {
  return waiting.write !== null && waiting.write <= upTo ? { ...waiting, write: null } : waiting;
}

function waitingAfter(
  waiting: readonly TracedPendingMessage[],
  { write, words }: Extract<PeerTraceEvent, { kind: 'waits' }>,
): readonly TracedPendingMessage[] {
  const known = new Set(waiting.map(({ id }) => id));
  const fresh = words
    .filter(({ id }) => !known.has(id))
    .map((message) => ({ ...message, place: null, write }));
  return [...waiting, ...fresh];
}

function idIn({ content }: TracedEntry): MessageId | null {
  return content.kind === 'message' ? content.message.id : null;
}

/**
 * A resumed process first reads old heartbeats, which say that their senders no longer hear it. For one round trip its
 * core leads provisionally, though it has lost nobody. That is shown as seeking a leader.
 */
export function isUnheard({ doing, status }: PeerSnapshot): boolean {
  return doing === 'seeks' && status?.role === 'leader';
}

function staysUnheard(before: PeerSnapshot, status: TracedStatus, at: number): boolean {
  const { doing, thaw } = before;
  if (thaw === null || doing === 'leads-for-now' || activityOf(status) !== 'leads-for-now')
    return false;
  if (!isUnheard(before) && at - thaw.at > BACKLOG_MS) return false;
  const { connected, suspects } = status;
  return thaw.connected.some((id) => !connected.includes(id) && !suspects.includes(id));
}

function activityOf(status: TracedStatus | null): PeerActivity {
  if (status === null || status.role === 'candidate') return 'seeks';
  if (status.role === 'follower') return 'follows';
  return status.established ? 'leads' : 'leads-for-now';
}

/** The number of the last entry; 0 if there is none. */
export function lastSeqOf({ cells, length }: TracedLog): Seq {
  return cells[length - 1]?.seq ?? 0;
}

function cut(log: TracedLog, after: Seq): TracedLog {
  const first = log.cells[0]?.seq ?? 1;
  const length = Math.max(0, Math.min(log.length, after - first + 1));
  return { ...log, length, stored: Math.min(log.stored, after) };
}

/**
 * Copy on write: the array is shared with earlier snapshots, and copied only if truncated entries would be overwritten.
 */
function append(log: TracedLog, more: readonly TracedEntry[]): TracedLog {
  if (more.length === 0) return log;
  const isEnd = log.length === log.cells.length;
  const cells = isEnd ? (log.cells as TracedEntry[]) : log.cells.slice(0, log.length);
  for (const cell of more) cells.push(cell);
  return { ...log, cells, length: log.length + more.length };
}

/** The entries that are valid in this snapshot. */
export function snapshotEntries({ cells, length }: TracedLog): readonly TracedEntry[] {
  return length === cells.length ? cells : cells.slice(0, length);
}

/** Whether the entry is in memory only, persisted, or final. */
export function entryStateIn(
  { final, stored }: TracedLog,
  seq: Seq,
): 'final' | 'stored' | 'queued' {
  if (seq <= final) return 'final';
  return seq <= stored ? 'stored' : 'queued';
}

/** The entries with numbers in (`after`, `upTo`]. */
export function snapshotEntriesBetween(
  log: TracedLog,
  after: Seq,
  upTo: Seq,
): readonly TracedEntry[] {
  const before = (log.cells[0]?.seq ?? 1) - 1;
  const end = Math.min(log.length, Math.max(0, upTo - before));
  return log.cells.slice(Math.max(0, after - before), end);
}
