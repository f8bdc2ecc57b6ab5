/** The taps that are cut. */
import type { ChatState } from '../../../renderer/store/chat-state.ts';
import { deliveryOf } from '../../../renderer/store/conversation/delivery.ts';
import { must } from '../../../shared/util/assert.ts';
import { type Tap, WORLDS, type World } from './tap.ts';
import type { Scene } from './worlds.ts';
import { isText, rowAt, totalRowCount } from '../../../renderer/store/conversation/rows.ts';

const TEXT = 'Training is off';

function hasTick(screen: ChatState): boolean {
  const row = rowAt(screen.conversation, totalRowCount(screen.conversation));
  if (row.kind === 'placeholder' || !isText(row) || row.content.text !== TEXT) return false;
  const kind = deliveryOf(screen, row)?.kind;
  return kind === 'sent' || kind === 'delivered' || kind === 'read';
}

function cleoWrites(scene: Scene, ...groups: readonly string[]): Promise<unknown> {
  return scene.visit('Cleo', async (visit) => {
    for (const name of groups) await visit.write(`secret of ${name}`, name);
  });
}

function evaJoins(scene: Scene, inviteLink: string): Promise<unknown> {
  return scene.visit('Eva', async (visit) => {
    const profile = { ...(await visit.ask('getApp', {})).start.proposed, name: 'Eva' };
    await visit.ask('joinGroup', { ...profile, inviteLink, seed: '', code: '' });
  });
}

async function withCommittee(scene: Scene): Promise<void> {
  await scene.visit('Ada', async (visit) => {
    const people = [await visit.member('Ben'), await visit.member('Cleo')];
    await visit.ask('startGroupWith', { groupName: 'Committee', people });
  });
  await scene.settle();
}

const text: Tap = {
  by: 'Ben',
  worlds: WORLDS,
  request: 'sendText',
  args: async (visit) => ({ group: await visit.group(), text: TEXT, replyTo: null }),
  looksDone: hasTick,
};

export const TAPS = {
  text,
  'voter-text': { ...text, by: 'Ada' },
  file: {
    by: 'Ben',
    request: 'sendFile',
    async args(visit) {
      const [group, bytes] = [await visit.group(), new TextEncoder().encode(TEXT)];
      await visit.ask('beginFileImport', { group, size: bytes.length });
      await visit.ask('appendToFileImport', { group, bytes });
      const file = { name: 'plan.txt', width: 0, height: 0, thumbnail: new Uint8Array() };
      return { ...file, group, text: TEXT, replyTo: null, media: 'file' };
    },
    looksDone: hasTick,
  },
  found: {
    by: 'Ada',
    request: 'startGroupWith',
    args: async (visit) => ({
      groupName: 'Committee',
      people: [await visit.member('Ben'), await visit.member('Cleo')],
    }),
  },
  'lock-out': {
    by: 'Ada',
    prepare: withCommittee,
    request: 'lockOut',
    async args(visit) {
      const standings = await visit.ask('getStandings', await visit.member('Ben'));
      const people = standings.map(({ group, who }) => ({ group, who }));
      return { people, heir: null, passesRights: false };
    },
    probe: (scene) => cleoWrites(scene, 'Club', 'Committee'),
  },
  remove: {
    by: 'Ada',
    request: 'removeMember',
    args: (visit) => visit.member('Ben'),
    probe: (scene) => cleoWrites(scene, 'Club'),
  },
  leave: {
    by: 'Ben',
    request: 'leaveGroup',
    args: async (visit) => ({ group: await visit.group() }),
    looksDone: ({ app }) => app.groups.length === 0 && !('owed' in app),
  },
  invite: {
    by: 'Ada',
    request: 'makeInvite',
    args: async (visit) => ({ group: await visit.group(), until: 0, uses: 1 }),
    probe: async (scene, answer) =>
      answer !== undefined && evaJoins(scene, (answer as { link: string }).link),
  },
  'let-in': {
    by: 'Ada',
    prepare: (scene) => evaJoins(scene, must(scene.club.inviteLink, 'there is an invite')),
    request: null,
    looksDone: () => false,
  },
  'open-chat': { by: 'Ben', request: 'openDirectChat', args: (visit) => visit.member('Cleo') },
  'private-text': {
    by: 'Ben',
    request: 'sendText',
    async args(visit) {
      await visit.ask('openDirectChat', await visit.member('Cleo'));
      return { group: await visit.selected(), text: TEXT, replyTo: null };
    },
    looksDone: hasTick,
  },
} satisfies Record<string, Tap>;

/** A tap in one world. */
export interface Case {
  /** As in `text@server`. */
  readonly name: string;
  readonly tap: Tap;
  readonly world: World;
}

export const CASES: readonly Case[] = Object.entries<Tap>(TAPS).flatMap(([name, tap]) =>
  (tap.worlds ?? ['phones']).map((world) => ({ name: `${name}@${world}`, tap, world })),
);

/** `text` names that tap in all its worlds, `text@server` in one, and `@server` all taps of that world. */
export function casesNamed(wanted: string): readonly Case[] {
  return CASES.filter(({ name, world }) =>
    [name, `@${world}`, name.slice(0, name.indexOf('@'))].includes(wanted),
  );
}
