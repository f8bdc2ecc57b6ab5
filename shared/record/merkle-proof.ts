/**
 * Batch signatures with a Merkle tree. Records written together are the leaves, and only the root is signed. Each
 * record carries the signature and its Merkle path, so it can be verified without the others, and a paste of a thousand
 * lines needs few signatures.
 */
import { HASH_BYTES, type Sha256 } from '../protocol/wire/entry-codec.ts';
import { must } from '../util/assert.ts';
import { NODE_BYTES, MERKLE_DEPTH_MAX, type MerkleProof } from './record.ts';

/** The most records under one signature. */
export const SIGNED_BATCH_MAX = 2 ** MERKLE_DEPTH_MAX;

/** Nodes are copied as 32-bit words, in a quarter of the time. */
const NODE_WORDS = NODE_BYTES / Int32Array.BYTES_PER_ELEMENT;

/** Reused buffers for one tree level, one pair of siblings and their hash: allocating per hash would cost too much. */
const level = new Uint8Array(SIGNED_BATCH_MAX * NODE_BYTES + HASH_BYTES);
const pair = new Uint8Array(2 * NODE_BYTES);
const node = new Uint8Array(HASH_BYTES);
const levelWords = new Int32Array(level.buffer);
const pairWords = new Int32Array(pair.buffer);
const nodeWords = new Int32Array(node.buffer);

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
  const pathWords = new Int32Array(paths.buffer);
  // A leaf is the start of its digest: the next leaf overwrites the rest.
  for (const [leafIndex, digest] of digests.entries()) level.set(digest, leafIndex * NODE_BYTES);
  let root = digests[0] as Uint8Array;
  let count = digests.length;
  for (let height = 0; count > 1; height++) {
    // A missing sibling is all zeros.
    level.fill(0, count * NODE_BYTES, (count + 1) * NODE_BYTES);
    for (let leafIndex = 0; leafIndex < digests.length; leafIndex++) {
      const sibling = (leafIndex >> height) ^ 1;
      copyNode(levelWords, sibling, pathWords, (leafIndex * pathBytes) / NODE_BYTES + height);
    }
    count = Math.ceil(count / 2);
    for (let leafIndex = 0; leafIndex < count; leafIndex++) {
      copyNode(levelWords, 2 * leafIndex, pairWords, 0);
      copyNode(levelWords, 2 * leafIndex + 1, pairWords, 1);
      root = sha256(pair, node);
      copyNode(nodeWords, 0, levelWords, leafIndex);
    }
  }
  return {
    root,
    paths: digests.map((_, i) => paths.subarray(i * pathBytes, (i + 1) * pathBytes)),
  };
}

/** The last pair that {@link merkleRootOf} has hashed at each height. Records are mostly read in a row, and neighbours share most of their way to the root. */
const lastSteps = Array.from({ length: MERKLE_DEPTH_MAX }, () => ({
  hashedBy: null as Sha256 | null,
  pairWords: new Int32Array(2 * NODE_WORDS),
  hash: new Uint8Array(HASH_BYTES) as Uint8Array,
}));

/** Computes the root from a record's Merkle path, valid until the next call. The author's signature must be over this root. */
export function merkleRootOf(
  sha256: Sha256,
  digest: Uint8Array,
  { path, leafIndex }: MerkleProof,
): Uint8Array {
  let hash = digest;
  for (let height = 0; height < path.length / NODE_BYTES; height++) {
    const side = (leafIndex >> height) & 1;
    for (let i = 0; i < NODE_BYTES; i++) {
      pair[side * NODE_BYTES + i] = hash[i] as number;
      pair[(side ^ 1) * NODE_BYTES + i] = path[height * NODE_BYTES + i] as number;
    }
    const last = must(lastSteps[height], 'a decoded path is no longer than the deepest tree’s');
    if (last.hashedBy !== sha256 || last.pairWords.some((word, i) => word !== pairWords[i])) {
      last.hash = sha256(pair, last.hash);
      last.pairWords.set(pairWords);
      last.hashedBy = sha256;
    }
    hash = last.hash;
  }
  return hash;
}

/** Copies one tree node. Offsets count nodes. */
function copyNode(from: Int32Array, at: number, to: Int32Array, toAt: number): void {
  for (let i = 0; i < NODE_WORDS; i++) {
    to[toAt * NODE_WORDS + i] = from[at * NODE_WORDS + i] as number;
  }
}
