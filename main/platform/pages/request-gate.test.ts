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

test('the body of a POST reaches the parser only on request, however the reads are cut', async () => {
  const [head, body] = ['POST /a HTTP/1.1\r\nHost: a\r\n\r\n', 'GET / HTTP/1.1\r\n\r\nGET'];
  for (let cut = 'POST '.length; cut < head.length + body.length; cut++) {
    const socket = new Socket();
    const gate = new RequestGate(socket, () => 0);
    for (const part of [(head + body).slice(0, cut), (head + body).slice(cut)])
      socket.emit('data', Buffer.from(part));
    expect(String(gate.read())).toBe(head);
    gate.passBody();
    await Promise.resolve();
    expect(String(gate.read())).toBe(body);
    gate.destroy();
  }
});
