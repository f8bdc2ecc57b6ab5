/** Encodes a running peer's log for the control socket. `export` reads it there, because the peer locks its database. */
import { deserialize, serialize } from 'node:v8';
import type { Seq } from '../../shared/model.ts';
import type { Payload, DecodedMessage } from '../../shared/record/payload.ts';
import { fromFormat, type RenameKeys, toFormat } from '../../shared/util/rename-keys.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import type { ControlLogBatch } from '../platform/control-socket.ts';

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

/** Maps field names in the code to those on the control socket, which must stay compatible with other versions of Lockstep. */
const PAYLOAD_NAMES = { mayBeForged: 'isUnsigned', replyTo: 're' } as const;
const ADMISSION_NAMES = { joiner: 'who' } as const;
const REVOCATION_NAMES = { inviteKey: 'invite' } as const;
const LIST_NAMES = { style: 'look' } as const;

type ControlMessage = Omit<DecodedMessage, 'payload'> & { readonly said: Payload };

export function decodePendingMessages({ pending }: ControlLogBatch): readonly DecodedMessage[] {
  const messages = deserialize(Buffer.from(pending, 'base64')) as readonly ControlMessage[];
  return messages.map(({ said, ...message }) => ({
    ...message,
    payload: renamePayloadKeys(said, fromFormat),
  }));
}

function toControlMessage({ payload, ...message }: DecodedMessage): ControlMessage {
  return { ...message, said: renamePayloadKeys(payload, toFormat) };
}

function renamePayloadKeys(payload: Payload, rename: RenameKeys): Payload {
  if (payload.kind === 'admission') return rename(payload, ADMISSION_NAMES) as Payload;
  if (payload.kind === 'revocation') return rename(payload, REVOCATION_NAMES) as Payload;
  if (payload.kind !== 'text') return payload;
  const list = payload.list && { list: rename(payload.list, LIST_NAMES) };
  return { ...rename(payload, PAYLOAD_NAMES), ...list } as Payload;
}

function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64');
}
