/** Sources of input lines: a pipe or file, or the parent process. terminal/terminal-input.ts is the interactive one. */
import { fstatSync, readSync, statSync } from 'node:fs';
import { devNull } from 'node:os';
import { LineSplitter } from '../platform/line-splitter.ts';
import { TextCheck } from './text-check.ts';

const NOT_TEXT = 'the input is not UTF-8 text, or has a zero byte, so no more of it is read';

export interface InputHandlers {
  /** With `isText` the line is a message even if it looks like a command. */
  readonly onLine: (line: string, isText?: boolean) => void;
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

/**
 * Lines from standard input; null if it is not readable. A program's JSON lines are judged one by one. Other input ends with the first
 * read that is not UTF-8, and a file is checked whole before its first line.
 */
export function pipeInput(isJson: boolean): LineInput | null {
  if (!isReadable()) return null;
  const { stdin } = process;
  return {
    start: (handlers) => {
      // A lone CR ends a line too, and files that were joined have a byte order mark each.
      const onText = (text: string): void => {
        for (const line of text.split('\r')) handlers.onLine(line.replace(/^\ufeff/, ''));
      };
      const splitter = new LineSplitter(isJson ? handlers.onLine : onText, handlers.onUnreadable);
      const check = isJson ? null : new TextCheck();
      const refuse = (): void => {
        stdin.destroy();
        handlers.onUnreadable(NOT_TEXT);
        handlers.onEnd();
      };
      if (!isJson && fstatSync(0).isFile() && !isTextFile(0)) return refuse();
      stdin.on('data', (bytes: Buffer) => {
        if (check?.feed(bytes) === false) refuse();
        else splitter.feed(bytes);
      });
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

/** Leaves the file's position as it is. */
function isTextFile(file: number): boolean {
  const check = new TextCheck();
  const buffer = Buffer.alloc(64 * 1024);
  for (let at = 0, length; (length = readSync(file, buffer, { position: at })) > 0; at += length)
    if (!check.feed(buffer.subarray(0, length))) return false;
  return check.feed();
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
