/**
 * Forks a group that has lost its quorum for good (the command `go-on`). One member decides it. The fork has a new
 * group id and a voter set with that member alone; members that follow are added like joining peers. Committed entries
 * keep their numbers, and uncommitted messages become pending in the fork.
 *
 * A fork is applied to the store while the peer is not running.
 */
import type { Seq } from '../../../shared/model.ts';
import { keyBoundTo, knownPeersInFork } from '../../../shared/protocol/membership/known-peers.ts';
import { createForkEntry } from '../../../shared/protocol/membership/membership.ts';
import { hashesDiffer } from '../../../shared/protocol/hole-hash.ts';
import type { DurableState, WriteOp } from '../../../shared/protocol/ready.ts';
import { bytesEqual, messageOf } from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { recordId } from '../../../shared/record/record.ts';
import { weightAfter } from '../../../shared/recovery/forks.ts';
import { isHole } from '../../../shared/holes/holes.ts';
import { type RecoveryEvent, reduce } from '../../../shared/recovery/recovery.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { compareBytes, hexOf } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import {
  decodeRoots,
  encodeRoots,
  forkSignedBytes,
  type GroupIdentity,
  groupOf,
  hasHadId,
  lastSharedSeq,
  lineageOf,
  nonceOf,
  readRoots,
  weightOf,
} from '../keys/group-id.ts';
import { identityFromPrivateKey, secureRandomBytes, verifySignature } from '../keys/identity.ts';
import type { AnnouncedFork } from '../peer-event.ts';
import type { ForkRequest } from '../peer-options.ts';
import { chainHash } from '../record/verification.ts';
import { type LogStore, readAllEntries } from '../storage/log-store.ts';

/** See {@link createFork}. */
const ID_CANDIDATES = 16;
const ID_TRIES_MAX = 1_024;

/** The request to create a fork, or to follow the announced one. Null if there is none to follow. */
export function forkRequestOf(
  kind: ForkRequest['kind'],
  announced: AnnouncedFork | null,
  status: Pick<PeerStatus, 'succession'> | undefined,
): ForkRequest | null {
  // With typed ids there is no succession, and only the id ranks a fork.
  if (kind === 'create' && status?.succession !== undefined)
    return { kind, by: status.succession.isLastingAdmin === true ? 'admin' : 'member' };
  if (kind !== 'follow') return { kind };
  return announced && { kind, roots: announced.roots, isAutomatic: announced.followsAutomatically };
}

/** Rewrites the store of a peer that is not running. On failure it returns an error message, and leaves the store unchanged. */
export async function forkGroup(
  store: LogStore,
  request: Exclude<ForkRequest, { kind: 'repair' }>,
): Promise<Result<null, string>> {
  const { durable, metadata, group, recovery } = store.stored;
  const roots = group === null ? null : decodeRoots(group.roots);
  if (group === null || durable === null || metadata === null || roots === null) {
    return err('this peer belongs to no group');
  }
  const currentGroup = groupOf(roots);
  const next =
    request.kind === 'create'
      ? createFork(currentGroup, durable, metadata.privateKey, request)
      : decodeFork(currentGroup, request.roots);
  if (next === null) return err('that is no group with the same history');
  const { fork } = next.roots;
  if (fork === null) return err('that group has not gone on');
  const lastKeptSeq = Math.min(
    durable.commitIndex,
    lastSharedSeq(lineageOf(currentGroup), lineageOf(next)),
  );
  const hash = await hashAt(store, durable, lastKeptSeq);
  const differs = lastKeptSeq === fork.from - 1 && (hash === null || hashesDiffer(hash, fork.hash));
  const self = identityFromPrivateKey(metadata.privateKey).publicKey;
  // A peer that joined by mail may have a taken id, since no member has checked its id in a handshake.
  const isIdTaken = (keyBoundTo(durable.known, metadata.selfId) ?? self) !== self;
  if (request.kind === 'create' && isIdTaken) {
    return err(`the id ${metadata.selfId} belongs to another member: start with another id first`);
  }
  const firstVoterSet: WriteOp[] = [];
  if (request.kind === 'create' && hash !== null) {
    const member = { id: metadata.selfId, key: self, name: metadata.name, address: '' };
    const entry = createForkEntry(member, {
      id: recordId(wallNow(), secureRandomBytes(32)),
      sentAt: wallNow(),
      chainHash,
      groupHash: hash,
      seq: fork.from,
      number: durable.promised.number + 1,
    });
    firstVoterSet.push(
      { kind: 'promise', epoch: entry.epoch },
      { kind: 'append', entries: [entry] },
      { kind: 'commit', seq: entry.seq },
    );
  }
  const ops = [...(await cutAfter(store, durable, lastKeptSeq)), ...firstVoterSet];
  const event: RecoveryEvent =
    request.kind === 'create'
      ? { kind: 'forked' }
      : {
          kind: 'followed',
          by: fork.by,
          left: hexOf(currentGroup.id),
          keptTo: lastKeptSeq,
          differs,
          askedAt: request.isAutomatic ? null : wallNow(),
        };
  const forked = { ...group, roots: encodeRoots(next.roots) };
  await store.saveFork(forked, lastKeptSeq, ops, reduce(recovery, event));
  // Clear the stale flag: the folder that creates a fork has that fork's whole history by definition.
  if (request.kind === 'create' && metadata.stale)
    await store.saveMetadata({ ...metadata, stale: null });
  return ok(null);
}

