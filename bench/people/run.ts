/**
 * `npx node bench/people/run.ts`: what each step costs the main thread of an app with 4 groups, 50 people and 20 chats of two, and of one
 * with ten times as many. `--scale N` runs one size, N times the first. It needs a build, for the member who joins.
 */
import { execFileSync } from 'node:child_process';
import { personKeyOf, selfMemberOf } from '../../shared/persons.ts';
import { must } from '../../shared/util/assert.ts';
import { inviteLinkOf } from '../local-peer.ts';
import { readBenchOptions } from '../options.ts';
import { scratchFolder } from '../scratch.ts';
import { createApp, startGuest, until } from './app.ts';
import { makeManyGroups } from './many-groups.ts';

/** The other members of each group but the first, which has three in ten of all people. */
const GROUP_SIZE = 30;

const { scale } = readBenchOptions({ counts: { scale: 1 } });
if (process.argv.length > 2) await run();
// A process for each size, so that neither finds the code compiled.
else
  for (const size of ['1', '10'])
    execFileSync(process.execPath, [import.meta.filename, '--scale', size], { stdio: 'inherit' });

async function run(): Promise<void> {
  const [people, chats] = [50 * scale, 20 * scale];
  const sizes = Array.from({ length: 4 * scale }, (_, i) => (i ? GROUP_SIZE : 15 * scale - 1));
  const root = scratchFolder();
  await makeManyGroups(root, { people, sizes, chats });
  console.log(`\n${sizes.length} groups, ${people} people, ${chats} chats of two`);
  console.log(`${''.padEnd(24)}  CPU ms  longest  kB to the window`);
  let app = createApp(root);
  const step = async (name: string, work: () => unknown): Promise<void> => {
    const { bytes, cpuMs, longestMs } = await app.costOf(work);
    const cells = [cpuMs, longestMs, bytes / 1_000].map((n) => n.toFixed(0).padStart(8));
    console.log(name.padEnd(24) + cells.join(' '));
  };
  const start = async (): Promise<void> => {
    await app.manager.openAll();
    await until(() => app.user.view().recovery !== undefined);
  };
  // It builds the views, and meets every person, for all groups at once.
  await step('first start', start);
  await app.quit();
  app = createApp(root);
  await step('start', start);
  await step('nothing', () => null);

  const { manager, request } = app;
  const club = must(
    manager.list().find(({ lastStatus }) => lastStatus?.members.length === 15 * scale),
    'the first group is open',
  );
  if (manager.list().filter(({ directChat }) => directChat.isDirect).length !== chats)
    throw new Error('a chat of two is missing');
  const link = await inviteLinkOf(must(club.peerHandle, 'it is open').newestInstance, 1);
  const guest = startGuest(link);
  await step('a member joins', () =>
    guest.statusWhere('it votes', ({ voters }) => voters.length === 2),
  );
  await step('an incoming text', async () => {
    await guest.say({ cmd: 'send', text: 'Hello' });
    await until(() => club.card().unread === 1);
  });
  await step('a member is renamed', async () => {
    await guest.say({ cmd: 'name-self', name: 'Zoe' });
    await until(() => club.lastStatus?.members.some(({ name }) => name === 'Zoe') === true);
  });
  await step('the list of people', async () => {
    const contacts = structuredClone(await request('getContacts', { to: null }));
    if (contacts.length < people) throw new Error(`${contacts.length} people are listed`);
  });
  await step('a block', async () => {
    const partner = club.lastStatus?.members.find(({ name }) => name === 'Person 1');
    const who = personKeyOf(must(partner, 'the first person is in the first group'));
    await request('block', { group: club.ref, who });
    await until(() => manager.list().some((session) => session.card().closing === 'blocked'));
  });
  await step('a recovery file', async () => {
    await request('makeRecoveryFile', {});
    await request('finishRecoveryFile', { wasSaved: true });
  });
  await step('a rename after both', async () => {
    await guest.say({ cmd: 'name-self', name: 'Zia' });
    await until(() => club.lastStatus?.members.some(({ name }) => name === 'Zia') === true);
  });
  await step('the user is renamed', async () => {
    await request('setProfileName', { name: 'Ada L.' });
    const groups = manager.list().filter(({ hasMembershipEnded }) => !hasMembershipEnded);
    await until(() =>
      groups.every(({ lastStatus }) => selfMemberOf(lastStatus)?.name === 'Ada L.'),
    );
  });
  await guest.kill();
  await app.quit();
}
