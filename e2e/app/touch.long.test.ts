/** The renderer on a phone: the layout of every scene (layout-faults.ts), real touch input and the session history. */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { keyOf, waitingMessage } from '../../renderer/testing/samples.ts';
import { t } from '../../shared/i18n/texts.ts';
import { axeViolations } from './axe.ts';
import { type Gallery, openGallery, resize } from './gallery.ts';
import { launcher } from './launcher-per-file.ts';
import { faultsAt, sizesFor } from './layout-faults.ts';
import { PHONE_SCENES, PhoneScenes, SMALL_PHONE } from './phone-scenes.ts';

const PHONES = [
  { name: 'phone-420', width: 420, height: 900 },
  { name: 'phone-360', ...SMALL_PHONE },
];

/** One scene of each layout. axe takes too long for all of them. */
const AUDITED =
  /^(many-topics|files|no-quorum|invited|message-menu|touch-(groups|people|attach|search)|dialog-(settings(-general)?|invite|share|topics))$/;

let gallery: Gallery;
let phone: PhoneScenes;

beforeAll(async () => {
  gallery = await openGallery();
  phone = await PhoneScenes.open(launcher, gallery.address);
});

afterAll(() => gallery.close());

const isShown = (role: 'menu' | 'dialog' | 'search' | 'log' | 'navigation' | 'tablist') =>
  expect.poll(() => phone.page.getByRole(role).first().isVisible());
const tap = (name: string, role: 'button' | 'menuitem' = 'button') =>
  phone.page.getByRole(role, { name, exact: true }).click();
const depth = () => expect.poll(() => phone.page.evaluate(() => history.state?.depth ?? 0));

/** Goes back once the history has an entry for each of the `layers`. */
async function goBack(layers: number): Promise<void> {
  await depth().toBe(layers);
  await phone.page.evaluate(() => history.back());
}

test('the invite dialog shows its main button without scrolling on a short screen', async () => {
  const { page } = phone;
  onTestFinished(() => page.setViewportSize(SMALL_PHONE));
  await page.setViewportSize({ width: 360, height: 500 });
  await phone.show('dialog-invite-site', 'de');
  const box = await page.locator('.page-invite .button-primary').boundingBox();
  expect(box.y + box.height).toBeLessThanOrEqual(500);
});

test('a long topic’s name ends within its label', async () => {
  await phone.show('long-topic');
  const overflow = await phone.page
    .locator('.row-topic')
    .last()
    .evaluate((label) => {
      const name = label.firstElementChild;
      return name.getBoundingClientRect().right - label.getBoundingClientRect().right;
    });
  expect(overflow).toBeLessThan(0);
});

test.each(['events', 'polls'])('a pending pick moves no button in the scene %s', async (scene) => {
  const { page } = phone;
  await phone.show(scene, 'de');
  const card = page.locator('[data-message=m2] .seats');
  const layout = () =>
    card.evaluate((seats) => {
      const { height, x, y } = seats.getBoundingClientRect();
      const boxes = [...seats.querySelectorAll('button')].map((one) => one.getBoundingClientRect());
      return { height, buttons: boxes.map((box) => [box.x - x, box.y - y]) };
    });
  const before = await layout();
  // The member ends up with the same option, so only the label differs.
  const picks = [false, true].map((isOn) =>
    waitingMessage('', {
      author: keyOf(4),
      payload: { kind: 'pick', message: 'm2', option: 2, isOn },
    }),
  );
  await page.evaluate((pending) => window.fake.emit('message-pending', pending), picks);
  await card.locator('.seats-so-far').waitFor();
  expect(await layout()).toEqual(before);
});

