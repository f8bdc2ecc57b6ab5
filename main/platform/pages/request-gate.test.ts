import { Socket } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { RequestGate } from './request-gate.ts';

test('a read beyond the rate waits its turn, and the socket is not read meanwhile', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const socket = new Socket();
  const gate = new RequestGate(socket, () => 100);
  onTestFinished(() => void gate.destroy());
  socket.emit('data', Buffer.from('GET'));
  vi.advanceTimersByTime(99);
  expect([gate.readableLength, socket.isPaused()]).toEqual([0, true]);
  vi.advanceTimersByTime(1);
  expect([gate.readableLength, socket.isPaused()]).toEqual([3, false]);
});

test('a connection is not idle while a response waits for a slow line', () => {
  const socket = new Socket();
  const write = vi.spyOn(socket, 'write').mockReturnValue(false);
  const gate = new RequestGate(socket, () => 0);
  onTestFinished(() => void gate.destroy());
  const idleMs = socket.timeout;
  gate.write(Buffer.alloc(500_000));
  // Three such files take two minutes at 100 kbit/s.
  expect(socket.timeout).toBeGreaterThan(120_000);
  write.mock.lastCall[1]();
  expect(socket.timeout).toBe(idleMs);
});
