/**
 * Sources of input lines: a pipe or file, the parent process, or an interactive terminal, where a half-typed line must
 * survive output.
 */
import { fstatSync, statSync } from 'node:fs';
import { devNull } from 'node:os';
import { clearLine, createInterface, cursorTo, type Interface } from 'node:readline';
import { LineSplitter } from '../platform/line-splitter.ts';

export interface InputHandlers {
  readonly onLine: (line: string) => void;
  /** Called with the reason when a line is skipped. */
  readonly onUnreadable: (why: string) => void;
  /** Called at the end of input. */
  readonly onEnd: () => void;
}

/** A source of lines. */
export interface LineInput {
  readonly start: (handlers: InputHandlers) => void;
  /** Applies backpressure until `resume`. */
  readonly pause: () => void;
  readonly resume: () => void;
}

/** Lines from standard input; null if it is not readable. */
export function pipeInput(): LineInput | null {
  if (!isReadable()) return null;
  const { stdin } = process;
  return {
    start: (handlers) => {
      const splitter = new LineSplitter(handlers.onLine, handlers.onUnreadable);
      stdin.on('data', (bytes: Buffer) => splitter.feed(bytes));
      stdin.on('end', () => {
        splitter.end();
        handlers.onEnd();
      });
      // An error means that the writer is gone, which counts as the end of input.
      stdin.on('error', handlers.onEnd);
    },
    pause: () => void stdin.pause(),
    resume: () => void stdin.resume(),
  };
}

/** Lines from the parent app: Electron gives a utility process a message port instead of standard input. */
export function parentInput(): LineInput | null {
  const { parentPort } = process as {
    readonly parentPort?: {
      readonly on: (name: 'message', listener: (event: { readonly data: unknown }) => void) => void;
    };
  };
  if (parentPort === undefined) return null;
  return {
    start: ({ onLine }) => parentPort.on('message', ({ data }) => onLine(String(data))),
    pause: () => undefined,
    resume: () => undefined,
  };
}

/** A service's standard input is the null device, whose immediate EOF must not end the peer. */
function isReadable(): boolean {
  try {
    const input = fstatSync(0);
    return !(input.isCharacterDevice() && input.rdev === statSync(devNull).rdev);
  } catch {
    // The process has no standard input.
    return false;
  }
}

/** Readline substitutes this character for bytes that it cannot decode. */
const REPLACEMENT = '\u{fffd}';

const NOT_UTF8 =
  'nothing was done with this line, because it is not UTF-8: set the terminal to UTF-8, then type it again';

/** A terminal's input and output streams. */
interface TerminalStreams {
  readonly stdin: NodeJS.ReadableStream;
  readonly stdout: NodeJS.WritableStream;
}

/** An interactive terminal: a line editor at the bottom, with output printed above it. */
export class TerminalInput implements LineInput {
  readonly #editor: Interface;
  readonly #output: NodeJS.WritableStream;
  readonly #onInterrupt: () => void;
  #closed = false;
  /** Whether the input is valid UTF-8. Another encoding is detected at the first non-ASCII character. */
  #isUtf8 = true;

  /** `onInterrupt` handles Ctrl-C, which readline intercepts before it becomes a signal. */
  constructor(
    onInterrupt: () => void,
    { stdin: input, stdout: output }: TerminalStreams = process,
  ) {
    this.#onInterrupt = onInterrupt;
    this.#output = output;
    // Registered before readline's listener, so that a line's encoding is checked before readline emits the line.
    const decoder = new TextDecoder('utf-8', { fatal: true });
    input.on('data', (bytes: Buffer) => {
      try {
        // Streaming, because a character may span two chunks.
        if (this.#isUtf8) decoder.decode(bytes, { stream: true });
      } catch {
        this.#isUtf8 = false;
      }
    });
    this.#editor = createInterface({ input, output, terminal: true, prompt: '> ' });
  }

  start(handlers: InputHandlers): void {
    this.#editor.on('line', (line) => {
      if (this.#isUtf8 || !line.includes(REPLACEMENT)) handlers.onLine(line);
      else handlers.onUnreadable(NOT_UTF8);
      if (!this.#closed) this.#editor.prompt();
    });
    this.#editor.on('SIGINT', this.#onInterrupt);
    this.#editor.on('close', () => {
      this.#closed = true;
      handlers.onEnd();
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
    // There is no prompt after Ctrl-D.
    if (!this.#closed) this.#editor.prompt(true);
  }
}
