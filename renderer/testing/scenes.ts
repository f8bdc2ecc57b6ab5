/** The scenes of the gallery, also used for screenshots. */
import type { CallsView } from '../../shared/ipc/calls.ts';
import { LIMITATION } from '../../shared/features.ts';
import { t } from '../../shared/i18n/texts.ts';
import { relayUrlOf } from '../../shared/mailbox/club-server.ts';
import {
  type GroupCard,
  type GroupSnapshot,
  type JoiningPhase,
  NOBODY_NEARBY,
} from '../../shared/ipc/contract.ts';
import type { JoinFailureCause, MessageId } from '../../shared/model.ts';
import { PROTOCOL } from '../../shared/protocol-number.ts';
import { ok } from '../../shared/util/result.ts';
import type { RowIndex, Row } from '../../shared/view/row.ts';
import type { ChatState } from '../store/chat-state.ts';
import type { FakeAnswers } from './fake-bridge.ts';
import {
  appWithPeople,
  contact,
  contacts,
  standings,
  statusWithAdmin,
  unconfirmedStatus,
} from './people-samples.ts';
import {
  appView,
  club,
  conversationOf,
  firstView,
  foundedRow,
  groupCard,
  inviteView,
  joinedRow,
  keyOf,
  member,
  openPhase,
  peer,
  protocolRun,
  settings,
  snapshot,
  status,
  textRow,
  waitingMessage,
} from './samples.ts';
import {
  albumRows,
  eventRows,
  fileRows,
  formulaRows,
  planRows,
  pollRows,
  SAMPLE_CSV,
  SAMPLE_SCRIPT,
  seriesRows,
  tableRows,
  taskRows,
  threadOnlyRows,
  threadRows,
} from './sent-things.ts';
import { EMPTY_LISTING } from '../../shared/ipc/overview.ts';
import type { FileState, PeerStatus } from '../../shared/status/peer.ts';

export interface Clicks {
  readonly menuOf?: MessageId;
  readonly names: readonly string[];
}

interface Scene extends Partial<FakeAnswers> {
  /** The open dialog. */
  readonly dialog?: NonNullable<ChatState['dialog']>;
  /**
   * Interactions that complete the scene: a right click on the message `menuOf`, then clicks on the elements with these
   * names.
   */
  readonly clicks?: Clicks;
}

const TALK: readonly (readonly [author: number, text: string])[] = [
  [2, 'Morning! The **staging** cluster is back, see https://status.example.org/incidents/42'],
  [2, 'I left the old one up until noon, in case somebody still needs its logs.'],
  [3, 'Thanks. I need them for about an hour.'],
  [1, 'Same here. Is there anything to do before the switch?'],
  [3, 'Three things:\n\n1. run `npm run check`\n2. stop the importer\n3. tell *everybody* here'],
  [2, '> stop the importer\n\nDone already, it was idle.'],
  [1, 'Then here is the command:\n\n```\nlockstep --id 4 --seed 1:192.168.1.11:6001\n```'],
  [3, 'Works. Lunch at 12:30?'],
  [2, 'Yes.'],
  [
    2,
    'The usual place, or the new one by the river that Chiara talked about last week? It is a little farther, but they have room for eight and we would not have to wait in line for half an hour again.',
  ],
  [1, 'The river.'],
];

/** Text with every kind of markup, and some syntax that is not rendered. */
const TYPED = `def f(x):
    return 2*3*4   # __init__.py

3. three
5. five, which is so long that it needs more than the one line that there is room for in any window, and goes on in a second
1986. What a year
- a bullet with **strong** words

> quoted
> > twice

\`\`\`ts
const a = 1;
\`\`\`
*em* ~~struck~~ \`code\` [label](https://a.example/x) and [b.example](https://a.example/y)`;

/** A deterministic endless conversation. */
export function historyRow(last: RowIndex, end: number): (rowIndex: RowIndex) => Row {
  return (rowIndex) => {
    const writtenAt = end - (last - rowIndex) * 47_000;
    if (rowIndex === 1) return foundedRow({ writtenAt });
    if (rowIndex <= 3) return { ...joinedRow(rowIndex, [rowIndex]), writtenAt };
    const protocolEventsBefore =
      rowIndex === last - 6 ? protocolRun(rowIndex - 1, rowIndex - 1) : null;
    const [author, text] = TALK[rowIndex % TALK.length] ?? [1, ''];
    return textRow(rowIndex, { author: keyOf(author), text, writtenAt, protocolEventsBefore });
  };
}

function talk(last: RowIndex, part: Partial<GroupSnapshot> = {}): Scene {
  const row = historyRow(last, Date.now() - 60_000);
  const from = Math.max(1, last - 199);
  const rows = Array.from({ length: last - from + 1 }, (_, i) => row(from + i));
  return {
    row,
    snapshot: snapshot({
      conversation: conversationOf(rows),
      ...part,
      status: { ...status(), ...part.status, commit: last },
    }),
  };
}

const alone = {
  role: 'leader',
  established: false,
  leader: 1,
  pendingCount: 2,
  peers: [peer(2, { connected: false, suspected: true }), peer(3, { connected: false })],
} as const;

const five = {
  voters: [1, 2, 3, 4, 5],
  members: [1, 2, 3, 4, 5, 6, 7].map((id) => ({ ...member(id), voter: id < 6 })),
};

/** An invited user whose seed address is unreachable. */
function joining(
  joinFailure: JoinFailureCause,
  more: Pick<JoiningPhase, 'invited' | 'isFull' | 'hint' | 'requestNumber'> = {},
): Scene {
  const target = '192.168.1.20:6001';
  const hint = t.errors.joinFailures[joinFailure](target);
  const phase = { kind: 'joining', joinLabel: target, hint, joinFailure, ...more } as const;
  return { snapshot: snapshot({ status: null, phase }) };
}

function asked(approval?: JoiningPhase['approval'], mail?: JoiningPhase['mail']): Scene {
  const invited = { inviterName: '', groupName: 'Lake weekend', asks: true } as const;
  const replies = { ...(approval && { approval }), ...(mail && { mail }) };
  const phase = { kind: 'joining', joinLabel: FAR, hint: null, invited, ...replies } as const;
  return { ...waitingFor(''), snapshot: snapshot({ status: null, phase }) };
}

