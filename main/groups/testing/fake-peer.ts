/** Fake peers for tests of the app. They open no socket and no file, and emit only what the test scripts. */
import type { FatalCode, PeerError, SendOutcome } from '../../../shared/model.ts';
import type { EphemeralFrame } from '../../../shared/protocol/ephemeral.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { needsAdmin } from '../../../shared/record/record.ts';
import { unsignedText } from '../../../shared/record/testing/unsigned.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { NO_RULINGS } from '../../../shared/view/fold.ts';
import { NO_CLOCKS } from '../../../shared/view/written-at.ts';
import type { Peer, PeerOptions } from '../../peer/assembly/peer.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';
import { packEntries } from '../../peer/storage/write-codec.ts';
import { mkdirSync } from 'node:fs';
import { basename } from 'node:path';

/** The event of a peer that knows its group. */
export const ready = {
  kind: 'ready',
  id: 7,
  key: keyOf(7),
  host: '127.0.0.1',
  port: 6001,
  origin: 'aa',
  invite: 'lockstep://x',
  commit: 0,
} as const;

/** Opens fake peers that share this configuration. By default, scripted events come from the one opened last. */
export class FakePeer {
  /** The options of each open, in order. */
  readonly opened: PeerOptions[] = [];
  /** Opening waits for this. */
  started: Promise<void> = Promise.resolve();
  /** The error with which opening fails, for all peers or by folder name. */
  refusal: FatalCode | null = null;
  readonly refusals = new Map<string, FatalCode>();
  portInUse: number | null = null;
  /** The final entries, the same in every peer's folder. */
  finalEntries: Entry[] = [];
  /** Events emitted while a peer starts. */
  startupEvents: PeerEvent[] = [];
  closed = 0;
  /** The texts that the peers were asked to send, in order. */
  readonly sentTexts: string[] = [];
  /** The ephemeral frames that were sent. */
  readonly sentFrames: EphemeralFrame[] = [];
  /** Stopping waits for this. */
  stopped: Promise<void> = Promise.resolve();
  invite: string = ready.invite;
  outcome: Promise<SendOutcome> = Promise.resolve(ok('01900000-0000-7000-8000-000000000009'));
  mailbox: Peer['mailbox'] = UNUSED_MAILBOX;
  status: (commit: number) => PeerStatus = statusAt;
  readonly #listeners = new Map<string, (event: PeerEvent) => void>();

  get options(): PeerOptions | null {
    return this.opened.at(-1) ?? null;
  }

  /** Emits an event from the newest peer, or from the one in this folder. */
  emit(event: PeerEvent, folder = basename(this.options?.data ?? '')): void {
    this.#listeners.get(folder)?.(event);
  }

  /** Finalises these entries at the newest peer, or at the one in this folder. */
  finalise(entries: readonly Entry[], folder = basename(this.options?.data ?? '')): void {
    this.finalEntries.push(...entries);
    this.emit({ kind: 'final', entries }, folder);
  }

  fail(code: FatalCode): void {
    this.emit({ kind: 'error', error: { code, message: 'words', fatal: true } });
  }

