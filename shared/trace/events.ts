/**
 * The stream of facts about a group: what each peer was given, what it decided, and what became of its frames. Every
 * picture of a group is drawn from this stream alone. A simulator makes it, and a real node can; nobody can tell which
 * from the facts. They are plain data that survives JSON and structured clone.
 */
import type { EpochPair, MessageId, PeerId, PeerKey, Seq } from '../model.ts';

/** What stands at one place of a log. */
export interface Cell {
  readonly seq: Seq;
  readonly epoch: EpochPair;
  readonly content: CellContent;
}

export type CellContent =
  | { readonly kind: 'message'; readonly message: Words }
  /** A new list of voters. */
  | { readonly kind: 'voters'; readonly voters: readonly PeerId[] }
  /** The first word of a leader in its epoch. */
  | { readonly kind: 'leader' };

/** What somebody says. */
export interface Words {
  readonly id: MessageId;
  readonly author: PeerKey;
  readonly text: string;
}

/** The text of messages about who belongs to the group. A page says it in the language of its reader. */
export const SIGNS = {
  invite: '✉',
  revocation: '✉ ✕',
  admission: '☺ +',
  removal: '☺ −',
  features: '⚙',
} as const;

/** What a frame says, as far as people want to know. */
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
  | { readonly kind: 'submit'; readonly messages: readonly Words[] }
  | { readonly kind: 'offer' | 'want'; readonly count: number }
  /** An order of messages; without cells it only says what is final. */
  | { readonly kind: 'accept'; readonly cells: readonly Cell[]; readonly final: Seq }
  | { readonly kind: 'ack'; readonly seq: Seq }
  | { readonly kind: 'behind'; readonly last: Seq }
  /** An order that is not final: places from `from` on. */
  | { readonly kind: 'tentative'; readonly from: number; readonly messages: readonly Words[] }
  | { readonly kind: 'fetch'; readonly after: Seq }
  | { readonly kind: 'entries'; readonly cells: readonly Cell[] }
  | { readonly kind: 'join' | 'join-refused' | 'leave' | 'addresses' };

/** How a peer stands. */
export interface Standing {
  readonly role: 'leader' | 'follower' | 'candidate';
  /** The leader that the peer follows, or the peer itself if it leads; null without a leader. */
  readonly leader: PeerId | null;
  /** The leader has a quorum. */
  readonly established: boolean;
  readonly epoch: EpochPair;
  readonly voters: readonly PeerId[];
  /** Peers that it hears, and that hear it. */
  readonly connected: readonly PeerId[];
  /** Peers that have been silent for too long. */
  readonly suspects: readonly PeerId[];
}

/** How one peer hears another. */
export interface Hearing {
  readonly of: PeerId;
  readonly isConnected: boolean;
  /** How surprising its silence is: at 8 it is taken for gone. */
  readonly phi: number;
  /** The last round trip, milliseconds; null before the first. */
  readonly rttMs: number | null;
}

/** Something that a peer was given, or decided. */
export type PeerFact =
  /** Its process starts with what its disk holds. */
  | {
      readonly kind: 'begins';
      readonly name: string;
      readonly key: PeerKey;
      readonly log: readonly Cell[];
      readonly final: Seq;
      readonly waiting: readonly Words[];
    }
  | { readonly kind: 'ends'; readonly how: 'crashed' | 'left' | 'refused' }
  /** The process stands still for a while; others hear nothing of it. */
  | { readonly kind: 'freezes' }
  | { readonly kind: 'thaws' }
  /** Its person writes something. */
  | { readonly kind: 'writes'; readonly id: MessageId; readonly text: string }
  | { readonly kind: 'link-up'; readonly with: PeerId }
  /** `refused`: nothing answers there any more, so the process there has ended. */
  | { readonly kind: 'link-down'; readonly with: PeerId; readonly refused: boolean }
  /**
   * Its log changes: everything after `after` goes, then the cells come. They are not on disk yet. Their messages have
   * waited for a number, and wait no more.
   */
  | {
      readonly kind: 'logs';
      readonly write: number;
      readonly after: Seq | null;
      readonly cells: readonly Cell[];
    }
  /** Every write up to this one is on disk. */
  | { readonly kind: 'stores'; readonly upTo: number }
  | { readonly kind: 'finds-final'; readonly seq: Seq }
  /** Messages that it holds begin to wait for a number. */
  | { readonly kind: 'waits'; readonly write: number; readonly words: readonly Words[] }
  /** A message has a place in an order that is not final. */
  | { readonly kind: 'places'; readonly id: MessageId; readonly place: number }
  | { readonly kind: 'stands'; readonly standing: Standing }
  /** How it hears the others, told a few times a second. */
  | { readonly kind: 'hears'; readonly others: readonly Hearing[] }
  /** What a watched peer believes of this one, which tells nothing itself. */
  | {
      readonly kind: 'seems';
      readonly name: string;
      readonly key: PeerKey;
      readonly doing: 'leads' | 'leads-for-now' | 'follows' | 'seeks' | 'gone';
    };

/** A frame's number is its own: no other frame of the stream has it. */
export type FrameFact =
  | {
      readonly kind: 'sent';
      readonly frame: number;
      readonly from: PeerId;
      readonly to: PeerId;
      readonly content: FrameContent;
      /** When it should arrive; null where nobody can know. */
      readonly due: number | null;
    }
  | { readonly kind: 'arrived'; readonly frame: number }
  | { readonly kind: 'lost'; readonly frame: number; readonly byHand: boolean };

/** `lossy`: parts get lost and are sent again, so they are late. `cut`: nothing arrives. */
export type WayState = 'whole' | 'slow' | 'lossy' | 'cut';

export interface Judgement {
  /** Messages that are final somewhere. */
  readonly final: number;
  /** Messages that were accepted and are not final yet. */
  readonly open: number;
  /** The first promise that was broken, in the words of the checker; null as long as all is well. */
  readonly broken: string | null;
}

/** What happens around the peers. Only a simulator or a lab knows it. */
export type WorldFact =
  /** Peers of one side hear each other; one side: the network is whole. */
  | { readonly kind: 'splits'; readonly sides: readonly (readonly PeerId[])[] }
  /** Frames from one peer to another have a harder or an easier way from now on. */
  | {
      readonly kind: 'treats';
      readonly from: PeerId;
      readonly to: PeerId;
      readonly how: WayState;
    }
  /** What the tests' checkers say of everything until now. */
  | ({ readonly kind: 'judged' } & Judgement)
  /** A remark of the program that runs the group, such as what it does to somebody. */
  | { readonly kind: 'notes'; readonly text: string };

/** A fact and its time in milliseconds, from any zero. A stream is ordered by time. */
export type Fact =
  | (PeerFact & { readonly at: number; readonly peer: PeerId })
  | (FrameFact & { readonly at: number })
  | (WorldFact & { readonly at: number });

/** Takes a stream as it comes. */
export type Witness = (fact: Fact) => void;

/** Somebody in the group. */
export interface Acquaintance {
  readonly id: PeerId;
  readonly key: PeerKey;
  readonly name: string;
}

/** What a real node can tell: what happens to it, who is in its group, and its own end of each frame. */
export type Telling = { readonly at: number; readonly peer: PeerId } & (
  | PeerFact
  | { readonly kind: 'knows'; readonly members: readonly Acquaintance[] }
  /** It tells no more of itself, and goes on. */
  | { readonly kind: 'hushes' }
  | { readonly kind: 'sends'; readonly to: PeerId; readonly content: FrameContent }
  | { readonly kind: 'gets'; readonly from: PeerId; readonly content: FrameContent }
);
