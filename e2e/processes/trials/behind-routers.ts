/**
 * Measures join, commit and failover times behind NAT routers on a simulated internet: `npx node
 * e2e/processes/trials/behind-routers.ts` (after `npm run build`; needs root, `ip` and `nft`). `--only random` selects
 * the scenarios with that word in their names.
 */
import { readOptions } from '../../../scripts/lib/options.mjs';
import { type NatType, SimulatedInternet } from '../internet.ts';
import { type Trial, withTrial } from '../trial.ts';

const { values } = readOptions({ options: { only: { type: 'string', default: '' } } });

/** Homes of the peers 1, 2 and 3; the last one leads, and is killed. */
const stories: readonly (readonly [string, NatType, NatType, NatType])[] = [
  ['all with public addresses', 'open', 'open', 'open'],
  ['the leader behind a router', 'open', 'open', 'router'],
  ['all behind routers', 'router', 'router', 'router'],
  ['one whose network blocks UDP, the others with public addresses', 'open', 'no-udp', 'open'],
  ['two behind random routers, the third passes on', 'open', 'random-router', 'random-router'],
  [
    'two behind random routers, the third behind another',
    'router',
    'random-router',
    'random-router',
  ],
];

const SETTLE_MS = 90_000;

for (const [name, ...homes] of stories.filter(([story]) => story.includes(values.only))) {
  const open = (): Promise<SimulatedInternet> =>
    SimulatedInternet.open(new Map(homes.map((home, index) => [index + 1, home])));
  try {
    const figures = await withTrial({ ids: [1], wiring: open }, (group) => measure(group, homes));
    console.log(`${name}: ${figures.join(', ')}`);
  } catch (error) {
    console.log(`${name}: FAILED ${String(error).slice(0, 6_000)}`);
    process.exitCode = 1;
  }
}

async function measure(
  group: Trial<SimulatedInternet>,
  homes: readonly NatType[],
): Promise<readonly string[]> {
  const invite = await group.peer(1).invite();
  const joinBy = ['--invite', invite];
  const joined = [];
  for (const id of [2, 3]) {
    const begun = performance.now();
    await group.start(id, { joinBy });
    const ready = since(begun);
    await group.cluster.settled(SETTLE_MS);
    joined.push(`peer ${id} is in after ${ready} and a voter after ${since(begun)}`);
  }
  const sent: number[] = [];
  for (let time = 0; time < 20; time++) {
    const begun = performance.now();
    await group.final([1, 2, 3], group.send(1 + (time % 3), 1));
    sent.push(performance.now() - begun);
  }
  sent.sort((a, b) => a - b);
  const { farLinks } = await group.peer(3).status();
  const ways = farLinks.map(
    ({ to, through }) => `${to}${through === null ? '' : ` through ${through}`}`,
  );
  const moved = homes[1] === 'open' ? [] : [await move(group)];
  const begun = performance.now();
  await group.peer(3).kill();
  const waiting = group.send(1, 1);
  await group.final([1, 2], waiting, SETTLE_MS);
  const next = since(begun);
  const faults = await group.atRest(SETTLE_MS);
  return [
    ...joined,
    `far links of peer 3: ${ways.join(' and ') || 'none'}`,
    `final everywhere after ${Math.round(sent[10] ?? 0)} ms`,
    ...moved,
    `final again ${next} after the leader was killed`,
    ...faults,
  ];
}

/** Measures how long a peer is disconnected after it moves to another network. */
async function move(group: Trial<SimulatedInternet>): Promise<string> {
  const before = await group.peer(1).status();
  const begun = performance.now();
  group.network.move(2);
  await group.final([1, 2, 3], group.send(2, 1), SETTLE_MS);
  const after = await group.peer(1).status();
  // A follower's absence must not trigger an election.
  if (String(before.epoch) !== String(after.epoch)) throw new Error('a needless election');
  return `final everywhere ${since(begun)} after peer 2 changed its network`;
}

function since(begun: number): string {
  return `${((performance.now() - begun) / 1_000).toFixed(2)} s`;
}
