/** An attachment is shown as an archive if its name says so. Pure. */
import { sanitizeFileName } from '../files/names.ts';
import { truncateToLength } from '../markup/truncate.ts';

const FILE_ENDING = '.chat-archive.txt';

export function archiveFileName(title: string): string {
  // Short enough that no ending is cut off, whatever the script.
  return sanitizeFileName(truncateToLength(title, 64) || 'Chat') + FILE_ENDING;
}

/** The title in an archive's file name; null for any other file. */
export function archiveTitleIn(fileName: string): string | null {
  return fileName.endsWith(FILE_ENDING) ? fileName.slice(0, -FILE_ENDING.length) : null;
}
