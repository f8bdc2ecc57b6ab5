/** One window that joins many groups: what it says about a join that fails, about absent members, and during a catch-up. */
import { createServer } from 'node:net';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { ChaosProxy } from '../../main/lab/proxy.ts';
import type { PeerOptions } from '../../main/peer/peer-options.ts';
import { finalAt, linkOf, startPeer, startVoter } from '../../main/peer/testing/peers.ts';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { settled } from './settled.ts';
import { ANY, ANY_NUMBER, like } from './text-patterns.ts';
import { button, enterGroup, newCluster, shownLink } from './window-steps.ts';

const { alone, few, members } = t.health;
let app: AppDriver;

beforeAll(async () => {
  app = await launcher.open();
});

/** Starts another group on this computer, so the user's key store has its key. Returns its address. */
async function startGroupAt(port: number, id: number): Promise<string> {
  const env = { LOCKSTEP_HOME: join(launcher.folder, 'home') };
  await newCluster().startPeer(id, ['--name', 'Ada', '--port', String(port)], { env });
  return `127.0.0.1:${port}`;
}

/** A founder whose port stays free for its next start. */
async function found(id: number, groupName: string, given: Partial<PeerOptions> = {}) {
  return startPeer(id, { name: 'Ben', groupName, port: await freePort(), ...given });
}

/** A port on which something listens that never answers. */
async function silentPort(): Promise<number> {
  const port = await freePort();
  const server = createServer((socket) => socket.on('error', () => socket.destroy()).resume());
  onTestFinished(() => new Promise<void>((resolve) => server.close(() => resolve())));
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  return port;
}

/** The error that a screen reader would read out at this field. */
async function errorAt(field: Locator): Promise<string> {
  const ids = (await field.getAttribute('aria-describedby'))?.split(' ') ?? [];
  const id = ids.find((each) => each.endsWith('-error'));
  if (id === undefined || (await field.getAttribute('aria-invalid')) !== 'true') return '';
  return field.page().locator(`[id="${id}"]`).innerText();
}

test('an unresponsive seed is named, and joined automatically once it is up', async () => {
  const port = await freePort();
  const nobody = `127.0.0.1:${port}`;
  await app.joinGroup({ id: 2, name: 'Ben', port: await freePort() }, nobody);
  await app.page.getByRole('heading', { name: t.joining.waiting }).waitFor();
  await app.page.getByText(t.errors.joinFailures.silent(nobody)).waitFor();
  await app.saveScreenshots('joining');
  // No tray would bring a closed window back here.
  expect(await app.cancelClose()).toBe(t.joining.closing.message);

  // Going back preserves the form's input.
  await app.page.getByRole('button', { name: t.common.cancel }).click();
  await app.page.getByRole('heading', { name: t.start.address.title }).waitFor();
  expect(await app.page.getByLabel(t.start.memberAddress, { exact: true }).inputValue()).toBe(
    nobody,
  );
  expect(await app.page.getByLabel(t.start.name).inputValue()).toBe('Ben');

  await button(app, t.start.address.button).click();
  await app.page.getByRole('button', { name: t.common.cancel }).waitFor();
  await startGroupAt(port, 1);
  await app.untilOpen();
  await settled([app], { leader: 2, connected: 2 });
});

test('an error appears at the field that causes it', async () => {
  const seed = await startGroupAt(await freePort(), 5);
  await button(app, t.common.newGroup).click();
  const [address, code, id] = [t.start.memberAddress, t.start.code, t.start.id].map((name) =>
    app.page.getByLabel(name, { exact: true }),
  ) as [Locator, Locator, Locator];
  const submit = button(app, t.start.address.button);

  await app.joinGroup({ id: 5, name: 'Ben', port: await freePort() }, 'not an address');
  await expect.poll(() => errorAt(address)).toContain(t.form.addressWrong);

  await address.fill(seed);
  await app.page.getByRole('button', { name: t.start.haveCode }).click();
  await code.fill(Buffer.alloc(32, 7).toString('base64url'));
  await submit.click();
  await expect.poll(() => errorAt(code)).not.toBe('');
  await app.saveScreenshots('wrong-key');
  expect(await address.inputValue()).toBe(seed);

  // The right key is in this user's key store, but Ada has the id.
  await code.fill('');
  await submit.click();
  await expect.poll(() => errorAt(id)).not.toBe('');
  await app.saveScreenshots('id-taken');
  await id.fill('6');
  await submit.click();
  await app.untilOpen();

  const taken = await silentPort();
  await button(app, t.common.newGroup).click();
  await app.startGroup({ id: 1, name: 'Ben', port: taken });
  const port = app.page.getByLabel(t.start.port);
  await expect.poll(() => errorAt(port)).toContain(String(taken));
  await app.saveScreenshots('port-in-use');
  await app.page.getByRole('button', { name: like(t.start.takePort(ANY_NUMBER)) }).click();
  await expect.poll(() => port.inputValue()).not.toBe(String(taken));
  await button(app, t.start.start.button).click();
  await app.untilOpen();
});

