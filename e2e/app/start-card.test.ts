/**
 * The first card: what stands at which field when an attempt fails, and the ways in that need no typing.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import type { Locator } from '@playwright/test';
import { freePort } from '../free-port.ts';
import { type App, PATIENCE_MS } from './electron-app.ts';
import { cluster, desk } from './own-desk.ts';

const patient = { timeout: PATIENCE_MS };

const servers: Server[] = [];

afterEach(async () => {
  for (const server of servers.splice(0)) {
    await new Promise((resolve) => server.close(resolve));
  }
});

/** Somebody else starts a group on this computer, whose user has its key. Answers the address. */
async function startGroupAt(port: number, id: number): Promise<string> {
  const env = { LOCKSTEP_HOME: join(desk.folder, 'home') };
  await cluster.startPeer(id, ['--name', 'Ada', '--port', String(port)], { env, joinBy: [] });
  return `127.0.0.1:${port}`;
}

/** A port on which something listens that never answers. */
async function silentPort(): Promise<number> {
  const port = await freePort();
  const server = createServer((socket) => socket.on('error', () => socket.destroy()));
  servers.push(server);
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

/** The first card, from within a group. */
async function startAnother(app: App): Promise<void> {
  await app.page.getByRole('button', { name: 'New group', exact: true }).click();
}

test('an error stands at its field, where it can be mended', async () => {
  const seed = await startGroupAt(await freePort(), 5);
  const app = await desk.open();
  const [address, code, id] = ['Address', 'Code', 'Id'].map((name) =>
    app.page.getByLabel(name, { exact: true }),
  ) as [Locator, Locator, Locator];
  const join = app.page.getByRole('button', { name: 'Join', exact: true });

  await app.joinGroup({ id: 5, name: 'Ben', port: await freePort() }, 'not an address');
  await expect.poll(() => errorAt(address), patient).toContain('192.168.1.20:6001');

  await address.fill(seed);
  await code.fill(Buffer.alloc(32, 7).toString('base64url'));
  await join.click();
  await expect.poll(() => errorAt(code), patient).not.toBe('');
  await app.photograph('wrong-key');
  expect(await address.inputValue()).toBe(seed);

  // The right key is in this user's key store, but Ada has the id.
  await code.fill('');
  await join.click();
  await expect.poll(() => errorAt(id), patient).not.toBe('');
  await app.photograph('id-taken');
  await id.fill('6');
  await join.click();
  await app.untilOpen();

  const taken = await silentPort();
  await startAnother(app);
  await app.startGroup({ id: 1, name: 'Ben', port: taken });
  const port = app.page.getByLabel('Listen port');
  await expect.poll(() => errorAt(port), patient).toContain(String(taken));
  await app.photograph('port-in-use');
  await app.page.getByRole('button', { name: /^Use port \d+$/ }).click();
  await expect.poll(() => port.inputValue(), patient).not.toBe(String(taken));
  await app.page.getByRole('button', { name: 'Start', exact: true }).click();
  await app.untilOpen();
});

test('a seed that does not answer is named, and joined without another click once it is up', async () => {
  const port = await freePort();
  const nobody = `127.0.0.1:${port}`;
  const app = await desk.open();
  await app.joinGroup({ id: 2, name: 'Ben', port: await freePort() }, nobody);
  await app.page.getByRole('heading', { name: 'Nobody from the group answers yet' }).waitFor();
  await app.page.getByText(`${nobody} does not answer`).waitFor();
  await app.photograph('joining');
  // No tray would bring a closed window back here.
  expect(await app.almostCloseWindow()).toBe('You are not in the group yet.');

  // The way back keeps what was typed.
  await app.page.getByRole('button', { name: 'Cancel' }).click();
  await app.page.getByRole('heading', { name: 'Join by address' }).waitFor();
  expect(await app.page.getByLabel('Address', { exact: true }).inputValue()).toBe(nobody);
  expect(await app.page.getByLabel('Your name').inputValue()).toBe('Ben');

  await app.page.getByRole('button', { name: 'Join', exact: true }).click();
  await app.page.getByRole('button', { name: 'Cancel' }).waitFor();
  await startGroupAt(port, 1);
  await app.untilOpen();
  await expect.poll(() => app.leader(), patient).toBe(2);
});

test('an invite link comes from the system or the clipboard, and is enough to join', async () => {
  const port = await freePort();
  const listen = ['--host', '127.0.0.1', '--port', String(port)];
  const ada = await desk.open({ args: ['--start-group', '--id', '1', '--name', 'Ada', ...listen] });
  await ada.untilOpen();
  await ada.say('before');
  await expect.poll(() => ada.messages('final'), patient).toEqual(['before']);
  await ada.page.getByRole('button', { name: 'Invite', exact: true }).click();
  const dialog = ada.page.getByRole('dialog', { name: 'Invite people' });
  const link = dialog.getByLabel('Invite link', { exact: true });
  const first = await link.inputValue();
  await ada.photograph('invite');

  // The system hands it over, and no list of processes has it.
  const who = ['--id', '2', '--name', 'Ben', '--host', '127.0.0.1'];
  const ben = await desk.open({ args: [first, ...who, '--port', String(await freePort())] });
  const invitation = ben.page.getByLabel('Your invitation');
  await ben.page.getByRole('button', { name: 'Use another invitation' }).click();
  expect(await invitation.inputValue()).toBe(first);
  if (process.platform === 'linux') {
    const { stdout } = spawnSync('ps', ['-ww', '-eo', 'args']);
    expect(stdout.toString()).toContain('lockstep');
    expect(stdout.toString()).not.toContain(first.slice(-40));
  }

  // A second start of the same folder hands over its link and leaves.
  await dialog.getByText('More options').click();
  await ada.choose('How many people', 'one person');
  await expect.poll(() => link.inputValue(), patient).not.toBe(first);
  const second = await link.inputValue();
  expect(await desk.startAgain(ben, [second])).toBe(0);
  await ben.page.getByRole('button', { name: 'Use another invitation' }).click();
  expect(await invitation.inputValue()).toBe(second);

  // The whole message is on the clipboard when somebody opens Lockstep for the first time.
  await dialog.getByRole('button', { name: 'Copy invitation' }).click();
  await dialog.getByText('Copied.').waitFor();
  const cleo = await desk.open({ args: [...who, '--port', String(await freePort())] });
  await cleo.page.getByText('Lockstep has found your invitation').waitFor();
  await cleo.photograph('invited');
  await cleo.page.getByRole('button', { name: 'Join', exact: true }).click();
  await cleo.untilOpen();
  await expect.poll(() => ada.leader(), patient).toBe(2);

  // Only this computer reaches the group, until somebody lets others in.
  await dialog.getByRole('button', { name: 'Make a new link' }).click();
  await ada.photograph('invite-local');
  await dialog.getByRole('button', { name: 'Here with me' }).click();
  const remembered = (): string => readFileSync(join(ada.data, 'lockstep.json'), 'utf8');
  await expect
    .poll(remembered, patient)
    .toMatch(new RegExp(`"host": "0.0.0.0",\\s*"port": ${port}`));
  await expect.poll(() => dialog.getByText('on this computer only').count(), patient).toBe(0);
  await ada.photograph('invite-open');
  await ada.page.keyboard.press('Escape');
  await ada.conversation.getByText('before').click();
  await ada.page.keyboard.type('after');
  await ada.page.keyboard.press('Enter');
  for (const app of [ada, cleo]) {
    await expect.poll(() => app.messages('final'), patient).toEqual(['before', 'after']);
  }
});
