/**
 * A fake IPC bridge for component tests and the gallery. It answers from a snapshot and a row generator, records every
 * request, and emits events on demand. It implements no protocol: the test decides what a real peer would emit next.
 */
import { NO_ARCHIVE_HITS } from '../../shared/view/archive-hits.ts';
import type { CallSession } from '../../shared/ipc/calls.ts';
import type { Finding } from '../../shared/diagnostics/findings.ts';
import type {
  AppView,
  FormError,
  SearchResult,
  GroupEvent,
  GroupRef,
  InviteLinkInfo,
  MessageDetails,
  RendererEvent,
  RowsUpdate,
  GroupSnapshot,
} from '../../shared/ipc/contract.ts';
import { EMPTY_LISTING, type MessageListing } from '../../shared/ipc/overview.ts';
import type { ContactView, ProfileView, StandingView } from '../../shared/ipc/people.ts';
import {
  type Handlers,
  type LockstepBridge,
  REQUEST_NAMES,
  type RequestName,
  type Requests,
  REQUESTS,
} from '../../shared/ipc/requests.ts';
import type { ServerProbe } from '../../shared/status/mailbox.ts';
import type { SafetyNumber, InviteView, MessageId, PeerError } from '../../shared/model.ts';
import type { Tapped } from '../../shared/taps.ts';
import { ok } from '../../shared/util/result.ts';
import type { Result } from '../../shared/util/result.ts';
import type { RowIndex, Row } from '../../shared/view/row.ts';
import { comparisonWith, safetyListOf } from '../../shared/safety-check.ts';
import { appView, safetyNumber, inviteView, keyOf, snapshot, waitingMessage } from './samples.ts';
import type { FileState } from '../../shared/status/peer.ts';

/** The fake's canned responses, each with a default. */
export interface FakeAnswers {
  app: AppView;
  /** Returned for any selected group. */
  snapshot: GroupSnapshot;
  /** The row at a position, for `load-rows`. */
  row: (rowIndex: RowIndex) => Row;
  /** Rows that can be looked up by message id. */
  far: readonly Row[];
  details: MessageDetails | null;
  /** The call that the user is in. It never changes. */
  call: CallSession | null;
  /** The final replies of any thread. */
  thread: readonly Row[];
  /** The result of any search. */
  found: SearchResult;
  /** The saved messages, the mentions, and the result of any search in all groups. */
  listing: MessageListing;
  start: Result<null, FormError>;
  join: Result<null, FormError>;
  invite: Result<InviteLinkInfo, FormError>;
  /** The chat with any person. */
  directChat: Result<GroupRef, PeerError>;
  /** The open invites. */
  invites: readonly InviteView[];
  profile: ProfileView;
  contacts: readonly ContactView[];
  /** The standings of any member. */
  standings: readonly StandingView[];
  code: SafetyNumber;
  findings: readonly Finding[];
  probes: readonly ServerProbe[];
  /** The answer to `chooseRelays` and `chooseFileServers`. */
  relayChoice: Result<null, PeerError>;
  hasTray: boolean;
  hasNotificationFailed: boolean;
  /** Download states, by message. */
  files: Readonly<Record<MessageId, FileState>>;
  /** The content of any file. */
  fileText: string;
  /** Refuses messages when set. */
  refusal: PeerError | null;
}

type PayloadOf<Kind> = Extract<GroupEvent, { readonly kind: Kind }>['payload'];

export interface FakeBridge {
  readonly bridge: LockstepBridge;
  /** May be changed at any time. */
  readonly answers: FakeAnswers;
  /** Every request so far, in order. */
  readonly requests: readonly { readonly name: RequestName; readonly args: unknown }[];
  /** Emits an event of the selected group to every listener. */
  readonly emit: <Kind extends GroupEvent['kind']>(kind: Kind, payload: PayloadOf<Kind>) => void;
  /** Replaces the app state and emits the change. */
  readonly change: (app: AppView) => void;
  /** The number of registered listeners. */
  readonly listening: () => number;
}

