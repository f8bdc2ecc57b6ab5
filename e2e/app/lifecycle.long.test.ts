/** App lifecycle: start from a complete command line, shutdown by signal, and recovery from a renderer crash. */
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import { launcher } from './launcher-per-test.ts';
import { settled } from './settled.ts';
import { ANY, like } from './text-patterns.ts';

/** Command-line arguments that start this peer, through a seed or as a founder. */
function words(id: number, port: number, seed: number | null): readonly string[] {
  const through = seed === null ? ['--start-group'] : ['--seed', `1:127.0.0.1:${seed}`];
  const listen = ['--host', '127.0.0.1', '--port', String(port)];
  return ['--id', String(id), '--name', `Peer ${id}`, ...listen, ...through];
}

test('a command line joins without the form, SIGTERM leaves the group, and the same command line resumes', async () => {
  const [port, other] = [await freePort(), await freePort()];
  const first = await launcher.open({ args: words(1, port, null) });
  await first.untilOpen();
  const again = words(2, other, port);
  const second = await launcher.open({ args: again });
  await second.untilOpen();
  await settled([first, second], { leader: 2 });
  await second.say('joined by words');
  await expect.poll(() => first.messages('final')).toEqual(['joined by words']);

  // New Group shows the start card without leaving a group, and the list leads back.
  await second.composer.fill('half a thought');
  await second.chooseInMenu(t.menu.file, t.commands['new-group']);
  await second.page.getByRole('heading', { name: t.start.start.title }).waitFor();
  await first.say('Are you still there?');
  const group = second.group('Peer 1');
  await expect
    .poll(() => group.innerText())
    .toMatch(like(['Peer 1:', 'Are you still there?', '1', t.groups.newAloud].join(ANY)));
  expect(await first.leader()).toBe(2);
  await second.saveScreenshots('groups-known');
  await group.press('Enter');
  await second.untilOpen();
  const talk = ['joined by words', 'Are you still there?'];
  await expect.poll(() => second.messages('final')).toEqual(talk);
  const composer = second.composer;
  await expect.poll(() => composer.inputValue()).toBe('half a thought');

  expect(await second.terminate()).toBe(0);
  await first.conversation.getByText(t.rows.away(['Peer 2'])).waitFor();
  await first.say('Good night');
  await first.conversation.getByText('Good night').waitFor();
  expect(await first.cancelClose()).toBe(t.closing.question(1, ['Peer 2']));

  const back = await launcher.open({ data: second.data, args: again });
  await back.untilOpen();
  await expect.poll(() => back.messages('final')).toEqual([...talk, 'Good night']);
  await settled([first, back], { leader: 2 });
  await back.closeWindow();
  await expect.poll(() => first.leader()).toBe(1);
  await first.page.getByRole('banner').getByText(t.health.members(2, 1), { exact: true }).waitFor();
  await first.say('Gone again?');
  await first.conversation.getByText(t.delivery.sending).waitFor();
  // A system shutdown shows no prompt.
  expect(await first.terminate()).toBe(0);
});

test('a crashed renderer is reloaded, and the peer stays connected', async () => {
  const [port, debugging] = [await freePort(), await freePort()];
  // A debugger attached during the crash would prevent the reload.
  const app = await launcher.openDetached(debugging, words(1, port, null));
  await expect.poll(() => app.text()).toContain(t.health.established.onlyYou);
  // A failed query gives 0, which would kill the test's own process group.
  let renderer = 0;
  await expect.poll(async () => (renderer = await app.rendererPid())).toBeGreaterThan(0);
  process.kill(renderer, 'SIGKILL');
  await expect.poll(() => app.rendererPid()).not.toBe(renderer);
  const hood = () =>
    app.onPage('', async (page) => {
      const panel = page.getByRole('tabpanel', {
        name: t.protocolPanel.title,
        includeHidden: true,
      });
      return (await panel.textContent()) ?? '';
    });
  await expect.poll(hood).toMatch(new RegExp(`${t.protocolPanel.epoch}1\\D`));
});