test('a joining user is told of silence at the invite’s address, and warned of another group there', async () => {
  const port = await freePort();
  const { peer: ben } = await found(7, 'Skating', { port });
  const link = await linkOf(ben);
  await ben.stop();
  await button(app, t.common.newGroup).click();
  await app.joinByLink(link);
  await app.page.getByText(t.common.details).click();
  await app.page.getByText(t.errors.joinFailures.silent(`127.0.0.1:${port}`)).waitFor();
  await app.saveScreenshots('apart-nobody');
  await startPeer(8, { port });
  await app.page.getByRole('heading', { name: t.joining.needsInvitation }).waitFor();
  await app.saveScreenshots('apart-strangers');
  await app.page.getByRole('button', { name: t.common.cancel }).click();
  await app.page.getByLabel(t.start.name).waitFor();
});

test('when the other of two members has quit, a final message is still unsent, and the diagnostics offer a remedy', async () => {
  const { peer: ben } = await found(3, 'Chess');
  await enterGroup(app, 'Chess', await linkOf(ben), 2);
  await settled([app], { leader: 3, connected: 2 });
  await ben.stop();
  await app.conversation.getByText(t.rows.away(['Ben'])).waitFor();
  await app.page.getByRole('banner').getByText(members(2, 1), { exact: true }).waitFor();
  await app.say('Good night');
  await expect.poll(() => app.messages('final')).toEqual(['Good night']);
  await app.conversation.getByText(t.delivery.sending).waitFor();
  expect(await app.cancelClose()).toBe(t.closing.question(1, ['Chess']));

  const findings = () => app.page.getByRole('dialog').getByRole('list').innerText();
  await app.page.getByRole('button', { name: t.header.invite }).first().click();
  await app.page.getByText(t.invite.more).click();
  await app.page.getByRole('button', { name: t.diagnostics.title }).click();
  await expect.poll(findings).toContain(t.diagnostics.answers['for-itself']('Ben'));
  await expect.poll(findings).toContain(t.diagnostics.onlyHere);
  await app.saveScreenshots('ways');
  await app.page.getByRole('button', { name: t.invite.letIn }).click();
  await expect.poll(findings).toContain(t.diagnostics.nobodyToCall);
  await app.saveScreenshots('ways-open');
  await app.page.keyboard.press('Escape');
});

test('a member can write while alone, and the messages are sent when a peer connects', async () => {
  const ben = await found(1, 'Choir');
  await enterGroup(app, 'Choir', await linkOf(ben.peer), 3);
  // The invite lists all members, including those that this window meets later.
  await button(app, t.header.invite).click();
  const invited = async (): Promise<readonly string[]> => {
    const seeds = new URLSearchParams((await shownLink(app)).split('?')[1]).getAll('seed');
    return seeds.map((seed) => seed.split(':')[0] ?? '').toSorted();
  };
  await expect.poll(invited).toEqual(['1', '3']);
  const two = await startVoter(2, { inviteLink: await linkOf(ben.peer), port: await freePort() });
  await expect.poll(invited).toEqual(['1', '2', '3']);
  await app.page.keyboard.press('Escape');

  await settled([app], { leader: 3, connected: 3 });
  await Promise.all([ben.peer.close(), two.peer.close()]);
  await expect.poll(() => app.statusLine()).toBe(members(3, 1));
  await app.say('Is anybody there?');
  const row = app.page.locator('article[data-state=written-alone]');
  await expect
    .poll(() => row.getAttribute('aria-label'))
    .toMatch(like(`Ada, ${ANY}, ${t.delivery.sending}`));
  const composer = app.page.getByRole('form', { name: t.composer.title });
  await expect.poll(() => composer.innerText()).toContain(alone(t.or(['Ben', 'peer_2'])));
  await app.saveScreenshots('not-sent');

  const { peer } = await startPeer(1, { data: ben.data });
  await expect.poll(() => app.messages('final')).toEqual(['Is anybody there?']);
  await expect.poll(() => app.statusLine()).toBe(members(3, 2));
  const { seq } = (await app.rows()).find(({ kind }) => kind === 'message');
  const id = await app.conversation.getByRole('article').getAttribute('data-message');
  expect(await peer.history.find(await finalAt(peer, id))).toMatchObject({ seq });
});

