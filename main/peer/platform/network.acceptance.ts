/**
 * The acceptance suite of `Transport`, and of the encrypted streams that transports and tunnels provide. The layer above has
 * its own, network/connections.acceptance.ts, which also runs over every transport.
 */
import { bytesEqual } from '../../../shared/protocol/types.ts';
import type { Address } from '../../util/addresses.ts';
import { concatBytes } from '../../util/bytes.ts';
import type { ByteStream } from '../network/byte-stream.ts';
import {
  BINDING_BYTES,
  type Channel,
  type Transport,
  type TransportOwner,
} from '../network/transport.ts';
import type { OpenTunnel, Tunnel, TunnelCarrier } from '../network/tunnel.ts';
import { afterEach, describe, expect, test } from 'vitest';

type Secured = Pick<Channel, 'stream' | 'binding'>;

const PATIENT = { timeout: 20_000 };

/** The transports of `create` must reach each other, and be reachable as soon as `listen` has resolved. */
export function describeTransportContract(create: () => Transport): void {
  const transports: Transport[] = [];
  const open = (): Transport => {
    const transport = create();
    transports.push(transport);
    return transport;
  };
  afterEach(() => Promise.all(transports.splice(0).map((transport) => transport.close())));

  async function listen(transport: Transport, owner: Partial<TransportOwner>): Promise<Address> {
    const listening = await transport.listen(
      { host: '127.0.0.1', port: 0 },
      {
        enter: () => ({ release: nothing }),
        accepted: nothing,
        onDhtReachability: nothing,
        onAddressChanged: nothing,
        failed: nothing,
        ...owner,
      },
    );
    if (!listening.ok) throw listening.error;
    return { host: listening.value.host, port: listening.value.port };
  }

  describeStreamContract(async () => {
    const accepted: Channel[] = [];
    const address = await listen(open(), { accepted: (channel) => accepted.push(channel) });
    const dialled = await open().dial(address);
    if (!dialled.ok) throw new Error(dialled.error.why);
    await expect.poll(() => accepted.length, PATIENT).toBe(1);
    return [dialled.value, accepted[0] as Channel];
  });

  test('a connection that the limiter refuses is never accepted', async () => {
    const calls: string[] = [];
    const enter = (): null => {
      calls.push('enter');
      return null;
    };
    const address = await listen(open(), { enter, accepted: () => calls.push('accepted') });
    const dialled = await open().dial(address);
    await expect.poll(() => calls, PATIENT).toEqual(['enter']);
    if (dialled.ok) dialled.value.stream.destroy();
  });

  test('dialling a closed transport resolves with a failure', async () => {
    const closed = create();
    const address = await listen(closed, {});
    await closed.close();
    expect(await open().dial(address)).toMatchObject({ ok: false });
  });
}

export function describeTunnelContract(openTunnel: OpenTunnel): void {
  const carrierTo = (other: () => Tunnel): TunnelCarrier => ({
    write: (bytes, done) => {
      setTimeout(() => {
        other().push(bytes);
        done();
      });
    },
    end: () => void other().push(null),
    drained: nothing,
    destroyed: (isComplete) => {
      if (!isComplete) setTimeout(() => other().destroy());
    },
    closed: nothing,
  });

  describeStreamContract(() => {
    const client: Tunnel = openTunnel(carrierTo(() => server));
    const server: Tunnel = openTunnel(carrierTo(() => client));
    return Promise.all([
      new Promise<Secured>((resolve) => client.connect(resolve)),
      new Promise<Secured>((resolve) => server.accept(resolve)),
    ]);
  });

  test('a failed handshake destroys the tunnel', async () => {
    const calls: string[] = [];
    const tunnel = openTunnel({
      write: (_bytes, done) => done(),
      end: nothing,
      drained: nothing,
      destroyed: () => calls.push('destroyed'),
      closed: () => calls.push('closed'),
    });
    tunnel.accept(() => calls.push('secured'));
    tunnel.push(new Uint8Array(100).fill(1));
    await expect.poll(() => calls, PATIENT).toEqual(['destroyed', 'closed']);
  });
}

export function describeStreamContract(connect: () => Promise<readonly [Secured, Secured]>): void {
  describe('an encrypted stream', () => {
    const opened: Secured[] = [];
    async function pair(): Promise<readonly [Secured, Secured]> {
      const ends = await connect();
      opened.push(...ends);
      return ends;
    }
    afterEach(() => {
      for (const { stream } of opened.splice(0)) stream.destroy();
    });

    test('has a binding that its two ends share, and no other stream', async () => {
      const [[a, b], [other]] = [await pair(), await pair()];
      expect(a.binding).toHaveLength(BINDING_BYTES);
      expect([b, other].map(({ binding }) => bytesEqual(binding, a.binding))).toEqual([
        true,
        false,
      ]);
    });

    test('delivers corked and large writes in order, both ways', async () => {
      const ends = await pair();
      const writes = [1, 300_000, 2].map((length, i) => new Uint8Array(length).fill(i));
      const received = ends.map(({ stream }) => collect(stream));
      for (const { stream } of ends) {
        stream.cork();
        for (const bytes of writes) stream.write(bytes);
        stream.uncork();
      }
      for (const bytes of received) {
        await expect.poll(() => bytesEqual(bytes(), concatBytes(...writes)), PATIENT).toBe(true);
      }
    });

    test('confirms an empty write after the earlier ones', async () => {
      const [a, b] = await pair();
      const taken: unknown[] = [];
      b.stream.on('data', nothing);
      a.stream.write(new Uint8Array(1_000), (error) => taken.push(error ?? 'full'));
      a.stream.write(new Uint8Array(0), (error) => taken.push(error ?? 'empty'));
      await expect.poll(() => taken, PATIENT).toEqual(['full', 'empty']);
      expect(a.stream.writableLength).toBe(0);
    });

    test('buffers what arrives while it is paused', async () => {
      const [a, b] = await pair();
      const received = collect(b.stream);
      b.stream.pause();
      a.stream.write(Uint8Array.of(7));
      await expect.poll(() => b.stream.readableLength, PATIENT).toBe(1);
      expect(received()).toHaveLength(0);
      b.stream.resume();
      await expect.poll(received, PATIENT).toEqual(Uint8Array.of(7));
    });

    test('delivers all bytes before `end`', async () => {
      const [a, b] = await pair();
      const received = collect(b.stream);
      const atEnd = new Promise((resolve) => b.stream.on('end', () => resolve(received().length)));
      a.stream.write(new Uint8Array(100_000));
      a.stream.end();
      expect(a.stream.writable).toBe(false);
      expect(await atEnd).toBe(100_000);
    });

    test('emits `error` and `close` after destroy() has returned', async () => {
      const [{ stream }] = await pair();
      const events: string[] = [];
      stream.on('error', ({ message }) => events.push(message));
      stream.once('close', () => events.push('close'));
      stream.destroy(new Error('over the limit'));
      expect([stream.destroyed, events]).toEqual([true, []]);
      await expect.poll(() => events, PATIENT).toEqual(['over the limit', 'close']);
      expect(stream.closed).toBe(true);
    });
  });
}

/** Returns a function that gives all bytes received so far. */
function collect(stream: ByteStream): () => Uint8Array {
  const chunks: Uint8Array[] = [];
  stream.on('data', (chunk) => chunks.push(chunk));
  return () => concatBytes(...chunks);
}

function nothing(): void {
  // For callbacks that a test ignores.
}
