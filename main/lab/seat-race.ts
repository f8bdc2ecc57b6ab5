/** What the peers of a lab have said about one list with one seat: who has clicked, and which result each of them has. */
import type { MessageId, PeerId, PeerKey, Seq } from '../../shared/model.ts';
import { type FinalWord, PICK_REF } from './checker.ts';

/** The lines of a peer that concern a list. */
export type ListLine =
  | { readonly event: 'accepted'; readonly ref: unknown; readonly message: MessageId }
  | ({ readonly event: 'final' } & FinalWord)
  | {
      readonly event: 'result';
      readonly options: readonly {
        readonly seated: readonly PeerKey[];
        readonly line: readonly PeerKey[];
      }[];
    };

export class SeatRace {
  readonly question: string;
  /** Null until its author has stored it. */
  list: MessageId | null = null;
  /** The number of the list, and then that of the last pick that is final. */
  seq: Seq = Infinity;
  /** Peers that have their own pick on their disks. */
  readonly clicked = new Set<PeerId>();
  /** The authors of the final picks. */
  readonly picks = new Set<PeerKey>();
  /** For each peer that was asked: who has the seat, and behind them the line. */
  readonly results = new Map<PeerId, readonly PeerKey[]>();

  constructor(question: string) {
    this.question = question;
  }

  note(peer: PeerId, line: ListLine): void {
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

  /** The result that all peers have; null if they differ. */
  get agreed(): readonly PeerKey[] | null {
    const [first = [], ...others] = this.results.values();
    return others.every((result) => result.join() === first.join()) ? first : null;
  }
}