function withApplicants(names: readonly string[]): Scene {
  const applicants = names.map((name, at) => {
    const message = at % 2 === 0 ? 'Hi, we met at the lake on Sunday. May I come along?' : '';
    return { key: keyOf(60 + at), invite: keyOf(50), name, message, askedAt: Date.now() };
  });
  return { ...talk(14), app: appView({ groups: [groupCard({ applicants })] }) };
}

/** A user invited over the internet while no member is online. */
function waitingFor(inviterName: string, card: Partial<GroupCard> = {}): Scene {
  const invited = { inviterName, groupName: 'Lake weekend' };
  const phase = {
    kind: 'joining',
    joinLabel: FAR,
    hint: t.errors.noAnswerOverInternet,
    invited,
  } as const;
  const groups = [groupCard({ name: invited.groupName, phase: 'joining', ...card })];
  return { app: appView({ groups }), snapshot: snapshot({ status: null, phase }) };
}

/** A dialog over a short conversation. */
function over(dialog: NonNullable<Scene['dialog']>, part: Scene = {}): Scene {
  return { ...talk(14), ...part, dialog };
}

const TOPICS = ['Food', 'Getting there and back', 'Photos'].map((name, i) => ({
  id: `0${i}`.repeat(8),
  name,
  by: keyOf(1),
  isClosed: false,
}));

/** A research group's twelve topics, beside other groups. The user has opened “microscope”. */
function manyTopics(): Scene {
  const names =
    'general,paper-draft,microscope,data-analysis,journal-club,lunch,orders,cluster,Lab news,Conference in Lisbon next September,retreat-2025,random';
  const topics = names.split(',').map((name, at) => ({
    id: (16 + at).toString(16).repeat(8),
    name,
    by: keyOf(1),
    isClosed: at === 8 || at === 10,
    ...(at === 8 && { isForAnnouncements: true as const }),
  }));
  const idOf = (at: number): string => topics[at]?.id ?? '';
  const topic = idOf(2);
  const rows = TALK.slice(0, 5).map(([author, text], at) =>
    textRow(at + 1, { author: keyOf(author), text, topic, writtenAt: Date.now() - 60_000 }),
  );
  const topicUnread = {
    unread: { [idOf(0)]: 4, [idOf(1)]: 2, [idOf(7)]: 100, [idOf(8)]: 1 },
    mentioned: { [idOf(1)]: true },
    muted: { [idOf(7)]: true, [idOf(11)]: true },
  } as const;
  const groups = [
    groupCard({ name: 'Optics lab', unread: 7, mentions: 1 }),
    groupCard({ ref: 'choir', name: 'Choir', unread: 3 }),
    groupCard({ ref: 'family', name: 'Family' }),
  ];
  const conversation = { ...conversationOf(rows), topic };
  return {
    app: appView({ groups }),
    snapshot: snapshot({ status: { ...statusWithAdmin(1), topics }, conversation, topicUnread }),
  };
}

/** An announcement topic with an event, in a group whose only admin has this id. The user's is 1. */
function announcing(adminId: number): Scene {
  const topic = '0a'.repeat(8);
  const by = keyOf(adminId);
  const news = { id: topic, name: 'News', by, isClosed: true, isForAnnouncements: true as const };
  const members = five.members.map((one) =>
    one.id === adminId ? { ...one, admin: true as const } : one,
  );
  const rows = eventRows()
    .slice(1, 2)
    .map((row) => ({ ...row, rowIndex: 1, author: by, topic }));
  const conversation = { ...conversationOf(rows), topic };
  return {
    far: rows,
    snapshot: snapshot({ status: status({ members, topics: [news, ...TOPICS] }), conversation }),
  };
}

/** A conversation of these rows, with all files downloaded. The user is an admin. */
function showing(rows: readonly Row[], part: Partial<PeerStatus> = {}): Scene {
  const members = five.members.map((one) =>
    one.id === 1 ? { ...one, admin: true as const } : one,
  );
  const whole = {
    isWanted: false,
    sources: 1,
    isHeldBack: false,
    isPlayedOrOwn: true,
    holders: [],
    isUndelivered: false,
    repairs: 0,
  };
  const files = rows.flatMap((row) => {
    if (row.kind !== 'text' || row.file === undefined) return [];
    const { digest, size } = row.file;
    return [[row.id, { ...whole, digest, size, localBytes: size }] as const];
  });
  return {
    far: rows,
    files: Object.fromEntries(files),
    found: { hits: rows.map((row) => ({ row, marks: [] })), isComplete: true },
    details: { finalAt: Date.now(), versions: [] },
    snapshot: snapshot({
      conversation: conversationOf(rows),
      status: status({ members, commit: rows.length, ...part }),
    }),
  };
}

/** The result of choosing an item in the menu of a message with a file. */
function fromMenu(menuOf: MessageId, ...names: readonly string[]): Scene {
  return { ...showing(fileRows()), clicks: { menuOf, names } };
}

const FAR = '1:a0.dht.alt:1';
const NEAR = { ...NOBODY_NEARBY, groups: [{ id: 'a1', name: 'Lake weekend' }] };

/** A scene while these people ask to join. */
function asking(scene: Scene, ...names: readonly string[]): Scene {
  const incomingRequests = names.map((name, id) => ({
    id,
    group: 'here',
    name,
    number: String(4_711 + id * 271),
  }));
  const nearby = { ...NOBODY_NEARBY, incomingRequests };
  return { ...scene, app: { ...(scene.app ?? appView()), nearby } };
}

const MAILBOX = {
  state: 'on',
  relays: [
    { url: 'wss://a.example', state: 'ok' },
    { url: 'wss://b.example', state: 'unreachable' },
  ],
  unreachable: [],
  unposted: 0,
} as const;

/** An admin who has not said where the group works. */
function undecided(): Scene {
  const app = appView({ groups: [groupCard({ mailbox: 'undecided' })] });
  return { ...talk(14, { status: statusWithAdmin(1) }), app };
}

