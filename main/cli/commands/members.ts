/** The subcommands that list and change the members of a running peer's group. */
import { firstDeviceOf, isCurrentMember } from '../../../shared/model.ts';
import { personsOf, selfMemberOf } from '../../../shared/persons.ts';
import { statusFromJson } from '../../../shared/status/json.ts';
import { safeJson } from '../../export/json-writer.ts';
import { type ControlArguments, queryControlSocket } from '../../platform/control-socket.ts';
import { wantsJson } from '../options.ts';
import { hasError } from '../terminal/command.ts';
import { namesAtTerminal, printable } from '../terminal/status-lines.ts';
import { parseDataFolder, splitPositional, type SubcommandResult } from './subcommand.ts';

/** `lockstep members`: one line for each person. */
export async function listMembers(argv: readonly string[]): Promise<SubcommandResult> {
  const folder = parseDataFolder(argv, 'Usage: lockstep members --data DIR');
  if (!folder.ok) return { code: 2, output: folder.error };
  const status = await queryControlSocket(folder.value, 'status');
  if (!status.ok) return { code: 1, output: status.error };
  const peerStatus = statusFromJson(status.value);
  const { members } = peerStatus;
  const names = namesAtTerminal(members);
  const persons = personsOf(members)
    .filter(isCurrentMember)
    .map(({ admin = false, id, key, name }) => {
      return { id, name: names.get(firstDeviceOf(key)) ?? name, admin, key };
    });
  const lines = persons.map(
    ({ admin, id, name }) => `${id}\t${admin ? 'admin' : 'member'}\t${printable(name)}`,
  );
  const isRemoved = selfMemberOf(peerStatus)?.excluded === true;
  const note = isRemoved ? 'These were the members when this peer was removed.' : null;
  return { code: 0, output: wantsJson(argv) ? safeJson(persons) : lines.join('\n'), note };
}

const OPTIONAL_ARGUMENTS: Readonly<Record<string, string>> = {
  admit: '[TAG|all]',
  decline: '[TAG|all]',
  confirm: '[all|"without N…"|"by ID"]',
};

/** `lockstep admin`, `unadmin`, `remove`, `admit`, `decline` and `confirm`: the terminal's commands of these names. */
export async function runMemberCommand(
  command: ControlArguments['member']['command'],
  argv: readonly string[],
): Promise<SubcommandResult> {
  const optional = OPTIONAL_ARGUMENTS[command];
  const usage = `Usage: lockstep ${command} ${optional ?? 'NAME'} --data DIR`;
  const { others, positional: name } = splitPositional(argv);
  const folder = parseDataFolder(others, usage);
  if (name === '' && optional === undefined) return { code: 2, output: usage };
  if (!folder.ok) return { code: 2, output: folder.error };
  const lines = await queryControlSocket(folder.value, 'member', { command, name });
  if (!lines.ok) return { code: 1, output: lines.error };
  const output = lines.value.map((line) => line.replace(/^(?:--|!!) /, '')).join('\n');
  return { code: hasError(lines.value) ? 1 : 0, output };
}
