/**
 * The one rule for what mail makes final, in letters and in histories (M3, M5).
 *
 * A mailed entry is final if it lies on the hash chain from this peer's last final entry to a checkpoint that a *signer* has signed for
 * this fork. Signers are the voters in the final log, unless that log has removed them, and the voters that a signer introduces along the
 * chain. Like a light client, a peer thus judges a signature by the last state that it has verified: pending records and admins play no
 * part.
 */
import type { ForkPoint, PeerKey, Seq } from '../model.ts';
import { hashesDiffer } from '../protocol/hole-hash.ts';
import { bytesEqual, type Entry } from '../protocol/types.ts';
import { votersIn } from '../protocol/wire/entry-codec.ts';
import type { CheckpointRecord } from '../record/mailbox.ts';

/** A checkpoint whose signature has been verified. */
export interface VerifiedCheckpoint extends CheckpointRecord {
  readonly by: PeerKey;
  /** It comes from a CHECKPOINT record. That signature is valid in every fork, so it introduces voters, but makes nothing final. */
  readonly isRecord?: boolean;
}

/** What the final log and the group's roots say. */
export interface Trust {
  /** Everybody in a final voter set, the founder, and the authors of forks. */
  readonly voters: ReadonlySet<PeerKey>;
  readonly isRemoved: (key: PeerKey) => boolean;
  readonly fork: ForkPoint | null;
  /** The keys that this peer's welcome presents as voters. */
  readonly welcomed: readonly PeerKey[];
}

/** A hash chain that the caller has verified. It begins at or below the commit index. */
export interface Chain {
  readonly start: CheckpointRecord;
  /** Of the later entries, at least the voter sets and the last one. */
  readonly entries: readonly Entry[];
}

export type Finality =
  | { readonly kind: 'unproven' }
  /** `final`: the chain is final up to the checkpoint. `conflict`: it is signed that far, but its start contradicts the final log. */
  | { readonly kind: 'final' | 'conflict'; readonly checkpoint: VerifiedCheckpoint };

export function isSigner({ isRemoved, voters }: Trust, key: PeerKey): boolean {
  return voters.has(key) && !isRemoved(key);
}

/** `ownHash` is the final log's hash at the chain's start. Checkpoints that are not on the chain are ignored. */
export function finalityOf(
  trust: Trust,
  ownHash: Uint8Array,
  chain: Chain,
  checkpoints: readonly VerifiedCheckpoint[],
): Finality {
  const hashes = new Map([chain.start, ...chain.entries].map(({ hash, seq }) => [seq, hash]));
  const onChain = checkpoints
    .filter(({ hash, seq }) => bytesEqual(hashes.get(seq) ?? new Uint8Array(0), hash))
    .sort((a, b) => a.seq - b.seq);
  const widened = { ...trust, voters: votersAlong(trust, chain, onChain) };
  const checkpoint = onChain.findLast(({ by, isRecord }) => !isRecord && isSigner(widened, by));
  if (checkpoint === undefined || bypassesFork(trust, chain)) return { kind: 'unproven' };
  return { kind: hashesDiffer(ownHash, chain.start.hash) ? 'conflict' : 'final', checkpoint };
}

/** The known voters, and those of each voter set that a signer's checkpoint covers. */
function votersAlong(
  trust: Trust,
  { entries, start }: Chain,
  checkpoints: readonly VerifiedCheckpoint[],
): ReadonlySet<PeerKey> {
  const sets = entries.filter(({ kind }) => kind === 'voters');
  const welcomed = start.seq === 0 ? trust.welcomed : [];
  const voters = new Set(trust.voters);
  for (const key of sets.flatMap(keysIn)) if (welcomed.includes(key)) voters.add(key);
  const isCovered = (seq: Seq): boolean =>
    checkpoints.some((signed) => signed.seq >= seq && isSigner({ ...trust, voters }, signed.by));
  for (const set of sets) if (isCovered(set.seq)) for (const key of keysIn(set)) voters.add(key);
  return voters;
}

/** Whether the chain runs on into the entries that the fork has replaced. Their CHECKPOINT records could be replayed. */
function bypassesFork({ fork }: Trust, { entries, start }: Chain): boolean {
  if (fork === null || start.seq >= fork.from || (entries.at(-1)?.seq ?? 0) < fork.from)
    return false;
  const first = entries.find(({ seq }) => seq === fork.from);
  return first?.kind !== 'voters' || keysIn(first).join() !== fork.by;
}

function keysIn(voterSet: Entry): readonly PeerKey[] {
  return votersIn(voterSet).map(({ key }) => key);
}
