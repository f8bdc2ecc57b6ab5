/**
 * Rare states in a real window among headless peers: provisional messages, catch-up, a leader that is still
 * synchronising, and a diverged history. The window must report each accurately, and only while it lasts.
 */
import { afterEach, expect, test } from 'vitest';
import { ChaosProxy } from '../../main/lab/proxy.ts';
import { chainHash } from '../../main/peer/record/verification.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { EntryKind } from '../../shared/protocol/types.ts';
import { readUuid } from '../../shared/protocol/wire/uuid.ts';
import { unsignedText } from '../../shared/record/testing/unsigned.ts';
import { freePort } from '../free-port.ts';
import type { PeerProcess } from '../processes/peer-process.ts';
import { openStoredRows } from '../stored-rows.ts';
import type { AppDriver } from './electron-app.ts';
import { groupFoldersIn } from './group-folders.ts';
import { cluster, launcher } from './launcher-per-test.ts';
import { settled } from './settled.ts';
import { ANY, ANY_NUMBER, like } from './text-patterns.ts';

/** Deadline for operations on a long history. */
const LONG_MS = 60_000;

let proxy: ChaosProxy | null = null;

afterEach(async () => {
  await proxy?.close();
  proxy = null;
});

const { alone, diverged, electing, few, keepWriting, members } = t.health;
const ALONE = `${members(3, 1)} ${alone(t.or(['Ben', 'peer_2']))}`;

/** Headless peers with these ids, the first of them the founder. */
async function startPeers(...ids: readonly number[]): Promise<readonly PeerProcess[]> {
  for (const id of ids) await cluster.startPeer(id);
  await cluster.settled();
  return ids.map((id) => cluster.peer(id));
}

/** A window that joins through this invite by its command line. */
async function joinAs(id: number, invite: string, port?: number): Promise<AppDriver> {
  const listen = ['--host', '127.0.0.1', '--port', String(port ?? (await freePort()))];
  const app = await launcher.open({
    args: ['--id', String(id), '--name', 'Ada', ...listen, '--invite', invite],
  });
  await app.untilOpen();
  return app;
}

/** Peers 1 to 3 are connected and Ada's admission is final, so killing a peer now cannot affect her join. */
async function untilJoined(app: AppDriver): Promise<void> {
  const notes = async () => (await app.rows()).map(({ text }) => text);
  await expect.poll(notes).toContainEqual(expect.stringContaining(t.rows.joined(['Ada'])));
  await settled([app], { leader: 3, connected: 3 });
}

/** Text and number of every final message that a headless peer has reported. */
function numbered(peer: PeerProcess): readonly (readonly [text: string | null, seq: number])[] {
  // Invites and admissions are messages without a text.
  const said = peer.final.filter(({ kind, text }) => kind === 'message' && text !== null);
  return said.map(({ seq, text }) => [text, seq]);
}

async function shownNumbered(app: AppDriver): Promise<readonly unknown[]> {
  const rows = await app.rows();
  return rows
    .filter(({ kind, state }) => kind === 'message' && state === 'final')
    .map(({ seq, text }) => [text, seq]);
}

test('a member can write while alone, and the messages are sent when a peer connects', async () => {
  const ben = await cluster.startPeer(1, ['--name', 'Ben']);
  const app = await joinAs(3, await ben.invite());
  // The invite lists all members, including those that this window meets later.
  await app.page.getByRole('button', { name: t.header.invite, exact: true }).click();
  const link = app.page.getByRole('dialog').getByLabel(t.invite.link, { exact: true });
  const invited = async (): Promise<readonly string[]> => {
    const seeds = new URLSearchParams((await link.inputValue()).split('?')[1]).getAll('seed');
    return seeds.map((seed) => seed.split(':')[0] ?? '').toSorted();
  };
  await expect.poll(invited).toEqual(['1', '3']);
  const two = await cluster.startPeer(2);
  await expect.poll(invited).toEqual(['1', '2', '3']);
  await app.page.keyboard.press('Escape');

  await untilJoined(app);
  await Promise.all([ben.kill(), two.kill()]);
  await expect.poll(() => app.statusLine()).toBe(ALONE);
  await app.say('Is anybody there?');
  const row = app.page.locator('article[data-state=written-alone]');
  await expect
    .poll(() => row.getAttribute('aria-label'))
    .toMatch(like(`Ada, ${ANY}, ${t.delivery.sending}`));
  const composer = app.page.getByRole('form', { name: t.composer.title });
  await expect.poll(() => composer.innerText()).toMatch(like(alone(ANY)));
  await app.saveScreenshots('not-sent');

  const back = await Promise.all([cluster.startPeer(1), cluster.startPeer(2)]);
  await expect.poll(() => app.messages('final')).toEqual(['Is anybody there?']);
  await expect.poll(() => app.statusLine()).toBe(members(3, 3));
  for (const peer of back) {
    await peer.until('the message is final', () => numbered(peer).length === 1);
    expect(numbered(peer)).toEqual(await shownNumbered(app));
  }

  // The next day she is the first one online: she sees who is offline, and can write.
  await app.closeWindow();
  await Promise.all(back.map((peer) => peer.quit()));
  const again = await launcher.open({ data: app.data });
  await again.untilOpen();
  await expect.poll(() => again.statusLine()).toBe(ALONE);
  const away = again.page.getByRole('list', { name: t.people.others });
  await expect.poll(() => away.innerText()).toContain('Ben');
  await again.say('Is anybody up?');
  await again.saveScreenshots('first-one-up');
  await cluster.startPeer(1);
  await expect.poll(() => again.messages('final')).toEqual(['Is anybody there?', 'Is anybody up?']);
});

