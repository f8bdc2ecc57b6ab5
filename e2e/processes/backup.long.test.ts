/** `lockstep backup` of a running peer, and how the restored copy behaves until it meets a voter or forks. */
import { spawnSync } from 'node:child_process';
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { Cluster, historyViolations } from './cluster.ts';
import { cliPath } from './peer-process.ts';

let group: Cluster | null = null;

afterEach(() => group?.close());

test('a restored backup of the higher of two voters reuses no sequence number', async () => {
  group = await Cluster.start(2);
  const [first, second] = [group.peer(1), group.peer(2)];
  const copy = join(group.home, 'copy');
  const run = spawnSync(process.execPath, [cliPath, 'backup', copy, '--data', group.dataOf(2)]);
  expect([run.status, String(run.stderr)]).toEqual([0, '']);
  await group.allFinal([await second.say({ cmd: 'send', text: 'after the backup' })]);
  // Peer 2 is a quorum alone, so peer 1 may not have persisted it yet. A read queues behind all earlier writes.
  first.send({ cmd: 'history', limit: 100 });
  await first.event('history');
  await group.stop();
  rmSync(group.dataOf(2), { recursive: true });
  renameSync(copy, group.dataOf(2));

  const restored = await group.startPeer(2);
  await restored.event('error', ({ code }) => code === 'STALE');
  const message = await restored.say({ cmd: 'send', text: 'after the restore' });
  await restored.event('provisional', (event) => event.message === message);
  const returned = await group.startPeer(1);
  await group.allFinal([message]);
  expect(restored.texts()).toEqual(['after the backup', 'after the restore']);
  expect(historyViolations([first, second, restored, returned].map(({ final }) => final))).toEqual(
    [],
  );

  // The stale marker is cleared permanently.
  await returned.kill();
  await restored.quit();
  const again = await group.startPeer(2);
  await group.allFinal([await again.say({ cmd: 'send', text: 'alone' })]);
});

test('a copy without its write-ahead log reports that, and commits again after go-on', async () => {
  group = new Cluster();
  const killed = await group.startPeer(1);
  await killed.say({ cmd: 'send', text: 'lost' });
  await killed.kill();
  rmSync(join(group.dataOf(1), 'lockstep.db-wal'));
  const peer = await group.startPeer(1);
  expect((await peer.event('error')).message).toContain('without its file lockstep.db-wal');
  const message = await peer.say({ cmd: 'send', text: 'waits' });
  await peer.event('provisional', (event) => event.message === message);
  peer.send({ cmd: 'go-on' });
  await group.allFinal([message]);
});
