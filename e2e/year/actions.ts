/** Carries out an action through the window's requests, and tracks its effect in the club. */
import { stripPicture } from '../../shared/files/strip-metadata.ts';
import { photoOf } from '../../shared/files/testing/photo.ts';
import type { GroupRef } from '../../shared/ipc/contract.ts';
import type { DevicesView } from '../../shared/ipc/devices.ts';
import type { Schedule } from '../../shared/record/schedule.ts';
import { assertNever, must } from '../../shared/util/assert.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import type { Result } from '../../shared/util/result.ts';
import { answer, checkKeptOut, revokeInvite } from './applicants.ts';
import { type Club, type Device, excludedAt } from './club.ts';
import type { Action, Crash } from './events.ts';
import type { App } from './app.ts';
import { advance, drive } from '../host/clock.ts';
import { leave, showsRemoval } from './people.ts';
import { isVoter, textsOf } from './screen.ts';
import {
  close,
  closeAll,
  kill,
  MEETING_SECONDS,
  open,
  stay,
  VISIT_SECONDS,
  waitFor,
} from './visits.ts';

/** A device whose app is open. */
interface Visit {
  readonly club: Club;
  readonly device: Device;
  readonly app: App;
}

export async function act(club: Club, action: Action, seconds = VISIT_SECONDS): Promise<void> {
  const device = club.device(action.on);
  device.pushed.length = 0;
  club.server?.pushed.splice(0);
  for (const name of action.beside ?? []) open(club.device(name));
  const app = open(device);
  await stay(club, seconds);
  if (action.kind !== 'visit' && !showsRemoval(device.screen)) {
    await perform({ club, device, app }, action);
    await stay(club);
  }
  await closeAll(club);
  if (device.owner.standing === 'removed' && device.pushed.length > 0)
    club.report(`removal: ${device.name} still rings`);
  if (action.kind !== 'ring') return;
  const pushed = new Set([...device.pushed, ...(club.server?.pushed ?? [])]);
  for (const { name, owner, pushTarget } of club.active)
    if (owner !== device.owner && pushTarget !== null && !pushed.has(pushTarget.endpoint))
      club.report(`ringing: ${device.name} does not ring ${name}`);
}

export async function crashDuringVisit(
  club: Club,
  { after, device: name, ms }: Crash,
): Promise<void> {
  const device = club.device(name);
  const app = open(device);
  if (after === 'write') {
    await stay(club);
    await write({ app, club, device });
    club.texts.at(-1)?.dueAt.clear();
  }
  await advance(ms);
  await kill(club, device);
}

function perform(visit: Visit, action: Action): Promise<void> {
  const { club } = visit;
  switch (action.kind) {
    case 'visit':
      return Promise.resolve();
    case 'found':
      return found(visit);
    case 'write':
    case 'ring':
      return write(visit);
    case 'say-yes':
      return sayYes(visit);
    case 'write-much':
      return writeMuch(visit);
    case 'delete':
      return deleteText(visit);
    case 'set-timer':
      return setTimer(visit, action.days);
    case 'go-on':
      return goOn(visit);
    case 'send-file':
      return sendFile(visit);
    case 'set-picture':
      return setPicture(visit, action.of);
    case 'pick':
      return pick(visit, action.option);
    case 'move-event':
      return moveEvent(visit);
    case 'invite':
      return invite(visit, action.asks);
    case 'revoke':
      return revokeInvite(visit);
    case 'ask':
      visit.device.owner.standing = 'asking';
      return join(visit, null);
    case 'answer':
      return answer(visit, action.who, action.isAccepted);
    case 'kept-out':
      return Promise.resolve(checkKeptOut(visit, action.approval));
    case 'join':
      return join(visit, action.meets === undefined ? null : club.device(action.meets));
    case 'meet':
      return meet(visit, club.device(action.device));
    case 'link':
      return link(visit, club.device(action.device));
    case 'retire':
      return retire(visit, club.device(action.device));
    case 'retire-self':
      return retireSelf(visit, club.device(action.device));
    case 'make-admin':
      return makeAdmin(visit, action.who);
    case 'dismiss':
      return dismiss(visit, action.who);
    case 'remove':
      return remove(visit, action.who);
    case 'chat':
      return chat(visit, action.who);
    case 'save-recovery-file':
      return saveRecoveryFile(visit);
    case 'recover':
      return recover(visit);
    case 'leave':
      return depart(visit, action.successor);
    default:
      return assertNever(action, 'action');
  }
}

