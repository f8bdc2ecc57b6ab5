/**
 * The recording format: a header line that names the format, then one trace event per line as JSON. Recordings are
 * untrusted input, so every event is validated before it is drawn.
 */
import * as v from 'valibot';
import { type PeerId, VOTERS_MAX } from '../model.ts';
import { parseJson } from '../parse-json.ts';
import type { TraceEvent, ReportedTraceEvent } from './events.ts';
import { TraceTimeline } from './timeline.ts';

const FORMAT = 'lockstep-facts-1';

/** Limit on peers in a recording and in any list in it: twice the voter limit. More are illegible on screen. */
const PEERS_MAX = 2 * VOTERS_MAX;

/** Limit on a text's length. Peers trace at most 200 characters of a message, and a verdict is one sentence. */
const LETTERS_MAX = 4_000;

const number = v.number();
const text = v.pipe(v.string(), v.maxLength(LETTERS_MAX));
const epoch = v.tuple([number, number]);
const words = v.object({ id: text, author: text, text });
const list = v.array(words);
const numbers = v.pipe(v.array(number), v.maxLength(PEERS_MAX));
const kind = <const Kind extends string>(...kinds: readonly Kind[]) => v.picklist(kinds);

const cells = v.array(
  v.object({
    seq: number,
    epoch,
    content: v.variant('kind', [
      v.object({ kind: kind('message'), message: words }),
      v.object({ kind: kind('voters'), voters: numbers }),
      v.object({ kind: kind('leader') }),
    ]),
  }),
);

const content = v.variant('kind', [
  v.object({ kind: kind('heartbeat', 'reject'), leader: v.nullable(number) }),
  v.object({ kind: kind('refuse'), leader: number }),
  v.object({ kind: kind('election', 'answer', 'support') }),
  v.object({ kind: kind('prepare', 'promise'), epoch }),
  v.object({ kind: kind('coordinator'), established: v.boolean() }),
  v.object({ kind: kind('submit'), messages: list }),
  v.object({ kind: kind('offer', 'want'), count: number }),
  v.object({ kind: kind('accept'), cells, final: number }),
  v.object({ kind: kind('ack'), seq: number }),
  v.object({ kind: kind('behind'), last: number }),
  v.object({ kind: kind('tentative'), from: number, messages: list }),
  v.object({ kind: kind('fetch'), after: number }),
  v.object({ kind: kind('entries'), cells }),
  v.object({ kind: kind('join', 'join-refused', 'leave', 'addresses') }),
]);

const standing = v.object({
  role: kind('leader', 'follower', 'candidate'),
  leader: v.nullable(number),
  established: v.boolean(),
  epoch,
  voters: numbers,
  connected: numbers,
  suspects: numbers,
});

const peerHealth = v.object({
  of: number,
  isConnected: v.boolean(),
  phi: number,
  rttMs: v.nullable(number),
});

const ofPeer = { at: number, peer: number };

const ofPeers = [
  v.object({
    ...ofPeer,
    kind: kind('begins'),
    name: text,
    key: text,
    log: cells,
    final: number,
    waiting: list,
  }),
  v.object({ ...ofPeer, kind: kind('ends'), how: kind('crashed', 'left', 'refused') }),
  v.object({ ...ofPeer, kind: kind('freezes', 'thaws') }),
  v.object({ ...ofPeer, kind: kind('writes'), id: text, text }),
  v.object({ ...ofPeer, kind: kind('link-up'), with: number }),
  v.object({ ...ofPeer, kind: kind('link-down'), with: number, refused: v.boolean() }),
  v.object({ ...ofPeer, kind: kind('logs'), write: number, after: v.nullable(number), cells }),
  v.object({ ...ofPeer, kind: kind('stores'), upTo: number }),
  v.object({ ...ofPeer, kind: kind('finds-final'), seq: number }),
  v.object({ ...ofPeer, kind: kind('waits'), write: number, words: list }),
  v.object({ ...ofPeer, kind: kind('places'), id: text, place: number }),
  v.object({ ...ofPeer, kind: kind('stands'), standing }),
  v.object({ ...ofPeer, kind: kind('hears'), others: v.array(peerHealth) }),
] as const;

const traceEvent = v.variant('kind', [
  ...ofPeers,
  v.object({
    ...ofPeer,
    kind: kind('seems'),
    name: text,
    key: text,
    doing: kind('leads', 'leads-for-now', 'follows', 'seeks', 'gone'),
  }),
  v.object({
    at: number,
    kind: kind('sent'),
    frame: number,
    from: number,
    to: number,
    content,
    due: v.nullable(number),
  }),
  v.object({ at: number, kind: kind('arrived'), frame: number }),
  v.object({ at: number, kind: kind('lost'), frame: number, byHand: v.boolean() }),
  v.object({ at: number, kind: kind('splits'), sides: v.array(numbers) }),
  v.object({
    at: number,
    kind: kind('treats'),
    from: number,
    to: number,
    how: kind('whole', 'slow', 'lossy', 'cut'),
  }),
  v.object({
    at: number,
    kind: kind('judged'),
    final: number,
    open: number,
    broken: v.nullable(text),
  }),
  v.object({ at: number, kind: kind('notes'), text }),
]) satisfies v.GenericSchema<unknown, TraceEvent>;

/** The events that a node reports, without its inferences about other peers. */
const reportedEvent = v.variant('kind', [
  ...ofPeers,
  v.object({
    ...ofPeer,
    kind: kind('knows'),
    members: v.array(v.object({ id: number, key: text, name: text })),
  }),
  v.object({ ...ofPeer, kind: kind('sends'), to: number, content }),
  v.object({ ...ofPeer, kind: kind('gets'), from: number, content }),
]) satisfies v.GenericSchema<unknown, ReportedTraceEvent>;

/** Parses the events that another member's node shares; null if they are invalid. */
export function parseNodeTraceEvents(json: string): readonly ReportedTraceEvent[] | null {
  return parseWith(v.array(reportedEvent), json);
}

export function serializeRecording(facts: readonly TraceEvent[]): string {
  return [{ format: FORMAT }, ...facts].map((line) => JSON.stringify(line)).join('\n');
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
  for (const each of parseRecording(lines.trimEnd())) {
    if (each === null) return null;
    timeline.see(each);
  }
  return timeline;
}
