/** Five days of a choir: one laptop that is open in the evenings, and four phones. Mia's and Dev's never get a connection to it. */
import { expect, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { t } from '../../shared/i18n/texts.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { launcher } from './launcher-per-test.ts';
import { openWeek } from './week.ts';

const DESCRIPTION = 'We sing on Tuesdays in the old school.';
const PIN = 'The concert is on 12 June.';
const HELLO = 'Welcome, everybody!';
const POLL = 'Which evening for the extra rehearsal?';
const SCORE = Buffer.from(`%PDF-1.7\n${'la '.repeat(30_000)}`);
const JOINED = 'Ben, Cleo and Mia joined';
const WORDINGS_MAX = 14;

const button = ({ app }, name) => app.page.getByRole('button', { name, exact: true });

/** Ada starts the group, describes it, pins a message and invites people elsewhere. Returns what she copies. */
async function foundChoir(ada) {
  const { conversation, electron, page } = ada.app;
  await ada.app.openStartForm(t.start.start.door, t.start.groupName);
  await page.getByLabel(t.start.groupName).fill('Choir');
  await button(ada, t.start.start.button).click();
  await ada.app.say(HELLO);
  await ada.app.say(PIN);
  await conversation.getByRole('article').getByText(PIN).click({ button: 'right' });
  await page.getByRole('menuitem', { name: t.pins.pin }).click();
  await button(ada, t.common.more).click();
  await page.getByRole('menuitem', { name: t.groupInfo.title }).click();
  await button(ada, t.groupInfo.addDescription).click();
  await page.getByRole('textbox', { name: t.groupInfo.description }).fill(DESCRIPTION);
  await button(ada, t.common.save).click();
  await page.getByRole('dialog').getByText(t.groupInfo.editDescription).waitFor();
  await page.keyboard.press('Escape');
  await ada.look('1-founded');
  expect((await ada.textsOf('main'))[0]).not.toMatch(/\bid \d/);

  await button(ada, t.header.invite).first().click();
  await page.getByText(t.invite.thisComputer).waitFor();
  await ada.look('1-where');
  // No guest could use an invitation that was copied now.
  expect(await button(ada, t.invite.copy).count()).toBe(0);
  await page.getByRole('button', { name: t.invite.places.elsewhere.name }).click();
  await button(ada, t.invite.copy).click();
  for (const words of [t.invite.copied, t.invite.uses(50), t.mailbox.invite.trustWithIntro])
    await ada.reads(words);
  await ada.look('1-invite');
  await page.keyboard.press('Escape');
  return electron.evaluate(({ clipboard }) => clipboard.readText());
}

/** A guest joins while no member is on, and leaves a greeting. */
async function greet(guest, greeting, step, untilRung) {
  for (const text of [DESCRIPTION, HELLO, PIN, t.pins.pinned]) await guest.reads(text);
  await guest.look(`${step}-waiting`);
  if (guest.rings) {
    await guest.tap(english.notifications.accept);
    await expect.poll(() => guest.textsOf('.composer-hint')).toEqual([]);
  }
  await guest.say(greeting);
  await guest.hasTick('sent');
  await guest.look(`${step}-greeted`);
  // The push to the other guests follows the tick.
  await untilRung?.();
  await guest.close();
  return guest;
}

async function sendPollAndScore({ app }) {
  await app.composer.pressSequentially('/poll');
  await app.page.keyboard.press('Enter');
  await app.page.getByLabel(t.lists.form.question).fill(POLL);
  for (const [at, day] of ['Thursday', 'Friday'].entries())
    await app.page.getByLabel(t.lists.form.option(at + 1), { exact: true }).fill(day);
  await app.page.getByRole('dialog').getByRole('button', { name: t.lists.form.send }).click();
  await app.conversation.getByText(POLL).waitFor();
  const score = { name: 'score.pdf', mimeType: 'application/pdf', buffer: SCORE };
  await app.page.locator('input[type=file]').first().setInputFiles(score);
  await app.page.locator('.file-card').waitFor();
  await app.say('The score, @all');
  await app.conversation.getByText('The score').waitFor();
}

/** While a file loads, its line shows the progress in place of the size. */
function hasScore(phone) {
  return expect.poll(() => phone.textsOf('.file-size')).toContain(t.files.size(SCORE.length));
}

/** The phone is killed while it reads the file that its user has just sent. */
async function killDuringUpload(phone, caption) {
  const { page } = phone.app;
  const part = { name: 'alto.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7') };
  const stored = () => page.evaluate(async () => (await window.lockstep.getDraftFiles({}))[0]);
  await page.locator('input[type=file]').first().setInputFiles(part);
  await expect.poll(stored).toMatchObject({ isWhole: true });
  await page.evaluate(() => {
    Blob.prototype.arrayBuffer = () => new Promise(() => undefined);
  });
  await phone.say(caption);
  await expect.poll(stored).toHaveProperty('sending');
  await phone.close();
}

