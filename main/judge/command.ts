/** `lockstep judge`: options, output, signals and the exit code. */
import { constants } from 'node:os';
import { join } from 'node:path';
import { counted, excerpt } from '../../shared/judge/wording.ts';
import { judgeClass, judgeOnly } from './class/class-judge.ts';
import { remarkOf } from './class/points-table.ts';
import { type Call, parseCall, splitArguments, USAGE } from './options.ts';
import { killAllPrograms } from './program-process.ts';
import { Progress } from './progress.ts';
import { describeEnd, describeStage } from './report.ts';
import { STARTER_TEXTS, writeStarter } from './starter.ts';
import { findTool, typeScriptTool } from './tools.ts';
import { judgeProgram, type Observer, type Verdict, verdictOf } from './verdict.ts';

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

/** `node` is the Node for the programs in TypeScript and JavaScript. */
export async function runJudge(argv: readonly string[], node: string): Promise<number> {
  const output = new Output(splitArguments(argv).own.includes('--json'));
  const parsed = parseCall(argv);
  if (!parsed.ok) return output.refuse(`${parsed.error}\nRun with --help for all options.`);
  process.on('exit', killAllPrograms);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => process.exit(128 + constants.signals[signal]));
  // The reader has gone, as `head` does.
  process.stdout.on('error', () => process.exit(EXIT.unusable));
  try {
    return await perform(parsed.value, output, node);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    killAllPrograms();
    return output.refuse(`A file or folder can't be used: ${(error as Error).message}`);
  }
}

async function perform(call: Call, output: Output, node: string): Promise<number> {
  if (call.kind === 'program') return judgeOne(call, output, node);
  if (call.kind === 'class') return judgeAll(call, output, node);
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
  node: string,
): Promise<number> {
  // The `node` in the PATH may be too old for TypeScript.
  const isTypeScript = program.file === 'node' && /^[^-].*\.[cm]?ts$/.test(program.args[0] ?? '');
  const tool = typeScriptTool(node);
  const words = isTypeScript ? await findTool(tool) : ([program.file] as const);
  if (words === null) return output.refuse(`This computer has no ${tool.name}.`);
  const [file, ...options] = words;
  const command = { file, args: [...options, ...program.args], cwd: process.cwd() };
  const naming = ['--', program.file, ...program.args];
  return conclude(await judgeProgram({ command, naming }, examination, observerOf(output)), output);
}

function observerOf(output: Output): Observer {
  let failures = 0;
  return {
    onProgress: output.show,
    onStage: (stage) =>
      output.tell(describeStage(stage, stage.failure !== null && failures++ === 0)),
  };
}

/** Prints the end of one program's verdict, and returns the exit code. */
function conclude(verdict: Verdict, output: Output): number {
  output.tell(describeEnd(verdict));
  output.printJson(verdict);
  if (verdict.error !== null || verdict.stages.some(({ result }) => result === 'unusable'))
    return EXIT.unusable;
  return verdict.points === verdict.stages.length ? EXIT.passed : EXIT.failed;
}

/** A submission that fails or is not judged is a result like any other, so the exit code is 0 once all have their rows. */
async function judgeAll(
  { classPath, examination, only, program }: Extract<Call, { kind: 'class' }>,
  output: Output,
  node: string,
): Promise<number> {
  const task = { classPath, command: program, examination, node, starters: STARTER_TEXTS };
  if (only !== null) {
    const grade = await judgeOnly(task, only, observerOf(output));
    return grade.ok ? conclude(grade.value, output) : output.refuse(grade.error);
  }
  const grades = await judgeClass(task, {
    onProgress: output.show,
    onGrade: (grade) => {
      const points = `${grade.notJudged === null ? grade.points : '-'} of ${grade.stages.length}`;
      output.tell(`${points}  ${excerpt(grade.name)}  ${excerpt(remarkOf(grade))}`.trimEnd());
    },
  });
  if (!grades.ok) return output.refuse(grades.error);
  const open = grades.value.filter(({ notJudged }) => notJudged !== null).length;
  const rest = open === 0 ? '' : `, and ${open} not judged: their rows say why`;
  output.tell(
    `${counted(grades.value.length - open, 'submission')} judged${rest}. The points are in ${join(examination.out, 'points.csv')}, and beside it as JSON.`,
  );
  output.printJson(grades.value);
  return EXIT.passed;
}
