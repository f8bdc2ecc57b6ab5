/** Messages between a window and other members, friendly and hostile. The tests share the window, and each has its own group. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { unzipped } from '../../main/export/testing/unzipped.ts';
import { createIdentity } from '../../main/peer/keys/identity.ts';
import { finalAt } from '../../main/peer/testing/peers.ts';
import { createCertificate } from '../../main/platform/network/certificate.ts';
import { t } from '../../shared/i18n/texts.ts';
import { appendForgedText, connectAttacker, newerRecord } from '../processes/attacker.ts';
import { axeViolations } from './axe.ts';
import { type AppDriver, clickHoverButton } from './electron-app.ts';
import { groupFoldersIn } from './group-folders.ts';
import { launcher } from './launcher-per-file.ts';
import { ANY, like } from './text-patterns.ts';
import { enterBensGroup, joinAsAda, recordAt, startMember } from './window-peers.ts';
import { answerFileDialogs, newCluster } from './window-steps.ts';

let ada: AppDriver;

beforeAll(async () => {
  ada = await launcher.open();
});

afterEach(() => expect(ada.complaints.splice(0)).toEqual([]));

const button = (name: string): Locator => ada.page.getByRole('button', { name, exact: true });

function message(text: string): Locator {
  return ada.conversation
    .getByRole('article')
    .filter({ has: ada.page.locator('.text', { hasText: text }) })
    .first();
}

async function chooseFor(text: string, name: string): Promise<void> {
  await clickHoverButton(message(text), t.message.moreActions);
  await ada.page.getByRole('menuitem', { name }).click();
}

/** A message's quote and text, and its reactions with their counts. */
async function shown(text: string): Promise<string> {
  const parts = message(text).locator('.quote, .text, .row-edited, .reaction');
  const reactors = like(` ${t.message.reactedAloud(ANY)}`);
  return (await parts.allInnerTexts())
    .map((part) =>
      part.replaceAll('\ufe0f', '').replaceAll(/\s+/g, ' ').replace(reactors, '').trim(),
    )
    .join(' | ');
}

test('the palette renames, finds a day, exports, and leaves the only group', async () => {
  const { peer: ben } = await enterBensGroup(ada, 'Lake weekend');
  const { conversation, page } = ada;
  const choose = async (command: string, dialog: string | null = null): Promise<void> => {
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await page.keyboard.press('Control+k');
    await page.keyboard.insertText(command);
    await page.keyboard.press('Enter');
    if (dialog !== null) await page.getByRole('dialog', { name: dialog }).waitFor();
  };
  await choose(t.commands['name-group'], t.renaming.group.title);
  await page.keyboard.insertText('Cabin weekend');
  await page.keyboard.press('Enter');
  await recordAt(ben, { kind: 'group-name', name: 'Cabin weekend' });
  await page.getByRole('heading', { name: 'Cabin weekend' }).waitFor();
  await choose(t.commands['name-self'], t.renaming.self.title);
  await page.keyboard.insertText('Addy');
  await page.keyboard.press('Enter');
  await recordAt(ben, { kind: 'member-name', name: 'Addy' });
  const people = page.getByRole('tabpanel', { name: t.people.title });
  await people.getByRole('button', { name: 'Addy' }).waitFor();

  await ben.messages.sendText({ text: 'Who drives?' });
  const { seq } = await recordAt(ben, { text: 'Who drives?' });
  await ben.messages.sendText({ text: `See #${seq}` });
  await conversation.getByRole('link', { name: `#${seq}` }).click();
  const sought = conversation.locator('[data-sought]');
  await sought.getByText('Who drives?').waitFor();
  await choose(t.commands.search);
  await page.keyboard.type(new Date().toLocaleDateString('sv'));
  await page.getByRole('option', { name: t.rows.founded('Ben') }).waitFor();
  await page.keyboard.press('Enter');
  await sought.getByText(t.rows.founded('Ben')).waitFor();

  for (const [form, beginning] of [
    [t.export.forms.page.name, '<!doctype html>'],
    [t.export.forms.text.name, 'Cabin weekend'],
  ] as const) {
    const path = join(launcher.folder, form);
    await answerFileDialogs(ada, path);
    await choose(t.commands.export);
    const exporting = page.getByRole('dialog', { name: t.export.title('Cabin weekend') });
    await exporting.getByRole('radio', { name: form }).check();
    await exporting.getByRole('button', { name: t.export.save }).click();
    await exporting.getByText(t.export.savedAs(path)).waitFor();
    await page.keyboard.press('Escape');
    const saved = readFileSync(path, 'utf8');
    expect([saved.startsWith(beginning), saved.includes('Who drives')]).toEqual([true, true]);
  }

  await choose(t.commands['leave-group']);
  const zip = join(launcher.folder, 'Cabin weekend.zip');
  await answerFileDialogs(ada, zip);
  await button(t.leaving.exportFirst).click();
  await button(t.export.save).click();
  await page.getByText(t.export.savedAs(zip)).waitFor();
  expect(String((await unzipped(readFileSync(zip)))['index.html'])).toContain('Who drives');
  await page.keyboard.press('Escape');
  await button(t.leaving.leave).click();
  await page.getByRole('button', { name: t.start.invite.door }).waitFor();
  await recordAt(ben, { kind: 'departure' });
  await expect.poll(() => groupFoldersIn(ada.data)).toEqual([]);
});

