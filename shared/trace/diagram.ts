/** The data of a space-time diagram: one lane per peer, and the frames between lanes. */
import type { PeerId, PeerKey, Seq } from '../model.ts';
import type { TraceEvent, FrameContent } from './events.ts';
import type { PeerActivity, PeerSnapshot } from './peer-snapshot.ts';

export type Timestamped<T> = T & { readonly at: number };
export type ConnectionFault = Extract<TraceEvent, { readonly kind: 'treats' }>;
export type HealthSample = Extract<TraceEvent, { readonly kind: 'hears' }>;

/** An interval in which a peer's activity does not change. */
export interface ActivitySpan {
  readonly from: number;
  readonly doing: PeerActivity;
  readonly side: number;
}

/** A judged program shows a text with a number. */
export interface TracedDelivery {
  readonly at: number;
  readonly seq: Seq;
  readonly text: string;
  /** It violates the order. */
  readonly isWrong: boolean;
}

export interface Lane {
  readonly id: PeerId;
  readonly key: PeerKey;
  readonly name: string;
  /** The peer reports its own events. Other lanes are inferred from what traced peers observe. */
  readonly isTraced: boolean;
  readonly snapshots: readonly PeerSnapshot[];
  readonly spans: readonly ActivitySpan[];
  /** The peer's failure detector samples, oldest first. */
  readonly healthSamples: readonly HealthSample[];
  /** A judged program's deliveries in all its processes, oldest first. */
  readonly deliveries: readonly TracedDelivery[];
}

export interface TracedFrame {
  readonly number: number;
  readonly from: PeerId;
  readonly to: PeerId;
  readonly sentAt: number;
  /** Expected arrival time; null if unknown. */
  readonly due: number | null;
  readonly content: FrameContent;
  /** The frame carries no new information: a heartbeat or a repetition. */
  readonly isQuiet: boolean;
  readonly end: FrameOutcome | null;
}

export interface FrameOutcome {
  readonly at: number;
  readonly fate: 'arrived' | 'lost';
  readonly byHand: boolean;
}

/** The diagram so far. The narrative and the message journeys are derived from it. */
export interface DiagramData {
  readonly lanes: readonly Lane[];
  readonly lane: (id: PeerId) => Lane | undefined;
  readonly frame: (number: number) => TracedFrame | undefined;
}
