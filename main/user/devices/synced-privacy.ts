/** The settings that decide what other people learn of the user. They hold on all of the user's devices; the last writer wins. Pure. */
import * as v from 'valibot';
import { DEFAULT_SETTINGS, type Settings } from '../../../shared/ipc/contract.ts';
import { integer } from '../../../shared/ipc/schemas.ts';
import { TIME_MAX } from '../../../shared/model.ts';
import { lastWriteOf, timestampAfter } from '../common/last-writer-wins.ts';

/** Of two writes at the same time, `lastWriteOf` takes the one with `true`. */
const choice = v.optional(v.object({ isOff: v.boolean(), at: integer(0, TIME_MAX) }));

/** A setting that the user has never changed is missing, so a new device's defaults overrule no choice. */
export const syncedPrivacySchema = v.object({
  readReceipts: choice,
  typingIndicators: choice,
  linkPreviews: choice,
});

export type SyncedPrivacy = v.InferOutput<typeof syncedPrivacySchema>;

const NAMES = v.keyof(syncedPrivacySchema).options;

/** Returns `known` updated with this device's settings. Each choice that differs gets a new timestamp. */
export function withLocalPrivacy(
  known: SyncedPrivacy,
  settings: Settings,
  now: number,
): SyncedPrivacy {
  const updated = { ...known };
  for (const name of NAMES) {
    const isOff = !settings[name];
    if (isOff !== (known[name]?.isOff ?? !DEFAULT_SETTINGS[name]))
      updated[name] = { isOff, at: timestampAfter(known[name], now) };
  }
  return updated;
}

export function mergePrivacy(a: SyncedPrivacy, b: SyncedPrivacy): SyncedPrivacy {
  const merged = { ...a };
  for (const name of NAMES) if (b[name] !== undefined) merged[name] = lastWriteOf(a[name], b[name]);
  return merged;
}

export function settingsWithPrivacy(settings: Settings, privacy: SyncedPrivacy): Settings {
  const chosen = { ...settings };
  for (const name of NAMES) chosen[name] = !(privacy[name]?.isOff ?? !settings[name]);
  return chosen;
}
