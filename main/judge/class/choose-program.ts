/** Decides which of a submission's files is the program. Where the rules leave several, it makes no guess. */
import { basename, dirname, extname, relative } from 'node:path/posix';
import { listOf, quoted } from '../../../shared/judge/wording.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { NotJudged } from '../verdict.ts';
import { LANGUAGES, type Source } from './languages.ts';
import type { Copy } from './unpack.ts';

const NAMES_MAX = 5;
const TEST =
  /(?:^|\/)(?:tests?\/|test_[^/]*$)|[._]test\.\w+$|[a-z]Tests?\.java$|\.(?:spec|config)\.\w+$/;
const OLD = /(?:^|[^\p{L}])(?:old|older|alt|backups?|bak|copy|kopie|orig|previous)(?![\p{L}])/iu;
/** A source in a language that the judge doesn't build, or one that an editor has saved as a text file. */
const OTHER_SOURCE =
  /\.(?:kt|scala|clj|cs|fs|swift|rb|php|pl|lua|hs|ml|exs?|erl|zig|nim|dart|jl|ipynb|(?:py|go|ts|js|java|c|cpp|rs)\.txt)$|(?:^|\/)peer(?:\.exe|\.jar|\.class|\.pyc)?$/i;

export interface Program {
  readonly main: Source;
  /** Sources without a main function that may belong to it, for a compiler. */
  readonly companions: readonly Source[];
  /** The other such sources, which look like copies. They are tried if the program doesn't build without them. */
  readonly spares: readonly Source[];
  /** Files that were passed over, but may be a later version of the main file. */
  readonly versions: readonly Source[];
  /** What `tsc` has made of a main file in TypeScript. */
  readonly compiled: Source | null;
}

export interface Contents extends Copy {
  readonly sources: readonly Source[];
}

/** Whether to keep `source`, given all that are left. */
type Rule = (source: Source, all: readonly Source[]) => boolean;

/** The second file of one name has a number after a tilde (unpack.ts). */
const stemOf = ({ path }: Source): string => basename(path, extname(path)).replace(/~\d+$/, '');
const isEntry = ({ language, text }: Source): boolean => language.entry.test(text);
const isRunScript = ({ path }: Source): boolean => basename(path) === 'run';
const isNamedPeer = (source: Source): boolean => stemOf(source).toLowerCase() === 'peer';
const withoutSpace = (text: string): string => text.replaceAll(/\s/g, '');

function isBelow(path: string, folder: string): boolean {
  return folder === '.' || path.startsWith(`${folder}/`);
}

function isCompiledFrom(source: Source, origin: Source): boolean {
  return (
    source.language === LANGUAGES.javaScript &&
    origin.language === LANGUAGES.typeScript &&
    stemOf(source) === stemOf(origin)
  );
}

/** Whether a script imports another one of its language. */
function imports(script: Source, module: Source): boolean {
  if (script === module || script.language !== module.language) return false;
  if (script.language.build !== undefined || !isBelow(module.path, dirname(script.path)))
    return false;
  const name = stemOf(module).replaceAll(/[^\w-]/g, '.');
  return new RegExp(
    String.raw`^[ \t]*(?:from|import) [\w., ]*\b${name}\b(?![\w., ]* from )|['"]\./(?:[^'"\n]*/)?${name}(?:\.\w+)?['"]`,
    'm',
  ).test(script.text);
}

/** Such a word may also be a student's name, so a path with it gives way only to a file that looks like a program. */
function without(pattern: RegExp): Rule {
  return ({ path }, all) =>
    !pattern.test(path) ||
    !all.some((other) => !pattern.test(other.path) && (isNamedPeer(other) || isEntry(other)));
}

/** In this order, each rule narrows the choice, unless it would leave nothing. */
const RULES: readonly Rule[] = [
  without(TEST),
  (source) => source.language.build === undefined || isEntry(source),
  without(OLD),
  (source, all) => !all.some((other) => isCompiledFrom(source, other)),
  // A module is no program, unless it has the assignment's name and reads the events.
  (source, all) =>
    (isNamedPeer(source) && isEntry(source)) || !all.some((other) => imports(other, source)),
  // A script that imports the peer and reads the events too may be the program as well.
  (source, all) =>
    isRunScript(source) ||
    isNamedPeer(source) ||
    (isEntry(source) && all.some((other) => isNamedPeer(other) && imports(source, other))),
  (source) => isRunScript(source) || isNamedPeer(source) || isEntry(source),
  (source, all) => all.every(({ path }) => isBelow(path, dirname(source.path))),
  isRunScript,
  (source, all) =>
    all.every(({ text }) => withoutSpace(text) === withoutSpace(source.text)) && source === all[0],
];

