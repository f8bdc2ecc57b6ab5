/** The grades of a class as CSV. Its columns only get additions, at the end. */
import Papa from 'papaparse';
import type { Stage } from '../../../shared/judge/plan.ts';
import type { Verdict } from '../verdict.ts';
import type { Grade } from './submission-judge.ts';

/** A spreadsheet takes such a cell for a formula, a number or a date. With an apostrophe before it, it stays text. */
const NOT_TEXT = /^\s*[=+@-]|^[\t\r]|^\s*\d[\d\s.,:/eE%+-]*$/;
/** A spreadsheet keeps every digit of such a number. */
const PLAIN_NUMBER = /^[1-9]\d{0,14}$/;

/** Why a submission is not judged, or lacks its first missing point; empty if it has all. */
export function remarkOf({ error, notJudged, stages }: Verdict): string {
  const { failure, stage } = stages.find((one) => one.failure !== null) ?? {};
  if (notJudged !== null || !failure) return inOneLine(error ?? '');
  // What such a program has printed depends on the moment, and the table must not.
  const isByChance = failure.kind === 'silent' || failure.kind === 'unrepeatable';
  const text = isByChance
    ? failure.text.replaceAll(/ Its standard error says:|\n {2}\|.*/g, '')
    : failure.text;
  return inOneLine(`${stage}: ${text}`);
}

function inOneLine(text: string): string {
  return text.replaceAll(/\s*\n\s*/g, ' ');
}

export function csvOf(grades: readonly Grade[], stages: readonly Stage[]): string {
  const rows = grades.map((grade) => {
    const points = [
      ...grade.stages.map(({ result }) => (result === 'passed' ? 1 : 0)),
      grade.points,
    ];
    return [
      grade.name,
      ...(grade.notJudged === null ? points : points.map(() => null)),
      remarkOf(grade),
      grade.student,
      PLAIN_NUMBER.test(grade.id ?? '') ? Number(grade.id) : grade.id,
      grade.program,
    ];
  });
  const table = Papa.unparse(
    { fields: ['name', ...stages, 'points', 'remark', 'student', 'id', 'program'], data: rows },
    { escapeFormulae: NOT_TEXT },
  );
  // Excel reads a file as UTF-8 only after a byte order mark.
  return `\ufeff${table}\r\n`;
}
