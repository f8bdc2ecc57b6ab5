/** Throttling of `status` events while a group gains many topics. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { joiningStatus } from '../../peer/idle-status.ts';
import { JsonInterface } from './json-interface.ts';
import type { BufferedStdout } from '../output.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

/** An interface whose peer has created `count` topics in one burst. */
function afterTopics(count: number) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let status = joiningStatus({ id: 1, key: keyOf(1) });
  const printed: PeerStatus[] = [];
  const output = {
    line: (line: string) => printed.push(JSON.parse(line)),
  } as unknown as BufferedStdout;
  const peer = { status: () => status } as Peer;
  const machine = new JsonInterface(output, { peer: () => peer, quit() {}, fork: () => false });
  const change = (part: Partial<PeerStatus>): void => {
    status = { ...status, ...part };
    machine.show({ kind: 'status', status });
  };
  for (let n = 1; n <= count; n++) {
    const topic = { id: String(n), name: `Topic ${n}`, by: keyOf(1), isClosed: false };
    change({
      commit: n,
      hash: String(n),
      pendingCount: n,
      topics: [...(status.topics ?? []), topic],
    });
  }
  const countsFrom = (at: number) => printed.slice(at).map(({ topics }) => topics?.length);
  return { change, countsFrom, machine };
}

test('reports each of the first 50 topics at once', () => {
  expect(afterTopics(50).countsFrom(0)).toEqual(Array.from({ length: 50 }, (_, i) => i + 1));
});

test.each<[string, (run: ReturnType<typeof afterTopics>) => unknown]>([
  ['after a second', () => vi.advanceTimersByTime(1_000)],
  ['with any other change', ({ change }) => change({ leader: 3 })],
  ['when asked', ({ machine }) => machine.handleLine('{"cmd":"status"}')],
  ['before the end', ({ machine }) => machine.flush()],
])('reports further topics in one status %s', (_, cause) => {
  const run = afterTopics(400);
  expect(run.countsFrom(50)).toEqual([]);
  cause(run);
  expect(run.countsFrom(50)).toEqual([400]);
  vi.runAllTimers();
  expect(run.countsFrom(50)).toEqual([400]);
});
