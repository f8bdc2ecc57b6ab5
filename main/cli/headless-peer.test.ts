/** Session shutdown and exit codes, input backpressure, and in-order delivery to a slow reader. */
import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { PeerError } from '../../shared/model.ts';
import type { PeerEvent } from '../peer/peer-event.ts';
import { chain, epoch, idOf, keyOf, messageOf } from '../../shared/protocol/testing/entries.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { createLogger } from '../platform/logger.ts';
import type { Peer, PeerOptions } from '../peer/assembly/peer.ts';
import type { LineInput, InputHandlers } from './input.ts';
import { BufferedStdout } from './output.ts';
import { HeadlessPeer } from './headless-peer.ts';
import type { HeadlessInterface } from './user-interface.ts';

vi.mock(import('../peer/assembly/peer.ts'), () => ({
  openPeer: (options, onEvent) => peer.open(options, onEvent),
}));

vi.mock(import('../peer/admission/ask-for-invite.ts'), async (original) => ({
  ...(await original()),
  askForInvite: (_seeds, _name, { signal }) => once(signal, 'abort').then(() => err('unanswered')),
}));

/** A peer whose events the test emits. */
class FakePeer {
  refusal: PeerError | null = null;
  /** Resolves when the peer has opened. */
  opening: Promise<void> = Promise.resolve();
  emit: (event: PeerEvent) => void = () => undefined;
  onFinal = (entries: readonly Entry[]): void => this.emit({ kind: 'final', entries });
  notYetDurableCount = 0;
  stored: readonly Entry[] = [];
  isOpen = false;
  stopped = 0;
  /** Resolves when the peer has left. */
  stopping: Promise<void> = Promise.resolve();
  abandoned = 0;
  /** The fork of each opening. */
  readonly forks: (string | undefined)[] = [];

  async open(
    options: PeerOptions,
    onEvent: (event: PeerEvent) => void,
  ): Promise<Result<Peer, PeerError>> {
    this.emit = onEvent;
    this.forks.push(options.fork?.kind);
    await this.opening;
    this.isOpen = true;
    return this.refusal === null ? ok(this as unknown as Peer) : err(this.refusal);
  }

  readonly mailbox = { finishUploads: () => Promise.resolve() };

  readonly status = () => ({});

  async stop(): Promise<void> {
    this.stopped += 1;
    if (!this.isOpen) return;
    this.isOpen = false;
    await this.stopping;
    this.emit({ kind: 'closed' });
  }

  abandon(): Promise<void> {
    this.abandoned += 1;
    return Promise.resolve();
  }

  readonly history = {
    entries: (from: number, limit: number): Promise<readonly Entry[]> =>
      Promise.resolve(this.stored.slice(from - 1, from - 1 + limit)),
  };
}

/** Final messages; each id ends in its sequence number. */
const conversation = chain(
  epoch(1, 1),
  Array.from({ length: 501 }, (_, i) => messageOf(i + 1, 1, i === 0 ? null : i)),
);

/** Enough to congest the output. */
const much = 'x'.repeat(5 * 1024 * 1024);

function error(code: 'BAD_OPTION' | 'DISK' | 'UNREACHABLE', fatal = true): PeerError {
  return { code, message: 'words', fatal } as PeerError;
}

let peer: FakePeer;
let stream: PassThrough;
let output: BufferedStdout;
let input: InputHandlers | null;
/** Whether input was paused or resumed, in order. */
let flow: string[];
/** What the interface was asked to show, in order. */
let shown: string[];
let headless: HeadlessPeer;
/** The interface's unfinished lookup, if any. */
let behind: Promise<void> | null;

const shows: HeadlessInterface = {
  show: ({ kind }) => shown.push(kind),
  showFinal: (entries) => shown.push(...entries.map(({ seq }) => `#${seq}`)),
  showError: ({ code }) => shown.push(code),
  handleLine: (line) => shown.push(`> ${line}`),
  idle: () => behind,
  backlog: () => behind,
};

beforeEach(() => {
  peer = new FakePeer();
  stream = new PassThrough();
  output = new BufferedStdout(stream, () => undefined);
  input = null;
  flow = [];
  shown = [];
  behind = null;
  const source: LineInput = {
    start: (handlers) => {
      input = handlers;
    },
    pause: () => flow.push('pause'),
    resume: () => flow.push('resume'),
  };
  const options = {
    json: true,
    verify: false,
    findsNearby: false,
    quiet: false,
    emitsTraceEvents: false,
    id: 1,
    host: null,
    port: null,
    usesNatTraversal: null,
    seeds: [],
    inviteLink: null,
    code: null,
    data: '',
    name: null,
    groupName: null,
    heartbeatMs: 250,
    evictAfterMs: 30_000,
    logLevel: 'silent',
    keepFiles: null,
    dial: new Map(),
  } as const;
  headless = new HeadlessPeer({
    options: { ...options, name: 'Ada' },
    output,
    asks: true,
    input: source,
    logger: createLogger({ level: 'silent' }),
  });
});

