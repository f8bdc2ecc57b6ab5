/** The README's first use, with only id, host, port and seed; and how a peer exits when admission is refused. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { freePort } from '../free-port.ts';
import { PeerProcess } from './peer-process.ts';

let home = '';
const started: PeerProcess[] = [];

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'lockstep-first-'));
});

afterEach(async () => {
  await Promise.all(started.splice(0).map((peer) => peer.kill()));
  rmSync(home, { recursive: true, force: true });
});

/** `--json` only chooses how the test reads the peer. */
function start(id: number, port: number, joinBy: readonly string[] = [], at = home): PeerProcess {
  const args = ['--json', '--id', String(id), '--host', '127.0.0.1', '--port', String(port)];
  const peer = new PeerProcess({ home: at, args: [...args, ...joinBy] });
  started.push(peer);
  return peer;
}

/** Another user's computer: it has none of this user's keys. */
function elsewhere(): string {
  return mkdtempSync(join(home, 'elsewhere-'));
}

async function found(id: number): Promise<{ founder: PeerProcess; seed: readonly string[] }> {
  const founder = start(id, 0);
  const { port } = await founder.event('ready');
  return { founder, seed: ['--seed', `${id}:127.0.0.1:${port}`] };
}

async function allFollow(leader: number, peers: readonly PeerProcess[]): Promise<void> {
  for (const peer of peers) {
    const status = await peer.statusWhere(
      `follows ${leader}`,
      // `voters` may not be final yet. Until it is, the set before it needs a quorum too.
      (now) =>
        now.established &&
        now.leader === leader &&
        now.voters.length >= peers.length &&
        now.lists.length === 1,
    );
    expect(status.role).toBe(status.id === leader ? 'leader' : 'follower');
  }
}

test('3 leads, 2 when 3 is killed, and 3 again when it is back', async () => {
  const { founder: one, seed } = await found(1);
  const port = await freePort();
  const [two, three] = [start(2, 0, seed), start(3, port, seed)];
  await allFollow(3, [one, two, three]);
  await three.kill();
  await allFollow(2, [one, two]);
  const back = start(3, port, seed);
  await allFollow(3, [one, two, back]);
  expect(await one.status()).not.toHaveProperty('takeover');
});

test('the highest leads also where peers join by link and by code', async () => {
  const { founder: one, seed } = await found(1);
  const two = start(2, 0, ['--invite', await one.invite()], elsewhere());
  await allFollow(2, [one, two]);
  one.send({ cmd: 'code' });
  const three = start(3, 0, [...seed, '--code', (await one.event('code')).code], elsewhere());
  await allFollow(3, [one, two, three]);
});

test('if the founder has an app’s id, a higher joining peer waits an hour to lead, and all peers report the deadline', async () => {
  const before = Date.now();
  const { founder, seed } = await found(1_000_000);
  const higher = start(2_000_000, 0, seed);
  for (const peer of [founder, higher]) {
    const { leader, takeover } = await peer.statusWhere(
      'names the next leader',
      (now) => typeof now.takeover?.at === 'number',
    );
    expect([leader, takeover?.id]).toEqual([1_000_000, 2_000_000]);
    expect(takeover?.at).toBeGreaterThanOrEqual(before + 3_600_000);
    expect(takeover?.at).toBeLessThanOrEqual(Date.now() + 3_601_000);
  }
});

test('a fatal error is the last error that a peer emits', async () => {
  const { founder, seed } = await found(9);
  const used = await founder.invite({ uses: 1 });
  await allFollow(9, [founder, start(2, 0, ['--invite', used], elsewhere())]);
  const refused = {
    INVITE_USED: start(5, 0, ['--invite', used], elsewhere()),
    NOT_INVITED: start(6, 0, [...seed, '--code', 'AAAA-AAAA-AAAAA'], elsewhere()),
    ID_TAKEN: start(2, 0, ['--invite', await founder.invite()], elsewhere()),
  };
  for (const [code, peer] of Object.entries(refused)) {
    await peer.ended();
    expect(peer.events.findLast(({ event }) => event === 'error')).toMatchObject({ code });
  }
});
