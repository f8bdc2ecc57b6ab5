/** An event among three phones that are never open together. Ada is in Berlin, Ben in Tokyo, and Mia has WebKit. */
import ICAL from 'ical.js';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { t } from '../../shared/i18n/texts.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { axeViolations } from './axe.ts';
import { launcher } from './launcher-per-test.ts';
import { scanCode } from './phone.ts';
import { openWeek } from './week.ts';

const TITLE = 'Canoe tour';
const PLACE = 'Boathouse; Lake Road 12, Berlin';
/** Summer time begins in between. */
const [SATURDAY, SUNDAY] = ['2099-03-28', '2099-03-29'];
const SEAT_IS_YOURS = t.rows.personal['seat-notice'];
const { answers, form } = t.events;

const fill = ({ app }, label, value) => app.page.getByLabel(label, { exact: true }).fill(value);
const submit = ({ app }) => app.page.locator('dialog [type=submit]').click();

async function choose({ app }, menu, name) {
  await app.page.getByRole('button', { name: menu, exact: true }).click();
  await app.page.getByRole('menuitem', { name, exact: true }).click();
}

async function setZone({ app: { page } }, timezoneId) {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setTimezoneOverride', { timezoneId });
}

/** Only a text has a tick, which shows that everything before it is posted too. */
async function leave(phone, text) {
  await phone.say(text);
  await expect
    .poll(() => phone.textsOf('article:has(.tick[data-tick=sent]) .text'))
    .toContain(text);
  await phone.close();
}

/** Waits until these people are on *Going*, and that is final. */
async function hasGoing(phone, names) {
  await expect.poll(() => phone.textsOf('.seats li:first-child .seat-person bdi')).toEqual(names);
  await expect.poll(() => phone.textsOf('.seats-so-far')).toEqual([]);
}

/** Returns the invitation. */
async function foundClub(ada) {
  const { page } = ada.app;
  await ada.app.openStartForm(t.start.start.door, t.start.groupName);
  await page.getByLabel(t.start.groupName).fill('Paddlers');
  await page.getByLabel(t.start.name).fill('Ada');
  await ada.tap(t.start.start.button);
  await ada.app.untilOpen();
  await choose(ada, t.common.more, t.invite.title);
  await ada.tap(t.invite.create);
  await page.getByText(t.phones.showCode).click();
  const invitation = await scanCode(ada.app);
  await page.keyboard.press('Escape');
  return invitation;
}

async function createEvent(ada) {
  await choose(ada, t.touch.attach, t.touch.creates.event);
  await fill(ada, form.title, TITLE);
  await fill(ada, form.start.date, SATURDAY);
  await fill(ada, form.start.time, '10:00');
  await fill(ada, form.place, PLACE);
  await fill(ada, t.lists.form.seats, '1');
  await ada.app.page.getByLabel(form.end.time).pressSequentially('9');
  await submit(ada);
  await ada.reads(form.incomplete);
  await fill(ada, form.end.time, '09:00');
  await submit(ada);
  await ada.reads(form.noEndDate);
  expect(await axeViolations(ada.app)).toEqual([]);
  await fill(ada, form.end.time, '12:00');
  await submit(ada);
  await ada.reads(answers.maybe);
}

function eventIn(text) {
  const event = new ICAL.Event(ICAL.Component.fromString(text).getFirstSubcomponent('vevent'));
  const { location, sequence, startDate, summary, uid } = event;
  return { location, sequence, start: String(startDate), summary, uid };
}

async function downloadEvent(phone) {
  await phone.app.electron.evaluate(({ session }, folder) => {
    session.defaultSession.once('will-download', (_, item) =>
      item.setSavePath(`${folder}/${item.getFilename()}`),
    );
  }, launcher.folder);
  await phone.tap(t.events.addToCalendar);
  const read = () => readFileSync(join(launcher.folder, `${TITLE}.ics`), 'utf8');
  await expect.poll(read).toContain('END:VCALENDAR');
  return eventIn(read());
}

/** WebDriver has no downloads, so this takes the file as the page hands it to the browser. */
async function interceptEvent(phone) {
  await phone.evaluate(() => {
    const createUrl = URL.createObjectURL.bind(URL);
    HTMLAnchorElement.prototype.click = () => undefined;
    URL.createObjectURL = (file) => createUrl((window.saved = file));
  });
  await phone.tap(t.events.addToCalendar);
  await expect.poll(() => phone.evaluate(() => window.saved?.type)).toBe('text/calendar');
  return eventIn(await phone.evaluate(() => window.saved.text()));
}

