/** `Tunnel` on node:tls: a TLS session over a `Duplex` whose bytes the peer carries. */
import { Duplex } from 'node:stream';
import { lazy } from '../../../shared/util/lazy.ts';
import type { OpenTunnel, Tunnel, TunnelCarrier } from '../../peer/network/tunnel.ts';
import { type Certificate, createCertificate } from './certificate.ts';
import { beginTls, bindingOf, createTlsServer, withMinimalReadAhead } from './tls-transport.ts';

/** The certificate is created when the first tunnel accepts. */
export function createTunnelOpener(): OpenTunnel {
  const certificate = lazy(createCertificate);
  return (carrier) => openTunnel(carrier, certificate);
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
      const server = createTlsServer(certificate());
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
