/** `lockstep hook add`, `list` and `remove`. The peer learns only the hash of a hook's secret. */
import { randomBytes } from 'node:crypto';
import type { PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/util/result.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { safeJson } from '../../export/json-writer.ts';
import { EMPTY_NAME, nameError } from '../../peer/peer-options.ts';
import { FolderPeer } from '../programs/folder-peer.ts';
import { hashOfSecret, HOOK_PATH } from '../programs/program-file.ts';
import { printable } from '../terminal/status-lines.ts';
import { parseSubcommand, type SubcommandResult } from './subcommand.ts';

const USAGE = `Usage: lockstep hook add NAME [--topic NAME] --data DIR
       lockstep hook list --data DIR
       lockstep hook remove NAME --data DIR`;
const SECRET_BYTES = 24;

export async function runHookCommand(argv: readonly string[]): Promise<SubcommandResult> {
  const parsed = parseSubcommand(argv, ['topic'], USAGE);
  if (!parsed.ok) return parsed.error;
  const { options, positionals, values } = parsed.value;
  const [verb, typedName, ...rest] = positionals;
  if (rest.length > 0 || (verb !== 'add' && values.topic !== undefined))
    return { code: 2, output: USAGE };
  if (verb === 'list' && typedName === undefined)
    return FolderPeer.with(options, (peer) => list(peer, options.json));
  if ((verb !== 'add' && verb !== 'remove') || typedName === undefined)
    return { code: 2, output: USAGE };
  const name = typedName.trim().normalize('NFC');
  const problem = nameError(name) ?? (sanitizeLine(name) === '' ? EMPTY_NAME : null);
  if (problem !== null)
    return { code: 2, output: `A hook can't have this name: ${problem.message}.` };
  return FolderPeer.with(options, async (peer) =>
    verb === 'add'
      ? add(peer, name, values.topic)
      : resultOf(await peer.ask('removehook', name), () => `The hook "${name}" is removed.`),
  );
}

async function add(peer: FolderPeer, name: string, topic?: string): Promise<SubcommandResult> {
  const secret = randomBytes(SECRET_BYTES).toString('hex');
  const page = await peer.ask('addhook', { name, topic, hash: hashOfSecret(secret) });
  return resultOf(page, (url) => url + HOOK_PATH + secret);
}

async function list(peer: FolderPeer, asJson: boolean): Promise<SubcommandResult> {
  return resultOf(await peer.ask('hooks', null), (hooks) =>
    asJson
      ? safeJson(hooks)
      : hooks
          .map(({ name, topic }) => `${printable(name)}\t${printable(topic ?? '')}`.trimEnd())
          .join('\n'),
  );
}

function resultOf<Value>(
  answer: Result<Value, PeerError>,
  describe: (value: Value) => string,
): SubcommandResult {
  return answer.ok
    ? { code: 0, output: describe(answer.value) }
    : { code: 1, output: printable(answer.error.message) };
}
