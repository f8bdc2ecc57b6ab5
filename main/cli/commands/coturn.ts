/** `lockstep coturn`, and the part of `check` and `status` about coturn. */
import type { TurnFinding } from '../../../shared/diagnostics/findings.ts';
import { TURN_PORT } from '../../../shared/mailbox/club-server.ts';
import { queryControlSocket } from '../../platform/control-socket.ts';
import { parseDataFolder, type SubcommandResult } from './subcommand.ts';

const LINES: Readonly<Record<TurnFinding, readonly [finding: string, remedy?: string]>> = {
  works: ['coturn answers STUN, and grants a TURN allocation'],
  'not-set-up': [
    'no coturn is set up, so calls between different networks mostly fail',
    'install coturn, and give it the configuration that lockstep coturn prints',
  ],
  'no-answer': [
    `coturn does not answer on UDP port ${TURN_PORT}`,
    'start it, open the port in the firewall, and check that the name leads to this machine',
  ],
  refused: [
    'coturn answers STUN, but grants no TURN allocation',
    'give it the configuration that lockstep coturn prints, and restart it. Or its total-quota is used up',
  ],
  'private-relay': [
    'coturn relays from a private address',
    "add external-ip=PUBLIC/PRIVATE, with this machine's two addresses, to its configuration",
  ],
  untested: ['coturn was not tested, because the WebRTC library does not run here'],
};

export async function printCoturnConfig(argv: readonly string[]): Promise<SubcommandResult> {
  const folder = parseDataFolder(argv, 'Usage: lockstep coturn --data DIR');
  if (!folder.ok) return { code: 2, output: folder.error };
  const answer = await queryControlSocket(folder.value, 'coturn');
  const config = answer.ok ? answer.value : answer;
  return config.ok ? { code: 0, output: config.value } : { code: 1, output: config.error };
}

export function isTurnBroken(finding: TurnFinding): boolean {
  return finding !== 'works' && finding !== 'not-set-up' && finding !== 'untested';
}

export function turnLines(finding: TurnFinding): readonly string[] {
  const [text, remedy] = LINES[finding];
  return [`calls: ${text}`, ...(remedy === undefined ? [] : [`   ${remedy}`])];
}