/** Takes a device out of use. */
export function giveUp(club: Club, device: Device, kind: 'planned' | 'lost'): void {
  if (device.stage !== 'gone' && isVoter(device))
    club.vacancy = { kind, owner: device.owner, takenBy: null };
  device.stage = 'gone';
  if (kind === 'lost' && !club.hasActiveAdmin)
    club.vacancy ??= { kind, owner: device.owner, takenBy: null };
}

/** A retirement also ends the device's invites. */
function trackRetirement(club: Club, device: Device): void {
  giveUp(club, device, 'planned');
  if (club.inviter === device) club.inviter = null;
  if (device.owner.recoveryFile?.madeOn === device) device.owner.recoveryFile = null;
}

/** A retirement by another device goes first, because the key may be stolen. It voids the changes that are not final by then. */
export function trackRetirementByOther(club: Club, device: Device): void {
  trackRetirement(club, device);
  device.isRetired = true;
  for (const { author, id, payload } of device.screen?.conversation.pending ?? []) {
    if (author !== device.owner.key) continue;
    club.mayBeVoid.add(id);
    if (payload.kind === 'pick')
      club.picks.set(`${device.owner.name} ${payload.option}`, 'unknown');
    if (payload.kind === 'schedule') club.eventStart = null;
  }
}

export function accepted<Value>(answer: Result<Value, { readonly message: string }>): Value {
  if (answer.ok) return answer.value;
  throw new Error(`refused: ${answer.error.message}`);
}

export function groupOf({ name, screen }: Device): GroupRef {
  return must(screen?.app.selected, `${name} has the club`);
}

function keyOf(club: Club, name: string): string {
  return must(club.person(name).key, `${name} has joined`);
}

async function devicesAt(app: App): Promise<DevicesView> {
  return must((await app.ask('getApp', {})).devices, 'the app lists its devices');
}

function newText({ club, device }: Visit): string {
  const lifetime = device.screen?.status?.lifetime;
  // The checkers search files for a timed text, so it must not be part of a chat's or the committee's text.
  const text = `${lifetime === undefined ? '' : 'timed '}text ${club.texts.length + 1} from ${device.name}`;
  const settled = club.active.filter(({ stage }) => stage === 'settled');
  const dueAt = new Set(device.stage === 'settled' && club.isMailReliable ? settled : []);
  device.owner.wroteAt = Date.now();
  club.texts.push({
    text,
    from: device,
    dueAt,
    secretFrom: excludedAt(club, device),
    wasSent: false,
    at: Date.now(),
    expiresAt: Date.now() + (lifetime ?? Infinity) * 1_000,
    mayBeLost: false,
    deletion: null,
  });
  return text;
}

async function found(visit: Visit): Promise<void> {
  const { app, club, device } = visit;
  const { proposed } = (await app.ask('getApp', {})).start;
  if (club.server === null) {
    accepted(
      await app.ask('startGroup', { ...proposed, name: device.owner.name, groupName: 'Club' }),
    );
  } else {
    club.inviteLink = club.server.adminLink;
    await join(visit, null);
  }
  device.owner.isAdmin = true;
  await stay(club);
  const group = groupOf(device);
  if (club.server === null) accepted(await app.ask('chooseRelays', { group, customUrls: null }));
  const options = [1, 2].map((seats) => ({ label: `Car ${seats}`, seats }));
  const text = newText(visit);
  club.list = accepted(
    await app.ask('sendList', {
      group,
      text,
      style: 'list',
      isSingle: false,
      options,
      schedule: nextSchedule(club),
    }),
  );
}

/** A new time, later than any run lasts. */
function nextSchedule(club: Club): Schedule {
  club.eventStart = Date.now() + 1_000 * DAY_MS;
  return { isAllDay: false, start: club.eventStart, end: null, place: 'Boathouse' };
}

async function moveEvent({ app, club, device }: Visit): Promise<void> {
  const message = must(club.list, 'the club has a list');
  device.owner.wroteAt = Date.now();
  accepted(
    await app.ask('moveEvent', { group: groupOf(device), message, schedule: nextSchedule(club) }),
  );
}

export async function write(visit: Visit): Promise<void> {
  const group = groupOf(visit.device);
  accepted(await visit.app.ask('sendText', { group, text: newText(visit), replyTo: null }));
}

