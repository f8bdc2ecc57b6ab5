/** Draws a year's events from a seed: life events, each amid everyday ones and faults, and followed by rounds of visits. */
import { DAY_MS } from '../../shared/util/durations.ts';
import { Random } from '../../shared/util/random.ts';
import type { Club, Device } from './club.ts';
import { type Action, type DeviceName, founding, SETTLE, type YearEvent } from './events.ts';
import { elapsedMs } from '../host/clock.ts';
import { isVoter, namesOf, textsOf } from './screen.ts';

const NAMES = [
  'Ada',
  'Ben',
  'Cleo',
  'Dan',
  'Eva',
  'Finn',
  'Gus',
  'Hana',
  'Ivo',
  'Jo',
  'Kim',
  'Lea',
];
const DEVICES_MAX = 12;
const LIFE_EVENTS = 7;
/** Makes a second random stream from a seed, so that whether a year ends with somebody coming back depends on nothing else. */
const LATE_STREAM = 12 << 16;

type Events = Generator<YearEvent, void>;

interface Draw {
  readonly club: Club;
  readonly random: Random;
  /** The device that the life event is about. */
  readonly device: Device;
  /** Its owner's other devices, and those of the other members. */
  readonly siblings: readonly Device[];
  readonly others: readonly Device[];
}

/** Ends early at a violation. */
export function* drawYear(club: Club, random: Random, seed: number): Events {
  const phones = NAMES.slice(1, random.between(3, 6)).map((name): DeviceName => `${name}.phone`);
  const hasServer = random.chance(0.3);
  if (hasServer) yield { kind: 'server', does: 'start' };
  yield* founding(hasServer || random.chance(0.5) ? 'Ada.phone' : 'Ada.laptop', ...phones);
  for (const { name } of club.active)
    if (random.chance(0.4)) yield { kind: 'save-recovery-file', on: name };
  yield SETTLE;
  for (let left = LIFE_EVENTS; left > 0 && club.violations.size === 0; left--) {
    const share = Math.max(1, Math.floor((365 - elapsedMs() / DAY_MS) / left));
    yield { kind: 'pass', days: left === 1 ? share : random.between(1, share) };
    if (random.chance(0.7)) yield everyday(club, random);
    if (random.chance(0.3)) yield* fault(club, random);
    yield* lifeEvent(club, random);
    if (random.chance(0.3)) yield* fault(club, random);
    if (random.chance(0.15)) yield* blackout(club, random);
    yield everyday(club, random);
    yield SETTLE;
    if (club.violations.size > 0 || !random.chance(0.3)) continue;
    const { device, others } = drawDevice(club, random);
    yield random.chance(0.5)
      ? { kind: 'ring', on: device.name }
      : { kind: 'chat', on: device.name, who: random.pick(others).owner.name };
    yield SETTLE;
  }
  if (club.violations.size === 0) yield* lastRemoval(club);
  const late = new Random(seed ^ LATE_STREAM);
  if (club.violations.size === 0 && late.chance(0.5)) yield* comingBack(club, late);
  if (club.violations.size === 0) yield* goingHome(club, late);
  if (club.violations.size === 0) yield* asking(club, late);
}

/** Shows that the admins have kept their rights. */
function* lastRemoval({ active }: Club): Events {
  const admin = active.find(({ owner }) => owner.isAdmin);
  const voters = new Set(active.filter(isVoter).map(({ owner }) => owner));
  const member = active.find(({ owner }) => !owner.isAdmin && !voters.has(owner));
  if (admin === undefined || member === undefined) return;
  yield { kind: 'remove', on: admin.name, who: member.owner.name };
  yield SETTLE;
}

