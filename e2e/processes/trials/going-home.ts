/**
 * Three apps meet in a lab, say yes to working from anywhere, go home behind three routers, and come back: `npx node
 * e2e/processes/trials/going-home.ts` (after `npm run build`; needs root, `ip` and `nft`). With `--older CHECKOUT` Cleo runs the app
 * of that built checkout, and with `--no-udp` her home blocks UDP; then only mail reaches her. `LOCKSTEP_SCREENSHOTS` names a folder.
 */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readOptions } from '../../../scripts/lib/options.mjs';
import { t } from '../../../shared/i18n/texts.ts';
import type { LockstepBridge } from '../../../shared/ipc/requests.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { must } from '../../../shared/util/assert.ts';
import type { AppDriver } from '../../app/electron-app.ts';
import { button } from '../../app/window-steps.ts';
import { inLab, type Lab, startLabGroup, statusOf, time, until, untilStatus } from './laptops.ts';

/** A global of the window. */
declare const lockstep: LockstepBridge;

const NUMBERS_BOUND_S = 15;
const [ADA, BEN, CLEO] = [1, 2, 3];

const { values } = readOptions({
  options: { older: { type: 'string' }, 'no-udp': { type: 'boolean', default: false } },
});
const isCleoByMail = values.older !== undefined || values['no-udp'];

interface Apps {
  readonly ada: AppDriver;
  readonly ben: AppDriver;
  readonly cleo: AppDriver;
}

await inLab(['router', 'router', values['no-udp'] ? 'no-udp' : 'router'], async (lab) => {
  const apps = {
    ada: await lab.open(ADA),
    ben: await lab.open(BEN),
    cleo: await lab.open(CLEO, values.older),
  };
  await meet(lab, apps);
  await leaveWithoutYes(lab, apps);
  await sayYes(lab, apps);
  await goHome(lab, apps);
  await sendFile(apps);
  await chatOfTwo(apps.ben, apps.cleo);
  await comeBack(lab, await killLeader(lab, apps));
});

async function meet({ internet }: Lab, { ada, ben, cleo }: Apps): Promise<void> {
  await startLabGroup(ada);
  for (const [name, guest] of Object.entries({ Ben: ben, Cleo: cleo })) {
    await button(guest, t.start.address.door).click();
    const address = guest.page.getByLabel(t.start.memberAddress, { exact: true });
    await address.fill(internet.labHostOf(ADA));
    await guest.page.getByLabel(t.start.name).fill(name);
    await button(guest, t.start.address.button).click();
    await button(ada, t.nearby.letIn).click();
    await guest.untilOpen();
  }
  await untilStatus('three voters', [ada, ben, cleo], isComplete);
  await ada.say('Welcome');
  await numbered('Welcome', ada, ben, cleo);
  await ada.page.getByText(t.reach.question).waitFor();
  await ada.saveScreenshots('question');
}

async function leaveWithoutYes({ internet }: Lab, { ada, ben, cleo }: Apps): Promise<void> {
  internet.carry(BEN, 'home');
  const reason = ben.page.getByText(t.reach.alone['other-network'](['Ada']));
  await time({ 'without a yes, Ben reads why he is alone': reason.first().waitFor() });
  await ben.saveScreenshots('alone-without-yes');
  internet.carry(BEN, 'lab');
  await untilStatus('Ben is back', [ada, ben, cleo], isComplete);
}

async function sayYes({ internet }: Lab, { ada, ben, cleo }: Apps): Promise<void> {
  assert.deepEqual(internet.contactedFromLab(), [], 'packets have left the lab before the yes');
  const before = await statusOf(ada);
  await button(ada, t.reach.yes).click();
  const hasMail = ({ mailbox }: PeerStatus): boolean =>
    mailbox?.state === 'on' && mailbox.unreachable.length === 0;
  const followers = values.older === undefined ? [ada, ben, cleo] : [ada, ben];
  for (const member of followers.slice(1)) await button(member, t.reach.consent.yes).click();
  await time({
    'the yes, until all have the mailbox': untilStatus('mail', [ada, ben, cleo], hasMail),
    'the yes, until the apps are in the DHT': untilStatus(
      'the DHT',
      followers,
      ({ natTraversal }) => natTraversal === 'on',
    ),
  });
  assert.notDeepEqual(internet.contactedFromLab(), [], 'the router records nothing');
  assert.deepEqual((await statusOf(ada))?.epoch, before?.epoch, 'the yes has caused an election');
  await ben.saveScreenshots('row');
}

