/**
 * Where lines come from: a pipe or file, or a person at a terminal whose half-typed line must survive
 * what is printed meanwhile.
 */
import { fstatSync, statSync } from 'node:fs';
import { devNull } from 'node:os';
import { clearLine, createInterface, cursorTo, type Interface } from 'node:readline';
import { LineCutter } from './line-splitter.ts';

/** What is done with input. */
export interface InputHandlers {
  readonly line: (line: string) => void;
  /** A line that was left out, and why. */
  readonly unreadable: (why: string) => void;
  /** Nothing more comes. */
  readonly end: () => void;
}

/** A source of lines. */
export interface Input {
  readonly start: (handlers: InputHandlers) => void;
  /** Stops reading for a while. */
  readonly pause: () => void;
  readonly resume: () => void;
}

/** Standard input as it fits its kind; null where there is nothing to read. */
export function pipeInput(): Input | null {
  if (!isReadable()) return null;
  const { stdin } = process;
  return {
    start: (handlers) => {
      const cutter = new LineCutter(handlers.line, handlers.unreadable);
      stdin.on('data', (bytes: Buffer) => cutter.take(bytes));
      stdin.on('end', () => {
        cutter.end();
        handlers.end();
      });
      // The writer at the other end is gone: that is the same as the end.
      stdin.on('error', handlers.end);
    },
    pause: () => void stdin.pause(),
    resume: () => void stdin.resume(),
  };
}

/** Lines from the app that has started this process: Electron gives its processes a port and no standard input. */
export function parentInput(): Input | null {
  const { parentPort } = process as {
    readonly parentPort?: {
      readonly on: (name: 'message', listener: (event: { readonly data: unknown }) => void) => void;
    };
  };
  if (parentPort === undefined) return null;
  return {
    start: ({ line }) => parentPort.on('message', ({ data }) => line(String(data))),
    pause: () => undefined,
    resume: () => undefined,
  };
}

/** A service has the null device as its input, which ends at once: that is nobody who says goodbye. */
function isReadable(): boolean {
  try {
    const input = fstatSync(0);
    return !(input.isCharacterDevice() && input.rdev === statSync(devNull).rdev);
  } catch {
    // No input at all.
    return false;
  }
}

/** The line editor puts it where it cannot read what a terminal sends. */
const REPLACEMENT = '\u{fffd}';

const NOT_UTF8 =
  'nothing was done with this line, because it is not UTF-8: set the terminal to UTF-8, then type it again';

/** The two sides of a terminal. */
interface Screen {
  readonly stdin: NodeJS.ReadableStream;
  readonly stdout: NodeJS.WritableStream;
}

/** A person's terminal: line editing below, what happens above. */
export class Terminal implements Input {
  readonly #editor: Interface;
  readonly #output: NodeJS.WritableStream;
  readonly #onInterrupt: () => void;
  #closed = false;
  /** A terminal that is set to another encoding sends its first ü in that one. */
  #isUtf8 = true;

  /** `onInterrupt`: Ctrl-C, which the editor takes from the system. */
  constructor(onInterrupt: () => void, { stdin: input, stdout: output }: Screen = process) {
    this.#onInterrupt = onInterrupt;
    this.#output = output;
    // Before the editor, so that a line is known for what it is when the editor gives it.
    const isUtf8 = utf8Check();
    input.on('data', (bytes: Buffer) => {
      if (this.#isUtf8) this.#isUtf8 = isUtf8(bytes);
    });
    this.#editor = createInterface({ input, output, terminal: true, prompt: '> ' });
  }

  start(handlers: InputHandlers): void {
    this.#editor.on('line', (line) => {
      if (this.#isUtf8 || !line.includes(REPLACEMENT)) handlers.line(line);
      else handlers.unreadable(NOT_UTF8);
      if (!this.#closed) this.#editor.prompt();
    });
    this.#editor.on('SIGINT', this.#onInterrupt);
    this.#editor.on('close', () => {
      this.#closed = true;
      handlers.end();
    });
    this.#editor.prompt();
  }

  pause(): void {
    this.#editor.pause();
  }

  resume(): void {
    this.#editor.resume();
  }

  /** Prints a line above the one that is being typed. */
  print(line: string): void {
    cursorTo(this.#output, 0);
    clearLine(this.#output, 0);
    this.#output.write(`${line}\n`);
    // After Ctrl-D there is nothing to go on typing.
    if (!this.#closed) this.#editor.prompt(true);
  }
}

/** Tells of each piece whether the text is UTF-8 up to its end; a character may go on in the next one. */
function utf8Check(): (piece: Buffer) => boolean {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  return (piece) => {
    try {
      decoder.decode(piece, { stream: true });
      return true;
    } catch {
      // It says no more than that.
      return false;
    }
  };
}
