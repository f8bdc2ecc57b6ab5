/** The log of a running peer as `export` gets it through the control socket, because that peer locks its database. */
import { deserialize, serialize } from 'node:v8';
import type { PendingMessage, Seq } from '../../shared/model.ts';
import { isVoice } from '../../shared/record/attachment.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import type { ControlLogBatch } from './control-socket.ts';

const NO_PICTURE = new Uint8Array(0);

/** Null while the group is not known. */
export async function logBatchOf(peer: Peer, from: Seq): Promise<ControlLogBatch | null> {
  const roots = peer.history.roots();
  if (roots === null) return null;
  const { commit } = peer.status();
  const pending = from === 1 ? peer.history.pending().map(withoutThumbnail) : [];
  const entries = await peer.history.packedEntries(from);
  return {
    roots: base64(roots),
    commit,
    entries: base64(entries),
    pending: base64(serialize(pending)),
    hidings: pending.filter(({ said }) => said.kind === 'hiding'),
  };
}

export function pendingIn({ hidings = [], pending }: ControlLogBatch): readonly PendingMessage[] {
  return pending === undefined
    ? hidings
    : (deserialize(Buffer.from(pending, 'base64')) as readonly PendingMessage[]);
}

/** No export shows thumbnails. A voice message keeps its waveform, which marks it as one. */
function withoutThumbnail(message: PendingMessage): PendingMessage {
  const { said } = message;
  if (said.kind === 'link-preview')
    return { ...message, said: { ...said, preview: { ...said.preview, picture: NO_PICTURE } } };
  if (said.kind === 'reduced-picture')
    return { ...message, said: { ...said, picture: NO_PICTURE } };
  if (said.kind !== 'text' || said.file === undefined || isVoice(said.file)) return message;
  return { ...message, said: { ...said, file: { ...said.file, preview: NO_PICTURE } } };
}

function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64');
}
