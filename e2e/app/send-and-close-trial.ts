/**
 * `npx node e2e/app/send-and-close-trial.ts [ROUNDS] [Chromium|WebKit|app]` (after `npm run build`): presses Send, and closes the page or
 * kills the app 0 to 200 ms later. Each text must arrive whole and once, and leave no draft.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { startVitest } from 'vitest/node';
import { root } from '../../scripts/lib/paths.mjs';
import { WINDOW_POLL } from '../setup/poll.ts';

// The helpers for apps and browsers work only inside a test.
if (process.env['VITEST'] === undefined) {
  const [rounds = '50', only = ''] = process.argv.slice(2);
  const vitest = await startVitest('test', [], {
    root,
    config: false,
    watch: false,
    env: { ROUNDS: rounds },
    testTimeout: 60_000 * Number(rounds),
    expect: { poll: WINDOW_POLL },
    include: ['e2e/app/send-and-close-trial.ts'],
    testNamePattern: only,
  });
  await vitest.close();
} else await defineTests(Number(process.env['ROUNDS']));

async function defineTests(rounds: number): Promise<void> {
  const { expect, test } = await import('vitest');
  const { groupAtPageServer } = await import('./browser-peer.ts');
  const fixture = await import('./launcher-per-file.ts');
  const { openPhone, openTab } = await import('./phones-per-file.ts');
  const { chromiumTab, sendAndClose, webKitTab } = await import('./send-and-close.ts');
  const { WebKit } = await import('./webkit.ts');
  const report = (name: string, unanswered: number): void =>
    console.log(`${name}: ${rounds} texts arrived once; ${unanswered} were unanswered at the end`);

  test('Chromium', async () => {
    const { ada, origin, url } = await groupAtPageServer('localhost');
    const phone = await openPhone(url);
    await phone.join('Ben');
    await phone.app.page.goto('about:blank');
    const tab = chromiumTab((address) => openTab(phone, address));
    report('Chromium', await sendAndClose(fixture.launcher, tab, { ada, origin }, rounds));
  });

  test('WebKit', async () => {
    const { ada, origin, url } = await groupAtPageServer('plain.test');
    await ada.messages.sendText({ text: 'Good morning' });
    const phone = await WebKit.open(fixture.launcher, url);
    await phone.type('//form//input', 'Ben');
    await phone.read('Lake weekend');
    await phone.type('//form//input', '\uE007');
    await phone.read('Good morning');
    report(
      'WebKit',
      await sendAndClose(fixture.launcher, webKitTab(phone), { ada, origin }, rounds),
    );
    await phone.go('about:blank');
  });

  test('app', async () => {
    const { readTaps } = await import('../../main/app/tap-file.ts');
    let app = await fixture.launcher.open();
    await app.enterNewGroup('Notes');
    let unanswered = 0;
    for (let round = 1; round <= rounds; round++) {
      const text = `Meet me at gate ${round} at noon`;
      await app.say(text);
      await pause([0, 0, 5, 0, 20, 200][round % 6]);
      await app.kill();
      if (readTaps(app.data) !== '') unanswered++;
      app = await fixture.launcher.open({ data: app.data });
      await app.untilOpen();
      await expect.poll(() => readTaps(app.data)).toBe('');
      const shown = async () => (await app.rows()).filter((row) => row.text === text);
      await expect.poll(shown).toHaveLength(1);
      expect(await app.composer.inputValue()).toBe('');
    }
    report('app', unanswered);
  });
}
