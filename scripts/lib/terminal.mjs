/**
 * Console output of the scripts. Everything goes to stderr, so that stdout holds only a script's result (a path, a
 * peer's JSON lines). A failure that the user can fix is a UserError: one sentence that says what to do, without a
 * stack trace.
 */
import { isWindows } from './paths.mjs';

const progressEveryMs = 15_000;

/** An expected failure whose message tells the user how to fix it. */
export class UserError extends Error {}

/** @param {string} line */
export function say(line) {
  process.stderr.write(`${line}\n`);
}

/** @param {number} sinceMs from performance.now() */
export function secondsSince(sinceMs) {
  return ((performance.now() - sinceMs) / 1000).toFixed(1);
}

/**
 * Runs a slow step, and prints its start, periodic progress and its duration.
 * @template T
 * @param {string} title
 * @param {() => Promise<T>} work
 * @returns {Promise<T>}
 */
export async function step(title, work) {
  const begin = performance.now();
  say(`• ${title} …`);
  const still = setInterval(
    () => say(`  … ${title}: still going, ${secondsSince(begin)} s`),
    progressEveryMs,
  );
  try {
    const result = await work();
    say(`  ${title}: done in ${secondsSince(begin)} s`);
    return result;
  } finally {
    clearInterval(still);
  }
}

/**
 * Strips a trailing `# comment`, as copied from the docs, which cmd on Windows passes on as arguments.
 * @param {readonly string[]} words
 */
export function withoutComment(words) {
  const at = words.indexOf('#');
  return at === -1 ? [...words] : words.slice(0, at);
}

// Must run before any script reads its arguments.
if (isWindows) process.argv = withoutComment(process.argv);

/**
 * Runs a script's body; on failure, prints the error and exits with code 1.
 * @param {() => Promise<number | void>} body its result is the exit code
 */
export function runScript(body) {
  body().then(
    (code) => {
      process.exitCode = code ?? 0;
    },
    (/** @type {unknown} */ error) => {
      if (error instanceof UserError) say(`\n${error.message}`);
      else say(error instanceof Error ? (error.stack ?? error.message) : String(error));
      process.exitCode = 1;
    },
  );
}
