/** Encodes a running peer's log for the control socket. `export` reads it there, because the peer locks its database. */
import { deserialize, serialize } from 'node:v8';
import type { Seq } from '../../shared/model.ts';
import type { List } from '../../shared/record/list.ts';
import type { Payload, DecodedMessage } from '../../shared/record/payload.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import type { ControlLogBatch, ControlMessage } from '../platform/control-socket.ts';

/** Null while the group is not known. */
export async function logBatchOf(peer: Peer, from: Seq): Promise<ControlLogBatch | null> {
  const roots = peer.history.roots();
  if (roots === null) return null;
  const { commit } = peer.status();
  const pending = from === 1 ? peer.history.pending().map(toControlMessage) : [];
  const entries = await peer.history.packedEntries(from);
  return {
    roots: base64(roots),
    commit,
    entries: base64(entries),
    pending: base64(serialize(pending)),
  };
}

export function decodePendingMessages({ pending }: ControlLogBatch): readonly DecodedMessage[] {
  if (pending === undefined) return [];
  const messages = deserialize(Buffer.from(pending, 'base64')) as readonly ControlMessage[];
  return messages.map(({ said, ...message }) => ({
    ...message,
    payload: renamedInList(said, 'look', 'style'),
  }));
}

function toControlMessage({ payload, ...message }: DecodedMessage): ControlMessage {
  return { ...message, said: renamedInList(payload, 'style', 'look') };
}

/** Renames a field of a payload's list; see {@link ControlMessage}. */
function renamedInList(payload: Payload, from: string, to: string): Payload {
  if (payload.kind !== 'text' || payload.list === undefined) return payload;
  const fields = Object.entries(payload.list).map(([name, value]) => [
    name === from ? to : name,
    value,
  ]);
  return { ...payload, list: Object.fromEntries(fields) as List };
}

function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64');
}
