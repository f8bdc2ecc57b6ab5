import type { Duplex } from 'node:stream';
import { expect, test } from 'vitest';
import type { Channel } from '../../peer/network/transport.ts';
import { READ_AHEAD_BYTES } from '../../peer/network/limits.ts';
import { TlsTransport } from './tls-transport.ts';

test('both ends have a minimal high-water mark, and the limiter learns how many bytes a client has sent', async () => {
  const carrier = new TlsTransport();
  const accepted: Channel<Duplex>[] = [];
  const left: number[] = [];
  const listening = await carrier.listen(
    { host: '127.0.0.1', port: 0 },
    {
      enter: () => ({ release: (bytes = 0) => left.push(bytes) }),
      accepted: (channel) => accepted.push(channel),
      onDhtReachability: () => undefined,
      onAddressChanged: () => undefined,
      failed: () => undefined,
    },
  );
  if (!listening.ok) throw listening.error;
  const dialled = await carrier.dial({ host: '127.0.0.1', port: listening.value.port });
  if (!dialled.ok) throw new Error(dialled.error.why);
  await expect.poll(() => accepted.length).toBe(1);
  const ends = [dialled.value, ...accepted].map(({ stream }) => stream);
  expect(ends.map((end) => end.readableHighWaterMark)).toEqual([
    READ_AHEAD_BYTES,
    READ_AHEAD_BYTES,
  ]);
  for (const end of ends) end.resume();
  dialled.value.stream.end(new Uint8Array(50_000));
  await expect.poll(() => left.length).toBe(1);
  expect(left[0]).toBeGreaterThan(50_000);
  await carrier.close();
});
