/** Collects a stream in a blob, for a file that the page hands to its user. */

/** Uses one blob per chunk, so that the browser can keep a large file on disk. Throws if the browser has no room for it. */
export async function blobOf(chunks: AsyncIterable<string | Uint8Array>): Promise<Blob> {
  const parts: Blob[] = [];
  for await (const chunk of chunks) parts.push(new Blob([chunk as BlobPart]));
  const blob = new Blob(parts);
  // A blob for which the browser had no room fails only when it is read.
  await blob.slice(-1).arrayBuffer();
  return blob;
}
