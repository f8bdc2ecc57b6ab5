/**
 * Group ids. An id is a hash over the founder's public key, so the holder of an invite can check that the other peer
 * belongs to the group: that peer shows an invite chain that starts at the founder. These inputs are not secret, but
 * only invited people know the id, and a peer reveals nothing to anyone who doesn't.
 *
 * A fork, made to continue without some members, is a new group with the same history: it has a new id, and only voter
 * sets from the fork's entry on apply.
 */
import type { ForkPoint, PeerKey, Seq } from '../../../shared/model.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { SIGNATURE_BYTES } from '../../../shared/record/record.ts';
import type { ForkOrder } from '../../../shared/recovery/forks.ts';
import { assert } from '../../../shared/util/assert.ts';
import { bytesOfHex, compareBytes, concatBytes } from '../../util/bytes.ts';
import { DIGEST_BYTES, GROUP_ID_BYTES, secureRandomBytes, sha256 } from './identity.ts';

/** Random salt in a group id, since one founder may create several groups. */
const SALT_BYTES = 16;
/** The salt of a direct chat begins with this. */
const CHAT_MARK = encodeUtf8('1:1 chat');

/** An earlier id of the group, with the entry from which it applied and the member who founded or forked it. */
export interface FormerGroupId extends ForkPoint {
  readonly id: Uint8Array;
}

/** The point at which a group was forked. */
export interface GroupFork extends ForkPoint {
  /** The chain hash of the last entry before the fork. */
  readonly hash: Uint8Array;
  /**
   * The group's earlier ids, oldest first. Members who were offline during a fork still use these as their KNOCK keys. The first is the
   * origin, and no fork point: its `from` is a nonce (see {@link nonceOf}).
   */
  readonly former: readonly FormerGroupId[];
  /** The forking member's signature over all other fields. */
  readonly signature: Uint8Array;
}

export interface GroupRoots {
  readonly founder: PeerKey;
  readonly salt: Uint8Array;
  /** Null for a group that was never forked. */
  readonly fork: GroupFork | null;
}

export interface GroupIdentity {
  /** The current group id, {@link GROUP_ID_BYTES} long. Every invite carries it. */
  readonly id: Uint8Array;
  /** The id before any fork, to which hashes and records are bound. Equals `id` if the group was never forked. */
  readonly origin: Uint8Array;
  readonly roots: GroupRoots;
}

export function createGroup(founder: PeerKey, isDirect = false): GroupIdentity {
  const salt = secureRandomBytes(SALT_BYTES);
  if (isDirect) salt.set(CHAT_MARK);
  return groupOf({ founder, salt, fork: null });
}

/** Whether the group was founded as a direct chat. The group id commits to this, so no other group can pose as a direct chat. */
export function isDirectChatRoots({ salt }: GroupRoots): boolean {
  return CHAT_MARK.every((byte, at) => salt[at] === byte);
}

export function groupOf(roots: GroupRoots): GroupIdentity {
  const { fork, founder, salt } = roots;
  const name = encodeUtf8('lockstep group\0');
  const first = concatBytes(name, bytesOfHex(founder), salt);
  const origin = sha256(first).slice(0, GROUP_ID_BYTES);
  if (fork === null) return { id: origin, origin, roots };
  const next = concatBytes(name, origin, encodeFork(fork));
  return { id: sha256(next).slice(0, GROUP_ID_BYTES), origin, roots };
}

/** The group's current id, as a later fork records it. */
function formerIdOf({ id, roots: { fork, founder } }: GroupIdentity): FormerGroupId {
  return fork === null ? { id, from: 1, by: founder } : { id, from: fork.from, by: fork.by };
}

/** Every id that the group has had, the current one last. */
export function lineageOf(group: GroupIdentity): readonly FormerGroupId[] {
  return [...(group.roots.fork?.former ?? []), formerIdOf(group)];
}

/** Whether `id` is the group's current id or an earlier one. */
export function hasHadId(group: GroupIdentity, id: Uint8Array): boolean {
  return lineageOf(group).some((each) => bytesEqual(each.id, id));
}

