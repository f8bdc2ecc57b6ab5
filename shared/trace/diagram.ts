/** The data of a space-time diagram: one lane per peer, and the frames between lanes. */
import type { PeerId, PeerKey } from '../model.ts';
import type { Fact, FrameContent } from './events.ts';
import type { Doing, Look } from './peer-snapshot.ts';

export type Dated<T> = T & { readonly at: number };
export type Treatment = Extract<Fact, { readonly kind: 'treats' }>;
export type Hearings = Extract<Fact, { readonly kind: 'hears' }>;

/** An interval in which a peer's activity does not change. */
export interface Span {
  readonly from: number;
  readonly doing: Doing;
  readonly side: number;
}

export interface Lane {
  readonly id: PeerId;
  readonly key: PeerKey;
  readonly name: string;
  /** The peer reports its own events. Other lanes are inferred from what traced peers observe. */
  readonly isWatched: boolean;
  readonly looks: readonly Look[];
  readonly spans: readonly Span[];
  /** The peer's failure detector samples, oldest first. */
  readonly hearings: readonly Hearings[];
}

export interface Frame {
  readonly number: number;
  readonly from: PeerId;
  readonly to: PeerId;
  readonly sentAt: number;
  /** Expected arrival time; null if unknown. */
  readonly due: number | null;
  readonly content: FrameContent;
  /** The frame carries no new information: a heartbeat or a repetition. */
  readonly isQuiet: boolean;
  readonly end: FrameEnd | null;
}

export interface FrameEnd {
  readonly at: number;
  readonly fate: 'arrived' | 'lost';
  readonly byHand: boolean;
}

/** The diagram so far. The narrative and the message journeys are derived from it. */
export interface Drawn {
  readonly lanes: readonly Lane[];
  readonly lane: (id: PeerId) => Lane | undefined;
  readonly frame: (number: number) => Frame | undefined;
}
