/** Writes a starter: a program that has the plumbing, and passes no stage yet. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { commandLineOf } from './command-line.ts';
import go from './starters/peer.go.in?raw';
import python from './starters/peer.py.in?raw';
import typescript from './starters/peer.ts.in?raw';
import { PYTHON } from './tools.ts';

const STARTERS = {
  python: { file: 'peer.py', source: python },
  go: { file: 'peer.go', source: go },
  typescript: { file: 'peer.ts', source: typescript },
} as const;

export const STARTER_TEXTS: readonly string[] = Object.values(STARTERS).map(({ source }) => source);

export type Language = keyof typeof STARTERS;

/** Returns what to do next. It never overwrites a student's work. */
export function writeStarter(language: Language, folder: string): Result<string, string> {
  const { file, source } = STARTERS[language];
  const path = join(folder, file);
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(path, source, { flag: 'wx' });
  } catch (error) {
    const { code, message, syscall } = error as NodeJS.ErrnoException;
    return err(
      code === 'EEXIST' && syscall === 'open'
        ? `${path} exists already. Name another folder with --out.`
        : `${path} could not be written: ${message}`,
    );
  }
  const near = relative(process.cwd(), path);
  const judge = (...program: readonly string[]): string =>
    `    ${commandLineOf(['--stage', 'elect', '--', ...program])}`;
  if (language !== 'go')
    return ok(
      `Wrote ${path}. Judge its first stage with:\n\n${judge(language === 'python' ? PYTHON : 'node', near)}`,
    );
  const built = `${dirname(near)}${sep}${process.platform === 'win32' ? 'peer.exe' : 'peer'}`;
  return ok(
    `Wrote ${path}. Build it there after each change, with "go build peer.go", and judge its first stage with:\n\n${judge(built)}`,
  );
}
