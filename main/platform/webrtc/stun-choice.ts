/** Finds a STUN server that answers. libdatachannel picks one of its list at random, and never tries another. */
import { randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';

/** The start of a binding request without attributes, and the type of its success response (RFC 8489). */
const REQUEST = Buffer.from('000100002112a442', 'hex');
const SUCCESS = Buffer.from('0101', 'hex');
const TRANSACTION_ID_BYTES = 12;

const RESEND_MS = 250;

/** Returns the first server (`host:port`) to answer, or all servers if none answers in time, as on a network without IPv4. */
export function pickRespondingStunServer(
  servers: readonly string[],
  timeoutMs: number,
): Promise<readonly string[]> {
  if (servers.length < 2) return Promise.resolve(servers);
  const probes = servers.map((server) => ({ server, id: randomBytes(TRANSACTION_ID_BYTES) }));
  const socket = createSocket('udp4');
  const ask = (): void => {
    for (const { id, server } of probes) {
      const host = server.replace(/:.*/, '');
      const port = Number(server.replace(/.*:/, ''));
      // Skip an invalid port, on which `send` would throw.
      if (port > 0 && port < 2 ** 16) socket.send([REQUEST, id], port, host);
    }
  };
  return new Promise((resolve) => {
    const finish = (chosen: readonly string[]): void => {
      clearInterval(resend);
      clearTimeout(timeout);
      socket.close();
      resolve(chosen);
    };
    const resend = setInterval(ask, RESEND_MS);
    const timeout = setTimeout(() => finish(servers), timeoutMs);
    // Ignore errors: a server whose name does not resolve counts as not answering.
    socket.on('error', () => undefined);
    socket.on('message', (response) => {
      const answered = probes.find(({ id }) => response.includes(id, REQUEST.length));
      if (answered !== undefined && response.indexOf(SUCCESS) === 0) finish([answered.server]);
    });
    ask();
  });
}
