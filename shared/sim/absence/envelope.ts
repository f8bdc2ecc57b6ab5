/** The envelope that a simulated host posts to the mailbox, and its conversion into inputs for the receiving replica. */
import { isSigner, type Trust, finalityOf } from '../../mailbox/finality.ts';
import type { MailInput } from '../../protocol/ready.ts';
import {
  type ChainHash,
  type Entry,
  type Epoch,
  type Message,
  type PeerKey,
  messageOf,
} from '../../protocol/types.ts';
import { votersIn } from '../../protocol/wire/entry-codec.ts';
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

/** The hash before entry 1, which all logs of a group share. */
const NO_HASH = new Uint8Array(0);

/** What the envelope's checkpoint gives this reader's replica, by the rule that real hosts use. */
export function finalityFor(
  { disk, replica, self }: Host,
  { by, from, hash, log, promised }: Envelope,
  withEntries: boolean,
): readonly MailInput[] | 'conflict' {
  if (hash === null || replica === null) return [];
  const { commitIndex, entryAt } = replica.inspect();
  const own = Array.from({ length: commitIndex }, (_, i) => entryAt(i + 1) ?? disk.log[i]);
  const voters = own.flatMap((entry) => (entry?.kind === 'voters' ? votersIn(entry) : []));
  const trust: Trust = {
    voters: new Set(voters.map(({ key }) => key)),
    isRemoved: () => false,
    fork: null,
    welcomed: [by],
  };
  const seq = Math.min(commitIndex, log.length);
  const entries = withEntries ? log.slice(seq) : [];
  const chain = { start: { seq, hash: log[seq - 1]?.hash ?? NO_HASH }, entries };
  const checkpoint = { kind: 'checkpoint', by, seq: log.length, hash } as const;
  const verdict = finalityOf(trust, own[seq - 1]?.hash ?? NO_HASH, chain, [checkpoint]);
  if (verdict.kind === 'conflict') return 'conflict';
  const inputs: MailInput[] = [];
  if (verdict.kind === 'final') inputs.push({ kind: 'final', entries });
  if (isSigner(trust, by)) inputs.push(checkpoint);
  if (from.key === self.key) inputs.push({ kind: 'promise', promised });
  return inputs;
}

/** Sorts a backlog by author, so that it differs from the arrival order but each author's messages stay in order. */
export function byAuthor(messages: readonly Message[]): readonly Message[] {
  return messages.toSorted((a, b) => Number(a.author > b.author) - Number(a.author < b.author));
}
