/**
 * Probes an address for diagnostics: connects as a peer would, and classifies any failure. It sends nothing after the
 * TLS handshake.
 */
import type { AddressProbeResult } from '../../../shared/diagnostics/findings.ts';
import type { Address } from '../../util/addresses.ts';
import { CONNECT_MS, WINDOWS_CONNECT_MS } from '../../peer/network/limits.ts';
import { TlsTransport } from './tls-transport.ts';
import { isInOwnSubnet, isPrivateHost } from './subnets.ts';

export async function probePort(
  address: Address,
  platform: NodeJS.Platform = process.platform,
): Promise<AddressProbeResult> {
  const { host } = address;
  const transport = new TlsTransport(
    platform === 'win32' ? WINDOWS_CONNECT_MS : CONNECT_MS,
    platform,
  );
  const dialled = await transport.dial(address);
  if (dialled.ok) {
    dialled.value.stream.destroy();
    return 'answers';
  }
  const { kind, why } = dialled.error;
  if (kind === 'refused') return 'not-running';
  if (kind === 'cut' || kind === 'foreign') return 'other-program';
  if (why === 'ENOTFOUND' || why === 'EAI_AGAIN') return 'no-name';
  if (kind === 'kept-away') return kind;
  if (isInOwnSubnet(host)) return 'silent';
  return isPrivateHost(host) ? 'other-network' : 'behind-router';
}
