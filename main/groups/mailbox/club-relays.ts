/** The club servers that the user's groups use. They are stored with each group's settings, so they are known before it opens. */
import type { SettingsStore } from '../settings/settings-store.ts';

/** Their relay URLs, each with its pass. */
export function knownClubRelays(settingsStore: Pick<SettingsStore, 'groups'>): readonly string[] {
  return [...new Set(settingsStore.groups().flatMap(({ clubRelays = [] }) => clubRelays))].sort();
}
