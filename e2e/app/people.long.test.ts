/** One person in all groups: a laptop and three phones, with a club, a committee, a choir and a chat of two. All goes by mail. */
import type { Locator } from '@playwright/test';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-test.ts';
import { openWeek } from './week.ts';

const PHOTO = fileURLToPath(new URL('../../docs/phone-light.png', import.meta.url));
const { lost, received, sent, standing } = t.contacts;

const button = ({ page }: AppDriver, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true }).last();
const checkbox = ({ page }: AppDriver, start: string): Locator =>
  page.getByRole('checkbox', { name: new RegExp(`^${start}`) });
const reads = ({ page }: AppDriver, text: string) =>
  page.getByText(text).filter({ visible: true }).first().waitFor();
const seat = ({ conversation }: AppDriver): Locator => conversation.locator('.seat');

/** Taps each target, and returns how many taps that took. A string after a target names a screenshot of what it has opened. */
async function taps(app: AppDriver, ...steps: readonly (Locator | string)[]): Promise<number> {
  for (const [at, step] of steps.entries()) {
    if (typeof step !== 'string') await step.click();
    else {
      await steps[at + 1]?.waitFor();
      await app.saveScreenshots(step);
    }
  }
  return steps.filter((step) => typeof step !== 'string').length;
}

/** A phone shows the group list in place of the conversation. */
async function showList(app: AppDriver): Promise<void> {
  const list = app.page.getByRole('navigation', { name: t.groups.title });
  if (!(await list.isVisible())) await button(app, new RegExp(`^${t.groups.title}`)).click();
}

async function show(app: AppDriver, group: string): Promise<void> {
  await showList(app);
  await app.group(group).first().click();
  await app.page.getByRole('banner').getByText(group).first().waitFor();
  await app.untilOpen();
}

async function openStartCard(app: AppDriver, groupName: string): Promise<void> {
  await showList(app);
  await button(app, t.common.newGroup).click();
  await app.page.getByLabel(t.start.groupName).fill(groupName);
}

async function acceptInvitation(app: AppDriver, sender: string, group: string): Promise<void> {
  const card = app.page.getByRole('group', { name: received.title(sender, group) });
  expect(await card.innerText()).not.toMatch(/lockstep:|http/);
  expect(await taps(app, card.getByRole('button', { name: t.direct.accept }))).toBe(1);
  await app.page.getByRole('banner').getByText(group).first().waitFor();
  await app.untilOpen();
}

/** Waits until the proofs have arrived by which the app knows a contact as one person in that many groups. */
function knowsIn({ page }: AppDriver, name: string, groups: number) {
  const entries = async () =>
    (await page.evaluate(() => window.lockstep.getContacts({ to: null })))
      .filter((contact) => contact.name === name)
      .map(({ memberships }) => memberships.length);
  return expect.poll(entries).toEqual([groups]);
}

/** Starts the club with a task in it, and returns its invitation's URL. */
async function foundClub(ada: AppDriver): Promise<string> {
  const { composer, electron, page } = ada;
  await ada.openStartForm(t.start.start.door, t.start.groupName);
  await page.getByLabel(t.start.groupName).fill('Club');
  await button(ada, t.start.start.button).click();
  await composer.pressSequentially('/task');
  await page.keyboard.press('Enter');
  await page.getByLabel(t.lists.form.question).fill('Who books the hall?');
  await page.keyboard.press('Enter');
  await seat(ada).waitFor();
  await button(ada, t.header.invite).click();
  await page.getByRole('button', { name: t.invite.places.elsewhere.name }).click();
  await button(ada, t.invite.copy).click();
  await reads(ada, t.invite.copied);
  await page.keyboard.press('Escape');
  return (await electron.evaluate(({ clipboard }) => clipboard.readText())).split(/\s+(?=http)/)[1];
}

