/** Finds Slack's export in a ZIP file, and lists its people and channels. It reads no message. Pure. */
import { fieldsOf, type JsonFields, stringOf } from '../markup/slack-blocks.ts';
import { truncateWithEllipsis } from '../markup/truncate.ts';
import { archivedName } from './archive.ts';
import { JsonSplitter } from './json-splitter.ts';
import { type ReaderDeps, StreamAbort, textOf } from './streams.ts';
import { unpack, type ZipEntry } from './zip-entries.ts';

export interface SlackWorkspace {
  /** The names of users and channels, by id. */
  readonly names: ReadonlyMap<string, string>;
  /** Those with at least one day, in the order of their kinds. */
  readonly channels: readonly SlackChannel[];
}

/** `direct` is a conversation of two or more people. An `unlisted` folder is in none of the export's lists, so it may be private. */
export const CHANNEL_KINDS = ['public', 'private', 'direct', 'unlisted'] as const;

export interface SlackChannel {
  readonly kind: (typeof CHANNEL_KINDS)[number];
  /** For a direct conversation, the names of its members. */
  readonly name: string;
  /** The title of its archive, which no other channel of the export has. */
  readonly title: string;
  /** A file for each day, the oldest first. */
  readonly days: readonly ZipEntry[];
}

/** Of two lists that name a folder, the later one counts, so a private channel is never taken for public. */
const CHANNEL_LISTS = [
  ['channels.json', 'public'],
  ['groups.json', 'private'],
  ['mpims.json', 'direct'],
  ['dms.json', 'direct'],
] as const;
const USER_LISTS = ['org_users.json', 'users.json'];
const LISTS: ReadonlySet<string> = new Set([...USER_LISTS, ...CHANNEL_LISTS.map(([name]) => name)]);
const DAY_FILE = /^\d{4}-\d\d-\d\d\.json$/;
/** Leaves room for a number in a file's name, which has 64 characters of the title. */
const TITLE_LENGTH = 54;

/** Limit on what is kept of all lists: the UTF-16 units of ids and names, and `LISTED_ITEM_COST` for each item. Enough for 300,000 people. */
const LISTED_COST_MAX = 24_000_000;
const LISTED_ITEM_COST = 50;

/** Null if the entries are not Slack's. The export may lie in any folder. */
export async function findWorkspace(
  zipBytes: number,
  entries: readonly ZipEntry[],
  host: ReaderDeps,
): Promise<SlackWorkspace | null> {
  const pathOf = (folders: readonly string[]): string => folders.join('/');
  const lists = entries.filter(({ name }) => LISTS.has(name));
  const roots = new Set(lists.map(({ folders }) => pathOf(folders)));
  const days = entries.filter(
    ({ folders, name }) =>
      DAY_FILE.test(name) && folders.length > 0 && roots.has(pathOf(folders.slice(0, -1))),
  );
  const [root, otherRoot] = new Set(days.map(({ folders }) => pathOf(folders.slice(0, -1))));
  if (root === undefined) return null;
  if (otherRoot !== undefined) throw new StreamAbort({ kind: 'several-workspaces' });
  // Entries that share their bytes would multiply the limit on the compression ratio.
  if (days.reduce((sum, { packed }) => sum + packed.compressedSize, 0) > zipBytes)
    throw new StreamAbort({ kind: 'damaged' });

  let cost = 0;
  /** `keep` returns the strings that it has kept of an item. */
  const readList = async (name: string, keep: (item: JsonFields) => string[]): Promise<void> => {
    const onItem = (item: JsonFields): void => {
      for (const { length } of keep(item)) cost += length;
      cost += LISTED_ITEM_COST;
      if (cost > LISTED_COST_MAX) throw new StreamAbort({ kind: 'long-list', name });
    };
    const entry = lists.find((one) => one.name === name && pathOf(one.folders) === root);
    if (entry !== undefined && !(await readItems(entry, host, onItem)))
      throw new StreamAbort({ kind: 'bad-list', name });
  };
  const names = new Map([['USLACKBOT', 'Slackbot']]);
  for (const list of USER_LISTS)
    await readList(list, (user) => {
      const name = userNameOf({
        ...fieldsOf(user['profile']),
        name: user['real_name'] ?? user['name'],
      });
      const id = stringOf(user['id']);
      if (name !== '') names.set(id, name);
      return [id, name];
    });
  const listed = new Map<string, Pick<SlackChannel, 'kind' | 'name'>>();
  for (const [list, listKind] of CHANNEL_LISTS)
    await readList(list, (channel) => {
      const [id, folder] = [stringOf(channel['id']), stringOf(channel['name']).normalize()];
      const kind = kindOf(channel, listKind);
      const members: unknown[] =
        kind === 'direct' && Array.isArray(channel['members']) ? channel['members'] : [];
      const people = new Set(members.map(stringOf).map((member) => names.get(member) ?? member));
      const name = archivedName([...people].join(', ') || folder || id);
      if (kind !== 'direct') names.set(id, name);
      listed.set(folder || id, { kind, name });
      return [id, folder, name];
    });
  return { names, channels: channelsOf(days, listed) };
}

