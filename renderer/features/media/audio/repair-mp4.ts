/**
 * Repairs the fragmented MP4 that WebKitGTK records. Its header has a duration of zero, so WebKit's player takes the first fragment, of
 * about a second, for the whole recording. It also writes some boxes twice, which a player decodes as noise.
 */
import { childrenOf, findBox, uintAt } from '../../../../shared/files/boxes.ts';
import { viewOf } from '../../../../shared/files/bytes.ts';

/** Writes the duration into the header and drops repeated boxes. Returns a recording without WebKitGTK's zero duration unchanged. */
export async function repairMp4(recording: Blob, seconds: number): Promise<Blob> {
  const bytes = new Uint8Array(await recording.arrayBuffer());
  const root = { type: '', at: 0, body: 0, end: bytes.length };
  try {
    const mvhd = findBox(bytes, root, 'moov', 'mvhd');
    const mehd = findBox(bytes, root, 'moov', 'mvex', 'mehd');
    if (mvhd === null || mehd === null) return recording;
    // Both boxes begin with a version, and version 1 has times of 64 bits.
    if (uintAt(bytes, mehd.body + 4, bytes[mehd.body] === 1 ? 8 : 4) > 0) return recording;
    const timescale = uintAt(bytes, mvhd.body + (bytes[mvhd.body] === 1 ? 20 : 12), 4);
    viewOf(bytes).setUint32(mehd.end - 4, Math.ceil(seconds * timescale));
    const boxes = childrenOf(bytes, root).map(({ at, end }) => bytes.subarray(at, end));
    const distinct = boxes.filter((box, n) => box.some((byte, at) => byte !== boxes[n - 1]?.[at]));
    return new Blob(distinct, { type: recording.type });
  } catch {
    return recording;
  }
}
