/** Suspending a peer for system sleep: which events reach its group, and which must not. */
import type { FatalCode, PeerError, SendOutcome } from '../../../shared/model.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { NO_RULINGS } from '../../../shared/view/fold.ts';
import { NO_CLOCKS } from '../../../shared/view/written-at.ts';
import type { Peer, PeerOptions } from '../../peer/assembly/peer.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';
import { createLogger } from '../../platform/logger.ts';
import {
  NO_DEVICES,
  NO_FILES,
  NO_NOTES,
  NOT_DIRECT,
  fakeMembership,
  fakeListsAndTopics,
} from '../testing/fake-peer.ts';
import type { PeerHandle } from './peer-handle.ts';
import { SuspendablePeers } from './suspendable-peer.ts';
import { beforeEach, expect, test, vi } from 'vitest';

const options: PeerOptions = {
  data: '/nowhere',
  id: 7,
  host: '192.0.2.7',
  port: 6001,
  seeds: [],
  inviteLink: null,
  code: null,
  name: 'Ada',
  logger: createLogger({ level: 'silent' }),
};
const ready = {
  kind: 'ready',
  id: 7,
  key: 'k',
  host: 'h',
  port: 1,
  origin: 'aa',
  invite: 'x',
  commit: 0,
} as const;

/** The sequence of events: peer instances by number, and what the group received. */
let story: string[];
/** The errors with which the next opens fail. */
let refusals: FatalCode[];
/** The port requested for each open. */
let ports: (number | null)[];
/** Leaving peers wait for this. */
let leaving: Promise<void>;
/** Opening peers wait for this. */
let opening: Promise<void>;
let suspendable: SuspendablePeers;
let peer: PeerHandle;

beforeEach(async () => {
  vi.useRealTimers();
  story = [];
  refusals = [];
  ports = [];
  leaving = Promise.resolve();
  opening = Promise.resolve();
  suspendable = new SuspendablePeers(openPeerHandle);
  const opened = await suspendable.openPeerHandle(options, (event) =>
    story.push(`heard ${event.kind}`),
  );
  if (!opened.ok) throw new Error('the first node opens');
  peer = opened.value;
  expect(story.splice(0)).toEqual(['1 opens', 'heard ready']);
});

async function openPeerHandle(
  { port }: PeerOptions,
  tell: (event: PeerEvent) => void,
): Promise<Result<Peer, PeerError>> {
  ports.push(port);
  const number = ports.length;
  await opening;
  const code = refusals.shift();
  if (code !== undefined) return err({ code, message: 'words', fatal: true });
  story.push(`${number} opens`);
  tell(ready);
  let closing: Promise<void> | null = null;
  const close = async (): Promise<void> => {
    await leaving;
    story.push(`${number} has left`);
    tell({ kind: 'closed' });
  };
  const end = (): Promise<void> => (closing ??= close());
  return ok({
    messages: {
      sendFile: () => Promise.reject(new Error('nobody sends a file')),
      sendText: ({ text }) => {
        if (closing !== null) return Promise.resolve(err(notSent));
        story.push(`${number} sends ${text}`);
        return Promise.resolve(ok(text));
      },
      sendList: () => ok('id'),
      forwardText: () => ok('id'),
      editMessage: () => ok('id'),
      addLinkPreview: () => ok('id'),
      react: () => ok('id'),
      deleteMessage: () => ok('id'),
      hideMessage: () => ok('id'),
    },
    ...fakeListsAndTopics(() => Promise.resolve(ok('id'))),
    membership: fakeMembership(() => 'lockstep://x'),
    history: { packedEntries: () => Promise.resolve(new Uint8Array(0)), pending: () => [] },
    files: NO_FILES,
    notes: NO_NOTES,
    devices: NO_DEVICES,
    direct: NOT_DIRECT,
    rulingsFrom: () => NO_RULINGS,
    clocks: NO_CLOCKS,
    sendEphemeral: ({ kind }, to) => story.push(`${number} sends ${kind} to ${to ?? 'all'}`),
    status: () => status,
    diagnose: () => Promise.resolve([]),
    setTraceListener: () => {},
    stop: end,
    close: end,
  });
}

/** Sends a text once the peer is running. */
async function say(text: string): Promise<SendOutcome> {
  return (await peer.whenRunning()).messages.sendText({ text });
}

/** A promise with its resolver. */
function gate(): { readonly open: () => void; readonly passed: Promise<void> } {
  let open = (): void => undefined;
  const passed = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { open, passed };
}

/** Resolves after everything that does not wait for a peer has finished. */
function turn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

const notSent: PeerError = { code: 'NOT_READY', message: 'It was not sent.', fatal: false };

