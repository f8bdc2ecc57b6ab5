/**
 * Detects corruption in a write-ahead log (WAL) before SQLite opens it (https://sqlite.org/fileformat2.html, section
 * 4). SQLite treats the first frame with a bad checksum as a torn write, and discards it with all later frames, even a
 * thousand committed transactions. But here every transaction is synced before the next begins, and opening the
 * database empties the WAL first. So a bad frame followed by a later transaction cannot be torn, only corrupt. In the
 * last transaction the two cases are indistinguishable.
 */

export const WAL_HEADER_BYTES = 32;
export const FRAME_HEADER_BYTES = 24;
/** First word of the file; its lowest bit selects the byte order of the checksums. */
const MAGIC = 0x377f_0682;
/** Frames read at once. */
const FRAMES_AT_ONCE = 64;

/** The salts of one WAL generation, and the running checksum. */
interface Chain {
  readonly littleEndian: boolean;
  readonly salts: readonly [number, number];
  sums: [number, number];
}

/** Describes the corruption in a WAL of `size` bytes; null if none is found. */
export function damageInWal(
  read: (position: number, length: number) => DataView,
  size: number,
): string | null {
  if (size < WAL_HEADER_BYTES) return null;
  const header = read(0, WAL_HEADER_BYTES);
  const pageBytes = header.getUint32(8);
  const chain = chainOf(header);
  if (chain === null) {
    // The header is written once, and synced before the first frame.
    const torn = size <= WAL_HEADER_BYTES + FRAME_HEADER_BYTES;
    const empty = new Uint8Array(header.buffer, header.byteOffset, WAL_HEADER_BYTES).every(
      (byte) => byte === 0,
    );
    return torn || empty ? null : 'the header of the write-ahead log is corrupt';
  }
  const frameBytes = FRAME_HEADER_BYTES + pageBytes;
  const frames = Math.floor((size - WAL_HEADER_BYTES) / frameBytes);
  let firstBadFrame: number | null = null;
  let hasCommitSinceBadFrame = false;
  for (let first = 0; first < frames; first += FRAMES_AT_ONCE) {
    const count = Math.min(FRAMES_AT_ONCE, frames - first);
    const bytes = read(WAL_HEADER_BYTES + first * frameBytes, count * frameBytes);
    for (let i = 0; i < count; i++) {
      const at = i * frameBytes;
      const hasCurrentSalts =
        bytes.getUint32(at + 8) === chain.salts[0] && bytes.getUint32(at + 12) === chain.salts[1];
      if (firstBadFrame === null && hasCurrentSalts && verifyFrame(chain, bytes, at, pageBytes))
        continue;
      firstBadFrame ??= first + i;
      if (!hasCurrentSalts) continue;
      if (hasCommitSinceBadFrame)
        return `frame ${firstBadFrame + 1} of the write-ahead log is corrupt`;
      hasCommitSinceBadFrame = bytes.getUint32(at + 4) !== 0;
    }
  }
  return null;
}

function chainOf(header: DataView): Chain | null {
  const magic = header.getUint32(0);
  if ((magic & ~1) >>> 0 !== MAGIC) return null;
  const chain: Chain = {
    littleEndian: magic === MAGIC,
    salts: [header.getUint32(16), header.getUint32(20)],
    sums: [0, 0],
  };
  addToChecksum(chain, header, 0, 24);
  const isValid = chain.sums[0] === header.getUint32(24) && chain.sums[1] === header.getUint32(28);
  return isValid ? chain : null;
}

/** Adds the frame to the running checksum; false if the frame's stored checksum differs. */
function verifyFrame(chain: Chain, bytes: DataView, at: number, pageBytes: number): boolean {
  addToChecksum(chain, bytes, at, 8);
  addToChecksum(chain, bytes, at + FRAME_HEADER_BYTES, pageBytes);
  const [a, b] = chain.sums;
  return a === bytes.getUint32(at + 16) && b === bytes.getUint32(at + 20);
}

function addToChecksum(chain: Chain, bytes: DataView, from: number, length: number): void {
  let [a, b] = chain.sums;
  for (let at = from; at < from + length; at += 8) {
    a = (a + bytes.getUint32(at, chain.littleEndian) + b) >>> 0;
    b = (b + bytes.getUint32(at + 4, chain.littleEndian) + a) >>> 0;
  }
  chain.sums = [a, b];
}
