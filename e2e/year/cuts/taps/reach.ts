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

const onLaptop = { worlds: ['laptops'] } as const;

export const REACH_TAPS = {
  anywhere: {
    ...onLaptop,
    by: 'Ada',
    prepare: inOneNetwork,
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