test.runIf(has('Linux'))(
  'people are found, added, renamed and brought back in all their groups',
  { timeout: 900_000 },
  async () => {
    const { joinInChromium, letPagesStartGroups, openLaptop } = await openWeek(launcher);
    await letPagesStartGroups();
    const ada = (await openLaptop()).app;
    const url = await foundClub(ada);
    const join = async (name: string) => (await joinInChromium(name, url, false)).app;
    const [ben, cleo] = [await join('Ben'), await join('Cleo')];
    await seat(cleo).waitFor();
    await seat(ben).click();
    await seat(ada).getByText('Ben').waitFor();

    // A committee: a tick for each and one tap. Cleo's invitation is taken back, and sent again.
    await openStartCard(ada, 'Committee');
    const start = button(ada, t.contacts.startWith(2));
    expect(
      await taps(ada, checkbox(ada, 'Ben'), checkbox(ada, 'Cleo'), 'start-desktop', start),
    ).toBe(3);
    await reads(ben, received.title('Ada', 'Committee'));
    await ben.saveScreenshots('invitation-banner-phone');
    await acceptInvitation(ben, 'Ada', 'Committee');
    await showList(cleo);
    await reads(cleo, received.title('Ada', 'Committee'));
    await cleo.saveScreenshots('invitation-list-phone');
    await taps(ada, 'not-joined-desktop', button(ada, sent.takeBack('Cleo')));
    await button(cleo, t.direct.accept).waitFor({ state: 'detached' });
    await button(ada, t.header.invite).click();
    expect(
      await taps(ada, checkbox(ada, 'Cleo'), 'invite-desktop', button(ada, t.contacts.add(1))),
    ).toBe(2);
    await ada.page.getByRole('dialog').getByText(sent.notJoined).waitFor();
    await ada.page.keyboard.press('Escape');
    await acceptInvitation(cleo, 'Ada', 'Committee');

    // A phone starts a group, too. Ada is no admin there.
    for (const name of ['Ada', 'Ben']) await knowsIn(cleo, name, 2);
    await openStartCard(cleo, 'Choir');
    await taps(
      cleo,
      checkbox(cleo, 'Ada'),
      checkbox(cleo, 'Ben'),
      'start-phone',
      button(cleo, t.contacts.startWith(2)),
    );
    await reads(ada, received.title('Cleo', 'Choir'));
    await ada.saveScreenshots('invitation-list-desktop');
    for (const app of [ada, ben]) await acceptInvitation(app, 'Cleo', 'Choir');

    // The search lists Ben once, and opens the chat of two.
    await knowsIn(ada, 'Ben', 3);
    const search = ada.page.getByRole('searchbox', { name: t.allGroups.search });
    await search.fill('be');
    const hits = ada.page.getByRole('navigation').getByRole('list', { name: t.people.title });
    expect(await taps(ada, 'search-desktop', hits.getByRole('button'))).toBe(1);
    await reads(ada, t.direct.empty.title('Ben'));
    await search.fill('');
    await taps(ben, button(ben, t.direct.show), button(ben, t.direct.accept));
    await ben.untilOpen();
    await ben.composer.fill('Just between us');
    await button(ben, t.composer.send).click();
    await ada.conversation.getByText('Just between us').waitFor();

    // One profile reaches the groups and the chat.
    await taps(
      ada,
      button(ada, t.settings.title),
      'settings-desktop',
      button(ada, `Ada ${t.profile.about}`),
    );
    await button(ada, t.pictures.add).waitFor();
    await ada.page.getByRole('dialog').locator('[type=file]').setInputFiles(PHOTO);
    await taps(ada, button(ada, t.common.save));
    await button(ada, t.pictures.remove).waitFor();
    await button(ada, t.pictures.changeName).click();
    await ada.page.getByLabel(t.renaming.self.label, { exact: true }).fill('Adele');
    await button(ada, t.common.save).click();
    await ada.page.getByRole('dialog', { name: 'Adele' }).locator('.avatar img').waitFor();
    await ada.saveScreenshots('profile-desktop');
    await ada.page.keyboard.press('Escape');
    await ben.page.getByRole('banner').getByText('Adele').waitFor();
    await ben.page.getByRole('banner').locator('.avatar img').waitFor();
    for (const group of ['Committee', 'Choir', 'Club']) {
      await show(cleo, group);
      await cleo.conversation.getByText(t.rows.memberName('', 'Adele')).waitFor();
    }

    // Ben's phone is lost, and stays on. He joins the club under another name.
    await show(ben, 'Committee');
    const benny = await join('Benny');
    await seat(benny).waitFor();
    await show(ada, 'Club');
    const confirmed = await taps(
      ada,
      button(ada, 'Benny'),
      'card-desktop',
      button(ada, lost.comeBack.open),
      'who-desktop',
      ada.page.getByRole('dialog').getByRole('button', { name: /^Ben\b/ }),
    );
    for (const group of ['Club', 'Committee', 'Choir'])
      expect(await checkbox(ada, standing.as(group, 'Ben')).isChecked()).toBe(group !== 'Choir');
    await reads(ada, lost.told);
    expect(
      confirmed + (await taps(ada, 'confirm-desktop', button(ada, lost.comeBack.confirm))),
    ).toBe(4);
    await reads(ada, sent.returnsAs('Ben'));
    await ada.saveScreenshots('under-way-desktop');
    await show(ada, 'Committee');
    await ada.say('After the loss');

    await reads(benny, received.back.title('Adele', 'Ben'));
    // The two invitations arrive one by one, in any order.
    const offer = (...groups) => benny.page.getByText(received.back.body(groups, 'Adele', 'Club'));
    await offer('Club', 'Committee').or(offer('Committee', 'Club')).last().waitFor();
    expect(await taps(benny, 'come-back-phone', button(benny, received.back.yes))).toBe(1);
    await reads(benny, t.rows.replaced('Adele', 'Ben'));
    await benny.conversation.locator('.seat[aria-pressed=true]').waitFor();
    expect((await seat(cleo).locator('.seat-person bdi').innerText()).trim()).toBe('Ben');
    await benny.saveScreenshots('back-phone');
    await show(benny, 'Committee');
    await benny.conversation.getByText('After the loss').waitFor();
    expect(await ben.page.getByText('After the loss').count()).toBe(0);
    expect(await benny.page.getByText('Just between us').count()).toBe(0);
    await show(ada, 'Ben');
    await button(ada, t.direct.replaced.write).waitFor();

    // Cleo decides for the choir.
    await reads(cleo, lost.warning('Adele', 'Ben', 'Choir'));
    await taps(cleo, 'warning-phone', button(cleo, lost.review));
    expect(await checkbox(cleo, standing.as('Choir', 'Ben')).isChecked()).toBe(true);
    await taps(cleo, 'lock-out-phone', button(cleo, lost.lockOut.confirm));
    await button(cleo, lost.review).waitFor({ state: 'detached' });

    // A removal offers the same groups.
    await show(ada, 'Club');
    await taps(ada, button(ada, 'Cleo'), button(ada, t.person.remove));
    for (const group of ['Club', 'Committee'])
      expect(await checkbox(ada, standing.as(group, 'Cleo')).isChecked()).toBe(group === 'Club');
    await ada.saveScreenshots('removal-desktop');

    // The only admin's laptop is lost.
    await ada.kill();
    await button(cleo, t.common.more).click();
    await cleo.page.getByRole('menuitem', { name: t.groupInfo.title, exact: true }).click();
    await button(cleo, 'Adele').click();
    expect(
      await taps(
        cleo,
        'admin-card-phone',
        button(cleo, lost.onlyAdmin.open),
        'only-admin-phone',
        button(cleo, lost.onlyAdmin.start),
        'same-people-phone',
        button(cleo, t.contacts.startWith(1)),
      ),
    ).toBe(3);
    await reads(benny, received.title('Cleo', 'Club'));
  },
);
