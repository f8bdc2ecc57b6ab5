/**
 * The lab's scripted scenarios. Each starts from a healthy group with all peers running, and waits for the peers'
 * events, never for a fixed time. Starting a scenario cancels the current one.
 */
import { type LabAction, LAB_PEERS_MAX, type Scenario } from '../../shared/ipc/inspector.ts';
import type { PeerId, PeerKey, Seq } from '../../shared/model.ts';
import type { TracedStatus, ReportedTraceEvent } from '../../shared/trace/events.ts';
import { t } from '../../shared/i18n/texts.ts';
import { PICK_REF } from './checker.ts';
import { type ListOutputLine, SeatRace } from './seat-race.ts';

export interface ScenarioCommand {
  readonly cmd: string;
  readonly ref?: string;
  readonly [field: string]: unknown;
}

/** The lab's operations that a scenario may call. */
export interface ScenarioHost {
  readonly act: (act: LabAction) => void;
  /** All members, running or not, in ascending order. */
  readonly members: () => readonly PeerId[];
  readonly isUp: (peer: PeerId) => boolean;
  readonly nameOf: (peer: PeerId) => string;
  readonly nameOfKey: (key: PeerKey) => string;
  /**
   * Sends a JSON command to a peer. A command with a `ref` creates a message, which the checker identifies by that
   * `ref`.
   */
  readonly command: (peer: PeerId, command: ScenarioCommand) => void;
  /** Reports a violation that the checker does not cover. */
  readonly fail: (what: string) => void;
  /** Starts stopped peers, resumes paused ones, and heals every connection. */
  readonly mend: () => void;
  readonly split: (partitioned: ReadonlySet<PeerId>) => void;
}

/** How often a flapping peer dies and returns. */
const FLAPS = 3;

export class Scenarios {
  readonly #host: ScenarioHost;
  readonly #statuses = new Map<PeerId, TracedStatus>();
  /** Per peer: the commit index, and the sequence number of the last message in its log. */
  readonly #commitIndexes = new Map<PeerId, Seq>();
  readonly #lastMessageSeqs = new Map<PeerId, Seq>();
  /** Per peer: the sequence number of the newest voter set in its log. */
  readonly #lastVoterSetSeqs = new Map<PeerId, Seq>();
  /** Provisional leaders that have given a message a provisional position. */
  readonly #placed = new Set<PeerId>();
  /** The first message is still to be sent. */
  #isOpening = false;
  /** Null until the seat race scenario runs. */
  #race: SeatRace | null = null;
  /** The condition that the current scenario is waiting for. */
  #awaited: { readonly isTrue: () => boolean; readonly resume: () => void } | null = null;

  constructor(host: ScenarioHost) {
    this.#host = host;
  }

  onTraceEvent(id: PeerId, fact: ReportedTraceEvent): void {
    switch (fact.kind) {
      case 'stands':
        if (fact.standing.established) this.#placed.delete(id);
        this.#statuses.set(id, fact.standing);
        break;
      case 'finds-final':
        this.#commitIndexes.set(id, fact.seq);
        break;
      case 'places':
        this.#placed.add(id);
        break;
      case 'logs': {
        const message = fact.cells.findLast(({ content }) => content.kind === 'message');
        if (message !== undefined) this.#lastMessageSeqs.set(id, message.seq);
        const voters = fact.cells.findLast(({ content }) => content.kind === 'voters');
        if (voters !== undefined) this.#lastVoterSetSeqs.set(id, voters.seq);
        break;
      }
      default:
        break;
    }
  }

  /** Passes a peer's output line to the seat race, if one is running. */
  onListLine(id: PeerId, line: ListOutputLine): void {
    this.#race?.track(id, line);
    this.checkAwaited();
  }

  onExit(id: PeerId): void {
    this.#statuses.delete(id);
    this.#placed.delete(id);
  }

  /** Re-evaluates the awaited condition, and resumes the scenario if it holds. */
  checkAwaited(): void {
    const awaited = this.#awaited;
    if (awaited?.isTrue() !== true) return;
    this.#awaited = null;
    awaited.resume();
  }

  /** Cancels the current scenario. */
  stop(): void {
    this.#awaited = null;
  }

  /** Sends a first message once the group is healthy, so that the user has one to follow. */
  async open(): Promise<void> {
    this.#isOpening = true;
    await this.#untilReady();
  }

  async #untilReady(): Promise<void> {
    await this.#until(() => this.#isHealthy());
    if (!this.#isOpening) return;
    this.#isOpening = false;
    const [first = 1] = this.#host.members();
    const before = this.#lastMessageSeqs.get(first) ?? 0;
    this.#host.act({ kind: 'say', peer: first, text: t.inspector.said.lunch });
    await this.#until(() => this.#isFinalAfter(first, before));
  }

