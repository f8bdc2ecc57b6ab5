/**
 * Checks what the playground says about random runs against the simulator's own state: the processes, the blocked
 * directions and each core's role. `EXPLANATION_SEEDS=5000` tries more runs.
 */
import { describe, expect, test } from 'vitest';
import type { PeerId } from '../model.ts';
import type { Epoch } from '../protocol/types.ts';
import { isQuorum } from '../sim/checkers.ts';
import type { Host } from '../sim/host.ts';
import { InteractiveRun } from '../sim/interactive.ts';
import type { SimAction } from '../sim/operations.ts';
import { must } from '../util/assert.ts';
import { Random } from '../util/random.ts';
import { isCalmAt } from './calm.ts';
import { type TracedElection, electionsIn } from './elections.ts';
import { TraceTimeline, snapshotAt } from './timeline.ts';

const SEEDS = Number(process.env['EXPLANATION_SEEDS'] ?? 12);
const ACTS = 8;
/** How long a group gets to come to rest; longer than the waits of these runs. */
const REST_MS = 40_000;
/** How long a calm group is watched for a change. */
const WATCHED_MS = 4_000;

/** A peer as the simulator has it. */
interface Truth {
  readonly state: Host['state'];
  readonly role: string;
  readonly leader: PeerId | null;
  /** The epoch that it leads. */
  readonly leads: number | null;
  /** The other voters that run, and to which no direction is blocked. */
  readonly reached: readonly PeerId[];
  readonly hasQuorum: boolean;
  readonly promised: Epoch;
  /** It follows its leader through another peer. */
  readonly isDetour: boolean;
  /** It still counts on a leader that has been slow lately. */
  readonly isPatient: boolean;
}

interface Moment {
  readonly at: number;
  readonly peers: readonly Truth[];
}

function truthOf(run: InteractiveRun, host: Host): Truth {
  const { role, voterSets } = host.replica?.inspect() ?? { voterSets: host.disk.voterSets() };
  const voters = voterSets.at(-1)?.voters ?? [];
  const reached = run.hosts
    .filter((other) => other !== host && voters.some(({ id }) => id === other.id))
    .filter(
      (other) => other.state === 'up' && run.network.pairOf(host, other)?.ab.blocked === false,
    )
    .map(({ id }) => id);
  const isThere = ({ id }: { id: PeerId }): boolean => id === host.id || reached.includes(id);
  const isLeader = role?.kind === 'leading' || role?.kind === 'leading-provisionally';
  return {
    state: host.state,
    role: role?.kind ?? 'down',
    leader: isLeader ? host.id : role !== undefined && 'leader' in role ? role.leader : null,
    leads: role?.kind === 'leading' ? role.epoch.number : null,
    reached,
    isDetour: role?.kind === 'following' && role.via !== null,
    isPatient: host.replica?.status().isNetworkSlow === true,
    promised: host.replica?.inspect().promised ?? host.disk.promised,
    hasQuorum: host.state === 'up' && isQuorum(voters, isThere),
  };
}

/** A fault or a repair. Half of them hit the highest peer, so that it is flaky. */
function drawAct(random: Random, { hosts, network }: InteractiveRun): SimAction {
  const all = hosts.map(({ index }) => index);
  const host = random.chance(0.5) ? hosts.length - 1 : random.pick(all);
  const { state } = must(hosts[host], 'a host');
  if (state === 'down') return { kind: 'start', host };
  if (state === 'paused' && random.chance(0.8)) return { kind: 'resume', host };
  const b = random.pick(all.filter((index) => index !== host));
  const side = all.filter((index) => index === host || random.chance(0.25));
  const rest = all.filter((index) => !side.includes(index));
  const isBlocked = network.pairOf(hosts[host] as Host, hosts[b] as Host)?.ab.blocked === true;
  return random.pick<SimAction>([
    { kind: 'crash', host, power: false, survivors: 0 },
    { kind: 'pause', host },
    { kind: 'split', sides: isBlocked || rest.length === 0 ? [all] : [rest, side] },
    { kind: isBlocked ? 'mend' : 'cut', a: host, b },
    { kind: isBlocked ? 'mend' : 'cut', a: host, b },
    { kind: 'say', host, text: 'hello' },
  ]);
}