export function createFakeBridge(given: Partial<FakeAnswers> = {}): FakeBridge {
  const answers: FakeAnswers = {
    app: appView(),
    snapshot: snapshot(),
    row: () => {
      throw new Error('this fake has no history to load');
    },
    far: [],
    thread: [],
    details: null,
    call: null,
    found: { hits: [], isComplete: true },
    listing: EMPTY_LISTING,
    start: ok(null),
    join: ok(null),
    directChat: ok('here'),
    findings: [],
    probes: [],
    relayChoice: ok(null),
    hasTray: true,
    hasNotificationFailed: false,
    files: {},
    fileText: '',
    invite: ok({
      groupId: 'c0ffee00c0ffee00',
      groupName: 'Lake weekend',
      inviterName: 'Ben',
      seeds: ['192.168.1.20:6001'],
      existingGroup: null,
    }),
    invites: [inviteView()],
    profile: { name: 'Ann', colour: 0, picture: null, otherNames: [] },
    contacts: [],
    standings: [],
    code: safetyNumber(),
    refusal: null,
    ...given,
  };
  const requests: { name: RequestName; args: unknown }[] = [];
  const listeners = new Set<(event: RendererEvent) => void>();
  let selectedThread: MessageId | null = null;
  let emitted: RowsUpdate | null = null;

  function tell(event: RendererEvent): void {
    for (const listener of listeners) listener(event);
  }

  function emit<Kind extends GroupEvent['kind']>(kind: Kind, payload: PayloadOf<Kind>): void {
    const event = { group: answers.app.selected ?? '', kind, payload } as RendererEvent;
    if (event.kind !== 'rows-changed') return tell(event);
    emitted = event.payload;
    if (selectedThread === null) return tell(event);
    const rows = threadRows(selectedThread);
    const inThread = { thread: selectedThread, rowCount: rows.length, rows: rows.slice(-200) };
    const flags = { isRenumbered: true, isShifted: false };
    tell({ ...event, payload: { ...event.payload, inThread: { ...inThread, ...flags } } });
  }

  /** An update that changes nothing in the conversation. */
  function lastUpdate(): RowsUpdate {
    const nothing = { rows: [], projected: [], skipped: null, caughtUpAt: 0, isShifted: false };
    return { ...(emitted ?? answers.snapshot.conversation), ...nothing };
  }

  function threadRows(root: MessageId): readonly Row[] {
    const known = [...answers.snapshot.conversation.rows, ...answers.far];
    const all = [...known.filter(({ id }) => id === root).slice(0, 1), ...answers.thread];
    return all.map((row, at) => ({ ...row, rowIndex: at + 1 }));
  }

  function change(app: AppView): void {
    answers.app = app;
    tell({ kind: 'app-changed', payload: app });
  }

  function send(text: string, replyTo: MessageId | null): Result<MessageId, PeerError> {
    if (answers.refusal !== null) return { ok: false, error: answers.refusal };
    const payload = { kind: 'text', text, ...(replyTo !== null && { replyTo }) } as const;
    emit('message-durable', waitingMessage(text, { payload }));
    return ok('message');
  }

  function load(from: RowIndex, limit: number): readonly Row[] {
    const to = Math.min(answers.snapshot.conversation.rowCount, from + limit - 1);
    return Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => answers.row(from + i));
  }

  /** Requests without a handler here succeed silently. */
  const own: Partial<Handlers<Requests>> = {
    getApp: () => answers.app,
    selectGroup: ({ group }) => {
      change({ ...answers.app, selected: group });
      return null;
    },
    getSnapshot: () => {
      emitted = null;
      return answers.snapshot;
    },
    openDirectChat: () => answers.directChat,
    writeToPerson: () => answers.directChat,
    startGroup: () => answers.start,
    joinGroup: () => answers.join,
    getInvites: () => answers.invites,
    makeInvite: ({ asks, until, uses }) => {
      const made = inviteView({
        key: keyOf(50 + requests.filter(({ name }) => name === 'makeInvite').length),
        until,
        uses,
        asks,
      });
      answers.invites = [...answers.invites, made];
      return ok(made);
    },
    answerApplicants: () => ok(null),
    confirmMembers: () => ok(null),
    acceptMembers: () => ok(null),
    revokeInvite: ({ inviteKey }) => {
      answers.invites = answers.invites.filter(({ key }) => key !== inviteKey);
      return ok('revocation');
    },
    makeJoinCode: () =>
      ok({
        key: 'c0'.repeat(32),
        code: 'K7QF-M2XA-9RTBC',
        address: '192.168.1.11:6001',
        until: Date.now() + 600_000,
      }),
    getProfile: () => answers.profile,
    getContacts: () => answers.contacts,
    getStandings: () => answers.standings,
    getSafetyNumber: () => ({
      ...answers.code,
      persons: safetyListOf(answers.snapshot.status?.members ?? []).map(({ key }) => key),
      hasListCheck: false,
    }),
    confirmSafetyNumber: ({ who }) => [comparisonWith(who, answers.snapshot.status?.members ?? [])],
    runDiagnostics: () => answers.findings,
    probeRelays: () => answers.probes,
    chooseRelays: () => answers.relayChoice,
    chooseFileServers: () => answers.relayChoice,
    readInvite: () => answers.invite,
    sendText: ({ replyTo, text }) => send(text, replyTo),
    loadRows: ({ from, limit, thread }) =>
      thread === undefined
        ? load(from, limit)
        : threadRows(thread).slice(from - 1, from - 1 + limit),
    selectThread: ({ thread }) => {
      selectedThread = thread;
      if (thread !== null) queueMicrotask(() => emit('rows-changed', lastUpdate()));
      return null;
    },
    findMessages: ({ messages }) => answers.far.filter(({ id }) => messages.includes(id)),
    getLists: () =>
      answers.far.flatMap((row) =>
        row.kind === 'text' && row.list ? { id: row.id, version: row.seq } : [],
      ),
    readFilePart: ({ at, length }) =>
      new TextEncoder().encode(answers.fileText).slice(at, at + length),
    getFile: ({ message }) => answers.files[message] ?? null,
    evictFile: ({ evenIfLastCopy }) => evenIfLastCopy,
    getSeqGap: () => [
      { cause: 'election', times: 1 },
      { cause: 'reaction', times: 3 },
    ],
    getDetails: () => answers.details,
    search: () => answers.found,
    searchArchives: () => NO_ARCHIVE_HITS,
    searchAllGroups: () => answers.listing,
    getBookmarks: () => answers.listing,
    getMentions: () => answers.listing,
    // In the fixtures, a row's position equals its sequence number.
    findRowIndex: ({ seq, thread }) =>
      thread === undefined ? seq : threadRows(thread).findIndex((row) => row.seq === seq) + 1,
    exportConversation: () => ok('/home/ann/Lake weekend.html'),
    copyText: () => true,
    hasTray: () => answers.hasTray,
    hasNotificationFailed: () => answers.hasNotificationFailed,
    servePage: () => ok('http://192.168.1.20:8601/'),
    getDraftFiles: () => [],
    watchCall: ({ after }) => (after === null ? answers.call : new Promise(() => undefined)),
  };

  function answer(name: RequestName, args: never): unknown {
    // The ids of taps are random.
    const { tap, ...known } = (args ?? {}) as Tapped;
    requests.push({ name, args: tap === undefined ? args : known });
    if (own[name] !== undefined) return own[name](args);
    return REQUESTS[name].fallback('') === null ? null : ok(null);
  }

  const asks = REQUEST_NAMES.map(
    (name) => [name, (args: never) => Promise.resolve(answer(name, args))] as const,
  );
  const subscribe: LockstepBridge['subscribe'] = (listener) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
  const bridge = { ...Object.fromEntries(asks), subscribe } as unknown as LockstepBridge;
  return { bridge, answers, requests, emit, change, listening: () => listeners.size };
}
