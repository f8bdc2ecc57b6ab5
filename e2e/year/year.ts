/** Runs the events of a story or a seed. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { DAY_MS } from '../../shared/util/durations.ts';
import { Random } from '../../shared/util/random.ts';
import { act, crashDuringVisit, giveUp } from './actions.ts';
import { checkSettled } from './checkers.ts';
import { Club, type Device, STALL_DAYS, today } from './club.ts';
import { addToCommittee, bringBack } from './contacts.ts';
import type { YearEvent } from './events.ts';
import {
  applyToFolder,
  applyToRelay,
  applyToServer,
  carry,
  endOutages,
  withWrongClock,
} from './faults.ts';
import { installPlatform } from '../host/platform.ts';
import { switchOnLostDevices } from './lost-devices.ts';
import { RESTORE_WAIT_MS } from './restores.ts';
import { isVoter } from './screen.ts';
import { startServices } from './services.ts';
import { closeAll, MEETING_SECONDS, open, stay, VISIT_SECONDS } from './visits.ts';
import { failMove, moveClub } from './move.ts';
import { trainForAYear } from './training.ts';

const ROUNDS_MAX = 7;
/** From this round on people stay longer, so that a slow step doesn't hide the faults behind it. */
const FIRST_LONG_ROUND = 4;
const LONG_VISIT_SECONDS = 20;
/** The days between two rounds of visits while the club is stalled. */
const STALLED_ROUND_DAYS = 4;

export interface Year {
  readonly seed: number;
  readonly isLogged: boolean;
  /** Read lazily, so an event can depend on the club's state. */
  readonly events: (club: Club, random: Random) => Iterable<YearEvent>;
}

/** Lines to print. The events have the syntax of a story. */
export interface Outcome {
  readonly events: readonly string[];
  readonly violations: readonly string[];
}

export function runYear({ events, isLogged, seed }: Year): Promise<Outcome> {
  return runClub({ isLogged, seed }, async (club, random, track) => {
    for (const event of events(club, random)) {
      track(event);
      await apply(club, event, random);
    }
  });
}

/** Runs `play` on a fresh platform, and cleans up. `track` adds an event to the outcome. */
export async function runClub(
  { isLogged, seed }: Omit<Year, 'events'>,
  play: (club: Club, random: Random, track: (event: object) => void) => Promise<void>,
): Promise<Outcome> {
  installPlatform(~seed);
  startServices();
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-year-'));
  const [club, random] = [new Club(folder, isLogged), new Random(seed)];
  const lines: string[] = [];
  const onError = (error: unknown): void => {
    club.log(inspect(error));
    club.report(`stopped: ${String(error)}`);
  };
  process.on('uncaughtException', onError);
  try {
    await play(club, random, (event) => {
      const line = inspect(event, { breakLength: Infinity });
      lines.push(`${line}, // ${today()}`);
      club.log(line);
    });
  } catch (error) {
    onError(error);
    for (const { app } of club.devices.values()) await app?.close().catch(onError);
  }
  await club.server?.stop().catch(onError);
  process.off('uncaughtException', onError);
  rmSync(folder, { recursive: true, force: true });
  return {
    events: lines,
    violations: [...club.violations].map(([text, day]) => `${day}: ${text}`),
  };
}

async function apply(club: Club, event: YearEvent, random: Random): Promise<void> {
  if ('on' in event)
    return event.clockDays === undefined
      ? act(club, event)
      : withWrongClock(event.clockDays, () => act(club, event));
  if (event.kind === 'pass') return club.pass(event.days * DAY_MS);
  if (event.kind === 'settle') return settle(club, random);
  if (event.kind === 'crash') return crashDuringVisit(club, event);
  if (event.kind === 'server') return applyToServer(club, event);
  if (event.kind === 'relay') return applyToRelay(club, event);
  const device = club.device(event.device);
  if (event.kind === 'move-club') return moveClub(club, device);
  if (event.kind === 'move-fails') return failMove(club, device, event.admin);
  if (event.kind === 'add') return addToCommittee(club, device, event.people);
  if (event.kind === 'bring-back') return bringBack(club, device, event);
  if (event.kind === 'train') return trainForAYear(club, device);
  if (event.kind === 'carry') return carry(device, event.to);
  if (event.kind === 'lose') return giveUp(club, device, 'lost');
  if (event.kind === 'find') {
    // Its mail may have expired.
    for (const { dueAt } of club.texts) dueAt.delete(device);
    return void (device.stage = 'new');
  }
  return applyToFolder(club, device, event.kind);
}

async function settle(club: Club, random: Random): Promise<void> {
  await endOutages(club);
  if (club.vacancy?.kind === 'lost' && club.vacancy.takenBy === null)
    await awaitTakeover(club, random);
  let violations: readonly string[] = [];
  for (let round = 0; round < ROUNDS_MAX; round++) {
    await visitAll(club, random, round < FIRST_LONG_ROUND ? VISIT_SECONDS : LONG_VISIT_SECONDS);
    violations = [...checkSettled(club)];
    if (violations.length === 0) break;
    await letVotersMeet(club);
    // A restored voter may wait for a device that is out of use.
    if (round === 1 && club.restores.isUnsettled && club.active.length < club.devices.size)
      await club.pass(RESTORE_WAIT_MS);
  }
  club.report(...violations);
  if (violations.length > 0) return;
  club.vacancy = null;
  club.failedRelays.clear();
  club.inheritedPlaces.length = 0;
  club.restores.trackSettled(club.active);
  for (const device of club.active) club.mayAskToFollow.delete(device);
  for (const device of club.devices.values()) {
    if (device.stage === 'new') device.stage = 'settled';
    if (device.owner.standing === 'removed') device.stage = 'gone';
  }
  if (await switchOnLostDevices(club)) await settle(club, random);
}

/** A member writes, so that a record waits, and the visits go on until a takeover is due. */
async function awaitTakeover(club: Club, random: Random): Promise<void> {
  const writer = random.pick(club.active.filter(({ screen }) => screen?.phase.kind === 'open'));
  await act(club, { kind: 'write', on: writer.name });
  const days = STALL_DAYS[club.hasActiveAdmin ? 'admin' : 'member'];
  for (let day = 0; day <= days; day += STALLED_ROUND_DAYS) {
    await visitAll(club, random);
    if (club.vacancy?.takenBy !== null || checkSettled(club).next().done === true) return;
    await club.pass(STALLED_ROUND_DAYS * DAY_MS);
  }
}

/** Opens the devices one after the other, in a random order. */
async function visitAll(club: Club, random: Random, seconds = VISIT_SECONDS): Promise<void> {
  const order: Device[] = [];
  for (const device of club.devices.values())
    if (device.stage !== 'gone') order.splice(random.below(order.length + 1), 0, device);
  for (const { name } of order) await act(club, { kind: 'visit', on: name }, seconds);
}

async function letVotersMeet(club: Club): Promise<void> {
  const voters = club.active.filter((device) => device.kind === 'laptop' && isVoter(device));
  if (voters.length < 2) return;
  club.log('  the voters meet');
  for (const voter of voters) open(voter);
  await stay(club, MEETING_SECONDS);
  await closeAll(club);
}
