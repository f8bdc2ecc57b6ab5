/** The `moov` box of an MP4 or QuickTime file. It describes the tracks. */
import { blankBox, type Box, childrenOf, findBox, type LoadedBox, uintAt } from './boxes.ts';
import { hasSignature, indexOfLatin1, latin1At, viewOf } from './bytes.ts';
import type { Size } from './webp.ts';

function tracksOf({ bytes, root }: LoadedBox): readonly (Box & { readonly handler: string })[] {
  return childrenOf(bytes, root)
    .filter(({ type }) => type === 'trak')
    .map((trak) => {
      const hdlr = findBox(bytes, trak, 'mdia', 'hdlr');
      return { ...trak, handler: hdlr === null ? '' : latin1At(bytes, hdlr.body + 8, 4) };
    });
}

/** The size of its first video track as it is shown; null if it has none. */
export function videoSizeOf(moov: LoadedBox): Size | null {
  const track = tracksOf(moov).find(({ handler }) => handler === 'vide');
  if (track === undefined) return null;
  const tkhd = findBox(moov.bytes, track, 'tkhd');
  if (tkhd === null) return { width: 0, height: 0 };
  const view = viewOf(moov.bytes);
  // The box ends with a 36-byte matrix, then width and height.
  const width = view.getUint16(tkhd.end - 8);
  const height = view.getUint16(tkhd.end - 4);
  return view.getInt32(tkhd.end - 44) === 0 ? { width: height, height: width } : { width, height };
}

export interface StrippedMovie {
  /** Ranges of the file with the samples of removed tracks. */
  readonly samples: readonly (readonly [number, number])[];
  /** False if something stays that may hold a location. */
  readonly isComplete: boolean;
}

/** Video, sound, timecode, streaming hints, image sequences and their alpha. */
const HARMLESS_TRACK = /^(?:vide|soun|tmcd|hint|pict|auxv)$/;
/** Timed metadata: action cameras and phones record their route in it. */
const METADATA_TRACK = /^(?:meta|camm)$/;
const STRUCTURE = /^(?:mvhd|iods|mvex|pssh|trak|tkhd|tref|trgr|edts|mdia|tapt|load|txas)$/;
/** The `uuid` box that marks a 360° video. */
const SPHERICAL = '\xff\xcc\x82\x63';
/** Chapters, and the name and role of a track. */
const KEPT_USER_DATA = /^(?:chpl|name|kind)$/;
const LOCATION_KEYS = ['©xyz', 'location.ISO6709', 'mdtalocation', 'GPSLatitude'];

/**
 * Strips the box in place. An audio file keeps its title, artist and cover. Throws a RangeError if the box is
 * malformed.
 */
export function stripMovie(moov: LoadedBox): StrippedMovie {
  const { bytes, root } = moov;
  const tracks = tracksOf(moov);
  const children = childrenOf(bytes, root);
  const has = (wanted: string): boolean => children.some(({ type }) => type === wanted);
  // The tracks of a compressed `moov` box are not visible, so it cannot be stripped.
  if (tracks.length === 0) throw new RangeError('no tracks');
  const isSound = tracks.every(({ handler }) => handler !== 'vide' && handler !== 'pict');
  // A dashcam's `gps ` box points into the media data.
  let isComplete = !has('gps ');
  const samples: (readonly [number, number])[] = [];
  for (const track of tracks) {
    // A fragmented file (`mvex`) lists its samples outside `moov`, so its metadata tracks can't be removed.
    if (METADATA_TRACK.test(track.handler) && !has('mvex')) {
      addChunks(bytes, track, samples);
      blankBox(bytes, track);
      continue;
    }
    // Drones write their position as subtitles. In an audio file, a text track is a list of chapters.
    isComplete &&= HARMLESS_TRACK.test(track.handler) || (isSound && track.handler === 'text');
    for (const box of childrenOf(bytes, track)) stripChild(bytes, box, isSound);
    for (const path of [['tkhd'], ['mdia', 'mdhd']])
      zeroDates(bytes, findBox(bytes, track, ...path));
  }
  for (const box of children) stripChild(bytes, box, isSound);
  zeroDates(bytes, findBox(bytes, root, 'mvhd'));
  return { samples, isComplete };
}

function stripChild(bytes: Uint8Array, box: Box, isSound: boolean): void {
  if (STRUCTURE.test(box.type)) return;
  if (box.type === 'uuid' && hasSignature(bytes, box.body, SPHERICAL)) return;
  if (box.type !== 'udta') {
    if (!isSound || containsLocation(bytes, box)) blankBox(bytes, box);
    return;
  }
  for (const child of childrenOf(bytes, box)) {
    const isKept = isSound ? !containsLocation(bytes, child) : KEPT_USER_DATA.test(child.type);
    if (!isKept) blankBox(bytes, child);
  }
}

function containsLocation(bytes: Uint8Array, { at, end, type }: Box): boolean {
  if (type === 'loci') return true;
  return LOCATION_KEYS.some((key) => indexOfLatin1(bytes.subarray(at, end), key) >= 0);
}

/** Zeroes the creation and modification times in a header box. */
function zeroDates(bytes: Uint8Array, header: Box | null): void {
  if (header === null) return;
  const from = header.body + 4;
  bytes.fill(0, from, Math.min(header.end, from + (bytes[header.body] === 1 ? 16 : 8)));
}

const CHUNKS_MAX = 500_000;

/** Appends the byte ranges of a track's chunks, from its sample tables. */
function addChunks(bytes: Uint8Array, track: Box, ranges: (readonly [number, number])[]): void {
  const [stsz, stsc, stco, co64] = ['stsz', 'stsc', 'stco', 'co64'].map((type) => {
    const box = findBox(bytes, track, 'mdia', 'minf', 'stbl', type);
    return box && bytes.subarray(box.body + 4, box.end);
  });
  const offsets = stco ?? co64;
  if (!stsz || !stsc || !offsets) throw new RangeError('no sample tables');
  const width = stco ? 4 : 8;
  const commonSize = uintAt(stsz, 0, 4);
  let run = 0;
  let sample = 0;
  for (let chunk = 0; chunk < uintAt(offsets, 0, 4); chunk++) {
    if (ranges.length === CHUNKS_MAX) throw new RangeError('too many chunks');
    // Each `stsc` entry describes a run of chunks: its first chunk, counted from 1, and the number of samples per chunk.
    while (run + 1 < uintAt(stsc, 0, 4) && uintAt(stsc, 16 + 12 * run, 4) <= chunk + 1) run++;
    const count = uintAt(stsc, 8 + 12 * run, 4);
    let length = count * commonSize;
    if (commonSize === 0)
      for (let i = 0; i < count; i++) length += uintAt(stsz, 8 + 4 * sample++, 4);
    const from = uintAt(offsets, 4 + width * chunk, width);
    ranges.push([from, from + length]);
  }
}
