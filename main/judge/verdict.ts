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

export interface Verdict {
  /** The number of stages that have passed. */
  readonly points: number;
  readonly stages: readonly StageVerdict[];
  /** Why the program could not be judged, or not to the end. */
  readonly error: string | null;
}

export interface Observer {
  readonly onProgress: (text: string) => void;
  readonly onStage: (verdict: StageVerdict) => void;
}

export function verdictOf(
  wanted: readonly Stage[],
  judged: readonly StageVerdict[],
  error: string | null,
): Verdict {
  const skipped = wanted.slice(judged.length).map((stage): StageVerdict => ({
    stage,
    result: 'skipped',
    runs: 0,
    simulatedSeconds: 0,
    failure: null,
  }));
  const points = judged.filter(({ result }) => result === 'passed').length;
  return { points, stages: [...judged, ...skipped], error };
}

export async function judgeProgram(
  command: Command,
  examination: Examination,
  observer: Observer,
  minutesMax = Infinity,
): Promise<Verdict> {
  const { stages, seed } = examination;
  const deadline = performance.now() + minutesMax * 60_000;
  const player = new Player(command);
  const judged: StageVerdict[] = [];
  try {
    const problem = await player.probe();
    if (problem !== null) return verdictOf(stages, [], problem.text);
    for (const stage of stages) {
      const wanted = examination.runs ?? DEFAULT_RUNS[stage];
      const { failed, runs, simulatedMs } = await judgeStage(player, {
        stage,
        firstSeed: seed,
        runs: wanted,
        onProgress: (text) => observer.onProgress(`${stage}: ${text}`),
        hasTime: () => performance.now() < deadline,
      });
      if (failed === null && runs < wanted)
        return verdictOf(
          stages,
          judged,
          `The program is too slow: after ${minutesMax} minutes it was still in the stage ${stage}. Judge it alone, which has no such limit.`,
        );
      const failure = failed && report(failed, command, examination.out);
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

function report(failed: FailedRun, { args, file }: Command, out: string): ReportedFailure {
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
      '--',
      file,
      ...args,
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
