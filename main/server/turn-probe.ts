/** Asks coturn, under the server's public name, for a STUN answer and a TURN allocation. Import it dynamically. */
import type { TurnFinding } from '../../shared/diagnostics/findings.ts';
import { TURN_PORT } from '../../shared/mailbox/club-server.ts';
import { isPublicIpAddress } from '../platform/ssrf-guard.ts';
import { resolveIceHost } from '../platform/webrtc/ice-hosts.ts';
import { gatherCandidates } from '../platform/webrtc/webrtc-runner.ts';
import { bareHost } from '../util/addresses.ts';
import { turnCredentialOf } from './turn-route.ts';

export async function probeTurn(origin: string, secret: string): Promise<TurnFinding> {
  const [host] = await resolveIceHost(new URL(origin).hostname, false);
  if (host === undefined) return 'no-answer';
  const { credential: password, username } = turnCredentialOf(secret, 'check', Date.now());
  const hostname = bareHost(host);
  const sdp = await gatherCandidates({ hostname, port: TURN_PORT, username, password });
  if (sdp === null) return 'untested';
  const relay = / (\S+) \d+ typ relay/.exec(sdp)?.[1];
  if (relay === undefined) return sdp.includes(' typ srflx') ? 'refused' : 'no-answer';
  return isPublicIpAddress(hostname) && !isPublicIpAddress(relay) ? 'private-relay' : 'works';
}
