/**
 * Trace events: each peer's inputs and decisions, and the fate of its frames. All teaching views are drawn from this
 * stream alone. The simulator and real nodes emit the same events. They are plain data that survives JSON and
 * structured clone.
 */
import type { EpochPair, MessageId, PeerId, PeerKey, Seq } from '../model.ts';

/** One log entry. */
export interface TracedEntry {
  readonly seq: Seq;
  readonly epoch: EpochPair;
  readonly content: TracedEntryContent;
}

export type TracedEntryContent =
  | { readonly kind: 'message'; readonly message: TracedMessage }
  /** A new voter set. */
  | { readonly kind: 'voters'; readonly voters: readonly PeerId[] }
  /** A leader's first entry in its epoch. */
  | { readonly kind: 'leader' };

/** A chat message. */
export interface TracedMessage {
  readonly id: MessageId;
  readonly author: PeerKey;
  readonly text: string;
}

/** Placeholder texts for membership records. Views replace them with localised descriptions. */
export const CONTROL_RECORD_SYMBOLS = {
  invite: '✉',
  revocation: '✉ ✕',
  admission: '☺ +',
  removal: '☺ −',
  features: '⚙',
} as const;

/** A protocol frame, reduced to the fields that the views show. */
export type FrameContent =
  | { readonly kind: 'heartbeat'; readonly leader: PeerId | null }
  | { readonly kind: 'election' }
  | { readonly kind: 'answer' }
  | { readonly kind: 'support' }
  | { readonly kind: 'refuse'; readonly leader: PeerId }
  | { readonly kind: 'prepare'; readonly epoch: EpochPair }
  | { readonly kind: 'promise'; readonly epoch: EpochPair }
  | { readonly kind: 'reject'; readonly leader: PeerId | null }
  /** `established` is false for a leader without a quorum. */
  | { readonly kind: 'coordinator'; readonly established: boolean }
  | { readonly kind: 'submit'; readonly messages: readonly TracedMessage[] }
  | { readonly kind: 'offer' | 'want'; readonly count: number }
  /** Replicates entries; with no entries it only carries the commit index. */
  | { readonly kind: 'accept'; readonly cells: readonly TracedEntry[]; readonly final: Seq }
  | { readonly kind: 'ack'; readonly seq: Seq }
  | { readonly kind: 'behind'; readonly last: Seq }
  /** A provisional order, starting at position `from`. */
  | {
      readonly kind: 'tentative';
      readonly from: number;
      readonly messages: readonly TracedMessage[];
    }
  | { readonly kind: 'fetch'; readonly after: Seq }
  | { readonly kind: 'entries'; readonly cells: readonly TracedEntry[] }
  | { readonly kind: 'join' | 'join-refused' | 'leave' | 'addresses' };

/** A peer's role and its view of the group. */
export interface TracedStatus {
  readonly role: 'leader' | 'follower' | 'candidate';
  /** The leader that the peer follows, or the peer itself if it leads; null without a leader. */
  readonly leader: PeerId | null;
  /** The leader has a quorum. */
  readonly established: boolean;
  readonly epoch: EpochPair;
  readonly voters: readonly PeerId[];
  /** Peers with a working connection in both directions. */
  readonly connected: readonly PeerId[];
  /** Peers that have been silent for too long. */
  readonly suspects: readonly PeerId[];
}

/** A peer's failure detector reading for one other peer. */
export interface PeerHealth {
  readonly of: PeerId;
  readonly isConnected: boolean;
  /** Phi accrual suspicion level: at 8 the other peer is suspected. */
  readonly phi: number;
  /** The last round trip, milliseconds; null before the first. */
  readonly rttMs: number | null;
}

