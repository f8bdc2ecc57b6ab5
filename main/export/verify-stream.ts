/** Verifies a JSON export as its bytes arrive, and tells it from other files by its beginning. */
import { isZip } from '../../shared/archive/zip-entries.ts';
import { err, type Result } from '../../shared/util/result.ts';
import { ExportEntrySplitter } from './entry-splitter.ts';
import { EXPORT_FORMAT } from './json.ts';
import { ExportVerifier, type VerifiedConversation } from './verifier.ts';

/** An export names its format within this many bytes, however an editor has indented it. */
const HEAD_BYTES = 4_096;

/** The error is a message for the user. */
export type Verdict = Result<VerifiedConversation, string>;

/** Of a file that is no JSON export, it reads and returns only the first bytes. Throws the errors of `chunks`. */
export async function verifyStream(
  chunks: AsyncIterable<Uint8Array>,
): Promise<Verdict | { readonly head: Uint8Array }> {
  const verifier = new ExportVerifier();
  const splitter = new ExportEntrySplitter((line) => verifier.feed(line));
  // TextDecoder strips a byte order mark.
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let isUtf8 = true;
  const feed = (bytes?: Uint8Array): void => {
    let text = '';
    try {
      if (isUtf8) text = decoder.decode(bytes, { stream: bytes !== undefined });
    } catch {
      isUtf8 = false;
    }
    splitter.feed(text);
  };
  let head = Buffer.alloc(0);
  // A ZIP file may store an export uncompressed.
  const isExport = (): boolean => head.includes(`"${EXPORT_FORMAT}"`) && !isZip(head);
  for await (const bytes of chunks) {
    if (head.length < HEAD_BYTES)
      head = Buffer.concat([head, bytes.subarray(0, HEAD_BYTES - head.length)]);
    if (head.length === HEAD_BYTES && !isExport()) break;
    feed(bytes);
  }
  if (!isExport()) return { head };
  feed();
  splitter.end();
  return isUtf8 ? verifier.end() : err('The export is not saved as UTF-8, or it is damaged.');
}
