/**
 * Reads and writes the settings file, and recovers from damage. Writes are atomic. A damaged file never prevents a start: it is
 * renamed, and its valid parts are salvaged. A backup holds the list of groups, without which the user could not reopen them.
 * Only the main file holds unsent text, since that text may later be sent and deleted.
 */
import { files } from '#platform/files';
import type { Settings } from '../../../shared/ipc/contract.ts';
import { draftTarget } from '../../../shared/ipc/schemas.ts';
import type { PeerError } from '../../../shared/model.ts';
import type { Logger } from '../../util/logger.ts';
import { readStateFile, setAsidePaths, type StateFile } from '../../util/state-file.ts';
import {
  bookmarkSchema,
  earlySchema,
  emptySettingsJson,
  groupSchema,
  joinSchema,
  newerSchema,
  type SettingsContent,
  settingsContentSchema,
  settingsFromJson,
  type SettingsJson,
  settingsToJson,
} from './settings-schema.ts';
import { StateWriter } from '../../util/state-writer.ts';
import * as v from 'valibot';

const MAIN_FILE = 'lockstep.json';
/** A backup, written whenever a group or a pending join is added, updated or removed. */
const BACKUP_FILE = 'lockstep.copy.json';

/** The privacy settings after the main file is lost: the backup may predate the user's last opt-out. */
const STRICTEST_PRIVACY: Partial<Settings> = {
  notificationPreviews: false,
  typingIndicators: false,
  readReceipts: false,
  shareProtocol: false,
  nearby: false,
  inviteRequests: false,
  linkPreviews: false,
};

/** A newer version wrote the file: this version must neither interpret nor change it. */
export class NewerSettingsError extends Error {}

export interface LoadedSettings {
  readonly content: SettingsContent;
  /** No app has used this data root. */
  readonly isNew: boolean;
  /** One warning for each damaged file. */
  readonly warnings: readonly PeerError[];
}

/**
 * Creates the data root if it is missing, and replaces damaged files. Throws if the root can't be created or a file can't be
 * read. Throws {@link NewerSettingsError}, and writes nothing, if a newer version wrote the settings.
 */
export function readSettings(
  root: string,
  logger: Logger,
  writer = StateWriter.withoutRetries(logger),
): LoadedSettings {
  files.documents.makeFolder(root);
  const backup = read(root, BACKUP_FILE, logger);
  const main = read(root, MAIN_FILE, logger);
  removeUnsent(root, logger);
  const isNew = main.kind === 'missing' && backup.kind === 'missing';
  const backedUp = contentOf(backup, emptySettingsJson);
  const restored = settingsFromJson(backedUp);
  const strictest = settingsToJson({
    ...restored,
    settings: { ...restored.settings, ...STRICTEST_PRIVACY },
  });
  const content = settingsFromJson(contentOf(main, isNew ? backedUp : strictest));
  if (main.kind === 'damaged') writeSettings(root, content, writer);
  if (backup.kind === 'damaged') writeSettingsBackup(root, content, writer);
  const warnings = [main, backup].flatMap((file) =>
    file.kind === 'damaged' ? [file.warning] : [],
  );
  return { content, isNew, warnings };
}

function read(folder: string, name: string, logger: Logger): StateFile<SettingsJson> {
  const newer = v.pipe(
    newerSchema,
    v.transform(() => 'newer' as const),
  );
  const schema = v.union([settingsContentSchema, newer]);
  const file = readStateFile<SettingsJson | 'newer'>({ folder, name, schema, logger });
  if (file.kind === 'damaged' && !file.isSetAside) throw new Error(file.why);
  if (file.kind !== 'read') return file;
  if (file.data === 'newer')
    throw new NewerSettingsError('A newer Lockstep has written the settings in it.');
  return { kind: 'read', data: file.data };
}

function contentOf(file: StateFile<SettingsJson>, fallback: SettingsJson): SettingsJson {
  if (file.kind === 'missing') return fallback;
  return file.kind === 'read' ? file.data : salvage(file.json, fallback);
}

/** Never throws: the writer reports a failure, and retries. */
export function writeSettings(root: string, content: SettingsContent, writer: StateWriter): void {
  write(files.join(root, MAIN_FILE), content, writer);
}

