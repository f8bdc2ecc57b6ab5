/** What the subcommands share: their result, and the parsing of `export FILE --data DIR` and the like. */
import { parseArgs } from 'node:util';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { OPTIONS, parseCommandLine } from '../options.ts';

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
