import type { PeerId, PeerKey } from '../../../shared/model.ts';
import type { TraceFrame } from '../../../shared/protocol/ephemeral.ts';
import type { ReportedTraceEvent } from '../../../shared/trace/events.ts';
import type { PeerTraceListener } from '../../peer/runtime/tracer.ts';
import { monotonicNow } from '../../util/clock.ts';
import { statusAt } from '../testing/fake-peer.ts';
import { TraceSharing } from './trace-sharing.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

const keys: readonly PeerKey[] = ['ada', 'ben'];

/** Two members of a group, each with a fake peer that emits its initial state and then the test's events. */
function pair() {
  const witnesses: (PeerTraceListener | null)[] = [null, null];
  const allowed = [false, false];
  const apps = keys.map(
    (_, at) => new TraceSharing({ isAllowed: () => allowed[at] === true, onSubscribersChanged }),
  );
  const write = (at: number, text: string): void =>
    witnesses[at]?.([{ at: 0, peer: at + 1, kind: 'writes', id: text, text }]);
  for (const [at, app] of apps.entries()) {
    const other = 1 - at;
    app.attach({
      sendEphemeral: (frame) => apps[other]?.receive(keys[at] as PeerKey, frame as TraceFrame),
      status: () => ({
        ...statusAt(0),
        peers: [{ ...peer, id: other + 1, key: keys[other] ?? '' }],
      }),
      setTraceListener: (onTrace) => {
        witnesses[at] = onTrace;
        onTrace?.([{ at: 0, peer: at + 1, kind: 'thaws' }]);
      },
    });
  }
  return { allowed, apps, write };
}

const peer = { connected: true, suspected: false, phi: 0, rttMs: null, commit: 0 };

const onSubscribersChanged = (): void => undefined;

test('a watching member gets the traces of members who opted in, and they see who is watching', () => {
  const { allowed, apps, write } = pair();
  const [ada, ben] = apps as [TraceSharing, TraceSharing];
  const seen: (readonly [PeerId, string])[] = [];
  const look = (told: readonly ReportedTraceEvent[]): void => {
    for (const { kind, peer } of told) seen.push([peer, kind]);
  };
  ada.setTraceListener(look);
  write(1, 'nobody may see this');
  vi.advanceTimersByTime(1_000);
  expect([seen, ben.traceSubscribers]).toEqual([[[1, 'thaws']], []]);

  allowed[1] = true;
  ben.applySettings();
  write(1, 'hello');
  vi.advanceTimersByTime(1_000);
  expect(seen.slice(1)).toEqual([
    [2, 'thaws'],
    [2, 'writes'],
  ]);
  expect([ben.traceSubscribers, ada.traceSubscribers]).toEqual([['ada'], []]);

  // After a silence, the inspector learns that Ben has stopped sharing.
  allowed[1] = false;
  ben.applySettings();
  vi.advanceTimersByTime(3_000);
  expect(seen.at(-1)).toEqual([2, 'hushes']);
  ada.setTraceListener(null);
  expect(ben.traceSubscribers).toEqual([]);
});

test('a member that sends too many events, or future ones, cannot exhaust memory', () => {
  const { apps } = pair();
  const [ada] = apps as [TraceSharing, TraceSharing];
  let letters = 0;
  let latest = -Infinity;
  ada.setTraceListener((told) => {
    letters += JSON.stringify(told).length;
    latest = Math.max(latest, ...told.map(({ at }) => at));
  });
  const fact = { at: 1e15, peer: 2, kind: 'writes', id: '1', text: 'x'.repeat(250_000) };
  const eventsJson = JSON.stringify([fact]);
  for (let i = 0; i < 400; i++)
    ada.receive('ben', { kind: 'trace-events', at: monotonicNow(), eventsJson });
  expect(latest).toBeLessThanOrEqual(monotonicNow());
  expect(letters).toBeLessThan(70_000_000);
  ada.setTraceListener(null);
});
