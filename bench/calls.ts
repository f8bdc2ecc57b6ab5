/**
 * `npx node bench/calls.ts`: calls between the app and phones' pages in a club, with false devices. It measures the time from *Join* or
 * *Answer* to the first sound, the processor time of a voice call, what a call costs a text, and the gap after a change of address.
 * It needs root, because it runs itself once more in a simulated home.
 *
 * Options: --runs N, --seconds N for the processor time, --voices N, --only pair, mail or crowd.
 */
import { execFileSync } from 'node:child_process';
import { setTimeout as wait } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import {
  CLUB_ORIGIN,
  FALSE_DEVICES,
  isInHome,
  openCall,
  openChoir,
  press,
  runInHome,
  tileOf,
} from '../e2e/app/call-steps.ts';
import { type AppDriver, AppLauncher } from '../e2e/app/electron-app.ts';
import { Phone } from '../e2e/app/phone.ts';
import { processorMsOfAll } from '../e2e/usage.ts';
import { t } from '../shared/i18n/texts.ts';
import { percentilesOf } from './measure.ts';
import { readBenchOptions } from './options.ts';

const { runs, seconds, selected, voices } = readBenchOptions({
  counts: { runs: 3, seconds: 8, voices: 6 },
  parts: ['pair', 'crowd', 'mail'],
});
const NAMES = ['Ben', 'Cleo', 'Dan', 'Eve', 'Finn'].slice(0, Math.max(2, voices - 1));
const TEXTS = 15;
const { calls } = t;

/** Sets `tappedAt` at each click, and `soundAt` when a new connection has its first packet of sound. */
const WATCH = `{
  addEventListener('click', () => (window.tappedAt = Date.now()), true);
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(options) {
      super(options);
      const timer = setInterval(async () => {
        if (this.signalingState === 'closed') return clearInterval(timer);
        if (this.connectionState !== 'connected') return;
        for (const { packetsReceived, type } of (await this.getStats()).values()) {
          if (type !== 'inbound-rtp' || !packetsReceived) continue;
          window.soundAt = Date.now();
          clearInterval(timer);
        }
      }, 10);
    }
  };
}`;

if (isInHome) {
  const launcher = new AppLauncher();
  try {
    await measure(launcher);
  } catch (error) {
    await launcher.saveFailureArtifacts('calls');
    throw error;
  } finally {
    await launcher.close();
  }
} else {
  await import('./set-up.ts');
  console.log(await runInHome(process.argv.slice(1)));
}

async function measure(launcher: AppLauncher): Promise<void> {
  const { ada, link: adminLink } = await openChoir(launcher);
  const ben = await openPhone(launcher, 'Ben', adminLink);
  const invite = (): Promise<string> =>
    ask(ben, '(await lockstep.makeInvite({ group, uses: 1, until: 0 })).value.link');
  await ada.joinByLink(await invite());
  await prepare(ada);
  const address = (link: string): string => `${CLUB_ORIGIN}/#${link.replace(/^.*?#/, '')}`;
  const cleo = await openPhone(launcher, 'Cleo', address(await invite()));

  if (selected('pair')) await measurePair(ada, ben, cleo);
  if (selected('mail')) await measureChat(ben, cleo);
  if (!selected('crowd')) return;
  const phones = [ben, cleo];
  for (const name of NAMES.slice(2))
    phones.push(await openPhone(launcher, name, address(await invite())));
  const crowded = await openCall(ada, calls.start);
  for (const { page } of phones) await press(page, calls.join);
  for (const name of NAMES) await tileOf(crowded, name).waitFor();
  for (const name of ['Ada', ...NAMES.slice(1)]) await tileOf(ben.page, name).waitFor();
  await printProcessor(`${NAMES.length + 1} voices`, ada, ben);
}

async function measurePair(ada: AppDriver, ben: AppDriver, cleo: AppDriver): Promise<void> {
  const idleTextMs = await textMs(cleo);
  await press(ben.page, calls.start);
  await print('Join → sound, a page', async () => {
    const ms = await untilSound(cleo.page, ben.page, () => press(cleo.page, calls.join));
    await leave(cleo.page, ben.page, 'Cleo');
    return ms;
  });
  await print('Join → sound, the app', async () => {
    const ms = await untilSound(ada.page, ben.page, () => openCall(ada, calls.join));
    await leave(ada.page, ben.page, 'Ada');
    return ms;
  });

  const window = await openCall(ada, calls.join);
  await tileOf(window, 'Ben').waitFor();
  await printProcessor('two voices', ada, ben);
  console.log(
    `a text is final after ${idleTextMs} ms without a call, ${await textMs(cleo)} ms during one`,
  );
  let host = 2;
  await print('a change of address → sound', async () => {
    await tileOf(ben.page, 'Ada').waitFor();
    const changedAt = Date.now();
    const script = `ip addr flush dev wire; ip addr add 192.168.1.${++host}/24 dev wire; ip route add default via 192.168.1.1`;
    execFileSync('sh', ['-ec', script]);
    return (await soundAfter(ben.page, changedAt)) - changedAt;
  });
  await leave(ada.page, ben.page, 'Ada');
  await press(ben.page, calls.leave);
}

