/** Fixtures in the IPC types: statuses, rows and snapshots. Each factory accepts overrides. */
import { DESKTOP_CAPABILITIES } from '../../shared/ipc/capabilities.ts';
import { NOBODY_NEARBY } from '../../shared/ipc/contract.ts';
import { DEFAULT_SETTINGS } from '../../shared/ipc/contract.ts';
import type {
  AppView,
  ConversationRows,
  GroupCard,
  GroupPhase,
  RowsUpdate,
  Settings,
  GroupSnapshot,
  StartView,
} from '../../shared/ipc/contract.ts';
import type {
  SafetyNumber,
  InviteView,
  PeerInfo,
  PeerId,
  RemotePeerStatus,
} from '../../shared/model.ts';
import type { RowIndex, ProtocolSummary, Row } from '../../shared/view/row.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import type { PendingMessage } from '../../shared/view/pending-message.ts';

/** The fixtures' wall clock: noon UTC on a weekday. */
export const SAMPLE_NOW = Date.UTC(2026, 10, 23, 12, 0, 0);

const NAMES = ['Ann', 'Ben Okafor', 'Chiara', 'Dmitri', 'Edda', 'Farid', 'Grete'];

/** The key of the member with this id. */
export function keyOf(id: PeerId): string {
  return id.toString(16).padStart(2, '0').repeat(32);
}

export function member(id: PeerId): PeerInfo {
  const name = NAMES[(id - 1) % NAMES.length] ?? '';
  return { id, key: keyOf(id), name, address: `192.168.1.${id + 10}:6001` };
}

export function peer(id: PeerId, part: Partial<RemotePeerStatus> = {}): RemotePeerStatus {
  const seen = { connected: true, suspected: false, phi: 0.2, rttMs: 2 + id, commit: 41 };
  return { id, key: keyOf(id), ...seen, ...part };
}

/** A healthy group of three, seen by peer 1; peer 3 leads. */
export function status(part: Partial<PeerStatus> = {}): PeerStatus {
  return {
    id: 1,
    key: keyOf(1),
    role: 'follower',
    established: true,
    synchronising: false,
    leader: 3,
    epoch: [4, 3],
    voters: [1, 2, 3],
    // A voter set is never empty: without voters there is no set.
    voterSets: [part.voters ?? [1, 2, 3]].filter((voters) => voters.length > 0),
    commit: 41,
    hash: '3fa9c1d27be04415a6f0d2c4',
    pendingCount: 0,
    peers: [peer(2), peer(3)],
    members: [1, 2, 3].map((id) => ({ ...member(id), voter: true })),
    diverged: false,
    progress: null,
    groupName: '',
    natTraversal: 'off',
    indirectConnections: [],
    ...part,
  };
}

const CLUB =
  `Ann Ben Émile Çağla Dmitri Łucja Zoë Örjan Ben Farid Grete Hana Ida Jonas Kofi Lea Mara Nils Olga Pia Quinn
Rosa Sami Tove Uma Vera Wim Xenia Yusuf Ana Bo Cleo Dario Elif Finn Gita Hugo Iris Jana Karl`.split(
    /\s+/,
  );

/** A club of forty, seen by its secretary. Two members are called Ben; every third is offline. */
export function club(): PeerStatus {
  const members = CLUB.map((name, i) => {
    const id = i + 1;
    const invited = id === 1 ? { admin: true as const } : { invitedBy: keyOf(id === 9 ? 7 : 1) };
    return { ...member(id), name, voter: id < 8, nameSeq: id, joinSeq: id, ...invited };
  });
  const peers = members.slice(1).map(({ id }) => peer(id, { connected: id % 3 !== 0 }));
  return status({ members, peers, leader: 7, epoch: [4, 7], voters: [1, 2, 3, 4, 5, 6, 7] });
}

/** A message from peer 2 whose sequence number equals its position. */
export function textRow(rowIndex: RowIndex, part: Partial<Row & { text: string }> = {}): Row {
  return {
    rowIndex,
    seq: rowIndex,
    id: `m${rowIndex}`,
    author: keyOf(2),
    writtenAt: SAMPLE_NOW + rowIndex * 1000,
    protocolEventsBefore: null,
    kind: 'text',
    text: `message ${rowIndex}`,
    ...part,
  } as Row;
}

export function textRows(from: RowIndex, to: RowIndex): readonly Row[] {
  return Array.from({ length: to - from + 1 }, (_, i) => textRow(from + i));
}

/** Peer 1 starts the group. */
export function foundedRow(part: Partial<Row> = {}): Row {
  const { text: _, ...row } = textRow(1) as Row & { text: string };
  return { ...row, author: keyOf(1), kind: 'founded', ...part } as Row;
}

