/** Opens the user's store in a data root: salvages it, takes in old files, and repairs the copy of the group list. Damage never prevents a start. */
import { files } from '#platform/files';
import { rows } from '#platform/rows';
import type { PeerError } from '../../../shared/model.ts';
import { parseJson } from '../../../shared/util/parse-json.ts';
import type { Logger } from '../../util/logger.ts';
import { nextSetAsidePath, setAsidePaths } from '../../util/state-file.ts';
import type { StateWriter } from '../../util/state-writer.ts';
import { recordDamage, warnOfDamage } from '../store/losses.ts';
import { textOf, UserStore } from '../store/user-store.ts';
import { BESIDE_STORE, COPY_FILE, copyTextOf, GroupListCopy } from './group-list-copy.ts';
import { addChoicesOf, moveOldChoices } from './migrations/old-choices.ts';
import {
  OldFiles,
  refuseNewer,
  serviceFilesOf,
  SETTINGS_FILE,
  settingsIn,
  settingsTextOf,
} from './migrations/old-files.ts';
import { turnOldWorkIntoJobs } from './migrations/old-work.ts';
import {
  emptySettingsJson,
  salvage,
  settingsContentSchema,
  settingsFromJson,
  withoutUnsent,
} from './migrations/settings-json.ts';
import type { SettingsContent } from './settings-schema.ts';
import { SettingsTables } from './settings-tables.ts';
import * as v from 'valibot';

export interface DataRoot {
  readonly root: string;
  readonly store: UserStore;
  readonly tables: SettingsTables;
  readonly copy: GroupListCopy;
  /** No app has used this data root. */
  readonly isNew: boolean;
}

interface FoundCopy {
  readonly text: string;
  readonly content: SettingsContent;
  readonly isBesideStore: boolean;
  readonly isDamaged: boolean;
}

interface Loaded extends Pick<DataRoot, 'isNew' | 'store' | 'tables'> {
  readonly found: FoundCopy | null;
  readonly oldFiles: OldFiles;
}

const QUIET: Logger = { debug() {}, info() {}, warn() {}, error() {} };

function readCopy(root: string): FoundCopy | null {
  const text = files.documents.read(files.join(root, COPY_FILE));
  if (text === null) return null;
  const json = parseJson(text);
  refuseNewer(json, BESIDE_STORE);
  const isBesideStore = v.is(v.looseObject({ version: v.literal(BESIDE_STORE) }), json);
  const asOldFile = isBesideStore ? { ...json, version: 1 } : json;
  const parsed = v.safeParse(settingsContentSchema, asOldFile);
  const valid = parsed.success ? parsed.output : salvage(asOldFile, emptySettingsJson);
  return { text, content: settingsFromJson(valid), isBesideStore, isDamaged: !parsed.success };
}

/** All that can refuse the data root comes before the one commit. Without a writer it changes nothing. */
function load(root: string, logger: Logger, writer: StateWriter | null): Loaded {
  const found = readCopy(root);
  const stored = rows.read(root);
  const isGone = stored === null && found?.isBesideStore === true;
  const isFirstMigration = stored === null && !isGone;
  const oldFiles = new OldFiles(root, isFirstMigration);
  const store = new UserStore({ root, logger, writer }, stored);
  const copy = found?.content ?? null;
  const damage = isGone ? ({ tables: 'unknown', remains: [] } as const) : stored?.damage;
  const tables = store.batch(() => {
    if (damage) recordDamage(store, damage);
    const isCopyAlone = isFirstMigration && copy !== null && !oldFiles.hasSettings;
    const entered = oldFiles.enter(store, copy) ?? (isCopyAlone ? settingsIn(null, copy) : null);
    const declared = new SettingsTables(store, copy, entered);
    moveOldChoices(store, declared, entered);
    if (store.damage.warnings.length > 0)
      for (const group of copy?.groups ?? [])
        if (declared.memberships.has(group.ref)) addChoicesOf(group, declared.synced, 'keep');
    // A backup is read in parts, and must keep its work where it has it.
    if (writer !== null) turnOldWorkIntoJobs(store, declared);
    if (damage) store.flush();
    return declared;
  });
  if (found?.isDamaged === true) warnOfDamage(store, COPY_FILE);
  const isNew = stored === null && found === null && !oldFiles.hasSettings;
  return { store, tables, isNew, found, oldFiles };
}

/** Creates the data root if it is missing. Throws if it can't be created or read, and `NewerDataError`. */
export function openDataRoot(root: string, logger: Logger, writer: StateWriter): DataRoot {
  files.documents.makeFolder(root);
  const { found, oldFiles, ...loaded } = load(root, logger, writer);
  const { store, tables } = loaded;
  const copy = new GroupListCopy(root, store, tables, writer);
  const isCopyDue =
    oldFiles.hasSettings ||
    (found === null ? tables.groups().length > 0 : found.isDamaged || !found.isBesideStore);
  let isTidy = false;
  const tidy = (): void => {
    if (isTidy || writer.unsaved.some(({ path }) => path === root)) return;
    isTidy = true;
    try {
      if (found?.isDamaged === true)
        files.documents.write(
          nextSetAsidePath(files.join(root, COPY_FILE)),
          withoutUnsent(found.text),
        );
      if (isCopyDue) copy.write();
      oldFiles.remove(store);
      removeUnsent(root);
    } catch (error) {
      logger.warn('old-files-not-removed', { reason: (error as Error).message });
    }
  };
  writer.subscribe((change) => change === 'saved' && tidy());
  tidy();
  return { ...loaded, copy, root };
}

/** Removes the unsent text that a crash, damage or an earlier version has left outside the store. */
function removeUnsent(root: string): void {
  for (const name of [SETTINGS_FILE, COPY_FILE]) {
    files.documents.removeLeftover(files.join(root, name));
    for (const path of setAsidePaths(files.join(root, name))) {
      const text = files.documents.read(path) ?? '';
      if (withoutUnsent(text) !== text) files.documents.write(path, withoutUnsent(text));
    }
  }
}

/** What a start would find in a data root or an unpacked backup. It changes nothing, so it can run beside the app. Throws like {@link openDataRoot}. */
export function readSettings(root: string): {
  content: SettingsContent;
  warnings: readonly PeerError[];
} {
  const { store, tables } = load(root, QUIET, null);
  return { content: tables.content(), warnings: store.damage.warnings };
}

/** The jobs of a data root or an unpacked backup, unchecked. Reads like {@link readSettings}. */
export function readJobs(root: string): readonly unknown[] {
  const { store } = load(root, QUIET, null);
  return [...store.cells('jobs').values()].map((cell) => parseJson(textOf(cell)));
}

/** Makes the next start replace all settings by these. Throws a failure. */
export function stageSettings(root: string, content: SettingsContent): void {
  files.documents.write(files.join(root, SETTINGS_FILE), settingsTextOf(content));
}

/** The store of one moment as the entries of a backup, by their paths. Reads like {@link readSettings}. */
export function backupFilesOf(root: string): ReadonlyMap<string, string> {
  const { store, tables } = load(root, QUIET, null);
  const content = tables.content();
  return new Map([
    [SETTINGS_FILE, settingsTextOf(content)],
    [COPY_FILE, copyTextOf(content, 1)],
    ...serviceFilesOf(store),
  ]);
}
