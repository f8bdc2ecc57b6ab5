/** Finds and runs the compilers and interpreters of this computer. */
import { spawn } from 'node:child_process';
import { tmpdir } from 'node:os';
import type { Command } from './program-process.ts';

const isWindows = process.platform === 'win32';
export const PYTHON = isWindows ? 'py' : 'python3';
const RUN_MS_MAX = 600_000;
const OUTPUT_LENGTH_MAX = 20_000;
/** A build fetches nothing, and its messages are in English. */
const ENVIRONMENT = { ...process.env, GOPROXY: 'off', GOTOOLCHAIN: 'local', LANGUAGE: 'en' };

/** A program with its first arguments. */
export type Words = readonly [file: string, ...args: string[]];

export interface Tool {
  /** Continues "This computer has no …". */
  readonly name: string;
  /** The first of these that passes the check is used. */
  readonly choices: readonly Words[];
  /** Arguments with which a working tool ends with 0. Windows and macOS have stand-ins for tools that are not installed. */
  readonly check: readonly string[];
  /** The check prints the path of the real program, which starts faster than a launcher in the PATH. */
  readonly printsPath?: boolean;
}

export interface ToolRun {
  /** Null if the tool has not started, or was ended by a signal or the time limit. */
  readonly code: number | null;
  /** Standard output and standard error. */
  readonly output: string;
}

/** `node` is the best Node that the judge knows of. */
export function typeScriptTool(node: string): Tool {
  const nodes = [node, 'node'];
  return {
    name: 'Node 22.18 or newer, which runs TypeScript',
    // Without the option, Node refuses `enum`. Not every Node has the option.
    choices: nodes.flatMap((file): Words[] => [
      [file, '--experimental-transform-types', '--no-warnings'],
      [file],
    ]),
    check: ['-e', 'process.exitCode = process.features.typescript ? 0 : 1'],
  };
}

/** Null if this computer lacks the tool. */
export async function findTool({ check, choices, printsPath }: Tool): Promise<Words | null> {
  for (const [file, ...args] of choices) {
    const { code, output } = await runTool({ file, args: [...args, ...check], cwd: tmpdir() });
    if (code === 0) return [(printsPath && /^path (.+)/m.exec(output)?.[1]) || file, ...args];
  }
  return null;
}

/** Neither the tool nor a process that it has started outlives its time limit or the judge. */
export function runTool({ args, cwd, file }: Command): Promise<ToolRun> {
  const child = spawn(file, args, {
    cwd,
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: !isWindows,
    windowsHide: true,
    env: ENVIRONMENT,
  });
  const kill = (): void => {
    try {
      if (child.pid !== undefined) process.kill(isWindows ? child.pid : -child.pid, 'SIGKILL');
    } catch {
      // All of the group have ended.
    }
  };
  const timer = setTimeout(kill, RUN_MS_MAX);
  process.on('exit', kill);
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      if (output.length < OUTPUT_LENGTH_MAX) output += text;
    });
  return new Promise<ToolRun>((resolve) => {
    child.on('error', ({ message }) => resolve({ code: null, output: message }));
    child.on('close', (code) => resolve({ code, output }));
  }).finally(() => {
    clearTimeout(timer);
    process.off('exit', kill);
  });
}
