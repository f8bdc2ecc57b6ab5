/** A club's member comes back with a passkey: Chromium's virtual authenticator, against a real `--serve`. */
import { execFileSync } from 'node:child_process';
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { freePort } from '../free-port.ts';
import { cliPath, PeerProcess } from '../processes/peer-process.ts';
import { launcher } from './launcher-per-test.ts';
import { openPhone, type VisitingPhone } from './visiting-phone.ts';

const texts = t.recovery.passkey;

const JOURNEY = { timeout: 300_000 };

async function openClub() {
  const port = await freePort();
  const [origin, home] = [`http://localhost:${port}`, launcher.folder];
  const [data, backup] = [join(home, 'club'), join(home, 'backup')];
  async function start() {
    const args = ['--json', '--data', data, '--serve', origin, '--pages', String(port)];
    const server = new PeerProcess({ args, home });
    launcher.onClose(async () => void (await server.kill()));
    await server.event('ready');
    return server;
  }
  const club = {
    origin,
    server: await start(),
    backUp: () => execFileSync(process.execPath, [cliPath, 'backup', backup, '--data', data]),
    async restore() {
      await club.server.kill();
      rmSync(data, { recursive: true });
      renameSync(backup, data);
      club.server = await start();
    },
    devicesOf: async (name: string) =>
      (await club.server.status()).members.filter((one) => one.name === name && !one.removed),
  };
  return club;
}

