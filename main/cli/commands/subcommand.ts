/** What the subcommands share: their result, and the parsing of `export FILE --data DIR` and the like. */
import { parseArgs } from 'node:util';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { type CommandLine, OPTIONS, parseCommandLine } from '../options.ts';

export interface SubcommandResult {
  /** The exit code: 0 for success, 1 for failure, 2 for invalid arguments. */
  readonly code: 0 | 1 | 2;
  readonly output: string;
  /** A note for the user, printed to stderr so that stdout stays machine-readable. */
  readonly note?: string | null;
}

/** The data folder that the options name. The error describes an invalid option; for `--help` and `--version` it is `usage`. */
export function parseDataFolder(argv: readonly string[], usage: string): Result<string, string> {
  const options = parseCommandLine(argv);
  if (!options.ok) return options;
  return typeof options.value === 'string' ? err(usage) : ok(options.value.data);
}

/** `positional` is the first positional argument, or empty if there is none; `others` is the rest of the command line. */
export function splitPositional(argv: readonly string[]): {
  readonly positional: string;
  readonly others: readonly string[];
} {
  const { tokens } = parseArgs({
    args: [...argv],
    options: OPTIONS,
    allowPositionals: true,
    strict: false,
    tokens: true,
  });
  const index = tokens.find(({ kind }) => kind === 'positional')?.index ?? -1;
  return { positional: argv[index] ?? '', others: argv.filter((_, at) => at !== index) };
}

interface ParsedSubcommand<Own extends string> {
  /** The options that every peer has. */
  readonly options: CommandLine;
  readonly values: Partial<Record<Own, string>>;
  readonly positionals: readonly string[];
}

/** Parses a subcommand that has string options of its own. The error is its result for an invalid option or `--help`. */
export function parseSubcommand<Own extends string>(
  argv: readonly string[],
  own: readonly Own[],
  usage: string,
): Result<ParsedSubcommand<Own>, SubcommandResult> {
  const ownOptions = Object.fromEntries(own.map((name) => [name, { type: 'string' } as const]));
  const { positionals, tokens } = parseArgs({
    args: [...argv],
    options: { ...OPTIONS, ...ownOptions },
    allowPositionals: true,
    strict: false,
    tokens: true,
  });
  const invalid = (why: string) => err({ code: 2, output: `${why}\n${usage}` } as const);
  const values: Partial<Record<string, string>> = {};
  const others: string[] = [];
  for (const token of tokens) {
    if (token.kind !== 'option') continue;
    const { index, inlineValue, name, rawName, value } = token;
    const typed = argv[index] ?? '';
    if (typed !== '-h' && !/^--[a-z][a-z-]*(?:=|$)/.test(typed))
      return invalid('Put -- before a text that begins with a dash.');
    if (!(name in ownOptions)) others.push(typed, ...(inlineValue === false ? [value] : []));
    else if (!value || (!inlineValue && value.startsWith('--')))
      return invalid(`${rawName} needs a value.`);
    else values[name] = value;
  }
  const options = parseCommandLine(others);
  if (!options.ok) return invalid(options.error);
  if (typeof options.value === 'string') return err({ code: 0, output: usage });
  return ok({ options: options.value, values, positionals });
}
