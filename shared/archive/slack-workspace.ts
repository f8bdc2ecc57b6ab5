/** Finds Slack's export in a ZIP file, and lists its people and channels. It reads no message. Pure. */
import { fieldsOf, type JsonFields, stringOf } from '../markup/slack-blocks.ts';
import { truncateWithEllipsis } from '../markup/truncate.ts';
import { lazy } from '../util/lazy.ts';
import { archivedName } from './archive.ts';
import { JsonSplitter } from './json-splitter.ts';
import { accountOf, idsOf, NameResolver, type SlackAccount } from './slack-names.ts';
import { type ReaderDeps, StreamAbort, textOf } from './streams.ts';
import { unpack, type ZipEntry } from './zip-entries.ts';

export interface SlackWorkspace {
  /** The listed users, by id. */
  readonly accounts: ReadonlyMap<string, SlackAccount>;
  /** Those with at least one day, in the order of their kinds. */
  readonly channels: readonly SlackChannel[];
  /** The listed channels without a day. */
  readonly emptyChannels: readonly ListedChannel[];
  readonly integrationLogs: readonly ZipEntry[];
}

/** `direct` is a conversation of two or more people. An `unlisted` folder is in none of the export's lists, so it may be private. */
export const CHANNEL_KINDS = ['public', 'private', 'direct', 'unlisted'] as const;

export interface ListedChannel {
  /** Empty if the export gives none. */
  readonly id: string;
  readonly kind: (typeof CHANNEL_KINDS)[number];
  /** For a direct conversation, the names of its members. */
  readonly name: string;
}

