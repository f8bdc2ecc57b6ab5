/** Places the command that the lecturer has given for all submissions. */
import { join, posix, resolve } from 'node:path';
import type { Command } from '../program-process.ts';
import { archiveKindOf } from './archives.ts';
import type { Submission } from './submissions.ts';

/** It runs in the topmost folder that has a file which it names, or else in the one that holds all files. */
export function placeCommand(
  { args, file }: Omit<Command, 'cwd'>,
  { parts }: Submission,
  { files, folder }: { readonly files: readonly string[]; readonly folder: string },
): Command {
  const named = [file, ...args].map((word) => `/${posix.normalize(word.replaceAll('\\', '/'))}`);
  const [nearest] = files
    .flatMap((path) =>
      named
        .filter((end) => `/${path}`.endsWith(end))
        .map((end) => `/${path}`.slice(0, -end.length)),
    )
    .sort((a, b) => a.split('/').length - b.split('/').length);
  const inner = nearest ?? commonFolderOf(files.filter((path) => archiveKindOf(path) === null));
  // A path that leads out of the submission, as to a script of the lecturer's, starts from the original.
  const outside = (word: string): string =>
    /^\.\.[/\\]/.test(word) ? resolve(join(String(parts[0]?.path), inner), word) : word;
  return { file: outside(file), args: args.map(outside), cwd: join(folder, inner) };
}

function commonFolderOf(files: readonly string[]): string {
  let folder = posix.dirname(files[0] ?? '');
  while (folder !== '.' && !files.every((path) => path.startsWith(`${folder}/`)))
    folder = posix.dirname(folder);
  return folder;
}
