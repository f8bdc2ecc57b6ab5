/** Cuts taps. Each cut lives on in two futures, which must end like those of the undisturbed tap. */
import { must } from '../../../shared/util/assert.ts';
import { sampleOf } from '../../setup/sample.ts';
import { runClub } from '../year.ts';
import { differenceOf, type End, liveOn } from './futures.ts';
import { besideOf, type Cut, recordTap, type Setting, UNDISTURBED_MS } from './recording.ts';
import { digestOf, restoreSnapshot, type Snapshot, takeSnapshot } from './snapshot.ts';
import type { Tap, World } from './tap.ts';
import type { Case } from './taps.ts';
import { Scene } from './worlds.ts';

const PREPARATION_SEED = 2;
/** For each tap, in a sampled run of the long suite. */
const SAMPLED_CUTS = 4;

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

/** The futures without a tap, by its probe and then by the state before it. Many taps have the same. */
type Ends = Map<Tap['probe'], Map<string, End>>;

/** The browser's club is that of the phones. */
function clubOf({ world }: Case): World {
  return world === 'browser' ? 'phones' : world;
}

/** Prints one line for each cut. A fault of the undisturbed tap counts as a cut that fails. */
export async function checkCases(cases: readonly Case[], options: Options): Promise<Counts> {
  const counts = { cuts: 0, failed: 0 };
  for (const kind of new Set(cases.map(clubOf))) {
    const { violations } = await runClub({ isLogged: false, seed: 1 }, async (club) => {
      const scene = new Scene(club, kind);
      await scene.found();
      const founded = await snapshotAtRest(scene);
      const starts = new Map<Tap['prepare'], Snapshot>([[undefined, founded]]);
      const ends: Ends = new Map();
      for (const { name, tap, world } of cases.filter((one) => clubOf(one) === kind)) {
        console.log(name);
        try {
          const start = starts.get(tap.prepare) ?? (await prepare(scene, founded, tap));
          starts.set(tap.prepare, start);
          await checkTap({ scene, start, tap, world }, options, counts, ends);
        } catch (error) {
          failTap(counts, options.isLogged ? String((error as Error).stack) : String(error));
        }
        club.isLogged = false;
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
  const { ms } = must(cuts[at], 'the tap has this cut');
  const next = cuts[at + 1]?.ms ?? UNDISTURBED_MS;
  const cut = (await recordTap(setting, { cut: at, ms: next - 1 })).at(-1);
  // Services that are loaded in the same moment may write in either order.
  if (cut?.ms !== ms) throw new Error(`cut ${at} can't be repeated`);
  return cut;
}

/** What a cut is compared with. */
interface Yardsticks {
  readonly untapped: End;
  readonly back: End;
  /** Without a return. Cuts that leave the others the same share it. */
  readonly never: (cut: Cut) => Promise<End>;
  readonly last: Cut;
}

async function measure(setting: Setting, first: Cut, last: Cut, ends: Ends): Promise<Yardsticks> {
  const { scene, tap } = setting;
  const actor = scene.device(tap.by);
  const known = ends.get(tap.probe) ?? new Map<string, End>();
  const state = [actor.name, tap.request === null, tap.witnesses, digestOf(first.snapshot)].join();
  // An app's return would make up for its start.
  const future = tap.request === null ? 'never' : 'back';
  const untapped =
    known.get(state) ?? (await liveOn(setting, { ...first, answer: undefined }, future));
  ends.set(tap.probe, known.set(state, untapped));
  const withoutReturn = new Map<string, End>();
  const never = async (cut: Cut): Promise<End> => {
    const expected = cut === last ? undefined : await never(last);
    const key = `${cut.answer !== undefined} ${digestOf(cut.snapshot, actor)}`;
    const end = withoutReturn.get(key) ?? (await liveOn(setting, cut, 'never', expected));
    withoutReturn.set(key, end);
    return end;
  };
  return { untapped, back: await liveOn(setting, last, 'back'), never, last };
}

/** A further phone that rings makes nothing untrue that the screen has said. */
function brokenPromises(expected: End, { facts, rings }: End): string {
  return differenceOf(expected, {
    facts,
    rings: rings.filter((name) => expected.rings.includes(name)),
  });
}

/** Returns what the cut's line says of it, and its faults. */
async function judge(
  { tap }: Setting,
  cut: Cut,
  end: End,
  { back, last, never, untapped }: Yardsticks,
): Promise<{ readonly state: string; readonly faults: string }> {
  const isAccepted =
    cut.looksDone ||
    cut.isOnScreen ||
    (cut.answer !== undefined && tap.isAcceptedWhenDone !== true);
  const isVoid = !isAccepted && ['', `but: ${tap.mayLeave}`].includes(differenceOf(untapped, end));
  const lost = isVoid ? '' : (tap.isRungFor ? brokenPromises : differenceOf)(back, end);
  const untrue = cut.looksDone ? brokenPromises(await never(last), await never(cut)) : '';
  const state = cut.looksDone ? 'looks done' : isAccepted ? 'accepted' : 'not accepted';
  const remark = isVoid
    ? ', void'
    : end.rings.length > back.rings.length
      ? ', rings more often'
      : '';
  const faults = [
    lost && `\n      LOST after its return: ${lost}`,
    untrue && `\n      UNTRUE without a return: ${untrue}`,
  ];
  return { state: state + remark, faults: faults.join('') };
}

async function checkTap(
  setting: Setting,
  { isLogged, only }: Options,
  counts: Counts,
  ends: Ends,
): Promise<void> {
  const { scene, tap } = setting;
  const { club } = scene;
  club.isLogged = isLogged && only === null;
  const cuts = await recordTap(setting);
  if (only !== null && only >= cuts.length) throw new Error(`the last cut is ${cuts.length - 1}`);
  const isLive = club.server !== null || besideOf(setting).length > 0;
  const cutAt = async (at: number): Promise<Cut> =>
    isLive ? killAt(setting, cuts, at) : must(cuts[at], 'the tap has this cut');
  const [first, last] = [await cutAt(0), await cutAt(cuts.length - 1)];
  const yardsticks = await measure(setting, first, last, ends);
  const { back, never, untapped } = yardsticks;
  const change = differenceOf(untapped, tap.request === null ? await never(last) : back);
  if (change === '') failTap(counts, 'the undisturbed tap changes nothing');
  else console.log(`  the tap changes: ${change}`);
  // The tapped phone may ring once for each answer.
  const rung = back.rings.filter((name) => name !== scene.device(tap.by).name);
  if (new Set(rung).size < rung.length && tap.ringsTwice !== true)
    failTap(counts, `the undisturbed tap rings a phone twice: ${rung.join()}`);
  if (isLogged && only !== null) {
    await never(last);
    club.isLogged = true;
    if (!isLive) await killAt(setting, cuts, only);
  }
  let previous = '';
  for (const at of only === null ? sampleOf(distinctCuts(cuts, isLive), SAMPLED_CUTS) : [only]) {
    const cut =
      (club.isLogged ? null : { 0: first, [cuts.length - 1]: last }[at]) ?? (await cutAt(at));
    const isUntapped = cut === first && cut.answer === undefined;
    const known = cut === last ? back : isUntapped ? untapped : null;
    const end = (club.isLogged ? null : known) ?? (await liveOn(setting, cut, 'back', back));
    const { faults, state } = await judge(setting, cut, end, yardsticks);
    const shown = faults !== '' && faults === previous ? ': FAILS the same' : faults;
    console.log(`  ${at} ${cut.effect} +${cut.ms} ms, ${state}${shown}`);
    counts.cuts++;
    if (faults !== '') counts.failed++;
    previous = faults;
  }
}
