/**
 * Measures the processor time (user and system) of a process and all its descendants, on Linux. The kernel's own sum lacks orphans, such as
 * the renderers of a killed Electron, so this reads /proc every second. It misses an orphan's last second.
 */
import { readdirSync, readFileSync } from 'node:fs';

/** @typedef {{ own: number, reaped: number }} Ticks Of a process itself, and of the children that it has waited for. */

const TICKS_PER_SECOND = 100;
const SAMPLE_MS = 1_000;

export class ProcessorTime {
  /** @type {Map<number, Ticks>} */
  #watched = new Map();
  /** The ids of all processes at the last sample. @type {ReadonlySet<number>} */
  #seen = new Set();
  #ticks = 0;
  /** @type {NodeJS.Timeout | undefined} */
  #timer;

  /** @param {number} pid */
  watch(pid) {
    if (process.platform !== 'linux') return;
    this.#watched.set(pid, { own: 0, reaped: 0 });
    this.#timer ??= setInterval(() => this.#sample(), SAMPLE_MS).unref();
  }

  /** Ends the measurement, and returns its whole seconds; null if nothing was measured. */
  stop() {
    if (this.#timer === undefined) return null;
    clearInterval(this.#timer);
    this.#sample();
    return Math.round(this.#ticks / TICKS_PER_SECOND);
  }

  #sample() {
    const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
    /** @type {Map<number, Ticks>} */
    const now = new Map();
    for (const pid of pids) {
      const isWatched = this.#watched.has(pid);
      const stat = isWatched || !this.#seen.has(pid) ? statOf(pid) : null;
      if (stat !== null && (isWatched || now.has(stat.parent) || this.#watched.has(stat.parent)))
        now.set(pid, stat);
    }
    this.#ticks += ticksBetween(this.#watched, now);
    [this.#watched, this.#seen] = [now, new Set(pids)];
  }
}

/**
 * The ticks that were used between two samples. A child that was waited for adds only what no sample has counted.
 * @param {ReadonlyMap<number, Ticks>} before @param {ReadonlyMap<number, Ticks>} now
 */
export function ticksBetween(before, now) {
  let [own, reaped] = [0, 0];
  for (const [pid, ticks] of now) {
    own += ticks.own - (before.get(pid)?.own ?? 0);
    reaped += ticks.reaped - (before.get(pid)?.reaped ?? 0);
  }
  for (const [pid, ticks] of before) if (!now.has(pid)) reaped -= ticks.own + ticks.reaped;
  return own + Math.max(0, reaped);
}

/** The fields are those of proc_pid_stat(5), after the program's name. Null if the process has ended. @param {number} pid */
function statOf(pid) {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'latin1');
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    const at = (/** @type {number} */ field) => Number(fields[field - 3]);
    return { parent: at(4), own: at(14) + at(15), reaped: at(16) + at(17) };
  } catch {
    return null;
  }
}
