/** `lockstep check`: probes a peer's address, mailbox relays by their URLs, or the relays of a running peer's group. */
import type { RelayProbe } from '../../../shared/mailbox/status.ts';
import { isRelayUrl } from '../../../shared/record/mailbox.ts';
import { formatAddress, parseAddress } from '../../peer/addresses.ts';
import { createLogger } from '../../platform/logger.ts';
import { probePort } from '../../platform/network/port-probe.ts';
import { queryControlSocket } from '../control-socket.ts';
import { openRelayPool } from '../mailbox-options.ts';
import { notRelayUrl, parseCommandLine } from '../options.ts';
import { findingLines } from '../terminal/diagnostics.ts';
import { probeLine } from '../terminal/mailbox-lines.ts';
import type { SubcommandResult } from './subcommand.ts';

/** Succeeds if a peer answers, or if every relay stores a test event. */
export function runCheckCommand(args: readonly string[]): Promise<SubcommandResult> {
  const [first = ''] = args;
  if (first.startsWith('--')) return checkRunningPeer(args);
  return /^wss?:\/\//i.test(first) ? checkRelays(args) : checkAddress(first);
}

async function checkAddress(text: string): Promise<SubcommandResult> {
  const address = parseAddress(text);
  if (!address.ok) return { code: 2, words: `check needs HOST:PORT: ${address.error}` };
  const place = formatAddress(address.value);
  const answer = await probePort(address.value);
  const words =
    answer === 'answers'
      ? `A peer answers at ${place}.`
      : findingLines({ kind: 'not-linked', who: place, place, answer }).join('\n');
  return { code: answer === 'answers' ? 0 : 1, words };
}

async function checkRelays(args: readonly string[]): Promise<SubcommandResult> {
  const wrong = args.find((url) => !isRelayUrl(url));
  if (wrong !== undefined) return { code: 2, words: `check: ${notRelayUrl(wrong)}` };
  const urls = [...new Set(args)];
  const relays = await openRelayPool(urls, createLogger({ level: 'silent' }));
  const probes = await Promise.all(urls.map((url) => relays.probe(url)));
  relays.close();
  return resultOf(probes);
}

async function checkRunningPeer(args: readonly string[]): Promise<SubcommandResult> {
  const options = parseCommandLine(args);
  if (!options.ok) return { code: 2, words: options.error };
  if (typeof options.value === 'string')
    return { code: 2, words: 'check needs HOST:PORT, URLs of relays, or --data DIR' };
  const probes = await queryControlSocket(options.value.data, 'probe');
  if (!probes.ok) return { code: 1, words: probes.error };
  if (probes.value.length === 0) return { code: 1, words: 'This peer uses no mailbox.' };
  return resultOf(probes.value);
}

function resultOf(probes: readonly RelayProbe[]): SubcommandResult {
  const code = probes.every(({ result }) => result === 'keeps') ? 0 : 1;
  return { code, words: probes.map(probeLine).join('\n') };
}
