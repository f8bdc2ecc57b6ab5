/**
 * Kills peers at random moments while they write, and checks that nothing accepted is lost:
 * `npx node e2e/processes/trials/kills.ts --kills 300` (after `npm run build`). Often all three are killed at once, so that no
 * survivor's memory can make up for a write that missed the disk. It shows nothing about power cuts, because SIGKILL leaves the
 * system's page cache intact. `--seed` repeats the draws, not the timing.
 */
import { randomInt } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { readOptions, wholeNumber } from '../../../scripts/lib/options.mjs';
import { Random } from '../../../shared/util/random.ts';
import type { PeerProcess } from '../peer-process.ts';
import { openTrial, plainNetwork } from '../trial.ts';

const IDS = [1, 2, 3];
/** The peers write for up to this long before a kill. */
const WRITING_MS = 800;
/** The checker also inspects all data folders after this many kills. */
const KILLS_A_CHECK = 50;
const REST_MS = 120_000;

const { values } = readOptions({
  options: {
    kills: { type: 'string', default: '300' },
    seed: { type: 'string', default: String(randomInt(1, 2 ** 31)) },
  },
});
const [wanted, seed] = [wholeNumber('kills', values.kills), wholeNumber('seed', values.seed)];
const random = new Random(seed);
const group = await openTrial({ ids: IDS, wiring: plainNetwork, settleMs: REST_MS });
const faults: string[] = [];
let kills = 0;
let startMs = 0;

/** Lone messages, bursts, and deletions, which cause checkpoints. */
async function write(ms: number): Promise<void> {
  for (let left = ms; left > 0;) {
    const id = random.pick(IDS);
    if (random.chance(0.03)) group.deleteOne(id, random);
    else group.send(id, random.chance(0.05) ? 30 : 1);
    const step = 1 + random.below(10);
    await pause(step);
    left -= step;
  }
}

async function kill(peer: PeerProcess): Promise<void> {
  if (peer.exit !== null) faults.push(`a peer has ended by itself\n${peer.describe()}`);
  await peer.kill();
  kills += 1;
  // A crash must never be taken for a damaged or incomplete folder.
  for (const event of peer.events) {
    if (event.event === 'error' && /^(STALE|CORRUPT|HEALING|ROLLED_BACK)$/.test(event.code))
      faults.push(event.message);
  }
}

/** Some starts are killed too, perhaps in the middle of their recovery. */
async function restart(id: number, killedAt: number | null): Promise<void> {
  if (killedAt !== null) {
    const starting = group.cluster.spawnPeer(id);
    group.histories.follow(id, starting);
    await pause(killedAt * startMs);
    await kill(starting);
  }
  const begun = performance.now();
  await group.start(id);
  startMs = performance.now() - begun;
}

async function round(): Promise<void> {
  await write(random.below(WRITING_MS));
  const victims = random.chance(0.4) ? IDS : [random.pick(IDS)];
  await Promise.all(victims.map((id) => kill(group.peer(id))));
  await Promise.all(
    victims.map((id) => restart(id, random.chance(0.15) ? 0.5 + random.below(50) / 100 : null)),
  );
}

console.log(`seed ${seed}`);
try {
  while (kills < wanted && faults.length === 0) {
    const next = Math.min(wanted, kills + KILLS_A_CHECK);
    while (kills < next && faults.length === 0) await round();
    faults.push(...(await group.atRest(REST_MS)));
    const { accepted, doubled, open } = group.histories.counts();
    console.log(`${kills} kills: ${accepted} accepted, ${open} lost, ${doubled} doubled`);
  }
} catch (error) {
  faults.push(String(error));
}
if (faults.length === 0) {
  await group.close();
} else {
  await group.cluster.stop();
  group.keepEvidence(faults);
  console.error(`${faults.slice(0, 10).join('\n')}\nData and logs are in ${group.cluster.home}`);
  process.exitCode = 1;
}