async function goHome({ internet }: Lab, { ada, ben, cleo }: Apps): Promise<void> {
  for (const id of [ADA, BEN, CLEO]) internet.carry(id, 'home');
  const text = 'I am at home';
  const connected = isCleoByMail ? [ada, ben] : [ada, ben, cleo];
  const isLed = ({ established, indirectConnections }: PeerStatus): boolean =>
    established && indirectConnections.length === connected.length - 1;
  const [seconds] = await Promise.all([
    time({
      'at home, until all are connected and have a leader': untilStatus('far', connected, isLed),
      'at home, until a text has its number': numbered(text, ...connected),
    }),
    isCleoByMail && time({ 'at home, until Cleo has that number': numbered(text, cleo) }),
    ben.say(text),
  ]);
  if (seconds > NUMBERS_BOUND_S) {
    console.log(`FAILED: the bound is ${NUMBERS_BOUND_S} s`);
    process.exitCode = 1;
  }
  await cleo.say('So am I');
  await time({ 'a text of Cleo has its number everywhere': numbered('So am I', ada, ben, cleo) });
  await ben.saveScreenshots('panel-at-home');
  if (isCleoByMail) await cleo.saveScreenshots('panel-mail-only');
}

async function sendFile({ ada, ben, cleo }: Apps): Promise<void> {
  const file = { name: 'data.zip', mimeType: 'application/zip', buffer: randomBytes(300_000) };
  await ada.page.locator('input[type=file]').setInputFiles(file);
  await ada.page.getByText(file.name).first().waitFor();
  await ada.say('The data');
  const arrival = async (app: AppDriver): Promise<void> => {
    await numbered('The data', app);
    const row = app.conversation.locator('[data-message]').filter({ hasText: 'The data' });
    const message = must(await row.getAttribute('data-message'), 'a row has an id');
    const read = (): Promise<number[] | null> =>
      app.page.evaluate(async (id) => {
        const group = (await lockstep.getApp({})).selected ?? '';
        await lockstep.setDownloadRequested({ group, message: id, isOn: true });
        const end = { group, message: id, at: 299_990, length: 10 };
        const bytes = await lockstep.readFilePart(end);
        return bytes && [...bytes];
      }, message);
    await until('the file', async () => (await read()) !== null);
    assert.deepEqual(await read(), [...file.buffer.subarray(-10)]);
  };
  await time({ 'a file is with Ben': arrival(ben), 'a file is with Cleo': arrival(cleo) });
}

async function chatOfTwo(ben: AppDriver, cleo: AppDriver): Promise<void> {
  await button(ben, 'Cleo').last().click();
  await button(ben, t.direct.write('Cleo')).click();
  await ben.page.getByRole('heading', { name: t.direct.empty.title('Cleo') }).waitFor();
  await ben.say('Just between us');
  await time({ 'Cleo is invited to a chat of two': button(cleo, t.direct.show).click() });
  await button(cleo, t.direct.accept).click();
  await time({ 'she accepts, until she is in it': numbered('Just between us', cleo) });
  await cleo.say('Not a word');
  await time({ 'her answer is with Ben': shown('Not a word', ben) });
  for (const app of [ben, cleo]) {
    await app.group('Lab').click();
    await shown('So am I', app);
  }
}

/** Resolves once Ada's app runs again. */
async function killLeader({ open }: Lab, { ada, ben, cleo }: Apps): Promise<Apps> {
  await untilStatus(
    'Ada leads',
    [ada],
    ({ established, id, leader }) => established && leader === id,
  );
  await ada.kill();
  const text = 'Ada is gone';
  await Promise.all([
    time({
      'the leader is killed, until Cleo has a text of Ben': shown(text, cleo),
      ...(!isCleoByMail && { 'and until it has its number': numbered(text, ben, cleo) }),
    }),
    ben.say(text),
  ]);
  await ben.saveScreenshots('panel-leader-killed');
  const again = await open(ADA);
  await time({ 'Ada starts again, until she has its number': numbered(text, again) });
  return { ada: again, ben, cleo };
}

async function comeBack({ internet }: Lab, { ada, ben, cleo }: Apps): Promise<void> {
  for (const id of [ADA, BEN, CLEO]) internet.carry(id, 'lab');
  const apps = [ada, ben, cleo];
  await Promise.all([
    time({ 'back in the lab, until a text has its number': numbered('Good morning', ...apps) }),
    cleo.say('Good morning'),
  ]);
  await untilStatus('three voters again', apps, isComplete);
  const texts = ['Welcome', 'I am at home', 'So am I', 'The data', 'Ada is gone', 'Good morning'];
  for (const app of apps) assert.deepEqual(await app.messages('final'), texts);
  await ada.saveScreenshots('back-in-the-lab');
}

function isComplete({ established, peers, voterSets }: PeerStatus): boolean {
  const hasAllVotes = voterSets.length === 1 && voterSets[0]?.length === 3;
  return established && hasAllVotes && peers.filter(({ connected }) => connected).length === 2;
}

function shown(text: string, app: AppDriver): Promise<void> {
  return app.conversation.getByText(text).waitFor();
}

function numbered(text: string, ...apps: readonly AppDriver[]): Promise<unknown> {
  return Promise.all(
    apps.map(({ conversation }) => conversation.locator('[data-seq]').getByText(text).waitFor()),
  );
}
