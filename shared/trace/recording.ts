/**
 * The recording format: a header line that names the format, then one trace event per line as JSON. Recordings are
 * untrusted input, so every event is validated before it is drawn. events.ts infers its types from these schemas.
 */
import { type PeerId, VOTERS_MAX } from '../model.ts';
import { parseJson } from '../util/parse-json.ts';
import type { TraceEvent, ReportedTraceEvent } from './events.ts';
import { TraceTimeline } from './timeline.ts';
import * as v from 'valibot';

const FORMAT = 'lockstep-facts-1';

/** Limit on peers in a recording and in any list in it: twice the voter limit. More are illegible on screen. */
const PEERS_MAX = 2 * VOTERS_MAX;

/** Limit on a text's length. Peers trace at most 200 characters of a message, and a verdict is one sentence. */
export const TEXT_LENGTH_MAX = 4_000;

const number = v.number();
const text = v.pipe(v.string(), v.maxLength(TEXT_LENGTH_MAX));
const epoch = v.tuple([number, number]);
const words = v.object({ id: text, author: text, text });
const messageList = v.array(words);
const numbers = v.pipe(v.array(number), v.maxLength(PEERS_MAX));
const kind = <const Kind extends string>(...kinds: readonly Kind[]) => v.picklist(kinds);

const cells = v.array(
  v.object({
    seq: number,
    epoch,
    content: v.variant('kind', [
      v.object({ kind: kind('message'), message: words }),
      /** A new voter set. */
      v.object({ kind: kind('voters'), voters: numbers }),
      /** A leader's first entry in its epoch. */
      v.object({ kind: kind('leader') }),
    ]),
  }),
);

const content = v.variant('kind', [
  v.object({ kind: kind('heartbeat', 'reject'), leader: v.nullable(number) }),
  v.object({ kind: kind('refuse'), leader: number }),
  v.object({ kind: kind('election', 'answer', 'support') }),
  v.object({ kind: kind('prepare', 'promise'), epoch }),
  /** `established` is false for a leader without a quorum. */
  v.object({ kind: kind('coordinator'), established: v.boolean() }),
  v.object({ kind: kind('submit'), messages: messageList }),
  v.object({ kind: kind('offer', 'want'), count: number }),
  /** Replicates entries; with no entries it only carries the commit index. */
  v.object({ kind: kind('accept'), cells, final: number }),
  v.object({ kind: kind('ack'), seq: number }),
  v.object({ kind: kind('behind'), last: number }),
  /** A provisional order, starting at position `from`. */
  v.object({ kind: kind('tentative'), from: number, messages: messageList }),
  v.object({ kind: kind('fetch'), after: number }),
  v.object({ kind: kind('entries'), cells }),
  v.object({ kind: kind('join', 'join-refused', 'leave', 'addresses') }),
]);

/** A message of a program that the judge runs. `type` is empty if its body has none; `body` is JSON, shortened to the limit. */
const foreignContent = v.object({ kind: kind('foreign'), type: text, body: text });

const standing = v.object({
  role: kind('leader', 'follower', 'candidate'),
  /** The leader that the peer follows, or the peer itself if it leads; null without a leader. */
  leader: v.nullable(number),
  /** The leader has a quorum. */
  established: v.boolean(),
  epoch,
  voters: numbers,
  /** Peers with a working connection in both directions. */
  connected: numbers,
  /** Peers that have been silent for too long. */
  suspects: numbers,
  /** Set while flap damping keeps the peer from taking over: how often its connection has broken. */
  breaks: v.exactOptional(number),
});

const peerHealth = v.object({
  of: number,
  isConnected: v.boolean(),
  /** Suspicion level: at 8 the other peer is suspected. */
  phi: number,
  /** The last round trip, milliseconds; null before the first. */
  rttMs: v.nullable(number),
});

const peerEventFields = { at: number, peer: number };

