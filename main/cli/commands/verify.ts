/** `verify FILE`: checks the hash chain and signatures of an exported conversation, without a peer. */
import { createReadStream } from 'node:fs';
import { ExportEntrySplitter } from '../../export/entry-splitter.ts';
import { ExportVerifier, type VerifiedConversation } from '../../export/verifier.ts';
import type { SubcommandResult } from './subcommand.ts';

/** At most this many sequence numbers are listed; the rest are counted. */
const NAMED_MAX = 10;

/** Returns the output and exit code: 0 if the export is valid, 1 if not, 2 if there is nothing to check. */
export async function verifyFile(path: string | undefined): Promise<SubcommandResult> {
  if (path === undefined) return { code: 2, output: 'verify needs the FILE that was exported.' };
  const verifier = new ExportVerifier();
  const splitter = new ExportEntrySplitter((line) => verifier.feed(line));
  // TextDecoder strips a byte order mark.
  const decoder = new TextDecoder('utf-8', { fatal: true });
  try {
    for await (const bytes of createReadStream(path)) {
      splitter.feed(decoder.decode(bytes as Buffer, { stream: true }));
    }
    splitter.feed(decoder.decode());
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ERR_ENCODING_INVALID_ENCODED_DATA') {
      return { code: 1, output: `${path} is not saved as UTF-8, or it is damaged.` };
    }
    return { code: 2, output: `${path} cannot be read: ${message}` };
  }
  splitter.end();
  const verdict = verifier.end();
  if (!verdict.ok) return { code: 1, output: verdict.error };
  return { code: verdict.value.unsigned.length === 0 ? 0 : 1, output: describe(verdict.value) };
}

function describe({ hash, messages, seq, unsigned }: VerifiedConversation): string {
  if (seq === 0) return 'The file has no entries.';
  const named = unsigned.slice(0, NAMED_MAX).map((number) => `#${number}`);
  const more = unsigned.length > NAMED_MAX ? ` and ${unsigned.length - NAMED_MAX} more` : '';
  const signed =
    unsigned.length === 0
      ? `All ${messages} messages are signed by their authors.`
      : `${unsigned.length} of ${messages} messages are not signed by their authors: ${named.join(', ')}${more}.`;
  return [
    `The chain holds from #1 to #${seq}: nothing was changed, left out or put in.`,
    signed,
    `Fingerprint at #${seq}: ${hash}`,
    'Members who have the same one at that number have the same history.',
  ].join('\n');
}
