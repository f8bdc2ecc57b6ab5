/**
 * A new group whose entry the store has refused gets a copy of it in its own folder, from which the next start lists it again.
 * A folder alone proves nothing: it may be what remains of a cancelled join or a left group.
 */
import { files } from '#platform/files';
import { parseJson } from '../../../shared/util/parse-json.ts';
import {
  emptySettingsJson,
  groupSchema,
  settingsFromJson,
  settingsToJson,
} from './migrations/settings-json.ts';
import type { GroupSettings } from './settings-schema.ts';
import * as v from 'valibot';

const FILE = 'group.json';

/** Also keeps an existing copy current. */
export function saveSpareEntry(folder: string, group: GroupSettings, isNeeded: boolean): void {
  const path = files.join(folder, FILE);
  try {
    if (!isNeeded && files.documents.read(path) === null) return;
    const { groups } = settingsToJson({ ...settingsFromJson(emptySettingsJson), groups: [group] });
    files.documents.write(path, JSON.stringify(groups[0]));
  } catch {
    // The store counts, and its own failure is shown and retried.
  }
}

/** Null if there is none, or it is damaged or unreadable. */
export function readSpareEntry(folder: string): GroupSettings | null {
  try {
    const text = files.documents.read(files.join(folder, FILE));
    const groups = [v.parse(groupSchema, parseJson(text ?? ''))];
    return settingsFromJson({ ...emptySettingsJson, groups }).groups[0] ?? null;
  } catch {
    return null;
  }
}
