/** Joining with nothing but an address, each peer with a home of its own; and joining beside wrong clocks. */
import { expect, onTestFinished, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { temporaryFolder } from '../../main/peer/testing/peers.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { clockAhead } from './clock-skew.ts';
import { seedOf } from './fixtures/headless-contract.ts';
import { NamespaceNetwork } from './network.ts';
import { PeerProcess } from './peer-process.ts';
import { TerminalPeer } from './terminal-peer.ts';
import { plainNetwork, withTrial } from './trial.ts';

function start(
  id: number,
  args: readonly string[] = [],
  env: Record<string, string> = {},
): PeerProcess {
  const peer = new PeerProcess({
    args: ['--json', '--id', String(id), '--port', '0', ...args],
    home: temporaryFolder(),
    env,
  });
  onTestFinished(async () => void (await peer.kill()));
  return peer;
}

async function expectRefused(guest: PeerProcess, outcome?: string): Promise<void> {
  expect((await guest.ended()).code).toBe(1);
  expect(
    guest.events.filter(({ code }) => code === 'NOT_INVITED').map((error) => error.outcome),
  ).toEqual([outcome]);
}

test.runIf(has('root on Linux'))(
  'the README’s commands on three machines: 3 leads, then 2, then 3',
  async () => {
    const network = await NamespaceNetwork.open([1, 2, 3]);
    onTestFinished(() => network.close());
    const open = (id: number): TerminalPeer =>
      new TerminalPeer(
        { columns: 100, wrap: network.wrapOf(id) },
        ...['--id', String(id), '--host', network.hostOf(id), '--port', `600${id}`],
        ...(id === 1 ? [] : ['--seed', `1:${network.hostOf(1)}:6001`]),
      );
    const [one, two, three] = [open(1), open(2), open(3)];
    const enter = (line: string): void => {
      one.type(line);
      one.press('Enter');
    };
    const allFollow = async (id: number, peers: readonly TerminalPeer[]): Promise<void> => {
      for (const peer of peers) await peer.shows(new RegExp(`peer_${id} leads(?![^]* leads)`));
    };
    for (const guest of [two, three]) await guest.shows(/your number: \d{4}/);
    const number = /your number: (\d{4})/.exec(two.screen())?.[1];
    await one.shows(`${number} "peer_2" asks to join`);
    enter('/admit');
    await one.shows('/admit takes all, or one of');
    enter(`/admit ${number}`);
    await allFollow(2, [one, two]);
    enter('/admit');
    await allFollow(3, [one, two, three]);
    enter('Who brings the tent?');
    await three.shows(/#\d+ peer_1: Who brings the tent/);
    three.kill();
    await allFollow(2, [one, two]);
    three.restart();
    await allFollow(3, [one, two, three]);
  },
);

test('a program asks only with --ask, and a program declines or admits it', async () => {
  const member = start(1);
  const seed = await seedOf(member);
  await expectRefused(start(2, seed));
  const ask = async (name: string) => {
    const guest = start(2, [...seed, '--ask', '--name', name]);
    const { number } = await guest.event('asking');
    const asks = await member.event('asks', (event) => event.name === name);
    expect(asks).toEqual({ event: 'asks', request: expect.any(Number), name, number });
    return { guest, request: asks.request };
  };
  const [ben, eve, tom] = await Promise.all(['Ben', 'Eve', 'Tom'].map(ask));
  expect((await tom.guest.quit()).code).toBe(0);
  await member.event('ask-ended');
  expect(await member.ask({ cmd: 'admit', request: tom.request })).toMatchObject({
    reason: 'unknown-request',
  });
  member.send(
    { cmd: 'admit', request: eve.request, on: false },
    { cmd: 'admit', request: ben.request },
  );
  await expectRefused(eve.guest, 'declined');
  await ben.guest.statusWhere('leads', ({ leader }) => leader === 2);
  expect((await ben.guest.quit()).code).toBe(0);
});

test('a guest asks again when the member has restarted', async () => {
  const data = ['--data', temporaryFolder()];
  const member = start(1, data);
  const guest = start(2, [...(await seedOf(member)), '--ask']);
  await guest.event('asking');
  const { port } = await member.event('ready');
  await member.kill();
  await guest.event('ask-lost');
  const restarted = start(1, [...data, '--port', String(port)]);
  const { number, request } = await restarted.event('asks');
  await guest.event('asking', (event) => event.number === number);
  restarted.send({ cmd: 'admit', request });
  await guest.statusWhere('leads', ({ leader }) => leader === 2);
});

test('a member whose clock is an hour behind the leader’s lets a guest in', async () => {
  const member = start(1, [], clockAhead(-3_600_000));
  const seed = await seedOf(member);
  for (const id of [3, 2]) {
    const guest = start(id, [...seed, '--ask']);
    const { request } = await member.event('asks', ({ name }) => name === `peer_${id}`);
    member.send({ cmd: 'admit', request });
    for (const peer of [guest, member])
      await peer.statusWhere(
        'it votes',
        ({ leader, voters }) => leader === 3 && voters.includes(id),
      );
  }
});

test('a member whose clock is ten days ahead is warned, and blocks no joining peer', async () => {
  await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
    // The peer trusts the time of two members, who must already be members when it connects to them.
    const odd = await group.start(3, { env: clockAhead(10 * DAY_MS) });
    await group.cluster.settled();
    expect((await odd.event('error')).code).toBe('CLOCK');
    const link = await group.peer(1).invite({ hours: 24 });
    const [before, ...seeds] = link.split('&seed=');
    // The joining peer dials the member with the skewed clock first.
    const port = group.cluster.portOf(3);
    const first = [before, `127.0.0.1:${port}`, ...seeds].join('&seed=');
    await group.start(8, { joinBy: ['--invite', first] });
    await group.final([1, 2, 3, 8], group.send(8, 1));
    for (const id of [1, 2]) {
      const errors = group.peer(id).events.filter((event) => event.event === 'error');
      // Clocks are compared every few seconds. From then on an inviter is rightly warned of peer 3.
      expect(errors.filter(({ message }) => !message.includes('behind that of peer_3'))).toEqual(
        [],
      );
    }
  });
});

test.each(['--quiet', '--refuse-requests'])('a peer with %s refuses at once', async (option) => {
  await expectRefused(start(2, [...(await seedOf(start(1, [option]))), '--ask']), 'closed');
});
