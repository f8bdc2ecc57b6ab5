/** The steps of a ZIP export, on every host: verify the files, download the missing ones, name what is still missing, and write. */
import type { Attachment } from '../../shared/files/attachment.ts';
import type { MissingFile } from '../../shared/ipc/export.ts';
import type { MessageId } from '../../shared/model.ts';
import { streamChunks } from '../peer/files/complete-file.ts';
import { HOLD_MS } from '../peer/files/export-hold.ts';
import { monotonicNow, sleep, yieldToEventLoop } from '../util/clock.ts';
import {
  type ExportFiles,
  type ExportFileHold,
  type ExportSource,
  readExportRows,
} from '../view/export-source.ts';
import { ExportCancelled, type ExportTask } from './export-task.ts';
import { zipOf } from './zip-file.ts';

const POLL_MS = 500;
/** Downloads that are started per poll, since each is announced to all connected peers. */
const REQUESTS_PER_POLL = 250;
/** The wait ends when no byte has arrived for this long. It covers two rounds of asking the connected peers. */
const QUIET_MS = 12_000;
/** The same while a peer or a file server offers a file. Progress shows only with each whole chunk, which takes long on a slow line. */
const STALLED_MS = 120_000;

/** A message's file, without the thumbnail, which would fill the memory in a long conversation. */
interface SentFile extends MissingFile, Pick<Attachment, 'digest'> {
  readonly message: MessageId;
}

/** Passes the ZIP file's bytes to `save`, once the task's user has learnt what it lacks. Throws what `task` throws, and `ExportInterrupted`. */
export async function saveWholeExport<Saved>(
  conversation: ExportSource,
  task: ExportTask,
  save: (chunks: AsyncIterable<Uint8Array>) => Promise<Saved>,
): Promise<Saved> {
  const { files } = conversation;
  const { hold } = files;
  await hold?.renew([]);
  const renewals = setInterval(() => void hold?.renew([]), HOLD_MS / 5);
  try {
    const sent = await sentFilesOf({
      ...conversation,
      onRead: () => task.report('checking', null),
    });
    const missing = new Set(await gather(sent, files, task));
    const included = sent.filter((file) => !missing.has(file));
    task.report('writing', null);
    return await save(
      zipOf(conversation, {
        included: new Set(included.map(({ message }) => message)),
        totalBytes: bytesOf(included),
        onProgress: (share) => task.report('writing', share),
      }),
    );
  } finally {
    clearInterval(renewals);
    await hold?.release();
  }
}

/** Deleted and hidden messages have no file in their row. */
async function sentFilesOf(source: ExportSource): Promise<readonly SentFile[]> {
  const sent: SentFile[] = [];
  for await (const { rows } of readExportRows(source)) {
    for (const row of rows) {
      if (row.kind !== 'text' || row.file === undefined) continue;
      const { digest, name, size } = row.file;
      const hasReducedPicture = row.reducedPicture !== undefined;
      sent.push({ message: row.id, digest, name, size, hasReducedPicture });
    }
  }
  return sent;
}

/** Returns the files that stay missing. */
async function gather(
  sent: readonly SentFile[],
  files: ExportFiles,
  task: ExportTask,
): Promise<readonly SentFile[]> {
  const { hold } = files;
  let missing = await unreadableAmong(sent, files, task);
  while (missing.length > 0) {
    if (hold !== null) {
      await download(missing, hold, task);
      missing = await unreadableAmong(missing, files, task);
    }
    const named = missing.map(({ hasReducedPicture, name, size }) => ({
      name,
      size,
      hasReducedPicture,
    }));
    if (named.length === 0 || !(await task.wantsRetry(named, hold !== null))) break;
  }
  return missing;
}

/** Reads each file to its end. Damage shows only then, and a ZIP file that is being streamed cannot take an entry back. */
async function unreadableAmong(
  sent: readonly SentFile[],
  files: ExportFiles,
  task: ExportTask,
): Promise<readonly SentFile[]> {
  const totalBytes = Math.max(1, bytesOf(sent));
  const unreadable: SentFile[] = [];
  let doneBytes = 0;
  for (const one of sent) {
    let at = doneBytes;
    doneBytes += one.size;
    task.report('checking', at / totalBytes);
    try {
      const file = await files.open(one.message, one);
      if (file === null) unreadable.push(one);
      for await (const chunk of file === null ? [] : streamChunks(file)) {
        at = Math.min(at + chunk.length, doneBytes);
        task.report('checking', at / totalBytes);
        // A browser reads synchronously, and its peers share the thread.
        await yieldToEventLoop();
      }
    } catch (error) {
      if (error instanceof ExportCancelled) throw error;
      unreadable.push(one);
    }
  }
  return unreadable;
}

/** Resolves once the files have arrived, nothing arrives any more, or the user won't wait. */
async function download(
  missing: readonly SentFile[],
  hold: ExportFileHold,
  task: ExportTask,
): Promise<void> {
  const totalBytes = Math.max(1, bytesOf(missing));
  const unrequested = missing.map(({ message }) => message);
  let firstBytes: number | null = null;
  let last = { bytes: 0, at: monotonicNow() };
  task.report('fetching', 0);
  while (!task.skipsFetching()) {
    const requested = unrequested.splice(0, REQUESTS_PER_POLL);
    const progress = await hold.renew(requested);
    if (progress === null) return;
    const { hasSource, localBytes, wanted } = progress;
    firstBytes ??= localBytes;
    task.report('fetching', Math.min(1, Math.max(0, localBytes - firstBytes) / totalBytes));
    if (requested.length > 0 || localBytes !== last.bytes)
      last = { bytes: localBytes, at: monotonicNow() };
    else if (monotonicNow() - last.at >= (hasSource ? STALLED_MS : QUIET_MS)) return;
    if (wanted === 0 && unrequested.length === 0) return;
    await sleep(POLL_MS);
  }
}

function bytesOf(files: readonly SentFile[]): number {
  return files.reduce((sum, { size }) => sum + size, 0);
}