test('a call’s switch shows that it is on while the tap leaves it hovered', async () => {
  const { page } = phone;
  await phone.show('call-ring');
  await page.evaluate(() => {
    navigator.mediaDevices.getUserMedia = () => new Promise(() => undefined);
    const { answers, change } = window.fake;
    const { app } = answers;
    answers.call = {
      version: 1,
      group: app.selected,
      title: '',
      isCalling: true,
      partners: [],
      devices: [],
    };
    change({ ...app, calls: { ...app.calls, rings: [], own: app.selected } });
  });
  await tap(t.calls.mute);
  const pressed = page.locator('.call [aria-pressed=true]:hover:not(:active)');
  await expect
    .poll(() => pressed.evaluate((button) => getComputedStyle(button).backgroundColor))
    .toMatch(/^rgb\(/);
});

test('a ring can be answered while a dialog is open', async () => {
  await phone.show('dialog-event');
  await phone.page.evaluate(() => {
    const { answers, change } = window.fake;
    const rings = [{ group: answers.app.selected, isSilent: true }];
    change({ ...answers.app, calls: { own: null, ongoing: [], problem: null, rings } });
  });
  await tap(t.calls.decline);
  const names = await phone.page.evaluate(() => window.fake.requests.map(({ name }) => name));
  expect(names).toContain('declineCall');
});

test('the first call’s question holds the ring until the call has started', async () => {
  await phone.show('call-ring');
  await tap(t.calls.answer);
  await tap('Continue');
  const asked = () =>
    phone.page.evaluate(() =>
      window.fake.requests
        .filter(({ name }) => name === 'holdRing' || name === 'startCall')
        .map(({ args, name }) => args.isOn ?? name),
    );
  await expect.poll(asked).toEqual([true, 'startCall', false]);
});

test('a ring’s two buttons stay side by side', async () => {
  await phone.show('call-ring', 'de');
  const buttons = phone.page.locator('.call-line button');
  const [decline, answer] = [
    await buttons.first().boundingBox(),
    await buttons.last().boundingBox(),
  ];
  expect(answer.y).toBe(decline.y);
});

test('the selection bar takes the place of the composer', async () => {
  await phone.show('short');
  await phone.page.locator('[data-message] .row-number').last().dispatchEvent('contextmenu');
  await phone.page.locator('.menu-item:has(.menu-more):visible').click();
  await tap(t.message.choose, 'menuitem');
  await phone.page.getByText(t.selection.chosen(1)).waitFor();
  expect(await phone.page.locator('.composer').isVisible()).toBe(false);
});

test('the back gesture closes one layer at a time, and then leads to the groups', async () => {
  await phone.show('short');
  await tap(t.common.more);
  await goBack(2);
  await isShown('menu').toBe(false);

  await tap(t.common.search);
  await goBack(2);
  await isShown('search').toBe(false);

  // A sheet that is closed by a tap outside takes its entry with it.
  await tap(t.touch.attach);
  await depth().toBe(2);
  await phone.touch('touchStart', { x: 180, y: 100 });
  await phone.touch('touchEnd');
  await depth().toBe(1);

  await tap(t.common.more);
  await tap(t.groupInfo.title, 'menuitem');
  await phone.page.locator('.person-name').last().click();
  await goBack(3);
  await isShown('dialog').toBe(false);
  await isShown('tablist').toBe(true);
  await goBack(2);
  await isShown('log').toBe(true);

  const composer = phone.page.getByRole('textbox', { name: t.composer.field });
  await composer.fill('a draft');
  await goBack(1);
  await isShown('log').toBe(false);
  await phone.page.getByRole('navigation').getByRole('listitem').first().click();
  await depth().toBe(1);
  expect(await composer.inputValue()).toBe('a draft');
  await phone.page.locator('.window :focus').waitFor();
});

test('the back gesture leads from a page of the settings to their list, and from there out', async () => {
  await phone.show('touch-groups');
  await tap(t.settings.title);
  await tap(t.settings.pages.chats);
  await phone.page.getByText(t.settings.readReceipts).waitFor();
  await goBack(2);
  await phone.page.getByRole('dialog', { name: t.settings.title }).waitFor();
  await goBack(1);
  await isShown('dialog').toBe(false);
});

test('a finger opens a message’s sheet by resting on it, and replies by a swipe', async () => {
  await phone.show('short');
  const box = await phone.page.getByRole('article').last().boundingBox();
  const at = { x: 150, y: (box?.y ?? 0) + 20 };
  await phone.touch('touchStart', at);
  await isShown('menu').toBe(true);
  // The sheet is now below the finger, and lifting it must choose nothing.
  await phone.touch('touchEnd');
  await goBack(2);
  await isShown('menu').toBe(false);
  await isShown('dialog').toBe(false);

  await phone.touch('touchStart', at);
  for (const right of [30, 60, 90]) await phone.touch('touchMove', { ...at, x: at.x + right });
  await phone.touch('touchEnd');
  await phone.page.getByRole('button', { name: t.composer.answerNobody }).waitFor();
});

test('a long press on a group opens its sheet, and not the group', async () => {
  await phone.show('touch-groups');
  await phone.touch('touchStart', { x: 150, y: 160 });
  await isShown('menu').toBe(true);
  await phone.touch('touchEnd');
  await goBack(1);
  await isShown('menu').toBe(false);
  await isShown('navigation').toBe(true);
});

/** Whether the first and the last line of the focused field are on the screen, above `bottom`, and not covered. */
function isFieldInSight(bottom: number): Promise<boolean> {
  return phone.page.locator(':focus').evaluate((field, limit) => {
    const box = field.getBoundingClientRect();
    return [box.top + 8, box.bottom - 8].every(
      (y) => y < limit && document.elementFromPoint(box.x + box.width / 2, y) === field,
    );
  }, bottom);
}

test.each([
  ['no-quorum', 140],
  ['topics', 140],
  ['touch-reply', 140],
  ['touch-search', 140],
  ['joining-written', 140],
  ['dialog-poll', 140],
  ['invited', 140],
  ['no-quorum', 240],
])('on its side, the field of “%s” is in the %i px above the keyboard', async (scene, height) => {
  const { page } = phone;
  onTestFinished(() => page.setViewportSize(SMALL_PHONE));
  await phone.show(scene);
  await page.setViewportSize({ width: 740, height: 360 });
  const layer = scene.startsWith('dialog-') ? page.getByRole('dialog') : page;
  const field = layer.locator('textarea:visible, input:is([type=text], [type=search]):visible');
  await field.first().fill('I am on my way. '.repeat(40));
  // Safari's keyboard shrinks only the visual viewport.
  await page.evaluate((value) => {
    Object.defineProperty(visualViewport, 'height', { value, configurable: true });
    visualViewport?.dispatchEvent(new Event('resize'));
  }, height);
  await page.keyboard.type('!');
  await expect.poll(() => isFieldInSight(height)).toBe(true);
  // Chrome's shrinks the page.
  await page.setViewportSize({ width: 740, height });
  await expect.poll(() => isFieldInSight(height)).toBe(true);
});

test('without `field-sizing` the field has the same heights', async () => {
  const { page } = phone;
  onTestFinished(() => page.setViewportSize(SMALL_PHONE));
  const field = page.getByRole('textbox', { name: t.composer.field });
  const height = () => field.evaluate(({ clientHeight }) => clientHeight);
  const steps = [
    () => field.fill('one\ntwo'),
    () => field.fill('line\n'.repeat(20)),
    () => field.fill('I am on my way. '.repeat(4)),
    () => page.setViewportSize({ width: 740, height: 740 }),
    () => page.setViewportSize(SMALL_PHONE),
    () => field.fill(''),
  ];
  await phone.show('calm');
  const heights: number[] = [];
  for (const step of steps) heights.push(await step().then(height));
  expect(new Set(heights).size).toBe(4);

  const unsupported = await page.addInitScript(() => void (CSS.supports = () => false));
  onTestFinished(() => unsupported.dispose());
  await phone.show('calm');
  await field.evaluate(({ style }) => style.setProperty('field-sizing', 'fixed'));
  for (const [at, step] of steps.entries()) {
    await step();
    await expect.poll(height).toBe(heights[at]);
  }
});

// These come last: `resize` overrides the viewport that Playwright sets.
test.each(PHONE_SCENES)('the scene %s is whole on a phone, with 44 px targets', async (scene) => {
  await resize(phone.page, SMALL_PHONE);
  await phone.replace(scene, 'de');
  const violations = AUDITED.test(scene) ? await axeViolations(phone) : [];
  const sizes = sizesFor(PHONE_SCENES.indexOf(scene), PHONES);
  const faults = [...(await phone.poorTargets()), ...(await faultsAt(sizes, phone.page, scene))];
  expect([...faults, ...violations]).toEqual([]);
});