/** An admin starts a committee. One of its members loses all devices, and comes back as a newcomer. */
function* comingBack(club: Club, random: Random): Events {
  const voters = new Set(club.active.filter(isVoter).map(({ owner }) => owner));
  const admin = random.pick(club.active.filter(({ owner }) => owner.isAdmin));
  const others = club.active.filter(({ owner }) => owner !== admin.owner);
  const lost = others.find(({ owner }) => !voters.has(owner));
  const heir = NAMES[club.people.size];
  if (lost === undefined || heir === undefined) return;
  const [device, who] = [admin.name, lost.owner.name];
  yield { kind: 'pick', on: lost.name, option: random.between(1, 2) };
  for (const name of new Set([who, random.pick(others).owner.name]))
    yield { kind: 'add', device, people: [name] };
  yield { kind: 'chat', on: device, who };
  yield { kind: 'invite', on: device };
  yield { kind: 'join', on: `${heir}.phone` };
  yield SETTLE;
  if (club.violations.size > 0) return;
  for (const { name, owner } of others)
    if (owner === lost.owner) yield { kind: 'lose', device: name };
  if (random.chance(0.3)) yield* fault(club, random);
  yield { kind: 'bring-back', device, who, heir };
  if (random.chance(0.3)) yield* fault(club, random);
  yield SETTLE;
}

/** The club's laptops hear of an admin's yes, and move to networks of their own. */
function* goingHome(club: Club, random: Random): Events {
  const laptops = usable(club).filter(({ kind }) => kind === 'laptop');
  if (laptops.length === 0) return;
  yield { kind: 'say-yes', on: random.pick(club.active.filter(({ owner }) => owner.isAdmin)).name };
  for (const { name } of laptops) {
    yield { kind: 'carry', device: name, to: random.pick(['home', 'hotel'] as const) };
    yield everyday(club, random);
  }
  yield SETTLE;
}

/** An applicant asks with a link, amid faults, and the admins answer as they like. */
function* asking(club: Club, random: Random): Events {
  const admins = usable(club).filter(({ owner }) => owner.isAdmin);
  const who = NAMES[club.people.size];
  if (who === undefined || admins.length === 0) return;
  yield { kind: 'invite', on: random.pick(admins).name, asks: true };
  yield { kind: 'ask', on: `${who}.phone` };
  if (random.chance(0.5)) yield* fault(club, random);
  yield SETTLE;
  if (random.chance(0.3)) yield* blackout(club, random);
  for (const { name: on } of admins)
    yield { kind: 'answer', on, who, isAccepted: random.chance(0.6) };
  if (random.chance(0.5)) yield { kind: 'revoke', on: random.pick(admins).name };
  yield SETTLE;
}

function usable(club: Club): readonly Device[] {
  return club.active.filter(({ screen }) => screen?.phase.kind === 'open');
}

/** Now and then a laptop is open meanwhile. */
function everyday(club: Club, random: Random, devices = usable(club)): Action {
  const device = random.pick(devices);
  const laptop = usable(club).find((other) => other.kind === 'laptop' && other !== device);
  const action = everydayAction(club, random, device);
  return laptop !== undefined && random.chance(0.3) ? { ...action, beside: [laptop.name] } : action;
}

/** Leaves a relay up, since a dialog may need one. */
function* fault(club: Club, random: Random): Events {
  if (random.chance(0.5)) {
    const after = random.pick(['start', 'write'] as const);
    const ms = random.between(1, random.pick([10, 100, 2_000]));
    yield { kind: 'crash', device: random.pick(usable(club)).name, after, ms };
  } else if (club.server === null) {
    yield { kind: 'relay', index: 0, does: random.pick(['stop', 'lose-mail'] as const) };
  } else {
    yield { kind: 'server', does: 'crash' };
    yield { kind: 'server', does: 'start' };
  }
}

/** No relay is up for days. */
function* blackout(club: Club, random: Random): Events {
  if (club.server === null)
    for (const index of [0, 1] as const) yield { kind: 'relay', index, does: 'stop' };
  else yield { kind: 'server', does: random.pick(['stop', 'crash'] as const) };
  yield everyday(club, random);
  yield { kind: 'pass', days: random.between(1, 5) };
}

