/** Disappearing messages at the JSON interface, at the terminal and in exports. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { verifyFile } from '../../main/cli/commands/verify.ts';
import { GROUP_INFO_COMMANDS } from '../../main/cli/terminal/group-info.ts';
import { exportClosedFolder } from '../../main/export/closed-folder.ts';
import { jsonExportOf } from '../../main/export/json.ts';
import { plainTextOf } from '../../main/export/plain-text.ts';
import { temporaryFolder, valueOf } from '../../main/peer/testing/peers.ts';
import { ok } from '../../shared/util/result.ts';
import { advance, asTask } from '../host/clock.ts';
import { HeadlessGroup } from './headless-group.ts';

test('a program sets the timer, and reads when a message goes and that it has gone', async () => {
  const group = await HeadlessGroup.of([1, 2]);
  const [ada, ben] = [group.peer(1), group.peer(2)];
  for (const seconds of [4, 7.5, '60', undefined])
    expect(await ada.ask({ cmd: 'disappear', seconds })).toMatchObject({ code: 'BAD_COMMAND' });
  expect(await ben.ask({ cmd: 'disappear', seconds: 60 })).toMatchObject({ reason: 'not-admin' });
  await ada.say({ cmd: 'disappear', seconds: 60 });
  await ben.reaches({ lifetime: 60 });
  const message = await ben.say('zqsecret');
  const { expired, expiresAt, sentAt, seq } = await ada.event('final', { message });
  expect([expiresAt - sentAt, expired]).toEqual([60_000, undefined]);
  await advance(61_000);
  const { entries } = await ada.ask({ cmd: 'history', from: seq, limit: 1 });
  expect(entries).toMatchObject([{ message, text: null, expiresAt, expired: true }]);
});

test('`/disappear` sets the timer, and without a time tells it', async () => {
  const ada = (await HeadlessGroup.of([1])).peer(1);
  const type = (argument) => GROUP_INFO_COMMANDS['/disappear'](ada.peer, argument, '/disappear');
  expect(await type('7 Days')).toEqual([]);
  await ada.reaches({ lifetime: 604_800 });
  expect(type('')).toEqual(['-- new messages disappear after 1 week']);
  expect(type('7')).toEqual([expect.stringContaining('BAD_COMMAND')]);
  await type('off');
  await ada.event('final', { disappear: 0 });
  expect(type('')).toEqual(['-- new messages stay']);
});

test('an export lacks what has expired, and `verify` names a tombstone that came early', async () => {
  const group = await HeadlessGroup.of([1]);
  await group.commit(1, { cmd: 'disappear', seconds: 60 });
  const { seq } = await group.peer(1).event('final', {
    message: await group.peer(1).say('zqsecret'),
  });
  await group.peer(1).quit();
  await advance(61_000);
  const exported = async (write) =>
    valueOf(
      await exportClosedFolder(group.dataOf(1), async (source) =>
        ok((await Array.fromAsync(write(source))).join('')),
      ),
    );
  expect(await exported(plainTextOf)).not.toMatch(new RegExp(`zqsecret|#${seq} `));
  const json = await exported(jsonExportOf);
  expect(json.match(/zqsecret|"expired":true/g)).toEqual(['"expired":true']);
  const file = join(temporaryFolder(), 'export.json');
  writeFileSync(file, json);
  const verify = () => asTask(() => verifyFile(file));
  expect(await verify()).toEqual({ code: 0, output: expect.not.stringContaining('Erased') });
  const { now } = Date;
  onTestFinished(() => void (Date.now = now));
  Date.now = () => now() - 30_000;
  expect((await verify()).output).toMatch(new RegExp(`Erased before their time.*#${seq}\\.`));
});