test('a table and formulas are shown and copied as their source, and their thread takes an answer', async () => {
  const { peer: ben } = await enterBensGroup(ada, 'Lab');
  const { electron, page } = ada;
  const text = "Run 7\n| a | b |\n|---|---|\n| 1 | 2 |\nso $\\pmb{x} = f'(1)$ for $5";
  await ben.messages.sendText({ text });
  const { id } = await recordAt(ben, { text });
  await message('Run 7').locator('math').waitFor();
  await message('Run 7').getByRole('cell', { name: '2' }).waitFor();
  await message('Run 7').locator('.text').selectText();
  await page.keyboard.press('Control+c');
  await expect.poll(() => electron.evaluate(({ clipboard }) => clipboard.readText())).toBe(text);

  await ben.messages.sendText({ text: 'Mind the CO$_2$' });
  const clipped = await message('Mind the CO')
    .locator('.formula mn')
    .evaluate(
      (digit) =>
        digit.closest('.formula').getBoundingClientRect().top - digit.getBoundingClientRect().top,
    );
  expect(clipped).toBeLessThanOrEqual(0);

  await ben.messages.sendText({ text: 'Any remarks?', replyTo: id });
  await button(t.thread.replies(1)).click();
  const thread = page.getByRole('complementary', { name: t.thread.title });
  await thread.getByText('Any remarks?').waitFor();
  await thread.getByRole('textbox').fill('All fine');
  await page.keyboard.press('Enter');
  await recordAt(ben, { text: 'All fine', thread: id, isThreadOnly: true });
  await thread.locator('[data-state="final"]', { hasText: 'All fine' }).waitFor();
  expect(await axeViolations(ada)).toEqual([]);
  await page.keyboard.press('Escape');
  await button(t.thread.replies(2)).waitFor();

  const buffer = Buffer.from('Probe;Größe\nA1;1,25\n');
  await page.locator('input[type=file]').setInputFiles({ name: 'run.csv', mimeType: '', buffer });
  await page.getByText('run.csv').waitFor();
  await ada.say('The data');
  await message('The data').getByRole('columnheader', { name: 'Größe' }).waitFor();
  await message('The data')
    .getByText(`${t.files.kinds.table} · ${t.files.size(buffer.length)}`)
    .waitFor();

  // Many cells are pasted in two edits, not line by line.
  const cells = Array.from({ length: 40 }, (_, row) => `<b>&amp;\t${row}`).join('\n');
  await electron.evaluate(({ clipboard }, copied) => clipboard.writeText(copied), cells);
  const inputs = await ada.composer.evaluateHandle((field) => {
    const events: Event[] = [];
    field.addEventListener('input', (event) => events.push(event));
    return events;
  });
  await ada.composer.press('Control+v');
  await expect.poll(() => ada.composer.inputValue()).toMatch(/^\| <b>&amp; \| 0 \|\n[^]* 39 \|\n$/);
  expect(await inputs.evaluate(({ length }) => length)).toBe(2);
  await page.keyboard.press('Control+z');
  expect((await ada.composer.inputValue()).trimEnd()).toBe(cells);
  await ada.composer.fill('');
});

