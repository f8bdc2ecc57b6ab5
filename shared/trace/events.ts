/**
 * Trace events: each peer's inputs and decisions, and the fate of its frames. All teaching views are drawn from this
 * stream alone. The simulator and real nodes emit the same events. They are plain data that survives JSON and
 * structured clone. The schemas in recording.ts define their fields.
 */
import type { PeerId } from '../model.ts';
import type { Inferred } from '../util/inferred.ts';
import type { reportedEvent, traceEvent } from './recording.ts';

/** An event with its time in milliseconds from an arbitrary origin. A trace is ordered by time. */
export type TraceEvent = Inferred<typeof traceEvent>;

/** The events that a real node can report: its own, the member list, and its end of each frame. */
export type ReportedTraceEvent =
  | Inferred<typeof reportedEvent>
  // The schema refuses these two, so that no other member can send them.
  | EventOf<'seems'>
  /** The node stops sharing its trace but keeps running. */
  | { readonly kind: 'hushes'; readonly at: number; readonly peer: PeerId };

type EventOf<Kind extends TraceEvent['kind']> = Extract<TraceEvent, { kind: Kind }>;
type WithoutTimeAndPeer<Event> = Event extends unknown ? Omit<Event, 'at' | 'peer'> : never;

export type EventOfPeer = Extract<TraceEvent, { peer: PeerId }>;

/** An input to a Lockstep peer, or one of its decisions. */
export type PeerTraceEvent = WithoutTimeAndPeer<
  Extract<EventOfPeer, Pick<ReportedTraceEvent, 'kind'>>
>;

export type TracedEntry = EventOf<'logs'>['cells'][number];

export type TracedEntryContent = TracedEntry['content'];

export type TracedMessage = EventOf<'waits'>['words'][number];

/** A protocol frame, reduced to the fields that the views show. */
export type FrameContent = EventOf<'sent'>['content'];

/** The frames of Lockstep's own protocol, without those of a judged program. */
export type OwnFrameContent = Exclude<FrameContent, { kind: 'foreign' }>;

/** A peer's role and its view of the group. */
export type TracedStatus = EventOf<'stands'>['standing'];

/** A peer's failure detector reading for one other peer. */
export type PeerHealth = EventOf<'hears'>['others'][number];

/** `lossy`: packets are dropped and retransmitted, which delays frames. `cut`: nothing arrives. */
export type ConnectionCondition = EventOf<'treats'>['how'];

export type CheckResult = Omit<EventOf<'judged'>, 'at' | 'kind'>;

export type TracedFailure = EventOf<'fails'>;

export type FailureFacts = NonNullable<TracedFailure['facts']>;

export type TracedMember = Extract<ReportedTraceEvent, { kind: 'knows' }>['members'][number];

export type TraceListener = (event: TraceEvent) => void;

/** Placeholder texts for membership records. Views replace them with localised descriptions. */
export const CONTROL_RECORD_SYMBOLS = {
  invite: '✉',
  revocation: '✉ ✕',
  admission: '☺ +',
  removal: '☺ −',
  features: '⚙',
} as const;
