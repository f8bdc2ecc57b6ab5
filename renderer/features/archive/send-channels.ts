/** Reads the chosen channels of Slack's export one at a time, and sends each to the topic of its name. */
import { readChannel } from '../../../shared/archive/slack.ts';
import type { ChannelComparison } from '../../../shared/archive/slack-comparison.ts';
import { SlackConverter } from '../../../shared/archive/slack-converter.ts';
import type { SlackChannel, SlackWorkspace } from '../../../shared/archive/slack-workspace.ts';
import { archiveFileName } from '../../../shared/files/archive-name.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { truncateToBytes } from '../../../shared/markup/truncate.ts';
import { NAME_BYTES_MAX } from '../../../shared/model.ts';
import type { ChatActions } from '../../store/chat-actions.ts';
import { localTimeOf } from './local-time.ts';
import { createReaderDeps } from './reader-deps.ts';

export interface ImportReport {
  /** The number of channels that were sent, and of their messages. */
  readonly channels: number;
  readonly messages: number;
  /** The titles of the channels without a message. */
  readonly empty: readonly string[];
  /** The paths of the files that could not be read whole. */
  readonly damaged: readonly string[];
  /** Why the import has stopped early; null if it has not. */
  readonly failure: string | null;
}

export interface ImportProgress {
  /** The index of the channel that is being read. */
  readonly at: number;
  /** The share of all days that has been read, in percent. */
  readonly percent: number;
}

export function topicNameOf({ name }: SlackChannel): string {
  return truncateToBytes(name, NAME_BYTES_MAX).trim() || 'Slack';
}

/** After `signal` aborts, no further channel is sent. The window's file sender finishes those that it has been given. */
export async function sendChannels(
  { getOrCreateTopic, sendFileAsMessage }: ChatActions,
  {
    channels,
    comparisons,
    group,
    workspace,
  }: {
    readonly channels: readonly SlackChannel[];
    readonly comparisons: ReadonlyMap<SlackChannel, ChannelComparison>;
    readonly group: GroupRef;
    readonly workspace: SlackWorkspace;
  },
  signal: AbortSignal,
  onProgress: (progress: ImportProgress) => void,
): Promise<ImportReport> {
  const host = createReaderDeps(signal);
  // A public channel that the group has in full is not ticked, and is no secret.
  const whole = [...comparisons].flatMap(([channel, { missing }]) =>
    channel.kind === 'public' && missing === null ? channel : [],
  );
  const converter = new SlackConverter(workspace, [...new Set([...channels, ...whole])], host);
  const report = { channels: 0, messages: 0, empty: [] as string[], damaged: [] as string[] };
  const days = channels.reduce((sum, channel) => sum + channel.days.length, 0);
  let [daysRead, percent] = [0, 0];
  for (const [at, channel] of channels.entries()) {
    const stopped = (why: string): ImportReport => ({
      ...report,
      failure: `${t.importing.slack.stopped(channel.title)} ${why}`,
    });
    const onDay = (): void => {
      daysRead += 1;
      if (Math.floor((100 * daysRead) / days) === percent) return;
      percent = Math.floor((100 * daysRead) / days);
      onProgress({ at, percent });
    };
    onProgress({ at, percent });
    const store = (bytes: Uint8Array): Blob => new Blob([bytes as Uint8Array<ArrayBuffer>]);
    // A channel with nothing new is only ticked in order to send all of it again.
    const comparison = comparisons.get(channel);
    const covered = comparison?.missing ? comparison.covered : [];
    const options = { converter, covered, localTimeOf, onDay, store };
    const read = await readChannel(workspace, channel, host, options).catch(() => null);
    if (read === null || signal.aborted) return stopped(t.archive.unreadable);
    report.damaged = report.damaged.concat(read.damaged.map((day) => `${channel.name}/${day}`));
    if (read.messages === 0) {
      report.empty.push(channel.title);
      continue;
    }
    const topic = await getOrCreateTopic({ group, name: topicNameOf(channel) });
    if (!topic.ok) return stopped(topic.error.message);
    // All parts are handed over at once, so that closing the dialog leaves no channel in part.
    const outcomes = await Promise.all(
      read.archives.map(({ pieces, title }) =>
        sendFileAsMessage(
          { group, topic: topic.value },
          new File([...pieces], archiveFileName(title), { type: 'text/plain' }),
        ),
      ),
    );
    if (outcomes.includes(false)) return stopped(t.importing.slack.inDraft);
    report.channels += 1;
    report.messages += read.messages;
  }
  return { ...report, failure: null };
}
