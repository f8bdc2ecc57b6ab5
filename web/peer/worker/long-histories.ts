/** Holds the catch-up of a very long history back until the user has agreed to it. The newest messages are shown meanwhile. */
import type { GroupManager } from '../../../main/groups/group-manager.ts';
import type { GroupSession } from '../../../main/groups/session/group-session.ts';
import type { SettingsStore } from '../../../main/groups/settings/settings-store.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { files } from '../platform/files.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

/** Maximum number of entries to catch up on without asking the user. */
const UNASKED_MAX = 100_000;

export interface LongHistoriesOptions {
  readonly manager: () => Pick<GroupManager, 'get'>;
  readonly leave: (session: GroupSession) => Promise<void>;
  readonly settingsStore: Pick<SettingsStore, 'folderOf' | 'groups' | 'joins'>;
  readonly ask: (group: GroupRef, entries: number) => void;
}

export class LongHistories {
  readonly #options: LongHistoriesOptions;
  /** For each group that awaits the user's decision, the function that resumes its catch-up. */
  readonly #awaitingConsent = new Map<GroupRef, () => void>();

  constructor(options: LongHistoriesOptions) {
    this.#options = options;
  }

  /** `PeerOptions.delayCatchUp` for the peer in this folder. */
  hold(folder: string, { at, target }: NonNullable<PeerStatus['progress']>): Promise<void> | null {
    if (target - at <= UNASKED_MAX || files.documents.read(consentPathIn(folder)) !== null)
      return null;
    const { ask, settingsStore } = this.#options;
    const group = [...settingsStore.groups(), ...settingsStore.joins()].find(
      ({ ref }) => settingsStore.folderOf(ref) === folder,
    );
    if (group === undefined) return null;
    ask(group.ref, target);
    return new Promise((resolve) => void this.#awaitingConsent.set(group.ref, resolve));
  }

  /** A member cannot take part for long without the history, so declining it leaves the group. */
  async decide(ref: GroupRef, isWanted: boolean): Promise<void> {
    const { manager, settingsStore } = this.#options;
    const session = manager().get(ref);
    const allow = this.#awaitingConsent.get(ref);
    this.#awaitingConsent.delete(ref);
    if (session === null || allow === undefined) return;
    if (!isWanted) return this.#options.leave(session);
    files.documents.write(consentPathIn(settingsStore.folderOf(ref)), '');
    allow();
  }
}

function consentPathIn(folder: string): string {
  return files.join(folder, 'long-history');
}
