/** Moves the club to a fresh server under the same name, as docs/server.md says. */
import { selectedGroup } from '../../renderer/store/selectors.ts';
import type { GroupCard } from '../../shared/ipc/contract.ts';
import { relayUrlsOf } from '../../shared/mailbox/availability.ts';
import { must } from '../../shared/util/assert.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { act } from './actions.ts';
import type { Club, Device } from './club.ts';
import { RELAYS, SERVER_ORIGIN, SERVER_RELAY } from './services.ts';
import { closeAll, open, stay, waitFor } from './visits.ts';

function cardAt({ screen }: Device): GroupCard {
  return must(screen && selectedGroup(screen.app), 'the club is open');
}

async function beginMove(club: Club, admin: Device): Promise<void> {
  const server = must(club.server, 'the club has a server');
  // Read by `isServedGroup`.
  Object.assign(globalThis, { location: new URL(SERVER_ORIGIN) });
  club.failedRelays.add(SERVER_RELAY);
  for (const { dueAt } of club.texts) dueAt.clear();
  await server.startAfresh();
  const app = open(admin);
  await stay(club);
  const commitAt = ({ screen }: Device): number => screen?.status?.commit ?? 0;
  for (const device of club.active)
    if (commitAt(device) > commitAt(admin)) club.mayAskToFollow.add(device);
  const link = must(server.adminLink, 'it has printed a link');
  const begun = await app.ask('moveClub', { club: cardAt(admin).ref, link });
  if (!begun.ok) throw new Error(begun.error.message);
}

export async function failMove(
  club: Club,
  admin: Device,
  reaction: 'waits' | 'chooses-relays',
): Promise<void> {
  const server = must(club.server, 'the club has a server');
  await beginMove(club, admin);
  await server.kill();
  await stay(club, 20);
  if (reaction === 'waits') {
    await closeAll(club);
    await club.pass(8 * DAY_MS);
    open(admin);
    await stay(club, 150);
    await closeAll(club);
    await server.start();
    open(admin);
    await stay(club);
    if (cardAt(admin).clubMove !== 'refused') club.report('moving: the move has not been given up');
  } else {
    await open(admin).ask('chooseRelays', {
      group: cardAt(admin).ref,
      customUrls: RELAYS.join(' '),
    });
    await stay(club, 20);
    if (relayUrlsOf(admin.screen?.status).join() !== RELAYS.join())
      club.report('moving: the admin’s relays are overwritten');
    if (cardAt(admin).clubMove !== undefined) club.report('moving: the move goes on');
  }
  await closeAll(club);
}

export async function moveClub(club: Club, admin: Device): Promise<void> {
  await beginMove(club, admin);
  await waitFor(club, 'the move', () => cardAt(admin).clubMove === undefined);
  await closeAll(club);
  await act(club, { kind: 'invite', on: admin.name });
  const inviteLink = must(club.inviteLink, 'the admin has invited');
  for (const laptop of club.active.filter(({ kind }) => kind === 'laptop')) {
    const form = {
      id: null,
      name: laptop.owner.name,
      host: laptop.host,
      port: 0,
      seed: '',
      code: '',
    };
    await open(laptop).ask('joinGroup', { ...form, inviteLink });
    await stay(club);
    await closeAll(club);
  }
}
