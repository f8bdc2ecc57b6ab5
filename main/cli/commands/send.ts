/** `lockstep send`: posts one message as a data folder's member, and waits until it has left this computer. */
import { randomUUID } from 'node:crypto';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type MessageId, TEXT_BYTES_MAX } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { ControlArguments } from '../../platform/control-socket.ts';
import { encodingFromBom } from '../../platform/fs/text-file.ts';
import { FolderPeer, PATIENCE_MS } from '../programs/folder-peer.ts';
import { terminalTextOf } from '../programs/terminal-text.ts';
import { printable } from '../terminal/status-lines.ts';
import { parseSubcommand, type SubcommandResult } from './subcommand.ts';

const USAGE =
  'Usage: lockstep send [--topic NAME] [--file PATH] [--wait SECONDS] --data DIR [TEXT]';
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
  const parsed = parseSubcommand(argv, ['topic', 'file', 'wait'], USAGE);
  if (!parsed.ok) return parsed.error;
  const { options, positionals, values } = parsed.value;
  const { file, topic, wait = String(WAIT_SECONDS) } = values;
  if (!/^\d{1,6}(?:\.\d+)?$/.test(wait))
    return { code: 2, output: `--wait: "${wait}" is not a number of seconds` };
  const given = positionals.length > 0 ? ok(positionals.join(' ')) : await readInput();
  const text = given.ok ? messageTextOf(given.value) : given;
  if (!text.ok) return { code: 2, output: text.error };
  if (text.value === '' && file === undefined)
    return { code: 2, output: `There is no text to send.\n${USAGE}` };
  const request = { tap: randomUUID(), text: text.value, topic, file: file && resolve(file) };
  return FolderPeer.with(options, (peer) => send(peer, request, Number(wait) * 1_000));
}

async function send(
  peer: FolderPeer,
  request: ControlArguments['send'],
  waitMs: number,
): Promise<SubcommandResult> {
  const sent = await peer.ask('send', request, performance.now() + Math.max(waitMs, PATIENCE_MS));
  if (!sent.ok) {
    const { code, message } = sent.error;
    const mayBeStored = peer.isInDoubt && code !== 'BAD_COMMAND';
    const outcome = mayBeStored ? 'It is not known whether the message is stored' : 'Not sent';
    return { code: 1, output: `${outcome}: ${printable(message)}` };
  }
  const { message, warnings } = sent.value;
  const note = warnings.length === 0 ? null : warnings.join('\n');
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

/** What a terminal would show, without blank lines at the ends. */
function messageTextOf(input: string): Result<string, string> {
  if (input.includes('\0')) return err(NOT_TEXT);
  const text = terminalTextOf(input).trimEnd().replace(/^\n+/, '');
  return Buffer.byteLength(text) > TEXT_BYTES_MAX ? err(TOO_LONG) : ok(text);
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
