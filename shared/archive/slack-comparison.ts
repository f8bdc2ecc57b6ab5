/** Compares the channels of Slack's export with the archives that a group has. Pure. */
import { archiveFileName, archiveTitleIn } from '../files/archive-name.ts';
import { DAY_MS } from '../util/durations.ts';
import type { ArchiveHead } from './archive.ts';
import { readArchiveHead, scanDates } from './archive-summary.ts';
import type { LocalTime } from './calendar.ts';
import { covers, type Period } from './coverage.ts';
import type { ExportFile } from './read-export.ts';
import { secondsOf, showsAnything } from './slack-message.ts';
import { readItems, type SlackChannel } from './slack-workspace.ts';
import { archiveErrorOf, type ReaderDeps } from './streams.ts';
import type { ZipEntry } from './zip-entries.ts';

export interface ChannelComparison {
  /** What the group's archives hold of the channel. */
  readonly covered: readonly Period[];
  /** From the first to the last message that they lack; null if they lack none. */
  readonly missing: Period | null;
  /** The group has a further archive of this title, whose file is not on this device. */
  readonly isUncertain: boolean;
}

interface GroupArchive {
  readonly file: ExportFile;
  readonly head: ArchiveHead | null;
}

/**
 * Has an entry for each channel of which the group has an archive. An archive's `read` gives no bytes if its file is not on this device.
 * `timeOf` converts a time in this device's zone to milliseconds since 1970.
 */
export async function compareChannels(
  channels: readonly SlackChannel[],
  files: readonly ExportFile[],
  host: ReaderDeps,
  timeOf: (time: LocalTime) => number,
): Promise<ReadonlyMap<SlackChannel, ChannelComparison>> {
  const archives: GroupArchive[] = [];
  for (const file of files) {
    const head = await readArchiveHead(file, host);
    const isAbsent = head === null && file.size > 0 && (await file.read(0, 1)).length === 0;
    if (isAbsent || head?.source === 'Slack') archives.push({ file, head });
    await host.pause();
  }
  const comparisons = new Map<SlackChannel, ChannelComparison>();
  for (const channel of channels) {
    await host.pause();
    const own = archives.filter((archive) => isOfChannel(archive, channel));
    const covered: Period[] = [];
    for (const { file, head } of own) {
      if (head === null) continue;
      covered.push(...head.periods);
      const dates = head.periods.length > 0 ? null : (head.dates ?? (await scanDates(file, host)));
      // An archive's times end with the minute.
      if (dates !== null)
        covered.push([timeOf(dates[0]) / 1000, timeOf(dates[1]) / 1000 + 59.999_999]);
    }
    const isUncertain = own.some(({ head }) => head === null);
    if (covered.length === 0 && !isUncertain) continue;
    const missing = await missingPeriod(channel, covered, host, timeOf);
    comparisons.set(channel, { covered, missing, isUncertain });
  }
  return comparisons;
}

/** The id outlasts a renaming, and tells two workspaces' `#general` apart. Without ids, the title decides. */
function isOfChannel({ file, head }: GroupArchive, { id, title }: SlackChannel): boolean {
  if (head !== null && head.channelId !== '' && id !== '') return head.channelId === id;
  const fileTitle = archiveTitleIn(file.name);
  const wanted = archiveTitleIn(archiveFileName(title));
  // A further part has a number behind the title.
  return fileTitle === wanted || fileTitle?.replace(/ \(\d+\)$/, '') === wanted;
}

/** Reads from each end of the channel, up to the first day with a message that is not covered. */
async function missingPeriod(
  { days }: SlackChannel,
  covered: readonly Period[],
  host: ReaderDeps,
  timeOf: (time: LocalTime) => number,
): Promise<Period | null> {
  // A file is named after a day in the workspace's time zone, which may differ from this device's by more than a day.
  const candidates = days.filter(({ name }) => {
    const start = timeOf(`${name.slice(0, 10)} 00:00`);
    return !covers(covered, (start - 2 * DAY_MS) / 1000, (start + 3 * DAY_MS) / 1000);
  });
  const firstMissingIn = async (entries: readonly ZipEntry[]): Promise<Period | null> => {
    let [first, last] = [Infinity, 0];
    for (const day of entries) {
      await readItems(day, host, (item) => {
        const seconds = secondsOf(item);
        if (seconds === null || covers(covered, seconds) || !showsAnything(item)) return;
        [first, last] = [Math.min(first, seconds), Math.max(last, seconds)];
      }).catch(archiveErrorOf);
      if (last > 0) return [first, last];
    }
    return null;
  };
  const oldest = await firstMissingIn(candidates);
  const newest = oldest && (await firstMissingIn(candidates.toReversed()));
  return oldest && newest && [oldest[0], newest[1]];
}
