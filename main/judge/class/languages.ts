/** The languages of a class: which files are their sources, and how a program is built and run. */
import { basename, dirname, extname } from 'node:path/posix';
import { PYTHON, type Tool, typeScriptTool, type Words } from '../tools.ts';

const isWindows = process.platform === 'win32';

export interface Source {
  /** With slashes, from the submission's folder. */
  readonly path: string;
  readonly text: string;
  readonly language: Language;
}

/** What a language's commands are made of. Builds run in the submission's folder, and programs in that of their main file. */
export interface Project {
  readonly tool: Words;
  readonly main: Source;
  /** The sources to compile, the main file first. */
  readonly sources: readonly string[];
  readonly files: readonly string[];
  /** The absolute paths of the submission's folder, of an empty folder for the build, and of an executable to be built there. */
  readonly folder: string;
  readonly out: string;
  readonly executable: string;
}

export interface Language {
  readonly sources: RegExp;
  /** Matches a file that has a main function, or for a script one that reads standard input. */
  readonly entry: RegExp;
  /** `node` is the best Node that the judge knows of. */
  readonly tool: (node: string) => Tool;
  /** The name and text that the tool needs a source to have. */
  readonly mend?: (source: Source) => { readonly name: string; readonly text: string };
  readonly build?: (project: Project) => Words;
  readonly run: (project: Project) => Words;
}

const tool =
  (names: readonly [string, ...string[]], ...check: string[]) =>
  (): Tool => ({
    name: `"${names[0]}"`,
    choices: names.map((name) => [name]),
    check,
  });
const interpreted = ({ main, tool }: Project): Words => [...tool, `./${basename(main.path)}`];
const compiled = ({ executable }: Project): Words => [executable];
const withLf = (text: string): string => text.replace(/^\ufeff/, '').replaceAll('\r\n', '\n');

function cCompiler(...options: readonly string[]) {
  return ({ executable, files, sources, tool }: Project): Words => {
    const headers = new Set(files.filter((file) => /\.h(?:pp|h|xx)?$/i.test(file)).map(dirname));
    // A header may be included by its folder's name, as <nlohmann/json.hpp> is.
    const folders = new Set([...headers].flatMap((folder) => [folder, dirname(folder)]));
    const includes = [...folders].flatMap((folder) => ['-idirafter', `./${folder}`]);
    return [...tool, '-O1', '-w', ...includes, '-o', executable, ...options, ...sources, '-lm'];
  };
}