test('members reply, react, edit and mention, also while the other member is offline', async () => {
  const { data, peer: ben } = await enterBensGroup(ada, 'Drivers');
  const { keyboard } = ada.page;
  const question = await finalAt(ben, ben.messages.sendText({ text: 'Who drives?' }));
  await expect.poll(() => ada.messages('final')).toEqual(['Who drives?']);
  await clickHoverButton(message('Who drives?'), t.message.reply);
  await keyboard.type('I do, @be');
  await keyboard.press('Enter');
  await keyboard.insertText('and you?');
  await keyboard.press('Enter');
  const { id } = await recordAt(ben, { text: 'I do, @Ben and you?', replyTo: question });
  await ben.messages.react({ message: id, emoji: '👍', isOn: true });
  const quote = `${t.message.answersAloud} Ben Who drives?`;
  await expect.poll(() => shown('I do,')).toBe(`${quote} | I do, @Ben and you? | 👍 1`);

  await ada.composer.press('ArrowUp');
  await keyboard.insertText(' On Friday.');
  await keyboard.press('Enter');
  await clickHoverButton(message('I do,'), t.message.react);
  await ada.page.getByRole('button', { name: t.emoji.all }).click();
  await ada.page.getByRole('searchbox', { name: t.emoji.search }).fill('sailboat');
  await keyboard.press('Enter');
  const answer = 'I do, @Ben and you? On Friday.';
  const edited = (thumbs: number) =>
    `${quote} | ${answer} | ${t.message.edited} | 👍 ${thumbs} | ⛵ 1`;
  await expect.poll(() => shown('I do,')).toBe(edited(1));
  await recordAt(ben, { kind: 'edit', message: id, text: answer });
  await recordAt(ben, { kind: 'reaction', emoji: expect.stringContaining('⛵') });
  await ada.saveScreenshots('messages');

  await ben.close();
  await ada.page.getByText(t.health.alone('Ben')).waitFor();
  await ada.say('Anybody?');
  await expect.poll(() => ada.messages('written-alone')).toEqual(['Anybody?']);
  expect(await ada.messages('final')).toEqual(['Who drives?', answer]);
  await button(`👍 1 ${t.message.reactedAloud('Ben')}`).click();
  await expect.poll(() => shown('I do,')).toBe(edited(2));
  const { peer: back } = await startMember(2, { data });
  await expect.poll(() => ada.messages('final')).toEqual(['Who drives?', answer, 'Anybody?']);
  await expect.poll(() => ada.statusLine()).toContain(t.health.members(2, 2));
  await expect.poll(() => shown('I do,')).toBe(edited(2));

  await button(t.message.edited).click();
  const details = ada.page.getByRole('dialog', { name: t.messageDetails.title });
  await details.getByText('I do, @Ben and you?', { exact: true }).waitFor();
  const holders = new RegExp(`${t.messageDetails.storedBy}\\s+.*Ben.*${t.common.you}`);
  await expect.poll(() => details.innerText()).toMatch(holders);
  await keyboard.press('Escape');
  await back.messages.deleteMessage({ message: question });
  await expect.poll(() => shown('I do,')).toBe(edited(2).replace('Who drives?', t.rows.erased));
});

test('members see who is typing, who has read, and who has left', async () => {
  const { events, peer: ben } = await enterBensGroup(ada, 'Readers');
  const heard = (kind: string) => events.findLast(({ frame }) => frame?.kind === kind)?.frame;
  await ada.composer.pressSequentially('Hi');
  await expect.poll(() => heard('typing')).toMatchObject({ isTyping: true });
  await ada.composer.press('Enter');
  await expect.poll(() => heard('typing')).toMatchObject({ isTyping: false });
  const typing = ada.page.getByText(t.composer.writing(['Ben']));
  for (const isTyping of [true, false]) {
    ben.sendEphemeral({ kind: 'typing', isTyping });
    await typing.waitFor({ state: isTyping ? 'visible' : 'detached' });
  }

  await ben.messages.sendText({ text: 'Hello' });
  const { seq } = await recordAt(ben, { text: 'Hello' });
  await expect.poll(() => heard('read-receipt')?.seq).toBeGreaterThanOrEqual(seq);
  ben.sendReadReceipt({ kind: 'read-receipt', seq });
  await chooseFor('Hi', t.common.details);
  await ada.page.getByRole('dialog').getByText(t.messageDetails.readBy).waitFor();
  await ada.page.keyboard.press('Escape');

  await ben.membership.setAdmin({
    who: ben.status().members.find(({ id }) => id === 1).key,
    isAdmin: true,
  });
  await ben.stop('depart');
  await ada.conversation.getByText(t.rows.departed('Ben')).waitFor();
});

