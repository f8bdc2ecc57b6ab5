/**
 * Baseline for file transfers: `npx node bench/bare-stream.ts BYTES` prints its port, and sends that many bytes over
 * TLS to the first client as fast as possible.
 */
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { createCertificate } from '../main/platform/network/certificate.ts';
import { TLS } from '../main/platform/network/tls-transport.ts';

const CHUNK = Buffer.alloc(64 * 1024, 7);

let left = Number(process.argv[2]);
const server = createServer({ ...TLS, ...createCertificate() }, (socket) => {
  const send = (): void => {
    while (left > 0) {
      const bytes = CHUNK.subarray(0, left);
      left -= bytes.length;
      if (!socket.write(bytes)) {
        socket.once('drain', send);
        return;
      }
    }
    socket.end();
  };
  send();
  server.close();
});
server.listen(0, '127.0.0.1', () => {
  process.stdout.write(`${(server.address() as AddressInfo).port}\n`);
});
