/** Lets a cut live on, and collects what everybody sees in the end. */
import { DAY_MS } from '../../../shared/util/durations.ts';
import type { Device } from '../club.ts';
import { openJournal } from './page.ts';
import type { Cut, Setting } from './recording.ts';
import { restoreSnapshot, takePushes } from './snapshot.ts';

const SEED = 4;
const ROUNDS_MAX = 5;
const PARTS_SHOWN = 10;

/** `back`: the app is opened a day later, before all others. `never`: only the others are. */
type Future = 'back' | 'never';

export interface End {
  /** What everybody sees. */
  readonly facts: ReadonlySet<string>;
  /** The phone's name for each push that it got before its owner first looked. */
  readonly rings: readonly string[];
}

function withRings({ facts, rings }: End): ReadonlySet<string> {
  return new Set([...rings.map((name) => `${name} rings`), ...facts]);
}

function isSame(one: ReadonlySet<string>, other: ReadonlySet<string> | undefined): boolean {
  return one.size === other?.size && [...one].every((fact) => other.has(fact));
}

/** Empty if there is none. A fact that several devices share is named once. */
export function differenceOf(expected: End, actual: End): string {
  const only = (label: string, one: End, other: End): readonly string[] => {
    const lacking = withRings(other);
    const facts = [...withRings(one)].filter((fact) => !lacking.has(fact));
    const devices = new Map<string, string[]>();
    for (const [device = '', ...words] of facts.map((fact) => fact.split(' '))) {
      const fact = words.join(' ');
      devices.set(fact, [...(devices.get(fact) ?? []), device]);
    }
    return [...devices].map(([fact, names]) => `${label}: ${names.join()} ${fact.slice(0, 80)}`);
  };
  const parts = [...only('not', expected, actual), ...only('but', actual, expected)];
  const more = parts.length > PARTS_SHOWN ? [`and ${parts.length - PARTS_SHOWN} more`] : [];
  return [...parts.slice(0, PARTS_SHOWN), ...more].join('; ');
}

/** A fact that shows twice, such as a doubled text, is another fact. */
function numbered(facts: readonly string[]): readonly string[] {
  return facts.map((fact, at) => {
    const count = facts.slice(0, at + 1).filter((other) => other === fact).length;
    return count === 1 ? fact : `${fact} ×${count}`;
  });
}

/** The visits go round until they give the facts of `expected`, or else until a round changes nothing. */
export async function liveOn(
  { scene, tap }: Setting,
  { answer, snapshot }: Pick<Cut, 'answer' | 'snapshot'>,
  future: Future,
  expected?: End,
): Promise<End> {
  const { club } = scene;
  await restoreSnapshot(club, snapshot, SEED);
  club.log(`the future "${future}"`);
  const actor = scene.device(tap.by);
  /** The actor taps nothing more, or she would make up for a lost tap. Her window replays its journal. */
  const look = (device: Device): Promise<readonly string[]> =>
    scene.visit(
      device.name,
      device === actor ? ({ app }) => Promise.resolve(openJournal(actor, app)) : undefined,
      scene.laptopsBeside(device).filter((other) => future === 'back' || other !== actor),
    );
  await club.pass(future === 'back' ? DAY_MS : 60_000);
  if (future === 'back') await look(actor);
  const pushed = [...snapshot.pushed, ...takePushes(club)];
  await tap.probe?.(scene, answer);
  takePushes(club);
  const witnesses = tap.witnesses?.map((name) => scene.device(name)) ?? scene.devices;
  const others = witnesses.filter((device) => device !== actor);
  const rings: string[] = [];
  let before: ReadonlySet<string> | undefined;
  for (let round = 1; ; round++) {
    const seen: string[] = [];
    for (const device of future === 'back' ? [...others, actor] : others) {
      pushed.push(...takePushes(club));
      const own = round === 1 ? pushed.filter((to) => to === device.pushTarget?.endpoint) : [];
      rings.push(...own.map(() => device.name));
      seen.push(...(await look(device)));
    }
    const facts = new Set(numbered(seen));
    if (round === ROUNDS_MAX || isSame(facts, expected?.facts) || isSame(facts, before))
      return { facts, rings };
    before = facts;
  }
}
