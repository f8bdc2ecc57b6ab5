/** The checkers. Each yields its violations; people.ts counts the taps. */
import { relative } from 'node:path';
import type { ChatState } from '../../renderer/store/chat-state.ts';
import { deliveryOf } from '../../renderer/store/conversation/delivery.ts';
import { readersOf } from '../../renderer/store/conversation/holders.ts';
import { memberPictureOf } from '../../renderer/store/group-info.ts';
import { authorName } from '../../renderer/store/selectors.ts';
import type { PersonKey } from '../../shared/model.ts';
import { hasTypedIds } from '../../shared/names.ts';
import { personsOf } from '../../shared/persons.ts';
import { seatedIn, waitingListOf } from '../../shared/view/seats.ts';
import { filesWith } from '../files-with.ts';
import type { Club, Device } from './club.ts';
import { showsRemoval, warningsOf } from './people.ts';
import { linesOf, namesOf, rowsOf, seatsOf, statusLineOf, textsOf } from './screen.ts';

type Violations = Generator<string, void>;

/** An open app has this long after an expiry to clear its screen and its files. */
const ERASURE_MS = 10_000;

/** What must hold whenever a window is open. Also tracks the numbers and ticks that it shows. */
export function* checkAlways(club: Club, device: Device): Violations {
  const { name, numbers, screen, seen } = device;
  for (const { secretFrom = [], text } of [...club.texts, ...club.directTexts])
    if (secretFrom.includes(device) && seen.has(text)) yield `removal: ${name} reads “${text}”`;
  if (screen?.phase.kind !== 'open') return;
  if (device.isRepairing) numbers.clear();
  if (screen.status?.diverged === false) device.isRepairing = false;
  const seqs = new Map([...numbers].map(([seq, id]) => [id, seq]));
  for (const { id, seq } of rowsOf(screen)) {
    if (seq === null) continue;
    if ((numbers.get(seq) ?? id) !== id || (seqs.get(id) ?? seq) !== seq)
      yield `numbers: #${seq} has changed on ${name}`;
    numbers.set(seq, id);
  }
  yield* checkTicks(club, device, screen);
  yield* checkNothingReturns(device, screen);
  for (const text of overdueTexts(club))
    if (JSON.stringify(screen).includes(text)) yield `timer: ${name} still shows “${text}”`;
}

/** By the clock of the open devices. */
function overdueTexts({ texts }: Club): readonly string[] {
  return texts.flatMap(({ expiresAt, text }) => (expiresAt + ERASURE_MS <= Date.now() ? text : []));
}

function hasExpired({ texts }: Club, text: string): boolean {
  return texts.some((written) => written.text === text && written.expiresAt <= Date.now());
}

/** A sent file's content is its caption, so the search finds that too. */
function* checkErased(club: Club, { folder, name }: Device): Violations {
  const overdue = overdueTexts(club);
  if (overdue.length === 0) return;
  for (const file of filesWith(folder, ...overdue))
    yield `timer: ${name} has an expired text in ${relative(folder, file)}`;
}

function* checkNothingReturns({ name, shownAsGone }: Device, screen: ChatState): Violations {
  for (const { content, id } of rowsOf(screen)) {
    if (content.kind === 'erased') shownAsGone.add(id);
    if (content.kind === 'text' && shownAsGone.has(id))
      yield `deletion: ${name} shows “${content.text}” again`;
  }
  for (const person of personsOf(screen.status?.members ?? [])) {
    if (person.excluded === true && person.retired !== true) shownAsGone.add(person.key);
    if (person.excluded !== true && shownAsGone.has(person.key))
      yield `removal: ${name} shows ${person.name} as a member again`;
  }
}

