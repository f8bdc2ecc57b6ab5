/** Reads an archive that a member has sent. Pure. */
import { err, ok, type Result } from '../util/result.ts';
import {
  type Archive,
  ARCHIVE_BYTES_MAX,
  type ArchivedMessage,
  type ArchiveError,
  scanArchive,
} from './archive.ts';
import {
  archiveErrorOf,
  type ArchiveSource,
  chunksOf,
  linesOf,
  type TextReaderDeps,
  textOf,
} from './streams.ts';

export async function readArchiveFile(
  file: ArchiveSource,
  host: TextReaderDeps,
): Promise<Result<Archive, ArchiveError>> {
  const messages: ArchivedMessage[] = [];
  const head = await scanArchiveFile(file, host, (batch) => void messages.push(...batch));
  return head.ok ? ok({ ...head.value, messages }) : head;
}

/** See {@link scanArchive}. */
export async function scanArchiveFile(
  file: ArchiveSource,
  host: TextReaderDeps,
  onMessages: Parameters<typeof scanArchive>[1],
): ReturnType<typeof scanArchive> {
  if (file.size > ARCHIVE_BYTES_MAX) return err({ kind: 'too-large' });
  return scanArchive(linesOf(textOf(chunksOf(file), host)), onMessages).catch(archiveErrorOf);
}
