/** Keeps the columns of a program's output, which only a code block shows in a monospace font. */
import { fenced } from '../../../shared/markup/backticks.ts';
import { parseText } from '../../../shared/markup/parse-text.ts';
import type { TextNode } from '../../../shared/markup/text-node.ts';
import { TEXT_BYTES_MAX } from '../../../shared/model.ts';

/** A cell behind padding. Two spaces behind a sentence are no padding. */
const PADDED_CELL = /(?<=[^\s.!?]) {2,}(\S+)/g;
const TAB_BETWEEN_CELLS = /\S *\t/;

/** It leaves out the scope of a package, as in `@types/node`. */
const MENTION = /(?<!\S)@\p{L}[\p{L}\p{N}_-]*(?![\p{L}\p{N}/_-])/u;

/** Makes output with columns a code block, unless it is written as a message: with a mention, or with markup that the block would undo. */
export function withColumnsKept(output: string): string {
  if (!hasColumns(output) || MENTION.test(output) || parseText(output).some(isMarkup))
    return output;
  const block = fenced(output);
  return Buffer.byteLength(block) > TEXT_BYTES_MAX ? output : block;
}

/** Whether two lines have a tab between cells, or one has a padded cell that begins or ends where a word of the line above or below does. */
function hasColumns(output: string): boolean {
  const lines = output.split('\n');
  if (lines.filter((line) => TAB_BETWEEN_CELLS.test(line)).length >= 2) return true;
  return lines.some((line, at) =>
    [...line.matchAll(PADDED_CELL)].some(({ 0: padded, 1: cell = '', index }) => {
      const end = index + padded.length;
      const start = end - cell.length;
      return [lines[at - 1] ?? '', lines[at + 1] ?? ''].some(
        (other) =>
          /^ \S$/.test(other.slice(start - 1, start + 1)) ||
          /^\S ?$/.test(other.slice(end - 1, end + 1)),
      );
    }),
  );
}

function isMarkup(node: TextNode): boolean {
  if (typeof node === 'string') return false;
  if (/^(?:checkbox|heading|pre|spoiler|strong|table)$/.test(node.tag)) return true;
  const [label] = node.children;
  const isLabelledLink = typeof label === 'string' && node.href?.endsWith(label) === false;
  return isLabelledLink || node.children.some(isMarkup);
}