  readonly open = async (
    options: PeerOptions,
    onEvent: (event: PeerEvent) => void,
  ): Promise<Result<Peer, PeerError>> => {
    const folder = basename(options.data);
    this.opened.push(options);
    this.#listeners.set(folder, onEvent);
    mkdirSync(options.data, { recursive: true });
    await this.started;
    const isTaken = options.port === this.portInUse;
    const code = isTaken ? 'PORT_IN_USE' : (this.refusals.get(folder) ?? this.refusal);
    if (code !== null) return err({ code, message: 'words', fatal: true });
    const end = async (): Promise<void> => {
      await this.stopped;
      this.closed += 1;
    };
    for (const event of this.startupEvents) onEvent(event);
    return ok({
      messages: fakeMessages(() => this.outcome, this.sentTexts),
      ...fakeListsAndTopics(() => this.outcome),
      outbox: { once: (_tap, command) => command() },
      approvals: NO_APPLICANTS,
      confirmation: NOTHING_TO_CONFIRM,
      membership: fakeMembership(() => this.invite),
      history: {
        find: () => Promise.resolve(null),
        packedEntries: (from) => Promise.resolve(packEntries(this.finalEntries.slice(from - 1))),
        entries: (from, limit) =>
          Promise.resolve(this.finalEntries.slice(from - 1, from - 1 + limit)),
        pending: () => [],
        isPermitted: ({ author, body }) =>
          !needsAdmin(body) ||
          this.status(0).members.some(({ admin, key }) => admin && key === author),
      },
      notes: NO_NOTES,
      pushSender: { notifyDirect: () => {} },
      devices: NO_DEVICES,
      direct: NOT_DIRECT,
      files: NO_FILES,
      mailbox: this.mailbox,
      reach: UNDECIDED_REACH,
      greetings: { whenStored: async () => {} },
      rulingsFrom: () => NO_RULINGS,
      clocks: NO_CLOCKS,
      sendEphemeral: (frame) => this.sentFrames.push(frame),
      sendReadReceipt: (receipt) => this.sentFrames.push(receipt),
      status: () => this.status(this.finalEntries.length),
      diagnose: () => Promise.resolve([]),
      setTraceListener: () => {},
      debt: null,
      isStatusDirty: false,
      depart: async () => {},
      isAllDelivered: () => true,
      stop: end,
      close: end,
    });
  };
}

/** The mailbox of a group that does not use one. */
export const UNUSED_MAILBOX: Peer['mailbox'] = {
  servers: {
    chooseRelays: async () => ok('01900000-0000-7000-8000-00000000000e'),
    chooseFileServers: async () => ok('01900000-0000-7000-8000-00000000000f'),
  },
  setOptedOut: async () => {},
  deliveries: () => [],
  probeRelays: async () => [],
  probeFileServers: async () => [],
  flush: async () => {},
  postGreetings: () => {},
};

/** The commands of a peer that never joins the DHT. */
export const UNDECIDED_REACH: Peer['reach'] = {
  choose: async () => ok('01900000-0000-7000-8000-00000000000d'),
  setNatTraversal: async () => {},
  followConsent: async () => {},
  turnSwitchesOff: async () => {},
  inheritNatTraversal: async () => {},
  wake: () => {},
};

export const NOTHING_TO_CONFIRM: Peer['confirmation'] = {
  confirmMembers: async () => ok(null),
  acceptMembers: async () => ok(null),
};

export const NO_APPLICANTS: Peer['approvals'] = {
  answerApplicants: async () => ok(null),
  outcomeFor: () => null,
};

/** The device commands of a peer whose user has one device, and gets no other. */
export const NO_DEVICES: Peer['devices'] = {
  invitesOf: () => [],
  invites: () => [],
  makeInvite: () => Promise.resolve(err({ code: 'NOT_READY', message: 'no links', fatal: false })),
  retire: () => Promise.resolve(err({ code: 'NOT_READY', message: 'no device', fatal: false })),
};

/** The commands of a peer whose group is no direct chat, and does not become one. */
export const NOT_DIRECT: Peer['direct'] = {
  terms: null,
  aliases: [],
  addAlias: () => Promise.resolve(false),
  begin: () => Promise.resolve(err({ code: 'NOT_READY', message: 'no chat', fatal: false })),
  link: () => null,
  salt: new Uint8Array(16),
  signAlias: () => new Uint8Array(0),
};

/** The notes of a peer that has none and writes none. */
export const NO_NOTES: Peer['notes'] = {
  read: () => Promise.resolve([]),
  subscribe: () => () => undefined,
  write: () => Promise.resolve(err({ code: 'NOT_READY', message: 'no notes', fatal: false })),
};

