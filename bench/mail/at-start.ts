/**
 * `npx node bench/mail/at-start.ts` (after `npm run build`): the time from starting the app until a message that waits in the
 * mailbox is on screen, with no other member online. Three local relays answer; then one of them stalls.
 */
import '../set-up.ts';
import { type AppDriver, AppLauncher } from '../../e2e/app/electron-app.ts';
import { Cluster } from '../../e2e/processes/cluster.ts';
import { leaves } from '../../e2e/processes/fixtures/mailbox.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { must } from '../../shared/util/assert.ts';
import { percentilesOf } from '../measure.ts';
import { untilBothHaveMailKeys } from './mail-keys.ts';

const STARTS = 3;
const AUTHOR = 11;

const relays = await Promise.all([startTestRelay(), startTestRelay(), startTestRelay()]);
const mailbox = relays.flatMap(({ url }) => ['--mailbox', url]);
const launcher = new AppLauncher();
const cluster = new Cluster(mailbox);
try {
  await meetOnce();
  await measure('all relays answer', false);
  await measure('one relay stalls', true);
} finally {
  await Promise.all([launcher.close(), cluster.close(), ...relays.map(({ close }) => close())]);
}

function openReader(args: readonly string[] = []): Promise<AppDriver> {
  const listen = ['--host', '127.0.0.1', '--port', '0'];
  return launcher.open({
    data: `${launcher.folder}/reader`,
    args: [...listen, ...mailbox, ...args],
  });
}

async function meetOnce(): Promise<void> {
  const author = await cluster.startPeer(AUTHOR);
  const app = await openReader(['--id', '10', '--name', 'Ben', '--invite', await author.invite()]);
  await app.untilOpen();
  await untilBothHaveMailKeys(cluster);
  await app.closeWindow();
  await author.quit();
}

async function measure(what: string, stall: boolean): Promise<void> {
  const { faults } = must(relays[0], 'there are three');
  const times: number[] = [];
  for (let n = 0; n < STARTS; n++) {
    const text = `${what}, ${n}.`;
    await leaves(await cluster.startPeer(AUTHOR), text);
    faults.stall = stall;
    const begun = performance.now();
    const app = await openReader();
    await app.conversation.getByText(text).waitFor();
    times.push(performance.now() - begun);
    faults.stall = false;
    await app.closeWindow();
  }
  const { p50, p99 } = percentilesOf(times);
  console.log(`${what}: ${p50.toFixed(0)} ms, longest ${p99.toFixed(0)} ms`);
}
