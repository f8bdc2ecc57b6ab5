import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createLogger } from '../../platform/logger.ts';
import { openSettingsStore } from './settings-store.ts';
import { atHome } from './testing/group-fixture.ts';
import { FakeNode, ready } from './testing/fake-node.ts';

test('invites of the window lead to the site of this build; those that apps hand on are plain', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-participant-'));
  const groups = openSettingsStore(folder, createLogger({ level: 'silent' }));
  const node = new FakeNode();
  node.early = [ready];
  const { home, viewer } = atHome(node.open, groups, { site: 'https://a.example' });
  try {
    await viewer.startGroup({ id: 7, name: 'Ada', host: '127.0.0.1', port: 0, groupName: 'Lab' });
    const participant = home.get(viewer.selected ?? '')?.participant;
    const link = 'https://a.example/join/#lockstep://x';
    expect(participant?.getInvites()).toMatchObject([{ link }]);
    const made = await participant?.makeInvite({ uses: 1, until: 0 });
    expect(made).toMatchObject({ ok: true, value: { link } });
    expect(await participant?.inviteForOne()).toBe('lockstep://x');
  } finally {
    await home.leave();
    groups.flush();
    rmSync(folder, { recursive: true });
  }
});
