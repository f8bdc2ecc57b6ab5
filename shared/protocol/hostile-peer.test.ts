/** Well-formed but malicious or nonsensical frames from a member must have no harmful effect. */
import { VOTERS_MAX } from '../model.ts';
import { ScriptedCluster } from '../sim/scripted.ts';
import { HEARTBEAT_MS_MIN, type ProtocolConfig } from './config.ts';
import type { Heartbeat, ProtocolFrame } from './frames.ts';
import { memberOf, messageOf, PLAIN_TESTIMONY } from './testing/entries.ts';
import { EPOCH_ZERO, type Entry, type Position, POSITION_ZERO } from './types.ts';
import { decodeProtocolFrame, encodeProtocolFrame } from './wire/codec.ts';
import { expect, test } from 'vitest';

/** A group of three that 3 leads. */
function groupOfThree(config: Partial<ProtocolConfig> = {}): ScriptedCluster {
  const stage = new ScriptedCluster();
  stage.config = { ...stage.config, ...config };
  stage.transcript.level = 'none';
  stage.found(1);
  stage.run(4_000);
  for (const id of [2, 3]) {
    stage.startPeer(id);
    stage.run(4_000);
  }
  expect(stage.replica(3).inspect().leading).not.toBeNull();
  // These tests forge histories, so a divergence alarm is not a false positive.
  for (const host of stage.hosts) host.folder = 'spoilt';
  return stage;
}

/** The next entry with a valid chain hash: a message that always has the same id. */
function next(stage: ScriptedCluster, { seq, epoch }: Position, hash: Uint8Array): Entry {
  const id = '01890000-0000-7000-8000-0000000000aa';
  const body = new Uint8Array([65]);
  const entry = {
    seq: seq + 1,
    epoch,
    id,
    author: stage.host(3).self.key,
    after: null,
    sentAt: 1,
    body,
  } as const;
  return { ...entry, kind: 'message', hash: stage.chainHash(hash, { ...entry, kind: 'message' }) };
}

/** A heartbeat from a peer that hears 1 and 3. */
function heartbeatOf(change: Partial<Heartbeat>): Heartbeat {
  return {
    kind: 'heartbeat',
    leader: null,
    established: false,
    epoch: EPOCH_ZERO,
    run: null,
    last: POSITION_ZERO,
    commitIndex: 0,
    commitHash: new Uint8Array(32),
    hears: [1, 3],
    knowsYou: true,
    synchronising: null,
    leaving: false,
    stamp: 0,
    intervalMs: 250,
    echo: null,
    testimony: PLAIN_TESTIMONY,
    ...change,
  };
}

test('an ACCEPT that contains one message twice is rejected', () => {
  const stage = groupOfThree();
  const { last, entryAt } = stage.replica(1).inspect();
  const first = next(stage, last, (entryAt(last.seq) as Entry).hash);
  const entries = [first, next(stage, first, first.hash)];
  const message = {
    kind: 'accept',
    epoch: last.epoch,
    prev: last,
    entries,
    commitIndex: 0,
  } as const;
  stage.input(stage.host(1), { kind: 'frame', from: 3, frame: message });
  expect(stage.replica(1).inspect().last.seq).toBe(last.seq);
});

test('an ACCEPT with an undecodable voter set is rejected', () => {
  const stage = groupOfThree();
  const { last, entryAt } = stage.replica(1).inspect();
  const message = next(stage, last, (entryAt(last.seq) as Entry).hash);
  const unhashed = { ...message, kind: 'voters', body: new Uint8Array([255, 255]) } as const;
  const entry = { ...unhashed, hash: stage.chainHash((entryAt(last.seq) as Entry).hash, unhashed) };
  const entries = [entry];
  const accept = {
    kind: 'accept',
    epoch: last.epoch,
    prev: last,
    entries,
    commitIndex: 0,
  } as const;
  stage.input(stage.host(1), { kind: 'frame', from: 3, frame: accept });
  expect(stage.replica(1).inspect().last.seq).toBe(last.seq);
});

test('a peer stops when a quorum reports divergence, but not for a single voter', () => {
  const stage = groupOfThree();
  stage.input(stage.host(1), { kind: 'refused-as-diverged', by: 2 });
  expect(stage.replica(1).status().diverged).toBe(false);
  stage.input(stage.host(1), { kind: 'refused-as-diverged', by: 3 });
  expect(stage.replica(1).status().diverged).toBe(true);
});

