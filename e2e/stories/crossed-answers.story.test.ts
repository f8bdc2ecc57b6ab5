/** One admin declines a guest while another, who is cut off from her, lets him in. */
import { beforeEach, expect, test } from 'vitest';
import { until, valueOf } from '../../main/peer/testing/peers.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { appoint } from '../../main/user/people/testing/people.ts';
import { sleep } from '../../main/util/clock.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { letPass } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { OFFICE } from '../host/networks.ts';
import { startServices } from '../year/services.ts';
import { carry, goHome, openLaptops, pasteLink, sayYes } from './laptops.ts';

const LONG_MS = 180_000;

beforeEach(startServices);

test.each([
  ['over a connection', 'stays'],
  ['over a connection', 'comes back'],
  ['by mail', 'stays'],
  ['by mail', 'comes back'],
])('%s, a guest who has heard the no and %s is let in', async (way, guest) => {
  const [ada, ben, gus] = await openLaptops('Ada', 'Ben', 'Gus');
  await meet('Club', ada, ben);
  await appoint(ada, ben, 'Club');
  if (way === 'by mail') {
    await sayYes('Club', ada, ben);
    goHome([gus], { blocksUdp: true });
  }
  await ada.say('Club', 'Welcome');
  const terms = { until: 0, uses: 50, asks: true };
  const { key, link } = valueOf(await peerIn(ada, 'Club').membership.makeInvite(terms));
  await sleep(5_000);
  await pasteLink(gus, link);
  for (const app of [ada, ben])
    await until(() => expect(app.status('Club').applicants).toHaveLength(1), LONG_MS);
  const applicants = ada.status('Club').applicants.map((one) => one.key);
  const answer = async (app, isAccepted) =>
    valueOf(await peerIn(app, 'Club').approvals.answerApplicants({ applicants, isAccepted }));

  carry(ben, 'offline');
  await answer(ben, true);
  await ben.kill();
  await answer(ada, false);
  await until(() => expect(gus.manager.list()[0].phase.approval).toBe('declined'), LONG_MS);
  if (guest === 'comes back') await gus.kill();
  carry(ben, OFFICE);
  await ben.start();
  const usesAtAda = () =>
    peerIn(ada, 'Club')
      .membership.invites()
      .find((one) => one.key === key).used;
  await until(() => expect(usesAtAda()).toBe(1), LONG_MS);
  if (guest === 'comes back') {
    await sleep(60_000);
    if (way === 'by mail') for (const app of [ada, ben]) await app.quit();
    letPass(DAY_MS);
    await gus.start();
  }
  await until(() => expect(gus.texts('Club')).toContain('Welcome'), LONG_MS);
});
