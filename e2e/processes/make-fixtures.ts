/**
 * Freezes the checked-out commit as a release: `node e2e/processes/make-fixtures.ts RELEASE`, once (testdata/README.md). This
 * file packs the data folders of two headless peers; the files named make-*-fixtures.ts do the rest.
 * A further argument runs only those of their tests whose name contains it.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { startVitest } from 'vitest/node';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { pack } from '../../main/platform/testing/tarballs.ts';
import { ISOLATED_ENV } from '../setup/isolated-env.ts';
import { WINDOW_POLL } from '../setup/poll.ts';
import { Cluster } from './cluster.ts';
import { exchangeKeys, leaves, reads } from './fixtures/mailbox.ts';
import type { PeerProcess } from './peer-process.ts';
import { RELEASES } from './releases.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const release = RELEASES.find((each) => each === process.argv[2]);
if (release === undefined) throw new Error(`usage: make-fixtures.ts ${RELEASES.join('|')} [NAME]`);
const only = process.argv[3];

// The fixtures are worthless unless the release's own code writes them.
const product = ['main', 'preload', 'renderer', 'shared', 'web'];
const tests = [':!*.test.*', ':!*/testing/*', ':!*/testdata/*', ':!*.md'];
execFileSync('git', ['diff', '--exit-code', '--stat', release, '--', ...product, ...tests], {
  cwd: root,
  stdio: 'inherit',
});
Object.assign(process.env, ISOLATED_ENV, { LOCKSTEP_FROZEN: release });

/** One peer quits, the other is killed, and `told.json` in each folder records what that peer reported. */
const packFolders = async (group: Cluster): Promise<void> => {
  const final = async (peer: PeerProcess, command: object): Promise<string> => {
    const message = await peer.say(command);
    await group.allFinal([message]);
    return message;
  };
  /** `runs`: every process that has used the folder. */
  const keep = (id: number, name: string, runs: readonly PeerProcess[]): void => {
    const told = {
      hashes: runs.flatMap((run) => run.final.map(({ hash }) => hash)),
      accepted: runs.flatMap((run) => [...run.accepted.values()]),
    };
    writeFileSync(join(group.dataOf(id), 'told.json'), `${JSON.stringify(told, null, 2)}\n`);
    const tarball = new URL(`../../main/peer/storage/testdata/${name}.tar.gz`, import.meta.url);
    pack(group.dataOf(id), tarball);
  };

  const ada = await group.startPeer(1, ['--name', 'Ada']);
  const ben = await group.startPeer(2, ['--name', 'Ben']);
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

  const alone = await group.startPeer(1, []);
  await alone.say({ cmd: 'send', text: 'Until Friday, then.' });
  await alone.quit();
  keep(1, release, [ada, alone]);
};

/** Of Ada's three texts the relays have lost the first, so Ben holds the second detached. The third is not posted. */
const packMail = async (group: Cluster): Promise<void> => {
  const relays = [await startTestRelay(), await startTestRelay()];
  const args = relays.flatMap(({ url }) => ['--mailbox', url]);
  const start = (id: number, name: string): Promise<PeerProcess> =>
    group.startPeer(id, ['--name', name, ...args]);
  try {
    await start(1, 'Ada');
    await start(2, 'Ben');
    await exchangeKeys(group);
    // A read queues behind all earlier writes, so the kill loses no commit index.
    await Promise.all(group.running().map((peer) => peer.ask({ cmd: 'history', limit: 1 })));
    await group.stop();
    // Too long to be repeated in the next letter.
    await leaves(await start(1, 'Ada'), 'la'.repeat(10_000));
    await leaves(await start(1, 'Ada'), 'Bring a torch.');
    // Only now, or Ada would notice the loss and post the text again.
    for (const relay of relays) relay.lose(({ content }) => content.length > 20_000);
    const ben = await start(2, 'Ben');
    await reads(ben, 'Bring a torch.');
    await ben.quit();
    for (const relay of relays) relay.disappear();
    const ada = await start(1, 'Ada');
    await ada.say({ cmd: 'send', text: 'The key is under the mat.' });
    await ada.quit();
  } finally {
    for (const relay of relays) await relay.close();
  }
  const both = join(group.home, 'both');
  mkdirSync(both);
  renameSync(group.dataOf(1), join(both, 'ada'));
  renameSync(group.dataOf(2), join(both, 'ben'));
  pack(both, new URL(`testdata/${release}-mail.tar.gz`, import.meta.url));
};

for (const step of only === undefined ? [packFolders, packMail] : []) {
  const group = new Cluster();
  try {
    await step(group);
  } finally {
    await group.close();
  }
}

// The helpers for apps and browsers work only inside a test. The reports are about the other fixtures, so they come last.
for (const file of ['make-*-fixtures.ts', 'make-reports.ts']) {
  const vitest = await startVitest('test', [], {
    root,
    config: false,
    watch: false,
    testTimeout: 180_000,
    expect: { poll: WINDOW_POLL },
    include: [`e2e/processes/${file}`],
    testNamePattern: only ?? '',
  });
  await vitest.close();
}
