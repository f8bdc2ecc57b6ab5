import { createLogger } from '../../platform/logger.ts';
import { openSettingsStore } from '../settings/settings-store.ts';
import { FakePeer, ready } from '../testing/fake-peer.ts';
import { createGroupFixture } from '../testing/group-fixture.ts';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';

test('invites for the renderer point to the current site', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-participant-'));
  const store = openSettingsStore(folder, createLogger({ level: 'silent' }));
  const fakePeer = new FakePeer();
  fakePeer.startupEvents = [ready];
  let site = 'https://a.example';
  const { manager, controller } = createGroupFixture(fakePeer.open, store, {
    site: () => site,
  });
  try {
    await controller.startScreen.startGroup({
      id: 7,
      name: 'Ada',
      host: '127.0.0.1',
      port: 0,
      groupName: 'Lab',
    });
    const open = manager.get(controller.selected ?? '')?.openGroup;
    const link = 'https://a.example/join/#lockstep://x';
    expect(open?.invites.getInvites()).toMatchObject([{ link }]);
    const made = await open?.invites.makeInvite({ uses: 1, until: 0 });
    expect(made).toMatchObject({ ok: true, value: { link } });
    site = 'https://b.example';
    expect(open?.invites.getInvites()).toMatchObject([{ link: `${site}/join/#lockstep://x` }]);
  } finally {
    await manager.shutDown();
    store.flush();
    rmSync(folder, { recursive: true });
  }
});