export interface SlackChannel extends ListedChannel {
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
const SLACKBOT: SlackAccount = { name: 'Slackbot', displayName: '', handle: '', isProgram: true };
/** An id is written into the head of an archive. */
const CHANNEL_ID = /^\w{1,32}$/;
const DAY_FILE = /^\d{4}-\d\d-\d\d\.json$/;
/** Leaves room for a number in a file's name, which has 64 characters of the title. */
const TITLE_LENGTH = 54;

/** Limit on what is kept of all lists: the UTF-16 units of ids and names, and `LISTED_ITEM_COST` for each item. Enough for 200,000 people. */
const LISTED_COST_MAX = 24_000_000;
const LISTED_ITEM_COST = 50;

/** Null if the entries are not Slack's. The export may lie in any folder. Enterprise Grid's has further workspaces in `teams/NAME/`. */
export async function findWorkspace(
  zipBytes: number,
  entries: readonly ZipEntry[],
  host: ReaderDeps,
): Promise<SlackWorkspace | null> {
  const lists = entries.filter(({ name }) => LISTS.has(name));
  const listFolders = new Set(lists.map(({ folders }) => pathOf(folders)));
  const days = entries.filter(({ folders, name }) => {
    const parent = folders.slice(0, -1);
    const hasLists = listFolders.has(pathOf(parent)) || listFolders.has(rootOf(parent));
    return DAY_FILE.test(name) && folders.length > 0 && hasLists;
  });
  const [root, otherRoot] = new Set(days.map(({ folders }) => rootOf(folders.slice(0, -1))));
  if (root === undefined) return null;
  if (otherRoot !== undefined) throw new StreamAbort({ kind: 'several-workspaces' });
  const filesNamed = (name: string): readonly ZipEntry[] =>
    entries.filter((one) => one.name === name && rootOf(one.folders) === root);
  const integrationLogs = filesNamed('integration_logs.json');
  // Entries that share their bytes would multiply the limit on the compression ratio.
  const read = [...days, ...lists, ...integrationLogs];
  if (read.reduce((sum, { packed }) => sum + packed.compressedSize, 0) > zipBytes)
    throw new StreamAbort({ kind: 'damaged' });

  let cost = 0;
  /** `keep` returns the strings that it has kept of an item. */
  const readLists = async (
    name: string,
    keep: (item: JsonFields, list: ZipEntry) => readonly string[],
  ): Promise<void> => {
    for (const list of filesNamed(name)) {
      const onItem = (item: JsonFields): void => {
        for (const { length } of keep(item, list)) cost += length;
        cost += LISTED_ITEM_COST;
        if (cost > LISTED_COST_MAX) throw new StreamAbort({ kind: 'long-list', name });
      };
      if (!(await readItems(list, host, onItem))) throw new StreamAbort({ kind: 'bad-list', name });
    }
  };
  const accounts = new Map([['USLACKBOT', SLACKBOT]]);
  for (const name of USER_LISTS)
    await readLists(name, (user) => {
      const ids = idsOf(user);
      // A person is in the list of each of their workspaces, and is one account.
      const known = ids.map((id) => accounts.get(id)).find((one) => one !== undefined);
      const account = known ?? accountOf(user);
      if (account === null) return ids;
      for (const id of ids) accounts.set(id, account);
      return known === undefined
        ? [...ids, account.name, account.displayName, account.handle]
        : ids;
    });
  const names = lazy(() => new NameResolver(accounts));
  /** By the path of the channel's folder. */
  const listed = new Map<string, ListedChannel>();
  for (const [listName, listKind] of CHANNEL_LISTS)
    await readLists(listName, (channel, list) => {
      const [id, folder] = [stringOf(channel['id']), stringOf(channel['name']).normalize()];
      const kind = kindOf(channel, listKind);
      const members: unknown[] =
        kind === 'direct' && Array.isArray(channel['members']) ? channel['members'] : [];
      const people = new Set(members.map(stringOf).map((one) => names().nameOf(one) ?? one));
      const name = archivedName([...people].join(', ') || folder || id);
      const path = pathOf([...list.folders, folder || id]);
      listed.set(path, { id: CHANNEL_ID.test(id) ? id : '', kind, name });
      return [id, path, name];
    });
  const withDays = new Set(days.map(({ folders }) => pathOf(folders)));
  const emptyChannels = [...listed].flatMap(([path, one]) => (withDays.has(path) ? [] : one));
  return { accounts, channels: channelsOf(days, listed), emptyChannels, integrationLogs };
}

function pathOf(folders: readonly string[]): string {
  return folders.join('/');
}

/** The name of the Enterprise Grid workspace whose folder this is; empty for any other folder. */
function teamOf(folders: readonly string[]): string {
  return folders.at(-2) === 'teams' ? (folders.at(-1) ?? '') : '';
}

/** The path of the export that a workspace's folder belongs to. */
function rootOf(folders: readonly string[]): string {
  return pathOf(teamOf(folders) === '' ? folders : folders.slice(0, -2));
}

/** Other programs that write this format list private conversations in `channels.json`, with these flags. */
function kindOf(channel: JsonFields, listKind: SlackChannel['kind']): SlackChannel['kind'] {
  if (channel['is_im'] === true || channel['is_mpim'] === true) return 'direct';
  return listKind === 'public' && channel['is_private'] === true ? 'private' : listKind;
}

function channelsOf(
  days: readonly ZipEntry[],
  listed: ReadonlyMap<string, ListedChannel>,
): readonly SlackChannel[] {
  const byFolder = new Map<string, ZipEntry[]>();
  for (const day of days) {
    const folder = pathOf(day.folders);
    const others = byFolder.get(folder);
    if (others === undefined) byFolder.set(folder, [day]);
    else others.push(day);
  }
  const byName = (a: { name: string }, b: { name: string }): number =>
    Number(a.name > b.name) - Number(a.name < b.name);
  const found = [...byFolder].map(([path, files]) => {
    const folders = path.split('/');
    const name = archivedName(folders.pop() ?? '');
    const channel = listed.get(path) ?? ({ id: '', kind: 'unlisted', name } as const);
    return { ...channel, team: archivedName(teamOf(folders)), days: files.sort(byName) };
  });
  // Each workspace of an organisation has its own #general.
  const namesakes = new Map<string, number>();
  for (const { name } of found) namesakes.set(name, (namesakes.get(name) ?? 0) + 1);
  const uses = new Map<string, number>();
  return found
    .sort((a, b) => CHANNEL_KINDS.indexOf(a.kind) - CHANNEL_KINDS.indexOf(b.kind) || byName(a, b))
    .map(({ team, ...channel }) => {
      const suffix = team !== '' && namesakes.get(channel.name) !== 1 ? ` · ${team}` : '';
      const title = truncateWithEllipsis(
        (channel.kind === 'direct' ? '' : '#') + channel.name + suffix,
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
