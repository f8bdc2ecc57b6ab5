/** Tells from an error message that this computer lacks something that the student's may have. */
import { excerpt } from '../../../shared/judge/wording.ts';
import type { NotJudged } from '../verdict.ts';

const SIGNS: readonly RegExp[] = [
  // A shell or `env` has not found a program.
  /ended with the exit code 12[67] /,
  /ModuleNotFoundError|UnsupportedClassVersionError/,
  /Cannot find (?:module|package) /,
  // TypeScript that only a compiler or a loader can run.
  /ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX|Cannot use import statement outside|does not provide an export named/,
  // A package of Go, or a newer Go.
  /is not in (?:GOROOT|std)|no required module|cannot find package|GOPROXY=off|go\.sum entry/,
  /invalid go version|requires go|unknown directive: toolchain|undefined: (?:min|max|clear)\b/i,
  /package [\w.]+ does not exist|preview feature|not supported in -source/,
  /fatal error: .*(?:No such file|file not found)/,
  /can't find crate|(?:undeclared|unlinked|missing) crate|unstable library feature|linker `.*` not found/,
];

/** Null if the message has no such sign. */
export function missingToolIn(message: string): NotJudged | null {
  const lines = message.split('\n');

  const at = lines.findIndex((line) => SIGNS.some((sign) => sign.test(line)));
  if (at < 0) return null;
  // After the sentence about an exit code comes what the shell has said.
  const line = (lines[at]?.endsWith('says:') ? lines[at + 1] : lines[at]) ?? '';
  return {
    reason: 'missing-tool',
    text: `The program needs a library, a file or a newer tool that this computer lacks: ${excerpt(line.replace(/^ *\| /, ''))}`,
  };
}
