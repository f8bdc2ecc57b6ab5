/**
 * How an app comes and goes: by a command line that names everything, by a signal, by a page that dies.
 */
import { expect, test } from 'vitest';
import { freePort } from '../free-port.ts';
import { PATIENCE_MS } from './electron-app.ts';
import { desk } from './own-desk.ts';

const patient = { timeout: PATIENCE_MS };

/** The words that start this peer, through a seed or as the first of its group. */
function words(id: number, port: number, seed: number | null): readonly string[] {
  const through = seed === null ? ['--start-group'] : ['--seed', `1:127.0.0.1:${seed}`];
  const listen = ['--host', '127.0.0.1', '--port', String(port)];
  return ['--id', String(id), '--name', `Peer ${id}`, ...listen, ...through];
}

test('a command line joins without the form, SIGTERM leaves the group, and the same words resume', async () => {
  const [port, other] = [await freePort(), await freePort()];
  const first = await desk.open({ args: words(1, port, null) });
  await first.untilOpen();
  const again = words(2, other, port);
  const second = await desk.open({ args: again });
  await second.untilOpen();
  for (const app of [first, second]) await expect.poll(() => app.leader(), patient).toBe(2);
  await second.say('joined by words');
  await expect.poll(() => first.messages('final'), patient).toEqual(['joined by words']);

  // New Group shows the first card and leaves nobody, and the list leads back.
  await second.page.getByRole('textbox', { name: 'Message' }).fill('not sent yet');
  await second.chooseInMenu('&File', 'New group…');
  await second.page.getByRole('heading', { name: 'Start a group' }).waitFor();
  await first.say('Are you still there?');
  const group = second.group('Peer 1');
  await expect
    .poll(() => group.innerText(), patient)
    .toMatch(/Peer 1:\s+Are you still there\?\s+1\s+new/);
  expect(await first.leader()).toBe(2);
  await second.photograph('groups-known');
  await group.press('Enter');
  await second.untilOpen();
  const talk = ['joined by words', 'Are you still there?'];
  await expect.poll(() => second.messages('final'), patient).toEqual(talk);
  const composer = second.page.getByRole('textbox', { name: 'Message' });
  await expect.poll(() => composer.inputValue(), patient).toBe('not sent yet');

  await first.page.getByRole('tab', { name: 'Under the hood' }).click();
  await first.page.getByRole('checkbox', { name: 'Show elections in the chat' }).check();
  expect(await second.terminate()).toBe(0);
  await first.conversation.getByText('Peer 2 is away').waitFor();
  await first.page.getByRole('tab', { name: 'People' }).click();
  await first.say('Good night');
  await first.conversation.getByText('Good night').waitFor();
  expect(await first.almostCloseWindow()).toMatch(/^1 message in Peer 2 has not been sent/);

  const back = await desk.open({ data: second.data, args: again });
  await back.untilOpen();
  await expect.poll(() => back.messages('final'), patient).toEqual([...talk, 'Good night']);
  await expect.poll(() => first.leader(), patient).toBe(2);
  await back.closeWindow();
  await expect.poll(() => first.leader(), patient).toBe(1);
  await first.page.getByRole('banner').getByText('Nobody else is here').waitFor();
  await first.say('Gone again?');
  await first.conversation.getByText('not sent yet').waitFor();
  // Whoever shuts down the computer is asked nothing.
  expect(await first.terminate()).toBe(0);
});

test('a page that dies is drawn again, and the peer has never been away', async () => {
  const [port, debugging] = [await freePort(), await freePort()];
  // A debugger that is attached when the page dies would keep it from coming back.
  const app = await desk.openDetached(debugging, words(1, port, null));
  await expect.poll(() => app.text(), patient).toContain('Nobody else is here yet.');
  const renderer = await app.rendererPid();
  process.kill(renderer, 'SIGKILL');
  await expect.poll(() => app.rendererPid(), patient).not.toBe(renderer);
  const hood = () =>
    app.onPage('', async (page) => {
      const panel = page.getByRole('tabpanel', { name: 'Under the hood', includeHidden: true });
      return (await panel.textContent()) ?? '';
    });
  await expect.poll(hood, patient).toMatch(/Epoch1\D/);
});
