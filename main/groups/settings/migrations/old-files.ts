/**
 * The JSON files in which earlier versions kept what the store has now, and in which a backup carries it. A file that is found replaces its
 * part of the store. All files enter in one commit, and are removed only once that has succeeded.
 */
import { files } from '#platform/files';
import { runtime } from '#platform/runtime';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import { parseJson } from '../../../../shared/util/parse-json.ts';
import { nextSetAsidePath, setAsidePaths } from '../../../util/state-file.ts';
import {
  hasLostRows,
  INTERNAL_TABLES,
  isInUse,
  markLost,
  warnOfDamage,
} from '../../store/losses.ts';
import { HEAD, peekDocument } from '../../store/split-table.ts';
import { NewerDataError, textOf, type UserStore } from '../../store/user-store.ts';
import type { SettingsContent } from '../settings-schema.ts';
import { SETTINGS_TABLES, STRICTEST_PRIVACY } from '../settings-tables.ts';
import {
  enterTablesFile,
  replaceRows,
  TABLES_FILE,
  tablesFileOf,
  tablesFileSchema,
} from '../tables-file.ts';
import {
  emptySettingsJson,
  salvage,
  settingsContentSchema,
  settingsFromJson,
  settingsToJson,
  withoutUnsent,
} from './settings-json.ts';
import * as v from 'valibot';

export const SETTINGS_FILE = 'lockstep.json';

const JOBS = 'jobs';
const SYNCED = 'synced';
/** The tables that earlier versions kept as `groups/NAME.json`. A new table does not belong here: {@link TABLES_FILE} carries it. */
const SERVICES = [JOBS, 'devices', 'direct', 'people', 'labels', 'profile', 'recovery'];

/** By file: the checksum of one that has entered the store and is not removed yet. It must not enter again, over later changes. */
const ENTERED = 'entered';

/** The tables that {@link TABLES_FILE} never has. */
const RESERVED = [...INTERNAL_TABLES, ENTERED, ...SETTINGS_TABLES];

const oldJobsSchema = v.object({ jobs: v.array(v.unknown()) });
/** A profile from before the synced values. */
const oldProfileSchema = v.object({ profile: v.object({ ownNames: v.looseObject({}) }) });
/** The synced values that such a profile is translated into. Those that are here would win the merge if they are later. */
const PROFILE_VALUES = ['person/name/', 'person/picture/'];

interface OldFile {
  /** Relative to the data root. */
  readonly name: string;
  /** Null if it is damaged, and can't be read or was set aside. */
  readonly text: string | null;
}

function fileOf(service: string): string {
  return `groups/${service}.json`;
}

function checksumOf(text: string): string {
  return String(runtime.crc32(encodeUtf8(text)));
}

/** Throws if a file has a version above `known`. */
export function refuseNewer(json: unknown, known: number): void {
  if (
    v.is(v.looseObject({ version: v.pipe(v.number(), v.integer(), v.minValue(known + 1)) }), json)
  )
    throw new NewerDataError();
}

export class OldFiles {
  readonly #root: string;
  readonly #found: readonly OldFile[];