test('selected messages are forwarded in order and without mentions, and deleted at once', async () => {
  const { conversation, page } = ada;
  await ada.enterNewGroup('Family');
  const { peer: ben } = await enterBensGroup(ada, 'Friends');
  await ada.say('Who drives, @all?');
  await recordAt(ben, { text: 'Who drives, @all?' });
  await ben.messages.sendText({ text: 'I do' });
  await expect.poll(() => ada.messages('final')).toHaveLength(2);
  expect(await conversation.locator('.mention').count()).toBe(1);
  const selectBoth = async (): Promise<void> => {
    await page.keyboard.press('Control+Shift+A');
    // The newest message has the focus.
    await page.keyboard.press('Space');
    await conversation.getByText('Who drives').click({ modifiers: ['Shift'] });
    await page.getByText(t.selection.chosen(2)).waitFor();
  };
  await selectBoth();
  expect(await axeViolations(ada)).toEqual([]);
  await button(t.message.forward).click();
  await page.getByRole('option', { name: 'Family' }).waitFor();
  expect(await axeViolations(ada)).toEqual([]);
  await page.keyboard.type('fam');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name: 'Family' }).waitFor();
  const attributed = expect.stringMatching(new RegExp(`^${t.forwarding.wrote('Ben')}\\s+I do$`));
  await expect.poll(() => ada.messages('final')).toEqual(['Who drives, @all?', attributed]);
  expect(await conversation.locator('.mention').count()).toBe(0);

  await selectBoth();
  await button(t.message.delete).click();
  const question = page.getByRole('dialog', { name: t.deletion.title(2, 2) });
  await question.getByRole('button', { name: t.deletion.delete }).click();
  await expect.poll(() => conversation.getByText(t.rows.erased).count()).toBe(2);
});

const PAGE = `<!doctype html><html><head><meta charset="utf-8"><title>Not this one</title>
<meta property="og:title" content="Lake cabin &ndash; five beds, a boat &amp; a stove">
<meta property="og:site_name" content="Cabins by the water"><meta property="og:image" content="/lake.png">
<script>document.title = 'nor this one'</script></head><body></body></html>`;

const LONG = `The longest title that anybody has ever given to a page about cabins by the water${' and so on'.repeat(20)}`;

