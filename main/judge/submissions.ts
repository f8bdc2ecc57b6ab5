/** Finds the submissions in a class's folder, and the command that runs each. */
import { execFile } from 'node:child_process';
import { readdirSync, statSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { promisify } from 'node:util';
import { err, ok, type Result } from '../../shared/util/result.ts';
import type { Command } from './program-process.ts';

const isWindows = process.platform === 'win32';
export const PYTHON = isWindows ? 'py' : 'python3';
const SOURCE = /\.(?:py|go|m?[jt]s)$/i;
/** An archive that is unpacked often adds a folder or two around its files. */
const DEPTH_MAX = 3;
const BUILD_MS_MAX = 120_000;

/** Leaves out what editors, archivers and package managers add. */
export function entriesIn(folder: string): readonly string[] {
  return readdirSync(folder)
    .filter(
      (name) =>
        !/^(?:\.|__MACOSX$|__pycache__$|node_modules$|venv$|judge-results$|Thumbs\.db$|desktop\.ini$)/.test(
          name,
        ),
    )
    .sort(new Intl.Collator('en', { numeric: true }).compare);
}

/**
 * The command for a submission, which is a folder or a single file. `given` is the lecturer's command, which runs in
 * the submission's folder. A Go program is built into `buildFolder`.
 */
export async function commandOfSubmission(
  path: string,
  given: Omit<Command, 'cwd'> | null,
  buildFolder: string,
): Promise<Result<Command, string>> {
  const isFolder = statSync(path).isDirectory();
  if (!isFolder && /\.(?:zip|gz|tgz|7z|rar)$/i.test(path))
    return err('This is an archive. Unpack it into a folder first.');
  if (given !== null)
    return isFolder
      ? ok({ ...given, cwd: withoutWrappers(path) })
      : err('This is a file. With a command, each submission must be a folder.');
  const sources = isFolder
    ? sourcesIn(path, DEPTH_MAX)
    : [path].filter((file) => SOURCE.test(file));
  const named = sources.filter((file) => /^peer\.\w+$/i.test(basename(file)));
  const [main, ...others] = named.length > 0 ? named : sources;
  if (main === undefined || others.length > 0)
    return err(
      `There is ${main === undefined ? 'no' : 'more than one'} program. Hand in one peer.py, peer.go, peer.ts or peer.js.`,
    );
  const cwd = dirname(main);
  const extension = extname(main).toLowerCase();
  if (extension !== '.go')
    return ok({ file: extension === '.py' ? PYTHON : process.execPath, args: [main], cwd });
  const files = sources.filter((file) => dirname(file) === cwd && /(?<!_test)\.go$/.test(file));
  const file = join(buildFolder, isWindows ? 'peer.exe' : 'peer');
  try {
    await promisify(execFile)('go', ['build', '-o', file, ...files], {
      cwd,
      timeout: BUILD_MS_MAX,
    });
    return ok({ file, args: [], cwd });
  } catch (error) {
    const { code, stderr } = error as { readonly code?: unknown; readonly stderr?: string };
    return err(
      code === 'ENOENT'
        ? 'This computer has no "go". Install Go.'
        : `"go build" has failed:\n${stderr?.trim()}`,
    );
  }
}

function sourcesIn(folder: string, depth: number): readonly string[] {
  return entriesIn(folder).flatMap((name) => {
    const path = join(folder, name);
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true)
      return SOURCE.test(name) ? [path] : [];
    return depth > 0 ? sourcesIn(path, depth - 1) : [];
  });
}

function withoutWrappers(folder: string, depth = DEPTH_MAX): string {
  const [only, ...others] = entriesIn(folder).map((name) => join(folder, name));
  const isWrapper =
    depth > 0 && only !== undefined && others.length === 0 && statSync(only).isDirectory();
  return isWrapper ? withoutWrappers(only, depth - 1) : folder;
}
