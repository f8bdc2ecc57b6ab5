/** The table of the `SyncedValues`, for code that runs before those are loaded. */
import { parseJson } from '../../../shared/util/parse-json.ts';
import { hasLostRows } from '../../groups/store/losses.ts';
import { textOf, type UserStore } from '../../groups/store/user-store.ts';
import * as v from 'valibot';

export const SYNCED_TABLE = 'synced';

const isOn = v.object({ value: v.literal(true) });

/** Whether the user may have blocked anybody. */
export function mayHaveBlocks(store: UserStore): boolean {
  return (
    hasLostRows(store, SYNCED_TABLE) ||
    [...store.cells(SYNCED_TABLE)].some(
      ([key, cell]) => key.split('/')[1] === 'block' && v.is(isOn, parseJson(textOf(cell))),
    )
  );
}
