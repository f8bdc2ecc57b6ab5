/** Parses a benchmark's command line. */
import { oneOf, readOptions, wholeNumber } from '../scripts/lib/options.mjs';

interface Syntax<Count extends string, Text, Part> {
  /** The options that take a whole number, with their defaults. */
  readonly counts?: Readonly<Record<Count, number>>;
  /** The options that take any text. */
  readonly texts?: readonly Text[];
  /** The values of `--only`. */
  readonly parts?: readonly Part[];
}

/** Exits on a bad option. `selected` says whether a part is to run. */
export function readBenchOptions<
  Count extends string = never,
  Text extends string = never,
  Part extends string = never,
>({ counts, texts = [], parts }: Syntax<Count, Text, Part>) {
  const defaults = Object.entries<number>(counts ?? {});
  const names = [...defaults.map(([name]) => name), ...texts, ...(parts ? ['only'] : [])];
  const options = Object.fromEntries(names.map((name) => [name, { type: 'string' } as const]));
  const { values } = readOptions({ options });
  const numbers = defaults.map(([name, count]) => [
    name,
    wholeNumber(name, values[name] ?? `${count}`),
  ]);
  const only = values['only'] === undefined ? null : oneOf('only', values['only'], parts ?? []);
  return {
    ...(values as Partial<Record<Text, string>>),
    ...(Object.fromEntries(numbers) as Record<Count, number>),
    selected: (part: Part): boolean => only === null || only === part,
  };
}
