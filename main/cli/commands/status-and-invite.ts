/** The subcommands that print one answer of a running peer. */
import { statusFromJson } from '../../../shared/status/json.ts';
import { queryControlSocket } from '../../platform/control-socket.ts';
import { mailboxLines } from '../terminal/mailbox-lines.ts';
import { localLinkWarning } from '../terminal/membership-commands.ts';
import { peerLines, statusLines } from '../terminal/status-lines.ts';
import type { SubcommandResult } from './subcommand.ts';

/** `lockstep status`: the status of the peer that runs on this data folder. */
export async function runStatusCommand(folder: string, asJson: boolean): Promise<SubcommandResult> {
  const status = await queryControlSocket(folder, 'status');
  if (!status.ok) return { code: 1, output: status.error };
  const value = statusFromJson(status.value);
  const output = asJson
    ? JSON.stringify(status.value)
    : [...statusLines(value), ...mailboxLines(value), ...peerLines(value)].join('\n');
  return { code: 0, output };
}

/** `lockstep invite`: an invite link from the peer that runs on this data folder. */
export async function runInviteCommand(folder: string): Promise<SubcommandResult> {
  const invite = await queryControlSocket(folder, 'invite');
  if (!invite.ok) return { code: 1, output: invite.error };
  const link = invite.value;
  if (link === null) return { code: 1, output: 'This peer has not found its group yet.' };
  // A link to the web client works in a browser, whichever address the peer itself listens on.
  return { code: 0, output: link, note: link.startsWith('http') ? null : localLinkWarning(link) };
}
