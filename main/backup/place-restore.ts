/**
 * The second half of a restore, which every start runs before it reads the settings: moves a committed backup into place, from where its files enter the store. Each step can be
 * repeated after a crash. A group that is already here may have newer messages, so it is replaced only if it is damaged.
 */
import { files } from '#platform/files';
import type { GroupRef } from '../../shared/ipc/contract.ts';
import type { PeerError } from '../../shared/model.ts';
import { readSettings, stageSettings } from '../groups/settings/data-root.ts';
import type { GroupSettings, SettingsContent } from '../groups/settings/settings-schema.ts';
import { committedFolderOf, groupsFolderOf, scratchFolderOf } from './backup-folders.ts';

const { documents, join } = files;

/** A host's synchronous access to folders, which `#platform/files` lacks. */
export interface Folders {
  readonly exists: (path: string) => boolean;
  readonly list: (folder: string) => readonly string[];
  readonly rename: (from: string, to: string) => void;
  /** Recursive, and best effort. */
  readonly remove: (folder: string) => void;
  /** Makes the renames in a folder durable before any later change. */
  readonly sync: (folder: string) => void;
}

/** In the committed folder: the refs of the groups that were damaged, one a line. No backup can contain this name. */
export const DAMAGED_FILE = 'damaged';

/** In lower case, because some file systems ignore case. */
function refsOf({ groups, joins }: Pick<SettingsContent, 'groups' | 'joins'>): ReadonlySet<string> {
  return new Set([...groups, ...joins].map(({ ref }) => ref.toLowerCase()));
}

export function groupsToAdd(
  backup: SettingsContent,
  { groups, joins }: Pick<SettingsContent, 'groups' | 'joins'>,
  damaged: readonly GroupRef[],
): readonly GroupSettings[] {
  return backup.groups.filter(({ leaving, origin, ref }) => {
    // A membership that the user was leaving must not replace one that she has begun since.
    const replaces = (here: GroupSettings): boolean =>
      here.origin === origin &&
      damaged.includes(here.ref) &&
      (leaving === undefined || here.ref === ref);
    const kept = groups.filter((here) => !replaces(here));
    const isRefTaken = refsOf({ groups: kept, joins }).has(ref.toLowerCase());
    return !isRefTaken && !kept.some((here) => here.origin === origin);
  });
}

/** Returns the warnings about damage to the settings that it replaces. Throws what `readSettings` throws, and if a write fails. */
export function placeRestore(root: string, folders: Folders): readonly PeerError[] {
  folders.remove(scratchFolderOf(root));
  const committed = committedFolderOf(root);
  if (!folders.exists(committed)) return [];
  const backup = readSettings(committed).content;
  const { content: current, warnings } = readSettings(root);
  const [from, to] = [groupsFolderOf(committed), groupsFolderOf(root)];
  // An app with groups keeps its linked devices and recovery file: those of a stranger's backup would be handed these groups.
  const isUnused = current.groups.length === 0;
  const damaged = documents.read(join(committed, DAMAGED_FILE))?.split('\n') ?? [];
  const added = groupsToAdd(backup, current, damaged);
  for (const name of folders.exists(from) ? folders.list(from) : []) {
    const origin = added.find(({ ref }) => ref === name)?.origin;
    if (!isUnused && origin === undefined) continue;
    for (const here of current.groups)
      if (here.origin === origin) setAside(join(to, here.ref), folders);
    // An unlisted folder may be all that is left of a group.
    setAside(join(to, name), folders);
    folders.rename(join(from, name), join(to, name));
  }
  folders.sync(to);
  const content = isUnused ? replacedBy(backup, current) : withGroups(current, added, backup);
  stageSettings(root, content);
  folders.sync(root);
  folders.rename(committed, scratchFolderOf(root));
  folders.remove(scratchFolderOf(root));
  return warnings;
}

function setAside(path: string, folders: Folders): void {
  if (!folders.exists(path)) return;
  let number = 1;
  while (folders.exists(`${path}.replaced-${number}`)) number++;
  folders.rename(path, `${path}.replaced-${number}`);
}

/** The backup's settings, with this computer's window, unfinished joins and yes to public servers. */
function replacedBy(backup: SettingsContent, current: SettingsContent): SettingsContent {
  const taken = refsOf(backup);
  const joins = current.joins.filter(({ ref }) => !taken.has(ref.toLowerCase()));
  const { allowsPublicServers, windowBounds } = current;
  return {
    ...backup,
    joins: [...backup.joins, ...joins],
    windowBounds,
    ...(allowsPublicServers && { allowsPublicServers }),
  };
}

/** Adds groups of a backup, in place of their damaged copies. The drafts and bookmarks of such a copy are newer than the backup's. */
function withGroups(
  current: SettingsContent,
  added: readonly GroupSettings[],
  backup: SettingsContent,
): SettingsContent {
  const fresh = added.filter(({ ref }) => !current.groups.some((here) => here.ref === ref));
  const kept = current.groups.filter((here) => !added.some(({ origin }) => origin === here.origin));
  const isAdded = (key: string): boolean => fresh.some(({ ref }) => ref === key.split('/')[0]);
  const ofAdded = <Value>(byDraftKey: Readonly<Record<string, Value>>): Record<string, Value> =>
    Object.fromEntries(Object.entries(byDraftKey).filter(([key]) => isAdded(key)));
  const bookmarks = backup.bookmarks?.filter(({ group }) => isAdded(group)) ?? [];
  return {
    ...current,
    groups: [...kept, ...added],
    drafts: { ...current.drafts, ...ofAdded(backup.drafts) },
    draftTargets: { ...current.draftTargets, ...ofAdded(backup.draftTargets) },
    ...(bookmarks.length > 0 && { bookmarks: [...bookmarks, ...(current.bookmarks ?? [])] }),
  };
}
