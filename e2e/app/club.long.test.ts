/**
 * A club of Ada's laptop, Ben's Chromium and Mia's WebKit. The site has no WebRTC, so all goes by mail and through the file servers.
 *
 * WebKitGTK lacks Safari's OPFS, WebRTC and push. Its page keeps only the membership, and fetches the conversation again at every start.
 */
import ICAL from 'ical.js';
import { createHash, randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { needs } from '../../main/platform/testing/needs.ts';
import { sizeOfWebp } from '../../shared/files/webp.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { LockstepBridge } from '../../shared/ipc/requests.ts';
import { payloadOf } from '../../shared/record/payload.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { axeViolations } from './axe.ts';
import { finalTexts, groupAtPageServer } from './browser-peer.ts';
import { attachFile, drawPhoto, openClub, savedHashes } from './club-members.ts';
import { launcher } from './launcher-per-test.ts';
import { workFromAnywhere } from './mailbox-steps.ts';
import { sendAndClose, webKitTab } from './send-and-close.ts';
import { WebKit, WEBKIT_DRIVER } from './webkit.ts';
import { letIn } from './window-steps.ts';

declare const lockstep: LockstepBridge;

const DESCRIPTION = 'We paddle on Tuesdays.';
const HELLO = 'Welcome, everybody!';
const PIN = 'The regatta is on 12 June.';
const EVENT = 'Canoe tour';
const PLACE = 'Boathouse; Lake Road 12, Berlin';
/** Summer time begins in between. */
const [SATURDAY, SUNDAY] = ['2099-03-28', '2099-03-29'];
const PORTRAIT = fileURLToPath(new URL('../../docs/phone-light.png', import.meta.url));
/** A camera of 12 megapixels. */
const CAMERA = { width: 3024, height: 4032 };
const SNAPSHOT = { width: 1200, height: 900 };
const SLOW_BYTES_PER_SECOND = 200_000;
const { answers, form } = t.events;

const withWebKit = test.runIf(needs('WebKitGTK', WEBKIT_DRIVER !== null));
const button = ({ app }, name) => app.page.getByRole('button', { name, exact: true }).last();
const fill = ({ app }, label, value) => app.page.getByLabel(label, { exact: true }).fill(value);
const submit = ({ app }) => app.page.locator('dialog [type=submit]').click();
const widthsAt = (screen, within) =>
  screen.evaluate(
    (images) => [...document.querySelectorAll(images)].map((one) => one.naturalWidth),
    `${within} img`,
  );

withWebKit(
  'a laptop invites two phones, which share an event and files and ring each other without it',
  { timeout: 420_000 },
  async () => {
    const club = await openClub(launcher, 600);
    let ada = await club.openLaptop();
    const url = await foundClub(ada, club.site);
    await ada.app.closeUnasked();

    const mia = await greet(await club.joinInWebKit('Mia', url), 'Hello from Mia');
    // WebKit keeps the page that is left in its back-forward cache, with its Web Lock.
    await mia.reopen();
    await mia.reads('Hello from Mia');
    const ben = await greet(await club.joinInChromium('Ben', url), 'Hello from Ben');
    await ben.tap(english.notifications.accept);
    await expect.poll(() => ben.textsOf('.composer-hint')).toEqual([]);
    await ben.say('Anybody here?');
    await ben.reads('Anybody here?');
    await ben.hasTick('sent');
    await ben.phone.close();

    ada = await club.openLaptop();
    await admit(ada, ben);
    await setPortrait(ada, ben);
    await shareEvent(ben, mia);
    await ada.reads(t.lists.seats(1, 1));
    await ada.app.closeUnasked();

    await receiveFiles(mia, await sendFiles(ben, club));
    await receiveFiles(ben, await sendFiles(mia, club));
    await ringAndResume(ben, mia);

    ada = await club.openLaptop();
    await ada.reads('The alto part');
    await ada.hasTick('read');
    await sendReducedPhoto(mia, ada);
    await startCommittee(ben, ada);
    // Absent members and guests still ring the subscription of his join request.
    expect(ben.phone.endpoints).toHaveLength(1);
    await ringFromClosedTab(club, url, ben, ada);
  },
);

withWebKit(
  'WebKit joins by the QR code’s link on plain http, reloads and sends a photo',
  async () => {
    const { ada, origin, url } = await groupAtPageServer('plain.test');
    await ada.messages.sendText({ text: 'Good morning' });
    const phone = await WebKit.open(launcher, url);
    expect(await phone.evaluate(() => isSecureContext)).toBe(false);
    await phone.type('//form//input', 'Ben');
    await phone.read(t.invitation.invitesTo('Ada', 'Lake weekend').join(''));
    await phone.type('//form//input', '\uE007');
    await phone.read('Good morning');
    await phone.type('//textarea', 'Hello from the last row');
    await phone.click(t.composer.send);
    await expect.poll(() => finalTexts(ada)).toEqual(['Good morning', 'Hello from the last row']);

    await phone.reload();
    await phone.read('Hello from the last row');
    const path = join(launcher.folder, 'bus.jpg');
    writeFileSync(path, await drawPhoto(phone, SNAPSHOT));
    await phone.type('//input[@type="file"]', path);
    await expect.poll(() => widthsAt(phone, '.file-cards')).toEqual([256]);
    await phone.click(t.composer.send);
    const files = async () =>
      (await ada.history.entries(1, ada.status().commit)).flatMap(
        ({ body, kind }) => (kind === 'message' ? payloadOf(body).file : undefined) ?? [],
      );
    await expect.poll(files).toMatchObject([SNAPSHOT]);
    expect(sizeOfWebp((await files())[0].thumbnail)).toEqual({ width: 256, height: 192 });
    await expect.poll(() => widthsAt(phone, '[role=log]')).toContain(SNAPSHOT.width);
    expect(ada.status().members).toHaveLength(2);

    await sendAndClose(launcher, webKitTab(phone), { ada, origin }, 2);

    // The page goes into the back-forward cache in the middle of its writes.
    await phone.evaluate(async () => {
      const { selected: group } = await lockstep.getApp({});
      const send = () => lockstep.sendText({ group, text: 'Busy', replyTo: null });
      const keepSending = () => void send().then(keepSending);
      await send();
      keepSending();
    });
    for (const address of ['about:blank', origin]) await phone.go(address);
    await phone.read('Busy');
  },
);

/** Ada starts the group, describes it, pins a message and invites people elsewhere. Returns the URL that she copies. */
async function foundClub(ada, site) {
  const { conversation, electron, page } = ada.app;
  await ada.app.openStartForm(t.start.start.door, t.start.groupName);
  await page.getByLabel(t.start.groupName).fill('Paddlers');
  await button(ada, t.start.start.button).click();
  await ada.app.say(HELLO);
  await ada.app.say(PIN);
  await conversation.getByRole('article').getByText(PIN).click({ button: 'right' });
  await page.getByRole('menuitem', { name: t.pins.pin }).click();
  await ada.app.chooseInGroupMenu(t.groupInfo.title);
  await button(ada, t.groupInfo.addDescription).click();
  await page.getByRole('textbox', { name: t.groupInfo.description }).fill(DESCRIPTION);
  await button(ada, t.common.save).click();
  await page.getByRole('dialog').getByText(t.groupInfo.editDescription).waitFor();
  await page.keyboard.press('Escape');
  await ada.look('founded');
  expect((await ada.textsOf('main'))[0]).not.toMatch(/\bid \d/);

  await workFromAnywhere(ada.app);
  await button(ada, t.header.invite).click();
  await button(ada, t.invite.copy).click();
  for (const words of [t.invite.copied, t.invite.uses(50), t.invite.trustAsking])
    await ada.reads(words);
  await ada.look('invite');
  await page.keyboard.press('Escape');
  const copied = await electron.evaluate(({ clipboard }) => clipboard.readText());
  const [sentence, url] = copied.split(/\s+(?=http)/);
  expect(sentence).toBe(t.invite.toOpen('Paddlers', false, true));
  expect(url).toContain(site.url);
  return url;
}

/** No member is on, and the guest sees nothing of the group. */
async function greet(guest, greeting) {
  await guest.reads(t.joining.asking.next);
  await guest.say(greeting);
  await guest.hasTick('sent');
  await guest.look('greeted');
  const shown = (await guest.textsOf('main')).join();
  expect([DESCRIPTION, HELLO, PIN, 'Ada'].filter((text) => shown.includes(text))).toEqual([]);
  return guest;
}

/** Ada lets the guests in and rings Ben, who then opens his page. */
async function admit(ada, ben) {
  await ada.reads('Hello from Ben');
  await ada.look('asked');
  await letIn(ada.app, 2);
  for (const text of ['Hello from Mia', 'Anybody here?']) await ada.reads(text);
  await expect.poll(ben.phone.rings).toContain(t.joining.isIn);
  await attachFile(ada, join(launcher.folder, 'plan.pdf'), '%PDF-1.7');
  await ada.app.say('The plan, @all');
  await expect.poll(() => ben.phone.rings().join()).toContain('📎 The plan');
  await ada.look('admitted');

  await ben.open();
  await expect.poll(() => ben.app.conversation.innerText()).toMatch(/Hello from Mia.*The plan/s);
  await expect
    .poll(() => ben.textsOf('.file-size'))
    .toContain(`${t.files.kinds.pdf} · ${t.files.size(8)}`);
  await ben.look('unread');
  expect((await ada.snapshot()).status.mailbox.phonesNeedComputer).toBeUndefined();
}

/** The picture of Ada's profile reaches Ben through the file servers. */
async function setPortrait(ada, ben) {
  const { page } = ada.app;
  for (const name of [t.settings.title, `Ada ${t.profile.about}`]) await button(ada, name).click();
  await button(ada, t.pictures.add).waitFor();
  await page.getByRole('dialog').locator('[type=file]').setInputFiles(PORTRAIT);
  await page.getByRole('dialog').getByRole('button', { name: t.common.save, exact: true }).click();
  await button(ada, t.pictures.remove).waitFor();
  await page.keyboard.press('Escape');
  await ben.app.conversation.locator('.avatar img').first().waitFor();
}

/** Ben, in Berlin, creates an event and moves it. Mia takes its seat. Each saves it for a calendar. */
async function shareEvent(ben, mia) {
  const { electron, page } = ben.app;
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setTimezoneOverride', { timezoneId: 'Europe/Berlin' });
  await ben.phone.choose(t.touch.attach, t.touch.creates.event);
  await fill(ben, form.title, EVENT);
  await fill(ben, form.start.date, SATURDAY);
  await fill(ben, form.start.time, '10:00');
  await fill(ben, form.place, PLACE);
  await fill(ben, t.lists.form.seats, '1');
  await page.getByLabel(form.end.time).pressSequentially('9');
  await submit(ben);
  await ben.reads(form.incomplete);
  await fill(ben, form.end.time, '09:00');
  await submit(ben);
  await ben.reads(form.noEndDate);
  expect(await axeViolations(ben.app)).toEqual([]);
  await fill(ben, form.end.time, '12:00');
  await submit(ben);

  await mia.tap(answers.going);
  await ben.reads(t.lists.seats(1, 1));
  await electron.evaluate(({ session: { defaultSession } }, folder) => {
    defaultSession.once('will-download', (_, item) =>
      item.setSavePath(`${folder}/${item.getFilename()}`),
    );
  }, launcher.folder);
  await ben.tap(t.events.addToCalendar);
  const downloaded = () => readFileSync(join(launcher.folder, `${EVENT}.ics`), 'utf8');
  await expect.poll(downloaded).toContain('END:VCALENDAR');
  const first = eventIn(downloaded());
  expect(first).toMatchObject({
    summary: EVENT,
    location: PLACE,
    sequence: 0,
    start: `${SATURDAY}T09:00:00Z`,
  });

  await ben.tap(t.events.move);
  await fill(ben, form.start.date, SUNDAY);
  await submit(ben);
  await mia.reads(t.events.notices.moved(''));
  await mia.look('moved');
  // WebDriver has no downloads, so this takes the file as the page hands it to the browser.
  await mia.evaluate(() => {
    const createUrl = URL.createObjectURL.bind(URL);
    HTMLAnchorElement.prototype.click = () => undefined;
    URL.createObjectURL = (file) => {
      if (file.type === 'text/calendar') window.saved = file;
      return createUrl(file);
    };
  });
  await mia.tap(t.events.addToCalendar);
  const saved = () => mia.evaluate(() => window.saved?.text() ?? '');
  await expect.poll(saved).toContain('END:VCALENDAR');
  expect(eventIn(await saved())).toEqual({ ...first, sequence: 1, start: `${SUNDAY}T08:00:00Z` });

  await ben.phone.choose(t.common.more, t.groupInfo.title);
  await expect
    .poll(() => ben.textsOf('.open-list'))
    .toEqual([`${EVENT} Sun, Mar 29, 2099, 10:00 AM – 12:00 PM · ${t.events.going(1)}`]);
  await page.locator('.open-list').click();
  await expect.poll(() => ben.textsOf('.seats li:first-child .seat-person bdi')).toEqual(['Mia']);
}

function eventIn(text) {
  const event = new ICAL.Event(ICAL.Component.fromString(text).getFirstSubcomponent('vevent'));
  const { location, sequence, startDate, summary, uid } = event;
  return { location, sequence, start: String(startDate), summary, uid };
}

/** Sends a photo, a voice message and a PDF. Returns their messages, and the hashes of their files. */
async function sendFiles(phone, { throttle }) {
  const sent = async () => {
    const { pending, status } = await phone.snapshot();
    return pending.filter(({ author, payload }) => author === status.key && payload.file);
  };
  async function send(count, meanwhile) {
    await phone.tap(t.composer.send);
    await meanwhile?.();
    await expect.poll(sent).toHaveLength(count);
  }
  await attachFile(phone, join(launcher.folder, 'terms.jpg'), await drawPhoto(phone, CAMERA));
  await send(1);
  await phone.tap(t.voice.record);
  await expect.poll(async () => (await phone.textsOf('[role=timer]'))[0]).toMatch(/^0:(?!0[01])/);
  await send(2);
  const { file: voice } = (await sent())[1].payload;
  expect(sizeOfWebp(Uint8Array.from(voice.thumbnail))).toEqual({ width: 256, height: 32 });
  expect(voice.size).toBeGreaterThan(1_000);

  const pdf = Buffer.concat([Buffer.from('%PDF-1.7\n'), randomBytes(1_200_000)]);
  await attachFile(phone, join(launcher.folder, 'form.pdf'), pdf);
  throttle(SLOW_BYTES_PER_SECOND);
  await send(3, async () => {
    await expect.poll(async () => (await phone.textsOf('.row-delivery')).join()).toMatch(/\d%/);
    throttle(undefined);
  });
  const messages = (await sent()).map(({ id }) => id);
  const hashes = await savedHashes(phone, messages);
  expect(hashes).toEqual([
    expect.any(String),
    expect.any(String),
    createHash('sha256').update(pdf).digest('base64'),
  ]);
  return { hashes, messages };
}

async function receiveFiles(phone, { hashes, messages }) {
  await expect.poll(() => savedHashes(phone, messages)).toEqual(hashes);
  await expect
    .poll(() => widthsAt(phone, '[data-own=false] .picture-open'))
    .toContain(CAMERA.width);
  await phone.look('files');
}

/** Ben's page is killed while it reads the file that he has just sent. Mia rings him through the forwarder, and his tap finishes the send. */
async function ringAndResume(ben, mia) {
  const stored = () => ben.evaluate(async () => (await window.lockstep.getDraftFiles({}))[0]);
  await attachFile(ben, join(launcher.folder, 'alto.pdf'), '%PDF-1.7');
  await expect.poll(stored).toMatchObject({ isWhole: true });
  await ben.evaluate(() => {
    Blob.prototype.arrayBuffer = () => new Promise(() => undefined);
  });
  await ben.say('The alto part');
  await expect.poll(stored).toHaveProperty('sending');
  await ben.phone.close();

  await sayAndClose(mia, 'Who can give me a lift, @Ben?', mia.leave);
  await expect.poll(() => ben.phone.rings().at(-1)).toContain('Mia: Who can give me a lift, @Ben?');
  await ben.tapNotification();
  await ben.reads('a lift');
  await mia.reopen();
  await mia.reads('The alto part');
  await ben.look('resumed');
}

/** Closes the page once a relay has the text, while the push is still on its way to the forwarder. */
async function sayAndClose(sender, text, close) {
  await sender.say(text);
  // A new row may have no tick at first, and the row above has another message's.
  const tick = (words) =>
    [...document.querySelectorAll('article')]
      .findLast((row) => row.innerText.includes(words))
      ?.querySelector('.tick')?.dataset.tick ?? 'none';
  await expect
    .poll(() => sender.evaluate(tick, text), { interval: 5 })
    .toMatch(/^(sent|delivered|read)$/);
  await close();
}

/** Cleo's window is really closed, and takes her page and its worker along. */
async function ringFromClosedTab(club, url, ben, ada) {
  const cleo = await club.joinInChromium('Cleo', url);
  await letIn(ada.app);
  await cleo.app.untilOpen();
  await cleo.reads('The alto part');
  await ben.phone.close();
  await cleo.app.electron.evaluate(({ BrowserWindow }) => void new BrowserWindow({ show: false }));
  await sayAndClose(cleo, 'Training is off, @Ben!', () => cleo.phone.page.close());
  await expect.poll(() => ben.phone.rings().at(-1)).toContain('Training is off');
}

/** After a reload WebKit has the history again. Without file servers, it makes a reduced copy of a photo. */
async function sendReducedPhoto(mia, ada) {
  await mia.reload();
  await mia.reads('The alto part');
  await ada.app.say('No more file servers');
  await ada.evaluate(async () =>
    lockstep.switchFileServersOff({ group: (await lockstep.getApp({})).selected }),
  );
  await expect
    .poll(async () => (await mia.snapshot()).status.mailbox.fileServers ?? [])
    .toEqual([]);
  await attachFile(mia, join(launcher.folder, 'bus.jpg'), await drawPhoto(mia, SNAPSHOT));
  await mia.say('The bus');
  await expect.poll(() => widthsAt(ada, '[role=log]')).toContain(1024);
  expect((await ada.snapshot()).status.members).toHaveLength(3);
}

/** Ben starts a group with a tick for Ada, who accepts with one click. */
async function startCommittee(ben, ada) {
  await ben.phone.tap(ben.app.page.getByRole('button', { name: t.groups.title }));
  await ben.phone.press(t.common.newGroup);
  await fill(ben, t.start.groupName, 'Committee');
  await ben.app.page.getByRole('checkbox', { name: /^Ada/ }).click();
  await ben.phone.press(t.contacts.startWith(1));
  const { page } = ada.app;
  const card = page.getByRole('group', { name: t.contacts.received.title('Ben', 'Committee') });
  expect(await card.innerText()).not.toMatch(/lockstep:|http/);
  await card.getByRole('button', { name: t.direct.accept }).click();
  await page.getByRole('banner').getByText('Committee').first().waitFor();
  await ada.app.untilOpen();
  await ada.app.say('Here I am');
  await ben.app.conversation.getByText('Here I am').waitFor();
}
