/** `lockstep send`: posts one message as a data folder's member, and waits until it has left this computer. */
import { randomUUID } from 'node:crypto';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fenced } from '../../../shared/markup/backticks.ts';
import { type MessageId, TEXT_BYTES_MAX } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { ControlArguments, ControlResponses } from '../../platform/control-socket.ts';
import { encodingFromBom } from '../../platform/fs/text-file.ts';
import { withColumnsKept } from '../programs/columns.ts';
import { FolderPeer, PATIENCE_MS } from '../programs/folder-peer.ts';
import { openToStage, withStagedFile } from '../programs/staged-file.ts';
import { terminalTextOf } from '../programs/terminal-text.ts';
import { printable } from '../terminal/status-lines.ts';
import { parseSubcommand, type SubcommandResult } from './subcommand.ts';

const USAGE =
  'Usage: lockstep send [--topic NAME] [--file PATH] [--format code|markup] [--wait SECONDS] --data DIR [TEXT]';
const WAIT_SECONDS = 30;
const POLL_MS = 100;
/** Colour codes, progress meters and UTF-16 make an input longer than its text. */
const INPUT_BYTES_MAX = 16 * TEXT_BYTES_MAX;

const TOO_LONG = `The text has more than ${TEXT_BYTES_MAX} bytes. Send it with --file.`;
const NOT_TEXT =
  'The input is not UTF-8 text, or has a zero byte. Convert it, or send it with --file.';
const KEPT =
  'The message is kept, but no other member or relay is known to have all of it yet. It leaves when this peer next meets one, so do not send it again.';

export async function runSendCommand(argv: readonly string[]): Promise<SubcommandResult> {
  const parsed = parseSubcommand(argv, ['topic', 'file', 'format', 'wait'], USAGE);
  if (!parsed.ok) return parsed.error;
  const { options, positionals, values } = parsed.value;
  const { file, format, topic, wait = String(WAIT_SECONDS) } = values;
  if (!/^\d{1,6}(?:\.\d+)?$/.test(wait))
    return { code: 2, output: `--wait: "${wait}" is not a number of seconds` };
  if (format !== undefined && format !== 'code' && format !== 'markup')
    return { code: 2, output: `--format: "${format}" is neither code nor markup` };
  const isPiped = positionals.length === 0;
  const given = isPiped ? await readInput() : ok(positionals.join(' '));
  const text = given.ok ? messageTextOf(given.value, format ?? (isPiped ? null : 'markup')) : given;
  if (!text.ok) return { code: 2, output: text.error };
  if (text.value === '' && file === undefined)
    return { code: 2, output: `There is no text to send.\n${USAGE}` };
  const request = { tap: randomUUID(), text: text.value, topic, file: file && resolve(file) };
  const waitMs = Number(wait) * 1_000;
  return FolderPeer.with(options, async (peer) =>
    resultOf(peer, await store(peer, request, options.data, waitMs), waitMs),
  );
}

/** Asks the peer to store the message. If only this process can read the file, the peer gets a copy. */
async function store(
  peer: FolderPeer,
  request: ControlArguments['send'],
  dataFolder: string,
  waitMs: number,
): Promise<ControlResponses['send']> {
  const ask = (file: string | undefined): Promise<ControlResponses['send']> =>
    peer.ask('send', { ...request, file }, performance.now() + Math.max(waitMs, PATIENCE_MS));
  const path = request.file;
  const file = path === undefined ? null : await openToStage(path);
  if (path === undefined || file === null) return ask(path);
  try {
    const sent = await ask(path);
    if (sent.ok || sent.error.reason !== 'read-failed') return sent;
    const staged = await withStagedFile({ file, path }, dataFolder, async (copy) => {
      const answer = await ask(copy);
      const renamed = (words: string): string => words.replaceAll(copy, () => path);
      return answer.ok
        ? ok({ ...answer.value, warnings: answer.value.warnings.map(renamed) })
        : err({ ...answer.error, message: renamed(answer.error.message) });
    });
    if (staged.ok) return staged.value;
    const message = `the peer can’t open ${path}, and its data folder takes no copy: ${staged.error}`;
    return err({ ...sent.error, message });
  } finally {
    await file.close();
  }
}

async function resultOf(
  peer: FolderPeer,
  sent: ControlResponses['send'],
  waitMs: number,
): Promise<SubcommandResult> {
  if (!sent.ok) {
    const { code, message } = sent.error;
    const mayBeStored = peer.isInDoubt && code !== 'BAD_COMMAND';
    const outcome = mayBeStored ? 'It is not known whether the message is stored' : 'Not sent';
    return { code: 1, output: `${outcome}: ${printable(message)}` };
  }
  const { message, warnings } = sent.value;
  const note = warnings.length === 0 ? null : warnings.map(printable).join('\n');
  const delivered = await untilDelivered(peer, message, performance.now() + waitMs);
  return delivered.ok
    ? { code: 0, output: 'Sent.', note }
    : { code: 1, output: delivered.error, note };
}

async function untilDelivered(
  peer: FolderPeer,
  message: MessageId,
  until: number,
): Promise<Result<null, string>> {
  for (;;) {
    const answer = await peer.ask('delivered', message, until);
    if (answer.ok && answer.value) return ok(null);
    if (performance.now() >= until) return err(KEPT);
    if (!answer.ok)
      return err(`The message is kept, but has not left: ${printable(answer.error.message)}`);
    await sleep(POLL_MS);
  }
}

/** What a terminal would show, without blank lines at the ends. Without a `format`, columns make it code. */
function messageTextOf(input: string, format: 'code' | 'markup' | null): Result<string, string> {
  if (input.includes('\0')) return err(NOT_TEXT);
  const shown = terminalTextOf(input).trimEnd().replace(/^\n+/, '');
  const text = format === 'code' && shown !== '' ? fenced(shown) : shown;
  if (Buffer.byteLength(text) > TEXT_BYTES_MAX) return err(TOO_LONG);
  return ok(format === null ? withColumnsKept(text) : text);
}

/** Empty at a terminal. */
async function readInput(): Promise<Result<string, string>> {
  if (process.stdin.isTTY) return ok('');
  const chunks: Buffer[] = [];
  let length = 0;
  try {
    for await (const chunk of process.stdin as AsyncIterable<Buffer>) {
      length += chunk.length;
      if (length > INPUT_BYTES_MAX) return err(TOO_LONG);
      chunks.push(chunk);
    }
    const bytes = Buffer.concat(chunks);
    return ok(new TextDecoder(encodingFromBom(bytes) ?? 'utf-8', { fatal: true }).decode(bytes));
  } catch {
    return err(NOT_TEXT);
  }
}