/** File sharing of a peer that has no files and accepts none. */
export const NO_FILES: Peer['files'] = {
  loaded: Promise.resolve(),
  undelivered: 0,
  findHolders: () => {},
  evict: () => Promise.resolve(true),
  hasRoom: () => Promise.resolve(true),
  holdForExport: () => Promise.resolve(null),
  releaseExportHold: () => {},
  markPlayed: () => {},
  createTemporaryCopy: () => Promise.resolve(null),
  read: () => Promise.resolve(new Uint8Array(0)),
  stateOf: () => null,
  startImport: () => Promise.resolve(null),
  setDownloadRequested: () => {},
};

/** Membership commands of a group whose members never change. The user has one invite, with this link. */
export function fakeMembership(link: () => string): Peer['membership'] {
  const invite = { key: keyOf(8), maker: keyOf(7), until: 0, uses: 0, used: 0, isRevoked: false };
  const done = ok('01900000-0000-7000-8000-00000000000f');
  return {
    invites: () => [{ ...invite, link: link() }],
    makeInvite: async (terms) => ok({ ...invite, ...terms, link: link() }),
    revokeInvite: async () => done,
    makeJoinCode: async () =>
      ok({ key: 'c0'.repeat(32), code: 'K7QF-M2XA-9RTBC', address: '127.0.0.1:6001', until: 1 }),
    removeMember: async () => done,
    setAdmin: async () => done,
    allowBrowsers: async () => done,
    restrictInvites: async () => done,
    safetyNumber: () => ({ digits: ['12345'], words: ['lake'], place: 1 }),
  };
}

/** The status of a founder that leads its group alone. */
export function statusAt(commit: number, name = 'Ada'): PeerStatus {
  return {
    id: 7,
    key: keyOf(7),
    role: 'leader',
    established: true,
    synchronising: false,
    leader: 7,
    epoch: [1, 7],
    voters: [7],
    voterSets: [[7]],
    commit,
    hash: '',
    pendingCount: 0,
    peers: [],
    members: [{ id: 7, key: keyOf(7), name, address: '', voter: true, joinSeq: 0 }],
    diverged: false,
    progress: null,
    groupName: '',
    natTraversal: 'off',
    indirectConnections: [],
  };
}

/** An entry with one of the user's messages. */
export function entryAt(seq: number, part: Partial<Entry> = {}): Entry {
  return {
    seq,
    epoch: { number: 1, leader: 7 },
    kind: 'message',
    id: `01900000-0000-7000-8000-${String(seq).padStart(12, '0')}`,
    author: keyOf(7),
    after: null,
    sentAt: seq,
    body: unsignedText(Buffer.from(`text ${seq}`)),
    hash: new Uint8Array(32).fill(seq),
    ...part,
  };
}

/** Message commands that all give the same answer. `sendText` appends to `sentTexts`. */
export function fakeMessages(
  answer: () => Promise<SendOutcome>,
  sentTexts: string[] = [],
): Peer['messages'] {
  return {
    sendText: ({ text }) => {
      sentTexts.push(text);
      return answer();
    },
    messageOf: () => Promise.resolve(null),
    threadOf: () => Promise.resolve({}),
    forwardText: answer,
    sendFile: answer,
    sendList: answer,
    editMessage: answer,
    addLinkPreview: answer,
    react: answer,
    deleteMessage: answer,
    hideMessage: answer,
    summariseCall: answer,
  };
}

/** List, topic, timer and group info commands that all give the same answer. */
export function fakeListsAndTopics(
  answer: () => Promise<SendOutcome>,
): Pick<Peer, 'expiries' | 'info' | 'lists' | 'topics'> {
  return {
    expiries: { setLifetime: answer },
    info: {
      renameGroup: answer,
      renameSelf: answer,
      pinMessage: answer,
      setGroupDescription: answer,
      setPicture: answer,
      restrictInfo: answer,
    },
    lists: {
      pick: answer,
      addOption: answer,
      closeList: answer,
      moveEvent: answer,
      cancelEvent: answer,
    },
    topics: {
      getOrCreateTopic: answer,
      renameTopic: answer,
      closeTopic: answer,
      reserveForAnnouncements: answer,
      moveMessage: answer,
    },
  };
}
