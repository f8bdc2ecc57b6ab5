/**
 * Lets peers that run on frozen data folders connect to each other. The ports stored in those folders may be in use by now, so each
 * peer listens on a free port, which is mapped to its stored one. A dial reaches only the peers of this test.
 */
import { network } from '#platform/network';
import { err, ok } from '../../../../shared/util/result.ts';
import { formatAddress } from '../../../util/addresses.ts';
import type { Transport } from '../transport.ts';

const HOST = '127.0.0.1';

/** The `createTransport` of all peers that are to reach each other. */
export function atStoredPorts(): () => Transport {
  const realPorts = new Map<number, number>();
  /** The next port number for a peer without a stored one. Stored ports are ephemeral ports, so they are much higher. */
  let nextPort = 2_000;
  return () => {
    const transport = network.createTransport();
    let port = 0;
    return {
      async listen(at, owner) {
        const listening = await transport.listen({ host: HOST, port: 0 }, owner);
        if (!listening.ok) return listening;
        port = at.port === 0 ? nextPort++ : at.port;
        realPorts.set(port, listening.value.port);
        return ok({ host: HOST, port, address: formatAddress({ host: HOST, port }) });
      },
      async dial(to) {
        const real = realPorts.get(to.port);
        if (real === undefined) return err({ kind: 'refused', why: 'no peer of this test' });
        const dialled = await transport.dial({ host: HOST, port: real });
        return dialled.ok ? ok({ ...dialled.value, address: formatAddress(to) }) : dialled;
      },
      close() {
        realPorts.delete(port);
        return transport.close();
      },
    };
  };
}