/** An input to a peer, or one of its decisions. */
export type PeerTraceEvent =
  /** The process starts from its persisted state. */
  | {
      readonly kind: 'begins';
      readonly name: string;
      readonly key: PeerKey;
      readonly log: readonly TracedEntry[];
      readonly final: Seq;
      readonly waiting: readonly TracedMessage[];
    }
  | { readonly kind: 'ends'; readonly how: 'crashed' | 'left' | 'refused' }
  /** The process is paused and sends nothing. */
  | { readonly kind: 'freezes' }
  | { readonly kind: 'thaws' }
  /** The peer's user submits a message. */
  | { readonly kind: 'writes'; readonly id: MessageId; readonly text: string }
  | { readonly kind: 'link-up'; readonly with: PeerId }
  /** `refused`: the connection was refused, so the remote process has exited. */
  | { readonly kind: 'link-down'; readonly with: PeerId; readonly refused: boolean }
  /**
   * The log is truncated after `after`, then `cells` are appended. They are not persisted yet. Their messages leave the
   * pending set.
   */
  | {
      readonly kind: 'logs';
      readonly write: number;
      readonly after: Seq | null;
      readonly cells: readonly TracedEntry[];
    }
  /** Every write up to this one is on disk. */
  | { readonly kind: 'stores'; readonly upTo: number }
  | { readonly kind: 'finds-final'; readonly seq: Seq }
  /** Messages enter the peer's pending set. */
  | { readonly kind: 'waits'; readonly write: number; readonly words: readonly TracedMessage[] }
  /** A message gets a position in the provisional order. */
  | { readonly kind: 'places'; readonly id: MessageId; readonly place: number }
  | { readonly kind: 'stands'; readonly standing: TracedStatus }
  /** Failure detector readings, sampled a few times a second. */
  | { readonly kind: 'hears'; readonly others: readonly PeerHealth[] }
  /** The activity of an untraced peer, as a traced peer infers it. */
  | {
      readonly kind: 'seems';
      readonly name: string;
      readonly key: PeerKey;
      readonly doing: 'leads' | 'leads-for-now' | 'follows' | 'seeks' | 'gone';
    };

/** Frame numbers are unique within a trace. */
export type FrameTraceEvent =
  | {
      readonly kind: 'sent';
      readonly frame: number;
      readonly from: PeerId;
      readonly to: PeerId;
      readonly content: FrameContent;
      /** Expected arrival time; null if unknown. */
      readonly due: number | null;
    }
  | { readonly kind: 'arrived'; readonly frame: number }
  | { readonly kind: 'lost'; readonly frame: number; readonly byHand: boolean };

/** `lossy`: packets are dropped and retransmitted, which delays frames. `cut`: nothing arrives. */
export type ConnectionCondition = 'whole' | 'slow' | 'lossy' | 'cut';

export interface CheckerVerdict {
  /** Messages that are final on at least one peer. */
  readonly final: number;
  /** Messages that were accepted and are not final yet. */
  readonly open: number;
  /** The checker's description of the first violated invariant; null if there is none. */
  readonly broken: string | null;
}

/** Events in the peers' environment. Only the simulator and the lab emit them. */
export type EnvironmentTraceEvent =
  /** A network partition: only peers on the same side reach each other. A single side means healed. */
  | { readonly kind: 'splits'; readonly sides: readonly (readonly PeerId[])[] }
  /** The condition of one direction of a connection changes. */
  | {
      readonly kind: 'treats';
      readonly from: PeerId;
      readonly to: PeerId;
      readonly how: ConnectionCondition;
    }
  /** The invariant checkers' verdict on the run so far. */
  | ({ readonly kind: 'judged' } & CheckerVerdict)
  /** An annotation by the program that drives the group, such as a fault that it injects. */
  | { readonly kind: 'notes'; readonly text: string };

/** An event with its time in milliseconds from an arbitrary origin. A trace is ordered by time. */
export type TraceEvent =
  | (PeerTraceEvent & { readonly at: number; readonly peer: PeerId })
  | (FrameTraceEvent & { readonly at: number })
  | (EnvironmentTraceEvent & { readonly at: number });

/** Receives trace events as they occur. */
export type TraceListener = (fact: TraceEvent) => void;

/** A member of the group. */
export interface TracedMember {
  readonly id: PeerId;
  readonly key: PeerKey;
  readonly name: string;
}

/** The events that a real node can report: its own, the member list, and its end of each frame. */
export type ReportedTraceEvent = { readonly at: number; readonly peer: PeerId } & (
  | PeerTraceEvent
  | { readonly kind: 'knows'; readonly members: readonly TracedMember[] }
  /** The node stops sharing its trace but keeps running. */
  | { readonly kind: 'hushes' }
  | { readonly kind: 'sends'; readonly to: PeerId; readonly content: FrameContent }
  | { readonly kind: 'gets'; readonly from: PeerId; readonly content: FrameContent }
);
