/** The cuts of a tap under its faults. */
import { must } from '../../../shared/util/assert.ts';
import { STILL_FULL } from './failing-disk.ts';
import { besideOf, type Cut, recordTap, type Setting, UNDISTURBED_MS } from './recording.ts';
import { digestOf } from './snapshot.ts';

export interface CutList {
  readonly length: number;
  /** The numbers of those that are worth a check. */
  readonly distinct: readonly number[];
  /** While the club is logged, it makes the tap again. */
  readonly at: (number: number) => Promise<Cut>;
}

/** Cuts in a row that leave the same state are checked once, with the screen of the last. */
function distinctCuts({ faults, scene, tap }: Setting, cuts: readonly Cut[]): readonly number[] {
  const lost = faults.includes('recovery-file') ? scene.device(tap.by) : undefined;
  const digests = cuts.map(({ snapshot }) => digestOf(snapshot, lost));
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

function isLive(setting: Setting): boolean {
  return setting.scene.club.server !== null || besideOf(setting).length > 0;
}

/** One cut after each effect. */
function afterEffects(setting: Setting, cuts: readonly Cut[]): CutList {
  const all = isLive(setting) ? [...cuts.keys()] : distinctCuts(setting, cuts);
  /** Of an app that tries again and again, the first and the last attempt are enough. */
  const isRetry = (at: number): boolean =>
    [cuts[at - 1], cuts[at + 1]].every((other) => other?.effect === cuts[at]?.effect);
  const killed = new Map<number, Cut>();
  return {
    length: cuts.length,
    distinct: setting.faults.includes('offline') ? all.filter((at) => !isRetry(at)) : all,
    async at(number) {
      if (setting.scene.club.isLogged) return killAt(setting, cuts, number);
      if (!isLive(setting)) return must(cuts[number], 'the tap has this cut');
      const cut = killed.get(number) ?? (await killAt(setting, cuts, number));
      killed.set(number, cut);
      return cut;
    },
  };
}

/** Two cuts for each write that fails: just before there is room again, and at the end. */
function aroundFailures(setting: Setting, writes: readonly string[]): CutList {
  const length = 2 * writes.length;
  let run: { readonly setting: Setting; readonly cuts: readonly Cut[] } | null = null;
  return {
    length,
    distinct: Array.from({ length }, (_, number) => number),
    async at(number) {
      const failing = { ...setting, failingWrite: Math.floor(number / 2) };
      if (run?.setting.failingWrite !== failing.failingWrite)
        run = { setting: failing, cuts: await recordTap(failing) };
      const { cuts } = run;
      const stillFull = cuts.findIndex(({ effect }) => effect === STILL_FULL);
      // The last writes leave too little time.
      const at = number % 2 === 0 && stillFull >= 0 ? stillFull : cuts.length - 1;
      const cut = isLive(setting) ? await killAt(failing, cuts, at) : must(cuts[at], 'it is cut');
      const failed = `write ${failing.failingWrite} (${writes[failing.failingWrite]}) fails`;
      return { ...cut, effect: `${failed}, ${cut.effect}` };
    },
  };
}

export async function listCuts(setting: Setting): Promise<CutList> {
  const cuts = await recordTap(setting);
  return setting.faults.includes('failed-write')
    ? aroundFailures(setting, cuts.at(-1)?.writes ?? [])
    : afterEffects(setting, cuts);
}
