/** Picks the lines of a program's standard error that say what went wrong, and where. */
import { excerpt } from '../../shared/judge/wording.ts';

const LINES_MAX = 12;
/** Node and Java print the innermost frame first. */
const FRAMES_MAX = 3;
const FRAME = /^\s+at /;
/** Node's own frames and its version, and the frames of Java's library. */
const OF_RUNTIME = /^\s+at (?:(?:.* \()?node:|java\.base\/)|^Node\.js v\d/;
const ERROR_SENTENCE = /^(?:panic:|fatal error:|Exception in thread|[\w.]*(?:Error|Exception)\b)/;

/** The last lines without the runtime's frames, each after a bar. The error's own sentence is always among them. */
export function quoteErrorOutput(printed: string): string {
  let frames = 0;
  const lines = printed.split('\n').filter((line) => {
    if (line.trim() === '' || OF_RUNTIME.test(line)) return false;
    frames = FRAME.test(line) ? frames + 1 : 0;
    return frames <= FRAMES_MAX;
  });
  const sentence = lines.findLastIndex((line) => ERROR_SENTENCE.test(line));
  const from = Math.max(0, Math.min(lines.length - LINES_MAX, sentence < 0 ? Infinity : sentence));
  return lines
    .slice(from, from + LINES_MAX)
    .map((line) => `  | ${/^ */.exec(line)?.[0]}${excerpt(line)}`)
    .join('\n');
}
