/** Judges every submission in a folder or an archive, and writes the points as CSV and JSON. No submission can stop the others. */
import { mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { excerpt, quoted } from '../../../shared/judge/wording.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { Command } from '../program-process.ts';
import { describeVerdict } from '../report.ts';
import type { Examination, Observer } from '../verdict.ts';
import { Builder } from './build.ts';
import { csvOf } from './points-table.ts';
import { withScratchFolder } from './scratch-folder.ts';
import { type Grade, judgeSubmission } from './submission-judge.ts';
import { listSubmissions, type Submission } from './submissions.ts';
import { unpackClass } from './unpack.ts';

const SUBMISSION_MINUTES_MAX = 15;

export interface ClassTask {
  /** The class's folder or archive. */
  readonly classPath: string;
  /** Null: the judge chooses each submission's program. */
  readonly command: Omit<Command, 'cwd'> | null;
  readonly examination: Examination;
  /** The best Node that the judge knows of. */
  readonly node: string;
  /** The texts of the starters. */
  readonly starters: readonly string[];
}

export interface ClassObserver {
  readonly onProgress: (text: string) => void;
  readonly onGrade: (grade: Grade) => void;
}

export function judgeClass(
  task: ClassTask,
  { onGrade, onProgress }: ClassObserver,
): Promise<Result<readonly Grade[], string>> {
  const { out, stages } = task.examination;
  return withSubmissions(task, async (submissions) => {
    const builder = new Builder(task.node);
    const grades: Grade[] = [];
    for (const [index, submission] of submissions.entries()) {
      const own = join(out, 'submissions', submission.name);
      mkdirSync(own, { recursive: true });
      // The page of a stage that failed in an earlier judging must not be handed back.
      for (const stage of stages) rmSync(join(own, `${stage}.html`), { force: true });
      const place = `${index + 1} of ${submissions.length}, ${excerpt(submission.name)}`;
      const grade = await judgeSubmission(submission, {
        ...task,
        builder,
        examination: { ...task.examination, out: own },
        observer: { onProgress: (text) => onProgress(`${place}: ${text}`), onStage: () => {} },
        minutesMax: SUBMISSION_MINUTES_MAX,
      });
      grades.push(grade);
      // Written after each submission, so that an interruption loses none.
      const head = grade.program === null ? '' : `The program is ${quoted(grade.program)}.\n`;
      writeFileSync(join(own, 'report.txt'), head + describeVerdict(grade));
      writeFileSync(join(out, 'points.json'), `${JSON.stringify(grades, null, 2)}\n`);
      writeFileSync(join(out, 'points.csv'), csvOf(grades, stages));
      onGrade(grade);
    }
    return ok(grades);
  });
}

/** Judges the submission with this name, student or id. It has no time limit, and the files of the points stay as they are. */
export function judgeOnly(
  task: ClassTask,
  name: string,
  observer: Observer,
): Promise<Result<Grade, string>> {
  return withSubmissions(task, async (submissions) => {
    const named = submissions.filter((one) => one.name === name);
    const [submission, ...others] =
      named.length > 0
        ? named
        : submissions.filter(({ id, student }) => student === name || id === name);
    if (submission === undefined || others.length > 0)
      return err(
        `${task.classPath} has ${submission ? 'more than one' : 'no'} submission ${quoted(name)}. Take its name from the first column of points.csv.`,
      );
    const builder = new Builder(task.node);
    return ok(
      await judgeSubmission(submission, { ...task, builder, observer, minutesMax: Infinity }),
    );
  });
}

function withSubmissions<T>(
  { classPath, examination }: ClassTask,
  use: (submissions: readonly Submission[]) => Promise<Result<T, string>>,
): Promise<Result<T, string>> {
  return withScratchFolder(async (scratch) => {
    const folder = statSync(classPath).isDirectory()
      ? ok(classPath)
      : await unpackClass(classPath, scratch);
    if (!folder.ok) return folder;
    const submissions = listSubmissions(folder.value, examination.out);
    return submissions.length > 0
      ? use(submissions)
      : err(`${classPath} has no submissions. It needs one folder or file for each.`);
  });
}
