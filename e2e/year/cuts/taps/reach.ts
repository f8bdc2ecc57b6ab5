/** Taps that change where a group works, and with which servers. */
import { must } from '../../../../shared/util/assert.ts';
import type { Tap } from '../tap.ts';
import type { Scene } from '../worlds.ts';
import { inClub } from './steps.ts';

async function inOneNetwork(scene: Scene): Promise<void> {
  await scene.visit('Ada', async (visit) =>
    visit.ask('setReach', { group: await visit.group(), isAnywhere: false }),
  );
  await scene.settle();
}

/** Dan has joined in one network, so no link has answered for him. */
async function askingDan(scene: Scene): Promise<void> {
  await inOneNetwork(scene);
  const terms = { uses: 1, until: 0 };
  let link: string | null = null;
  await scene.visit('Ada', async (visit) => {
    ({ link } = await visit.ask('makeInvite', { group: await visit.group(), ...terms }));
  });
  await scene.visit('Dan.laptop', async (visit) => {
    const { proposed } = (await visit.ask('getApp', {})).start;
    const inviteLink = must(link, 'Ada has made a link');
    await visit.ask('joinGroup', { ...proposed, name: 'Dan', inviteLink, seed: '', code: '' });
  });
  await scene.visit('Ada', async (visit) =>
    visit.ask('setReach', { group: await visit.group(), isAnywhere: true }),
  );
  await scene.settle();
}

const onLaptop = { worlds: ['laptops'] } as const;

export const REACH_TAPS = {
  anywhere: {
    ...onLaptop,
    by: 'Ada',
    prepare: inOneNetwork,
    // Offline it finds no relay, so the group stays without a mailbox.
    endsMail: true,
    request: 'setReach',
    args: inClub({ isAnywhere: true }),
  },
  'one-network': {
    ...onLaptop,
    by: 'Ada',
    endsMail: true,
    request: 'setReach',
    args: inClub({ isAnywhere: false }),
  },
  'agree-to-servers': {
    ...onLaptop,
    by: 'Dan.laptop',
    prepare: askingDan,
    request: 'allowPublicServers',
    args: inClub({}),
    // The screen promises the others nothing: mail is of no use to a device that is never opened again.
    looksDone: () => false,
  },
  'stay-out': {
    ...onLaptop,
    by: 'Ben',
    endsMail: true,
    request: 'setStaysOut',
    args: inClub({ isOut: true }),
  },
  'opt-out': {
    by: 'Ben',
    endsMail: true,
    request: 'setMailboxOptOut',
    args: inClub({ isOptedOut: true }),
  },
  relays: { by: 'Ada', request: 'chooseRelays', args: inClub({ customUrls: 'wss://relay1.test' }) },
  'mailbox-off': {
    ...onLaptop,
    by: 'Ada',
    endsMail: true,
    request: 'switchMailboxOff',
    args: inClub({}),
  },
  'file-servers': {
    by: 'Ada',
    request: 'chooseFileServers',
    args: inClub({ customUrls: 'https://files1.test' }),
  },
  'file-servers-off': { by: 'Ada', request: 'switchFileServersOff', args: inClub({}) },
  fork: { by: 'Ada', request: 'forkGroup', args: inClub({ how: 'create' }) },
  'move-club': {
    by: 'Ada',
    worlds: ['server'],
    prepare: (scene) => scene.replaceServer(),
    // The new server asks to join like any guest.
    isRungFor: true,
    request: 'moveClub',
    args: async (visit) => ({
      club: await visit.group(),
      link: must(visit.club.server?.adminLink, 'the server has printed a link'),
    }),
    // The card shows the move until it is over.
    looksDone: () => false,
  },
} satisfies Record<string, Tap>;
