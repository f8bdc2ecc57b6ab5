/**
 * Stories that a lab plays at a click. Each begins with a whole group in which everybody is up, and waits for what the
 * peers say, never for a time. Another story takes the place of the one that is played.
 */
import { type LabAct, LAB_PEERS_MAX, type Scenario } from '../../shared/ipc/inspector.ts';
import type { PeerId, PeerKey, Seq } from '../../shared/model.ts';
import type { Standing, Telling } from '../../shared/trace/events.ts';
import { t } from '../../shared/i18n/texts.ts';
import { PICK_REF } from './checker.ts';
import { type ListLine, SeatRace } from './seat-race.ts';

export interface Command {
  readonly cmd: string;
  readonly ref?: string;
  readonly [field: string]: unknown;
}

/** What a story can do to its lab, and ask of it. */
export interface Stage {
  readonly act: (act: LabAct) => void;
  /** Everybody in the group, up or not, ascending. */
  readonly members: () => readonly PeerId[];
  readonly isUp: (peer: PeerId) => boolean;
  readonly nameOf: (peer: PeerId) => string;
  readonly nameOfKey: (key: PeerKey) => string;
  /** Gives a peer a command of the machine interface. One with a `ref` says something, and the judge knows it by that. */
  readonly command: (peer: PeerId, command: Command) => void;
  /** Something is wrong that the judge does not look at. */
  readonly fail: (what: string) => void;
  /** Starts the peers that are down, wakes those that stand still, and mends every link. */
  readonly mend: () => void;
  readonly split: (beyond: ReadonlySet<PeerId>) => void;
}

/** A peer that comes and goes does so this many times. */
const FLAPS = 3;

export class Scenarios {
  readonly #stage: Stage;
  readonly #standings = new Map<PeerId, Standing>();
  /** The last number that is final for a peer, and that of the last message in its log. */
  readonly #finals = new Map<PeerId, Seq>();
  readonly #messages = new Map<PeerId, Seq>();
  /** Provisional leaders that have given a message its place for now. */
  readonly #placed = new Set<PeerId>();
  /** Null until the story of the seat is played. */
  #race: SeatRace | null = null;
  /** What the story that is played waits for. */
  #awaited: { readonly isTrue: () => boolean; readonly goOn: () => void } | null = null;

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  /** Takes in what a peer has told. */
  note(id: PeerId, fact: Telling): void {
    switch (fact.kind) {
      case 'stands':
        if (fact.standing.established) this.#placed.delete(id);
        this.#standings.set(id, fact.standing);
        break;
      case 'finds-final':
        this.#finals.set(id, fact.seq);
        break;
      case 'places':
        this.#placed.add(id);
        break;
      case 'logs': {
        const message = fact.cells.findLast(({ content }) => content.kind === 'message');
        if (message !== undefined) this.#messages.set(id, message.seq);
        break;
      }
      default:
        break;
    }
  }

  /** Takes in a line of a peer that may be about a list. */
  hear(id: PeerId, line: ListLine): void {
    this.#race?.note(id, line);
    this.look();
  }

  /** A peer's process has ended. */
  gone(id: PeerId): void {
    this.#standings.delete(id);
    this.#placed.delete(id);
  }

  /** Something has happened: the story may go on. */
  look(): void {
    const awaited = this.#awaited;
    if (awaited?.isTrue() !== true) return;
    this.#awaited = null;
    awaited.goOn();
  }

  /** Whatever is played ends where it is. */
  stop(): void {
    this.#awaited = null;
  }

  /** As soon as the group is whole, somebody says something: so there is a message to follow. */
  async open(): Promise<void> {
    await this.#until(() => this.#isWhole());
    const [first = 1] = this.#stage.members();
    this.#stage.act({ kind: 'say', peer: first, text: t.sight.said.lunch });
  }

  async play(scenario: Scenario): Promise<void> {
    this.stop();
    this.#stage.mend();
    await this.#until(() => this.#isWhole());
    switch (scenario) {
      case 'leader-dies':
        this.#stage.act({ kind: 'kill', peer: this.#highest() });
        break;
      case 'all-write':
        this.#allWrite();
        break;
      case 'reunion':
        await this.#splitAndReunite();
        break;
      case 'late-joiner':
        await this.#joinLate();
        break;
      case 'flapping':
        await this.#flap();
        break;
      case 'last-standing':
        await this.#leaveOneStanding();
        break;
      case 'one-seat':
        await this.#fillUp();
        await this.#raceForSeat();
        break;
    }
  }

