/** Generates exports as Slack writes them, and reads them as the window does. */
import { readArchiveFile } from '../archive-file.ts';
import { readChannel } from '../slack.ts';
import { SlackConverter } from '../slack-converter.ts';
import type { SlackWorkspace } from '../slack-workspace.ts';
import { fileOf, importOf, nodeHost, type Packed, zipOf } from './exports.ts';

/** By path. Text and bytes are a file's content, and any other value becomes JSON. */
export type SlackFiles = Readonly<Record<string, unknown>>;

const LISTS: SlackFiles = {
  'users.json': [
    { id: 'U1', name: 'ada', profile: { real_name: 'Ada Byron', display_name: 'ada' } },
    { id: 'U2', name: 'ben', deleted: true, profile: { real_name: '' } },
  ],
  'channels.json': [
    { id: 'C1', name: 'lab' },
    { id: 'C2', name: '実験' },
  ],
  'groups.json': [{ id: 'G1', name: 'hiring' }],
  'mpims.json': [{ id: 'G2', name: 'mpdm-ada--ben--cy-1', members: ['U1', 'U2', 'U3'] }],
  'dms.json': [{ id: 'D1', members: ['U1', 'U2'] }],
};

/** A message so many minutes after 2024-03-15 10:00 UTC. */
export function slackMessage(minutes: number, text: string, more: object = {}): object {
  return { type: 'message', user: 'U1', text, ts: tsAt(minutes), ...more };
}

export function tsAt(minutes: number): string {
  return `${Date.UTC(2024, 2, 15, 10, minutes) / 1000}.000100`;
}

const file = {
  name: 'run.csv',
  url_private: 'https://files.slack.com/files-pri/T1-F1/run.csv?t=xoxe-1-2',
};

export const LAB_DAYS: SlackFiles = {
  'lab/2024-03-16.json': [
    slackMessage(1_440, 'The centrifuge is repaired :tada:', { user: 'U2', thread_ts: tsAt(1) }),
  ],
  'lab/2024-03-15.json': [
    slackMessage(0, '<@U2> has joined the channel', { user: 'U2', subtype: 'channel_join' }),
    slackMessage(1, '<@U2> is the *centrifuge* in <#C2> free?', { thread_ts: tsAt(1) }),
    slackMessage(2, 'R&amp;D: <https://a.example|the plan>', { files: [file] }),
    {
      ts: tsAt(3),
      subtype: 'bot_message',
      username: 'CI',
      attachments: [{ title: 'Build 7 failed' }],
    },
  ],
  '実験/2024-03-15.json': [slackMessage(0, '遠心機')],
  'hiring/2024-03-15.json': [slackMessage(0, 'A centrifuge expert')],
  'mpdm-ada--ben--cy-1/2024-03-15.json': [slackMessage(0, 'Lunch?')],
  'D1/2024-03-15.json': [slackMessage(0, 'Between us')],
};

/** `files` may replace the lists of users and channels. */
export function slackEntries(files: SlackFiles): readonly (Packed & { readonly name: string })[] {
  return Object.entries({ ...LISTS, ...files }).map(([name, value]) => ({
    name,
    content:
      typeof value === 'string' || value instanceof Uint8Array
        ? value
        : JSON.stringify(value, null, 4),
  }));
}

export function slackZip(files: SlackFiles): Uint8Array {
  return zipOf(slackEntries(files));
}

export async function workspaceOf(zip: Uint8Array): Promise<SlackWorkspace> {
  const found = await importOf(zip, 'export.zip');
  if (!found.ok || found.value.kind !== 'workspace') throw new Error(JSON.stringify(found));
  return found.value.workspace;
}

export function utcTimeOf(time: number): string {
  return new Date(time).toISOString().slice(0, 16).replace('T', ' ');
}

/** Reads the channels with these titles, or all, and then their archives as a member would. Times are in UTC. Throws if anything is refused. */
export async function archivesOf(zip: Uint8Array, titles?: readonly string[]) {
  const workspace = await workspaceOf(zip);
  const ticked = workspace.channels.filter(({ title }) => titles?.includes(title) ?? true);
  const converter = new SlackConverter(workspace, ticked, nodeHost);
  const channels = [];
  for (const channel of ticked) {
    const read = await readChannel(workspace, channel, nodeHost, {
      converter,
      localTimeOf: utcTimeOf,
      store: (bytes) => bytes,
    });
    const archives = [];
    for (const { pieces } of read.archives) {
      const archive = await readArchiveFile(fileOf(Buffer.concat(pieces)), nodeHost);
      if (!archive.ok) throw new Error(JSON.stringify(archive));
      archives.push(archive.value);
    }
    channels.push({ kind: channel.kind, title: channel.title, damaged: read.damaged, archives });
  }
  return channels;
}
