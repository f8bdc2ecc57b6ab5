/** The processes of `npm run cluster`, and the typed lines that kill them, start them again, or are passed on to them. */
import { EventEmitter, once } from 'node:events';
import { createInterface } from 'node:readline';
import { say } from './terminal.mjs';

/** A leave takes at most three seconds, so a peer that takes longer has hung. */
const leaveMs = 5_000;

/** @typedef {import('node:child_process').ChildProcess} Child */

export class ClusterPeers {
  #launchers;
  /** The newest process of each peer. @type {Map<number, Child>} */
  #children = new Map();
  /** The peers that `/kill` has ended. The cluster waits for their `/start`, also if no peer runs. @type {Set<number>} */
  #killed = new Set();
  #ending = new AbortController();
  #changes = new EventEmitter();

  /** @param {readonly (() => Child)[]} launchers the first one starts peer 1 */
  constructor(launchers) {
    this.#launchers = launchers;
    const end = () => this.#end();
    process.on('SIGINT', end).on('SIGTERM', end).on('SIGHUP', end);
  }

  /** Aborted once a signal has come. @returns {AbortSignal} */
  get ending() {
    return this.#ending.signal;
  }

  /** @param {number} id */
  start(id) {
    const child = /** @type {() => Child} */ (this.#launchers[id - 1])();
    this.#children.set(id, child);
    this.#killed.delete(id);
    child.once('exit', (code) => {
      say(`[${id}] ended${code ? ` with code ${code}` : ''}`);
      this.#changes.emit('change', id);
    });
    return child;
  }

  /**
   * Obeys the lines of `input`, one after the other, until all peers have ended and none is expected back.
   * @param {NodeJS.ReadableStream} input
   * @param {{ outlivesPeers: boolean }} options
   */
  async obey(input, { outlivesPeers }) {
    const lines = createInterface({ input, terminal: false });
    let isReading = true;
    const read = async () => {
      for await (const line of lines) await this.#handleLine(line);
      isReading = false;
      for (const child of this.#children.values()) child.stdin?.end();
      this.#changes.emit('change');
    };
    const takesLines = () => isReading && !this.ending.aborted;
    const goesOn = () =>
      [...this.#children.values()].some(isRunning) ||
      (takesLines() && (outlivesPeers || this.#killed.size > 0));
    this.#changes.on('change', (/** @type {number | undefined} */ ended) => {
      if (ended !== undefined && takesLines() && goesOn())
        say(`Type "${ended} /start" here to start peer ${ended} again.`);
    });
    void read();
    while (goesOn()) await once(this.#changes, 'change');
    lines.close();
  }

  /** @param {string} line */
  async #handleLine(line) {
    if (line.trim() === '' || this.ending.aborted) return;
    const [, number, text = ''] = /^\s*(\d+)\s*[: ]\s*(.*)$/.exec(line) ?? [];
    const id = Number(number);
    const child = this.#children.get(id);
    if (child === undefined) {
      const last = this.#launchers.length;
      say(`Begin with a peer's number, 1 to ${last}: "${last} /kill", or "${last} /start".`);
    } else if (text.trim() === '/start') {
      if (isRunning(child)) say(`Peer ${id} is running.`);
      else this.start(id);
    } else if (!isRunning(child)) {
      say(`Peer ${id} has ended. "${id} /start" starts it again.`);
    } else if (text.trim() === '/kill') {
      this.#killed.add(id);
      child.kill('SIGKILL');
      await whenEnded(child);
    } else if (child.stdin === null) {
      say(`Write in the window of peer ${id}. Here you can type "${id} /kill" and "${id} /start".`);
    } else {
      child.stdin.write(`${text}\n`);
    }
  }

  /**
   * The first signal asks every peer to leave; peers that do not are killed. Each peer has its own process group, so that
   * Ctrl-C reaches only this script and each peer gets exactly one signal.
   */
  #end() {
    if (this.ending.aborted) return;
    this.#ending.abort();
    say('Leaving …');
    for (const child of this.#children.values()) child.kill('SIGTERM');
    setTimeout(() => {
      for (const child of this.#children.values()) child.kill('SIGKILL');
    }, leaveMs).unref();
    this.#changes.emit('change');
  }
}

/** @param {Child} child */
export function isRunning(child) {
  return child.exitCode === null && child.signalCode === null;
}

/** @param {Child} child @returns {Promise<void>} */
export function whenEnded(child) {
  if (!isRunning(child)) return Promise.resolve();
  return new Promise((settle) => void child.once('exit', () => settle()));
}
