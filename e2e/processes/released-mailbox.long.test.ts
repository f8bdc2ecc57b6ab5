/** Released and current peers in one group, who are never online together: all goes by mail. */
import { expect, onTestFinished, test } from 'vitest';
import { Cluster, historyViolations, type StartOptions } from './cluster.ts';
import { leaves, mailboxOf, reads, twoRelays } from './fixtures/mailbox.ts';
import { released, releasesSince } from './releases.ts';

/** Ada admits Ben, and each reads the other. The arguments are their programs. */
async function joinAndTalk(ofAda: StartOptions, ofBen: StartOptions): Promise<void> {
  const group = new Cluster();
  onTestFinished(() => group.close());
  const args = (await twoRelays()).flatMap(({ url }) => ['--mailbox', url]);
  const founder = await group.startPeer(1, [...args, '--group-name', 'Lake weekend'], ofAda);
  await founder.statusWhere('the mailbox is on', (status) => mailboxOf(status)?.state === 'on');
  await group.allFinal([await founder.say({ cmd: 'send', text: 'before' })]);
  const joining = { ...ofBen, joinBy: ['--invite', await founder.invite({ uses: 1 })] };
  await founder.quit();

  const asking = group.spawnPeer(2, args, joining);
  onTestFinished(async () => void (await asking.kill()));
  await asking.statusWhere('the request waits', (s) => mailboxOf(s)?.isRequestPosted === true);
  await asking.quit();
  const admitter = await group.startPeer(1, args, ofAda);
  await admitter.statusWhere('admitted', ({ members }) => members.length === 2);
  await leaves(admitter, 'welcome');

  const ben = await group.startPeer(2, args, joining);
  await ben.until('both are final', () => ben.texts().length >= 2);
  expect(ben.texts()).toEqual(['before', 'welcome']);
  await leaves(ben, 'thanks');
  const ada = await group.startPeer(1, args, ofAda);
  await reads(ada, 'thanks');
  expect(historyViolations([founder, admitter, ben, ada].map(({ final }) => final))).toEqual([]);
}

test.each(releasesSince('74bf3fa6'))(
  'a peer of %s and a newer one admit each other by mail, and texts go both ways',
  async (release) => {
    // Side by side, since both mostly wait for the mailbox's pauses. Neither may outlive the test.
    const both = [joinAndTalk(released(release), {}), joinAndTalk({}, released(release))];
    await Promise.allSettled(both);
    await Promise.all(both);
  },
);
