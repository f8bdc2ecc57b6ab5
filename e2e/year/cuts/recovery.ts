/** The fault `recovery-file`: the tapped device is lost, and its owner comes back with a file from before the tap. */
import { mkdirSync, rmSync } from 'node:fs';
import type { Device } from '../club.ts';
import { differenceOf, type End, onlyFacts } from './end.ts';
import type { Setting } from './recording.ts';
import { restoreForm, saveRecoveryFile } from './taps/steps.ts';
import type { Scene } from './worlds.ts';

/** What belongs to the lost device, and not to its owner. */
const OF_THE_DEVICE = / drafts "|has a recovery file|an invite of \S+ for a /;

/** Resolves with the groups that the file opens. */
export async function makeFile(scene: Scene, device: Device): Promise<readonly string[]> {
  await saveRecoveryFile(scene, device);
  const facts: string[] = [];
  // Nobody taps, or the tap's preparation would be undone.
  for (const { name } of scene.devices)
    facts.push(...(await scene.visit(name, () => Promise.resolve())));
  return groupsAt(device, facts);
}

/** The new device takes the name of the lost one, so that their facts can be compared. */
export function replaceDevice(scene: Scene, device: Device): Promise<unknown> {
  rmSync(device.folder, { recursive: true });
  mkdirSync(device.folder);
  const form = { ...restoreForm(device.owner.recoveryFile), retiresOthers: false };
  return scene.visit(device.name, (visit) => visit.ask('restoreFromFile', form));
}

function withoutDevice(fact: string): string {
  return fact.slice(fact.indexOf(' '));
}

function groupsAt({ name }: Device, facts: Iterable<string>): readonly string[] {
  return [...facts].flatMap((fact) =>
    fact.startsWith(`${name} `) && fact.endsWith(': open') ? fact.slice(0, -'open'.length) : [],
  );
}

/**
 * What the tap leaves alone must be there. If it looked done, so must be what it adds, and nothing that it takes away. The file opens no
 * group that is newer than itself, and can't do what only the lost device's return does for the others, such as admitting an invited person.
 */
export function lossesOfRecovery(
  { groupsInFile: before = [], scene, tap }: Setting,
  looksDone: boolean,
  { back, never, untapped }: Readonly<Record<'back' | 'never' | 'untapped', End>>,
  end: End,
): string {
  const device = scene.device(tap.by);
  const after = groupsAt(device, back.facts);
  const newer = after.length > before.length ? after.filter((one) => !before.includes(one)) : [];
  // Nobody can admit the new device to a group that has no other member.
  const isShared = (group: string): boolean =>
    scene.devices.some(
      (one) => one !== device && back.facts.has(`${one.name}${withoutDevice(group)}open`),
    );
  const unreachable = [...newer, ...after.filter((group) => !isShared(group))];
  const needsReturn = new Set(
    [...back.facts, ...never.facts]
      .filter((fact) => !fact.startsWith(`${device.name} `))
      .filter((fact) => back.facts.has(fact) !== never.facts.has(fact))
      .map(withoutDevice),
  );
  const counts = (fact: string): boolean =>
    !OF_THE_DEVICE.test(fact) &&
    // No log has the read receipts that the lost device had got.
    !(fact.startsWith(`${device.name} `) && fact.includes(' read by ')) &&
    !needsReturn.has(withoutDevice(fact)) &&
    !unreachable.some((group) => fact.startsWith(group)) &&
    (looksDone
      ? back.facts.has(fact) || untapped.facts.has(fact)
      : back.facts.has(fact) && untapped.facts.has(fact));
  return differenceOf(onlyFacts(back, counts), onlyFacts(end, counts));
}