const JAVA_TYPE = String.raw`(?:(?:final|abstract|sealed)\s+)*(?:class|record|enum|interface)\s+([\p{L}\w$]+)`;
const JAVA_MAIN = /\bvoid\s+main\s*\(/;

function javaPackageOf({ text }: Source): readonly string[] {
  return /^\s*package\s+([\w.]+)\s*;/m.exec(text)?.[1]?.split('.') ?? [];
}

/** A type that is not indented is taken for a top-level one. */
function javaMainClassOf(source: Source): string {
  const before = source.text.slice(0, source.text.search(JAVA_MAIN));
  const types = [...before.matchAll(new RegExp(String.raw`^(?:public\s+)?${JAVA_TYPE}`, 'gmu'))];
  return [
    ...javaPackageOf(source),
    types.at(-1)?.[1] ?? basename(source.path, extname(source.path)),
  ].join('.');
}

function javaClassPath({ files, folder, out }: Project): string {
  const jars = files.filter((file) => file.endsWith('.jar')).map((file) => `${folder}/${file}`);
  return [out, ...jars].join(isWindows ? ';' : ':');
}

/** The folder of the Cargo.toml that is nearest above the main file. */
function crateOf({ files, main }: Project): string | undefined {
  return files
    .filter((file) => basename(file) === 'Cargo.toml')
    .map((file) => file.slice(0, -'Cargo.toml'.length))
    .filter((folder) => main.path.startsWith(folder))
    .sort((a, b) => b.length - a.length)[0];
}

const NODE_INPUT = /\bstdin\b|\bread(?:File)?Sync\(\s*0/;
const C_MAIN = /^(?:(?:int|void|auto|signed)\s+)?main\s*\(|\bint\s+main\s*\(/m;

export const LANGUAGES = {
  python: {
    sources: /\.py$/i,
    entry: /\bstdin\b|\b(?:file)?input\(|\bopen\(\s*0/,
    tool: () => ({
      ...tool(
        [PYTHON, 'python'],
        '-X',
        'utf8',
        '-c',
        'import sys; print("path", sys.executable)',
      )(),
      printsPath: true,
    }),
    run: interpreted,
  },
  typeScript: {
    sources: /(?<!\.d)\.[cm]?ts$/i,
    entry: NODE_INPUT,
    tool: typeScriptTool,
    run: interpreted,
  },
  javaScript: {
    sources: /\.[cm]?js$/i,
    entry: NODE_INPUT,
    tool: (node) => tool([node], '--version')(),
    run: interpreted,
  },
  go: {
    sources: /\.go$/i,
    entry: /^func\s+main\s*\(/m,
    tool: tool(['go'], 'version'),
    build: ({ executable, sources, tool }) => {
      const inPackage = sources.filter((file) => dirname(file) === dirname(sources[0] ?? ''));
      return [...tool, 'build', '-trimpath', '-o', executable, ...inPackage];
    },
    run: compiled,
  },
  java: {
    sources: /\.java$/i,
    entry: JAVA_MAIN,
    tool: tool(['javac'], '-version'),
    // `java peer.java` takes a file of any name, and `javac` only one that is named after its public class.
    mend: ({ path, text }) => {
      const type = new RegExp(String.raw`^public\s+${JAVA_TYPE}`, 'mu').exec(withLf(text))?.[1];
      return { name: type === undefined ? basename(path) : `${type}.java`, text: withLf(text) };
    },
    build: (project) => [
      ...project.tool,
      '-J-XX:TieredStopAtLevel=1',
      '-J-Duser.language=en',
      '-encoding',
      'UTF-8',
      '-nowarn',
      '-cp',
      javaClassPath(project),
      '-d',
      project.out,
      ...project.sources,
    ],
    // The first options shorten the start, and keep a killed process from leaving a file.
    run: (project) => [
      'java',
      '-XX:TieredStopAtLevel=1',
      '-XX:+UseSerialGC',
      '-XX:-UsePerfData',
      '-Dfile.encoding=UTF-8',
      '-cp',
      javaClassPath(project),
      javaMainClassOf(project.main),
    ],
  },
  c: {
    sources: /\.c$/,
    entry: C_MAIN,
    tool: tool(['cc', 'gcc', 'clang'], '--version'),
    build: cCompiler(),
    run: compiled,
  },
  cPlusPlus: {
    sources: /\.(?:C|cpp|CPP|cc|CC|cxx|CXX|c\+\+)$/,
    entry: C_MAIN,
    tool: tool(['c++', 'g++', 'clang++'], '--version'),
    build: cCompiler('-std=gnu++20'),
    run: compiled,
  },
  rust: {
    sources: /(?<!(?:^|\/)build)\.rs$/i,
    entry: /\bfn\s+main\s*\(/,
    tool: tool(['rustc'], '--version'),
    build: (project) => {
      const { executable, out, sources, tool } = project;
      const crate = crateOf(project);
      return crate === undefined
        ? [
            ...tool,
            '--edition=2021',
            '--crate-name=peer',
            '-Copt-level=1',
            '-Awarnings',
            '-o',
            executable,
            ...sources.slice(0, 1),
          ]
        : [
            'cargo',
            'install',
            '--quiet',
            '--offline',
            '--no-track',
            '--root',
            out,
            '--path',
            `${project.folder}/${crate}`,
          ];
    },
    run: compiled,
  },
  script: {
    sources: /(?:^|\/)run(?:\.sh)?$/,
    entry: /^/,
    tool: tool(['sh'], '-c', ':'),
    mend: ({ path, text }) => ({ name: basename(path), text: withLf(text) }),
    run: (project) =>
      withLf(project.main.text).startsWith('#!') && !isWindows
        ? [`./${basename(project.main.path)}`]
        : interpreted(project),
  },
} as const satisfies Readonly<Record<string, Language>>;

export function languageOf(path: string): Language | undefined {
  return Object.values<Language>(LANGUAGES).find(({ sources }) => sources.test(path));
}
