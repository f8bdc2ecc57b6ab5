/** Taps that change who is in a group, and how they appear there. */
import type { ChatState } from '../../../../renderer/store/chat-state.ts';
import type { PersonInGroup } from '../../../../shared/ipc/people.ts';
import type { InviteView } from '../../../../shared/model.ts';
import { must } from '../../../../shared/util/assert.ts';
import { isOwing, type Tap, WORLDS } from '../tap.ts';
import type { Visit } from '../visit.ts';
import type { Scene } from '../worlds.ts';
import {
  evaJoins,
  foundCommittee,
  hasTick,
  inClub,
  joinForm,
  picture,
  TEXT,
  withCommittee,
} from './steps.ts';

/** Ben must read none of it once he is out. */
function cleoWrites(...groups: readonly string[]): NonNullable<Tap['probe']> {
  return (scene) =>
    scene.visit('Cleo', async (visit) => {
      for (const name of groups) await visit.write(`secret of ${name}`, name);
    });
}

async function placesOfBen(visit: Visit): Promise<readonly PersonInGroup[]> {
  const standings = await visit.ask('getStandings', await visit.member('Ben'));
  return standings.map(({ group, who }) => ({ group, who }));
}

function withBenInvited(scene: Scene): Promise<unknown> {
  return foundCommittee(scene, 'Ben');
}

async function withChat(scene: Scene): Promise<void> {
  await scene.visit('Ben', async (visit) =>
    visit.ask('openDirectChat', await visit.member('Cleo')),
  );
  await scene.visit('Cleo', async (visit) =>
    visit.ask('openDirectChat', await visit.member('Ben')),
  );
  for (const name of ['Ben', 'Cleo', 'Ben']) await scene.visit(name, () => Promise.resolve());
}

async function withCleoBlocked(scene: Scene): Promise<void> {
  await scene.visit('Ben', async (visit) => visit.ask('block', await visit.member('Cleo')));
  await scene.visit('Cleo', async (visit) =>
    visit.ask('openDirectChat', await visit.member('Ben')),
  );
}

function isRequestPosted(screen: ChatState): boolean {
  const { phase } = screen;
  if (isOwing(screen)) return false;
  return (
    phase.kind === 'open' ||
    (phase.kind === 'joining' && phase.approval === 'recorded') ||
    (phase.kind === 'joining' && ['checking', 'posted'].includes(phase.mail ?? ''))
  );
}

/** From now on the club's link asks. */
function withAskingLink(scene: Scene): Promise<unknown> {
  scene.device('Eva');
  return scene.visit('Ada', async (visit) => {
    const made = await visit.ask(
      'makeInvite',
      await inClub({ until: 0, uses: 50, asks: true })(visit),
    );
    scene.club.inviteLink = made.link;
  });
}

async function adaSeesEva(scene: Scene): Promise<void> {
  await withAskingLink(scene);
  await evaJoins(scene);
  await scene.settle();
}

function answerEva(isAccepted: boolean): Tap {
  return {
    by: 'Ada',
    worlds: ['phones', 'browser', 'server'],
    prepare: adaSeesEva,
    request: 'answerApplicants',
    async args(visit) {
      const group = await visit.group();
      const card = (await visit.ask('getApp', {})).groups.find(({ ref }) => ref === group);
      return { group, applicants: (card?.applicants ?? []).map(({ key }) => key), isAccepted };
    },
  };
}

const inBothGroups = { by: 'Ada', prepare: withCommittee, probe: cleoWrites('Club', 'Committee') };
const waiting = { by: 'Eva', prepare: evaJoins, hasNoFile: true } as const;

