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
    updateGroupLater: (_, change) => void Object.assign(stored, change),
    updateGroupNow: (_, change) => void Object.assign(stored, change),
  };
  const session = new SessionContext('group', {
    settingsStore,
    emit: () => {},
    onCardChanged: () => {},
  });
  return Object.assign(
    session,
    peer && {
      phase: { kind: 'open' },
      attempt: { peerHandle: peer, openGroup: { peerHandle: peer } },
    },
  );
}
