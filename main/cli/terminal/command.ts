/** Building blocks of the terminal's command table. */
import type { PeerError, SendOutcome } from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import type { TerminalCommand } from '../../../shared/terminal-commands.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { printable } from './status-lines.ts';

/** The lines that a command prints, already sanitised. */
export type Lines = readonly string[];

export interface Screen {
  readonly print: (line: string) => void;
  /** False if the input or the output is a pipe. */
  readonly isInteractive: boolean;
}

export type SlashCommand = (peer: Peer, argument: string, name: string) => Lines | Promise<Lines>;
export type SlashCommandTable = Readonly<Partial<Record<TerminalCommand, SlashCommand>>>;

export function errorLine({ code, message }: Pick<PeerError, 'code' | 'message'>): string {
  return `!! ${printable(message)} [${code}]`;
}

export function hasError(lines: Lines): boolean {
  return lines.some((line) => line.startsWith('!!'));
}

/** Prefixes lines with `--`, which distinguishes the program's notices from the conversation. */
export function asNotices(lines: Lines): Lines {
  return lines.map((line) => `-- ${line}`);
}

export function usageError(message: string): Lines {
  return [errorLine({ code: 'BAD_COMMAND', message })];
}

/** Most commands need no `success` text, because their record is printed once it is final. */
export async function report(sent: Promise<SendOutcome>, success?: string): Promise<Lines> {
  const outcome = await sent;
  if (!outcome.ok) return [errorLine(outcome.error)];
  return success === undefined ? [] : [`-- ${printable(success)}`];
}

/** Parses `#SEQ [TEXT]`. The entry is null unless it is a final message. */
export async function parseTarget(peer: Peer, argument: string): Promise<[Entry | null, string]> {
  const [, seq = '', text = ''] = /^#?(\d{1,15})(?:\s+([^]+))?$/.exec(argument) ?? [];
  const [entry] = Number(seq) > 0 ? await peer.history.entries(Number(seq), 1) : [];
  return [entry?.kind === 'message' ? entry : null, text];
}
