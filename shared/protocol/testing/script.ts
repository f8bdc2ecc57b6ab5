/**
 * Parses and re-renders a data-driven protocol script. A script has descriptive comments, then blocks of commands, a
 * `----` line and the expected output, each block ending at an empty line. Running it renders the script again with the
 * actual output, and the test compares the two texts. interaction.ts interprets the commands.
 */

/** One line of a block, split at spaces. */
export interface ScriptCommand {
  readonly name: string;
  readonly args: readonly string[];
  /** Number of the line in the file, from 1. */
  readonly line: number;
}

const SEPARATOR = '----';

/**
 * Runs every block of `text` through `execute`, which receives the block's commands and expected output and returns the
 * actual output. Returns the whole text with the actual output substituted.
 */
export function rerender(
  text: string,
  execute: (commands: readonly ScriptCommand[], written: readonly string[]) => readonly string[],
): string {
  const out: string[] = [];
  let block: ScriptCommand[] = [];
  let skipping = false;
  const source = text.split('\n');
  for (const [i, line] of source.entries()) {
    if (skipping && line !== '') continue;
    skipping = false;
    out.push(line);
    if (line === SEPARATOR) {
      const lines = execute(block, source.slice(i + 1, source.indexOf('', i)));
      out.push(...(lines.length === 0 ? ['ok'] : lines));
      block = [];
      skipping = true;
    } else if (line !== '' && !line.startsWith('#')) {
      const [name = '', ...args] = line.trim().split(/\s+/);
      block.push({ name, args, line: i + 1 });
    }
  }
  if (block.length > 0) throw new Error(`line ${block[0]?.line}: commands without ${SEPARATOR}`);
  return out.at(-1) === '' ? out.join('\n') : `${out.join('\n')}\n`;
}