/** These peers join the group. */
export function joinedRow(rowIndex: RowIndex, ids: readonly PeerId[]): Row {
  const { text: _, ...row } = textRow(rowIndex) as Row & { text: string };
  return { ...row, kind: 'joined', people: ids.map(keyOf) } as Row;
}

/** Elections with these sequence numbers, the last won by peer 3. */
export function protocolRun(
  from: number,
  to: number,
  part: Partial<ProtocolSummary> = {},
): ProtocolSummary {
  return {
    from,
    to,
    elections: to - from + 1,
    leader: [4, 3],
    returnedVoters: [],
    droppedVoters: [],
    ...part,
  };
}

/** A conversation that ends with the last of these rows. */
export function conversationOf(
  rows: readonly Row[],
  part: Partial<ConversationRows> = {},
): ConversationRows {
  const last = rows.at(-1);
  const ends = { seq: last?.seq ?? 0, rowCount: last?.rowIndex ?? 0 };
  return { rowGeneration: 1, ...ends, protocolEventsAfter: null, rows, ...part };
}

/** A live change that appends these rows and settles the pending messages with their ids. */
export function changeTo(...rows: readonly Row[]): RowsUpdate {
  const projected = rows.map(({ id }) => id);
  return { ...conversationOf(rows), projected, skipped: null, caughtUpAt: 0 };
}

let made = 0;

/** An own pending message; each call generates a new id unless one is given. */
export function waitingMessage(text: string, part: Partial<PendingMessage> = {}): PendingMessage {
  made += 1;
  const payload = { kind: 'text', text } as const;
  return {
    id: `w${made}`,
    author: keyOf(1),
    payload,
    sentAt: part.writtenAt ?? Date.now(),
    writtenAt: Date.now(),
    provisionalSeq: null,
    ...part,
  };
}

export function openPhase(): Extract<GroupPhase, { kind: 'open' }> {
  return {
    kind: 'open',
    self: { id: 1, name: 'Ann', host: '0.0.0.0', port: 6001 },
    key: keyOf(1),
    origin: '9d41c7e20b8a4f6c',
  };
}

/** A newly created own invite. */
export function inviteView(part: Partial<InviteView> = {}): InviteView {
  return {
    key: keyOf(50),
    maker: keyOf(1),
    until: Date.now() + 7 * 86_400_000,
    uses: 50,
    asks: true,
    used: 0,
    isRevoked: false,
    link: `lockstep://join?group=nUHH4guKT2wnUHH4guKT2w&invite=${'Zm9vYmFy'.repeat(23)}&seed=1:192.168.1.11:6001`,
    ...part,
  };
}

export function safetyNumber(): SafetyNumber {
  return {
    place: 1,
    digits: ['40517', '22893', '90116', '73350', '18264', '55071'],
    words: ['basket', 'river', 'hobby', 'lens', 'orbit', 'maple', 'cross', 'tunnel', 'lake'],
  };
}

export function startView(part: Partial<StartView> = {}): StartView {
  return {
    proposed: { id: null, name: 'Ann', host: '0.0.0.0', port: 6001 },
    inviteLink: '',
    isFromClipboard: false,
    error: null,
    version: '0.1.0',
    ...part,
  };
}

export function groupCard(part: Partial<GroupCard> = {}): GroupCard {
  return {
    ref: 'here',
    sharedId: 'c0ffee00c0ffee00',
    name: 'Ben Okafor and Chiara',
    phase: 'open',
    problem: null,
    newest: null,
    unread: 0,
    mentions: 0,
    notificationLevel: null,
    joinedAt: 1,
    hasDraft: false,
    ...part,
  };
}

/** The default settings. */
export function settings(part: Partial<Settings> = {}): Settings {
  return { ...DEFAULT_SETTINGS, ...part };
}

/** An app with one group, which is selected. */
export function appView(part: Partial<AppView> = {}): AppView {
  return {
    groups: [groupCard()],
    selected: 'here',
    settings: settings(),
    region: navigator.language,
    capabilities: DESKTOP_CAPABILITIES,
    start: startView(),
    nearby: NOBODY_NEARBY,
    update: null,
    ...part,
  };
}

/** An app without groups, showing the start card. */
export function firstView(part: Partial<StartView> = {}): AppView {
  return appView({ groups: [], selected: null, start: startView(part) });
}

export function snapshot(part: Partial<GroupSnapshot> = {}): GroupSnapshot {
  // Each peer has confirmed what it has as final.
  const lastSeen = Object.fromEntries(
    (part.status ?? status()).peers.map(({ commit, key }) => [
      key,
      { at: 0, storedTo: 0, confirmedTo: commit },
    ]),
  );
  return {
    phase: openPhase(),
    status: status(),
    conversation: conversationOf([]),
    pending: [],
    comparisons: [],
    presence: { typing: [], readReceipts: {}, lastSeen, traceSubscribers: [] },
    draft: '',
    draftTarget: null,
    unread: null,
    warning: null,
    ...part,
  };
}