/** The writes that end the log after `seq`, and make its later messages pending. */
export async function cutAfter(
  store: LogStore,
  { known }: DurableState,
  seq: Seq,
): Promise<readonly WriteOp[]> {
  const voterEntries = await readAllEntries(store, { from: 1, to: seq, only: 'voters' });
  const later = await readAllEntries(store, { from: seq + 1, to: Infinity });
  const messages = later
    .filter((entry) => entry.kind === 'message' && !isHole(entry))
    .map(messageOf);
  return [
    { kind: 'add-pending', messages, at: 'front' },
    { kind: 'cut', after: seq },
    ...knownPeersInFork(known, voterEntries).map((peer): WriteOp => ({ kind: 'known-peer', peer })),
  ];
}

/**
 * The group that results from a fork after the commit index, signed with `privateKey`. Where weights don't decide, the lower id
 * prevails, and a fork must prevail wherever its parent does. So this tries nonces, and takes the highest of several lower ids, which leaves room for later forks.
 */
function createFork(
  currentGroup: GroupIdentity,
  { commitIndex, tail, tailPrev }: DurableState,
  privateKey: Uint8Array,
  { by }: Extract<ForkRequest, { kind: 'create' }>,
): GroupIdentity {
  const parent = { weight: weightOf(currentGroup), forks: lineageOf(currentGroup).length - 1 };
  const weight = by === undefined ? null : weightAfter(parent, by);
  const identity = identityFromPrivateKey(privateKey);
  const hash = tail.find(({ seq }) => seq === commitIndex)?.hash ?? tailPrev.hash;
  const { roots } = currentGroup;
  const atTry = (count: number): GroupIdentity => {
    const former = lineageOf(currentGroup).map((old, i) =>
      i === 0 ? { ...old, from: nonceOf(weight, count) } : old,
    );
    const fork = { from: commitIndex + 1, hash, former, by: identity.publicKey };
    const signature = identity.sign(forkSignedBytes(fork));
    return groupOf({ ...roots, fork: { ...fork, signature } });
  };
  const candidates: GroupIdentity[] = [];
  for (let count = 1; count <= ID_TRIES_MAX && candidates.length < ID_CANDIDATES; count++) {
    const next = atTry(count);
    if (roots.fork === null || compareBytes(next.id, currentGroup.id) < 0) candidates.push(next);
  }
  return candidates.sort((a, b) => compareBytes(b.id, a.id))[0] ?? atTry(1);
}

/** Decodes and verifies the roots in a GONE_ON refusal; null unless they are a fork of `currentGroup`. */
export function decodeFork(
  currentGroup: GroupIdentity,
  encodedRoots: Uint8Array,
): GroupIdentity | null {
  const r = new ByteReader(encodedRoots);
  const roots = readRoots(r);
  if (r.error !== null || roots.fork === null) return null;
  const { fork } = roots;
  const next = groupOf(roots);
  const isOtherFork =
    bytesEqual(next.origin, currentGroup.origin) && !hasHadId(currentGroup, next.id);
  return isOtherFork && verifySignature(fork.by, forkSignedBytes(fork), fork.signature)
    ? next
    : null;
}

async function hashAt(
  store: LogStore,
  durable: DurableState,
  seq: Seq,
): Promise<Uint8Array | null> {
  if (seq === durable.tailPrev.position.seq) return durable.tailPrev.hash;
  const [entry] = await store.readEntries({ from: seq, to: seq, bytesMax: 1 });
  return entry?.hash ?? null;
}