/** `starters` are the texts of the starters. An untouched one is the program only if the submission has no other. */
export function chooseProgram(
  { files, omissions, sources }: Contents,
  starters: readonly string[],
): Result<Program, NotJudged> {
  const untouched = new Set(starters.map(withoutSpace));
  const written = sources.filter(
    ({ text }) => text.trim() !== '' && !untouched.has(withoutSpace(text)),
  );
  const left = RULES.reduce<readonly Source[]>(
    (all, rule) => {
      const kept = all.filter((source) => rule(source, all));
      return kept.length > 0 ? kept : all;
    },
    written.length > 0 ? written : sources.slice(0, 1),
  );
  const [main] = left;
  const isSure =
    main !== undefined &&
    written.length > 0 &&
    (isNamedPeer(main) || isRunScript(main)) &&
    !OLD.test(main.path);
  if (!isSure && omissions.length > 0)
    return err({ reason: 'unreadable', text: omissions.slice(0, NAMES_MAX).join(' ') });
  if (main === undefined)
    return err({
      reason: 'no-program',
      text: `The judge finds no program among ${namesOf(files)}. A language that it doesn't know needs a script named "run".`,
    });
  const rivals =
    isSure || main.language === LANGUAGES.script || (written.length > 0 && isEntry(main))
      ? []
      : files.filter((file) => OTHER_SOURCE.test(file));
  const paths = [...left.map(({ path }) => path), ...rivals];
  if (paths.length > 1) return err(ambiguityOf(paths));
  const others = written.filter(
    (source) => source !== main && source.language === main.language && !TEST.test(source.path),
  );
  const isBuilt = main.language.build !== undefined;
  const companions = isBuilt ? companionsOf(main, sources) : [];
  return ok({
    main,
    companions,
    spares: isBuilt
      ? others.filter((source) => !isEntry(source) && !companions.includes(source))
      : [],
    versions: others.filter(
      (source) =>
        isEntry(source) &&
        /^peer/i.test(stemOf(source)) &&
        !OLD.test(source.path) &&
        withoutSpace(source.text) !== withoutSpace(main.text),
    ),
    compiled: written.find((source) => isCompiledFrom(source, main)) ?? null,
  });
}

/** Leaves out tests, older copies, and the folders of other programs. Of two files with one name, that beside the main file counts. */
function companionsOf(main: Source, sources: readonly Source[]): readonly Source[] {
  const own = sources.filter(
    ({ language }) =>
      language === main.language ||
      (language === LANGUAGES.c && main.language === LANGUAGES.cPlusPlus),
  );
  const otherFolders = own
    .filter(isEntry)
    .map(({ path }) => dirname(path))
    .filter((folder) => !isBelow(main.path, folder));
  const isNear = ({ path }: Source): number => Number(dirname(path) === dirname(main.path));
  const companions = own
    .filter((source) => source !== main && !isEntry(source))
    .filter(({ path }) => {
      const rest = relative(dirname(main.path), path);
      return (
        !TEST.test(rest) && !OLD.test(rest) && !otherFolders.some((folder) => isBelow(path, folder))
      );
    })
    .sort((a, b) => isNear(a) - isNear(b));
  return [...new Map(companions.map((source) => [basename(source.path), source])).values()];
}

export function ambiguityOf(paths: readonly string[]): NotJudged {
  return {
    reason: 'ambiguous',
    text: `The program is ambiguous: it may be any of ${namesOf(paths)}.`,
  };
}

function namesOf(paths: readonly string[]): string {
  const more = paths.length > NAMES_MAX ? [`${paths.length - NAMES_MAX} more`] : [];
  return listOf([...paths.slice(0, NAMES_MAX).map(quoted), ...more]);
}
