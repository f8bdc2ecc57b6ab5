/** Tries a club server's public address with the clients that members use. It takes at most 14 s. Import it dynamically. */
import { randomBytes } from 'node:crypto';
import { webSockets } from '#platform/websocket';
import type { PublicAddressFinding } from '../../shared/diagnostics/findings.ts';
import { type ClubServer, relayUrlOf } from '../../shared/mailbox/club-server.ts';
import { BlossomClient } from '../peer/mailbox/file-servers/blossom-client.ts';
import { BLOB_KEY_BYTES, SEALED_PART_BYTES_MAX } from '../peer/mailbox/file-servers/sealed-blob.ts';
import { findObstacle } from '../peer/mailbox/nostr/server-obstacle.ts';
import { PEER_SOCKET_PATH } from '../peer/network/pages/websocket-pipe.ts';

const OPEN_MS = 4_000;
const UPLOAD_MS = 10_000;

export async function probePublicAddress(
  club: ClubServer,
): Promise<readonly PublicAddressFinding[]> {
  const { origin } = club;
  const url = relayUrlOf(club);
  const [hasRelay, hasPeerSocket] = await Promise.all([
    opens(url, origin),
    opens(origin.replace(/^http/, 'ws') + PEER_SOCKET_PATH, origin),
  ]);
  if (!hasRelay)
    return [{ kind: 'unreachable', obstacle: await findObstacle({ url, isPublicOnly: false }) }];
  const client = new BlossomClient([origin], randomBytes(BLOB_KEY_BYTES), () => [url]);
  const [upload, guarded] = await Promise.all([
    client.probe(origin, randomBytes(SEALED_PART_BYTES_MAX), UPLOAD_MS),
    findObstacle({ url, isPublicOnly: true }),
  ]);
  const findings: PublicAddressFinding[] = [];
  if (!hasPeerSocket) findings.push({ kind: 'no-peer-socket' });
  if (upload !== 'keeps') findings.push({ kind: 'no-upload' });
  if (findings.length > 0) return findings;
  if (client.needsHalves(origin)) findings.push({ kind: 'body-limit' });
  if (guarded === 'private-address') findings.push({ kind: 'private-here' });
  return [{ kind: 'works' }, ...findings];
}

function opens(url: string, origin: string): Promise<boolean> {
  return new Promise((resolve) => {
    const settle = (isOpen: boolean): void => {
      clearTimeout(timer);
      client.close();
      resolve(isOpen);
    };
    const timer = setTimeout(settle, OPEN_MS, false);
    const client = webSockets.connect(
      url,
      { isPublicOnly: false, messageBytesMax: 1_024, origin },
      { opened: () => settle(true), ended: () => settle(false), message: () => undefined },
    );
  });
}
