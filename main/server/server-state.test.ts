import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SILENT, temporaryFolder, valueOf } from '../peer/testing/peers.ts';
import { StateWriter } from '../util/state-writer.ts';
import { newServerState, readServerState, saveServerState } from './server-state.ts';

test('a failed write is listed, and its retry stores the current state', async () => {
  const [folder, writer] = [join(temporaryFolder(), 'server'), new StateWriter(SILENT)];
  writeFileSync(folder, 'in the way');
  let state = newServerState();
  expect(saveServerState(folder, () => state, writer).ok).toBe(false);
  expect(writer.unsaved).toHaveLength(1);
  state = { ...state, adminInvite: 'newer' };
  rmSync(folder);
  await writer.close();
  expect(valueOf(readServerState(folder))).toEqual(state);
});
