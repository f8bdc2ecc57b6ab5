/** Taps in the conversation. */
import type { GroupRef } from '../../../../shared/ipc/contract.ts';
import type { MessageId, TopicId } from '../../../../shared/model.ts';
import { type Tap, WORLDS } from '../tap.ts';
import type { Visit } from '../visit.ts';
import type { Scene } from '../worlds.ts';
import { hasTick, importFile, inClub, picture, TEXT, withCommittee } from './steps.ts';

const LINK = 'https://club.test/plan';
const EVENT = 'Regatta';
const SCHEDULE = { isAllDay: false, start: Date.UTC(2030, 5, 1), end: null, place: 'Boathouse' };
const LIST = { style: 'list', isSingle: false, options: [{ label: 'Car', seats: 1 }] } as const;
const POLL = {
  style: 'poll',
  isSingle: true,
  options: ['Yes', 'No'].map((label) => ({ label, seats: 0 })),
} as const;

/** Ben has written a link, made an event and begun a topic. */
async function withHistory(scene: Scene): Promise<void> {
  await scene.visit('Ben', async (visit) => {
    const group = await visit.group();
    await visit.write(LINK);
    await visit.ask('sendList', { group, ...LIST, text: EVENT, schedule: SCHEDULE });
    await visit.ask('getOrCreateTopic', { group, name: 'Boats' });
  });
  await scene.settle();
}

function about<const Rest extends object>(
  text: string,
  rest: Rest,
): (visit: Visit) => Promise<Rest & { group: GroupRef; message: MessageId }> {
  return async (visit) => ({ ...(await visit.message(text)), ...rest });
}

async function topicAt(visit: Visit): Promise<{ group: GroupRef; topic: TopicId }> {
  const group = await visit.group();
  return { group, topic: await visit.ask('getOrCreateTopic', { group, name: 'Boats' }) };
}

async function newestSeq(visit: Visit): Promise<{ group: GroupRef; seq: number }> {
  const group = await visit.group();
  return { group, seq: (await visit.app.show(group)).conversation.seq };
}

const byAda = { by: 'Ada', prepare: withHistory };
const byBen = { by: 'Ben', prepare: withHistory };
const byCleo = { by: 'Cleo', prepare: withHistory };
/** The screen says nothing of a read receipt, so after a kill it may wait for the next letter. */
const reading = { ...byCleo, looksDone: () => false, isAcceptedWhenDone: true } as const;
const text = {
  by: 'Ben',
  worlds: WORLDS,
  request: 'sendText',
  isTyped: true,
  args: inClub({ text: TEXT, replyTo: null }),
  looksDone: hasTick,
} satisfies Tap;

export const MESSAGE_TAPS = {
  text,
  'voter-text': { ...text, by: 'Ada', worlds: ['phones', 'laptops'] },
  file: {
    by: 'Ben',
    worlds: ['phones', 'browser', 'server'],
    request: 'sendFile',
    args: (visit) => importFile(visit, TEXT),
    looksDone: hasTick,
  },
  'forward-text': {
    by: 'Ben',
    request: 'forwardText',
    args: inClub({ text: TEXT }),
    looksDone: hasTick,
  },
  'forward-file': {
    by: 'Ben',
    prepare: withCommittee,
    request: 'forwardFile',
    async args(visit) {
      const message = await visit.ask('sendFile', await importFile(visit, 'Minutes'));
      return {
        from: await visit.group(),
        message,
        group: await visit.group('Committee'),
        text: TEXT,
      };
    },
  },
  list: {
    by: 'Ben',
    request: 'sendList',
    args: inClub({ ...LIST, text: TEXT }),
    looksDone: hasTick,
  },
  poll: {
    by: 'Ben',
    worlds: ['phones', 'browser'],
    request: 'sendList',
    args: inClub({ ...POLL, text: TEXT }),
    looksDone: hasTick,
  },
  event: {
    by: 'Ben',
    worlds: ['phones', 'browser'],
    request: 'sendList',
    args: inClub({ ...LIST, text: TEXT, schedule: SCHEDULE }),
    looksDone: hasTick,
  },
  edit: { ...byBen, request: 'editMessage', args: about(LINK, { text: TEXT }) },
  preview: {
    ...byBen,
    request: 'addLinkPreview',
    args: about(LINK, {
      preview: { address: LINK, title: 'Plan', site: '', picture: new Uint8Array() },
    }),
  },
  react: { ...byCleo, request: 'react', args: about(LINK, { emoji: '👍', isOn: true }) },
  delete: { ...byBen, request: 'deleteMessage', args: about(LINK, {}) },
  'admin-delete': { ...byAda, request: 'deleteMessage', args: about(LINK, {}) },
  hide: { ...byAda, request: 'hideMessage', args: about(LINK, { isHidden: true }) },
  pick: { ...byCleo, request: 'pick', args: about(EVENT, { option: 1, isOn: true }) },
  'add-option': { ...byBen, request: 'addOption', args: about(EVENT, { label: 'Bus', seats: 8 }) },
  'close-list': { ...byBen, request: 'closeList', args: about(EVENT, {}) },
  'move-event': {
    ...byBen,
    request: 'moveEvent',
    args: about(EVENT, { schedule: { ...SCHEDULE, place: 'Harbour' } }),
  },
  'cancel-event': { ...byBen, request: 'cancelEvent', args: about(EVENT, {}) },
  topic: { ...byBen, request: 'getOrCreateTopic', args: inClub({ name: 'Trips' }) },
  'rename-topic': {
    ...byBen,
    request: 'renameTopic',
    args: async (visit) => ({ ...(await topicAt(visit)), name: 'Oars' }),
  },
  'close-topic': {
    ...byBen,
    request: 'closeTopic',
    args: async (visit) => ({ ...(await topicAt(visit)), isClosed: true }),
  },
  announce: {
    by: 'Ada',
    request: 'reserveForAnnouncements',
    args: topicAt,
  },
  'move-message': {
    ...byBen,
    request: 'moveMessage',
    args: async (visit) => ({ ...(await topicAt(visit)), ...(await visit.message(LINK)) }),
  },
  pin: { ...byBen, request: 'pinMessage', args: about(LINK, { isOn: true }) },
  rename: { ...byAda, request: 'renameGroup', args: inClub({ name: 'Rowers' }) },
  describe: { ...byBen, request: 'setGroupDescription', args: inClub({ text: 'We row' }) },
  'group-picture': {
    ...byBen,
    request: 'setPicture',
    args: async (visit) => ({ group: await visit.group(), of: 'group', bytes: picture() }),
  },
  'restrict-info': { ...byAda, request: 'restrictInfo', args: inClub({ isOn: true }) },
  disappear: { ...byAda, request: 'setLifetime', args: inClub({ seconds: 604_800 }) },
  read: { ...reading, request: 'markRead', args: newestSeq },
  'mark-as-read': { ...reading, request: 'markUnread', args: inClub({ isOn: false }) },
} satisfies Record<string, Tap>;
