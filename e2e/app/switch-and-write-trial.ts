/**
 * `npx node e2e/app/switch-and-write-trial.ts [ROUNDS] [WAYS]` (after `npm run build`): in Chromium, throttled six times, goes to another
 * conversation and sends a text at once, by each way whose name matches the pattern WAYS. Each text must reach the new conversation only.
 * A browser has no palette and no shortcuts.
 */
import { startVitest } from 'vitest/node';
import { root } from '../../scripts/lib/paths.mjs';
import type { LockstepBridge } from '../../shared/ipc/requests.ts';
import { WINDOW_POLL } from '../setup/poll.ts';

declare const lockstep: LockstepBridge;

// The helpers for apps and browsers work only inside a test.
if (process.env['VITEST'] === undefined) {
  const [rounds = '50', ways = ''] = process.argv.slice(2);
  const vitest = await startVitest('test', [], {
    root,
    config: false,
    watch: false,
    env: { ROUNDS: rounds, WAYS: ways },
    testTimeout: 120_000 * (1 + Number(rounds)),
    expect: { poll: WINDOW_POLL },
    disableConsoleIntercept: true,
    include: ['e2e/app/switch-and-write-trial.ts'],
  });
  await vitest.close();
} else await defineTest(Number(process.env['ROUNDS']), new RegExp(process.env['WAYS'] ?? ''));

/** Runs in the page: the places of all groups that have this text, among their newest messages. */
async function placesOf(text: string) {
  const places = [];
  for (const { name, ref } of (await lockstep.getApp({})).groups) {
    const { conversation, pending } = await lockstep.getSnapshot({ group: ref });
    const answers = [];
    for (const { id: message } of conversation.rows.filter(({ replyCount }) => replyCount)) {
      const thread = await lockstep.loadRows({ group: ref, thread: message, from: 1, limit: 500 });
      answers.push(...thread.filter(({ staysInThread }) => staysInThread));
    }
    const all = [
      ...conversation.rows,
      ...answers,
      ...pending.map((one) => ({ ...one, ...one.payload })),
    ];
    for (const { thread, topic } of all.filter((one) => one.text === text))
      places.push({ name, isInTopic: topic !== undefined, isInThread: thread !== undefined });
  }
  return places;
}

/** Runs in the page. */
async function join(inviteLink: string): Promise<void> {
  const { proposed } = (await lockstep.getApp({})).start;
  const form = { ...proposed, name: 'Ben', seed: '', code: '', inviteLink };
  const joined = await lockstep.joinGroup(form);
  if (!joined.ok) throw new Error(joined.error.message);
}

/** Runs in the page: gives each group a text to search for, and the club a topic. Answers the groups' refs by their names. */
async function furnish() {
  const { groups } = await lockstep.getApp({});
  const refs = Object.fromEntries(groups.map(({ name, ref }) => [name, ref]));
  for (const { name, ref: group } of groups)
    await lockstep.sendText({ group, text: `Landmark beside ${name}`, replyTo: null });
  await lockstep.getOrCreateTopic({ group: refs['Club'], name: 'Trip' });
  return refs;
}

/** Ben's phone, in Ada's club and in her choir. */
async function openScene() {
  const { expect, onTestFinished } = await import('vitest');
  const { TestApp } = await import('../../main/user/devices/testing/apps.ts');
  const { meet, peerIn } = await import('../../main/user/direct/testing/chats.ts');
  const { MailServerProvider } = await import('../../main/groups/mailbox/mail-server-provider.ts');
  const { linkOf, SILENT, valueOf } = await import('../../main/peer/testing/peers.ts');
  const { startTestRelay } = await import('../../main/server/testing/test-relay.ts');
  const { invitationPageUrl } = await import('../../shared/invites/link.ts');
  const { joinOnSite, serveSite } = await import('./browser-peer.ts');
  const { launcher } = await import('./launcher-per-file.ts');
  const { close, url } = await startTestRelay();
  const mailbox = new MailServerProvider({ allowed: [url], candidates: [], logger: SILENT });
  onTestFinished(async () => {
    (await mailbox.relays()).close();
    await close();
  });
  const ada = await TestApp.open('Ada', { mailbox });
  for (const name of ['Club', 'Choir']) {
    await meet(name, ada);
    valueOf(await peerIn(ada, name).mailbox.servers.chooseRelays({ relays: [url] }));
    await expect.poll(() => ada.status(name).mailbox?.state).toBe('on');
  }
  const site = await serveSite(launcher, null);
  const link = await linkOf(peerIn(ada, 'Club'));
  const phone = await joinOnSite(launcher, invitationPageUrl(site.url, link));
  await phone.app.page.evaluate(join, await linkOf(peerIn(ada, 'Choir')));
  await phone.app.page.locator('.header-title', { hasText: 'Choir' }).waitFor();
  await phone.app.untilOpen();
  return { ada, phone, refs: await phone.app.page.evaluate(furnish) };
}