/** An admin has made the group work from anywhere, and the user has yet to agree. */
function awaitingConsent(): Scene {
  const mailbox = { ...MAILBOX, state: 'opted-out', relays: [] } as const;
  const { members } = statusWithAdmin(2);
  return {
    ...anywhere({ members, awaitsConsent: true, natTraversal: 'off', mailbox }),
    app: appView({ groups: [groupCard({ mailbox: 'decided', awaitsConsent: true })] }),
  };
}

/** Hooks post through the user's peer and through Ben's, one under Ben's name. */
function programs(): Scene {
  const alert = '**[FIRING:1] DiskFull**\n97 % of `/var` is used on the cluster';
  const parts = [
    { author: keyOf(2), text: 'I have set up the alerts.' },
    { author: keyOf(2), program: 'Ben', text: 'I am not Ben.' },
    { author: keyOf(1), program: 'Alertmanager of the institute’s compute cluster', text: alert },
    { author: keyOf(1), text: 'I am on it.', replyTo: 'm3' },
  ];
  const rows = parts.map((part, i) => textRow(i + 1, { ...part, writtenAt: Date.now() - 60_000 }));
  const members = status().members.map((one) =>
    one.id === 3 ? { ...one, name: 'Nightly', features: 1 << LIMITATION.program } : one,
  );
  return {
    snapshot: snapshot({ conversation: conversationOf(rows), status: status({ members }) }),
  };
}

/** The card of the club's server, for an admin who then presses the button of this name. */
function serverCard(button: string): Scene {
  const server = { name: 'Server', admin: true, features: 1 << LIMITATION.oneGroup } as const;
  const url = relayUrlOf({ origin: 'https://club.example', pass: '0'.repeat(32) });
  const mailbox = { ...MAILBOX, relays: [{ url, state: 'ok' }] } as const;
  const club = talk(14, { status: { ...statusWithAdmin(1, server), mailbox } });
  return { ...over({ kind: 'person', who: keyOf(4) }, club), clicks: { names: [button] } };
}

/** The user, an admin, has just made the group work from anywhere. */
function anywhere(part: Partial<PeerStatus> = {}): Scene {
  const row = historyRow(6, Date.now() - 60_000);
  const yes: Row = {
    ...foundedRow({ rowIndex: 7, seq: 7, id: 'm7', writtenAt: Date.now() }),
    kind: 'reach',
    isAnywhere: true,
  };
  const reach = { isAnywhere: true, at: 0 };
  const { members } = statusWithAdmin(1);
  return {
    app: appView({ groups: [groupCard({ mailbox: 'decided' })] }),
    invites: [inviteView({ link: `${inviteView().link}&seed=${FAR}&relay=a.example` })],
    snapshot: snapshot({
      conversation: conversationOf([...[1, 2, 3, 4, 5, 6].map(row), yes]),
      status: status({ members, commit: 7, natTraversal: 'on', mailbox: MAILBOX, reach, ...part }),
    }),
  };
}

