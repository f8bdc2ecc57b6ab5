/** Extracts a subcommand's positional argument, such as FILE in `export FILE --data DIR`. */
import { parseArgs } from 'node:util';
import { OPTIONS } from '../options.ts';

/** `positional` is the first such argument, or empty; `others` is the rest of the command line. */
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
