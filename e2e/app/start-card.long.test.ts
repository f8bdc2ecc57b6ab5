/** Failures on the start card: field errors, and an unresponsive seed. */
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import type { Locator } from '@playwright/test';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import type { AppDriver } from './electron-app.ts';
import { cluster, launcher } from './launcher-per-test.ts';
import { settled } from './settled.ts';
import { ANY_NUMBER, like } from './text-patterns.ts';

const servers: Server[] = [];

afterEach(async () => {
  for (const server of servers.splice(0)) {
    await new Promise((resolve) => server.close(resolve));
  }
});

/** Starts another group on this computer, so the user's key store has its key. Returns its address. */
async function startGroupAt(port: number, id: number): Promise<string> {
  const env = { LOCKSTEP_HOME: join(launcher.folder, 'home') };
  await cluster.startPeer(id, ['--name', 'Ada', '--port', String(port)], { env, joinBy: [] });
  return `127.0.0.1:${port}`;
}

/** A port on which something listens that never answers. */
async function silentPort(): Promise<number> {
  const port = await freePort();
  const server = createServer((socket) => socket.on('error', () => socket.destroy()).resume());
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

/** Opens the start card from within a group. */
async function startAnother(app: AppDriver): Promise<void> {
  await app.page.getByRole('button', { name: t.common.newGroup, exact: true }).click();
}

test('an error appears at the field that causes it', async () => {
  const seed = await startGroupAt(await freePort(), 5);
  const app = await launcher.open();
  const [address, code, id] = [t.start.memberAddress, t.start.code, t.start.id].map((name) =>
    app.page.getByLabel(name, { exact: true }),
  ) as [Locator, Locator, Locator];
  const join = app.page.getByRole('button', { name: t.start.address.button, exact: true });

  await app.joinGroup({ id: 5, name: 'Ben', port: await freePort() }, 'not an address');
  await expect.poll(() => errorAt(address)).toContain(t.form.addressWrong);

  await address.fill(seed);
  await app.page.getByRole('button', { name: t.start.haveCode }).click();
  await code.fill(Buffer.alloc(32, 7).toString('base64url'));
  await join.click();
  await expect.poll(() => errorAt(code)).not.toBe('');
  await app.saveScreenshots('wrong-key');
  expect(await address.inputValue()).toBe(seed);

  // The right key is in this user's key store, but Ada has the id.
  await code.fill('');
  await join.click();
  await expect.poll(() => errorAt(id)).not.toBe('');
  await app.saveScreenshots('id-taken');
  await id.fill('6');
  await join.click();
  await app.untilOpen();

  const taken = await silentPort();
  await startAnother(app);
  await app.startGroup({ id: 1, name: 'Ben', port: taken });
  const port = app.page.getByLabel(t.start.port);
  await expect.poll(() => errorAt(port)).toContain(String(taken));
  await app.saveScreenshots('port-in-use');
  await app.page.getByRole('button', { name: like(t.start.takePort(ANY_NUMBER)) }).click();
  await expect.poll(() => port.inputValue()).not.toBe(String(taken));
  await app.page.getByRole('button', { name: t.start.start.button, exact: true }).click();
  await app.untilOpen();
});

test('an unresponsive seed is named, and joined automatically once it is up', async () => {
  const port = await freePort();
  const nobody = `127.0.0.1:${port}`;
  const app = await launcher.open();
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

  await app.page.getByRole('button', { name: t.start.address.button, exact: true }).click();
  await app.page.getByRole('button', { name: t.common.cancel }).waitFor();
  await startGroupAt(port, 1);
  await app.untilOpen();
  await settled([app], { leader: 2, connected: 2 });
});
