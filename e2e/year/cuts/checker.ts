/** Cuts taps. Each cut lives on in two futures, which must end like those of the undisturbed tap. */
import { must } from '../../../shared/util/assert.ts';
import { runClub } from '../year.ts';
import { differenceOf, type End, liveOn } from './futures.ts';
import { type Cut, recordTap, type Setting } from './recording.ts';
import { digestOf, restoreSnapshot, type Snapshot, takeSnapshot } from './snapshot.ts';
import type { Tap, World } from './tap.ts';
import type { Case } from './taps.ts';
import { Scene } from './worlds.ts';

const PREPARATION_SEED = 2;

export interface Options {
  /** Prints the peers' logs. With `only`, just those of the tap and of that cut's futures. */
  readonly isLogged: boolean;
  /** The number of the one cut to check. */
  readonly only: number | null;
}

export interface Counts {
  cuts: number;
  failed: number;
}

/** The browser's club is that of the phones. */
function clubOf({ world }: Case): World {
  return world === 'browser' ? 'phones' : world;
}

/** Prints one line for each cut. A fault of the undisturbed tap counts as a cut that fails. */
export async function checkCases(cases: readonly Case[], options: Options): Promise<Counts> {
  const counts = { cuts: 0, failed: 0 };
  for (const [kind, ofClub] of Map.groupBy(cases, clubOf)) {
    const { violations } = await runClub({ isLogged: false, seed: 1 }, async (club) => {
      const scene = new Scene(club, kind);
      await scene.found();
      const founded = await snapshotAtRest(scene);
      const starts = new Map<Tap['prepare'], Snapshot>([[undefined, founded]]);
      for (const { name, tap, world } of ofClub) {
        console.log(name);
        try {
          const start = starts.get(tap.prepare) ?? (await prepare(scene, founded, tap));
          starts.set(tap.prepare, start);
          await checkTap({ scene, start, tap, world }, options, counts);
        } catch (error) {
          failTap(counts, options.isLogged ? String((error as Error).stack) : String(error));
        }
        for (const violation of club.violations.keys()) failTap(counts, violation);
        club.violations.clear();
      }
    });
    for (const violation of violations) failTap(counts, violation);
  }
  return counts;
}

function failTap(counts: Counts, why: string): void {
  console.log(`  BROKEN: ${why}`);
  counts.cuts++;
  counts.failed++;
}

async function snapshotAtRest({ club }: Scene): Promise<Snapshot> {
  await club.server?.stop();
  return takeSnapshot(club);
}

async function prepare(scene: Scene, founded: Snapshot, tap: Tap): Promise<Snapshot> {
  await restoreSnapshot(scene.club, founded, PREPARATION_SEED);
  await tap.prepare?.(scene);
  return snapshotAtRest(scene);
}

/** Cuts in a row that leave the same state are checked once, with the screen of the last. */
function distinctCuts(cuts: readonly Cut[], isLive: boolean): readonly number[] {
  if (isLive) return [...cuts.keys()];
  const digests = cuts.map(({ snapshot }) => digestOf(snapshot));
  return [...cuts.keys()].filter((at) => {
    const isRepeated = digests[at] === digests[at + 1];
    if (isRepeated && cuts[at]?.looksDone === true)
      must(cuts[at + 1], 'it follows').looksDone = true;
    return !isRepeated;
  });
}

/** Makes the tap again and kills the app, so that the apps that are open beside it go on with all that they have in memory. */
async function killAt(setting: Setting, cuts: readonly Cut[], at: number): Promise<Cut> {
  const { effect, ms } = must(cuts[at], 'the tap has this cut');
  const kill = { cut: at, ms: (cuts[at + 1]?.ms ?? Infinity) - 1 };
  const cut = (await recordTap(setting, { ...kill, ms: Math.min(kill.ms, ms + 40_000) })).at(-1);
  if (cut?.effect !== effect || cut.ms !== ms) throw new Error(`cut ${at} can't be repeated`);
  return cut;
}

async function checkTap(setting: Setting, options: Options, counts: Counts): Promise<void> {
  const { scene, tap } = setting;
  const { club } = scene;
  const { isLogged, only } = options;
  club.isLogged = isLogged;
  const cuts = await recordTap(setting);
  club.isLogged = isLogged && only === null;
  const actor = scene.device(tap.by);
  const isLive = club.server !== null || scene.beside(actor).length > 0;
  const cutAt = async (at: number): Promise<Cut> =>
    isLive ? killAt(setting, cuts, at) : must(cuts[at], 'the tap has this cut');
  const [first, last] = [await cutAt(0), await cutAt(cuts.length - 1)];
  // An app's start would be made up for by its return.
  const without = tap.request === null ? 'never' : 'back';
  const untapped = await liveOn(setting, { ...first, answer: undefined }, without);
  const undisturbed = {
    back: await liveOn(setting, last, 'back'),
    never: await liveOn(setting, last, 'never'),
  };
  const change = differenceOf(untapped, undisturbed[without]);
  if (change === '') failTap(counts, 'the undisturbed tap changes nothing');
  else console.log(`  the tap changes: ${change}`);
  const { rings } = undisturbed.back;
  if (new Set(rings).size < rings.length && tap.probe === undefined)
    failTap(counts, `the undisturbed tap rings a phone twice: ${rings.join()}`);

  /** Without a return, the tapped app's own folder makes no difference. */
  const keyOf = ({ answer, snapshot }: Cut): string =>
    `${answer !== undefined} ${digestOf(snapshot, actor)}`;
  const withoutReturn = new Map<string, End>([[keyOf(last), undisturbed.never]]);
  const chosen = only === null ? distinctCuts(cuts, isLive) : [only];
  let previous = '';
  for (const at of chosen) {
    club.isLogged = isLogged;
    const cut = at === cuts.length - 1 ? last : await cutAt(at);
    const end =
      cut === last && only === null
        ? undisturbed.back
        : await liveOn(setting, cut, 'back', undisturbed.back);
    const isAccepted = cut.answer !== undefined;
    const isVoid = !isAccepted && !cut.looksDone && differenceOf(untapped, end) === '';
    const lost = isVoid ? '' : differenceOf(undisturbed.back, end);
    let untrue = '';
    if (cut.looksDone) {
      const key = keyOf(cut);
      const never =
        withoutReturn.get(key) ?? (await liveOn(setting, cut, 'never', undisturbed.never));
      withoutReturn.set(key, never);
      untrue = differenceOf(undisturbed.never, never);
    }
    const state = cut.looksDone ? 'looks done' : isAccepted ? 'accepted' : 'unanswered';
    const remark = isVoid ? ', void' : end.rings.length > rings.length ? ', rings more often' : '';
    const faults = [
      lost && `\n      LOST after its return: ${lost}`,
      untrue && `\n      UNTRUE without a return: ${untrue}`,
    ].join('');
    const shown = faults !== '' && faults === previous ? ': FAILS the same' : faults;
    console.log(`  ${at} ${cut.effect} +${cut.ms} ms, ${state}${remark}${shown}`);
    counts.cuts++;
    if (faults !== '') counts.failed++;
    previous = faults;
  }
  club.isLogged = false;
}
