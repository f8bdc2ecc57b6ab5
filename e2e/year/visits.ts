/** Opens and closes the apps, and looks at their windows meanwhile. */
import type { ChatState } from '../../renderer/store/chat-state.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { GroupRef } from '../../shared/ipc/contract.ts';
import { personKeyOf } from '../../shared/persons.ts';
import { checkAlways, checkVisit } from './checkers.ts';
import { type Club, COMMITTEE, type Device } from './club.ts';
import { App } from './app.ts';
import { advance } from '../host/clock.ts';
import { crash } from '../host/folders.ts';
import { react, warningsOf } from './people.ts';
import { statusLineOf, textsOf } from './screen.ts';

export const VISIT_SECONDS = 5;
/** How long two laptops stay open together. */
export const MEETING_SECONDS = 60;
/** How long a person waits for a dialog to finish. */
const PATIENCE_SECONDS = 120;
/** How long a hidden page still runs. */
const HIDDEN_MS = 500;
const BETWEEN_VISITS_MS = 20 * 60_000;

export function open(device: Device): App {
  return (device.app ??= new App(device));
}

function openDevices(club: Club): readonly Device[] {
  return [...club.devices.values()].filter(({ app }) => app !== null);
}

/** Keeps the open apps on screen. A tap prolongs the visit. */
export async function stay(club: Club, seconds = VISIT_SECONDS): Promise<void> {
  const hasTapped = new Set<Device>();
  for (let left = seconds; left > 0; left--) {
    await advance(1_000);
    // A snapshot is costly, so people look after the first second and then every fifth.
    if (left !== seconds && left % VISIT_SECONDS !== 1) continue;
    await lookAtAll(club);
    for (const device of openDevices(club)) {
      if (hasTapped.has(device) || !(await react(club, device))) continue;
      hasTapped.add(device);
      left += VISIT_SECONDS;
    }
  }
}

/** Stays until `find` has a result. */
export async function waitFor<Found>(
  club: Club,
  what: string,
  find: () => Promise<Found | false> | Found | false,
): Promise<Found> {
  for (let second = 0; second < PATIENCE_SECONDS; second++) {
    const found = await find();
    if (found !== false) return found;
    await stay(club, 1);
  }
  throw new Error(`waited in vain for ${what}`);
}

export async function close(club: Club, device: Device): Promise<void> {
  const { app, name } = device;
  if (app === null) return;
  app.hide();
  await advance(HIDDEN_MS);
  await lookAtAll(club);
  const warnings = device.screen === null ? [] : warningsOf(device.screen);
  club.log(`  ${name}: ${[statusLineOf(device.screen), ...warnings].join(' · ')}`);
  club.report(...checkVisit(club, device));
  if (club.hasRelayUp) {
    device.visitedAt = Date.now();
    device.hasCrashed = false;
    club.restores.trackVisit(device);
  }
  device.app = null;
  await app.close();
}

export function kill(club: Club, device: Device): Promise<void> {
  const app = open(device);
  device.app = null;
  device.hasCrashed = true;
  return crash(device.folder, () => app.kill().then(() => closeAll(club)));
}

export async function closeAll(club: Club): Promise<void> {
  for (const device of openDevices(club)) await close(club, device);
  await club.pass(BETWEEN_VISITS_MS);
}

async function lookAtAll(club: Club): Promise<void> {
  for (const device of openDevices(club)) await look(club, device);
  for (const device of openDevices(club)) club.report(...checkAlways(club, device));
}

/** Accepts all invitations. Reads the chats of two and the committee, then the club. */
async function look(club: Club, device: Device): Promise<void> {
  const app = open(device);
  const { direct, groups, people } = await app.ask('getApp', {});
  for (const { chat } of direct?.invitations ?? [])
    await app.ask('answerChatInvitation', { chat, answer: 'accept' });
  for (const { id } of people?.invitations ?? [])
    await app.ask('answerGroupInvitation', { id, answer: 'accept' });
  const others = groups.filter(({ isDirect, name }) => isDirect !== true && name !== COMMITTEE);
  for (const card of groups) if (!others.includes(card)) await read(device, card.ref);
  // A restored chat of two shows as a nameless join until the partner's next visit.
  const nameless = new Set<string>([t.common.newGroup, t.joining.unnamed]);
  const group = (others.find(({ name }) => !nameless.has(name)) ?? others[0])?.ref;
  device.screen = group === undefined ? null : await read(device, group);
  if (group === undefined || device.screen?.phase.kind !== 'open') return;
  device.key = device.screen.phase.key;
  device.owner.key ??= personKeyOf(device.screen.phase);
  for (const { bytes, message } of club.pictures) {
    if (device.loaded.has(message)) continue;
    const held = await app.ask('readFilePart', { group, message, at: 0, length: bytes.length });
    if (held !== null && Buffer.from(bytes).equals(held)) device.loaded.add(message);
  }
  for (const {
    content: { text },
    id: message,
  } of textsOf(device.screen)) {
    if (device.loaded.has(text) || !club.files.some((file) => file.text === text)) continue;
    const bytes = await app.ask('readFilePart', { group, message, at: 0, length: text.length });
    if (bytes !== null && Buffer.from(text).equals(bytes)) device.loaded.add(text);
    else if ((await app.ask('getFile', { group, message }))?.isWanted === false)
      await app.ask('setDownloadRequested', { group, message, isOn: true });
  }
}

async function read(device: Device, group: GroupRef): Promise<ChatState> {
  const app = open(device);
  const screen = await app.show(group);
  for (const { content } of textsOf(screen)) device.seen.add(content.text);
  if (screen.phase.kind === 'open')
    await app.ask('markRead', { group, seq: screen.conversation.seq });
  return screen;
}