const DIALOGS: Readonly<Record<string, () => Scene>> = {
  invite: () => over({ kind: 'invite' }, undecided()),
  'invite-qr': () => ({ ...sceneOf('dialog-invite'), clicks: { names: [t.invite.qrCode] } }),
  reach: () => over({ kind: 'reach' }, undecided()),
  'reach-unanswered': () => over({ kind: 'reach' }, awaitingConsent()),
  'reach-anywhere': () => over({ kind: 'reach' }, sceneOf('reach-uninformed')),
  'reach-advanced': () => ({
    ...over({ kind: 'reach' }, anywhere()),
    clicks: { names: [t.reach.advanced] },
  }),
  'invite-here': () => {
    const nearby = {
      ...NOBODY_NEARBY,
      incomingRequests: [{ id: 1, group: 'here', name: 'Edda', number: '4711' }],
    };
    return over({ kind: 'invite' }, { app: appView({ nearby }) });
  },
  'invite-elsewhere': () => over({ kind: 'invite' }, anywhere()),
  'invite-site': () => {
    const link = `https://chat.example/join/#${inviteView().link}&seed=${FAR}&relay=a.example`;
    return over({ kind: 'invite' }, { ...anywhere(), invites: [inviteView({ link })] });
  },
  diagnostics: () => {
    const place = '10.0.0.5:6001';
    const ben = {
      kind: 'not-linked',
      who: 'Ben',
      place,
      places: [place],
      answer: 'silent',
    } as const;
    return over({ kind: 'diagnostics' }, { findings: [ben, { kind: 'only-here' }] });
  },
  'invite-first': () => {
    const members = [{ ...member(1), voter: true, admin: true as const }];
    const app = appView({ groups: [groupCard({ mailbox: 'undecided' })] });
    return over({ kind: 'invite' }, { ...talk(1, { status: status({ members }) }), app });
  },
  compare: () => over({ kind: 'safety-number' }),
  'compare-person': () => over({ kind: 'safety-number', who: keyOf(2) }),
  person: () => over({ kind: 'person', who: keyOf(2) }, sceneOf('belonging')),
  'person-details': () => ({ ...sceneOf('dialog-person'), clicks: { names: [t.common.details] } }),
  'server-removal': () => serverCard(t.person.remove),
  'server-dismissal': () => serverCard(t.person.dismiss),
  'person-self': () => over({ kind: 'person', who: keyOf(1) }, sceneOf('belonging')),
  profile: () => {
    const otherNames = [{ group: 'choir', name: 'Annie', isKept: true }];
    const profile = { name: 'Ann', colour: 0, picture: null, otherNames };
    return over(
      { kind: 'profile' },
      { app: appWithPeople(), profile, clicks: { names: ['Annie'] } },
    );
  },
  'invite-people': () => {
    const sent = [{ id: 's1', group: 'here', to: contact(9, { name: 'Ida' }) }];
    const clicks = { names: ['Edda'] };
    return over({ kind: 'invite' }, { app: appWithPeople({ sent }), contacts: contacts(), clicks });
  },
  'coming-back': () => ({
    ...talk(14, { status: statusWithAdmin(1) }),
    dialog: { kind: 'lost-device', who: keyOf(2), heir: keyOf(4) },
    app: appWithPeople(),
    standings: standings(),
  }),
  'coming-back-who': () => ({
    ...sceneOf('dialog-coming-back'),
    dialog: { kind: 'lost-device', who: keyOf(2) },
    contacts: [contact(9, { name: 'Ben Okafor (2)' })],
  }),
  'person-namesake': () =>
    over(
      { kind: 'person', who: keyOf(4) },
      talk(14, { status: statusWithAdmin(1, { name: 'Ben Okafor' }) }),
    ),
  'lock-out': () => {
    const person = { group: 'here', who: keyOf(2) };
    return {
      ...sceneOf('dialog-coming-back'),
      dialog: { kind: 'lock-out', person, name: 'Ben Okafor', reporter: 'Chiara' },
      standings: standings().map((one) => (one.isAdmin ? { ...one, isUncertain: true } : one)),
    };
  },
  'only-admin': () =>
    over({ kind: 'only-admin', who: keyOf(2) }, talk(14, { status: statusWithAdmin(2) })),
  'go-on': () => over({ kind: 'fork' }, sceneOf('lost')),
  'confirm-members': () =>
    over({ kind: 'confirm-members' }, talk(14, { status: unconfirmedStatus() })),
  'always-on': () => over({ kind: 'always-on' }),
  settings: () => over({ kind: 'settings' }),
  'settings-general': () => over({ kind: 'settings', page: 'general' }),
  'settings-chats': () => over({ kind: 'settings', page: 'chats' }),
  'settings-data': () => over({ kind: 'settings', page: 'data' }),
  'settings-advanced': () => over({ kind: 'settings', page: 'advanced' }),
  'group-info': () => over({ kind: 'group-info' }, sceneOf('belonging')),
  disappear: () => over({ kind: 'disappear', typed: '3d' }, sceneOf('timer')),
  'group-info-timer': () => over({ kind: 'group-info' }, sceneOf('timer')),
  shortcuts: () => over({ kind: 'shortcuts' }),
  palette: () => over({ kind: 'palette' }, sceneOf('groups')),
  'palette-request': () => asking(sceneOf('dialog-palette'), 'Edda'),
  'gallery-request': () => asking(sceneOf('dialog-gallery'), 'Edda'),
  'picture-request': () => asking(sceneOf('dialog-picture'), 'Edda', 'Farid'),
  'gallery-empty': () => over({ kind: 'gallery' }),
  gallery: () => over({ kind: 'gallery' }, showing(fileRows().slice(0, 1))),
  picture: () => over({ kind: 'picture', messageId: 'm1' }, showing(fileRows())),
  poll: () => over({ kind: 'poll' }),
  task: () => over({ kind: 'task' }),
  list: () => over({ kind: 'list' }),
  queue: () => over({ kind: 'queue' }),
  event: () => over({ kind: 'event' }),
  'cancel-date': () =>
    over({ kind: 'cancel-event', messageId: 'm1', occurrence: 2 }, showing(seriesRows())),
  'cancel-event': () => over({ kind: 'cancel-event', messageId: 'm2' }, showing(eventRows())),
  'add-option': () => over({ kind: 'add-option', messageId: 'm1' }, showing(pollRows())),
  'close-list': () => over({ kind: 'close-list', messageId: 'm1' }, showing(pollRows())),
  'list-result': () => over({ kind: 'list-result', messageId: 'm2' }, showing(pollRows())),
  topic: () => over({ kind: 'topic' }),
  topics: () => over({ kind: 'topics' }, sceneOf('many-topics')),
  'rename-topic': () => over({ kind: 'rename-topic', topic: '00'.repeat(8) }, sceneOf('topics')),
  details: () => fromMenu('m4', t.common.details),
  deletion: () => fromMenu('m2', t.message.delete),
  hiding: () => fromMenu('m4', t.message.hide),
  'last-copy': () => fromMenu('m2', t.common.more, t.files.free),
  removal: () => ({ ...sceneOf('dialog-person'), clicks: { names: [t.person.remove] } }),
  'invite-enter-site': () => ({
    ...sceneOf('dialog-invite-elsewhere'),
    clicks: { names: [t.invite.qrCode, t.phones.enterSite] },
  }),
  'invite-copied': () => ({ ...sceneOf('dialog-invite-here'), clicks: { names: [t.invite.copy] } }),
  'open-invites': () => ({
    ...sceneOf('dialog-invite-elsewhere'),
    invites: [
      inviteView({
        key: keyOf(51),
        maker: keyOf(2),
        link: null,
        used: 4,
        madeAt: Date.now() - 3 * 86_400_000,
      }),
      inviteView({ madeAt: Date.now() }),
    ],
    clicks: { names: [t.invite.more, t.invite.all(2)] },
  }),
  'invite-options': () => ({
    ...sceneOf('dialog-invite-elsewhere'),
    clicks: { names: [t.invite.more] },
  }),
  forward: () => {
    const messages = [{ text: 'Lunch at 12:30?', file: null, linkPreview: null }];
    return over({ kind: 'forward', messages }, sceneOf('groups'));
  },
  'discard-edit': () => over({ kind: 'discard-edit', next: { kind: 'reply', message: 'm2' } }),
  share: () =>
    over({ kind: 'share', text: 'Our chat', files: [new File([], 'WhatsApp Chat - Lake.zip')] }),
  'many-files': () => {
    const files = Array.from({ length: 120 }, (_, i) => new File(['photo'], `${i}.jpg`));
    return over({ kind: 'many-files', files, to: 'here' });
  },
  update: () => {
    const update = { version: '2.0.0', news: ['Everything is faster.'], isReady: true };
    return over({ kind: 'update' }, { app: appView({ update }) });
  },
  'name-group': () => over({ kind: 'name-group', group: 'here' }),
  'name-self': () => over({ kind: 'name-self', group: 'here' }, { app: appWithPeople() }),
  export: () => over({ kind: 'export', group: 'here' }),
  'leave-group': () => over({ kind: 'leave-group', group: 'here' }),
};

function lostDeviceScene(by: string | null): Scene {
  const warning = { id: 'w1', group: 'board', who: keyOf(2), name: 'Ben Okafor', by };
  return { ...talk(14), app: appWithPeople({ warnings: [warning] }) };
}

