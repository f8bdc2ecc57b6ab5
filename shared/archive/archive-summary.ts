/** Reads what an archive's head says about its messages, for its card and for a later import. Pure. */
import {
  type ArchiveHead,
  archivedName,
  type Dates,
  datesWith,
  headFieldOf,
  SIGNATURE,
  SOURCES,
} from './archive.ts';
import { scanArchiveFile } from './archive-file.ts';
import { isLocalTime } from './calendar.ts';
import { parsePeriods } from './coverage.ts';
import type { ArchiveSource, TextReaderDeps } from './streams.ts';

const HEAD_READ_BYTES = 8_192;

/** Null if the file does not begin like an archive. The messages are not checked against the head. */
export async function readArchiveHead(
  file: ArchiveSource,
  host: TextReaderDeps,
): Promise<ArchiveHead | null> {
  if (file.size === 0) return null;
  const bytes = await file.read(0, Math.min(file.size, HEAD_READ_BYTES));
  const lines = host.decoder('utf-8').decode(bytes).split(/\r?\n/);
  const fields = new Map(lines.slice(0, Math.max(0, lines.indexOf(''))).map(headFieldOf));
  const field = (name: string): string => fields.get(name) ?? '';
  const source = SOURCES.find((name) => name === field('From'));
  if (lines[0] !== SIGNATURE || source === undefined || !/^[1-9]\d{0,5}$/.test(field('Messages')))
    return null;
  const [first = '', last = ''] = field('Dates').split(' to ');
  return {
    title: archivedName(field('Title')),
    source,
    count: Number(field('Messages')),
    dates: isLocalTime(first) && isLocalTime(last) && first <= last ? [first, last] : null,
    channelId: field('Channel'),
    periods: parsePeriods(field('Covers')),
  };
}

/** For an archive whose head has no dates. It reads the whole file; null if that is no valid archive. */
export async function scanDates(file: ArchiveSource, host: TextReaderDeps): Promise<Dates | null> {
  let dates: Dates | null = null;
  const scanned = await scanArchiveFile(file, host, (messages) => {
    for (const { time } of messages) dates = datesWith(dates, time);
  });
  return scanned.ok ? dates : null;
}
