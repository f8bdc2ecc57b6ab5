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