/** Like {@link writeSettings}, for the backup. Leaves out unsent text. */
export function writeSettingsBackup(
  root: string,
  content: SettingsContent,
  writer: StateWriter,
): void {
  const backup = { ...content, drafts: {}, draftTargets: {}, early: {} };
  write(files.join(root, BACKUP_FILE), backup, writer);
}

/** Like {@link writeSettings}, but throws a failure. */
export function commitSettings(root: string, content: SettingsContent): void {
  files.documents.write(files.join(root, MAIN_FILE), textOf(content));
}

/** Reads the settings beside a running app, so it repairs nothing. Null if they are missing or damaged. */
export function peekSettings(root: string): SettingsContent | null {
  const schema = v.pipe(v.string(), v.parseJson(), settingsContentSchema);
  const parsed = v.safeParse(schema, files.documents.read(files.join(root, MAIN_FILE)));
  return parsed.success ? settingsFromJson(parsed.output) : null;
}

function textOf(content: SettingsContent): string {
  return `${JSON.stringify(settingsToJson(content), null, 2)}\n`;
}

function write(path: string, content: SettingsContent, writer: StateWriter): void {
  writer.write(path, () => files.documents.write(path, textOf(content)));
}

/** Removes unsent text from all but the main file. A crash, an older version or damage may have left some behind. */
function removeUnsent(root: string, logger: Logger): void {
  try {
    const main = files.join(root, MAIN_FILE);
    const backup = files.join(root, BACKUP_FILE);
    for (const path of [main, backup]) files.documents.removeLeftover(path);
    for (const path of [backup, ...setAsidePaths(main), ...setAsidePaths(backup)]) {
      const text = files.documents.read(path) ?? '';
      const blanked = withoutUnsent(text);
      if (blanked !== text) files.documents.write(path, blanked);
    }
  } catch (error) {
    logger.warn('unsent-text-not-removed', { reason: (error as Error).message });
  }
}

/** Blanks the unsent text in a settings file. Uses a regex, as the JSON may be damaged. User text can't match: its quotes are escaped. */
function withoutUnsent(text: string): string {
  return text.replace(
    /"drafts":.*?(?="place":|$)/s,
    '"drafts": {},\n  "aims": {},\n  "early": {},\n  ',
  );
}

/** Takes every valid part of a damaged file, and the rest from `backup`. */
function salvage(json: unknown, backup: SettingsJson): SettingsJson {
  const parts = v.safeParse(v.looseObject({ version: v.literal(1) }), json);
  if (!parts.success) return backup;
  const { settings, place, closingExplained } = settingsContentSchema.entries;
  const found = parts.output;
  const salvagedGroups = itemsIn(found['groups'], groupSchema).map(([, group]) => group);
  const backupOnlyGroups = backup.groups.filter(
    ({ ref }) => !salvagedGroups.some((group) => group.ref === ref),
  );
  const bookmarks = itemsIn(found['bookmarks'] ?? backup.bookmarks, bookmarkSchema);
  return {
    version: 1,
    groups: [...salvagedGroups, ...backupOnlyGroups],
    joins: itemsIn(found['joins'], joinSchema).map(([, join]) => join),
    settings: v.parse(v.fallback(settings, backup.settings), found['settings']),
    hasTopicDrafts: found['hasTopicDrafts'] === true,
    drafts: Object.fromEntries(itemsIn(found['drafts'], v.string())),
    aims: Object.fromEntries(itemsIn(found['aims'], draftTarget)),
    early: Object.fromEntries(itemsIn(found['early'], earlySchema)),
    place: v.parse(v.fallback(place, backup.place), found['place']),
    closingExplained: v.parse(v.fallback(closingExplained, true), found['closingExplained']),
    ...((found['allowsPublicServers'] ?? backup.allowsPublicServers) === true && {
      allowsPublicServers: true,
    }),
    ...(bookmarks.length > 0 && { bookmarks: bookmarks.map(([, bookmark]) => bookmark) }),
  };
}

/** The entries of an array or object whose values match the schema. */
function itemsIn<Item>(list: unknown, schema: v.GenericSchema<unknown, Item>): [string, Item][] {
  return Object.entries(list ?? {}).flatMap(([name, value]): [string, Item][] => {
    const item = v.safeParse(schema, value);
    return item.success ? [[name, item.output]] : [];
  });
}
