/** A restore and a repair that a released version has begun go on to their end. make-recovery-fixtures.ts has written the folders. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { unpacked } from '../../main/platform/testing/tarballs.ts';
import { HOUR_MS } from '../../shared/util/durations.ts';
import { ProxyNetwork } from './chaos-proxy.ts';
import { clockAhead } from './clock-skew.ts';
import { Cluster } from './cluster.ts';
import { ADA, agreedTexts, BEN, CLEO, numbered } from './fixtures/restore.ts';
import { released, releasesSince } from './releases.ts';

describe.each(releasesSince('36bebdaa5'))('of %s', (release) => {
  /** The peers run an hour after the folders were frozen, and dial proxies in place of the stored ports. */
  async function frozenGroup(kind: string) {
    const frozen = unpacked(new URL(`testdata/${release}-${kind}.tar.gz`, import.meta.url));
    const network = await ProxyNetwork.open([ADA, BEN, CLEO]);
    const group = new Cluster([], network);
    onTestFinished(async () => {
      await group.close();
      await network.close();
    });
    cpSync(frozen, group.home, { recursive: true });
    const frozenAt = Date.parse(readFileSync(join(frozen, 'frozen-at.txt'), 'utf8'));
    const env = clockAhead(frozenAt + HOUR_MS - Date.now());
    const start = (id: number, build = {}) =>
      group.startPeer(id, [], { joinBy: [], env, ...build });
    return { group, start };
  }

  test('a restored folder keeps the answer that it has, and the missing one confirms it', async () => {
    const { group, start } = await frozenGroup('waiting');
    const ada = await start(ADA);
    const { awaited, established, members, stale } = await ada.status();
    expect({ awaited, established, stale }).toEqual({
      awaited: [members.find(({ id }) => id === CLEO).key],
      established: false,
      stale: true,
    });

    await start(CLEO, released(release));
    expect(await agreedTexts(group)).toEqual(['missed', 'meanwhile']);
    expect(await ada.status()).not.toHaveProperty('stale');
    await start(BEN);
    expect(await agreedTexts(group)).toEqual(['missed', 'meanwhile']);
  });

  test('a repair that needs further cuts ends without another command', async () => {
    const { group, start } = await frozenGroup('repair');
    await Promise.all([start(ADA), start(BEN, released(release))]);
    const cleo = await start(CLEO);
    await cleo.until('it has the group’s order', () => cleo.texts().includes('kept 0'));
    expect(await agreedTexts(group)).toEqual([...numbered('kept', 60), ...numbered('lost', 50)]);
  });

  if (releasesSince('cff1efbd2').includes(release))
    test('a peer whose history differs still says so when it is alone, and one command repairs it', async () => {
      const { group, start } = await frozenGroup('conflict');
      const cleo = await start(CLEO);
      expect(await cleo.status()).toMatchObject({ diverged: true, pending: 1 });
      await Promise.all([start(ADA), start(BEN, released(release))]);
      cleo.send({ cmd: 'use-group-order' });
      await cleo.until('it has the group’s order', () => cleo.texts().includes('kept'));
      expect(await agreedTexts(group)).toEqual(['kept', 'lost', 'while stopped']);
    });
});
