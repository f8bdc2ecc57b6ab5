/** An app and two phones call through a club server with Debian's coturn, each behind its own router on the simulated internet. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { callPanel } from '../../shared/i18n/en/call-panel.ts';
import { t } from '../../shared/i18n/texts.ts';
import { startCaddy } from '../processes/fixtures/caddy.ts';
import { hasCoturn, startCoturn } from '../processes/fixtures/coturn.ts';
import { SimulatedInternet } from '../processes/internet.ts';
import { cliPath, PeerProcess } from '../processes/peer-process.ts';
import { WEBRTC_ARGS } from './browser-peer.ts';
import { firstCall, openCall, press, tileOf } from './call-steps.ts';
import { launcher } from './launcher-per-test.ts';
import { Phone, PHONE_ARGS } from './phone.ts';
import { falseDevices, tonesHeardIn } from './tones.ts';

const SERVER = 1;
const ORIGIN = `https://45.0.${SERVER}.2`;
const ADA = { home: 2, name: 'Ada', hertz: 400 };
const CLEO = { home: 3, name: 'Cleo', hertz: 700 };
const DAN = { home: 4, name: 'Dan', hertz: 1_100 };

const hears = (page, ...people) =>
  expect.poll(() => tonesHeardIn(page)).toEqual(people.map(({ hertz }) => hertz));

test.runIf(has('root on Linux') && hasCoturn())(
  'all hear each other through coturn, past a symmetric NAT, at a new address and without the leader',
  async () => {
    const { ada, cleo, dan, internet, server, setUpCoturn } = await openClub();

    await press(ada, t.calls.start);
    await press(ada, callPanel.first.agree);
    await press(cleo, t.calls.join);
    await press(cleo, callPanel.first.agree);
    await cleo.getByText(`${callPanel.noPath.to(ADA.name)} ${callPanel.noPath.direct}`).waitFor();
    for (const phone of [cleo, ada]) await press(phone, t.calls.leave);

    await setUpCoturn();
    await press(ada, t.calls.start);
    await press(cleo, t.calls.join);
    const dansCall = await openCall(dan, ...firstCall(t.calls.join));
    for (const { name } of [ADA, CLEO]) await tileOf(dansCall, name).waitFor();
    await Promise.all([hears(ada, CLEO, DAN), hears(cleo, ADA, DAN), hears(dansCall, ADA, CLEO)]);

    const interruptions = [ada, cleo, dansCall].map((page) =>
      page.waitForFunction(() => document.querySelector('[data-state=reconnecting]') !== null),
    );
    internet.move(CLEO.home);
    await Promise.any(interruptions);
    await Promise.all([hears(ada, CLEO, DAN), hears(cleo, ADA, DAN), hears(dansCall, ADA, CLEO)]);

    await server.kill();
    await press(dansCall, t.calls.mute);
    await Promise.all([hears(ada, CLEO), hears(cleo, ADA), hears(dansCall, ADA, CLEO)]);
    await press(dansCall, t.calls.mute);
    await press(cleo, t.calls.leave);
    await tileOf(ada, CLEO.name, '').waitFor({ state: 'detached' });
    await Promise.all([hears(ada, DAN), hears(cleo), hears(dansCall, ADA)]);
  },
);

async function openClub() {
  const internet = await SimulatedInternet.open(
    new Map([
      [SERVER, 'open'],
      [ADA.home, 'router'],
      [CLEO.home, 'random-router'],
      [DAN.home, 'router'],
    ]),
  );
  onTestFinished(() => internet.close());
  const { folder } = launcher;
  const [data, wrap] = [join(folder, 'club'), internet.wrapOf(SERVER)];
  const certificate = await startCaddy(folder, ORIGIN, wrap);
  const args = ['--json', '--data', data, '--serve', ORIGIN];
  const server = new PeerProcess({ args, home: folder, wrap });
  launcher.onClose(async () => void (await server.kill()));
  const run = (...words) =>
    String(execFileSync(process.execPath, [cliPath, ...words, '--data', data]));
  async function joinByPhone({ hertz, home, name }, url) {
    const options = [...PHONE_ARGS, ...WEBRTC_ARGS, ...falseDevices(folder, hertz)];
    options.push('--ignore-certificate-errors');
    const browser = await launcher.browse('about:blank', options, internet.wrapOf(home));
    await (await Phone.emulate(browser, url)).join(name);
    return browser.page;
  }

  const ada = await joinByPhone(ADA, (await server.event('admin-invite')).link);
  const url = run('invite', '--uses', '2').trim();
  const cleo = await joinByPhone(CLEO, url);
  const dan = await launcher.open({
    // The relay stands in for the app's default ones.
    args: [
      '--name',
      DAN.name,
      '--mailbox',
      internet.servers.relays[0],
      ...falseDevices(folder, DAN.hertz),
    ],
    env: { NODE_EXTRA_CA_CERTS: certificate },
    wrap: internet.wrapOf(DAN.home),
  });
  await dan.joinByLink(url);
  await dan.untilOpen();
  return {
    ada,
    cleo,
    dan,
    internet,
    server,
    setUpCoturn: () => startCoturn(folder, run('coturn'), wrap),
  };
}
