/**
 * Batch signatures with a Merkle tree. Records written together are the leaves, and only the root is signed. Each
 * record carries the signature and its Merkle path, so it can be verified without the others, and a paste of a thousand
 * lines needs few signatures.
 */
import { HASH_BYTES, type Sha256 } from '../protocol/wire/entry-codec.ts';
import { NODE_BYTES, MERKLE_DEPTH_MAX, type MerkleProof } from './record.ts';

/** The most records under one signature. */
export const SIGNED_BATCH_MAX = 2 ** MERKLE_DEPTH_MAX;

/** Reused buffers for one tree level and for one pair of siblings: allocating per hash would cost too much. */
const level = new Uint8Array(SIGNED_BATCH_MAX * NODE_BYTES);
const pair = new Uint8Array(2 * NODE_BYTES);
/** Reused buffer for the hash of a pair. */
const node = new Uint8Array(HASH_BYTES);

/**
 * Returns the Merkle root, valid until the next call, and each leaf's path. Takes 1 to {@link SIGNED_BATCH_MAX}
 * digests.
 */
export function buildMerkleTree(
  sha256: Sha256,
  digests: readonly Uint8Array[],
): { readonly root: Uint8Array; readonly paths: readonly Uint8Array[] } {
  const pathBytes = Math.ceil(Math.log2(digests.length)) * NODE_BYTES;
  const paths = new Uint8Array(digests.length * pathBytes);
  for (const [leafIndex, digest] of digests.entries()) copyNode(digest, 0, level, leafIndex);
  let root = digests[0] as Uint8Array;
  let count = digests.length;
  for (let height = 0; count > 1; height++) {
    // A missing sibling is all zeros.
    level.fill(0, count * NODE_BYTES, (count + 1) * NODE_BYTES);
    for (let leafIndex = 0; leafIndex < digests.length; leafIndex++) {
      const sibling = (leafIndex >> height) ^ 1;
      copyNode(level, sibling, paths, (leafIndex * pathBytes) / NODE_BYTES + height);
    }
    count = Math.ceil(count / 2);
    for (let leafIndex = 0; leafIndex < count; leafIndex++) {
      copyNode(level, 2 * leafIndex, pair, 0);
      copyNode(level, 2 * leafIndex + 1, pair, 1);
      root = sha256(pair, node);
      copyNode(root, 0, level, leafIndex);
    }
  }
  return {
    root,
    paths: digests.map((_, i) => paths.subarray(i * pathBytes, (i + 1) * pathBytes)),
  };
}

/** Computes the root from a record's Merkle path. The author's signature must be over this root. */
export function merkleRootOf(
  sha256: Sha256,
  digest: Uint8Array,
  { path, leafIndex }: MerkleProof,
): Uint8Array {
  let node = digest;
  for (let height = 0; height < path.length / NODE_BYTES; height++) {
    const side = (leafIndex >> height) & 1;
    copyNode(node, 0, pair, side);
    copyNode(path, height, pair, side ^ 1);
    node = sha256(pair);
  }
  return node;
}

/** Copies one tree node. Offsets are in units of `NODE_BYTES`. */
function copyNode(from: Uint8Array, at: number, to: Uint8Array, toAt: number): void {
  for (let i = 0; i < NODE_BYTES; i++) {
    to[toAt * NODE_BYTES + i] = from[at * NODE_BYTES + i] as number;
  }
}