/** Two phones of a club are connected only to its server, so their chat goes by mail. */
async function measureChat(ben: AppDriver, cleo: AppDriver): Promise<void> {
  const club = await ask<string>(ben, 'group');
  const cleosClub = await ask<string>(cleo, 'group');
  const who = `(await lockstep.getSnapshot({ group })).status.members.find(({ name }) => name === 'Cleo').key`;
  await ask(ben, `lockstep.openDirectChat({ group, who: ${who} })`);
  await ben.page.getByRole('heading', { name: t.direct.empty.title('Cleo') }).waitFor();
  await ben.composer.fill('Just us');
  await press(ben.page, t.composer.send);
  for (const name of [t.direct.show, t.direct.accept]) await press(cleo.page, name);
  await cleo.conversation.locator('[data-seq]').getByText('Just us').waitFor();
  await print('Answer → sound, by mail', async () => {
    await press(ben.page, calls.start);
    const ms = await untilSound(cleo.page, ben.page, () => press(cleo.page, calls.answer));
    await leave(cleo.page, ben.page, 'Cleo');
    // A person doesn't call again at once, and the relay limits the letters of a minute.
    await wait(5_000);
    return ms;
  });
  await ask(ben, `lockstep.selectGroup({ group: '${club}' })`);
  await ask(cleo, `lockstep.selectGroup({ group: '${cleosClub}' })`);
}

async function openPhone(launcher: AppLauncher, name: string, url: string): Promise<AppDriver> {
  const phone = await Phone.open(launcher, url, [FALSE_DEVICES]);
  await phone.join(name);
  await prepare(phone.app);
  return phone.app;
}

async function prepare(app: AppDriver): Promise<void> {
  await app.untilOpen();
  await app.page.evaluate(WATCH);
  await ask(app, 'lockstep.saveSettings({ ...settings, knowsCalls: true })');
}

/** Evaluates an expression in which `group` is the selected group. */
function ask<Answer>({ page }: AppDriver, expression: string): Promise<Answer> {
  return page.evaluate(
    `lockstep.getApp({}).then(async ({ selected: group, settings }) => ${expression})`,
  );
}

/** From the tap until the listener has sound. */
async function untilSound(
  tapper: Page,
  listener: Page,
  tap: () => Promise<unknown>,
): Promise<number> {
  await tap();
  const tappedAt = await tapper.evaluate<number>('tappedAt');
  return (await soundAfter(listener, tappedAt)) - tappedAt;
}

async function soundAfter(page: Page, at: number): Promise<number> {
  const heard = (since: number): boolean => Number(Reflect.get(window, 'soundAt')) > since;
  await page.waitForFunction(heard, at, { polling: 100 });
  return page.evaluate('soundAt');
}

async function leave(page: Page, other: Page, name: string): Promise<void> {
  await press(page, calls.leave);
  await tileOf(other, name, '').waitFor({ state: 'detached' });
}

/** The median time from sending a text until its row is final. */
async function textMs(app: AppDriver): Promise<number> {
  const times: number[] = [];
  const send = `new Promise((resolve) => {
    const [text, start] = [String(Math.random()), performance.now()];
    const stop = lockstep.subscribe(({ kind, payload }) => {
      if (kind !== 'rows-changed' || !payload.rows.some((row) => row.text === text)) return;
      stop();
      resolve(performance.now() - start);
    });
    lockstep.sendText({ group, text, replyTo: null });
  })`;
  for (let run = 0; run < TEXTS; run++) times.push(await ask(app, send));
  return Math.round(percentilesOf(times).p50);
}

async function print(label: string, run: () => Promise<number>): Promise<void> {
  const times: number[] = [];
  while (times.length < runs) times.push(await run());
  console.log(`${label}: median ${percentilesOf(times).p50} ms, of ${times.join(', ')}`);
}

/** Of all processes of the app, and of the whole browser. */
async function printProcessor(label: string, ...parties: readonly AppDriver[]): Promise<void> {
  await wait(2_000);
  const before = parties.map(({ pid }) => processorMsOfAll(pid));
  await wait(seconds * 1_000);
  const [app, page] = parties.map(({ pid }, at) =>
    Math.round((processorMsOfAll(pid) - (before[at] ?? 0)) / (seconds * 10)),
  );
  console.log(`${label}: ${app} % of a core in the app, ${page} % in a browser`);
}
