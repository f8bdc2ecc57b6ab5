/** Copies a submission into a folder of its own, and unpacks its archives there. Nothing is written outside, and no link is made. */
import {
  appendFileSync,
  chmodSync,
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, extname, join, sep } from 'node:path';
import { excerpt, quoted } from '../../../shared/judge/wording.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { archiveKindOf, readArchive } from './archives.ts';
import { isForeign, isLitter } from './leftovers.ts';
import type { Part } from './submissions.ts';

export interface Limits {
  readonly bytes: number;
  /** Files and folders. */
  readonly entries: number;
  /** Of archives within archives. */
  readonly depth: number;
}

const SUBMISSION_LIMITS: Limits = { bytes: 500_000_000, entries: 20_000, depth: 4 };
const CLASS_LIMITS: Limits = { bytes: 10_000_000_000, entries: 500_000, depth: 1 };
/** Archives lose the permission to execute, so every file gets it. */
const MODE = 0o755;
/** Most file systems take 255, and a name may get a suffix. */
const NAME_BYTES_MAX = 240;

export interface Copy {
  /** The student's own files, as sorted paths with slashes. The content of `a.zip` is in the folder `a.zip.d`. */
  readonly files: readonly string[];
  /** A sentence for each archive, link or file that was left out, and may hold the program. */
  readonly omissions: readonly string[];
}

class OverLimit extends Error {}

/** `target` is an empty folder. */
export async function copySubmission(
  parts: readonly Part[],
  target: string,
  limits = SUBMISSION_LIMITS,
): Promise<Result<Copy, string>> {
  const copier = new Copier(target, limits);
  try {
    for (const { name, path } of parts) {
      const real = realpathSync.native(path, 'buffer');
      copier.copy(real, name, real);
    }
  } catch (error) {
    return err(`The submission can't be copied: ${reasonOf(error)}.`);
  }
  await copier.unpackArchives();
  return ok({ files: copier.files.toSorted(), omissions: copier.omissions });
}

/** Unpacks a class's download, but not the archives in it. Returns the folder that has the submissions. */
export async function unpackClass(
  archive: string,
  target: string,
): Promise<Result<string, string>> {
  const unpacked = await new Copier(target, CLASS_LIMITS).unpack(archive, '');
  if (!unpacked.ok) return err(`${archive} can't be unpacked: ${unpacked.error}.`);
  // An archive that was made of a folder has that folder around the submissions.
  const [only, ...others] = readdirSync(target, { withFileTypes: true });
  const isWrapped =
    only?.isDirectory() === true &&
    others.length === 0 &&
    !only.name.includes('_assignsubmission_');
  return ok(isWrapped ? join(target, only.name) : target);
}

class Copier {
  readonly files: string[] = [];
  readonly omissions: string[] = [];
  readonly #target: string;
  readonly #limits: Limits;
  readonly #folders = new Set<string>();
  #bytes = 0;
  #entries = 0;

  constructor(target: string, limits: Limits) {
    this.#target = target;
    this.#limits = limits;
  }

  /** Follows a link only to a file within `root`. */
  copy(source: Buffer, path: string, root: Buffer): void {
    const stats = lstatSync(source);
    if (stats.isDirectory()) {
      this.#spend(0, 1);
      for (const name of readdirSync(source, { encoding: 'buffer' }).sort((a, b) => a.compare(b))) {
        if (isLitter(name.toString())) continue;
        this.copy(
          Buffer.concat([source, Buffer.from(sep), name]),
          `${path}/${name.toString()}`,
          root,
        );
      }
    } else if (stats.isFile() || (stats.isSymbolicLink() && isFileWithin(source, root))) {
      const file = this.#place(path);
      if (file === null) return;
      this.#spend(statSync(source).size, 0);
      copyFileSync(source, file);
      chmodSync(file, MODE);
    } else if (!stepsOf(path).some(isForeign)) {
      this.omissions.push(
        `${quoted(stepsOf(path).join('/'))} is no file of the submission, but a link or the like.`,
      );
    }
  }

