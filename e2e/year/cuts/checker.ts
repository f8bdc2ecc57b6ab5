/** Cuts taps under their faults. Each cut lives on in futures, which must end like those of the undisturbed tap. */
import { sampleOf } from '../../setup/sample.ts';
import { runClub } from '../year.ts';
import { type CutList, listCuts } from './cut-list.ts';
import { differenceOf } from './end.ts';
import { type Faults, shuffled } from './faults.ts';
import type { Setting } from './recording.ts';
import { makeFile } from './recovery.ts';
import { restoreSnapshot, type Snapshot, takeSnapshot } from './snapshot.ts';
import type { Tap, World } from './tap.ts';
import type { Case } from './taps.ts';
import { type Ends, judge, measure, type Yardsticks } from './verdict.ts';
import { Scene } from './worlds.ts';

const PREPARATION_SEED = 2;
const FILE_SEED = 5;
/** For each tap, in a sampled run of the long suite. */
const SAMPLED_CUTS = 4;
/** Of a drawn combination, besides the last cut. */
const DRAWN_CUTS = 2;

export interface Options {
  /** Prints the peers' logs. With `only`, just those of the tap and of that cut's futures. */
  readonly isLogged: boolean;
  /** The number of the one cut to check. */
  readonly only: number | null;
}

/** A case under one combination of faults. */
export interface Run {
  readonly faults: Faults;
  /** Draws a few cuts. Null checks all. */
  readonly seed: number | null;
}

export interface Counts {
  cuts: number;
  failed: number;
}

interface Undisturbed {
  readonly setting: Setting;
  readonly cuts: CutList;
  readonly yardsticks: Yardsticks;
}

/** The browser's club is that of the phones. */
function clubOf({ world }: Case): World {
  return world === 'browser' ? 'phones' : world;
}

/** Prints one line for each cut. A fault of the undisturbed tap counts as a cut that fails. */
export async function checkCases(
  runs: ReadonlyMap<Case, readonly Run[]>,
  options: Options,
): Promise<Counts> {
  const counts = { cuts: 0, failed: 0 };
  for (const [kind, cases] of Map.groupBy(runs.keys(), clubOf)) {
    const { violations } = await runClub({ isLogged: false, seed: 1 }, async (club) => {
      const scene = new Scene(club, kind);
      await scene.found();
      const founded = await snapshotAtRest(scene);
      const starts = new Map<Tap['prepare'], Snapshot>([[undefined, founded]]);
      const ends: Ends = new Map();
      for (const one of cases) {
        const { name, tap, world } = one;
        let plain: Undisturbed | null = null;
        for (const run of runs.get(one) ?? []) {
          const title = run.faults.length === 0 ? name : `${name} --faults ${run.faults.join()}`;
          console.log(title);
          try {
            const start = starts.get(tap.prepare) ?? (await prepare(scene, founded, tap));
            starts.set(tap.prepare, start);
            const setting: Setting = { scene, start, tap, world, faults: [] };
            const undisturbed: Undisturbed =
              (await withoutReturn(setting, run.faults, ends)) ??
              (plain ??= await measureTap(setting, ends));
            if (run.faults.length === 0) await checkUndisturbed(undisturbed, counts);
            await checkRun({ ...run, title }, undisturbed, options, counts);
          } catch (error) {
            failTap(counts, options.isLogged ? String((error as Error).stack) : String(error));
          }
          club.isLogged = false;
          for (const violation of club.violations.keys()) failTap(counts, violation);
          club.violations.clear();
        }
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

async function measureTap(setting: Setting, ends: Ends): Promise<Undisturbed> {
  const cuts = await listCuts(setting);
  const [first, last] = [await cuts.at(0), await cuts.at(cuts.length - 1)];
  if (last.answer === undefined) throw new Error(last.refusal ?? 'the tap gets no answer');
  return { setting, cuts, yardsticks: await measure(setting, first, last, ends) };
}

/** The two futures that are faults have yardsticks of their own: a month lets things expire, and a recovery file is made first. */
async function withoutReturn(
  setting: Setting,
  faults: Faults,
  ends: Ends,
): Promise<Undisturbed | null> {
  if (faults.includes('month')) return measureTap({ ...setting, faults: ['month'] }, ends);
  if (!faults.includes('recovery-file')) return null;
  const { scene, start, tap } = setting;
  await restoreSnapshot(scene.club, start, FILE_SEED);
  const groupsInFile = await makeFile(scene, scene.device(tap.by));
  return measureTap({ ...setting, groupsInFile, start: await snapshotAtRest(scene) }, ends);
}

async function checkUndisturbed(
  { setting, yardsticks }: Undisturbed,
  counts: Counts,
): Promise<void> {
  const { scene, tap } = setting;
  const { back, last, never, untapped } = yardsticks;
  const change = differenceOf(untapped, tap.request === null ? await never(last) : back);
  if (change === '') failTap(counts, 'the undisturbed tap changes nothing');
  else console.log(`  the tap changes: ${change}`);
  // The tapped phone may ring once for each answer.
  const rung = back.rings.filter((name) => name !== scene.device(tap.by).name);
  if (new Set(rung).size < rung.length && tap.ringsTwice !== true)
    failTap(counts, `the undisturbed tap rings a phone twice: ${rung.join()}`);
}

function chosenCuts(title: string, { seed }: Run, { distinct }: CutList): readonly number[] {
  if (seed === null) return sampleOf(distinct, SAMPLED_CUTS);
  const drawn = shuffled(distinct, (at) => `${seed} ${title} ${at}`).slice(0, DRAWN_CUTS);
  return distinct.filter((at) => drawn.includes(at) || at === distinct.at(-1));
}

async function checkRun(
  { title, ...run }: Run & { readonly title: string },
  undisturbed: Undisturbed,
  { isLogged, only }: Options,
  counts: Counts,
): Promise<void> {
  const { yardsticks } = undisturbed;
  const setting = { ...undisturbed.setting, faults: run.faults };
  const isTapDisturbed = run.faults.some((fault) => fault !== 'month');
  const cuts = isTapDisturbed ? await listCuts(setting) : undisturbed.cuts;
  if (only !== null && only >= cuts.length) throw new Error(`the last cut is ${cuts.length - 1}`);
  if (isLogged) await yardsticks.never(yardsticks.last);
  setting.scene.club.isLogged = isLogged;
  let previous = '';
  for (const at of only === null ? chosenCuts(title, run, cuts) : [only]) {
    const cut = await cuts.at(at);
    const { failures, state } = await judge(setting, cut, yardsticks);
    const shown = failures !== '' && failures === previous ? ': FAILS the same' : failures;
    console.log(`  ${at} ${cut.effect} +${cut.ms} ms, ${state}${shown}`);
    counts.cuts++;
    if (failures !== '') counts.failed++;
    previous = failures;
  }
}