test.runIf(has('Linux'))(
  'a freed seat rings once, and a moved event keeps its place in the calendar',
  { timeout: 900_000 },
  async () => {
    const { joinInChromium, joinInWebKit, openFounderPhone, setClock } = await openWeek(launcher);
    let hour = 6;
    const visit = async (phone) => {
      setClock(1, (hour += 1));
      await phone.open();
      // WebKitGTK keeps no history, so it reads all its mail at every start.
      await expect.poll(() => phone.textsOf('article'), { timeout: 90_000 }).not.toEqual([]);
    };
    setClock(1, hour);
    const ada = await openFounderPhone();
    await setZone(ada, 'Europe/Berlin');
    const invitation = await foundClub(ada);
    await ada.close();

    const mia = await joinInWebKit('Mia', invitation);
    await mia.say('Mia here');
    await mia.hasTick('sent');
    await mia.close();
    const ben = await joinInChromium('Ben', invitation, false);
    await setZone(ben, 'Asia/Tokyo');
    await ben.tap(english.notifications.accept);
    await expect.poll(() => ben.textsOf('.composer-hint')).toEqual([]);
    await ben.say('Ben here');
    await ben.hasTick('sent');
    await ben.close();
    const ringsWith = (words) => ben.rings().filter((ring) => ring.includes(words));

    await visit(ada);
    for (const text of ['Mia here', 'Ben here']) await ada.reads(text);
    await expect.poll(ben.rings).toContain(t.joining.isIn);
    await createEvent(ada);
    await leave(ada, 'Who comes?');

    await visit(mia);
    await mia.reads('Who comes?');
    await mia.tap(answers.going);
    await mia.reads(t.lists.soFar(t.lists.seated));
    await mia.look('event-seated');
    await leave(mia, 'Me');

    await visit(ben);
    await ben.reads(t.lists.seats(1, 1));
    await ben.tap(answers.going);
    await ben.reads(t.lists.soFar(t.lists.waits(1)));
    const first = await downloadEvent(ben);
    expect(first).toMatchObject({
      summary: TITLE,
      location: PLACE,
      sequence: 0,
      start: `${SATURDAY}T09:00:00Z`,
    });
    await leave(ben, 'Me too');

    await visit(mia);
    await mia.reads('Me too');
    await mia.tap(answers.declined);
    await leave(mia, 'Sorry');

    await visit(ada);
    await hasGoing(ada, ['Ben']);
    await ada.reads(t.rows.movedUp('Ben'));
    await expect.poll(() => ringsWith(SEAT_IS_YOURS)).toHaveLength(1);
    await ada.tap(t.events.move);
    await fill(ada, form.start.date, SUNDAY);
    await submit(ada);
    await expect.poll(() => ringsWith(t.events.notices.moved(''))).toHaveLength(1);
    await leave(ada, 'Rain');

    await visit(mia);
    await mia.reads('Rain');
    await hasGoing(mia, ['Ben']);
    await mia.tap(TITLE);
    await expect
      .poll(() =>
        mia.evaluate(() => document.querySelector('.event-head').getBoundingClientRect().top),
      )
      .toBeGreaterThan(0);
    expect(await interceptEvent(mia)).toEqual({
      ...first,
      sequence: 1,
      start: `${SUNDAY}T08:00:00Z`,
    });
    await mia.close();

    await visit(ben);
    const inTokyo = 'Sun, Mar 29, 2099, 5:00 – 7:00 PM';
    await ben.reads(`${SEAT_IS_YOURS} ${TITLE}`);
    await ben.reads(t.events.notices.moved(`${inTokyo} · ${PLACE}`));
    await ben.look('event-moved');
    await choose(ben, t.common.more, t.groupInfo.title);
    await expect
      .poll(() => ben.textsOf('.open-list'))
      .toEqual([`${TITLE} ${inTokyo} · ${t.events.going(1)}`]);
    await ben.app.page.locator('.open-list').click();
    await hasGoing(ben, ['Ben']);
    expect(ringsWith(SEAT_IS_YOURS)).toEqual([`${SEAT_IS_YOURS}: ${TITLE}`]);
  },
);