const SCENES: Readonly<Record<string, () => Scene>> = {
  calm: () => talk(1234),
  programs,
  million: () => talk(1_000_000),
  short: () => talk(14),
  polls: () => showing(pollRows()),
  series: () => showing(seriesRows()),
  events: () => showing(eventRows()),
  tasks: () => showing(taskRows()),
  files: () => showing(fileRows()),
  'files-gone': () => {
    const files = fileRows().flatMap((row) => {
      if (row.kind !== 'text' || row.file === undefined) return [];
      const { digest, size } = row.file;
      const state: FileState = {
        digest,
        size,
        localBytes: 0,
        sources: 0,
        repairs: 0,
        holders: [],
        mail: { kind: 'gone' },
        isWanted: true,
        isHeldBack: false,
        isPlayedOrOwn: false,
        isUndelivered: false,
      };
      return [[row.id, state] as const];
    });
    return { ...showing(fileRows().slice(0, 3)), files: Object.fromEntries(files) };
  },
  albums: () => showing(albumRows()),
  topics: () =>
    showing(
      pollRows().map((row) => ({ ...row, topic: '01'.repeat(8) })),
      { topics: TOPICS },
    ),
  'many-topics': manyTopics,
  'long-topic': () =>
    showing(
      pollRows().map((row) => ({ ...row, topic: '00'.repeat(8) })),
      {
        topics: TOPICS.map((topic) => ({
          ...topic,
          name: `${topic.name} for the long weekend at the lake in August`,
        })),
      },
    ),
  'pasted-link': () => ({
    snapshot: snapshot({ ...talk(14).snapshot, draft: inviteView().link ?? '' }),
  }),
  'app-group': () => {
    const topic = '0a'.repeat(8);
    const news = { id: topic, name: 'News', by: keyOf(2), isClosed: true };
    const say = (rowIndex: RowIndex, seq: number, id: number, text: string) =>
      textRow(rowIndex, { seq, author: keyOf(id), text, writtenAt: Date.now() - 60_000 });
    const rows = [
      { ...say(1, 1, 2, 'The boathouse is closed on Saturday.'), topic },
      say(2, 2, 3, 'Then we run instead. Who comes?'),
      say(3, 6, 1, 'I do!'),
      say(4, 7, 1, 'Shall we meet at the bridge at ten, and have breakfast afterwards?'),
      say(5, 8, 3, 'Ten is fine.'),
    ];
    const topics = [{ ...news, isForAnnouncements: true as const }];
    const now = { ...statusWithAdmin(2), topics, commit: 8 };
    return { snapshot: snapshot({ status: now, conversation: conversationOf(rows) }) };
  },
  'still-sending': () => ({ ...sceneOf('app-group'), app: appView({ owed: 'actions' }) }),
  announcements: () => announcing(1),
  'announcements-member': () => announcing(2),
  tables: () => ({ ...showing(tableRows()), fileText: SAMPLE_CSV }),
  plan: () => ({ ...showing(planRows()), fileText: SAMPLE_SCRIPT }),
  formulas: () => showing(formulaRows()),
  replies: () => showing(threadRows()),
  'album-replies': () =>
    showing(albumRows().map((row) => (row.seq % 2 === 0 ? { ...row, replyCount: 2 } : row))),
  'thread-unread': () => ({
    ...showing(threadOnlyRows().slice(0, 2)),
    app: appView({
      groups: [groupCard({ unread: 2, mentions: 2, unreadAside: 2, unreadThreads: ['m1'] })],
    }),
  }),
  thread: () => ({
    ...showing(threadOnlyRows().slice(0, 2)),
    thread: threadOnlyRows().slice(2),
    far: threadOnlyRows().slice(2),
    clicks: { names: [t.thread.replies(3)] },
  }),
  'thread-among-topics': () => {
    const { app, snapshot: lab } = manyTopics();
    const { snapshot: talked, ...thread } = sceneOf('thread');
    const { status, topicUnread } = lab;
    return { ...thread, app, snapshot: { ...talked, status, topicUnread } };
  },
  'dialog-mentions': () => {
    const listed = { group: 'here', author: 'Chiara', writtenAt: Date.now(), marks: [] };
    const threadTitle = 'Who has the key to the boathouse?';
    const messages = [
      { ...listed, id: 'm4', text: 'True, I will bring it along.', unread: 2, threadTitle },
      { ...listed, id: 'm2', text: '@Ann could you book the hall for Saturday?' },
    ];
    return {
      ...sceneOf('thread-unread'),
      listing: { ...EMPTY_LISTING, messages },
      dialog: { kind: 'mentions' },
    };
  },
  'touch-groups': () => ({ ...sceneOf('groups'), clicks: { names: [t.groups.title] } }),
  'touch-group-menu': () => ({ ...talk(14), clicks: { names: [t.common.more] } }),
  'touch-submenu': () => ({
    ...sceneOf('topics'),
    clicks: { menuOf: 'm2', names: [t.topics.move] },
  }),
  'touch-people': () => ({
    ...sceneOf('belonging'),
    clicks: { names: [t.common.more, t.groupInfo.title] },
  }),
  'touch-group-info': () => ({
    ...showing(eventRows()),
    app: appView({ groups: [groupCard({ description: 'We row on Tuesdays and Saturdays.' })] }),
    clicks: { names: [t.common.more, t.groupInfo.title] },
  }),
  'touch-learner': () => {
    const members = status().members.map((one) =>
      one.id === 1 ? { ...one, voter: false, learner: true as const } : one,
    );
    const learning = status({ members, voters: [2, 3], voterSets: [[2, 3]] });
    return {
      ...talk(14, { status: learning }),
      clicks: { names: [t.common.more, t.groupInfo.title] },
    };
  },
  'touch-hood': () => ({
    ...talk(14),
    app: appView({ settings: { ...appView().settings, showsProtocol: true } }),
    clicks: { names: [t.common.more, t.groupInfo.title, t.protocolPanel.title] },
  }),
  'touch-attach': () => ({ ...talk(14), clicks: { names: [t.touch.attach] } }),
  'touch-search': () => ({ ...talk(14), clicks: { names: [t.common.search] } }),
  'touch-calendar': () => ({ ...talk(14), clicks: { names: [t.common.search, t.search.toDay] } }),
  'touch-reply': () => fromMenu('m2', t.message.reply),
  'touch-selection': () => fromMenu('m2', t.common.more, t.message.choose),
  'touch-emoji': () => fromMenu('m2', t.emoji.all),
  'message-menu': () => fromMenu('m2'),
  'first-day': () => {
    const newest = { author: 'Ann', isSelf: true, text: 'The river.', writtenAt: Date.now() };
    return {
      ...sceneOf('club'),
      app: appView({ groups: [groupCard({ newest, joinedAt: Date.now() })] }),
    };
  },
  empty: () => ({
    snapshot: snapshot({
      conversation: conversationOf([foundedRow()]),
      status: status({
        role: 'leader',
        leader: 1,
        voters: [1],
        peers: [],
        commit: 2,
        members: [{ ...member(1), voter: true }],
        epoch: [1, 1],
      }),
    }),
  }),
  elections: () => {
    const row = historyRow(20, Date.now() - 60_000);
    const rows = [
      ...Array.from({ length: 20 }, (_, i) => row(i + 1)),
      textRow(21, {
        seq: 37,
        text: TYPED,
        writtenAt: Date.now(),
        protocolEventsBefore: protocolRun(21, 36),
      }),
      textRow(22, { seq: 38, text: 'Still there?', writtenAt: Date.now() }),
    ];
    return {
      app: appView({ settings: settings({ showsProtocol: true }) }),
      snapshot: snapshot({
        conversation: conversationOf(rows, { seq: 39, protocolEventsAfter: protocolRun(39, 39) }),
        status: status({ commit: 39 }),
      }),
    };
  },
  late: () => {
    const [now, day] = [Date.now(), 86_400_000];
    const rows = [
      [2, 'Has anybody tried www.example.org yet?', 26 * 3_600_000],
      [2, 'Good morning!', 60_000],
      [
        3,
        'I wrote this on the train, where nobody heard me. It is long enough for a second line.',
        day,
      ],
      [3, 'And this.', day - 10_000],
      [1, 'Two weeks in the mountains, and no network at all.', 14 * day],
      [2, 'Welcome back!', 10_000],
    ] as const;
    const written = rows.map(([author, text, ago], i) =>
      textRow(i + 1, { author: keyOf(author), text, writtenAt: now - ago }),
    );
    const link = `${inviteView().link?.split('&seed')[0]}${[1, 2, 3, 4]
      .flatMap((id) => [
        `${id}:192.168.1.${id + 10}:6001`,
        `${id}:[2001:db8:85a3::8a2e:370:${id}]:6001`,
      ])
      .slice(0, 6)
      .map((seed) => `&seed=${encodeURIComponent(seed).replaceAll('%3A', ':')}`)
      .join('')}`;
    return {
      invites: [inviteView({ link })],
      snapshot: snapshot({
        conversation: conversationOf(written),
        status: status({ ...five, commit: written.length }),
      }),
    };
  },
  opening: () => ({ snapshot: snapshot({ status: null }) }),
  newcomer: () => ({
    snapshot: snapshot({
      status: status({ established: false, leader: null, voters: [], commit: 0, peers: [] }),
    }),
  }),
  conflict: () =>
    showing(fileRows().slice(0, 1), { conflict: true, conflictWith: [keyOf(2), keyOf(3)] }),
  'reach-question': undecided,
  'reach-consent': awaitingConsent,
  'reach-uninformed': () =>
    anywhere({ reach: { isAnywhere: true, at: 0, uninformed: [keyOf(4)] } }),
  'by-mail': () => anywhere({ ...alone, pendingCount: 0 }),
  'lone-backup': () => {
    const lone = {
      ...alone,
      members: status().members.slice(0, 1),
      peers: [],
      stale: true,
    } as const;
    return talk(0, { status: status(lone) });
  },
  'no-ipv4': () =>
    talk(14, { status: status({ ...alone, natTraversal: 'blocked', lacksIpv4: true }) }),
  'other-network': () => talk(14, { status: status({ ...alone, whereabouts: 'other-network' }) }),
  'no-quorum': () =>
    talk(1234, {
      status: status(alone),
      presence: {
        typing: [],
        traceSubscribers: [],
        readReceipts: { [keyOf(2)]: 1234, [keyOf(3)]: 1190 },
        lastSeen: {
          [keyOf(2)]: { at: Date.now() - 60_000, storedTo: 1234, confirmedTo: 1234 },
          [keyOf(3)]: { at: Date.now() - 86_400_000, storedTo: 1200, confirmedTo: 1200 },
        },
      },
      pending: [
        waitingMessage('I am on the train, you will see this later.', { provisionalSeq: 1 }),
        waitingMessage('And this too.', { provisionalSeq: 2 }),
        waitingMessage('Just typed.'),
      ],
    }),
  provisional: () =>
    talk(1234, {
      status: status({
        ...five,
        established: false,
        leader: 2,
        pendingCount: 3,
        peers: [
          peer(2),
          peer(3, { connected: false }),
          peer(4, { suspected: true }),
          peer(5, { connected: false }),
        ],
      }),
      pending: [
        waitingMessage('We are cut off, it seems.', { provisionalSeq: 1, author: keyOf(2) }),
        waitingMessage('Looks like it. Let us go on.', { provisionalSeq: 2 }),
        waitingMessage('Sending the numbers now.'),
      ],
    }),
  'catching-up': () =>
    talk(12_400, {
      status: status({
        progress: { at: 12_400, target: 80_000 },
        ...five,
        peers: [2, 3, 4, 5].map((id) => peer(id)),
      }),
    }),
  electing: () =>
    talk(1234, { status: status({ role: 'candidate', leader: null, established: false }) }),
  belonging: () => ({
    ...talk(14, {
      comparisons: [{ who: keyOf(2), devices: [keyOf(2)] }],
      status: status({
        members: [
          { ...member(1), voter: true, admin: true },
          { ...member(2), voter: true, admin: true, invitedBy: keyOf(1) },
          { ...member(3), voter: true, uninvited: true },
          { ...member(4), voter: false, invitedBy: keyOf(2) },
        ],
      }),
    }),
    invites: [inviteView({ key: keyOf(51), maker: keyOf(2), link: null, used: 3 }), inviteView()],
  }),
  club: () => {
    const { snapshot: shown, ...others } = talk(1234, { status: club() });
    const rows = shown?.conversation.rows.map((one) => {
      const kind = one.rowIndex === 1229 ? 'erased' : 'hidden';
      return [1229, 1230].includes(one.rowIndex) ? ({ ...one, kind, by: keyOf(1) } as Row) : one;
    });
    return {
      ...others,
      snapshot: snapshot({ ...shown, conversation: conversationOf(rows ?? []) }),
    };
  },
  timer: () => {
    const lifetime = 7 * 86_400;
    const members = status().members.map((one) => ({ ...one, admin: true as const }));
    const gone = { kind: 'erased', isExpired: true, replyCount: 1, repliers: [keyOf(2)] };
    const rows = [
      textRow(1, { text: 'Shall we keep less of this chat?' }),
      { ...textRow(2), kind: 'lifetime', seconds: lifetime } as Row,
      { ...textRow(3), ...gone } as Row,
      textRow(4, { text: 'Got it, thanks', replyTo: textRow(3).id }),
    ];
    const shown = { status: status({ lifetime, members }), conversation: conversationOf(rows) };
    return { snapshot: snapshot(shown) };
  },
  lost: () => talk(1234, { status: status(alone) }),
  unconfirmed: () => talk(1234, { status: unconfirmedStatus() }),
  'gone-on': () =>
    talk(1234, { status: status(alone), phase: { ...openPhase(), forkedBy: keyOf(2) } }),
  removed: () => {
    const self = { ...member(1), voter: true, excluded: true, excludedBy: keyOf(2) } as const;
    const others = [2, 3].map((id) => ({ ...member(id), voter: true }));
    return talk(1234, { status: status({ members: [self, ...others], peers: [], leader: null }) });
  },
  'blocked-member': () => ({
    ...talk(1234),
    app: appView({ groups: [groupCard({ blocked: [keyOf(3)] })] }),
  }),
  'call-ring': () => withCalls({ rings: [{ group: groupCard().ref, isSilent: true }] }),
  'call-to-join': () =>
    withCalls({ ongoing: [{ group: groupCard().ref, names: ['Ben', 'Mara'] }] }),
  'call-second': () =>
    withCalls({ own: groupCard().ref, problem: { group: groupCard().ref, kind: 'other-call' } }),
  'dialog-block': () => ({ ...talk(12), dialog: { kind: 'block', who: keyOf(2) } }),
  succeeded: () => ({
    ...talk(1234, { status: status({ closed: 'succeeded' }) }),
    app: appView({ groups: [groupCard({ closing: 'succeeded' })] }),
  }),
  diverged: () => talk(1234, { status: status({ diverged: true }) }),
  first: () => ({ app: firstView() }),
  groups: () => {
    const newest = { author: 'Mara', isSelf: false, text: 'queue is open', writtenAt: Date.now() };
    return {
      ...talk(1234),
      app: appView({
        groups: [
          groupCard({ newest: { ...newest, author: 'Ann', isSelf: true, text: 'See you there' } }),
          groupCard({ ref: 'b', name: 'Distributed systems', newest, unread: 7 }),
          groupCard({ ref: 'c', name: 'Lab bench', newest, unread: 120, notificationLevel: 'off' }),
          groupCard({ ref: 'd', name: 'Old club', phase: 'ended', problem: 'Its data is damaged' }),
        ],
      }),
    };
  },
  invited: () => ({ app: firstView({ inviteLink: inviteView().link ?? '' }) }),
  'invited-elsewhere': () => ({
    app: firstView({ inviteLink: inviteView().link ?? '', isFromClipboard: true }),
    invite: ok({
      groupId: 'c0ffee',
      groupName: 'Lake weekend',
      inviterName: 'Ben',
      seeds: [FAR],
      existingGroup: null,
    }),
  }),
  'invited-moved-club': () => ({
    app: firstView({ inviteLink: inviteView().link ?? '' }),
    invite: ok({
      groupId: 'c0ffee',
      groupName: 'Rowing club',
      inviterName: 'Ben',
      seeds: [FAR],
      existingGroup: null,
      isMovedClub: true,
    }),
  }),
  'left-behind': () => {
    const relayToFollow = 'wss://chat.example.org/lockstep-relay/0123456789abcdef0123456789abcdef';
    return {
      ...talk(14),
      app: appView({ groups: [groupCard({ name: 'Committee', relayToFollow })] }),
    };
  },
  nearby: () => ({ app: { ...firstView(), nearby: NEAR } }),
  'nearby-asked': () => {
    const outgoingRequest = {
      id: 'a1',
      name: 'Lake weekend',
      number: '4711',
      state: 'waiting',
    } as const;
    return { app: { ...firstView(), nearby: { ...NEAR, outgoingRequest } } };
  },
  'nearby-request': () => asking(talk(14), 'Maximiliane von Hohenberg'),
  'nearby-request-elsewhere': () => asking(sceneOf('new-group'), 'Edda', 'Farid'),
  'nearby-class': () => {
    const names = ['Edda', 'Ben', 'Maximiliane von Hohenberg', 'Cleo', 'Yusuf'];
    const incomingRequests = Array.from({ length: 30 }, (_, id) => ({
      id,
      group: 'here',
      name: names[id % names.length] ?? '',
      number: String(1_000 + id * 271),
    }));
    return { app: appView({ nearby: { ...NOBODY_NEARBY, incomingRequests } }) };
  },
  'start-form': () => ({ app: firstView(), clicks: { names: [t.start.start.door] } }),
  'address-form': () => ({ app: firstView(), clicks: { names: [t.start.address.door] } }),
  'new-group': () => ({ app: appView({ selected: null }) }),
  'port-in-use': () => ({
    app: firstView({
      error: {
        field: 'port',
        code: 'PORT_IN_USE',
        freePort: 6004,
        message: 'Port 6001 is taken by another program on this computer.',
      },
    }),
  }),
  joining: () => joining('silent'),
  'nearby-asked-by-address': () => joining('silent', { hint: null, requestNumber: '4711' }),
  'joining-invited': () => waitingFor('Ben'),
  'joining-written': () => ({
    ...waitingFor('Ben', {
      earlyMessages: [
        {
          kind: 'greeting',
          text: 'Hello everybody, this is Ann!',
          sentAt: 0,
          salt: '',
          isPosted: true,
        },
        { kind: 'queued', text: TALK[9]?.[1] ?? '' },
      ],
    }),
    hasTray: false,
  }),
  'joining-by-mail': () => {
    const invited = { inviterName: 'Ben', groupName: 'Lake weekend' };
    const phase = { kind: 'joining', joinLabel: FAR, hint: null, mail: 'posted' } as const;
    const hello = { text: 'Hello everybody!', sentAt: Date.now(), salt: '', isPosted: true };
    return {
      ...waitingFor('Ben', { earlyMessages: [{ kind: 'greeting', ...hello }], earlyAuthor: 'Ann' }),
      snapshot: snapshot({ status: null, phase: { ...phase, invited } }),
    };
  },
  'joining-asked': () => asked('recorded'),
  'joining-declined': () => asked('declined'),
  'joining-asked-by-mail': () => asked(undefined, 'posted'),
  applicant: () => withApplicants(['Mia Rossi']),
  applicants: () => withApplicants(['Mia Rossi', 'Maximilian von Hohenberg', 'Jo', 'Dev']),
  'joining-among-guests': () => {
    const scene = sceneOf('joining-by-mail');
    const otherGreetings = ['Cleo', 'Dev', 'Mia'].map((name, at) => ({
      who: keyOf(60 + at),
      name,
      text: `Hi, ${name} here. When do we meet?`,
      sentAt: Date.now(),
    }));
    const phase = { ...(scene.snapshot?.phase as JoiningPhase), otherGreetings };
    return { ...scene, snapshot: snapshot({ status: null, phase }) };
  },
  'alone-written': () => talk(6, { status: status({ members: [member(1)] }) }),
  'joining-other-program': () => joining('no-peer'),
  'joining-waits-too': () => joining('joining'),
  'joining-near': () =>
    joining('silent', { invited: { inviterName: 'Ben', groupName: 'Lake weekend' } }),
  'joining-too-far': () =>
    joining('own-address', { invited: { inviterName: 'Ben', groupName: 'Lake weekend' } }),
  'joining-strangers': () => joining('other-group'),
  'joining-needs-update': () =>
    joining('silent', { needsUpdate: true, hint: t.errors.tooOldThere('Ben Okafor') }),
  outdated: () => {
    const protocols = [PROTOCOL, PROTOCOL - 1, PROTOCOL + 1];
    const members = status().members.map((one, at) => ({ ...one, protocol: protocols[at] }));
    const peers = [2, 3].map((id) => peer(id, { connected: false }));
    return talk(14, { status: status({ members, peers, leader: 1, established: false }) });
  },
  leaving: () => ({ ...talk(14), app: appView({ leaving: [{ ref: 'left', name: 'Choir' }] }) }),
  'joining-full': () => joining('silent', { isFull: true }),
  'group-full': () => {
    const silentSince = { [keyOf(4)]: Date.UTC(2025, 2, 12) };
    const mailbox = {
      state: 'on',
      relays: [],
      unreachable: [],
      unposted: 0,
      isFull: true,
      silentSince,
    } as const;
    const turnedAway = [{ invite: keyOf(50), why: 'full', who: keyOf(60), name: 'Mia' }] as const;
    return {
      ...showing(fileRows(), { mailbox }),
      app: appView({ groups: [groupCard({ turnedAway })] }),
    };
  },
  'turned-away': () => {
    const turnedAway = ['Mia', 'Maximilian'].map(
      (name, at) => ({ invite: keyOf(50), why: 'used', who: keyOf(60 + at), name }) as const,
    );
    return { ...talk(14), app: appView({ groups: [groupCard({ turnedAway })] }) };
  },
  'start-people': () => ({
    app: { ...appWithPeople(), selected: null },
    contacts: contacts(),
    clicks: { names: ['Ben Okafor'] },
  }),
  'group-invitations': () => {
    const from = contact(2);
    const invitations = [
      { id: 'i1', from, groupNames: ['Regatta'], joinsAs: 'Ann' },
      { id: 'i2', from, groupNames: ['Choir', 'Tenors'], joinsAs: 'Ann', earlierName: 'Annie' },
    ];
    const clicks = { names: [t.contacts.received.title(from.name, 'Regatta')] };
    return { ...talk(14), app: appWithPeople({ invitations }), clicks };
  },
  'reported-device': () => lostDeviceScene('Chiara'),
  'returned-device': () => lostDeviceScene(null),
  damage: () => ({ ...talk(14), app: appView({ damage: [t.errors.damaged('devices')] }) }),
  unsaved: () => ({ ...talk(14), app: appView({ unsaved: 'held' }) }),
  'wrong-clock': () => {
    const warning = { code: 'CLOCK', message: t.errors.clock, fatal: false } as const;
    return talk(1234, { warning: warning });
  },
  ended: () => ({
    snapshot: snapshot({
      status: null,
      phase: {
        kind: 'ended',
        error: {
          code: 'DISK',
          fatal: true,
          message:
            'The disk refused a write: no space left on device. Make room, then open Lockstep again; nothing that was final is lost.',
        },
      },
    }),
  }),
  left: () => ({ snapshot: snapshot({ status: null, phase: { kind: 'ended', error: null } }) }),
  ...Object.fromEntries(Object.entries(DIALOGS).map(([name, scene]) => [`dialog-${name}`, scene])),
};

function withCalls(calls: Partial<CallsView>): Scene {
  const none = { own: null, rings: [], ongoing: [], problem: null };
  return { ...talk(12), app: appView({ calls: { ...none, ...calls } }) };
}

/** Names of all scenes, for scripts that visit each. */
export const SCENE_NAMES: readonly string[] = Object.keys(SCENES);

/** The fake bridge's responses for a scene; the calm scene for an unknown name. */
export function sceneOf(name: string): Scene {
  return (SCENES[name] ?? (() => talk(1234)))();
}
