/**
 * What names a group. Its id is made of its founder's key, so that everybody who has an invite can check that the peer
 * at the other end belongs to the group: that peer shows who invited it, who invited them, and so on to the founder.
 * Nothing of this is secret. But only those who were told of the group know its id, and a peer says nothing to others.
 *
 * A group that has gone on without some of its members is a new group with the same history: it has another id, and
 * lists of voters count from the entry with which it went on.
 */
import { assert } from '../../../shared/assert.ts';
import type { GoneOn, PeerKey } from '../../../shared/model.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { bytesOfHex, concatBytes } from '../bytes.ts';
import { DIGEST_BYTES, GROUP_ID_BYTES, random, sha256, SIGNATURE_BYTES } from './identity.ts';

/** Bytes of chance in the id of a group: its founder may have others. */
const SALT_BYTES = 16;

/** An id that a group had, from an entry on: that of its founder, or of the member who went on. */
export interface Former extends GoneOn {
  readonly id: Uint8Array;
}

/** Where a group went on without some of its members. */
export interface Branch extends GoneOn {
  /** Chain hash of the entry before. */
  readonly hash: Uint8Array;
  /** What the group was before, the first one first. Members who were away ask for it under these ids. */
  readonly former: readonly Former[];
  /** By the member who decided it, over everything above. */
  readonly signature: Uint8Array;
}

/** What the id of a group is made of. */
export interface Roots {
  readonly founder: PeerKey;
  readonly salt: Uint8Array;
  /** Null for a group that has lost nobody for good. */
  readonly branch: Branch | null;
}

/** A group. */
export interface Group {
  /** {@link GROUP_ID_BYTES}; in every invite. */
  readonly id: Uint8Array;
  /** The id under which its history began: hashes and records are bound to it. The same as `id` without a branch. */
  readonly origin: Uint8Array;
  readonly roots: Roots;
}

/** A new group with its founder. */
export function createGroup(founder: PeerKey): Group {
  return groupOf({ founder, salt: random(SALT_BYTES), branch: null });
}

/** The group with these roots. */
export function groupOf(roots: Roots): Group {
  const { branch, founder, salt } = roots;
  const name = encodeUtf8('lockstep group\0');
  const first = concatBytes(name, bytesOfHex(founder), salt);
  const origin = sha256(first).slice(0, GROUP_ID_BYTES);
  if (branch === null) return { id: origin, origin, roots };
  const next = concatBytes(name, origin, encodeBranch(branch));
  return { id: sha256(next).slice(0, GROUP_ID_BYTES), origin, roots };
}

/** What a group is now, as a later one remembers it. */
export function formerOf({ id, roots: { branch, founder } }: Group): Former {
  return branch === null ? { id, from: 1, by: founder } : { id, from: branch.from, by: branch.by };
}

/** Every place where a group has gone on, in the order of its log. */
export function branchesOf({ branch }: Roots): readonly GoneOn[] {
  if (branch === null) return [];
  const all = [...branch.former.slice(1), branch];
  // Somebody who had not read that far may have gone on from an earlier place.
  return all.filter(({ from }, i) => all.slice(i + 1).every((later) => later.from > from));
}

/** What the member who decides it signs. */
export function branchBytes({ by, former, from, hash }: Omit<Branch, 'signature'>): Uint8Array {
  assert(hash.length === DIGEST_BYTES, 'a chain hash is a digest');
  const w = new ByteWriter();
  w.u53(from);
  w.bytes(hash);
  w.u8(former.length);
  for (const one of former) {
    w.bytes(one.id);
    w.u53(one.from);
    w.key(one.by);
  }
  w.key(by);
  return w.take();
}

function encodeBranch(branch: Branch): Uint8Array {
  return concatBytes(branchBytes(branch), branch.signature);
}

function readBranch(r: ByteReader): Branch {
  const [from, hash] = [r.u53(), r.bytes(DIGEST_BYTES)];
  const count = r.u8();
  const former: Former[] = [];
  while (former.length < count && r.error === null) {
    former.push({ id: r.bytes(GROUP_ID_BYTES), from: r.u53(), by: r.key() });
  }
  return { from, hash, former, by: r.key(), signature: r.bytes(SIGNATURE_BYTES) };
}

export function encodeRoots({ branch, founder, salt }: Roots): Uint8Array {
  const w = new ByteWriter();
  w.key(founder);
  w.bytes(salt);
  w.u8(branch === null ? 0 : 1);
  if (branch !== null) w.bytes(encodeBranch(branch));
  return w.take();
}

/** Reads what {@link encodeRoots} has written, and leaves what comes after it. */
export function readRoots(r: ByteReader): Roots {
  const [founder, salt] = [r.key(), r.bytes(SALT_BYTES)];
  if (!r.flag()) return { founder, salt, branch: null };
  return { founder, salt, branch: readBranch(r) };
}

/** Null for what are no roots. */
export function decodeRoots(bytes: Uint8Array): Roots | null {
  const r = new ByteReader(bytes);
  const roots = readRoots(r);
  r.end();
  return r.error === null ? roots : null;
}
