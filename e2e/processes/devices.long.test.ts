/** Several devices through the JSON interface: beside released peers, in the exports, and under the history checkers. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../main/peer/testing/peers.ts';
import { exchangeMessages, restartPeers } from './churn-scenario.ts';
import { group, sendAndCommitOnAll } from './fixtures/released.ts';
import { released, RELEASES, releasesBefore } from './releases.ts';
import { plainNetwork, type Trial, withTrial } from './trial.ts';
import type { TestNetwork } from './test-network.ts';

const program = fileURLToPath(new URL('../../dist/main/cli.js', import.meta.url));

function run(cli: string, ...args: string[]) {
  const env = { ...process.env, LC_ALL: 'en_US' };
  return spawnSync(process.execPath, [cli, ...args], { encoding: 'utf8', env, input: '' });
}

test('a program links, lists and retires a device once the released app is out, and the exports name the person', async () => {
  const laptop = await group.startPeer(9, ['--name', 'Ada']);
  const older = await group.startPeer(1, ['--name', 'Ben'], released('5cbec3fa'));
  await group.allStatus('both have a vote', ({ voters }) => voters.length === 2);
  const person = (await laptop.status()).key;
  expect(await laptop.ask({ cmd: 'link-device' })).toMatchObject({
    code: 'VERSION',
    message: expect.stringContaining('Ben'),
  });
  await laptop.say({ cmd: 'remove', member: (await older.status()).key });
  await older.until('it has ended', () => older.exit !== null);

  const { link } = await laptop.ask({ cmd: 'link-device' });
  const phone = await group.startPeer(2, ['--device-link', link]);
  await sendAndCommitOnAll(phone, 'from the phone');
  const device = (await phone.status()).key;
  expect(laptop.final).toContainEqual(
    expect.objectContaining({ text: 'from the phone', author: device, person }),
  );
  expect(await phone.ask({ cmd: 'devices' })).toMatchObject({
    person,
    devices: [{ key: device, name: 'Ada', linkedBy: person }, { key: person }],
    invites: [{ device: 'link', used: 1 }],
  });

  for (const release of releasesBefore('74bf3fa6')) {
    const joinWith = (invite: string) =>
      run(
        released(release).program,
        '--id',
        '3',
        '--port',
        '0',
        '--data',
        temporaryFolder(),
        '--invite',
        invite,
      );
    expect(joinWith(link).stderr).toContain('lockstep://join');
    const late = group.spawnPeer(
      3 + RELEASES.indexOf(release),
      ['--invite', await laptop.invite()],
      released(release),
    );
    expect(await late.event('error', ({ code }) => code === 'VERSION')).toMatchObject({
      message: expect.stringContaining('Update it'),
    });
  }

  const exported = (name: string): string => {
    const file = join(temporaryFolder(), name);
    expect(run(program, 'export', file, '--data', group.dataOf(9)).status).toBe(0);
    return file;
  };
  await laptop.say({ cmd: 'retire', device });
  expect(await phone.event('error', ({ code }) => code === 'REMOVED')).toMatchObject({
    message: expect.stringContaining('retired'),
  });
  const text = readFileSync(exported('chat.txt'), 'utf8');
  expect(text).toContain('Ada: from the phone');
  expect(text).not.toContain('Ada (2)');
  const file = exported('chat.json');
  expect(run(program, 'verify', file).status).toBe(0);
  const json = readFileSync(file, 'utf8');
  expect(json).toContain(`"author":"${device}","person":"${person}","text":"from the phone"`);
  writeFileSync(file, json.replaceAll(`"person":"${person}"`, `"person":"${'ab'.repeat(32)}"`));
  expect(run(program, 'verify', file).status).toBe(1);
});

async function startDevice(trial: Trial<TestNetwork>, id: number, link: string): Promise<void> {
  await trial.start(id, { joinBy: ['--device-link', link] });
  expect(await trial.atRest()).toEqual([]);
}

test('one person has three of five votes, and the power fails at home: talk goes on, and the numbers wait', () =>
  withTrial({ ids: [1, 2, 3], wiring: plainNetwork }, async (trial) => {
    const [friends, home] = [
      [1, 2],
      [3, 4, 5],
    ];
    for (const id of [4, 5])
      await startDevice(trial, id, (await trial.peer(3).ask({ cmd: 'link-device' })).link);
    await Promise.all(home.map((id) => trial.peer(id).kill()));
    const texts = (await exchangeMessages(trial, friends)).map(({ text }) => text);
    for (const id of friends)
      expect(trial.peer(id).final.filter(({ text }) => texts.includes(text))).toEqual([]);
    await restartPeers(trial, home);
    await trial.final([...friends, ...home], texts);
    expect(await trial.atRest()).toEqual([]);
  }));

test('a recovery link is used twice and the dead disk returns: there is one history, and no vote counts twice', () =>
  withTrial({ ids: [1, 2, 3], wiring: plainNetwork }, async (trial) => {
    const { link } = await trial.peer(3).ask({ cmd: 'link-device', recovery: true });
    for (const [lost, restored] of [
      [3, 4],
      [4, 5],
    ]) {
      const { key } = await trial.peer(lost).status();
      await trial.final([1, 2], trial.send(lost, 3));
      await trial.peer(lost).kill();
      // The checkers follow it from its next start, since they know no accepted record but texts.
      const fresh = await trial.cluster.startPeer(restored, [], {
        joinBy: ['--device-link', link],
      });
      await fresh.until('it has caught up', () =>
        fresh.final.some(({ text }) => text === `p${lost}.3`),
      );
      await fresh.say({ cmd: 'retire', device: key, lost: true });
      await fresh.quit();
      await restartPeers(trial, [restored]);
      await trial.cluster.allStatus(
        'the lost vote is gone',
        ({ lists }) => lists.join() === `1,2,${restored}`,
      );
    }
    const dead = trial.cluster.spawnPeer(3, [], { joinBy: [] });
    await dead.event('error', ({ code }) => code === 'REMOVED');
    await dead.kill();
    await exchangeMessages(trial, [1, 2, 5]);
    expect(await trial.atRest()).toEqual([]);
  }));