function* lostMail({ club, device }: Draw): Events {
  if (club.server !== null) return;
  yield { kind: 'write', on: device.name };
  for (const index of [0, 1] as const) yield { kind: 'relay', index, does: 'lose-mail' };
}

function everydayAction(club: Club, random: Random, { name: on, owner, screen }: Device): Action {
  const hasEvent = textsOf(screen).some(({ id }) => id === club.list);
  // A new admin's device may not have heard of the appointment yet.
  const isAdmin =
    owner.isAdmin && screen !== null && namesOf(screen, 'admins').includes(owner.name);
  if (isAdmin && hasEvent && random.chance(0.3)) return { kind: 'move-event', on };
  const kind = random.pick([
    'write',
    'write',
    'pick',
    'pick',
    'delete',
    'send-file',
    'set-picture',
  ] as const);
  if (kind === 'set-picture') return { kind, on, of: random.chance(0.7) ? 'self' : 'group' };
  return kind === 'pick' ? { kind, on, option: random.between(1, 2) } : { kind, on };
}

/** Prefers a voter. */
function drawDevice(club: Club, random: Random): Draw {
  const { active } = club;
  const voters = active.filter(isVoter);
  const device = random.pick(voters.length > 0 && random.chance(0.5) ? voters : active);
  const siblings = active.filter((other) => other.owner === device.owner && other !== device);
  const others = active.filter(({ owner }) => owner !== device.owner);
  return { club, random, device, siblings, others };
}

/** A kind yields no event if it doesn't fit the club. */
function* lifeEvent(club: Club, random: Random): Events {
  const kinds = [absence, departure, loss, loss, removal, promotion, dismissal, recoveryFile];
  kinds.push(lostMail, oldCopy, oldCopy, restoredServer, restoredServer);
  if (club.devices.size < DEVICES_MAX) kinds.push(newcomer, newcomer, newDevice, newDevice, guest);
  for (let hasHappened = false; !hasHappened;) {
    for (const event of random.pick(kinds)(drawDevice(club, random))) {
      hasHappened = true;
      yield event;
    }
  }
}

function canSpare({ others }: Draw): boolean {
  return new Set(others.map(({ owner }) => owner)).size >= 2;
}

function nextDeviceName({ club, device }: Draw, kind: Device['kind']): DeviceName {
  return `${device.owner.name}.${kind}${club.devices.size + 1}`;
}

function* newcomer({ club, device }: Draw): Events {
  if (club.inviter === null) yield { kind: 'invite', on: device.name };
  yield { kind: 'join', on: `${NAMES[club.people.size]}.phone` };
}

function* guest({ club, device }: Draw): Events {
  if (device.kind !== 'laptop') return;
  const laptop: DeviceName = `${NAMES[club.people.size]}.laptop`;
  yield { kind: 'invite', on: device.name };
  yield { kind: 'join', on: laptop, meets: device.name };
  yield { kind: 'lose', device: laptop };
}

function* newDevice(draw: Draw): Events {
  const { device, random } = draw;
  const kind = random.chance(0.6) ? device.kind : 'phone';
  const added = nextDeviceName(draw, kind);
  yield { kind: 'link', on: device.name, device: added };
  if (kind === 'phone' && random.chance(0.3)) return;
  if (random.chance(0.5)) yield SETTLE;
  yield kind === 'laptop' || random.chance(0.5)
    ? { kind: 'retire-self', on: device.name, device: added }
    : { kind: 'retire', on: added, device: device.name };
}

function* departure(draw: Draw): Events {
  const { club, device, others, random } = draw;
  if (!canSpare(draw)) return;
  const successor = random.pick(others).owner.name;
  const admins = [...club.people.values()].filter(
    ({ isAdmin, standing }) => isAdmin && standing === 'member',
  );
  // The dialog can't know that the other admins have lost their devices. A server is an admin too.
  if ((admins.length > 1 || club.server !== null) && !others.some(({ owner }) => owner.isAdmin))
    yield { kind: 'make-admin', on: device.name, who: successor };
  yield { kind: 'leave', on: device.name, successor };
}