test('a joining member can write at once, and the window explains why the numbers wait', async () => {
  const { peer: ben } = await found(2, 'Rowing');
  const three = await startVoter(3, { inviteLink: await linkOf(ben), port: await freePort() });
  const link = await linkOf(ben);
  await finalAt(three.peer, ben.messages.sendText({ text: 'Ada may come.' }));
  await three.peer.close();
  await enterGroup(app, 'Rowing', link, 1);
  await app.say('Hello, I am new here.');
  await expect.poll(() => app.messages('awaiting-quorum')).toEqual(['Hello, I am new here.']);
  await ben.messages.sendText({ text: 'Welcome!' });
  const both = ['Hello, I am new here.', 'Welcome!'];
  await expect.poll(() => app.messages('awaiting-quorum')).toEqual(both);
  await expect.poll(() => app.statusLine()).toBe(`${members(3, 2)} ${few}`);
  const row = app.page.locator('article[data-state=awaiting-quorum]');
  expect(await row.locator('.row-number').allInnerTexts()).toEqual(['', '']);
  await app.saveScreenshots('too-few');
  await startPeer(3, { data: three.data });
  await expect.poll(() => app.messages('final')).toEqual(['Ada may come.', ...both]);
});

/** Length of the long history; at 1,500 characters each, the messages arrive in fifteen batches. */
const MANY = 1_500;

test('catching up on a long history shows its progress', async () => {
  const port = await freePort();
  const { peer } = await found(7, 'Archive', { port });
  const texts = Array.from({ length: MANY }, (_, at) => `${at + 1}`.padEnd(1_500, ' and so on.'));
  const sent = texts.map((text) => peer.messages.sendText({ text }));
  const last = await finalAt(peer, sent[MANY - 1]);
  const proxy = await ChaosProxy.open(() => ({ host: '127.0.0.1', port }));
  onTestFinished(() => proxy.close());
  // Each batch takes a round trip, so a slow connection makes the progress observable.
  proxy.setFaults('back', { delayMs: 400 });
  // The renderer records each step, since polling would miss short ones.
  const shown = await app.page.evaluateHandle((label) => {
    const steps: { words: string; value: number; max: number; gap: number }[] = [];
    new MutationObserver(() => {
      const words = document.querySelector('.own-status [role=status]')?.textContent ?? '';
      const bar = document.querySelector<HTMLProgressElement>(`progress[aria-label="${label}"]`);
      const inPanel = document.querySelector('.own-status progress');
      const above = inPanel?.previousElementSibling.getBoundingClientRect().bottom;
      const gap = inPanel?.getBoundingClientRect().top - above;
      steps.push({ words, value: bar?.value ?? 0, max: bar?.max ?? 0, gap });
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    return steps;
  }, t.conversation.earlierLoading(0));
  const seed = `seed=${encodeURIComponent(`7:127.0.0.1:${proxy.port}`)}`;
  await enterGroup(app, 'Archive', (await linkOf(peer)).replace(/seed=[^&]*/, seed), 1);
  const said = like(t.conversation.earlierLoading(ANY_NUMBER));
  const steps = async () =>
    (await shown.jsonValue()).filter(({ words }) => Number(said.exec(words)?.[1] ?? 0) > 0);
  // The words alone would not do: they also change when the network is called slow.
  await expect
    .poll(async () => new Set((await steps()).map(({ value }) => value)).size)
    .toBeGreaterThan(1);
  const seen = await steps();
  const counts = seen.map(({ value }) => value);
  expect(counts).toEqual(counts.toSorted((a, b) => a - b));
  expect(counts.at(-1)).toBeGreaterThan(counts[0] ?? Infinity);
  expect(seen.at(-1)?.max).toBeGreaterThanOrEqual(MANY);
  expect(Math.min(...seen.map(({ gap }) => gap))).toBeGreaterThanOrEqual(0);
  await app.saveScreenshots('catching-up');

  proxy.setFaults('back', { delayMs: 0 });
  await expect.poll(() => app.statusLine()).toBe(members(2, 2));
  await expect.poll(() => app.leader()).toBe(7);
  const bar = app.page.getByRole('progressbar', { name: t.conversation.earlierLoading(0) });
  await expect.poll(() => bar.count()).toBe(0);
  const end = async () => (await app.rows()).findLast(({ kind }) => kind === 'message');
  const { seq } = await peer.history.find(last);
  await expect.poll(end).toMatchObject({ seq, text: expect.stringMatching(`^${MANY} and so on`) });
});
