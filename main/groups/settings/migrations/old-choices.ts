/**
 * Moves the user's choices into the synced table: from the rows of the settings and preferences in which 72161344e kept them, and from
 * `lockstep.json` and its copy, which have them without their times.
 */
import { DEFAULT_SETTINGS } from '../../../../shared/ipc/contract.ts';
import { settings } from '../../../../shared/ipc/schemas.ts';
import { parseJson } from '../../../../shared/util/parse-json.ts';
import { isDeepEqual } from '../../../util/deep-equal.ts';
import { hasWarnedOf } from '../../store/losses.ts';
import { textOf, type UserStore } from '../../store/user-store.ts';
import { ONLY, SYNCED_SETTINGS } from '../../synced/kinds.ts';
import { rowsOfOldTables } from '../../synced/old-formats.ts';
import { JUST_AFTER, PERSON, rowOf, type SyncedValues } from '../../synced/synced-values.ts';
import {
  choicesSchema,
  type GroupSettings,
  localSettingsSchema,
  preferencesSchema,
  type SettingsContent,
} from '../settings-schema.ts';
import type { SettingsTables } from '../settings-tables.ts';
import * as v from 'valibot';

/**
 * Call it within a scope of the store. It is idempotent. A choice that differs from the table's value was made after it, at an unknown
 * time. So it is stamped {@link JUST_AFTER} that value, and loses against any later choice on another device.
 */
export function moveOldChoices(
  store: UserStore,
  tables: SettingsTables,
  entered: SettingsContent | null,
): void {
  const { synced } = tables;
  synced.merge(rowsOfOldTables(store, tables.groups()));
  const stored = takeOldFields(store, 'settings', ONLY, localSettingsSchema);
  const chosen = entered?.settings ?? stored;
  for (const name of SYNCED_SETTINGS) {
    const value = chosen[name];
    const isStrictAfterLoss = hasWarnedOf(store, 'synced') && value !== false;
    if (value === undefined || !v.is(settings.entries[name], value) || isStrictAfterLoss) continue;
    if (value !== (synced.get(PERSON, name)?.value ?? DEFAULT_SETTINGS[name]))
      synced.replace(rowOf(PERSON, name, ONLY, { value, at: JUST_AFTER }));
  }
  const inRows = tables.groups().flatMap((group) => {
    const old = takeOldFields(store, 'preferences', group.ref, preferencesSchema);
    return v.is(choicesSchema, old)
      ? { ...group, mutedUntil: undefined, muted: [], topicLevels: {}, ...old }
      : [];
  });
  // While one membership replaces another in the same group, the newer one has the user's choices.
  const byAge = (entered?.groups ?? inRows).toSorted((a, b) => a.joinedAt - b.joinedAt);
  for (const group of new Map(byAge.map((one) => [one.origin, one])).values())
    addChoicesOf(group, synced, 'replace');
}

/** Stores the choices in a group's entry. `keep` is for an entry that may be outdated: it then changes no value that the table has. */
export function addChoicesOf(
  group: GroupSettings,
  synced: SyncedValues,
  ifKnown: 'keep' | 'replace',
): void {
  const { activeAt, isArchived, muted = [], mutedUntil, notificationLevel, origin } = group;
  if (group.isSilenced === true) return;
  const isDue = (known: { value: unknown } | undefined, value: unknown, unset: unknown): boolean =>
    (known === undefined || ifKnown === 'replace') && !isDeepEqual(value, known?.value ?? unset);
  const mute = { notificationLevel, ...(mutedUntil !== undefined && { mutedUntil }) };
  if (isDue(synced.get(origin, 'mute'), mute, { notificationLevel: null }))
    synced.replace(rowOf(origin, 'mute', ONLY, { value: mute, at: JUST_AFTER }));
  for (const id of [...muted, ...synced.all('mutedTopic', origin).map((row) => row.id)])
    if (isDue(synced.get(origin, 'mutedTopic', id), muted.includes(id), false))
      synced.replace(
        rowOf(origin, 'mutedTopic', id, { value: muted.includes(id), at: JUST_AFTER }),
      );
  for (const [id, value] of Object.entries(group.topicLevels ?? {}))
    if (isDue(synced.get(origin, 'topicLevel', id), value, null))
      synced.replace(rowOf(origin, 'topicLevel', id, { value, at: JUST_AFTER }));
  for (const id of group.starred ?? [])
    if (isDue(synced.get(origin, 'starredTopic', id), true, false))
      synced.replace(rowOf(origin, 'starredTopic', id, { value: true, at: JUST_AFTER }));
  // 72161344e stored `listPlace` rows without applying them, so an existing row is the newer choice.
  if (synced.get(origin, 'listPlace') !== undefined) return;
  // A message from before `activeAt` must not bring the group back on a device that reads it later.
  if (isArchived === true)
    synced.replace(
      rowOf(origin, 'listPlace', ONLY, { value: 'archived', at: Math.floor(activeAt) }),
    );
  else if (group.pinnedAt !== undefined)
    synced.replace(
      rowOf(origin, 'listPlace', ONLY, { value: 'pinned', at: Math.floor(group.pinnedAt) }),
    );
}

/** Removes from a valid row the fields that its schema lacks, and returns them. */
function takeOldFields(
  store: UserStore,
  table: string,
  key: string,
  schema: v.GenericSchema & { readonly entries: v.ObjectEntries },
): Record<string, unknown> {
  const cell = store.cells(table).get(key);
  const row = (cell && parseJson(textOf(cell))) ?? {};
  const old = Object.entries(row).filter(([field]) => !(field in schema.entries));
  if (old.length > 0) store.put(table, key, { value: v.parse(schema, row) });
  return Object.fromEntries(old);
}
