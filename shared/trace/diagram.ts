/**
 * What a picture consists of: lanes, and frames between them.
 */
import type { PeerId, PeerKey } from '../model.ts';
import type { Fact, FrameContent } from './events.ts';
import type { Doing, Look } from './peer-snapshot.ts';

export type Dated<T> = T & { readonly at: number };
export type Treatment = Extract<Fact, { readonly kind: 'treats' }>;
export type Hearings = Extract<Fact, { readonly kind: 'hears' }>;

/** A time in which a peer does one thing. */
export interface Span {
  readonly from: number;
  readonly doing: Doing;
  readonly side: number;
}

export interface Lane {
  readonly id: PeerId;
  readonly key: PeerKey;
  readonly name: string;
  /** What goes on in it is told. Of others only what a watched peer hears and believes. */
  readonly isWatched: boolean;
  readonly looks: readonly Look[];
  readonly spans: readonly Span[];
  /** How it heard the others, ascending. */
  readonly hearings: readonly Hearings[];
}

export interface Frame {
  readonly number: number;
  readonly from: PeerId;
  readonly to: PeerId;
  readonly sentAt: number;
  /** When it should arrive; null where nobody knows. */
  readonly due: number | null;
  readonly content: FrameContent;
  /** It says nothing new: a sign of life, or a repetition. */
  readonly isQuiet: boolean;
  readonly end: FrameEnd | null;
}

export interface FrameEnd {
  readonly at: number;
  readonly fate: 'arrived' | 'lost';
  readonly byHand: boolean;
}

/** What is drawn so far. The story and the journeys of messages are told from it. */
export interface Drawn {
  readonly lanes: readonly Lane[];
  readonly lane: (id: PeerId) => Lane | undefined;
  readonly frame: (number: number) => Frame | undefined;
}