/** Redirects the app's DNS lookups, and its connections to port 443, to a server on loopback. Returns the requests that it gets. */
async function serveCabins(): Promise<readonly string[]> {
  const asked: string[] = [];
  const picture = await ada.page.screenshot();
  const server = createServer(createCertificate(), ({ headers, url = '' }, response) => {
    asked.push(`${headers.host}${url}`);
    if (url === '/lake.png') response.end(picture);
    else if (url === '/plain') response.end(`<title>${LONG}</title>`);
    else response.setHeader('content-type', 'text/html').end(PAGE);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  await ada.electron.evaluate(
    (_, port) => {
      const tls = process.getBuiltinModule('node:tls');
      const { connect } = tls;
      const server = { host: '127.0.0.1', port, rejectUnauthorized: false };
      Object.assign(tls, {
        connect: (options: { readonly port?: number }) =>
          connect(options.port === 443 ? { ...options, ...server } : options),
      });
      Object.assign(process.getBuiltinModule('node:dns/promises'), {
        lookup: async () => [{ address: '93.184.215.14', family: 4 }],
      });
    },
    (server.address() as AddressInfo).port,
  );
  return asked;
}

test('the sender adds a link preview on request, and a reader does not contact the site', async () => {
  const asked = await serveCabins();
  const { peer: ben } = await enterBensGroup(ada, 'Cabins');
  const { composer, conversation, page } = ada;
  const text = 'How about https://cabins.example/lake?beds=5';
  await composer.fill(text);
  expect(await button(t.links.add).count()).toBe(0);
  await ada.openSettings('chats');
  await page.getByRole('checkbox', { name: t.settings.linkPreviews }).check();
  await page.keyboard.press('Escape');
  await button(t.links.add).waitFor();
  expect(asked).toEqual([]);
  await button(t.links.add).click();
  const toSend = page.getByRole('group', { name: t.links.toSend });
  await toSend.getByText('Lake cabin – five beds, a boat & a stove').waitFor();
  await composer.press('Enter');

  const { preview } = await recordAt(ben, { kind: 'link-preview' });
  const message = await finalAt(ben, ben.messages.sendText({ text }));
  await ben.messages.addLinkPreview({ message, preview });
  const cards = conversation.getByRole('link', { name: /^Lake cabin/ });
  await expect.poll(() => cards.getByText('Cabins by the water').count()).toBe(2);
  for (const picture of await cards.locator('img').all()) {
    const width = () => picture.evaluate((image: HTMLImageElement) => image.naturalWidth);
    await expect.poll(width).toBeGreaterThan(60);
  }
  expect(asked).toEqual(['cabins.example/lake?beds=5', 'cabins.example/lake.png']);

  // The preview disappears when its URL is removed from the text. The next page has neither a picture nor a short name.
  await composer.press('ArrowUp');
  await ada.say('Nothing there.');
  await expect.poll(() => ada.messages('final')).toEqual(['Nothing there.', text]);
  expect(await cards.count()).toBe(1);
  await composer.fill('https://www.cabins.example/plain');
  await button(t.links.add).click();
  await toSend.getByText(/^The longest title/).waitFor();
  expect(await axeViolations(ada)).toEqual([]);
  await composer.press('Enter');
  await conversation.getByRole('link', { name: /^The longest title/ }).waitFor();
});

test('forged messages are marked, and records of a newer version show a placeholder', async () => {
  const cluster = newCluster();
  const forger = await cluster.startPeer(1, ['--name', 'Eve']);
  const { group, key } = await forger.event('ready');
  await forger.quit();
  appendForgedText(cluster.dataOf(1), key, 'I resign');
  const peer = await cluster.startPeer(1);
  const identity = createIdentity();
  const link = await connectAttacker(peer, { id: 9, identity });
  const poll = newerRecord(group, identity);
  link.send({ kind: 'submit', messages: [poll] });
  await peer.until('it is final', () => peer.final.some(({ message }) => message === poll.id));
  link.destroy();

  await joinAsAda(ada, await peer.invite(), 2);
  await ada.conversation.getByText(t.rows.unknown).waitFor();
  peer.send({ cmd: 'send', text: 'Hello' });
  const final = expect.arrayContaining(['I resign', 'Hello']);
  await expect.poll(() => ada.messages('final')).toEqual(final);
  const marked = ada.page
    .getByRole('article')
    .filter({ hasText: t.message.unsigned('Eve').join('') });
  await expect.poll(() => marked.locator('.text').allInnerTexts()).toEqual(['I resign']);
});

/** Sets a peer's clock to the latest representable date. */
const lastDays = {
  NODE_OPTIONS: `--import=data:text/javascript,Date.now=${encodeURIComponent('()=>8.6e15')}`,
};

const NAMES = [
  '<img src=x onerror=alert(1)>',
  'Ada\u200b',
  `\u202eadA${'\u0351'.repeat(25)}`,
  '\u200b\u2060\u200b',
];

const TEXTS = [
  '<script>window.hurt = 1</script><img src="x" onerror="window.hurt = 1">',
  '[your bank](javascript:window.hurt=1) and https://bank.example/\u202emoc.live',
  `Z${'\u0351\u0323'.repeat(700)}algo`,
  'W'.repeat(300),
];

/** Asserts that all messages are shown, none had side effects, and nothing overflows the window. */
async function expectUnhurt(): Promise<void> {
  const shown = async () => (await ada.messages('final')).toSorted();
  await expect.poll(shown).toEqual([...TEXTS, 'I am still here'].toSorted());
  // The names come with the status, which may follow the rows.
  const articles = ada.page.getByRole('article');
  const authors = () =>
    articles.evaluateAll((rows) =>
      rows.map((row) => row.getAttribute('aria-label')?.split(/, (?:written|\d)/)[0]),
    );
  await expect
    .poll(async () => new Set(await authors()))
    .toEqual(
      new Set([NAMES[0], 'Ada (id 2)', 'adA\u0351\u0351\u0351\u0351', 'Peer 4', 'Ada (id 9)']),
    );
  const page = await ada.page.evaluate(() => ({
    hurt: 'hurt' in window,
    isWide: [...document.querySelectorAll('body, .list, .details-body')].some(
      (element) => element.scrollWidth > element.clientWidth,
    ),
  }));
  expect(page).toEqual({ hurt: false, isWide: false });
}

test('hostile names, timestamps and texts do not break the window, also after a restart', async () => {
  const founder = await newCluster().startPeer(1, ['--name', NAMES[0]], { env: lastDays });
  const others = [];
  for (const id of [2, 3, 4])
    others.push(await startMember(id, { name: NAMES[id - 1], inviteLink: await founder.invite() }));
  await joinAsAda(ada, await founder.invite(), 9);
  await expect.poll(() => ada.statusLine()).toContain(t.health.members(5, 5));
  founder.send({ cmd: 'send', text: TEXTS[0] });
  for (const [at, { peer }] of others.entries())
    await peer.messages.sendText({ text: TEXTS[at + 1] });
  await ada.say('I am still here');
  await expectUnhurt();
  await ada.saveScreenshots('hostile');
  expect(ada.complaints).toEqual([]);
  await ada.closeWindow();
  ada = await launcher.open({ data: ada.data });
  await ada.untilOpen();
  await expectUnhurt();
});