  /** An archive that fails leaves no file behind, and the others are unpacked all the same. */
  async unpackArchives(): Promise<void> {
    for (let depth = 1, from = 0; from < this.files.length; depth++) {
      const archives = this.files.slice(from).filter((path) => archiveKindOf(path) !== null);
      from = this.files.length;
      for (const path of archives) {
        const [folder, count] = [this.#freeName(`${path}.d`), this.files.length];
        const unpacked =
          depth > this.#limits.depth
            ? err(`it lies within ${this.#limits.depth} other archives`)
            : await this.unpack(join(this.#target, path), folder);
        if (unpacked.ok) continue;
        this.files.length = count;
        rmSync(join(this.#target, folder), { recursive: true, force: true });
        this.omissions.push(`The archive ${quoted(path)} can't be unpacked: ${unpacked.error}.`);
      }
    }
  }

  async unpack(archive: string, folder: string): Promise<Result<null, string>> {
    const kind = archiveKindOf(archive);
    if (kind !== 'zip' && kind !== 'tar') return err('the judge opens only .zip, .tar and .tar.gz');
    try {
      await readArchive(archive, kind, (path) => {
        const file = this.#place(`${folder}/${path}`);
        if (file !== null) writeFileSync(file, '', { mode: MODE });
        return (bytes) => {
          this.#spend(bytes.length, 0);
          if (file !== null) appendFileSync(file, bytes);
        };
      });
      return ok(null);
    } catch (error) {
      return err(reasonOf(error));
    }
  }

  /** Makes the folders of a new file, and returns where to write it; null if it is litter. */
  #place(wanted: string): string | null {
    this.#spend(0, 1);
    const steps = stepsOf(wanted);
    if (steps.length === 0 || steps.some(isLitter)) return null;
    for (let length = 1; length < steps.length; length++) {
      const folder = join(this.#target, ...steps.slice(0, length));
      if (this.#folders.has(folder)) continue;
      this.#spend(0, 1);
      mkdirSync(folder, { recursive: true });
      this.#folders.add(folder);
    }
    const path = this.#freeName(steps.join('/'));
    if (!steps.some(isForeign)) this.files.push(path);
    return join(this.#target, path);
  }

  /** A second file of one name gets a number, as in peer~7.py, so that neither is lost. */
  #freeName(path: string): string {
    if (!existsSync(join(this.#target, path))) return path;
    const extension = extname(path);
    const name = `${basename(path, extension)}~${this.#entries}${extension}`;
    return [...stepsOf(dirname(path)), name].join('/');
  }

  #spend(bytes: number, entries: number): void {
    this.#bytes += bytes;
    this.#entries += entries;
    if (this.#bytes > this.#limits.bytes)
      throw new OverLimit(
        `it exceeds the limit of ${this.#limits.bytes.toLocaleString('en')} bytes`,
      );
    if (this.#entries > this.#limits.entries)
      throw new OverLimit(
        `it exceeds the limit of ${this.#limits.entries.toLocaleString('en')} files and folders`,
      );
  }
}

/** The steps of a path that stays in its folder on every system: as `unzip` does, this drops a root, a drive and each "..". */
function stepsOf(path: string): readonly string[] {
  return path
    .split(/[/\\]/)
    .filter((step) => !/^(?:[. ]*|[a-z]:)$/i.test(step))
    .map((step) => shortened(step.replaceAll(/[:*?"<>|\p{Cc}]/gu, '_')));
}

/** Keeps a name's start and its extension. */
function shortened(name: string): string {
  const bytes = Buffer.from(name);
  if (bytes.length <= NAME_BYTES_MAX) return name;
  const start = bytes
    .subarray(0, NAME_BYTES_MAX - 40)
    .toString()
    .replace(/\ufffd$/, '');
  return start + name.slice(-10);
}

function isFileWithin(link: Buffer, root: Buffer): boolean {
  if (!existsSync(link) || !statSync(link).isFile()) return false;
  return realpathSync.native(link, 'latin1').startsWith(root.toString('latin1') + sep);
}

/** The message of a system error has temporary paths, so its code stands for it. */
function reasonOf(error: unknown): string {
  const { code, message, syscall } = error as NodeJS.ErrnoException;
  if (error instanceof OverLimit) return message;
  return syscall === undefined
    ? `it is damaged or encrypted (${excerpt(message)})`
    : `the system says ${code}`;
}
