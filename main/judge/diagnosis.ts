/** Names the cause and the remedy when a program gives no usable answer. Each text continues "The program …". */
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  openSync,
  readSync,
  statSync,
} from 'node:fs';
import { delimiter, extname, join, resolve } from 'node:path';
import type { Misbehaviour } from '../../shared/judge/failure.ts';
import { TO_STANDARD_ERROR } from '../../shared/judge/lines.ts';
import { excerpt, quoted } from '../../shared/judge/wording.ts';
import { quoteErrorOutput } from './error-output.ts';
import {
  type Command,
  type Ending,
  LINE_LENGTH_MAX,
  type ProgramProcess,
  type Reply,
} from './program-process.ts';

export interface Diagnosis {
  readonly kind: Misbehaviour;
  readonly deed: string;
}

const PYTHONS = ['python3', 'python', 'py'];
/** The exit code of the stand-in that Windows has for a Python that is not installed. */
const WINDOWS_STORE_EXIT = 9009;
const LAST_WORDS_MS = 1_000;
/** The errors of a system that has run out of processes, memory or open files. */
const EXHAUSTED = new Set(['EAGAIN', 'ENOMEM', 'EMFILE', 'ENFILE']);

/** Says how the machine has kept the program from answering; null if it has not. */
export function hindranceOf(reply: Reply): string | null {
  if (reply.kind === 'starved') return 'The machine was too busy to run the program.';
  if (reply.kind === 'unstarted' && EXHAUSTED.has(reply.code))
    return `The machine was too busy to start the program: the system says ${reply.code}.`;
  if (reply.kind === 'ended' && reply.status === 'SIGKILL')
    return 'The program was killed, which the system does when memory runs out.';
  return null;
}

/** `printed` is what the process has written to standard error for this event. */
export async function diagnose(
  reply: Exclude<Reply, { kind: 'line' }>,
  {
    command,
    program,
    printed,
  }: { readonly command: Command; readonly program: ProgramProcess; readonly printed: string },
): Promise<Diagnosis> {
  switch (reply.kind) {
    case 'surplus':
      return {
        kind: 'malformed',
        deed: `printed more than one line for this event or the peer's last one: ${excerpt(reply.line)}\nEach event gets exactly one answer. ${TO_STANDARD_ERROR}`,
      };
    case 'overlong':
      return {
        kind: 'malformed',
        deed: `printed a line of more than ${LINE_LENGTH_MAX.toLocaleString('en')} characters.\nEnd each answer with a line break, and look for a list that grows for ever.`,
      };
    case 'silent':
      return {
        kind: 'silent',
        deed: explainSilence(await program.closeInput(LAST_WORDS_MS), printed),
      };
    case 'starved':
      return { kind: 'silent', deed: 'got no processor in time.' };
    default:
      return diagnoseEnding(reply, command, printed);
  }
}

function explainSilence(lastWords: Reply, printed: string): string {
  if (lastWords.kind === 'line' || lastWords.kind === 'surplus')
    return 'answered only when its input was closed, so it does not flush its output.\nRead one line at a time, and flush after each answer. In Python: print(json.dumps(answer), flush=True).';
  if (lastWords.kind !== 'ended')
    return `did not answer in time: it is in an endless loop, or sleeps.${quotePrinted(printed)}\nAnswer at once, and use a timer to wait.`;
  if (lastWords.rest.trim() !== '')
    return 'printed its answer without a line break.\nEnd each answer with one, and flush the output.';
  return 'printed no answer, and waited for the next event.\nAnswer every event with one line on standard output, at least {}.';
}