function play(seed: number) {
  const random = new Random(seed);
  const timeline = new TraceTimeline();
  const names = Array.from({ length: random.pick([2, 3, 3, 4, 5, 5, 5, 8]) }, (_, i) => `${i + 1}`);
  const run = new InteractiveRun({ seed, names }, timeline.apply);
  const history: Moment[] = [];
  /** The times of the actions that met a calm group. */
  const fromCalm: number[] = [];
  const acts: number[] = [];
  let restless = 0;
  const observe = (): void => {
    history.push({ at: run.now, peers: run.hosts.map((host) => truthOf(run, host)) });
  };
  const runFor = (ms: number): void => {
    const until = run.now + ms;
    while (run.nextAt <= until) {
      run.runNextEvent();
      const { peers } = history.at(-1) as Moment;
      if (run.hosts.some((host, i) => roleOf(host) !== `${peers[i]?.role} ${peers[i]?.leader}`))
        observe();
    }
    run.runTo(until);
  };
  const roleOf = (host: Host): string => {
    const role = host.replica?.inspect().role;
    return `${role?.kind ?? 'down'} ${host.replica?.leader ?? null}`;
  };
  observe();
  runFor(1_500);
  for (let i = 0; i < ACTS; i++) {
    const act = drawAct(random, run);
    run.act(act);
    observe();
    acts.push(run.now);
    if (random.chance(0.6)) {
      runFor(1 + random.unit() * random.pick([200, 1_500]));
      continue;
    }
    const limit = run.now + REST_MS;
    do runFor(200);
    while (!isCalmAt(timeline, run.now) && run.now < limit);
    // Some sets of cut links keep a peer asking to lead or to vote for ever.
    if (!isCalmAt(timeline, run.now)) {
      restless += 1;
      continue;
    }
    const calmAt = run.now;
    runFor(WATCHED_MS);
    if (hasEviction(timeline, calmAt, run.now)) continue;
    const changes = history.filter(({ at }) => at > calmAt);
    expect(changes, `roles change after the calm at ${calmAt}`).toEqual([]);
    expect(timeline.narrative.filter(({ at }) => at > calmAt)).toEqual([]);
    fromCalm.push(run.now);
  }
  return { timeline, history, fromCalm, restless, acts, until: run.now };
}

/** A calm group still evicts a voter that stays away for half a minute, which changes its quorum. */
function hasEviction({ narrative }: TraceTimeline, from: number, until: number): boolean {
  return narrative.some(
    ({ at, kind }) => kind === 'voters-changed' && at > from && at <= until + 500,
  );
}

type Played = ReturnType<typeof play>;

function checkCause({ acts, fromCalm, history, timeline }: Played, election: TracedElection): void {
  const { at, from, winner } = election;
  const { events, loss, reason } = must(election.cause, 'a traced winner has a cause');
  const states = (peer: PeerId, matches: (when: number) => boolean): Truth[] =>
    history.flatMap((moment) => (matches(moment.at) ? (moment.peers[peer - 1] ?? []) : []));
  const before = (peer: PeerId, time: number) => states(peer, (when) => when < time).at(-1);
  const since = (peer: PeerId, time: number) => states(peer, (when) => when >= time)[0];
  const followed = states(winner, (when) => when < at).filter(({ role }) =>
    role.startsWith('foll'),
  );

  for (const event of events) if (event.kind !== 'voters-changed') expect(acts).toContain(event.at);
  // An action on a calm group is the only possible cause until the next one.
  const lastAct = acts.findLast((when) => when <= at) ?? -1;
  if (fromCalm.includes(lastAct) && !hasEviction(timeline, lastAct, at)) {
    expect(from).toBeGreaterThanOrEqual(lastAct);
    if (events.length > 0) expect(from).toBe(lastAct);
  }
  const times = events.map((event) => event.at);
  if (loss !== null) expect(followed.map(({ leader }) => leader)).toContain(loss.leader);
  if (loss?.kind === 'closed')
    expect(states(loss.leader, (when) => when < at).map(({ state }) => state)).toContain('down');
  switch (reason.kind) {
    case 'started':
      expect(before(winner, times[0] ?? 0)?.state ?? 'down').toBe('down');
      expect(
        states(winner, (when) => when >= from && when < at).map(({ role }) => role),
      ).not.toContain('following');
      break;
    case 'woke':
      expect(before(winner, from)?.state).toBe('paused');
      break;
    case 'alone':
      expect(since(winner, at)?.hasQuorum).toBe(false);
      break;
    case 'back':
      if (events[0]?.kind === 'voters-changed') break;
      expect([before(winner, from)?.hasQuorum, since(winner, from)?.hasQuorum]).toEqual([
        false,
        true,
      ]);
      break;
    case 'takeover':
      expect(reason.leader).toBeLessThan(winner);
      expect(followed.findLast(({ role }) => role === 'following')?.leader).toBe(reason.leader);
      break;
    case 'stopped':
      expect(since(reason.peer, times[0] ?? 0)?.state).not.toBe('up');
      break;
    case 'no-quorum':
      expect(
        times.map((time) => ({
          had: before(reason.peer, time)?.hasQuorum,
          ...since(reason.peer, time),
        })),
      ).toContainEqual(
        expect.objectContaining({ had: true, hasQuorum: false, reached: reason.reached }),
      );
      break;
    case 'unreachable':
      if (followed.at(-1)?.isDetour === true) break;
      expect(
        times.some((time) => since(winner, time)?.reached.includes(reason.peer) === false),
      ).toBe(true);
      break;
    case 'outbid': {
      const led = states(winner, (when) => when < at).findLast(({ leads }) => leads !== null);
      const rivals = history
        .filter((moment) => moment.at <= at)
        .flatMap(({ peers }) => peers.map(({ promised }) => promised))
        .filter(({ leader }) => leader !== winner);
      expect(rivals.some(({ number }) => number >= (led?.leads ?? Infinity))).toBe(true);
      break;
    }
    case 'given-up':
      expect(events).toEqual([]);
  }
  if ('peer' in reason && !reason.isCandidate) expect(loss?.leader).toBe(reason.peer);
}

