/** Bursts of messages: SUBMIT frames and the leader's buffer of deferred messages stay within their limits. */
import { ScriptedCluster } from '../../sim/scripted.ts';
import { defaultConfig } from '../config.ts';
import { idOf, messageOf } from '../testing/entries.ts';
import type { Message } from '../types.ts';
import { encodeProtocolFrame } from '../wire/codec.ts';
import { expect, test } from 'vitest';

/** A group of two that 2 leads. */
function groupOfTwo(): ScriptedCluster {
  const stage = new ScriptedCluster();
  stage.transcript.level = 'none';
  stage.found(2);
  stage.startPeer(1);
  stage.run(5_000);
  return stage;
}

test('messages of any size share frames within the limit of a batch', () => {
  const stage = groupOfTwo();
  const submits = { kind: 'submit', from: 1, to: 2 } as const;
  stage.addRule('hold', submits);
  const author = stage.host(1);
  stage.holdDisk(author);
  // Large messages nearly fill a frame, and small ones follow them.
  const sizes = [60_000, 60_000, 60_000, ...Array<number>(1_000).fill(100), 1, 65_536, 10];
  for (const [i, size] of sizes.entries()) stage.send(1, `m${i}`, size);
  stage.persist(author, Infinity);
  const frames = stage.takeHeld(submits, Infinity).map(({ message }) => message);
  const counts = frames.map((frame) => (frame.kind === 'submit' ? frame.messages.length : 0));
  expect(counts.reduce((sum, count) => sum + count, 0)).toBe(sizes.length);
  expect(frames.length).toBe(3);
  for (const frame of frames) {
    expect(encodeProtocolFrame(frame).length).toBeLessThan(defaultConfig.batchBytes);
  }
});

test('a leader holds a bounded number of messages whose predecessor is missing', () => {
  const stage = groupOfTwo();
  const leader = stage.host(2);
  // Nothing commits here; the test counts the messages that are ordered.
  stage.holdDisk(leader);
  const last = (): number => stage.replica(2).inspect().last.seq;
  const submit = (...messages: readonly Message[]): void =>
    stage.input(leader, { kind: 'frame', from: 1, frame: { kind: 'submit', messages } });
  const before = last();
  const missing = messageOf(1, 1);
  const heldMax = 20_000;
  // The last message exceeds the limit and is resubmitted later.
  for (let n = 0; n <= heldMax; n++) submit({ ...missing, id: idOf(n + 2), after: missing.id });
  expect(last()).toBe(before);
  submit(missing);
  expect(last()).toBe(before + 1 + heldMax);
  submit({ ...missing, id: idOf(heldMax + 2), after: missing.id });
  expect(last()).toBe(before + 2 + heldMax);
});

test('messages held for a missing predecessor use bounded memory', () => {
  const stage = groupOfTwo();
  const leader = stage.host(2);
  stage.holdDisk(leader);
  const submit = (...messages: readonly Message[]): void =>
    stage.input(leader, { kind: 'frame', from: 1, frame: { kind: 'submit', messages } });
  const before = stage.replica(2).inspect().last.seq;
  const missing = messageOf(1, 1);
  const body = new Uint8Array(65_536);
  for (let n = 2; n < 1_000; n++) submit({ ...missing, id: idOf(n), after: missing.id, body });
  submit(missing);
  const taken = stage.replica(2).inspect().last.seq - before;
  expect(taken * body.length).toBeLessThan(2 * defaultConfig.windowBytes);
  expect(taken).toBeGreaterThan(100);
});