async function phoneWithKeychain({ hasPrf = true, isEligible = true, isSynced = isEligible } = {}) {
  const phone = await openPhone(launcher);
  const session = await phone.page.context().newCDPSession(phone.page);
  await session.send('WebAuthn.enable');
  const options = { protocol: 'ctap2', ctap2Version: 'ctap2_1', transport: 'internal' } as const;
  const verifies = { hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
  const backup = { defaultBackupEligibility: isEligible, defaultBackupState: isSynced };
  const keychain = await session.send('WebAuthn.addVirtualAuthenticator', {
    options: { ...options, ...verifies, ...backup, hasPrf },
  });
  const seen = { checks: 0 };
  for (const event of ['WebAuthn.credentialAdded', 'WebAuthn.credentialAsserted'] as const)
    session.on(event, () => seen.checks++);
  async function erase(origin: string) {
    await phone.close();
    await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' });
  }
  const passkeys = async () =>
    (await session.send('WebAuthn.getCredentials', keychain)).credentials;
  return Object.assign(phone, { erase, passkeys, seen });
}

/** The virtual authenticator can't export a PRF secret, so a synced keychain is played by asking the first phone's. */
async function phoneSyncedWith(first: VisitingPhone) {
  const phone = await openPhone(launcher);
  await phone.page.exposeFunction('askKeychain', (input: number[]) =>
    first.page.evaluate(async (bytes) => {
      const extensions = { prf: { eval: { first: new Uint8Array(bytes) } } };
      const publicKey = { challenge: new Uint8Array(32), userVerification: 'required', extensions };
      const found = await navigator.credentials.get({ publicKey });
      const { first: output } = found.getClientExtensionResults().prf.results;
      return [output, found.response.authenticatorData].map((part) => [...new Uint8Array(part)]);
    }, input),
  );
  await phone.page.addInitScript(() => {
    if (!isSecureContext) return;
    navigator.credentials.get = async ({ publicKey }) => {
      const [first, authenticatorData] = await askKeychain([
        ...publicKey.extensions.prf.eval.first,
      ]);
      const getClientExtensionResults = () => ({ prf: { results: { first } } });
      return { getClientExtensionResults, response: { authenticatorData } };
    };
  });
  return phone;
}

const appOf = ({ page }: VisitingPhone) => page.evaluate(() => lockstep.getApp({}));
const reads = ({ page }: VisitingPhone, text: string) => page.getByText(text).first().waitFor();
const isOn = (phone: VisitingPhone) =>
  expect.poll(async () => (await appOf(phone)).recovery?.passkey?.state).toBe('on');

/** The offer comes before all others. */
async function joinUntilCard(phone: VisitingPhone, url: string, name: string) {
  await phone.visit(url);
  await phone.join(name);
  await reads(phone, texts.offer);
}

async function joinWithPasskey(club, name: string, url?: string) {
  const phone = await phoneWithKeychain();
  await joinUntilCard(phone, url ?? (await club.server.ask({ cmd: 'invite' })).url, name);
  await phone.app.saveScreenshots('passkey-offer');
  await phone.press(texts.turnOn);
  await reads(phone, texts.states.on);
  await phone.app.saveScreenshots('passkey-on');
  expect(phone.seen.checks).toBe(1);
  return phone;
}

/** Counts the taps that the page gets, from the club's address to the conversation. */
async function comeBack(phone: VisitingPhone, origin: string, answer: string, text: string) {
  await phone.visit(origin);
  await phone.page.evaluate(() => {
    window.taps = 0;
    addEventListener('touchstart', () => window.taps++, true);
  });
  await reads(phone, texts.door);
  await phone.app.saveScreenshots('passkey-door');
  await phone.press(texts.door);
  await reads(phone, texts.question);
  await phone.app.saveScreenshots('passkey-question');
  await phone.press(answer);
  await phone.hasMessage(text);
  expect(await phone.page.evaluate(() => window.taps)).toBe(2);
  await isOn(phone);
}

async function isRefused(phone: VisitingPhone, origin: string) {
  launcher.console.provokes(/status of 404/);
  await phone.visit(origin);
  await phone.press(texts.door);
  await reads(phone, texts.problems.missing);
  await phone.app.saveScreenshots('passkey-refused');
}

test(
  'two taps bring an admin back after her data is erased, beside her old phone, and without it',
  JOURNEY,
  async () => {
    const club = await openClub();
    const { origin } = club;
    const ada = await joinWithPasskey(club, 'Ada', (await club.server.event('admin-invite')).link);
    await ada.say('Training at six');
    await expect.poll(() => club.server.texts()).toContain('Training at six');
    const [before] = await club.devicesOf('Ada');

    await ada.erase(origin);
    await comeBack(ada, origin, texts.lost, 'Training at six');
    expect(ada.seen.checks).toBe(2);
    await expect
      .poll(() => club.devicesOf('Ada'))
      .toMatchObject([{ admin: true, person: before.key }]);

    const second = await phoneSyncedWith(ada);
    await comeBack(second, origin, texts.kept, 'Training at six');
    await second.say('From my new phone');
    await ada.hasMessage('From my new phone');
    expect(await club.devicesOf('Ada')).toHaveLength(2);

    // Both are lost. Only the keychain is left.
    await second.app.kill();
    await ada.visit(`${origin}/healthz`);
    const third = await phoneSyncedWith(ada);
    await comeBack(third, origin, texts.lost, 'From my new phone');
    await expect.poll(() => club.devicesOf('Ada')).toHaveLength(1);

    await third.tap(third.page.getByRole('button', { name: t.groups.title }));
    await third.app.openSettings('data');
    await third.press(t.devices.open);
    await reads(third, texts.states.on);
    await third.app.saveScreenshots('passkey-settings');
    await third.press(texts.turnOff);
    await expect.poll(async () => (await appOf(third)).recovery.passkey.state).toBe('off');
    await expect.poll(async () => (await appOf(third)).owed).toBeUndefined();
    await third.app.kill();
    await ada.erase(origin);
    await isRefused(ada, origin);
  },
);

test(
  'the passkey outlasts a restore of the server, and ends with a lock-out',
  JOURNEY,
  async () => {
    const club = await openClub();
    const { origin } = club;
    const ada = await joinWithPasskey(club, 'Ada', (await club.server.event('admin-invite')).link);
    const ben = await joinWithPasskey(club, 'Ben');
    await ben.say('I row on Sunday');
    await ada.hasMessage('I row on Sunday');
    club.backUp();
    await Promise.all([ada.close(), ben.erase(origin)]);
    await club.restore();
    await comeBack(ben, origin, texts.lost, 'I row on Sunday');

    await ben.erase(origin);
    await ada.visit(origin);
    await ada.app.untilOpen();
    const [{ key, person: who = key }] = await club.devicesOf('Ben');
    const people = [{ group: (await appOf(ada)).selected, who }];
    await ada.page.evaluate((form) => lockstep.lockOut(form), {
      people,
      heir: null,
      passesRights: false,
    });
    await expect.poll(() => club.devicesOf('Ben')).toEqual([]);
    await isRefused(ben, origin);
  },
);

test('a passkey that the keychain has not backed up yet is not “on”', async () => {
  const club = await openClub();
  const phone = await phoneWithKeychain({ isSynced: false });
  await joinUntilCard(phone, (await club.server.ask({ cmd: 'invite' })).url, 'Dan');
  await phone.press(texts.turnOn);
  await reads(phone, texts.states.unsynced);
  await phone.app.saveScreenshots('passkey-unsynced');
});

test('a passkey that stays on its phone leads to the file, and a second one replaces none', async () => {
  const club = await openClub();
  const phone = await phoneWithKeychain({ isEligible: false });
  await joinUntilCard(phone, (await club.server.ask({ cmd: 'invite' })).url, 'Dan');
  await phone.press(texts.turnOn);
  await reads(phone, texts.states.bound);
  await phone.page.evaluate(() => lockstep.endPasskey({}));
  await phone.press(texts.turnOn);
  await reads(phone, texts.states.bound);
  expect(await phone.passkeys()).toHaveLength(2);
  await phone.app.saveScreenshots('passkey-bound');
  await phone.press(t.recovery.make);
  await reads(phone, t.recovery.explained);

  // The invitation's link leads back to the chat without the server.
  const { url } = await club.server.ask({ cmd: 'invite' });
  await phone.page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  await phone.close();
  await club.server.kill();
  launcher.console.provokes(/ERR_CONNECTION_REFUSED|ERR_FAILED/);
  await phone.visit(url);
  await phone.app.untilOpen();
});

test(
  'without PRF the card leads to the file, and it returns once if storage may not last',
  JOURNEY,
  async () => {
    const club = await openClub();
    const phone = await phoneWithKeychain({ hasPrf: false });
    await joinUntilCard(phone, (await club.server.ask({ cmd: 'invite' })).url, 'Cleo');
    await phone.press(texts.turnOn);
    await reads(phone, texts.problems.unsupported);
    await phone.press(t.recovery.make);
    await reads(phone, t.recovery.explained);
    await phone.page.keyboard.press('Escape');
    const hint = phone.page.locator('.composer-hint', { hasText: 'passkey' });
    await phone.tap(hint.getByRole('button').last());
    await hint.waitFor({ state: 'detached' });

    await phone.page.addInitScript((aheadMs) => {
      const { now } = Date;
      Date.now = () => now() + aheadMs;
      if (isSecureContext) navigator.storage.persisted = () => Promise.resolve(false);
    }, DAY_MS);
    await phone.visit(club.origin);
    await reads(phone, texts.atRisk);
    await phone.tap(hint.getByRole('button').last());
    await hint.waitFor({ state: 'detached' });
  },
);
