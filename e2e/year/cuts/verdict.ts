/** Holds the futures of a cut against those of the undisturbed tap. */
import { differenceOf, type End, onlyFacts } from './end.ts';
import { type Future, liveOn } from './futures.ts';
import type { Cut, Setting } from './recording.ts';
import { lossesOfRecovery } from './recovery.ts';
import { digestOf } from './snapshot.ts';
import type { Tap } from './tap.ts';
import { TEXT } from './taps/steps.ts';

/** The futures without a tap, by its probe and then by the state before it. Many taps have the same. */
export type Ends = Map<Tap['probe'], Map<string, End>>;

/** What a cut is compared with. */
export interface Yardsticks {
  readonly untapped: End;
  readonly back: End;
  /** Without a return. Cuts that leave the others the same share it. */
  readonly never: (cut: Cut) => Promise<End>;
  readonly first: Cut;
  readonly last: Cut;
}

export interface Verdict {
  /** What the cut's line says of it. */
  readonly state: string;
  /** Empty if it passes. */
  readonly failures: string;
}

export function futureOf({ faults }: Setting): Future {
  return faults.find((fault) => fault === 'month' || fault === 'recovery-file') ?? 'back';
}

/** `first` and `last` are cuts of the undisturbed tap. */
export async function measure(
  setting: Setting,
  first: Cut,
  last: Cut,
  ends: Ends,
): Promise<Yardsticks> {
  const { scene, tap } = setting;
  const actor = scene.device(tap.by);
  const known = ends.get(tap.probe) ?? new Map<string, End>();
  const returning = futureOf(setting);
  // An app's return would make up for its start.
  const future = tap.request === null ? 'never' : returning;
  const state = [actor.name, future, tap.witnesses, digestOf(first.snapshot)].join();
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
  return { untapped, back: await liveOn(setting, last, returning), never, first, last };
}

/** A further phone that rings makes nothing untrue that the screen has said. */
function brokenPromises(expected: End, { facts, rings }: End): string {
  return differenceOf(expected, {
    facts,
    rings: rings.filter((name) => expected.rings.includes(name)),
  });
}

/** A warning or a refusal takes it back. */
function isAcceptedAt({ isAcceptedWhenDone }: Tap, cut: Cut): boolean {
  if (cut.looksDone) return true;
  if (cut.isWarned || cut.refusal !== null) return false;
  if (cut.isPromised) return true;
  return (cut.isOnScreen || cut.answer !== undefined) && isAcceptedWhenDone !== true;
}

/** What was told as unsaved may be lost, and nothing else: all that the tap leaves alone must be there, and nothing new. */
function beyondTheTap({ back, untapped }: Yardsticks, end: End): string {
  const isUntouched = (fact: string): boolean => back.facts.has(fact) === untapped.facts.has(fact);
  return differenceOf(onlyFacts(back, isUntouched), onlyFacts(end, isUntouched));
}

/** What is left of a tap that may leave nothing. A refused text must be back in its draft. */
function remainsOf(tap: Tap, cut: Cut, untapped: End, end: End): string {
  if (cut.refusal === null || !tap.isTyped) return differenceOf(untapped, end);
  if (![...end.facts].some((fact) => fact.includes(` drafts "${TEXT}`))) return 'no draft';
  const isNoDraft = (fact: string): boolean => !fact.includes(' drafts "');
  return differenceOf(onlyFacts(untapped, isNoDraft), onlyFacts(end, isNoDraft));
}

function stateOf(tap: Tap, cut: Cut): string {
  if (cut.looksDone) return cut.isWarned ? 'looks done, warned' : 'looks done';
  if (cut.refusal !== null) return `refused ("${cut.refusal.slice(0, 60)}")`;
  return isAcceptedAt(tap, cut) ? 'accepted' : cut.isWarned ? 'warned' : 'not accepted';
}

export async function judge(setting: Setting, cut: Cut, yardsticks: Yardsticks): Promise<Verdict> {
  const { scene, tap } = setting;
  const { back, first, last, never, untapped } = yardsticks;
  const future = futureOf(setting);
  const state = stateOf(tap, cut);
  const isUntapped = cut === first && cut.answer === undefined;
  const known = cut === last ? back : isUntapped ? untapped : null;
  const isKnown = known !== null && future !== 'recovery-file' && !scene.club.isLogged;
  const end = isKnown ? known : await liveOn(setting, cut, future, back);
  if (future === 'recovery-file') {
    const ends = { back, untapped, never: await never(last) };
    const lost = lossesOfRecovery(setting, cut.looksDone, ends, end);
    return { state, failures: lost && `\n      LOST with the device: ${lost}` };
  }
  const left = remainsOf(tap, cut, untapped, end);
  const isVoid = !isAcceptedAt(tap, cut) && ['', `but: ${tap.mayLeave}`].includes(left);
  const missing = isVoid ? '' : (tap.isRungFor ? brokenPromises : differenceOf)(back, end);
  const lost = missing && cut.isWarned ? beyondTheTap(yardsticks, end) : missing;
  const untrue = cut.looksDone ? brokenPromises(await never(last), await never(cut)) : '';
  const remarks = [
    isVoid && ', void',
    missing !== lost && ', partly lost',
    !isVoid && end.rings.length > back.rings.length && ', rings more often',
  ];
  const failures = [
    lost && `\n      LOST after its return: ${lost}`,
    untrue && `\n      UNTRUE without a return: ${untrue}`,
    cut.refusal !== null && !isVoid && !missing
      ? '\n      UNTRUE: it was refused, and happens'
      : '',
  ];
  return { state: state + remarks.filter(Boolean).join(''), failures: failures.join('') };
}