function* checkTicks(club: Club, { name, owner }: Device, screen: ChatState): Violations {
  const others = [...club.devices.values()].filter((other) => other.owner !== owner);
  for (const row of textsOf(screen)) {
    const written = club.texts.find(({ text }) => text === row.content.text);
    const tick = deliveryOf(screen, row)?.kind ?? 'sending';
    if (written?.deletion !== null || tick === 'sending' || tick === 'refused') continue;
    written.wasSent = true;
    const holders = others
      .filter(({ seen }) => seen.has(written.text))
      .map((other) => other.owner.key);
    const isHeldUnseen =
      club.server?.held.has(row.id) === true || others.some(({ hasCrashed }) => hasCrashed);
    const isTrue =
      tick === 'sent' ||
      ((holders.length > 0 || isHeldUnseen) &&
        readersOf(screen, row).every((who) => holders.includes(who)));
    if (!isTrue) yield `ticks: ${name} wrongly shows “${written.text}” as ${tick}`;
  }
}

/** What must hold at the end of a visit. */
export function* checkVisit(club: Club, device: Device): Violations {
  const { name, owner, screen, seen } = device;
  yield* checkErased(club, device);
  if (!club.isMailReliable) return;
  const isTold = showsRemoval(screen) || (owner.isLockedOut === true && screen === null);
  if (owner.standing === 'removed' && !isTold) yield `removal: ${name} is not told`;
  if (!club.active.includes(device)) return;
  if (club.vacancy?.takenBy === device && screen?.status?.established !== true)
    yield `taps: the takeover of ${name} has not ended the stall`;
  const fork = club.vacancy?.takenBy?.screen?.status?.groupId;
  if (fork !== undefined && device.stage === 'settled' && screen?.status?.groupId !== fork)
    yield `following: ${name} has not followed within a visit`;
  for (const { dueAt, from, text } of club.texts)
    if (
      dueAt.delete(device) &&
      !seen.has(text) &&
      from.owner.standing !== 'removed' &&
      !hasExpired(club, text)
    )
      yield `withheld: ${name} lacks “${text}” after a visit`;
}

/** What must hold after a few rounds of visits. */
export function* checkSettled(club: Club): Violations {
  let first: { readonly name: string; readonly lines: readonly string[] } | undefined;
  if (!club.hasActiveAdmin) yield 'admins: there is none';
  yield* checkServer(club);
  for (const device of club.active) {
    const { name, screen } = device;
    if (screen?.phase.kind !== 'open' || screen.status === null) {
      yield `admission: ${name} is not in the club: ${screen?.phase.kind ?? 'no group'}`;
      continue;
    }
    if (screen.conversation.pending.length + screen.status.pendingCount > 0)
      yield `pending: ${name} shows ${statusLineOf(screen)}`;
    const lines = linesOf(screen);
    first ??= { name, lines };
    const at = first.lines.findIndex((line, index) => line !== lines[index]);
    if (at >= 0)
      yield `agreement: ${name} shows “${lines[at]}”, ${first.name} “${first.lines[at]}”`;
    for (const warning of warningsOf(screen)) yield `healthy: ${name} warns: ${warning}`;
    if (hasTypedIds(screen.status)) yield `mode: ${name} shows peer ids and elections`;
    if ((screen.status.lifetime ?? 0) !== club.lifetime) yield `timer: ${name} shows the wrong one`;
    yield* checkPeople(club, name, screen);
    yield* checkEvent(club, name, screen);
    yield* checkTexts(club, device);
    yield* checkPictures(club, device, screen);
  }
}

function* checkServer({ active, server }: Club): Violations {
  if (server === null) return;
  const { status } = server;
  if (status?.established !== true || status.stale === true) yield 'server: it gives no numbers';
  for (const { name, screen } of active)
    if ((screen?.status?.commit ?? 0) > (status?.commit ?? 0)) yield `server: it is behind ${name}`;
}

