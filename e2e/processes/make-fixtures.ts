/**
 * Generates the data folders for main/peer/storage/fixture.test.ts with two peers of a released version: `node
 * e2e/processes/make-fixtures.ts RELEASE`. Run it once per release. One peer quits, the other is killed, and
 * `told.json` in each folder records what that peer reported.
 */
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Cluster } from './cluster.ts';
import type { PeerProcess } from './peer-process.ts';
import { released, RELEASES } from './releases.ts';

const release = RELEASES.find((each) => each === process.argv[2]);
if (release === undefined) throw new Error(`usage: make-fixtures.ts ${RELEASES.join('|')}`);

const group = new Cluster();

async function final(peer: PeerProcess, command: object): Promise<string> {
  const message = await peer.say(command);
  await group.allFinal([message]);
  return message;
}

/** Copies the folder of a peer that has ended. `runs`: every process that has used it. */
function keep(id: number, name: string, runs: readonly PeerProcess[]): void {
  const folder = fileURLToPath(
    new URL(`../../main/peer/storage/testdata/${name}`, import.meta.url),
  );
  const filter = (path: string): boolean => !path.endsWith('.sock');
  cpSync(group.dataOf(id), folder, { recursive: true, force: false, errorOnExist: true, filter });
  const told = {
    hashes: runs.flatMap((run) => run.final.map(({ hash }) => hash)),
    accepted: runs.flatMap((run) => [...run.accepted.values()]),
  };
  writeFileSync(join(folder, 'told.json'), `${JSON.stringify(told, null, 2)}\n`);
}

try {
  const ada = await group.startPeer(1, ['--name', 'Ada'], released(release));
  const ben = await group.startPeer(2, ['--name', 'Ben'], released(release));
  await group.settled();
  await final(ada, { cmd: 'name-group', name: 'Lake weekend' });
  const typo = await final(ada, { cmd: 'send', text: 'Who is comming?' });
  await final(ada, { cmd: 'delete', message: typo });
  const message = await final(ada, { cmd: 'send', text: 'Who is coming? 🛶' });
  await final(ben, { cmd: 'send', text: 'I am, @Ada.', re: message });
  await final(ben, { cmd: 'react', message, emoji: '👍' });
  await final(ada, { cmd: 'edit', message, text: 'Who is coming on Friday?' });
  const task = await final(ada, { cmd: 'list', look: 'task', text: 'Who drives?', topic: 'Trip' });
  await final(ben, { cmd: 'pick', message: task });
  const file = join(group.home, 'route.txt');
  writeFileSync(file, 'North along the shore.\n');
  await final(ada, { cmd: 'send', text: 'The route', file });
  await ben.event('file', ({ here, size }) => here === size);
  await ada.quit();

  await ben.statusWhere('Ben leads alone', ({ established, peers }) => {
    return established && peers.every(({ connected }) => !connected);
  });
  for (let n = 1; n <= 20; n++) await ben.say({ cmd: 'send', text: `Packed item ${n}` });
  await ben.kill();
  keep(2, `${release}-killed`, [ben]);

  const alone = await group.startPeer(1, [], released(release));
  await alone.say({ cmd: 'send', text: 'Until Friday, then.' });
  await alone.quit();
  keep(1, release, [ada, alone]);
} finally {
  await group.close();
}
