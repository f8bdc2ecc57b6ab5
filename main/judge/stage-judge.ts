/** Judges one stage: finds the lowest seed that fails, confirms that failure, and shrinks it. */
import { availableParallelism } from 'node:os';
import type { Failure } from '../../shared/judge/failure.ts';
import type { Stage, Step } from '../../shared/judge/plan.ts';
import { drawPlan } from '../../shared/judge/stages.ts';
import { deltaDebug } from '../../shared/util/delta-debug.ts';
import type { Played, Player } from './player.ts';

/** A run has one event open at a time, so two runs for each processor keep it busy. The judge's one thread feeds no more than these. */
const RUNS_AT_ONCE = Math.min(2 * availableParallelism(), 12);
const SHRINKING_RUNS_MAX = 150;
/** A real clock shows as a timeout that never comes, so the repetition pauses this long before a deadline. */
const PAUSE_BEFORE_MS = 3_000;

export interface StageTask {
  readonly stage: Stage;
  readonly firstSeed: number;
  readonly runs: number;
  readonly onProgress: (text: string) => void;
  /** The stage is given up once this is false. */
  readonly hasTime: () => boolean;
}

export type FailedRun = Played & { readonly failure: Failure };

export interface StageResult {
  /** The runs up to the one that has failed. Fewer than wanted without a failure: the time has run out. */
  readonly runs: number;
  readonly simulatedMs: number;
  /** Shrunk and recorded. */
  readonly failed: FailedRun | null;
}

function hasFailed(played: Played): played is FailedRun {
  return played.failure !== null;
}

export async function judgeStage(player: Player, task: StageTask): Promise<StageResult> {
  const passedMs = new Map<number, number>();
  for (;;) {
    const suspect = await findLowestFailure(player, task, passedMs);
    const played = suspect && (await examine(player, suspect, task));
    if (played && !hasFailed(played)) {
      // The machine was too busy for an answer in time.
      passedMs.set(played.plan.seed, played.simulatedMs);
      continue;
    }
    const runs = played ? played.plan.seed - task.firstSeed + 1 : passedMs.size;
    const counted = [...passedMs].filter(([seed]) => played === null || seed < played.plan.seed);
    return { runs, simulatedMs: counted.reduce((sum, [, ms]) => sum + ms, 0), failed: played };
  }
}

/** The result does not depend on which run ends first: runs of lower seeds always go on. */
async function findLowestFailure(
  player: Player,
  { firstSeed, hasTime, onProgress, runs, stage }: StageTask,
  passedMs: Map<number, number>,
): Promise<FailedRun | null> {
  let lowest: FailedRun | null = null;
  let next = firstSeed;
  const isWanted = (seed: number): boolean =>
    seed < (lowest?.plan.seed ?? firstSeed + runs) && hasTime();
  const work = async (): Promise<void> => {
    for (let seed = next++; isWanted(seed); seed = next++) {
      if (passedMs.has(seed)) continue;
      const plan = drawPlan(stage, seed);
      const options = { isWanted: () => isWanted(seed) };
      let played = await player.play(plan, options);
      // One run of each stage is repeated, to see that the program gives the same answers.
      if (seed === firstSeed && !hasFailed(played))
        played = await player.play(plan, { ...options, expected: played.lines });
      if (!isWanted(seed)) return;
      if (hasFailed(played)) lowest = played;
      else passedMs.set(seed, played.simulatedMs);
      onProgress(`${passedMs.size} of ${runs} runs`);
    }
  };
  await Promise.all(Array.from({ length: RUNS_AT_ONCE }, work));
  return lowest;
}

/** Repeats a failed run with a recording, and shrinks it. Only a silence or the machine's doing can turn out to be no failure. */
async function examine(player: Player, suspect: FailedRun, task: StageTask): Promise<Played> {
  const { failure, lines, plan } = suspect;
  task.onProgress(`seed ${plan.seed} fails; looking for its cause`);
  const missesDeadline = failure.rule === 1 || failure.rule === 4;
  const [repeated, shrunk] = await Promise.all([
    player.play(plan, {
      isRecorded: true,
      expected: lines,
      ...(missesDeadline && { pauseAt: failure.at - PAUSE_BEFORE_MS }),
    }),
    shrink(player, suspect, task),
  ]);
  if (isDoubtful(suspect)) return repeated;
  if (!hasFailed(repeated) || isDoubtful(repeated)) return suspect;
  if (repeated.failure.kind !== failure.kind || shrunk === suspect) return repeated;
  const recorded = await player.play(shrunk.plan, { isRecorded: true, expected: shrunk.lines });
  return hasFailed(recorded) && !isDoubtful(recorded) ? recorded : repeated;
}

/** Whether a busy machine can cause this failure. */
function isDoubtful({ failure, hindrance }: FailedRun): boolean {
  return failure.kind === 'silent' || hindrance !== null;
}

/** Leaves out faults and writes while the run fails in the same way, until no single one can be left out. */
async function shrink(
  player: Player,
  suspect: FailedRun,
  { hasTime }: StageTask,
): Promise<FailedRun> {
  const { kind } = suspect.failure;
  // Each such run would take seconds, or prove nothing.
  if (isDoubtful(suspect) || kind === 'flood' || kind === 'unrepeatable') return suspect;
  let best = suspect;
  const passing = new Set<string>();
  let runs = 0;
  const stillFails = async (steps: readonly Step[]): Promise<boolean> => {
    const key = steps.map((step) => suspect.plan.steps.indexOf(step)).join();
    if (passing.has(key) || runs++ >= SHRINKING_RUNS_MAX || !hasTime()) return false;
    const played = await player.play({ ...suspect.plan, steps });
    if (hasFailed(played) && played.failure.kind === kind) best = played;
    else passing.add(key);
    return best === played;
  };
  if (best.steps.length < best.plan.steps.length) await stillFails(best.steps);
  for (let before: FailedRun | null = null; before !== best;) {
    before = best;
    const search = deltaDebug(best.plan.steps);
    for (let next = search.next(); next.done !== true;)
      next = search.next(await stillFails(next.value));
  }
  return best;
}
