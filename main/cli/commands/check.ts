/** `lockstep check`: probes a peer's address, or relays and file servers, given by URL or taken from a running peer's group. */
import type { ServerProbe } from '../../../shared/status/mailbox.ts';
import { formatAddress, parseAddress } from '../../util/addresses.ts';
import { createLogger } from '../../platform/logger.ts';
import { probePort } from '../../platform/network/port-probe.ts';
import { queryControlSocket } from '../../platform/control-socket.ts';
import { openRelayPool } from '../mailbox-options.ts';
import { parseServerUrls } from '../server-urls.ts';
import { findingLines } from '../terminal/diagnostics.ts';
import { probeLine } from '../terminal/mailbox-lines.ts';
import { isTurnBroken } from './coturn.ts';
import { publicAddressLines, queryPublicAddress } from './public-address.ts';
import { parseDataFolder, type SubcommandResult } from './subcommand.ts';

/** Succeeds if a peer accepts connections at the address, or if every server stores the probe's test data. */
export function runCheckCommand(args: readonly string[]): Promise<SubcommandResult> {
  const [first = ''] = args;
  if (first.startsWith('--')) return checkRunningPeer(args);
  return /^(?:ws|http)s?:\/\//i.test(first) ? checkServers(args) : checkAddress(first);
}

async function checkAddress(text: string): Promise<SubcommandResult> {
  const address = parseAddress(text);
  if (!address.ok) return { code: 2, output: `check needs HOST:PORT: ${address.error}` };
  const place = formatAddress(address.value);
  const answer = await probePort(address.value);
  if (answer === 'answers') return { code: 0, output: `A peer answers at ${place}.` };
  const lines = findingLines({ kind: 'not-linked', who: place, place, answer });
  return { code: 1, output: lines.join('\n') };
}

async function checkServers(args: readonly string[]): Promise<SubcommandResult> {
  const http = args.filter((url) => /^https?:/i.test(url));
  const other = args.filter((url) => !http.includes(url));
  const relayUrls = parseServerUrls('--mailbox', other);
  if (!relayUrls.ok) return { code: 2, output: `check: ${relayUrls.error}` };
  const servers = parseServerUrls('--file-server', http);
  if (!servers.ok) return { code: 2, output: `check: ${servers.error}` };
  const { probeFileServer } = await import('../../peer/mailbox/file-servers/blossom-client.ts');
  const relays = await openRelayPool(relayUrls.value, createLogger({ level: 'silent' }));
  const probes = await Promise.all([
    ...relayUrls.value.map((url) => relays.probe(url)),
    ...servers.value.map((url) => probeFileServer(url, servers.value, relayUrls.value)),
  ]);
  relays.close();
  return resultOf(probes);
}

async function checkRunningPeer(args: readonly string[]): Promise<SubcommandResult> {
  const usage = 'check needs HOST:PORT, URLs of relays or file servers, or --data DIR';
  const folder = parseDataFolder(args, usage);
  if (!folder.ok) return { code: 2, output: folder.error };
  const [probes, address] = await Promise.all([
    queryControlSocket(folder.value, 'probe'),
    queryPublicAddress(folder.value),
  ]);
  if (!probes.ok) return { code: 1, output: probes.error };
  const { code, output } = resultOf(probes.value);
  const works =
    address === null ||
    (address.findings.some(({ kind }) => kind === 'works') && !isTurnBroken(address.turn));
  return { code: works ? code : 1, output: [output, ...publicAddressLines(address)].join('\n') };
}

function resultOf(probes: readonly ServerProbe[]): SubcommandResult {
  if (probes.length === 0) return { code: 1, output: 'This peer uses no mailbox.' };
  const code = probes.every(({ result }) => result === 'keeps') ? 0 : 1;
  return { code, output: probes.map(probeLine).join('\n') };
}