test('only the leader that was asked can refuse a JOIN', () => {
  const stage = groupOfThree();
  stage.transcript.level = 'roles';
  const refused = { kind: 'join-refused', code: 'ID_TAKEN' } as const;
  stage.input(stage.host(1), { kind: 'frame', from: 2, frame: refused });
  expect(stage.transcript.takeLines()).toEqual([]);
});

test('a frame with an epoch that would exhaust the number range is rejected', () => {
  const epoch = { number: 2 ** 48 + 1, leader: 2 };
  expect(decodeProtocolFrame(encodeProtocolFrame({ kind: 'prepare', epoch }))).toEqual({
    ok: false,
    error: 'epoch number out of range',
  });
});

test('a leader does not commit because of a commit index that another peer claims', () => {
  const stage = groupOfThree();
  stage.cut(3, 1);
  stage.cut(3, 2);
  stage.send(3, 'a', 4);
  stage.run(5);
  const { last, commitIndex, entryAt } = stage.replica(3).inspect();
  expect(last.seq).toBe(commitIndex + 1);
  const commitHash = (entryAt(last.seq) as Entry).hash;
  const message = heartbeatOf({
    leader: 3,
    epoch: last.epoch,
    last,
    commitIndex: last.seq,
    commitHash,
  });
  stage.input(stage.host(3), { kind: 'frame', from: 2, frame: message });
  expect(stage.replica(3).inspect().commitIndex).toBe(commitIndex);
});

/** Connects the holder of an old invite to these peers. */
function letIn(
  stage: ScriptedCluster,
  id: number,
  to: readonly number[],
  promised = EPOCH_ZERO,
): void {
  const peer = { ...memberOf(id), promised, nonce: 1 };
  for (const at of to) stage.input(stage.host(at), { kind: 'connected', peer });
}

test('without a quorum a voter does not follow a non-voter, which could withhold its messages', () => {
  const stage = groupOfThree();
  letIn(stage, 9, [1]);
  for (const id of [2, 3]) stage.crash(stage.host(id), { power: false, survivors: 0 });
  stage.run(3_000);
  const lead = { kind: 'provisional', run: { leader: 9, nonce: 1, counter: 1 } } as const;
  const message = { kind: 'coordinator', lead } as const;
  stage.input(stage.host(1), { kind: 'frame', from: 9, frame: message });
  expect(stage.replica(1).inspect().role.kind).toBe('leading-provisionally');
});

test('a voter set reported by a voter is trusted only while that voter is a member', () => {
  const stage = groupOfThree();
  letIn(stage, 9, [1]);
  const [voter, friend] = [stage.host(2).self, memberOf(9)];
  const { last } = stage.replica(1).inspect();
  const tell = (round: number): void => {
    const message = { kind: 'election', round, last, voterSet: [voter, friend] } as const;
    stage.input(stage.host(1), { kind: 'frame', from: 2, frame: message });
  };
  const replica = stage.replica(1);
  const now = stage.host(1).localTime(stage.now);
  const isAnswered = (): boolean => {
    const message = { kind: 'prepare', epoch: { number: 9, leader: 9 } } as const;
    replica.step(now, { kind: 'frame', from: 9, frame: message });
    return replica.takeReady().sends.some((sent) => sent.frame.kind === 'reject');
  };
  tell(1);
  expect(isAnswered()).toBe(true);
  replica.step(now, { kind: 'former-members', keys: new Set([voter.key]) });
  expect(isAnswered()).toBe(false);
  tell(2);
  expect(isAnswered()).toBe(false);
});

test('a peer that keeps changing its identity leaves bounded state', () => {
  const stage = groupOfThree();
  const leader = stage.host(3);
  const kept = (): number => leader.disk.load(0).known.length;
  const before = kept();
  for (let id = 100; id < 1_100; id++) {
    letIn(stage, id, [3]);
    stage.input(leader, { kind: 'disconnected', peer: id, refused: true });
  }
  stage.run(1_000);
  expect(kept() - before).toBe(256);
  expect(stage.replica(3).status().members.length).toBeLessThan(300);
});

test('an untrusted peer with a huge promise leaves epoch numbers for peers with wrong clocks', () => {
  const stage = groupOfThree();
  letIn(stage, 9, [1, 2], { number: 2 ** 32, leader: 9 });
  stage.crash(stage.host(3), { power: false, survivors: 0 });
  stage.run(3_000);
  expect(stage.replica(2).inspect().leading?.number).toBeLessThan(2 ** 32);
});

