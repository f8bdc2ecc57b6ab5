/** File names of chat archives. An attachment is displayed as an archive if its name has the archive suffix. Pure. */
import { truncateToLength } from '../markup/truncate.ts';
import { sanitizeFileName } from './names.ts';

export const ARCHIVE_ENDING = '.chat-archive.txt';

export function archiveFileName(title: string): string {
  // Short enough that the suffix is never truncated, however many UTF-8 bytes the title's characters take.
  return sanitizeFileName(truncateToLength(title, 64) || 'Chat') + ARCHIVE_ENDING;
}

/** The title in an archive's file name; null for any other file. */
export function archiveTitleIn(fileName: string): string | null {
  return fileName.endsWith(ARCHIVE_ENDING) ? fileName.slice(0, -ARCHIVE_ENDING.length) : null;
}
