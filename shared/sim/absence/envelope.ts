/** The envelope that a simulated host posts to the mailbox, and its conversion into inputs for the receiving replica. */
import type { Checkpoint } from '../../protocol/ready.ts';
import {
  type ChainHash,
  type Entry,
  type Epoch,
  type Message,
  POSITION_ZERO,
  type PeerKey,
  messageOf,
} from '../../protocol/types.ts';
import type { Host } from '../host.ts';
import type { PeerInfo } from '../../model.ts';

export interface Envelope {
  readonly from: PeerInfo;
  readonly promised: Epoch;
  /** The signer of the checkpoint, which refers to the last entry of `log`. */
  readonly by: PeerKey;
  readonly hash: Uint8Array | null;
  /** The sender's final entries, from entry 1 on. */
  readonly log: readonly Entry[];
  /** The messages that are not final at the sender. */
  readonly messages: readonly Message[];
}

/** An envelope with all that is on the host's disk. */
export function envelopeOf({ disk, self }: Host): Envelope {
  const log = disk.log.slice(0, disk.commitIndex);
  return {
    from: self,
    promised: disk.promised,
    by: self.key,
    hash: log.at(-1)?.hash ?? null,
    log,
    messages: [...messagesAmong(disk.log.slice(disk.commitIndex)), ...disk.pending.values()],
  };
}

export function messagesAmong(entries: readonly Entry[]): readonly Message[] {
  return entries.filter(({ kind }) => kind === 'message').map(messageOf);
}

/** A copy of the envelope with its last entry altered. If `by` is given, that key signs a checkpoint over the altered entry. */
export function forged(envelope: Envelope, chainHash: ChainHash, by: PeerKey | null): Envelope {
  const before = envelope.log.at(-2);
  const last = envelope.log.at(-1);
  if (before === undefined || last === undefined) return envelope;
  const changed = { ...last, sentAt: last.sentAt + 1 };
  const hash = by === null ? last.hash : chainHash(before.hash, changed);
  const log = [...envelope.log.slice(0, -1), { ...changed, hash }];
  return { ...envelope, log, hash, by: by ?? envelope.by };
}

/** The envelope's checkpoint as input for this reader; null if the sender had no final entry. */
export function checkpointFor(
  reader: Host,
  { by, from, hash, log, promised }: Envelope,
  withEntries: boolean,
): Checkpoint | null {
  if (hash === null) return null;
  const at = reader.replica?.inspect().commitIndex ?? 0;
  const { epoch, seq } = log[at - 1] ?? POSITION_ZERO;
  const segment =
    withEntries && at < log.length ? { prev: { epoch, seq }, entries: log.slice(at) } : null;
  const isOwn = from.key === reader.self.key;
  return {
    kind: 'checkpoint',
    by,
    seq: log.length,
    hash,
    promised: isOwn ? promised : null,
    segment,
  };
}

/** Sorts a backlog by author, so that it differs from the arrival order but each author's messages stay in order. */
export function byAuthor(messages: readonly Message[]): readonly Message[] {
  return messages.toSorted((a, b) => Number(a.author > b.author) - Number(a.author < b.author));
}
