/** The judge's command line. */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { STAGES } from '../../shared/judge/plan.ts';
import { listOf, quoted } from '../../shared/judge/wording.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import type { Command } from './program-process.ts';
import type { Language } from './starter.ts';
import type { Examination } from './verdict.ts';
import { DEFAULT_RUNS } from '../../shared/judge/stages.ts';

export const USAGE = `Usage: lockstep judge [options] -- PROGRAM ARG…   judges one program
       lockstep judge --starter LANGUAGE          writes a starter: python, go or typescript
       lockstep judge --class FOLDER [options]    judges each submission in a folder or a ZIP file;
                                                  with -- PROGRAM ARG…, that runs in each one's folder
From the sources, type "npm run judge --" for "lockstep judge".

  --stage NAME   one of ${STAGES.join(', ')}; without it, all
  --seed N       the first run's seed (1)
  --runs N       the runs of each stage, each with the next seed. Without it:
                 ${STAGES.map((stage) => `${stage} ${DEFAULT_RUNS[stage]}`).join(', ')}
  --only NAME    with --class: judges this submission alone, and leaves points.csv as it is
  --json         prints the verdict as JSON
  --out FOLDER   for diagrams and points (judge-results), or for the starter (this folder)

Exit code 0: all stages pass. 1: one fails. 2: the program or the call is unusable.
The judge is no sandbox: a program can do all that you can. assignment.md has the task.`;

const LANGUAGES: Readonly<Record<string, Language>> = {
  python: 'python',
  python3: 'python',
  py: 'python',
  go: 'go',
  golang: 'go',
  typescript: 'typescript',
  ts: 'typescript',
};
const SEED_MAX = 2 ** 32 - 1;
const RUNS_MAX = 1_000_000;

const text = { type: 'string' } as const;
const flag = { type: 'boolean' } as const;
const OPTIONS = {
  stage: text,
  seed: text,
  runs: text,
  out: text,
  starter: text,
  class: text,
  only: text,
  json: flag,
  help: flag,
};

type Program = Omit<Command, 'cwd'>;

export type Call =
  | { readonly kind: 'help' }
  | { readonly kind: 'starter'; readonly language: Language; readonly folder: string }
  | { readonly kind: 'program'; readonly program: Program; readonly examination: Examination }
  | {
      readonly kind: 'class';
      /** A folder or an archive. */
      readonly classPath: string;
      readonly only: string | null;
      readonly program: Program | null;
      readonly examination: Examination;
    };

/** The program begins after `--`, or at the first word that is no option. */
export function splitArguments(argv: readonly string[]): {
  readonly own: readonly string[];
  readonly program: readonly string[];
} {
  const { tokens } = parseArgs({ args: [...argv], options: OPTIONS, strict: false, tokens: true });
  const first = tokens.find(({ kind }) => kind !== 'option');
  const end = first?.index ?? argv.length;
  return {
    own: argv.slice(0, end),
    program: argv.slice(first?.kind === 'option-terminator' ? end + 1 : end),
  };
}

export function parseCall(argv: readonly string[]): Result<Call, string> {
  const {
    own,
    program: [file, ...args],
  } = splitArguments(argv);
  let values;
  try {
    ({ values } = parseArgs({ args: [...own], options: OPTIONS }));
  } catch (error) {
    return err((error as Error).message);
  }
  if (values.help === true) return ok({ kind: 'help' });
  if (values.starter !== undefined) {
    const name = values.starter.toLowerCase();
    const language = Object.hasOwn(LANGUAGES, name) ? LANGUAGES[name] : undefined;
    if (language === undefined)
      return err(`--starter takes python, go or typescript, not ${quoted(values.starter)}.`);
    return ok({ kind: 'starter', language, folder: resolve(values.out ?? '.') });
  }
  const wanted = values.stage?.toLowerCase().replace(/^catch[_ ]?up$/, 'catch-up');
  const stages = STAGES.filter((stage) => wanted === undefined || stage === wanted);
  if (stages.length === 0)
    return err(
      `There is no stage ${quoted(values.stage ?? '')}. The stages are ${listOf(STAGES)}.`,
    );
  const seed = wholeNumber('seed', values.seed ?? '1', 0, SEED_MAX);
  if (!seed.ok) return seed;
  const runs = values.runs === undefined ? ok(null) : wholeNumber('runs', values.runs, 1, RUNS_MAX);
  if (!runs.ok) return runs;
  const examination = {
    stages,
    seed: seed.value,
    runs: runs.value,
    out: resolve(values.out ?? 'judge-results'),
  };
  const program = file === undefined ? null : { file, args };
  if (values.class !== undefined)
    return ok({
      kind: 'class',
      classPath: resolve(values.class),
      only: values.only ?? null,
      program,
      examination,
    });
  if (values.only !== undefined) return err('--only names a submission, so it needs --class.');
  if (program === null)
    return err('Name the program to judge after "--", as in: -- python3 peer.py');
  return ok({ kind: 'program', program, examination });
}

function wholeNumber(
  name: string,
  typed: string,
  min: number,
  max: number,
): Result<number, string> {
  const value = /^\d+$/.test(typed) ? Number(typed) : Number.NaN;
  return value >= min && value <= max
    ? ok(value)
    : err(`--${name} takes a whole number from ${min} to ${max}, not ${quoted(typed)}.`);
}