async function deleteText({ app, club, device }: Visit): Promise<void> {
  for (const { content, id: message } of textsOf(device.screen).toReversed()) {
    const written = club.texts.find(({ from, text }) => from === device && text === content.text);
    const isPlain = message !== club.list && !club.files.some(({ text }) => text === content.text);
    if (written?.deletion !== null || !isPlain) continue;
    written.deletion = accepted(
      await app.ask('deleteMessage', { group: groupOf(device), message }),
    );
    written.dueAt.clear();
    return;
  }
}

async function writeMuch({ app, club, device }: Visit): Promise<void> {
  for (let n = 0; n < 2; n++) {
    const text = `${n} ${'la'.repeat(30_000)}`;
    accepted(await app.ask('sendText', { group: groupOf(device), text, replyTo: null }));
  }
  await stay(club);
}

async function sayYes({ app, device }: Visit): Promise<void> {
  accepted(await app.ask('setReach', { group: groupOf(device), isAnywhere: true }));
}

async function setTimer({ app, club, device }: Visit, days: number): Promise<void> {
  club.lifetime = (days * DAY_MS) / 1_000;
  accepted(await app.ask('setLifetime', { group: groupOf(device), seconds: club.lifetime }));
}

async function goOn({ app, club, device }: Visit): Promise<void> {
  for (const other of club.active) club.mayAskToFollow.add(other);
  accepted(await app.ask('forkGroup', { group: groupOf(device), how: 'create' }));
}

/** The file's content is its caption. */
async function sendFile(visit: Visit): Promise<void> {
  const { app, club, device } = visit;
  const [group, text] = [groupOf(device), newText(visit)];
  accepted(await app.ask('beginFileImport', { group, size: text.length }));
  accepted(await app.ask('appendToFileImport', { group, bytes: new TextEncoder().encode(text) }));
  const file = { name: 'minutes.txt', width: 0, height: 0, thumbnail: new Uint8Array() };
  accepted(await app.ask('sendFile', { ...file, media: 'file', group, text, replyTo: null }));
  club.files.push({ text, to: club.active.filter(({ stage }) => stage === 'settled') });
}

async function setPicture({ app, club, device }: Visit, of: 'self' | 'group'): Promise<void> {
  const bytes = must(stripPicture(photoOf(club.pictures.length + 1, 1)), 'it is a JPEG');
  const group = groupOf(device);
  // The profile would not say which record has the picture.
  const { info } = must(app.peerOf(group), 'the club is open');
  const message = accepted(
    await (of === 'self'
      ? drive(info.setPicture({ of, bytes }))
      : app.ask('setPicture', { group, of, bytes })),
  );
  club.pictures.push({ message, bytes, by: device.owner, of: of === 'self' ? device.owner : null });
}

async function pick({ app, club, device }: Visit, option: number): Promise<void> {
  const seat = `${device.owner.name} ${option}`;
  const isOn = club.picks.get(seat) !== true;
  const message = must(club.list, 'the club has a list');
  accepted(await app.ask('pick', { group: groupOf(device), message, option, isOn }));
  club.picks.set(seat, isOn);
  club.waitingSince.delete(seat);
}

async function invite({ app, club, device }: Visit, asks = false): Promise<void> {
  const made = accepted(
    await app.ask('makeInvite', { group: groupOf(device), until: 0, uses: 50, asks }),
  );
  club.inviteLink = made.link;
  club.inviter = device;
}

async function join(visit: Visit, host: Device | null): Promise<void> {
  const { app, club, device } = visit;
  if (host !== null) {
    open(host);
    await stay(club);
  }
  const profile = { ...(await app.ask('getApp', {})).start.proposed, name: device.owner.name };
  const inviteLink = must(club.inviteLink, 'the club has an invite');
  accepted(await app.ask('joinGroup', { ...profile, inviteLink, seed: '', code: '' }));
  if (host === null) return;
  await meet(visit, host);
  const laptops = club.active.filter(({ kind }) => kind === 'laptop');
  if (isVoter(device) && 2 * laptops.length < new Set(club.active.map(({ owner }) => owner)).size)
    club.report(`votes: the guest's ${device.name} has a vote in a club of phones`);
}

async function meet({ club }: Visit, other: Device): Promise<void> {
  open(other);
  await stay(club, MEETING_SECONDS);
  await close(club, other);
}

