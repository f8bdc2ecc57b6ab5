import { createLogger } from '../../platform/logger.ts';
import { openSettingsStore } from '../settings/settings-store.ts';
import { FakePeer, ready } from '../testing/fake-peer.ts';
import { createGroupFixture } from '../testing/group-fixture.ts';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';

test('people who were turned away are stored at once, and shown until they join or are dismissed', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-turned-away-'));
  const open = () => openSettingsStore(folder, createLogger({ level: 'silent' }));
  const [store, fakePeer] = [open(), new FakePeer()];
  fakePeer.startupEvents = [ready];
  const { manager, controller } = createGroupFixture(fakePeer.open, store);
  try {
    const profile = { id: 7, name: 'Ada', host: '127.0.0.1', port: 0 };
    await controller.startScreen.startGroup({ ...profile, groupName: 'Lab' });
    const group = manager.get(controller.selected);
    const report = (...names: string[]) => {
      const turnedAway = names.map((name) => ({ invite: 'a', why: 'used', who: name, name }));
      fakePeer.emit({ kind: 'status', status: { ...fakePeer.status(0), turnedAway } });
      return group.card().turnedAway?.map(({ name }) => name);
    };
    expect(report('Ben')).toEqual(['Ben']);
    expect(open().group(group.ref).turnedAway).toMatchObject([{ name: 'Ben', state: 'new' }]);
    group.turnedAway.dismissTurnedAway({ state: 'answered' });
    expect(report('Ben', 'Otto')).toEqual(['Otto']);
    const members = [...fakePeer.status(0).members, { id: 8, key: 'Otto', name: 'Otto' }];
    fakePeer.emit({ kind: 'status', status: { ...fakePeer.status(0), members } });
    expect(group.card().turnedAway).toBeUndefined();
    expect(report('Ben', 'Cleo')).toEqual(['Cleo']);
    group.turnedAway.dismissTurnedAway({ state: 'muted' });
    expect(report('Ben', 'Cleo', 'Dan')).toBeUndefined();
  } finally {
    await manager.shutDown();
    store.flush();
    rmSync(folder, { recursive: true });
  }
});
