/** Judges every submission in a folder, and writes the points as CSV and JSON. No submission can stop the others. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Papa from 'papaparse';
import type { Stage } from '../../shared/judge/plan.ts';
import { excerpt } from '../../shared/judge/wording.ts';
import { killAllPrograms, type Command } from './program-process.ts';
import type { Progress } from './progress.ts';
import { describeVerdict } from './report.ts';
import { commandOfSubmission, entriesIn } from './submissions.ts';
import { type Examination, judgeProgram, type Verdict, verdictOf } from './verdict.ts';

const SUBMISSION_MINUTES_MAX = 15;
/** A spreadsheet takes such a cell for a formula, a number or a date. With an apostrophe before it, it stays text. */
const NOT_TEXT = /^\s*[=+@-]|^[\t\r]|^\s*\d[\d\s.,:/eE%+-]*$/;

export type Grade = Verdict & { readonly name: string };

export interface ClassTask {
  readonly folder: string;
  /** Null: each submission's program is found by its file's name. */
  readonly command: Omit<Command, 'cwd'> | null;
  readonly examination: Examination;
  readonly progress: Progress;
  readonly onGrade: (grade: Grade) => void;
}

export async function judgeClass(task: ClassTask): Promise<readonly Grade[]> {
  const { out, stages } = task.examination;
  const names = entriesIn(task.folder).filter((name) => join(task.folder, name) !== out);
  const grades: Grade[] = [];
  for (const [index, name] of names.entries()) {
    const own = join(out, 'submissions', name);
    mkdirSync(own, { recursive: true });
    const onProgress = (text: string): void =>
      task.progress.show(`${index + 1} of ${names.length}, ${excerpt(name)}: ${text}`);
    const verdict = await judgeSubmission(
      join(task.folder, name),
      { ...task, examination: { ...task.examination, out: own } },
      onProgress,
    );
    const grade = { name, ...verdict };
    grades.push(grade);
    // Written after each submission, so that an interruption loses none.
    writeFileSync(join(own, 'report.txt'), describeVerdict(verdict));
    writeFileSync(join(out, 'points.json'), `${JSON.stringify(grades, null, 2)}\n`);
    writeFileSync(join(out, 'points.csv'), csvOf(grades, stages));
    task.onGrade(grade);
  }
  return grades;
}

async function judgeSubmission(
  path: string,
  { command, examination }: ClassTask,
  onProgress: (text: string) => void,
): Promise<Verdict> {
  const buildFolder = mkdtempSync(join(tmpdir(), 'lockstep-judge-'));
  try {
    const found = await commandOfSubmission(path, command, buildFolder);
    if (!found.ok) return verdictOf(examination.stages, [], found.error);
    return await judgeProgram(
      found.value,
      examination,
      { onProgress, onStage: () => {} },
      SUBMISSION_MINUTES_MAX,
    );
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    return verdictOf(
      examination.stages,
      [],
      `The submission can't be read: ${(error as Error).message}`,
    );
  } finally {
    killAllPrograms();
    rmSync(buildFolder, { recursive: true, force: true, maxRetries: 10 });
  }
}

/** Why a submission lacks its first missing point; empty if it has all. */
export function remarkOf({ error, stages }: Verdict): string {
  const failed = stages.find(({ failure }) => failure !== null);
  const text = failed?.failure ? `${failed.stage}: ${failed.failure.text}` : (error ?? '');
  return text.replaceAll(/\s*\n\s*/g, ' ');
}

export function csvOf(grades: readonly Grade[], stages: readonly Stage[]): string {
  const rows = grades.map((grade) => [
    grade.name,
    ...grade.stages.map(({ result }) => (result === 'passed' ? 1 : 0)),
    grade.points,
    remarkOf(grade),
  ]);
  const table = Papa.unparse(
    { fields: ['name', ...stages, 'points', 'remark'], data: rows },
    { escapeFormulae: NOT_TEXT },
  );
  // Excel reads a file as UTF-8 only after a byte order mark.
  return `\ufeff${table}\r\n`;
}