/** "Leads for now" is shown exactly while the core leads provisionally, except in the round trip after a pause. */
function checkActivities({ history, timeline }: Played): void {
  for (const [index, { at, peers }] of history.entries()) {
    if (history[index + 1]?.at === at) continue;
    for (const [i, { isPatient, role, state }] of peers.entries()) {
      const { doing } = snapshotAt(must(timeline.lanes[i], 'a lane'), at) ?? {};
      const isProvisional = state === 'up' && role === 'leading-provisionally';
      const hasJustThawed = history.some(
        (moment, k) =>
          moment.peers[i]?.state === 'paused' &&
          moment.at < at &&
          (history[k + 1]?.at ?? 0) > at - 1_500,
      );
      if (isProvisional && (doing === 'seeks' ? hasJustThawed : doing === 'follows' && isPatient))
        continue;
      expect([doing === 'leads-for-now', doing === 'leads'], `peer ${i + 1} at ${at}`).toEqual([
        isProvisional,
        state === 'up' && role === 'leading',
      ]);
    }
  }
}

/** Each epoch that a core has led has one election, at the time at which it began. */
function checkEpochs({ history }: Played, elections: readonly TracedElection[]): void {
  const epochs = new Map<string, number>();
  for (const { at, peers } of history) {
    for (const [i, { leads }] of peers.entries()) {
      if (leads !== null && !epochs.has(`${leads} ${i}`)) epochs.set(`${leads} ${i}`, at);
    }
  }
  const won = elections.filter(({ established }) => established).map(({ at }) => at);
  expect(won).toEqual([...epochs.values()]);
}

describe('every explanation agrees with the simulator', () => {
  const reasons: string[] = [];
  let calms = 0;
  let restless = 0;

  test.for(Array.from({ length: SEEDS }, (_, i) => i + 1))('in run %i', (seed) => {
    const played = play(seed);
    const elections = electionsIn(played.timeline, played.until);
    checkEpochs(played, elections);
    checkActivities(played);
    for (const election of elections) checkCause(played, election);
    reasons.push(...elections.map(({ cause }) => cause?.reason.kind ?? ''));
    calms += played.fromCalm.length;
    restless += played.restless;
  });

  test('and the runs come to rest, have every usual cause, and hardly any that is unknown', () => {
    expect(restless).toBeLessThan(calms / 100);
    const usual = ['started', 'back', 'takeover', 'stopped', 'no-quorum', 'unreachable'];
    expect(reasons).toEqual(expect.arrayContaining(usual));
    expect(reasons.filter((kind) => kind === 'given-up').length).toBeLessThan(reasons.length / 200);
  });
});
