/** A phone on the site reaches a computer by WebRTC. webrtc-internet.long.test.ts runs the last two tests across routers. */
import { fork } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { sendFileAt } from '../../main/cli/files.ts';
import { answerWebRtc, type StartHostProcess } from '../../main/platform/webrtc/webrtc-host.ts';
import { SILENT } from '../../main/peer/node/testing/peers.ts';
import { buildSite } from '../../scripts/lib/build-site.mjs';
import { serveFolder } from '../../scripts/lib/serve-folder.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import { finalTexts, groupOnSite } from './browser-peer.ts';
import { pastePicture, pictureSizes } from './file-steps.ts';
import { launcher } from './launcher-per-test.ts';
import { foundWithMailbox, openMailWorld } from './mailbox-steps.ts';
import { hasInterface, Phone } from './phone.ts';

const FILE_BYTES = 3_000_000;
const internet = JSON.parse(process.env['LOCKSTEP_TEST_INTERNET'] ?? 'null') as {
  /** The arguments with which `ip` runs Node in the computer's home. */
  readonly computer: string[];
  readonly stun: string;
} | null;

async function joinAsBen(url: string): Promise<Phone> {
  // The browser would announce its hidden address by multicast, and resolve the STUN server's address to loopback.
  const args = [
    '--disable-features=WebRtcHideLocalIpsWithMdns',
    '--host-resolver-rules=MAP * 127.0.0.1, EXCLUDE 45.0.*',
  ];
  const phone = await Phone.open(launcher, url, args);
  await phone.tap(phone.app.page.getByRole('link', { name: siteEnglish.invitation.browserButton }));
  await phone.join('Ben');
  return phone;
}

test.runIf(hasInterface)(
  'from the link to the first message, with a file each way, also after a reload',
  async () => {
    const folder = join(launcher.folder, 'site');
    await buildSite(folder, { site: null, releases: null }, []);
    const site = await serveFolder(folder, 0);
    onTestFinished(() => site.close());
    const { ada, link } = await foundWithMailbox(
      await openMailWorld(launcher, 5, { LOCKSTEP_STUN: 'none' }),
    );
    await ada.page.keyboard.press('Escape');
    const phone = await joinAsBen(invitationPageUrl(site.url, link));
    await phone.say('I am in');
    await ada.conversation.getByText('I am in').waitFor();

    // Only a connection carries the whole picture.
    await pastePicture(phone.app, { type: 'image/png' });
    await phone.say('');
    await expect.poll(() => pictureSizes(ada)).toEqual(['1200 × 800']);
    await phone.app.page.reload();
    await pastePicture(ada, { type: 'image/jpeg' });
    await ada.composer.press('Enter');
    await expect.poll(() => pictureSizes(phone.app)).toEqual(['1200 × 800', '1200 × 800']);
  },
);

describe.runIf(internet !== null)('across routers', () => {
  /** Only the process with the peer connections is in the other home, since the relays carry everything else. */
  const startAtHome: StartHostProcess = (program, args, { onEvent, onExit }) => {
    const child = fork(program, args, {
      execPath: 'ip',
      execArgv: internet?.computer,
      serialization: 'advanced',
    });
    child.on('exit', onExit).on('message', onEvent);
    onTestFinished(() => void child.kill());
    return { post: (command) => void child.send(command), kill: () => void child.kill() };
  };

  async function talk() {
    const stunServers = [internet?.stun ?? ''];
    const webRtc = answerWebRtc(stunServers, startAtHome, SILENT);
    const { ada, url } = await groupOnSite(launcher, { stunServers, webRtc });
    const phone = await joinAsBen(url);
    await phone.say('I am in');
    await expect.poll(() => finalTexts(ada)).toEqual(['I am in']);
    const path = join(launcher.folder, 'route.bin');
    writeFileSync(path, new Uint8Array(FILE_BYTES).fill(7));
    await sendFileAt(ada, path, { text: 'Welcome', onWarning: () => undefined }, undefined);
    const isConnected = () => ada.status().peers.some(({ connected }) => connected);
    return { isConnected, phone };
  }

  test('connects', async () => {
    const { isConnected, phone } = await talk();
    await phone.app.conversation.getByRole('button', { name: t.files.save }).waitFor();
    expect(isConnected()).toBe(true);
  });

  test('falls back to the mailbox, and says that files need a connection', async () => {
    const { isConnected, phone } = await talk();
    await phone.app.conversation.getByText(t.files.needsConnection).waitFor();
    await phone.app.saveScreenshots('browser-needs-connection');
    expect(isConnected()).toBe(false);
  });
});