function* checkPeople(club: Club, name: string, screen: ChatState): Violations {
  const members = [...club.people.values()]
    .filter(({ standing }) => standing === 'member')
    .map((person) => person.name);
  const shown = namesOf(screen, 'members').join();
  if (shown !== members.sort().join())
    yield `members: ${name} shows ${shown}, not ${members.join()}`;
  const [admins, seats] = [namesOf(screen, 'admins'), seatsOf(screen)];
  for (const { owner } of club.active) {
    if (admins.includes(owner.name) !== owner.isAdmin)
      yield `admins: ${name} shows ${owner.name} as ${owner.isAdmin ? 'no' : 'an'} admin`;
    for (const [index, names] of seats.entries())
      if ((club.picks.get(`${owner.name} ${index + 1}`) ?? false) === !names.includes(owner.name))
        yield `seats: ${name} lacks a pick of ${owner.name}`;
  }
}

function* checkEvent(club: Club, name: string, screen: ChatState): Violations {
  const list = textsOf(screen).find(({ id }) => id === club.list)?.finalList;
  if (club.eventStart !== null && list?.event?.start !== club.eventStart)
    yield `events: ${name} shows the wrong time`;
  for (const { heir, option, place } of club.inheritedPlaces)
    if (!list?.options[option - 1]?.by.slice(0, place + 1).some((who) => who === heir.key))
      yield `seats: on ${name} the heir of ${heir.name} lacks the place on option ${option}`;
  const notices = rowsOf(screen).flatMap(({ content }) =>
    content.kind === 'seat-notice' ? content : [],
  );
  for (const option of list?.options ?? []) {
    const seatOf = (who: PersonKey): string => `${authorName(screen.status, who)} ${option.number}`;
    for (const who of waitingListOf(option))
      club.waitingSince.set(seatOf(who), screen.conversation.seq);
    for (const who of seatedIn(option)) {
      const since = club.waitingSince.get(seatOf(who));
      if (
        since !== undefined &&
        !notices.some((notice) => notice.who === who && notice.seq > since)
      )
        yield `events: ${name} has no line for the seat of ${seatOf(who)}`;
    }
  }
}

function* checkPictures(club: Club, { loaded, name }: Device, { status }: ChatState): Violations {
  const newest = new Map(club.pictures.map((picture) => [picture.of, picture]));
  for (const { by, message, of } of newest.values()) {
    if (of !== null && of.standing !== 'member') continue;
    const shown = of?.key ? memberPictureOf(status, of.key) : status?.picture;
    // A removal may overtake a picture.
    if (shown?.message !== message && (by.standing === 'removed' || club.mayBeVoid.has(message)))
      continue;
    if (shown?.message !== message || !shown.isDownloaded || !loaded.has(message))
      yield `pictures: ${name} lacks the picture of ${of?.name ?? 'the club'}`;
  }
}

function* checkTexts(club: Club, device: Device): Violations {
  const { loaded, name, screen, seen } = device;
  const shown = textsOf(screen).map(({ content }) => content);
  for (const { deletion, from, mayBeLost, text, wasSent } of club.texts) {
    const count = shown.filter((content) => content.text === text).length;
    // A removal may overtake a text.
    const isOwed = from.owner.standing !== 'removed' && (wasSent || from.stage !== 'gone');
    const least = isOwed && !mayBeLost && deletion === null && !hasExpired(club, text) ? 1 : 0;
    const most = isOwed && deletion !== null && !club.mayBeVoid.has(deletion) ? 0 : 1;
    if (count < least || count > most) yield `texts: ${name} shows “${text}” ${count} times`;
  }
  for (const { mayBeForged, text } of shown)
    if (
      mayBeForged === true &&
      club.texts.find((written) => written.text === text)?.from.stage !== 'gone'
    )
      yield `texts: ${name} shows “${text}” as not signed`;
  for (const { text, to } of club.directTexts)
    if (to.includes(device) && !seen.has(text)) yield `chats: ${name} lacks “${text}”`;
  for (const { text, to } of club.files)
    if (to.includes(device) && !loaded.has(text) && !hasExpired(club, text))
      yield `files: ${name} lacks the file of “${text}”`;
}