const status: PeerStatus = {
  id: 7,
  key: 'k',
  role: 'follower',
  established: true,
  synchronising: false,
  leader: 9,
  epoch: [1, 9],
  voters: [7, 9],
  voterSets: [[7, 9]],
  commit: 1,
  hash: '',
  pendingCount: 0,
  peers: [{ id: 9, key: 'l', connected: true, suspected: false, phi: 0, rttMs: null, commit: 0 }],
  members: [],
  diverged: false,
  progress: null,
  groupName: '',
  natTraversal: 'off',
  indirectConnections: [],
};

test('leaves before sleep and reopens after it, without events to the group', async () => {
  await suspendable.suspend();
  expect(story).toEqual(['1 has left']);
  expect(peer.status()).toMatchObject({ leader: null, peers: [{ id: 9, connected: false }] });
  await suspendable.resume();
  expect(story).toEqual(['1 has left', '2 opens']);
  expect(peer.status()).toEqual(status);
  // The stored port, or a free one.
  expect(ports).toEqual([6001, 0]);
  await peer.stop();
  expect(story.slice(2)).toEqual(['2 has left', 'heard closed']);
});

test('messages written while suspended are sent in order after the resume', async () => {
  const left = gate();
  leaving = left.passed;
  const resting = suspendable.suspend();
  await turn();
  const sent = [say('a')];
  left.open();
  await resting;
  sent.push(say('b'));
  await suspendable.resume();
  expect(await Promise.all(sent)).toEqual([ok('a'), ok('b')]);
  expect(story).toEqual(['1 has left', '2 opens', '2 sends a', '2 sends b']);
});

test('after sleep and wake events during a leave, the last one determines the state', async () => {
  const left = gate();
  leaving = left.passed;
  void suspendable.suspend();
  await turn();
  void suspendable.resume();
  const resting = suspendable.suspend();
  left.open();
  await resting;
  expect(story).toEqual(['1 has left']);
  void suspendable.resume();
  void suspendable.suspend();
  await suspendable.resume();
  expect(story).toEqual(['1 has left', '2 opens']);
});

test('a peer that was opened with a fork does not fork again after a sleep', async () => {
  const forks: unknown[] = [];
  const peers = new SuspendablePeers((given, tell) => {
    forks.push(given.fork);
    return openPeerHandle(given, tell);
  });
  await peers.openPeerHandle({ ...options, fork: { kind: 'create' } }, () => undefined);
  await peers.suspend();
  await peers.resume();
  expect(forks).toEqual([{ kind: 'create' }, undefined]);
});

test('a wake without a sleep before it changes nothing', async () => {
  await suspendable.resume();
  expect(story).toEqual([]);
});

test('retries until the network is up, and warns if that takes long', async () => {
  vi.useFakeTimers();
  await suspendable.suspend();
  refusals = Array.from({ length: 12 }, () => 'BAD_OPTION');
  const waking = suspendable.resume();
  await vi.advanceTimersByTimeAsync(8_999);
  expect(story).toEqual(['1 has left']);
  await vi.advanceTimersByTimeAsync(3_001);
  await waking;
  expect(story).toEqual(['1 has left', 'heard error', '14 opens']);
});

test('a folder that can no longer be opened ends the group without retries', async () => {
  await suspendable.suspend();
  refusals = ['CORRUPT'];
  await suspendable.resume();
  expect(story).toEqual(['1 has left', 'heard error']);
  const sending = say('a');
  await peer.close();
  expect(await sending).toEqual(err(notSent));
});

test('all groups are left before the sleep, and each is back after it', async () => {
  const other = await suspendable.openPeerHandle(
    { ...options, data: '/elsewhere' },
    () => undefined,
  );
  story.length = 0;
  await suspendable.suspend();
  expect(story.toSorted()).toEqual(['1 has left', '2 has left']);
  await suspendable.resume();
  expect(story.slice(2).toSorted()).toEqual(['3 opens', '4 opens']);
  if (other.ok) await other.value.stop();
  story.length = 0;
  await suspendable.suspend();
  expect(story).toHaveLength(1);
});

test('quitting during a resume also closes the new peer', async () => {
  await suspendable.suspend();
  const opened = gate();
  opening = opened.passed;
  void suspendable.resume();
  await turn();
  const closing = peer.stop();
  opened.open();
  await closing;
  expect(story).toEqual(['1 has left', '2 opens', 'heard ready', '2 has left', 'heard closed']);
});

test('quitting during a suspend does not reopen the peer', async () => {
  const left = gate();
  leaving = left.passed;
  void suspendable.suspend();
  await turn();
  void suspendable.resume();
  const sending = say('a');
  const closing = peer.stop();
  left.open();
  await closing;
  expect(await sending).toEqual(err(notSent));
  await suspendable.resume();
  expect(story).toEqual(['1 has left', 'heard closed']);
});

test('presence for one peer is not broadcast', () => {
  peer.sendEphemeral({ kind: 'read-receipt', seq: 1 }, 9);
  expect(story).toEqual(['1 sends read-receipt to 9']);
});
