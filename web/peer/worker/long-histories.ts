/** Closes a group that is about to load a very long history, until the user has agreed to that. */
import type { GroupManager } from '../../../main/peer/groups/group-manager.ts';
import type { OpenParams } from '../../../main/peer/groups/opening.ts';
import type { SettingsStore } from '../../../main/peer/groups/settings-store.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { NodeStatus } from '../../../shared/model.ts';
import { files } from '../platform/files.ts';

/** The most entries that are loaded without a question. */
const UNASKED_MAX = 100_000;

export interface LongHistoriesOptions {
  readonly manager: Pick<GroupManager, 'get' | 'leavePermanently'>;
  readonly store: Pick<SettingsStore, 'folderOf' | 'group'>;
  readonly ask: (group: GroupRef, entries: number) => void;
}

export class LongHistories {
  readonly #options: LongHistoriesOptions;
  /** The groups that wait for an answer, with how they were opened. */
  readonly #asked = new Map<GroupRef, OpenParams>();

  constructor(options: LongHistoriesOptions) {
    this.#options = options;
  }

  onProgress(ref: GroupRef, { at, target }: NonNullable<NodeStatus['progress']>): void {
    if (target - at <= UNASKED_MAX || files.documents.read(this.#consentOf(ref)) !== null) return;
    const opener = this.#options.manager.get(ref)?.opener;
    if (opener === undefined || opener.attempt === null) return;
    this.#asked.set(ref, opener.attempt.opening);
    void opener.leave();
    this.#options.ask(ref, target);
  }

  /** A member cannot take part without the history, so declining it leaves the group. */
  async decide(ref: GroupRef, isWanted: boolean): Promise<void> {
    const { manager, store } = this.#options;
    const [group, opening] = [manager.get(ref), this.#asked.get(ref)];
    this.#asked.delete(ref);
    if (group === null || opening === undefined) return;
    await group.opener.leave();
    if (isWanted) files.documents.write(this.#consentOf(ref), '');
    if (!isWanted) await manager.leavePermanently(group);
    else await (store.group(ref) === null ? group.opener.open(opening) : group.opener.reopen());
  }

  #consentOf(ref: GroupRef): string {
    return files.join(this.#options.store.folderOf(ref), 'long-history');
  }
}