function* loss(draw: Draw): Events {
  const { club, device, others, random, siblings } = draw;
  const [sibling] = siblings;
  const canRecover = device.owner.recoveryFile !== null && club.devices.size < DEVICES_MAX;
  const hasOtherAdmin = others.some(({ owner }) => owner.isAdmin);
  // On a server it is the operator who replaces the last admin.
  const canGoOn = canSpare(draw) && (hasOtherAdmin || club.server === null);
  if (sibling === undefined && !canRecover && !canGoOn) return;
  yield { kind: 'lose', device: device.name };
  if (sibling !== undefined) {
    if (random.chance(0.7)) yield { kind: 'retire', on: sibling.name, device: device.name };
  } else if (canRecover) {
    if (canGoOn && hasOtherAdmin && random.chance(0.5)) yield SETTLE;
    yield { kind: 'recover', on: nextDeviceName(draw, device.kind) };
  }
}

/** A member's only phone lies in a drawer during another life event. */
function* absence(draw: Draw): Events {
  const { club, device, random, siblings } = draw;
  if (device.owner.isAdmin || isVoter(device) || siblings.length > 0 || !canSpare(draw)) return;
  yield { kind: 'lose', device: device.name };
  yield* lifeEvent(club, random);
  yield SETTLE;
  yield { kind: 'pass', days: random.pick([1, 20, 50]) };
  yield { kind: 'find', device: device.name };
}

function* removal(draw: Draw): Events {
  const { device, others, siblings } = draw;
  const admin = others.find(({ owner }) => owner.isAdmin);
  if (
    admin === undefined ||
    device.owner.isAdmin ||
    !canSpare(draw) ||
    [device, ...siblings].some(isVoter)
  )
    return;
  yield { kind: 'remove', on: admin.name, who: device.owner.name };
  yield { kind: 'write', on: device.name };
}

function* promotion({ device, others }: Draw): Events {
  const admin = others.find(({ owner }) => owner.isAdmin);
  if (admin !== undefined && !device.owner.isAdmin)
    yield { kind: 'make-admin', on: admin.name, who: device.owner.name };
}

function* dismissal({ device, others }: Draw): Events {
  const admin = others.find(({ owner }) => owner.isAdmin && owner.appointedBy === device.owner);
  if (admin !== undefined && device.owner.isAdmin)
    yield { kind: 'dismiss', on: device.name, who: admin.owner.name };
}

function* recoveryFile({ device }: Draw): Events {
  yield { kind: 'save-recovery-file', on: device.name };
}

/** Only some of the devices are opened, so they end up knowing different things. */
function* someDays(
  { club, random }: Draw,
  devices: readonly Device[],
  days: readonly number[],
): Events {
  yield everyday(club, random, devices);
  for (let left = random.below(4); left > 0; left--)
    yield { kind: random.pick(['visit', 'write'] as const), on: random.pick(usable(club)).name };
  if (random.chance(0.3)) yield* fault(club, random);
  yield { kind: 'pass', days: random.pick(days) };
}

function* oldCopy(draw: Draw): Events {
  const { device, others, random } = draw;
  if (device.kind !== 'laptop') return;
  const isBackup = random.chance(0.7);
  yield { kind: isBackup ? 'back-up' : 'copy-folder', device: device.name };
  yield* someDays(draw, others, [0, 2, 20, 90]);
  yield { kind: isBackup ? 'restore-backup' : 'restore-folder', device: device.name };
  yield { kind: 'write', on: device.name };
  yield* someDays(draw, others, [0, 2]);
}

function* restoredServer(draw: Draw): Events {
  const { club } = draw;
  if (club.server === null) return;
  yield { kind: 'server', does: 'back-up' };
  yield* someDays(draw, usable(club), [0, 2, 20, 90]);
  yield { kind: 'server', does: 'restore' };
  yield* someDays(draw, usable(club), [0, 2]);
}
