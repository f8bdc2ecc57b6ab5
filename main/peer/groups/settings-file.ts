/**
 * Reads and writes the settings file, and recovers from damage. Writes are atomic. A damaged file never prevents a start: it is
 * renamed, and its valid parts are salvaged. A backup holds the list of groups, without which the user could not reopen them.
 * Only the main file holds unsent text, since that text may later be sent and deleted.
 */
import * as v from 'valibot';
import { files } from '#platform/files';
import { aim } from '../../../shared/ipc/schemas.ts';
import type { Logger } from '../logger.ts';
import {
  bookmarkSchema,
  earlySchema,
  emptySettingsContent,
  groupSchema,
  joinSchema,
  newerSchema,
  type SettingsContent,
  settingsContentSchema,
} from './settings-schema.ts';

const fileName = 'lockstep.json';
/** A backup, written whenever a group or a pending join is added, updated or removed. */
const copyName = 'lockstep.copy.json';
/** A damaged file is renamed to this. */
const damagedName = 'lockstep.json.damaged';

/** A newer version wrote the file: this version must neither interpret nor change it. */
export class NewerSettingsError extends Error {}

export interface LoadedSettings {
  readonly content: SettingsContent;
  /** `new`: no app has used this data root. `salvaged`: the file was damaged, and the caller must write `content` back. */
  readonly origin: 'new' | 'stored' | 'salvaged';
}

/**
 * Creates the data root if it is missing, and throws if that fails. Throws {@link NewerSettingsError}, and changes nothing, if a newer
 * version wrote the settings.
 */
export function readSettings(root: string, log: Logger): LoadedSettings {
  files.documents.makeFolder(root);
  const path = files.join(root, fileName);
  const text = files.documents.read(path);
  const json = parseJson(text ?? '');
  const copyJson = parseJson(files.documents.read(files.join(root, copyName)) ?? '');
  if ([json, copyJson].some((one) => v.is(newerSchema, one))) {
    throw new NewerSettingsError('A newer Lockstep has written the settings in it.');
  }
  removeUnsent(root, log);
  const parsed = v.safeParse(settingsContentSchema, json);
  if (parsed.success) return { content: parsed.output, origin: 'stored' };
  const copy = salvage(copyJson, emptySettingsContent);
  if (text === null)
    return { content: copy, origin: copy === emptySettingsContent ? 'new' : 'stored' };
  files.documents.rename(path, files.join(root, damagedName));
  removeUnsent(root, log);
  log.warn('settings-set-aside', { file: files.join(root, damagedName) });
  return { content: salvage(json, copy), origin: 'salvaged' };
}

/** Logs a failure instead of throwing: a lost draft or window position is no reason to end a conversation. */
export function writeSettings(root: string, content: SettingsContent, log: Logger): void {
  write(files.join(root, fileName), content, log);
}

/** Like {@link writeSettings}, for the backup. Leaves out unsent text. */
export function writeSettingsBackup(root: string, content: SettingsContent, log: Logger): void {
  write(files.join(root, copyName), { ...content, drafts: {}, aims: {}, early: {} }, log);
}

function write(path: string, content: SettingsContent, log: Logger): void {
  try {
    files.documents.write(path, `${JSON.stringify(content, null, 2)}\n`);
  } catch (error) {
    log.warn('settings-not-saved', { reason: (error as Error).message });
  }
}

/** Removes unsent text from all but the main file. A crash, an older version or damage may have left some behind. */
function removeUnsent(root: string, log: Logger): void {
  try {
    for (const name of [fileName, copyName]) {
      files.documents.removeLeftover(files.join(root, name));
    }
    for (const name of [copyName, damagedName]) {
      const text = files.documents.read(files.join(root, name)) ?? '';
      const rest = withoutUnsent(text);
      if (rest !== text) files.documents.write(files.join(root, name), rest);
    }
  } catch (error) {
    log.warn('unsent-text-not-removed', { reason: (error as Error).message });
  }
}

/**
 * Works on raw text, since the JSON may be damaged anywhere. User text cannot match, because its quotes are escaped.
 */
function withoutUnsent(text: string): string {
  return text.replace(
    /"drafts":.*?(?="place":|$)/s,
    '"drafts": {},\n  "aims": {},\n  "early": {},\n  ',
  );
}

/** Takes every valid part of a damaged file, and the rest from `copy`. */
function salvage(json: unknown, copy: SettingsContent): SettingsContent {
  const parts = v.safeParse(v.looseObject({ version: v.literal(1) }), json);
  if (!parts.success) return copy;
  const { settings, place, closingExplained } = settingsContentSchema.entries;
  const found = parts.output;
  const known = itemsIn(found['groups'], groupSchema).map(([, group]) => group);
  const others = copy.groups.filter(({ ref }) => !known.some((group) => group.ref === ref));
  const bookmarks = itemsIn(found['bookmarks'] ?? copy.bookmarks, bookmarkSchema);
  return {
    version: 1,
    groups: [...known, ...others],
    joins: itemsIn(found['joins'], joinSchema).map(([, join]) => join),
    settings: v.parse(v.fallback(settings, copy.settings), found['settings']),
    hasTopicDrafts: found['hasTopicDrafts'] === true,
    drafts: Object.fromEntries(itemsIn(found['drafts'], v.string())),
    aims: Object.fromEntries(itemsIn(found['aims'], aim)),
    early: Object.fromEntries(itemsIn(found['early'], earlySchema)),
    place: v.parse(v.fallback(place, copy.place), found['place']),
    closingExplained: v.parse(v.fallback(closingExplained, true), found['closingExplained']),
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

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
