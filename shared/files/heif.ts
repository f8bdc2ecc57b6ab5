/** The `meta` box of a HEIF file (HEIC, AVIF). It lists the images and their metadata as items. */
import { blankBox, type Box, brandsOf, childrenOf, FREE, type LoadedBox, uintAt } from './boxes.ts';
import { hasSignature, indexOfLatin1, latin1At } from './bytes.ts';
import type { Size } from './webp.ts';

/** Null for other files, such as videos in the same container. */
export function heifFormatOf(head: Uint8Array): 'avif' | 'heic' | null {
  const brands = brandsOf(head);
  if (brands.some((brand) => /^avi[fs]$/.test(brand))) return 'avif';
  return brands.some((brand) => /^(?:he[iv][cxms]|mif[12]|msf1)$/.test(brand)) ? 'heic' : null;
}

/** Version and flags, before the content of a full box. */
const FULL_BOX = 4;

/** The properties of all images, from the first bytes of the file. */
function propertiesIn(head: Uint8Array): readonly Box[] {
  let at = 0;
  while (!hasSignature(head, at + 4, 'meta')) at += Math.max(8, uintAt(head, at, 4));
  const meta = { type: 'meta', at, body: at + 8, end: at + uintAt(head, at, 4) };
  const iprp = childrenOf(head, meta, FULL_BOX).find(({ type }) => type === 'iprp');
  const ipco = iprp && childrenOf(head, iprp).find(({ type }) => type === 'ipco');
  return ipco === undefined ? [] : childrenOf(head, ipco);
}

/** Returns the largest image's size, so that one limit check covers all images in the file. */
export function headerOfHeif(
  head: Uint8Array,
): { readonly size: Size; readonly isTurned: boolean } | null {
  let size: Size | null = null;
  let isTurned = false;
  for (const { body, type } of propertiesIn(head)) {
    if (type === 'irot') isTurned ||= uintAt(head, body, 1) % 2 === 1;
    if (type !== 'ispe') continue;
    const width = uintAt(head, body + 4, 4);
    const height = uintAt(head, body + 8, 4);
    if (size === null || width * height > size.width * size.height) size = { width, height };
  }
  return size && { size, isTurned };
}

const P3_PRIMARIES = 12;
/** The description in Apple's ICC profile, as UTF-16. */
const P3_NAME = 'Display P3'.replaceAll(/./g, '\0$&');

/** Whether its colours are Display P3, as those of an iPhone are. */
export function isDisplayP3(head: Uint8Array): boolean {
  return propertiesIn(head).some(({ body, end, type }) => {
    if (type !== 'colr') return false;
    if (hasSignature(head, body, 'nclx')) return uintAt(head, body + 4, 2) === P3_PRIMARIES;
    return indexOfLatin1(head.subarray(body, end), P3_NAME) >= 0;
  });
}

/** Item types that hold metadata: Exif, XMP (`mime`), and vendor data identified by a URI. */
const METADATA_ITEM = /^(?:Exif|mime|uri )$/;
const EXTENTS_MAX = 100_000;

/**
 * Gives each metadata item an unknown type, and zeroes those stored inside the box. Returns the file ranges of the
 * others. Throws a RangeError if an item cannot be located.
 */
export function stripHeifMeta({ bytes, root }: LoadedBox): readonly (readonly [number, number])[] {
  const children = childrenOf(bytes, root, FULL_BOX);
  const [iinf, iloc, idat] = ['iinf', 'iloc', 'idat'].map((wanted) =>
    children.find(({ type }) => type === wanted),
  );
  if (iinf === undefined || iloc === undefined) throw new RangeError('no list of items');
  const items = new Set<number>();
  for (const { body } of childrenOf(bytes, iinf, FULL_BOX + (bytes[iinf.body] === 0 ? 2 : 4))) {
    const version = uintAt(bytes, body, 1);
    const idBytes = version === 2 ? 2 : 4;
    const typeAt = body + FULL_BOX + idBytes + 2;
    const type = latin1At(bytes, typeAt, 4);
    // A JPEG item may have Exif data of its own.
    if (version < 2 || type === 'jpeg') throw new RangeError('an item that can’t be stripped');
    if (!METADATA_ITEM.test(type)) continue;
    items.add(uintAt(bytes, body + FULL_BOX, idBytes));
    bytes.set(FREE, typeAt);
  }
  const inFile: [number, number][] = [];
  let idatBytes = 0;
  for (const { from, id, length, method } of extentsOf(bytes.subarray(iloc.body, iloc.end))) {
    if (!items.has(id)) continue;
    if (method === 0 && length > 0) {
      inFile.push([from, from + length]);
      continue;
    }
    idatBytes += length;
    const fitsIdat =
      idat && length > 0 && Math.max(idatBytes, from + length) <= idat.end - idat.body;
    if (method !== 1 || !fitsIdat) throw new RangeError('an item that can’t be found');
    bytes.fill(0, idat.body + from, idat.body + from + length);
  }
  for (const box of children) if (/^(?:xml |bxml|uuid)$/.test(box.type)) blankBox(bytes, box);
  return inFile;
}

interface Extent {
  readonly id: number;
  /** The construction method. 0: `from` is a file offset. 1: it is an offset in the `idat` box. */
  readonly method: number;
  readonly from: number;
  readonly length: number;
}

function extentsOf(iloc: Uint8Array): readonly Extent[] {
  let at = 0;
  const next = (width: number): number => uintAt(iloc, (at += width) - width, width);
  const version = next(FULL_BOX) >>> 24;
  const widths = next(2);
  const widthAt = (shift: number): number => (widths >> shift) & 15;
  const idBytes = version < 2 ? 2 : 4;
  const extents: Extent[] = [];
  for (let items = next(idBytes); items > 0; items--) {
    const id = next(idBytes);
    const method = version === 0 ? 0 : next(2) & 15;
    // The data reference.
    next(2);
    const base = next(widthAt(4));
    for (let count = next(2); count > 0; count--) {
      if (extents.length === EXTENTS_MAX) throw new RangeError('too many extents');
      if (version > 0) next(widthAt(0));
      extents.push({ id, method, from: base + next(widthAt(12)), length: next(widthAt(8)) });
    }
  }
  return extents;
}
