/** What a released page has stored in a browser opens in the current page. e2e/processes/make-fixtures.ts has dumped it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { atStoredPorts } from '../../main/peer/network/testing/stored-ports.ts';
import { copyOfFolder } from '../../main/peer/node/testing/peers.ts';
import { unpacked } from '../../main/platform/testing/tarballs.ts';
import { releasesSince } from '../processes/releases.ts';
import { finalTexts, groupAtPageServer, shownTexts } from './browser-peer.ts';
import { restoreStorage, STORAGE_KINDS } from './browser-storage.ts';
import { pictureSizes } from './file-steps.ts';
import { launcher } from './launcher-per-test.ts';
import { Phone } from './phone.ts';

const HISTORY = ['Who brings bread?', 'I do.'];

test.each(
  releasesSince('74bf3fa6').flatMap((release) => STORAGE_KINDS.map((one) => ({ release, ...one }))),
)('a browser of $release on $kind is the same member, and sends what was pending', async (row) => {
  const frozen = unpacked(new URL(`testdata/${row.release}-${row.kind}.tar.gz`, import.meta.url));
  const { ada, origin, restart } = await groupAtPageServer(row.host, {
    data: copyOfFolder(join(frozen, 'ada')),
    createTransport: atStoredPorts(),
  });
  const ben = ada.status().members.find(({ name }) => name === 'Ben');
  await ada.close();
  const phone = await Phone.open(launcher, 'about:blank');
  const { app } = phone;
  await restoreStorage(app.page, origin, readFileSync(join(frozen, 'storage.json'), 'utf8'));

  // Ada is away, so all of this comes from the storage. Without OPFS that has no history.
  await app.page.goto(origin);
  const kept = row.kind === 'opfs' ? HISTORY : [];
  await expect.poll(() => shownTexts(phone)).toEqual([...kept, 'And cheese.']);
  await expect.poll(() => pictureSizes(app)).toEqual(['1200 × 800']);

  const back = await restart();
  await phone.say('And wine.');
  const all = [...HISTORY, 'And cheese.', 'And wine.'];
  await expect.poll(() => finalTexts(back)).toEqual(all);
  await expect.poll(() => app.messages('final')).toEqual(all.toSpliced(3, 0, ''));
  const { commit, members } = back.status();
  expect(members.map(({ name }) => name).toSorted()).toEqual(['Ada', 'Ben']);
  const entries = await back.history.entries(1, commit);
  const wine = entries.filter(({ body }) => Buffer.from(body).includes('And wine.'));
  expect(wine).toMatchObject([{ author: ben?.key }]);
});