async function link({ app, club }: Visit, added: Device): Promise<void> {
  await app.ask('createPairingLink', { medium: added.kind === 'phone' ? 'site' : 'computer' });
  const offer = await waitFor(club, 'a pairing link', async () => {
    const { initiator } = await devicesAt(app);
    return initiator?.kind === 'waiting' && initiator.link;
  });
  accepted(await open(added).ask('beginLinking', { link: offer }));
  await open(added).ask('acceptLinking', { name: added.name });
  const number = await waitFor(club, 'the pairing number', async () => {
    const { responder } = await devicesAt(open(added));
    return responder?.kind === 'waiting' && (responder.number ?? false);
  });
  await app.ask('confirmDevice', { number });
  await waitFor(
    club,
    'the end of linking',
    async () => (await devicesAt(app)).initiator?.kind === 'linked',
  );
  await app.ask('endLinking', {});
  await waitFor(club, `the club on ${added.name}`, () => added.screen?.phase.kind === 'open');
}

async function retire({ app, club }: Visit, old: Device): Promise<void> {
  const listed = (await devicesAt(app)).list.find(({ name }) => name === old.name);
  const { id } = must(listed, `My devices lists ${old.name}`);
  trackRetirementByOther(club, old);
  accepted(await app.ask('retireDevices', { ids: [id] }));
}

async function retireSelf({ app, club, device }: Visit, replacement: Device): Promise<void> {
  open(replacement);
  trackRetirement(club, device);
  await app.ask('retireSelf', { isOn: true });
  await waitFor(club, `${device.name} to retire`, () => device.screen === null);
}

async function makeAdmin({ app, club, device }: Visit, name: string): Promise<void> {
  accepted(
    await app.ask('setAdmin', { group: groupOf(device), who: keyOf(club, name), isAdmin: true }),
  );
  club.person(name).isAdmin = true;
  club.person(name).appointedBy = device.owner;
}

async function dismiss({ app, club, device }: Visit, name: string): Promise<void> {
  accepted(
    await app.ask('setAdmin', { group: groupOf(device), who: keyOf(club, name), isAdmin: false }),
  );
  club.person(name).isAdmin = false;
  // A dismissal may overtake a move.
  if (
    device.screen?.conversation.pending.some(({ payload }) => payload.kind === 'schedule') === true
  )
    club.eventStart = null;
}

async function remove({ app, club, device }: Visit, name: string): Promise<void> {
  accepted(await app.ask('removeMember', { group: groupOf(device), who: keyOf(club, name) }));
  club.person(name).standing = 'removed';
  club.inviter = null;
}

async function chat({ app, club, device }: Visit, name: string): Promise<void> {
  accepted(await app.ask('openDirectChat', { group: groupOf(device), who: keyOf(club, name) }));
  const group = must((await app.ask('getApp', {})).selected, 'the chat is selected');
  await stay(club);
  const text = `private text ${club.directTexts.length + 1} from ${device.name}`;
  if ((await app.show(group)).phase.kind === 'joining')
    await app.ask('queueEarlyMessage', { group, text });
  else accepted(await app.ask('sendText', { group, text, replyTo: null }));
  club.chats.push([device.owner, club.person(name)]);
  club.directTexts.push({ text, to: club.active.filter(({ owner }) => owner.name === name) });
}

async function saveRecoveryFile({ app, device }: Visit): Promise<void> {
  device.owner.recoveryFile = {
    ...accepted(await app.ask('makeRecoveryFile', {})),
    madeOn: device,
  };
  await app.ask('finishRecoveryFile', { wasSaved: true });
}

async function recover({ app, club, device }: Visit): Promise<void> {
  const { text, words } = must(device.owner.recoveryFile, 'there is a recovery file');
  const file = new TextEncoder().encode(text);
  accepted(await app.ask('restoreFromFile', { file, words: words.join(' '), retiresOthers: true }));
  for (const other of club.devices.values())
    if (other.owner === device.owner && other !== device) trackRetirementByOther(club, other);
}

/** The person's other devices are opened once more, and leave too. */
async function depart({ club, device }: Visit, successor: string): Promise<void> {
  const own = club.active.filter(({ owner }) => owner === device.owner);
  for (const each of own) giveUp(club, each, 'planned');
  device.owner.standing = 'left';
  if (club.inviter?.owner === device.owner) club.inviter = null;
  await leave(device, groupOf(device), club.person(successor));
  for (const each of new Set([device, ...own])) {
    open(each);
    await waitFor(club, `${each.name} to leave`, () => each.screen === null);
    await stay(club);
    await closeAll(club);
  }
}