function diagnoseEnding(ending: Ending, command: Command, printed: string): Diagnosis {
  const callFault = explainCall(ending, command);
  if (callFault !== null) return { kind: 'unstarted', deed: `could not be started.\n${callFault}` };
  if (ending.kind === 'unstarted')
    return { kind: 'unstarted', deed: `could not be started: the system says ${ending.code}.` };
  const { status } = ending;
  const how = typeof status === 'number' ? `the exit code ${status}` : `the signal ${status}`;
  const remedy =
    status === 0
      ? 'It has to read events in a loop, until its input ends.'
      : 'Mend that error, and try again.';
  return {
    kind: 'ended',
    deed: `ended with ${how} before it had answered.${quotePrinted(printed)}\n${remedy}`,
  };
}

function quotePrinted(printed: string): string {
  return printed === '' ? '' : ` Its standard error says:\n${quoteErrorOutput(printed)}`;
}

/** The mistakes of a command line; null if it has none of them. */
function explainCall(ending: Ending, { args, cwd, file }: Command): string | null {
  const path = resolve(cwd, file);
  const words = [file, ...args];
  for (let from = 0; from < words.length; from++) {
    for (let to = from + 2; to <= words.length; to++) {
      const joined = words.slice(from, to).join(' ');
      if (existsSync(resolve(cwd, joined)))
        return `The path "${joined}" has a space. Put it in quotes.`;
    }
  }
  if (/^#![^\n]*\r\n/.test(startOf(path)))
    return `The first line of ${quoted(file)} ends with CRLF, as on Windows, so the system can't find its interpreter. Save the file with LF, or name the interpreter, as in: python3 ${file}`;
  const isMissing =
    ending.kind === 'unstarted' ? ending.code === 'ENOENT' : ending.status === WINDOWS_STORE_EXIT;
  if (isMissing && PYTHONS.includes(file)) {
    const other = PYTHONS.findLast((name) => name !== file && isInPath(name));
    return `This computer has no "${file}". ${other === undefined ? 'Install Python 3.' : `Use "${other}" in its place.`}`;
  }
  if (ending.kind !== 'unstarted') return null;
  const isPath = file.includes('/');
  if (isPath && ending.code === 'EACCES' && startOf(path) !== '' && !isExecutable(path))
    return `${quoted(file)} lacks the permission to be executed, as after unpacking a ZIP file. Give it that with: chmod +x ${file}`;
  const interpreter = /^#!\s*(\S+)/.exec(startOf(path))?.[1];
  if (isPath && isMissing && interpreter !== undefined)
    return `This computer has no ${quoted(interpreter)}, which the first line of ${quoted(file)} names.`;
  if (existsSync(path)) {
    const runner = { '.py': 'python3', '.ts': 'node', '.js': 'node', '.go': 'go run' }[
      extname(file)
    ];
    const unknown = isPath ? 'its interpreter' : './ or its interpreter';
    return `${quoted(file)} can't be run by this name. Put ${runner === undefined ? unknown : `"${runner}"`} before it.`;
  }
  if (!isMissing) return null;
  if (/^\S+ /.test(file) && isInPath(file.split(' ', 1)[0] ?? ''))
    return `${quoted(file)} is a program with its arguments. Leave out the quotes around them.`;
  if (process.platform === 'win32' && isInPath(file, '.cmd'))
    return `${quoted(file)} is a batch file, which only a shell can start. Put "cmd /c" before it.`;
  return `There is no program ${quoted(file)}, in ${cwd} or in the PATH. Check its name.`;
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    // The call tells its answer by throwing.
    return false;
  }
}

function isInPath(name: string, windowsExtension = '.exe'): boolean {
  const file = process.platform === 'win32' ? name + windowsExtension : name;
  return (process.env['PATH'] ?? '')
    .split(delimiter)
    .some((folder) => existsSync(join(folder, file)));
}

/** The first bytes of a file; empty if there is none that can be read. */
function startOf(path: string): string {
  try {
    if (!statSync(path).isFile()) return '';
    const file = openSync(path, 'r');
    const bytes = Buffer.alloc(256);
    readSync(file, bytes);
    closeSync(file);
    return bytes.toString();
  } catch {
    // The path names a program in the PATH, or one that is not readable.
    return '';
  }
}
