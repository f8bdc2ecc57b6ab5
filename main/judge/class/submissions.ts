/** Lists the submissions in a class's folder. */
import { readdirSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { archiveKindOf } from './archives.ts';
import { isForeign, isLitter } from './leftovers.ts';
import { parseEntryName } from './student-names.ts';

export interface Part {
  /** In bytes, because a name that was unpacked from a ZIP file of Windows may be no UTF-8. */
  readonly path: Buffer;
  /** Its name in the copy. Empty for a folder whose content is the submission. */
  readonly name: string;
}

export interface Submission {
  /** The name of its folder or file, or what the names of several share. */
  readonly name: string;
  readonly student: string;
  /** The student's number in Moodle or Canvas; null if the name has none. */
  readonly id: string | null;
  readonly parts: readonly Part[];
}

const compareNames = new Intl.Collator('en', { numeric: true }).compare;

/** `out` is the folder for the results, which may lie among the submissions. */
export function listSubmissions(folder: string, out: string): readonly Submission[] {
  const submissions = new Map<string, Submission>();
  const entries = readdirSync(folder, { encoding: 'buffer' })
    .map((bytes) => ({
      name: bytes.toString(),
      path: Buffer.concat([Buffer.from(folder + sep), bytes]),
    }))
    .filter(({ name }) => !isLitter(name) && !isForeign(name) && join(folder, name) !== out)
    .sort((a, b) => compareNames(a.name, b.name) || a.path.compare(b.path));
  for (const { name, path } of entries) {
    const isFolder = isReadableFolder(path);
    const entry = parseEntryName(name, isFolder);
    const part = { path, name: entry?.uploaded || (isFolder ? '' : name) };
    if (entry === null) {
      const isArchive = archiveKindOf(name) !== null;
      const extension = isArchive ? /(?:\.tar)?\.\w+$/i : /\.\w{1,4}$/;
      // Two names that are no UTF-8 can read alike, and a slash is in no key of a student.
      submissions.set(`/${path.toString('hex')}`, {
        name,
        student: isFolder ? name : name.replace(extension, ''),
        id: null,
        parts: [part],
      });
      continue;
    }
    const { id, key, student } = entry;
    const earlier = submissions.get(key)?.parts ?? [];
    submissions.set(key, {
      name: earlier.length === 0 ? name : key,
      student,
      id,
      parts: [...earlier, part],
    });
  }
  return [...submissions.values()];
}

function isReadableFolder(path: Buffer): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    // The copy meets the same error, and reports it in this submission's row.
    return false;
  }
}
