/** A passkey that a release has set up still brings its user back, and her page still keeps its file current. */
import { Agent } from 'node:http';
import { connect } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { createRelayPool } from '../../main/peer/mailbox/nostr/pool.ts';
import { copyOfFolder, SILENT, until, valueOf } from '../../main/peer/testing/peers.ts';
import { webSockets } from '../../main/platform/websocket.ts';
import { HOUR_MS } from '../../shared/util/durations.ts';
import { mailOnlyTransport } from '../../web/peer/worker/mail-only-transport.ts';
import { freePort } from '../free-port.ts';
import { clockAhead } from './clock-skew.ts';
import { CLUB } from './fixtures/club-move.ts';
import { setClockAfter } from './fixtures/frozen-mailbox.ts';
import { PeerProcess } from './peer-process.ts';
import { frozenData, releasesSince, toldIn } from './releases.ts';

test.each(releasesSince('2a780de3d'))('a passkey of %s', async (release) => {
  const home = copyOfFolder(frozenData(release, 'passkey'));
  const { origin, sharedId, ...told } = toldIn(home);
  const output = new Uint8Array(told.output);
  const today = Date.now();
  setClockAfter(home, HOUR_MS);
  // A passkey belongs to its server's origin, whose port another program may have by now.
  const port = await freePort();
  const dial = vi.spyOn(Agent.prototype, 'createConnection');
  dial.mockImplementation(() => connect(port, '127.0.0.1'));
  onTestFinished(() => dial.mockRestore());
  const ports = ['--pages', String(port), '--port', String(await freePort())];
  const args = ['--json', '--data', join(home, 'club'), '--serve', origin, ...ports];
  const peer = new PeerProcess({ home, args, env: clockAhead(Date.now() - today) });
  onTestFinished(async () => void (await peer.kill()));
  await peer.event('ready');

  const openPage = (stored?: string): Promise<TestApp> => {
    const pool = createRelayPool({
      allowed: /^ws:\/\/127\.0\.0\.1:/,
      logger: SILENT,
      webSockets: {
        connect: (url, ...rest) => webSockets.connect(url.replace(/:\d+/, `:${port}`), ...rest),
      },
    });
    onTestFinished(() => pool.close());
    const mailbox = { relays: () => Promise.resolve(pool) };
    const given = { mailbox, createTransport: mailOnlyTransport };
    const homeServer = { origin, isOwnGroup: (group: string) => group === sharedId };
    return TestApp.openAt(homeServer, 'Ada', given, stored);
  };
  const empty = await openPage();
  const read = () => empty.request('readPasskeyFile', { output });
  const untilOpens = (name: string) =>
    expect.poll(read, { interval: 500 }).toMatchObject({ value: { opens: [name] } });
  await untilOpens(CLUB);

  const ada = await openPage(join(home, 'ada'));
  // 2a780de3d has not stored whether the passkey can be backed up.
  const stored = release === '2a780de3d' ? 'unchecked' : 'on';
  await until(() => expect(ada.recovery.view()?.passkey?.state).toBe(stored));
  const another = { output: new Uint8Array(output.length), isBackupEligible: true };
  expect(await ada.request('checkPasskey', another)).toMatchObject({ ok: false });
  expect(ada.recovery.view()?.passkey?.state).toBe(stored);
  valueOf(await ada.request('checkPasskey', { output, isBackupEligible: true }));
  await until(() => expect(ada.recovery.view()?.passkey?.state).toBe('on'));
  valueOf(await ada.request('renameGroup', { group: ada.group(CLUB).ref, name: 'Rowers' }));
  await until(() => {
    expect(ada.groupNames).toEqual(['Rowers']);
    expect(ada.recovery.view()?.passkey?.state).toBe('on');
  });
  await untilOpens('Rowers');
  await ada.quit();

  valueOf(
    await empty.request('restoreFromPasskey', {
      output,
      isBackupEligible: true,
      retiresOthers: true,
    }),
  );
  await until(() => expect(empty.texts('Rowers')).toEqual(['Welcome to the club.']));
});