  async play(scenario: Scenario): Promise<void> {
    this.stop();
    this.#host.mend();
    await this.#untilReady();
    switch (scenario) {
      case 'leader-dies':
        this.#host.act({ kind: 'kill', peer: this.#highest() });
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
    const { act, members, nameOf } = this.#host;
    const { said } = t.inspector;
    for (const peer of members()) act({ kind: 'say', peer, text: said.name(nameOf(peer)) });
  }

  /** Partitions the leader from the rest, sends messages on both sides, then heals the partition. */
  async #splitAndReunite(): Promise<void> {
    const { act, split } = this.#host;
    const { said } = t.inspector;
    const alone = this.#highest();
    split(new Set([alone]));
    await this.#until(() => this.#leader(alone) !== null);
    const next = this.#leader(alone) as PeerId;
    const before = this.#lastMessageSeqs.get(next) ?? 0;
    act({ kind: 'say', peer: alone, text: said.canYouHear });
    act({ kind: 'say', peer: next, text: said.weGoOn });
    await this.#until(
      () => this.#isFinalAfter(next, before) && this.#statuses.get(alone)?.established === false,
    );
    split(new Set());
  }

  /** Two peers send messages; then a new peer joins, catches up and sends one too. */
  async #joinLate(): Promise<void> {
    const { act, members } = this.#host;
    const { said } = t.inspector;
    const [first = 1, second = first] = members();
    const before = this.#lastMessageSeqs.get(first) ?? 0;
    act({ kind: 'say', peer: first, text: said.where });
    act({ kind: 'say', peer: second, text: said.there });
    await this.#until(() => this.#isFinalAfter(first, before));
    const known = new Set(members());
    act({ kind: 'join' });
    const newcomer = members().find((peer) => !known.has(peer));
    if (newcomer === undefined) return;
    await this.#until(() => this.#isHealthy());
    act({ kind: 'say', peer: newcomer, text: said.newHere });
  }

  /** The peer with the highest id dies and returns repeatedly. */
  async #flap(): Promise<void> {
    const peer = this.#highest();
    for (let times = 0; times < FLAPS; times++) {
      this.#host.act({ kind: 'kill', peer });
      await this.#until(() => this.#leader(peer) !== null && !this.#host.isUp(peer));
      this.#host.act({ kind: 'start', peer });
      await this.#until(() => this.#isHealthy());
    }
  }

  /** Kills the peers one by one, highest id first. The survivor sends a message, and then the others return. */
  async #leaveOneStanding(): Promise<void> {
    const { act, isUp, members, mend } = this.#host;
    const { said } = t.inspector;
    const [last = 1, ...others] = members();
    for (const peer of others.toReversed()) {
      act({ kind: 'kill', peer });
      await this.#until(() => !isUp(peer) && this.#hasAnyLeader());
    }
    await this.#until(() => this.#statuses.get(last)?.role === 'leader');
    act({ kind: 'say', peer: last, text: said.anybody });
    await this.#until(() => this.#placed.has(last));
    mend();
  }

  /** Adds peers one by one until the lab is full. */
  async #fillUp(): Promise<void> {
    while (this.#host.members().length < LAB_PEERS_MAX) {
      this.#host.act({ kind: 'join' });
      await this.#until(() => this.#isHealthy());
    }
  }

  /** All peers pick the same seat while the leader is killed. Afterwards each peer is asked who has the seat. */
  async #raceForSeat(): Promise<void> {
    const { act, command, fail, isUp, members, nameOfKey } = this.#host;
    const all = members();
    const leader = this.#highest();
    const race = new SeatRace(t.inspector.said.lastSeat);
    const [driver = 1] = all;
    const isEverywhere = (): boolean =>
      all.every((peer) => (this.#commitIndexes.get(peer) ?? 0) >= race.seq);
    this.#race = race;
    command(driver, { cmd: 'list', look: 'task', text: race.question, ref: race.question });
    await this.#until(isEverywhere);
    // The leader has the shortest path, so it picks first. It is killed as soon as it has persisted its own pick.
    for (const peer of all.toReversed())
      command(peer, { cmd: 'pick', message: race.list, ref: PICK_REF });
    await this.#until(() => race.clicked.has(leader));
    act({ kind: 'kill', peer: leader });
    await this.#until(() => this.#leader(leader) !== null && !isUp(leader));
    act({ kind: 'start', peer: leader });
    await this.#until(() => this.#isHealthy() && race.picks.size === all.length && isEverywhere());
    for (const peer of all) command(peer, { cmd: 'result', message: race.list });
    await this.#until(() => race.results.size === all.length);
    const [first, next] = race.agreed?.map(nameOfKey) ?? [];
    if (first === undefined || next === undefined) fail('the peers differ about who has the seat');
    else act({ kind: 'say', peer: driver, text: t.inspector.said.hasSeat(first, next) });
  }

  /** Whether all peers are running, have a final vote, and follow the one with the highest id. */
  #isHealthy(): boolean {
    const { isUp, members } = this.#host;
    const highest = this.#highest();
    return members().every((id) => {
      const status = this.#statuses.get(id);
      if (!isUp(id) || status?.established !== true || status.leader !== highest) return false;
      const isFinal = (this.#commitIndexes.get(id) ?? 0) >= (this.#lastVoterSetSeqs.get(id) ?? 0);
      return isFinal && status.voters.length === members().length;
    });
  }

  #highest(): PeerId {
    return Math.max(...this.#host.members());
  }

  #isFinalAfter(peer: PeerId, before: Seq): boolean {
    const message = this.#lastMessageSeqs.get(peer) ?? 0;
    return message > before && (this.#commitIndexes.get(peer) ?? 0) >= message;
  }

  /** The leader with a quorum, other than `except`. */
  #leader(except: PeerId): PeerId | null {
    for (const [id, { role, established }] of this.#statuses) {
      if (id !== except && role === 'leader' && established) return id;
    }
    return null;
  }

  /** Whether any peer leads, with or without a quorum. */
  #hasAnyLeader(): boolean {
    return [...this.#statuses.values()].some(({ role }) => role === 'leader');
  }

  /** Never resolves if another scenario starts first. */
  #until(isTrue: () => boolean): Promise<void> {
    if (isTrue()) return Promise.resolve();
    return new Promise((resume) => {
      this.#awaited = { isTrue, resume };
    });
  }
}