export const PEOPLE_TAPS = {
  invite: {
    by: 'Ada',
    worlds: ['phones', 'browser', 'server'],
    request: 'makeInvite',
    args: inClub({ until: 0, uses: 1 }),
    probe: async (scene, answer) =>
      answer !== undefined && evaJoins(scene, (answer as InviteView).link),
  },
  'revoke-invite': {
    by: 'Ada',
    request: 'revokeInvite',
    async args(visit) {
      const group = await visit.group();
      const invites = (await visit.ask('getInvites', { group })) ?? [];
      return {
        group,
        inviteKey: must(
          invites.findLast(({ link }) => link !== null),
          'Ada has invited',
        ).key,
      };
    },
  },
  join: {
    by: 'Eva',
    hasNoFile: true,
    worlds: ['phones', 'browser'],
    prepare: (scene) => Promise.resolve(scene.device('Eva')),
    request: 'joinGroup',
    args: (visit) => joinForm(visit, visit.club.inviteLink),
    looksDone: isRequestPosted,
  },
  greet: {
    ...waiting,
    request: 'queueEarlyMessage',
    isTyped: true,
    args: async (visit) => ({ group: await visit.selected(), text: TEXT }),
  },
  'delete-greeting': {
    ...waiting,
    request: 'deleteEarlyMessage',
    async args(visit) {
      const group = await visit.selected();
      // It is too long to go with the join request.
      await visit.ask('queueEarlyMessage', { group, text: 'la'.repeat(20_000) });
      return { group, index: 0 };
    },
  },
  'cancel-join': {
    ...waiting,
    request: 'cancelJoin',
    args: async (visit) => ({ group: await visit.selected() }),
  },
  'let-in': {
    by: 'Ada',
    worlds: ['phones', 'browser'],
    prepare: evaJoins,
    request: null,
    looksDone: () => false,
    witnesses: ['Eva'],
  },
  ask: {
    by: 'Eva',
    hasNoFile: true,
    worlds: ['phones', 'server'],
    prepare: withAskingLink,
    request: 'joinGroup',
    args: (visit) => joinForm(visit, visit.club.inviteLink),
    looksDone: isRequestPosted,
  },
  approve: answerEva(true),
  decline: answerEva(false),
  found: {
    by: 'Ada',
    worlds: ['phones', 'browser'],
    request: 'startGroupWith',
    args: async (visit) => ({
      groupName: 'Committee',
      people: [await visit.member('Ben'), await visit.member('Cleo')],
    }),
  },
  'start-anew': {
    ringsTwice: true,
    by: 'Ben',
    request: 'startGroupWith',
    args: async (visit) => ({
      groupName: 'Committee',
      people: [await visit.member('Cleo')],
      succeeds: await visit.group(),
    }),
  },
  add: {
    by: 'Ada',
    prepare: withBenInvited,
    request: 'addPeople',
    args: async (visit) => ({
      group: await visit.group('Committee'),
      people: [await visit.member('Cleo')],
    }),
  },
  withdraw: {
    by: 'Ada',
    prepare: withBenInvited,
    request: 'withdrawInvitation',
    args: async (visit) => ({
      id: must((await visit.ask('getApp', {})).people?.sent[0], 'Ben is invited').id,
    }),
  },
  'accept-group': {
    by: 'Ben',
    prepare: withBenInvited,
    request: 'answerGroupInvitation',
    args: async (visit) => ({
      id: must((await visit.ask('getApp', {})).people?.invitations[0], 'Ben is invited').id,
      answer: 'accept',
    }),
  },
  'open-chat': {
    by: 'Ben',
    worlds: ['phones', 'browser'],
    request: 'openDirectChat',
    args: (visit) => visit.member('Cleo'),
  },
  'first-text': {
    by: 'Ben',
    worlds: ['phones', 'browser'],
    request: 'writeToPerson',
    args: async (visit) => ({ ...(await visit.member('Cleo')), text: TEXT, isDraft: false }),
  },
  'private-text': {
    by: 'Ben',
    worlds: ['phones', 'browser'],
    request: 'sendText',
    async args(visit) {
      await visit.ask('openDirectChat', await visit.member('Cleo'));
      return { group: await visit.selected(), text: TEXT, replyTo: null };
    },
    looksDone: hasTick,
  },
  'accept-chat': {
    by: 'Cleo',
    prepare: (scene) =>
      scene.visit('Ben', async (visit) => visit.ask('openDirectChat', await visit.member('Cleo'))),
    request: 'answerChatInvitation',
    args: async (visit) => ({
      chat: must((await visit.ask('getApp', {})).direct?.invitations[0], 'Cleo is invited').chat,
      answer: 'accept',
    }),
  },
  block: {
    by: 'Ben',
    worlds: ['phones', 'browser'],
    prepare: withChat,
    request: 'block',
    args: (visit) => visit.member('Cleo'),
  },
  unblock: {
    by: 'Ben',
    prepare: withCleoBlocked,
    request: 'unblock',
    args: (visit) => visit.member('Cleo'),
  },
  name: {
    by: 'Ben',
    prepare: withCommittee,
    request: 'setProfileName',
    args: () => ({ name: 'Benno' }),
  },
  'name-in-group': { by: 'Ben', request: 'setNameInGroup', args: inClub({ name: 'Cox' }) },
  'profile-picture': {
    by: 'Ben',
    request: 'setProfilePicture',
    args: () => ({ bytes: picture() }),
  },
  'make-admin': {
    by: 'Ada',
    request: 'setAdmin',
    args: async (visit) => ({ ...(await visit.member('Ben')), isAdmin: true }),
  },
  'forbid-browsers': {
    by: 'Ada',
    worlds: ['laptops'],
    request: 'allowBrowsers',
    args: inClub({ isAllowed: false }),
  },
  'restrict-invites': {
    by: 'Ada',
    worlds: ['laptops'],
    request: 'restrictInvites',
    args: inClub({ isOn: true }),
  },
  remove: {
    by: 'Ada',
    worlds: WORLDS,
    request: 'removeMember',
    args: (visit) => visit.member('Ben'),
    probe: cleoWrites('Club'),
  },
  'remove-everywhere': {
    ...inBothGroups,
    request: 'removePeople',
    args: async (visit) => ({ people: await placesOfBen(visit), revokesInvites: true }),
  },
  'lock-out': {
    ...inBothGroups,
    worlds: ['phones', 'browser'],
    request: 'lockOut',
    args: async (visit) => ({ people: await placesOfBen(visit), heir: null, passesRights: false }),
  },
  leave: {
    by: 'Ben',
    worlds: WORLDS,
    request: 'leaveGroup',
    args: inClub({}),
    looksDone: (screen) => screen.app.groups.length === 0 && !isOwing(screen),
  },
} satisfies Record<string, Tap>;
