/** `Tunnel` on node:tls: a TLS session over a `Duplex` whose bytes the peer carries. */
import { Duplex } from 'node:stream';
import { createServer } from 'node:tls';
import { CRYPTO_HANDSHAKE_MS } from '../../peer/network/limits.ts';
import type { OpenTunnel, Tunnel, TunnelCarrier } from '../../peer/network/tunnel.ts';
import { type Certificate, createCertificate } from './certificate.ts';
import { beginTls, bindingOf, withMinimalReadAhead, TLS } from './tls-transport.ts';

/** The certificate is created when the first tunnel accepts. */
export function createTunnelOpener(): OpenTunnel {
  let certificate: Certificate | null = null;
  return (carrier) => openTunnel(carrier, () => (certificate ??= createCertificate()));
}

function openTunnel(carrier: TunnelCarrier, certificate: () => Certificate): Tunnel {
  const ciphertext = duplexOver(carrier);
  return {
    connect(secured) {
      const socket = beginTls(ciphertext);
      socket.on('error', () => ciphertext.destroy());
      socket.once('secureConnect', () => secured({ stream: socket, binding: bindingOf(socket) }));
    },
    accept(secured) {
      const server = createServer({
        ...TLS,
        ...certificate(),
        handshakeTimeout: CRYPTO_HANDSHAKE_MS,
      });
      server.once('secureConnection', (socket) => {
        socket.on('error', () => undefined);
        secured({ stream: socket, binding: bindingOf(socket) });
      });
      server.once('tlsClientError', () => ciphertext.destroy());
      withMinimalReadAhead(() => server.emit('connection', ciphertext));
    },
    push: (bytes) => ciphertext.push(bytes),
    destroy: (error) => void ciphertext.destroy(error),
  };
}

function duplexOver(carrier: TunnelCarrier): Duplex {
  const duplex: Duplex = new Duplex({
    read: () => carrier.drained(),
    write: (bytes: Uint8Array, _encoding, done) => carrier.write(bytes, done),
    final(done) {
      carrier.end();
      done();
    },
    destroy(error, done) {
      carrier.destroyed(duplex.writableFinished && duplex.readableEnded);
      done(error);
    },
  });
  duplex.on('error', () => undefined);
  duplex.once('close', () => carrier.closed());
  return duplex;
}