  /**
   * Only reads. Throws if the settings can't be read, or are a newer version's. Before the first migration, a file that was set aside and
   * not replaced counts as damaged.
   */
  constructor(root: string, isFirstMigration: boolean) {
    this.#root = root;
    this.#found = [SETTINGS_FILE, ...SERVICES.map(fileOf), TABLES_FILE].flatMap((name) => {
      const path = files.join(root, name);
      try {
        const text = files.documents.read(path);
        const isFound = text !== null || (isFirstMigration && setAsidePaths(path).length > 0);
        return isFound ? { name, text } : [];
      } catch (error) {
        if (name === SETTINGS_FILE) throw error;
        return { name, text: null };
      }
    });
    refuseNewer(parseJson(this.#found.find(({ name }) => name === SETTINGS_FILE)?.text ?? ''), 1);
  }

  get hasSettings(): boolean {
    return this.#found.some(({ name }) => name === SETTINGS_FILE);
  }

  /** Call it within a scope of the store. `copy` gives what damaged settings lack. Returns the settings that are to enter, if any. */
  enter(store: UserStore, copy: SettingsContent | null): SettingsContent | null {
    let settings = null;
    for (const { name, text } of this.#found) {
      const entered = store.cells(ENTERED).get(name)?.text;
      if (entered !== undefined && (text === null || entered === checksumOf(text))) continue;
      const service = SERVICES.find((one) => fileOf(one) === name);
      const json = parseJson(text ?? '');
      if (service !== undefined) enterService(store, service, json);
      else if (name === SETTINGS_FILE) settings = settingsIn(json, copy);
      else enterTablesFile(store, json, { ownFiles: SERVICES, reserved: RESERVED });
      if (name === SETTINGS_FILE && !isValid(name, json)) warnOfDamage(store, 'settings');
      if (text !== null) store.put(ENTERED, name, { text: checksumOf(text) });
    }
    return settings;
  }

  /** Call it once the store is committed. A damaged file is set aside, without unsent text. Throws the file system's errors. */
  remove(store: UserStore): void {
    for (const { name, text } of this.#found) {
      if (text === null) continue;
      const path = files.join(this.#root, name);
      files.documents.removeLeftover(path);
      if (files.documents.read(path) === null) continue;
      if (!isValid(name, parseJson(text)))
        files.documents.write(nextSetAsidePath(path), withoutUnsent(text));
      files.documents.remove(path);
    }
    store.batch(() => {
      for (const name of store.cells(ENTERED).keys())
        if (files.documents.read(files.join(this.#root, name)) === null)
          store.put(ENTERED, name, undefined);
    });
  }
}

/** The content of a service's file is checked row by row, when the service loads. */
function isValid(name: string, json: unknown): boolean {
  if (name === SETTINGS_FILE) return v.is(settingsContentSchema, json);
  if (name === TABLES_FILE) return v.is(tablesFileSchema, json);
  return v.is(name === fileOf(JOBS) ? oldJobsSchema : v.looseObject({}), json);
}

/** The valid parts of a settings file. The rest is from the copy, with the strictest privacy settings. */
export function settingsIn(json: unknown, copy: SettingsContent | null): SettingsContent {
  const parsed = v.safeParse(settingsContentSchema, json);
  if (parsed.success) return settingsFromJson(parsed.output);
  const left = copy ?? settingsFromJson(emptySettingsJson);
  const settings = { ...left.settings, ...STRICTEST_PRIVACY };
  return settingsFromJson(salvage(json, settingsToJson({ ...left, settings })));
}

function enterService(store: UserStore, table: string, json: unknown): void {
  if (!isValid(fileOf(table), json)) {
    replaceRows(store, table, []);
    return markLost(store, table);
  }
  if (table === 'profile' && v.is(oldProfileSchema, json))
    for (const key of PROFILE_VALUES) store.put(SYNCED, key, undefined);
  const jobs = table === JOBS ? v.parse(oldJobsSchema, json).jobs.entries() : null;
  replaceRows(store, table, jobs ?? [[HEAD, json]]);
}

export function settingsTextOf(content: SettingsContent): string {
  return `${JSON.stringify(settingsToJson(content), null, 2)}\n`;
}

/** The files of all tables but the settings, by their names. A service's own file can't tell of a loss, so {@link TABLES_FILE} then has the table. */
export function serviceFilesOf(store: UserStore): [name: string, text: string][] {
  const inOrder = [...store.cells(JOBS)].sort(([a], [b]) => Number(a) - Number(b));
  const jobs = inOrder.map(([, cell]) => parseJson(textOf(cell)));
  const intact = SERVICES.filter((table) => !hasLostRows(store, table));
  const contents = intact
    .filter((table) => isInUse(store, table))
    .map((table): [string, unknown] => [
      fileOf(table),
      table === JOBS ? { jobs } : peekDocument(store, table),
    ]);
  const others = tablesFileOf(store, [...intact, ...RESERVED]);
  if (others !== null) contents.push([TABLES_FILE, others]);
  return contents.map(([name, json]) => [name, JSON.stringify(json)]);
}
