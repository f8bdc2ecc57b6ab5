/** `lockstep judge`: options, output, signals and the exit code. */
import { constants } from 'node:os';
import { join } from 'node:path';
import { counted, excerpt } from '../../shared/judge/wording.ts';
import { judgeClass, remarkOf } from './class-judge.ts';
import { type Call, parseCall, splitArguments, USAGE } from './options.ts';
import { killAllPrograms } from './program-process.ts';
import { Progress } from './progress.ts';
import { describeEnd, describeStage } from './report.ts';
import { writeStarter } from './starter.ts';
import { judgeProgram, type StageVerdict, verdictOf } from './verdict.ts';

const EXIT = { passed: 0, failed: 1, unusable: 2 } as const;

class Output extends Progress {
  readonly #isJson: boolean;

  constructor(isJson: boolean) {
    super();
    this.#isJson = isJson;
  }

  /** With `--json`, standard output has the JSON alone. */
  tell(text: string): void {
    this.print(text, this.#isJson ? process.stderr : process.stdout);
  }

  printJson(value: unknown): void {
    if (this.#isJson) this.print(JSON.stringify(value));
  }

  refuse(error: string): number {
    this.print(error, process.stderr);
    this.printJson(verdictOf([], [], error));
    return EXIT.unusable;
  }
}

export async function runJudge(argv: readonly string[]): Promise<number> {
  const output = new Output(splitArguments(argv).own.includes('--json'));
  const parsed = parseCall(argv);
  if (!parsed.ok) return output.refuse(`${parsed.error}\nRun with --help for all options.`);
  process.on('exit', killAllPrograms);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => process.exit(128 + constants.signals[signal]));
  // The reader has gone, as `head` does.
  process.stdout.on('error', () => process.exit(EXIT.unusable));
  try {
    return await perform(parsed.value, output);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    killAllPrograms();
    return output.refuse(`A file or folder can't be used: ${(error as Error).message}`);
  }
}

async function perform(call: Call, output: Output): Promise<number> {
  if (call.kind === 'program') return judgeOne(call, output);
  if (call.kind === 'class') return judgeAll(call, output);
  const text =
    call.kind === 'help'
      ? ({ ok: true, value: USAGE } as const)
      : writeStarter(call.language, call.folder);
  if (!text.ok) return output.refuse(text.error);
  output.tell(text.value);
  return EXIT.passed;
}

async function judgeOne(
  { examination, program }: Extract<Call, { kind: 'program' }>,
  output: Output,
): Promise<number> {
  let failures = 0;
  const onStage = (stage: StageVerdict): void =>
    output.tell(describeStage(stage, stage.failure !== null && failures++ === 0));
  const verdict = await judgeProgram({ ...program, cwd: process.cwd() }, examination, {
    onProgress: output.show,
    onStage,
  });
  output.tell(describeEnd(verdict));
  output.printJson(verdict);
  if (verdict.error !== null || verdict.stages.some(({ result }) => result === 'unusable'))
    return EXIT.unusable;
  return failures === 0 ? EXIT.passed : EXIT.failed;
}

/** A submission that fails is a result like any other, so the exit code is 0 once all have their points. */
async function judgeAll(
  { examination, folder, program }: Extract<Call, { kind: 'class' }>,
  output: Output,
): Promise<number> {
  const grades = await judgeClass({
    folder,
    command: program,
    examination,
    progress: output,
    onGrade: (grade) =>
      output.tell(
        `${grade.points} of ${grade.stages.length}  ${excerpt(grade.name)}  ${excerpt(remarkOf(grade))}`.trimEnd(),
      ),
  });
  if (grades.length === 0)
    return output.refuse(`${folder} has no submissions. It needs one folder or file for each.`);
  output.tell(
    `${counted(grades.length, 'submission')} judged. The points are in ${join(examination.out, 'points.csv')}, and beside it as JSON.`,
  );
  output.printJson(grades);
  return EXIT.passed;
}
