/** A stored group for the tests of the settings. */
import type { GroupSettings } from '../settings-schema.ts';

export function record(ref: string, openedAt: number): GroupSettings {
  const self = { id: 1, name: 'Ada', host: '0.0.0.0', port: 6001 };
  const seen = {
    openedAt,
    activeAt: openedAt,
    readTo: null,
    notificationLevel: null,
    joinedAt: 1,
    people: {},
    verifiedKeys: [],
    diverged: false,
  };
  return { ...self, ref, origin: 'aa', title: 'Ben', ...seen };
}
