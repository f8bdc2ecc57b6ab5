/** Encodes a running peer's log for the control socket. `export` reads it there, because the peer locks its database. */
import { deserialize, serialize } from 'node:v8';
import type { Seq } from '../../shared/model.ts';
import type { DecodedMessage } from '../../shared/record/payload.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import type { ControlLogBatch } from '../platform/control-socket.ts';

/** Null while the group is not known. */
export async function logBatchOf(peer: Peer, from: Seq): Promise<ControlLogBatch | null> {
  const roots = peer.history.roots();
  if (roots === null) return null;
  const { commit } = peer.status();
  const pending = from === 1 ? peer.history.pending() : [];
  const entries = await peer.history.packedEntries(from);
  return {
    roots: base64(roots),
    commit,
    entries: base64(entries),
    pending: base64(serialize(pending)),
  };
}

export function decodePendingMessages({ pending }: ControlLogBatch): readonly DecodedMessage[] {
  return deserialize(Buffer.from(pending, 'base64')) as readonly DecodedMessage[];
}

function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64');
}