afterEach(() => {
  vi.useRealTimers();
});

/** Starts a headless peer and waits until the peer is open. `exit` resolves with the exit code. */
async function open(): Promise<{ readonly exit: Promise<number> }> {
  const exit = headless.run(shows);
  await vi.waitFor(() => expect(headless.peer()).not.toBeNull());
  return { exit };
}

function accept(seq: number): void {
  const payload = { kind: 'text', text: 'hi' } as const;
  const message = { id: idOf(seq), author: keyOf(1), payload, sentAt: 0, provisionalSeq: null };
  peer.emit({ kind: 'durable', message });
}

describe('the exit code', () => {
  test.each([
    ['BAD_OPTION', 2],
    ['DISK', 1],
  ] as const)('is, when opening fails with %s, %i', async (code, exit) => {
    peer.refusal = error(code);
    expect(await headless.run(shows)).toBe(exit);
    expect(shown).toEqual([code]);
  });

  test.each<[string, () => void, number]>([
    ['a fatal error', () => peer.emit({ kind: 'error', error: error('DISK') }), 1],
    ['a warning', () => peer.emit({ kind: 'error', error: error('UNREACHABLE', false) }), 0],
    ['nothing else', () => undefined, 0],
    ['its reader went', () => headless.onOutputFailed(true), 0],
    ['the disk of its reader was full', () => headless.onOutputFailed(false), 1],
  ])('is correct after %s', async (_what, happen, code) => {
    const { exit } = await open();
    happen();
    headless.quit();
    expect(await exit).toBe(code);
    expect(peer.stopped).toBe(1);
  });
});

test('quitting during start-up leaves once the peer is open, and reads no input', async () => {
  let opened: () => void = () => undefined;
  peer.opening = new Promise((resolve) => {
    opened = resolve;
  });
  const exit = headless.run(shows);
  headless.quit();
  expect(peer.stopped).toBe(0);
  opened();
  expect(await exit).toBe(0);
  expect([peer.stopped, input]).toEqual([1, null]);
});

test.each<[string, () => void]>([
  ['the user', () => headless.fork('repair')],
  ['the peer', () => peer.emit({ kind: 'repair-due' })],
])('a repair that %s asks for while the peer reopens is made afterwards', async (_who, ask) => {
  await open();
  const { promise, resolve: opened } = Promise.withResolvers<void>();
  peer.opening = promise;
  headless.fork('create');
  await vi.waitFor(() => expect(peer.forks).toEqual([undefined, 'create']));
  ask();
  opened();
  await vi.waitFor(() => expect(peer.forks).toEqual([undefined, 'create', 'repair']));
});

test('a killed headless peer does not leave the group', async () => {
  await open();
  await headless.abandon();
  expect([peer.abandoned, peer.stopped]).toEqual([1, 0]);
});

describe('the end of input', () => {
  test("waits until the peer's own messages are persisted, final and shown", async () => {
    const { exit } = await open();
    const lefts: number[] = [];
    input?.onLine('hello');
    peer.notYetDurableCount = 1;
    input?.onEnd();
    // Anything that is not blocked finishes within one event loop turn.
    await turn();
    lefts.push(peer.stopped);
    peer.notYetDurableCount = 0;
    accept(1);
    await turn();
    lefts.push(peer.stopped);
    output.line(much);
    peer.stored = conversation.slice(0, 1);
    peer.onFinal(peer.stored);
    await turn();
    lefts.push(peer.stopped);
    stream.resume();
    expect(await exit).toBe(0);
    expect([lefts, shown]).toEqual([
      [0, 0, 0],
      ['> hello', 'durable', '#1'],
    ]);
  });

  test.each([
    ['stored', 0, 0],
    ['not even stored', 1, 1],
  ])('times out on a message that is %s', async (_what, notYetDurableCount, code) => {
    const { exit } = await open();
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    accept(1);
    peer.notYetDurableCount = notYetDurableCount;
    input?.onEnd();
    await vi.advanceTimersByTimeAsync(9_999);
    // Progress resets the timeout.
    accept(2);
    await vi.advanceTimersByTimeAsync(9_999);
    expect(peer.stopped).toBe(0);
    await vi.advanceTimersByTimeAsync(1);
    expect(peer.stopped).toBe(1);
    expect(await exit).toBe(code);
  });
});

