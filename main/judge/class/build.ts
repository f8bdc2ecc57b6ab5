/** Turns a submission's program into the command that runs it, with a compiler if its language has one. */
import { mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { excerpt } from '../../../shared/judge/wording.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { Command } from '../program-process.ts';
import { findTool, runTool, type ToolRun, type Words } from '../tools.ts';
import type { NotJudged } from '../verdict.ts';
import type { Program } from './choose-program.ts';
import { type Language, LANGUAGES, type Project, type Source } from './languages.ts';
import { missingToolIn } from './missing-tools.ts';

const MESSAGE_LINES_MAX = 12;
/** A compiler names a line of a source, and a linker a symbol. Any other failure is not the student's. */
const FAULT_IN_SOURCE =
  /\.(?:go|java|rs|c|cc|cpp|cxx|c\+\+|h|hh|hpp):\d+|undefined reference|multiple definition|(?:undefined|duplicate) symbol|function main is undeclared/i;
const UNDEFINED_SYMBOL = /undefined (?:reference|symbol)/i;
const BUILD_FILE = /(?:^|\/)(?:makefile|CMakeLists\.txt)$/i;
const EXHAUSTED =
  /No space left|out of memory|Cannot allocate|Killed signal|signal: killed|Resource temporarily/i;

/** The copy of a submission, and an empty folder for what is built. */
export interface BuildPlace {
  readonly folder: string;
  readonly files: readonly string[];
  readonly out: string;
}

export class Builder {
  readonly #node: string;
  /** A class looks for each tool once. */
  readonly #tools = new Map<Language, Words | null>();

  constructor(node: string) {
    this.#node = node;
  }

  /** The error is a text if it is the student's doing. */
  async build(
    { companions, main, spares }: Pick<Program, 'main' | 'companions' | 'spares'>,
    { files, folder, out }: BuildPlace,
  ): Promise<Result<Command, string | NotJudged>> {
    const { language } = main;
    const wanted = language.tool(this.#node);
    const tool = this.#tools.get(language) ?? (await findTool(wanted));
    this.#tools.set(language, tool);
    if (tool === null)
      return err({ reason: 'missing-tool', text: `This computer has no ${wanted.name}.` });
    const paths = [main, ...companions].map((source) => mend(source, folder));
    const cwd = join(folder, posix.dirname(main.path));
    // Go finds a module from the folder in which it runs.
    const buildFolder = language === LANGUAGES.go ? posix.dirname(main.path) : '.';
    const bin = join(out, 'bin');
    mkdirSync(bin, { recursive: true });
    const project: Project = {
      tool,
      main: { ...main, path: paths[0] ?? main.path },
      sources: paths.map((path) => `./${posix.relative(buildFolder, path)}`),
      files,
      folder,
      out,
      executable: join(bin, process.platform === 'win32' ? 'peer.exe' : 'peer'),
    };
    const further = spares.map(({ path }) => `./${posix.relative(buildFolder, path)}`);
    const problem = await compile(project, further, join(folder, buildFolder));
    if (problem !== null) return err(problem);
    // Cargo names an executable after its crate.
    const built = readdirSync(bin).filter((name) => !name.endsWith('.pdb'));
    const own = built.find((name) => /^peer(?:\.exe)?$/.test(name)) ?? built[0] ?? '';
    const [file, ...args] = language.run({ ...project, executable: join(bin, own) });
    return ok({ file, args, cwd });
  }
}

/** Gives a source the text and the name that its tool needs, with an extension in lower case. Returns its new path. */
function mend(source: Source, folder: string): string {
  const mended = source.language.mend?.(source);
  if (mended !== undefined) writeFileSync(join(folder, source.path), mended.text);
  const name = mended?.name ?? posix.basename(source.path);
  const path = posix.join(
    posix.dirname(source.path),
    name.replace(/\.\w+$/, (extension) => extension.toLowerCase()),
  );
  // A file of that name is an older copy or the untouched starter, or this one in another case.
  if (path !== source.path) renameSync(join(folder, source.path), join(folder, path));
  return path;
}

async function compile(
  project: Project,
  spares: readonly string[],
  cwd: string,
): Promise<string | NotJudged | null> {
  const { build } = project.main.language;
  if (build === undefined) return null;
  const attempt = (sources: readonly string[]): Promise<ToolRun> => {
    const [file, ...args] = build({ ...project, sources });
    return runTool({ file, args, cwd });
  };
  const whole = await attempt(project.sources);
  if (whole.code === 0) return null;
  // The other sources may be scraps, or be included by the main file.
  if (project.sources.length > 1 && (await attempt(project.sources.slice(0, 1))).code === 0)
    return null;
  if (spares.length > 0 && (await attempt([...project.sources, ...spares])).code === 0) return null;
  return blame(whole, project);
}

function blame({ code, output }: ToolRun, { files, folder }: Project): string | NotJudged {
  // The paths of the copy and of a linker's objects differ from run to run.
  const text = output
    .replaceAll(folder, '.')
    .replaceAll(/\S*[/\\]\S+\.o\b:?/g, '')
    .trim();
  const lines = text.split(/\r?\n/).slice(0, MESSAGE_LINES_MAX);
  const message = lines.map((line) => `  | ${excerpt(line)}`).join('\n');
  if (code === null || EXHAUSTED.test(text))
    return { reason: 'busy', text: `The compiler could not finish:\n${message}` };
  if (UNDEFINED_SYMBOL.test(text) && files.some((file) => BUILD_FILE.test(file)))
    return {
      reason: 'missing-tool',
      text: `The program may need a library that its own build file names:\n${message}`,
    };
  return (
    missingToolIn(text) ??
    (FAULT_IN_SOURCE.test(text)
      ? `The program does not compile:\n${message}`
      : {
          reason: 'missing-tool',
          text: `The compiler has failed, but names no line of the program:\n${message}`,
        })
  );
}
