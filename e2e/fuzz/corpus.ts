/**
 * The regression corpus: inputs that once failed, one per line in `kept/KIND.txt`, each below a comment naming the
 * failure. Every run replays them first. Never remove one.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { Random } from '../../shared/util/random.ts';
import type { FuzzInput, FuzzTarget } from './fuzz-target.ts';

/** Parts longer than this are stored compressed, bytes. */
const PLAIN_BYTES_MAX = 1_000;

type Piece = string | { readonly packed: string };

/** Serialises an input as a JSON array with one string per part and one character per byte. */
export function serialiseInput(input: FuzzInput): string {
  const pieces = input.map((piece): Piece => {
    const bytes = Buffer.from(piece);
    if (bytes.length <= PLAIN_BYTES_MAX) return bytes.toString('latin1');
    return { packed: deflateRawSync(bytes, { level: 9 }).toString('base64') };
  });
  // Escapes unprintable characters and those that an editor might alter.
  return JSON.stringify(pieces).replaceAll(
    /[^ -~]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** The inverse of {@link serialiseInput}. */
export function parseCorpusLine(line: string): FuzzInput {
  const pieces = JSON.parse(line) as readonly Piece[];
  return pieces.map((piece) =>
    typeof piece === 'string'
      ? Buffer.from(piece, 'latin1')
      : inflateRawSync(Buffer.from(piece.packed, 'base64')),
  );
}

/** A target's corpus, oldest first. */
export function loadCorpus(kind: string): readonly FuzzInput[] {
  const file = fileOf(kind);
  if (!existsSync(file)) return [];
  const lines = readFileSync(file, 'utf8').split('\n');
  return lines.filter((line) => line.startsWith('[')).map(parseCorpusLine);
}

/** Input `at` of a run: the corpus first, then random inputs with seeds from `seed` on. */
export function inputAt(
  kind: FuzzTarget,
  kept: readonly FuzzInput[],
  seed: number,
  at: number,
): FuzzInput {
  return kept[at] ?? kind.draw(new Random(seed + at - kept.length));
}

/** Appends a failing input and its failure message to the corpus. */
export function addToCorpus(kind: string, input: FuzzInput, why: string): void {
  const [reason = ''] = why.split('\n');
  appendFileSync(fileOf(kind), `# ${reason.replace(/^Error: /, '')}\n${serialiseInput(input)}\n`);
}

function fileOf(kind: string): string {
  return fileURLToPath(new URL(`kept/${kind}.txt`, import.meta.url));
}
