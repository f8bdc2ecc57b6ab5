/** Judges one submission: copies it, chooses and builds its program, and runs that. Whatever happens, the result is a grade. */
import { mkdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { excerpt } from '../../../shared/judge/wording.ts';
import { type Command, killAllPrograms } from '../program-process.ts';
import {
  type Examination,
  judgeProgram,
  type Observer,
  type Verdict,
  verdictOf,
} from '../verdict.ts';
import type { Builder } from './build.ts';
import { ambiguityOf, chooseProgram } from './choose-program.ts';
import { placeCommand } from './given-command.ts';
import { languageOf, type Source } from './languages.ts';
import { missingToolIn } from './missing-tools.ts';
import { withScratchFolder } from './scratch-folder.ts';
import type { Submission } from './submissions.ts';
import { copySubmission } from './unpack.ts';

/** The choice of a program compares all sources with each other, and holds them in memory. */
const SOURCES_MAX = 500;
const SOURCE_BYTES_MAX = 2_000_000;

export type Grade = Pick<Submission, 'name' | 'student' | 'id'> & Judged;

interface Judged extends Verdict {
  /** The main file that the judge has chosen; null if it has chosen none. */
  readonly program: string | null;
}

export interface SubmissionTask {
  /** The class's folder or archive, as a repeating command names it. */
  readonly classPath: string;
  /** Null: the judge chooses the program. */
  readonly command: Omit<Command, 'cwd'> | null;
  readonly examination: Examination;
  readonly observer: Observer;
  readonly minutesMax: number;
  readonly builder: Builder;
  /** The texts of the starters. */
  readonly starters: readonly string[];
}

export async function judgeSubmission(
  submission: Submission,
  task: SubmissionTask,
): Promise<Grade> {
  const { id, name, student } = submission;
  const judged = await withScratchFolder((scratch) =>
    judgeCopy(submission, task, scratch).finally(killAllPrograms),
  ).catch((error: unknown): Judged => {
    const text = `The judge itself has failed: ${excerpt(String(error))}`;
    return {
      ...verdictOf(task.examination.stages, [], { reason: 'judge-failed', text }),
      program: null,
    };
  });
  return { name, student, id, ...judged };
}

async function judgeCopy(
  submission: Submission,
  task: SubmissionTask,
  scratch: string,
): Promise<Judged> {
  const { builder, command, examination, starters } = task;
  const unrun = (
    problem: Parameters<typeof verdictOf>[2],
    program: string | null = null,
  ): Judged => ({
    ...verdictOf(examination.stages, [], problem),
    program,
  });
  const folder = join(scratch, 'copy');
  mkdirSync(folder);
  const copy = await copySubmission(submission.parts, folder);
  if (!copy.ok) return unrun({ reason: 'unreadable', text: copy.error });
  const { files, omissions } = copy.value;
  const place = { files, folder, out: join(scratch, 'built') };
  if (files.length === 0 && omissions.length === 0) return unrun('The submission has no files.');
  if (command !== null) {
    const verdict = await run(placeCommand(command, submission, place), submission, task);
    const [text] = omissions;
    return text !== undefined && hasNotAnswered(verdict)
      ? unrun({ reason: 'unreadable', text })
      : { ...verdict, program: null };
  }
  const chosen = chooseProgram({ files, omissions, sources: readSources(folder, files) }, starters);
  if (!chosen.ok) return unrun(chosen.error);
  const { companions, compiled, main, spares, versions } = chosen.value;
  const judge = async (main: Source): Promise<Judged> => {
    const built = await builder.build({ main, companions, spares }, place);
    if (!built.ok) return unrun(built.error, main.path);
    return { ...(await run(built.value, submission, task)), program: main.path };
  };
  const first = await judge(main);
  // Node runs less of TypeScript than `tsc` compiles.
  const judged = compiled !== null && hasNotAnswered(first) ? await judge(compiled) : first;
  const lacksPoints = judged.notJudged === null && judged.points < examination.stages.length;
  return lacksPoints && versions.length > 0
    ? unrun(ambiguityOf([main, ...versions].map(({ path }) => path)))
    : judged;
}

function hasNotAnswered({ error, stages }: Verdict): boolean {
  return error !== null && stages.every(({ result }) => result === 'skipped');
}

async function run(command: Command, { name }: Submission, task: SubmissionTask): Promise<Verdict> {
  const { classPath, command: given, examination, minutesMax, observer } = task;
  const only = name.startsWith('-') ? [`--only=${name}`] : ['--only', name];
  const naming = [
    '--class',
    classPath,
    ...only,
    ...(given === null ? [] : ['--', given.file, ...given.args]),
  ];
  const verdict = await judgeProgram({ command, naming }, examination, observer, minutesMax);
  if (verdict.notJudged !== null) return verdict;
  const crash = verdict.stages.find(({ failure }) => failure?.kind === 'ended')?.failure?.text;
  const text = verdict.error ?? crash ?? '';
  // The judge or the lecturer has written the command, so a fault in it is not the student's.
  const missing = text.startsWith('The program could not be started')
    ? ({ reason: 'missing-tool', text: text.replaceAll(command.cwd, 'the submission') } as const)
    : missingToolIn(text);
  return missing === null
    ? verdict
    : verdictOf(examination.stages, hasNotAnswered(verdict) ? [] : verdict.stages, missing);
}

/** The topmost sources. A file with a zero byte is left out: an executable may be named `run`. */
function readSources(folder: string, files: readonly string[]): readonly Source[] {
  return files
    .flatMap((path) => {
      const language = languageOf(path);
      return language && statSync(join(folder, path)).size <= SOURCE_BYTES_MAX
        ? [{ path, language }]
        : [];
    })
    .sort((a, b) => a.path.split('/').length - b.path.split('/').length)
    .slice(0, SOURCES_MAX)
    .map((source) => ({ ...source, text: readFileSync(join(folder, source.path), 'utf8') }))
    .filter(({ text }) => !text.includes('\0'));
}
