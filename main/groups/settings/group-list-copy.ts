/**
 * `lockstep.copy.json`: the way back to the list of groups if the store is damaged or gone. It has the settings without unsent text. It is
 * written at once when a membership or a join changes, and takes other choices along at the next flush.
 */
import { files } from '#platform/files';
import type { StateWriter } from '../../util/state-writer.ts';
import type { UserStore } from '../store/user-store.ts';
import { settingsToJson } from './migrations/settings-json.ts';
import type { SettingsContent } from './settings-schema.ts';
import type { SettingsTables } from './settings-tables.ts';

export const COPY_FILE = 'lockstep.copy.json';

/** The version of a copy that is written beside a store. If that is missing, its tables are lost, and not unused. */
export const BESIDE_STORE = 2;

export function copyTextOf(content: SettingsContent, version: number): string {
  const json = settingsToJson({
    ...content,
    drafts: {},
    draftTargets: {},
    early: {},
    taps: undefined,
  });
  return JSON.stringify({ ...json, version });
}

export class GroupListCopy {
  readonly #store: UserStore;
  readonly #write: () => void;
  #isOutdated = false;

  constructor(root: string, store: UserStore, tables: SettingsTables, writer: StateWriter) {
    const path = files.join(root, COPY_FILE);
    this.#store = store;
    this.#write = () => {
      // Until the store is on the disk, the copy that is there may be needed to migrate or repair it again.
      this.#isOutdated = !store.isStored;
      if (store.isStored)
        writer.write(path, () =>
          files.documents.write(path, copyTextOf(tables.content(), BESIDE_STORE)),
        );
    };
    writer.subscribe((change) => change === 'saved' && this.writeIfOutdated());
  }

  /** Writes after the commit of the store's open scope. */
  write(): void {
    this.#store.afterwards(this.#write);
  }

  markOutdated(): void {
    this.#isOutdated = true;
  }

  writeIfOutdated(): void {
    if (this.#isOutdated) this.write();
  }
}
