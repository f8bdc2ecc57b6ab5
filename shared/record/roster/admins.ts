/**
 * Decides who may remove members and appoint admins: the founder, and members appointed by admins. These have rank 0.
 *
 * A fork may leave the group without an admin. So the member who forked it becomes an interim admin, as do that
 * member's appointees: rank 1 after the first fork, rank 2 after the second, and so on. Interim admins lose their
 * rights once an admin of a lower rank joins the fork, and cannot act against such an admin. A fork therefore grants no
 * permanent rights while the group still has an admin.
 */
import {
  type ForkPoint,
  type PeerKey,
  type PersonKey,
  personKeyFrom,
  type Seq,
} from '../../model.ts';

/** The rank of a member who has never been an admin. */
const NO_RANK = Infinity;

/** Maps a device to its person: forks and voter sets list devices, but admin rank is per person. */
type PersonOf = (device: PeerKey) => PersonKey;

interface Ranked {
  readonly rank: number;
  /** The seq of the message that granted or revoked the rank. */
  readonly since: Seq;
}

/** A group's forks, and the members who joined each. Derived from the log alone, so all peers agree. */
export class ForkHistory {
  readonly all: readonly ForkPoint[];
  /** Per fork: each member who has been a voter since, with the seq of the first such voter set. */
  readonly #joinSeqs: readonly Map<PeerKey, Seq>[];

  /** `all` is in log order. */
  constructor(all: readonly ForkPoint[]) {
    this.all = all;
    this.#joinSeqs = all.map(() => new Map<PeerKey, Seq>());
  }

  /** Applies a final voter set. Idempotent; returns whether anything changed. */
  trackVoters(seq: Seq, voters: readonly PeerKey[]): boolean {
    const joinSeqs = this.#joinSeqs[this.countTo(seq) - 1];
    if (joinSeqs === undefined) return false;
    let hasChanged = false;
    for (const who of voters) {
      if ((joinSeqs.get(who) ?? Infinity) <= seq) continue;
      joinSeqs.set(who, seq);
      hasChanged = true;
    }
    return hasChanged;
  }

  /** The number of forks up to this seq. */
  countTo(seq: Seq): number {
    return this.all.filter(({ from }) => from <= seq).length;
  }

  /** Whether the member has joined the latest fork as of this seq. */
  hasJoined(who: PersonKey, seq: Seq, personOf: PersonOf): boolean {
    const joinSeqs = [...(this.#joinSeqs[this.countTo(seq) - 1] ?? [])];
    return joinSeqs.some(([device, at]) => at <= seq && personOf(device) === who);
  }

  /** The 1-based index of this member's latest fork up to `seq`; 0 if there is none. */
  lastBy(who: PersonKey, seq: Seq, personOf: PersonOf): number {
    return this.all.findLastIndex(({ by, from }) => personOf(by) === who && from <= seq) + 1;
  }

  /** The seq at which the fork with this 1-based index begins. */
  startOf(fork: number): Seq {
    return this.all[fork - 1]?.from ?? 0;
  }

  /** The seqs at which a fork begins, or a member joins one. */
  get turningPoints(): readonly Seq[] {
    const joins = this.#joinSeqs.flatMap((seqs) => [...seqs.values()]);
    return [...this.all.map(({ from }) => from), ...joins];
  }

  get creators(): readonly PeerKey[] {
    return this.all.map(({ by }) => by);
  }
}

/** The admins of one group at one point in its log. */
export class Admins {
  readonly #forks: ForkHistory;
  readonly #ranked: Map<PersonKey, Ranked>;
  readonly #personOf: PersonOf;

  constructor(
    forks: ForkHistory,
    ranked: Iterable<readonly [PersonKey, Ranked]>,
    personOf: PersonOf,
  ) {
    this.#personOf = personOf;
    this.#forks = forks;
    this.#ranked = new Map(ranked);
  }

  static of(founders: readonly PersonKey[], forks: ForkHistory): Admins {
    const ranked = founders.map((founder) => [founder, { rank: 0, since: 1 }] as const);
    return new Admins(forks, ranked, personKeyFrom);
  }

  copy(personOf = this.#personOf): Admins {
    return new Admins(this.#forks, this.#ranked, personOf);
  }

  /** Whether the member has admin rights at this seq. */
  isAdmin(who: PersonKey, seq: Seq): boolean {
    const rank = this.#rankOf(who, seq);
    return rank !== NO_RANK && rank <= this.#rankInForce(seq);
  }

  /** Whether the member is an admin, and no interim one. */
  isLasting(who: PersonKey, seq: Seq): boolean {
    return this.#rankOf(who, seq) === 0;
  }

  /** Whether admin `by` may remove or dismiss `who`. */
  mayRemoveOrDemote(by: PersonKey, who: PersonKey, seq: Seq): boolean {
    return this.isAdmin(by, seq) && this.#rankOf(by, seq) <= this.#rankOf(who, seq);
  }

  /** Whether another admin has this admin's rank, which rests on a fork alone. This admin's next fork would give it a higher one. */
  sharesForkRank(who: PersonKey, seq: Seq): boolean {
    const rank = this.#rankOf(who, seq);
    if (!this.isAdmin(who, seq) || this.#ranked.get(who)?.rank === rank) return false;
    return this.#candidates().some((other) => other !== who && this.#rankOf(other, seq) === rank);
  }

  appoint(by: PersonKey, who: PersonKey, seq: Seq): void {
    const rank = Math.min(this.#rankOf(by, seq), this.#rankOf(who, seq));
    this.#ranked.set(who, { rank, since: seq });
  }

  dismiss(who: PersonKey, seq: Seq): void {
    this.#ranked.set(who, { rank: NO_RANK, since: seq });
  }

  /** Whether the member was dismissed, and has got no rights since. */
  isDismissed(who: PersonKey, seq: Seq): boolean {
    return this.#ranked.has(who) && this.#rankOf(who, seq) === NO_RANK;
  }

  /** All admins at this seq. */
  all(seq: Seq): ReadonlySet<PersonKey> {
    return new Set(this.#candidates().filter((who) => this.isAdmin(who, seq)));
  }

  #candidates(): readonly PersonKey[] {
    return [...this.#ranked.keys(), ...this.#forks.creators.map(this.#personOf)];
  }

  #rankOf(who: PersonKey, seq: Seq): number {
    const { rank, since } = this.#ranked.get(who) ?? { rank: NO_RANK, since: 0 };
    const fork = this.#forks.lastBy(who, seq, this.#personOf);
    const predatesFork = fork > 0 && since < this.#forks.startOf(fork);
    return predatesFork ? Math.min(rank, fork) : rank;
  }

  /** The lowest rank among the admins in the current fork. Interim admins of a higher rank have no rights. */
  #rankInForce(seq: Seq): number {
    const forkCount = this.#forks.countTo(seq);
    let lowest = forkCount;
    for (const who of forkCount === 0 ? [] : this.#candidates()) {
      if (this.#forks.hasJoined(who, seq, this.#personOf))
        lowest = Math.min(lowest, this.#rankOf(who, seq));
    }
    return lowest;
  }
}
