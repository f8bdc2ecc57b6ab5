/**
 * Builds a mutant of shared/protocol and runs its protocol script, or schedules until one fails. Edits are applied
 * during bundling; no file on disk changes.
 */
import { readFileSync } from 'node:fs';
import { isAbsolute, join, normalize } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Rolldown, build } from 'vite';
import { rerender } from '../../shared/protocol/testing/script.ts';
import {
  type SimOptions,
  drawOptions,
  withByzantinePeer,
  withLearners,
  withMail,
} from '../../shared/sim/options.ts';
import type { RunOutcome } from '../../shared/sim/simulator.ts';
import type { SourceEdit, Mutant } from '../../shared/sim/mutants/index.ts';

const protocol = fileURLToPath(new URL('../../shared/protocol', import.meta.url));

/** Applies the edits for one file under shared/protocol to its source. */
export function applyEdits(file: string, source: string, edits: readonly SourceEdit[]): string {
  let text = source;
  for (const { find, replace } of edits.filter((edit) => edit.file === file)) {
    const parts = text.split(find);
    if (parts.length !== 2) {
      throw new Error(`${file}: ${parts.length - 1} places to edit instead of one: ${find}`);
    }
    text = parts.join(replace);
  }
  return text;
}

/** Bundles this source as a module in shared/protocol, applying the edits to its imports, and loads the bundle. */
export async function loadEdited<T>(source: string, edits: readonly SourceEdit[]): Promise<T> {
  const entry = join(protocol, 'edited.ts');
  const edited = new Map(edits.map(({ file }) => [join(protocol, file), file]));
  const result = await build({
    configFile: false,
    logLevel: 'error',
    build: {
      ssr: true,
      write: false,
      minify: false,
      rolldownOptions: { input: entry, treeshake: false },
    },
    plugins: [
      {
        name: 'edited',
        enforce: 'pre',
        resolveId(id) {
          // A module in a data URL can import a package only by its file's URL.
          const isPackage = !id.startsWith('.') && !id.startsWith('\0') && !isAbsolute(id);
          if (isPackage) return { id: import.meta.resolve(id), external: true };
          return id === entry ? id : null;
        },
        load(id) {
          if (id === entry) return source;
          const file = edited.get(normalize(id));
          return file === undefined ? null : applyEdits(file, readFileSync(id, 'utf8'), edits);
        },
      },
    ],
  });
  const [chunk, ...others] = (result as Rolldown.RolldownOutput).output;
  if (others.length > 0) throw new Error('a variant is more than one file');
  const url = `data:text/javascript;base64,${Buffer.from(chunk.code).toString('base64')}`;
  return (await import(url)) as T;
}

type Run = (options: SimOptions) => RunOutcome;

/** Loads the simulator with the mutated core. The edits may also target the simulator's storage model. */
async function editedRun(edits: readonly SourceEdit[]): Promise<Run> {
  type Edited = Pick<typeof import('../../shared/sim/core-under-test.ts'), 'realCore'> &
    Pick<typeof import('../../shared/sim/simulator.ts'), 'runSchedule'>;
  const { realCore, runSchedule } = await loadEdited<Edited>(
    `export { realCore } from '../sim/core-under-test.ts';
     export { runSchedule } from '../sim/simulator.ts';`,
    edits,
  );
  return (options) => runSchedule(realCore, options);
}

/** Runs a mutant's protocol script. Returns the thrown error or the changed output; null if the script passes. */
export async function scriptFailure(
  edits: readonly SourceEdit[],
  script: string,
): Promise<string | null> {
  const text = readFileSync(join(protocol, 'testdata', script), 'utf8');
  type Edited = Pick<typeof import('../../shared/protocol/testing/interaction.ts'), 'Interaction'>;
  const { Interaction } = await loadEdited<Edited>(
    `export { Interaction } from './testing/interaction.ts';`,
    edits,
  );
  const interaction = new Interaction();
  try {
    rerender(text, (commands, written) => {
      const shown = interaction.execute(commands);
      const lines = shown.length === 0 ? ['ok'] : shown;
      if (lines.join('\n') !== written.join('\n')) throw new Error(lines.join('\n'));
      return lines;
    });
    return null;
  } catch (error) {
    // An edit that names something that no longer exists breaks no rule: it only crashes.
    if (error instanceof ReferenceError) throw error;
    return String(error);
  }
}

/** How a mutant was killed. */
export interface MutantKill {
  /** Schedules run, the failing one included. */
  readonly schedules: number;
  readonly seed: number;
  readonly failure: NonNullable<RunOutcome['failure']>;
}

function optionsOf({ weights, amnesia = false, liars, mode }: Mutant, seed: number): SimOptions {
  const drawn = drawOptions(seed, 1_000);
  const options = { ...drawn, amnesia, weights: { ...drawn.weights, ...weights } };
  if (mode === 'mail') return withMail(options);
  if (mode === 'learners') return withLearners(options);
  return liars === true ? withByzantinePeer(options) : options;
}

/** Runs schedules on a mutant until one fails; null if none of `max` does. */
export async function runUntilKilled(
  variant: Mutant,
  max: number,
  firstSeed = 1,
): Promise<MutantKill | null> {
  const run = await editedRun(variant.edits);
  for (let i = 0; i < max; i++) {
    const seed = firstSeed + i;
    const { failure } = run(optionsOf(variant, seed));
    if (failure !== null) return { schedules: i + 1, seed, failure };
  }
  return null;
}