/** Whether an invite's group id names this group, which may have forked since. Any roots can list a former id, so the origin must match too. */
export function isInvitedGroup(
  group: GroupIdentity,
  id: Uint8Array,
  origin: Uint8Array = id,
): boolean {
  return bytesEqual(group.id, id) || (bytesEqual(group.origin, origin) && hasHadId(group, id));
}

/** Above every count of tries, and so above the nonce of every fork without a weight. */
const WEIGHT_UNIT = 2_048;

/** A fork's nonce carries its weight, and the count of tries for a suitable id (data-folder/fork.ts). */
export function nonceOf(weight: number | null, count: number): number {
  return (weight === null ? 0 : weight + 1) * WEIGHT_UNIT + count;
}

/** See `ForkOrder.weightOf`. It is the author's word, capped by the number of forks. */
export function weightOf({ roots: { fork } }: GroupIdentity): number | null {
  if (fork === null) return 0;
  const weight = Math.floor((fork.former[0]?.from ?? 0) / WEIGHT_UNIT) - 1;
  return weight < 0 ? null : Math.min(weight, fork.former.length);
}

export const FORK_ORDER: ForkOrder<GroupIdentity> = {
  descends: (fork, from) => hasHadId(fork, from.id) && !bytesEqual(fork.id, from.id),
  weightOf,
  hasLowerId: (fork, other) => compareBytes(fork.id, other.id) < 0,
};

/** The last seq at which the histories of two lineages are equal: each fork that only one of them has replaces the later entries. */
export function lastSharedSeq(a: readonly FormerGroupId[], b: readonly FormerGroupId[]): Seq {
  const isInBoth = ({ id }: FormerGroupId): boolean =>
    [a, b].every((lineage) => lineage.some((each) => bytesEqual(each.id, id)));
  return Math.min(...[...a, ...b].flatMap((fork) => (isInBoth(fork) ? [] : fork.from - 1)));
}

/** All fork points in the group's history, in log order. */
export function forkPointsOf({ fork }: GroupRoots): readonly ForkPoint[] {
  if (fork === null) return [];
  const all = [...fork.former.slice(1), fork];
  // Drop each fork point that a later fork has discarded: a member with a shorter log may have forked at the same or an earlier seq.
  return all.filter(({ from }, i) => all.slice(i + 1).every((later) => later.from > from));
}

/** The bytes that the forking member signs. */
export function forkSignedBytes({
  by,
  former,
  from,
  hash,
}: Omit<GroupFork, 'signature'>): Uint8Array {
  assert(hash.length === DIGEST_BYTES, 'the chain hash has DIGEST_BYTES bytes');
  const w = new ByteWriter();
  w.u53(from);
  w.bytes(hash);
  w.u8(former.length);
  for (const old of former) {
    w.bytes(old.id);
    w.u53(old.from);
    w.key(old.by);
  }
  w.key(by);
  return w.take();
}

function encodeFork(fork: GroupFork): Uint8Array {
  return concatBytes(forkSignedBytes(fork), fork.signature);
}

function readFork(r: ByteReader): GroupFork {
  const from = r.u53();
  const hash = r.bytes(DIGEST_BYTES);
  const count = r.u8();
  const former: FormerGroupId[] = [];
  while (former.length < count && r.error === null) {
    former.push({ id: r.bytes(GROUP_ID_BYTES), from: r.u53(), by: r.key() });
  }
  return { from, hash, former, by: r.key(), signature: r.bytes(SIGNATURE_BYTES) };
}

export function encodeRoots({ fork, founder, salt }: GroupRoots): Uint8Array {
  const w = new ByteWriter();
  w.key(founder);
  w.bytes(salt);
  w.u8(fork === null ? 0 : 1);
  if (fork !== null) w.bytes(encodeFork(fork));
  return w.take();
}

/** Reads what {@link encodeRoots} has written, and leaves any following bytes. */
export function readRoots(r: ByteReader): GroupRoots {
  const founder = r.key();
  const salt = r.bytes(SALT_BYTES);
  if (!r.flag()) return { founder, salt, fork: null };
  return { founder, salt, fork: readFork(r) };
}

/** Null if the bytes are malformed. */
export function decodeRoots(bytes: Uint8Array): GroupRoots | null {
  const r = new ByteReader(bytes);
  const roots = readRoots(r);
  r.end();
  return r.error === null ? roots : null;
}
