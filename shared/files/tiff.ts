/** Strips a TIFF file in place, so that every offset in it stays valid. */
import { hasSignature, latin1At, viewOf } from './bytes.ts';
import { embedsCameraMetadata } from './exif.ts';

export function isTiff(head: Uint8Array): boolean {
  return /^(?:II\*\0|MM\0\*)$/.test(latin1At(head, 0, 4));
}

const SUB_IFDS = 330;
/** Pointers to the Exif, GPS and interoperability directories. */
const POINTERS = new Set([34665, 34853, 40965]);
/** Make, model, date, artist, computer, XMP, IPTC, Photoshop, the five Windows XP tags (title to subject), serial number. */
const STRIPPED = new Set([
  271, 272, 306, 315, 316, 700, 33723, 34377, 40091, 40092, 40093, 40094, 40095, 50735,
]);
/** A camera's raw file (CFA pattern, DNG version) needs its maker notes, and a GeoTIFF (tie points, keys) its coordinates. */
const UNSTRIPPABLE = new Set([33422, 50706, 33922, 34264, 34735]);
const PHOTOMETRIC = 262;
const CFA = 32803;

/** Bytes of one value, by its type. */
const TYPE_BYTES = [0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8, 4];
const ENTRY_BYTES = 12;
/** The fixed cost of a directory in the work budget, which bounds the number of directories. */
const DIRECTORY_COST = 64;

interface IfdEntry {
  readonly at: number;
  readonly tag: number;
  readonly valueAt: number;
  readonly valueBytes: number;
}

/** Null if the file is unusable without its metadata, or still has some after stripping. Throws a RangeError if it is malformed. */
export function stripTiff(original: Uint8Array): Uint8Array | null {
  // Canon's raw format.
  if (hasSignature(original, 8, 'CR\x02')) return null;
  const tiff = new Tiff(original);
  const images = new Set([tiff.u32(4)]);
  const metadata = new Set<number>();
  for (const at of images) {
    if (at === 0) continue;
    const entries = tiff.entriesAt(at);
    for (const { tag, valueAt, valueBytes } of entries) {
      if (UNSTRIPPABLE.has(tag) || (tag === PHOTOMETRIC && tiff.u16(valueAt) === CFA)) return null;
      if (POINTERS.has(tag)) metadata.add(tiff.u32(valueAt));
      if (tag !== SUB_IFDS) continue;
      tiff.spend((valueBytes / 4) * DIRECTORY_COST);
      for (let i = 0; i < valueBytes; i += 4) images.add(tiff.u32(valueAt + i));
    }
    images.add(tiff.u32(at + 2 + entries.length * ENTRY_BYTES));
    tiff.remove(at, entries, ({ tag }) => STRIPPED.has(tag) || POINTERS.has(tag));
  }
  for (const at of metadata) {
    if (at === 0) continue;
    const entries = tiff.entriesAt(at);
    for (const { tag, valueAt } of entries) if (POINTERS.has(tag)) metadata.add(tiff.u32(valueAt));
    tiff.remove(at, entries, () => true);
  }
  return embedsCameraMetadata(tiff.stripped) ? null : tiff.stripped;
}

/** Reads the original and writes a copy. */
class Tiff {
  readonly stripped: Uint8Array;
  readonly #original: Uint8Array;
  readonly #view: DataView;
  readonly #isLittle: boolean;
  /** The remaining work budget, in bytes. Without it, overlapping directories and values could take quadratic time. */
  #budget: number;

  constructor(original: Uint8Array) {
    this.stripped = new Uint8Array(original);
    this.#original = original;
    this.#view = viewOf(original);
    this.#isLittle = original[0] === 0x49;
    this.#budget = Math.min(2 * original.length + 4096, 64 * 1024 * 1024);
  }

  u16(at: number): number {
    return this.#view.getUint16(at, this.#isLittle);
  }

  u32(at: number): number {
    return this.#view.getUint32(at, this.#isLittle);
  }

  spend(bytes: number): void {
    this.#budget -= bytes;
    if (this.#budget < 0) throw new RangeError('directories or values overlap');
  }

  entriesAt(directory: number): readonly IfdEntry[] {
    const length = this.u16(directory);
    if (directory < 8) throw new RangeError('a directory lies in the header');
    this.spend(DIRECTORY_COST + length * ENTRY_BYTES);
    return Array.from({ length }, (_, i) => {
      const at = directory + 2 + i * ENTRY_BYTES;
      const valueBytes = (TYPE_BYTES[this.u16(at + 2)] ?? 0) * this.u32(at + 4);
      const inline = this.u32(at + 8);
      return { at, tag: this.u16(at), valueAt: valueBytes > 4 ? inline : at + 8, valueBytes };
    });
  }

  /** Zeroes the values of the unwanted entries, and closes their gaps in the directory. */
  remove(
    directory: number,
    entries: readonly IfdEntry[],
    isUnwanted: (entry: IfdEntry) => boolean,
  ): void {
    const end = directory + 2 + entries.length * ENTRY_BYTES;
    let to = directory + 2;
    for (const entry of entries) {
      if (!isUnwanted(entry)) {
        this.stripped.set(this.#original.subarray(entry.at, entry.at + ENTRY_BYTES), to);
        to += ENTRY_BYTES;
      } else if (entry.valueBytes > 4) {
        this.spend(entry.valueBytes);
        this.stripped.fill(0, entry.valueAt, entry.valueAt + entry.valueBytes);
      }
    }
    viewOf(this.stripped).setUint16(directory, (to - directory - 2) / ENTRY_BYTES, this.#isLittle);
    this.stripped.fill(0, to, end + 4);
    // The pointer to the next directory.
    this.stripped.set(this.#original.subarray(end, end + 4), to);
  }
}
