/** Moves the club to a fresh server under the same name, as docs/server.md says. */
import { selectedGroup } from '../../renderer/store/selectors.ts';
import { must } from '../../shared/util/assert.ts';
import { act } from './actions.ts';
import type { Club, Device } from './club.ts';
import { SERVER_ORIGIN } from './host/file-servers.ts';
import { SERVER_RELAY } from './host/relays.ts';
import { closeAll, open, stay, waitFor } from './visits.ts';

export async function moveClub(club: Club, admin: Device): Promise<void> {
  const server = must(club.server, 'the club has a server');
  // Read by `isServedGroup`.
  Object.assign(globalThis, { location: new URL(SERVER_ORIGIN) });
  club.failedRelays.add(SERVER_RELAY);
  for (const { dueAt } of club.texts) dueAt.clear();
  await server.startAfresh();
  const app = open(admin);
  await stay(club);
  const card = () => must(admin.screen && selectedGroup(admin.screen.app), 'the club is open');
  const commitAt = ({ screen }: Device): number => screen?.status?.commit ?? 0;
  for (const device of club.active)
    if (commitAt(device) > commitAt(admin)) club.mayAskToFollow.add(device);
  const link = must(server.adminLink, 'it has printed a link');
  const begun = await app.ask('moveClub', { club: card().ref, link });
  if (!begun.ok) throw new Error(begun.error.message);
  await waitFor(club, 'the move', () => card().clubMove === undefined);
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
