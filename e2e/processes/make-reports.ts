/** The last part of make-fixtures.ts: what the release's headless peer reports about the logs in its other fixtures. It runs under Vitest. */
import { globSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { onTestFinished, test } from 'vitest';
import { copyOfFolder, temporaryFolder } from '../../main/peer/testing/peers.ts';
import { freeze, release } from './fixtures/freezing.ts';
import { PeerProcess } from './peer-process.ts';
import { frozenData } from './releases.ts';

/** The data folders, by the kind of their fixture. */
const FOLDERS = {
  group: 'peer-9',
  apps: 'ada/groups/*',
  records: 'ben',
  moved: 'ada/groups/*',
  people: 'ada/groups/*',
  threads: 'ada/groups/*',
  amendments: 'ada/groups/*',
  hook: 'program',
};

async function reportOn(folder: string): Promise<object> {
  const data = copyOfFolder(folder);
  const args = ['--json', '--data', data, '--host', '127.0.0.1', '--port', '0'];
  const peer = new PeerProcess({ home: temporaryFolder(), args });
  onTestFinished(async () => void (await peer.kill()));
  const { commit } = await peer.event('ready');
  const { entries } = await peer.ask({ cmd: 'history', from: 1, limit: commit });
  const lists = entries.filter((entry) => 'list' in entry);
  const results = await Promise.all(
    lists.map(({ message }) => peer.ask({ cmd: 'result', message })),
  );
  const status = await peer.status();
  await peer.kill();
  return { status, entries, results };
}

test('the reports on members, seats and numbers', async () => {
  const reports = [];
  for (const [kind, pattern] of Object.entries(FOLDERS)) {
    const cwd = frozenData(release, kind);
    for (const folder of globSync(`${pattern}/lockstep.db`, { cwd }).map(dirname))
      reports.push({ kind, folder, ...(await reportOn(join(cwd, folder))) });
  }
  freeze('reports', temporaryFolder(), reports);
});
