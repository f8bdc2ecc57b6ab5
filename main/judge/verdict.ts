/** Judges one program, stage by stage. The verdict is what `--json` prints, so its fields only get additions. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Failure } from '../../shared/judge/failure.ts';
import type { Happening } from '../../shared/judge/fault-schedule.ts';
import type { Stage } from '../../shared/judge/plan.ts';
import { DEFAULT_RUNS } from '../../shared/judge/stages.ts';
import { pageWithRecording, serializeRecording } from '../../shared/trace/recording.ts';
import { commandLineOf } from './command-line.ts';
import { Player } from './player.ts';
import type { Command } from './program-process.ts';
import { type FailedRun, judgeStage } from './stage-judge.ts';
import { startTimeLimit } from './time-limit.ts';

/** The folder of the bundle has the playground's beside it, in dist/ and in the package. */
const PLAYGROUND = join(dirname(fileURLToPath(import.meta.url)), '..', 'playground', 'index.html');

export interface Examination {
  readonly stages: readonly Stage[];
  readonly seed: number;
  /** Null for each stage's default. */
  readonly runs: number | null;
  /** The folder for the diagrams. */
  readonly out: string;
}

export interface ReportedFailure extends Failure {
  readonly seed: number;
  readonly peerCount: number;
  readonly faults: number;
  readonly writes: number;
  readonly story: readonly Happening[];
  /** The path of the page that shows the run; null if it could not be written. */
  readonly diagram: string | null;
  readonly repeat: string;
}

export interface StageVerdict {
  readonly stage: Stage;
  /** `unusable`: the program has not kept to the lines. `skipped`: it was unusable from the start, or out of time. */
  readonly result: 'passed' | 'failed' | 'unusable' | 'skipped';
  readonly runs: number;
  readonly simulatedSeconds: number;
  readonly failure: ReportedFailure | null;
}

/** Why a program gets no points, and no 0 either: the cause may lie outside the student's work. */
export interface NotJudged {
  readonly reason:
    | 'missing-tool'
    | 'no-program'
    | 'ambiguous'
    | 'unreadable'
    | 'busy'
    | 'out-of-time'
    | 'judge-failed';
  readonly text: string;
}

export interface Verdict {
  /** The number of stages that have passed. It is no grade unless `notJudged` is null. */
  readonly points: number;
  readonly stages: readonly StageVerdict[];
  /** Why the program could not be judged, or not to the end. */
  readonly error: string | null;
  readonly notJudged: NotJudged | null;
}

export interface Candidate {
  readonly command: Command;
  /** The judge's arguments that name this program, for the command that repeats a run. */
  readonly naming: readonly string[];
}

export interface Observer {
  readonly onProgress: (text: string) => void;
  readonly onStage: (verdict: StageVerdict) => void;
}

/** `problem` is a text if it is the program's doing. */
export function verdictOf(
  wanted: readonly Stage[],
  judged: readonly StageVerdict[],
  problem: string | NotJudged | null,
): Verdict {
  const skipped = wanted.slice(judged.length).map((stage): StageVerdict => ({
    stage,
    result: 'skipped',
    runs: 0,
    simulatedSeconds: 0,
    failure: null,
  }));
  const points = judged.filter(({ result }) => result === 'passed').length;
  const stages = [...judged, ...skipped];
  return problem === null || typeof problem === 'string'
    ? { points, stages, error: problem, notJudged: null }
    : { points, stages, error: `Not judged: ${problem.text}`, notJudged: problem };
}

export async function judgeProgram(
  { command, naming }: Candidate,
  examination: Examination,
  observer: Observer,
  minutesMax = Infinity,
): Promise<Verdict> {
  const { stages, seed } = examination;
  const hasTime = startTimeLimit(minutesMax * 60_000);
  const player = new Player(command);
  const judged: StageVerdict[] = [];
  try {
    const probed = await player.probe();
    if (probed.hindrance !== null)
      return verdictOf(stages, [], { reason: 'busy', text: probed.hindrance });
    if (probed.failure !== null) return verdictOf(stages, [], probed.failure.text);
    for (const stage of stages) {
      const wanted = examination.runs ?? DEFAULT_RUNS[stage];
      const { failed, runs, simulatedMs } = await judgeStage(player, {
        stage,
        firstSeed: seed,
        runs: wanted,
        onProgress: (text) => observer.onProgress(`${stage}: ${text}`),
        hasTime,
      });
      if (failed === null && runs < wanted)
        return verdictOf(stages, judged, {
          reason: 'out-of-time',
          text: `After ${minutesMax} minutes the program was still in the stage ${stage}. Judge it alone with --only, which has no such limit.`,
        });
      if (failed?.hindrance)
        return verdictOf(stages, judged, { reason: 'busy', text: failed.hindrance });
      const failure = failed && report(failed, naming, examination.out);
      const result = failure === null ? 'passed' : failure.rule === null ? 'unusable' : 'failed';
      const verdict = {
        stage,
        result,
        runs,
        simulatedSeconds: simulatedMs / 1_000,
        failure,
      } as const;
      judged.push(verdict);
      observer.onStage(verdict);
      // Every stage begins with an election.
      if (result === 'unusable' && stage === 'elect') break;
    }
    return verdictOf(stages, judged, null);
  } finally {
    player.close();
  }
}

function report(failed: FailedRun, naming: readonly string[], out: string): ReportedFailure {
  const { failure, plan, steps, story } = failed;
  const writes = steps.filter(({ action }) => action.kind === 'write').length;
  return {
    ...failure,
    seed: plan.seed,
    peerCount: plan.peers.length,
    faults: steps.length - writes,
    writes,
    story,
    diagram: writeDiagram(failed, out),
    repeat: commandLineOf([
      '--stage',
      plan.stage,
      '--seed',
      String(plan.seed),
      '--runs',
      '1',
      ...naming,
    ]),
  };
}

/** A package that was built without the playground gets the bare recording, which any playground opens. */
function writeDiagram({ events, plan }: FailedRun, out: string): string | null {
  if (events.length === 0) return null;
  const hasPage = existsSync(PLAYGROUND);
  const path = join(out, `${plan.stage}.${hasPage ? 'html' : 'jsonl'}`);
  try {
    mkdirSync(out, { recursive: true });
    writeFileSync(
      path,
      hasPage
        ? pageWithRecording(readFileSync(PLAYGROUND, 'utf8'), events)
        : serializeRecording(events),
    );
    return path;
  } catch (error) {
    process.stderr.write(`The diagram could not be written: ${(error as Error).message}\n`);
    return null;
  }
}
