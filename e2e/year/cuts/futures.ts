/** Lets a cut live on, and collects what everybody sees in the end. */
import { DAY_MS } from '../../../shared/util/durations.ts';
import { advance } from '../../host/clock.ts';
import { App } from '../app.ts';
import type { Device } from '../club.ts';
import type { End } from './end.ts';
import { goOffline, UNREACHED_PUSHES } from './offline.ts';
import { openJournal } from './page.ts';
import { type Cut, type Setting, UNDISTURBED_MS } from './recording.ts';
import { replaceDevice } from './recovery.ts';
import { restoreSnapshot, takePushes } from './snapshot.ts';

const SEED = 4;
const ROUNDS_MAX = 5;

const SOON_MS = 60_000;
/** Twice as long as relays keep mail. An invitation is meant to lapse after 30 days. */
const MONTH_MS = 28 * DAY_MS;

/**
 * - `back`: the app is opened a day later, before all others.
 * - `never`: only the others are.
 * - `month`: the others look soon, and the app is opened a month later, when the relays have dropped all mail.
 * - `recovery-file`: the others look soon, and a new device takes the app's place.
 */
export type Future = 'back' | 'never' | 'month' | 'recovery-file';

function isSame(one: ReadonlySet<string>, other: ReadonlySet<string> | undefined): boolean {
  return one.size === other?.size && [...one].every((fact) => other.has(fact));
}

/** A fact that shows twice, such as a doubled text, is another fact. */
function numbered(facts: readonly string[]): readonly string[] {
  return facts.map((fact, at) => {
    const count = facts.slice(0, at + 1).filter((other) => other === fact).length;
    return count === 1 ? fact : `${fact} ×${count}`;
  });
}

async function restartOffline(device: Device): Promise<void> {
  const reconnect = goOffline(device);
  const app = new App({ ...device, overrides: () => UNREACHED_PUSHES });
  try {
    openJournal(device, app);
    await advance(UNDISTURBED_MS);
  } finally {
    await app.close();
    reconnect();
  }
}

/** The visits go round until they give the facts of `expected`, or else until a round changes nothing. */
export async function liveOn(
  { faults, scene, tap }: Setting,
  { answer, snapshot }: Pick<Cut, 'answer' | 'snapshot'>,
  future: Future,
  expected?: End,
): Promise<End> {
  const { club } = scene;
  await restoreSnapshot(club, snapshot, SEED);
  club.log(`the future "${future}"`);
  const actor = scene.device(tap.by);
  let isAway = true;
  /** The actor taps nothing more, or she would make up for a lost tap. Her window replays its journal. */
  const look = (device: Device): Promise<readonly string[]> =>
    scene.visit(
      device.name,
      device === actor ? ({ app }) => Promise.resolve(openJournal(actor, app)) : undefined,
      scene.laptopsBeside(device).filter((other) => !isAway || other !== actor),
    );
  const witnesses = (): readonly Device[] =>
    (tap.witnesses?.map((name) => scene.device(name)) ?? scene.devices).filter(
      (device) => device !== actor,
    );
  if (faults.includes('offline') && future !== 'never') {
    await club.pass(SOON_MS);
    await restartOffline(actor);
  }
  await club.pass(future === 'back' ? DAY_MS : SOON_MS);
  if (future === 'month' || future === 'recovery-file')
    for (const device of witnesses()) await look(device);
  if (future === 'month') await club.pass(MONTH_MS);
  isAway = future === 'never';
  if (future === 'recovery-file') await replaceDevice(scene, actor);
  else if (!isAway) await look(actor);
  const pushed = [...snapshot.pushed, ...takePushes(club)];
  await tap.probe?.(scene, answer);
  takePushes(club);
  const others = witnesses();
  const rings: string[] = [];
  let before: ReadonlySet<string> | undefined;
  for (let round = 1; ; round++) {
    const seen: string[] = [];
    for (const device of isAway ? others : [...others, actor]) {
      pushed.push(...takePushes(club));
      // A message that is over three days old doesn't ring.
      const own =
        round === 1 && future !== 'month'
          ? pushed.filter((to) => to === device.pushTarget?.endpoint)
          : [];
      rings.push(...own.map(() => device.name));
      seen.push(...(await look(device)));
    }
    const facts = new Set(numbered(seen));
    if (round === ROUNDS_MAX || isSame(facts, expected?.facts) || isSame(facts, before))
      return { facts, rings };
    before = facts;
  }
}