/** A snapshot of the group status that the window shows. */
interface ShownState {
  readonly words: string;
  /** The progress of a catch-up. */
  readonly bar: { readonly value: number; readonly max: number } | null;
}

/** Records every status that the renderer shows from now on; polling would miss short ones. */
async function recordStates({ page }: AppDriver): Promise<() => Promise<readonly ShownState[]>> {
  const states = await page.evaluateHandle((label) => {
    const noted: ShownState[] = [];
    new MutationObserver(() => {
      const words = document.querySelector('.own-status [role=status]')?.textContent ?? '';
      const bar = document.querySelector<HTMLProgressElement>(`progress[aria-label="${label}"]`);
      noted.push({ words, bar: bar && { value: bar.value, max: bar.max } });
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    return noted;
  }, t.conversation.earlierLoading(0));
  return () => states.jsonValue();
}

/** Length of the long history; at 1,500 characters each, the messages arrive in thirty batches. */
const MANY = 3_000;

/** This many messages that begin with their numbers. */
function numberedMessages(count: number, signs: number): readonly object[] {
  return Array.from({ length: count }, (_, index) => {
    const text = `${index + 1} and so on`.padEnd(signs - 1, ', and so on');
    return { cmd: 'send', text: `${text}.` };
  });
}

test('catching up on a long history shows its progress', async () => {
  const [peer] = await startPeers(7);
  if (peer === undefined) throw new Error('a peer was started');
  peer.send(...numberedMessages(MANY, 1_500));
  await peer.until('all are final', () => numbered(peer).length === MANY, LONG_MS);
  const opened = await ChaosProxy.open(() => ({ host: '127.0.0.1', port: cluster.portOf(7) }));
  proxy = opened;
  // Each batch takes a round trip, so a slow connection makes the progress observable.
  opened.setFaults('back', { delayMs: 400 });
  const seed = encodeURIComponent(`7:127.0.0.1:${opened.port}`);
  const listen = ['--host', '127.0.0.1', '--port', String(await freePort())];
  const app = await launcher.open({ args: ['--id', '1', '--name', 'Ada', ...listen] });
  const shown = await recordStates(app);
  await app.joinByLink((await peer.invite()).replace(/seed=[^&]*/, `seed=${seed}`));
  const said = like(t.conversation.earlierLoading(ANY_NUMBER));
  const steps = async () =>
    (await shown()).flatMap(({ bar, words }) => {
      const percent = Number(said.exec(words)?.[1] ?? 0);
      return percent > 0 ? [{ percent, bar }] : [];
    });
  await expect
    .poll(async () => new Set((await steps()).map(({ percent }) => percent)).size)
    .toBeGreaterThan(1);
  const seen = await steps();
  const counts = seen.map(({ bar }) => bar?.value ?? 0);
  expect(counts).toEqual(counts.toSorted((a, b) => a - b));
  expect(counts.at(-1)).toBeGreaterThan(counts[0] ?? Infinity);
  expect(seen.at(-1)?.bar?.max).toBeGreaterThanOrEqual(MANY);
  const bar = app.page.getByRole('progressbar', { name: t.conversation.earlierLoading(0) });
  await app.saveScreenshots('catching-up');

  opened.setFaults('back', { delayMs: 0 });
  await expect.poll(() => app.statusLine(), { timeout: LONG_MS }).toBe(members(2, 2));
  await expect.poll(() => app.leader()).toBe(7);
  await expect.poll(() => bar.count()).toBe(0);
  const end = async () => (await app.messages('final')).at(-1);
  await expect.poll(end).toMatch(/^3000 and so on/);
  const rows = await shownNumbered(app);
  expect(numbered(peer).slice(-rows.length)).toEqual(rows);
});

/** Below the lag at which a peer is too far behind to lead at once, yet enough for many batches. */
const MISSED = 900;

test('a joining member can write at once, and the window explains why others have to wait', async () => {
  const [two, three] = await startPeers(2, 3);
  if (two === undefined || three === undefined) throw new Error('two peers were started');
  const invite = await two.invite();
  await three.kill();
  const port = await freePort();
  const app = await joinAs(1, invite, port);
  await app.say('Hello, I am new here.');
  await two.event('provisional', ({ text }) => text === 'Hello, I am new here.');
  two.send({ cmd: 'send', text: 'Welcome!' });
  const both = ['Hello, I am new here.', 'Welcome!'];
  await expect.poll(() => app.messages('awaiting-quorum')).toEqual(both);
  await expect.poll(() => app.statusLine()).toBe(`${members(3, 2)} ${few}`);
  const row = app.page.locator('article[data-state=awaiting-quorum]');
  expect(await row.locator('.row-number').allInnerTexts()).toEqual(['', '']);
  await app.saveScreenshots('too-few');
  const back = await cluster.startPeer(3);
  await expect.poll(() => app.messages('final')).toEqual(both);

  // A new leader must first fetch the entries that it missed.
  await untilJoined(app);
  await back.kill();
  two.send(...numberedMessages(MISSED, 4_096));
  const all = async () => (await app.messages('final')).at(-1)?.startsWith('900 ');
  await expect.poll(all).toBe(true);
  await two.kill();
  await expect.poll(() => app.statusLine()).toMatch(like(alone(ANY)));

  // Only this window has the entries that peer 3 missed. Peer 3 reaches it over a slow connection, with a long timeout.
  const opened = await ChaosProxy.open(() => ({ host: '127.0.0.1', port }));
  proxy = opened;
  for (const way of ['out', 'back'] as const) opened.setFaults(way, { delayMs: 150 });
  const elsewhere = ['--port', String(await freePort())];
  const slowly = ['--dial', `1=127.0.0.1:${opened.port}`, '--heartbeat-ms', '1000'];
  const shown = await recordStates(app);
  await cluster.startPeer(3, [...elsewhere, ...slowly]);
  await expect
    .poll(async () => (await shown()).map(({ words }) => words))
    .toContainEqual(expect.stringMatching(like(electing + ANY + keepWriting)));
  await app.saveScreenshots('synchronising');
  await expect.poll(() => app.statusLine(), { timeout: LONG_MS }).toBe(members(3, 2));
  await expect.poll(() => app.leader()).toBe(3);
});

test('missed messages appear below the unread divider, however they arrive', async () => {
  const [two, three] = await startPeers(2, 3);
  if (two === undefined || three === undefined) throw new Error('two peers were started');
  const app = await joinAs(1, await two.invite());
  await app.say('Good night.');
  await expect.poll(() => app.messages('final')).toEqual(['Good night.']);
  await app.closeWindow();
  const missed = Array.from({ length: 300 }, (_, i) => ({ cmd: 'send', text: `missed ${i + 1}` }));
  two.send(...missed);
  await three.until('all are final', () => three.texts().includes('missed 300'));

  // More rows than the renderer receives in one batch.
  const again = await launcher.open({ data: app.data });
  await again.untilOpen();
  const jump = again.page.getByRole('button', { name: t.conversation.toLatest });
  // Those on screen are read, and the others are counted.
  const counted = async () => {
    const below = Number(/\d+/.exec(await jump.innerText())?.[0]);
    const onScreen = await again.conversation.evaluate((element) => {
      const { bottom } = element.getBoundingClientRect();
      return [...element.querySelectorAll('article')].filter(
        (row) => row.innerText.includes('missed') && row.getBoundingClientRect().bottom <= bottom,
      ).length;
    });
    return onScreen > 0 && below + onScreen;
  };
  await expect.poll(counted, { timeout: LONG_MS }).toBe(300);
  const divider = again.page.getByRole('separator', { name: t.conversation.unreadDividerAloud });
  const list = again.conversation;
  const fromTop = async (): Promise<number> =>
    ((await divider.boundingBox())?.y ?? Infinity) - ((await list.boundingBox())?.y ?? 0);
  await expect.poll(fromTop).toBeLessThan(100);
  expect(await fromTop()).toBeGreaterThanOrEqual(0);
  const below = divider.locator('xpath=following::article[1]');
  expect((await below.locator('.text').innerText()).trim()).toBe('missed 1');
  await again.saveScreenshots('missed');
  // Sending scrolls to the sent message, and the user can return to the divider.
  await again.say('Good morning.');
  const newest = async (): Promise<string | undefined> => (await again.messages('final')).at(-1);
  await expect.poll(newest).toBe('Good morning.');
  await expect.poll(() => again.page.title()).toBe(t.groups.windowTitle(0));
  await list.press('Home');
  await expect.poll(() => below.locator('.text').innerText()).toMatch(/^missed 1\s*$/);
});

test('a diverged history stops only that app, with a visible error', async () => {
  const [two, three] = await startPeers(2, 3);
  if (two === undefined || three === undefined) throw new Error('two peers were started');
  const app = await joinAs(1, await two.invite());
  await app.say('We meet at noon.');
  await expect.poll(() => app.messages('final')).toEqual(['We meet at noon.']);
  await app.kill();
  falsify(app.data, 'We meet at nine.');

  const again = await launcher.open({ data: app.data });
  await again.untilOpen();
  const alarm = again.page.getByRole('alert').filter({ hasText: diverged.headline });
  await alarm.waitFor();
  await expect.poll(() => again.statusLine()).toContain(diverged.headline);
  await expect
    .poll(() => again.page.getByRole('banner').innerText())
    .toContain(t.health.diverged.label);
  await expect.poll(() => again.messages('diverged')).toEqual(['We meet at nine.']);
  expect(await again.messages('final')).toEqual([]);
  await again.say('Did you not get this?');
  await again.page.locator('article[data-state=unsendable]').waitFor();
  await again.saveScreenshots('diverged');

  await two.event('error', ({ code }) => code === 'DIVERGED');
  two.send({ cmd: 'send', text: 'Noon it is.' });
  for (const peer of [two, three]) {
    await peer.until('the others go on', () => peer.texts().includes('Noon it is.'));
    expect(peer.texts()).not.toContain('Did you not get this?');
  }
  expect(await again.messages('diverged')).toEqual(['We meet at nine.']);
  expect(await again.leader()).toBeNull();
  await again.page.getByRole('tab', { name: t.protocolPanel.title }).click();
  const hood = again.page.getByRole('tabpanel', { name: t.protocolPanel.title });
  const own = again.page.getByRole('region', { name: t.status.title });
  await own.getByText(t.protocolPanel.stopped, { exact: true }).waitFor();
  await hood.waitFor();
  expect(await hood.getByRole('region', { name: t.protocolPanel.quorum }).count()).toBe(0);

  await alarm.getByRole('button', { name: t.fork.repair }).click();
  await again.page.getByText(t.fork.repaired).waitFor();
  await expect
    .poll(() => again.messages('final'))
    .toEqual(['We meet at noon.', 'Noon it is.', 'Did you not get this?']);
  await again.saveScreenshots('repaired');
});

const KINDS: readonly EntryKind[] = ['message', 'voters', 'leader'];

interface StoredEntry {
  readonly seq: number;
  readonly epoch_number: number;
  readonly epoch_leader: number;
  readonly kind: number;
  readonly id: Buffer;
  readonly author: Buffer;
  readonly after: Buffer | null;
  readonly sent_at: number;
  readonly body: Buffer;
  readonly hash: Buffer;
}

/** Changes the last message's text and recomputes the hash chain from there. */
function falsify(data: string, text: string): void {
  const db = openStoredRows(groupFoldersIn(data)[0] ?? '');
  const triggers = db
    .prepare(
      "SELECT sql FROM sqlite_master WHERE name IN ('log_keeps_entries', 'log_keeps_bodies')",
    )
    .pluck()
    .all() as string[];
  db.exec('DROP TRIGGER log_keeps_entries; DROP TRIGGER log_keeps_bodies');
  const from = db.prepare('SELECT max(seq) FROM log WHERE kind = 0').pluck().get() as number;
  db.prepare('UPDATE log SET body = ? WHERE seq = ?').run(unsignedText(Buffer.from(text)), from);
  const before = db.prepare('SELECT hash FROM log WHERE seq = ?').pluck();
  const entries = db.prepare('SELECT * FROM log WHERE seq >= ? ORDER BY seq').all(from);
  for (const entry of entries as readonly StoredEntry[]) {
    const hash = chainHash(before.get(entry.seq - 1) as Buffer, {
      seq: entry.seq,
      epoch: { number: entry.epoch_number, leader: entry.epoch_leader },
      kind: KINDS[entry.kind] ?? 'message',
      id: readUuid(entry.id, 0) ?? '',
      author: entry.author.toString('hex'),
      after: entry.after === null ? null : readUuid(entry.after, 0),
      sentAt: entry.sent_at,
      body: entry.body,
    });
    db.prepare('UPDATE log SET hash = ? WHERE seq = ?').run(hash, entry.seq);
  }
  for (const trigger of triggers) db.exec(trigger);
  db.close();
}