test('too many non-voter connections evict one for the next', () => {
  const stage = groupOfThree();
  for (let id = 100; id < 400; id++) letIn(stage, id, [3]);
  stage.run(5_000);
  const ids = stage
    .replica(3)
    .status()
    .peers.map((peer) => peer.id);
  expect(ids.length).toBe(2 + VOTERS_MAX);
  expect(ids.at(-1)).toBe(399);
});

test('a peer cannot request an unbounded heartbeat rate', () => {
  const stage = groupOfThree();
  letIn(stage, 9, [1]);
  const replica = stage.replica(1);
  const begun = stage.host(1).localTime(stage.now);
  replica.step(begun, { kind: 'frame', from: 9, frame: heartbeatOf({ intervalMs: 0 }) });
  let heartbeats = 0;
  for (let now = begun; now < begun + 1_000; now++) {
    replica.step(now, { kind: 'tick', wall: now });
    const { sends } = replica.takeReady();
    heartbeats += sends.filter(
      ({ to, frame: message }) => to === 9 && message.kind === 'heartbeat',
    ).length;
  }
  expect(heartbeats).toBeGreaterThan(0);
  expect(heartbeats).toBeLessThanOrEqual(1_000 / HEARTBEAT_MS_MIN);
});

test('flooding non-voters are rate limited', () => {
  const stage = groupOfThree();
  letIn(stage, 9, [3]);
  const before = stage.replica(3).inspect().last.seq;
  const body = new Uint8Array(65_536);
  for (let n = 1; n <= 1_000; n++) {
    const messages = [{ ...messageOf(n, 9, n === 1 ? null : n - 1), body }];
    const message = { kind: 'submit', messages } as const;
    stage.input(stage.host(3), { kind: 'frame', from: 9, frame: message });
  }
  const taken = stage.replica(3).inspect().last.seq - before;
  expect(taken).toBeGreaterThan(0);
  expect(taken * body.length).toBeLessThan(10 * 1024 * 1024);
});

test('an entry of another kind is never served as a message', () => {
  const stage = groupOfThree({ tailEntries: 1 });
  // Old entries are evicted from memory in batches.
  for (let n = 0; n < 20; n++) stage.send(1, `m${n}`, 1);
  stage.run(1_000);
  letIn(stage, 9, [1]);
  const replica = stage.replica(1);
  const now = stage.host(1).localTime(stage.now);
  const { last } = replica.inspect();
  const [leader] = stage.host(1).disk.log.filter(({ kind }) => kind === 'leader');
  const take = (message: ProtocolFrame): void =>
    replica.step(now, { kind: 'frame', from: 9, frame: message });
  take(heartbeatOf({ last, knowsYou: false }));
  take({ kind: 'want', ids: [(leader as Entry).id] });
  const [read] = replica.takeReady().reads;
  expect(read?.kind).toBe('read-entries');
  const entries = [leader as Entry];
  replica.step(now, { kind: 'entries-read', request: read?.request ?? 0, entries });
  expect(replica.takeReady().sends.filter(({ to }) => to === 9)).toEqual([]);
});

test('flooding non-voters do not starve a joining peer', () => {
  const stage = groupOfThree();
  letIn(stage, 8, [3]);
  letIn(stage, 9, [3]);
  const submit = (from: number, n: number, body: Uint8Array): void => {
    const message = { kind: 'submit', messages: [{ ...messageOf(n, from), body }] } as const;
    stage.input(stage.host(3), { kind: 'frame', from, frame: message });
  };
  for (let n = 1; n <= 1_000; n++) submit(9, n, new Uint8Array(65_536));
  const { entryAt, last } = stage.replica(3).inspect();
  submit(8, 1_001, Uint8Array.of(1));
  expect(entryAt(last.seq + 1)).toMatchObject({ id: messageOf(1_001, 8).id });
});

test('short messages of non-voters are charged a minimum cost', () => {
  const stage = groupOfThree();
  letIn(stage, 9, [3]);
  const before = stage.replica(3).inspect().last.seq;
  for (let from = 1; from < 20_000; from += 100) {
    const messages = Array.from({ length: 100 }, (_, i) => messageOf(from + i, 9, null));
    stage.input(stage.host(3), { kind: 'frame', from: 9, frame: { kind: 'submit', messages } });
  }
  const taken = stage.replica(3).inspect().last.seq - before;
  expect(taken).toBeGreaterThan(0);
  expect(taken).toBeLessThan(500);
});
