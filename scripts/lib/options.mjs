/**
 * Strict option parsing for the repository's tools. An unknown or out-of-range option prints a line that names it and
 * exits with code 2, before the tool has done anything.
 */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { say } from './terminal.mjs';

const EXIT_BAD_OPTION = 2;

/**
 * Runs `parseArgs` on the command line, and exits on an error. Unless the tool has a `--help` of its own, that prints its opening comment, and exits.
 * @template {import('node:util').ParseArgsConfig} T
 * @param {T} config
 * @returns {ReturnType<typeof parseArgs<T>>}
 */
export function readOptions(config) {
  const wantsHelp = (config.args ?? process.argv).some(
    (word) => word === '--help' || word === '-h',
  );
  if (wantsHelp && config.options?.['help'] === undefined) {
    process.stdout.write(helpOf(Object.keys(config.options ?? {})));
    process.exit(0);
  }
  try {
    return parseArgs(config);
  } catch (error) {
    const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
    if (!code?.startsWith('ERR_PARSE_ARGS')) throw error;
    return refuse(message);
  }
}

/** The running tool's opening comment, and the options that it does not name. @param {readonly string[]} options */
function helpOf(options) {
  const [, comment = ''] =
    /\/\*\*([^]*?)\*\//.exec(readFileSync(process.argv[1] ?? '', 'utf8')) ?? [];
  const text = comment.replaceAll(/^ \* ?/gm, '').trim();
  const unnamed = options.map((name) => `--${name}`).filter((option) => !text.includes(option));
  return unnamed.length === 0 ? `${text}\n` : `${text}\n\nOptions: ${unnamed.join(', ')}\n`;
}

/**
 * @param {string} name without its dashes
 * @param {string} text
 * @param {{ min?: number, max?: number }} [range] from 1 unless it says otherwise
 */
export function wholeNumber(name, text, { min = 1, max = Number.MAX_SAFE_INTEGER } = {}) {
  const value = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (value >= min && value <= max) return value;
  const upTo = max === Number.MAX_SAFE_INTEGER ? 'up' : `to ${max}`;
  return refuse(`--${name} takes a whole number from ${min} ${upTo}, not "${text}".`);
}

/** @param {string} name without its dashes @param {string} text */
export function positiveNumber(name, text) {
  const value = /^\d+(?:\.\d+)?$/.test(text) ? Number(text) : Number.NaN;
  return value > 0 ? value : refuse(`--${name} takes a number above 0, not "${text}".`);
}

/**
 * @template {string} T
 * @param {string} name without its dashes
 * @param {string} text
 * @param {readonly T[]} choices
 * @returns {T}
 */
export function oneOf(name, text, choices) {
  const found = choices.find((choice) => choice === text);
  return found ?? refuse(`--${name} takes ${choices.join(', ')}, not "${text}".`);
}

/** @param {string} message @returns {never} */
export function refuse(message) {
  say(message);
  process.exit(EXIT_BAD_OPTION);
}
