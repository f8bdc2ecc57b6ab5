/** A session context for tests of one part. Its settings live in memory, and it has no peer unless the test sets an attempt. */
import { DEFAULT_SETTINGS, type Settings } from '../../../shared/ipc/contract.ts';
import { SessionContext } from '../session-context.ts';

/** `stored` is the group's settings, changed in place. With `peer`, the group is open. */
export function fakeSession({
  peer,
  settings = {},
  stored = {},
}: { peer?: object; settings?: Partial<Settings>; stored?: object } = {}): SessionContext {
  const settingsStore = {
    settings: () => ({ ...DEFAULT_SETTINGS, ...settings }),
    group: () => stored,
    allowsPublicServers: false,
    allowPublicServers: () => void (settingsStore.allowsPublicServers = true),
    updateGroupLater: (_, change) => void Object.assign(stored, change),
    updateGroupNow: (_, change) => void Object.assign(stored, change),
  };
  const attempt = peer === undefined ? null : { peerHandle: peer, openGroup: { peerHandle: peer } };
  const opener = { phase: { kind: attempt ? 'open' : 'opening' }, attempt, selfPerson: null };
  const deps = { settingsStore, emit: () => {}, onCardChanged: () => {} };
  return new SessionContext('group', deps, () => opener);
}