const peerEvents = [
  /** The process starts from its persisted state. */
  v.object({
    ...peerEventFields,
    kind: kind('begins'),
    name: text,
    key: text,
    log: cells,
    final: number,
    waiting: messageList,
  }),
  v.object({ ...peerEventFields, kind: kind('ends'), how: kind('crashed', 'left', 'refused') }),
  /** The process is paused and sends nothing. */
  v.object({ ...peerEventFields, kind: kind('freezes') }),
  v.object({ ...peerEventFields, kind: kind('thaws') }),
  /** The peer's user submits a message. */
  v.object({ ...peerEventFields, kind: kind('writes'), id: text, text }),
  v.object({ ...peerEventFields, kind: kind('link-up'), with: number }),
  /** `refused`: the connection was refused, so the remote process has exited. */
  v.object({ ...peerEventFields, kind: kind('link-down'), with: number, refused: v.boolean() }),
  /**
   * The log is truncated after `after`, then `cells` are appended. They are not persisted yet. Their messages leave the
   * pending set.
   */
  v.object({
    ...peerEventFields,
    kind: kind('logs'),
    write: number,
    after: v.nullable(number),
    cells,
  }),
  /** Every write up to this one is on disk. */
  v.object({ ...peerEventFields, kind: kind('stores'), upTo: number }),
  /** The commit index advances to `seq`. */
  v.object({ ...peerEventFields, kind: kind('finds-final'), seq: number }),
  /** Messages enter the peer's pending set. */
  v.object({ ...peerEventFields, kind: kind('waits'), write: number, words: messageList }),
  /** A message gets a position in the provisional order. */
  v.object({ ...peerEventFields, kind: kind('places'), id: text, place: number }),
  v.object({ ...peerEventFields, kind: kind('stands'), standing }),
  /** Failure detector readings, sampled a few times a second. */
  v.object({ ...peerEventFields, kind: kind('hears'), others: v.array(peerHealth) }),
] as const;

/** What a program does that the judge runs. It has no log that the trace could show, only deliveries. */
const programEvents = [
  /** It takes this peer for the leader from now on. */
  v.object({ ...peerEventFields, kind: kind('names'), leader: v.nullable(number) }),
  /** It shows a text with its final number. */
  v.object({ ...peerEventFields, kind: kind('delivers'), seq: number, text }),
  /** It sets a timer, which replaces a waiting one of that name. */
  v.object({ ...peerEventFields, kind: kind('sets-timer'), timer: text, due: number }),
  /** It cancels a waiting timer. */
  v.object({ ...peerEventFields, kind: kind('cancels-timer'), timer: text }),
  /** One of its timers fires. */
  v.object({ ...peerEventFields, kind: kind('wakes'), timer: text }),
  /** It stores these keys and values, as JSON. */
  v.object({ ...peerEventFields, kind: kind('keeps'), json: text }),
  /** What it has written to standard error while it handled the peer's last event. */
  v.object({ ...peerEventFields, kind: kind('prints'), text }),
] as const;

const delivery = v.object({ at: number, peer: number, seq: number, text });

/** Why the judge fails a run, as data that a view can word in any language. */
const failureFacts = v.variant('kind', [
  v.object({ kind: kind('two-texts', 'two-numbers'), delivery, earlier: delivery }),
  v.object({ kind: kind('unwritten'), delivery }),
  v.object({ kind: kind('out-of-turn'), delivery, due: number, isFirst: v.boolean() }),
  v.object({
    kind: kind('wrong-leader'),
    peer: number,
    named: v.nullable(number),
    namedAt: number,
    highest: number,
    calmSince: number,
  }),
  v.object({ kind: kind('lost'), write: v.object({ at: number, peer: number, text }) }),
  /** The program has not kept to the lines. `deed` is the judge's diagnosis, in English; `event` is JSON. */
  v.object({ kind: kind('misbehaviour'), how: text, peer: number, event: text, deed: text }),
]);