async function openChatWith(phone, name) {
  await button(phone, t.common.more).click();
  await phone.app.page.getByRole('menuitem', { name: t.groupInfo.title, exact: true }).click();
  await button(phone, name).click();
  await button(phone, t.direct.write(name)).click();
  await phone.app.page.getByRole('heading', { name: t.direct.empty.title(name) }).waitFor();
}

/** Waits until the mail and the score are in, since they move the poll away from under the finger. */
async function vote(phone, option) {
  await expect.poll(() => phone.textsOf('.header-words')).not.toContain(t.mailbox.fetching);
  await hasScore(phone);
  await phone.tap(option);
  await expect
    .poll(() => phone.textsOf('.seat[aria-pressed=true]'))
    .toEqual([expect.stringContaining(option)]);
}

test.runIf(has('Linux'))(
  'an organiser invites phones, and for five days every status is true',
  { timeout: 420_000 },
  async () => {
    const { joinInChromium, joinInWebKit, openLaptop, setClock, site, wordings } =
      await openWeek(launcher);

    setClock(1, 19);
    let ada = await openLaptop();
    const [sentence, url] = (await foundChoir(ada)).split(/\s+(?=http)/);
    expect(sentence).toBe(t.invite.toOpen('Choir', false, true));
    expect(url).toContain(site.url);
    await ada.app.closeUnasked();

    setClock(1, 21);
    const ben = await greet(await joinInChromium('Ben', url, true), 'Hello from Ben', 1);
    const ringsBen =
      (...names) =>
      () =>
        expect.poll(ben.rings).toEqual(names.map((name) => `${name} (guest): Hello from ${name}`));
    const cleo = await greet(
      await joinInChromium('Cleo', url, true),
      'Hello from Cleo',
      1,
      ringsBen('Cleo'),
    );
    const mia = await greet(
      await joinInWebKit('Mia', url),
      'Hello from Mia',
      1,
      ringsBen('Cleo', 'Mia'),
    );

    await ben.open();
    await ben.reads('Hello from Mia');
    await ben.say('Anybody here?');
    await ben.hasTick('sent');
    await ben.close();

    setClock(2, 19);
    ada = await openLaptop();
    for (const name of ['Ben', 'Cleo', 'Mia']) await ada.reads(`Hello from ${name}`);
    for (const { rings } of [ben, cleo]) await expect.poll(rings).toContain(t.joining.isIn);
    // Ben has posted his request again, and keeps his place.
    await ada.reads(JOINED);
    // The greetings keep the order in which the guests saw them.
    await expect
      .poll(() => ada.app.conversation.innerText())
      .toMatch(/from Ben.*from Cleo.*from Mia.*Anybody here/s);
    await sendPollAndScore(ada);
    await ada.hasTick('sent');
    // The first push is still unopened.
    for (const { rings } of [ben, cleo])
      await expect.poll(() => rings().join()).toContain('📎 The score');
    await ada.look('2-evening');
    await ada.app.closeUnasked();

    setClock(3, 8);
    await mia.open();
    await mia.reads('The score');
    await vote(mia, 'Friday');
    await mia.say('Who can give me a lift, @Ben?');
    await mia.hasTick('sent');
    await expect.poll(() => ben.rings().at(-1)).toBe('Mia: Who can give me a lift, @Ben?');
    await mia.look('3-asked');
    await mia.close();

    setClock(3, 12);
    await ben.open();
    await ben.reads('a lift');
    await ben.look('3-unread');
    // The greetings that Ben has read as a guest are not new.
    await expect
      .poll(() => ben.app.conversation.innerText())
      .toMatch(/Hello from Mia.*New.*Which evening/s);
    await vote(ben, 'Friday');
    await ben.say('I can');
    await ben.hasTick('sent');
    await openChatWith(ben, 'Cleo');
    await ben.say('Shall we get Ada flowers?');
    await ben.hasTick('sent');
    await ben.look('3-chat-of-two');
    // A guest rings the subscription that Ada's laptop knew last night.
    expect(ben.endpoints).toHaveLength(1);
    await ben.close();

    setClock(3, 19);
    ada = await openLaptop();
    await ada.reads('I can');
    await ada.reads(t.lists.votes(2));
    await ada.hasDelivery(t.delivery.readBy(2, 3));
    const lastSeen = async (name) =>
      (await ada.textsOf('[data-peer]')).find((row) => row.includes(name));
    await expect.poll(() => lastSeen('Mia')).toContain(t.people.lastSeen.today('8:'));
    await expect.poll(() => lastSeen('Ben')).toContain(t.people.lastSeen.today('12:'));
    await ada.look('3-evening');
    await ada.app.closeUnasked();

    setClock(4, 9);
    await cleo.open();
    await cleo.reads(t.direct.wantsToWrite('Ben'));
    await hasScore(cleo);
    await cleo.look('4-asked');
    await button(cleo, t.direct.show).first().click();
    await cleo.reads('flowers');
    await cleo.look('4-request');
    await button(cleo, t.direct.accept).click();
    await cleo.say('Yes, tulips');
    await cleo.hasTick('sent');
    await cleo.look('4-answered');
    await cleo.close();
    const dev = await greet(await joinInChromium('Dev', url, false), 'Hello from Dev', 4);

    setClock(4, 19);
    ada = await openLaptop();
    await ada.reads('Hello from Dev');
    await ben.open();
    await ben.reads('Yes, tulips');
    // An answer is no receipt, and Cleo can send none before Ben's phone has admitted her.
    await ben.hasTick('sent');
    await ben.look('4-tulips');
    await ben.close();
    await dev.open();
    for (const text of [POLL, PIN, t.lists.votes(2)]) await dev.reads(text);
    await hasScore(dev);
    await dev.look('4-admitted');
    await expect.poll(() => lastSeen('Dev')).toContain(t.people.lastSeen.justNow);
    await killDuringUpload(dev, 'The alto part');
    await dev.open();
    await ada.reads('The alto part');
    await dev.look('4-resumed');
    await dev.close();
    // Dev is the fifth person.
    const question = ada.app.page.getByText(t.recovery.soleAdmin.question).locator('..');
    await question.getByRole('button', { name: t.header.dismiss }).click();
    await question.waitFor({ state: 'detached' });
    await ada.look('4-evening');
    await ada.app.closeUnasked();

    setClock(5, 10);
    await mia.open();
    await mia.reads('Hello from Dev');
    await expect
      .poll(() => mia.textsOf('.row-delivery'))
      .toEqual([expect.stringMatching(/^Read by \d of 4$/)]);
    await hasScore(mia);
    await mia.look('5-read');
    await mia.close();

    await cleo.open();
    await cleo.hasTick('read');
    // Accepting a chat of two keeps the subscription that the absent members know.
    expect(cleo.endpoints).toHaveLength(1);
    await cleo.close();
    expect(wordings.size, [...wordings].join('\n')).toBeLessThanOrEqual(WORDINGS_MAX);
  },
);