/** Other programs that write this format list private conversations in `channels.json`, with these flags. */
function kindOf(channel: JsonFields, listKind: SlackChannel['kind']): SlackChannel['kind'] {
  if (channel['is_im'] === true || channel['is_mpim'] === true) return 'direct';
  return listKind === 'public' && channel['is_private'] === true ? 'private' : listKind;
}

export function userNameOf({ display_name, name, real_name }: JsonFields): string {
  return archivedName(stringOf(real_name) || stringOf(display_name) || stringOf(name));
}

function channelsOf(
  days: readonly ZipEntry[],
  listed: ReadonlyMap<string, Pick<SlackChannel, 'kind' | 'name'>>,
): readonly SlackChannel[] {
  const byFolder = new Map<string, ZipEntry[]>();
  for (const day of days) {
    const folder = day.folders.at(-1) ?? '';
    const others = byFolder.get(folder);
    if (others === undefined) byFolder.set(folder, [day]);
    else others.push(day);
  }
  const byName = (a: { name: string }, b: { name: string }): number =>
    Number(a.name > b.name) - Number(a.name < b.name);
  const uses = new Map<string, number>();
  return [...byFolder]
    .map(([folder, files]) => ({
      ...(listed.get(folder) ?? ({ kind: 'unlisted', name: archivedName(folder) } as const)),
      days: files.sort(byName),
    }))
    .sort((a, b) => CHANNEL_KINDS.indexOf(a.kind) - CHANNEL_KINDS.indexOf(b.kind) || byName(a, b))
    .map((channel) => {
      const title = truncateWithEllipsis(
        (channel.kind === 'direct' ? '' : '#') + channel.name,
        TITLE_LENGTH,
      );
      const use = (uses.get(title) ?? 0) + 1;
      uses.set(title, use);
      return { ...channel, title: use === 1 ? title : `${title} ${use}` };
    });
}

/** Passes on each object of a file that holds a JSON array, with the length of its JSON. False if the file or one of its objects is malformed. */
export async function readItems(
  entry: ZipEntry,
  host: ReaderDeps,
  onItem: (item: JsonFields, length: number) => Promise<void> | void,
): Promise<boolean> {
  const splitter = new JsonSplitter((path) => path.length === 1);
  let [start, isWhole] = ['', true];
  for await (const chunk of textOf(unpack(entry), host)) {
    start = start.length < 4 ? (start + chunk).trimStart().slice(0, 4) : start;
    const values = /^[^[n]/.test(start) ? null : splitter.feed(chunk);
    if (values === null) return false;
    for (const { json } of values) {
      const item = parsed(json);
      if (item === null) isWhole = false;
      else await onItem(item, json.length);
    }
  }
  // Exporters that are written in Go have `null` for an empty list.
  return isWhole && (splitter.isComplete || start === 'null');
}

function parsed(json: string): JsonFields | null {
  try {
    return fieldsOf(JSON.parse(json));
  } catch {
    return null;
  }
}
