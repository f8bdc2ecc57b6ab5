/**
 * Tracks the seat race scenario, in which all peers compete for the only seat on a sign-up list: which peers have picked the seat, and
 * the result that each peer reports.
 */
import type { MessageId, PeerId, PeerKey, Seq } from '../../shared/model.ts';
import { type ObservedFinal, PICK_REF } from './checker.ts';

/** A peer's output lines that concern a list. */
export type ListOutputLine =
  | { readonly event: 'accepted'; readonly ref: unknown; readonly message: MessageId }
  | ({ readonly event: 'final' } & ObservedFinal)
  | {
      readonly event: 'result';
      readonly options: readonly {
        readonly seated: readonly PeerKey[];
        readonly line: readonly PeerKey[];
      }[];
    };

export class SeatRace {
  readonly question: string;
  /** Null until its author has persisted the list. */
  list: MessageId | null = null;
  /** Sequence number of the list, and later of the last final pick. */
  seq: Seq = Infinity;
  /** Peers that have persisted their own pick. */
  readonly clicked = new Set<PeerId>();
  /** The authors of the final picks. */
  readonly picks = new Set<PeerKey>();
  /** Each queried peer's result: the seat's holder, followed by the waiting list. */
  readonly results = new Map<PeerId, readonly PeerKey[]>();

  constructor(question: string) {
    this.question = question;
  }

  track(peer: PeerId, line: ListOutputLine): void {
    if (line.event === 'result') {
      this.results.set(
        peer,
        line.options.flatMap((option) => [...option.seated, ...option.line]),
      );
    } else if (line.event === 'accepted') {
      if (line.ref === this.question) this.list = line.message;
      if (line.ref === PICK_REF) this.clicked.add(peer);
    } else if (line.message === this.list && this.picks.size === 0) this.seq = line.seq;
    else if (line.picks?.message === this.list) {
      this.picks.add(line.author);
      this.seq = Math.max(this.seq, line.seq);
    }
  }

  /** The result that all peers agree on; null if they differ. */
  get agreed(): readonly PeerKey[] | null {
    const [first = [], ...others] = this.results.values();
    return others.every((result) => result.join() === first.join()) ? first : null;
  }
}
