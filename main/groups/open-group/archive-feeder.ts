/** Reads an archive's file in slices, and feeds its messages to the view's index. It is loaded on first use. */
import { scanArchiveFile } from '../../../shared/archive/archive-file.ts';
import type { ArchivedMessage } from '../../../shared/archive/archive.ts';
import { StreamAbort, type TextReaderDeps } from '../../../shared/archive/streams.ts';
import type { CompleteFile } from '../../peer/files/complete-file.ts';
import { yieldToEventLoop } from '../../util/clock.ts';
import type { ListedArchive, SliceOutcome } from '../../view/archive-index.ts';
import type { ViewHandle } from '../../view/view-client.ts';

/** Every host has it, but this folder has neither Node's types nor the DOM's. */
declare const TextDecoder: new (
  ...args: Parameters<TextReaderDeps['decoder']>
) => ReturnType<TextReaderDeps['decoder']>;

/** Continues behind the messages that are indexed. An archive that the reader would refuse is `invalid`, and none of it is indexed. */
export async function feedArchive(
  { count, digest }: Pick<ListedArchive, 'count' | 'digest'>,
  file: CompleteFile,
  query: ViewHandle['query'],
  isClosed: () => boolean,
): Promise<SliceOutcome | 'invalid'> {
  let outcome: SliceOutcome = 'added';
  const host: TextReaderDeps = {
    decoder: (encoding, options) => new TextDecoder(encoding, options),
    pause: async () => {
      await yieldToEventLoop();
      if (isClosed()) outcome = 'outdated';
      if (outcome !== 'added') throw new StreamAbort({ kind: 'damaged' });
    },
  };
  let total = 0;
  const checked = await scanArchiveFile(file, host, ({ length }) => void (total += length));
  if (!checked.ok) return outcome === 'added' ? 'invalid' : outcome;
  let end = 0;
  const feed = async (batch: readonly ArchivedMessage[]): Promise<void> => {
    const messages = batch.slice(Math.max(0, count - end));
    end += batch.length;
    if (messages.length === 0 || outcome !== 'added') return;
    const slice = {
      digest,
      size: file.size,
      from: end - messages.length,
      messages,
      isLast: end === total,
    };
    outcome = await query({ kind: 'index-archive', ...slice });
  };
  const fed = await scanArchiveFile(file, host, feed);
  return fed.ok || outcome !== 'added' ? outcome : 'outdated';
}