describe('input', () => {
  test('pauses while too many sends are not yet persisted', async () => {
    await open();
    peer.notYetDurableCount = 8_191;
    input?.onLine('a');
    expect(flow).toEqual([]);
    peer.notYetDurableCount = 8_192;
    input?.onLine('b');
    input?.onLine('c');
    peer.notYetDurableCount = 4_097;
    accept(1);
    expect(flow).toEqual(['pause']);
    peer.notYetDurableCount = 4_096;
    accept(2);
    expect(flow).toEqual(['pause', 'resume']);
  });

  test('pauses while the output is overfull', async () => {
    await open();
    for (let i = 0; i <= 1_000; i++) {
      output.longLine(async function* () {
        yield '\n';
      });
    }
    input?.onLine('/history');
    expect(flow).toEqual(['pause']);
    await vi.waitFor(() => expect(flow).toEqual(['pause', 'resume']));
  });

  test('pauses, and defers its end, while many commands wait', async () => {
    await open();
    let found = (): void => undefined;
    behind = new Promise((resolve) => {
      found = resolve;
    });
    input?.onLine('about an earlier message');
    expect(flow).toEqual(['pause']);
    input?.onEnd();
    await turn();
    expect(peer.stopped).toBe(0);
    behind = null;
    found();
    await vi.waitFor(() => expect([flow, peer.stopped]).toEqual([['pause', 'resume'], 1]));
  });

  test('reports an unreadable line', async () => {
    await open();
    input?.onUnreadable('the line is too long');
    expect(shown).toEqual(['BAD_COMMAND']);
  });
});

/** Quits with a stalled reader under fake timers. The returned function reports whether the headless peer has ended. */
function quitUnread(exit: Promise<number>): () => boolean {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  let over = false;
  void exit.then(() => {
    over = true;
  });
  output.line(much);
  headless.quit();
  return () => over;
}

describe('a slow reader', () => {
  test('gets final entries later from disk, without gaps or duplicates', async () => {
    await open();
    peer.onFinal(conversation.slice(0, 2));
    output.line(much);
    peer.stored = conversation.slice(0, 5);
    peer.onFinal(conversation.slice(2, 4));
    peer.onFinal(conversation.slice(4, 5));
    await turn();
    expect(shown).toEqual(['#1', '#2']);
    stream.resume();
    await vi.waitFor(() => expect(shown).toHaveLength(5));
    peer.onFinal(conversation.slice(5, 6));
    expect(shown).toEqual(['#1', '#2', '#3', '#4', '#5', '#6']);
  });

  test('does not get entries that were already final at the start', async () => {
    await open();
    peer.stored = conversation;
    peer.emit({
      kind: 'ready',
      id: 1,
      key: keyOf(1),
      host: '',
      port: 0,
      origin: '',
      commit: 8,
    });
    peer.onFinal(conversation.slice(8, 9));
    await turn();
    expect(shown).toEqual(['ready', '#9']);
  });

  test('gets no entry after a gap', async () => {
    await open();
    peer.onFinal(conversation.slice(0, 1));
    // The missing entries cannot be read from disk.
    peer.onFinal(conversation.slice(2, 3));
    await turn();
    peer.onFinal(conversation.slice(3, 4));
    expect(shown).toEqual(['#1']);
  });

  test('gets the remaining output, but delays the exit by at most the leave timeout', async () => {
    const { exit } = await open();
    const isOver = quitUnread(exit);
    await vi.advanceTimersByTimeAsync(2_899);
    expect(isOver()).toBe(false);
    await vi.advanceTimersByTimeAsync(1);
    expect(isOver()).toBe(true);
  });

  test('gets a grace period even after a leave that used up its timeout', async () => {
    const { exit } = await open();
    let hasLeft: () => void = () => undefined;
    peer.stopping = new Promise((resolve) => {
      hasLeft = resolve;
    });
    const isOver = quitUnread(exit);
    await vi.advanceTimersByTimeAsync(3_000);
    hasLeft();
    await vi.advanceTimersByTimeAsync(199);
    expect(isOver()).toBe(false);
    await vi.advanceTimersByTimeAsync(1);
    expect(isOver()).toBe(true);
  });

  test('gets a started long answer before the peer leaves, as long as it keeps reading', async () => {
    const { exit } = await open();
    let goOn: () => void = () => undefined;
    const answered = new Promise<void>((resolve) => {
      goOn = resolve;
    });
    output.longLine(async function* () {
      await answered;
      yield '\n';
    });
    headless.quit();
    await turn();
    expect(peer.stopped).toBe(0);
    goOn();
    expect(await exit).toBe(0);
    expect(peer.stopped).toBe(1);
  });

  test('is not waited for once it has read the remaining output, and no more entries are fetched', async () => {
    const { exit } = await open();
    output.line(much);
    peer.stored = conversation;
    peer.onFinal(conversation);
    headless.quit();
    let taken = 0;
    stream.on('data', (bytes: Buffer) => {
      taken += bytes.length;
    });
    await exit;
    expect(taken).toBe(much.length + 1);
    await turn();
    // Only the batch that was due when the headless peer quit, not the whole backlog.
    expect(shown).toHaveLength(500);
  });
});

test('quitting while a request to join waits is no failure', async () => {
  const { exit } = await open();
  peer.emit({ kind: 'error', error: { code: 'NOT_INVITED', message: 'words', fatal: true } });
  peer.emit({ kind: 'closed' });
  peer.stopping = new Promise(() => undefined);
  headless.quit();
  expect([await exit, shown]).toEqual([0, []]);
});