export const traceEvent = v.variant('kind', [
  ...peerEvents,
  ...programEvents,
  /** The judge fails the run at this moment. `rule` is null if the program has not kept to the lines. */
  v.object({
    at: number,
    kind: kind('fails'),
    rule: v.nullable(number),
    peers: numbers,
    text,
    /** A saved recording may lack them. Then it has only the timers that fire. */
    facts: v.exactOptional(failureFacts),
  }),
  /** The activity of an untraced peer, as a traced peer infers it. */
  v.object({
    ...peerEventFields,
    kind: kind('seems'),
    name: text,
    key: text,
    doing: kind('leads', 'leads-for-now', 'follows', 'seeks', 'gone'),
  }),
  v.object({
    at: number,
    kind: kind('sent'),
    /** Unique within a trace. */
    frame: number,
    from: number,
    to: number,
    content: v.variant('kind', [...content.options, foreignContent]),
    /** Expected arrival time; null if unknown. */
    due: v.nullable(number),
  }),
  v.object({ at: number, kind: kind('arrived'), frame: number }),
  v.object({ at: number, kind: kind('lost'), frame: number, byHand: v.boolean() }),
  // The rest are events in the peers' environment. Only the simulator and the lab emit them.
  /** A network partition: only peers on the same side reach each other. A single side means healed. */
  v.object({ at: number, kind: kind('splits'), sides: v.array(numbers) }),
  /** The condition of one direction of a connection changes. */
  v.object({
    at: number,
    kind: kind('treats'),
    from: number,
    to: number,
    how: kind('whole', 'slow', 'lossy', 'cut'),
  }),
  /** The invariant checkers' verdict on the run so far. */
  v.object({
    at: number,
    kind: kind('judged'),
    /** Messages that are final on at least one peer. */
    final: number,
    /** Messages that are durable at their author and not final yet. */
    open: number,
    /** The checker's description of the first violated invariant; null if there is none. */
    broken: v.nullable(text),
  }),
  /** An annotation by the program that drives the group, such as a fault that it injects. */
  v.object({ at: number, kind: kind('notes'), text }),
]);

/** The events that a node reports, without its inferences about other peers. */
export const reportedEvent = v.variant('kind', [
  ...peerEvents,
  v.object({
    ...peerEventFields,
    kind: kind('knows'),
    members: v.array(v.object({ id: number, key: text, name: text })),
  }),
  v.object({ ...peerEventFields, kind: kind('sends'), to: number, content }),
  v.object({ ...peerEventFields, kind: kind('gets'), from: number, content }),
]);

/** Parses the events that another member's node shares; null if they are invalid. */
export function parseNodeTraceEvents(json: string): readonly ReportedTraceEvent[] | null {
  return parseWith(v.array(reportedEvent), json);
}

export function serializeRecording(events: readonly TraceEvent[]): string {
  return [{ format: FORMAT }, ...events].map((line) => JSON.stringify(line)).join('\n');
}

/** A copy of the playground's page that opens with this recording. */
export function pageWithRecording(page: string, events: readonly TraceEvent[]): string {
  // In a page, `<` could end the script.
  const lines = serializeRecording(events).replaceAll('<', String.raw`\u003c`);
  const recording = `<script type="application/json" id="recording">${lines}</script>`;
  return page.replace('<div id="root">', () => `${recording}<div id="root">`);
}

/** Checks the header only; the lines after it may still be damaged. */
export function isRecording(lines: string): boolean {
  return (lines.split('\n', 1)[0] ?? '').includes(FORMAT);
}

/** Parses a recording lazily, since it may be long. Yields null for the first damaged line, then stops. */
export function* parseRecording(lines: string): Generator<TraceEvent | null, undefined> {
  const peers = new Set<PeerId>();
  let last = -Infinity;
  for (let at = lines.indexOf('\n') + 1; at > 0 && at < lines.length;) {
    const end = lines.indexOf('\n', at);
    const next = parseWith(traceEvent, lines.slice(at, end === -1 ? undefined : end));
    if (next !== null && 'peer' in next) peers.add(next.peer);
    if (next === null || next.at < last || peers.size > PEERS_MAX) {
      yield null;
      return;
    }
    yield next;
    last = next.at;
    at = end + 1;
  }
}

function parseWith<T>(schema: v.GenericSchema<unknown, T>, json: string): T | null {
  const parsed = v.safeParse(schema, parseJson(json));
  return parsed.success ? parsed.output : null;
}

/** Builds a recording's timeline; null if the recording is invalid. */
export function timelineFromRecording(lines: string): TraceTimeline | null {
  if (!isRecording(lines)) return null;
  const timeline = new TraceTimeline();
  for (const event of parseRecording(lines.trimEnd())) {
    if (event === null) return null;
    timeline.apply(event);
  }
  return timeline;
}