/** Each way prepares its round, and answers how to switch and where the text must arrive. */
function waysOf({ phone: { app }, refs }: Awaited<ReturnType<typeof openScene>>) {
  const { page } = app;
  const press = (selector: string) => page.locator(selector).last().dispatchEvent('click');
  const title = (name: string) => page.locator('.header-title', { hasText: name }).waitFor();
  async function visit(name: string): Promise<void> {
    if ((await page.locator('.thread').count()) > 0) await press('.thread-head button');
    await page.evaluate((group) => lockstep.selectGroup({ group }), refs[name]);
    await title(name);
    await app.conversation.waitFor();
  }
  /** The group that is not on screen. */
  const other = async () =>
    (await page.locator('.header-title').textContent()) === 'Club' ? 'Choir' : 'Club';
  async function list(query: string): Promise<void> {
    await press('.back-button');
    await page.locator('.groups input').fill(query);
  }
  async function thread(): Promise<void> {
    await visit('Club');
    await page.evaluate(async (group) => {
      const root = await lockstep.sendText({ group, text: 'Who drives?', replyTo: null });
      await lockstep.sendText({ group, text: 'Not me', replyTo: root.value });
    }, refs.Club);
  }
  async function person() {
    await visit('Club');
    await list('Ada');
    return { by: page.locator('.contact-hits .group'), name: 'Ada' };
  }
  return {
    async 'group list'() {
      const name = await other();
      await list('');
      return { by: page.locator(`.groups [data-ref="${refs[name]}"] .group-name`), name };
    },
    async 'search hit'() {
      const name = await other();
      await list(`Landmark ${name}`);
      return { by: page.locator('.listed', { hasText: `beside ${name}` }), name };
    },
    async notification() {
      const name = await other();
      return { by: `#group=${refs[name]}`, name };
    },
    async topic(round: number) {
      if (round === 0) await visit('Club');
      const isInTopic = round % 2 === 0;
      return { by: page.locator('.topic').nth(Number(isInTopic)), name: 'Club', isInTopic };
    },
    async thread(round: number) {
      if (round === 0)
        await page.evaluate((group) => lockstep.selectTopic({ group, topic: null }), refs.Club);
      await thread();
      return { by: page.locator('.replies-button').last(), name: 'Club', isInThread: true };
    },
    async 'back gesture'() {
      await thread();
      await press('.replies-button');
      await page.locator('.thread .list-slot').first().waitFor();
      return { by: 'back', name: 'Club' };
    },
    async 'person without a chat'() {
      await visit('Club');
      await page.evaluate(async () => {
        for (const { isDirect, ref } of (await lockstep.getApp({})).groups)
          if (isDirect) await lockstep.leaveGroup({ group: ref });
      });
      return person();
    },
    'person with a chat': person,
  };
}

async function defineTest(rounds: number, wanted: RegExp): Promise<void> {
  const { expect, test } = await import('vitest');
  await import('./launcher-per-file.ts');
  await import('../../main/user/devices/testing/apps.ts');
  const { switchAndWrite, throttle } = await import('./switch-and-write.ts');

  test('no text reaches the conversation that was left', async () => {
    const scene = await openScene();
    const { ada, phone } = scene;
    const { page } = phone.app;
    const forClub: string[] = [];
    const endThrottling = await throttle(phone);
    for (const [way, prepare] of Object.entries(waysOf(scene))) {
      if (!wanted.test(way)) continue;
      for (let round = 0; round < rounds; round++) {
        const text = `By ${way}, number ${round + 1}`;
        const { by, ...place } = await prepare(round);
        await switchAndWrite(phone, by, text);
        await expect
          .poll(() => page.evaluate(placesOf, text), { message: text })
          .toEqual([{ isInTopic: false, isInThread: false, ...place }]);
        await page.locator('[role=log], .thread-list').last().waitFor();
        if (place.name === 'Club') forClub.push(text);
      }
      console.log(`${way}: ${rounds} texts reached the new conversation, and no other`);
    }
    await endThrottling();
    const atAda = () => ada.texts('Club').filter((text) => text.startsWith('By '));
    await expect.poll(atAda).toEqual(forClub);
    await page.goto('about:blank');
  });
}
