/** The other members of a window's group, as peers in the test's process. They close when the test ends. */
import { expect, vi } from 'vitest';
import type { Peer, PeerOptions } from '../../main/peer/assembly/peer.ts';
import { openLocalStore } from '../../main/peer/storage/testing/local-store.ts';
import { linkOf, startPeer, type TestPeer, valueOf } from '../../main/peer/testing/peers.ts';
import { payloadOf } from '../../shared/record/payload.ts';
import { WINDOW_POLL } from '../setup/poll.ts';
import type { AppDriver } from './electron-app.ts';

/** Its store needs no thread, and so starts at once. */
export function startMember(id: number, given: Partial<PeerOptions>): Promise<TestPeer> {
  return startPeer(id, { openStore: openLocalStore, ...given });
}

/** Joins as Ada through the preload bridge, as the form does. */
export async function joinAsAda({ page }: AppDriver, inviteLink: string, id = 1): Promise<void> {
  const form = { id, name: 'Ada', host: '127.0.0.1', port: 0, seed: '', inviteLink, code: '' };
  valueOf(await page.evaluate((given) => window.lockstep.joinGroup(given), form));
}

/** Ben (2) starts a group and leads it. Resolves once the window shows it, and Ada (1) has a vote. */
export async function enterBensGroup(app: AppDriver, groupName: string): Promise<TestPeer> {
  const ben = await startMember(2, { name: 'Ben', groupName });
  await joinAsAda(app, await linkOf(ben.peer));
  const settled = { established: true, pendingCount: 0, voterSets: [expect.arrayContaining([1])] };
  await expect.poll(() => ben.peer.status(), { interval: 10 }).toMatchObject(settled);
  await app.page.getByRole('heading', { name: groupName, exact: true }).waitFor();
  await app.untilOpen();
  return ben;
}

/** Waits until a record with this payload is final at the peer. Returns the newest, with its id and number. */
export function recordAt(peer: Peer, wanted: object) {
  const matcher = expect.objectContaining(wanted);
  const find = async () => {
    const records = (await peer.history.entries(1, peer.status().commit))
      .filter(({ kind }) => kind === 'message')
      .map(({ body, id, seq }) => ({ ...payloadOf(body), id, seq }));
    expect(records).toContainEqual(matcher);
    return records.findLast((record) => matcher.asymmetricMatch(record));
  };
  return vi.waitFor(find, { ...WINDOW_POLL, interval: 20 });
}

/** Like {@link recordAt} for a message with a file. Also waits for the whole file. */
export async function fileAt(peer: Peer, wanted: object) {
  const { file, id } = await recordAt(peer, { file: expect.anything(), ...wanted });
  await expect.poll(() => peer.files.stateOf(id)?.localBytes, { interval: 20 }).toBe(file.size);
  return { id, file, bytes: Buffer.from(await peer.files.read(id, 0, file.size)) };
}
