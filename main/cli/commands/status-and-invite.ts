/** The subcommands that print one answer of a running peer. */
import { selfMemberOf } from '../../../shared/persons.ts';
import { statusFromJson } from '../../../shared/status/json.ts';
import { safeJson } from '../../export/json-writer.ts';
import {
  type ControlArguments,
  type ControlResponses,
  queryControlSocket,
} from '../../platform/control-socket.ts';
import { mailboxLines } from '../terminal/mailbox-lines.ts';
import { localLinkWarning } from '../terminal/membership-commands.ts';
import { addressLines, peerLines, SERVER_REMOVED, statusLines } from '../terminal/status-lines.ts';
import { publicAddressLines, queryPublicAddress } from './public-address.ts';
import type { SubcommandResult } from './subcommand.ts';

/** `lockstep status`: the status of the peer that runs on this data folder. */
export async function runStatusCommand(folder: string, asJson: boolean): Promise<SubcommandResult> {
  const status = await queryControlSocket(folder, 'status');
  if (!status.ok) return { code: 1, output: status.error };
  const value = statusFromJson(status.value);
  const publicAddress = status.value.disk === undefined ? null : await queryPublicAddress(folder);
  const isRemovedServer = status.value.disk !== undefined && selfMemberOf(value)?.excluded === true;
  const output = asJson
    ? safeJson({ ...status.value, ...(publicAddress && { publicAddress }) })
    : [
        ...(isRemovedServer ? [SERVER_REMOVED] : [...statusLines(value), ...mailboxLines(value)]),
        ...diskLines(status.value),
        ...peerLines(value),
        ...(publicAddress === null ? addressLines(value) : publicAddressLines(publicAddress)),
      ].join('\n');
  return { code: 0, output };
}

function diskLines({ disk }: ControlResponses['status']): readonly string[] {
  if (disk === undefined) return [];
  const mb = (bytes: number): string => `${Number((bytes / 1e6).toFixed(1))} MB`;
  const { fileBytes, letterBytes, quotaBytes } = disk;
  return [
    `disk: ${mb(letterBytes)} of mail and ${mb(fileBytes)} of files; the quota is ${mb(quotaBytes)}`,
  ];
}

/** `lockstep invite`: an invite link from the peer that runs on this data folder. */
export async function runInviteCommand(
  folder: string,
  terms?: ControlArguments['invite'],
): Promise<SubcommandResult> {
  const invite = await queryControlSocket(folder, 'invite', terms);
  if (!invite.ok) return { code: 1, output: invite.error };
  const link = invite.value;
  if (link === null) return { code: 1, output: 'This peer has not found its group yet.' };
  if (typeof link !== 'string') return { code: 1, output: link.refusal };
  // A link to the web client works in a browser, whichever address the peer itself listens on.
  return { code: 0, output: link, note: link.startsWith('http') ? null : localLinkWarning(link) };
}
