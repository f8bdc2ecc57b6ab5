/** The frames that pass while the members' rights are unknown (missing-records.ts): those with which this peer gets its log back. */
import { SUBPROTOCOL } from '../network/connection/subprotocol.ts';
import type { FrameKind } from '../network/connections.ts';

const SENT: readonly FrameKind[] = ['heartbeat', 'fetch', 'behind', SUBPROTOCOL.holes];
const RECEIVED: readonly FrameKind[] = [
  'heartbeat',
  'addresses',
  // Only a leader with a quorum sends these, and a quorum knows of every final removal.
  'accept',
  'entries',
  SUBPROTOCOL.compactEntries,
  SUBPROTOCOL.holes,
];

export function isSentWhileUnknown(kind: FrameKind): boolean {
  return SENT.includes(kind);
}

export function isReceivedWhileUnknown(kind: FrameKind): boolean {
  return RECEIVED.includes(kind);
}
