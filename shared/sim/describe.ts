/**
 * Formats inputs and `Ready` outputs as stable lines for a run's log. Formatting costs more than the run itself, so it
 * happens only when the log is requested.
 */
import {
  describeEntries,
  describeEpoch,
  describeEvent,
  describeFrame,
  describeStatus,
  describeWriteOp,
} from '../protocol/describe.ts';
import type { Input, Read, Ready } from '../protocol/ready.ts';

export function describeInput(input: Input): string {
  switch (input.kind) {
    case 'frame':
      return `<- ${input.from} ${describeFrame(input.frame)}`;
    case 'connected':
      return `link with ${input.peer.id}, promised ${describeEpoch(input.peer.promised)}, nonce ${input.peer.nonce}`;
    case 'disconnected':
      return `lost the link with ${input.peer}${input.refused ? ', which is gone' : ''}`;
    case 'dial-failed':
      return `does not reach ${input.peer}`;
    case 'mail':
      return `reads mail: ${input.mail.kind}`;
    case 'persisted':
      return `wrote up to ${input.upTo}`;
    case 'submit':
      return `writes ${input.id.slice(-6)}`;
    case 'ids-found':
      return `found ${input.found.length} ids for ${input.request}`;
    case 'entries-read':
      return `read ${describeEntries(input.entries)} for ${input.request}`;
    case 'activity':
      return `bytes from ${input.from}`;
    case 'tick':
    case 'leave':
      return input.kind;
    case 'learners':
      return `knows ${input.learners.length} learners`;
    case 'former-members':
      return `${input.keys.size} have left for good`;
    case 'refused-as-diverged':
      return `is told by ${input.by} that it differs`;
    case 'rename':
      return `is called ${input.name}`;
    case 'moved':
      return `is at ${input.address}`;
  }
}

/** The non-empty parts of a `Ready`, in processing order. */
export function describeReady(ready: Ready): string[] {
  const lines: string[] = [];
  const { write } = ready;
  if (write !== null) {
    const ops = write.ops.map((op) => describeWriteOp(op)).join('; ');
    lines.push(`write ${write.number}${write.urgent ? '' : ' lazily'}: ${ops}`);
  }
  for (const { to, frame: message } of ready.sends)
    lines.push(`-> ${to} ${describeFrame(message)}`);
  for (const read of ready.reads) lines.push(`read ${describeRead(read)}`);
  for (const { peer, reason } of ready.disconnects) lines.push(`disconnects ${peer}: ${reason}`);
  if (ready.committed.length > 0) lines.push(`delivers ${describeEntries(ready.committed)}`);
  for (const event of ready.events) lines.push(`event ${describeEvent(event)}`);
  if (ready.status !== null) lines.push(`status ${describeStatus(ready.status)}`);
  if (ready.addresses !== null)
    lines.push(`dials ${ready.addresses.map(({ id }) => id).join(' ')}`);
  return lines;
}

function describeRead(read: Read): string {
  if (read.kind === 'find-ids') return `${read.request}: which of ${read.ids.length} ids`;
  return `${read.request}: entries ${read.from} to ${read.to}`;
}