  #allWrite(): void {
    const { act, members, nameOf } = this.#stage;
    const { said } = t.sight;
    for (const peer of members()) act({ kind: 'say', peer, text: said.name(nameOf(peer)) });
  }

  /** The leader is cut off, both sides talk, and then they meet again. */
  async #splitAndReunite(): Promise<void> {
    const { act, split } = this.#stage;
    const { said } = t.sight;
    const alone = this.#highest();
    split(new Set([alone]));
    await this.#until(() => this.#leader(alone) !== null);
    const next = this.#leader(alone) as PeerId;
    const before = this.#messages.get(next) ?? 0;
    act({ kind: 'say', peer: alone, text: said.canYouHear });
    act({ kind: 'say', peer: next, text: said.weGoOn });
    await this.#until(
      () => this.#isFinalAfter(next, before) && this.#standings.get(alone)?.established === false,
    );
    split(new Set());
  }

  /** Two people talk; then somebody joins who has missed it all, and says hello. */
  async #joinLate(): Promise<void> {
    const { act, members } = this.#stage;
    const { said } = t.sight;
    const [first = 1, second = first] = members();
    const before = this.#messages.get(first) ?? 0;
    act({ kind: 'say', peer: first, text: said.where });
    act({ kind: 'say', peer: second, text: said.there });
    await this.#until(() => this.#isFinalAfter(first, before));
    const known = new Set(members());
    act({ kind: 'join' });
    const newcomer = members().find((peer) => !known.has(peer));
    if (newcomer === undefined) return;
    await this.#until(() => this.#isWhole());
    act({ kind: 'say', peer: newcomer, text: said.newHere });
  }

  /** The highest peer keeps dying and coming back. */
  async #flap(): Promise<void> {
    const peer = this.#highest();
    for (let times = 0; times < FLAPS; times++) {
      this.#stage.act({ kind: 'kill', peer });
      await this.#until(() => this.#leader(peer) !== null && !this.#stage.isUp(peer));
      this.#stage.act({ kind: 'start', peer });
      await this.#until(() => this.#isWhole());
    }
  }

  /** One after the other dies, the highest first. The last one writes all the same; then the others come back. */
  async #leaveOneStanding(): Promise<void> {
    const { act, isUp, members, mend } = this.#stage;
    const { said } = t.sight;
    const [last = 1, ...others] = members();
    for (const peer of others.toReversed()) {
      act({ kind: 'kill', peer });
      await this.#until(() => !isUp(peer) && this.#everyLeader().length > 0);
    }
    await this.#until(() => this.#standings.get(last)?.role === 'leader');
    act({ kind: 'say', peer: last, text: said.anybody });
    await this.#until(() => this.#placed.has(last));
    mend();
  }

  /** People join, one after the other, until the lab is full. */
  async #fillUp(): Promise<void> {
    while (this.#stage.members().length < LAB_PEERS_MAX) {
      this.#stage.act({ kind: 'join' });
      await this.#until(() => this.#isWhole());
    }
  }

  /** Everybody clicks the same seat, and the leader dies in the middle of it. In the end all are asked who has it. */
  async #raceForSeat(): Promise<void> {
    const { act, command, fail, isUp, members, nameOfKey } = this.#stage;
    const [all, leader, race] = [members(), this.#highest(), new SeatRace(t.sight.said.lastSeat)];
    const [driver = 1] = all;
    const isEverywhere = (): boolean =>
      all.every((peer) => (this.#finals.get(peer) ?? 0) >= race.seq);
    this.#race = race;
    command(driver, { cmd: 'list', look: 'task', text: race.question, ref: race.question });
    await this.#until(isEverywhere);
    // The leader has the shortest way, so it is asked first. It dies as soon as its disk has its own click.
    for (const peer of all.toReversed())
      command(peer, { cmd: 'pick', message: race.list, ref: PICK_REF });
    await this.#until(() => race.clicked.has(leader));
    act({ kind: 'kill', peer: leader });
    await this.#until(() => this.#leader(leader) !== null && !isUp(leader));
    act({ kind: 'start', peer: leader });
    await this.#until(() => this.#isWhole() && race.picks.size === all.length && isEverywhere());
    for (const peer of all) command(peer, { cmd: 'result', message: race.list });
    await this.#until(() => race.results.size === all.length);
    const [first, next] = race.agreed?.map(nameOfKey) ?? [];
    if (first === undefined || next === undefined) fail('the peers differ about who has the seat');
    else act({ kind: 'say', peer: driver, text: t.sight.said.hasSeat(first, next) });
  }

  /** Everybody is up and follows the highest of all. */
  #isWhole(): boolean {
    const { isUp, members } = this.#stage;
    const highest = this.#highest();
    return members().every((id) => {
      const standing = this.#standings.get(id);
      return isUp(id) && standing?.established === true && standing.leader === highest;
    });
  }

  #highest(): PeerId {
    return Math.max(...this.#stage.members());
  }

  #isFinalAfter(peer: PeerId, before: Seq): boolean {
    const message = this.#messages.get(peer) ?? 0;
    return message > before && (this.#finals.get(peer) ?? 0) >= message;
  }

  /** The peer that leads with a quorum, other than this one. */
  #leader(except: PeerId): PeerId | null {
    for (const [id, { role, established }] of this.#standings) {
      if (id !== except && role === 'leader' && established) return id;
    }
    return null;
  }

  /** The peers that lead, with a quorum or without. */
  #everyLeader(): readonly PeerId[] {
    return [...this.#standings].filter(([, { role }]) => role === 'leader').map(([id]) => id);
  }

  /** Never resolves if another story begins first. */
  #until(isTrue: () => boolean): Promise<void> {
    if (isTrue()) return Promise.resolve();
    return new Promise((goOn) => {
      this.#awaited = { isTrue, goOn };
    });
  }
}
